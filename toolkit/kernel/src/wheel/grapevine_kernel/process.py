"""Hands this process over to Java."""

import os
import signal
import subprocess
import sys
import threading
from typing import NoReturn


def replace_process(command: list[str]) -> NoReturn:
    """Java's exit status becomes that of this process, and Java does not outlive it."""
    if sys.platform != "win32":
        os.execvp(command[0], command)  # keeps the process number, by which Jupyter and schedulers know it
    from .code_page import usable_command
    from .windows import end_children_with_this_process  # type: ignore[attr-defined]

    command = usable_command(command)
    try:
        end_children_with_this_process()
    except OSError as error:
        print(f"Java may outlive this command, since Windows refused a job object: {error}", file=sys.stderr)
    signal.signal(signal.SIGINT, lambda *_: None)  # the console sends Ctrl-C to Java, too
    sys.exit(subprocess.call(command))


def end_with_jupyter() -> None:
    """On Windows, ends this process when Jupyter ends, and tells the Java kernel to end with this process.

    There JPY_PARENT_PID is not a process number but a handle that this process has inherited, and Java cannot use it.
    """
    if sys.platform == "win32":
        import _winapi

        def wait(handle: int) -> None:
            _winapi.WaitForSingleObject(handle, _winapi.INFINITE)
            os._exit(0)

        handle = os.environ.get("JPY_PARENT_PID", "")
        if handle.isdecimal() and int(handle):
            threading.Thread(target=wait, args=(int(handle),), daemon=True).start()
        os.environ["JPY_PARENT_PID"] = str(os.getpid())
