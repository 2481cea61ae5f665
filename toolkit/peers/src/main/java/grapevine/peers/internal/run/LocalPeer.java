package grapevine.peers.internal.run;

import grapevine.base.Notice;
import grapevine.core.arrays.NotFinite;
import grapevine.lab.peers.PeerSetup;
import grapevine.lab.peers.PeerSetups;
import grapevine.peers.internal.wire.Contact;
import grapevine.peers.internal.wire.CurveTransport;
import grapevine.peers.internal.wire.KeyPair;
import grapevine.peers.internal.wire.Neighbourhood.Waiting;
import grapevine.simulation.Observation;
import grapevine.simulation.PeerSimulation;
import grapevine.simulation.Plan;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** The process of one peer on this machine. It ends as soon as its observer does, which holds its standard input. */
final class LocalPeer {
    /** The exit status of a peer that has written why it gives up. */
    static final int GAVE_UP = 3;

    private static final String LOOPBACK = "127.0.0.1";
    private static final long LOOK_EVERY = 20; // milliseconds

    private LocalPeer() {}

    /** The arguments are its folder, its client, and the rounds, the timeout and the limit of the terms. */
    public static void main(String[] arguments) throws IOException, InterruptedException {
        endWithObserver();
        PeerFolder folder = new PeerFolder(Path.of(arguments[0]));
        Terms terms = new Terms(
                Integer.parseInt(arguments[2]), Double.parseDouble(arguments[3]), Long.parseLong(arguments[4]), false);
        try {
            run(folder, Integer.parseInt(arguments[1]), terms);
        } catch (RuntimeException | Error failed) {
            boolean inWords = failed instanceof IllegalArgumentException || failed instanceof NotFinite;
            Files.writeString(folder.error(), inWords ? failed.getMessage() : failed.toString());
            System.exit(GAVE_UP);
        }
        System.exit(0); // engines leave threads behind
    }

    private static void endWithObserver() {
        Thread watch = new Thread(() -> {
            try {
                System.in.transferTo(OutputStream.nullOutputStream());
            } catch (IOException closed) {
                Notice.COMMAND_FAILED.print("the observer is gone: " + closed);
            }
            Runtime.getRuntime().halt(1);
        });
        watch.setDaemon(true);
        watch.start();
    }

    private static void run(PeerFolder folder, int client, Terms terms) throws IOException, InterruptedException {
        PeerSetup setup = PeerSetups.unpack(Files.readAllBytes(folder.parcel()));
        Plan plan = setup.plan();
        Plan unmeasured = plan.with(Plan::observation).to(new Observation(Integer.MAX_VALUE, List.of(), null));
        KeyPair keys = KeyPair.readOrCreate(folder.key());
        int port = Files.exists(folder.contact())
                ? PeerFolder.read(folder.contact()).get(0).port()
                : 0;

        try (PeerLoop loop = new PeerLoop(setup, unmeasured, terms, 0, client, folder.files());
                CurveTransport transport = new CurveTransport(keys, LOOPBACK, port, terms.limit(), loop.tally())) {
            PeerFolder.write(
                    folder.contact(), List.of(new Contact(LOOPBACK + ":" + transport.port(), keys.publicKey())));
            while (!Files.exists(folder.contacts())) Thread.sleep(LOOK_EVERY);
            Duration patience = loop.simulation().round() == 0 ? PeerLoop.PATIENCE : terms.waiting();
            loop.run(
                    transport,
                    PeerFolder.read(folder.contacts()),
                    new Waiting(patience, true, missing -> {}),
                    round -> {
                        if (round < terms.rounds() && PeerSimulation.observes(plan.observation(), round))
                            report(loop, folder.report(round));
                    });
            report(loop, folder.report(terms.rounds()));
            loop.finish();
        }
    }

    private static void report(PeerLoop loop, Path file) {
        try {
            new Report(
                            loop.simulation().latest().seconds(),
                            loop.ledger().own().gradients(),
                            loop.tally().toArray(),
                            loop.participation().report(loop.client()),
                            loop.ownState())
                    .write(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
