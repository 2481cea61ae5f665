"""Edited cells together with runs, saved sweeps, jobs and marks."""

import csv
import shutil
import unittest

import nbformat

from effort import load_tests, long  # noqa: F401
from lab_commands import ROOT, LabCase

# After n rounds, every client's model is n * scale * shift().
ALGORITHM = """record Drift() implements Algorithm<Drift.State> {
    record State(NDArray models) implements Algorithm.State {}
    public State init(NDArray X) { return new State(X.zerosLike()); }
    public State step(State state, Round round) { return new State(round.mix(state.models()).add(scale * shift())); }
}"""
SWEEP = """var experiment = Experiment.complete(2).consensusOnly().algorithm(new Drift());
var sweep = Sweep.of(experiment).algorithm("drift", e -> e).seeds(0);"""
SAVED = """var results = sweep.saveTo(Path.of("sweep.json")).run(2);
System.out.println("computed " + results.computed() + ", value " + results.mean("drift", "value"));"""


def settings(scale, shift):
    return f"double scale = {scale}; double shift() {{ return {shift}; }}"


class EditedCells(LabCase):
    def assert_printed(self, *steps):
        """Each step is a cell, and the lines on results and stale values that it prints; None if it fails."""
        cells = [nbformat.v4.new_code_cell(code, metadata={"tags": ["raises-exception"] * (lines is None)}) for code, lines in steps]
        nbformat.write(nbformat.v4.new_notebook(cells=cells), self.folder / "edited.ipynb")
        self.lab("run", "edited.ipynb", "--output", "out")
        ran = nbformat.read(next((self.folder / "out").rglob("edited.ipynb")), 4)
        for (code, lines), cell in zip(steps, ran.cells, strict=True):
            text = "".join(output.text for output in cell.outputs if output.get("name") == "stdout")
            self.assertEqual(lines or [], [line.partition(";")[0] for line in text.splitlines() if "value " in line or "`" in line], code)
        return ran

    def test_saved_sweeps_and_runs_follow_the_edits_of_what_an_algorithm_uses(self):
        ran = self.assert_printed(
            (settings(1, 1) + ALGORITHM + SWEEP + SAVED, ["computed 1, value 2.0"]),
            (ALGORITHM.replace("{", "{ // why\n") + "results.done();" + SAVED, ["computed 0, value 2.0"]),
            (settings(1, 3) + SAVED, ["computed 1, value 6.0"]),
            (settings(5, 3) + SAVED, ["computed 1, value 30.0"]),
            ('experiment.run(1).save(Path.of("a.run")); double scale = "five";', None),
            ('var back = Run.resume("a.run"); System.out.println("value " + back.run(2).models()[0][0]);', ["value 45.0"]),
            (ALGORITHM.replace(".add(", ".sub("), []),
            ("back.rounds()", ["`back` was computed with the earlier `Drift`"]),
            ("results.done(); results.done();", ["`results` was computed with the earlier `Drift`"]),
            (SAVED, ["`sweep` was computed with the earlier `Drift`", "computed 0, value 30.0"]),
            (SWEEP + SAVED, ["computed 1, value -30.0"]),
            ("for (int i = 0; i < 4; i++) { if (i == 2) clearOutput(); back.run(1); }", []),
        )
        lines = [output.data["text/plain"] for output in ran.cells[-1].outputs]
        self.assertEqual(["round 7/7"], [line[:9] for line in lines if line.startswith("round")])

    @long
    def test_a_job_and_a_new_kernel_agree_with_the_edited_script(self):
        edited = settings(1, 1) + ALGORITHM + SWEEP + settings(5, 3)
        job = 'var sent = sweep.on(Cluster.file(Path.of("sweep.jobs"))).run(2);'
        self.lab("exec", "-", typed=edited + job + SAVED)
        self.lab("job", "sweep.jobs", "0")
        said = self.lab("exec", "-", typed=edited + job + '"job " + sent.mean("drift", "value")')
        self.assertIn("job 30.0", said)
        self.assertIn("computed 0, value 30.0", self.lab("exec", "-", typed=settings(5, 3) + ALGORITHM + SWEEP + SAVED))

    def test_a_submission_that_uses_one_name_in_two_answers_gets_all_points(self):
        shutil.copytree(ROOT / "toolkit/kernel/src/test/notebooks/reused-name", self.folder, dirs_exist_ok=True)
        self.lab("grade", "submitted", "gaps.ipynb")
        (row,) = csv.DictReader((self.folder / "submitted/graded/points.csv").read_text("utf-8-sig").splitlines())
        self.assertEqual(4, float(row["points"]))


if __name__ == "__main__":
    unittest.main()
