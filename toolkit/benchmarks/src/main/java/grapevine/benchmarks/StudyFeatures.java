package grapevine.benchmarks;

import static grapevine.benchmarks.Feature.alone;

import grapevine.Experiment;
import grapevine.data.Dataset;
import grapevine.data.Digits;
import grapevine.data.Showers;
import grapevine.data.Sine;
import grapevine.studies.AlfLb;
import grapevine.studies.CartPole;
import grapevine.studies.ConvexLoss;
import grapevine.studies.ConvexSet;
import grapevine.studies.DecentralizedDiffusion;
import grapevine.studies.DecentralizedRag;
import grapevine.studies.DirectionalAttacks;
import grapevine.studies.FewShotClustering;
import grapevine.studies.Gbnn;
import grapevine.studies.Gbrl;
import grapevine.studies.OnlineLearner;
import grapevine.studies.OptimisticMirrorDescent;
import grapevine.studies.PollutedSources;
import grapevine.studies.SapoSwarm;
import grapevine.studies.TextPolicy;
import grapevine.studies.Web3Recommend;
import java.util.List;
import java.util.SplittableRandom;

/** The published systems that average no models, as their pages call them. */
final class StudyFeatures {
    private static final Digits DIGITS = new Digits(400, 400, 0);

    static final List<Feature> ALL = List.of(
            alone(
                    "diffusion",
                    "steps",
                    10,
                    (steps, _) -> () -> new DecentralizedDiffusion(4)
                            .autoencoderSteps(steps)
                            .fit(DIGITS, steps, 0)
                            .sample(10, 1)),
            alone("expertBalancing", "steps", 20, (steps, _) -> () -> new AlfLb(8, 2, 0.003).fit(DIGITS, steps, 0)),
            alone("fewShot", "tasks", 20, (tasks, _) -> {
                Dataset digits = DIGITS.load();
                return () -> FewShotClustering.slkMeans(0.7).accuracy(digits.test(), 5, 1, tasks, 0);
            }),
            alone("recommender", "walks", 20, (walks, _) -> () -> new Web3Recommend().run(walks, 0)),
            alone("retrieval", "facts", 50, (facts, _) -> {
                PollutedSources sources = PollutedSources.madeUp(facts, 1);
                return () -> DecentralizedRag.of(sources.documents(0)).start(0).learn(sources.questions());
            }),
            alone("gbnn", "examples", 200, (n, _) -> () -> new Gbnn(new Showers(n, n, 0)).fit(5, 0)),
            alone("mirrorDescent", "steps", 1000, (steps, _) -> () -> mirrorDescent(steps)),
            alone("inputSearch", "steps", 100, (steps, _) -> {
                var model = Experiment.complete(2)
                        .data(new Sine())
                        .gossipSgd(0.01)
                        .run(100)
                        .model();
                return () -> new DirectionalAttacks()
                        .on(model)
                        .maximize(y -> y[0])
                        .bounds(-1, 1)
                        .run(steps, 0);
            }),
            alone(
                    "gbrl",
                    "steps",
                    2000,
                    (steps, _) -> () -> Gbrl.on(new CartPole()).train(steps, 0)),
            alone(
                    "sapo",
                    "rounds",
                    20,
                    (rounds, _) ->
                            () -> new SapoSwarm(List.of("1+2=", "2+1="), (_, answer) -> answer.equals("3") ? 1 : 0)
                                    .clients(4, TextPolicy.table("0123456789", 1, 1))
                                    .fit(rounds, 0)));

    private StudyFeatures() {}

    private static double mirrorDescent(int steps) {
        OnlineLearner learner = new OptimisticMirrorDescent(true, 1).on(ConvexSet.simplex(100));
        SplittableRandom random = new SplittableRandom(0);
        for (int t = 0; t < steps; t++)
            learner.observe(ConvexLoss.linear(random.doubles(100).toArray()));
        return learner.regret();
    }
}
