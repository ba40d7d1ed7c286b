/** The run on the stage. Every change goes to the engine as a request, and its reply sets these signals. */
import { batch, computed, effect, signal } from '@preact/signals';
import { EngineWorker } from '../../engine/engine-worker';
import type { Action, BadInput, Frame, Settings, Stamped } from '../../engine/protocol/protocol';
import type { Reply, Request } from '../../engine/protocol/requests';
import type { Player } from '../../engine/playback/player';
import { isBundledText } from './bundled-texts';
import { guard, secrets } from './limits';
import { prefersStill } from '../browser/motion';
import { dismissBad, dismissNews, ScopedNotices, notify, notifyError, type Remedy } from '../browser/notices';
import { importOrNotify } from '../browser/parts';
import { FIRST_SCENARIO, isDemonstration } from './scenarios';
import { clearSelection, closeAnswer, watched } from './selection';
import { PlayControls } from './play-controls';
import { storyOf } from './variations';
import { readOnly } from '../read-only';

/** Answers requests: an `EngineWorker`, or a `Simulator` in a test. */
export interface Engine {
  request(body: Request): Promise<Reply>;
}

const state = {
  /**
   * The newest frame. Draw `frame.now`. Each frame is set exactly once, so an effect on it sees every dropped message.
   */
  frame: signal<Frame | null>(null),
  /** The newest frame on the way to a far moment. Drawing those frames would take longer than the replay. */
  undrawnFrame: signal<Frame | null>(null),
  /** The current settings of the run on screen. */
  settings: signal<Settings | null>(null),
  /** The actions on the branch that is on screen, including those after the current moment. */
  actions: signal<readonly Stamped[]>([]),
  /** The text of the scenario on screen. */
  scenarioText: signal<string | null>(null),
  /** The playback on the stage; null while our own replicas run. Opening a scenario ends it. */
  playback: signal<Player | null>(null),
  /**
   * Counts the changes of the recording: another run, another branch, an action, or a failure.
   * Going to a moment changes nothing.
   */
  changes: signal(0),
  /** How many runs have been on the stage. Restarting a scenario counts as another run. */
  runsSeen: signal(0),
  /** Whether the run on the stage is the same one to the reader as the one before it, with one more member. */
  isReopening: signal(false),
  lastMove: signal<Move | null>(null),
  /** The time of the last scripted action of the lesson on the stage, in µs; 0 without a lesson. */
  lessonScriptEnd: signal(0),
  /** Whether the run has come from a link of a test with its own state machine. */
  isFromMachine: signal(false),
};

export const {
  frame,
  undrawnFrame,
  settings,
  actions,
  scenarioText,
  playback,
  changes,
  runsSeen,
  isReopening,
  lastMove,
} = readOnly(state);

/** The seed of the run that the scenario's captions describe; null if it has no captions. */
export const narration = computed(() => {
  const text = scenarioText.value;
  if (!text?.includes('"captions"')) return null;
  // The core has accepted the text. `trim` removes a byte order mark.
  const { captions, seed } = JSON.parse(text.trim()) as { captions?: unknown[]; seed?: number };
  return captions?.length ? { seed: seed ?? 1 } : null;
});

/** Whether the run on screen is a story, or a variation of one. An exercise is graded with its whole script. */
export const beganAsStory = (): boolean =>
  guard.peek() === null && (narration.peek() !== null || storyOf(scenarioText.peek()) !== null);

/** An action before `endsAt` ends the lesson's script. Returns the function to call when the lesson leaves the stage. */
export function noteLessonScript(endsAt: number): () => void {
  state.lessonScriptEnd.value = endsAt;
  return () => void (state.lessonScriptEnd.value = 0);
}

/** Whether the person has to find out which rules the run on screen follows. */
export const hidesRules = computed(() => secrets.value.includes(scenarioText.value ?? ''));

const MOVES = ['act', 'step', 'back', 'jump', 'undo', 'redo'] as const;

/** An action, or a move through time by hand. */
export interface Move {
  by: (typeof MOVES)[number];
  before: Frame;
  after: Frame;
}

let engine: Engine | null = null;

export function noteMachineOrigin(isFromTest: boolean): void {
  state.isFromMachine.value = isFromTest;
}

/** Such a run has no store. A saved scenario shows that only by its calls. */
export const hasOwnMachine = computed(
  () => state.isFromMachine.value || actions.value.some(({ action }) => action.do === 'call'),
);

/** Whether the run on the stage offers this. Controls hide if it does not. */
export const can = (ability: Action['do'] | 'act' | 'explain' | 'share' | 'export'): boolean =>
  playback.value?.can(ability) ?? !(ability === 'request' && hasOwnMachine.value);

/** The display name of "S1" or "C1", cut to `max` characters: the members of a playback have names of their own. */
export const shownName = (key: string, max = Infinity): string => playback.value?.nameOf(key, max) ?? key;

/** The time of day at a moment, if the run has wall-clock times. */
export const wallClock = (at: number): string | undefined => playback.value?.wallClock(at);

/** Puts a playback on the stage and plays it. */
export async function playBack(player: Player): Promise<void> {
  await turn;
  const onReplaced = await beforeReplacing?.();
  const opened = await player.request({ type: 'restart' });
  if (opened.type !== 'opened') return;

  onReplaced?.();
  begin(opened, null, player);
}

/**
 * Looks at the run on the stage before another replaces it. What it returns is called if that succeeds. A playback has
 * no request.
 */
type ReplacementWatcher = (request?: Request) => Promise<(() => void) | undefined>;

let beforeReplacing: ReplacementWatcher | undefined;

export const watchReplacements = (watcher: ReplacementWatcher): void => void (beforeReplacing = watcher);

/** Skips the queue of requests, so that it also works while a run is about to be replaced. */
export const askForSavedRun = (): Promise<Reply | null> => answerTo({ type: 'save' });

/** Pending requests and loading parts, and how many of the requests replace the run. */
const asking = signal(0);
let replacing = 0;

export const playControls = new PlayControls({
  onNextFrame: (callback) => requestAnimationFrame(callback),
  advance: async (to, untilEvent) => {
    await ask({ type: 'advance', to, ...(untilEvent && { untilEvent }) });
  },
  // The time on screen means nothing to the run that is about to replace it.
  now: () => (replacing > 0 ? null : (frame.value?.now ?? null)),
  // Round and do not truncate: 1029.12 ms become 1029119.99… µs in floating point.
  end: () => Math.round((settings.value?.end_ms ?? Infinity) * 1000),
});

export const { playing, speed } = playControls;

/** Whether the run is paused and no request is pending. */
export const still = computed(() => !playing.value && asking.value === 0);

let runs: () => void;
const running = new Promise<void>((resolve) => (runs = resolve));

/** Fetches a part of the page once the cluster runs: the first paint must not wait for controls. */
export async function onceRunning<Part>(load: () => Promise<Part>): Promise<Part | null> {
  asking.value = asking.peek() + 1;
  await running;
  const part = await importOrNotify(load);
  asking.value = asking.peek() - 1;
  return part;
}

/** Starts the engine and opens a scenario, or none. The page calls this once. */
export async function start(
  text: string | null = FIRST_SCENARIO,
  on: Engine = new EngineWorker(),
): Promise<void> {
  engine = on;
  effect(() => {
    const watch = watched.value;
    if (frame.peek() !== null) void ask({ type: 'watch', watch });
  });
  if (text !== null) await open(text);
}

export function play(): void {
  playControls.play();
}

export function pause(): void {
  playControls.pause();
}

/** Pauses a run that plays. Returns a function that resumes it, unless something else has paused it since. */
export function pauseFor(): () => void {
  if (!playing.peek()) return () => undefined;
  pause();
  const { timesPaused } = playControls;
  return () => {
    if (playControls.timesPaused === timesPaused) play();
  };
}

export function toggle(): void {
  if (playing.value) pause();
  else play();
}

/** Pauses, and runs exactly one event. */
export async function step(): Promise<void> {
  pause();
  await ask({ type: 'step' });
}

let lastAction: Promise<unknown> = Promise.resolve();

/** Resolves once the frame on screen shows every action that was taken so far. */
export const actionsShown = (): Promise<unknown> => lastAction;

/** Applies an action to the run. A refusal is both returned and shown. */
export async function act(action: Action): Promise<BadInput | null> {
  // A notice takes room from the sentence, which is about to tell what this action does.
  if (playControls.isGuided.peek()) dismissNews();

  // Free play sends a few requests by itself, but only until the user takes over.
  const isFreePlay = isDemonstration(scenarioText.peek());
  const endsScript = isFreePlay || beganAsStory() || (frame.peek()?.now ?? 0) < state.lessonScriptEnd.peek();
  const reply = ask({ type: 'act', action, ...(endsScript && { endsScript }) });
  lastAction = reply;

  const why = refusal(await reply);
  // Form fields still show the refused value: reset them.
  if (why !== null && settings.peek() !== null) state.settings.value = { ...settings.peek()! };
  return why;
}

/** Options for opening a run, such as another seed, recorded actions, or a later start time. */
export type At = Omit<Extract<Request, { type: 'open' }>, 'type' | 'text'>;

/** Opens a scenario and plays it, or pauses at a time. If the file is refused, the run on screen stays. */
export async function open(text: string, at: At = {}): Promise<BadInput | null> {
  const answer = await ask({ type: 'open', text, ...at });
  if (at.to !== undefined) pause();
  return refusal(answer);
}

/** Restarts the scenario with only its own script, and plays it. */
export async function restart(seed?: number): Promise<void> {
  await ask(seed === undefined ? { type: 'restart' } : { type: 'restart', seed });
}

/** Sends a request and shows the reply. If the engine is gone, shows a notice and returns null. */
export async function ask(body: Request): Promise<Reply | null> {
  const replaces = replacesRun(body);
  if (replaces) replacing += 1;
  if (LEAVES.includes(body.type)) ofMoment.end();
  // Peek, so that an effect that calls this does not run again because of the change.
  asking.value = asking.peek() + 1;
  try {
    return await inTurn(body);
  } finally {
    asking.value = asking.peek() - 1;
    if (replaces) replacing -= 1;
  }
}

const replacesRun = ({ type }: Request): boolean => type === 'open' || type === 'restart';

/** Whether the branches of the run on the stage are gone afterwards. */
function discardsRun(body: Request): boolean {
  if (body.type === 'restart') return body.seed !== undefined;
  return body.type === 'open' && !body.isSameRun;
}

/** The tail of the request queue; null if nothing has to wait. */
let turn: Promise<unknown> | null = null;

/** Resolves once every run that was asked for has reached the stage, or was refused. */
export async function replacementsDone(): Promise<void> {
  await turn;
}

/** Whether a request makes sense only for the run that was on the stage when it was made. */
function isForOneRun(body: Request): boolean {
  if (body.type === 'open') return body.isSameRun === true;
  return body.type === 'go' || (body.type === 'advance' && body.isSeeking === true);
}

/**
 * Runs a request in order. While a run is being opened or the guard is checking an action, every other request
 * waits, even `advance`: the guard's answer depends on the run, its earlier actions, and the time.
 */
async function inTurn(body: Request): Promise<Reply | null> {
  const does = async (what = body) => {
    const onReplaced = discardsRun(what) ? await beforeReplacing?.(what) : undefined;
    const answer = await answerTo(what);
    if (answer?.type === 'opened') onReplaced?.();

    const before = frame.peek();
    if (answer !== null) show(answer, what);
    noteMove(what, before);
    return answer;
  };
  const isWaitedFor = replacesRun(body) || (body.type === 'act' && guard.peek() !== null);
  if (turn === null && !isWaitedFor) return does();
  const [before, run] = [turn, runsSeen.peek()];
  const answer = (async () => {
    if (before !== null) await before;
    if (isForOneRun(body) && runsSeen.peek() !== run) return null;

    const judge = guard.peek();
    if (body.type !== 'act' || judge === null) return does();
    // Time may have advanced since the last frame.
    await does({ type: 'advance', to: 0 });
    return judge(body.action, does);
  })();
  const over = answer.catch(() => null);
  turn = over;
  try {
    return await answer;
  } finally {
    if (turn === over) turn = null;
  }
}

function noteMove({ type }: Request, before: Frame | null): void {
  const by = MOVES.find((move) => move === type);
  const after = frame.peek();
  if (by && before && after && after !== before) state.lastMove.value = { by, before, after };
}

async function answerTo(body: Request): Promise<Reply | null> {
  if (engine === null) return null;
  try {
    if (['open', 'hold', 'seed'].includes(body.type)) return await engine.request(body);
    const player = playback.peek();
    const reply = await (player ?? engine).request(body);
    // Two engines do not reply in order.
    return player === playback.peek() ? reply : null;
  } catch (failure) {
    pause();
    notify(failure instanceof Error ? failure.message : String(failure), 'bad');
    return null;
  }
}

function show(answer: Reply, asked: Request): void {
  // This reply carries a frame of the built-in run, which is not on the stage.
  if (asked.type === 'hold' && playback.peek()) return;
  if (answer.type !== 'opened' && 'actions' in answer) state.actions.value = answer.actions;
  switch (answer.type) {
    case 'frame':
      if (answer.settings !== undefined) state.settings.value = answer.settings;
      if (answer.frame.branch !== frame.value?.branch) state.changes.value += 1;
      if (isOnTheWay(answer, asked)) state.undrawnFrame.value = answer.frame;
      else if (!isDeferred(answer.frame, asked)) showFrame(answer.frame);
      break;
    case 'acted':
      state.changes.value += 1;
      state.settings.value = answer.settings;
      showFrame(answer.frame);
      break;
    case 'opened':
      if (asked.type === 'open') begin(answer, asked.text, null, asked.isSameRun);
      else begin(answer, scenarioText.peek(), playback.peek());
      break;
    case 'restored':
      pause();
      notify(answer.text, 'bad');
      state.changes.value += 1;
      state.settings.value = answer.settings;
      showFrame(answer.frame);
      break;
    case 'refused':
      notifyError(answer.why, asked.type === 'open' ? asked.from : undefined);
      break;
    case 'ask':
    case 'change-failure':
    case 'entry':
    case 'explained':
    case 'export':
    case 'glance':
    case 'past':
    case 'saved':
    case 'seed':
    case 'timeline':
      break;
  }
}

function isOnTheWay(answer: Reply & { type: 'frame' }, asked: Request): boolean {
  // A drawn frame can change what the logs watch, which would bring the next frame to draw.
  if (asked.type === 'watch') return undrawnFrame.peek() !== null;
  if (asked.type === 'jump') return answer.reached === false;

  return asked.type === 'advance' && asked.isSeeking === true && answer.frame.now < asked.to;
}

const isDeferred = (next: Frame, asked: Request): boolean =>
  asked.type === 'advance' && asked.untilEvent === true && playControls.guide?.defers(next) === true;

const ofRun = new ScopedNotices();

/** Shows a notice about the run on screen. It goes with the run. */
export function notifyAboutRun(text: string, remedy?: Remedy): void {
  ofRun.notify(text, 'info', remedy);
}

const ofMoment = new ScopedNotices();

/** Shows a notice about the current moment. It goes when the user seeks or acts. */
export function notifyAboutMoment(text: string): void {
  ofMoment.notify(text);
}

/** Requests that seek or act, and so dismiss the notices about the moment. */
const LEAVES: readonly Request['type'][] = [
  'act',
  'back',
  'go',
  'jump',
  'open',
  'redo',
  'restart',
  'step',
  'undo',
];

/** Switches all of the run's signals in one batch. */
function begin(
  opened: Extract<Reply, { type: 'opened' }>,
  text: string | null,
  player: Player | null,
  isSameRun = false,
): void {
  playControls.begin();
  dismissBad();
  if (!isSameRun) ofRun.end();
  batch(() => {
    state.isReopening.value = isSameRun;
    state.changes.value += 1;
    state.runsSeen.value += 1;
    clearSelection();
    closeAnswer();
    if (!isSameRun) state.isFromMachine.value = false;
    state.scenarioText.value = text;
    state.playback.value = player;
    state.settings.value = opened.settings;
    state.actions.value = opened.actions;
    state.undrawnFrame.value = null;
    state.frame.value = opened.frame;
  });
  runs();

  // The warnings are for a file's author, and nobody can change the files that come with the page.
  if (!isBundledText(text)) for (const warning of opened.settings.warnings) notifyAboutRun(warning);
  void ask({ type: 'watch', watch: watched.value });
  if (prefersStill()) pause();
  else play();
}

/**
 * Returns a function that brings the run on the stage back after a playback. The engine keeps its run meanwhile, so
 * only the page's state has to be saved.
 */
export function setRunAside(): () => void {
  const [player, text, wasPlaying] = [playback.peek(), scenarioText.peek(), playing.peek()];
  const saved = { settings: settings.peek(), actions: actions.peek(), frame: frame.peek() };

  return () => {
    batch(() => {
      state.changes.value += 1;
      state.runsSeen.value += 1;
      state.playback.value = player;
      state.scenarioText.value = text;
      state.settings.value = saved.settings;
      state.actions.value = saved.actions;
      state.frame.value = saved.frame;
    });
    void ask({ type: 'watch', watch: watched.peek() });
    if (wasPlaying) play();
  };
}

/** Shows the playback on the stage again, after its player has been told to read the events in another way. */
export function noteReinterpretation(): void {
  state.changes.value += 1;
  void ask({ type: 'watch', watch: watched.peek() });
}

/** Draws the moment at which a seek has stopped early. */
export function showUndrawnFrame(): void {
  const reached = undrawnFrame.peek();
  if (reached) showFrame(reached);
}

export function showFrame(next: Frame): void {
  const before = frame.value;
  state.undrawnFrame.value = null;
  state.frame.value = next;
  playControls.follow(next, before);
}

function refusal(answer: Reply | null): BadInput | null {
  if (answer?.type === 'refused') return answer.why;
  const failed = answer === null || answer.type === 'restored';
  return failed ? { place: 'engine', message: 'the simulation is not responding' } : null;
}
