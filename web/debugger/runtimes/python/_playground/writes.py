"""Finds the instructions that may change a variable, so that tracing can skip all others."""

import ast
from functools import cache, lru_cache
from itertools import islice
from opcode import opname
from types import CodeType
from typing import NamedTuple

MUTATORS = frozenset(
    "add append appendleft clear difference_update discard extend extendleft insert intersection_update".split()
    + "move_to_end pop popitem popleft remove reverse rotate setdefault sort subtract update".split()
    + "symmetric_difference_update __setitem__ __delitem__ __setattr__".split()
    + "setattr delattr heappush heappop heapify heapreplace insort shuffle".split()
)
_NAME_STORES = ("STORE_FAST", "STORE_NAME", "STORE_GLOBAL", "STORE_DEREF")


class Write(NamedTuple):
    """`names` are those in its target, such as `log` in `self.log[i] = e`. Without any, it may change anything."""

    names: frozenset[str]
    # It only binds these names, as `i = 0` does.
    binds: bool = False
    # Its target begins with `self`, so it is no local alias of another variable.
    is_of_self: bool = False
    # It only replaces a field of `self`, as `self.term = 1` does.
    sets_field: bool = False


def _write_to(target: ast.expr) -> Write:
    if isinstance(target, ast.Name):
        return Write(frozenset([target.id]))
    names: set[str] = set()
    while isinstance(target, (ast.Attribute, ast.Subscript)):
        if isinstance(target, ast.Attribute):
            names.add(target.attr)
        elif isinstance(target.slice, ast.Constant) and isinstance(target.slice.value, str):
            names.add(target.slice.value)
        target = target.value
    # Another root may be an alias, as in `entry.term = 1`.
    return Write(frozenset(names if _is_self(target) else ()), is_of_self=_is_self(target))


def _is_self(node: ast.expr) -> bool:
    return isinstance(node, ast.Name) and node.id == "self"


@lru_cache(maxsize=64)
def _writes_in(source: bytes) -> dict[tuple[object, ...], Write]:
    """By the kind of instruction and the position at which its node ends."""
    writes: dict[tuple[object, ...], Write] = {}
    nodes = list(ast.walk(ast.parse(source)))
    methods = {node.name for node in nodes if isinstance(node, ast.FunctionDef)}
    for node in nodes:
        if isinstance(node, ast.Name) and isinstance(node.ctx, ast.Store):
            # One instruction may store two names, so these go by line.
            before = writes.get(("name", node.lineno), Write(frozenset()))
            writes["name", node.lineno] = Write(before.names | {node.id}, binds=True)
        elif isinstance(node, (ast.Attribute, ast.Subscript)) and not isinstance(node.ctx, ast.Load):
            sets_field = isinstance(node, ast.Attribute) and _is_self(node.value)
            writes["store", node.end_lineno, node.end_col_offset] = _write_to(node)._replace(sets_field=sets_field)
        elif isinstance(node, ast.AugAssign):
            # `log += entries` changes the list before it stores it.
            write = _write_to(node.target)._replace(binds=isinstance(node.target, ast.Name))
            writes["operator", node.end_lineno, node.end_col_offset] = write
        elif isinstance(node, ast.Call):
            key, called = ("call", node.end_lineno, node.end_col_offset), node.func
            if isinstance(called, ast.Name) and called.id in MUTATORS - methods:
                writes[key] = Write(frozenset())
            elif isinstance(called, ast.Attribute) and called.attr in MUTATORS:
                if not (_is_self(called.value) and called.attr in methods):
                    writes[key] = _write_to(called.value)
    return writes


def write_at(code: CodeType, offset: int) -> Write | None:
    name = opname[code.co_code[offset]]
    if name.startswith(_NAME_STORES):
        kind = "name"
    elif name.startswith(("STORE_", "DELETE_")):
        kind = "store"
    elif name in ("CALL", "CALL_KW", "CALL_FUNCTION_EX"):
        kind = "call"
    elif name == "BINARY_OP":
        kind = "operator"
    else:
        return None
    line, end_line, _, end_column = next(islice(code.co_positions(), offset // 2, None))
    writes = _writes_in(source_of(code.co_filename))
    write = writes.get((kind, line) if kind == "name" else (kind, end_line, end_column))

    if write and name.startswith("STORE_FAST"):
        # The line may also bind the names of a generator expression, which has a frame of its own.
        return write._replace(names=write.names.intersection(code.co_varnames))
    return write


@cache
def source_of(path: str) -> bytes:
    """Empty if the file is missing or cannot be parsed. Clear the cache for each program."""
    try:
        with open(path, "rb") as file:
            source = file.read()
        _writes_in(source)
    except (OSError, SyntaxError, ValueError):
        return b""
    return source
