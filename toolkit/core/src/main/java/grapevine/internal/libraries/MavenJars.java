package grapevine.internal.libraries;

import java.net.MalformedURLException;
import java.net.URL;
import java.nio.file.Path;

/** Fetches a jar as {@code %maven} does, with the resolver in the kernel's jar. */
public final class MavenJars {
    private MavenJars() {}

    /**
     * The jar in Maven's local repository, downloaded if it is not there.
     *
     * @throws java.lang.reflect.InvocationTargetException with the reason as its cause, if it cannot be fetched
     * @throws ReflectiveOperationException if the kernel's jar is not on the class path
     */
    public static URL fetch(String coordinates) throws ReflectiveOperationException {
        Path jar = (Path) Class.forName("grapevine.kernel.MavenJar")
                .getMethod("fetch", String.class)
                .invoke(null, coordinates);
        try {
            return jar.toUri().toURL();
        } catch (MalformedURLException e) {
            throw new IllegalStateException("Bug: " + e, e);
        }
    }
}
