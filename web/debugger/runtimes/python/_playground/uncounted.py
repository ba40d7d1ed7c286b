"""Keeps the runtime's own work out of the count at which a process is stuck. runtime.ts does the counting."""

from _ctypes import _SimpleCData  # pyright: ignore[reportPrivateUsage]
from collections.abc import Callable
from typing import Any


class _Int(_SimpleCData):  # pyright: ignore[reportMissingTypeArgument]
    _type_ = "i"


# Two of the interpreter's C variables: it counts down as it works, and at 0 looks at the interrupt buffer, unless
# that is switched off.
_countdown: Any = _Int()
_looks: Any = _Int()


def use_addresses(countdown: int, looks: int) -> None:
    global _countdown, _looks
    _countdown, _looks = _Int.from_address(countdown), _Int.from_address(looks)


def uncounted[**P, R](function: Callable[P, R]) -> Callable[P, R]:
    def call(*args: P.args, **named: P.kwargs) -> R:
        _looks.value = 0
        try:
            return function(*args, **named)
        finally:
            # Gives back what entering `call` has cost.
            _countdown.value += 1
            _looks.value = 1

    return call
