package grapevine.kernel;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpServer;
import grapevine.kernel.StallingRepository.Fault;
import java.io.IOException;
import java.net.Authenticator;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.PasswordAuthentication;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs scripts as a user does, with a home, Maven settings and a repository of the test's own: no network is used. */
@Tag("slow")
class MavenTest {

    @TempDir
    Path folder;

    private Path repository;

    private record Ended(String out, String err) {}

    private static Path home;
    private static ScriptRunner runner;

    @BeforeAll
    static void start(@TempDir Path empty) {
        home = empty;
        runner = new ScriptRunner(home);
    }

    @AfterAll
    static void stop() throws InterruptedException {
        runner.stop();
    }

    @BeforeEach
    void publish() throws IOException {
        try (Stream<Path> files = Files.walk(home)) {
            for (Path file : files.skip(1).sorted(Comparator.reverseOrder()).toList()) Files.delete(file);
        }
        repository = Files.createDirectories(folder.resolve("repository"));
        mirror(repository.toUri().toString());
        publish(
                "inner",
                "1.0",
                "",
                "package test; public class Inner { public static String word() { return \"inner\"; } }");
        publish(
                "outer",
                "1.0",
                "inner",
                "package test; public class Outer { public static int number() { return 42; } }");
        publish(
                "plexus",
                "1.0",
                "",
                "package org.codehaus.plexus.util; public class StringUtils { public static int own() { return 9; } }");
    }

    /** Writes settings that send everything to this URL. */
    private void mirror(String url) throws IOException {
        Path settings = Files.createDirectories(home.resolve(".m2")).resolve("settings.xml");
        Files.writeString(
                settings,
                "<settings><mirrors><mirror><id>test</id><mirrorOf>*</mirrorOf><url>" + url
                        + "</url></mirror></mirrors></settings>");
    }

    private void publish(String name, String version, String needs, String source) throws IOException {
        Path place = Files.createDirectories(repository.resolve("test/" + name + "/" + version));
        String project = "<modelVersion>4.0.0</modelVersion><groupId>test</groupId><artifactId>" + name
                + "</artifactId><version>" + version + "</version>";
        String dependency = needs.isEmpty()
                ? ""
                : "<dependencies><dependency><groupId>test</groupId><artifactId>" + needs
                        + "</artifactId><version>1.0</version></dependency></dependencies>";
        Path pom = place.resolve(name + "-" + version + ".pom");
        Files.writeString(pom, "<project>" + project + dependency + "</project>");
        sign(pom);
        Path jar = place.resolve(name + "-" + version + ".jar");
        TestJar.write(
                jar,
                source.replaceFirst("(?s)package ([\\w.]+).*class (\\w+).*", "$1/$2")
                        .replace('.', '/'),
                source);
        sign(jar);
    }

    private static void sign(Path file) throws IOException {
        try {
            byte[] digest = MessageDigest.getInstance("SHA-1").digest(Files.readAllBytes(file));
            Files.writeString(Path.of(file + ".sha1"), HexFormat.of().formatHex(digest));
        } catch (NoSuchAlgorithmException e) {
            throw new AssertionError(e);
        }
    }

    private Path script(String code) throws IOException {
        return Files.writeString(folder.resolve("script.jsh"), code);
    }

    private Ended exec(String code) throws IOException, InterruptedException {
        Path script = script(code);
        return withoutPath(script, runner.run(script));
    }

    /** An abandoned download deletes its files when the server closes, so its process must end before the next test. */
    private Ended execAlone(String code) throws IOException, InterruptedException {
        Path script = script(code);
        return withoutPath(script, runner.runAlone(script, home));
    }

    private static Ended withoutPath(Path script, ScriptRunner.Ended ended) {
        return new Ended(ended.out(), ended.err().replace(script + ", ", ""));
    }

    @Test
    void artifactsComeThroughTheProxyWithThePasswordThatAJarOffers() throws Exception {
        HttpServer proxy = HttpServer.create(new InetSocketAddress(InetAddress.getByName("127.0.0.1"), 0), 0);
        String login = "Basic " + Base64.getEncoder().encodeToString("me:word".getBytes(StandardCharsets.UTF_8));
        proxy.createContext("/", exchange -> {
            try (exchange) {
                Path file =
                        repository.resolve(exchange.getRequestURI().getPath().substring(1));
                boolean known = login.equals(exchange.getRequestHeaders().getFirst("Proxy-Authorization"));
                exchange.getResponseHeaders().add("Proxy-Authenticate", "Basic realm=\"test\"");
                exchange.sendResponseHeaders(known ? 200 : 407, known ? Files.size(file) : -1);
                if (known) Files.copy(file, exchange.getResponseBody());
            }
        });
        proxy.start();
        try (Socket closed = new Socket()) { // only the proxy answers
            closed.bind(new InetSocketAddress(proxy.getAddress().getAddress(), 0));
            mirror("http://127.0.0.1:" + closed.getLocalPort() + "/");
            Path services = Files.createDirectories(folder.resolve("services/META-INF/services"));
            Files.writeString(services.resolve("java.net.Authenticator"), Login.class.getName());
            String classFile = Login.class.getName().replace('.', '/') + ".class";
            Files.createDirectories(folder.resolve("services/grapevine/kernel"));
            Files.copy(
                    Path.of("target/test-classes", classFile),
                    folder.resolve("services").resolve(classFile));
            Path script = script("System.setProperty(\"http.proxyHost\", \"127.0.0.1\");\n"
                    + "System.setProperty(\"http.nonProxyHosts\", \"\");\n"
                    + "System.setProperty(\"http.proxyPort\", \""
                    + proxy.getAddress().getPort() + "\");\n"
                    + "%maven test:outer:1.0\nSystem.out.println(test.Inner.word());");
            ScriptRunner.Ended ended = runner.runAlone(script, folder.resolve("services"));
            assertTrue(ended.out().contains("inner\n"), ended.toString());
        } finally {
            proxy.stop(0);
        }
    }

    /** The password of the proxy. */
    public static final class Login extends Authenticator {
        @Override
        protected PasswordAuthentication getPasswordAuthentication() {
            return new PasswordAuthentication("me", "word".toCharArray());
        }
    }

    @Test
    void anArtifactIsAddedOnceWithWhatItNeeds() throws Exception {
        assertEquals(
                new Ended("added 2 jars\nnothing new\ninner42\n", ""),
                exec("%maven test:outer:1.0\n%maven test:inner:1.0\ntest.Inner.word() + test.Outer.number()"));
        assertTrue(Files.exists(home.resolve(".m2/repository/test/outer/1.0/outer-1.0.jar")));
    }

    @Test
    void aQuietLineAddsItsArtifactsWithoutASummary() throws Exception {
        assertEquals(
                new Ended("inner42\n", ""),
                exec(
                        "%maven -q test:outer:1.0\n%maven test:inner:1.0 --quiet\ntest.Inner.word() + test.Outer.number()"));
    }

    @Test
    void cellsSeeTheirOwnVersionsOfTheResolversLibraries() throws Exception {
        assertEquals(
                new Ended("added 1 jar\n9\n", ""),
                exec("%maven test:plexus:1.0\norg.codehaus.plexus.util.StringUtils.own()"));
        Ended without = exec("%maven test:inner:1.0\norg.eclipse.aether.RepositorySystem.class");
        assertTrue(without.err().contains("package org.eclipse.aether does not exist"), without.err());
    }

    @Test
    void anotherRepositoryIsSearchedWhenItIsNamed() throws Exception {
        String url = repository.toUri().toString();
        Files.delete(home.resolve(".m2/settings.xml"));
        mirrorOnlyCentral();
        assertEquals(new Ended("added 1 jar\n", ""), exec("%maven --repo " + url + " test:inner:1.0"));
        assertEquals(new Ended("added 1 jar\n", ""), exec("%mavenRepo ours " + url + "\n%maven test:plexus:1.0"));
    }

    private void mirrorOnlyCentral() throws IOException {
        Path empty = Files.createDirectories(folder.resolve("empty"));
        mirror(empty.toUri().toString());
        Path settings = home.resolve(".m2/settings.xml");
        Files.writeString(settings, Files.readString(settings).replace("<mirrorOf>*<", "<mirrorOf>central<"));
    }

    @Test
    void aMissingArtifactIsNamedWithWhereItWasSearched() throws Exception {
        assertEquals(
                "%maven needs artifacts that exist, got test:none:1.0; not found: test:none:jar:1.0 in "
                        + repository.toUri() + "\n    at line 1: %maven test:none:1.0\n",
                exec("%maven test:none:1.0").err());
    }

    @Test
    void anArtifactThatChangedOnItsWayIsRefusedUntilItIsRight() throws Exception {
        Path jar = repository.resolve("test/inner/1.0/inner-1.0.jar"), sum = Path.of(jar + ".sha1");
        Files.writeString(sum, "0".repeat(40));
        String refused =
                "%maven needs artifacts whose checksum is right, got test:inner:jar:1.0 from " + repository.toUri()
                        + ", damaged or changed on its way; try again, or name another repository with --repo URL\n"
                        + "    at line 1: %maven test:inner:1.0\n";
        assertEquals(new Ended("", refused), exec("%maven test:inner:1.0"));
        Files.delete(sum);
        assertEquals(
                new Ended("", refused.replace(", damaged or changed on its way", ", which publishes none")),
                exec("%maven test:inner:1.0"));
        sign(jar);
        assertEquals(new Ended("added 1 jar\n", ""), exec("%maven test:inner:1.0"));
    }

    @Test
    void aPomThatChangedOnItsWayIsRefused() throws Exception {
        Files.writeString(repository.resolve("test/inner/1.0/inner-1.0.pom.sha1"), "0".repeat(40));
        String refused = exec("%maven test:outer:1.0").err();
        assertTrue(refused.contains("got test:inner:pom:1.0 from " + repository.toUri() + ", damaged"), refused);
    }

    @Test
    void aRepositoryOverPlainHttpIsRefusedAlsoWhereAPomNamesIt() throws Exception {
        String named =
                "<repositories><repository><id>old</id><url>http://repository.example/</url></repository></repositories>";
        Path pom = repository.resolve("test/outer/1.0/outer-1.0.pom");
        Files.writeString(pom, Files.readString(pom).replace("<dependencies>", named + "<dependencies>"));
        sign(pom);
        Files.delete(repository.resolve("test/inner/1.0/inner-1.0.pom"));
        Files.delete(repository.resolve("test/inner/1.0/inner-1.0.jar"));
        mirrorOnlyCentral();
        String refused =
                exec("%maven --repo " + repository.toUri() + " test:outer:1.0").err();
        assertTrue(refused.contains("Blocked mirror for repositories: [old (http://repository.example/"), refused);
    }

    @Test
    void withoutANetworkTheLocalRepositoryIsUsed() throws Exception {
        exec("%maven test:outer:1.0");
        mirror("http://127.0.0.1:1/");
        assertEquals(new Ended("added 2 jars\n42\n", ""), exec("%maven test:outer:1.0\ntest.Outer.number()"));
        Ended refused = exec("%maven test:plexus:1.0");
        assertTrue(
                refused.err().startsWith("%maven needs repositories that answer, got for test:plexus:1.0: "),
                refused.err());
        assertTrue(
                refused.err().contains("; without a network, only artifacts in the local repository can be used\n"),
                refused.err());
        String byHand = "fetch http://127.0.0.1:1/test/plexus/1.0/plexus-1.0.pom into "
                + home.resolve(".m2/repository/test/plexus/1.0");
        assertTrue(refused.err().contains(byHand), refused.err());
    }

    @Test
    void aVersionThatIsInUseStays() throws Exception {
        publish(
                "inner",
                "2.0",
                "",
                "package test; public class Inner { public static String word() { return \"new\"; } }");
        Ended ended = exec("%maven test:inner:1.0\n%maven test:inner:2.0\ntest.Inner.word()");
        assertEquals(
                new Ended(
                        "added 1 jar\nnothing new; already in use and kept: inner-1.0.jar (not inner-2.0.jar)\ninner\n",
                        ""),
                ended);
        assertEquals(
                new Ended("nothing new; already in use and kept: inner-1.0.jar (not inner-2.0.jar)\n", ""),
                exec("%maven -q test:inner:1.0\n%maven -q test:inner:2.0"));
    }

    private static String limit(int seconds) {
        return "{ System.setProperty(\"GRAPEVINE_MAVEN_TIMEOUT\", \"" + seconds + "\"); }\n";
    }

    /** The second try is made in the same process, while the first one's connection is still open. */
    private void assertGivenUpOnce(String ending, Fault fault, String file) throws Exception {
        try (StallingRepository server = new StallingRepository(repository, ending, fault)) {
            mirror(server.url());
            Ended ended = execAlone(limit(4)
                    + "try { grapevine.kernel.MavenJar.fetch(\"test:outer:1.0\"); }"
                    + " catch (IllegalArgumentException e) { System.err.print(e.getMessage()); }\n"
                    + limit(60) + "%maven test:outer:1.0");
            assertEquals(
                    "%maven needs repositories that answer, got nothing for 4 s while fetching " + file + " from "
                            + server.url()
                            + "; check the network and try again, or allow more seconds with GRAPEVINE_MAVEN_TIMEOUT",
                    ended.err());
            assertTrue(ended.out().matches("(?s).*fetching " + file + ".*added 2 jars\n"), ended.out());
        }
    }

    @Tag("long")
    @Test
    void aStalledPomIsGivenUpAndTheNextTryWorks() throws Exception {
        assertGivenUpOnce("inner-1.0.pom", Fault.NO_ANSWER, "inner-1.0.pom");
    }

    @Tag("long")
    @Test
    void aStalledJarIsGivenUpAndTheNextTryWorks() throws Exception {
        assertGivenUpOnce("inner-1.0.jar", Fault.HALF, "inner-1.0.jar");
    }

    @Tag("long")
    @Test
    void aStalledChecksumIsGivenUpAndTheNextTryWorks() throws Exception {
        assertGivenUpOnce("outer-1.0.jar.sha1", Fault.NO_ANSWER, "outer-1.0.jar");
    }

    @Test
    void aSilenceEndsTheSearchOfAllRepositories() throws Exception {
        try (StallingRepository server = new StallingRepository(repository, ".pom", Fault.NO_ANSWER)) {
            mirrorOnlyCentral();
            Ended ended = execAlone(
                    limit(1) + "%maven --repo " + server.url() + " --repo " + server.url() + "other test:inner:1.0");
            assertTrue(ended.out().startsWith("fetching inner-1.0.pom: 0 kB\n"), ended.out());
            assertTrue(ended.err().contains("got nothing for 1 s while fetching inner-1.0.pom"), ended.err());
        }
    }

    @Tag("long")
    @Test
    void aSlowDownloadGoesOn() throws Exception {
        try (StallingRepository server = new StallingRepository(repository, ".jar", Fault.SLOW)) {
            mirror(server.url());
            Ended ended = exec(limit(4) + "%maven test:inner:1.0");
            assertTrue(ended.out().matches("(?s).*fetching inner-1.0.jar.*added 1 jar\n"), ended.toString());
        }
    }

    @Test
    void anInterruptEndsAStalledFetchAndTheNextTryWorks() throws Exception {
        try (StallingRepository server = new StallingRepository(repository, ".jar", Fault.HALF)) {
            mirror(server.url());
            Ended ended = execAlone(
                    """
                    var fetch = new Thread(() -> {
                        try { grapevine.kernel.MavenJar.fetch("test:inner:1.0"); }
                        catch (java.util.concurrent.CancellationException e) { System.out.println(Thread.interrupted()); }
                    });
                    fetch.start();
                    while (!new java.io.File("%s").exists()) Thread.sleep(10);
                    fetch.interrupt();
                    fetch.join();
                    %%maven test:inner:1.0
                    """
                            .formatted(server.begun()));
            assertEquals("true\nadded 1 jar\n", ended.out().replaceAll("fetching .*\n", ""), ended.err());
        }
    }
}
