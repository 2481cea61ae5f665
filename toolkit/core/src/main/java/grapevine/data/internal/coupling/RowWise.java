package grapevine.data.internal.coupling;

/** A step that makes one example of each row, and looks neither at other rows nor at the row's position. */
public interface RowWise {}
