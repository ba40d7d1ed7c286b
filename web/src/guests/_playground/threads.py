"""Stands in for `_thread`, so that the standard `threading`, `queue` and `concurrent.futures` run in virtual time."""

import sys
from _thread import TIMEOUT_MAX as TIMEOUT_MAX
from _thread import _local as _local
from collections.abc import Callable
from types import CodeType

from .modules import PROGRAM
from .scheduler import Running, Thread

error = RuntimeError

MOST_THREADS = 500


class LockType:
    def __init__(self) -> None:
        self._held = False
        self._waiters = 0

    def acquire(self, blocking: bool = True, timeout: float = -1) -> bool:
        if self._held and blocking:
            self._waiters += 1
            Running.copy.wait(lambda: not self._held, None if timeout < 0 else timeout)
            self._waiters -= 1
        was_free, self._held = not self._held, True
        return was_free

    def release(self) -> None:
        if not self._held and not Running.copy.dead:
            raise RuntimeError("release unlocked lock")
        self._held = False
        if self._waiters:
            # Otherwise a loop that takes the lock again at once would starve them.
            Running.copy.pass_turn()

    def locked(self) -> bool:
        return self._held

    __enter__ = acquire

    def __exit__(self, *_: object) -> None:
        self.release()


allocate_lock = LockType


class _ThreadHandle:
    def __init__(self, thread: Thread | None = None) -> None:
        self.thread = thread

    def is_done(self) -> bool:
        return self.thread is not None and self.thread.done

    def join(self, timeout: float | None = None) -> None:
        if not self.is_done():
            Running.copy.wait(self.is_done, timeout)


def start_joinable_thread(work: Callable[[], object], handle: _ThreadHandle, daemon: bool = True) -> None:
    if len(Running.copy.threads) >= MOST_THREADS:
        raise RuntimeError(f"can't start new thread: a copy can have {MOST_THREADS} at once")
    handle.thread = Running.copy.spawn(work, daemon)
    sys.monitoring.set_events(_PREEMPTION, sys.monitoring.events.JUMP)


def start_new_thread(work: Callable[..., object], args: tuple[object, ...]) -> None:
    start_joinable_thread(lambda: work(*args), _ThreadHandle())


def _make_thread_handle(ident: int) -> _ThreadHandle:
    return _ThreadHandle(next((thread for thread in Running.copy.threads if thread.number == ident), None))


def get_ident() -> int:
    return Running.copy.thread.number


get_native_id = get_ident


def _get_main_thread_ident() -> int:
    return 1


def _is_main_interpreter() -> bool:
    return True


daemon_threads_allowed = _is_main_interpreter


def _shutdown() -> None:
    """The scheduler waits for the threads itself."""


def stack_size(size: int = 0) -> int:
    return 0


def _loop_turns(code: CodeType, source: int, target: int) -> object:
    """Preempts a thread that spins on a variable, so that the thread which sets it gets its turn."""
    if target > source or not code.co_filename.startswith(PROGRAM):
        return sys.monitoring.DISABLE
    if len(Running.copy.threads) > 1:
        Running.copy.spend(1)
    return None


def stop_preempting() -> None:
    """Keeps programs without threads fast."""
    sys.monitoring.set_events(_PREEMPTION, 0)


_PREEMPTION = 4
sys.monitoring.use_tool_id(_PREEMPTION, "preempt")
sys.monitoring.register_callback(_PREEMPTION, sys.monitoring.events.JUMP, _loop_turns)
