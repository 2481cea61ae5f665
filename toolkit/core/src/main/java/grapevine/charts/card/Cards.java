package grapevine.charts.card;

import grapevine.base.Facades;
import java.util.Optional;

/** Finds the card of a value.  */
public final class Cards {

    private Cards() {}

    /** The card of a value, if it has one. */
    public static Optional<CardPart> of(Object value) {
        return Facades.unwrap(value) instanceof HasCard shown ? Optional.of(shown.card()) : ArrayCards.of(value);
    }
}
