import type { ExerciseKind } from '../../engine/protocol/exercise-protocol';
import { textOf, typeDraft, written } from './draft';
import type { Json, JsonObject } from '../own-task/json';

/** A `schedule` exercise is written on the stage, or as JSON. */
export type FormKind = Exclude<ExerciseKind, 'schedule'>;

interface Kind {
  name: string;
  /** What students do. */
  does: string;
  /** The kind's own fields, with their defaults. */
  keys: JsonObject;
}

const budget: Json = { actions: 10, time_ms: 10_000 };
const goal: Json = [{ says: '', holds: '' }];

export const KINDS: Record<FormKind, Kind> = {
  predict: {
    name: 'prediction',
    does: 'watch the start of a run and predict what happens',
    keys: {
      shown_until_ms: 300,
      questions: [{ id: 'leader', says: 'Who leads at 3000 ms?', answer: 'leader', at_ms: 3000 }],
    },
  },
  bug: {
    name: 'bug hunt',
    does: 'break a Raft that lacks a rule, and name the rule',
    keys: { allowed: [], budget, rules: ['VoteOncePerTerm', 'CandidateLogUpToDate'] },
  },
  shrink: { name: 'run to shrink', does: 'remove every unneeded action from a long run', keys: { goal } },
  tune: {
    name: 'tuning',
    does: 'choose settings, which are tested on hidden seeds',
    keys: {
      settings: { election_timeout_ms: [20, 5000], heartbeat_ms: [5, 2000] },
      seeds: 40,
      limits: { failover_p95_ms: 800, spurious_elections: 30, messages: 1600 },
    },
  },
};

export const FORM_KINDS = Object.keys(KINDS) as FormKind[];

/** Fields removed by a change of kind. Changing back restores them. */
const setAside: JsonObject = {};

export function turnInto(kind: FormKind): void {
  const now = written.peek();
  if (now === null) return;
  const { keys } = KINDS[kind];
  const others = Object.values(KINDS).flatMap((other) => Object.keys(other.keys));
  const next: JsonObject = {};
  for (const [key, value] of Object.entries({ ...now, kind })) {
    if (others.includes(key) && !(key in keys)) setAside[key] = value;
    else next[key] = value;
  }
  for (const [key, value] of Object.entries(keys)) next[key] ??= setAside[key] ?? value;
  typeDraft(textOf(next));
}
