"""Chooses OpenBLAS's kernels. Import it before torch.

OpenBLAS takes a processor newer than itself for one without AVX, and PyTorch's products then take twice as long.
"""

from __future__ import annotations

import os
from pathlib import Path

CPUS = Path("/proc/cpuinfo")
FEATURES = CPUS.read_text("utf-8").split() if CPUS.exists() else []
for feature, core in ("avx512f", "SkylakeX"), ("avx2", "Haswell"):
    if feature in FEATURES:
        os.environ.setdefault("OPENBLAS_CORETYPE", core)
