import { signal } from '@preact/signals';
import type { BadInput } from '../../engine/protocol/protocol';
import { readOnly } from '../read-only';

export type Tone = 'info' | 'bad' | 'good';

/** A button on a notice that fixes the problem. */
export interface Remedy {
  text: string;
  press(): void;
}

export interface Notice {
  id: number;
  text: string;
  tone: Tone;
  remedy: Remedy | undefined;
}

/** More notices at once are noise: the oldest one goes. */
const MAX_NOTICES = 3;

const state = {
  /** The notices on screen, oldest first. */
  notices: signal<readonly Notice[]>([]),
};

export const { notices } = readOnly(state);

let lastId = 0;

/** Shows a notice and returns its id. If the same text is already on screen, it is renewed and not repeated. */
export function notify(text: string, tone: Tone = 'info', remedy?: Remedy): number {
  lastId += 1;
  const others = notices.value.filter((notice) => notice.text !== text);
  state.notices.value = [...others, { id: lastId, text, tone, remedy }].slice(-MAX_NOTICES);
  return lastId;
}

/** Shows an input error with its place, and the file's name if there is one. */
export function notifyError({ place, message }: BadInput, from?: string): void {
  // A message about a whole link continues its subject: "is damaged".
  const text = place === 'link' ? `The link ${message}.` : `${place}: ${message}`;
  notify(from ? `${from}: ${text}` : text, 'bad');
}

/** Removes errors that are out of date, because something else has been done since. */
export function dismissBad(): void {
  state.notices.value = notices.value.filter(({ tone }) => tone !== 'bad');
}

/** Removes the notices that only inform. Errors stay, and so do notices with a button. */
export function dismissNews(): void {
  state.notices.value = notices.peek().filter(({ tone, remedy }) => tone === 'bad' || remedy);
}

/** Returns a function that brings back the notices that are on screen now, in place of any others. */
export function keepNotices(): () => void {
  const kept = notices.peek();
  return () => void (state.notices.value = kept);
}

/** Notices about something temporary, such as a run. They go when it ends. */
export class ScopedNotices {
  #said: number[] = [];

  notify(...what: Parameters<typeof notify>): void {
    this.#said.push(notify(...what));
  }

  end(): void {
    this.#said.splice(0).forEach(dismiss);
  }
}

export function dismiss(id: number): void {
  state.notices.value = notices.value.filter((notice) => notice.id !== id);
}
