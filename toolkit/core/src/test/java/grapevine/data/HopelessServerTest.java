package grapevine.data;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import grapevine.data.io.Connections;
import grapevine.data.io.Download;
import grapevine.data.io.EnvironmentProxies;
import grapevine.data.io.Remote;
import grapevine.fixtures.NoRetryPauses;
import grapevine.fixtures.RawServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Servers that never have the file, and what is said of them; none of them is waited for without end. */
@ExtendWith(NoRetryPauses.class)
class HopelessServerTest {

    private static final String OK = "HTTP/1.1 200 OK\r\n";
    private static final String SUM = "MD5:00000000000000000000000000000000";

    @TempDir
    Path folder;

    private Duration patience = RawServer.FOR_EVER;
    private Path target;

    @BeforeEach
    void open() {
        target = folder.resolve("data.bin");
        System.setProperty("grapevine.datasets", folder.toString());
    }

    @AfterEach
    void close() {
        System.clearProperty("grapevine.datasets");
    }

    @Test
    @Tag("slow")
    void aServerWithoutTheFileIsAskedFourTimes() throws Exception {
        for (String status : List.of("401 No", "403 No", "404 None", "204 Empty", "304 Same", "500 Oh", "429 Slow"))
            says(
                    "HTTP status " + status.substring(0, 3)
                            + (status.matches("(500|429) .*") ? "; try again later" : ""),
                    4,
                    RawServer.text("HTTP/1.1 " + status + "\r\nContent-Length: 0\r\n\r\n"));
    }

    @Test
    @Tag("slow")
    void redirectsLeadNowhereElse() throws Exception {
        for (String place : List.of("file:///etc/passwd", "ftp://localhost/data.bin", "jar:file:/a.jar!/b"))
            says("a redirect to an address without https", 4, redirect(place));
        ends("", redirect("/data.bin")); // round in circles
    }

    @Test
    void aWebPageIsNoFile() throws Exception {
        says(
                "a web page",
                4,
                RawServer.text(OK + "Content-Type: text/html; charset=utf-8\r\n\r\n<html>Please log in</html>"));
        says(
                "a file with another checksum: data.bin.part needs " + SUM
                        + ", got MD5:fcfe9946f2dd7c7a84f71bc174d3928b",
                1,
                RawServer.text(OK + "\r\n<html>Please log in</html>"));
    }

    @Test
    @Tag("slow")
    void aServerThatSendsTooMuchIsStopped() throws Exception {
        byte[] much = new byte[1 << 16];
        RawServer.Say endless = (out, from) -> {
            out.write((OK + "\r\n").getBytes());
            for (long sent = 0; sent < 1L << 32; sent += much.length) out.write(much);
        };
        says("more than the 2 MB that it may have", 1, endless);
        assertFalse(Files.exists(folder.resolve("data.bin.part")));
        ends("", RawServer.text(OK + "Content-Length: 999999999999999\r\n\r\nabc"));
    }

    @Test
    @Tag("slow")
    void aServerThatHangsIsLeft() throws Exception {
        patience = Duration.ofMillis(300);
        RawServer.Say silent = (out, from) -> Thread.sleep(60_000);
        ends("", silent);
        RawServer.Say half = (out, from) -> {
            out.write((OK + "Content-Length: 5000\r\n\r\nabc").getBytes());
            Thread.sleep(60_000);
        };
        ends("a server that sent nothing for 0.3 s", half);
    }

    @Test
    void whatIsNoHttpIsSaidToBeABrokenConnection() throws Exception {
        String no = "Content-Length: 0\r\n\r\n";
        for (String said : List.of(
                "",
                "\r\n\r\n",
                "SSH-2.0-OpenSSH\r\n",
                "HTTP/1.1 OK\r\n\r\n",
                OK + "Content-Length: many\r\n\r\nabc",
                OK + "Content-Length: -5\r\n\r\nabc",
                OK + "Transfer-Encoding: chunked\r\n\r\nxyz\r\n",
                "HTTP/1.1 302 Found\r\nLocation: http://[no address\r\n" + no,
                "HTTP/1.1 302 Found\r\n" + no)) ends("", RawServer.text(said));
    }

    @Test
    void nobodyThereIsSaid() throws Exception {
        String address;
        try (RawServer server = new RawServer(RawServer.text(""))) {
            address = server.address();
        }
        assertEquals(
                "no file from " + address + " (java.net.ConnectException)",
                assertThrows(IOException.class, () -> download(address).to(target))
                        .getMessage());
        assertEquals(
                "no file from http://nobody.invalid/data.bin (java.net.ConnectException)",
                assertThrows(IOException.class, () -> download("http://nobody.invalid/data.bin")
                                .to(target))
                        .getMessage());
    }

    @Test
    void ofSeveralAddressesAllAreSaid() throws Exception {
        try (RawServer none = new RawServer(RawServer.text("HTTP/1.1 404 None\r\nContent-Length: 0\r\n\r\n"));
                RawServer page = new RawServer(RawServer.text(OK + "Content-Type: text/html\r\n\r\n<html>"))) {
            Remote remote = new Remote("Test data", "none", SUM, 2, none.address(), page.address());
            assertEquals(
                    "no file from " + none.address() + " (HTTP status 404), then no file from " + page.address()
                            + " (a web page)",
                    assertThrows(IOException.class, () -> new Download(remote).to(target))
                            .getMessage());
        }
    }

    private static RawServer.Say redirect(String place) {
        return RawServer.text("HTTP/1.1 302 Found\r\nLocation: " + place + "\r\nContent-Length: 0\r\n\r\n");
    }

    private void says(String message, int requests, RawServer.Say say) throws IOException {
        assertEquals(requests, ends(message, say), message);
    }

    /** Returns how often the server was asked. An empty message stands for any words of Java's client. */
    private int ends(String message, RawServer.Say say) throws IOException {
        try (RawServer server = new RawServer(say)) {
            Download download = download(server.address());
            String said =
                    assertThrows(IOException.class, () -> download.to(target)).getMessage();
            String start = "no file from " + server.address() + " (";
            if (message.isEmpty()) assertTrue(said.startsWith(start), said);
            else assertEquals(start + message + ")", said);
            assertFalse(Files.exists(target), message);
            return server.asked.size();
        }
    }

    private Download download(String address) {
        return new Download(
                new Remote("Test data", "none", SUM, 2, address),
                patience,
                Duration.ofMillis(1),
                new Connections(new EnvironmentProxies()),
                true);
    }
}
