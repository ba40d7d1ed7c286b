/** Runs the draft on the stage. */
import { computed, effect, signal } from '@preact/signals';
import type { Player, Source } from '../../src/engine/playback/player';
import type { PlaybackIndex } from '../../src/engine/playback/playback-index';
import { variablesIn, type Meanings } from '../../src/engine/playback/variables';
import { savedReportIn } from '../grading/check/saved-failure';
import { fingerprintOf, codeIn } from '../../src/files/program';
import { Sandbox } from '../runtimes/sandbox/sandbox';
import type { ShownFinding, Setup, Verdict } from '../runtimes/service';
import { protocolOf } from '../protocols/protocols';
import { copied, copyByHand } from '../../src/ui/clipboard';
import { download, fileName } from '../../src/ui/download';
import { MAX_LINK_LENGTH } from '../../src/share/link';
import { programFile, programFragment, type SharedProgram } from '../../src/share/shared-program';
import { goingTo, goTo } from '../../src/state/run/moment';
import { notify } from '../../src/state/browser/notices';
import { showPlayback } from '../../src/state/run/playback';
import { actions, frame, noteReinterpretation, pause, playback } from '../../src/state/run/run';
import { readOnly } from '../../src/state/read-only';
import { change, draft, isSameCode } from './draft';
import { emptyStage } from './empty-stage';
import { loadInEditor, showLine, tab } from './panes';

const ACTIONS: Source['can'] = [
  ...(['request', 'crash', 'restart', 'isolate', 'partition', 'cut', 'heal'] as const),
  ...(['deliver', 'delay', 'drop', 'duplicate', 'call'] as const),
];

const OPERATOR_REQUESTS = ['transfer', 'add', 'remove', 'configure', 'compact'] as const;

const PAUSES = ['pause', 'resume'] as const;

/** A failed seed opens this long before its finding, in µs: a few hops of the grader's network. */
const BEFORE = 500;

export function setupOf(program: SharedProgram): Setup {
  const [{ test, seed, amongOurs, meanings }, descriptor] = [program, protocolOf(program)];
  const [freePlay] = descriptor.freePlays;
  const protocol = descriptor.toCore(descriptor.fromTest(test ?? freePlay, amongOurs), variablesIn(meanings));
  const hop = test ? undefined : freePlay.hop;
  return { program: codeIn(program), protocol, seed, test: (test ?? freePlay).text, ...(hop && { hop }) };
}

const last = signal<{ program: SharedProgram; player: Player } | null>(null);

/** The version that is on the stage, if one is. */
export const onStage = computed(() => (last.value?.player === playback.value ? last.value : null));

/** Whether the code has changed since the run on the stage began. */
export const isOutdated = computed(
  () => onStage.value !== null && draft.value !== null && !isSameCode(onStage.value.program, draft.value),
);

const state = {
  /** The version of this work that ran before the last edit, with its run. */
  previous: signal<{ program: SharedProgram; playbackIndex: PlaybackIndex } | null>(null),
  starting: signal(false),
  /** The share of a replay that is done. */
  replaying: signal<number | null>(null),
  /** Why the program cannot run. */
  trouble: signal<string | null>(null),
  finding: signal<ShownFinding | null>(null),
  verdict: signal<Verdict | null>(null),
};

export const { previous, starting, replaying, trouble, finding, verdict } = readOnly(state);

/** Says why the program cannot run. Null removes that message. */
export function showTrouble(why: string | null): void {
  state.trouble.value = why;
}

// Another branch has its own finding, and no verdict until it is run to its end.
let branch = 0;
frame.subscribe((now) => {
  const hasMoved = now?.branch !== branch && onStage.peek() !== null;
  branch = now?.branch ?? 0;
  if (!hasMoved) return;
  state.finding.value =
    onStage.peek()!.player.playbackIndex.events.find((event) => event.type === 'violation') ?? null;
  state.verdict.value = null;
});

let sandbox: Sandbox | undefined;
let runs = 0;

export const isSameRun = (one: SharedProgram, other: SharedProgram): boolean =>
  one.test?.text === other.test?.text && one.seed === other.seed && one.amongOurs === other.amongOurs;

/** The draft, with the moment on the stage and what was done to get there. */
function draftOnStage(): SharedProgram {
  const [program, stage] = [draft.peek()!, onStage.peek()];
  if (stage?.program.main !== program.main || !isSameRun(stage.program, program)) return program;
  // A typo that stops the program at its start must not lose the moment that it was run for.
  const hasBegun = stage.player.playbackIndex.messages.length > 0;
  return {
    ...program,
    now: hasBegun ? (goingTo.peek() ?? stage.player.now) : stage.program.now,
    actions: [...actions.peek()],
  };
}

/** Takes the user's run off the stage, where it would pass for a result of the code in the editor. */
export function leaveStage(): void {
  const stage = onStage.peek();
  if (stage)
    void emptyStage(draft.peek()?.main ?? stage.program.main, () => playback.peek() === stage.player);
  state.finding.value = state.verdict.value = state.trouble.value = null;
}

/** Forgets the runs of this work, and their sandbox, so that one program cannot tamper with the next. */
export function forgetRun(): void {
  leaveStage();
  runs += 1;
  sandbox?.close();
  last.value = state.previous.value = null;
}

/** After an edit this returns to the same moment. Without one it starts over. */
export function run(): Promise<void> {
  const [program, stage] = [draftOnStage(), onStage.peek()];
  const startsOver = stage !== null && isSameCode(stage.program, program);
  return start(
    startsOver ? { ...program, now: 0, actions: scriptOf(program) } : program,
    savedFinding(program),
  );
}

/** The problem that a check has found in this very run. */
function savedFinding(program: SharedProgram): ShownFinding | null {
  const saved = savedReportIn(program);
  if (!saved || program.test?.code !== fingerprintOf(program.files) || program.actions.length > 0)
    return null;

  const { at, text, excerpt } = saved.problem;
  return { at, text, ...(excerpt && { place: excerpt.place }) };
}

/** A found schedule is nothing without its actions. Other runs start over without theirs. */
const scriptOf = ({ test, actions }: SharedProgram) => (test?.checks === undefined ? [] : actions);

/** `found` is null unless this very code is known to fail there. */
export async function openSchedule(
  schedule: Partial<SharedProgram>,
  found: ShownFinding | null,
): Promise<void> {
  change(schedule);
  const mine = runs;
  if (starting.peek()) await started();
  if (mine === runs) await start({ ...draft.peek()!, ...schedule }, found);
}

/** Resolves once no run is starting. */
export async function started(): Promise<void> {
  let stop: (() => void) | undefined;
  await new Promise<void>((resolve) => {
    stop = effect(() => {
      if (!starting.value) resolve();
    });
  });
  stop?.();
}

export function openSeed(
  test: NonNullable<SharedProgram['test']>,
  seed: number,
  found: ShownFinding,
  isOfThisCode: boolean,
): Promise<void> {
  change({ test, seed });
  const now = Math.max(0, found.at - BEFORE);
  return start({ ...draft.peek()!, actions: [], now }, isOfThisCode ? found : null);
}

async function start(program: SharedProgram, known: ShownFinding | null): Promise<void> {
  if (starting.peek()) return;
  pause();
  state.starting.value = true;
  state.finding.value = known;
  state.trouble.value = state.verdict.value = null;
  const before = last.peek();
  if (!sandbox?.isOpen) sandbox = new Sandbox();
  const mine = ++runs;
  const source = sourceOf(sandbox, program, mine);
  try {
    const cluster = await sandbox.start(setupOf(program), true);
    if ('place' in cluster) throw new Error(`The test cannot be read. ${cluster.place}: ${cluster.message}`);
    const { main, test, seed, meanings } = program;
    const { members, clients } = cluster;
    const header = { title: `${main} · ${test?.name ?? 'free play'}`, members, clients, seed };
    const player = await showPlayback(
      { header, events: [] },
      {
        source,
        meanings,
        actions: program.actions,
        presentation: {
          ...protocolOf(program).presentation,
          ...(program.go?.library === 'tinykv' && { changesOneVoter: true }),
          ...(program.go?.service && { service: program.go.service }),
        },
        ...(program.amongOurs && { yours: 'S1' }),
      },
    );
    last.value = { program, player };
    if (before && !isSameCode(before.program, program))
      state.previous.value = { program: before.program, playbackIndex: before.player.playbackIndex };
    change({ now: 0, actions: scriptOf(program) });
  } catch (failure) {
    // Opening other work closes the sandbox.
    if (mine === runs) state.trouble.value = (failure as Error).message;
    return;
  } finally {
    state.starting.value = false;
  }
  if (program.now > 0) await goTo(program.now);
}

function sourceOf(runner: Sandbox, program: SharedProgram, run: number): Source {
  let now = 0;
  // The old run stays on the stage until the new one is ready, but the sandbox has moved on.
  const isOld = (): boolean => run !== runs;
  const { takesOperatorRequests, allowsPauses } = protocolOf(program).presentation;
  return {
    can: [...ACTIONS, ...(takesOperatorRequests ? OPERATOR_REQUESTS : []), ...(allowsPauses ? PAUSES : [])],
    async rewind() {
      if (isOld()) return;
      await runner.start(setupOf(program), true);
    },
    async run(to, untilEvent) {
      if (isOld()) return { now, next: Infinity, over: true, events: [] };
      const progress = await runner.run(to, untilEvent);
      ({ now } = progress);
      const found = progress.events.find((event) => event.type === 'violation');
      if (found && finding.peek() === null && !isOld()) {
        state.finding.value = found;
        // The list of bugs stays in view.
        if (found.place && tab.peek() === 'Bugs') loadInEditor(found.place);
        else if (found.place) showLine(found.place);
      }
      if (progress.over && program.test && protocolOf(program).hasTests && !isOld()) {
        const judged = await runner.verdict();
        state.verdict.value = judged;
        state.finding.value ??= judged.fault;
      }
      return progress;
    },
    act: async (action) => (isOld() ? { place: 'program', message: 'press Run first' } : runner.act(action)),
    replaying: (share) => (state.replaying.value = share),
  };
}

export function pointAt(chosen: Meanings): void {
  const meanings = { ...draft.peek()!.meanings, ...chosen };
  change({ meanings });
  onStage.peek()?.player.interpret(meanings);
  noteReinterpretation();
}

export function save(): void {
  const program = draftOnStage();
  download(
    `${fileName(program.main.replace(/\.\w+$/, ''), 'replica')}.program.json`,
    'application/json',
    programFile(program),
  );
}

/** A Raft in Go is too large for a link. */
export async function share(): Promise<void> {
  if (draft.peek()?.go) {
    save();
    return;
  }
  const link = programFragment(draftOnStage()).then((fragment) =>
    fragment.length <= MAX_LINK_LENGTH ? location.href.split('#')[0]! + fragment : null,
  );
  const [isCopied, text] = await Promise.all([copied(link), link]);
  if (isCopied) notify('Link copied. It includes your code, the test, the seed and this moment.', 'good');
  else if (text !== null) copyByHand('The link to your program', text);
  else
    notify('This program is too long for a link. Share it as a file instead.', 'info', {
      text: 'Save the file',
      press: save,
    });
}
