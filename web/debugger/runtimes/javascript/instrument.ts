/**
 * Rewrites a JavaScript program so that it reports where it is. Loops count their turns, since nothing else can
 * interrupt JavaScript. All lines keep their numbers.
 */
import { parse, type AnyNode, type Function as FunctionNode, type Node, type Program } from 'acorn';
import { fullAncestor, simple } from 'acorn-walk';

/** What the rewritten program calls. The first counts turns, `Memory` has the last three, and `Observer` the others. */
export const HOOKS = '$turn, $enter, $at, $leave, $finally, $adds, $holds, $globals';

/** A statement, a part of a loop's head, the head of a function, or an arrow function's expression. */
export interface Site {
  kind: 'statement' | 'loop' | 'function' | 'expression' | 'program';
  /** Its position in the source. */
  start: number;
  line: number;
  /** Its last line, not counting a body. */
  last: number;
  function: string;
  /** The first and last line of that function. */
  within: [number, number];
  /** A function without a name counts as part of the one around it. */
  isCallback: boolean;
  /** The last key of each target that it writes, as `log` in `this.log[i] = e`; "" if that is unknown. */
  writes: string[];
  /** The local names in scope, if they were asked for. */
  locals: string[];
}

/** Text to put around an expression. It may close nothing but parentheses, so that it nests with the other hooks. */
export interface Wrapper extends Pick<Node, 'start' | 'end'> {
  opens: string;
  closes: string;
}

export const MUTATORS = new Set(
  'add assign clear copyWithin defineProperty delete fill pop push reverse set shift sort splice unshift'.split(
    ' ',
  ),
);

/** The methods that add their arguments to a collection. */
const ADDERS = new Set(['add', 'push', 'set', 'splice', 'unshift']);

/** A function or a class takes its name from where it is assigned, so it must not be wrapped. */
export const NAMED_BY_PLACE = /^((Arrow)?Function|Class)Expression$/;

/** The expressions whose values a node stores, each with the hook that measures it. */
function storedBy(node: AnyNode): { value: AnyNode; hook: '$adds' | '$holds' }[] {
  if (node.type === 'CallExpression') {
    const { callee } = node;
    const adds =
      callee.type === 'MemberExpression' &&
      callee.property.type === 'Identifier' &&
      ADDERS.has(callee.property.name);
    const values = adds
      ? node.arguments.map((one) => (one.type === 'SpreadElement' ? one.argument : one))
      : [];
    return values.map((value) => ({ value, hook: '$adds' }));
  }
  if (
    node.type !== 'AssignmentExpression' ||
    node.left.type.endsWith('Pattern') ||
    NAMED_BY_PLACE.test(node.right.type)
  )
    return [];
  const isItem = node.left.type === 'MemberExpression' && node.left.computed;
  return [{ value: node.right, hook: isItem ? '$adds' : '$holds' }];
}

export const isFunction = (node: AnyNode): node is AnyNode & FunctionNode =>
  /Function(Declaration|Expression)$/.test(node.type);

export function nameOf(node: FunctionNode, parent: AnyNode | undefined): string | undefined {
  const named =
    node.id ??
    (parent && 'key' in parent ? parent.key : parent?.type === 'VariableDeclarator' ? parent.id : undefined);
  return named?.type === 'Identifier' || named?.type === 'PrivateIdentifier' ? named.name : undefined;
}

/** The key of the variable that a write to `target` changes. Another root than `this` may be an alias. */
function keyOf(target: AnyNode): string {
  let key = '';
  for (; target.type === 'MemberExpression'; target = target.object) {
    if (target.computed) key = '';
    else if (key === '' && target.property.type === 'Identifier' && target.property.name !== 'length')
      key = target.property.name;
  }
  return target.type === 'ThisExpression' ? key : '';
}

function writeOf(node: AnyNode): string | undefined {
  if (node.type === 'CallExpression') {
    const { callee } = node;
    const mutates =
      callee.type === 'MemberExpression' &&
      callee.property.type === 'Identifier' &&
      MUTATORS.has(callee.property.name);
    return mutates ? keyOf(callee.object) : undefined;
  }
  const target =
    node.type === 'AssignmentExpression'
      ? node.left
      : node.type === 'UpdateExpression' || (node.type === 'UnaryExpression' && node.operator === 'delete')
        ? node.argument
        : undefined;
  return target === undefined || target.type === 'Identifier' ? undefined : keyOf(target);
}

/** The last line of a node, not counting its body or that of a function in it. */
export function lastLineOf(node: AnyNode): number {
  if (isFunction(node)) return node.body.loc!.start.line;
  if (node.type === 'IfStatement' || node.type === 'WhileStatement') return lastLineOf(node.test);
  if (node.type === 'ForInStatement' || node.type === 'ForOfStatement') return lastLineOf(node.right);
  if (/^(For|DoWhile|Labeled|Switch)Statement$/.test(node.type)) return node.loc!.start.line;
  let last = node.loc!.end.line;
  simple(node, { BlockStatement: ({ loc }) => void (last = Math.min(last, loc!.start.line)) });
  return last;
}

export function namesIn(pattern: AnyNode | null | undefined): string[] {
  switch (pattern?.type) {
    case 'Identifier':
      return [pattern.name];
    case 'ObjectPattern':
      return pattern.properties.flatMap((one) => namesIn(one.type === 'Property' ? one.value : one));
    case 'ArrayPattern':
      return pattern.elements.flatMap(namesIn);
    case 'AssignmentPattern':
      return namesIn(pattern.left);
    case 'RestElement':
      return namesIn(pattern.argument);
    default:
      return [];
  }
}

/** The names that each function, block, loop and `catch` declares. */
function declarationsIn(tree: Node): Map<Node, string[]> {
  const declared = new Map<Node, string[]>();
  const add = (scope: Node | undefined, names: string[]): void => {
    if (scope) declared.set(scope, [...(declared.get(scope) ?? []), ...names]);
  };
  fullAncestor(tree, (node, _, ancestors) => {
    if (isFunction(node))
      declared.set(node, [...node.params.flatMap(namesIn), ...(declared.get(node) ?? [])]);
    else if (node.type === 'CatchClause') add(node, namesIn(node.param));
    else if (node.type === 'VariableDeclaration') {
      const isScope = (one: AnyNode): boolean =>
        isFunction(one) || (node.kind !== 'var' && /^(Block|For\w*|Switch)Statement$/.test(one.type));
      add(
        ancestors.findLast(isScope),
        node.declarations.flatMap(({ id }) => namesIn(id)),
      );
    }
  });
  return declared;
}

/** These run nothing, or must stay as they are. */
const SILENT = /^(Block|Empty|Try)Statement$|^(Function|Class|Export\w+)Declaration$/;

export const parsed = (source: string): Program =>
  parse(source, { ecmaVersion: 'latest', sourceType: 'module', locations: true });

export function instrument(
  source: string,
  withLocals: boolean,
  onImport: (line: number) => never,
  wrappers?: readonly Wrapper[],
): { text: string; sites: Site[] } {
  const sites: Site[] = [];
  // Children are visited first, so what a parent opens goes in front, and what it closes behind.
  const edits = new Map<number, { closes: string; opens: string; removed: number }>();
  const editAt = (at: number) =>
    edits.get(at) ?? edits.set(at, { closes: '', opens: '', removed: 0 }).get(at)!;
  const wrap = ({ start, end }: Pick<Node, 'start' | 'end'>, opens: string, closes = ''): void => {
    editAt(start).opens = opens + editAt(start).opens;
    editAt(end).closes += closes;
  };
  /** Writes that no site has claimed yet. */
  const writes: { at: number; key: string }[] = [];

  for (const wrapper of wrappers ?? []) wrap(wrapper, wrapper.opens, wrapper.closes);

  const tree = parsed(source);
  const declared = withLocals ? declarationsIn(tree) : new Map<Node, string[]>();
  fullAncestor(tree, (node, _, ancestors) => {
    /** Adds a site, and returns the hook's arguments for it. */
    const siteOf = (part: AnyNode, kind: Site['kind'], line = part.loc!.start.line): string => {
      const functions = ancestors.flatMap((one, nth) =>
        isFunction(one) ? { node: one, name: nameOf(one, ancestors[nth - 1]) } : [],
      );
      const named = functions.findLast(({ name }) => name !== undefined);
      const { start, end } = (named?.node ?? tree).loc!;
      const own = writes.filter(({ at }) => at >= part.start && at < part.end);
      for (const write of own) writes.splice(writes.indexOf(write), 1);
      const scopes = ancestors.slice(functions[0] ? ancestors.indexOf(functions[0].node) : ancestors.length);
      const locals = [...new Set(scopes.flatMap((scope) => declared.get(scope) ?? []))];
      const site: Site = {
        kind,
        start: part.start,
        line,
        last: Math.max(line, lastLineOf(part)),
        locals,
        function: named?.name ?? '<module>',
        within: [start.line, end.line],
        isCallback: named !== functions.at(-1),
        writes: own.map(({ key }) => key),
      };
      const readers = withLocals ? `,()=>[${locals.map((name) => `()=>${name}`).join()}]` : '';
      return `${sites.push(site) - 1}${readers}`;
    };
    const at = (part: AnyNode, kind: Site['kind'] = 'statement', line?: number): string =>
      `$at($frame,${siteOf(part, kind, line)})`;
    const statements = (list: readonly AnyNode[]): void => {
      for (const one of list) if (!SILENT.test(one.type)) wrap(one, `${at(one)};`);
    };
    const branch = (body: AnyNode | null | undefined): void => {
      if (body && !SILENT.test(body.type)) wrap(body, `{${at(body)};`, '}');
    };

    for (const { value, hook } of storedBy(node)) wrap(value, `${hook}((`, '))');
    const key = writeOf(node);
    if (key !== undefined) writes.push({ at: node.start, key });
    switch (node.type) {
      case 'Program':
      case 'BlockStatement':
      case 'StaticBlock':
        statements(node.body);
        break;
      case 'SwitchStatement':
        for (const { consequent } of node.cases) statements(consequent);
        break;
      case 'IfStatement':
        branch(node.consequent);
        branch(node.alternate);
        break;
      case 'WhileStatement':
      case 'DoWhileStatement':
      case 'ForStatement':
      case 'ForInStatement':
      case 'ForOfStatement': {
        branch(node.body);
        const { line } = node.loc!.start;
        const heads = ['test' in node && node.test, 'update' in node && node.update];
        for (const head of heads) if (head) wrap(head, `(${at(head, 'loop')},`, ')');
        const turn = 'left' in node ? `${at(node.left, 'loop', line)};` : '';
        wrap(node.body, `{${turn}$turn(${line});`, '}');
        break;
      }
      case 'TryStatement':
        if (node.finalizer) wrap(node.finalizer, '{const $restore=$finally();', '$restore()}');
        break;
      case 'ReturnStatement':
        if (node.argument) wrap(node.argument, ' $leave($frame,(', '))');
        else editAt(node.start + 'return'.length).closes += ' $leave($frame)';
        break;
      case 'FunctionDeclaration':
      case 'FunctionExpression':
      case 'ArrowFunctionExpression': {
        const { body } = node;
        if (body.type !== 'BlockStatement')
          wrap(body, `$leave($enter(${siteOf(body, 'expression')}),(`, '))');
        else if (body.body.length > 0) {
          const inside = { start: body.start + 1, end: body.end - 1 };
          wrap(inside, `const $frame=$enter(${siteOf(node, 'function')});`, ';$leave($frame)');
        } else if (wrappers) {
          // Only a replay counts the calls of an empty function.
          editAt(body.start + 1).opens += `$leave($enter(${siteOf(node, 'function')}));`;
        }
        break;
      }
      case 'ExportDefaultDeclaration':
      case 'ExportNamedDeclaration':
        editAt(node.start).removed = (node.declaration?.start ?? node.end) - node.start;
        break;
      case 'ImportDeclaration':
      case 'ImportExpression':
        onImport(node.loc!.start.line);
        break;
      default:
    }
  });

  const start = sites.push({
    kind: 'program',
    start: -1,
    line: 0,
    last: 0,
    locals: [],
    function: '<module>',
    within: [1, Infinity],
    isCallback: false,
    writes: [],
  });
  const plain = source.replace(/^#!/, '//');
  let [text, done] = [`const $frame=$enter(${start - 1});`, 0];
  for (const [position, { closes, opens, removed }] of [...edits].sort(([one], [other]) => one - other)) {
    text += plain.slice(done, position) + closes + opens;
    done = position + removed;
  }
  const globals = tree.body.flatMap((one) =>
    one.type === 'VariableDeclaration' ? one.declarations.flatMap(({ id }) => namesIn(id)) : [],
  );
  return { text: `${text}${plain.slice(done)}\n;$globals(()=>[${globals.join()}]);$leave($frame)`, sites };
}
