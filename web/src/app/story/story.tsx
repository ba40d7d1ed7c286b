/** The story of the first visit: one sentence below the stage, and one button at a time. */
import { computed, effect } from '@preact/signals';
import type { ComponentChildren } from 'preact';
import { useEffect, useRef } from 'preact/hooks';
import { addStyles } from '../../add-styles';
import { isDown, replicaName, rowsOf } from '../../engine/protocol/packed';
import type { Frame } from '../../engine/protocol/protocol';
import { bottomPanels, shown, view } from '../../panels/layout/open-panels';
import { workbench } from '../../panels/layout/workbench';
import { inStory, endIntroduction } from '../../state/places/introduction';
import { settingsOpen } from '../../state/places/settings-sheet';
import { showPlace } from '../../ui/dialogs';
import { textOf, type Sentence } from '../../stage/steps/sentence';
import { importOrNotify } from '../../state/browser/parts';
import { act, actions, frame, play, playing, runsSeen, playControls } from '../../state/run/run';
import { beatOf, CHAPTERS, followsStory, type Beat } from './beats';
import css from './story.css?inline';
import { debuggerPart, programs } from '../../panels/programs';
import { isFocusFree } from '../../ui/focus';
import { prefersStill } from '../../state/browser/motion';
import { useVisibleLine, WatchAgain, Words } from '../../stage/guide/caption';
import { isReplaying, line, ownSummary, replaceSummary, visibleLines } from '../../stage/guide/narration';
import { isSummary } from '../../stage/steps/step';

addStyles(css);

// Compared as a string, so that the same beat in the next frame does not re-render.
const written = computed(() => JSON.stringify(beatOf(frame.value!)));
const beat = computed(() => JSON.parse(written.value) as Beat);

function sentenceOf(now: Frame): Sentence {
  const { lead, rest } = beatOf(now);
  return { what: lead, why: rest };
}

async function openOwnRaft(): Promise<void> {
  // The column's content loads first, or it would open blank and then change its width.
  if (await importOrNotify(() => debuggerPart('workbench'))) (await programs())?.openProgram();
}

/** Sets the pace, and ends the story when the visitor asks for another run or a panel. */
function followStory(): () => void {
  const choices = () =>
    [
      runsSeen.value,
      shown.value,
      view.value,
      bottomPanels.value,
      settingsOpen.value,
      workbench.value?.name,
    ].join();
  const before = choices();
  const restoreSummary = replaceSummary(sentenceOf);
  const ends = [
    effect(() => playControls.overrideSpeed(beat.value.speed)),
    effect(() => {
      if (choices() !== before) endIntroduction();
    }),
    actions.subscribe((taken) => {
      if (inStory.peek() && !isReplaying.peek() && !followsStory(taken, frame.peek()!)) endIntroduction();
    }),
  ];
  return () => {
    for (const end of ends) end();
    playControls.overrideSpeed(null);
    restoreSummary();
  };
}

/** Resolves once another line for the sentence has come on screen. */
function nextLine(): Promise<void> {
  return new Promise((resolve) => {
    let before = visibleLines.peek();
    const stop = visibleLines.subscribe((count) => {
      if (count > before) {
        stop();
        resolve();
      }
      before = count;
    });
  });
}

/** Ends the story and restarts the crashed replicas. */
async function finish(then?: () => unknown): Promise<void> {
  const now = frame.peek()!;
  endIntroduction();
  // Learn and the workbench take the stage's place. In free play, the sentence explains the restarts.
  if (!then) await nextLine();

  // All at one moment, so that one sentence names them.
  const down = rowsOf(now).filter((row) => isDown(now, row));
  await Promise.all(down.map((row) => act({ do: 'restart', replica: replicaName(row) })));
  then?.();
}

export function Story() {
  useEffect(followStory, []);
  const text = useRef<HTMLParagraphElement>(null);
  useVisibleLine(text);

  const { chapter, lead, rest } = beat.value;
  // An action in the past would start another branch.
  let next = isReplaying.value ? undefined : beat.value.next;
  // An action's button comes with the sentence that asks for it.
  if (next !== 'finish' && playing.value && !isSummary(line.value)) next = undefined;

  const step = ownSummary.value ? line.value : { id: 'beat', at: 0, what: lead, why: rest };
  return (
    <section class="story" aria-label="Introduction">
      <span class="story-count">
        {chapter} / {CHAPTERS}
      </span>
      <p ref={text}>
        <span aria-live="polite">{step && <Words key={textOf(step)} {...step} />}</span>{' '}
        <WatchAgain class="go" />
      </p>
      <div class="story-buttons">
        {next === undefined && prefersStill() && !playing.value ? <Next press={play}>Start</Next> : null}
        {next === 'put' ? (
          <Next
            press={() =>
              act({ do: 'request', client: 'C1', to: 'leader', op: 'put', key: 'color', value: 'red' })
            }
          >
            Put color=red
          </Next>
        ) : null}
        {typeof next === 'number' ? <Crash key={next} row={next} /> : null}
        {next === 'finish' ? (
          <>
            <Next press={() => finish(() => showPlace('lessons'))}>Learn</Next>
            <button onClick={() => void finish(openOwnRaft)}>Write your own Raft</button>
            <button onClick={() => void finish()}>Play freely</button>
          </>
        ) : (
          <button key="skip" class="quiet" title="Skip the introduction (Esc)" onClick={endIntroduction}>
            Skip
          </button>
        )}
      </div>
    </section>
  );
}

function Crash({ row }: { row: number }) {
  const replica = replicaName(row);
  return <Next press={() => act({ do: 'crash', replica })}>{`Crash ${replica}`}</Next>;
}

/** Takes the focus unless the visitor has put it elsewhere, so that Enter alone drives the story. */
function Next({ press, children }: { press(): unknown; children: ComponentChildren }) {
  const button = useRef<HTMLButtonElement>(null);
  useEffect(() => {
    if (isFocusFree()) button.current?.focus();
  }, []);
  return (
    <button
      ref={button}
      class="primary story-next"
      onClick={() => {
        press();
        play();
      }}
    >
      {children}
    </button>
  );
}
