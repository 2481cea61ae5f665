package grapevine.charts;

/** The outputs of a notebook. */
interface Outlet {

    /** The kernel does not count its cells. */
    int UNKNOWN = -1;

    /** Shows an output that can be replaced later. */
    void display(String id, Bundle bundle);

    /** Replaces an output. */
    void update(String id, Bundle bundle);

    /** A number for the cell that runs, which also changes when its outputs are cleared; or {@link #UNKNOWN}. */
    int cell();
}
