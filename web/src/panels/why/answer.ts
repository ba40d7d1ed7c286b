/** The answer to "Why?". It follows a paused run step by step, and holds still to be read while the run plays. */
import { computed, signal } from '@preact/signals';
import type { Explanation, Question } from '../../engine/protocol/protocol';
import { readOnly } from '../../state/read-only';
import { poll } from '../../state/run/poll';
import { goTo } from '../../state/run/moment';
import { ask, changes, frame, playing } from '../../state/run/run';
import { askWhy, selected, type Pick } from '../../state/run/selection';

/** Whether to fetch an answer even though the run plays. */
const wanted = signal(false);

interface Answered {
  /** The moment that the answer describes, in µs. */
  at: number;
  explanation: Explanation;
  /** The run's hash at that moment. A failed call's answer has none, because it is about the past anyway. */
  hash?: string;
}

const state = {
  answer: signal<Answered | null>(null),
  /** Freezes the answer after the user follows one of its links, until the run plays or the user asks again. */
  held: signal(false),
};

export const { answer, held } = readOnly(state);

/** Whether things have happened that the answer does not know of. A paused run gets a new answer in a moment. */
export const isOutdated = computed(() => {
  const hash = answer.value?.hash;
  return hash !== undefined && hash !== frame.value?.hash && (playing.value || held.value);
});

export function follow(at: number): void {
  state.held.value = true;
  void goTo(at);
}

export function askHere(): void {
  wanted.value = true;
  state.held.value = false;
}

/** Returns a function that stops asking. */
export function syncAnswer(question: Question): () => void {
  if (question.about === 'call') {
    state.answer.value = { at: question.at, explanation: question.explanation };
    return () => undefined;
  }

  let answeredHash = '';
  let answeredChanges = -1;
  state.answer.value = null;
  wanted.value = true;
  state.held.value = false;
  return poll({
    pace: 0,
    query: () => {
      const now = frame.value;
      if (question.about === 'outage') {
        // An outage's cause is gone once it is over. So the answer stays with its moment, until the reader changes the run.
        state.held.value = !wanted.value && changes.value === answeredChanges && now?.hash !== answeredHash;
      } else if (playing.value) state.held.value = false;

      if (playing.value && !wanted.value) return null;
      if (now === null || held.value) return null;

      return now.hash === answeredHash && !wanted.value ? null : { hash: now.hash, at: now.now };
    },
    ask: async ({ hash, at }, ended) => {
      const askedChanges = changes.peek();
      const reply = await ask({ type: 'explain', question });
      answeredHash = hash;
      answeredChanges = askedChanges;
      if (ended()) return false;
      wanted.value = false;
      if (reply?.type === 'explained') state.answer.value = { at, hash, explanation: reply.answer };
      return true;
    },
  });
}

/** The default question about a selection. Without one, asks who leads. */
export function questionOf(pick: Pick): Question {
  switch (pick?.kind) {
    case 'replica':
      return { about: 'replica', replica: pick.name };
    case 'client':
      return { about: 'request', client: pick.name };
    case 'entry':
      return { about: 'entry', replica: pick.replica, index: pick.index };
    case 'message':
      return { about: 'message', message: pick.id };
    case undefined:
      return { about: 'leader' };
  }
}

export function askOfSelected(): void {
  askWhy(questionOf(selected.peek()));
}
