"""Writes Papermill's parameters as Java. Papermill has no entry point for translators, so it loads this module as an engine."""

import re
from typing import Any, ClassVar

from papermill.engines import NBClientEngine
from papermill.exceptions import PapermillException
from papermill.models import Parameter
from papermill.translators import Translator, papermill_translators

ENGINE = NBClientEngine
NAME = r"(?!\d)[\w$]+"
LITERAL_OR_COMMENT = re.compile(r'''"""(?:\\.|[^\\])*?"""|"(?:\\.|[^\\"])*"|'(?:\\.|[^\\'])*'|//[^\n]*|/\*.*?\*/''', re.DOTALL)
DECLARATION = re.compile(rf"\s*(?:final\s+)?(?P<type>[\w.]+(?:<[^=;]*>)?(?:\[\])*)\s+(?=(?:{NAME})\s*(?:[=,;]|$))([^;]*)")
VARIABLE = re.compile(rf"({NAME})\s*(?:=\s*(.*?))?\s*(?:,\s*(?={NAME}\s*=)|$)", re.DOTALL)
ESCAPES = {code: f"\\{code:03o}" for code in (*range(32), 0x85)} | {0x2028: r"\u2028", 0x2029: r"\u2029"}  # Python ends lines there
ESCAPES |= {ord("\n"): r"\n", ord('"'): r"\"", ord("\\"): r"\\"}
NOT_FINITE = {"inf": "Double.POSITIVE_INFINITY", "-inf": "Double.NEGATIVE_INFINITY", "nan": "Double.NaN"}
NUMBER = re.compile(r"(?<![\w.])\.?\d(?:[eE][-+]|[\w.])*")
EXPONENT = re.compile(r"-?\d+\.?\d*[eE][-+]?\d+")  # Papermill's YAML reads 1e-3 as text
LITERALS = {"long": r".*l", "int": r"0x.*|[\d_]+", "float": r".*f", "double": r".*"}  # the first that matches


class JavaTranslator(Translator):
    declared: ClassVar[dict[str, str]] = {}  # Papermill gives codify no notebook, but calls inspect just before it

    @classmethod
    def assign(cls, name: str, str_val: str) -> str:
        """An assignment keeps the declared type, whereas var would turn a double into an int for the value 1."""
        if not re.fullmatch(NAME, str(name)):
            raise PapermillException(f"a parameter needs the name of a Java variable, got {name!r}")
        return f"{name} = {str_val};"

    @classmethod
    def codify(cls, parameters: dict[str, Any], comment: str = "Parameters") -> str:
        """In a block, so that the cell does not show its last value."""
        types, cls.declared = cls.declared, {}
        lines = "".join(f"    {cls.assign(name, cls._typed(value, types.get(name, '')))}\n" for name, value in parameters.items())
        return f"// {comment}\n{{\n{lines}}}\n"

    @classmethod
    def translate_escaped_str(cls, str_val: object) -> str:
        return f'"{str(str_val).translate(ESCAPES)}"'

    @classmethod
    def translate_none(cls, val: None) -> str:
        return "null"

    @classmethod
    def translate_int(cls, val: int) -> str:
        return str(val) if -(2**31) <= val < 2**31 else f"{val}L"

    @classmethod
    def translate_float(cls, val: float) -> str:
        return NOT_FINITE.get(str(val), str(val))

    @classmethod
    def _typed(cls, value: Any, number: str) -> str:
        """With its numbers in this type, since Java takes neither 0.5 for a float nor List.of(1) for a List<Double>."""
        if isinstance(value, list):
            return f"java.util.List.of({', '.join(cls._elements(value, number))})"
        if isinstance(value, dict):
            entries = map("java.util.Map.entry({}, {})".format, cls._elements(list(value), ""), cls._elements([*value.values()], number), strict=True)
            return f"java.util.Map.ofEntries({', '.join(entries)})"
        if number in ("float", "double") and (type(value) in (int, float) or EXPONENT.fullmatch(str(value))):
            text = cls.translate_float(float(value))
            return text if number == "double" else text + "f" if text[-1].isdigit() else text.replace("Double", "Float")
        return f"{value}L" if type(value) is int and number == "long" else str(cls.translate(value))

    @classmethod
    def _elements(cls, values: list[Any], number: str) -> list[str]:
        mixed = set(map(type, values)) == {int, float}
        return [cls._typed(value, "double" if mixed and number != "float" else number) for value in values]

    @classmethod
    def inspect(cls, parameters_cell: Any) -> list[Parameter]:
        """For --help-notebook, and for the warning about unknown names."""
        source = parameters_cell["source"]
        code = LITERAL_OR_COMMENT.sub(lambda found: (" " if found[0][0] == "/" else "#") * len(found[0]), source)
        parameters = [
            Parameter(variable[1], declaration["type"], source[slice(*variable.span(2))], "")
            for declaration in DECLARATION.finditer(code)
            for variable in VARIABLE.finditer(code, *declaration.span(2))
        ]
        cls.declared = {parameter.name: _element_type(parameter) for parameter in parameters}
        return parameters


def _element_type(parameter: Parameter) -> str:
    """In lower case: double for Map<String, Double>. After var, it is that of the last number, unless a method computes it."""
    if parameter.inferred_type_name != "var":
        return str(re.findall(r"\w+", parameter.inferred_type_name)[-1]).lower()
    code = LITERAL_OR_COMMENT.sub("", parameter.default).lower()
    numbers = [] if re.search(r"(?<!\.of)\(", code) else NUMBER.findall(code)
    return next(name for name, form in LITERALS.items() if re.fullmatch(form, numbers[-1])) if numbers else ""


papermill_translators.register("grapevine", JavaTranslator)
