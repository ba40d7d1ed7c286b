"""Gives each process its own modules: the program's, and the stateful ones of the standard library."""

import sys
from collections.abc import Callable, Sequence
from importlib.machinery import ModuleSpec, PathFinder
from types import CodeType, ModuleType
from typing import Any

PROGRAM = "/program/"

STATEFUL = frozenset(
    "__main__ concurrent logging queue random sched".split()
    + "secrets selectors socketserver statistics tempfile threading".split()
)

# The modules that each process imports for itself, with their compiled code.
_private: dict[str, tuple[ModuleSpec, CodeType | None]] = {}

# Each is called with the code of one of the program's files before it runs.
before_running: list[Callable[[CodeType], None]] = []

# In a replay, these run instead of the program's files.
rewritten: dict[str, CodeType] = {}


def run(code: CodeType, module: ModuleType) -> None:
    if code.co_filename.startswith(PROGRAM):
        code = rewritten.get(code.co_filename, code)
        for prepare in before_running:
            prepare(code)
    exec(code, vars(module))


def swap(modules: dict[str, ModuleType]) -> dict[str, ModuleType]:
    """Installs the modules of one process, and returns those of the previous one."""
    table = sys.modules
    before = {name: table.pop(name) for name in ("__main__", *_private) if name in table}
    table.update(modules)
    return before


def forget_program() -> None:
    rewritten.clear()
    for name, (spec, _) in list(_private.items()):
        if _is_of_program(spec):
            del _private[name]
            sys.modules.pop(name, None)
    for path in [path for path in sys.path_importer_cache if not path.startswith("/lib")]:
        del sys.path_importer_cache[path]


def own_modules() -> dict[str, ModuleType]:
    """The program's modules that the running process has imported."""
    own = (name for name, (spec, _) in _private.items() if _is_of_program(spec))
    return {name: sys.modules[name] for name in own if name in sys.modules}


def _is_of_program(spec: ModuleSpec) -> bool:
    return (spec.origin or "").startswith(PROGRAM)


class Importer:
    """Compiles a private module once, and runs it for each process that imports it."""

    def find_spec(self, name: str, path: Sequence[str] | None, target: object = None) -> ModuleSpec | None:
        if name not in _private:
            found = PathFinder.find_spec(name, path)
            if found is None:
                return None
            if found.origin is None:
                # A folder without __init__.py.
                found.submodule_search_locations = list(found.submodule_search_locations or ())
                found.origin = found.submodule_search_locations[0]
            if not _is_of_program(found) and name.partition(".")[0] not in STATEFUL:
                return found
            loader: Any = found.loader
            _private[name] = (found, loader and loader.get_code(name))
        found, _ = _private[name]
        spec = ModuleSpec(name, self, origin=found.origin)  # pyright: ignore[reportArgumentType]
        spec.has_location = True
        spec.submodule_search_locations = found.submodule_search_locations
        return spec

    def create_module(self, spec: ModuleSpec) -> None:
        return None

    def exec_module(self, module: ModuleType) -> None:
        if code := _private[module.__name__][1]:
            run(code, module)


def install() -> None:
    for name in [name for name in sys.modules if name.partition(".")[0] in STATEFUL]:
        del sys.modules[name]
    sys.meta_path.insert(sys.meta_path.index(PathFinder), Importer())
    sys.dont_write_bytecode = True
