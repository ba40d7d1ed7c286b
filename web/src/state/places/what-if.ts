/** The fragment of what "What if?" shows. Links set it before the place has loaded. */
import { signal } from '@preact/signals';

export const whatIfAddress = signal('#what-if.rules');

/** The same for "The rules of Raft". It may name a line, or a chapter for all of its lines. */
export const rulesAddress = signal('#rules');

/** The same for "You are the replica". It may name a chapter. */
export const replicaAddress = signal('#replica');

const addresses = { whatIfAddress, rulesAddress, replicaAddress };

/** Tells a place what to show. It does not open the place. */
export function showInPlace(place: 'whatIf' | 'rules' | 'replica', address: string): void {
  addresses[`${place}Address`].value = address;
}
