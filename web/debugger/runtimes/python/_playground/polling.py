"""Replaces `select`: waits for sockets in virtual time. A socket is always writable."""

import errno
import os
import stat
import sys
from collections.abc import Iterable, Sized
from math import ceil
from select import POLLIN, POLLNVAL, POLLOUT, POLLPRI, POLLRDNORM, POLLWRNORM
from typing import Any, Self

from .builtin import builtin
from .errors import Unavailable
from .scheduler import Running, never
from .sockets import FIRST_DESCRIPTOR, Socket, os_error

_READ = POLLIN | POLLRDNORM
_WRITE = POLLOUT | POLLWRNORM

# Pyodide has no epoll. The values are Linux's.
_EPOLL = {
    "EPOLLIN": 0x1,
    "EPOLLPRI": 0x2,
    "EPOLLOUT": 0x4,
    "EPOLLERR": 0x8,
    "EPOLLHUP": 0x10,
    "EPOLLRDNORM": 0x40,
    "EPOLLRDBAND": 0x80,
    "EPOLLWRNORM": 0x100,
    "EPOLLWRBAND": 0x200,
    "EPOLLMSG": 0x400,
    "EPOLLRDHUP": 0x2000,
    "EPOLLEXCLUSIVE": 1 << 28,
    "EPOLLWAKEUP": 1 << 29,
    "EPOLLONESHOT": 1 << 30,
    "EPOLLET": 1 << 31,
    "EPOLL_CLOEXEC": 0x80000,
}


def _descriptor(file: Any) -> int:
    if not isinstance(file, int) and not hasattr(file, "fileno"):
        raise TypeError("argument must be an int, or have a fileno() method.")
    descriptor = file if isinstance(file, int) else file.fileno()
    if descriptor < 0:
        raise ValueError(f"file descriptor cannot be a negative integer ({descriptor})")
    return descriptor


def _inbox(descriptor: int) -> Sized | None:
    """Not empty while the descriptor is readable. None if it never will be, like standard input."""
    if descriptor >= FIRST_DESCRIPTOR:
        if (socket := Running.process.sockets.get(descriptor)) is None:
            raise os_error(errno.EBADF)
        return socket.inbox
    if descriptor <= 2:
        return None
    if stat.S_ISFIFO(os.fstat(descriptor).st_mode):
        raise Unavailable("waiting for a pipe is not available: wake a thread with threading.Event or queue.Queue")
    return "a file is always readable"


def _wait(inboxes: list[Sized], has_events: bool, timeout: float | None) -> None:
    """Time passes even if there are other events, or a loop that also asks to write would never get a datagram."""
    if not inboxes:
        if not has_events:
            Running.process.wait(never, timeout)
    elif not any(inboxes):
        ready = inboxes[0].__len__ if len(inboxes) == 1 else lambda: any(inboxes)
        Running.process.wait(ready, 0 if has_events else timeout)


@builtin
def select(
    _: object, readers: Iterable[Any], writers: Iterable[Any], errors: object, timeout: float | None = None
) -> tuple[list[Any], list[Any], list[Any]]:
    if timeout is not None and not timeout >= 0:
        raise ValueError("timeout must be non-negative")
    readers, writers = [*readers], [*writers]
    if len(readers) == 1 and (not writers or writers == readers):
        # The hot path: most programs wait for their only socket.
        only = readers[0]
        if type(only) is Socket and only.descriptor >= 0:
            if not only.inbox:
                Running.process.wait(only.inbox.__len__, 0 if writers else timeout)
            return (readers if only.inbox else []), writers, []
    for one in writers:
        _inbox(_descriptor(one))
    inboxes = [_inbox(_descriptor(one)) for one in readers]
    _wait([inbox for inbox in inboxes if inbox is not None], bool(writers), timeout)
    return [one for one, inbox in zip(readers, inboxes, strict=True) if inbox], writers, []


class Poll:
    def __init__(self) -> None:
        self._masks: dict[int, int] = {}

    def register(self, fd: Any, eventmask: int = POLLIN | POLLPRI | POLLOUT) -> None:
        self._masks[_descriptor(fd)] = eventmask

    def modify(self, fd: Any, eventmask: int) -> None:
        if _descriptor(fd) not in self._masks:
            raise os_error(errno.ENOENT)
        self._masks[_descriptor(fd)] = eventmask

    def unregister(self, fd: Any) -> None:
        del self._masks[_descriptor(fd)]

    def poll(self, timeout: float | None = None) -> list[tuple[int, int]]:
        watched = _watch(self._masks)
        inboxes = [inbox for _, _, readable, inbox in watched if readable and inbox is not None]
        _wait(inboxes, any(one[1] for one in watched), None if timeout is None or timeout < 0 else timeout / 1000)
        return _events(watched)


# A descriptor, the events that it has now, those that a datagram adds, and its inbox.
type _Watched = tuple[int, int, int, Sized | None]


def _watch(masks: dict[int, int]) -> list[_Watched]:
    watched: list[_Watched] = []
    for descriptor, mask in masks.items():
        try:
            watched.append((descriptor, mask & _WRITE, mask & _READ, _inbox(descriptor)))
        except Unavailable:
            raise
        except OSError:
            watched.append((descriptor, POLLNVAL, 0, None))
    return watched


def _events(watched: list[_Watched]) -> list[tuple[int, int]]:
    return [(fd, events) for fd, now, readable, inbox in watched if (events := now | (readable if inbox else 0))]


class Epoll:
    """Always level-triggered. A program that reads until EAGAIN, as EPOLLET requires, sees the same datagrams."""

    def __init__(self, sizehint: int = -1, flags: int = 0) -> None:
        if sys._getframe(1).f_code.co_name == "_can_use":
            # Keeps `selectors.DefaultSelector` on poll. Probing that takes virtual time, and stored runs count on it.
            raise os_error(errno.ENOSYS)
        self._masks: dict[int, int] = {}
        self.closed = False

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *_: object) -> None:
        self.close()

    def close(self) -> None:
        self.closed = True

    def _check_open(self) -> None:
        if self.closed:
            raise ValueError("I/O operation on closed epoll object")

    def fileno(self) -> int:
        raise Unavailable("an epoll object has no descriptor here: call its poll()")

    @staticmethod
    def fromfd(fd: int) -> "Epoll":
        raise Unavailable("an epoll object has no descriptor here: pass the object itself")

    def _checked(self, fd: Any, registered: bool) -> int:
        self._check_open()
        descriptor = _descriptor(fd)
        _inbox(descriptor)
        if (descriptor in self._masks) != registered:
            raise os_error(errno.ENOENT if registered else errno.EEXIST)
        return descriptor

    def register(self, fd: Any, eventmask: int = POLLIN | POLLPRI | POLLOUT) -> None:
        self._masks[self._checked(fd, registered=False)] = eventmask

    def modify(self, fd: Any, eventmask: int) -> None:
        self._masks[self._checked(fd, registered=True)] = eventmask

    def unregister(self, fd: Any) -> None:
        del self._masks[self._checked(fd, registered=True)]

    def _ready(self) -> list[tuple[int, int]]:
        """Unlike poll, epoll forgets a closed socket, and sees what other threads register while it waits."""
        return [event for event in _events(_watch(self._masks)) if event[1] != POLLNVAL]

    def poll(self, timeout: float | None = None, maxevents: int = -1) -> list[tuple[int, int]]:
        self._check_open()
        if maxevents != -1 and maxevents < 1:
            raise ValueError(f"maxevents must be greater than 0, got {maxevents}")
        events = self._ready()
        if not any(mask & _READ for _, mask in events):
            seconds = None if timeout is None or timeout < 0 else ceil(round(timeout * 1000, 6)) / 1000
            Running.process.wait(self._ready, 0 if events else seconds)
            events = self._ready()
        if maxevents != -1:
            del events[maxevents:]
        for descriptor, _ in events:
            # Moves it to the end, so that `maxevents` starves no socket.
            mask = self._masks.pop(descriptor)
            self._masks[descriptor] = 0 if mask & _EPOLL["EPOLLONESHOT"] else mask
        return events


MEMBERS: dict[str, object] = {"select": select, "poll": Poll, "epoll": Epoll, **_EPOLL}
