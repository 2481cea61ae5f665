"""Runs one static check of ./lab test on the built project: check.py NAME."""

from __future__ import annotations

import os
import sys
from pathlib import Path

import linters
from compatibility import compatible
from release import Release
from sources import new_files
from tools import HERE, NoHistory, Unavailable

LAST_RELEASE = "82a61c72758c496070449d1744bb7f37b194e366"  # its public API must not break; see RELEASING.md
SKIPPED = 77  # the exit status of a check that cannot run here, as in Automake
LINTERS = {
    "error-prone": linters.error_prone,
    "ruff": linters.ruff,
    "mypy": linters.mypy,
    "shellcheck": linters.shellcheck,
}
CHECKS = ["japicmp", *LINTERS]


def check(root: Path, name: str) -> int:
    """The exit status. In CI, a check that cannot run fails, unless it is the API check in a source archive."""
    try:
        if name == "japicmp":
            passed = compatible(Release(root, LAST_RELEASE).build(), root)
        else:
            passed = LINTERS[name](root, new_files(root))
    except Unavailable as reason:
        print(f"it {reason}")
        return 1 if os.environ.get("CI") == "true" and not isinstance(reason, NoHistory) else SKIPPED
    return 0 if passed else 1


if __name__ == "__main__":
    sys.exit(check(HERE.parents[1], sys.argv[1]))
