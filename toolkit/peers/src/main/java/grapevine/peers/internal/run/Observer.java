package grapevine.peers.internal.run;

import grapevine.base.files.HeldFiles;
import grapevine.lab.peers.PeerSetup;
import grapevine.peers.internal.wire.Absence;
import grapevine.peers.internal.wire.Contact;
import grapevine.peers.internal.wire.Tally;
import grapevine.peers.internal.wire.Tally.Count;
import grapevine.simulation.PeerSimulation;
import grapevine.simulation.Plan;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;

/**
 * Runs peers on this machine, and measures their models as a simulation does. It is no coordinator: it tells the peers
 * each other's ports and keys, and after that they never wait for it.
 */
public final class Observer {
    private static final long LOOK_EVERY = 20; // milliseconds

    private final Plan plan;
    private final Terms terms;
    private final PeerSimulation measured;
    private final Report[] latest;
    private final int[] restarts;

    /** The simulation {@code measured} observes this plan, and takes over the peers' states. */
    public Observer(Plan plan, Terms terms, PeerSimulation measured) {
        this.plan = plan;
        this.terms = terms;
        this.measured = measured;
        latest = new Report[plan.task().clients()];
        Arrays.setAll(latest, client -> new Report(0, 0, new long[0], Absence.encode(client, List.of()), Map.of()));
        restarts = new int[latest.length];
    }

    /**
     * Watches until the last round, or an interrupt, after which the thread stays interrupted. No process outlives it.
     *
     * @param afterMeasurement gets the round
     */
    public void run(PeerSetup setup, IntConsumer afterMeasurement) {
        measured.observe(0, List.of(), 0);
        afterMeasurement.accept(0);
        try (PeerProcesses peers = new PeerProcesses(latest.length, terms)) {
            try {
                for (int client = 0; client < latest.length; client++) peers.start(client, setup.packFor(client));
                introduce(peers);
                for (int round = 1; round <= terms.rounds(); round++)
                    if (round == terms.rounds() || PeerSimulation.observes(plan.observation(), round)) {
                        observe(peers, round);
                        afterMeasurement.accept(round);
                    }
            } finally {
                Arrays.setAll(restarts, peers::restarts);
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        } catch (IOException e) {
            if (!Thread.currentThread().isInterrupted())
                throw new UncheckedIOException(
                        "peers on this machine need a temporary folder and processes, got " + e, e);
        }
    }

    private void introduce(PeerProcesses peers) throws IOException, InterruptedException {
        List<Contact> contacts = new ArrayList<>();
        for (int client = 0; client < latest.length; client++) {
            while (!Files.exists(peers.folder(client).contact())) pause(peers);
            contacts.addAll(PeerFolder.read(peers.folder(client).contact()));
        }
        for (int client = 0; client < latest.length; client++)
            PeerFolder.write(peers.folder(client).contacts(), contacts);
    }

    private static void pause(PeerProcesses peers) throws IOException, InterruptedException {
        peers.supervise();
        Thread.sleep(LOOK_EVERY);
    }

    /** A peer that has skipped this round is measured as it last was. */
    private void observe(PeerProcesses peers, int round) throws IOException, InterruptedException {
        for (int client = 0; client < latest.length; client++) {
            PeerFolder folder = peers.folder(client);
            while (!Files.exists(folder.report(round))
                    && folder.reported().stream().noneMatch(later -> later > round)) pause(peers);
            if (!Files.exists(folder.report(round))) continue;
            latest[client] = Report.read(folder.report(round));
            HeldFiles.delete(folder.report(round));
            measured.tookGradients(client, latest[client].gradients());
        }
        measured.sent(total(Count.SENT), total(Count.BYTES));
        measured.observe(
                round,
                Arrays.stream(latest).map(Report::state).toList(),
                Arrays.stream(latest).mapToDouble(Report::seconds).max().orElseThrow());
    }

    private long total(Count what) {
        return tallies().stream().mapToLong(tally -> tally.get(what)).sum();
    }

    /** Of each peer, as of the last measurement. */
    public List<Tally> tallies() {
        return Arrays.stream(latest)
                .map(report -> new Tally().addAll(report.counts()))
                .toList();
    }

    /** A sentence for each peer that was missed or has skipped rounds, as of the last measurement. */
    public List<String> absences() {
        return Arrays.stream(latest)
                .flatMap(report -> Absence.decode(report.absences(), latest.length).orElseThrow().stream())
                .map(absence -> absence.sentence(client -> "peer " + client))
                .toList();
    }

    /** How often each peer was started again. */
    public List<Integer> restarts() {
        return IntStream.of(restarts).boxed().toList();
    }
}
