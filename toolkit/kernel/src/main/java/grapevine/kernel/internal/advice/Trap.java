package grapevine.kernel.internal.advice;

import com.sun.source.util.TreePath;
import java.util.Optional;

/** A kind of code that gets a warning. */
interface Trap {

    /** Whether code has the signs that this trap needs. Only then is it parsed. */
    boolean mayOccurIn(SourceText text);

    /** Whether a tree may be one, by its syntax alone. Only then are types computed. */
    boolean suspects(Compilation code, TreePath path);

    /** Judges a suspect by its types. */
    Optional<Warning> check(Compilation code, TreePath path);
}
