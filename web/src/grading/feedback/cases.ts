/** A case of "You are the replica" in words, for the teacher's page and for a student's feedback. */
import { RULE_COLUMNS } from '../../../build/site/rule-card.ts';
import { replicaName } from '../../engine/protocol/packed';
import type { ReplicaCase, ReplicaReview, WhatIfEntry } from '../../engine/pkg/raft_playground';
import { labeled, paragraph, type Block } from './blocks';

export function missedCases(reviews: readonly ReplicaReview[], showsAnswers: boolean): Block[] {
  const missed = reviews.flatMap((review, nth): Block[] => {
    if (review.isRight) return [];

    const outcome = review.answer === undefined ? 'No answer' : 'Wrong';
    const blocks = reviewBlocks(review, showsAnswers);
    return [{ kind: 'part', heading: `Case ${nth + 1}`, outcome, tone: 'unmet', blocks }];
  });
  const right = reviews.length - missed.length;
  return [...paragraph(`You answered ${right} of ${reviews.length} cases correctly.`), ...missed];
}

export function reviewBlocks(review: ReplicaReview, showsAnswer: boolean): Block[] {
  const blocks = [...caseBlocks(review.case), ...labeled('Your answer', `${review.answer ?? 'none'}.`)];
  if (!showsAnswer) return blocks;

  blocks.push(...labeled('Raft’s answer', `${review.raft}.`));
  for (const [nth, { line, text }] of review.reasons.entries()) {
    blocks.push(...labeled('Why', text));
    if (line !== review.reasons[nth + 1]?.line) blocks.push(...labeled('The rule', ruleText(line)));
  }
  return blocks;
}

function ruleText(name: string): string {
  const lines = RULE_COLUMNS.flat().flatMap(({ groups }) => groups.flatMap((group) => group.lines));
  const position = lines.findIndex((line) => line.name === name);
  const { field, sentence, paper, isNested } = lines[position]!;

  // A nested line makes sense only after the line above it.
  const parent = isNested ? lines.slice(0, position).findLast((line) => !line.isNested) : undefined;
  const pieces = [parent?.sentence, field && `${field}:`, sentence, paper || parent?.paper];
  return pieces.filter(Boolean).join(' ').replaceAll('`', '');
}

export function caseBlocks(shown: ReplicaCase): Block[] {
  const { log = [], followers = [], message } = shown;
  const progress = followers.map(
    ({ replica, matchIndex, nextIndex }) =>
      `${replicaName(replica)} has matchIndex ${matchIndex} and nextIndex ${nextIndex}.`,
  );

  const blocks = [
    ...paragraph([stateText(shown), ...progress].join(' ')),
    ...entriesTable('Your log', 1, log),
    ...paragraph(messageText(shown)),
  ];
  if (message.kind === 'append-entries')
    blocks.push(...entriesTable('Its entries', message.prevLogIndex + 1, message.entries));
  return blocks;
}

function stateText({ me, size, role, term, votedFor, votes, log, commitIndex }: ReplicaCase): string {
  const whom = (replica: number): string => (replica === me ? 'yourself' : replicaName(replica));
  const sentences = [`You are ${replicaName(me)}, one of ${size} replicas, and a ${role} in term ${term}.`];
  if (votedFor === undefined) sentences.push('You have not voted in this term.');
  else sentences.push(`You voted for ${whom(votedFor)} in this term.`);

  if (votes) sentences.push(`So far you have votes from ${votes.map(whom).join(' and ')}.`);
  if (!log) sentences.push('All logs are empty.');
  if (log?.length === 0) sentences.push('Your log is empty.');
  if (commitIndex !== undefined) sentences.push(`Your commitIndex is ${commitIndex}.`);
  return sentences.join(' ');
}

function messageText({ message, log, commitIndex }: ReplicaCase): string {
  const sender = replicaName(message.from);
  switch (message.kind) {
    case 'request-vote': {
      const end = ` Its log ends at index ${message.lastLogIndex}, in term ${message.lastLogTerm}.`;
      return `${sender} asks for your vote in term ${message.term}.${log ? end : ''}`;
    }
    case 'append-entries': {
      const what = message.entries.length > 0 ? 'an AppendEntries' : 'a heartbeat';
      const fields = [`term ${message.term}`];
      if (log) fields.push(`prevLogIndex ${message.prevLogIndex}`, `prevLogTerm ${message.prevLogTerm}`);
      if (commitIndex !== undefined) fields.push(`leaderCommit ${message.leaderCommit}`);
      return `${sender} sends ${what} with ${fields.join(', ')}.`;
    }
    case 'vote-reply': {
      const verb = message.granted ? 'grants' : 'refuses';
      return `${sender} ${verb} its vote in term ${message.term}. Your request was from term ${message.sentTerm}.`;
    }
    case 'append-reply': {
      const reply = `${sender} replies with ${message.success ? 'success' : 'a rejection'} in term ${message.term}.`;
      if (!log) return `${reply} Your heartbeat was from term ${message.sentTerm}.`;

      const carried = message.entries.map(({ text }) => text).join(', ') || 'no entries';
      return `${reply} Your request was from term ${message.sentTerm}, had prevLogIndex ${message.prevLogIndex}, and carried ${carried}.`;
    }
  }
}

function entriesTable(caption: string, first: number, entries: readonly WhatIfEntry[]): Block[] {
  const rows = [
    ['Index', ...entries.map((_, nth) => String(first + nth))],
    ['Command', ...entries.map(({ text }) => text)],
    ['Term', ...entries.map(({ term }) => String(term))],
  ];
  return entries.length > 0 ? [{ kind: 'table', caption, rows }] : [];
}
