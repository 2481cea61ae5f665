"""Tells from the names in a download whose each file is. The patterns are those of Moodle's and Canvas's source code."""

import re
from typing import NamedTuple

MOODLE, CANVAS = "Moodle", "Canvas"
# A folder for each student, or a prefix of each file. Before Moodle 4.1, the folder ended with an underscore.
MOODLE_NAME = re.compile(r"(?:.*?/)??(?P<name>[^/]*?)_(?P<id>[0-9]+)_assignsubmission_[a-z0-9]+(?:_?/|_|$)(?P<file>.*)", re.S)
# The student's number, then that of the upload. Anonymous grading has a code instead of name and number.
CANVAS_NAME = re.compile(
    r"(?:(?:(?P<name>[^/]*?)_)??(?P<late>LATE_|late_)?(?P<id>[1-9][0-9]*|anon_[0-9A-Za-z]{5}))_"
    r"(?:(?P<upload>[1-9][0-9]*)_|(?=(?:text|link)\.html$))(?P<file>.+)",
    re.S,
)


class Owner(NamedTuple):
    """Who handed a file in."""

    platform: str  # empty if the layout is no platform's
    id: str
    name: str

    @property
    def key(self) -> str:
        """The same in every download of an assignment."""
        return f"{self.platform.lower()}-{self.id}" if self.platform else f"zip-{self.name}"


class Origin(NamedTuple):
    """What a name in a download says."""

    owner: Owner
    file: str  # the name that the student gave; empty for the student's folder
    late: bool = False


def platform_origins(names: list[str]) -> dict[str, Origin]:
    """The origins of those names that follow a platform's pattern; none if the layout is another."""
    return _moodle(names) or _canvas(names)


def plain_origin(name: str, wrapper: str) -> Origin:
    """In any other layout, each folder or file at the top is one student's."""
    top, _, below = name[len(wrapper) :].partition("/")
    return Origin(Owner("", "", top), below if "/" in name[len(wrapper) :] else top)


def common_wrapper(names: list[str]) -> str:
    """The folders around everything, which appear when somebody zips a folder instead of its contents."""
    wrapper = ""
    while names:
        top, slash, _ = names[0][len(wrapper) :].partition("/")
        if not slash or not all(name.startswith(f"{wrapper}{top}/") for name in names):
            break
        wrapper += f"{top}/"
    return wrapper


def _moodle(names: list[str]) -> dict[str, Origin]:
    matches = {name: match for name in names if (match := MOODLE_NAME.fullmatch(name))}
    return {name: Origin(Owner(MOODLE, m["id"], m["name"]), m["file"]) for name, m in matches.items()}


def _canvas(names: list[str]) -> dict[str, Origin]:
    """Names such as ada_2024_10_hw.ipynb look alike, so the numbers must also behave as Canvas's do."""
    files = [name for name in names if not name.endswith("/")]
    start = len(common_wrapper(files))
    matches = {name: match for name in files if (match := CANVAS_NAME.fullmatch(name[start:]))}
    origins = {name: Origin(Owner(CANVAS, m["id"], m["name"] or ""), m["file"], bool(m["late"])) for name, m in matches.items()}
    owners = {origin.owner for origin in origins.values()}
    uploads = [match["upload"] for match in matches.values() if match["upload"]]
    is_canvas = len({owner.id for owner in owners}) == len(owners) and len(set(uploads)) == len(uploads)
    is_series = len(owners) == 1 and len(origins) > 3  # hw_1_101_ada.ipynb, hw_1_102_bob.ipynb and so on
    return origins if is_canvas and not is_series and 2 * len(origins) > len(files) else {}
