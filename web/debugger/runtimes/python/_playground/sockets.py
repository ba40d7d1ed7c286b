"""Replaces the sockets of `socket` with UDP sockets that reach the grader and each other, and nothing else."""

import _socket
import errno
import os
import socket
import sys
from collections import deque
from collections.abc import Iterable
from typing import Any, NoReturn, Self

from . import resolver
from .errors import NetworkRefused, Unavailable, UnixSocket
from .resolver import LOOPBACK
from .scheduler import INBOX_CAPACITY, MAX_OUTPUT_PER_STEP, Running, never

# Above the descriptors of files.
FIRST_DESCRIPTOR = 1000
MAX_DATAGRAM = 65_507

# Pyodide leaves these out. The values are Linux's, as is the default size of a socket's buffers.
_CONSTANTS = {"AF_UNIX": 1, "SO_REUSEADDR": 2, "SO_REUSEPORT": 15}
_BUFFER_SIZE = 212_992
_EPHEMERAL_PORTS = range(32_768, 61_000)

type Address = tuple[Any, ...]


class _LocalDatagram(bytes):
    """Comes from another socket of the same process. Plain bytes come from the grader."""

    sender: Address | None = None


def os_error(code: int) -> OSError:
    return OSError(code, os.strerror(code))


def _checked_timeout(seconds: float | None) -> float | None:
    if seconds is not None and not seconds >= 0:
        raise ValueError("Timeout value out of range")
    return None if seconds is None else float(seconds)


def _no_descriptors(*_: object, **__: object) -> NoReturn:
    raise Unavailable("a socket cannot be separated from its descriptor here: pass the socket itself")


class Socket:
    """The grader answers the first socket that sends to it. What is sent to an unbound local port is lost."""

    def __init__(self, family: int = -1, type: int = -1, proto: int = -1, fileno: int | None = None) -> None:
        if fileno is not None:
            _no_descriptors()
        if family == _CONSTANTS["AF_UNIX"]:
            raise UnixSocket("Unix sockets are not available: use socket(AF_INET, SOCK_DGRAM)")
        is_udp = type & ~(socket.SOCK_NONBLOCK | socket.SOCK_CLOEXEC) == socket.SOCK_DGRAM
        if not is_udp or family not in (-1, socket.AF_INET, socket.AF_INET6):
            raise NetworkRefused("only UDP is available: socket(AF_INET, SOCK_DGRAM)")
        process = Running.process
        self.family = socket.AF_INET6 if family == socket.AF_INET6 else socket.AF_INET
        self.type = socket.SOCK_DGRAM
        self.proto = max(proto, 0)
        self.inbox: deque[bytes] = deque() if process.sockets_opened else process.inbox
        self.descriptor = FIRST_DESCRIPTOR + process.sockets_opened
        self._timeout = 0.0 if type & socket.SOCK_NONBLOCK else process.default_timeout
        self._name: Address | None = None
        self._peer: Address | None = None
        self._options: dict[tuple[int, int], int | bytes] = {}
        # SO_RCVTIMEO, in seconds.
        self._receive_timeout: float | None = None
        # The grader's address as the program spells it, so that most sends skip the look-up.
        self._grader: object = NotImplemented
        self._inheritable = False
        self._io_refs = 0
        process.sockets[self.descriptor] = self
        process.sockets_opened += 1

    def __repr__(self) -> str:
        return f"<socket.socket fd={self.descriptor}, family={self.family}, type={self.type}, proto={self.proto}>"

    def __getstate__(self) -> NoReturn:
        raise TypeError("cannot pickle 'socket' object")

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *_: object) -> None:
        self.close()

    def close(self) -> None:
        # The finalizer of another process's object can call this.
        if Running.process.sockets.get(self.descriptor) is self:
            del Running.process.sockets[self.descriptor]
        self.descriptor, self._grader = -1, NotImplemented

    def fileno(self) -> int:
        return self.descriptor

    def _check_open(self) -> None:
        if self.descriptor < 0:
            raise os_error(errno.EBADF)

    def dup(self) -> "Socket":
        self._bind_if_unbound()
        twin = Socket(self.family, self.type, self.proto)
        vars(twin).update(vars(self), descriptor=twin.descriptor)
        return twin

    detach = _no_descriptors

    def get_inheritable(self) -> bool:
        return self._inheritable

    def set_inheritable(self, inheritable: bool) -> None:
        self._inheritable = bool(inheritable)

    # `makefile` is plain Python on top of `recv_into` and `send`.
    makefile = socket.socket.makefile

    def _decref_socketios(self) -> None:
        self._io_refs -= 1

    def listen(self, *_: object) -> NoReturn:
        raise os_error(errno.EOPNOTSUPP)

    accept = listen

    def sendfile(self, *_: object, **__: object) -> NoReturn:
        raise ValueError("only SOCK_STREAM type sockets are supported")

    def gettimeout(self) -> float | None:
        return self._timeout

    timeout = property(gettimeout)

    def settimeout(self, seconds: float | None) -> None:
        self._timeout = _checked_timeout(seconds)

    def getblocking(self) -> bool:
        return self._timeout != 0

    def setblocking(self, blocks: bool) -> None:
        self._timeout = None if blocks else 0.0

    def setsockopt(self, level: int, option: int, value: int | bytes | None, size: int = 0) -> None:
        self._check_open()
        self._options[level, option] = value or 0
        if (level, option) == (socket.SOL_SOCKET, socket.SO_RCVTIMEO) and isinstance(value, bytes):
            half = len(value) // 2
            seconds, microseconds = (int.from_bytes(part, sys.byteorder) for part in (value[:half], value[half:]))
            self._receive_timeout = seconds + microseconds / 1e6 or None

    def getsockopt(self, level: int, option: int, size: int = 0) -> int | bytes:
        self._check_open()
        defaults = {socket.SO_TYPE: int(self.type), socket.SO_RCVBUF: _BUFFER_SIZE, socket.SO_SNDBUF: _BUFFER_SIZE}
        value = self._options.get((level, option), defaults.get(option, 0) if level == socket.SOL_SOCKET else 0)
        if isinstance(value, int):
            return value.to_bytes(4, sys.byteorder, signed=True)[:size] if size else value
        return value[:size] if size else int.from_bytes(value[:4], sys.byteorder)

    def _address(self, host: str, port: int) -> Address:
        return (host, port, 0, 0) if self.family == socket.AF_INET6 else (host, port)

    def _resolve(self, address: Address) -> Address:
        self._check_open()
        if not isinstance(address, tuple) or len(address) < 2:
            raise TypeError(f"{self.family.name} address must be a tuple (host, port)")
        if not 0 <= int(address[1]) <= 65_535:
            raise OverflowError("port must be 0-65535.")
        return self._address(resolver.resolve(address[0], self.family), int(address[1]))

    def bind(self, address: Address) -> None:
        host, port, *_ = self._resolve(address)
        if self._name is not None:
            raise os_error(errno.EINVAL)
        if not resolver.is_local(host):
            raise os_error(errno.EADDRNOTAVAIL)
        reuses = any(self.getsockopt(socket.SOL_SOCKET, _CONSTANTS[name]) for name in ("SO_REUSEADDR", "SO_REUSEPORT"))
        if _bound_to(port) and not reuses:
            raise os_error(errno.EADDRINUSE)
        nth = self.descriptor - FIRST_DESCRIPTOR
        free = _EPHEMERAL_PORTS[nth % len(_EPHEMERAL_PORTS)] if nth else Running.process.port + 100
        self._name = self._address(host, port or free)

    def _bind_if_unbound(self, host: str = "") -> None:
        if self._name is None:
            self.bind((host, 0))

    def connect(self, address: Address) -> None:
        """Sends nothing, so any host will do: programs connect to a public one to learn their own address."""
        self._peer, self._grader = self._resolve(address), NotImplemented
        self._bind_if_unbound("localhost")

    def connect_ex(self, address: Address) -> int:
        self.connect(address)
        return 0

    def getsockname(self) -> Address:
        self._check_open()
        return self._name or self._resolve(("", 0))

    def getpeername(self) -> Address:
        self._check_open()
        if self._peer is None:
            raise os_error(errno.ENOTCONN)
        return self._peer

    def shutdown(self, how: int) -> None:
        """Wakes a thread that waits in `recv`. Linux does that even if the socket is not connected."""
        if how != socket.SHUT_WR:
            self.inbox.append(_LocalDatagram())
        self.getpeername()

    def sendto(self, data: Any, flags_or_address: Any, address: Address | None = None, /) -> int:
        address = address or flags_or_address
        view = memoryview(data)
        size = view.nbytes
        if size > MAX_DATAGRAM:
            raise OSError(errno.EMSGSIZE, "Message too long")
        if address != self._grader and self._deliver_locally(view, address):
            return size
        try:
            text = str(view, "utf-8")
        except UnicodeDecodeError:
            text = ""
        process = Running.process
        observer = process.observer
        process.output.append(observer.sends(text) if observer and observer.traces else ("send", text))
        process.activity += 1
        if len(process.output) > MAX_OUTPUT_PER_STEP and _sends_in_step() >= MAX_OUTPUT_PER_STEP:
            # Time must pass during a flood, or the step would never end.
            process.wait(never, 0.2)
        return size

    def _deliver_locally(self, data: memoryview, address: Address | None) -> bool:
        """Returns False if the datagram is for the grader."""
        process = Running.process
        host, port, *_ = self._resolve(("localhost", process.port) if address is None else address)
        if not resolver.is_local(host):
            raise NetworkRefused(f"cannot send to {host}: only localhost is available")
        self._bind_if_unbound()
        if port == process.port:
            self._grader = address
            if not process.has_sent or not any(one.inbox is process.inbox for one in process.sockets.values()):
                process.inbox, process.has_sent = self.inbox, True
            return False

        receiver = _bound_to(port)
        if receiver is None and b'"dst"' in bytes(data):
            # A real machine would lose it silently, and the test would fail without a hint.
            message = f"nobody listens on port {port}. Send to the grader's port, which is the program's first argument"
            raise ConnectionRefusedError(errno.ECONNREFUSED, message)

        datagram = _LocalDatagram(data)
        datagram.sender = self._resolve(("localhost", self.getsockname()[1]))
        if receiver is not None and len(receiver.inbox) < INBOX_CAPACITY:
            receiver.inbox.append(datagram)
        process.activity += 1
        process.spend(16)
        return True

    def send(self, data: Any, flags: int = 0, /) -> int:
        return self.sendto(data, self._peer)

    def sendall(self, data: Any, flags: int = 0, /) -> None:
        self.send(data)

    def sendmsg(
        self, buffers: Iterable[Any], ancillary: object = (), flags: int = 0, address: Address | None = None, /
    ) -> int:
        return self.sendto(b"".join(buffers), address or self._peer)

    def _receive(self, size: int, flags: int) -> bytes:
        """Returns the next datagram whole."""
        if self.descriptor < 0:
            raise os_error(errno.EBADF)
        if size < 0:
            raise ValueError("negative buffersize in recv")
        process, inbox = Running.process, self.inbox
        if not inbox:
            timeout = 0 if flags & _DONTWAIT else self._timeout
            process.wait(inbox.__len__, self._receive_timeout if timeout is None else timeout)
            if not inbox:
                raise TimeoutError("timed out") if timeout else BlockingIOError(errno.EAGAIN, _WOULD_BLOCK)
        process.activity += 1
        return inbox[0] if flags & _PEEK else inbox.popleft()

    def _sender_of(self, datagram: bytes) -> Address | None:
        return datagram.sender if isinstance(datagram, _LocalDatagram) else (LOOPBACK, Running.process.port)

    def recv(self, size: int, flags: int = 0) -> bytes:
        return self._receive(size, flags)[:size]

    def recvfrom(self, size: int, flags: int = 0) -> tuple[bytes, Address | None]:
        datagram = self._receive(size, flags)
        return datagram[:size], self._sender_of(datagram)

    def recv_into(self, buffer: Any, nbytes: int = 0, flags: int = 0) -> int:
        return self.recvfrom_into(buffer, nbytes, flags)[0]

    def recvfrom_into(self, buffer: Any, nbytes: int = 0, flags: int = 0) -> tuple[int, Address | None]:
        view = memoryview(buffer).cast("B")
        if nbytes > len(view):
            raise ValueError("buffer too small for requested bytes")
        data, sender = self.recvfrom(nbytes or len(view), flags)
        view[: len(data)] = data
        return len(data), sender

    def recvmsg(self, size: int, ancillary: int = 0, flags: int = 0) -> tuple[bytes, list[Any], int, Address | None]:
        datagram = self._receive(size, flags)
        return datagram[:size], [], int(socket.MSG_TRUNC) if len(datagram) > size else 0, self._sender_of(datagram)

    def recvmsg_into(self, buffers: Iterable[Any], ancillary: int = 0, flags: int = 0) -> tuple[Any, ...]:
        views = [memoryview(buffer).cast("B") for buffer in buffers]
        data, *rest = self.recvmsg(sum(map(len, views)), ancillary, flags)
        size = len(data)
        for view in views:
            view[: len(data)], data = data[: len(view)], data[len(view) :]
        return size, *rest


# Plain integers, because `&` on the enum costs more than the rest of a receive.
_DONTWAIT, _PEEK = int(socket.MSG_DONTWAIT), int(socket.MSG_PEEK)
_WOULD_BLOCK = os.strerror(errno.EAGAIN)


def _bound_to(port: int) -> Socket | None:
    return next((one for one in Running.process.sockets.values() if one._name and one._name[1] == port), None)


def _sends_in_step() -> int:
    return [output[0] for output in Running.process.output].count("send")


def _socketpair(*_: object, **__: object) -> NoReturn:
    raise Unavailable("socketpair is not available: wake a thread with threading.Event or queue.Queue")


def _setdefaulttimeout(seconds: float | None) -> None:
    Running.process.default_timeout = _checked_timeout(seconds)


def install() -> None:
    """Patches the modules in place, so that `create_connection`, `asyncio` and others cannot open a real socket."""
    members = {
        "socket": Socket,
        "SocketType": Socket,
        "socketpair": _socketpair,
        "close": _no_descriptors,
        "dup": _no_descriptors,
        "getdefaulttimeout": lambda: Running.process.default_timeout,
        "setdefaulttimeout": _setdefaulttimeout,
        **_CONSTANTS,
        **resolver.FUNCTIONS,
    }
    _socket.__dict__.update(members)
    # `socket.getaddrinfo` calls the one in `_socket`, and turns its numbers into enums.
    socket.__dict__.update(members, getaddrinfo=socket.getaddrinfo)
    vars(socket)["__all__"].extend(_CONSTANTS)
