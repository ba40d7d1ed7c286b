/** The rows of the goal: its lines, the teacher's solution, and what students may do. */
import { useSignal } from '@preact/signals';
import { listed } from '../../engine/words/words';
import { ACTION_NAMES, ACTIONS, type ActionName } from '../../lessons/exercise/actions';
import { describeSolution } from '../../engine/words/describe-action';
import { AskFirst } from '../../ui/fields';
import { plural } from '../../ui/format';
import { GrowingText } from '../../ui/growing-text';
import { Icon } from '../../ui/icons';
import { editItem } from '../own-task/drafts';
import { NumberInput, RemoveButton, Row } from './inputs';
import { showRun } from '../own-task/stage';
import {
  limitsOf,
  lineOf,
  MAX,
  startsStep,
  withLines,
  withStepsJoined,
  type Goal,
  type Limits,
  type Start,
} from '../own-task/task';
import { TrueNow } from './true-now';

export function GoalRows({ goal, start }: { goal: Goal; start: Start }) {
  function redo(): void {
    editItem(goal, { lines: [], solution: [] });
    void showRun();
  }

  return (
    <>
      {/* Above the lines, so that a new line does not move the boxes from under the pointer. */}
      <TrueNow goal={goal} start={start} />
      {goal.lines.map((line, nth) => (
        <Line key={`${nth} ${line.holds}`} goal={goal} nth={nth} />
      ))}
      {goal.solution.length > 0 && (
        <>
          <Row isKey>
            <p>Your solution: {describeSolution(goal.solution)}.</p>
            <AskFirst look="go" question="Clear it and the ticks?" press={redo}>
              Redo
            </AskFirst>
          </Row>
          <LimitRows goal={goal} start={start} />
        </>
      )}
    </>
  );
}

function Line({ goal, nth }: { goal: Goal; nth: number }) {
  const line = goal.lines[nth]!;
  const isReworded = line.says !== lineOf(line, line.at).says;

  return (
    <>
      {startsStep(goal, nth) && (
        <Row>
          <p class="quiet-text">Then, even if that no longer holds:</p>
          <button class="go" onClick={() => editItem(goal, withStepsJoined(goal, nth))}>
            Require both at once
          </button>
        </Row>
      )}
      <Row>
        <span class="question-editor-key question-editor-ticked">
          <Icon name="ok" />
        </span>
        <GrowingText
          aria-label={`Line ${nth + 1} of the goal`}
          value={line.says}
          set={(says) => editItem(goal, { lines: goal.lines.with(nth, { ...line, says }) })}
        />
        <RemoveButton
          label={`Remove line ${nth + 1}`}
          loses
          press={() => editItem(goal, withLines(goal, goal.lines.toSpliced(nth, 1)))}
        />
      </Row>
      {isReworded && (
        <Row>
          <p class="quiet-text">The grader checks: {line.means}.</p>
        </Row>
      )}
    </>
  );
}

function LimitRows({ goal, start }: { goal: Goal; start: Start }) {
  const isOpen = useSignal(false);
  const { allowed, actions, seconds } = limitsOf(goal, start);
  const kinds = listed(allowed.map((name) => name.replaceAll('_', ' ')));

  const set = (change: Partial<Limits>) => editItem(goal, { limits: { ...goal.limits, ...change } });
  const toggle = (name: ActionName) =>
    set({ allowed: allowed.includes(name) ? allowed.filter((other) => other !== name) : [...allowed, name] });

  return (
    <>
      <Row>
        <p>
          Students may {kinds || 'do nothing'}: {plural(actions, 'action')} in {seconds} s.
        </p>
        <button class="go" aria-expanded={isOpen.value} onClick={() => (isOpen.value = !isOpen.value)}>
          Change
        </button>
      </Row>
      {isOpen.value && (
        <div class="question-editor-true" role="group" aria-label="What students may do">
          <header>
            At most
            <NumberInput
              label="Most actions"
              value={actions}
              min={1}
              max={MAX.actions}
              whole
              set={(actions) => set({ actions })}
            />
            actions in
            <NumberInput
              label="Time limit"
              value={seconds}
              min={0.001}
              max={MAX.timeMs / 1000}
              set={(seconds) => set({ seconds })}
            />
            seconds of the run
          </header>
          {ACTION_NAMES.map((name) => (
            <label key={name} class="question-editor-check">
              <input type="checkbox" checked={allowed.includes(name)} onChange={() => toggle(name)} />
              {ACTIONS[name].label}
            </label>
          ))}
        </div>
      )}
    </>
  );
}
