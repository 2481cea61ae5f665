package grapevine.charts.internal;

import java.net.URL;

/** The scripts and fonts of charts. Maven unpacks some of them from other artifacts, a step that an IDE may skip. */
public final class BundledFiles {

    private BundledFiles() {}

    /** A file on the class path, named as for {@link Class#getResource}. */
    public static URL find(Class<?> owner, String name) {
        URL file = owner.getResource(name);
        if (file == null)
            throw new IllegalStateException("a chart needs " + name + " on the class path, got none;"
                    + " run mvn generate-resources in Grapevine's folder, and build again");
        return file;
    }
}
