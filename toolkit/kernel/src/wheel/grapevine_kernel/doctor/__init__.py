"""The command doctor: tries an installation without downloading anything, and prints what a bug report needs."""
