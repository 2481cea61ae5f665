"""Runs a command of grapevine_kernel.cli for ./lab: commands.py FOLDER JAVA ARGUMENTS ARGUMENTS COMMAND [OPTION ...]

FOLDER is where ./lab writes, and ARGUMENTS are Java's argument files. doctor gets empty ones if there is no current build.
With python -m, a student's file in the current folder could replace a module.
"""

import sys
from pathlib import Path

HERE = Path(__file__).resolve().parent
sys.path.insert(0, str(HERE.parent / "wheel"))
from grapevine_kernel.cli import Installation, dispatch  # noqa: E402

own, java, chosen, common, *arguments = sys.argv[1:]


def java_command() -> list[str]:
    if not common:
        sys.exit("the build is missing or older than the sources; run ./lab setup")
    return [java, f"@{chosen}", f"@{common}"]


notebooks = HERE.parents[3] / "notebooks"
checkout = Installation("./lab", java_command, notebooks, Path(own, "notebooks"), line="./lab {}".format, setup="setup")
sys.exit(dispatch(checkout, arguments))
