"""kill_launcher.py SCRIPT.jsh: kills the Python of grapevine exec, as Jupyter kills a slow kernel, and counts who survives.

The script prints a line "processes" with the numbers of the launcher and of those that are to end with it.
"""

import os
import subprocess
import sys

assert sys.platform == "win32"
import _winapi  # noqa: E402

PATIENCE_MILLIS = 30_000

command = subprocess.Popen(["grapevine", "exec", sys.argv[1]], stdout=subprocess.PIPE, text=True, errors="replace")
line = next(line for line in command.stdout or [] if line.startswith("processes"))
launcher, *others = map(int, line.split()[1:])
handles = [_winapi.OpenProcess(_winapi.SYNCHRONIZE, False, number) for number in others]
os.kill(launcher, 9)
alive = [_winapi.WaitForSingleObject(handle, PATIENCE_MILLIS) == _winapi.WAIT_TIMEOUT for handle in handles]
for number, lives in zip(others, alive, strict=True):
    if lives:
        os.kill(number, 9)
print(f"{sum(alive)} of {len(alive)} survive")
