/** Shows the two entries that a replica compared before it denied a vote or rejected an AppendEntries. */
import { replicaName } from '../../engine/protocol/packed';
import { filled } from '../../ui/filled';
import type { Comparison, SceneLog, Stub } from '../scene/scene';
import type { SceneWords } from './words';

export interface Refusal {
  request: 'RequestVote' | 'AppendEntries';
  sender: number;
  receiver: number;
  /** The entry that the request names, and the receiver's own. */
  named: Stub;
  own: Stub;
}

/** A stub whose holder has this commitIndex. */
export function stubOf({ index, term }: Stub, commitIndex: number): Stub {
  return { index, term, isPending: term > 0 && index > commitIndex };
}

export function comparisonOf(
  { request, sender, receiver, named, own }: Refusal,
  words: SceneWords,
): Comparison {
  const isVote = request === 'RequestVote';
  const about = (replica: number, template: string) => filled(template, { name: replicaName(replica) });

  return {
    replica: receiver,
    left: { title: about(sender, isVote ? words.lastEntry : words.expects), stub: named },
    right: { title: about(receiver, isVote ? words.lastEntry : words.has), stub: own },
    sign: isVote ? '<' : '≠',
    verdict: isVote ? about(sender, words.isBehind) : words.checkFails,
    ink: 'bad',
  };
}

/** Rings around the compared entries in one replica's log. */
export function comparedMarks(refusals: Refusal[], replica: number): NonNullable<SceneLog['marks']> {
  const indexes = new Set<number>();
  for (const { sender, receiver, named, own } of refusals) {
    if (sender === replica) indexes.add(named.index);
    if (receiver === replica) indexes.add(own.index);
  }

  return [...indexes].filter((index) => index > 0).map((index) => ({ index, ink: 'bad' }));
}
