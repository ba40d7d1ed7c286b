/** The note beside a replica's log. The core counts under the changed rules, so nothing here assumes a majority. */
import type { Count } from '../../engine/protocol/mechanisms';
import { replicaName } from '../../engine/protocol/packed';
import type { WhatIfState } from '../../engine/pkg/raft_playground';
import { reasonText } from '../../stage/labels/facts';
import type { Ink } from '../../stage/draw/shapes';
import { filled } from '../../ui/filled';
import type { WhatIfMoment } from './moment';
import type { Words } from './words';

export interface Note {
  text: string;
  ink: Ink;
  count?: Count;
}

/** What a replica applied at the index of a loss. Its log may have been overwritten since. */
export function lossNote(
  { loss, state }: Pick<WhatIfMoment, 'loss' | 'state'>,
  replica: number,
  words: Pick<Words, 'notes'>,
): Note | undefined {
  const applied = loss && [loss.first, loss.second].find((one) => one.replica === replica);
  if (!applied) return undefined;

  // A restart empties the store, which would seem to contradict the note.
  const hasRestarted = state.replicas[replica]!.applied < loss.index;
  const template = hasRestarted ? words.notes.appliedBeforeRestart : words.notes.applied;
  return { text: filled(template, { command: applied.command, index: loss.index }), ink: 'bad' };
}

export function noteOf(state: WhatIfState, replica: number, words: Words): Note | undefined {
  const { notes } = words;
  const { up, role, term, votedFor, log, commitIndex } = state.replicas[replica]!;
  const { tallies, commits, denials } = state.mechanisms;
  if (!up) return undefined;

  const votes = tallies.find(({ candidate }) => candidate === replica)?.counts[0];
  if (votes) return { text: filled(notes.votes + notes.needs, { ...votes }), ink: 'k-vote', count: votes };

  const commit = commits.find(({ leader }) => leader === replica);
  const copies = commit?.counts[0];
  if (commit && copies) {
    const endings = { counting: notes.needs, committed: notes.committed, 'earlier-term': notes.earlierTerm };
    const text = filled(notes.copies + endings[commit.state], { ...copies, index: commit.index });
    return { text, ink: commit.state === 'committed' ? 'ok' : 'accent', count: copies };
  }

  const denial = denials.findLast(({ voter }) => voter === replica);
  if (denial) {
    const denied = filled(notes.denied, { name: replicaName(denial.candidate) });
    // The stage's reasons are not translated.
    const reason = words.captions ? '' : reasonText(denial, replicaName);
    return { text: reason ? `${denied}: ${reason}` : denied, ink: 'bad' };
  }

  // Its tile is dashed, although another replica of its term has committed the same entry.
  const next = log[commitIndex];
  const isUnaware = state.replicas.some((other) => {
    const entry = other.log[commitIndex];
    const hasCommitted = other.term === term && other.commitIndex > commitIndex;
    return next && hasCommitted && entry?.term === next.term && entry.text === next.text;
  });
  if (isUnaware) return { text: filled(notes.unaware, { command: next!.text }), ink: 'ink-2' };

  if (role !== 'follower' || votedFor === undefined) return undefined;
  return { text: filled(notes.votedFor, { name: replicaName(votedFor) }), ink: 'ink-3' };
}

/** The notes and the logs in words, for screen readers. */
export function describeLogs(state: WhatIfState, words: Words): string {
  const { scene } = words;
  const rows = state.replicas.map(({ name, log, commitIndex }, at) => {
    const entries = log.map(({ term, text }, offset) => {
      const status = offset < commitIndex ? scene.committed : scene.notKnownCommitted;
      return `${scene.index} ${offset + 1} ${text} ${filled(scene.term, { x: term })} ${status}`;
    });
    const facts = [name, noteOf(state, at, words)?.text, entries.join(', ') || scene.emptyStore];
    return facts.filter(Boolean).join(', ');
  });
  return [words.picture.logs, ...rows].join('. ');
}
