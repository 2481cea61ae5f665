"""The Maven of ./lab and of pip's build, with a repository on this machine that stalls: maven_downloads.py [TEST ...]"""

import hashlib
import os
import signal
import subprocess
import sys
import tempfile
import threading
import time
import unittest
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path

from effort import load_tests, long  # noqa: F401

WHEEL = Path(__file__).resolve().parents[2] / "wheel"
NAME = "<groupId>test</groupId><artifactId>{}</artifactId><version>1</version>"
POM = "<project><modelVersion>4.0.0</modelVersion><packaging>pom</packaging>{}</project>"
PATIENCE = 120


class Repository(BaseHTTPRequestHandler):
    def do_GET(self):
        body = POM.format(NAME.format(self.path.split("/")[2])).ljust(20_000).encode()
        if self.path.endswith(".sha1"):
            body = hashlib.sha1(body).hexdigest().encode()
        if self.path.endswith(self.server.stalled):
            self.server.requests.append(self.path)
            self.server.ended.wait()
            return
        self.send_response_only(200)
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        for start in range(0, len(body), 500):
            self.wfile.write(body[start : start + 500])
            time.sleep(self.server.pause if "/a/" in self.path else 0)


class Downloads(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = Path(folder.name)
        self.server = server = ThreadingHTTPServer(("127.0.0.1", 0), Repository)
        server.stalled, server.pause, server.requests, server.ended = (), 0, [], threading.Event()
        threading.Thread(target=server.serve_forever, daemon=True).start()
        for end in server.server_close, server.shutdown, server.ended.set:
            self.addCleanup(end)
        self.url = f"http://127.0.0.1:{server.server_port}"
        mirror = f"<mirrors><mirror><id>test</id><mirrorOf>*</mirrorOf><url>{self.url}</url></mirror></mirrors>"
        (self.folder / "settings.xml").write_text(f"<settings>{mirror}</settings>", "utf-8")
        imports = "".join(f"<dependency>{NAME.format(name)}<type>pom</type><scope>import</scope></dependency>" for name in "abc")
        managed = f"<dependencyManagement><dependencies>{imports}</dependencies></dependencyManagement>"
        (self.folder / "pom.xml").write_text(POM.format(NAME.format("own") + managed), "utf-8")

    def start(self, limit, script, *arguments):
        environment = {**os.environ, "GRAPEVINE_MAVEN_TIMEOUT": str(limit), "MVNW_REPOURL": self.url, "no_proxy": "127.0.0.1"}
        command = [sys.executable, WHEEL / script, *arguments]
        process = subprocess.Popen(command, cwd=self.folder, env=environment, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True)
        self.addCleanup(process.terminate)
        return process

    def maven(self, limit):
        settings = "-s", "settings.xml", "-gs", "settings.xml", f"-Dmaven.repo.local={self.folder / 'local'}"
        return self.start(limit, "maven_monitor.py", "mvn", "-q", "--strict-checksums", *settings, "validate")

    def said(self, process, status):
        output, _ = process.communicate(timeout=PATIENCE)
        self.assertEqual(status, process.returncode, output)
        return output

    def test_the_first_silence_ends_the_build(self):
        self.server.stalled = ".pom"
        said = self.said(self.maven(1), 1)
        self.assertIn("fetching a-1.pom", said)
        self.assertIn(f"got nothing for 1 s while fetching {self.url}/test/a/1/a-1.pom;", said)

    @long
    def test_after_a_stalled_checksum_the_next_try_works(self):
        self.server.stalled = ".sha1", ".md5"
        self.assertIn("got nothing for 5 s", self.said(self.maven(5), 1))
        self.assertEqual(["/test/a/1/a-1.pom.sha1"], self.server.requests)
        self.server.stalled = ()
        self.assertNotIn("[INFO]", self.said(self.maven(60), 0))

    @long
    def test_a_slow_download_goes_on(self):
        self.server.pause = 0.3
        self.assertRegex(self.said(self.maven(8), 0), r"fetching a-1.pom: .*20 kB")

    @long
    def test_after_an_interrupt_the_next_try_works(self):
        self.server.stalled = ".pom"
        maven = self.maven(PATIENCE)
        while not self.server.requests and maven.poll() is None:
            time.sleep(0.05)
        maven.send_signal(signal.SIGINT)
        self.assertNotIn("Traceback", self.said(maven, 130))
        self.server.stalled = ()
        self.said(self.maven(60), 0)

    @long
    def test_the_download_of_maven_itself_is_given_up(self):
        self.server.stalled = ".tar.gz"
        self.assertRegex(self.said(self.start(1, "maven.py", "maven"), 1), "(?s)fetching Maven.*got no download.*timed out")


if __name__ == "__main__":
    unittest.main()
