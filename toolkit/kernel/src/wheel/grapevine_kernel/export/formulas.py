"""Puts MathJax into a page. The build has packed it into the kernel's jar."""

import re
import zipfile
from functools import cache
from pathlib import Path

PACKAGE = Path(__file__).resolve().parents[1]
PLACE = '<meta content="MathJax" name="grapevine"/>'  # in a template's head, as nbconvert writes it
_NO_PROSE = re.compile(r"<(script|style|pre|code)\b.*?</\1>", re.DOTALL)
_TEX = re.compile(r"\$|\\[(\[]|\\begin")
_SETTINGS = r"""<script>
window.MathJax = {
  tex: {inlineMath: [['$', '$'], ['\\(', '\\)']], tags: 'ams'},
  options: {enableMenu: false, ignoreHtmlClass: 'tex2jax_ignore|mathjax_ignore|grapevine-card|grapevine-chart'}
};
</script>"""  # the menu's entries would load more scripts


def with_mathjax(page: str) -> str:
    """The page with MathJax at its PLACE. That takes 2 MB, so a page without formulas does not get it."""
    needed = _TEX.search(_NO_PROSE.sub("", page))
    return page.replace(PLACE, f"{_SETTINGS}\n<script>{_script()}</script>" if needed else "", 1)


@cache
def _script() -> str:
    jars = PACKAGE / "lib" if (PACKAGE / "lib").is_dir() else PACKAGE.parents[4] / "build/lib"  # of pip, or of ./lab
    with zipfile.ZipFile(jars / "grapevine-kernel.jar") as jar:
        script = jar.read("META-INF/grapevine/mathjax/tex-svg-full.js").decode("utf-8")
    return f"/* MathJax, copyright The MathJax Consortium: Apache License 2.0 */\n{script}"
