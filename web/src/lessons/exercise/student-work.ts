/** What the student has entered in the current exercise, apart from the actions in its run. */
import { computed, signal } from '@preact/signals';
import type { Tuned } from '../../engine/protocol/exercise-protocol';

/** A reload stores this, so the keys must not change. */
export interface ExerciseWork {
  /** For each action of a run that is being shrunk, whether it remains. */
  left: readonly boolean[];
  /** By the question's ID. */
  answers: Readonly<Record<string, string>>;
  /** The settings, in an exercise that asks for timeouts. */
  chosen: Tuned;
  /** The rule that a bug hunt's Raft lacks, in the student's opinion. Empty until she has chosen one. */
  namedRule: string;
  /** Whether the student has let a prediction's run continue to the answer. */
  revealed: boolean;
  hintsShown: number;
}

const work = signal<ExerciseWork>({
  left: [],
  answers: {},
  chosen: { election_timeout_ms: [150, 300], heartbeat_ms: 50 },
  namedRule: '',
  revealed: false,
  hintsShown: 0,
});

export const currentWork = (): ExerciseWork => work.value;

export const remainingActions = computed(() => work.value.left);
export const answers = computed(() => work.value.answers);
export const tuning = computed(() => work.value.chosen);
export const namedRule = computed(() => work.value.namedRule);
export const revealed = computed(() => work.value.revealed);
export const hintsShown = computed(() => work.value.hintsShown);

/** Replaces these parts of the work, as when a draft is opened. */
export function showWork(parts: Partial<ExerciseWork>): void {
  work.value = { ...work.peek(), ...parts };
}

export function toggleRemaining(nth: number): void {
  showWork({ left: remainingActions.peek().map((remains, other) => (other === nth ? !remains : remains)) });
}

export function typeAnswer(question: string, answer: string): void {
  showWork({ answers: { ...answers.peek(), [question]: answer } });
}

export function tuneSettings(change: Partial<Tuned>): void {
  showWork({ chosen: { ...tuning.peek(), ...change } });
}

export const nameRule = (rule: string): void => showWork({ namedRule: rule });

export const revealPrediction = (): void => showWork({ revealed: true });

export const showNextHint = (): void => showWork({ hintsShown: hintsShown.peek() + 1 });
