package grapevine.data.io;

import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.http.HttpClient;
import java.net.http.HttpHeaders;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/**
 * How downloads reach a server: through the user's proxy, and with its certificate checked. Redirects are followed here,
 * because Java's client would pass a token on to other hosts.
 */
public final class Connections {
    private static final Set<Integer> REDIRECTS = Set.of(301, 302, 303, 307, 308);
    private static final int MAX_REDIRECTS = 10;

    private final EnvironmentProxies proxies;
    private final URI tokenServer;
    private final String token;
    private HttpClient client;

    /** Without a token. */
    public Connections(EnvironmentProxies proxies) {
        this(proxies, null, null);
    }

    /**
     * With a bearer token.
     *
     * @param tokenServer only addresses with its scheme, host and port get the token
     * @param token null: none
     */
    public Connections(EnvironmentProxies proxies, URI tokenServer, String token) {
        this.proxies = proxies;
        this.tokenServer = tokenServer;
        this.token = token;
    }

    /** Asks for the headers of a file, and again if the server is busy. Redirects are followed until one describes the file. */
    public HttpResponse<Void> head(URI address, Duration patience) throws IOException, InterruptedException {
        for (int attempt = 1; ; attempt++)
            try {
                return headOnce(address, patience);
            } catch (Retries.ServerBusy busy) {
                Retries.pause(address, busy, attempt, Retries.firstPause());
            }
    }

    private HttpResponse<Void> headOnce(URI address, Duration patience) throws IOException, InterruptedException {
        if (client == null) client = client(address);
        URI at = address;
        for (int redirects = 0; ; redirects++) {
            HttpResponse<Void> answer = client.send(
                    request(at, patience)
                            .method("HEAD", HttpRequest.BodyPublishers.noBody())
                            .build(),
                    HttpResponse.BodyHandlers.discarding());
            Retries.requireReady(answer);
            Optional<URI> next = redirect(at, answer.statusCode(), answer.headers(), redirects);
            if (next.isEmpty() || describesFile(answer.headers(), sameServer(next.get(), at))) return answer;
            at = next.get();
        }
    }

    /**
     * Whether a redirect comes from the Hugging Face Hub and leads to its storage, which knows neither the commit nor the
     * checksum. A mirror's redirect to the hub has none of these headers.
     */
    private static boolean describesFile(HttpHeaders redirect, boolean toSameServer) {
        Map<String, List<String>> headers = redirect.map();
        return toSameServer
                ? headers.containsKey("X-Linked-Etag") && headers.containsKey("X-Linked-Size")
                : headers.containsKey("X-Linked-Etag") || headers.containsKey("X-Repo-Commit");
    }

    HttpRequest.Builder request(URI address, Duration patience) {
        HttpRequest.Builder request = HttpRequest.newBuilder(address).timeout(patience);
        return sendsTokenTo(address) ? request.header("Authorization", "Bearer " + token) : request;
    }

    /** Whether a request to this address carries a token. */
    public boolean sendsTokenTo(URI address) {
        return token != null && sameServer(address, tokenServer);
    }

    /** Whether two addresses have the same scheme, host and port. */
    public static boolean sameServer(URI a, URI b) {
        return a.getScheme().equalsIgnoreCase(b.getScheme())
                && a.getHost().equalsIgnoreCase(b.getHost())
                && a.getPort() == b.getPort();
    }

    /** Where an answer points to, if it is a redirect. None leads from https to http. */
    static Optional<URI> redirect(URI from, int status, HttpHeaders headers, int before) throws IOException {
        Optional<String> location = headers.firstValue("Location");
        if (!REDIRECTS.contains(status) || location.isEmpty()) return Optional.empty();
        if (before == MAX_REDIRECTS) throw new IOException("more than " + MAX_REDIRECTS + " redirects");
        try {
            URI to = from.resolve(new URI(location.get()));
            boolean allowed =
                    "https".equalsIgnoreCase(to.getScheme()) || from.getScheme().equalsIgnoreCase(to.getScheme());
            if (allowed && to.getHost() != null) return Optional.of(to);
            throw new IOException("a redirect to an address without https");
        } catch (URISyntaxException e) {
            throw new IOException("a redirect to a malformed address", e);
        }
    }

    /** A client for this address and those to which it redirects. */
    HttpClient client(URI address) throws IOException {
        boolean login = proxy(address).map(URI::getUserInfo).isPresent();
        if (login) ProxyPassword.allow();
        HttpClient.Builder client = HttpClient.newBuilder()
                .version(HttpClient.Version.HTTP_1_1)
                .followRedirects(HttpClient.Redirect.NEVER)
                .connectTimeout(Duration.ofSeconds(20))
                .proxy(proxies)
                .sslContext(tls());
        return (login ? client.authenticator(new ProxyPassword(proxies)) : client).build();
    }

    /** TLS with the trust store that {@code javax.net.ssl.trustStore} names now; Java's default context reads it once. */
    private static SSLContext tls() throws IOException {
        try {
            TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            trust.init((KeyStore) null);
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(null, trust.getTrustManagers(), null);
            return context;
        } catch (GeneralSecurityException e) {
            throw new IOException("a trust store that Java cannot read: " + e.getMessage(), e);
        }
    }

    private Optional<URI> proxy(URI address) throws IOException {
        try {
            return proxies.proxy(address);
        } catch (IllegalArgumentException refused) {
            throw new IOException(refused.getMessage(), refused);
        }
    }

    /** Whether the server's certificate was refused, so that another attempt is useless. */
    static boolean untrusted(Throwable failure) {
        return failure != null && (failure instanceof CertificateException || untrusted(failure.getCause()));
    }

    /** Why an address gave no file. */
    public String reason(URI address, IOException failure) {
        if (failure.getCause() instanceof IllegalArgumentException) return Reading.reason(failure);
        String through = proxies.proxy(address)
                .map(proxy -> ", through the proxy " + proxy.getHost() + ":" + EnvironmentProxies.port(proxy))
                .orElse("");
        return (untrusted(failure) ? "a certificate that Java does not trust: " : "")
                + Reading.reason(failure)
                + through;
    }
}
