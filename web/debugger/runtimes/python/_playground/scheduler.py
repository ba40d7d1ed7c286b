"""Schedules processes and their threads. One thread runs at a time, until it waits. Times are in microseconds."""

import asyncio
import json
import sys
from collections import deque
from collections.abc import Callable
from dataclasses import dataclass
from math import inf
from random import Random
from types import ModuleType
from typing import Any, NoReturn, Protocol
from weakref import WeakValueDictionary

from pyodide.ffi import JsProxy, run_sync  # pyright: ignore[reportMissingImports]

from . import lines
from .disk import Disk
from .modules import swap
from .observer import Observer, Options, Tracing
from .places import place_of, program_frames

# Running every iteration of a busy loop would take minutes, so consecutive empty polls back off. A datagram that
# arrives, is read or is sent ends the wait.
POLL_BACKOFF = (0, 0, 0, 2_500, 18_000)
# A thread that never polls is preempted after this much work, and each preemption halves its time slice.
MAX_SLICE = 64_000
MIN_SLICE = 64
# Roughly the number of small datagrams that fit in a socket's buffer on Linux.
INBOX_CAPACITY = 256
MAX_OUTPUT_PER_STEP = 1_000
# Time passes in a loop that prints timestamps, so the host never sees it as stuck. The loop counts as endless once it
# has printed this many lines, for this long, without reading a datagram that has arrived.
ENDLESS_LINES = 200
ENDLESS_TIME = 2_000_000


class Host(Protocol):
    """`Bridge` in runtime.ts."""

    resumed: object

    def pause(self, thread: int, wake: float, output: str, probed: str) -> None: ...
    def switch(self, thread: int, to: int) -> None: ...


def _unless_promise(ensure_future: Callable[..., object]) -> Callable[..., object]:
    """`run_sync` makes a future of its argument, and a promise of that. This detour through the event loop would take a
    third of each step."""
    return lambda awaited, **more: awaited if isinstance(awaited, JsProxy) else ensure_future(awaited, **more)


asyncio.__dict__.update(ensure_future=_unless_promise(asyncio.ensure_future))


class Killed(BaseException):
    """Unwinds the threads of a process that has crashed."""


def never() -> bool:
    return False


@dataclass
class Printing:
    unread: bytes
    since: float
    lines: int = 0


class Thread:
    def __init__(self, number: int, work: Callable[[], object], daemon: bool) -> None:
        self.number = number
        self.work = work
        self.daemon = daemon
        self.done = False
        # The thread resumes at `earliest` if it is ready, and at `deadline` otherwise.
        self.ready: Callable[[], object] = never
        self.earliest: float = 0
        self.deadline: float = 0
        self.polls = 0
        self.seen_activity = 0
        self.has_read_clock = False
        self.slice = self.work_left = MAX_SLICE
        # Set while the thread prints and never waits, although a datagram is there to be read.
        self.printing: Printing | None = None

    def due(self) -> float:
        return self.earliest if self.ready() else self.deadline


class Process:
    thread: Thread

    def __init__(self, host: Host, argv: list[str], seed: int, now: int, disk: Disk, options: Options) -> None:
        self.host = host
        self.disk = disk
        # Reading the clock takes time, so the process's own clock can be ahead of the host's.
        self.clock = now
        self.entropy = Random(seed)
        self.port = int(argv[1])
        # The inbox of the socket that the grader sends to.
        self.inbox: deque[bytes] = deque()
        self.has_sent = False
        self.has_received = False
        # Open sockets by descriptor.
        self.sockets: WeakValueDictionary[int, Any] = WeakValueDictionary()
        self.sockets_opened = 0
        self.default_timeout: float | None = None
        self.output: list[tuple[object, ...]] = []
        self.unfinished_line = ""
        self.threads: list[Thread] = []
        self.threads_started = 0
        self.threads_started_in_step = 0
        self.stack_size = 0
        # Counts datagrams that arrived, were read or were sent.
        self.activity = 0
        self.options = options
        self.observer = Observer(options, self.output) if any(options) else None
        # The question for the next step, as JSON, and the probe that answers it.
        self.question = ""
        self.probe: lines.Probe | None = None
        self.modules: dict[str, ModuleType] = {}
        self.sys_state: tuple[Any, ...] = (argv, sys.__stdout__, sys.__stderr__)
        self.dead = False

    def enter(self) -> None:
        """Gives this process its own modules, arguments and standard streams."""
        if self.options.traces or Tracing.observer:
            Tracing.switch(self.observer if self.options.traces and not self.dead else None)
        before = getattr(Running, "process", None)
        if before is self:
            return
        modules = swap(self.modules)
        if before is not None:
            before.modules, before.sys_state = modules, (sys.argv, sys.stdout, sys.stderr)
        sys.argv, sys.stdout, sys.stderr = self.sys_state
        Running.process = self

    def begin_probe(self) -> None:
        if self.question and self.observer:
            self.probe, self.question = lines.begin(self.question, self.observer.roots, self.output), ""

    def spawn(self, work: Callable[[], object], daemon: bool) -> Thread:
        self.threads_started += 1
        self.threads.append(Thread(self.threads_started, work, daemon))
        return self.threads[-1]

    def wait(self, ready: Callable[[], object], seconds: float | None) -> None:
        """Waits until `ready()` is true or the timeout expires."""
        thread = self.thread
        thread.printing = None
        thread.slice = min(2 * thread.slice, MAX_SLICE)
        timeout = inf if seconds is None else seconds * 1e6
        # A loop that never reads the clock may count iterations instead, so its waits must keep their length.
        if timeout < (5_000 if thread.has_read_clock else 1_000):
            self._poll(ready, timeout)
        else:
            thread.polls = 0
            # Real timers are a little late, which breaks ties between processes.
            self._block(ready, 0, self.clock + timeout + 100 * self.entropy.random())

    def _poll(self, ready: Callable[[], object], timeout: float, min_polls: int = 0) -> None:
        thread, activity = self.thread, self.activity
        polls = max(thread.polls if thread.seen_activity == activity else 0, min_polls)
        thread.polls, thread.seen_activity = min(polls + 1, len(POLL_BACKOFF) - 1), activity
        if POLL_BACKOFF[polls] == 0 and timeout < 50:
            self.clock += 1 + int(timeout)
            return
        deadline = self.clock + max(timeout, POLL_BACKOFF[polls] * (0.75 + self.entropy.random() / 2))
        earliest = self.clock + timeout if ready is never else 0
        self._block(lambda: self.activity != activity or ready(), earliest, deadline)

    def spend(self, work: int) -> None:
        """Charges work to the time slice, so that time passes for a thread that never waits."""
        thread = self.thread
        thread.work_left -= work
        if thread.work_left < 0:
            thread.slice = max(thread.slice // 2, MIN_SLICE)
            self._poll(never, 50, POLL_BACKOFF.count(0))

    def printed(self) -> None:
        """Call it for each line that the running thread prints."""
        if not self.inbox:
            return
        printing = self.thread.printing
        if printing is None or printing.unread is not self.inbox[0]:
            printing = self.thread.printing = Printing(self.inbox[0], self.clock)
        printing.lines += 1
        if printing.lines >= ENDLESS_LINES and self.clock - printing.since >= ENDLESS_TIME:
            self.end("stuck", "prints endlessly without reading a datagram", place_of(sys._getframe()))

    def yield_thread(self) -> None:
        thread, work_left = self.thread, self.thread.work_left
        self._block(never, 0, 0)
        thread.work_left = work_left

    def _block(self, ready: Callable[[], object], earliest: float, deadline: float) -> None:
        if self.dead:
            raise Killed
        me = self.thread
        me.ready, me.earliest, me.deadline = ready, earliest, deadline
        me.work_left, me.has_read_clock = me.slice, False
        if self.observer:
            self.observer.waits(me.number, self.clock)
        if self.probe:
            lines.waits()
        following = self.next_thread()
        if following is not me:
            self.host.switch(me.number, following.number)
            run_sync(self.host.resumed)
            self._resumed()
            self.thread = me
        if self.probe:
            lines.resumes()

    def next_thread(self) -> Thread:
        """Yields to the host until a thread is runnable. Picks threads round-robin."""
        threads = self.threads
        while True:
            wake = inf
            for thread in threads:
                due = thread.due()
                if due <= self.clock:
                    threads.remove(thread)
                    threads.append(thread)
                    return thread
                wake = min(wake, due)
            self._pause(wake)

    def _pause(self, wake: float) -> None:
        probed = self.probe.end() if self.probe else ""
        self.probe = None
        if self.observer:
            output = self.observer.end_step(self.activity, self.has_received)
        else:
            output = json.dumps(self.output) if self.output else ""
        self.output.clear()
        self.threads_started_in_step = 0
        self.host.pause(self.thread.number, wake, output, probed)
        now = run_sync(self.host.resumed)
        self._resumed()
        if self.question:
            self.begin_probe()
        if isinstance(now, str):
            now, _, datagram = now.partition(" ")
            self.activity += 1
            self.has_received = True
            if len(self.inbox) < INBOX_CAPACITY:
                self.inbox.append(datagram.encode(errors="replace"))
        self.clock = max(self.clock, int(now))

    def _resumed(self) -> None:
        self.enter()
        if self.dead:
            # A killed process runs neither `except` nor `finally`, so every further line must raise again.
            for frame in program_frames(sys._getframe()):
                sys.monitoring.set_local_events(_KILL_TOOL, frame.f_code, sys.monitoring.events.LINE)
            raise Killed

    def end(self, *why: object) -> NoReturn:
        """Tells the host that the process has ended, and waits to be killed."""
        if self.dead:
            raise Killed
        self.output.append(why)
        while True:
            self._pause(inf)


class Running:
    """Holds the process that is running."""

    process: Process


def _raise_if_killed(*_: object) -> None:
    if Running.process.dead:
        raise Killed


_KILL_TOOL = 3
sys.monitoring.use_tool_id(_KILL_TOOL, "kill")
sys.monitoring.register_callback(_KILL_TOOL, sys.monitoring.events.LINE, _raise_if_killed)
