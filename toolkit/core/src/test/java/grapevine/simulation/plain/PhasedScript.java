package grapevine.simulation.plain;

import ai.djl.ndarray.NDArray;
import grapevine.core.Client;
import grapevine.core.ClientAlgorithm;
import grapevine.core.Federation;
import grapevine.core.MessageKind;
import grapevine.core.Server;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/** A generated algorithm in phases, as plain data and on the product. The messages of phase p have the name p. */
public record PhasedScript(List<Phase> phases) implements ClientAlgorithm {
    static final double RATE = 0.1;

    /** What the server sends before a phase of the clients, after it has merged the uploads of the one before. */
    public enum Answer {
        NONE,
        SHARED_MODEL,
        WEIGHTS,
        OTHER_MODEL,
        UPDATE,
        PERSONAL
    }

    public enum Action {
        /** So many steps, and one more for odd clients. */
        TRAIN,
        UPLOAD,
        TO_NEIGHBOURS,
        /** Moves half-way to the answer with that number. */
        READ_ANSWER,
        /** Takes the mean of the neighbours' messages with that number. */
        READ_MEAN,
        /** Adds a share of each of these. */
        READ_EACH
    }

    public record Step(Action action, int number) {}

    public record Phase(Answer answer, List<Step> steps) {}

    static PhasedScript generated(SplittableRandom random, boolean served, boolean personal) {
        List<Phase> phases = new ArrayList<>();
        List<Step> unread = new ArrayList<>();
        for (int p = 0, count = random.nextInt(2, 5); p < count; p++) {
            Answer answer = served ? Answer.values()[random.nextInt(personal ? 6 : 5)] : Answer.NONE;
            if (answer.compareTo(Answer.SHARED_MODEL) > 0) unread.add(new Step(Action.READ_ANSWER, p));
            List<Step> steps = new ArrayList<>();
            while (!unread.isEmpty() && (p == count - 1 || random.nextInt(3) > 0))
                steps.add(unread.remove(random.nextInt(unread.size())));
            for (int k = random.nextInt(3); k > 0; k--)
                steps.add(random.nextInt(steps.size() + 1), new Step(Action.TRAIN, random.nextInt(3)));
            if (p == 0 || (p < count - 1 && random.nextInt(4) > 0)) {
                steps.add(random.nextInt(steps.size() + 1), new Step(served ? Action.UPLOAD : Action.TO_NEIGHBOURS, p));
                if (!served) unread.add(new Step(random.nextInt(3) > 0 ? Action.READ_MEAN : Action.READ_EACH, p));
            }
            phases.add(new Phase(answer, steps));
        }
        phases.get(0).steps.add(0, new Step(Action.TRAIN, 1)); // so that no message is 0
        return new PhasedScript(phases);
    }

    boolean uploadsIn(int phase) {
        return phase >= 0 && phases.get(phase).steps.contains(new Step(Action.UPLOAD, phase));
    }

    @Override
    public void round(Federation all) {
        for (int p = 0; p < phases.size(); p++) {
            int phase = p;
            if (phases.get(p).answer != Answer.NONE || uploadsIn(p - 1)) all.server(server -> serve(server, phase));
            all.clients(me -> phases.get(phase).steps.forEach(step -> take(me, step)));
        }
    }

    private void serve(Server server, int phase) {
        NDArray x = server.model().weights();
        if (uploadsIn(phase - 1))
            server.model().set(server.inbox("" + (phase - 1)).weightedMean(x));
        x = server.model().weights();
        String name = "" + phase;
        switch (phases.get(phase).answer) {
            case NONE -> {}
            case SHARED_MODEL -> server.shareModel();
            case WEIGHTS -> server.sendToClients(name, x);
            case OTHER_MODEL, UPDATE -> {
                server.sendToClients(name, x.mul(0.5));
                server.sent(name)
                        .as(phases.get(phase).answer == Answer.UPDATE ? MessageKind.SHARES : MessageKind.MODEL);
            }
            case PERSONAL -> {
                for (int i : server.participants()) {
                    server.sendTo(i, name, x.div(1 + i));
                    server.sent(name).as(MessageKind.MODEL);
                }
            }
        }
    }

    private static void take(Client me, Step step) {
        String name = "" + step.number;
        NDArray y = me.model().weights();
        switch (step.action) {
            case TRAIN -> me.model().train(RATE, step.number + me.id() % 2);
            case UPLOAD -> me.sendToServer(name, y);
            case TO_NEIGHBOURS -> me.sendToNeighbors(name, y);
            case READ_ANSWER -> me.model().set(y.add(me.inbox(name).value()).div(2));
            case READ_MEAN -> me.model().set(me.inbox(name).weightedMean().add(0));
            case READ_EACH -> {
                for (var message : me.inbox(name)) y = y.add(message.part(0).mul(0.01));
                me.model().set(y);
            }
        }
    }
}
