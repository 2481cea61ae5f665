"""The result of a check, and how checks call other programs."""

import subprocess
from collections.abc import Mapping, Sequence
from typing import NamedTuple

PATIENCE = 300.0  # seconds for one program; the first start unpacks PyTorch


class Finding(NamedTuple):
    status: str  # ok, note or FAILED; empty for a plain fact
    topic: str
    text: str
    remedy: str = ""


def failed(topic: str, text: str, remedy: str) -> Finding:
    return Finding("FAILED", topic, text, remedy)


def reason(error: BaseException) -> str:
    """The words of an error, or those with which the launcher exits. The exit after a signal is raised again."""
    if not isinstance(error, SystemExit):
        return f"{type(error).__name__}: {error}"
    if not isinstance(error.code, str):
        raise error
    return error.code


class Answer(NamedTuple):
    output: str  # of both streams
    fault: str  # how the program ended, in words; empty if it succeeded
    hung: bool = False


def ask(command: Sequence[str], typed: bytes = b"", environment: Mapping[str, str] | None = None) -> Answer:
    """Runs a program that may be missing, crash or hang."""
    try:
        done = subprocess.run(command, input=typed, env=environment, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, timeout=PATIENCE)
    except subprocess.TimeoutExpired as late:
        return Answer(_text(late.output or b""), f"did not end within {PATIENCE:g} s", hung=True)
    except OSError as error:
        return Answer("", f"could not be started: {error}")
    status = f"0x{done.returncode:X}" if done.returncode > 255 else done.returncode  # Windows' codes are known in this form
    fault = f"was ended by signal {-done.returncode}" if done.returncode < 0 else f"ended with status {status}"
    return Answer(_text(done.stdout), fault if done.returncode else "")


def _text(output: bytes) -> str:
    """Without the lines in which Java repeats its options."""
    lines = output.decode(errors="replace").splitlines()
    return "\n".join(line for line in lines if not line.startswith(("Picked up ", "NOTE: Picked up ")))
