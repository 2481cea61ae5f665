"""Reads the arguments of .ci/release, and takes the steps that are left."""

import argparse
import re
import signal
import sys
from collections.abc import Sequence
from pathlib import Path

from . import edits
from .progress import Progress
from .repository import Repository, Stop
from .steps import Steps


def main(root: Path, arguments: Sequence[str]) -> int:
    """The exit status: 0 once all that was asked for is done, 1 if it waits for you, 130 after an interruption."""
    parser = argparse.ArgumentParser(prog=".ci/release", description="Takes the mechanical steps of RELEASING.md.")
    parser.add_argument("version", type=_version, help="of the new release, such as 1.2.0")
    parser.add_argument("--list", action="store_true", help="only shows the steps, and which of them are done")
    parser.add_argument("--hand-over", action="store_true", help="only commits which steps are done, so that another clone can go on")
    parser.add_argument("--skip", nargs="+", action="extend", default=[], metavar="STEP", help="leaves these out in this call")
    parser.add_argument("--only", nargs="+", action="extend", default=[], metavar="STEP", help="sets the version, takes these, and makes no release")
    parser.add_argument("--again", nargs="+", action="extend", default=[], metavar="STEP", help="repeats these although they are done")
    options = parser.parse_args(arguments)
    if options.hand_over and (options.list or options.only or options.skip or options.again):
        parser.error("--hand-over takes no other option; give it a call of its own")
    if options.list and options.again:
        parser.error("--list repeats no step; leave out --again")
    try:
        _release(Repository(root), options)
    except Stop as stop:
        print(f"release: {stop}", file=sys.stderr)
        return 1
    except KeyboardInterrupt:
        print("\nrelease: interrupted; the same command goes on from here", file=sys.stderr)
        return 130
    return 0


def _version(text: str) -> str:
    if not re.fullmatch(r"(0|[1-9][0-9]*)(\.(0|[1-9][0-9]*)){2}", text):
        raise argparse.ArgumentTypeError(f"needs three numbers such as 1.2.0, got {text}")
    return text


def _release(repository: Repository, options: argparse.Namespace) -> None:
    version, last = options.version, edits.last_release(repository)
    if version != last.version:
        if [*map(int, version.split("."))] < [*map(int, last.version.split("."))]:
            raise Stop(f"needs a version after the last release, {last.version}, got {version}")
        steps = Steps(repository, version, last)
        progress = Progress(repository, version, steps.all(), options.skip, options.only)
        if options.list:
            print(*progress.lines(), sep="\n")
            return
        if options.hand_over:
            print(progress.hand_over())
            return
        steps.require_possible()
        progress.take_steps(options.again)
        if options.only:
            return
    print(f"Release {version} is commit {edits.last_release(repository).commit[:8]}. Publish it as RELEASING.md says.")


if __name__ == "__main__":
    for ending in signal.SIGTERM, signal.SIGHUP:
        if signal.getsignal(ending) != signal.SIG_IGN:  # as under nohup
            signal.signal(ending, signal.default_int_handler)
    sys.exit(main(Path(__file__).resolve().parents[3], sys.argv[1:]))
