"""Collects the warnings of Python's compiler, which a replica would only print."""

import json
import warnings
from contextlib import suppress

MAX_WARNINGS = 5


def warnings_in(sources: str) -> str:
    """Takes each file's text by its name, and returns a list of `CompilerWarning`. Both are JSON."""
    with warnings.catch_warnings(record=True) as caught:
        warnings.simplefilter("always")
        for name, text in json.loads(sources).items():
            # The run reports such an error, if the program uses this file.
            with suppress(SyntaxError, ValueError, RecursionError, MemoryError):
                compile(text.encode(errors="replace"), name, "exec")

    found = [
        {"text": f"SyntaxWarning: {one.message}", "place": {"file": one.filename, "line": one.lineno}}
        for one in caught
        if one.category is SyntaxWarning
    ]
    return json.dumps(found[:MAX_WARNINGS])
