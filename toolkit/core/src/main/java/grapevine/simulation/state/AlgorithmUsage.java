package grapevine.simulation.state;

import grapevine.base.Change;
import grapevine.base.stored.Added;
import grapevine.base.stored.Persistent;
import grapevine.core.MessageKind;
import java.util.List;
import java.util.function.Predicate;

/**
 * What an algorithm has used of its rounds so far.
 *
 * @param messages each different one that it has sent
 * @param complete whether something follows from what is missing: it has done rounds, and is not in the middle of a call
 * @param silent whether it declares that it sends nothing
 * @param scheduled whether it has asked for the schedule's learning rate
 * @param weighted whether anything has depended on the mixing weights
 * @param everyRound whether it has sent in all rounds
 * @param perRound the most messages of one exchange
 *  @param ignoresSteps whether no client has used the experiment's local steps
 * @param ignoresOptions whether no client has computed the gradients on which the training options act
 * @param ignoresServer whether it is written client by client, and its server has changed a model that nothing reads
 * @param unread the messages that no receiver has read in any round, in words
 * @param assumptions what the run has assumed of it, as sentences without their subject and their full stop
 */
@Persistent("saved sweeps and claims, and the answers of jobs")
public record AlgorithmUsage(
        List<Sent> messages,
        boolean complete,
        boolean silent,
        boolean scheduled,
        boolean weighted,
        boolean everyRound,
        int perRound,
        @Added("false") boolean ignoresSteps,
        @Added("false") boolean ignoresOptions,
        @Added("false") boolean ignoresServer,
        @Added("[]") List<String> unread,
        @Added("[]") List<String> assumptions) {

    /**
     * One message.
     *
     * @param mixed false if the algorithm reads each message itself
     * @param sameAge whether {@code delay(k)} compares it with the receiver's row of its round
     * @param coupled whether the algorithm scales the result by a step size of its own
     * @param compressed whether compression applies to any part
     * @param stepped whether the compression's consensus step size applies
     * @param countsDuplicates whether it is added twice if it arrives twice
     */
    public record Sent(
            List<MessageKind> kinds,
            boolean mixed,
            boolean sameAge,
            boolean coupled,
            boolean compressed,
            boolean stepped,
            boolean countsDuplicates) {

        public boolean shares() {
            return kinds.contains(MessageKind.SHARES);
        }
    }

    /** What is known of an algorithm before its first round. */
    public static AlgorithmUsage unknown(boolean silent) {
        return new AlgorithmUsage(
                List.of(), false, silent, false, false, true, 0, false, false, false, List.of(), List.of());
    }

    /** What is known in the middle of a call, whose later rounds may use more. */
    public AlgorithmUsage soFar() {
        return Change.of(this, AlgorithmUsage::complete).to(false);
    }

    /** False if it is known to send nothing. */
    public boolean sends() {
        return !silent && !none(message -> true);
    }

    public boolean any(Predicate<Sent> property) {
        return messages.stream().anyMatch(property);
    }

    /** Whether it is known that no message has this property. */
    public boolean none(Predicate<Sent> property) {
        return complete && !any(property);
    }
}
