package grapevine.data;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import grapevine.data.io.Connections;
import grapevine.data.io.Download;
import grapevine.data.io.EnvironmentProxies;
import grapevine.data.io.IntermediateCertificates;
import grapevine.data.io.ProxyPassword;
import grapevine.data.io.Remote;
import grapevine.fixtures.LoopbackProxy;
import grapevine.fixtures.RawServer;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.Authenticator;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.ProxySelector;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.ServiceLoader;
import java.util.concurrent.atomic.AtomicInteger;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Downloads from servers on loopback, directly and through a proxy. One omits its intermediate certificate. */
@Tag("slow")
class ProxyAndCertificateTest {
    private static final String PASSWORD = "password";
    private static final String FETCHES = "com.sun.security.enableAIAcaIssuers";
    private static final String LOCATIONS = "com.sun.security.allowedAIALocations";
    private static final byte[] CONTENT = {1, 2, 3};
    private static final AtomicInteger FETCHED = new AtomicInteger(); // intermediate certificates

    @TempDir
    static Path keys;

    private static HttpServer authority;
    private static HttpsServer server, incomplete;

    @TempDir
    Path folder;

    @BeforeAll
    static void start() throws Exception {
        InetSocketAddress loopback = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
        authority = HttpServer.create(loopback, 0);
        generate("root", "-ext", "bc:c");
        generate("intermediate", "-signer", "root", "-ext", "bc:c");
        generate(
                "server",
                "-signer",
                "intermediate",
                "-ext",
                "san=dns:localhost",
                "-ext",
                "aia=caIssuers:uri:" + issuer());
        KeyStore all = KeyStore.getInstance(keys.resolve("all.p12").toFile(), PASSWORD.toCharArray());
        byte[] intermediate = all.getCertificate("intermediate").getEncoded();
        authority.createContext("/", exchange -> {
            FETCHED.incrementAndGet();
            send(exchange, intermediate);
        });
        authority.start();

        KeyStore roots = empty();
        roots.setCertificateEntry("root", all.getCertificate("root"));
        try (OutputStream out = Files.newOutputStream(keys.resolve("roots.p12"))) {
            roots.store(out, PASSWORD.toCharArray());
        }
        server = serve(all, all.getCertificate("server"), all.getCertificate("intermediate"));
        incomplete = serve(all, all.getCertificate("server"));
    }

    private static HttpsServer serve(KeyStore all, Certificate... chain) throws Exception {
        KeyStore own = empty();
        own.setKeyEntry("server", all.getKey("server", PASSWORD.toCharArray()), PASSWORD.toCharArray(), chain);
        KeyManagerFactory identity = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        identity.init(own, PASSWORD.toCharArray());
        SSLContext tls = SSLContext.getInstance("TLS");
        tls.init(identity.getKeyManagers(), null, null);
        HttpsServer made = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        made.setHttpsConfigurator(new HttpsConfigurator(tls));
        made.createContext("/", exchange -> send(exchange, CONTENT));
        made.start();
        return made;
    }

    private static KeyStore empty() throws Exception {
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        return store;
    }

    private static void generate(String name, String... options) throws Exception {
        List<String> command = new ArrayList<>(List.of(tool("keytool"), "-J-XX:TieredStopAtLevel=1", "-genkeypair"));
        command.addAll(List.of("-keyalg", "EC", "-alias", name, "-dname", "CN=" + name, "-storepass", PASSWORD));
        command.addAll(List.of("-keystore", keys.resolve("all.p12").toString()));
        command.addAll(List.of(options));
        succeeds(new ProcessBuilder(command));
    }

    private static String tool(String name) {
        return Path.of(System.getProperty("java.home"), "bin", name).toString();
    }

    private static void succeeds(ProcessBuilder command) throws Exception {
        Process process = command.redirectErrorStream(true).start();
        String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(0, process.waitFor(), said);
    }

    private static void send(HttpExchange exchange, byte[] bytes) throws IOException {
        try (exchange) {
            exchange.sendResponseHeaders(200, bytes.length);
            exchange.getResponseBody().write(bytes);
        }
    }

    private static String issuer() {
        return "http://localhost:" + authority.getAddress().getPort() + "/intermediate.der";
    }

    private static String address(String host) {
        return "https://" + host + ":" + server.getAddress().getPort() + "/data.bin";
    }

    private static String incompleteAddress() {
        return "https://localhost:" + incomplete.getAddress().getPort() + "/data.bin";
    }

    private static Remote remote(String address) {
        return new Remote("Test data", "none", RawServer.sum(CONTENT), 1, address);
    }

    private static void trustTheRoot() {
        System.setProperty("javax.net.ssl.trustStore", keys.resolve("roots.p12").toString());
        System.setProperty("javax.net.ssl.trustStorePassword", PASSWORD);
    }

    @AfterEach
    void forget() {
        FETCHED.set(0);
        for (String name :
                List.of("javax.net.ssl.trustStore", "javax.net.ssl.trustStorePassword", "grapevine.datasets"))
            System.clearProperty(name);
    }

    @AfterAll
    static void stop() {
        server.stop(0);
        incomplete.stop(0);
        authority.stop(0);
    }

    private byte[] download(String host, Map<String, String> environment) throws IOException {
        new Download(
                        remote(address(host)),
                        RawServer.FOR_EVER,
                        Duration.ZERO,
                        new Connections(new EnvironmentProxies(environment)),
                        true)
                .to(folder.resolve("data.bin"));
        return Files.readAllBytes(folder.resolve("data.bin"));
    }

    private String failure(String host, Map<String, String> environment) {
        return assertThrows(IOException.class, () -> download(host, environment))
                .getMessage();
    }

    @Test
    void aChainToAnUnknownRootIsRefusedAndTheErrorSaysWhichFileToPutWhere() {
        assertRefusedWithRemedy(address("localhost"));
    }

    @Test
    void soIsAnIncompleteChainOfAnOrdinaryServerAndNothingIsFetchedForIt() {
        trustTheRoot();
        assertRefusedWithRemedy(incompleteAddress());
        assertEquals(0, FETCHED.get());
        assertNull(System.getProperty(FETCHES));
    }

    private void assertRefusedWithRemedy(String address) {
        System.setProperty("grapevine.datasets", folder.toString());
        String error = assertThrows(UncheckedIOException.class, () -> DataFolder.fetch("sub/data.bin", remote(address)))
                .getMessage();
        assertTrue(error.startsWith("Test data needs " + folder.resolve("sub/data.bin")), error);
        assertTrue(error.contains("a certificate that Java does not trust"), error);
        assertTrue(error.contains("; fetch " + address + " into that place"), error);
    }

    private static Properties allowed(Map<String, String> own, String configured) {
        Properties system = new Properties();
        system.putAll(own);
        IntermediateCertificates.allow(system, configured);
        return system;
    }

    @Test
    void theUsersOwnSettingsForIntermediateCertificatesStay() {
        assertEquals(Map.of(FETCHES, "true", LOCATIONS, "any"), allowed(Map.of(), null));
        assertEquals(Map.of(FETCHES, "true", LOCATIONS, "any"), allowed(Map.of(), ""));
        assertEquals(Map.of(FETCHES, "true"), allowed(Map.of(), issuer()));
        assertEquals(Map.of(FETCHES, "true", LOCATIONS, ""), allowed(Map.of(LOCATIONS, ""), ""));
        for (String own : List.of("false", "true"))
            assertEquals(Map.of(FETCHES, own), allowed(Map.of(FETCHES, own), ""));
    }

    @Test
    void aCertificateForAnotherNameIsRefused() {
        trustTheRoot();
        String error = failure("127.0.0.1", Map.of());
        assertTrue(error.contains("a certificate that Java does not trust"), error);
    }

    /** Downloads a file from a server that is known to omit a certificate, which changes settings of the process. */
    public static void main(String[] args) throws IOException {
        new Download(new Remote("Test data", "none", RawServer.sum(CONTENT), 1, true, args[0])).to(Path.of(args[1]));
    }

    @Test
    void aProcessUsesTheProxyInItsEnvironmentAndFetchesACertificateThatIsKnownToBeMissing() throws Exception {
        try (LoopbackProxy proxy = new LoopbackProxy("me:p@ss")) {
            ProcessBuilder java = new ProcessBuilder(
                    tool("java"),
                    "-XX:TieredStopAtLevel=1",
                    "-Djavax.net.ssl.trustStore=" + keys.resolve("roots.p12"),
                    "-Djavax.net.ssl.trustStorePassword=" + PASSWORD,
                    "-cp",
                    System.getProperty("java.class.path"),
                    getClass().getName(),
                    incompleteAddress(),
                    folder.resolve("data.bin").toString());
            String named = "http://me:p%40ss@" + proxy.address();
            java.environment().putAll(Map.of("https_proxy", named, "http_proxy", named, "no_proxy", ""));
            succeeds(java);
            assertArrayEquals(CONTENT, Files.readAllBytes(folder.resolve("data.bin")));
            assertEquals(List.of("CONNECT localhost:" + incomplete.getAddress().getPort()), proxy.requests);
            assertEquals(1, FETCHED.get());
        }
    }

    @Test
    void aHostInNoProxyIsReachedDirectlyAndARefusingProxyIsNamed() throws IOException {
        trustTheRoot();
        try (LoopbackProxy proxy = new LoopbackProxy("me:word")) {
            String error = failure("localhost", Map.of("HTTPS_PROXY", proxy.address()));
            assertTrue(error.contains("407, through the proxy " + proxy.address()), error);
            assertArrayEquals(
                    CONTENT, download("localhost", Map.of("HTTPS_PROXY", proxy.address(), "NO_PROXY", "localhost")));
        }
    }

    @Test
    void aProxyThatCannotBeUsedIsNamedWithoutItsPassword() {
        for (String named : List.of("socks5://me:secret@localhost:1", "http://me:secret word@localhost:1")) {
            String error = failure("localhost", Map.of("https_proxy", named));
            assertTrue(error.contains("https_proxy needs the form http://[USER:PASSWORD@]HOST:PORT, got "), error);
            assertFalse(error.contains("secret"), error);
        }
    }

    /** Only asks the selector, and connects to nothing. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    a.example.org      | example.org         | true
                    example.org        | x, .EXAMPLE.org     | true
                    a.example.org      | *.example.org       | true
                    myexample.org      | example.org         | false
                    example.org        | *                   | true
                    example.org        | example.org:443     | true
                    example.org:8443   | example.org:443     | false
                    192.0.2.7          | 192.0.2.0/24        | true
                    192.0.2.200        | 192.0.2.0/25        | false
                    [2001:db8::1]      | 2001:db8::/32       | true
                    [::1]              | ::1                 | true
                    example.org        | ',, ::::,1.2.3.4/99' | false
                    """)
    void noProxyTakesDomainsPortsAndNetworks(String host, String noProxy, boolean direct) {
        ProxySelector selector = new EnvironmentProxies(Map.of("https_proxy", "localhost:1", "no_proxy", noProxy));
        assertEquals(
                direct, selector.select(URI.create("https://" + host + "/")).equals(List.of(Proxy.NO_PROXY)));
    }

    @Test
    void theKernelFindsTheProxiesAsServices() {
        assertInstanceOf(
                EnvironmentProxies.class,
                ServiceLoader.load(ProxySelector.class).findFirst().orElseThrow());
        assertInstanceOf(
                ProxyPassword.class,
                ServiceLoader.load(Authenticator.class).findFirst().orElseThrow());
    }
}
