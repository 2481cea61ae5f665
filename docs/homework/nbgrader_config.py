"""Settings of nbgrader for homework in Java; run nbgrader in this folder."""
import os
import sys

from jupyter_client.kernelspec import find_kernel_specs, get_kernel_spec

os.environ["GRAPEVINE_RESERVED"] = "java.lang grapevine grapevine.teaching"  # students cannot replace what tests use

c = get_config()  # noqa: F821
c.CourseDirectory.course_id = "decentralized"
c.ClearSolutions.code_stub = {"java": 'throw new UnsupportedOperationException("your code here");'}
c.ExecutePreprocessor.timeout = 60  # seconds for a cell; an endless loop costs its own points only

# The steps of ./lab grade. They are in the wheel; after ./lab install, the kernel says where they are.
if "grapevine" in find_kernel_specs():
    sys.path += get_kernel_spec("grapevine").metadata.get("python_path", [])
grapevine, nbgrader = "grapevine_kernel.grading.preprocessors.", "nbgrader.preprocessors."
c.GenerateAssignment.preprocessors.prepend([grapevine + "CheckSolution"])  # warns before the release, too
c.Autograde.sanitize_preprocessors = [
    grapevine + "MergeSubmission",
    nbgrader + "OverwriteKernelspec",
    nbgrader + "OverwriteCells",
    nbgrader + "CheckCellMetadata",
]
c.Autograde.autograde_preprocessors = [
    grapevine + "ExecuteSubmission",
    nbgrader + "IgnorePattern",
    nbgrader + "LimitOutput",
    nbgrader + "SaveAutoGrades",
    nbgrader + "AssignLatePenalties",
    nbgrader + "CheckCellMetadata",
]
c.GenerateFeedback.preprocessors = [
    grapevine + "HideTests",
    nbgrader + "ClearMarkScheme",
    nbgrader + "GetGrades",
    "nbconvert.preprocessors.CSSHTMLHeaderPreprocessor",
]
