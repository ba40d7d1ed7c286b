"""Finds a program's variables and reports what changed. It avoids the program's own `__repr__` and `__eq__`, so that
watching a run does not change it."""

import sys
from collections import deque
from collections.abc import Iterable
from datetime import datetime, timedelta
from enum import Enum
from itertools import compress, count, islice
from operator import ne
from types import BuiltinFunctionType, FrameType, FunctionType, MethodType, ModuleType
from typing import Any

from .modules import PROGRAM

SCALARS = frozenset((type(None), bool, int, float, str, bytes))
SEQUENCES = (list, deque)
SETS = (set, frozenset)
CODE = (FunctionType, BuiltinFunctionType, MethodType, ModuleType)
NO_DATA = (*CODE, type, property, staticmethod, classmethod)
ROLES = ("LEADER", "CANDIDATE", "FOLLOWER")

DEEPEST = 3
LONGEST_TEXT = 300
MOST_INLINE_ITEMS = 12
MOST_ITEMS = 20_000

# `VariableChange` in engine/playback/events.ts.
type Change = dict[str, object]


def _is_own(kind: type) -> bool:
    return getattr(sys.modules.get(kind.__module__), "__file__", "").startswith(PROGRAM)


def _fields(value: object) -> dict[str, Any] | None:
    """The attributes of an instance of one of the program's classes."""
    kind = type(value)
    if isinstance(value, (dict, list, set, tuple, Enum, type)) or not _is_own(kind):
        return None
    if kind.__dictoffset__:
        return vars(value)
    return {name: getattr(value, name, None) for name in getattr(kind, "__slots__", ())}


def _text(value: Any, depth: int = 0) -> str:
    kind = type(value)
    if kind in SCALARS:
        return repr(value)[:LONGEST_TEXT] if kind is not int or value.bit_length() < 900 else "…"
    if isinstance(value, Enum):
        return f"{kind.__name__}.{value.name}"
    if isinstance(value, (type, *CODE)):
        return value.__name__
    if isinstance(value, (datetime, timedelta)):
        return str(value)
    if depth == DEEPEST:
        return "…"
    is_named = isinstance(value, tuple) and hasattr(kind, "_fields")
    fields = kind._asdict(value) if is_named else _fields(value)
    if fields is not None:
        form, parts = kind.__name__ + "(%s)", (f"{k}={_text(v, depth + 1)}" for k, v in fields.items())
    elif isinstance(value, dict):
        form, parts = "{%s}", (f"{_text(k, depth + 1)}: {_text(v, depth + 1)}" for k, v in dict.items(value))
    elif isinstance(value, (tuple, *SEQUENCES, *SETS)):
        form = "(%s)" if isinstance(value, tuple) else "{%s}" if isinstance(value, SETS) else "[%s]"
        parts = (_text(item, depth + 1) for item in value)
    else:
        return f"<{kind.__name__}>"
    shown = list(islice(parts, MOST_INLINE_ITEMS))
    return (form % ", ".join(shown + ["…" for _ in islice(parts, 1)]))[:LONGEST_TEXT]


class _Same:
    """Equals an object for as long as its attributes stay the same."""

    def __init__(self, value: object, fields: object) -> None:
        self.value, self.fields = value, fields

    def __eq__(self, other: object) -> bool:
        if other is not self.value:
            return False
        return self.fields is None or self.fields == (getattr(other, "__dict__", None) or _fields(other))


# Equals nothing, and never lets Python ask the other side.
_NEW = _Same(object(), None)


def _shadow(value: Any, depth: int = 0) -> Any:
    """A copy that equals the value until it changes. Comparing runs in C, far faster than describing a log anew."""
    if type(value) in SCALARS:
        return value
    if depth <= DEEPEST:
        if isinstance(value, dict):
            return {key: _shadow(item, depth + 1) for key, item in dict.items(value)}
        if isinstance(value, SETS):
            return set(value)
        for kind in (list, tuple, deque):
            if isinstance(value, kind):
                return kind(_shadow(item, depth + 1) for item in value)
    return _Same(value, _shadow(_fields(value), depth) if depth < DEEPEST else None)


class Watcher:
    def __init__(self) -> None:
        self._replica: object = None
        self._shadows: dict[str, Any] = {}
        # The variables that hold objects, which are shown attribute by attribute.
        self._classes: dict[str, str] = {}

    def changes(self, frames: Iterable[FrameType]) -> list[Change]:
        changes: list[Change] = []
        names: set[str] = set()
        self._visit("", self._roots(frames), {id(self._replica)}, names, changes)
        for known in (self._shadows, self._classes):
            for name in sorted(known.keys() - names):
                del known[name]
                changes.append({"name": name, "text": None})
        return changes

    def _roots(self, frames: Iterable[FrameType]) -> dict[str, Any]:
        """The attributes of the object that runs the main loop, or else of the largest one, and the globals. In a
        program without objects, the locals too."""
        scope = vars(sys.modules["__main__"])
        if self._replica is None:
            for frame in frames:
                scope = {**scope, **frame.f_locals}
            candidates = [scope["self"]] if _fields(scope.get("self")) else scope.values()
            self._replica = max((None, *candidates), key=lambda value: len(_fields(value) or ()))
            if self._replica is not None:
                return self._roots(())
        fields = _fields(self._replica) or {}
        # Some programs keep their log in the class.
        others = {
            name: value
            for name, value in (scope | vars(type(self._replica))).items()
            if not isinstance(value, NO_DATA) and name[0].islower() and name not in fields
        }
        return fields | others

    def _visit(self, prefix: str, scope: dict[str, Any], seen: set[int], names: set[str], out: list[Change]) -> None:
        for key, value in scope.items():
            name = prefix + key
            fields = None if type(value) in SCALARS else _fields(value)
            if fields is None or prefix.count(".") == DEEPEST:
                names.add(name)
                if change := self._change(name, value):
                    self._classes.pop(name, None)
                    out.append(change)
            elif id(value) not in seen:
                seen.add(id(value))
                names.add(name)
                if self._classes.get(name) != type(value).__name__:
                    self._shadows.pop(name, None)
                    self._classes[name] = type(value).__name__
                    out.append({"name": name, "text": self._classes[name]})
                self._visit(name + ".", fields, seen, names, out)

    def _change(self, name: str, value: Any) -> Change | None:
        before = self._shadows.get(name, _NEW)
        try:
            if before == value:
                return None
            return self._describe(name, value, before)
        except Exception:
            # Python fell back on an `__eq__` of the program, which could not compare with a shadow.
            return self._describe(name, value, _NEW)

    def _describe(self, name: str, value: Any, before: Any) -> Change | None:
        if not isinstance(value, (dict, *SEQUENCES)) or len(value) > MOST_ITEMS:
            self._shadows[name] = _shadow(value)
            text = _text(value)
            is_opaque = text[0] == "<" and before is _NEW
            return None if is_opaque else {"name": name, "text": text + self._role_constant(name, value)}
        kind = dict if isinstance(value, dict) else list if isinstance(value, list) else deque
        whole = type(before) is not kind
        shadow = self._shadows[name] = kind() if whole else before
        items = _update_dict(shadow, value) if kind is dict else _update_list(shadow, value)
        return {"name": name, "text": kind.__name__, "size": len(value), "items": items, "whole": whole}

    def _role_constant(self, name: str, value: object) -> str:
        """Explains `state = 2` if the program says `LEADER = 2`."""
        if type(value) is not int or not name.lower().endswith(("role", "state", "status", "mode", "type")):
            return ""
        module = vars(sys.modules["__main__" if self._replica is None else type(self._replica).__module__])
        classes = [vars(kind) for kind in module.values() if isinstance(kind, type) and _is_own(kind)]
        for scope in (module, *classes):
            for constant, number in scope.items():
                if type(number) is int and number == value and constant.removesuffix("_STATE").endswith(ROLES):
                    return f" ({constant})"
        return ""


def _update_list(shadow: Any, value: Any) -> list[tuple[object, str | None]]:
    changed = [*compress(count(), map(ne, shadow, value)), *range(len(shadow), len(value))]
    while len(shadow) > len(value):
        shadow.pop()
    shadow.extend([None] * (len(value) - len(shadow)))
    for index in changed:
        shadow[index] = _shadow(value[index], 1)
    return [(index, _text(value[index])) for index in changed]


def _update_dict(shadow: Any, value: Any) -> list[tuple[object, str | None]]:
    items: list[tuple[object, str | None]] = []
    for key in shadow.keys() - value.keys():
        del shadow[key]
        items.append((_text(key), None))
    for key, item in dict.items(value):
        if shadow.get(key, _NEW) != item:
            shadow[key] = _shadow(item, 1)
            items.append((_text(key), _text(item)))
    return items
