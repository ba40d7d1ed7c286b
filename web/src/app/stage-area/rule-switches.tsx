/** The label and the switch for each of these rules. */
import { addStyles } from '../../add-styles';
import { switchedOff, switchRule } from '../../panels/settings/switch-rule';
import { DEFENSE_NAMES, DEFENSES } from '../../state/controls/defenses';
import { embedded } from '../../state/browser/storage';
import { forbids } from '../../state/controls/offers';
import { ruleSentence } from '../../engine/words/rule-sentences';
import { hidesRules } from '../../state/run/run';
import { onDemand } from '../../ui/on-demand';
import css from './rule-switches.css?inline';

addStyles(css);

const WhatIfLink = onDemand(() => import('../../panels/settings/what-if-link').then((m) => m.WhatIfLink));

export function RuleSwitches({ names }: { names: readonly string[] }) {
  // The link would name the rule that an exercise hides, or lead away from the exercise or the embedded run.
  const hasLink = names.length === 1 && !hidesRules.value && forbids.value === null && !embedded;
  return (
    <div class="rules-off" role="group" aria-label="Rules of this run">
      {hidesRules.value ? (
        <p>A rule is off. Find out which.</p>
      ) : (
        names.map((name) => <RuleSwitch key={name} name={name} />)
      )}
      {hasLink && <WhatIfLink rule={names[0]!} isShort />}
    </div>
  );
}

function RuleSwitch({ name }: { name: string }) {
  const isOn = !switchedOff.value.includes(name);
  const defense = DEFENSE_NAMES.find((one) => one === name);
  const isFixed = forbids.value !== null;
  return (
    <button
      role="switch"
      aria-checked={isOn}
      disabled={isFixed}
      title={isFixed ? 'The exercise sets the rules.' : 'Switching starts the run over, with the same seed.'}
      onClick={() => void switchRule(name, !isOn)}
    >
      <i aria-hidden="true" />
      <span>
        <b>{`${defense ? 'Defense' : 'Rule'} ${isOn ? 'on' : 'off'}:`}</b>{' '}
        {defense ? DEFENSES[defense][isOn ? 'sentence' : 'whenOff'] : ruleSentence({ rule: name })}
      </span>
    </button>
  );
}
