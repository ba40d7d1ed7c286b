/** The message below the assignment's form, which says how the last command went. */
import { computed, signal } from '@preact/signals';
import type { Remedy } from '../../state/browser/notices';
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

/** The result of the last command. */
export const feedback = signal<FeedbackMessage | null>(null);

// Editing the assignment makes the result stale.
computed(() => [formNow(), formSalt.value]).subscribe(() => {
  feedback.value = null;
});

export function withWarnings(
  message: FeedbackMessage,
  ...more: (string | false | null | undefined)[]
): FeedbackMessage {
  const warning = [message.warning, ...more].filter(Boolean).join(' ');
  return warning === '' ? message : { ...message, warning };
}
