"""Loads a program, and starts and kills its processes for runtime.ts."""

import gc
import json
import linecache
import os
import signal
import sys
from functools import lru_cache
from traceback import walk_tb
from types import FrameType, ModuleType, SimpleNamespace
from typing import Any, ClassVar

from . import modules, system, threads
from .causes import cause_of, waits_for_input
from .disk import Disk, replace_folder, written_in
from .errors import Unavailable
from .modules import PROGRAM
from .observer import Options, Tracing
from .places import place, place_of, place_with_callers
from .scheduler import Host, Killed, Process, Running
from .variables import Equality

# The host stops a stuck process with this signal, which programs do not use.
STOP = int(signal.SIGVTALRM)

# runtime.ts enforces this limit.
MAX_MEGABYTES = 500

_READS_INPUT = "reads standard input, which is empty here"

_LIBRARY = [path for path in sys.path if path]
_ENVIRONMENT = dict(os.environ)

# What one run has left here must not reach the next.
_SCRATCH = ("/tmp", "/var/tmp", "/dev/shm", os.path.expanduser("~"))

# A search runs the same program hundreds of times.
_compile = lru_cache(maxsize=1)(compile)


class _Memory:
    """All runs share one interpreter, whose memory runtime.ts limits."""

    RESERVE = 8_000_000
    # Freed after a failure, so that there is room to report a MemoryError.
    reserve: ClassVar[bytes | None] = None

    @classmethod
    def release(cls) -> None:
        """Call it when the running process has to end. Its variables may be too large to report."""
        cls.reserve = None
        Running.process.observer = None
        Tracing.switch(None)

    @classmethod
    def recover(cls) -> None:
        """What a failed run has left in reference cycles must not count against the next run."""
        if cls.reserve is None:
            gc.collect()
            cls.reserve = bytes(cls.RESERVE)


class Program:
    """The processes of one run."""

    # The Python files of the program that is loaded.
    sources: ClassVar[list[bytes]] = []

    def __init__(self, files: str, main: str) -> None:
        contents = {name: text.encode(errors="replace") for name, text in json.loads(files).items()}
        os.chdir("/")
        replace_folder(PROGRAM, contents)
        for folder in _SCRATCH:
            replace_folder(folder, {})
        modules.forget_program()
        Tracing.forget_program()
        Equality.read_program(contents.values())
        threads.stop_preempting()
        linecache.clearcache()
        Unavailable.last_reason = None
        os.environ.clear()
        os.environ.update(_ENVIRONMENT)
        self._path = PROGRAM + main
        sys.path[:] = [os.path.dirname(self._path), PROGRAM, *_LIBRARY]
        self._given = dict(contents)
        self._code = {name: content for name, content in contents.items() if name == main or name.endswith(".py")}
        self._source = contents.pop(main)
        Program.sources = [self._source, *(content for name, content in contents.items() if name.endswith(".py"))]
        self._data = {name: content for name, content in contents.items() if not name.endswith(".py")}
        self._disks: dict[str, Disk] = {}
        self._processes: dict[str, Process] = {}
        self._crashed: set[str] = set()
        self._has_begun = False

    def start(self, host: Host, ids: str, seed: int, now: int, options: str) -> str:
        """Prepares a process with its main thread, and returns its working directory."""
        own, *others = ids.split()
        disk = self._disks.setdefault(own, Disk(f"/disks/{own}", self._data))
        disk.mount()
        argv = [self._path, str(system.PORT + int(own, 16)), own, *others]
        process = Process(host, argv, seed, now, disk, Options(**json.loads(options)))
        main = process.modules["__main__"] = ModuleType("__main__")
        main.__file__ = self._path
        process.spawn(lambda: self._main(main), daemon=False)
        self._processes[own] = process
        return disk.folder

    def inherited(self, own: str) -> str:
        """The files that a replica may have written before a crash, as JSON. /tmp and PROGRAM outlast it, too."""
        if own not in self._crashed:
            return "[]"
        folders = {self._disks[own].folder: self._data, "/tmp": {}, PROGRAM: self._given}
        return json.dumps([path for folder, given in folders.items() for path in written_in(folder, given)])

    def ask(self, own: str, question: str) -> None:
        """Sets a probe for the process's next step."""
        self._processes[own].question = question

    def sites(self) -> str:
        # Only a replay needs this module, and compiling it would slow down every start.
        from .facts import sites_in

        return sites_in(self._code)

    def watch(self, watch: str) -> object:
        """Call it before the first process starts."""
        from .facts import Recorder

        return Recorder(self._code, json.loads(watch))

    def inspect(self, own: str) -> str:
        process = self._processes[own]
        assert process.observer
        process.enter()
        return process.observer.state({thread.number: thread.deadline for thread in process.threads})

    def _main(self, module: ModuleType) -> None:
        # `compile` gives neither the file nor the line for this error.
        before, null, _ = self._source.partition(b"\0")
        if null:
            line = before.count(b"\n") + 1
            raise SyntaxError("source code cannot contain null bytes", (self._path, line, None, None))

        code: Any = _compile(self._source, self._path, "exec")
        modules.run(code, module)

    def run(self, own: str, number: int) -> None:
        """Runs a thread from its start to its end. It is suspended whenever it waits."""
        process = self._processes[own]
        process.enter()
        if not self._has_begun:
            # Only now is the last process of the run before unreachable.
            self._has_begun = True
            _Memory.recover()
        process.begin_probe()
        thread = process.thread = next(thread for thread in process.threads if thread.number == number)
        try:
            failure = None
            try:
                thread.work()
            except BaseException as raised:
                failure = raised
                if isinstance(raised, MemoryError):
                    _Memory.release()
            if process.dead:
                return
            thread.done = True
            process.threads.remove(thread)
            if all(other.daemon for other in process.threads):
                process.end("exit", *_explain(failure))
            if failure is not None:
                _report(failure)
            process.host.switch(0, process.next_thread().number)
        except Killed:
            pass

    def kill(self, own: str, slow_disk: bool) -> None:
        """Each thread unwinds when the host resumes it."""
        process = self._processes.pop(own)
        process.disk.crash(slow_disk)
        process.dead = True
        self._crashed.add(own)


def _explain(failure: BaseException | None) -> tuple[object, ...]:
    """The text, the place and, if it is known, the cause."""
    process = Running.process
    cause = cause_of(failure, Program.sources, (process.disk.folder, "/tmp", PROGRAM), has_run=process.activity > 0)
    text, where = _describe(failure)
    if cause == "unsupported" and (failure is None or isinstance(failure, SystemExit)):
        other = f"it {_READS_INPUT}" if waits_for_input(Program.sources) else None
        text += f" ({reason})" if (reason := Unavailable.last_reason or other) else ""
    return (text, where, cause) if cause else (text, where)


def _describe(failure: BaseException | None) -> tuple[str, object]:
    if failure is None:
        is_empty = not Program.sources[0].strip()
        return "reaches the end of its program" + (" (the file is empty)" if is_empty else ""), None
    if isinstance(failure, SyntaxError) and (failure.filename or "").startswith(PROGRAM):
        return f"raises {type(failure).__name__}: {failure.msg}", place(failure.filename or "", failure.lineno)
    lines = [(frame.f_code, line) for frame, line in walk_tb(failure.__traceback__)]
    where = place_with_callers((code, line) for code, line in reversed(lines) if code.co_filename.startswith(PROGRAM))
    if isinstance(failure, SystemExit):
        return f"exits with status {_exit_status(failure)}{_caught_error(failure)}", where
    text = f"raises {type(failure).__name__}: {failure}".removesuffix(": ")[: system.LONGEST_LINE]
    if isinstance(failure, MemoryError):
        text += f" (the limit is {MAX_MEGABYTES} MB for all replicas together)"
    if isinstance(failure, ModuleNotFoundError):
        text += " (it needs all of its own files, and only the standard library is installed)"
    return text, where


def _exit_status(ending: SystemExit) -> str:
    """Python treats any argument of `sys.exit` but a number or None as a message, and exits with status 1."""
    if ending.code is None or isinstance(ending.code, int):
        return str(int(ending.code or 0))

    message = str(ending.code)[: system.LONGEST_LINE]
    return f'1 and the message "{message}"'


def _caught_error(ending: SystemExit) -> str:
    """Some programs catch every error and exit, which hides the line that matters."""
    caught = ending.__context__
    lines = list(walk_tb(caught.__traceback__)) if caught else []
    if not lines or not lines[-1][0].f_code.co_filename.startswith(PROGRAM):
        return ""

    frame, line = lines[-1]
    return f" after catching {type(caught).__name__} from {frame.f_code.co_filename.removeprefix(PROGRAM)}:{line}"


def _report(failure: BaseException) -> None:
    if isinstance(failure, MemoryError):
        # The other threads have no memory left either.
        _Memory.release()
        Running.process.end("exit", *_explain(failure))
    if not isinstance(failure, (SystemExit, Killed)):
        Running.process.output.append(("error", *_explain(failure)))


def _stop(_: int, frame: FrameType | None) -> None:
    _Memory.release()
    if Running.process.activity == 0 and waits_for_input(Program.sources):
        Running.process.output.append(("error", _READS_INPUT, place_of(frame), "unsupported"))
    Running.process.end("stuck", "never yields control", place_of(frame))


system.install()
modules.install()
threads.__dict__.update(
    _ExceptHookArgs=lambda args: SimpleNamespace(
        exc_type=args[0], exc_value=args[1], exc_traceback=args[2], thread=args[3]
    ),
    _excepthook=lambda args: _report(args.exc_value),
)
# Without `_queue`, `queue` builds on our locks.
vars(sys)["modules"].update(_thread=threads, _queue=None)
signal.signal(STOP, _stop)
