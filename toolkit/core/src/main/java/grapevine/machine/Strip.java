package grapevine.machine;

/** Some columns of the rows in use, few enough for the cache. */
interface Strip {
    /** Computes the weighted sums of rows for these columns. */
    void sum(double[][] weights, int column, int count);
}
