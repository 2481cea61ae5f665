package grapevine.kernel.internal.docs;

import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashSet;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads the names that libraries list in a resource, one per line; {@code #} begins a line of comment. */
public final class ListedNames {
    private static final Logger LOG = LoggerFactory.getLogger("grapevine.kernel");

    private ListedNames() {}

    public static Set<String> read(ClassLoader loader, String resource) {
        Set<String> listed = new LinkedHashSet<>();
        for (URL list : loader.resources(resource).toList())
            try (InputStream in = list.openStream()) {
                new String(in.readAllBytes(), StandardCharsets.UTF_8)
                        .lines()
                        .map(String::strip)
                        .filter(line -> !line.isEmpty() && !line.startsWith("#"))
                        .forEach(listed::add);
            } catch (IOException e) {
                LOG.warn("{} cannot be read", list, e);
            }
        return listed;
    }
}
