package grapevine.core.traits;

/** An algorithm whose state has arrays of the server that another server could do without. */
public interface StatelessServer {

    /** Whether a server needs nothing of earlier rounds but the model. */
    boolean serverIsStateless();
}
