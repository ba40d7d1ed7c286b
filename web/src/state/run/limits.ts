/** What an exercise forbids while someone works on it. */
import { signal } from '@preact/signals';
import type { Action, Hold } from '../../engine/protocol/protocol';
import type { Reply } from '../../engine/protocol/requests';

/** Performs an action if it is allowed; otherwise replies why it is not. */
export type Guard = (action: Action, does: () => Promise<Reply | null>) => Promise<Reply | null>;

/** Checks each of the user's actions; null if everything is allowed. */
export const guard = signal<Guard | null>(null);

/** Texts of scenarios whose rules are hidden from the person, even after their exercise was closed. */
export const secrets = signal<readonly string[]>([]);

export function keepSecret(text: string): void {
  if (!secrets.peek().includes(text)) secrets.value = [...secrets.peek(), text];
}

/** The run that must not go on until the person has predicted what happens next. */
export const held = signal<Hold | null>(null);

/** Whether the run on screen ends at a teacher's questions, which may be about what happens next. */
export const endsAtQuestions = signal(false);

/** What the line below the stage leaves out, because it could answer a lesson's question. */
export const lessonHides = signal<'sentence' | 'reasons' | null>(null);
