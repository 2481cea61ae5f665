package grapevine;

import grapevine.base.Facade;
import grapevine.charts.card.CardPart;
import grapevine.charts.card.HasCard;

/**
 * One client in one round: its recall for each class, what it computed, what reached it, and what a defence discarded. A
 * notebook shows it as a card, and {@link #toString} has the same tables as text. It stays as it is when its run goes on.
 *
 * <pre>{@code Experiment.complete(9).attack(4, new SignFlip()).consensus(new CoordinateMedian()).run(20).inspect(0)}</pre>
 *
 * <p>The parts are measured as follows:
 *
 * <ul>
 *   <li>Recall is that of the network which the client uses, on the whole test set. It is left out if the experiment
 *       has a {@code shift}.
 *   <li>The gradient is that of the task's loss on the client's first mini-batch, without clipping, noise or penalties.
 *       It is taken where the matrix form took it, and otherwise at the model before the round.
 *   <li>What the client sent is shown after compression, and before an attacker forges it.
 *   <li>A message's share in the result says how far the merged model follows a tiny change of that message, as a mean
 *       over its numbers. In a weighted mean, it is the message's weight. A defence that discards the message gives it
 *       a share of 0, and one that clips it a smaller share, so the shares need not sum to 100 %. A number counts as
 *       capped or discarded if such a change has no effect. An iterative defence can give shares below 0 or above 100
 *       %. If messages are equal, chance decides how they divide their share.
 *   <li>How far the result moves without a message can be large although its share is tiny, as for a huge message that
 *       is clipped. Without a message, a defence also discards other messages or forms other buckets. So even a discarded message
 *       can move the result.
 * </ul>
 *
 * <p>Only a defence that was chosen with {@code consensus} is measured, and not if its messages are very many and large.
 */
public final class RoundView extends Facade<HasCard> {

    RoundView(CardPart card) {
        super(() -> card);
    }

    /** The card as part of a page. It has no scripts, and loads nothing from elsewhere. */
    public String html() {
        return inside().card().html();
    }

    @Override
    public String toString() {
        return inside().card().text();
    }
}
