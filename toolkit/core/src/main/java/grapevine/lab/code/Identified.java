package grapevine.lab.code;

/** A value of which only one part can change a result, so that a {@link CodeHash} reads only that. */
public interface Identified {
    /** That part. */
    Object identity();
}
