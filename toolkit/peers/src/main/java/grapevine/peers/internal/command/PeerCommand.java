package grapevine.peers.internal.command;

import static grapevine.base.Records.require;

import grapevine.base.Notice;
import grapevine.base.Quoted;
import grapevine.charts.Tables;
import grapevine.peers.Peer;
import grapevine.peers.PeerRun;
import grapevine.peers.Peers;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** The command {@code grapevine peer}. */
public final class PeerCommand {
    private static final String USAGE =
            """
            usage: PROGRAM peer --new-key FILE
                   PROGRAM peer PLAN --key FILE [OPTION ...]

            The first makes this site's keys, and prints the public one for the author of the plan. The second runs this
            site's client of a plan. If it is stopped, the same command goes on from its checkpoint beside the key.

              --data FILE        this site's table, with the columns of the plan's sample
              --test FILE        a table to test on (default: about a fifth of the data)
              --listen HOST      the address to listen on, such as 0.0.0.0 for all (default: loopback alone)
              --wait SECONDS     how long to wait for neighbours, at the start and if it cannot go on (default: 600)
              --epsilon-limit E  stops before this site's epsilon exceeds E
              --accept-code      runs the code in the plan, with all your rights
              --show             checks the data, prints the plan, its epsilon and what leaves the site, and ends
              --out FOLDER       for SITE.safetensors and SITE-history.csv (default: the current one)""";
    private static final Set<String> WITH_VALUE =
            Set.of("--new-key", "--key", "--data", "--test", "--listen", "--wait", "--epsilon-limit", "--out");
    private static final Set<String> FLAGS = Set.of("--accept-code", "--show", "--help", "-h");

    private static final int TIME_TO_SAVE = 10; // seconds

    private final Map<String, String> options = new HashMap<>();
    private final List<String> plans = new ArrayList<>();

    private PeerCommand(List<String> arguments) {
        for (Iterator<String> next = arguments.iterator(); next.hasNext(); ) {
            String word = next.next();
            if (!word.startsWith("-")) plans.add(word);
            else {
                require(
                        WITH_VALUE.contains(word) || FLAGS.contains(word),
                        "peer needs options that it knows, got " + Quoted.of(word) + "; --help lists them");
                require(FLAGS.contains(word) || next.hasNext(), word + " needs a value, got none");
                require(
                        options.put(word, FLAGS.contains(word) ? "" : next.next()) == null,
                        "peer needs each option once, got " + word + " twice");
            }
        }
    }

    /** The first argument is the program as users type it; the others are theirs. */
    public static void main(String[] arguments) {
        Thread main = Thread.currentThread();
        CompletableFuture<Void> ended = new CompletableFuture<>();
        Runtime.getRuntime()
                .addShutdownHook(new Thread(
                        () -> { // on Ctrl-C, the peer saves its checkpoint
                            if (!ended.isDone()) main.interrupt();
                            ended.completeOnTimeout(null, TIME_TO_SAVE, TimeUnit.SECONDS)
                                    .join();
                        }));
        int status;
        try {
            status = new PeerCommand(List.of(arguments).subList(1, arguments.length)).run(arguments[0]) ? 0 : 1;
        } catch (IllegalArgumentException refused) {
            Notice.COMMAND_FAILED.print(refused.getMessage());
            status = 2;
        } catch (UncheckedIOException | IllegalStateException failed) {
            Notice.COMMAND_FAILED.print(failed.getMessage());
            status = 1;
        } finally {
            ended.complete(null);
        }
        System.exit(status); // engines leave threads behind
    }

    /** False if the run is not complete. */
    private boolean run(String program) {
        if (options.containsKey("--help") || options.containsKey("-h"))
            System.out.println(USAGE.replace("PROGRAM", program));
        else if (options.containsKey("--new-key")) {
            require(
                    options.size() == 1 && plans.isEmpty(),
                    "--new-key needs to stand alone, got more; make the key first");
            System.out.println(Peers.newKey(path("--new-key")));
        } else {
            require(
                    plans.size() == 1 && options.containsKey("--key"),
                    "peer needs a plan and --key FILE, or --new-key FILE; --help says more");
            Peer peer = peer();
            if (options.containsKey("--show")) System.out.println(peer.preview());
            else return save(peer.name(), peer.run());
        }
        return true;
    }

    private Path path(String option) {
        return Path.of(options.getOrDefault(option, ""));
    }

    private Peer peer() {
        Peer peer = Peers.join(Path.of(plans.get(0)), path("--key"));
        if (options.containsKey("--data")) peer = peer.data(path("--data"));
        if (options.containsKey("--test")) peer = peer.test(path("--test"));
        if (options.containsKey("--listen")) peer = peer.listen(options.get("--listen"));
        if (options.containsKey("--wait")) {
            String seconds = options.get("--wait");
            require(seconds.matches("\\d{1,9}"), "--wait needs whole seconds, got " + Quoted.of(seconds));
            peer = peer.waitUpTo(Integer.parseInt(seconds));
        }
        if (options.containsKey("--epsilon-limit")) {
            String limit = options.get("--epsilon-limit");
            require(
                    limit.matches("\\d{1,9}(\\.\\d{1,17})?"),
                    "--epsilon-limit needs a number such as 2.5, got " + Quoted.of(limit));
            peer = peer.epsilonLimit(Double.parseDouble(limit));
        }
        return options.containsKey("--accept-code") ? peer.acceptCode() : peer;
    }

    private boolean save(String site, PeerRun run) {
        String result = run.toString().lines().findFirst().orElseThrow(); // the run has warned of the rest
        if (Thread.interrupted()) {
            Notice.COMMAND_STOPPED.print(result + "\nIt was stopped; the same command goes on from here.");
            return false;
        }
        System.out.println(result + "\n" + run.messages().printAll());
        System.out.println(Tables.save(run.table(), path("--out").resolve(site + "-history.csv")));
        if (run.hasModel()) System.out.println(run.model().save(path("--out").resolve(site + ".safetensors")));
        return run.complete();
    }
}
