package grapevine.graph.files;

/**
 * A rule that draws a server's participants among the clients that are online. It learns of traces and crashes, but not of
 * churn, which strikes after the draw.
 */
public interface DrawsOnline {}
