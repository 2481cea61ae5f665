package grapevine.benchmarks;

import static grapevine.benchmarks.Feature.alone;

import grapevine.data.Dataset;
import grapevine.data.Digits;
import grapevine.studies.AlfLb;
import grapevine.studies.CartPole;
import grapevine.studies.DecentralizedDiffusion;
import grapevine.studies.DecentralizedRag;
import grapevine.studies.FewShotClustering;
import grapevine.studies.Gbrl;
import grapevine.studies.PollutedSources;
import grapevine.studies.SapoSwarm;
import grapevine.studies.TextPolicy;
import grapevine.studies.Web3Recommend;
import java.util.List;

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
}
