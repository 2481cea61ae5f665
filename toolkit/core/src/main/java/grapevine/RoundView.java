package grapevine;

import grapevine.charts.internal.card.CardPart;
import grapevine.charts.internal.card.Cards;

/**
 * One client in one round: its recall for each class, what it computed, what reached it, and what a defence discarded. A
 * notebook shows it as a card, and {@link #toString} has the same tables as text. It stays as it is when its run goes on.
 *
 * <pre>{@code Experiment.complete(9).attack(4, new SignFlip()).consensus(new CoordinateMedian()).run(20).inspect(0)}</pre>
 */
public final class RoundView {

    static {
        Cards.declare(RoundView.class, view -> view.card);
    }

    private final CardPart card;

    RoundView(CardPart card) {
        this.card = card;
    }

    /** The card as part of a page. It has no scripts, and loads nothing from elsewhere. */
    public String html() {
        return card.html();
    }

    @Override
    public String toString() {
        return card.text();
    }
}
