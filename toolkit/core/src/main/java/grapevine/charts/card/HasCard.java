package grapevine.charts.card;

/** What a notebook shows as a card, also as the inside of a {@link grapevine.base.Facade}. */
public interface HasCard {
    /** It must neither train nor download. */
    CardPart card();
}
