package grapevine.base.files;

import java.lang.reflect.InvocationTargetException;
import java.net.MalformedURLException;
import java.net.URL;
import java.nio.file.Path;
import java.util.concurrent.CancellationException;

/** Fetches a jar as {@code %maven} does, with the resolver in the kernel's jar. */
public final class MavenJars {
    private MavenJars() {}

    /**
     * The jar in Maven's local repository, downloaded if it is not there.
     *
     * @throws CancellationException if the thread is interrupted
     * @throws InvocationTargetException with the reason as its cause, if it cannot be fetched
     * @throws ReflectiveOperationException if the kernel's jar is not on the class path
     */
    public static URL fetch(String coordinates) throws ReflectiveOperationException {
        try {
            Path jar = (Path) Class.forName("grapevine.kernel.MavenJar")
                    .getMethod("fetch", String.class)
                    .invoke(null, coordinates);
            return jar.toUri().toURL();
        } catch (InvocationTargetException e) {
            if (e.getCause() instanceof CancellationException interrupted) throw interrupted;
            throw e;
        } catch (MalformedURLException e) {
            throw new IllegalStateException("Bug: " + e, e);
        }
    }
}
