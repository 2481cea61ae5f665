"""Finds and downloads wheels in a simple package index (PEP 503). It needs no pip, which uvx and pipx do not bring."""

import hashlib
import re
import sys
import time
from collections.abc import Iterator
from contextlib import contextmanager
from html.parser import HTMLParser
from http import HTTPStatus
from http.client import HTTPException, HTTPResponse
from pathlib import Path
from typing import NamedTuple
from urllib.error import HTTPError
from urllib.parse import unquote, urljoin, urlsplit
from urllib.request import Request, urlopen

PATIENCE = 60  # seconds without data
CHUNK = 1 << 20


class Wheel(NamedTuple):
    name: str
    url: str
    sha256: str  # empty if the index gives none


class _Links(HTMLParser):
    def __init__(self) -> None:
        super().__init__()
        self.targets: list[str] = []

    def handle_starttag(self, tag: str, attrs: list[tuple[str, str | None]]) -> None:
        if tag == "a" and (target := dict(attrs).get("href")):
            self.targets.append(target)


def find(index: str, project: str, versions: list[str], tags: str) -> Wheel:
    """The wheel of the first of these versions that the index has, whose tags match the regular expression."""
    page, links = f"{index.rstrip('/')}/{re.sub('[-_.]+', '-', project).lower()}/", _Links()
    with _naming(page), _open(page, {"Accept": "text/html"}) as answer:
        links.feed(answer.read().decode(errors="replace"))
        addresses = [urlsplit(urljoin(answer.url, target)) for target in links.targets]
    for version in versions:
        for address in addresses:
            name = unquote(address.path.rpartition("/")[2])
            if re.fullmatch(rf"\w+-{re.escape(version)}(-\d\w*)?-{tags}\.whl", name):
                return Wheel(name, address._replace(fragment="").geturl(), address.fragment.partition("sha256=")[2])
    raise OSError(f"{page} has no wheel of {project} {versions[0]} for this system")


def download(wheel: Wheel, folder: Path, label: str) -> Path:
    """The checked file in the folder. What an earlier call has left there is continued."""
    file, part = folder / wheel.name, folder / f"{wheel.name}.part"
    if not file.exists():
        part.touch()
        with _naming(wheel.url):
            _complete(wheel.url, part, label)
        if wheel.sha256 and _sha256(part) != wheel.sha256:
            part.unlink()
            raise OSError(f"{wheel.name} does not have the checksum that the index gives, and was deleted")
        part.replace(file)
    return file


def _complete(url: str, part: Path, label: str) -> None:
    """Connects again after a break, for as long as each connection makes the file longer."""
    while True:
        before = part.stat().st_size
        try:
            _append(url, part, label)
            return
        except (OSError, HTTPException) as error:
            if before and isinstance(error, HTTPError) and error.code == HTTPStatus.REQUESTED_RANGE_NOT_SATISFIABLE:
                return  # nothing is missing
            if part.stat().st_size <= before:
                raise


def _append(url: str, part: Path, label: str) -> None:
    size = part.stat().st_size
    with _open(url, {"Range": f"bytes={size}-"} if size else {}) as answer:
        start = size if answer.status == HTTPStatus.PARTIAL_CONTENT else 0
        progress = _Progress(label, start, start + answer.length if answer.length else 0)
        with part.open("ab" if start else "wb") as file:
            try:
                while chunk := answer.read1(CHUNK):
                    file.write(chunk)
                    progress.show(file.tell())
            finally:
                progress.show(file.tell(), last=True)
            if file.tell() < progress.total:
                raise OSError("the connection ended early")


class _Progress:
    """One line that is redrawn on a terminal, and a line every five seconds elsewhere. The total is 0 if it is unknown."""

    def __init__(self, label: str, start: int, total: int) -> None:
        self.label, self.start, self.total = label, start, total
        self.began = self.shown = time.monotonic()
        self.redraws = sys.stderr.isatty()

    def show(self, size: int, last: bool = False) -> None:
        now = time.monotonic()
        if not last and now - self.shown < (0.5 if self.redraws else 5):
            return
        self.shown = now
        line = f"{self.label}: {size / 1e6:.1f}" + (f" of {self.total / 1e6:.1f} MB" if self.total else " MB")
        if not last and self.start < size < self.total:
            seconds = (now - self.began) * (self.total - size) / (size - self.start)
            line += f", {seconds / 60:.0f} min left" if seconds > 90 else f", {seconds:.0f} s left"
        end = "\r" if self.redraws and not last else "\n"
        print(line.ljust(79 if self.redraws else 0), end=end, file=sys.stderr, flush=True)


def is_secure(url: str) -> bool:
    """Whether libraries may come from there: by https or from this machine, and without a password in the address."""
    return bool(re.fullmatch(r"(https://[\w.-]+|http://(localhost|127\.0\.0\.1))(:\d+)?(/\S*)?", url))


def _open(url: str, headers: dict[str, str]) -> HTTPResponse:
    if is_secure(url):
        answer: HTTPResponse = urlopen(Request(url, headers={"User-Agent": "grapevine", **headers}), timeout=PATIENCE)
        if is_secure(answer.url):
            return answer
        answer.close()
    raise OSError("libraries are taken only over https")


@contextmanager
def _naming(url: str) -> Iterator[None]:
    """Adds the address to an error, without a query, in which mirrors put signatures."""
    try:
        yield
    except (OSError, HTTPException) as error:
        raise OSError(f"{url.partition('?')[0]} could not be fetched: {error}") from error


def _sha256(path: Path) -> str:
    digest = hashlib.sha256()
    with path.open("rb") as file:
        while chunk := file.read(CHUNK):
            digest.update(chunk)
    return digest.hexdigest()
