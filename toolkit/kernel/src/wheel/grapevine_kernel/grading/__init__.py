"""Grades Java notebooks. Needs nbgrader.

    from grapevine_kernel.grading.grader import grade_folder
    grades = grade_folder(Path("submitted"), Path("source/gossip/gossip.ipynb"))

notebooks reads the files, merge puts a student's work into the assignment, helpers keeps the teacher's methods in
force, preprocessors runs it in a workspace, marks decides the points, outputs shortens what was printed, and report
writes the table. solution judges the teacher's own notebook. grader does this for a folder;
nbgrader uses the same preprocessors through the course's nbgrader_config.py.
"""
