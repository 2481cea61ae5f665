"""The download of a JDK, from a channel on this machine whose openjdk is a script. .ci/bare fetches the real one."""

import contextlib
import hashlib
import io
import json
import shutil
import signal
import ssl
import subprocess
import sys
import tarfile
import threading
import unittest
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

import certifi
from effort import PATIENCE
from pip_commands import ROOT, SOURCES, Case

FIND = "from grapevine_kernel.jdk import find_java; print('found', find_java().java)"
JAVA = """#!/bin/sh\necho 'openjdk version "{}"' >&2\n"""
RECORD = {"name": "openjdk", "version": "25.0.2", "build": "0", "build_number": 0, "depends": [], "subdir": "noarch"}
# One of rattler's threads gets its answer only while Python shuts down, as that of a busy solver does.
INTERRUPTED = """
import asyncio, signal, socket, sys, time, rattler
from grapevine_kernel.cli import main

class Last:
    server = socket.create_server(("127.0.0.1", 0))
    def __del__(self, sleep=time.sleep):
        self.server.close()
        sleep(1)

async def solve(*_, gateway, **options):
    sys.last = Last()
    sys.query = gateway.query([f"http://127.0.0.1:{Last.server.getsockname()[1]}/late"], ["noarch"], ["openjdk"])
    sys.query.send(None)
    asyncio.get_running_loop().call_soon(signal.raise_signal, ending)
    await asyncio.Event().wait()

signal.signal(signal.SIGINT, signal.default_int_handler)
rattler.solve, ending, sys.argv[1] = solve, int(sys.argv[1]), "install"
sys.exit(main())
"""


def package(java, trusted=""):
    files = {"lib/jvm/bin/java": java, "lib/jvm/bin/javac": java, "lib/jvm/lib/security/cacerts": trusted}
    files |= {"info/files": "\n".join(files), "info/index.json": json.dumps(RECORD)}
    packed = io.BytesIO()
    with tarfile.open(fileobj=packed, mode="w:bz2") as archive:
        for name, text in files.items():
            entry = tarfile.TarInfo(name)
            entry.size, entry.mode = len(text), 0o755
            archive.addfile(entry, io.BytesIO(text.encode("latin-1")))
    return packed.getvalue()


class Channel(BaseHTTPRequestHandler):
    def do_GET(self):
        test = self.server.test
        index = {"packages": {"openjdk-25.0.2-0.tar.bz2": test.record} if "/noarch/" in self.path else {}}
        is_package = self.path.endswith(".tar.bz2")
        body = test.served if is_package else json.dumps(index).encode()
        self.send_response_only(200 if "/gone/" not in self.path and (is_package or self.path.endswith(".json")) else 404)
        self.send_header("Content-Length", len(body))
        self.end_headers()
        self.wfile.write(body[:100])
        if is_package:
            test.downloads += 1
            test.begun.set()
            test.may_end.wait(PATIENCE)
        with contextlib.suppress(ConnectionError):  # from a client that a test has ended
            self.wfile.write(body[100:])

    def do_HEAD(self):
        self.send_response_only(404)
        self.end_headers()


class Download(Case):
    @classmethod
    def setUpClass(cls):
        super().setUpClass()
        options = ["-q", "--no-compile", "--target", cls.top / "packages", "-r", ROOT / "toolkit/kernel/src/lab/jdk.txt"]
        subprocess.run([sys.executable, "-m", "pip", "install", *options], check=True)
        cls.shared.update(PYTHONPATH=f"{SOURCES}:{cls.top / 'packages'}", JAVA_HOME="", no_proxy="127.0.0.1")

    def setUp(self):
        super().setUp()
        self.downloads = 0
        self.serve(package(JAVA.format(25)))
        self.begun, self.may_end = threading.Event(), threading.Event()
        self.may_end.set()
        self.server = ThreadingHTTPServer(("127.0.0.1", 0), Channel)
        self.server.test = self
        threading.Thread(target=self.server.serve_forever, args=(0.02,), daemon=True).start()
        self.addCleanup(self.end_network)
        mirror = f"http://127.0.0.1:{self.server.server_port}"
        self.environment.update(PATH=str(self.folder), XDG_CACHE_HOME=str(self.folder / "cache"), CONDA_CHANNEL_ALIAS=mirror)

    def serve(self, packed):
        self.served, self.record = packed, {**RECORD, "sha256": hashlib.sha256(packed).hexdigest(), "size": len(packed)}

    def end_network(self):
        self.may_end.set()
        self.server.shutdown()
        self.server.server_close()

    def find(self, before="", status=0):
        return self.call(sys.executable, "-c", before + FIND, status=status)

    def start(self):
        as_in_a_terminal = "import signal; signal.signal(signal.SIGINT, signal.default_int_handler);"
        process = subprocess.Popen([sys.executable, "-c", as_in_a_terminal + FIND], env=self.environment, stderr=subprocess.PIPE, text=True)
        self.addCleanup(process.communicate)
        self.addCleanup(process.kill)
        return process

    def test_a_second_start_needs_no_network_and_is_quiet(self):
        self.assertIn("fetching OpenJDK 25.0.2", self.find())
        self.end_network()
        self.assertRegex(self.find(), r"\Afound .*/cache/grapevine/jdk/.*/java\n\Z")

    def test_an_installed_jdk_is_preferred_unless_it_is_too_old(self):
        for version, place in (24, "cache"), (25, "java"):
            for name in "java", "javac":
                (self.folder / name).write_text(JAVA.format(version))
                (self.folder / name).chmod(0o755)
            self.assertIn(f"found {self.folder / place}", self.find())

    def test_without_a_download_the_error_says_why_and_how_to_install_a_jdk(self):
        self.end_network()
        for before, reason in {
            "": "The download of a JDK failed: .*127.0.0.1.*try again.\n",
            "import os; os.environ['GRAPEVINE_OFFLINE'] = '1';": "No JDK is fetched while GRAPEVINE_OFFLINE is set.\n",
            "import sys; sys.modules['rattler'] = None;": "With the extra lab, .*",
        }.items():
            self.assertRegex(self.find(before, status=1), rf"(?s)got none on the PATH[^\n]*\n +\w+ install [^\n]*\n{reason}\Z")

    def test_a_failed_download_does_not_print_the_token_of_its_mirror(self):
        mirror = self.environment["CONDA_CHANNEL_ALIAS"]
        for token in "/gone?token=sesame", "/t/sesame/gone":
            self.environment["CONDA_CHANNEL_ALIAS"] = mirror + token
            said = self.find(status=1)
            self.assertIn("The download of a JDK failed", said)
            self.assertNotIn("sesame", said)

    def test_a_package_with_another_checksum_or_none_is_refused(self):
        self.served = package(JAVA.format(26))
        self.assertRegex(self.find(status=1), "(?i)mismatch")
        del self.record["sha256"]
        self.assertIn("has no SHA-256", self.find(status=1))
        self.assertEqual([], list(self.folder.glob("cache/**/env/**/java")))

    def test_a_download_that_is_interrupted_killed_or_silent_is_done_again(self):
        self.may_end.clear()
        for ending, status in (signal.SIGINT, 130), (signal.SIGKILL, -9):
            self.begun.clear()
            process = self.start()
            self.assertTrue(self.begun.wait(PATIENCE))
            process.send_signal(ending)
            self.assertEqual(status, process.wait(PATIENCE))
        impatient = "from grapevine_kernel import conda_forge as c; c.REPORT, c.SILENCE = 0.1, 0.5;"
        self.assertRegex(self.find(impatient, status=1), "(?s)fetching openjdk: .*nothing arrived for 0.5 s")
        self.may_end.set()
        self.assertIn("found", self.find())

    def test_an_interrupt_ends_the_command_quietly_although_rattler_is_still_at_work(self):
        for ending in signal.SIGINT, signal.SIGTERM:
            said = self.call(sys.executable, "-c", INTERRUPTED, str(int(ending)), status=128 + ending)
            self.assertRegex(said, r"\Ano usable JDK .*\n\Z")

    @unittest.skipUnless(sys.platform == "linux", "only on Linux does Java trust the system's authorities")
    def test_the_jdk_trusts_its_own_authorities_and_those_of_the_system(self):
        authorities = ssl.create_default_context(cafile=certifi.where()).get_ca_certs(binary_form=True)[:3]
        own, *others = map(ssl.DER_cert_to_PEM_cert, authorities)
        keytool = [shutil.which("keytool"), "-storepass", "changeit", "-storetype", "JKS", "-keystore"]
        self.call(*keytool, "own", "-importcert", "-noprompt", typed=own)
        self.serve(package(f'#!/bin/sh\nexec "{shutil.which("java")}" "$@"\n', (self.folder / "own").read_bytes().decode("latin-1")))
        for name, bundle, trusted in ("good", "# a comment\n".join(others), 3), ("damaged", "no certificate", 1):
            (self.folder / "bundle").write_text(bundle)
            self.environment.update(SSL_CERT_FILE="bundle", SSL_CERT_DIR=certifi.__path__[0], XDG_CACHE_HOME=name)
            self.assertEqual(name == "damaged", "Warning" in self.find())
            listed = self.call(*keytool, *self.folder.glob(f"{name}/**/cacerts"), "-list")
            self.assertEqual(trusted, sum(hashlib.sha256(one).digest().hex(":").upper() in listed for one in authorities))

    def test_two_starts_at_once_share_one_download(self):
        self.may_end.clear()
        first = self.start()
        self.assertTrue(self.begun.wait(PATIENCE))
        second = self.start()
        self.assertIn("waiting for another process", second.stderr.readline())
        self.may_end.set()
        self.assertEqual((0, 0, 1), (first.wait(PATIENCE), second.wait(PATIENCE), self.downloads))


if __name__ == "__main__":
    unittest.main(verbosity=2)
