package grapevine.peers.internal.run;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Where a peer keeps what outlasts its process.
 *
 * @param ledger of the privacy that this plan has spent
 * @param sameKey a glob for the ledgers beside it that count too; null if only this plan counts
 */
public record PeerFiles(Path checkpoint, Path ledger, String sameKey) {
    private static final int DIGITS = 8; // of a key or a fingerprint in a name
    private static final String CHECKPOINT = ".checkpoint", COUNT = ".gradients";

    /** Beside a site's key. On its own data, all plans with this key spend the same privacy. */
    public static PeerFiles ofSite(Path key, PlanFile.Site site, String fingerprint, boolean ownData) {
        String plan = fingerprint.substring(0, DIGITS),
                prefix = "privacy-" + site.publicKey().substring(0, DIGITS);
        return new PeerFiles(
                key.resolveSibling(site.name() + "-" + plan + CHECKPOINT),
                target(key).resolveSibling(prefix + "-" + plan + (ownData ? "" : "-public") + ".ledger"),
                ownData ? prefix + "-????????.ledger" : null);
    }

    /** A link to a key leads to the ledgers of that key. */
    private static Path target(Path key) {
        try {
            return Files.isSymbolicLink(key) ? key.toRealPath() : key;
        } catch (IOException e) {
            throw new UncheckedIOException("a peer needs its key, got " + key + ": " + e, e);
        }
    }

    Path outbox() {
        return beside(".outbox");
    }

    Path lock() {
        return beside(".lock");
    }

    /** The same for all plans whose ledgers add up. */
    Path keyLock() {
        String name = ledger.getFileName().toString();
        return ledger.resolveSibling(name.substring(0, name.lastIndexOf('-')) + ".lock");
    }

    /** A file that a site may have in place of a ledger, with only a number of gradients. */
    Path earlierCount() {
        return beside(COUNT);
    }

    private Path beside(String ending) {
        return checkpoint.resolveSibling(checkpoint.getFileName() + ending);
    }

    /** The ledgers of the other plans that count. */
    List<Path> otherLedgers() throws IOException {
        return others(sameKey, ledger);
    }

    /** A checkpoint or count for each other plan that has no ledger, under any name, since a site may be renamed. */
    List<Path> uncountedPlans() throws IOException {
        if (sameKey == null) return List.of();
        Map<String, Path> byPlan = new TreeMap<>();
        for (Path file : others("*-" + "[0-9a-f]".repeat(DIGITS) + CHECKPOINT + "{," + COUNT + "}", checkpoint))
            if (!plan(file).equals(plan(checkpoint))
                    && others("privacy-*-" + plan(file) + "*.ledger", ledger).isEmpty())
                byPlan.putIfAbsent(plan(file), file);
        return List.copyOf(byPlan.values());
    }

    private static String plan(Path file) {
        String name = file.getFileName().toString();
        int end = name.lastIndexOf(CHECKPOINT);
        return name.substring(end - DIGITS, end);
    }

    private static List<Path> others(String glob, Path own) throws IOException {
        if (glob == null) return List.of();
        List<Path> found = new ArrayList<>();
        try (DirectoryStream<Path> files =
                Files.newDirectoryStream(own.toAbsolutePath().getParent(), glob)) {
            for (Path file : files) if (!file.getFileName().equals(own.getFileName())) found.add(file);
        }
        return found.stream().sorted().toList();
    }
}
