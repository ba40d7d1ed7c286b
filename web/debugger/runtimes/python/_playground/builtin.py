"""Makes a Python function behave like a built-in one, which stays unbound as a class attribute.

`logging.Formatter.converter = time.localtime` and `selectors.SelectSelector._select = select.select` rely on that.
"""

from collections.abc import Callable
from types import MethodType
from typing import Concatenate


def builtin[**P, R](function: Callable[Concatenate[object, P], R]) -> Callable[P, R]:
    """For hot functions, which take an unused first argument: a call of a `staticmethod` goes through C and is slow."""
    return MethodType(function, function.__name__)
