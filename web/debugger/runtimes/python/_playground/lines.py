"""Answers a probe, as runtimes/probe.ts describes it: which statements ran in one step, and with which values."""

import ast
import json
import sys
from functools import lru_cache
from types import CodeType, FrameType
from typing import Any

from . import modules
from .modules import PROGRAM
from .observer import TOOL, Tracing
from .places import function_name, place, place_of, program_frames
from .roots import NO_DATA, Roots
from .uncounted import uncounted
from .variables import Watcher, text_of
from .writes import source_of

MAX_LINES = 2_000
# Of one step. A comprehension has an event for each item, but is one statement.
MAX_EVENTS = 100_000

_EVENTS = sys.monitoring.events


@lru_cache(maxsize=64)
def _statements_in(source: bytes) -> dict[int, tuple[int, int]]:
    """For each line, the first and last line of its statement. Of a statement with a body only the head counts."""
    spans: dict[int, tuple[int, int]] = {}
    for node in ast.walk(ast.parse(source)):
        if isinstance(node, (ast.stmt, ast.ExceptHandler)):
            last = node.end_lineno or node.lineno
            if hasattr(node, "body") or isinstance(node, ast.Match):
                bodies = (ast.stmt, ast.ExceptHandler, ast.match_case)
                head = [child for child in ast.iter_child_nodes(node) if not isinstance(child, bodies)]
                ends = (getattr(part, "end_lineno", 0) for child in head for part in ast.walk(child))
                last = max((node.lineno, *ends))
            spans |= dict.fromkeys(range(node.lineno, last + 1), (node.lineno, last))
    return spans


def _statement_at(path: str, line: int) -> tuple[int, int]:
    return _statements_in(source_of(path)).get(line, (line, line))


def _is_expression(code: CodeType) -> bool:
    return code.co_name in ("<lambda>", "<genexpr>")


class Probe:
    """The probe of the step that is running."""

    active: "Probe | None" = None
    events = _EVENTS.LINE

    def __init__(self) -> None:
        self._codes: list[CodeType] = []
        self._result: dict[str, Any] = {"before": [], "lines": [], "isCut": False}

    def codes(self) -> list[CodeType]:
        raise NotImplementedError

    def on_line(self, frame: FrameType) -> None:
        raise NotImplementedError

    def on_return(self, caller: FrameType | None) -> None:
        """The thread goes on in the middle of a statement: after a call, or after a wait."""

    def pause(self) -> None:
        """The thread waits."""

    def begin(self) -> None:
        Probe.active = self
        self.listen()

    def listen(self) -> None:
        self._codes = self.codes()
        for code in self._codes:
            sys.monitoring.set_local_events(TOOL, code, self.events)

    def stop(self) -> None:
        Probe.active = None
        for code in self._codes:
            sys.monitoring.set_local_events(TOOL, code, 0)

    @uncounted
    def end(self) -> str:
        self.pause()
        self.stop()
        return json.dumps(self._result)


class OneLine(Probe):
    """Whether one statement runs. The head of a function stands for its calls."""

    def __init__(self, file: str, line: int) -> None:
        super().__init__()
        self._path = PROGRAM + file
        self._first, self._last = _statement_at(self._path, line)

    def codes(self) -> list[CodeType]:
        return _codes_with(self._path, self._first, self._last, Tracing.version)

    def on_line(self, frame: FrameType) -> None:
        first, last = _statement_at(self._path, frame.f_lineno)
        if first == self._first or _head_of(frame.f_code) == self._first:
            where = place(self._path, first) | {"function": function_name(frame.f_code)}
            self._result["lines"] = [{"place": where, "last": last, "call": 0, "locals": [], "changes": [], "sent": 0}]
            self.stop()


def _head_of(code: CodeType) -> int:
    """The line of a function's `def`, which comes after its decorators."""
    if code.co_name == "<module>":
        return 0
    spans = _statements_in(source_of(code.co_filename))
    return next((line for line in range(code.co_firstlineno, code.co_firstlineno + 20) if line in spans), 0)


@lru_cache(maxsize=1)
def _codes_with(path: str, first: int, last: int, _version: int) -> list[CodeType]:
    return [
        code
        for code in Tracing.codes.values()
        if code.co_filename == path and not _is_expression(code)
        if _head_of(code) == first or any(first <= (line or 0) <= last for _, _, line in code.co_lines())
    ]


class AllLines(Probe):
    events = _EVENTS.LINE | _EVENTS.PY_RETURN | _EVENTS.PY_YIELD

    def __init__(self, roots: Roots, output: list[tuple[object, ...]]) -> None:
        super().__init__()
        self._watcher = Watcher([], records=True, roots=roots)
        self._output = output
        self._seen = 0
        self._calls: dict[FrameType, int] = {}
        self._locals: dict[FrameType, object] = {}
        self._sent = 0
        # The statement that is running, and whether it was resumed rather than begun.
        self._open: tuple[FrameType, dict[str, Any], bool] | None = None
        self._result["before"] = self._changes()

    def codes(self) -> list[CodeType]:
        return [code for code in Tracing.codes.values() if not _is_expression(code)]

    def on_line(self, frame: FrameType, is_resumed: bool = False) -> None:
        self._seen += 1
        first, last = _statement_at(frame.f_code.co_filename, frame.f_lineno)
        is_new = not (self._open and self._open[0] is frame and self._open[1]["place"]["line"] == first)
        if is_new or self._seen > MAX_EVENTS:
            self.pause()
        if self._seen > MAX_EVENTS or len(self._result["lines"]) == MAX_LINES:
            self._result["isCut"] = True
            self.stop()
        elif is_new:
            where = (place_of(frame) or {}) | {"line": first}
            call = self._calls.setdefault(frame, len(self._calls))
            self._open = frame, {"place": where, "last": last, "call": call}, is_resumed

    def on_return(self, caller: FrameType | None) -> None:
        frame = next((own for own in program_frames(caller) if not _is_expression(own.f_code)), None)
        self.pause()
        if frame is not None:
            self.on_line(frame, is_resumed=True)

    def pause(self) -> None:
        if self._open is None:
            return
        (frame, line, is_resumed), self._open = self._open, None
        sent = [output[0] for output in self._output].count("send")
        own, changes = self._locals_of(frame), self._changes()
        if not is_resumed or changes or sent > self._sent or own != self._locals.get(frame):
            self._result["lines"].append(line | {"locals": own, "changes": changes, "sent": sent})
        self._locals[frame], self._sent = own, sent

    def _locals_of(self, frame: FrameType) -> list[tuple[str, str]]:
        if frame.f_locals is frame.f_globals and self._watcher.roots.has_looked:
            return []
        try:
            return [
                (name, text_of(value))
                for name, value in frame.f_locals.items()
                if value is None or not (value is self._watcher.roots.replica or issubclass(type(value), NO_DATA))
                if not name.startswith("__")
            ]
        except Exception:
            return []

    def _changes(self) -> list[Any]:
        try:
            return self._watcher.changes() if self._watcher.roots.has_looked else []
        except Exception:
            # A value that cannot be described must not raise in the program.
            return []


@uncounted
def begin(question: str, roots: Roots, output: list[tuple[object, ...]]) -> Probe:
    asked = json.loads(question)
    probe = AllLines(roots, output) if asked == "lines" else OneLine(asked["file"], asked["line"])
    probe.begin()
    return probe


@uncounted
def waits() -> None:
    if Probe.active:
        Probe.active.pause()


@uncounted
def resumes() -> None:
    if Probe.active:
        Probe.active.on_return(sys._getframe())


@uncounted
def _on_line(*_: object) -> None:
    if Probe.active:
        Probe.active.on_line(sys._getframe(2))


@uncounted
def _on_return(*_: object) -> None:
    if Probe.active:
        Probe.active.on_return(sys._getframe(2).f_back)


@uncounted
def _on_import(_: CodeType) -> None:
    if Probe.active:
        Probe.active.listen()


sys.monitoring.register_callback(TOOL, _EVENTS.LINE, _on_line)
sys.monitoring.register_callback(TOOL, _EVENTS.PY_RETURN, _on_return)
sys.monitoring.register_callback(TOOL, _EVENTS.PY_YIELD, _on_return)
modules.before_running.append(_on_import)
