"""Reports how a program's variables change. It avoids the program's own `__repr__` and `__eq__`, so that watching a
run does not change it."""

import re
import sys
from collections import deque
from collections.abc import Iterable
from datetime import datetime, timedelta
from enum import Enum
from itertools import compress, count, islice
from operator import is_, ne
from typing import Any

from .roots import CODE, MAX_DEPTH, MISSING, SCALARS, Roots, Scope, attributes, dict_of, fields_of, is_own, names_a_log

SEQUENCES = (list, deque)
SETS = (set, frozenset)
ROLES = ("LEADER", "CANDIDATE", "FOLLOWER")

LONGEST_TEXT = 300
MAX_INLINE_ITEMS = 12
MAX_ITEMS = 20_000

# `VariableChange` in engine/playback/events.ts.
type Change = dict[str, object]


class Equality:
    """A fast comparison calls `__eq__`, `__hash__` and `__getattribute__`, so the program must have none."""

    is_overridden = False

    @classmethod
    def read_program(cls, sources: Iterable[bytes]) -> None:
        cls.is_overridden = any(re.search(rb"__(eq|ne|hash|getattribute)__", source) for source in sources)


class _Key(str):
    """The text of a dict's key or a set's member, which stands in for it."""

    __slots__ = ()


def text_of(value: Any, depth: int = 0) -> str:
    kind = type(value)
    if kind in SCALARS:
        return repr(value)[:LONGEST_TEXT] if kind is not int or value.bit_length() < 900 else "…"
    if kind is _Key:
        return str(value)
    if issubclass(kind, Enum):
        return f"{kind.__name__}.{value._name_}"
    if issubclass(kind, (type, *CODE)):
        return value.__name__
    if issubclass(kind, (datetime, timedelta, range)) and not is_own(kind):
        return str(value)
    if depth == MAX_DEPTH:
        return "…"
    fields = attributes(value)
    if issubclass(kind, tuple) and (names := getattr(kind, "_fields", None)) is not None:
        fields = dict(zip(names, tuple.__iter__(value), strict=False))
    if fields is not None:
        form, parts = kind.__name__ + "(%s)", (f"{k}={text_of(v, depth + 1)}" for k, v in fields.items())
    elif issubclass(kind, dict):
        form, parts = "{%s}", (f"{text_of(k, depth + 1)}: {text_of(v, depth + 1)}" for k, v in dict.items(value))
    elif issubclass(kind, (tuple, *SEQUENCES, *SETS)):
        form = "(%s)" if issubclass(kind, tuple) else "{%s}" if issubclass(kind, SETS) else "[%s]"
        # A subclass may have an `__iter__` of its own.
        base: Any = next(base for base in (tuple, *SEQUENCES, *SETS) if issubclass(kind, base))
        parts = (text_of(item, depth + 1) for item in base.__iter__(value))
    else:
        return f"<{kind.__name__}>"
    shown = list(islice(parts, MAX_INLINE_ITEMS))
    return (form % ", ".join(shown + ["…" for _ in islice(parts, 1)]))[:LONGEST_TEXT]


class _Same:
    """Equals an object for as long as its attributes stay the same."""

    def __init__(self, value: object, fields: object) -> None:
        self.value, self.fields = value, fields

    def __eq__(self, other: object) -> bool:
        if other is not self.value:
            return False
        if self.fields is None:
            return True
        if Equality.is_overridden:
            return _is_same(self.fields, attributes(other))

        return self.fields == (other.__dict__ if type(other).__dictoffset__ else attributes(other))


# Equals nothing, and never lets Python ask the other side.
_NEW = _Same(object(), None)


def _key(value: Any) -> Any:
    return value if type(value) in SCALARS else _Key(text_of(value))


def _entries(value: Any) -> dict[Any, Any]:
    """A plain dict whose keys are safe to compare."""
    if type(value) is dict and (not Equality.is_overridden or SCALARS.issuperset(map(type, value))):
        return value
    return {_key(key) if Equality.is_overridden else key: item for key, item in dict.items(value)}


def _members(value: Any) -> set[Any]:
    base: Any = set if issubclass(type(value), set) else frozenset
    return set(map(_key, base.__iter__(value))) if Equality.is_overridden else set(value)


def _is_same(shadow: Any, value: Any) -> bool:
    """`shadow == value`, without ever asking the value."""
    kind = type(shadow)
    if kind is _Same or not Equality.is_overridden:
        return shadow == value
    if kind in SCALARS:
        return type(value) in SCALARS and shadow == value
    if kind is set:
        return issubclass(type(value), SETS) and shadow == _members(value)
    if not issubclass(type(value), kind):
        return False
    if kind is not dict:
        return len(shadow) == kind.__len__(value) and all(map(_is_same, shadow, kind.__iter__(value)))

    entries = _entries(value)
    if shadow.keys() != entries.keys():
        return False

    # Most dicts hold only scalars, and those are still the very same objects.
    items = [*map(entries.get, shadow)]
    return all(map(is_, shadow.values(), items)) or all(map(_is_same, shadow.values(), items))


def _differs(shadow: Any, value: Any) -> bool:
    return not _is_same(shadow, value)


def _shadow(value: Any, depth: int = 0) -> Any:
    """A copy that equals the value until it changes. Comparing runs in C, far faster than describing a log anew."""
    if type(value) in SCALARS:
        return value
    if depth <= MAX_DEPTH:
        if issubclass(type(value), dict):
            return {key: _shadow(item, depth + 1) for key, item in _entries(value).items()}
        if issubclass(type(value), SETS):
            return _members(value)
        kind: Any
        for kind in (list, tuple, deque):
            if issubclass(type(value), kind):
                return kind(_shadow(item, depth + 1) for item in kind.__iter__(value))
    return _Same(value, _shadow(attributes(value), depth) if depth < MAX_DEPTH else None)


class Watcher:
    def __init__(self, watched: list[str], records: bool, roots: Roots) -> None:
        self.roots = roots
        self.watched = {name: name.split(".") for name in watched}
        self._records = records
        self._shadows: dict[str, Any] = {}
        # The variables that hold objects, which are shown attribute by attribute.
        self._classes: dict[str, str] = {}
        # The other variables by the last part of their name, or None if that must be worked out again.
        self._by_key: dict[str, list[str]] | None = None

    def changes(self) -> list[Change]:
        """Of all variables."""
        changes: list[Change] = []
        names = set(self.watched)
        self._visit("", self.roots.all(), {id(self.roots.replica)}, names, changes)
        for known in (self._shadows, self._classes):
            for name in sorted(known.keys() - names):
                del known[name]
                changes.append({"name": name, "text": None})
        self._by_key = None
        return changes + self.watched_changes()

    def watched_changes(self) -> list[Change]:
        changes: list[Change] = []
        # The search calls this after every step, and most variables are attributes of the replica.
        own = dict_of(self.roots.replica)
        for name, path in self.watched.items():
            value = own[name] if name in own else self.roots.value_of(path)
            if type(value) in SCALARS and self._shadows.get(name, _NEW) == value:
                continue
            if value is MISSING:
                if self._shadows.pop(name, MISSING) is not MISSING or self._classes.pop(name, None):
                    changes.append({"name": name, "text": None})
            elif not issubclass(type(value), (list, Enum)) and attributes(value) is not None:
                # Some programs have a class for each role.
                self._note_class(name, value, changes)
            elif change := self._change(name, value):
                self._classes.pop(name, None)
                changes.append(change)
        return changes

    def changes_after(self, keys: Iterable[str]) -> list[Change]:
        """After a write whose target has these names. It looks at all variables only if it must."""
        if not self.roots.has_looked:
            return []
        if not self._records:
            return self.watched_changes()
        if self._by_key is None:
            self._by_key = {}
            for name in self._shadows:
                self._by_key.setdefault(name.rpartition(".")[2], []).append(name)
        names = [name for key in sorted(keys) for name in self._by_key.get(key, ())]
        values = [self.roots.value_of(name.split(".")) for name in names]
        if not names or any(value is MISSING or fields_of(value) is not None for value in values):
            return self.changes()
        return [change for change in map(self._change, names, values) if change]

    def _visit(self, prefix: str, scope: Scope, seen: set[int], names: set[str], out: list[Change]) -> None:
        for key, value in scope.items():
            name = prefix + key
            # Most variables are scalars that have not changed.
            if self._shadows.get(name, _NEW) is value:
                names.add(name)
                continue

            is_whole = type(value) in SCALARS or (name in self.watched and issubclass(type(value), dict))
            fields = None if is_whole else fields_of(value)
            if fields is None or prefix.count(".") == MAX_DEPTH:
                names.add(name)
                if change := self._change(name, value):
                    self._classes.pop(name, None)
                    out.append(change)
            elif id(value) not in seen:
                seen.add(id(value))
                names.add(name)
                self._note_class(name, value, out)
                self._visit(name + ".", fields, seen, names, out)

    def _note_class(self, name: str, value: object, out: list[Change]) -> None:
        if self._classes.get(name) != type(value).__name__:
            self._shadows.pop(name, None)
            self._classes[name] = type(value).__name__
            out.append({"name": name, "text": self._classes[name]})

    def _change(self, name: str, value: Any) -> Change | None:
        before = self._shadows.get(name, _NEW)
        try:
            if _is_same(before, value):
                return None
            return self._describe(name, value, before)
        except Exception:
            # Python fell back on an `__eq__` of a library, which could not compare with a shadow.
            return self._describe(name, value, _NEW)

    def _describe(self, name: str, value: Any, before: Any) -> Change | None:
        kind = _collection_kind(name, value)
        if kind is None or kind.__len__(value) > MAX_ITEMS:
            self._shadows[name] = _shadow(value)
            text = text_of(value)
            is_opaque = text[0] == "<" and before is _NEW
            return None if is_opaque else {"name": name, "text": text + self._role_constant(name, value)}
        # A tuple that was shown as one value has a shadow of the same type, but no items were reported.
        whole = type(before) is not kind or (kind is tuple and not _holds_entries(name, before))
        shadow = kind() if whole else before
        if kind is dict:
            items = _update_dict(shadow, _entries(value))
        else:
            shadow = list(shadow) if kind is tuple else shadow
            # A subclass may have indexes of its own, such as a log that counts from 1.
            items = _update_list(shadow, value if type(value) is list else [*kind.__iter__(value)])
        self._shadows[name] = tuple(shadow) if kind is tuple else shadow
        return {"name": name, "text": kind.__name__, "size": len(shadow), "items": items, "whole": whole}

    def _role_constant(self, name: str, value: object) -> str:
        """Explains `state = 2` if the program says `LEADER = 2`."""
        if type(value) is not int or not name.lower().endswith(("role", "state", "status", "mode", "type")):
            return ""
        kind = type(self.roots.replica)
        module = vars(sys.modules[kind.__module__ if is_own(kind) else "__main__"])
        classes = [vars(kind) for kind in module.values() if issubclass(type(kind), type) and is_own(kind)]
        for scope in (module, *classes):
            for constant, number in scope.items():
                if type(number) is int and number == value and constant.removesuffix("_STATE").endswith(ROLES):
                    return f" ({constant})"
        return ""


def _collection_kind(name: str, value: Any) -> Any:
    """The built-in type of a value that is reported item by item, or None."""
    for kind in (list, dict, deque):
        if issubclass(type(value), kind):
            return kind
    return tuple if issubclass(type(value), tuple) and _holds_entries(name, value) else None


def _holds_entries(name: str, items: tuple[Any, ...]) -> bool:
    """Whether a tuple may be a log, or is the shadow of one. Others, such as an address, read better as one value."""
    if hasattr(type(items), "_fields"):
        return False
    if names_a_log(name.rpartition(".")[2]):
        return True
    entries = (item.value if type(item) is _Same else item for item in tuple.__iter__(items))
    return all(
        one is None or issubclass(type(one), (tuple, list, dict)) or attributes(one) is not None for one in entries
    )


def _update_list(shadow: Any, value: Any) -> list[tuple[object, str | None]]:
    differs = _differs if Equality.is_overridden else ne
    changed = [*compress(count(), map(differs, shadow, value)), *range(len(shadow), len(value))]
    while len(shadow) > len(value):
        shadow.pop()
    shadow.extend([None] * (len(value) - len(shadow)))
    for index in changed:
        shadow[index] = _shadow(value[index], 1)
    return [(index, text_of(value[index])) for index in changed]


def _update_dict(shadow: Any, value: Any) -> list[tuple[object, str | None]]:
    items: list[tuple[object, str | None]] = []
    for key in shadow.keys() - value.keys():
        del shadow[key]
        items.append((text_of(key), None))
    differs = _differs if Equality.is_overridden else ne
    for key, item in value.items():
        if differs(shadow.get(key, _NEW), item):
            shadow[key] = _shadow(item, 1)
            items.append((text_of(key), text_of(item)))
    return items
