"""Places in the program's own code, as `Place` in engine/playback/events.ts."""

from collections.abc import Iterable, Iterator
from itertools import islice
from types import CodeType, FrameType

from .modules import PROGRAM

MAX_CALLERS = 5

type Place = dict[str, object]
# The lines that are running, innermost first.
type Stack = list[tuple[CodeType, int]]


def program_frames(frame: FrameType | None) -> Iterator[FrameType]:
    """The frames of the program's own code, innermost first."""
    while frame is not None:
        if frame.f_code.co_filename.startswith(PROGRAM):
            yield frame
        frame = frame.f_back


def stack_of(frame: FrameType | None) -> Stack:
    return [(own.f_code, own.f_lineno) for own in islice(program_frames(frame), MAX_CALLERS + 1)]


def function_name(code: CodeType) -> str:
    """A lambda or a generator expression counts as the function that contains it."""
    return next((name for name in reversed(code.co_qualname.split(".")) if name[0] != "<"), "<module>")


def place(path: str, line: int | None) -> Place:
    return {"file": path.removeprefix(PROGRAM), "line": line or 1}


def place_with_callers(stack: Iterable[tuple[CodeType, int]]) -> Place | None:
    places = [
        place(code.co_filename, line) | {"function": function_name(code)}
        for code, line in islice(stack, MAX_CALLERS + 1)
    ]
    return places[0] | {"callers": places[1:]} if places else None


def place_of(frame: FrameType | None) -> Place | None:
    return place_with_callers(stack_of(frame))


def line_of(frame: FrameType | None) -> Place | None:
    own = next(program_frames(frame), None)
    return own and place(own.f_code.co_filename, own.f_lineno)
