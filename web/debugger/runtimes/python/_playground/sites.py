"""Lists a file's sites, as `Site` in crate/programs/src/show, and adds hooks to the watched ones.

Lines keep their numbers, and each of the program's expressions is still evaluated exactly once. facts.py has the hooks.
"""

import ast
from collections.abc import Container, Iterator
from typing import Any, NamedTuple

from .writes import MUTATORS

# The built-in name under which the program finds the hooks.
HOOKS = "__facts__"

MAX_READS = 4

_OPERATORS: dict[type, str] = {
    ast.Eq: "==",
    ast.NotEq: "!=",
    ast.Lt: "<",
    ast.LtE: "<=",
    ast.Gt: ">",
    ast.GtE: ">=",
    ast.Is: "is",
    ast.IsNot: "is not",
    ast.In: "in",
    ast.NotIn: "not in",
}
_EXITS: dict[type, str] = {ast.Return: "return", ast.Raise: "return", ast.Break: "break", ast.Continue: "continue"}
_WITHOUT_SITE = (ast.Import, ast.ImportFrom, ast.Global, ast.Nonlocal)
# Queues, events and timers change through these methods.
_CHANGING_METHODS = MUTATORS | {"put", "put_nowait", "set", "cancel", "reset"}


class Site(NamedTuple):
    described: dict[str, Any]
    # The local variables to read when the site begins.
    reads: list[str]
    # What the site's result is called, and the target to read it from after a statement such as `x += 1`.
    result: str
    target: ast.expr | None


class Block(NamedTuple):
    parent: int | None = None
    is_else: bool = False
    # The class whose body this is.
    owner: str | None = None


def _path(target: ast.expr) -> str:
    """`self.log` for `self.log[i]`. Empty unless the target begins with a name."""
    match target:
        case ast.Name(name):
            return name
        case ast.Attribute(owner, key) | ast.Subscript(owner, ast.Constant(str(key))):
            return (start := _path(owner)) and f"{start}.{key}"
        case ast.Subscript(owner):
            return _path(owner)
        case _:
            return ""


def _writes(nodes: list[ast.AST]) -> Iterator[str]:
    for node in nodes:
        match node:
            case ast.Name() | ast.Attribute() | ast.Subscript() if not isinstance(node.ctx, ast.Load):
                yield _path(node)
            case ast.Call(ast.Attribute(owner, method)) if method in _CHANGING_METHODS:
                yield _path(owner)
            case _:
                pass


def _mentions(nodes: list[ast.AST]) -> Iterator[str]:
    for node in nodes:
        if isinstance(node, (ast.Name, ast.Attribute)) and isinstance(node.ctx, ast.Load):
            yield node.id if isinstance(node, ast.Name) else node.attr


def _arguments(nodes: list[ast.AST]) -> Iterator[str]:
    """The plain names that are passed to a call, or used as an index."""
    for node in nodes:
        match node:
            case ast.Call():
                used = [*node.args, *(keyword.value for keyword in node.keywords)]
            case ast.Subscript():
                used = [node.slice]
            case ast.Slice():
                used = [node.lower, node.upper]
            case _:
                used = []
        yield from (one.id for one in used if isinstance(one, ast.Name))


def _is_boolean(node: ast.expr) -> bool:
    if isinstance(node, ast.BoolOp):
        return any(map(_is_boolean, node.values))
    return isinstance(node, ast.Compare)


def _is_docstring(node: ast.stmt) -> bool:
    return isinstance(node, ast.Expr) and isinstance(node.value, ast.Constant)


def _hook(name: str, number: int, near: ast.AST, *arguments: ast.expr) -> ast.expr:
    function = ast.Attribute(ast.Name(HOOKS, ast.Load()), name, ast.Load())
    return ast.copy_location(ast.Call(function, [ast.Constant(number), *arguments], []), near)


class Rewriter:
    """Appends to `sites`, and changes the tree in place. A test is watched if its statement is."""

    def __init__(self, file: str, sites: list[Site], watched: Container[int]) -> None:
        self._file = file
        self._sites = sites
        self._watched = watched

    def body(self, statements: list[ast.stmt], block: Block) -> list[ast.stmt]:
        return [new for statement in statements for new in self._statement(statement, block)]

    def _add(self, kind: str, node: Any, block: Block, head: list[Any], **more: object) -> int:
        """`head` has the parts of the node that are not its body."""
        nodes = [inner for part in head for inner in ast.walk(part)]
        in_comprehensions = {
            name for one in nodes if isinstance(one, ast.comprehension) for name in _writes([*ast.walk(one.target)])
        }
        ignored = {"", "self", *in_comprehensions}

        described = {
            "kind": kind,
            "file": self._file,
            "line": node.lineno,
            "last": max([node.lineno, *(getattr(one, "end_lineno", 0) for one in nodes)]),
            "parent": block.parent,
            "isElse": block.is_else,
            "exit": _EXITS.get(type(node)),
            "writes": sorted(set(_writes(nodes)) - ignored) if kind != "test" else [],
            "calls": sorted(set(_mentions(nodes))),
        }
        has_tests = isinstance(node, (ast.If, ast.While))
        reads = [name for name in dict.fromkeys(_arguments(nodes)) if name not in ignored and not has_tests]

        self._sites.append(Site(described | more, reads[:MAX_READS], "", None))
        return len(self._sites) - 1

    def _update(self, number: int, **fields: Any) -> None:
        self._sites[number] = self._sites[number]._replace(**fields)

    def _call(self, hook: str, number: int, near: ast.AST) -> list[ast.stmt]:
        if number not in self._watched:
            return []
        return [ast.copy_location(ast.Expr(_hook(hook, number, near)), near)]

    def _statement(self, node: ast.stmt, block: Block) -> list[ast.stmt]:
        match node:
            case ast.FunctionDef() | ast.AsyncFunctionDef():
                self._function(node, block)
            case ast.ClassDef():
                node.body = self.body(node.body, block._replace(owner=node.name))
            case ast.Try() | ast.TryStar():
                self._try(node, block)
            case ast.If() | ast.While() | ast.For():
                return self._branching(node, block)
            case ast.With():
                number = self._add("statement", node, block, node.items)
                node.body = self.body(node.body, Block(number))
                return [*self._call("reach", number, node), node]
            case ast.Match():
                number = self._add("statement", node, block, [node.subject])
                node.subject = self._result(number, node.subject, ast.unparse(node.subject))
                for case in node.cases:
                    case.body = self._case(case.pattern, case.body, Block(number))
                return [*self._call("reach", number, node), node]
            case _ if not isinstance(node, _WITHOUT_SITE) and not _is_docstring(node):
                return self._simple(node, block)
            case _:
                pass
        return [node]

    def _function(self, node: ast.FunctionDef | ast.AsyncFunctionDef, block: Block) -> None:
        number = self._add("function", node, block, [], text=node.name, owner=block.owner, last=node.end_lineno)
        parameters = [one.arg for one in ast.iter_child_nodes(node.args) if isinstance(one, ast.arg)]
        self._update(number, reads=[name for name in parameters if name not in ("self", "cls")])

        start = int(_is_docstring(node.body[0]))
        node.body[start:] = [*self._call("reach", number, node), *self.body(node.body[start:], Block(number))]

    def _try(self, node: ast.Try | ast.TryStar, block: Block) -> None:
        node.body = self.body(node.body, block)
        for handler in node.handlers:
            handler.body = self._case(handler, handler.body, block)
        node.orelse = self.body(node.orelse, block)
        node.finalbody = self.body(node.finalbody, block)

    def _case(self, head: ast.AST, body: list[ast.stmt], block: Block) -> list[ast.stmt]:
        number = self._add("case", head, block, [])
        hook = "catch" if isinstance(head, ast.ExceptHandler) else "reach"
        return [*self._call(hook, number, head), *self.body(body, Block(number))]

    def _branching(self, node: ast.If | ast.While | ast.For, block: Block) -> list[ast.stmt]:
        head = [node.target, node.iter] if isinstance(node, ast.For) else [node.test]
        number = self._add("if" if isinstance(node, ast.If) else "loop", node, block, head)
        before = self._call("reach", number, node)

        if isinstance(node, ast.For):
            node.iter = self._result(number, node.iter, "items")
        elif isinstance(node, ast.If) or not isinstance(node.test, ast.Constant):
            tests = self._tests(node.test, number, is_condition=True)
            if number in self._watched:
                # A loop reaches its condition again in each round.
                node.test = _hook("decide", number, node.test, _hook("reach", number, node.test), tests)
                before = []

        node.body = self.body(node.body, Block(number))
        node.orelse = self.body(node.orelse, Block(number, is_else=True))
        return [*before, node]

    def _simple(self, node: ast.stmt, block: Block) -> list[ast.stmt]:
        number = self._add("statement", node, block, [node])
        after: list[ast.stmt] = []

        match node:
            case ast.Assign([target, *_], value) | ast.AnnAssign(target, _, ast.expr() as value):
                node.value = self._result(number, value, ast.unparse(target))
            case ast.Return(ast.expr() as value):
                node.value = self._result(number, value, "return")
            case ast.AugAssign(target):
                self._update(number, result=ast.unparse(target), target=target)
                after = self._call("read_target", number, node)
            case _:
                pass
        return [*self._call("reach", number, node), node, *after]

    def _result(self, number: int, value: ast.expr, name: str) -> ast.expr:
        self._update(number, result=name)
        if _is_boolean(value):
            value = self._tests(value, number, is_condition=False)
        return _hook("result", number, value, value) if number in self._watched else value

    def _tests(self, node: ast.expr, statement: int, is_condition: bool) -> ast.expr:
        """Outside a condition, an operand must keep its value instead of turning into a bool."""
        if isinstance(node, ast.BoolOp):
            node.values = [self._tests(operand, statement, is_condition) for operand in node.values]
            return node

        operator = _OPERATORS[type(node.ops[0])] if isinstance(node, ast.Compare) and len(node.ops) == 1 else None
        number = self._add("test", node, Block(statement), [node], text=ast.unparse(node), operator=operator)
        if statement not in self._watched:
            return node

        if operator and isinstance(node, ast.Compare):
            return _hook("compare", number, node, ast.Constant(is_condition), node.left, node.comparators[0])
        return _hook("test", number, node, ast.Constant(is_condition), node)
