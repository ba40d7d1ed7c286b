/** The message below the assignment's form, which says how the last command went. */
import { computed, signal } from '@preact/signals';
import type { Remedy } from '../../state/browser/notices';
import { readOnly } from '../../state/read-only';
import { formNow } from './form';
import { formSalt } from '../salts/salts';

export interface FeedbackMessage {
  text: string;
  good: boolean;
  /** A catch in what otherwise worked. */
  warning?: string;
  /** A link to copy by hand. */
  link?: string;
  remedy?: Remedy;
}

const state = {
  /** The result of the last command. */
  feedback: signal<FeedbackMessage | null>(null),
};

export const { feedback } = readOnly(state);

export function showFeedback(message: FeedbackMessage | null): void {
  state.feedback.value = message;
}

/** Says why a command did nothing. */
export const showRefusal = (text: string): void => showFeedback({ text, good: false });

// Editing the assignment makes the result stale.
computed(() => [formNow(), formSalt.value]).subscribe(() => showFeedback(null));

export function withWarnings(
  message: FeedbackMessage,
  ...more: (string | false | null | undefined)[]
): FeedbackMessage {
  const warning = [message.warning, ...more].filter(Boolean).join(' ');
  return warning === '' ? message : { ...message, warning };
}
