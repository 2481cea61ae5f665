package grapevine.data.tables;

import grapevine.base.stored.Persistent;

/**
 * What became of a column.
 *
 * @param name of the column
 * @param use its type, its role, or why it was left out
 * @param features how many it gives
 * @param filled the number of missing cells that were filled
 */
@Persistent("job files")
public record ColumnSummary(String name, String use, int features, int filled) {}
