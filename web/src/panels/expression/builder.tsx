/** Builds a predicate from menus. */
import { useSignal } from '@preact/signals';
import { Select } from '../../ui/select';

/** The replica fields in the menu, with their types. The language has more. */
const FIELDS: Record<string, 'role' | 'truth' | 'replica' | 'number'> = {
  role: 'role',
  term: 'number',
  commitIndex: 'number',
  lastApplied: 'number',
  lastIndex: 'number',
  lastTerm: 'number',
  durableIndex: 'number',
  votedFor: 'replica',
  leader: 'replica',
  up: 'truth',
};

const ROLES = ['leader', 'candidate', 'pre-candidate', 'follower'];
const COMPARISONS = ['=', '!=', '<', '<=', '>', '>='];

const plain = (words: readonly string[]): [string, string][] => words.map((word) => [word, word]);

/** When the predicate must hold, for predicates over the whole run. */
const TIMES: [string, string][] = [
  ['', 'at the end'],
  ['ever', 'at some moment'],
  ['never', 'at no time'],
  ['always', 'at all times'],
];

export type Joint = 'and' | 'or' | 'then';

/** Adds parentheses where needed: and binds tighter than or, or than then. Quantifiers extend to the end. */
export function joined(before: string, joint: Joint, term: string): string {
  const looser = { and: /(^| )(or|then|some|all) /, or: /(^| )(then|some|all) /, then: /(^| )(some|all) / };
  return `${looser[joint].test(before) ? `(${before})` : before} ${joint} ${term}`;
}

interface BuilderProps {
  text: string;
  set(text: string): void;
  names: readonly string[];
  /** Whether the predicate covers the whole run instead of one moment. */
  wholeRun?: boolean;
}

export function Builder({ text, set, names, wholeRun = false }: BuilderProps) {
  const time = useSignal('');
  const who = useSignal('S1');
  const field = useSignal('role');
  const order = useSignal('=');
  const value = useSignal('leader');
  const kind = FIELDS[field.value] ?? 'number';
  const choices = kind === 'role' ? ROLES : kind === 'replica' ? [...names, 'none'] : ['true', 'false'];

  const choose = (name: string): void => {
    field.value = name;
    const next = FIELDS[name];
    value.value = next === 'role' ? 'leader' : next === 'replica' ? 'S1' : next === 'truth' ? 'true' : '1';
    if (next !== 'number') order.value = '=';
  };

  const put = (joint: Joint | null): void => {
    const compared = `.${field.value} ${order.value} ${value.value.trim() || '0'}`;
    const ofAll = who.value === 'some' || who.value === 'all';
    const bare = ofAll ? `${who.value} S: S${compared}` : `${who.value}${compared}`;
    const term = time.value === '' ? bare : `${time.value}(${bare})`;
    const before = text.trim();
    if (joint === null || before === '') set(term);
    else set(joined(before, joint, ofAll && time.value === '' ? `(${term})` : term));
  };

  return (
    <div class="expression-builder" role="group" aria-label="Build from menus">
      <Select
        bare
        label="Subject"
        value={who.value}
        options={[...plain(names), ['some', 'some replica'], ['all', 'all replicas']]}
        set={(v) => (who.value = v)}
      />
      <Select bare label="Field" value={field.value} options={plain(Object.keys(FIELDS))} set={choose} />
      <Select
        bare
        label="Comparison"
        value={order.value}
        options={plain(kind === 'number' ? COMPARISONS : COMPARISONS.slice(0, 2))}
        set={(v) => (order.value = v)}
      />
      {kind === 'number' ? (
        <input
          type="text"
          inputMode="numeric"
          aria-label="Value"
          value={value.value}
          onInput={(e) => (value.value = e.currentTarget.value)}
        />
      ) : (
        <Select
          bare
          label="Value"
          value={value.value}
          options={plain(choices)}
          set={(v) => (value.value = v)}
        />
      )}
      {wholeRun ? (
        <Select bare label="When" value={time.value} options={TIMES} set={(v) => (time.value = v)} />
      ) : null}
      {text.trim() === '' ? (
        <button onClick={() => put(null)}>Insert</button>
      ) : (
        <>
          <button onClick={() => put('and')}>And</button>
          <button onClick={() => put('or')}>Or</button>
          {wholeRun ? (
            <button title="First the current condition, then this one" onClick={() => put('then')}>
              Then
            </button>
          ) : null}
          <button onClick={() => put(null)}>Replace</button>
        </>
      )}
    </div>
  );
}
