package grapevine.data.io;

import java.io.IOException;
import java.math.BigInteger;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.ProxySelector;
import java.net.SocketAddress;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.UnknownHostException;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The proxies in {@code https_proxy}, {@code http_proxy} and {@code no_proxy}, in lower or upper case. Java's own
 * settings, such as {@code -Dhttps.proxyHost}, take precedence. The kernel finds this class as a service.
 */
public final class EnvironmentProxies extends ProxySelector {
    private static final String OCTET = "(?:25[0-5]|2[0-4]\\d|1?\\d?\\d)";
    private static final String NUMERIC = "(?:" + OCTET + "\\.){3}" + OCTET + "|[\\da-f]*:[\\da-f]*:[\\da-f:.]*";
    private static final Pattern NETWORK = Pattern.compile("(" + NUMERIC + ")(?:/(\\d{1,3}))?");
    private static final Pattern HOST = Pattern.compile("(?:\\*?\\.)?(\\[.*]|[^:]+)(?::(\\d+))?");

    private final Map<String, String> environment;

    /** With the variables of this process. */
    public EnvironmentProxies() {
        this(System.getenv());
    }

    /** With other variables. */
    public EnvironmentProxies(Map<String, String> environment) {
        this.environment = environment;
    }

    @Override
    public List<Proxy> select(URI target) {
        return proxy(target)
                .map(proxy -> InetSocketAddress.createUnresolved(proxy.getHost(), port(proxy)))
                .map(address -> List.of(new Proxy(Proxy.Type.HTTP, address)))
                .orElseGet(() -> getDefault() == null
                        ? List.of(Proxy.NO_PROXY)
                        : getDefault().select(target));
    }

    /** Does nothing: there is no other proxy to try, and the caller reports the failure. */
    @Override
    public void connectFailed(URI target, SocketAddress proxy, IOException failure) {}

    /**
     * The proxy that the variables name for an address, perhaps with a user and a password.
     *
     * @throws IllegalArgumentException if the variable is no address of an HTTP proxy
     */
    Optional<URI> proxy(URI target) {
        String scheme = target.getScheme().toLowerCase(Locale.ROOT), named = variable(scheme + "_proxy");
        boolean inJava = System.getProperty(scheme + ".proxyHost") != null;
        if (named.isEmpty() || inJava || target.getHost() == null || exempt(target)) return Optional.empty();
        try {
            URI proxy = new URI(named.contains("://") ? named : "http://" + named);
            if (!"http".equalsIgnoreCase(proxy.getScheme()) || proxy.getHost() == null || proxy.getPort() > 65_535)
                throw refused(scheme, named);
            return Optional.of(proxy);
        } catch (URISyntaxException malformed) { // not passed on, since it shows the password
            throw refused(scheme, named);
        }
    }

    private static IllegalArgumentException refused(String scheme, String named) {
        return new IllegalArgumentException(scheme + "_proxy needs the form http://[USER:PASSWORD@]HOST:PORT, got "
                + named.replaceFirst("^(\\w+://)?.*@", "$1***@"));
    }

    static int port(URI address) {
        if (address.getPort() >= 0) return address.getPort();
        return "https".equalsIgnoreCase(address.getScheme()) ? 443 : 80;
    }

    private String variable(String name) {
        return Stream.of(name, name.toUpperCase(Locale.ROOT))
                .filter(environment::containsKey)
                .findFirst()
                .map(found -> environment.get(found).strip())
                .orElse("");
    }

    private boolean exempt(URI target) {
        String host = bare(target.getHost().toLowerCase(Locale.ROOT));
        return Arrays.stream(variable("no_proxy").toLowerCase(Locale.ROOT).split("[,\\s]+"))
                .anyMatch(entry -> entry.equals("*") || inNetwork(host, entry) || inDomain(host, port(target), entry));
    }

    private static String bare(String host) {
        return host.replaceAll("^\\[|]$|\\.$", "");
    }

    private static boolean inDomain(String host, int port, String entry) {
        Matcher parts = HOST.matcher(entry);
        return parts.matches()
                && ("." + host).endsWith("." + bare(parts.group(1)))
                && (parts.group(2) == null || parts.group(2).equals(Integer.toString(port)));
    }

    /** Compares numeric addresses only, so no name is looked up. */
    private static boolean inNetwork(String host, String entry) {
        Matcher network = NETWORK.matcher(entry);
        if (!network.matches() || !host.matches(NUMERIC)) return false;
        try {
            byte[] a = InetAddress.getByName(host).getAddress();
            byte[] b = InetAddress.getByName(network.group(1)).getAddress();
            int free = network.group(2) == null ? 0 : Byte.SIZE * a.length - Integer.parseInt(network.group(2));
            return a.length == b.length
                    && new BigInteger(1, a).xor(new BigInteger(1, b)).bitLength() <= free;
        } catch (UnknownHostException malformed) {
            return false; // other programs ignore such an entry, too
        }
    }
}
