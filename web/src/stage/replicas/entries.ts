/** What a tile says about an entry. */

import { fieldOf, isUp, type Packed } from '../../engine/protocol/packed';
import { REPLICA, type Frame } from '../../engine/protocol/protocol';
import type { Stub } from '../scene/scene';

/** No tile has room for more, and a value may have thousands of characters. */
const MAX_LETTERS = 60;

/** The command of a test's own state machine: `Job("web")` or `Pay { to: "ann", amount: 5 }`. */
const RUST_VALUE = /^[A-Z]\w*(?:\(| \{ ).*/;

/** "Job web", "Pay ann 5". */
const onlyValues = (command: string): string =>
  command
    .replace(/\w+: |[",(){}]/g, ' ')
    .replace(/ +/g, ' ')
    .trim();

/** "put color=red" as "color=red". A membership change gets a name that fits; the entry's tip has all of it. */
export const commandOf = (text: string): string =>
  text
    .replace(/ \(session \d+, command \d+\)$/, '')
    .replace(RUST_VALUE, onlyValues)
    .replace(/^configuration |^open a (?=session$)|^(?:put|cas) (?=[^=]*=)/, '')
    .replace(/^joint \W.*/, 'joint config')
    .replace(/^add (?=learner )/, '')
    .replace(/^only (?=S\d)/, 'voters ')
    .slice(0, MAX_LETTERS);

export const NO_OP = 'no-op';

/** A crash resets commitIndex, but undoes no commit. A replica that is down shows what it knew, and learns nothing. */
export function isCommitted(frame: Packed, row: number, index: number): boolean {
  return index <= fieldOf(frame, row, isUp(frame, row) ? REPLICA.COMMIT : REPLICA.COMMIT_AT_CRASH);
}

/** The stub of an entry in a replica's log. Term 0 means that it has no such entry. */
export function stubIn(frame: Pick<Frame, 'replicas'>, row: number, index: number, term: number): Stub {
  return { index, term, isPending: term > 0 && !isCommitted(frame, row, index) };
}
