/**
 * The card of an activity: its title, help, and one main button that leads on.
 * Each kind of activity supplies the body, and says when it is done.
 */
import type { ComponentChildren } from 'preact';
import { useEffect, useRef } from 'preact/hooks';
import { addStyles } from '../add-styles';
import { Icon } from '../ui/icons';
import { ManualLink } from '../ui/manual-link';
import type { ManualTopic } from '../ui/manual-topics';
import { KIND_NAMES, kindNameOf, type ActivityKey, type ActivityKind } from './activity';
import { findActivity } from './catalog';
import css from './frame.css?inline';
import { NextLink } from './next';
import { setLastActivity } from './position';

addStyles(css);

const HELP_TOPICS: Record<ActivityKind, ManualTopic> = {
  read: 'learn',
  lesson: 'learn',
  replica: 'replica',
  exercise: 'learn',
  puzzle: 'puzzles',
  repair: 'puzzles',
  'what-if': 'whatIf',
  code: 'steps',
  scenario: 'scenarios',
};

interface FrameProps {
  kind: ActivityKind;
  /** Null for something that leads nowhere, such as an author's preview. */
  id: string | null;
  /** The key that Next goes by, if it is not the kind and the ID. An assignment lists its puzzles as exercises. */
  activityKey?: ActivityKey;
  title: string;
  isDone: boolean;
  /** The goal and the task. */
  children: ComponentChildren;

  /** The line above the title. By default, the kind and the minutes. */
  label?: string | undefined;
  class?: string;
  /** For the kind's own styles. */
  data?: Record<`data-${string}`, string | boolean>;
  /** The title takes the focus when the activity opens, and whenever this changes. Null leaves the focus alone. */
  focusKey?: string | null;

  /** Buttons beside Help, such as "Start over". */
  tools?: ComponentChildren;
  /** Between the head and the text. */
  progress?: ComponentChildren;
  /** Text above the title. */
  lead?: ComponentChildren;
  /** For an activity without the stage: what the learner works on. It stands beside the card. */
  work?: ComponentChildren;
  /** Text that follows the work on a phone. */
  explanation?: ComponentChildren;
  /** Buttons before the main one, such as "Back". */
  secondary?: ComponentChildren;
  /** Takes the place of Next until an activity with several steps has reached its end. */
  stepButton?: ComponentChildren;

  onNext?: () => void;
  onClose?: () => void;
}

export function ActivityFrame(props: FrameProps) {
  const { kind, id, title, isDone, focusKey = '', work, explanation, stepButton } = props;
  const key: ActivityKey | null = id === null ? null : (props.activityKey ?? `${kind} ${id}`);
  const activity = id === null ? undefined : findActivity(`${kind} ${id}`);
  const heading = useRef<HTMLHeadingElement>(null);

  // These keep their work, so a later visit offers to continue them.
  useEffect(() => {
    const keepsWork = kind === 'lesson' || kind === 'exercise';
    if (keepsWork && key && findActivity(key)) setLastActivity(key);
  }, [key]);

  // The button that led here is gone, and a screen reader should read the new task.
  useEffect(() => {
    if (focusKey === null) return;

    heading.current!.parentElement!.scrollTo(0, 0);
    heading.current!.focus({ preventScroll: true });
  }, [key, focusKey]);

  // The place or the workbench around the card has a heading of its own.
  const Heading = work || kind === 'code' ? 'h3' : 'h2';
  const hasSteps = 'stepButton' in props;

  return (
    <section
      class={`activity ${work ? 'activity-page' : ''} ${props.class ?? ''}`}
      aria-label={activity ? kindNameOf(activity) : KIND_NAMES[kind]}
      data-region
      tabIndex={-1}
      {...props.data}
    >
      <Head {...props} label={props.label ?? labelOf(kind, key)} />
      {props.progress}
      {/* A coding step's text may scroll and have no button, so the keyboard has to reach it. */}
      <div class="guide-body" tabIndex={kind === 'code' ? 0 : undefined}>
        {props.lead}
        <Heading ref={heading} class="activity-title" tabIndex={-1}>
          {title}
        </Heading>
        {props.children}
      </div>
      {work && <div class="activity-work">{work}</div>}
      {explanation && <div class="activity-explanation">{explanation}</div>}
      {key && (
        <footer class="guide-end" data-done={isDone}>
          {props.secondary}
          {stepButton ?? (
            <NextLink key={key} after={key} isDone={isDone} takesFocus={hasSteps} onClick={props.onNext} />
          )}
        </footer>
      )}
    </section>
  );
}

function labelOf(kind: ActivityKind, key: ActivityKey | null): string {
  const activity = key && findActivity(key);
  return activity ? `${kindNameOf(activity)} · ${activity.minutes} min` : KIND_NAMES[kind];
}

function Head({ kind, label, tools, onClose }: FrameProps) {
  const closeLabel = `Close the ${KIND_NAMES[kind].toLowerCase()}`;

  return (
    <header class="guide-head">
      <p class="eyebrow">{label}</p>
      {tools}
      <ManualLink topic={HELP_TOPICS[kind]} />
      {onClose && (
        <button class="quiet square" aria-label={closeLabel} title={closeLabel} onClick={onClose}>
          <Icon name="close" />
        </button>
      )}
    </header>
  );
}
