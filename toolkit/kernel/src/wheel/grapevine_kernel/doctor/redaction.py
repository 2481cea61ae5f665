"""Keeps secrets out of the report. They are known by their values in the settings, and by their form in any text."""

import re
from collections.abc import Iterator, Mapping
from urllib.parse import quote, unquote

HIDDEN = "***"
JAVA_OPTIONS = ("JDK_JAVA_OPTIONS", "JAVA_TOOL_OPTIONS", "_JAVA_OPTIONS")
SHORTEST = 4  # hiding a shorter value everywhere would garble the report, and so reveal the value
_SECRET_NAME = r"(?:token(?!izer)|pass|(?<=\w)(?<!old)pwd|secret|key|credential|auth|signature|proxyuser)"
_WORD = r"""(?:"[^"]*"|'[^']*'|\S)+"""
_HARMLESS_OPTION = re.compile(
    r"-X[\w:+-]+(=[\d.]+[kmgKMG]?)?|-[a-z-]+|--(add|enable)-.*|@.*"
    r"|-D(grapevine\.|ai\.djl\.|jna\.|java\.|os\.|user\.|file\.|PYTORCH_|[\w.]+([pP]roxy(Hosts?|Port)|trustStore(Type)?)=).*"
)
_FORMS = (  # the first group stays
    r"(://)\S+(?=@)",
    r"(://[^\s?]+\?)\S+",
    r"(://\S+/t/)[^/\s]+",  # a token of a conda channel
    rf"(?i)({_SECRET_NAME}[\w.-]*=)(?:{_WORD})",
    r"(?i)((?:password|token|secret)[\"']?: *|\bBearer +|Authorization: *\w+ +)\S+",
    r"()\b(?:hf_|gh[pousr]_|github_pat_)[A-Za-z0-9][\w.-]{15,}",
)


def setting(name: str, value: str) -> str:
    """A variable's value as it may be shown. Of Java's options, only those that are known to be harmless keep their values."""
    if _is_secret(name):
        return HIDDEN
    if name in JAVA_OPTIONS:
        return " ".join(map(_option, _words(value)))
    login = _login(name, value)
    return value.replace(f"{login}@", f"{HIDDEN}@") if login else value


def redacted(text: str, environment: Mapping[str, str]) -> str:
    """The text without the secrets of these variables, and without what looks like any other."""
    known = {form for secret in _secrets(environment) for form in (secret, unquote(secret), quote(secret, safe="", errors="replace"))}
    for secret in sorted(known, key=len, reverse=True):
        if len(secret) >= SHORTEST and secret.lower() not in ("true", "false"):
            text = text.replace(secret, HIDDEN)
    for form in _FORMS:
        text = re.sub(form, rf"\1{HIDDEN}", text)
    return text


def _is_secret(name: str) -> bool:
    return bool(re.search(_SECRET_NAME, name, re.IGNORECASE))


def _words(options: str) -> list[str]:
    return [re.sub(r"""(["'])(.*?)\1""", r"\2", word) for word in re.findall(_WORD, options)]


def _option(word: str) -> str:
    name, equals, _ = word.partition("=")
    if _HARMLESS_OPTION.fullmatch(word) and not _is_secret(name):
        return word
    return f"{name}={HIDDEN}" if equals and name.startswith("-") else HIDDEN


def _login(name: str, value: str) -> str:
    """USER:PASSWORD of an address. That of a proxy may lack its scheme, and a password may hold any character."""
    is_address = "://" in value or name.lower().endswith("_proxy")
    return value.split("://", 1)[-1].rpartition("@")[0] if is_address else ""


def _secrets(environment: Mapping[str, str]) -> Iterator[str]:
    for name, value in environment.items():
        if name in JAVA_OPTIONS:
            yield from _secrets_of_options(value)
        elif _is_secret(name):
            yield value.strip()
        elif login := _login(name, value):
            yield from (login, login.partition(":")[2])


def _secrets_of_options(options: str) -> Iterator[str]:
    """If a password has blanks and no quotes, Java's error repeats its next word."""
    secret = False
    for word in _words(options):
        if word.startswith("-"):
            name, _, value = word.partition("=")
            secret = _is_secret(name)
            yield from _secrets({name: value})
        elif secret:
            yield word
