/** The fragments that say what "What if?" and two other places show. Links name them before the place has loaded. */
import { signal } from '@preact/signals';
import { readOnly } from '../read-only';

const addresses = {
  whatIf: signal('#what-if.rules'),
  /** For "The rules of Raft". It may name a line, or a chapter for all of its lines. */
  rules: signal('#rules'),
  /** For "You are the replica". It may name a chapter. */
  replica: signal('#replica'),
};

export const { whatIf: whatIfAddress, rules: rulesAddress, replica: replicaAddress } = readOnly(addresses);

/** Tells a place what to show. It does not open the place. */
export function showInPlace(place: 'whatIf' | 'rules' | 'replica', address: string): void {
  addresses[place].value = address;
}
