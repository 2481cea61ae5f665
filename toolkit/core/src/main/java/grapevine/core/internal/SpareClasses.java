package grapevine.core.internal;

import java.util.Set;

/** A task whose model may have outputs that stand for no class of the data. */
public interface SpareClasses {
    /** The positions of the outputs that stand for no class of the data. */
    Set<Integer> spareClasses();

    /** Tells the task, before it is used, which outputs stand for no class of the data. */
    void declareSpareClasses(Set<Integer> outputs);
}
