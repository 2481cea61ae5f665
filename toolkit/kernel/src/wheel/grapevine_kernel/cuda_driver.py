"""Asks NVIDIA's driver about this machine's GPUs, as CudaDriver.java does."""

import ctypes
import os
from typing import NamedTuple

LIBRARY = "nvcuda.dll" if os.name == "nt" else "libcuda.so.1"
NO_DEVICE = 100  # an error of cuInit
MAJOR, MINOR = 75, 76  # the attributes of a device that give its compute capability


class NoGpu(Exception):
    """Its text says what was found instead of a usable GPU."""


class Card(NamedTuple):
    name: str
    capability: tuple[int, int]
    cuda: tuple[int, int]  # the newest version that its driver supports

    def __str__(self) -> str:
        return "{} (compute capability {}.{}, driver for CUDA {}.{})".format(self.name, *self.capability, *self.cuda)


def cards() -> list[Card]:
    """The GPUs that this process may use. Raises NoGpu if there is none."""
    try:
        driver = ctypes.CDLL(LIBRARY)
    except OSError as error:
        raise NoGpu(f"no driver ({LIBRARY} cannot be loaded)") from error

    def ask(function: str, *arguments: int) -> int:
        answer = ctypes.c_int()
        _check(getattr(driver, function)(ctypes.byref(answer), *arguments))
        return answer.value

    def card(index: int) -> Card:
        device, version, name = ask("cuDeviceGet", index), ask("cuDriverGetVersion"), ctypes.create_string_buffer(256)
        _check(driver.cuDeviceGetName(name, len(name), device))
        capability = ask("cuDeviceGetAttribute", MAJOR, device), ask("cuDeviceGetAttribute", MINOR, device)
        return Card(name.value.decode(errors="replace"), capability, (version // 1000, version % 1000 // 10))

    if (status := driver.cuInit(0)) != NO_DEVICE:
        _check(status)
        if count := ask("cuDeviceGetCount"):
            return [card(index) for index in range(count)]
    visible = os.environ.get("CUDA_VISIBLE_DEVICES")
    raise NoGpu("a driver that sees no GPU" + ("" if visible is None else f" with CUDA_VISIBLE_DEVICES={visible}"))


def _check(status: int) -> None:
    if status:
        raise NoGpu(f"a driver that fails with CUDA error {status}")
