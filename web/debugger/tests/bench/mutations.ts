/** Mechanical changes of a Raft's source: a condition negated or dropped, a statement removed, an index off by one. */
import { goLanguage } from '@codemirror/lang-go';
import { pythonLanguage } from '@codemirror/lang-python';
import type { SyntaxNode } from '@lezer/common';

export interface Mutant {
  /** The function, the line before, and the line after. It stays the same when lines move. */
  name: string;
  source: string;
}

interface Syntax {
  parse(source: string): SyntaxNode;
  /** The nodes of functions, and of their names. */
  functions: RegExp;
  name: RegExp;
  statements: RegExp;
  negated(condition: string): string;
  emptyStatement: string;
}

export const GO: Syntax = {
  parse: (source) => goLanguage.parser.parse(source).topNode,
  functions: /^(Method|Function)Decl$/,
  name: /^(Field|Def)Name$/,
  statements: /^(Assignment|(Expr|IncDec|Go|Defer|Goto|Send)Statement)$/,
  negated: (condition) => `!(${condition})`,
  emptyStatement: '',
};

export const PYTHON: Syntax = {
  parse: (source) => pythonLanguage.parser.parse(source).topNode,
  functions: /^FunctionDefinition$/,
  name: /^VariableName$/,
  statements: /^(Assign|Expression|Update|Delete)Statement$/,
  negated: (condition) => `not (${condition})`,
  emptyStatement: 'pass',
};

const OFF_BY_ONE: Record<string, string> = { '<': '<=', '<=': '<', '>': '>=', '>=': '>' };

function childrenOf(node: SyntaxNode): SyntaxNode[] {
  const children = [];
  for (let child = node.firstChild; child; child = child.nextSibling) children.push(child);
  return children;
}

interface Edit {
  from: number;
  to: number;
  text: string;
}

/**
 * The length of the operand at the start of `code`, which is reversed for a left operand. The editor's parsers do not bind
 * operators as the languages do, so this reads the text. An operand of "or" may contain "and".
 */
function operandLength(code: string, operator: string, isReversed: boolean): number {
  const [opens, closes] = isReversed ? [')]', '(['] : ['([', ')]'];
  const words = isReversed ? 'ro|fi|file|nruter|=:?' : 'or|\\{';
  const and = /&&|and/.test(operator) ? `|&&|${isReversed ? 'dna' : 'and'}` : '';
  const end = new RegExp(`^( (${words}|\\|\\|${and})\\s| ;|[;,\\n]|:\\n)`);
  let [at, depth] = [0, 0];
  for (; depth > 0 || !(end.test(code.slice(at, at + 9)) || closes.includes(code[at]!)); at++)
    depth += Number(opens.includes(code[at]!)) - Number(closes.includes(code[at]!));
  return at;
}

function editsOf(node: SyntaxNode, source: string, syntax: Syntax): Edit[] {
  const { from, to, name, parent } = node;
  const [own, edits] = [source.slice(from, to), [] as Edit[]];
  const isCondition =
    /^(If|While|For)Statement$/.test(parent?.name ?? '') &&
    /^(Block|Body)$/.test(node.nextSibling?.name ?? '') &&
    !/^(else|for)$|Clause$/.test(name) &&
    node.prevSibling?.name !== 'in';
  if (isCondition) edits.push({ from, to, text: syntax.negated(own) });
  // A local variable that is never set would only give a NameError.
  const setsLocal = name === 'AssignStatement' && node.firstChild?.name === 'VariableName';
  if (
    /^(Block|Body)$/.test(parent?.name ?? '') &&
    !setsLocal &&
    (syntax.statements.test(name) || own === 'return')
  )
    edits.push({ from, to, text: syntax.emptyStatement });
  if (name === 'CompareOp' && own in OFF_BY_ONE) edits.push({ from, to, text: OFF_BY_ONE[own]! });
  const one =
    name === 'ArithOp' && parent?.name.startsWith('Binary') && /^[+-] ?1\b/.exec(source.slice(from));
  if (one) edits.push({ from, to: from + one[0].length, text: '' });
  if (/^(&&|\|\||and|or)$/.test(own)) {
    const before = source
      .slice(0, from - 1)
      .split('')
      .toReversed()
      .join('');
    edits.push({ from: from - 1 - operandLength(before, own, true), to: to + 1, text: '' });
    edits.push({ from: from - 1, to: to + 1 + operandLength(source.slice(to + 1), own, false), text: '' });
  }
  return edits;
}

const lineAt = (source: string, at: number): string =>
  source.slice(source.lastIndexOf('\n', at - 1) + 1, source.indexOf('\n', at)).trim();

/** In the order of the source. A statement or a function that begins in an `unused` line is left alone. */
export function mutantsOf(source: string, syntax: Syntax, unused?: RegExp): Mutant[] {
  const [mutants, counts, sources] = [[] as Mutant[], new Map<string, number>(), new Set<string>()];
  const visit = (node: SyntaxNode, within: string | undefined): void => {
    if (/(Statement|Definition)$/.test(node.name) && unused?.test(lineAt(source, node.from))) return;
    for (const { from, to, text } of within === undefined ? [] : editsOf(node, source, syntax)) {
      const changed = source.slice(0, from) + text + source.slice(to);
      if (sources.has(changed)) continue;
      const name = `${within}: ${lineAt(source, from)} → ${lineAt(changed, from) || '(removed)'}`;
      const count = counts.set(name, (counts.get(name) ?? 0) + 1).get(name)!;
      sources.add(changed);
      mutants.push({ name: count > 1 ? `${name} (${count})` : name, source: changed });
    }
    const children = childrenOf(node);
    const name = syntax.functions.test(node.name) && children.find((one) => syntax.name.test(one.name));
    for (const child of children) visit(child, name ? source.slice(name.from, name.to) : within);
  };
  visit(syntax.parse(source), undefined);
  return mutants;
}
