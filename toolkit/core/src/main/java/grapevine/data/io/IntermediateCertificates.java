package grapevine.data.io;

import java.security.Security;
import java.util.Properties;

/**
 * Switches on Java's own download of the intermediate certificates that a server omits (RFC 5280, 4.2.2.1). Java still
 * checks the whole chain up to one of its roots, and the server's name.
 *
 * <p>Java reads both settings once, when it first has to search for a chain, and applies them to the whole process. So
 * they are set only for a server that is known to need them, and have no effect after an earlier search.
 */
public final class IntermediateCertificates {
    private static final String ENABLED = "com.sun.security.enableAIAcaIssuers";

    /** Newer updates of Java fetch only from these places, by default from none; older ones ignore it. */
    private static final String LOCATIONS = "com.sun.security.allowedAIALocations";

    private IntermediateCertificates() {}

    static void allow() {
        allow(System.getProperties(), Security.getProperty(LOCATIONS));
    }

    /**
     * Adds the settings that the user has not made.
     *
     * @param configured the locations in the file java.security; null or blank: none
     */
    public static void allow(Properties system, String configured) {
        if (system.getProperty(ENABLED) != null) return;
        if (configured == null || configured.isBlank()) system.putIfAbsent(LOCATIONS, "any");
        system.setProperty(ENABLED, "true");
    }
}
