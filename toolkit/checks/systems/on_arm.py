"""The checks of .ci/arm. To add one, write a method test_NAME; it starts in an empty folder."""

import re
import sys
import unittest

from harness import ROOT, check_direct_networks, emptied, main, on_linux
from qemu import BUILD, on_arm

FIRST_LINE = "var experiment = " + re.findall(r"```java\n(.*)\.run\(", (ROOT / "README.md").read_text("utf-8"))[0] + ";\n"


class Arm(unittest.TestCase):
    def setUp(self) -> None:
        self.folder = emptied(BUILD / "work" / self._testMethodName)

    def test_mxnet_is_refused_with_the_engines_that_run(self) -> None:
        code = 'System.out.println(System.getProperty("os.arch") + Engines.available()); Experiment.ring(4).engine("MXNet");'
        said = on_arm(self.folder, code, status=1)
        self.assertIn("aarch64[Java, PyTorch]", said)
        self.assertIn("engine(name) needs one of Java, PyTorch, got MXNet, whose native library is missing here", said)

    def test_first_line_of_the_readme_gives_the_accuracy_of_x86(self) -> None:
        said = on_arm(self.folder, FIRST_LINE + 'System.out.printf("%nreached %.4f%n", experiment.run(50).accuracy());')
        self.assertIn("reached 0.5806\n", said)

    def test_direct_networks_give_the_weights_of_the_general_path(self) -> None:
        check_direct_networks(self, lambda code: on_arm(self.folder, code))

    def test_files_of_x86_are_resumed_and_repeated(self) -> None:
        loss = 'System.out.println("\\nloss after " + run.run(1).rounds() + ": " + run.value("loss"));'
        save = 'var run = experiment.run(5); run.save("a.run"); run.chart().save("a.png");'
        here = on_linux(self.folder, FIRST_LINE + save + loss)
        there = on_arm(self.folder, 'var run = Run.resume(Path.of("a.run"));' + loss + 'Run.from(Path.of("a.png"));')
        expected, got = (float(re.findall(r"loss after 6: (.*)", said)[0]) for said in (here, there))
        self.assertAlmostEqual(1, got / expected, delta=1e-5)
        self.assertRegex(there, r"All 7 final numbers (equal|agree with) the picture's")


if __name__ == "__main__":
    sys.exit(main(unittest.defaultTestLoader.loadTestsFromTestCase(Arm), sys.argv[1:]))
