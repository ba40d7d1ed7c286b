/** The learner's answer while she taps it together. Only the core knows whether it is right. */
import type { ReplicaAnswer, ReplicaCase, WhatIfEntry } from '../engine/pkg/raft_playground';
import { filled } from '../ui/filled';
import type { Words } from './words';

export const ROLES = ['follower', 'candidate', 'leader'] as const;

export const blankAnswer = ({ term, role }: ReplicaCase): ReplicaAnswer => ({ term, role });

export const isRequest = ({ message }: ReplicaCase): boolean =>
  message.kind === 'request-vote' || message.kind === 'append-entries';

export type Control = 'term' | 'role' | 'delete' | 'append' | 'match' | 'next' | 'commit';

/** They depend only on the kind of message and on the chapter, so they give no answer away. */
export function controlsOf({ message, log, commitIndex }: ReplicaCase): Control[] {
  const controls: Control[] = ['term', 'role'];
  if (!log || message.kind === 'request-vote' || message.kind === 'vote-reply') return controls;

  if (message.kind === 'append-reply') controls.push('match', 'next');
  else controls.push('delete', 'append');

  if (commitIndex !== undefined) controls.push('commit');
  return controls;
}

const carriedEntries = ({ message }: ReplicaCase): WhatIfEntry[] =>
  message.kind === 'append-entries' ? message.entries : [];

/** The controls that are on screen: a heartbeat has no entry to append, and an empty log then has none to delete. */
export function shownControlsOf(given: ReplicaCase): Control[] {
  if (carriedEntries(given).length > 0) return controlsOf(given);

  const missing: Control[] = given.log?.length ? ['append'] : ['append', 'delete'];
  return controlsOf(given).filter((control) => !missing.includes(control));
}

const appendedEntries = (given: ReplicaCase, { appends = [] }: ReplicaAnswer): WhatIfEntry[] =>
  appends.map((position) => carriedEntries(given)[position]!);

export const keptCount = ({ log = [] }: ReplicaCase, { keeps }: ReplicaAnswer): number => keeps ?? log.length;

export function logAfter(given: ReplicaCase, answer: ReplicaAnswer): WhatIfEntry[] {
  const kept = (given.log ?? []).slice(0, keptCount(given, answer));
  return [...kept, ...appendedEntries(given, answer)];
}

/** Her indexes before her answer. `matchIndex` and `nextIndex` are those of the message's sender. */
export function indexesBefore({ commitIndex = 0, followers, message }: ReplicaCase) {
  const { matchIndex = 0, nextIndex = 1 } = followers?.find(({ replica }) => replica === message.from) ?? {};
  return { matchIndex, nextIndex, commitIndex };
}

export type IndexName = keyof ReturnType<typeof indexesBefore>;

const INDEX_NAMES: IndexName[] = ['matchIndex', 'nextIndex', 'commitIndex'];

export const indexAfter = (given: ReplicaCase, answer: ReplicaAnswer, name: IndexName): number =>
  answer[name] ?? indexesBefore(given)[name];

export function withTermToggled({ term, message }: ReplicaCase, answer: ReplicaAnswer): ReplicaAnswer {
  return { ...answer, term: answer.term === term ? message.term : term };
}

export function withDeletionFrom(given: ReplicaCase, answer: ReplicaAnswer, index: number): ReplicaAnswer {
  const keeps = Math.min(keptCount(given, answer), index - 1);
  const appends = (answer.appends ?? []).slice(0, index - 1 - keeps);
  return { ...answer, keeps, appends };
}

/** The entries that she has appended since would be in the way. */
export function withDeletedPutBack({ log = [] }: ReplicaCase, answer: ReplicaAnswer): ReplicaAnswer {
  return { ...answer, keeps: log.length, appends: [] };
}

export function withAppendToggled(answer: ReplicaAnswer, position: number): ReplicaAnswer {
  const { appends = [] } = answer;
  if (appends.includes(position)) return { ...answer, appends: appends.filter((one) => one !== position) };
  return { ...answer, appends: [...appends, position] };
}

export function withIndex(answer: ReplicaAnswer, name: IndexName, value: number): ReplicaAnswer {
  if (name === 'matchIndex') return { ...answer, matchIndex: value, nextIndex: value + 1 };
  return { ...answer, [name]: value };
}

/** Such as "adopted term 3, deleted from index 3, appended x=5". */
export function changesText(given: ReplicaCase, answer: ReplicaAnswer, words: Words): string {
  const { changes } = words;
  const texts: string[] = [];
  if (answer.term !== given.term) texts.push(filled(changes.term, { term: answer.term }));
  if (answer.role !== given.role) texts.push(changes[answer.role]);

  const kept = keptCount(given, answer);
  if (kept < (given.log?.length ?? 0)) texts.push(filled(changes.deleted, { index: kept + 1 }));
  for (const { text } of appendedEntries(given, answer)) texts.push(filled(changes.appended, { text }));

  for (const name of INDEX_NAMES) {
    const value = indexAfter(given, answer, name);
    if (value !== indexesBefore(given)[name]) texts.push(filled(changes.index, { name, value }));
  }
  return texts.join(words.comma) || changes.none;
}

/** The changes, and then the reply. */
export function answerText(given: ReplicaCase, answer: ReplicaAnswer, words: Words): string {
  const changes = changesText(given, answer, words);
  if (answer.reply === undefined) return changes;

  const replies = given.message.kind === 'request-vote' ? words.changes.vote : words.changes.append;
  return changes + words.comma + (answer.reply ? replies.yes : replies.no);
}

/** No log of a case is longer. */
const LAST_INDEX = 16;

const isUpTo = (value: unknown, max: number): value is number =>
  Number.isInteger(value) && (value as number) >= 0 && (value as number) <= max;

/** A stored answer, without the fields that the controls could not have entered. */
export function answerIn(stored: unknown, given: ReplicaCase): ReplicaAnswer {
  const fields = (stored ?? {}) as Record<string, unknown>;
  const { term, role, keeps, appends, matchIndex, nextIndex, commitIndex, reply } = fields;
  const controls = controlsOf(given);
  const answer = blankAnswer(given);

  if (term === given.message.term) answer.term = given.message.term;
  answer.role = ROLES.find((one) => one === role) ?? given.role;
  if (isRequest(given) && typeof reply === 'boolean') answer.reply = reply;

  if (controls.includes('delete') && isUpTo(keeps, given.log!.length)) answer.keeps = keeps;
  if (controls.includes('append') && Array.isArray(appends)) {
    const lastPosition = carriedEntries(given).length - 1;
    answer.appends = [...new Set<unknown>(appends)].filter((position) => isUpTo(position, lastPosition));
  }

  const last = given.log?.length ?? 0;
  if (controls.includes('match') && isUpTo(matchIndex, last)) answer.matchIndex = matchIndex;
  if (controls.includes('next') && isUpTo(nextIndex, last + 1) && nextIndex > 0) answer.nextIndex = nextIndex;
  if (controls.includes('commit') && isUpTo(commitIndex, LAST_INDEX)) answer.commitIndex = commitIndex;
  return answer;
}
