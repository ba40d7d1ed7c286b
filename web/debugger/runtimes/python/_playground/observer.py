"""Reports a process's variables and, if it is traced, the instruction that changed each.

Observing must not change the run. So it keeps its output apart from the program's until the step ends, and its work
does not count toward the limit at which a process is stuck.
"""

import json
import sys
from math import inf
from types import CodeType, FrameType
from typing import NamedTuple

from . import modules, writes
from .places import Place, Stack, place_of, place_with_callers, program_frames, stack_of
from .roots import Roots
from .uncounted import uncounted
from .variables import Change, Watcher

# Past these limits, the rest of a step's changes are reported at its end, without a place.
MAX_WRITES_PER_STEP = 20_000
MAX_REPORTS_PER_STEP = 1_000

type Output = list[tuple[object, ...]]


class Options(NamedTuple):
    """As in `Launch`."""

    records: bool
    watch: list[str]
    traces: bool
    probes: bool


class Observer:
    def __init__(self, options: Options, output: Output) -> None:
        self.traces = options.traces
        self._records = options.records
        self._is_replay = options.probes
        # In a replay, where each thread last waited and since when, by the thread's number.
        self._waits: dict[int, tuple[Stack, int]] = {}
        self.roots = Roots()
        self._watcher = Watcher(options.watch, options.records, self.roots)
        # A question about one variable skips the writes to others, since comparing a log after each one is slow.
        is_about_one = options.probes and not options.records
        self._asked = {key for name in options.watch for key in name.split(".")} if is_about_one else None
        self._output = output
        self._activity = 0
        # The program's frames in each thread that waits, by the thread's number.
        self._frames: dict[int, list[FrameType]] = {}
        self._writes = 0
        # The last write, whose effect has not been looked at yet.
        self._pending: tuple[writes.Write, Stack] | None = None
        self._has_skipped = False
        # Each report follows this many outputs of the program.
        self._reports: list[tuple[int, list[Change], Place | None]] = []
        # Changes of unwatched variables wait for a step in which a datagram moves, as they do without tracing.
        self._held: dict[object, tuple[Change, Place | None]] = {}

    @uncounted
    def waits(self, thread: int, now: int) -> None:
        """Call it before a thread waits: the frames of a suspended thread cannot be walked."""
        if self._is_replay:
            self._waits[thread] = stack_of(sys._getframe()), now
        if not self.roots.is_settled:
            self._frames[thread] = list(program_frames(sys._getframe()))
        if self._pending:
            self._flush()

    @uncounted
    def sends(self, text: str) -> tuple[object, ...]:
        self._flush()
        return "send", text, place_of(sys._getframe())

    def state(self, deadlines: dict[int, float]) -> str:
        """All variables and waiting threads, as JSON. `deadlines` has the timeout of each thread that is alive."""
        threads = [
            {
                "state": "waiting without a timeout" if deadlines[number] == inf else "waiting with a timeout",
                "place": place_with_callers(stack),
                "since": since,
            }
            for number, (stack, since) in self._waits.items()
            if stack and number in deadlines
        ]
        variables = Watcher([], records=True, roots=self.roots).changes()
        return json.dumps({"variables": variables, "threads": threads})

    def ignores(self, write: writes.Write, frame: FrameType) -> bool:
        """Whether a write needs no more events. Only a replay may switch them off, since it has its own code."""
        if frame.f_code.co_filename not in modules.rewritten:
            return False
        if write.binds:
            return self.roots.is_never_bound_by(write.names, frame)

        # Any other write may change an object that the asked variable also holds.
        is_own_field = write.sets_field and frame.f_locals.get("self") is self.roots.replica
        return is_own_field and self._is_of_other_variable(write)

    def _is_of_other_variable(self, write: writes.Write) -> bool:
        return self._asked is not None and write.is_of_self and self._asked.isdisjoint(write.names)

    def before_write(self, write: writes.Write, frame: FrameType) -> None:
        self._writes += 1
        if self._writes > MAX_WRITES_PER_STEP or len(self._reports) > MAX_REPORTS_PER_STEP:
            self._flush()
            Tracing.switch(None)
        elif not write.binds or self.roots.is_bound_by(write.names, frame):
            self._flush()
            if self._is_of_other_variable(write):
                self._has_skipped = True
                return

            # This line must not get the changes that a skipped write has made through another name.
            if self._has_skipped:
                self._has_skipped = False
                self._report(frozenset(), None)
            self._pending = write, stack_of(frame)

    def _flush(self) -> None:
        pending, self._pending = self._pending, None
        if pending:
            self._report(pending[0].names, pending[1])

    def _report(self, names: frozenset[str], stack: Stack | None) -> None:
        try:
            if changes := self._watcher.changes_after(names):
                self._reports.append((len(self._output), changes, place_with_callers(stack) if stack else None))
        except Exception:
            # A value that cannot be described must not raise in the program.
            pass

    @uncounted
    def end_step(self, activity: int, has_received: bool) -> str:
        """The step's output as JSON, with the changes of variables in their order."""
        self._flush()
        watcher, output = self._watcher, self._output
        reports_all, self._activity = self._records and activity != self._activity, activity
        try:
            if not self.roots.is_settled:
                # Otherwise the next write would seem to have made all the new variables.
                is_new = self.roots.locate([self._frames[number] for number in sorted(self._frames)], has_received)
                reports_all |= self._records and is_new
                if self.roots.is_settled:
                    self._frames.clear()
            changes = watcher.changes() if reports_all else watcher.watched_changes()
        except Exception:
            changes = []
        if self.traces:
            self._writes = 0
            self._has_skipped = False
            output = self._merged(reports_all or self._is_replay)
        if changes:
            output.append(("variables", changes))
        return json.dumps(output) if output else ""

    def _merged(self, reports_all: bool) -> Output:
        reports, self._reports = self._reports, []
        if not reports_all:
            reports = [(at, self._hold_unwatched(changes, place), place) for at, changes, place in reports]
        output = self._output.copy()
        for at, changes, place in reversed(reports):
            if changes:
                output.insert(at, ("variables", changes, place))
        if reports_all and self._held:
            output[:0] = [("variables", [change], place) for change, place in self._held.values()]
            self._held.clear()
        return output

    def _hold_unwatched(self, changes: list[Change], place: Place | None) -> list[Change]:
        watched = self._watcher.watched
        for change in changes:
            if change["name"] not in watched:
                # A plain value replaces the one before, but changes of items add up.
                key = object() if "items" in change else change["name"]
                self._held.pop(key, None)
                self._held[key] = change, place
        return [change for change in changes if change["name"] in watched]


class Tracing:
    """Switches the events of `sys.monitoring` for the program's code. One process runs at a time."""

    observer: Observer | None = None
    # By `id`, since equal code from two files is not the same code.
    codes: dict[int, CodeType] = {}  # noqa: RUF012
    # Rises whenever `codes` grows.
    version = 0
    found: dict[tuple[int, int], writes.Write] = {}  # noqa: RUF012

    @classmethod
    def switch(cls, observer: Observer | None) -> None:
        if (observer is None) != (cls.observer is None):
            for code in cls.codes.values():
                sys.monitoring.set_local_events(TOOL, code, _INSTRUCTION if observer else 0)
        cls.observer = observer

    @classmethod
    def add(cls, code: CodeType) -> None:
        if id(code) in cls.codes:
            return
        cls.codes[id(code)] = code
        cls.version += 1
        if cls.observer:
            sys.monitoring.set_local_events(TOOL, code, _INSTRUCTION)
        for constant in code.co_consts:
            if isinstance(constant, CodeType):
                cls.add(constant)

    @classmethod
    def forget_program(cls) -> None:
        cls.switch(None)
        cls.codes.clear()
        cls.found.clear()
        writes.source_of.cache_clear()


@uncounted
def _on_instruction(code: CodeType, offset: int) -> object:
    try:
        write = Tracing.found.get((id(code), offset)) or writes.write_at(code, offset)
        if write is None:
            return sys.monitoring.DISABLE
        Tracing.found[id(code), offset] = write
        if Tracing.observer:
            frame = sys._getframe(2)
            if modules.rewritten and Tracing.observer.ignores(write, frame):
                return sys.monitoring.DISABLE
            Tracing.observer.before_write(write, frame)
    except RecursionError:
        # The program must hit the limit itself, in its own line.
        pass
    return None


# `cProfile` takes 2.
TOOL = 5
_INSTRUCTION = sys.monitoring.events.INSTRUCTION
sys.monitoring.use_tool_id(TOOL, "trace")
sys.monitoring.register_callback(TOOL, _INSTRUCTION, _on_instruction)
modules.before_running.append(uncounted(Tracing.add))
