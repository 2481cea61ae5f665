"""Reads command lines."""

import argparse
import re
from typing import NoReturn


class Parser(argparse.ArgumentParser):
    """Refuses wrong arguments in one line, with exit status 1."""

    def __init__(self, command: str, description: str) -> None:
        super().__init__(prog=command, description=description, allow_abbrev=False)

    def error(self, message: str) -> NoReturn:
        self.exit(1, f"{self.prog}: {message}; see {self.prog} --help\n")

    def add_timeout(self, default: int | None, in_words: str = "") -> None:
        text = f"the longest time for one cell, 0 for no limit (default: {in_words or default})"
        self.add_argument("--timeout", type=self._seconds, default=default, metavar="SECONDS", help=text)

    def _seconds(self, text: str) -> int:
        if not re.fullmatch("[0-9]+", text):
            self.error(f"--timeout needs whole seconds, got '{text}'")
        return int(text)
