"""The Python side of Grapevine: starts the Java kernel, and has the commands that run and grade notebooks."""

import sys

# requires-python stops neither pip's build, which imports this package first, nor an nbgrader that finds it in a checkout.
if sys.version_info < (3, 15):  # noqa: UP036
    sys.exit(f"Grapevine needs Python 3.15 or later, got Python {sys.version.split()[0]} in {sys.executable}")
