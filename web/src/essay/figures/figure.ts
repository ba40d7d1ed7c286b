/**
 * A figure as data: what runs, what is drawn, the reader's steps, and what the text claims after each.
 *
 * All words are kept in the folder `text`, and not in the code, so that they can be translated.
 *
 * To add a figure, with paths from `web/src/essay`:
 *
 * 1. Add the figure to `figures/raft.ts`: say which rules its switch turns off, which layers it shows, what its
 *    steps are, and what must be true after each step. Routine messages get a sentence only if a step lists them
 *    in `tells`. Figures of the simpler designs that lead up to Raft go into `figures/before-raft.ts` instead.
 *    They run the models in `runs/models.ts`.
 * 2. Add a `figure` block with its buttons and captions to `text/essay.md`. Also add a part to `text/lecture.md`,
 *    and adjust the minutes there so that they still add up to 90.
 * 3. For a prediction, give the figure a `pause`, and give its block `given`, `ask`, `yes`, `no` and `why`.
 *    Outside chapters 4 to 8, it also needs a new `id` and a `recap`. List it under `COMPARED` in
 *    `web/tests/unit/lessons/essay-figures.test.ts`.
 * 4. Translate what you changed in `text/essay.md`, `text/words.json` and the glossary.
 *
 * The words within the picture are translated in `web/translations/zh/scene.json`.
 *
 * Tests: `cargo xtask test web essay --dev` checks each step with the rule off and on, and that no glossary term is
 * used before its defining link.
 */
import type { Action } from '../../engine/protocol/protocol';
import type { MessageKind, TimedAction, Variant } from '../runs/film';
import type { Harm } from '../runs/harm';
import type { Design } from '../runs/models';

/** What is drawn besides replicas, stores, clients and messages. The text introduces each before it appears. */
export type Layer = 'timers' | 'terms' | 'logs' | 'disks';

/**
 * What holds at the end of a step, by replica or client. Each text is a list of facts with commas between them,
 * such as "leader, term 2, x=B, log A1 B2, commit 2" or "ok". `tests/unit/lessons/essay-figures.test.ts` checks them.
 */
export type Claim = Record<string, string>;

export interface Script {
  /** Times count from the start of the step. */
  actions: TimedAction[];
  /** How long it lasts, in ms of the run. */
  ms: number;
}

/** What happens in many runs: a kind of message, a copy that gets lost, or a leader's decision on a commit. */
export type Routine = MessageKind | 'lost' | 'commits' | 'holdsBack';

export interface FigureStep extends Script {
  /** Names its button and captions in the text. */
  id: string;
  /** The step is left out of the other run. */
  only?: Variant;
  /** The routine events that this step is about. All others pass quickly, without a sentence. */
  tells?: Routine[];
  shows?: Claim;
  off?: Claim;
  on?: Claim;
}

export interface ModelSource {
  off: Design;
  on: Design;
}

export interface RaftSource {
  replicas: number;
  /** The engine's rules that the figure's switch turns off. */
  rules?: string[];
  /** Keys of a scenario file, in addition to those that all figures share. */
  settings?: { raft?: object; [key: string]: unknown };
}

/** Something that can be read from a run: of a replica, or the `request` of a client. */
export type Fact =
  | [
      of: string,
      kind:
        | 'last'
        | 'saved'
        | 'snapshot'
        | 'role'
        | 'term'
        | 'vote'
        | 'timer'
        | 'store'
        | 'request'
        | 'reach'
        | 'oldList'
        | 'newList',
    ]
  | [of: string, kind: 'entry', index: number];

/** The decisive moment, at which the essay and the lecture ask for a prediction. */
export interface Pause {
  variant: Variant;
  step: string;
  /** In ms from the start of the step. */
  at: number;
  compares: [Fact, Fact];
  /** What the question takes for granted. */
  assumes: Claim;
}

export interface Figure {
  source: ModelSource | RaftSource;
  clients: number;
  layers: Layer[];
  /** How many entries of each log are drawn; 2 by default. */
  columns?: number;
  /** The index of the first entry that is drawn; 1 by default. */
  firstIndex?: number;
  /** The client whose request numbers are drawn while the rule is on. */
  sessionOf?: string;
  /** What happens before the reader sees the figure. */
  setup?: Script;
  steps: FigureStep[];
  pause?: Pause;
  /** The follower whose nextIndex is drawn. */
  nextIndexOf?: string;
  /** Draws each replica's commitIndex, each follower's matchIndex, and leaderCommit on the leader's messages. */
  showsCommitIndexes?: boolean;
  /** Paper shows the picture after this many steps, if the end no longer shows the idea. */
  printedStop?: number;
  /** Two majorities to draw: of a commit and an election, or of the old and the new configuration. */
  majorities?: 'overlap' | 'joint';
  /** What goes wrong with the rule off, and does not with it on. A figure without a rule has none. */
  harm?: Harm;
}

export const isRaft = (source: Figure['source']): source is RaftSource => 'replicas' in source;

export const variantsOf = ({ harm }: Figure): Variant[] => (harm ? ['off', 'on'] : ['on']);

export const stepsOf = ({ steps }: Figure, variant: Variant): FigureStep[] =>
  steps.filter(({ only = variant }) => only === variant);

/** Where several replicas do the same, the picture and its sentence follow the one that the prediction is about. */
export const watchedIn = ({ pause }: Figure): string | undefined => pause?.compares[1][0];

/** One script after the other. */
export function joined(scripts: Script[]): Script {
  const whole: Script = { actions: [], ms: 0 };
  for (const { actions, ms } of scripts) {
    whole.actions.push(...actions.map(({ at, action }) => ({ at: whole.ms + at, action })));
    whole.ms += ms;
  }
  return whole;
}

// Short ways to write actions.

export const act = (at: number, action: Action): TimedAction => ({ at, action });

export const put = (at: number, client: string, to: string, value: string) =>
  act(at, { do: 'request', client, to, op: 'put', key: 'x', value });

export const get = (at: number, client: string, to: string) =>
  act(at, { do: 'request', client, to, op: 'get', key: 'x' });

export const crash = (at: number, replica: string) => act(at, { do: 'crash', replica });
export const restart = (at: number, replica: string) => act(at, { do: 'restart', replica });
export const timeOut = (at: number, replica: string) => act(at, { do: 'time_out', replica });
export const isolate = (at: number, replica: string) => act(at, { do: 'isolate', replica });
export const heal = (at: number) => act(at, { do: 'heal' });

/** Each group is a list of names with spaces between them. */
export const partition = (at: number, ...groups: string[]) =>
  act(at, { do: 'partition', groups: groups.map((group) => group.split(' ')) });
