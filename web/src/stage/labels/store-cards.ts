/** What each replica's store shows. All name the same key, and equal stores get equal looks. */

import type { Mechanisms, Missed, StoreFacts } from '../../engine/protocol/mechanisms';
import { isFrozen, membershipOf } from '../../engine/protocol/packed';
import { plural } from '../../ui/format';
import { isBlocked } from '../layout/partition';
import { pairText, REBUILDING, STORE_LETTERS, valueText, type StoreLook } from './cards';
import type { FactFrame, Namer } from './facts';
import { shortened } from '../draw/text';

export interface StoreCard {
  kind: 'store';
  owner: number;
  look: StoreLook;
  sentence: string;
  isWrong: boolean;
}

const missedBy = ({ lost, stale }: StoreFacts): Missed | undefined => lost ?? stale;

/** A replica that has never been a member has no store worth comparing. */
export function comparedStores(stores: StoreFacts[], frame: FactFrame): StoreFacts[] {
  const isMember = ({ replica }: StoreFacts) => membershipOf(frame, replica) !== 0;
  return stores.filter((store) => isMember(store) || store.applied > 0 || missedBy(store));
}

export const newestOf = (stores: StoreFacts[]): StoreFacts =>
  stores.reduce((best, store) => (store.applied > best.applied ? store : best));

export function storeCards(
  facts: Required<Mechanisms>,
  frame: FactFrame,
  isRoomy: boolean,
  name: Namer,
): StoreCard[] {
  const stores = comparedStores(facts.stores, frame);
  if (stores.length === 0 || facts.keys.length === 0) return [];

  const newest = newestOf(stores);
  const differingPlace = (store: StoreFacts) =>
    store.lacks ?? store.values.findIndex((value, nth) => value !== newest.values[nth]);
  const behind = stores.filter((store) => store.applied < newest.applied && differingPlace(store) >= 0);
  const cutOff = behind.filter((store) => isCutOff(store, facts, frame));

  // The other cut-off stores lack every entry that the newest of them lacks.
  const usualPlace = cutOff.length > 0 ? differingPlace(newestOf(cutOff)) : 0;
  const wrongKey = stores.map(missedBy).find(Boolean)?.key;
  const place = wrongKey && facts.keys.includes(wrongKey) ? facts.keys.indexOf(wrongKey) : usualPlace;
  const key = facts.keys[place]!;
  const letters = isRoomy ? STORE_LETTERS.roomy : STORE_LETTERS.tight;

  return stores.map((store) => {
    const value = store.values[place] ?? '';
    const missed = missedBy(store);
    const isBehind = behind.includes(store);

    // In an ordinary put, every follower applies a little after the leader. That is not worth a warning.
    const look: StoreLook = { key, value, size: store.size, letters, warns: isBehind && cutOff.length > 0 };
    if (store.rebuilds && !missed) {
      const sentence = `${name(store.replica)}'s store: ${REBUILDING}.`;
      return {
        kind: 'store',
        owner: store.replica,
        look: { ...look, rebuilds: true },
        sentence,
        isWrong: false,
      };
    }

    if (missed?.key === key) look.state = 'wrong';
    else if (isBehind && value !== newest.values[place]) look.state = 'outdated';
    if (missed) look.note = missedText(store, missed, letters, isRoomy);

    const phrases = [`${shortened(key, 40)} is ${valueText(value, 40)}`];
    if (store.size !== undefined) phrases.push(plural(store.size, 'key'));
    if (missed) phrases.push(missedText(store, missed, 40, true));
    else if (look.warns) phrases.push(`behind ${name(newest.replica)}`);

    const sentence = `${name(store.replica)}'s store: ${phrases.join('; ')}.`;
    return { kind: 'store', owner: store.replica, look, sentence, isWrong: missed !== undefined };
  });
}

/** Whether more than a message's latency keeps a store behind. */
function isCutOff({ replica }: StoreFacts, { stores, repairs }: Required<Mechanisms>, frame: FactFrame) {
  const { applied } = newestOf(stores);
  return (
    stores.some((other) => other.applied === applied && isBlocked(frame.cuts, other.replica, replica)) ||
    repairs.some(({ follower, step }) => follower === replica && step !== 'accepted') ||
    isFrozen(frame, replica)
  );
}

function missedText({ lost }: StoreFacts, { key, value }: Missed, letters: number, isRoomy: boolean): string {
  const pair = pairText(key, value, letters);
  if (lost) return isRoomy ? `lost the committed ${pair}` : `lost ${pair}`;
  return isRoomy ? `stale: should be ${pair}` : `should be ${pair}`;
}
