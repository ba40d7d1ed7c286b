"""Records what the watched sites do in a replay: `SiteRecorder` in runtimes/replay/watchable.ts."""

import ast
import builtins
import json
import marshal
import operator
import sys
from collections import deque
from collections.abc import Callable, Container
from contextlib import suppress
from itertools import islice
from types import FrameType
from typing import Any
from warnings import catch_warnings

from . import modules
from .indexes import Indexes
from .modules import PROGRAM
from .places import program_frames
from .roots import MISSING, NO_DATA, SCALARS, attributes
from .sites import HOOKS, Block, Rewriter, Site
from .variables import MAX_INLINE_ITEMS, text_of

_COMPARISONS: dict[str, Callable[[Any, Any], Any]] = {
    "==": operator.eq,
    "!=": operator.ne,
    "<": operator.lt,
    "<=": operator.le,
    ">": operator.gt,
    ">=": operator.ge,
    "is": operator.is_,
    "is not": operator.is_not,
    "in": lambda item, collection: item in collection,
    "not in": lambda item, collection: item not in collection,
}
# Asking these types for their truth runs none of the program's code.
_PLAIN = SCALARS | {list, tuple, dict, set}
_LIST_LIKE = (list, type({}.keys()), type({}.values()), type({}.items()))

type Values = list[tuple[str, object]]


def _rewritten(sources: dict[str, bytes], watched: Container[int]) -> tuple[list[Site], dict[str, ast.Module]]:
    sites: list[Site] = []
    trees: dict[str, ast.Module] = {}
    for file, source in sorted(sources.items()):
        try:
            with catch_warnings(action="ignore"):
                tree = ast.parse(source)
        except (SyntaxError, ValueError):
            # The run reports this error, if the program uses the file.
            continue

        tree.body = Rewriter(file, sites, watched).body(tree.body, Block())
        trees[PROGRAM + file] = tree
    return sites, trees


def sites_in(sources: dict[str, bytes]) -> str:
    sites, _ = _rewritten(sources, ())
    return json.dumps([site.described for site in sites])


def _snapshot(value: Any) -> object:
    """Few values are ever shown, and copying one in C is far faster than writing its text.

    A scalar or a range stands for itself. Anything else becomes a tuple with its bytes or its text.
    """
    kind = type(value)
    if kind in SCALARS or kind is range:
        return value

    if kind in _LIST_LIKE:
        kind, value = list, [*islice(value, MAX_INLINE_ITEMS + 1)]
    elif kind is dict and len(value) > MAX_INLINE_ITEMS + 1:
        # Copying hashes the keys.
        if not SCALARS.issuperset(map(type, islice(value, MAX_INLINE_ITEMS + 1))):
            return (text_of(value),)
        value = dict(islice(value.items(), MAX_INLINE_ITEMS + 1))

    try:
        if kind in (list, tuple, dict):
            return (marshal.dumps(value),)
    except ValueError:
        pass

    try:
        return (text_of(value),)
    except Exception:
        # A value that cannot be described must not raise in the program.
        return ("…",)


def _text(snapshot: Any) -> str:
    if type(snapshot) is not tuple:
        return text_of(snapshot)

    (content,) = snapshot
    return content if type(content) is str else text_of(marshal.loads(content))


def _read(target: ast.expr | None, frame: FrameType) -> Any:
    """A target's value, or MISSING if reading it would run a property or other code of the program."""
    match target:
        case ast.Constant(value):
            return value
        case ast.Name(name):
            return frame.f_locals.get(name, frame.f_globals.get(name, MISSING))
        case ast.Attribute(owner, name):
            return (attributes(_read(owner, frame)) or {}).get(name, MISSING)
        case ast.Subscript(owner, index):
            collection, key = _read(owner, frame), _read(index, frame)
            if issubclass(type(collection), dict) and type(key) in SCALARS:
                return dict.get(collection, key, MISSING)
            if type(collection) is list and type(key) is int and -len(collection) <= key < len(collection):
                return collection[key]
            return MISSING
        case _:
            return MISSING


def _locals(names: list[str], frame: FrameType) -> Values:
    scope = frame.f_locals
    values: Values = []
    for name in names:
        value = scope.get(name, MISSING)
        if type(value) in SCALARS:
            values.append((name, value))
        elif value is not MISSING and type(value) not in NO_DATA:
            values.append((name, _snapshot(value)))
    return values


class Pass:
    __slots__ = ("depth", "label", "outcome", "site", "tests", "values")

    def __init__(self, site: int, label: str, values: Values) -> None:
        self.site = site
        self.label = label
        self.values = values
        self.outcome: bool | None = None
        self.depth = 0
        self.tests: tuple[Pass, ...] = ()

    def described(self) -> dict[str, object]:
        return {
            "site": self.site,
            "label": self.label,
            "outcome": self.outcome,
            "depth": self.depth,
            "values": [(name, _text(snapshot)) for name, snapshot in self.values],
            "tests": [test.described() for test in self.tests],
        }


class Recorder:
    """Its public methods after `finish` are the hooks that the rewritten program calls."""

    def __init__(self, sources: dict[str, bytes], watch: dict[str, Any]) -> None:
        self._is_of_step = "step" in watch
        self._traced: Container[int] = range(sys.maxsize) if self._is_of_step else set(watch["trace"])
        watched = self._traced if self._is_of_step else {*watch["count"], *watch["trace"]}
        self._sites, trees = _rewritten(sources if watched or "value" in watch else {}, watched)

        self._label = ""
        self._passes: deque[Pass] = deque(maxlen=watch["keep"])
        self._dropped = 0
        # Both are by outcome, and then by site.
        outcomes = (None, False, True)
        self._counts = {outcome: [0] * len(self._sites) for outcome in outcomes}
        self._last: dict[bool | None, dict[int, Pass]] = {outcome: {} for outcome in outcomes}
        self._newest: list[bool | None] = [None] * len(self._sites)
        # The statement that each frame is in, by the frame's `id`. Holding a frame would keep its objects alive.
        self._open: dict[int, Pass] = {}

        self.indexes = Indexes(lambda: self._label)
        marked = {number: self._sites[number].described for number in watch.get("indexes", ())}
        for path, tree in trees.items():
            in_file = {number: site for number, site in marked.items() if PROGRAM + site["file"] == path}
            self.indexes.add_hooks(tree, in_file)

        setattr(builtins, HOOKS, self)
        for path, tree in trees.items():
            with suppress(SyntaxError), catch_warnings(action="ignore"):
                modules.rewritten[path] = compile(ast.fix_missing_locations(tree), path, "exec")

    def set_label(self, label: str) -> None:
        self._label = label

    def finish(self) -> str:
        tallies = [
            last.described() | {"outcome": outcome, "count": self._counts[outcome][site]}
            # A loop can have both outcomes in one step, so the order has to tell which came last.
            for is_newest in (False, True)
            for outcome, by_site in self._last.items()
            for site, last in by_site.items()
            if (outcome is self._newest[site]) == is_newest
        ]
        passes = [one.described() for one in self._passes]
        indexes = [*self.indexes.bad.values()]
        return json.dumps({"tallies": tallies, "passes": passes, "indexes": indexes, "dropped": self._dropped})

    def reach(self, site: int) -> None:
        frame = sys._getframe(1)
        if self._label:
            self._begin(site, frame)
        elif self._open:
            self._open.pop(id(frame), None)

    def catch(self, site: int) -> None:
        if self._label and (error := sys.exception()):
            self._begin(site, sys._getframe(1)).values.append((type(error).__name__, _snapshot(error.args)))

    def result(self, site: int, value: object) -> object:
        if self._label:
            self._current(site, sys._getframe(1)).values.append((self._sites[site].result, _snapshot(value)))
        return value

    def read_target(self, site: int) -> None:
        frame = sys._getframe(1)
        if self._label and (value := _read(self._sites[site].target, frame)) is not MISSING:
            self._current(site, frame).values.append((self._sites[site].result, _snapshot(value)))

    def decide(self, site: int, _reached: None, outcome: bool) -> bool:
        if self._label:
            current = self._current(site, sys._getframe(1))
            self._counts[None][site] -= 1
            self._count(current, outcome)
        return outcome

    def compare(self, site: int, is_condition: bool, left: object, right: object) -> object:
        value = _COMPARISONS[self._sites[site].described["operator"]](left, right)
        if is_condition:
            value = bool(value)

        if self._label:
            self._add_test(site, value, [("left", _snapshot(left)), ("right", _snapshot(right))], sys._getframe(1))
        return value

    def test(self, site: int, is_condition: bool, value: object) -> object:
        result = bool(value) if is_condition else value

        if self._label:
            frame = sys._getframe(1)
            values = _locals(self._sites[site].reads, frame)
            if type(value) is not bool:
                values.append(("value", _snapshot(value)))
            self._add_test(site, result, values, frame)
        return result

    def _count(self, one: Pass, outcome: bool | None) -> None:
        one.outcome = self._newest[one.site] = outcome
        self._counts[outcome][one.site] += 1
        self._last[outcome][one.site] = one

    def _begin(self, site: int, frame: FrameType) -> Pass:
        reads = self._sites[site].reads
        begun = self._open[id(frame)] = Pass(site, self._label, _locals(reads, frame) if reads else [])
        self._count(begun, None)

        if self._is_of_step and len(self._passes) == self._passes.maxlen:
            self._dropped += 1
        elif site in self._traced:
            begun.depth = len([*program_frames(frame)])
            self._passes.append(begun)
        return begun

    def _current(self, site: int, frame: FrameType) -> Pass:
        """A statement that waits belongs to the step in which it gets its result."""
        current = self._open.get(id(frame))
        if current is None or current.site != site:
            return self._begin(site, frame)

        if current.label is not self._label:
            current.label = self._label
            self._last[None][site] = current
            if site in self._traced and current in self._passes:
                self._passes.remove(current)
                self._passes.append(current)
        return current

    def _add_test(self, site: int, value: object, values: Values, frame: FrameType) -> None:
        test = Pass(site, self._label, values)
        self._count(test, bool(value) if type(value) in _PLAIN else None)
        self._current(self._sites[site].described["parent"], frame).tests += (test,)
