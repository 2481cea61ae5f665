import subprocess
import sys
from unittest import mock

import tools

from . import ProjectTest, with_output


class MavenTest(ProjectTest):
    def maven(self, status):
        script = f"import sys; print('fetching a.jar', file=sys.stderr); sys.exit({status})"
        with mock.patch.object(tools, "MAVEN", [sys.executable, "-c", script]):
            tools.maven(self.root)

    def test_its_downloads_are_not_printed(self):
        script = "import sys, tools; tools.MAVEN = ['sh', '-c', 'echo fetching a.jar >&2']; tools.maven(tools.HERE)"
        done = subprocess.run([sys.executable, "-c", script], cwd=tools.HERE, capture_output=True, text=True, check=True)
        self.assertEqual("", done.stdout + done.stderr)

    def test_its_output_is_printed_if_it_fails(self):
        _, output = with_output(lambda: self.assertRaises(subprocess.CalledProcessError, self.maven, 1))
        self.assertIn("fetching a.jar", output)
