"""The command .ci/release."""
