"""Finds the rows of the worksheet that each submission's mark belongs in: a student's, or those of a group's members.

A group has one row in points.csv, and its mark goes to all whom the worksheet's column Group puts into it. Moodle's
"Default group", and groups whose folders get the same name, such as A_B and A B, are named and not filled in. Their
members get rows of their own.
"""

import re
import unicodedata
from collections import Counter

from .layouts import CANVAS, Owner
from .notebooks import InputError
from .students import Collection, Student
from .worksheets import Participant, Worksheet

Roster = dict[str, list[Participant]]  # by the key of a submission
# For a folder's name, Moodle escapes a group's name as HTML, and then takes these signs out.
REMOVED = re.compile(r"""amp;|lt;|gt;|[&<>"`|':\\/]""")


def add_roster(found: Collection, sheet: Worksheet) -> Roster:
    """Also gives a row to those who handed nothing in, the worksheet's notes to all, and full names to Canvas's students."""
    if found.platform != sheet.platform:
        raise InputError(f"--worksheet got a file of {sheet.platform}, but the submissions do not have {sheet.platform}'s names")
    owners = {s.key: s.owner for s in found.students if s.owner and s.owner.platform == sheet.platform}
    column = _group_column(sheet, list(owners.values()))
    if column == 2 and not sheet.is_english:  # only the status stands before the group, so the submissions are anonymous
        sheet.students = {identifier: person._replace(name="") for identifier, person in sheet.students.items()}
    claims = {key: _recipients(sheet, owner, column) for key, owner in owners.items()}
    counts = Counter(person.id for people in claims.values() for person in people)
    roster: Roster = {}
    for student in found.students:
        people = claims.get(student.key, [])
        groups = {person.row[column] for person in people} if column else set()
        student.is_group = bool(people and column and _members(sheet, owners[student.key], column))
        if not people:
            student.notes.append("not in the worksheet")
        elif len(groups) > 1 or any(counts[person.id] > 1 for person in people):
            student.notes.append("its name cannot be told from another in the worksheet")
        else:
            roster[student.key] = people
            student.notes += dict.fromkeys(note for person in people for note in person.notes)
            if sheet.platform == CANVAS:
                student.owner = owners[student.key]._replace(name=people[0].name)
    if not counts:
        raise InputError(
            "--worksheet has none of these students or groups. Is it that of another assignment?"
            " Anonymous grading in Canvas cannot be filled in"
        )
    has_group_numbers = any(student.is_group for student in found.students)
    _add_absent(found, sheet, roster, has_group_numbers)
    return roster


def _add_absent(found: Collection, sheet: Worksheet, roster: Roster, has_group_numbers: bool) -> None:
    """Their keys must differ from those of groups, also of one that hands in later."""
    taken = {student.key for student in found.students}
    matched = {person.id for people in roster.values() for person in people}
    for person in sheet.students.values():
        if person.id not in matched:
            owner = Owner(sheet.platform, person.id, person.name or person.row[0])
            key = f"{owner.key}-{owner.name}" if owner.key in taken or has_group_numbers else owner.key
            found.students.append(Student(key, owner, notes=list(person.notes)))
            roster[key] = [person]


def _group_column(sheet: Worksheet, owners: list[Owner]) -> int | None:
    """If its title is translated, it is the column that names the download's folders at least as well as the students' names do."""
    if sheet.platform == CANVAS:
        return None
    if "Group" in sheet.header:
        return sheet.header.index("Group")
    named = {column: sum(bool(_members(sheet, owner, column)) for owner in owners) for column in range(2, sheet.column)}
    most = max([1, sum(bool(_recipients(sheet, owner, None)) for owner in owners), *named.values()])
    return max((column for column, count in named.items() if count == most), default=None)


def _members(sheet: Worksheet, group: Owner, column: int) -> list[Participant]:
    name = _folder_name(group.name)
    return [person for person in sheet.students.values() if name and _folder_name(person.row[column]) == name]


def _recipients(sheet: Worksheet, owner: Owner, group_column: int | None) -> list[Participant]:
    """Moodle numbers groups like students, so its names must agree as well."""
    if group_column and (members := _members(sheet, owner, group_column)):
        return members
    person = sheet.students.get(owner.id)
    if person is None:
        return []
    if group_column:  # before Moodle 4.1, each member has a folder like "Red-Ann Lee", with the member's own number
        prefix, name = _folder_name(f"{person.row[group_column]}-"), _folder_name(owner.name)
        return [person] if name.startswith(prefix) and _is_same_name(name[len(prefix) :], person) else []
    is_legible = bool(_words(person.name)) and "?" not in person.name
    return [person] if sheet.platform == CANVAS or not is_legible or _is_same_name(owner.name, person) else []


def _folder_name(group: str) -> str:
    return " ".join(REMOVED.sub("", unicodedata.normalize("NFC", group)).replace("_", " ").split())


def _words(name: str) -> list[str]:
    return re.findall(r"[^\W\d_]+", unicodedata.normalize("NFC", name).casefold())


def _is_same_name(in_zip: str, person: Participant) -> bool:
    """Moodle may order a name's parts in another way, and takes signs out of it for a file's name."""
    words = _words(in_zip)
    has_word = not {*words}.isdisjoint([*_words(person.name), *_words(person.row[0])])
    return has_word or (bool(words) and sorted("".join(words)) == sorted("".join(_words(person.name))))
