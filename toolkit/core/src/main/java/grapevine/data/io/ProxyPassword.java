package grapevine.data.io;

import java.net.Authenticator;
import java.net.PasswordAuthentication;
import java.net.URI;
import java.net.URL;

/** Gives a proxy the user and password in its address, and nobody else. The kernel finds this class as a service. */
public final class ProxyPassword extends Authenticator {
    private static final String DISABLED_SCHEMES = "jdk.http.auth.tunneling.disabledSchemes";

    private final EnvironmentProxies proxies;

    /** With the variables of this process. */
    public ProxyPassword() {
        this(new EnvironmentProxies());
    }

    ProxyPassword(EnvironmentProxies proxies) {
        this.proxies = proxies;
    }

    /** Lets Java send such a password for https addresses. Java reads this setting once, at its first request. */
    static void allow() {
        if (System.getProperty(DISABLED_SCHEMES) == null) System.setProperty(DISABLED_SCHEMES, "");
    }

    @Override
    protected PasswordAuthentication getPasswordAuthentication() {
        URL target = getRequestingURL();
        if (getRequestorType() != RequestorType.PROXY || target == null) return null;
        String port = target.getPort() < 0 ? "" : ":" + target.getPort();
        return proxies.proxy(URI.create(target.getProtocol() + "://" + target.getHost() + port))
                .map(URI::getUserInfo)
                .map(login -> login.split(":", 2))
                .map(login -> new PasswordAuthentication(login[0], (login.length > 1 ? login[1] : "").toCharArray()))
                .orElse(null);
    }
}
