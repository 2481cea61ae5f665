"""Grades Java notebooks. Needs nbgrader.

    from grapevine_kernel.grading.grader import grade_folder
    grades = grade_folder(Path("submitted"), Path("source/gossip/gossip.ipynb"))

One notebook: notebooks reads the files, merge puts a student's work into the assignment, helpers keeps the teacher's
methods in force, preprocessors runs it in a workspace, marks decides the points, and outputs and pictures limit what it
shows. solution judges the teacher's own notebook. nbgrader uses the same preprocessors through nbgrader_config.py.

A class: grader leads through the steps. students collects the files, with archives and layouts; versions chooses among
them; runs executes them, each with its own files of a download or a plain_folder, and saves the results in the
graded_folder; points_table exchanges marks with the teacher, also through nbgrader's gradebook; roster finds the students
in the worksheets, and upload writes these and the feedback; ranking orders the entries of a contest.
"""
