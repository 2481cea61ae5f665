package grapevine.data.privacy;

/**
 * A step that, in a private run, treats each row by itself, or else records in an {@code Exposure} how far a row reaches.
 * With any other step, epsilon is infinite.
 */
public interface RowWise {}
