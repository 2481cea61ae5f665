"""The command grapevine. ./lab calls the same code for run, export, figures, verify, exec, grade, job, peer and doctor."""

import importlib.util
import io
import os
import shutil
import signal
import sys
import tempfile
import warnings
from collections.abc import Callable, Sequence
from dataclasses import dataclass
from pathlib import Path

from . import copies, front_ends, launcher
from .arguments import Parser
from .install_advice import needs_extra, own_command
from .process import replace_process
from .torch_variable import drop_other_version

# exec, job and peer work without Jupyter, and only grade needs nbgrader.
lazy import nbformat
lazy from jupyter_client.kernelspec import find_kernel_specs

lazy from . import notebook_items, paper_scale, student_copy, verification
lazy from .doctor.report import report
lazy from .export.page import write_page
lazy from .export.slides import write_slides
lazy from .gpu import main as fetch_libraries
lazy from .grading.__main__ import main as grade_folder
lazy from .grading.preprocessors import ENVIRONMENT
lazy from .runner import UNREADABLE, Runner, find_notebooks

USAGE = """\
usage: grapevine COMMAND [OPTION ...]

  grapevine lab [FOLDER]           fetches what is missing, copies the notebooks into a new folder, and opens it in JupyterLab
  grapevine install                registers the kernel for VS Code and any other Jupyter
  grapevine notebooks [FOLDER]     copies the notebooks, the manual and the assignments into a folder (default: the current one);
                                   with --students, the course without its solutions
  grapevine run [PATH ...]         runs notebooks, or folders of them, and writes them with their pages into build/notebooks
  grapevine export PATH ...        writes notebooks with their stored outputs as pages, or with --slides as slides, into build/export
  grapevine figures [PATH ...]     writes the papers' figures and tables as PDF and LaTeX into build/figures
  grapevine verify [PATH ...]      recomputes a sample of the saved results of papers and claims, in five minutes
  grapevine exec FILE.jsh          runs a JShell script with the toolkit, and prints its last value; - reads it from standard input
  grapevine grade DOWNLOAD.zip|FOLDER [ASSIGNMENT.ipynb]
                                   grades a class, and writes points.csv and the files for Moodle or Canvas
  grapevine gpu                    fetches PyTorch's libraries for this machine's NVIDIA GPU
  grapevine job FILE N             does the N-th run of a sweep that Cluster.file(path) wrote to FILE
  grapevine peer PLAN --key FILE   runs one client of a plan as a real peer
  grapevine doctor                 tries Java, the engine, the caches and the kernel, and prints what a bug report needs

COMMAND --help lists its options. The kernel is named Grapevine (Java)."""


@dataclass(frozen=True)
class Installation:
    """What differs between a checkout and an installation by pip."""

    program: str  # as users type it
    java: Callable[[], list[str]]  # the command up to the main class
    notebooks: Path  # where run looks for names, and for the quick start
    output: Path  # where run writes
    before_kernels: Callable[[], None] = lambda: None
    line: Callable[[str], str] = own_command  # what users type for one of its commands
    setup: str = "lab"  # the command that fetches what is missing


def lab(installation: Installation, arguments: Sequence[str]) -> int:
    parser = Parser(f"{installation.program} lab", "Opens a folder in JupyterLab. Other options, as --NAME=VALUE, go to Jupyter.")
    default = Path() if os.path.exists(front_ends.QUICK_START) else Path("grapevine-notebooks")
    about = "a new or empty one gets the notebooks (default: %(default)s)"
    parser.add_argument("folder", type=Path, nargs="?", default=default, metavar="FOLDER", help=about)
    parser.add_argument("--port", type=int, metavar="N", help="default: the first free one from 8888")
    parser.add_argument("--no-browser", action="store_true", help="only prints the address")
    options, others = parser.parse_known_args(arguments)
    if wrong := [other for other in others if not (other.startswith("--") and "=" in other)]:
        parser.error(f"needs one folder, and Jupyter's options as --NAME=VALUE, got {wrong[0]}")
    if not importlib.util.find_spec("jupyterlab"):
        sys.exit(needs_extra(f"{installation.program} lab", "JupyterLab", "lab"))
    is_new = not options.folder.exists() or not any(options.folder.iterdir())
    launcher.fetch_missing()
    if is_new:
        copy_notebooks(installation, [str(options.folder.absolute())])
    others += ["--no-browser"] if options.no_browser else []
    others += [] if options.port is None else [f"--port={options.port}"]
    front_ends.open_jupyterlab(options.folder, others)
    return 0


def install(installation: Installation, arguments: Sequence[str]) -> int:
    Parser(f"{installation.program} install", "Registers the kernel for this user's VS Code and any Jupyter.").parse_args(arguments)
    chosen = dict(os.environ)  # before a fetched JDK becomes JAVA_HOME
    launcher.fetch_missing()
    front_ends.register_kernel(chosen)
    return 0


def doctor(installation: Installation, arguments: Sequence[str]) -> int:
    about = "Tries this installation, and prints what a bug report needs. It downloads nothing."
    Parser(f"{installation.program} doctor", about).parse_args(arguments)

    return int(not report(installation.java, installation.line(installation.setup), installation.line("install")))


def run(installation: Installation, arguments: Sequence[str]) -> int:
    parser = Parser(f"{installation.program} run", "Runs notebooks, and writes them with their outputs and as pages.")
    parser.add_argument("paths", nargs="*", metavar="PATH", help="notebooks or folders (default: quickstart.ipynb)")
    parser.add_timeout(None, "1800, and none at the scale paper")
    parser.add_argument(
        "--scale",
        type=str.lower,
        default=os.environ.get("GRAPEVINE_SCALE") or "notebook",
        help="how much the papers' notebooks compute: quick, notebook (the default) or paper",
    )
    parser.add_argument("--item", metavar="NAME", help='at the scale paper: only this figure or table, such as "Table 1"')
    parser.add_argument("--seeds", type=int, metavar="N", help="at the scale paper: only the first N seeds of each sweep")
    parser.add_argument("--estimate", action="store_true", help="at the scale paper: only prints the runs and their time")
    parser.add_argument("--solved", action="store_true", help="with the solutions of the course's exercises")
    parser.add_argument("--kernel", default="grapevine", metavar="NAME", help="grapevine, or java for stock JJava")
    parser.add_argument("--in-place", action="store_true", help="also writes the outputs, with static charts, back")
    parser.add_argument("--output", type=Path, default=installation.output, metavar="FOLDER", help="default: %(default)s")
    options = parser.parse_intermixed_args(arguments)
    if options.scale not in ("quick", "notebook", "paper"):
        parser.error(f"--scale needs one of quick, notebook, paper, got '{options.scale}'")
    if options.scale != "paper" and (options.item is not None or options.seeds is not None or options.estimate):
        parser.error(f"--item, --seeds and --estimate need --scale paper, got --scale {options.scale}")
    if options.seeds is not None and options.seeds < 1:
        parser.error(f"--seeds needs a number >= 1, got {options.seeds}")
    if options.item is not None and options.in_place:
        parser.error("--in-place needs all cells, got --item; leave out one of them")

    try:
        notebooks = find_notebooks(options.paths or ["quickstart.ipynb"], installation.notebooks, options.output)
    except FileNotFoundError as error:
        parser.error(str(error))
    if options.kernel not in find_kernel_specs():
        parser.error(f"--kernel needs one of {', '.join(sorted(find_kernel_specs()))}, got '{options.kernel}'")
    installation.before_kernels()
    os.environ["GRAPEVINE_SCALE"] = options.scale
    if options.in_place:
        os.environ["GRAPEVINE_CHARTS"] = "static"
    usual = 0 if options.scale == "paper" else 1800
    timeout = usual if options.timeout is None else options.timeout
    runner = Runner(installation.notebooks, options.output, options.kernel, timeout, options.solved, options.in_place)
    if options.scale != "paper":
        return int(not all([runner.run(notebook) for notebook in notebooks]))
    if options.seeds is not None:
        os.environ["GRAPEVINE_SEEDS"] = str(options.seeds)
    try:
        return int(not paper_scale.run(runner, notebooks, options.item, options.estimate))
    except notebook_items.NoSuchItem as error:
        parser.error(str(error))


def export(installation: Installation, arguments: Sequence[str]) -> int:
    about = "Writes notebooks with their stored outputs as pages or slides that need no network. It runs no cell."
    parser = Parser(f"{installation.program} export", about)
    parser.add_argument("paths", nargs="+", metavar="PATH", help="notebooks or folders")
    parser.add_argument("--slides", action="store_true", help="writes NAME.slides.html instead of NAME.html")
    parser.add_argument("--no-code", action="store_true", help="leaves out the cells' code")
    default = installation.output.parent / "export"
    parser.add_argument("--output", type=Path, default=default, metavar="FOLDER", help="default: %(default)s")
    options = parser.parse_intermixed_args(arguments)

    try:
        paths = find_notebooks(options.paths, installation.notebooks, installation.output)
    except FileNotFoundError as error:
        parser.error(str(error))
    write, suffix = (write_slides, ".slides.html") if options.slides else (write_page, ".html")
    common, failed = os.path.commonpath([path.parent for path in paths]), False  # below it, they keep their folders
    pages = {path: options.output / path.relative_to(common).with_suffix(suffix) for path in paths}
    for path, page in pages.items():
        try:
            notebook = nbformat.read(path, as_version=4)
        except UNREADABLE as error:
            print(f"{path} cannot be read as a notebook: {error}", file=sys.stderr)
            failed = True
            continue
        write(notebook, page, path.parent, not options.no_code, pages)
        print(page)
    return int(failed)


def figures(installation: Installation, arguments: Sequence[str]) -> int:
    parser = Parser(f"{installation.program} figures", "Writes the figures and tables of papers as PDF and LaTeX.")
    parser.add_argument("paths", nargs="*", metavar="PATH", help="notebooks that use Reproduction (default: papers)")
    parser.add_timeout(1800)
    default = installation.output.parent / "figures"
    parser.add_argument("--output", type=Path, default=default, metavar="FOLDER", help="default: %(default)s")
    options = parser.parse_intermixed_args(arguments)

    try:
        notebooks = find_notebooks(options.paths or ["papers"], installation.notebooks, installation.output)
    except FileNotFoundError as error:
        parser.error(str(error))
    runner = Runner(installation.notebooks, installation.output, "grapevine", options.timeout, False, False)
    installation.before_kernels()
    options.output.mkdir(parents=True, exist_ok=True)
    with tempfile.TemporaryDirectory() as fresh:
        os.environ.update(GRAPEVINE_SCALE="notebook", GRAPEVINE_CHARTS="static", GRAPEVINE_FIGURES=fresh)
        succeeded = all([runner.run(notebook) for notebook in notebooks])
        papers = sorted(Path(fresh).iterdir())
        for paper in papers:
            shutil.copytree(paper, options.output / paper.name, dirs_exist_ok=True)
            print(f"{len(list(paper.glob('*.tex'))) - 1} figures and tables, and all.tex, in {options.output / paper.name}")
    if succeeded and not papers:
        parser.error("the notebooks wrote no figure; pass each to figure(number, chart) of a Reproduction")
    return int(not succeeded)


def verify(installation: Installation, arguments: Sequence[str]) -> int:
    parser = Parser(f"{installation.program} verify", "Recomputes a seeded sample of saved results, and compares the numbers.")
    paths = "notebooks, scripts or folders with saved results (default: papers and systems/results/claims)"
    parser.add_argument("paths", nargs="*", metavar="PATH", help=paths)
    parser.add_argument("--minutes", type=float, default=5, metavar="N", help="about how long it may take (default: 5)")
    parser.add_argument("--seed", type=int, default=0, metavar="N", help="chooses the sample (default: 0)")
    parser.add_argument("--download", action="store_true", help="fetches missing data, instead of skipping their runs")
    options = parser.parse_intermixed_args(arguments)
    if not 0 < options.minutes <= 1e6:
        parser.error(f"--minutes needs a number above 0 and up to a million, got {options.minutes:g}")
    if not 0 <= options.seed < 2**31:
        parser.error(f"--seed needs a number from 0 to {2**31 - 1}, got {options.seed}")

    try:
        subjects = verification.find(options.paths, installation.notebooks, installation.output)
    except FileNotFoundError as error:
        parser.error(str(error))
    installation.before_kernels()
    for name in "GRAPEVINE_FIGURES", "GRAPEVINE_SEEDS", "GRAPEVINE_PLAN":
        os.environ.pop(name, None)
    os.environ.update(GRAPEVINE_SCALE="notebook", GRAPEVINE_CHARTS="none", GRAPEVINE_VERIFYING="1")
    if not options.download:
        os.environ["GRAPEVINE_OFFLINE"] = "1"
    return int(not verification.verify(subjects, 60 * options.minutes, options.seed))


def execute(installation: Installation, arguments: Sequence[str]) -> int:
    parser = Parser(f"{installation.program} exec", "Runs a JShell script with the toolkit.")
    parser.add_argument("script", metavar="FILE.jsh", help="a script, or - for standard input")
    script = parser.parse_args(arguments).script
    if script != "-" and (os.path.isdir(script) or not os.access(script, os.R_OK)):
        parser.error(f"no such script: {script}")
    replace_process([*installation.java(), "grapevine.kernel.Exec", script])


def gpu(installation: Installation, arguments: Sequence[str]) -> int:
    return fetch_libraries(f"{installation.program} gpu", arguments)


def job(installation: Installation, arguments: Sequence[str]) -> int:
    if {"-h", "--help"} & set(arguments):
        print(f"usage: {installation.program} job FILE N\n\nDoes the N-th run, from 0, that Cluster.file(path) wrote to FILE.")
        return 0
    replace_process([*installation.java(), "grapevine.commands.JobCommand", *arguments])


def peer(installation: Installation, arguments: Sequence[str]) -> int:
    replace_process([*installation.java(), "grapevine.peers.internal.command.PeerCommand", installation.program, *arguments])


def grade(installation: Installation, arguments: Sequence[str]) -> int:
    if not importlib.util.find_spec("nbgrader"):
        sys.exit(needs_extra(f"{installation.program} grade", "nbgrader", "grading"))
    if arguments and not {"-h", "--help"} & set(arguments):
        installation.before_kernels()
    os.environ.update(ENVIRONMENT)
    return grade_folder(arguments, f"{installation.program} grade")


def copy_notebooks(installation: Installation, arguments: Sequence[str]) -> int:
    parser = Parser(f"{installation.program} notebooks", "Copies the notebooks. Files that exist are left as they are.")
    parser.add_argument("folder", type=Path, nargs="?", default=Path(), metavar="FOLDER", help="default: the current one")
    parser.add_argument("--students", action="store_true", help="writes the course without solutions, into a new folder")
    parser.add_argument("--assignments", type=Path, metavar="SOURCE", help="with --students: your own docs/homework/source")
    options = parser.parse_args(arguments)
    if options.students:
        try:
            print(student_copy.write(launcher.HERE, options.folder, options.assignments))
        except ValueError as error:
            parser.error(str(error))
        return 0
    if options.assignments:
        parser.error("--assignments needs --students")
    folder, files = options.folder, copies.shipped_files(launcher.HERE)
    new = [file for file in files if not os.path.lexists(folder / copies.place(file))]
    for file in new:
        target = folder / copies.place(file)
        target.parent.mkdir(parents=True, exist_ok=True)
        target.write_bytes(copies.content(launcher.HERE, file))
    kept = f", kept {len(files) - len(new)} that were there" if new != files else ""
    print(f"copied {len(new)} files into {folder.resolve()}{kept}; begin with quickstart.ipynb")
    print("the manual is in docs, and the assignments with their solutions in docs/homework")
    return 0


COMMANDS = {
    "notebooks": copy_notebooks,
    "run": run,
    "export": export,
    "figures": figures,
    "verify": verify,
    "exec": execute,
    "grade": grade,
    "gpu": gpu,
    "job": job,
    "peer": peer,
    "lab": lab,
    "install": install,
    "doctor": doctor,
}


def dispatch(installation: Installation, arguments: Sequence[str]) -> int:
    """Runs the command that the first argument names, and returns its exit status."""
    if not arguments or arguments[0] in ("help", "-h", "--help"):
        print(USAGE)
        return 0
    if arguments[0] not in COMMANDS:
        sys.exit(f"{installation.program}: unknown command '{arguments[0]}'; see {installation.program} help")
    if isinstance(sys.stdout, io.TextIOWrapper):
        sys.stdout.reconfigure(errors="backslashreplace")  # a pipe on Windows is not UTF-8
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(143))  # instead of dying and leaving a kernel behind
    # On Windows, pyzmq announces that it waits for messages in a thread of its own. That works, and needs no action.
    warnings.filterwarnings("ignore", "Proactor event loop does not implement add_reader", RuntimeWarning)
    # jsonschema imports this optional parser of IRIs, which takes a second. Notebooks are validated without it.
    sys.modules.setdefault("rfc3987_syntax", None)  # type: ignore[arg-type]
    drop_other_version()
    try:
        return COMMANDS[arguments[0]](installation, arguments[1:])
    except KeyboardInterrupt:
        return 130
    except OSError as error:
        sys.exit(f"{installation.program} {arguments[0]}: {error}")


def main() -> int:
    by_pip = Installation("grapevine", launcher.java_command, Path.cwd(), Path("build/notebooks"), launcher.fetch_jdk)
    return dispatch(by_pip, sys.argv[1:])
