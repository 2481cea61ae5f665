package grapevine.studies.internal.claims;

import static grapevine.data.io.MissingDownload.retryAfterDownload;

import grapevine.Claim;
import grapevine.Judgement;
import grapevine.Scale;
import grapevine.base.files.UserCache;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.LongStream;

/** The files of the claims, and the program that writes them: {@code ClaimRecords pilot|judge|small|page [NAME ...]}. */
final class ClaimRecords {
    private static final Path JUDGED = Path.of("../../notebooks/systems/results/claims");
    private static final Path SMALL = Path.of("src/test/resources/grapevine/claims");

    private ClaimRecords() {}

    /** The file of its judgement. */
    static Path judged(PublishedClaim claim) {
        return JUDGED.resolve(claim.id() + ".json");
    }

    /** The file of its numbers at a small scale. */
    static Path recorded(PublishedClaim claim) {
        return SMALL.resolve(claim.id() + ".json");
    }

    /** The claim as it is judged. Its runs are kept in the user's cache, so that a stopped one goes on. */
    private static Claim full(PublishedClaim claim) {
        return claim.claim()
                .apply(Scale.NOTEBOOK)
                .seeds(LongStream.range(claim.firstSeed(), claim.firstSeed() + claim.seeds())
                        .toArray())
                .tunedOn(1000, 1001, 1002)
                .saveTo(cache(claim));
    }

    /** The file of the runs in progress. */
    private static Path cache(PublishedClaim claim) {
        return UserCache.folder("claims").resolve(claim.id() + ".json");
    }

    /** One seed at a small scale, without tuning. */
    static Judgement small(PublishedClaim claim) {
        return claim.claim().apply(Scale.QUICK).untuned().seeds(0).run();
    }

    public static void main(String... arguments) throws IOException {
        String step = arguments[0];
        if (step.equals("page")) {
            Files.writeString(SystemsPage.FILE, SystemsPage.text());
            Files.writeString(EffectsChart.FILE, EffectsChart.svg());
            VerdictTables.saveAll();
            return;
        }
        for (PublishedClaim claim : Claims.named(List.of(arguments).subList(1, arguments.length))) {
            Files.createDirectories(cache(claim).getParent());
            long begun = System.nanoTime();
            switch (step) {
                case "pilot" ->
                    System.out.println(
                            retryAfterDownload(() -> full(claim).pilot()).printAll());
                case "judge" -> {
                    save(retryAfterDownload(() -> full(claim).run()), judged(claim));
                    Files.deleteIfExists(cache(claim)); // the algorithm may change before it is judged again
                }
                case "small" -> save(small(claim), recorded(claim));
                default ->
                    throw new IllegalArgumentException("ClaimRecords needs pilot, judge, small or page, got " + step);
            }
            System.out.println(claim + " took " + (System.nanoTime() - begun) / 1_000_000 + " ms");
        }
    }

    private static void save(Judgement judgement, Path file) throws IOException {
        Files.createDirectories(file.getParent());
        System.out.println(judgement.save(file));
    }
}
