"""Finds where a program keeps its state: in an object, a dict, a module, a class, globals or locals.

`isinstance` and `vars` call a value's `__getattribute__`, which may be the program's code. So whatever reads the
program's values uses `issubclass` and `dict_of` instead.
"""

import re
import sys
from collections import UserDict, UserList, deque
from collections.abc import Mapping
from enum import Enum
from functools import lru_cache
from types import BuiltinFunctionType, FrameType, FunctionType, MethodType, ModuleType, SimpleNamespace
from typing import Any, NamedTuple

from .modules import PROGRAM, own_modules

SCALARS = frozenset((type(None), bool, int, float, str, bytes))
CODE = (FunctionType, BuiltinFunctionType, MethodType, ModuleType)
NO_DATA = (*CODE, type, property, staticmethod, classmethod)
# Classes of the standard library that keep the program's data in their attributes.
_WRAPPERS = frozenset((SimpleNamespace, UserDict, UserList))

MAX_DEPTH = 3
MAX_FIELDS_OF_DICT = 40
# Until it has found a term and a log, it looks after each of the first steps, and then less and less often.
EAGER_STEPS = 16

MISSING = object()

_PARTS = re.compile(
    r"(?P<term>(cur|curr|current|my|election)?term(num|number|id)?)"
    r"|(?P<log>(raft|my|transaction|command|entry)?(logs?|(log)?entries))"
    r"|(?P<vote>voted(for|to|candidate)(id)?|myvote)"
    r"|(?P<commit>(last)?commit(t?ed)?(index|idx|length|len))"
)

type Scope = Mapping[str, Any]


@lru_cache(maxsize=4096)
def _part_named(name: str) -> str | None:
    """The part of Raft's state that a name suggests."""
    match = _PARTS.fullmatch(name.replace("_", "").lower())
    return match and match.lastgroup


def names_a_log(name: str) -> bool:
    return _part_named(name) == "log"


def is_own(kind: type) -> bool:
    return _is_own_module(sys.modules.get(kind.__module__))


def _is_own_module(module: object) -> bool:
    return isinstance(module, ModuleType) and (vars(module).get("__file__") or "").startswith(PROGRAM)


def attributes(value: object) -> dict[str, Any] | None:
    """The attributes of an instance of one of the program's classes."""
    kind = type(value)
    if kind in _WRAPPERS:
        return vars(value)
    if issubclass(kind, (dict, list, deque, set, tuple, Enum, type)) or not is_own(kind):
        return None
    if kind.__dictoffset__:
        return dict_of(value)
    return {name: _slot(value, name) for name in getattr(kind, "__slots__", ())}


def _slot(value: object, name: str) -> Any:
    """For an empty slot, `getattr` would call the program's `__getattr__`."""
    try:
        return object.__getattribute__(value, name)
    except AttributeError:
        return None


def dict_of(value: object) -> dict[str, Any]:
    """Empty for an object without a `__dict__`."""
    return object.__getattribute__(value, "__dict__") if type(value).__dictoffset__ else {}


def _is_record(value: dict[Any, Any], depth: int = 0) -> bool:
    """Whether a dict holds Raft's state under fixed keys. A message does not count, nor does a store of strings."""
    if len(value) > MAX_FIELDS_OF_DICT or depth == MAX_DEPTH:
        return False
    if not all(type(key) is str and key.isidentifier() and key not in ("src", "dst") for key in value):
        return False
    return any(
        _is_record(item, depth + 1) if type(item) is dict else type(item) is not str and _part_named(key)
        for key, item in value.items()
    )


def _data_in(scope: Scope) -> dict[str, Any]:
    return {name: value for name, value in scope.items() if name[0].islower() and not issubclass(type(value), NO_DATA)}


class Namespace(NamedTuple):
    """A module or a class that holds state. Any other is only a value, as in `self.role = Leader`."""

    owner: object


def fields_of(value: Any) -> Scope | None:
    """The fields of a value that is shown field by field, each as a variable of its own."""
    kind = type(value)
    if kind in SCALARS or kind is list:
        return None
    if kind is dict:
        return value if _is_record(value) else None
    return _data_in(vars(value.owner)) if kind is Namespace else attributes(value)


def _parts_in(scope: Scope, depth: int = 0, seen: set[int] | None = None) -> dict[str, int]:
    """The parts of Raft's state that can be reached from a scope, each with its least depth."""
    seen = set() if seen is None else seen
    parts = {part: depth for name in scope if (part := _part_named(name))}
    for value in scope.values() if depth < MAX_DEPTH else ():
        if not issubclass(type(value), NO_DATA) and id(value) not in seen and (fields := fields_of(value)):
            seen.add(id(value))
            parts = _parts_in(fields, depth + 1, seen) | parts
    return parts


def _is_enough(parts: Mapping[str, int]) -> bool:
    return "term" in parts and "log" in parts


class Roots:
    """The names with which variables begin."""

    def __init__(self) -> None:
        self.is_settled = False
        self.has_looked = False
        self._has_enough = False
        self._steps = 0
        self._replica: Any = None
        # Where the replica's object is kept. Some programs replace it whenever the role changes.
        self._holder: tuple[Scope, str] | None = None
        # After the replica's attributes and its class, in this order.
        self._scopes: list[Scope] = []
        self._namespaces: dict[str, Namespace] = {}
        # The frames whose locals are variables, or hold the replica.
        self._frames: list[FrameType] = []

    @property
    def replica(self) -> Any:
        if self._holder is not None:
            held = self._holder[0].get(self._holder[1])
            if held is not self._replica and attributes(held):
                self._replica = held
        return self._replica

    def all(self) -> dict[str, Any]:
        replica = self.replica
        found = dict(attributes(replica) or {})
        # Some programs keep their log in the class.
        for scope in (vars(type(replica)), *self._scopes):
            for name, value in _data_in(scope).items():
                found.setdefault(name, value)
        return self._namespaces | found if self._namespaces else found

    def value_of(self, path: list[str]) -> Any:
        """The variable that `all` and `fields_of` lead to, or MISSING."""
        replica = self.replica
        value = (dict_of(replica) or attributes(replica) or {}).get(path[0], MISSING)
        if value is MISSING:
            for scope in (vars(type(replica)), *self._scopes):
                value = scope.get(path[0], MISSING)
                if value is not MISSING and not issubclass(type(value), NO_DATA):
                    break
            else:
                value = self._namespaces[path[0]].owner if path[0] in self._namespaces else MISSING
        for key in path[1:]:
            fields = value if type(value) is dict else dict_of(value) or attributes(value)
            value = MISSING if fields is None else fields.get(key, MISSING)
        return value

    def is_bound_by(self, names: frozenset[str], frame: FrameType) -> bool:
        """Whether a frame that binds these names may change a variable. Most only set their own locals."""
        return frame in self._frames or not names.issubset(frame.f_code.co_varnames)

    def is_never_bound_by(self, names: frozenset[str], frame: FrameType) -> bool:
        """Whether these names are plain locals in every call of the frame's function."""
        code = frame.f_code
        if not self.is_settled or any(own.f_code is code for own in self._frames):
            return False

        # A frame that holds state may share this function's cells.
        return names.issubset(code.co_varnames if self._frames else code.co_varnames + code.co_cellvars)

    def locate(self, threads: list[list[FrameType]], has_received: bool) -> bool:
        """Call it at the end of each step until it is settled, with each thread's frames, innermost first. Returns
        whether it has found something new."""
        self._steps += 1
        is_due = has_received if self._has_enough else self._steps <= EAGER_STEPS or self._steps.bit_count() == 1
        if not is_due:
            return False
        before = self.has_looked and (id(self._replica), len(self._scopes), len(self._namespaces))
        self.has_looked = True
        main = vars(sys.modules["__main__"])
        frames = [frame for stack in threads for frame in reversed(stack)]
        frames = [frame for frame in frames if frame.f_locals is not frame.f_globals]
        local_scopes: list[Scope] = [frame.f_locals for frame in frames]
        modules = own_modules()
        self._choose_replica(local_scopes, [main, *local_scopes, *map(vars, modules.values())])
        self._scopes, self._namespaces = [main], {}
        parts = _parts_in(self.all())
        if not _is_enough(parts):
            with_state = [scope for scope in local_scopes if _parts_in(scope).keys() - parts.keys()]
            self._scopes[:0] = with_state or (local_scopes if self._replica is None else [])
            parts = _parts_in(self.all())
        used = {id(scope) for scope in self._scopes}
        if self._holder and self._holder[1] != "self":
            used.add(id(self._holder[0]))
        self._frames = [frame for frame, scope in zip(frames, local_scopes, strict=True) if id(scope) in used]
        for name, module in modules.items():
            self._add_namespace(name.rpartition(".")[2], module, parts)
        # Before the first datagram, the real replica may not exist yet.
        self._has_enough = _is_enough(parts)
        self.is_settled = self._has_enough and has_received
        # An attribute of a class may be only the default for instances that do not exist yet.
        for scope in (main, *map(vars, modules.values())):
            for name, kind in scope.items():
                if issubclass(type(kind), type) and is_own(kind) and "__init__" not in vars(kind):
                    self._add_namespace(name, kind, parts)
        return before != (id(self._replica), len(self._scopes), len(self._namespaces))

    def _add_namespace(self, name: str, owner: object, parts: dict[str, int]) -> None:
        namespace = Namespace(owner)
        if not _is_enough(parts) and (more := _parts_in(fields_of(namespace) or {})).keys() - parts.keys():
            self._namespaces[name] = namespace
            parts.update(more)

    def _choose_replica(self, local_scopes: list[Scope], scopes: list[Scope]) -> None:
        """Takes the object that runs the main loop, unless Raft's state is in another one."""
        held = [(scope, name, value) for scope in scopes for name, value in scope.items() if attributes(value)]
        running = next((scope["self"] for scope in local_scopes if attributes(scope.get("self"))), None)
        # A thread's own object, or a helper's, often has the replica as an attribute.
        is_helper = any(kind.__name__ == "Thread" for kind in type(running).__mro__)

        def rank(value: object) -> tuple[object, ...]:
            fields = attributes(value) or {}
            parts = _parts_in(fields, seen={id(value)})
            runs = value is running and not is_helper
            return _is_enough(parts), _is_enough(parts) and runs, len(parts), runs, -sum(parts.values()), len(fields)

        self._replica = max({id(value): value for _, _, value in held}.values(), key=rank, default=None)
        self._holder = next(((scope, name) for scope, name, value in held if value is self._replica), None)
