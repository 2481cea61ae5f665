"""python while_open.py ARGUMENT ...: calls grapevine grade while points.csv is open, as it is in Excel."""

import subprocess
import sys

with open("download-graded/points.csv", "rb"):
    subprocess.run(["grapevine", "grade", *sys.argv[1:]])
