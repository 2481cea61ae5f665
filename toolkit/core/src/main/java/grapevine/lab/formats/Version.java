package grapevine.lab.formats;

/** The version of the toolkit. */
public final class Version {
    /** As in pom.xml. */
    public static final String CURRENT = "0.9.0";

    private Version() {}
}
