/** Stores the response to a "What if?" task. Each edit of the draft becomes the answer, unless it scores less. */
import { signal } from '@preact/signals';
import type { WhatIfMove, WhatIfResponse } from '../../engine/pkg/raft_playground';
import { whatIfResponseIn } from '../../share/single-question';
import { objectIn, writeWork } from '../../state/browser/saved-work';
import { readOnly } from '../../state/read-only';
import { examine } from '../exercise/examiner';
import { migrate } from './migrate';
import { isSameJson } from './same-json';
import { judgeAnswer, scored } from './score';
import { answerOf, readDraft, storeIfBetter, storeUnlessWorse, type Answer } from './store';
import { draftKey, type Answerable } from './task';

const DEFAULT_REPLICAS = 3;

interface Draft {
  response: WhatIfResponse;
  /** The latest run for each size of the cluster. */
  runs: Record<number, WhatIfMove[]>;
}

const state = {
  /** The changes that the core is still judging. A submission waits for them. */
  pendingResponses: signal<readonly Promise<void>[]>([]),
};

export const { pendingResponses } = readOnly(state);

export const submittedResponse = (task: Answerable): WhatIfResponse => whatIfResponseIn(answerOf(task)?.text);

export function whatIfDraftOf(task: Answerable): Draft {
  const stored = objectIn(readDraft(task)) as Partial<Draft>;
  const response = stored.response ?? submittedResponse(task);
  const { replicas = DEFAULT_REPLICAS, moves = [] } = response;
  return { response, runs: { ...stored.runs, [replicas]: moves } };
}

export function showResponse(task: Answerable, response: WhatIfResponse, at = Date.now()): void {
  writeWork(draftKey(task), JSON.stringify({ ...whatIfDraftOf(task), response, at }));
}

export async function changeResponse(task: Answerable, given: WhatIfResponse): Promise<void> {
  const { response: before, runs } = whatIfDraftOf(task);
  const size = given.replicas ?? DEFAULT_REPLICAS;
  const isResized = size !== (before.replicas ?? DEFAULT_REPLICAS);
  const response = isResized ? { ...given, moves: runs[size] ?? [] } : given;
  showResponse(task, response);

  const judging = storeResponse(task, response);
  state.pendingResponses.value = [...pendingResponses.peek(), judging];
  await judging;
  state.pendingResponses.value = pendingResponses.peek().filter((other) => other !== judging);
}

async function storeResponse(task: Answerable, response: WhatIfResponse): Promise<void> {
  const answer = await answerFor(task, response);
  if (answer === null) return;

  // Another tab may have changed the draft while the core judged this response.
  if (isSameJson(whatIfDraftOf(task).response, response)) storeUnlessWorse(task, answer);
  else storeIfBetter(task, answer);
}

export async function answerFor(task: Answerable, response: WhatIfResponse): Promise<Answer | null> {
  await migrate(task);
  const text = await examine({ ask: 'submission', ...task, answers: [response] });
  return text === null ? null : scored(task, text, await judgeAnswer(task, text));
}
