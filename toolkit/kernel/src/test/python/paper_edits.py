"""Each setting that a figure's cell names in the papers' first notebooks decides which runs the cell asks for."""

import re
import shutil
import unittest

import nbformat
from nbformat.v4 import new_code_cell, new_notebook

from effort import load_tests  # noqa: F401
from lab_commands import ROOT, LabCase

PAPERS = ROOT / "notebooks/papers"
OTHER_RUNS = "other runs are asked for"

# Stands for the notebook's Reproduction, and stops an edited cell at its first request that the saved one did not make.
RECORDER = """class Recorder {
    final Reproduction real;
    final Map<String, Object> asked = new HashMap<>();
    boolean edited;
    Recorder(Reproduction real) { this.real = real; }
    Object call(Object owner, String name, Object... arguments) throws ReflectiveOperationException {
        var method = Stream.of(owner.getClass().getDeclaredMethods()).filter(m -> m.getName().equals(name)).findFirst().orElseThrow();
        method.setAccessible(true);
        return method.invoke(owner, arguments);
    }
    Object once(String request, Supplier<Object> answer) {
        if (edited && !asked.containsKey(request)) throw new IllegalStateException("OTHER_RUNS");
        return asked.computeIfAbsent(request, key -> answer.get());
    }
    Results run(String name, Sweep sweep, int rounds) {
        try {
            Object parts = grapevine.base.Facades.inside(sweep);
            double[] rates = (double[]) call(parts, "rates");
            var request = new StringBuilder(rounds + Arrays.toString(rates) + Arrays.toString((long[]) call(parts, "seeds")));
            for (int cell = 0; cell < (double) call(call(parts, "design"), "size"); cell++)
                for (Object e : (List<?>) call(parts, "variants", cell))
                    request.append(rates.length == 0 ? e : call(e, "learningRate", 1.0));
            return (Results) once(request.toString(), () -> real.run(name, sweep, rounds));
        } catch (ReflectiveOperationException e) {
            throw new AssertionError(e);
        }
    }
    double[][] numbers(String name, List<?> settings, Supplier<double[][]> compute) {
        return (double[][]) once(Arrays.deepToString(settings.toArray()), () -> real.numbers(name, settings, compute));
    }
    Chart figure(String number, Chart chart) { return chart; }
    Pictures figure(String number, String caption, Pictures pictures) { return pictures; }
    Table table(String number, String caption, Table table) { return table; }
    Scorecard card() { return real.card(); }
}""".replace("OTHER_RUNS", OTHER_RUNS)

ASKS = re.compile(r"paper\.(run|numbers)\(|train\(")
NO_SETTING = re.compile(
    r'"[^"\n]*"|//.*|/\*\*.*\*/|Math\.max\(\d|\bnew (int|double)\[\] \{0\}'  # texts, comments and guards
    r"|Scale\.(QUICK|PAPER) \? [^:]*:|scale != Scale\.QUICK"  # the other scales
    r"|(?s:\n(display\(|paper\.figure\(|Plot |Chart |var corners).*)"  # the drawing
)
NUMBER = re.compile(r"(?<![\w.])\d[\d_]*(\.\d+)?(e-\d+)?(?![\w.])")
MODEL = re.compile(r'"(softmax|mlp\([\d, ]+\)|convNet|leNet|patchResNet|groupNormCnn|vae\([\d, ]+\))"')
GRAPH = re.compile(r"Experiment\.(ring|complete)\(\w+\)")


def without_other_scales(code):
    """Blanks the first and the third argument of each scale.pick."""
    letters = list(code)
    for call in re.finditer(r"scale\.pick\(", code):
        depth, argument = 0, 0
        for at in range(call.end(), len(code)):
            depth += {"(": 1, ")": -1}.get(code[at], 0)
            if depth < 0:
                break
            argument += depth == 0 and code[at] == ","
            if argument != 1:
                letters[at] = " "
    return "".join(letters)


def edits(code):
    """The code with each of its numbers and models changed in turn, and with a setting added to each experiment."""
    saved = without_other_scales(code)
    for found in NUMBER.finditer(NO_SETTING.sub(lambda part: " " * len(part[0]), saved)):
        text = found[0].replace("_", "")
        yield found, str(2 * int(text) + 7) if text.isdigit() else repr(0.7 * float(text))
    for found in MODEL.finditer(saved):
        if ".algorithm(" not in code[: found.start()].rsplit("\n", 1)[-1]:
            yield found, '"mlp(7)"'
    for found in GRAPH.finditer(saved):
        yield found, found[0] + ".channel(c -> c.drop(0.1))"


def sections(notebook):
    """The code cells under each heading, up to the scorecard."""
    found = [[]]
    for cell in notebook.cells:
        if cell.cell_type == "code":
            found[-1].append(re.sub(r"paper = (new Reproduction\(.*\));", r"paper = new Recorder(\1);", cell.source))
        elif re.search(r"(?m)^## Scorecard", cell.source):
            break
        elif re.search(r"(?m)^## ", cell.source):
            found.append([])
    return found


def trials(name):
    """The cells of the notebook, and after each section its edited copies, whose metadata say what was edited."""
    cells = [new_code_cell(RECORDER)]
    for section in sections(nbformat.read(PAPERS / f"{name}.ipynb", 4)):
        cells += map(new_code_cell, section)
        asking = section[: max((k + 1 for k, code in enumerate(section) if ASKS.search(code)), default=0)]
        if not asking:
            continue
        cells.append(new_code_cell("paper.edited = true;"))
        for k, code in enumerate(asking):
            if code.startswith(("record ", "float[] ", "Table ")):
                continue
            for found, other in edits(code):
                edited = [*asking[:k], code[: found.start()] + other + code[found.end() :], *asking[k + 1 :]]
                line = code[: found.end()].rsplit("\n", 1)[-1].strip()
                cells.append(new_code_cell(";\n".join(edited), metadata={"tags": ["raises-exception"], "edit": f"{line} -> {other}"}))
        cells += map(new_code_cell, ["paper.edited = false;", *asking])
    return cells


class PaperEdits(LabCase):
    def assert_no_edit_is_ignored(self, name):
        shutil.copytree(PAPERS, self.folder, dirs_exist_ok=True)
        nbformat.write(new_notebook(cells=trials(name)), self.folder / "edited.ipynb")
        self.environment |= {"GRAPEVINE_SCALE": "notebook", "GRAPEVINE_CHARTS": "none", "LAB_STRICT": "no"}
        self.lab("run", "edited.ipynb", "--output", "out")
        ran = nbformat.read(next((self.folder / "out").rglob("edited.ipynb")), 4)
        errors = {
            f"{k}: {cell.metadata['edit']}": "".join(output.get("evalue", "") for output in cell.outputs)
            for k, cell in enumerate(ran.cells)
            if "edit" in cell.metadata
        }
        self.assertEqual({}, {edit: error for edit, error in errors.items() if OTHER_RUNS not in error and " needs " not in error})
        self.assertGreater(sum(OTHER_RUNS in error for error in errors.values()), 0.8 * len(errors))
        self.assertGreater(len(errors), 50)

    def test_kl_consensus(self):
        self.assert_no_edit_is_ignored("kl-barycentric-consensus")

    def test_langevin_sampling(self):
        self.assert_no_edit_is_ignored("async-gossip-langevin")

    def test_nonlinear_gossip(self):
        self.assert_no_edit_is_ignored("nonlinear-gossip")


if __name__ == "__main__":
    unittest.main(verbosity=2)
