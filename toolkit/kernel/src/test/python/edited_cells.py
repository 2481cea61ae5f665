"""Edited cells together with runs, saved sweeps, jobs and marks."""

import csv
import shutil
import sys
import unittest
from unittest import mock

import nbformat

from effort import load_tests, long  # noqa: F401
from lab_commands import BUILD, ROOT, LabCase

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
ON_ANY_JDK = """var pulled = Experiment.ring(4).data(new Digits(120, 40, 0)).model("softmax").algorithm(new Pulled(0.1))
        .schedule(new Switched(Kind.SAME, List.of()));
var sweep = Sweep.of(pulled).algorithm("own", e -> e).seeds(0, 1);
System.out.println("saved, computed " + sweep.saveTo("sweep.json").run(3).computed());
if (Files.exists(Path.of("runs.csv"))) System.out.println("published, computed " + sweep.reuse("runs.csv").run(3).computed());
else sweep.saveTo("sweep.json").run(3).publish("runs.csv");
pulled.checkpointEvery(5, "long.run").run(Files.exists(Path.of("long.run")) ? 25 : 20).close();
samples.forEach((name, code) -> System.out.println("hash " + grapevine.lab.code.CodeHash.ofValues(List.of(code), true).hash()));"""


def settings(scale, shift):
    return f"double scale = {scale}; double shift() {{ return {shift}; }}"


class EditedCells(LabCase):
    def assert_printed(self, *steps):
        """Each step is a cell, and the lines on results and stale values that it prints; None if it fails."""
        cells = [nbformat.v4.new_code_cell(code, metadata={"tags": ["raises-exception"] * (lines is None)}) for code, lines in steps]
        nbformat.write(nbformat.v4.new_notebook(cells=cells), self.folder / "edited.ipynb")
        self.lab("run", "edited.ipynb", "--output", "out")
        ran = nbformat.read(next((self.folder / "out").rglob("edited.ipynb")), 4)
        for (code, lines), cell in zip(steps, ran.cells):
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

    @long
    def test_sweeps_and_checkpoints_of_one_jdk_are_reused_on_another(self):
        with mock.patch.object(sys, "path", [str(ROOT / "toolkit/checks"), *sys.path]):
            from tools import installed_jdk
        homes = [installed_jdk(17), installed_jdk(25)]
        if not all(homes):
            self.skipTest("it needs a JDK 17 and a JDK 25; name their folders in JAVA_HOME_17 and JAVA_HOME_25")
        self.environment.setdefault("DJL_CACHE_DIR", str(BUILD / "djl"))
        lines = (ROOT / "toolkit/kernel/src/lab/java.args").read_text("utf-8").splitlines()
        options = [*(line.split()[1] for line in lines if line.startswith("17 ")), f"@{BUILD / 'settings/java.args'}"]
        script = (ROOT / "toolkit/core/src/test/resources/stored/scripts/any-jdk.jsh").read_text("utf-8") + ON_ANY_JDK
        for order in homes, homes[::-1]:
            shutil.rmtree(self.folder)
            self.folder.mkdir()
            written, read = (self.call(home / "bin/java", *options, "grapevine.kernel.Exec", "-", typed=script) for home in order)
            self.assertIn("saved, computed 2", written)
            for line in "saved, computed 0", "published, computed 0", "goes on from round 20":
                self.assertIn(line, read)
            hashes = [[line for line in said.splitlines() if line.startswith("hash ")] for said in (written, read)]
            self.assertEqual(hashes[0], hashes[1])
            self.assertEqual(7, len(set(hashes[0])))

    def test_a_submission_that_uses_one_name_in_two_answers_gets_all_points(self):
        shutil.copytree(ROOT / "toolkit/kernel/src/test/notebooks/reused-name", self.folder, dirs_exist_ok=True)
        self.lab("grade", "submitted", "gaps.ipynb")
        (row,) = csv.DictReader((self.folder / "submitted/graded/points.csv").read_text("utf-8-sig").splitlines())
        self.assertEqual(4, float(row["points"]))


if __name__ == "__main__":
    unittest.main()
