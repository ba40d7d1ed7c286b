/** Lists the sites of a JavaScript program for `show`. `python/_playground/sites.py` does the same for Python. */
import type { AnyNode, Function as FunctionNode, Node } from 'acorn';
import type { Site, SiteExit, SiteKind } from '../../core/pkg/raft_debugger.js';
import { readsItem } from './indexes';
import {
  isFunction,
  lastLineOf,
  MUTATORS,
  NAMED_BY_PLACE,
  nameOf,
  namesIn,
  type Wrapper,
} from './instrument';

const COMPARISONS = new Set(['==', '!=', '===', '!==', '<', '<=', '>', '>=']);

const EXITS: Partial<Record<AnyNode['type'], SiteExit>> = {
  ReturnStatement: 'return',
  ThrowStatement: 'return',
  BreakStatement: 'break',
  ContinueStatement: 'continue',
};

type Block = Pick<Site, 'parent' | 'isElse' | 'owner'>;

/** The nodes of an expression, each with its parent. This does not enter a function that has a block as its body. */
function nodesIn(root: AnyNode): { node: AnyNode; parent: AnyNode | undefined }[] {
  const found: ReturnType<typeof nodesIn> = [];
  const visit = (node: AnyNode, parent?: AnyNode): void => {
    found.push({ node, parent });
    if (isFunction(node) && node.body.type === 'BlockStatement') return;

    for (const child of Object.values(node).flat() as (Partial<AnyNode> | null | undefined)[])
      if (typeof child?.type === 'string') visit(child as AnyNode, node);
  };

  visit(root);
  return found;
}

/** `this.log` for `this.log[i]`. */
function pathsOf(target: AnyNode | null): string[] {
  if (target?.type === 'ThisExpression') return ['this'];
  if (target?.type === 'ArrayPattern') return target.elements.flatMap(pathsOf);
  if (target?.type !== 'MemberExpression') return namesIn(target);

  const { object, property, computed } = target;
  return pathsOf(object).map((path) =>
    computed || !('name' in property) ? path : `${path}.${property.name}`,
  );
}

function methodOf(node: AnyNode): { owner: AnyNode; name: string } | undefined {
  if (node.type !== 'CallExpression' || node.callee.type !== 'MemberExpression') return undefined;

  const { object, property } = node.callee;
  return 'name' in property ? { owner: object, name: property.name } : undefined;
}

function writesOf(node: AnyNode): string[] {
  if (node.type === 'AssignmentExpression') return pathsOf(node.left);
  if (node.type === 'VariableDeclarator') return pathsOf(node.id);
  if (node.type === 'UpdateExpression') return pathsOf(node.argument);
  if (node.type === 'UnaryExpression' && node.operator === 'delete') return pathsOf(node.argument);

  const method = methodOf(node);
  if (method?.name === 'setTimer') return ['this.setTimer'];
  return method && MUTATORS.has(method.name) ? pathsOf(method.owner) : [];
}

/** The plain names that are passed to a call, or used as an index. */
function argumentsOf(node: AnyNode): string[] {
  if (node.type === 'CallExpression') return node.arguments.flatMap(namesIn);
  return node.type === 'MemberExpression' && node.computed ? namesIn(node.property) : [];
}

function isBoolean(node: AnyNode): boolean {
  if (node.type === 'LogicalExpression') return isBoolean(node.left) || isBoolean(node.right);
  return node.type === 'BinaryExpression' && COMPARISONS.has(node.operator);
}

export class SiteList {
  readonly sites: Site[] = [];
  /** For each site, the local variables to read when it begins. */
  readonly reads: string[][] = [];
  /** The sites that begin when the program reaches a node, by that node's position. */
  readonly byStart = new Map<number, number[]>();
  /** The hooks that `facts.ts` needs around expressions, inner ones first. */
  readonly wrappers: Wrapper[] = [];
  readonly #file: string;
  readonly #source: string;
  /** The sites whose indexes are watched. */
  readonly #indexes: readonly number[];
  /** A case has no hook, and begins with its first statement. */
  #openCase: number | undefined;

  constructor(file: string, source: string, statements: readonly AnyNode[], indexes: readonly number[] = []) {
    this.#file = file;
    this.#source = source;
    this.#indexes = indexes;
    for (const statement of statements) this.#statement(statement, {});
  }

  #textOf({ start, end }: Node): string {
    return this.#source.slice(start, end).replace(/\s+/g, ' ');
  }

  #wrap({ start, end }: Node, hook: string, ...details: unknown[]): void {
    const first = ['$frame', ...details.map((detail) => JSON.stringify(detail))];
    this.wrappers.push({ start, end, opens: ` $facts.${hook}(${first.join()},(`, closes: '))' });
  }

  #wrapIndexes(site: number, head: AnyNode[]): void {
    for (const { node, parent } of head.flatMap(nodesIn).reverse()) {
      if (!readsItem(node, parent)) continue;

      const source = { site, line: node.loc!.start.line, collection: this.#textOf(node.object) };
      this.#wrap(node.object, 'collection', node.end);
      this.#wrap(node.property, 'index', node.end, source);
    }
  }

  /** `head` has the parts of the node that are not its body. */
  #add(kind: SiteKind, node: AnyNode, block: Block, head: AnyNode[], more: Partial<Site> = {}): number {
    const nodes = head.flatMap(nodesIn).map((one) => one.node);
    const exit = EXITS[node.type];

    this.reads.push(kind === 'if' ? [] : [...new Set(nodes.flatMap(argumentsOf))]);
    this.sites.push({
      kind,
      file: this.#file,
      line: node.loc!.start.line,
      last: kind === 'case' ? node.loc!.start.line : lastLineOf(node),
      ...block,
      ...(exit && { exit }),
      writes: kind === 'test' ? [] : nodes.flatMap(writesOf).filter((path) => path !== 'this'),
      calls: nodes.flatMap((one) => ('name' in one ? one.name : [])),
      ...more,
    });
    return this.sites.length - 1;
  }

  #addStatement(
    kind: SiteKind,
    node: AnyNode,
    block: Block,
    head: AnyNode[],
    reachedAt: Node = node,
  ): number {
    if (this.#openCase !== undefined) this.byStart.set(node.start, [this.#openCase]);
    this.#openCase = undefined;

    const id = this.#add(kind, node, block, head);
    if (this.#indexes.includes(id)) this.#wrapIndexes(id, head);
    this.byStart.set(reachedAt.start, [...(this.byStart.get(reachedAt.start) ?? []), id]);
    for (const part of head) this.#functionsIn(part, { parent: id });
    return id;
  }

  #functionsIn(root: AnyNode, block: Block): void {
    const owners = new Map<Node | undefined, string>();

    for (const { node, parent } of nodesIn(root)) {
      if (node.type === 'ClassDeclaration' && node.id)
        for (const member of node.body.body) owners.set(member, node.id.name);
      if (!isFunction(node)) continue;

      const owner = owners.get(parent);
      this.#function(node, nameOf(node, parent), owner === undefined ? block : { ...block, owner });
    }
  }

  #function(node: AnyNode & FunctionNode, name: string | undefined, block: Block): void {
    const { body } = node;
    const hasBlock = body.type === 'BlockStatement';
    // A callback without statements counts as part of the statement around it.
    if (name === undefined && (!hasBlock || body.body.length === 0)) return;

    const id = this.#add('function', node, block, [], { text: name ?? 'callback', last: node.loc!.end.line });
    this.reads[id] = node.params.flatMap(namesIn);
    this.byStart.set(hasBlock ? node.start : body.start, [id]);
    if (hasBlock) this.#statement(body, { parent: id });
  }

  #case(node: AnyNode, body: AnyNode[], block: Block): void {
    if (body.every((one) => one.type === 'BlockStatement' && one.body.length === 0)) return;

    const parent = this.#add('case', node, block, []);
    this.#openCase = parent;
    for (const statement of body) this.#statement(statement, { parent });
    this.#openCase = undefined;
  }

  #statement(node: AnyNode | null | undefined, block: Block): void {
    switch (node?.type) {
      case undefined:
      case 'EmptyStatement':
        break;
      case 'BlockStatement':
        for (const statement of node.body) this.#statement(statement, block);
        break;
      case 'FunctionDeclaration':
      case 'ClassDeclaration':
      case 'ExportDefaultDeclaration':
      case 'ExportNamedDeclaration':
        this.#functionsIn(node, block);
        break;
      case 'TryStatement':
        this.#statement(node.block, block);
        if (node.handler) this.#case(node.handler, [node.handler.body], block);
        this.#statement(node.finalizer, block);
        break;
      case 'LabeledStatement':
        // The hook stands before the label.
        this.#statement({ ...node.body, start: node.start }, block);
        break;
      case 'IfStatement': {
        const parent = this.#addStatement('if', node, block, [node.test]);
        this.#condition(node.test, parent);
        this.#statement(node.consequent, { parent });
        this.#statement(node.alternate, { parent, isElse: true });
        break;
      }
      case 'WhileStatement':
      case 'DoWhileStatement':
      case 'ForStatement': {
        const { test } = node;
        const parent = this.#addStatement('loop', node, block, test ? [test] : [], test ?? node);
        if (test) this.#condition(test, parent);
        this.#statement(node.body, { parent });
        break;
      }
      case 'ForInStatement':
      case 'ForOfStatement': {
        const parent = this.#addStatement('loop', node, block, [node.right]);
        this.#result(node.right, parent, 'items');
        this.#statement(node.body, { parent });
        break;
      }
      case 'SwitchStatement': {
        const parent = this.#addStatement('statement', node, block, [node.discriminant]);
        this.#result(node.discriminant, parent, this.#textOf(node.discriminant));
        for (const one of node.cases) this.#case(one, one.consequent, { parent });
        break;
      }
      default:
        this.#results(node!, this.#addStatement('statement', node!, block, [node!]));
    }
  }

  #results(node: AnyNode, id: number): void {
    if (node.type === 'ReturnStatement' && node.argument) this.#result(node.argument, id, 'return');
    if (node.type === 'VariableDeclaration')
      for (const one of node.declarations) if (one.init) this.#result(one.init, id, this.#textOf(one.id));
    if (node.type !== 'ExpressionStatement') return;

    const { expression } = node;
    if (expression.type === 'AssignmentExpression') {
      if (isBoolean(expression.right)) this.#tests(expression.right, id);
      this.#result(expression, id, this.#textOf(expression.left));
    } else if (expression.type === 'UpdateExpression') {
      const name = this.#textOf(expression.argument);
      if (expression.prefix) this.#result(expression, id, name);
      else this.#wrap(expression, 'update', name, expression.operator === '++' ? 1 : -1);
    } else if (expression.type === 'CallExpression' && methodOf(expression)?.name === 'setTimer') {
      const [delay] = expression.arguments;
      if (delay && delay.type !== 'SpreadElement') this.#result(delay, id, 'ms');
    }
  }

  #result(value: AnyNode, id: number, name: string): void {
    if (isBoolean(value)) this.#tests(value, id);
    if (!NAMED_BY_PLACE.test(value.type)) this.#wrap(value, 'result', name);
  }

  #condition(test: AnyNode, id: number): void {
    this.#tests(test, id);
    this.#wrap(test, 'decide');
  }

  #tests(node: AnyNode, parent: number): void {
    if (node.type === 'LogicalExpression' && node.operator !== '??') {
      this.#tests(node.left, parent);
      this.#tests(node.right, parent);
      return;
    }

    const id = this.#add('test', node, { parent }, [node], { text: this.#textOf(node) });
    if (node.type === 'BinaryExpression' && COMPARISONS.has(node.operator)) {
      this.sites[id]!.operator = node.operator;
      this.#wrap(node.left, 'side');
      this.#wrap(node.right, 'side');
    }
    this.#wrap(node, 'test', id);
  }
}
