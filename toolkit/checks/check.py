"""Runs one static check of ./lab test on the built project: check.py NAME."""

import os
import sys
from pathlib import Path

import linters
from sources import new_files
from tools import HERE, Unavailable

SKIPPED = 77  # the exit status of a check that cannot run here, as in Automake
LINTERS = {
    "error-prone": linters.error_prone,
    "ruff": linters.ruff,
    "mypy": linters.mypy,
    "shellcheck": linters.shellcheck,
}
CHECKS = list(LINTERS)


def check(root: Path, name: str) -> int:
    """The exit status. In CI, a check that cannot run fails."""
    try:
        passed = LINTERS[name](root, new_files(root))
    except Unavailable as reason:
        print(f"it {reason}")
        return 1 if os.environ.get("CI") == "true" else SKIPPED
    return 0 if passed else 1


if __name__ == "__main__":
    sys.exit(check(HERE.parents[1], sys.argv[1]))
