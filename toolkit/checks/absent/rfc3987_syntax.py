"""Hides the real module from the Python tests. jsonschema can do without it, and its import costs each process seconds."""

raise ImportError("./lab test leaves it out, except in the long run")
