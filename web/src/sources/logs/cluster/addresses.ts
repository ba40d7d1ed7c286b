/** What the addresses in a line tell: who connects, and whether a peer is listed under one that means "this machine". */
import type { Fact } from '../facts/facts';

const HOST = String.raw`(\[[\da-f:]+\]|[\w.-]+):\d`;
const DIALLED = new RegExp(String.raw`dial tcp (?:\S+->)?${HOST}`);
const LISTED = new RegExp(String.raw`(?:Node at |Address:|\{(?:Voter|Nonvoter) \S+ )${HOST}`, 'g');
const LOCAL = /^(?:127\.[\d.]+|0\.0\.0\.0|localhost|\[::1?\])$/;
const NUMERIC = /^(?:[\d.]+|\[.*)$/;

/** Members repeat their addresses in every election and every failed connection. */
const LOOKED_AT = 2000;

const listedIn = (text: string) => [...text.matchAll(LISTED)].map(([, host]) => host!);

const CALLER = new RegExp(String.raw`(?:connection from "|"remote-addr": ?"|\b(?:conn=)?from=)${HOST}`);

/** Whether a connection may come in from the machine that another line has dialled. */
export function mayComeFromDialled(incoming: Fact, outgoing: Fact): boolean {
  const [caller, dialled] = [CALLER.exec(incoming.text)?.[1], DIALLED.exec(outgoing.text)?.[1]];
  return caller === undefined || dialled === undefined || caller === dialled;
}

/** A cluster on one machine has local addresses only, so one counts as wrong only beside a real one. */
export function markLoopbacks(facts: readonly Fact[]): void {
  const real = facts
    .slice(-LOOKED_AT)
    .flatMap(({ kind, text }) => {
      const dialled = kind.startsWith('peer-') ? DIALLED.exec(text)?.[1] : undefined;
      return kind === 'ends' ? [] : [...listedIn(text), ...(dialled === undefined ? [] : [dialled])];
    })
    .filter((host) => !LOCAL.test(host));
  if (real.length === 0) return;
  const hasRealNumber = real.some((host) => NUMERIC.test(host));
  for (const fact of facts) {
    if (fact.kind !== 'peer-closed' && fact.kind !== 'peer-silent') continue;
    if (!LOCAL.test(DIALLED.exec(fact.text)?.[1] ?? '')) continue;
    // Names may all stand for this machine, unless the peer is listed under the local address itself.
    if (hasRealNumber || listedIn(fact.text).some((host) => LOCAL.test(host)))
      [fact.kind, fact.reason] = ['peer-silent', 'loopback'];
  }
}
