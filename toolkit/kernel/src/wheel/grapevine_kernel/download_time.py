"""Measures how long a cell's downloads have made progress, from the lines that they print.

Any cell can print such lines. So this is for a user's own notebooks, and the grader must never use it.
"""

import re

# The lines of DownloadProgress.java, for data sets and models, and of DownloadMonitor.java, for libraries.
PROGRESS = re.compile(r"(?:\r|\nfetching )(\S+): (\d+(?:\.\d)?) ([kM])B")
LONGEST_LINE = 500


class DownloadTime:
    def __init__(self) -> None:
        self.seconds = 0.0
        self._counted_until = 0.0  # downloads side by side count once
        self._sizes: dict[str, tuple[float, float]] = {}  # by file: its kilobytes, and since when it has them
        self._unread = "\n"  # a line may arrive in pieces

    def read(self, printed: str, now: float) -> None:
        text, end = self._unread + printed, 0
        for line in PROGRESS.finditer(text):
            self._observe(line[1], float(line[2]) * (1000 if line[3] == "M" else 1), now)
            end = line.end()
        self._unread = text[end:][-LONGEST_LINE:]

    def _observe(self, file: str, size: float, now: float) -> None:
        before, since = self._sizes.setdefault(file, (size, now))
        if size > before:
            self.seconds += now - max(since, self._counted_until)
            self._counted_until = now
        if size != before:
            self._sizes[file] = (size, now)
