"""Writes what Sphinx reads: the pages that the index names, and one for everything that these link to."""

import itertools
import json
import posixpath
import re
import shutil
from pathlib import Path
from urllib.parse import quote

from addresses import GALLERY, address, document, is_copied, relative, shown
from markup import escaped, fenced, raw_html, toctree
from navigation import FRONT_PAGE, INDEX, SiteError, entries, nodes, parse, target
from notebook_page import NotebookPage
from pygments.lexers import find_lexer_class_for_filename

API = "docs/api"
# These have to be in the navigation.
LISTED = ["*.md", "docs/*.md", "docs/*/*.md", "datasets/*/README.md", f"{GALLERY}/**/*.md", f"{GALLERY}/**/*.ipynb"]
GENERATED = {"build", "target", "__pycache__"}


class Pages:
    """Pages go into the folder source; files that Sphinx need not see go straight into the site."""

    def __init__(self, root: Path, source: Path, site: Path, packages: str) -> None:
        """The table of packages is the page on the API, which only the site has."""
        self._root, self._source, self._site = root, source, site
        self._entries = entries(root)
        self._labels = {shown(root, entry.path): entry.label for entry in self._entries}
        self._children = {path: self._children_of(path) for path in self._labels}
        self._in_sidebar = {FRONT_PAGE, INDEX, *self._labels, *itertools.chain(*self._children.values())}
        self._notebooks: dict[str, NotebookPage] = {}
        self._packages = packages
        self._dead: list[str] = []

    def write(self) -> None:
        listed = (path for pattern in LISTED for path in self._files(".", pattern))
        if missing := [path for path in listed if path not in self._in_sidebar]:
            raise SiteError(f"site needs a row in {INDEX} for each page or its folder, got none for:", *missing)
        waiting, written = [FRONT_PAGE, INDEX], set()
        while waiting:
            path = shown(self._root, waiting.pop())
            if path not in written:
                written.add(path)
                waiting += self._write(path)
        self._save(API, {"path": API}, self._packages)
        if self._dead:
            raise SiteError("site needs links that lead somewhere, got:", *sorted(self._dead))

    def _write(self, path: str) -> list[str]:
        """Returns the paths that it links to."""
        file, children = self._root / path, self._children.get(path, [])
        if is_copied(file):
            self._copy(path, self._source, self._site)
            return []
        settings: dict[str, object] = {"path": path}
        if file.is_dir():
            settings["path"] = f"{path}/index"
            text = prose = self._folder(path)
            children = [*children, *self._gallery(path)]
        elif file.suffix == ".ipynb":
            text, prose = self._notebook(path).markdown, self._notebook(path).prose
            self._copy(path, self._site)
        elif file.suffix == ".md":
            text = prose = file.read_text("utf-8")
        else:
            text, prose = _source_page(file, path), ""
            settings["nosearch"] = True
        if path not in self._in_sidebar:
            settings["orphan"] = True
        ending = self._sidebar() if path == FRONT_PAGE else ""
        if below := self._children.get(path):
            ending = toctree(f"/{document(self._root, child)}" for child in below)
        self._save(document(self._root, path), settings, f"{text}\n\n{ending}")
        return [*children, *self._links(str(settings["path"]), prose)]

    def _save(self, name: str, settings: dict[str, object], text: str) -> None:
        page = self._source / f"{name}.md"
        page.parent.mkdir(parents=True, exist_ok=True)
        page.write_text(f"---\n{json.dumps(settings)}\n---\n{text}\n", encoding="utf-8")

    def _links(self, page: str, markdown: str) -> list[str]:
        found = []
        for node in nodes(parse(markdown), "link", "image"):
            link = str(node.attrs.get("href") or node.attrs.get("src") or "")
            if path := target(page, link):
                if path.startswith(("..", "/")) or not (self._root / path).exists():
                    self._dead.append(f"{page}: {link}")
                else:
                    found.append(path)
        return found

    def _sidebar(self) -> str:
        trees = [toctree([f"All pages </{document(self._root, INDEX)}>"])]
        for part, members in itertools.groupby(self._entries, lambda entry: entry.part):
            trees.append(toctree([f"{entry.label} </{document(self._root, entry.path)}>" for entry in members], part))
        return "\n\n".join([*trees, toctree([f"/{API}"], "API")])

    def _children_of(self, folder: str) -> list[str]:
        """The pages below a folder's entry in the sidebar."""
        found = [*self._files(folder, "*.ipynb"), *self._files(folder, "*/README.md")]
        return [path for path in found if path not in self._labels]

    def _folder(self, folder: str) -> str:
        """Cards for its notebooks, and links to the READMEs of its folders or else to its files."""
        page, blocks = f"{folder}/index", [f"# {escaped(self._labels.get(folder, folder))}"]
        notebooks = self._gallery(folder)
        for parent, group in itertools.groupby(notebooks, posixpath.dirname):
            if parent != folder:
                blocks.append(f"## {escaped(self._labels.get(parent, parent))}")
            cards = (self._notebook(path).card(relative(address(self._root, path), page)) for path in group)
            blocks.append(raw_html("\n".join(['<div class="gallery">', *cards, "</div>"])))
        files = self._files(folder, "*/README.md") or self._files(folder, "*" if notebooks else "**/*")
        names = [relative(path, page) for path in files if path not in notebooks]
        if notebooks and names:
            blocks.append("## Other files")
        blocks += ["\n".join(f"- [{escaped(name.removesuffix('/README.md'))}]({quote(name)})" for name in names)]
        return "\n\n".join(blocks)

    def _gallery(self, folder: str) -> list[str]:
        """Its notebooks, folder by folder. Those that the index names come first, in its order."""
        order = {path: place for place, path in enumerate(self._labels)}

        def rank(path: str) -> tuple[bool, int, str, int, str]:
            parent = posixpath.dirname(path)
            by_number = re.sub(r"\d+", lambda number: number[0].zfill(9), path)  # lesson 10 follows lesson 9
            return parent != folder, order.get(parent, len(order)), parent, order.get(path, len(order)), by_number

        return sorted(self._files(folder, "**/*.ipynb"), key=rank) if folder.partition("/")[0] == GALLERY else []

    def _notebook(self, path: str) -> NotebookPage:
        if path not in self._notebooks:
            self._notebooks[path] = NotebookPage(self._root / path, self._site / address(self._root, path))
        return self._notebooks[path]

    def _files(self, folder: str, pattern: str) -> list[str]:
        start = self._root / folder
        return [
            file.relative_to(self._root).as_posix()
            for file in sorted(start.glob(pattern))
            if file.is_file()
            and not any(part.startswith(".") or part in GENERATED for part in file.relative_to(start).parts)
        ]

    def _copy(self, path: str, *folders: Path) -> None:
        for folder in folders:
            (folder / path).parent.mkdir(parents=True, exist_ok=True)
            shutil.copyfile(self._root / path, folder / path)


def _source_page(file: Path, path: str) -> str:
    lexer = find_lexer_class_for_filename(file.name.replace(".jsh", ".java"))
    code = fenced(lexer.aliases[0] if lexer else "text", file.read_text("utf-8", errors="replace"))
    return f"# {escaped(file.name)}\n\n`{path}` in Grapevine's sources.\n\n{code}"
