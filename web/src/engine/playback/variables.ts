/** A program's variables over time, and which of them hold Raft's state. */
import type { LogEntry, MemberState, Role, VariableChange } from './events';

export interface Variable {
  name: string;
  text: string;
  /** Only for collections. */
  items?: Map<number | string, string>;
}

export type Variables = Map<string, Variable>;

export function apply(variables: Variables, { name, text, size, items = [], whole }: VariableChange): void {
  if (text === null) variables.delete(name);
  else if (size === undefined) variables.set(name, { name, text });
  else {
    const all =
      (whole === true ? undefined : variables.get(name)?.items) ?? new Map<number | string, string>();
    for (const [key, item] of items) {
      if (item === null) all.delete(key);
      else all.set(key, item);
    }
    for (let index = size; all.delete(index);) index++;
    variables.set(name, { name, text, items: all });
  }
}

/** Whether a variable holds a deadline or a timer, alone or in a tuple. Those change in nearly every step. */
export function isTimer({ name, text }: Pick<VariableChange, 'name' | 'text'>): boolean {
  const word = name.replace(/.*\.|_/g, '').toLowerCase();
  return (
    /timer|timeout|deadline/.test(word) || /^\d{10}|^\d{4}-\d\d|^[([]?\d+\.\d{4}|^\(\d{10}/.test(text ?? '')
  );
}

export const MEANINGS = ['role', 'term', 'votedFor', 'leader', 'log', 'commitIndex'] as const;
export type Meaning = (typeof MEANINGS)[number];

/** The variable that holds each part of Raft's state; "" if none does. */
export type Meanings = Partial<Record<Meaning, string>>;

/** The variables that the core's monitor reads. It has no use for the leader's. */
export const variablesIn = (meanings: Meanings): Record<string, string> =>
  Object.fromEntries(
    Object.entries(meanings).filter(
      ([meaning]) => meaning !== 'leader' && MEANINGS.includes(meaning as Meaning),
    ),
  );

/** The names that students use, in lower case and without underscores. */
const NAMES: Record<Meaning, RegExp> = {
  role: /(role|state|status|mode|type|^(is)?leader)$/,
  term: /^(cur|curr|current|my|election)?term(num|number|id)?$/,
  votedFor: /^(voted?(for|to)(id)?|myvote|vote)$/,
  leader: /^(cur|curr|current|known)?leader(id)?$/,
  log: /^(raft|my|transaction|command|entry)?(logs?|(log)?entries)$/,
  commitIndex: /^(last)?comm(it|itt?ed)?(index|ind|idx|length|len)?$/,
};

function roleIn(text: string): Role | undefined {
  const word = /pre.?candidate|candidate|follower|leader|^['"][lcf]['"]$|^true$|^false$/i.exec(text)?.[0];
  const roles: Record<string, Role> = {
    p: 'pre-candidate',
    c: 'candidate',
    f: 'follower',
    l: 'leader',
    t: 'leader',
  };
  return roles[/[a-z]/.exec(word?.toLowerCase() ?? '')?.[0] ?? ''];
}

const numberIn = (text: string): number | undefined => (/^-?\d{1,15}$/.test(text) ? Number(text) : undefined);

function fits(meaning: Meaning, { name, text, items }: Variable): boolean {
  const word = name.replace(/.*\.|_/g, '').toLowerCase();
  if (!NAMES[meaning].test(word) || (meaning === 'log') !== (items !== undefined)) return false;
  const isFlag = /^(true|false)$/i.test(text);
  if (meaning === 'role') return isFlag ? word.endsWith('leader') : roleIn(text) !== undefined;
  return meaning === 'term' || meaning === 'commitIndex' ? numberIn(text) !== undefined : !isFlag;
}

/** The term of an entry: its field of that name, or the only number in a tuple. */
export function termOf(entry: string): number | undefined {
  const named = /\bterm\w*['"]?(?:: |=)(-?\d+)/i.exec(entry)?.[1];
  const numbers = /^[([]/.test(entry) ? entry.replace(/'[^']*'|"[^"]*"/g, '').match(/-?\d+/g) : null;
  return numberIn(named ?? (numbers?.length === 1 ? numbers[0] : ''));
}

/** Many programs put a placeholder first, so that entries count from 1 as in the paper. */
export const isPlaceholder = (entry: string): boolean => (termOf(entry) ?? 0) <= 0;

/** Reads one member's state off its variables as they change. */
export class Interpreter {
  /** Those that a person chose, and those guessed so far. */
  readonly meanings: Meanings;
  readonly #variables: Variables = new Map();
  readonly #member: string;
  readonly #members: readonly string[];
  /** 1 if the program counts entries from 0, which shows in a commit index that starts at −1. */
  #commitOffset: number | undefined;

  constructor(member: string, members: readonly string[], chosen: Meanings) {
    this.#member = member;
    this.#members = members;
    this.meanings = { ...chosen };
  }

  take(changes: readonly VariableChange[]): {
    state: MemberState;
    log?: { from: number; entries: LogEntry[] };
  } {
    for (const change of changes) apply(this.#variables, change);
    for (const meaning of MEANINGS) if (this.meanings[meaning] === undefined) this.#guess(meaning, changes);
    const ofLog = changes.filter(({ name }) => name === this.meanings.log);
    return { state: this.#state(), ...(ofLog.length > 0 && { log: this.#log(ofLog) }) };
  }

  #guess(meaning: Meaning, changes: readonly VariableChange[]): void {
    const depth = ({ name }: Variable): number => name.split('.').length;
    const [best] = changes
      .flatMap(({ name }) => this.#variables.get(name) ?? [])
      .filter((variable) => fits(meaning, variable))
      .sort((one, other) => depth(one) - depth(other));
    if (best !== undefined) this.meanings[meaning] = best.name;
  }

  #state(): MemberState {
    const read = <T>(meaning: Meaning, parse: (text: string) => T): T | undefined => {
      const variable = this.#variables.get(this.meanings[meaning] ?? '');
      return variable && parse(variable.text);
    };
    const memberIn = (text: string): string | null =>
      this.#members.find((id) => id === text.slice(1, -1)) ?? null;
    const [term, commit] = [read('term', numberIn), read('commitIndex', numberIn)];
    const [votedFor, leader] = [read('votedFor', memberIn), read('leader', memberIn)];
    // Some programs have a flag for each role, and some only note who leads.
    const stands = ['candidate', 'is_candidate'].some((name) => this.#variables.get(name)?.text === 'True');
    const role =
      (stands ? 'candidate' : read('role', roleIn)) ??
      (leader === this.#member ? 'leader' : leader ? 'follower' : undefined);
    if (commit !== undefined) this.#commitOffset ??= Number(commit < 0);
    return {
      ...(role !== undefined && { role }),
      ...(term !== undefined && { term }),
      ...(votedFor !== undefined && { votedFor }),
      ...(leader !== undefined && { leader }),
      ...(commit !== undefined && { commitIndex: Math.max(0, commit + this.#commitOffset!) }),
    };
  }

  /** The log ends before the first entry whose term cannot be told. */
  #log(changes: readonly VariableChange[]): { from: number; entries: LogEntry[] } {
    const texts = [...(this.#variables.get(changes[0]!.name)?.items?.values() ?? [])];
    const items = changes.flatMap((change) => change.items ?? []);
    const whole = changes.some((change) => change.whole);
    const skipped = Number(isPlaceholder(texts[0] ?? ''));
    const changed = items.reduce(
      (min, [key]) => Math.min(min, typeof key === 'number' ? key : 0),
      texts.length,
    );
    const first = Math.max(whole ? 0 : changed, skipped);
    const entries: LogEntry[] = [];
    for (const text of texts.slice(first)) {
      const term = termOf(text);
      if (term === undefined || term <= 0) break;
      entries.push({ term, text });
    }
    return { from: first - skipped + 1, entries };
  }
}
