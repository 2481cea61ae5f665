"""The command gpu, with an imitated driver and an index on this machine. Its Python sees no pip and no other package."""

import fcntl
import hashlib
import io
import re
import subprocess
import sys
import tempfile
import threading
import unittest
import zipfile
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from urllib.parse import quote, unquote

from effort import PATIENCE

ROOT = Path(__file__).resolve().parents[5]
COMMAND = """
import ctypes, platform, sys
from grapevine_kernel.cli import main

system, cards, cuda = {!r}

def answer(pointer, value):
    pointer._obj.value = value
    return 0

class Driver:
    def __init__(self, library):
        if cards is None:
            raise OSError(library)
    def cuInit(self, flags): return 0 if cards else 100
    def cuDriverGetVersion(self, out): return answer(out, cuda)
    def cuDeviceGetCount(self, out): return answer(out, len(cards))
    def cuDeviceGet(self, out, index): return answer(out, index)
    def cuDeviceGetAttribute(self, out, attribute, device): return answer(out, cards[device][attribute - 75])
    def cuDeviceGetName(self, name, length, device):
        name.value = b"Card"
        return 0

ctypes.CDLL, platform.system, platform.machine = Driver, lambda: system, lambda: "x86_64"
sys.exit(main())
"""
K80, V100, H100, RTX_5090 = (3, 7), (7, 0), (9, 0), (12, 0)
TORCH = "torch-2.7.1-cp313-cp313-manylinux_2_28_x86_64.whl"
METADATA = """Requires-Dist: sympy>=1.13.3
Requires-Dist: nvidia-cublas-cu12==12.6.4.1; platform_system == "Linux" and platform_machine == "x86_64"
Requires-Dist: triton==3.3.1; platform_system == "Linux"
"""
LINUX = {"torch/lib/libtorch_cuda.so": "126", "torch/version.py": "", "nvidia/cublas/lib/libcublas.so.12": "blas"}


def wheel(files):
    data = io.BytesIO()
    with zipfile.ZipFile(data, "w") as archive:
        for name, text in files.items():
            archive.writestr(name, text)
    return data.getvalue()


def torch(library, text):
    others = dict.fromkeys(["torch/version.py", "torch/nn/init.py", "torch/lib/dnnl.lib"], "")
    return wheel({f"torch/lib/{library}": text, "torch-2.7.1.dist-info/METADATA": METADATA, **others})


WHEELS = {
    "torch-2.7.1-cp313-cp313-manylinux_2_28_aarch64.whl": b"",
    "torch-2.7.1-cp313-cp313-win_amd64.whl": b"",
    "torch-2.7.10-cp313-cp313-manylinux_2_28_x86_64.whl": b"",
    TORCH: torch("libtorch_cuda.so", "126"),
    "torch-2.7.1+cu128-cp313-cp313-manylinux_2_28_x86_64.whl": torch("libtorch_cuda.so", "128"),
    "torch-2.7.1+cu126-cp313-cp313-win_amd64.whl": torch("torch_cuda.dll", "126"),
    "nvidia_cublas_cu12-12.9.0.13-py3-none-manylinux_2_27_x86_64.whl": b"",
    "nvidia_cublas_cu12-12.6.4.1-py3-none-manylinux2014_x86_64.manylinux_2_17_x86_64.whl": wheel(
        {"nvidia/cublas/lib/libcublas.so.12": "blas", "nvidia/cublas/include/cublas.h": ""}
    ),
}


class Index(BaseHTTPRequestHandler):
    def do_GET(self):
        index, (folder, name) = self.server, unquote(self.path).strip("/").split("/")
        start, most = 0, None
        if folder == "simple":
            sums = {file: f"#sha256={hashlib.sha256(data).hexdigest()}" if index.sums else "" for file, data in WHEELS.items()}
            files = [file for file in index.wheels if file.startswith(name.replace("-", "_"))]
            body = "".join(f'<a href="../../files/{quote(file)}{sums[file]}">{file}</a>' for file in files).encode()
        else:
            start = int(self.headers.get("Range", "bytes=0-")[6:-1]) if index.ranges else 0
            body, most = index.wheels[name][start:], index.cuts.pop(0) if index.cuts else None
            index.starts.append(start)
        self.send_response(206 if start else 200)
        self.send_header("Content-Length", str(len(body)))
        self.end_headers()
        self.wfile.write(body[:most])

    def log_message(self, *_):
        pass


class GpuCommand(unittest.TestCase):
    def setUp(self):
        home = tempfile.TemporaryDirectory()
        self.addCleanup(home.cleanup)
        self.home = Path(home.name)
        self.cache = self.home / ".cache/grapevine/djl/cuda"
        self.index = index = ThreadingHTTPServer(("127.0.0.1", 0), Index)
        index.wheels, index.cuts, index.starts, index.ranges, index.sums = dict(WHEELS), [], [], True, True
        threading.Thread(target=index.serve_forever, args=(0.01,), daemon=True).start()
        self.addCleanup(index.server_close)
        self.addCleanup(index.shutdown)

    def gpu(self, *options, system="Linux", cards=(V100,), cuda=12080, status=0, **variables):
        index = f"http://127.0.0.1:{self.index.server_port}/simple"
        command = [sys.executable, "-S", "-c", COMMAND.format((system, cards, cuda)), "gpu", "--index-url", index, *options]
        variables |= {"HOME": str(self.home), "PYTHONPATH": str(ROOT / "toolkit/kernel/src/wheel")}
        done = subprocess.run(command, env=variables, capture_output=True, text=True, timeout=PATIENCE)
        self.assertEqual(status, done.returncode, done.stderr)
        self.assertNotIn("Traceback", done.stderr)
        return done.stdout + done.stderr

    def files(self, build="cu126"):
        version = re.search("<pytorch.version>(.*?)<", (ROOT / "pom.xml").read_text())[1]
        folder = self.cache / f"{version}-{build}"
        return {file.relative_to(folder).as_posix(): file.read_text() for file in folder.rglob("*") if file.is_file()}

    def test_only_the_libraries_are_kept_and_they_are_fetched_once(self):
        said = self.gpu(cuda=12020)
        self.assertIn("gpu:0 is Card (compute capability 7.0, driver for CUDA 12.2)", said)
        self.assertIn("nvidia-cublas-cu12 (2/2): 0.0 of 0.0 MB", said)
        self.assertEqual(LINUX, self.files())
        self.assertEqual([], list(self.home.rglob("*.whl*")))
        self.gpu(cards=[H100])
        self.assertEqual([0, 0], self.index.starts)

    def test_a_build_that_has_lost_its_library_is_fetched_again(self):
        self.gpu()
        next(self.cache.rglob("libtorch_cuda.so")).unlink()
        self.gpu()
        self.assertEqual(LINUX, self.files())

    def test_a_token_in_the_address_of_a_mirror_is_not_printed(self):
        self.index.wheels.clear()
        for token in "/t/secret/simple", "/simple#token=secret", "/simple?token=secret":
            self.assertNotIn("secret", self.gpu("--index-url", f"http://127.0.0.1:{self.index.server_port}{token}", status=1))

    def test_each_usable_card_gets_its_build(self):
        self.assertIn("leaving out Card (compute capability 3.7", self.gpu(cards=[K80, RTX_5090, V100]))
        self.assertEqual(LINUX, self.files())
        self.assertEqual("128", self.files("cu128")["torch/lib/libtorch_cuda.so"])

    def test_windows_gets_one_wheel_and_not_that_for_the_cpu(self):
        self.gpu(system="Windows")
        self.assertEqual({"torch/lib/torch_cuda.dll": "126", "torch/version.py": ""}, self.files())

    def test_a_login_node_fetches_a_named_build_into_the_cache_of_the_engines(self):
        self.assertIn("add --cuda 12.6", self.gpu(cards=None, status=1))
        self.gpu("--cuda", "12.6", cards=None, DJL_CACHE_DIR=str(self.home))
        self.cache = self.home / "cuda"
        self.assertEqual(LINUX, self.files())

    def test_what_cannot_work_is_refused_before_any_download(self):
        self.assertIn("sees no GPU", self.gpu(cards=[], status=1))
        self.assertIn("needs compute capability 5.0", self.gpu(cards=[K80], status=1))
        self.assertIn("install a driver for CUDA 12.0", self.gpu(cuda=11080, status=1))
        self.assertIn("got a Mac", self.gpu(system="Darwin", status=1))
        self.assertIn("GRAPEVINE_OFFLINE", self.gpu(GRAPEVINE_OFFLINE="1", status=1))
        self.assertIn("https", self.gpu("--index-url", self.home.as_uri(), status=1))
        self.assertNotIn("secret", self.gpu("--index-url", f"http://me:secret@127.0.0.1:{self.index.server_port}", status=1))
        self.assertEqual([], self.index.starts)

    def test_a_broken_download_goes_on_where_it_stopped(self):
        self.index.cuts = [100, 50, 0]
        self.assertIn("ended early", self.gpu(status=1))
        self.assertEqual({}, self.files())
        self.gpu()
        self.assertEqual([0, 100, 150, 150, 0], self.index.starts)
        self.assertEqual(LINUX, self.files())

    def test_a_server_without_ranges_sends_the_whole_file_again(self):
        self.index.cuts, self.index.ranges = [100], False
        self.gpu()
        self.assertEqual(LINUX, self.files())

    def test_a_wrong_wheel_is_not_used_and_does_not_block_the_next_try(self):
        self.index.wheels[TORCH] = torch("libtorch_cpu.so", "")
        self.assertIn("checksum", self.gpu(status=1))
        self.index.sums = False
        self.assertIn("without CUDA", self.gpu(status=1))
        self.index.wheels[TORCH] = b"<html>"
        self.assertIn("damaged", self.gpu(status=1))
        del self.index.wheels[TORCH]
        self.assertIn("has no wheel of torch 2.7.1+cu126", self.gpu(status=1))
        self.index.wheels = WHEELS
        self.gpu()
        self.assertEqual(LINUX, self.files())

    def test_two_commands_do_not_write_at_once(self):
        self.cache.mkdir(parents=True)
        with (self.cache / ".2.7.1-cu126.lock").open("w") as lock:
            fcntl.lockf(lock, fcntl.LOCK_EX)
            self.assertIn("another process", self.gpu(status=1))


if __name__ == "__main__":
    unittest.main()
