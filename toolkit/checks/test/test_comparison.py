import unittest
from unittest import mock

from comparison import CORRECTIONS, REWORDED, UNEXPLAINED, Case, report, verdict

from . import with_output

RESULT = {"models": 1, "messages": 2, "bytes": 3, "time": 4.0}


def case(traits=("shipped",), warnings=(), said=(), resumed=RESULT, corrected="the loop was shorter", **changes):
    now = {"seed": 7, "traits": traits, "result": RESULT | changes, "resumed": resumed, "warnings": said, "corrected": corrected}
    return Case({"result": RESULT, "warnings": warnings}, now)


def longer_loop(case):
    return case.has("typed LONG_LOOP", "data") and case.changes_only("models")


class ComparisonTest(unittest.TestCase):
    def test_any_other_number_of_a_shipped_algorithm_fails(self):
        self.assertEqual("equal", verdict(case()))
        for part in RESULT:
            self.assertEqual(UNEXPLAINED, verdict(case(["shipped", "graph", "timed", "data"], **{part: 9})))

    @mock.patch.dict(CORRECTIONS, {"a longer loop has new mini-batches": longer_loop}, clear=True)
    def test_a_correction_explains_only_what_it_changes(self):
        traits = ["typed LONG_LOOP", "data"]
        self.assertEqual("a longer loop has new mini-batches", verdict(case(traits, models=9)))
        self.assertEqual(UNEXPLAINED, verdict(case(traits, models=9, bytes=9)))
        self.assertEqual(UNEXPLAINED, verdict(case(traits, models=9, resumed=RESULT | {"bytes": 9})))
        self.assertEqual(UNEXPLAINED, verdict(case(resumed=RESULT | {"models": 9})))

    @mock.patch.dict(CORRECTIONS, {"a longer loop has new mini-batches": longer_loop}, clear=True)
    def test_other_numbers_need_a_rule_that_keeps_stores_from_reusing_them(self):
        self.assertEqual(UNEXPLAINED, verdict(case(["typed LONG_LOOP", "data"], corrected="", models=9)))

    @mock.patch.dict(REWORDED, {r"has had no effect, since (\w+) has sent": r"has no effect, since \1 sends"}, clear=True)
    def test_a_warning_may_be_reworded_but_not_lost(self):
        before = ["drop(0.1) has no effect, since A sends no messages."]
        self.assertEqual("equal", verdict(case(warnings=before, said=["drop(0.1) has had no effect, since A has sent no messages."])))
        self.assertEqual(UNEXPLAINED, verdict(case(warnings=before)))

    def test_the_report_counts_and_shows_what_is_not_explained(self):
        passed, output = with_output(report, [case(), case(), case(time=5)])
        self.assertFalse(passed)
        self.assertIn("2 equal", output)
        self.assertIn("seed 7", output)
