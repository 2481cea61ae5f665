"""The command gpu: chooses PyTorch's build for this machine's cards, and fetches its libraries."""

import os
import platform
import sys
from collections.abc import Sequence

from . import cuda_cache, cuda_driver, wheel_index
from .arguments import Parser
from .cuda_driver import Card, NoGpu
from .doctor.redaction import redacted
from .torch_variable import VARIABLE, VERSION

BUILDS = {"12.6": "cu126", "12.8": "cu128"}


def cuda_for(card: Card) -> str:
    """The version of CUDA whose build has code for the card; CudaBuild.java has the same limits. Raises NoGpu if none runs."""
    if card.capability < (5, 0):
        raise NoGpu(f"{card}; PyTorch needs compute capability 5.0 or more")
    cuda, driver = ("12.6", (12, 0)) if card.capability < (10, 0) else ("12.8", (12, 8))
    if card.cuda < driver:
        raise NoGpu(f"{card}; install a driver for CUDA {driver[0]}.{driver[1]} or later")
    return cuda


def _needed_here() -> list[str]:
    """The versions of CUDA for all usable cards. An old one that only drives the screen does not stop the others."""
    try:
        cards = cuda_driver.cards()
    except NoGpu as cause:
        remedy = "nvidia-smi has to work here. To fetch for another machine, add --cuda 12.6, or --cuda 12.8 for Blackwell"
        raise NoGpu(f"{cause}; {remedy}") from cause
    needed, refusals = set(), []
    for index, card in enumerate(cards):
        try:
            needed.add(cuda_for(card))
            print(f"gpu:{index} is {card}", flush=True)
        except NoGpu as refusal:
            refusals.append(refusal)
    if not needed:
        raise refusals[0]
    for unusable in refusals:
        print(f"leaving out {unusable}")
    return sorted(needed)


def _provide(command: str, cuda: str, index: str | None) -> None:
    build, name = BUILDS[cuda], f"PyTorch {VERSION} for CUDA {cuda}"
    folder, index = cuda_cache.folder(build), index or cuda_cache.default_index(build)
    if not cuda_cache.has_cuda(folder):
        if os.environ.get("GRAPEVINE_OFFLINE", "").lower() in ("1", "true"):
            sys.exit(f"{command} needs to download {name}, got GRAPEVINE_OFFLINE; unset that variable")
        print(f"fetching {name}, about 3 to 4 GB, from {redacted(index, os.environ)} into {folder}", flush=True)
        try:
            cuda_cache.fetch(build, index)
        except OSError as error:
            sys.exit(f"{command}: {redacted(str(error), os.environ)}\nRun it again to go on where it stopped. --index-url names a mirror.")
    print(f"{name} is in {folder}")


def main(command: str, arguments: Sequence[str]) -> int:
    parser = Parser(command, "Fetches PyTorch's libraries for this machine's NVIDIA GPU into Grapevine's cache. No Python is changed.")
    about = "fetches this build without asking the driver, as on a login node: 12.8 for Blackwell, 12.6 for all earlier cards"
    parser.add_argument("--cuda", choices=BUILDS, help=about)
    parser.add_argument("--index-url", metavar="URL", help="a package index that has the build (default: PyPI, or PyTorch's own)")
    options = parser.parse_args(arguments)
    if options.index_url is not None and (set("?#") & set(options.index_url) or not wheel_index.is_secure(options.index_url)):
        parser.error("--index-url needs an address that begins with https://, without a user, a password or a query")
    if platform.system() == "Darwin":
        sys.exit(f"{command} needs an NVIDIA GPU, got a Mac, whose GPU lacks the float64 that runs need")
    if platform.system() not in cuda_cache.PLATFORMS or platform.machine().lower() not in ("x86_64", "amd64"):
        sys.exit(f"{command} needs Linux or Windows for x86-64, got {platform.system()} for {platform.machine()}")
    try:
        versions = [options.cuda] if options.cuda else _needed_here()
    except NoGpu as cause:
        sys.exit(f"{command} needs a usable NVIDIA GPU, got {cause}")
    for cuda in versions:
        _provide(command, cuda, options.index_url)
    if VARIABLE in os.environ:
        print(f"Warning: runs use these libraries only after you unset {VARIABLE}.", file=sys.stderr)
    print('Call Engines.useDevice("gpu") before the first run of a kernel, or set GRAPEVINE_DEVICE=gpu.')
    return 0
