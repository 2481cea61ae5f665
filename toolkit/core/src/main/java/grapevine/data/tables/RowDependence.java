package grapevine.data.tables;

/**
 * A way in which one row of a file can change how other rows are read. Its texts quote no cell, since model files keep them.
 *
 * @param what depends on single rows, such as "the decimal mark of dose"
 * @param remedy how to write the file instead
 * @param unusual whether single rows have overruled the way in which such cells are read otherwise. Such a file must be
 *     refused, or else it could be told from the ordinary file without these rows
 */
public record RowDependence(String what, String remedy, boolean unusual) {
    public static final RowDependence
            MERGED_CELLS = new RowDependence("the values of merged cells", "give each row its own values", false),
            QUOTES = new RowDependence("the meaning of quotes", "remove the quotes that do not enclose one cell", true),
            TITLES =
                    new RowDependence(
                            "the choice of rows that are skipped as titles",
                            "remove the titles, or begin the file with a full row",
                            true);
}
