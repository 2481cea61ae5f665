package grapevine.charts.card;

import grapevine.base.Facades;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/** Finds the card of a value. A class declares its card when it is loaded, so that it needs no public method for it. */
public final class Cards {

    private static final Map<Class<?>, Function<Object, CardPart>> DECLARED = new ConcurrentHashMap<>();

    private Cards() {}

    /** Gives the values of a final class a card, which must neither train nor download. */
    public static <T> void declare(Class<T> type, Function<T, CardPart> card) {
        DECLARED.put(type, value -> card.apply(type.cast(value)));
    }

    /** The card of a value, if it has one. */
    public static Optional<CardPart> of(Object value) {
        if (Facades.unwrap(value) instanceof HasCard shown) return Optional.of(shown.card());
        return Optional.ofNullable(DECLARED.get(value.getClass()))
                .map(card -> card.apply(value))
                .or(() -> ArrayCards.of(value));
    }
}
