package grapevine;

import grapevine.lab.clusters.JobFile;
import grapevine.lab.store.Parcel;
import grapevine.lab.store.PublishedRuns;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** The five places that keep results, each asked for the final rmse of one experiment. */
enum RunStores {
    SWEEP {
        @Override
        double score(Experiment experiment, Path folder) {
            return mean(sweep(experiment).saveTo(folder.resolve("sweep.json")).run(ROUNDS));
        }
    },
    PUBLISHED {
        @Override
        double score(Experiment experiment, Path folder) {
            Path file = folder.resolve("published.csv");
            Results results = (Files.exists(file) ? sweep(experiment).reuse(file) : sweep(experiment)).run(ROUNDS);
            PublishedRuns.addTo(
                    "publish(path)",
                    file,
                    Insides.of(results).trials.entries(true).stream()
                            .filter(entry -> entry.key() != null)
                            .toList());
            return mean(results);
        }
    },
    CHECKPOINT {
        @Override
        double score(Experiment experiment, Path folder) {
            return fresh(experiment.checkpointEvery(ROUNDS, folder.resolve("long.run")));
        }
    },
    CLAIM {
        @Override
        double score(Experiment experiment, Path folder) {
            Contender one = Contender.of("it", experiment, ROUNDS);
            return Claim.that("it is as good as itself")
                    .system(one)
                    .rival(one)
                    .control(one)
                    .floor(one)
                    .lowest("rmse")
                    .untuned()
                    .seeds(experiment.setup().seed())
                    .saveTo(folder.resolve("claim.json"))
                    .run()
                    .values(Judgement.Role.SYSTEM)[0];
        }
    },
    JOBS {
        @Override
        double score(Experiment experiment, Path folder) {
            Path file = folder.resolve("sweep.jobs");
            Results results = sweep(experiment).on(Cluster.file(file)).run(ROUNDS);
            if (results.done() < results.size()) doJobs(file);
            return mean(results.run());
        }
    };

    static final int ROUNDS = 40;

    abstract double score(Experiment experiment, Path folder);

    static Sweep sweep(Experiment experiment) {
        return Sweep.of(experiment)
                .algorithm("it", e -> e)
                .seeds(experiment.setup().seed());
    }

    private static double mean(Results results) {
        return results.mean("it", "rmse");
    }

    /** The rmse without any store. */
    static double fresh(Experiment experiment) {
        try (Run run = experiment.run(ROUNDS)) {
            return run.value("rmse");
        }
    }

    static void doJobs(Path file) {
        try {
            int jobs = Parcel.unpack(Files.readAllBytes(file)).length;
            for (int n = 0; n < jobs; n++) JobFile.work(file, n, Cluster::answer);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
