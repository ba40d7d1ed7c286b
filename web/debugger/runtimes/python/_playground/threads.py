"""Replaces `_thread`, so that the standard `threading`, `queue` and `concurrent.futures` run in virtual time."""

import sys
from _thread import TIMEOUT_MAX as TIMEOUT_MAX
from collections.abc import Callable
from types import CodeType
from typing import Any, NoReturn, Self
from weakref import WeakKeyDictionary

from . import roots, variables
from .errors import Unavailable
from .modules import PROGRAM
from .places import place_of
from .scheduler import Running, Thread

error = RuntimeError

MAX_THREADS = 500
# Threads that end at once never reach that limit.
MAX_STARTS_PER_STEP = 2_000


class LockType:
    def __init__(self) -> None:
        self._held = False
        self._waiters = 0

    def acquire(self, blocking: bool = True, timeout: float = -1) -> bool:
        if timeout != -1:
            _check_timeout(blocking, timeout)
        if self._held and blocking:
            self._waiters += 1
            Running.process.wait(lambda: not self._held, None if timeout < 0 else timeout)
            self._waiters -= 1
        was_free, self._held = not self._held, True
        return was_free

    def release(self) -> None:
        if not self._held and not Running.process.dead:
            raise RuntimeError("release unlocked lock")
        self._held = False
        if self._waiters:
            # Yield, or a loop that reacquires the lock at once would starve the waiters.
            Running.process.yield_thread()

    def locked(self) -> bool:
        return self._held

    __enter__ = acquire_lock = acquire
    release_lock, locked_lock = release, locked

    def __exit__(self, *_: object) -> None:
        self.release()


allocate_lock = LockType


def _check_timeout(blocking: bool, timeout: float) -> None:
    if not blocking:
        raise ValueError("can't specify a timeout for a non-blocking call")
    if not timeout >= 0:
        raise ValueError("timeout value must be a non-negative number")
    if timeout > TIMEOUT_MAX:
        raise OverflowError("timeout value is too large")


class _local:
    """`threading.local`. The interpreter's own class would see one thread, so this one swaps its `__dict__`."""

    __slots__ = ("__dict__", "__weakref__", "_local_state")

    def __new__(cls, /, *args: object, **named: object) -> Self:
        if (args or named) and cls.__init__ is object.__init__:
            raise TypeError("Initialization arguments are not supported")
        self = object.__new__(cls)
        object.__setattr__(self, "_local_state", (WeakKeyDictionary({Running.process.thread: {}}), args, named))
        return self

    def __getattribute__(self, name: str) -> Any:
        # Watching variables must not run the program's `__init__`.
        if sys._getframe(1).f_globals.get("__name__") not in (roots.__name__, variables.__name__):
            _select_thread(self)
        return object.__getattribute__(self, name)

    def __setattr__(self, name: str, value: object) -> None:
        _select_thread(self)
        object.__setattr__(self, name, value)

    def __delattr__(self, name: str) -> None:
        _select_thread(self)
        object.__delattr__(self, name)


def _select_thread(local: _local) -> None:
    """Gives `local` the attributes of the running thread. A thread's first use runs `__init__` again."""
    attributes, args, named = object.__getattribute__(local, "_local_state")
    thread = Running.process.thread
    if thread not in attributes:
        attributes[thread] = {}
        try:
            type(local).__init__(local, *args, **named)
        except BaseException:
            del attributes[thread]
            raise
    object.__setattr__(local, "__dict__", attributes[thread])


class _ThreadHandle:
    def __init__(self, thread: Thread | None = None) -> None:
        self.thread = thread

    def is_done(self) -> bool:
        return self.thread is not None and self.thread.done

    def join(self, timeout: float | None = None) -> None:
        if not self.is_done():
            Running.process.wait(self.is_done, timeout)


def start_joinable_thread(work: Callable[[], object], handle: _ThreadHandle, daemon: bool = True) -> None:
    if len(Running.process.threads) >= MAX_THREADS:
        raise RuntimeError(f"can't start new thread: the limit is {MAX_THREADS} threads per process")
    process = Running.process
    process.threads_started_in_step += 1
    if process.threads_started_in_step > MAX_STARTS_PER_STEP:
        process.end("stuck", f"starts {MAX_STARTS_PER_STEP} threads while no time passes", place_of(sys._getframe()))
    handle.thread = process.spawn(work, daemon)
    sys.monitoring.set_events(_PREEMPT_TOOL, sys.monitoring.events.JUMP)


def start_new_thread(work: Callable[..., object], args: tuple[object, ...], named: dict[str, Any] | None = None) -> int:
    start_joinable_thread(lambda: work(*args, **named or {}), _ThreadHandle())
    return Running.process.threads_started


def exit() -> NoReturn:
    raise SystemExit


def interrupt_main(signal: int = 0) -> NoReturn:
    raise Unavailable("signals do not run in virtual time: use threading.Event")


def _make_thread_handle(ident: int) -> _ThreadHandle:
    return _ThreadHandle(next((thread for thread in Running.process.threads if thread.number == ident), None))


def get_ident() -> int:
    return Running.process.thread.number


get_native_id = get_ident


def _get_main_thread_ident() -> int:
    return 1


def _is_main_interpreter() -> bool:
    return True


daemon_threads_allowed = _is_main_interpreter


def _shutdown() -> None:
    """The scheduler waits for the threads itself."""


def stack_size(size: int = 0) -> int:
    """Only remembers the size."""
    if size != 0 and size < 32_768:
        raise ValueError(f"size not valid: {size} bytes")
    before, Running.process.stack_size = Running.process.stack_size, size
    return before


def _on_jump(code: CodeType, source: int, target: int) -> object:
    """Preempts a thread that spins on a variable, so that another thread can set it."""
    if target > source or not code.co_filename.startswith(PROGRAM):
        return sys.monitoring.DISABLE
    if len(Running.process.threads) > 1:
        Running.process.spend(1)
    return None


def stop_preempting() -> None:
    """Keeps programs without threads fast."""
    sys.monitoring.set_events(_PREEMPT_TOOL, 0)


_PREEMPT_TOOL = 4
sys.monitoring.use_tool_id(_PREEMPT_TOOL, "preempt")
sys.monitoring.register_callback(_PREEMPT_TOOL, sys.monitoring.events.JUMP, _on_jump)
