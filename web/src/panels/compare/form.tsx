/** What varies, over how many seeds, and for how long. A change starts the comparison again. */
import { useState } from 'preact/hooks';
import type { CompareOptions, VaryChoice } from '../../engine/pkg/raft_playground.js';
import { pauseFor } from '../../state/run/run';
import { plural } from '../../ui/format';
import { Select } from '../../ui/select';
import { RaftSelect } from '../settings/raft-choice';
import { useId } from '../../ui/use-id';
import { switchRaft } from './replace';
import { changeOptions, choices, refusal, result } from './state';

const SEEDS = [20, 200, 1000, 10_000];
const LENGTHS_MS = [5000, 10_000, 30_000, 60_000, 300_000];

/** A playing stage would take a core from the workers. */
function change(options: CompareOptions): void {
  void changeOptions(options).then(pauseFor());
}

/** The usual numbers, and the current one in its place. */
function optionsOf(usual: number[], current: number, text: (value: number) => string): [string, string][] {
  const all = [...new Set([...usual, current])].sort((one, other) => one - other);
  return all.map((value) => [String(value), text(value)]);
}

export function SizeFields({ options }: { options: CompareOptions }) {
  const plan = result.value?.plan;
  const seeds = options.seeds ?? plan?.seeds ?? 200;
  const length = options.until_ms ?? plan?.until_ms ?? 10_000;

  return (
    <div class="compare-size">
      <Select
        bare
        label="Seeds"
        value={String(seeds)}
        options={optionsOf(SEEDS, seeds, (value) => plural(value, 'seed'))}
        set={(value) => change({ seeds: Number(value) })}
      />
      <Select
        bare
        label="Length of each run"
        value={String(length)}
        options={optionsOf(LENGTHS_MS, length, (value) => `${value / 1000} s each`)}
        set={(value) => change({ until_ms: Math.ceil(Number(value)) })}
      />
    </div>
  );
}

const optionOf = ({ key, label }: VaryChoice) => (
  <option key={key} value={key}>
    {label}
  </option>
);

export function VaryFields({ options }: { options: CompareOptions }) {
  const id = useId();
  const [, key = '', values = ''] = /^([^=]*)=(.*)$/s.exec(options.vary ?? '') ?? [];
  const chosen = choices.value.find((choice) => choice.key === key);
  const why = refusal.value;
  const raft = result.value?.plan.raft;

  const [showsAll, setShowsAll] = useState(false);
  const common = choices.value.filter((choice) => choice.is_common);
  const others = choices.value.filter((choice) => !choice.is_common && (showsAll || choice === chosen));
  const groups = new Set(others.map(({ group }) => group));

  const toggleAll = (): void => {
    setShowsAll(!showsAll);
    document.getElementById(`${id}-key`)?.focus();
  };

  // Results that arrive must not overwrite what the reader is typing.
  const [typed, setTyped] = useState<string | null>(null);

  const choose = (wanted: string): void => {
    const choice = choices.value.find((one) => one.key === wanted);
    change({ vary: choice && `${choice.key}=${choice.values}` });
  };

  const takeValues = (text: string): void => {
    setTyped(null);
    change({ vary: `${key}=${text}` });
  };

  return (
    <div class="compare-vary">
      <div class="field">
        <label for={`${id}-key`}>Vary</label>
        <button class="go compare-more" onClick={toggleAll}>
          {showsAll ? 'Fewer choices' : 'More choices'}
        </button>
        <select id={`${id}-key`} value={key} onChange={(event) => choose(event.currentTarget.value)}>
          <option value="">Only the seed</option>
          {key !== '' && !chosen && <option value={key}>{key}</option>}
          {common.map(optionOf)}
          {[...groups].map((group) => (
            <optgroup key={group} label={group}>
              {others.filter((choice) => choice.group === group).map(optionOf)}
            </optgroup>
          ))}
        </select>
      </div>
      <div class="field">
        <label for={`${id}-values`}>{chosen?.unit ? `Values, in ${chosen.unit}` : 'Values'}</label>
        <input
          id={`${id}-values`}
          type="text"
          autoComplete="off"
          autoCapitalize="off"
          spellcheck={false}
          disabled={key === ''}
          placeholder={key === '' ? 'Choose what to vary' : chosen?.values}
          title="Separate the values with commas, and press Enter"
          value={typed ?? values.replace(/,(?=[^\s])/g, ', ')}
          aria-invalid={why?.place === 'vary'}
          aria-describedby={`${id}-wrong`}
          onInput={(event) => setTyped(event.currentTarget.value)}
          onChange={(event) => takeValues(event.currentTarget.value)}
        />
      </div>
      {raft && <RaftSelect raft={raft} set={(choice) => void switchRaft(choice)} />}
      <p class="wrong" id={`${id}-wrong`} role="alert">
        {why?.message}
      </p>
    </div>
  );
}
