/** The controls beside the stage, for each kind of exercise. */
import type { TimedAction, TuneSwitch } from '../../engine/protocol/exercise-protocol';
import { NumberField, Switch } from '../../ui/fields';
import { Select } from '../../ui/select';
import type { CurrentExercise } from '../state/current';
import { describeAction } from '../../engine/words/describe-action';
import { Questions } from './exercise-questions';
import { fixedActionsOf, scriptOf } from './scenario';
import { playStage, toggleAction } from './stage';
import { clearVerdict } from './verdict';
import { namedRule, nameRule, remainingActions, tuneSettings, tuning } from './student-work';
import { ruleSentence } from '../../engine/words/rule-sentences';

export function Work({ exercise }: { exercise: CurrentExercise }) {
  switch (exercise.kind) {
    case 'schedule':
      return <Allowed exercise={exercise} />;
    case 'bug':
      return (
        <>
          <Allowed exercise={exercise} />
          <Rule rules={exercise.rules ?? []} />
        </>
      );
    case 'shrink':
      return (
        <>
          <Script of={scriptOf(exercise)} />
          {fixedActionsOf(exercise).map((action, nth) => (
            <p key={nth} class="quiet-text">
              Cannot be removed: {describeAction(action)}, at {action.at_ms} ms.
            </p>
          ))}
        </>
      );
    case 'predict':
      return <Questions exercise={exercise} />;
    case 'tune':
      return <Settings exercise={exercise} />;
  }
}

function Allowed({ exercise: { allowed = [] } }: { exercise: CurrentExercise }) {
  const words = allowed.map(({ do: word, most: max, replicas }) => {
    const name = word.replaceAll('_', ' ');
    const who = replicas ? ` (${replicas.join(', ')})` : '';
    return max === undefined ? name + who : `${name}${who} at most ${max}×`;
  });
  return <p class="budget">Allowed: {words.join(', ')}.</p>;
}

function Rule({ rules }: { rules: string[] }) {
  const none: [string, string] = ['', 'not known yet'];
  return (
    <Select
      label="The missing rule"
      value={namedRule.value}
      options={[none, ...rules.map((rule): [string, string] => [rule, ruleSentence({ rule })])]}
      set={nameRule}
    />
  );
}

/** The actions of a shrink exercise, each with a checkbox. */
function Script({ of }: { of: TimedAction[] }) {
  return (
    <ul class="script" aria-label="Actions">
      {of.map((action, nth) => (
        <li key={nth}>
          <label class={remainingActions.value[nth] ? '' : 'out'}>
            <input
              type="checkbox"
              checked={remainingActions.value[nth]}
              onChange={() => void toggleAction(nth)}
            />
            <span class="mono">{action.at_ms}</span> {describeAction(action)}
          </label>
        </li>
      ))}
    </ul>
  );
}

export const SWITCHES: Record<TuneSwitch, string> = {
  pre_vote: 'PreVote',
  check_quorum: 'CheckQuorum',
  thrifty: 'New entries to a quorum only',
};

function Settings({ exercise: { tune } }: { exercise: CurrentExercise }) {
  if (!tune) return null;
  const [[min, max], [slow, fast]] = [tune.electionTimeoutMs, tune.heartbeatMs];
  const {
    election_timeout_ms: [low, high],
    heartbeat_ms,
  } = tuning.value;
  return (
    <div class="settings-to-choose" onInput={clearVerdict}>
      <NumberField
        label="Min election timeout"
        unit="ms"
        min={min}
        max={max}
        value={low}
        set={(value) => tuneSettings({ election_timeout_ms: [value, Math.max(value, high)] })}
      />
      <NumberField
        label="Max election timeout"
        unit="ms"
        min={min}
        max={max}
        value={high}
        set={(value) => tuneSettings({ election_timeout_ms: [Math.min(value, low), value] })}
      />
      <NumberField
        label="Heartbeat interval"
        unit="ms"
        min={slow}
        max={fast}
        value={heartbeat_ms}
        set={(value) => tuneSettings({ heartbeat_ms: value })}
      />
      {tune.switches.map((name) => (
        <Switch key={name} on={tuning.value[name] ?? false} set={(on) => tuneSettings({ [name]: on })}>
          {SWITCHES[name]}
        </Switch>
      ))}
      <button onClick={() => void playStage()}>See it on the stage</button>
    </div>
  );
}
