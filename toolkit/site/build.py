"""Builds the site: build.py ROOT PARTS SITE

ROOT is the project, and PARTS a folder for temporary files, into which Maven has put the Javadoc and MathJax.
SITE is replaced only by a site without faults.
"""

import shutil
import sys
import zipfile
from pathlib import Path
from xml.etree import ElementTree

import javadoc
from link_check import dead_links
from navigation import SiteError
from pages import Pages
from sphinx.cmd.build import build_main

HERE = Path(__file__).resolve().parent


def build(root: Path, parts: Path, site: Path) -> None:
    source, made = parts / "source", parts / "site"
    Pages(root, source, made, javadoc.package_table(parts / "apidocs")).write()
    javadoc.copy(parts / "apidocs", made)
    _unpack_mathjax(parts / "mathjax.jar", made / "_static/mathjax")
    version = ElementTree.parse(root / "pom.xml").findtext("{*}version")
    settings = [f"-Drelease={version}", f"-Dhtml_title=Grapevine {version}", f"-Dproject_root={root}"]
    folders = ["-c", str(HERE), "-d", str(parts / "doctrees"), str(source), str(made)]
    if build_main(["-q", "-W", "--keep-going", *settings, *folders]):
        raise SiteError("Sphinx could not build the site; its words are above")
    if dead := dead_links(made):
        raise SiteError("site needs links that lead somewhere, got:", *dead)
    if site.exists():
        shutil.rmtree(site)
    shutil.move(made, site)


def _unpack_mathjax(jar: Path, folder: Path) -> None:
    """This one script has all of TeX's extensions, and draws formulas without font files."""
    folder.mkdir(parents=True)
    with zipfile.ZipFile(jar) as archive:
        for name in "tex-svg-full.js", "LICENSE":
            (entry,) = (entry for entry in archive.namelist() if entry.endswith(f"/{name}"))
            (folder / name).write_bytes(archive.read(entry))


if __name__ == "__main__":
    root, parts, site = (Path(argument).resolve() for argument in sys.argv[1:])
    try:
        build(root, parts, site)
    except SiteError as error:
        sys.exit("lab: " + "\n  ".join(error.args))
    print(f"lab: the site is {site / 'index.html'}", file=sys.stderr)
