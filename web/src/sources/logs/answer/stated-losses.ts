/** The lost leaders that the lines of an excerpt state. How long nobody led is never among what they show. */
import { advice, worded, type Cause } from '../advice/advice';
import { grouped, NEAR, type Cluster, type Fact, type Kind, type Product } from '../facts/facts';
import { quoted } from '../facts/line-index';
import type { Loss } from '../losses/losses';
import { isStepDown, LATE_FAILURE } from '../facts/signs';
import { isVaultLock, statementOn } from './statements';
import { capitalized } from '../facts/words';

/** What a leader logs just before it steps down, from the most telling to the least. */
const REASONS: [Kind, Cause][] = [
  ['stops', 'shutdown'],
  ['not-established', 'not-established'],
  ['hands-over', 'transfer'],
  ['disk-error', 'disk-error'],
  ['no-quorum', 'no-quorum'],
  ['later-term', 'later-term'],
];

/** More lines than a leader writes while it steps down. */
const LOOKED_BACK = 20;

const READ_ALL = advice('Open the logs of all members from that time together, especially the old leader’s.');

type Stated = Pick<Loss, 'cause' | 'why' | 'leader' | 'successor'> & { lines: Fact[] };

function steppedDown(line: Fact, before: readonly Fact[], product: Product): Stated {
  const near = [...before.filter(({ at }) => line.at - at <= NEAR), line];
  const [kind, cause = 'unknown'] = REASONS.find(([one]) => near.some((fact) => fact.kind === one)) ?? [];
  const reason = near.findLast((fact) => fact.kind === kind);
  const describe = (one: Fact) =>
    statementOn({ line: one, who: one.self, whom: one.peer ?? 'a peer', product }).why;
  const end = line.kind === 'follower' ? `${line.self} stopped being the leader.` : describe(line);
  const why = reason && reason !== line ? `${describe(reason)} ${end}` : end;
  return { cause, why, leader: line.self, successor: undefined, lines: reason ? [reason, line] : [line] };
}

/** Whether a step-down follows the first of these lines at once. A leader that is stopped may not get to log one. */
function logsStepDown(lines: readonly Fact[]): boolean {
  const next = lines.find((line) => isStepDown(line) || line.kind === 'follower' || line.kind === 'starts');
  return next !== undefined && next.kind !== 'starts' && next.at - lines[0]!.at <= NEAR;
}

function lossesOfWriter(own: readonly Fact[], product: Product): Stated[] {
  const losses: Stated[] = [];
  const hasBackend = own.some(({ kind }) => kind === 'backend-fails');
  let elected: Fact | undefined;
  let givenUp: Fact | undefined;
  let lastStepDown = -Infinity;
  for (const [i, line] of own.entries()) {
    const { kind, self, peer, at } = line;
    if (kind === 'starts' || kind === 'initializes') elected = undefined;
    if ((isStepDown(line) && !(hasBackend && isVaultLock(line))) || (kind === 'follower' && elected)) {
      // A leader writes several lines when it steps down, and some of them late.
      if (elected || at - lastStepDown > LATE_FAILURE) {
        const loss = steppedDown(line, own.slice(Math.max(0, i - LOOKED_BACK), i), product);
        losses.push(kind === 'follower' ? { ...loss, lines: [elected!, ...loss.lines] } : loss);
      }
      [elected, lastStepDown] = [undefined, at];
    } else if (kind === 'stops' && elected && !logsStepDown(own.slice(i, i + LOOKED_BACK))) {
      const stop = statementOn({ line, who: self, whom: '', product }).why;
      const why = stop.replace(/\.$/, ' while it was the leader.');
      losses.push({ cause: 'shutdown', why, leader: self, successor: undefined, lines: [elected, line] });
      [elected, lastStepDown] = [undefined, at];
    } else if (kind === 'lost' && peer !== undefined) givenUp = line;
    const isWin = kind === 'leader' || kind === 'won' || kind === 'no-contact';
    if (isWin && kind !== 'no-contact') elected = line;
    const successor = isWin ? self : kind === 'follows' && line.detail !== 'gossip' ? peer : undefined;
    if (successor === undefined || !givenUp) continue;
    if (successor !== givenUp.peer) {
      const why = `${self} gave up on the leader ${givenUp.peer!}, and later ${isWin ? 'became the leader' : `followed ${successor}`}.`;
      losses.push({ cause: 'unknown', why, leader: givenUp.peer, successor, lines: [givenUp, line] });
    }
    givenUp = undefined;
  }
  return losses;
}

/** In the order of time. */
export function statedLosses({ facts, product }: Cluster): Loss[] {
  const help = worded(READ_ALL, product);
  const stated = [...grouped(facts, ({ self }) => self).values()].flatMap((own) =>
    lossesOfWriter(own, product),
  );
  const all = stated.map(({ lines, why, ...loss }): Loss => ({
    ...loss,
    why: capitalized(why),
    at: lines.at(loss.successor === undefined ? -1 : 0)!.at,
    elected: undefined,
    leaderless: undefined,
    outcome: 'We could not find out how long there was no leader.',
    missing: 'the complete logs of all members.',
    help: help.text,
    docs: help.docs,
    evidence: quoted(lines),
  }));
  all.sort((one, other) => one.at - other.at);
  // Several members tell of the same loss.
  return all.filter((loss, i) => {
    const before = all[i - 1];
    return !before || before.leader !== loss.leader || loss.at - before.at > LATE_FAILURE;
  });
}
