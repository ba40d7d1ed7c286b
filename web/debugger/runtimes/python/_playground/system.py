"""Replaces the operating system for programs: output and randomness here, the rest in the modules that it installs."""

import _random
import io
import os
import sys
from types import FunctionType, ModuleType
from typing import Any, NoReturn

from . import clock, polling, sockets
from .errors import Unavailable
from .places import line_of, place_of
from .scheduler import MAX_OUTPUT_PER_STEP, Running

PORT = 4000
LONGEST_LINE = 500


class SeededRandom(_random.Random):
    def seed(self, n: object = None, /) -> None:
        super().seed(Running.process.entropy.getrandbits(64) if n is None else n)


class Output(io.TextIOBase):
    encoding = "utf-8"

    def writable(self) -> bool:
        return True

    def write(self, text: str, /) -> int:
        process = Running.process
        *lines, rest = (process.unfinished_line + text).split("\n")
        process.unfinished_line = rest[:LONGEST_LINE]
        if lines and len(process.output) < MAX_OUTPUT_PER_STEP:
            if not process.options.records:
                process.output.append(("print", "", None))
            else:
                place = line_of(sys._getframe())
                process.output.extend(("print", line[:LONGEST_LINE], place) for line in lines)
        if lines:
            process.printed()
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
    raise Unavailable("asyncio and alarms do not run in virtual time: use select or threading")


def _sync(file: Any) -> None:
    process = Running.process
    process.disk.sync(file if isinstance(file, int) else file.fileno())
    if ("synced",) not in process.output:
        process.output.append(("synced",))


def _replace(name: str, **members: object) -> None:
    """Programs get a patched copy of a module. Pyodide keeps the real one."""
    module = ModuleType(name)
    vars(module).update(vars(__import__(name)))
    for key, value in members.items():
        # Like a built-in function, it must stay unbound as a class attribute.
        vars(module)[key] = staticmethod(value) if isinstance(value, FunctionType) else value
    sys.modules[name] = module


def install() -> None:
    sockets.install()
    _replace("select", **polling.MEMBERS)
    _replace("time", **clock.MEMBERS)
    _replace("datetime", datetime=clock.DateTime)
    _replace("_random", Random=SeededRandom)
    _replace("asyncio", run=_unavailable, get_event_loop=_unavailable, new_event_loop=_unavailable)
    _replace("signal", alarm=_unavailable, setitimer=_unavailable)
    fdopen, write = os.fdopen, os.write
    os.__dict__.update(
        getpid=lambda: Running.process.port,
        fdopen=lambda file, *more, **named: Output() if file in (1, 2) else fdopen(file, *more, **named),
        write=lambda file, data: OutputBytes().write(data) if file in (1, 2) else write(file, data),
        urandom=lambda size: Running.process.entropy.randbytes(size),
        fsync=_sync,
        _exit=lambda code: Running.process.end("exit", f"exits with status {code}", place_of(sys._getframe())),
    )
    os.__dict__.update(fdatasync=os.fsync)
    # Callbacks for forks would keep the modules of every process alive.
    del os.fork, os.register_at_fork
    sys.__dict__.update(__stdout__=Output(), __stderr__=Output())
