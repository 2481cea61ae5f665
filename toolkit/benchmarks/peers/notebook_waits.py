"""Times cells in a new kernel: notebook_waits.py KERNEL CELL ..., where the kernel is grapevine or a Python with ipykernel.

For each cell it prints the seconds until its last output, and the processor seconds of the kernel, with a tab between them.
"""

from __future__ import annotations

import os
import shutil
import sys
import time
from pathlib import Path
from typing import Any

from jupyter_client.kernelspec import KernelSpec, KernelSpecManager
from jupyter_client.manager import KernelManager

READING = 10  # seconds, in which the user reads the first paragraph
LONGEST = 1800  # seconds for a cell


class GivenPython(KernelSpecManager):
    """Takes the name of a kernel as that of its Python."""

    def get_kernel_spec(self, kernel_name: str) -> KernelSpec:
        python = shutil.which(kernel_name)  # Jupyter would replace a bare python3 by its own
        return KernelSpec(argv=[python, "-B", "-m", "ipykernel_launcher", "-f", "{connection_file}"])


def processor_seconds(process: int) -> float:
    """Those of all its threads so far; NaN on a system without /proc."""
    status = Path(f"/proc/{process}/stat")
    if not status.exists():
        return float("nan")
    fields = status.read_text("utf-8").rpartition(")")[2].split()
    return (int(fields[11]) + int(fields[12])) / os.sysconf("SC_CLK_TCK")


def main(kernel: str, cells: list[str]) -> None:
    manager: Any = KernelManager(kernel_name=kernel, kernel_spec_manager=KernelSpecManager() if kernel == "grapevine" else GivenPython())
    manager.start_kernel(cwd=Path(__file__).parent, stdout=sys.stderr)
    client = manager.client()
    client.start_channels()
    try:
        client.wait_for_ready(LONGEST)
        time.sleep(READING)
        for cell in cells:
            start, used = time.perf_counter(), processor_seconds(manager.provisioner.pid)
            reply = client.execute_interactive(cell, output_hook=lambda _: None, timeout=LONGEST)["content"]
            if reply["status"] != "ok":
                sys.exit(f"{cell}\n{reply.get('evalue')}")
            print(f"{time.perf_counter() - start}\t{processor_seconds(manager.provisioner.pid) - used}".replace("nan", "NaN"))
    finally:
        client.stop_channels()
        manager.shutdown_kernel(now=True)


if __name__ == "__main__":
    main(sys.argv[1], sys.argv[2:])
