/** Below the editor: the step that the user walks through with its values, and the steps in which a line ran. */
import type { ComponentChildren } from 'preact';
import { useLayoutEffect, useRef } from 'preact/hooks';
import { addStyles } from '../../../src/add-styles';
import type { ProbedStep } from '../../runtimes/probe';
import { Marked, VariableList } from '../../../src/panels/inspector/playback';
import { frame, shownName } from '../../../src/state/run/run';
import { selected } from '../../../src/state/run/selection';
import { count, ms, plural } from '../../../src/ui/format';
import { Icon, type IconName } from '../../../src/ui/icons';
import { Select } from '../../../src/ui/select';
import { Slider } from '../../../src/ui/slider';
import { onStage } from '../running';
import { cursorLine, shown } from '../panes';
import {
  closeHits,
  closeWalk,
  findHits,
  hits,
  isEdited,
  moveBy,
  moveTo,
  remark,
  searching,
  walk,
  walkHit,
  walkLastStep,
  walkOn,
} from './walk';
import { causeOf, effectsOf, valuesAfter } from './walk-values';
import css from './walk-panel.css?inline';

addStyles(css);

export function WalkPanel() {
  const box = useRef<HTMLElement>(null);
  const [found, now] = [hits.value, walk.value];
  // The button that opens or closes a part goes away, and must hand the focus on.
  const hadFocus = box.current?.contains(document.activeElement) === true;
  useLayoutEffect(() => {
    if (hadFocus && document.activeElement === document.body)
      (box.current?.querySelector<HTMLElement>('input') ?? box.current?.querySelector('button'))?.focus();
  });
  if (onStage.value === null) return null;
  const file = now ? now.steps[now.step]!.lines[now.line]!.place.file : found?.file;
  const note =
    file !== undefined && isEdited(file)
      ? `You changed ${file} since this run, so no lines are marked.`
      : null;
  return (
    <section class="walk" aria-label="Lines that ran" ref={box}>
      {found ? <Hits {...found} /> : null}
      {now ? <Step step={now.steps[now.step]!} line={now.line} /> : null}
      {found || now ? null : <Offers />}
      <div role="status">
        {searching.value === null ? (
          (remark.value ?? note) !== null && <p class="walk-row remark">{remark.value ?? note}</p>
        ) : (
          <label class="walk-row">
            Replaying the run <progress value={searching.value} aria-hidden="true" />
          </label>
        )}
      </div>
    </section>
  );
}

function Offers() {
  const pick = selected.value;
  const isOwn = pick?.kind === 'replica' && (!onStage.value!.program.amongOurs || pick.name === 'S1');
  return (
    <div class="walk-row offers">
      <button class="go" onClick={() => void walkLastStep()}>
        Walk through {isOwn ? `${shownName(pick.name)}’s` : 'the'} last step
      </button>
      <button
        class="go"
        title="Or click a line number (F9 in the editor)"
        onClick={() => void findHits(shown.peek().file, cursorLine.peek())}
      >
        When did line {cursorLine.value} run?
      </button>
    </div>
  );
}

interface ToolProps {
  label: string;
  icon: IconName;
  keys?: string;
  isOff?: boolean;
  press(): unknown;
}

/** It keeps the focus when it has nothing more to do. */
const Tool = ({ label, icon, keys, isOff = false, press }: ToolProps) => (
  <button
    class="quiet square"
    aria-label={label}
    title={keys ? `${label} (${keys} in the editor)` : label}
    aria-disabled={isOff}
    onClick={() => isOff || press()}
  >
    <Icon name={icon} />
  </button>
);

function Hits({ steps, line, upTo, isAll }: NonNullable<typeof hits.value>) {
  const walked = walk.value?.steps[walk.value.step];
  const chosen = steps.findIndex(
    ({ member, at, nth }) => member === walked?.member && at === walked.at && nth === walked.nth,
  );
  const go = (direction: -1 | 1): void => {
    const { now } = frame.peek()!;
    const nearest =
      direction > 0
        ? (steps.find(({ at }) => at > now) ?? steps[0])
        : (steps.findLast(({ at }) => at <= now) ?? steps.at(-1));
    void walkHit(chosen < 0 ? nearest! : steps[chosen + direction]!);
  };
  const summary = `Line ${line} ran in ${plural(steps.length, 'step')} up to ${ms(upTo)} ms${isAll ? '' : ', and later'}`;
  const options = steps.map((step, nth): [string, string] => [
    String(nth),
    `${count(nth + 1)} of ${count(steps.length)} · ${ms(step.at)} ms · ${step.member} ${causeOf(step)}`,
  ]);
  return (
    <div class="walk-row hits">
      <Select
        bare
        label={summary}
        value={String(chosen)}
        options={[['-1', summary], ...options]}
        set={(nth) => (nth === '-1' ? closeWalk() : void walkHit(steps[Number(nth)]!))}
      />
      <Tool label={`Earlier run of line ${line}`} icon="up" isOff={chosen === 0} press={() => go(-1)} />
      <Tool
        label={`Later run of line ${line}`}
        icon="down"
        isOff={chosen === steps.length - 1}
        press={() => go(1)}
      />
      <Tool label="Close the list" icon="close" press={closeHits} />
    </div>
  );
}

/** Long values come last, so that a message does not push the indexes out of view. */
const isLong = ({ text }: { text: string }): boolean => text.length > 40;

function Step({ step, line }: { step: ProbedStep; line: number }) {
  const { member, at, lines, isCut } = step;
  const { place, changes } = lines[line]!;
  const { locals, variables } = valuesAfter(step, line);
  const effects = effectsOf(step, line);
  const calls = [place, ...(place.callers ?? []).filter((caller) => caller.function !== '<module>')];
  const where = `After line ${place.line} in ${calls.map((one) => one.function).join(', from ')}`;
  const position = `${count(line + 1)} of ${count(lines.length)}${isCut ? '+' : ''}`;
  return (
    <>
      <div class="walk-row">
        <h2 title={causeOf(step)}>
          {member} at {ms(at)} ms <span>{causeOf(step)}</span>
        </h2>
        <Tool label={`Previous step of ${member}`} icon="up" press={() => walkOn(-1)} />
        <Tool label={`Next step of ${member}`} icon="down" press={() => walkOn(1)} />
        <Tool label="End walkthrough" icon="close" press={closeWalk} />
      </div>
      <div class="walk-row">
        <Tool label="Previous line" icon="left" keys="Shift+F8" isOff={line === 0} press={() => moveBy(-1)} />
        <Tool
          label="Next line"
          icon="right"
          keys="F8"
          isOff={line === lines.length - 1}
          press={() => moveBy(1)}
        />
        <Slider
          label="Line within the step"
          value={line}
          min={0}
          max={Math.max(1, lines.length - 1)}
          step={1}
          text={`${position}: line ${place.line} in ${place.function}. ${effects.join(', ')}`}
          set={moveTo}
        />
        <span class="position">{position}</span>
      </div>
      <div class="walk-values" role="group" aria-label="Values after this line" tabIndex={0}>
        <p class="calls" title={where}>
          {where}
        </p>
        {isCut && line === lines.length - 1 ? (
          <p>The step continues, but only {count(lines.length)} lines were recorded.</p>
        ) : null}
        {effects.map((effect, nth) => (
          <p key={nth} class="effect">
            <mark class="changed">{effect}</mark>
          </p>
        ))}
        <div class="columns">
          <Column title="Locals" isEmpty={locals.length === 0}>
            <dl class="variables">
              {[...locals.filter((one) => !isLong(one)), ...locals.filter(isLong)].map(
                ({ name, text, isChanged }) => (
                  <div key={name} class={isLong({ text }) ? 'long' : ''}>
                    <dt>{name}</dt>
                    <dd>
                      <Marked when={isChanged} text={text} />
                    </dd>
                  </div>
                ),
              )}
            </dl>
          </Column>
          <Column title="Variables" isEmpty={variables.size === 0}>
            <VariableList variables={variables} changes={changes} />
          </Column>
        </div>
      </div>
    </>
  );
}

const Column = ({
  title,
  isEmpty,
  children,
}: {
  title: string;
  isEmpty: boolean;
  children: ComponentChildren;
}) => (
  <div>
    <h3>{title}</h3>
    {isEmpty ? <p class="quiet-text">none</p> : children}
  </div>
);
