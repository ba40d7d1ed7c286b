"""Notes each index that is out of range, on the few lines that a report marks: `BadIndex` in crate/programs/src/show.

The hooks get the values that the program has computed, so nothing is evaluated twice.
"""

import ast
import sys
from collections import deque
from collections.abc import Callable
from copy import deepcopy
from typing import Any

from .sites import HOOKS

# A subclass may have its own length, and its own idea of an index.
_SEQUENCES = (list, tuple, deque, str, bytes)


def _hook(name: str, number: int, value: ast.expr) -> ast.expr:
    hooks = ast.Attribute(ast.Name(HOOKS, ast.Load()), "indexes", ast.Load())
    return ast.copy_location(ast.Call(ast.Attribute(hooks, name, ast.Load()), [ast.Constant(number), value], []), value)


class _Rewriter(ast.NodeTransformer):
    def __init__(self, sites_by_line: dict[int, int], subscripts: list[dict[str, object]]) -> None:
        self._sites_by_line = sites_by_line
        self._subscripts = subscripts

    def visit_Subscript(self, node: ast.Subscript) -> ast.AST:
        site = self._sites_by_line.get(node.lineno)
        if site is None or isinstance(node.slice, (ast.Slice, ast.Tuple)):
            return self.generic_visit(node)

        number = len(self._subscripts)
        self._subscripts.append({"site": site, "line": node.lineno, "collection": ast.unparse(node.value)})

        # A site may still need the original as its target.
        node = deepcopy(node)
        node.value = _hook("collection", number, self.visit(node.value))
        node.slice = _hook("index", number, self.visit(node.slice))
        return node


class Indexes:
    def __init__(self, label: Callable[[], str]) -> None:
        self._label = label
        self._subscripts: list[dict[str, object]] = []
        # The sequences whose index is being computed, by the frame's `id` and the subscript's number.
        self._open: dict[tuple[int, int], Any] = {}
        # The last one of each subscript.
        self.bad: dict[int, dict[str, object]] = {}

    def add_hooks(self, tree: ast.Module, sites: dict[int, dict[str, Any]]) -> None:
        by_line = {line: number for number, site in sites.items() for line in range(site["line"], site["last"] + 1)}
        if by_line:
            _Rewriter(by_line, self._subscripts).visit(tree)

    def collection(self, number: int, value: object) -> object:
        if self._label():
            is_sequence = any(type(value) is kind for kind in _SEQUENCES)
            self._open[id(sys._getframe(1)), number] = value if is_sequence else None
        return value

    def index(self, number: int, value: object) -> object:
        sequence = self._open.pop((id(sys._getframe(1)), number), None)
        if sequence is None or type(value) is not int or not self._label():
            return value

        length = len(sequence)
        if not -length <= value < length:
            values = {"label": self._label(), "index": str(value), "length": length}
            self.bad[number] = self._subscripts[number] | values
        return value
