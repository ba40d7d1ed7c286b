"""What a program asks of the operating system: a UDP socket, the time, randomness, and somewhere to print."""

import _random
import datetime
import errno
import io
import os
import socket
import sys
import time
from collections.abc import Callable, Iterable
from types import ModuleType
from typing import Any, NoReturn, Self

from .scheduler import Running, never, place_of

# Every run starts on 2024-01-01, in seconds since 1970.
EPOCH = 1_704_067_200
PORT = 4000
DESCRIPTOR = 1000
LARGEST_DATAGRAM = 65_507
LONGEST_LINE = 500
MOST_OUTPUT_IN_STEP = 1_000


class Socket:
    """All sockets of a copy lead to the grader."""

    def __init__(self, family: int = socket.AF_INET, type: int = socket.SOCK_STREAM, proto: int = 0) -> None:
        if type != socket.SOCK_DGRAM:
            raise OSError(errno.EPROTONOSUPPORT, "only UDP is available: socket(AF_INET, SOCK_DGRAM)")
        self._timeout = socket.getdefaulttimeout()

    def _ignore(self, *_: object) -> None:
        pass

    bind = connect = setsockopt = close = shutdown = __exit__ = _ignore

    def __enter__(self) -> Self:
        return self

    def fileno(self) -> int:
        return DESCRIPTOR

    def getsockname(self) -> tuple[str, int]:
        return ("127.0.0.1", Running.copy.port + 100)

    def getsockopt(self, *_: object) -> int:
        return 0

    def gettimeout(self) -> float | None:
        return self._timeout

    def settimeout(self, seconds: float | None) -> None:
        self._timeout = _not_negative(seconds, "Timeout value out of range")

    def setblocking(self, blocks: bool) -> None:
        self._timeout = None if blocks else 0

    def send(self, data: bytes, *_: object) -> int:
        if len(data) > LARGEST_DATAGRAM:
            raise OSError(errno.EMSGSIZE, "Message too long")
        try:
            text = str(memoryview(data), "utf-8")
        except UnicodeDecodeError:
            text = ""
        copy = Running.copy
        copy.output.append(("send", text))
        copy.activity += 1
        if len(copy.output) > MOST_OUTPUT_IN_STEP and _count("send") >= MOST_OUTPUT_IN_STEP:
            # A flood takes time, or it would never end.
            copy.wait(never, 0.2)
        return len(data)

    sendto = sendall = send

    def recvfrom(self, size: int, flags: int = 0) -> tuple[bytes, tuple[str, int]]:
        copy = Running.copy
        timeout = 0 if flags & socket.MSG_DONTWAIT else self._timeout
        if not copy.inbox:
            copy.wait(copy.inbox.__len__, timeout)
        if not copy.inbox:
            raise TimeoutError("timed out") if timeout else BlockingIOError(errno.EAGAIN, "no datagram")
        copy.activity += 1
        datagram = copy.inbox[0] if flags & socket.MSG_PEEK else copy.inbox.popleft()
        return datagram[:size], ("127.0.0.1", copy.port)

    def recv(self, size: int, flags: int = 0) -> bytes:
        return self.recvfrom(size, flags)[0]

    def recvfrom_into(self, buffer: bytearray, size: int = 0) -> tuple[int, tuple[str, int]]:
        data, sender = self.recvfrom(size or len(buffer))
        buffer[: len(data)] = data
        return len(data), sender


def _count(kind: str) -> int:
    return [output[0] for output in Running.copy.output].count(kind)


def _not_negative(seconds: float | None, complaint: str) -> float | None:
    if seconds is not None and not seconds >= 0:
        raise ValueError(complaint)
    return seconds


def select(
    readers: Iterable[Any], writers: Iterable[Any], _: object, timeout: float | None = None
) -> tuple[list[Any], list[Any], list[Any]]:
    _not_negative(timeout, "timeout must be non-negative")
    copy = Running.copy
    sockets = [one for one in readers if (one if isinstance(one, int) else one.fileno()) == DESCRIPTOR]
    if sockets and not copy.inbox:
        copy.wait(copy.inbox.__len__, 0 if writers else timeout)
    elif not sockets and not writers:
        copy.wait(never, timeout)
    return (sockets if copy.inbox else []), list(writers), []


class Poll:
    def register(self, *_: object) -> None:
        pass

    modify = unregister = register

    def poll(self, ms: float | None = None) -> list[tuple[int, int]]:
        ready, _, _ = select([DESCRIPTOR], [], [], None if ms is None or ms < 0 else ms / 1000)
        return [(descriptor, 1) for descriptor in ready]


def now() -> float:
    copy = Running.copy
    copy.clock += 1
    copy.spend(16)
    copy.thread.has_read_clock = True
    return EPOCH + copy.clock / 1e6


def sleep(seconds: float) -> None:
    Running.copy.wait(never, _not_negative(seconds, "sleep length must be non-negative"))


class DateTime(datetime.datetime):
    @classmethod
    def now(cls, tz: datetime.tzinfo | None = None) -> Self:
        moment = cls.fromtimestamp(now(), tz or datetime.UTC)
        return moment if tz else moment.replace(tzinfo=None)

    @classmethod
    def utcnow(cls) -> Self:
        return cls.now()


class SeededRandom(_random.Random):
    def seed(self, n: object = None, /) -> None:
        super().seed(Running.copy.entropy.getrandbits(64) if n is None else n)


class Output(io.TextIOBase):
    def write(self, text: str, /) -> int:
        copy = Running.copy
        *lines, rest = (copy.unfinished_line + text).split("\n")
        copy.unfinished_line = rest[:LONGEST_LINE]
        if lines and len(copy.output) < MOST_OUTPUT_IN_STEP:
            if copy.watcher is None:
                copy.output.append(("print", "", None))
            else:
                place = place_of(sys._getframe())
                copy.output.extend(("print", line[:LONGEST_LINE], place) for line in lines)
        return len(text)

    def fileno(self) -> int:
        return 1

    @property
    def buffer(self) -> "OutputBytes":
        return OutputBytes()

    def reconfigure(self, **_: object) -> None:
        pass

    def close(self) -> None:
        pass


class OutputBytes(io.RawIOBase):
    def writable(self) -> bool:
        return True

    def write(self, data: Any, /) -> int:
        Output().write(str(data, "utf-8", "replace"))
        return len(data)


def _unavailable(*_: object, **__: object) -> NoReturn:
    raise NotImplementedError("asyncio and alarms do not run in virtual time: use select or threading")


def _replace(name: str, **members: object) -> None:
    """Programs get a changed copy of a module. Pyodide keeps the real one."""
    module = ModuleType(name)
    vars(module).update(vars(__import__(name)), **members)
    sys.modules[name] = module


def _now_by_default(convert: Callable[[float], Any]) -> Callable[..., Any]:
    return lambda seconds=None: convert(now() if seconds is None else seconds)


def install() -> None:
    clocks = ("time", "monotonic", "perf_counter", "process_time")
    _replace(
        "time",
        sleep=sleep,
        clock_gettime=lambda _: now(),
        gmtime=_now_by_default(time.gmtime),
        localtime=_now_by_default(time.gmtime),
        ctime=_now_by_default(lambda seconds: time.asctime(time.gmtime(seconds))),
        strftime=lambda form, moment=None: time.strftime(form, moment or time.gmtime(now())),
        **dict.fromkeys(clocks, now),
        **{f"{name}_ns": lambda: round(now() * 1e6) * 1000 for name in clocks},
    )
    _replace("datetime", datetime=DateTime)
    _replace("socket", socket=Socket, gethostbyname=lambda _: "127.0.0.1")
    _replace("select", select=select, poll=Poll, POLLIN=1, POLLOUT=4)
    _replace("_random", Random=SeededRandom)
    _replace("asyncio", run=_unavailable, get_event_loop=_unavailable, new_event_loop=_unavailable)
    _replace("signal", alarm=_unavailable, setitimer=_unavailable)
    fdopen = os.fdopen
    os.__dict__.update(
        getpid=lambda: Running.copy.port,
        fdopen=lambda file, *more, **named: Output() if file in (1, 2) else fdopen(file, *more, **named),
        urandom=lambda size: Running.copy.entropy.randbytes(size),
        fsync=lambda file: Running.copy.disk.sync(file if isinstance(file, int) else file.fileno()),
        _exit=lambda code: Running.copy.end("exit", f"exits with status {code}", place_of(sys._getframe())),
    )
    os.__dict__.update(fdatasync=os.fsync)
    # Callbacks for forks would keep the modules of every copy alive.
    del os.fork, os.register_at_fork
    sys.__dict__.update(__stdout__=Output(), __stderr__=Output())
