/** A finished run, step by step. If it loses data or wins a level, a switch replays the same moves under Raft's own rules. */
import type { ComponentChildren } from 'preact';
import { useEffect, useRef, useState } from 'preact/hooks';
import type { WhatIfGame, WhatIfRun, WhatIfStep } from '../../engine/pkg/raft_playground';
import { filled } from '../../ui/filled';
import { PlaybackButtons } from '../../ui/playback-buttons';
import { replay, useModel } from '../model';
import { lossText, StepCaption } from './captions';
import { momentAt } from './moment';
import { Picture } from './picture';
import { Result, type Level } from './result';
import { useWords } from './words';
import { prefersStill } from '../../state/browser/motion';
import { useId } from '../../ui/use-id';

interface Props {
  game: WhatIfGame;
  run: WhatIfRun;
  /** How many moves only prepare the position. */
  setup?: number;
  /** It plays from this position. Without one, it shows the run's end. */
  playFrom?: number | undefined;
  level?: Level | undefined;
  isAssisted?: boolean;
  /** Why the cluster is stuck. It describes the last picture, and is only shown with that. */
  stuck?: ComponentChildren;
}

/** In ms. */
function readingTime(step: WhatIfStep | undefined): number {
  const texts = step ? [step.caption, ...step.differences.map(({ text }) => text)] : [];
  return 1200 + 32 * texts.join('').length;
}

/** The position in a run, with the buttons and keys that move it. At the run's end, Play reads `replayLabel`. */
export function usePlayback(run: WhatIfRun, setup: number, playFrom?: number, replayLabel?: string) {
  const { player } = useWords();
  const end = run.steps.length;
  const [position, setPosition] = useState(playFrom ?? end);
  const [wantsToPlay, setWantsToPlay] = useState(() => !prefersStill());
  const moment = momentAt(run, position, setup);
  const isPlaying = wantsToPlay && position < end;

  useEffect(() => {
    if (!isPlaying) return undefined;
    const timer = setTimeout(() => setPosition(position + 1), readingTime(moment.step));
    return () => clearTimeout(timer);
  }, [isPlaying, position]);

  const goTo = (wanted: number): void => {
    setWantsToPlay(false);
    setPosition(Math.max(setup, Math.min(wanted, end)));
  };
  const togglePlay = (): void => {
    setWantsToPlay(!isPlaying);
    if (!isPlaying) setPosition(position === end ? setup : position + 1);
  };
  const onKeyDown = (event: KeyboardEvent): void => {
    // A presenter's clicker sends Page Up and Page Down.
    const by = { ArrowLeft: -1, PageUp: -1, ArrowRight: 1, PageDown: 1 }[event.key];
    if (by === undefined || event.altKey || event.metaKey) return;
    event.preventDefault();
    goTo(position + by);
  };

  const playLabel = position === end && replayLabel ? replayLabel : player.play;
  const controls = (
    <>
      <PlaybackButtons
        isPlaying={isPlaying}
        isPrimary={position < end}
        toggle={{ label: isPlaying ? player.pause : playLabel, press: togglePlay }}
        back={{ label: player.back, press: () => goTo(position - 1) }}
        forward={{ label: player.next, press: () => goTo(position + 1) }}
      />
      <Steps
        steps={run.steps.slice(setup)}
        current={position - setup}
        goTo={(number) => goTo(setup + number)}
      />
    </>
  );
  return { position, moment, controls, goTo, onKeyDown };
}

export function Player({ game, run, setup = 0, playFrom, level, isAssisted = false, stuck }: Props) {
  const words = useWords();
  const { player } = words;
  // A game's last move gives the focus to the switch, which must then tell the result.
  const resultId = useId();
  const end = run.steps.length;
  const [isRestored, setRestored] = useState(false);
  const underRaft = useModel(replay, { ...game, level: level?.id, isRuleOn: true }).output;
  const shown = isRestored && underRaft ? underRaft : run;
  const { position, moment, controls, goTo, onKeyDown } = usePlayback(shown, setup, playFrom);
  const steps = shown.steps.slice(setup);

  // A run whose captions are below the screen's edge waits for Play.
  const caption = useRef<HTMLDivElement>(null);
  useEffect(() => {
    if (caption.current!.getBoundingClientRect().top > innerHeight) goTo(position);
  }, []);

  // Raft's rules first decide differently at this step. If only the setup differs, the last move shows the effect.
  const firstMarked = run.steps.slice(setup).findIndex(isMarked);
  const decisiveStep = firstMarked < 0 ? steps.length : firstMarked + 1;
  const toggleRule = (): void => {
    setRestored(!isRestored);
    if (level) goTo(isRestored ? end : setup + decisiveStep);
  };
  const ruleSwitch = (
    <button
      type="button"
      class="whatif-switch"
      role="switch"
      aria-describedby={resultId}
      aria-checked={isRestored}
      onClick={toggleRule}
    >
      {level?.rule ?? player.rule}
    </button>
  );

  return (
    <div class="whatif-player" tabIndex={-1} onKeyDown={onKeyDown}>
      <Picture run={shown} position={position} setup={setup} hasLogs={level?.hasLogs} />
      {level && (
        <Result
          textId={resultId}
          level={level}
          run={run}
          moves={steps.length}
          wasShown={playFrom !== undefined}
          isAssisted={isAssisted}
          withRule={isRestored ? underRaft : undefined}
          stoppedAt={decisiveStep}
          ruleSwitch={ruleSwitch}
        />
      )}
      {steps.length > 0 && (
        <div class="whatif-controls">
          {controls}
          {run.loss && !level && ruleSwitch}
        </div>
      )}
      <div id={level ? undefined : resultId} class="whatif-caption" ref={caption} aria-live="polite">
        {!moment.step && <p>{steps.some(isMarked) ? player.start : player.plainStart}</p>}
        <StepCaption moment={moment} label={filled(player.step, { number: position - setup })} />
        {moment.loss && !level && (
          <p class="whatif-callout" data-tone="bad">
            <strong>{player.broken}</strong> {lossText(moment.loss, words)}
          </p>
        )}
        {position === end && stuck}
        {shown !== run && position === end && !shown.loss && !level && (
          <p class="whatif-callout" data-tone="ok">
            <strong>{player.harmless}</strong> {player.restored}
          </p>
        )}
      </div>
    </div>
  );
}

const isMarked = ({ differences }: WhatIfStep): boolean => differences.length > 0;

interface StepsProps {
  steps: WhatIfStep[];
  /** Counted from 1. */
  current: number;
  goTo(number: number): void;
}

function Steps({ steps, current, goTo }: StepsProps) {
  const { player } = useWords();
  return (
    <div class="whatif-steps" role="group" aria-label={player.steps}>
      {steps.map((step, at) => {
        const number = at + 1;
        const label = filled(isMarked(step) ? player.markedStep : player.step, { number });
        return (
          <button
            key={number}
            type="button"
            // The arrow keys reach every step, so Tab stops only at those that matter.
            tabIndex={isMarked(step) ? 0 : -1}
            title={label}
            aria-label={label}
            aria-current={number === current ? 'step' : undefined}
            data-marked={isMarked(step)}
            data-skipped={step.skipped}
            onClick={() => goTo(number)}
          >
            {number}
          </button>
        );
      })}
    </div>
  );
}
