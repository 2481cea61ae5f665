"""Runs a command of grapevine_kernel.cli for ./lab: commands.py FOLDER JAVA ARGUMENTS ARGUMENTS COMMAND [OPTION ...]

FOLDER is where ./lab writes, and ARGUMENTS are Java's argument files.
With python -m, a student's file in the current folder could replace a module.
"""

import sys
from pathlib import Path

HERE = Path(__file__).resolve().parent
sys.path.insert(0, str(HERE.parent / "wheel"))
from grapevine_kernel.cli import Installation, dispatch  # noqa: E402

own, java, chosen, common, *arguments = sys.argv[1:]
checkout = Installation("./lab", lambda: [java, f"@{chosen}", f"@{common}"], HERE.parents[3] / "notebooks", Path(own, "notebooks"))
sys.exit(dispatch(checkout, arguments))
