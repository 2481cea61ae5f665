"""Starts the Java kernel for Jupyter, which calls: python -m grapevine_kernel CONNECTION_FILE"""
import sys

from .ipc import relayed
from .launcher import java_command
from .process import end_with_jupyter, replace_process
from .torch_variable import drop_other_version


def main():
    drop_other_version()
    command = [*java_command(), "grapevine.kernel.Main", *relayed(sys.argv[1:])]
    end_with_jupyter()
    replace_process(command)


main()
