"""Tells why a program failed: `Cause` in guest.ts."""

import errno
import os
import re
from collections.abc import Iterable

from pyodide.ffi import JsException  # pyright: ignore[reportMissingImports]

from .errors import NetworkRefused, Unavailable, UnixSocket
from .modules import PROGRAM

_PYTHON2_MODULES = frozenset("ConfigParser Queue SocketServer StringIO cPickle cStringIO thread urllib2".split())
_PYTHON2_NAMES = frozenset("basestring long raw_input unicode xrange".split())
_OS_FUNCTIONS_OF_LINUX = frozenset(
    "fork register_at_fork nice getpriority setpriority sched_getaffinity sched_setaffinity getloadavg mkfifo".split()
)
_PRINT_STATEMENT = r"""(^|:)\s*print(\s+[\w"']|\s*["']|\s*>>)"""
_PYTHON3 = rb"""\A#!.*python3|^[^#\n]*(\bf["'][^\n]*\{|\bdef .*\) *->)"""
_UNIX_SOCKET = rb"^[^#\n]*\bsocket\([^)]*\bAF_UNIX\b"
_UDP = rb"^[^#\n]*\b(AF_INET|SOCK_DGRAM)\b"
# Every program for the course's protocol has both.
_OF_COURSE = (rb"(\bSOCK_DGRAM|UDPServer)\b", rb"(?i)hello")
# How a program fails if it expects other arguments, settings or input than the course gives it.
_WRONG_START = (SystemExit, LookupError, ValueError, OSError, EOFError, AssertionError)


def cause_of(failure: BaseException | None, sources: list[bytes], own: Iterable[str], has_run: bool) -> str | None:
    """`own` are the folders that the program may use. It `has_run` once it has sent or received a datagram."""

    def has(pattern: bytes) -> bool:
        return any(re.search(pattern, source, re.MULTILINE) for source in sources)

    if isinstance(failure, MemoryError):
        return "memory"
    # One old habit in a program for Python 3 is an ordinary mistake.
    if not has_run and _is_python2(failure) and not has(_PYTHON3):
        return "python2"
    # Such a program expects other arguments, so it may fail in any way before it opens its socket.
    if (isinstance(failure, UnixSocket) or has(_UNIX_SOCKET)) and not has(_UDP):
        return "unix-socket"
    # Libraries wrap errors: urllib as an argument, others with `raise … from`.
    wrapped = [failure, failure.__cause__, *failure.args[:1]] if failure else []
    if any(_is_trespass(one, own) for one in wrapped):
        return "trespass"
    if isinstance(failure, SyntaxError) and (failure.filename or "").startswith(PROGRAM):
        return "syntax"
    if any(map(_is_lacking, wrapped)):
        return "unsupported"
    if has_run:
        return None
    gives_up = failure is None or isinstance(failure, SystemExit)
    has_other_protocol = (gives_up or isinstance(failure, _WRONG_START)) and not _is_of_course(sources)
    return "unsupported" if has_other_protocol or (gives_up and Unavailable.last_reason) else None


def waits_for_input(sources: list[bytes]) -> bool:
    """Whether the program seems to get its messages on standard input."""
    return not _is_of_course(sources) and any(re.search(rb"\bstdin\b|\binput\(", source) for source in sources)


def _is_of_course(sources: list[bytes]) -> bool:
    return all(any(re.search(pattern, source) for source in sources) for pattern in _OF_COURSE)


def _is_lacking(failure: object) -> bool:
    """Whether CPython on Linux might not have raised this."""
    if isinstance(failure, OSError):
        is_missing = failure.errno in (errno.ENOSYS, errno.ENOSPC) or "emscripten" in str(failure)
        return isinstance(failure, Unavailable) or is_missing
    if isinstance(failure, AttributeError):
        return failure.obj is os and failure.name in _OS_FUNCTIONS_OF_LINUX
    # `pickle` raises the same class for an empty file, which is the program's own bug.
    if isinstance(failure, EOFError):
        return failure.args == ("EOF when reading a line",)
    return isinstance(failure, ModuleNotFoundError)


def _is_python2(failure: BaseException | None) -> bool:
    if isinstance(failure, SyntaxError):
        return re.search(_PRINT_STATEMENT, failure.text or "") is not None
    if isinstance(failure, ModuleNotFoundError):
        return failure.name in _PYTHON2_MODULES
    return isinstance(failure, NameError) and failure.name in _PYTHON2_NAMES


def _is_trespass(failure: object, own: Iterable[str]) -> bool:
    if isinstance(failure, (FileNotFoundError, PermissionError)) and isinstance(failure.filename, (str, bytes)):
        path = os.path.abspath(os.fsdecode(failure.filename)) + "/"
        return not any(path.startswith(folder.rstrip("/") + "/") for folder in own)
    if isinstance(failure, ImportError):
        return failure.name == "js"
    return isinstance(failure, (NetworkRefused, UnixSocket, JsException))
