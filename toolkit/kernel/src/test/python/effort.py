"""How much the tests do by default and with LAB_LONG=yes, and how long they wait."""

import os
import re
import unittest

LONG = os.environ.get("LAB_LONG") == "yes"
PATIENCE = 300  # seconds, on a slow and busy machine
QUICK_START = ["-XX:TieredStopAtLevel=1"]  # most kernels of tests end before Java's second compiler pays off


def long(test):
    """Marks a test method or class that load_tests leaves out of the default run. It can still be run by its name."""
    test.is_long = True
    return test


def load_tests(loader, tests, pattern):
    """For unittest, which calls it in each module that imports it."""
    chosen = unittest.TestSuite()
    for test in tests:
        if isinstance(test, unittest.TestSuite):
            chosen.addTests(load_tests(loader, test, pattern))
        elif LONG or not any(hasattr(part, "is_long") for part in (test, getattr(test, test._testMethodName))):
            chosen.addTest(test)
    return chosen


def fewer_rounds(code, more_than=0):
    """Java code whose runs of more than so many rounds take only two. The long run keeps them."""
    return code if LONG else re.sub(r"\.run\((\d+)\)", lambda call: ".run(2)" if int(call[1]) > more_than else call[0], code)


def quick_java():
    """The environment variable that makes Java start cheaply. The long run keeps the shipped options."""
    return {} if LONG else {"JDK_JAVA_OPTIONS": " ".join([*QUICK_START, os.environ.get("JDK_JAVA_OPTIONS", "")])}
