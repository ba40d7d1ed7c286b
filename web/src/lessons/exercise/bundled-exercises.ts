/** The bundled exercises in order, each with its text and a summary for lists. */
import type { ExerciseKind } from '../../engine/protocol/exercise-protocol';

export interface BundledExercise {
  id: string;
  kind: ExerciseKind;
  title: string;
  section: string;
  text: string;
  /** Null if the student does not act on the run. */
  budget: Budget | null;
}

/** The max number of actions, and the time limit in the run. */
export interface Budget {
  actions: number;
  time_ms: number;
}

const texts = import.meta.glob<string>('../../../../crate/exercises/*/exercise.json', {
  query: '?raw',
  import: 'default',
});

let loaded: Promise<BundledExercise[]> | null = null;

/** Rejects if they cannot be fetched; the next call tries again. */
export function bundledExercises(): Promise<BundledExercise[]> {
  loaded ??= load().catch((failure: unknown) => {
    loaded = null;
    throw failure;
  });
  return loaded;
}

async function load(): Promise<BundledExercise[]> {
  const folders = Object.keys(texts).sort();
  return (await Promise.all(folders.map((folder) => texts[folder]!()))).map(summarize);
}

interface ExerciseFields {
  id: string;
  kind: ExerciseKind;
  title: string;
  section: string;
  budget?: Budget;
}

function summarize(text: string): BundledExercise {
  const { id, kind, title, section, budget } = JSON.parse(text) as ExerciseFields;
  return { id, kind, title, section, text, budget: budget ?? null };
}
