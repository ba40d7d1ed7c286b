/** What an exercise forbids while someone works on it. */
import { signal } from '@preact/signals';
import type { Action, Hold } from '../../engine/protocol/protocol';
import type { Reply } from '../../engine/protocol/requests';
import { readOnly } from '../read-only';

/** Performs an action if it is allowed; otherwise replies why it is not. */
export type Guard = (action: Action, does: () => Promise<Reply | null>) => Promise<Reply | null>;

type LinePart = 'sentence' | 'reasons';

const state = {
  /** Checks each of the user's actions; null if everything is allowed. */
  guard: signal<Guard | null>(null),
  /** Texts of scenarios whose rules are hidden from the person, even after their exercise was closed. */
  secrets: signal<readonly string[]>([]),
  /** The run that must not go on until the person has predicted what happens next. */
  held: signal<Hold | null>(null),
  /** Whether the run on screen ends at a teacher's questions, which may be about what happens next. */
  endsAtQuestions: signal(false),
  /** What the line below the stage leaves out, because it could answer a lesson's question. */
  lessonHides: signal<LinePart | null>(null),
};

export const { guard, secrets, held, endsAtQuestions, lessonHides } = readOnly(state);

/** Null allows every action again. */
export function guardActions(check: Guard | null): void {
  state.guard.value = check;
}

export function keepSecret(text: string): void {
  if (!secrets.peek().includes(text)) state.secrets.value = [...secrets.peek(), text];
}

/** Tells the page about the hold that the engine was given. */
export function noteHold(hold: Hold | null): void {
  state.held.value = hold;
}

/** Returns the function to call when the questions are closed. */
export function endAtQuestions(): () => void {
  state.endsAtQuestions.value = true;
  return () => void (state.endsAtQuestions.value = false);
}

/** Returns a function that lets the line say everything again. */
export function hideFromLine(part: LinePart | null): () => void {
  state.lessonHides.value = part;
  return () => void (state.lessonHides.value = null);
}
