"""shell.py LINE: runs a line as if it were pasted into cmd.exe."""

import subprocess
import sys

sys.exit(subprocess.call(sys.argv[1], shell=True))
