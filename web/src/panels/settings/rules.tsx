import { useSignal } from '@preact/signals';
import type { Settings } from '../../engine/protocol/protocol';
import { DEFENSE_NAMES, DEFENSES, defensesOff } from '../../state/controls/defenses';
import { hidesRules } from '../../state/run/run';
import { Switch } from '../../ui/fields';
import { onDemand } from '../../ui/on-demand';
import { switchRule } from './switch-rule';
import { ruleSentence } from '../../engine/words/rule-sentences';

const WhatIfLink = onDemand(() => import('./what-if-link').then((m) => m.WhatIfLink));

export function Rules({ run }: { run: Settings }) {
  if (!hidesRules.value) return <Switches run={run} />;
  return (
    <div class="group">
      <h3>Rules</h3>
      <p class="quiet-text">One rule is missing. Your task is to find out which.</p>
    </div>
  );
}

function Switches({ run }: { run: Settings }) {
  const wrong = useSignal<string | null>(null);
  const off = run.rules.filter(({ on }) => !on).map(({ name }) => name);
  const undefended = defensesOff.value;

  const begin = async (name: string, on: boolean): Promise<void> => {
    const why = await switchRule(name, on);
    wrong.value = why ? `${why.place}: ${why.message}` : null;
  };

  return (
    <div class="group">
      <h3>Rules</h3>
      <p class="quiet-text">
        Switch one off to see what it is for. The run starts over, with the same seed and settings.
      </p>
      {wrong.value ? (
        <p class="wrong" role="alert">
          {wrong}
        </p>
      ) : null}
      <details class="rules" open={off.length > 0}>
        <summary>{off.length === 0 ? 'All on' : `${off.length} of ${run.rules.length} off`}</summary>
        <ul>
          {run.rules.map(({ name, section, reason, on }) => (
            <li key={name}>
              <Switch on={on} set={(isOn) => void begin(name, isOn)}>
                {ruleSentence({ rule: name })} <span class="quiet-text">{section}</span>
              </Switch>
              <details>
                <summary class="quiet-text">Why it matters</summary>
                <p class="quiet-text">
                  {reason} <code>{name}</code>
                </p>
                <WhatIfLink rule={name} />
              </details>
            </li>
          ))}
        </ul>
      </details>
      <details class="rules" open={undefended.length > 0}>
        <summary>
          Defenses against pauses, clocks and disks:{' '}
          {undefended.length === 0 ? 'all on' : `${undefended.length} off`}
        </summary>
        <ul>
          {DEFENSE_NAMES.map((name) => (
            <li key={name}>
              <Switch on={!undefended.includes(name)} set={(isOn) => void begin(name, isOn)}>
                {DEFENSES[name].sentence}
              </Switch>
              <p class="quiet-text">
                {DEFENSES[name].without} <code>{name}</code>
              </p>
            </li>
          ))}
        </ul>
      </details>
    </div>
  );
}
