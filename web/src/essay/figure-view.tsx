/** A figure on the page: its picture, caption and controls. It runs and moves only while it is in view. */
import { useSignal, useSignalEffect } from '@preact/signals';
import { useEffect, useLayoutEffect, useRef } from 'preact/hooks';
import { useIsNarrow } from '../stage/figure/view';
import { useLiveOnceUsed } from '../ui/live-once-used';
import { IconButton, PlaybackButtons } from '../ui/playback-buttons';
import { Slider } from '../ui/slider';
import { engine, loadEngine } from './engine';
import { isRaft, stepsOf } from './figures/figure';
import { verdictOf } from './figures/take';
import { layoutOf } from './picture/film-scene';
import { Picture } from './picture/picture';
import type { Player } from './player';
import { playgroundLink } from './playground-link';
import { PredictionCard } from './prediction';
import { filled, loadFailure, WORDS } from './words';
import { prefersStill } from '../state/browser/motion';

/** After a longer wait between two frames, in seconds, the run does not jump ahead. */
const LONGEST_FRAME = 0.1;

/** The least width beside a table's rows in which a prediction's card fits, in the picture's units. */
const CARD_ROOM = 280;

export async function prepare(player: Player): Promise<void> {
  if (isRaft(player.figure.source)) await loadEngine();
  player.record(engine);
}

export function FigureView({ player, isOnSlide }: { player: Player; isOnSlide: boolean }) {
  const root = useRef<HTMLDivElement>(null);
  const picture = useRef<HTMLDivElement>(null);
  const isNarrow = useIsNarrow(picture);
  // The lecture's keys play a slide's figure without focusing it.
  const { live, watchesUse } = useLiveOnceUsed(isOnSlide);
  const hasFailed = useSignal(false);
  const start = (): void => {
    hasFailed.value = false;
    prepare(player).catch(() => (hasFailed.value = true));
  };

  useLayoutEffect(() => {
    const views = new IntersectionObserver(
      (entries) => (entries.at(-1)!.isIntersecting ? start() : player.pause()),
      { rootMargin: '200px' },
    );
    views.observe(root.current!);
    return () => views.disconnect();
  }, [player]);
  useSignalEffect(() => (player.target.value === null ? undefined : play(player)));

  const { width, height, trays, labels } = layoutOf(player.figure, player.take.value, isNarrow);
  const room = trays && !isNarrow ? labels[0]!.width : 0;
  const isCardBeside = room >= CARD_ROOM;

  const isAsking = player.isAsking.value;
  const mainButton = () => root.current!.querySelector<HTMLElement>('.next')!;
  // The choices give way to the reason, so the focus needs a new place.
  const card = isAsking && <PredictionCard {...{ player, isOnSlide }} onGuess={() => mainButton().focus()} />;
  useEffect(() => {
    if (!isAsking || isCardBeside) return undefined;

    // On a phone, the card and the button push the top of a tall picture off the screen, until it plays on.
    mainButton().scrollIntoView({ block: 'nearest' });
    return () => picture.current?.scrollIntoView({ block: 'nearest' });
  }, [isAsking]);

  return (
    <div
      class="figure-view"
      ref={root}
      {...watchesUse}
      style={{
        '--picture-width': String(width),
        '--picture-height': String(height),
        '--card-width': String(room),
      }}
    >
      <div class="figure-head">
        <span class="figure-title">{player.text.title}</span>
        <RuleSwitch player={player} />
      </div>
      <div class="figure-picture" ref={picture}>
        <div class="figure-frame">
          <CurrentPicture
            player={player}
            isNarrow={isNarrow}
            isOnSlide={isOnSlide}
            hasCard={isAsking && isCardBeside}
          />
          <div class="card-beside" aria-live={live}>
            {isCardBeside && card}
          </div>
        </div>
        {!player.take.value && (
          <p class="figure-wait">
            {hasFailed.value ? loadFailure() : WORDS.figure.loading}
            {hasFailed.value && <button onClick={start}>{WORDS.figure.retry}</button>}
          </p>
        )}
      </div>
      <div class="figure-below" aria-live={live}>
        {isAsking && !isCardBeside ? card : <Caption player={player} />}
      </div>
      <Controls player={player} />
      <PlaygroundLink player={player} />
    </div>
  );
}

/** Moves the run on with each frame. Returns a function that stops this. */
function play(player: Player): () => void {
  const isStill = prefersStill();
  let before = performance.now();
  let request = requestAnimationFrame(function frame(now) {
    request = requestAnimationFrame(frame);
    const seconds = Math.min(Math.max(now - before, 0) / 1000, LONGEST_FRAME);
    if (isStill) player.advanceInStills(seconds);
    else player.advance(seconds);
    before = now;
  });
  return () => cancelAnimationFrame(request);
}

interface PictureProps {
  player: Player;
  isNarrow: boolean;
  isOnSlide: boolean;
  hasCard: boolean;
}

/** A component of its own, so that a new frame does not render the whole figure again. */
function CurrentPicture({ player, ...look }: PictureProps) {
  const { figure, take, time, target } = player;
  const isMoving = target.value !== null && !prefersStill();
  return <Picture figure={figure} take={take.value} time={time.value} isMoving={isMoving} {...look} />;
}

function RuleSwitch({ player }: { player: Player }) {
  if (player.text.rule === undefined) return null;
  const isOn = player.variant.value === 'on';
  return (
    <button
      class="rule-switch"
      role="switch"
      aria-checked={isOn}
      onClick={() => player.choose(isOn ? 'off' : 'on')}
    >
      {player.text.rule}
      <span class="rule-track" aria-hidden="true">
        {isOn ? WORDS.figure.on : WORDS.figure.off}
      </span>
    </button>
  );
}

function Caption({ player }: { player: Player }) {
  const isJudged = player.isAtEnd.value && player.figure.harm !== undefined;
  const verdict = isJudged && verdictOf(player.figure, player.take.value!);
  const isMoving = player.target.value !== null || (player.take.value && !player.isAtStop.value);
  return (
    <p class={isMoving ? 'figure-caption moving' : 'figure-caption'}>
      {verdict && <strong class={verdict}>{WORDS.figure[verdict]} </strong>}
      {isMoving ? (
        <Sentence player={player} />
      ) : (
        <span dangerouslySetInnerHTML={{ __html: player.caption }} />
      )}
    </p>
  );
}

/** A screen reader announces each sentence. The step's name returns between them, so it is hidden from that. */
function Sentence({ player }: { player: Player }) {
  const text = player.sentence.value?.text;
  if (player.isAsking.value) return null;

  return text ? (
    <span key="sentence" class="figure-sentence">
      {text}
    </span>
  ) : (
    <span key="step" aria-hidden="true">
      {stepLabel(player)}…
    </span>
  );
}

const awaitsGuess = ({ isAsking, guess }: Player): boolean => isAsking.value && guess.value === null;

/** What the main button will do. */
function nextLabel(player: Player): string {
  if (player.target.value !== null) return WORDS.figure.skip;
  if (awaitsGuess(player)) return WORDS.figure.skipQuestion;
  if (player.isAtEnd.value) return player.variant.value === 'off' ? WORDS.figure.turnOn : WORDS.figure.again;
  if (player.take.value && !player.isAtStop.value) return WORDS.figure.resume;
  return stepLabel(player);
}

/** The name of the step that comes next, or is under way. */
function stepLabel({ text, figure, variant, done }: Player): string {
  return text.buttons[stepsOf(figure, variant.value)[done.value]!.id]!;
}

function Controls({ player }: { player: Player }) {
  const isDone = player.isAtEnd.value && player.variant.value === 'on';
  const isPlaying = player.target.value !== null;
  const isQuiet = isDone || isPlaying || awaitsGuess(player);
  const next = (): void => {
    if (!player.forward()) player.goToStop(0);
  };
  const playOrPause = (): void => {
    if (player.isAtEnd.value) player.goToStop(0);
    if (isPlaying) player.pause();
    else player.forward();
  };
  return (
    <div class="figure-controls">
      <button class={isQuiet ? 'next' : 'next primary'} disabled={!player.take.value} onClick={next}>
        {nextLabel(player)}
      </button>
      <PlaybackButtons
        isPlaying={isPlaying}
        isPrimary={false}
        toggle={{ label: isPlaying ? WORDS.figure.pause : WORDS.figure.play, press: playOrPause }}
        back={{ label: WORDS.figure.back, press: () => player.step('back') }}
        forward={{ label: WORDS.figure.step, press: () => player.step('forward') }}
      >
        <IconButton icon="restart" label={WORDS.figure.replay} press={() => player.goToStop(0)} />
      </PlaybackButtons>
      <TimeSlider player={player} />
    </div>
  );
}

function TimeSlider({ player }: { player: Player }) {
  const stops = player.take.value?.stops ?? [0, 1];
  const [first, last] = [stops[0]!, stops.at(-1)!];
  const percent = (time: number) => `${(100 * (time - first)) / (last - first)}%`;
  const steps = stops.length - 1;
  return (
    <div class="time-slider">
      <svg aria-hidden="true">
        {stops.map((stop) => (
          <circle class={stop <= player.time.value ? 'past' : undefined} cx={percent(stop)} r={4.5} />
        ))}
      </svg>
      <Slider
        label={WORDS.figure.time}
        text={filled(WORDS.figure.stepOf, { step: player.done.value, steps })}
        min={first}
        max={last}
        step={1}
        value={Math.max(first, player.time.value)}
        set={(time) => player.seek(time)}
      />
    </div>
  );
}

function PlaygroundLink({ player }: { player: Player }) {
  const link = useSignal<string | undefined>(undefined);
  const { figure, text } = player;
  const { source } = figure;
  const take = player.take.value;
  useEffect(() => {
    if (!take || !isRaft(source)) return;
    void playgroundLink(engine(), { ...figure, source }, text, player.variant.value).then((made) => {
      if (player.take.value === take) link.value = made;
    });
  }, [take]);
  if (link.value === undefined) return null;
  return (
    <a class="figure-link" href={link.value} target="_blank">
      {WORDS.figure.open}
    </a>
  );
}
