/**
 * Adds a replica or a client in mid-run, by replaying the run as if it had been waiting all along. Until then, it takes
 * no room on the stage.
 */
import { leaderRow, replicaName, rowsOf } from '../../engine/protocol/packed';
import { changeMembers, type MemberRequest } from '../../state/controls/members';
import { inquire } from '../../state/inquiries/inquire';
import { goTo } from '../../state/run/moment';
import { isCut, linkNames } from '../../state/controls/offers';
import {
  act,
  changes,
  frame,
  open,
  pause,
  pauseFor,
  play,
  playing,
  runsSeen,
  scenarioText,
  settings,
} from '../../state/run/run';
import { restoreRun, saveRun } from '../share/saved-run';
import { withClient, withSpare } from '../settings/rewrite-scenario';

/** Adds a replica as a voter, along with the other changes. Returns why that failed, if it did. The run is then as it was. */
export async function addReplica(others: Omit<MemberRequest, 'action'>): Promise<string | null> {
  const replica = replicaName(settings.peek()!.replicas);
  const notAdded = `${replica} was not added`;
  if (leaderRow(frame.peek()!) < 0)
    return `${notAdded}, because only a leader can add it. Wait for an election.`;

  const wasPlaying = playing.peek();
  pause();
  const before = await saveRun();
  if (before === null || !(await addSpare())) return `${notAdded}, because the run changed meanwhile.`;

  const run = runsSeen.peek();
  const refusal = await changeMembers({ ...others, action: { do: 'add', replica } });
  if (refusal !== null && runsSeen.peek() === run) await restoreRun(before, { isSameRun: true });

  if (wasPlaying) play();
  return refusal && `${notAdded}. ${refusal}`;
}

/**
 * A replica outside the configuration sends and receives nothing, so the past stays the same. Returns whether the run
 * has the spare now, at the moment at which it was.
 */
export async function addSpare(): Promise<boolean> {
  const run = settings.peek()!;
  const text = withSpare(scenarioText.peek(), run);
  if (text === null) return false;

  const { cuts } = frame.peek()!;
  if (!(await replayWith(text))) return false;

  await reconnect(run.replicas, cuts);
  await joinLeadersSide(run.replicas);
  return true;
}

/** A new client would take its share of an earlier load, so the worker first tries the replay aside. */
export async function addClient(): Promise<'joined' | 'changes-history' | 'interrupted'> {
  const text = withClient(scenarioText.peek(), settings.peek()!);
  const wasPlaying = playing.peek();
  const resume = pauseFor();
  const recording = changes.peek();

  let answer;
  do {
    answer = await inquire({ ask: 'replay', text });
    if (answer?.ask !== 'replay' || changes.peek() !== recording) {
      resume();
      return 'interrupted';
    }
  } while (!answer.done);

  if (!answer.isSame) {
    resume();
    return 'changes-history';
  }

  if (!(await replayWith(text))) return 'interrupted';
  if (wasPlaying) play();
  return 'joined';
}

/** Replaces the scenario, and returns whether the run is back at its moment. It is paused there. */
async function replayWith(text: string): Promise<boolean> {
  const { now, end } = frame.peek()!;

  if (await open(text, { keepsBranches: true, isSameRun: true, to: now })) return false;
  const run = runsSeen.peek();

  await goTo(end);
  if (runsSeen.peek() !== run || frame.peek()?.now !== end) return false;

  await goTo(now);
  return runsSeen.peek() === run && frame.peek()?.now === now;
}

/** In the replay, an isolation also cuts the links to the spare, but a later “Reconnect” names only the other links. */
async function reconnect(spare: number, cutsWithoutSpare: Uint32Array): Promise<void> {
  const links: [string, string][] = [];
  for (let row = 0; row < spare; row++) {
    const others = ((1 << spare) - 1) & ~(1 << row);
    const isIsolated = others !== 0 && cutsWithoutSpare[row] === others;
    if (!isIsolated && isCut(frame.peek()!, row, spare))
      links.push(linkNames([row, spare]), linkNames([spare, row]));
  }

  // Healing only some links of a cut-off region would open a way around the cut.
  const hasIsolatedRegion = settings.peek()?.layout?.regions.some(({ isolated }) => isolated);
  if (links.length > 0 && !hasIsolatedRegion) await act({ do: 'heal', links });
}

/** No earlier partition names the spare, so it would be a bridge between the sides. A recorded action cuts those links. */
async function joinLeadersSide(spare: number): Promise<void> {
  const now = frame.peek()!;
  const leader = leaderRow(now);
  // An isolated leader is cut off from the spare too, which then waits with the others for the next leader.
  if (leader < 0 || isCut(now, leader, spare)) return;

  const others = rowsOf(now).filter((row) => row !== spare);
  const hearLeader = connectedTo(leader, others, (known, row) => !isCut(now, known, row));
  const reachLeader = connectedTo(leader, others, (known, row) => !isCut(now, row, known));

  const links: [string, string][] = [];
  for (const row of others) {
    if (!hearLeader.has(row) && !isCut(now, spare, row)) links.push(linkNames([spare, row]));
    if (!reachLeader.has(row) && !isCut(now, row, spare)) links.push(linkNames([row, spare]));
  }
  if (links.length > 0) await act({ do: 'cut', links });
}

/** The rows to which some path of links leads from `first`, including that one. */
function connectedTo(
  first: number,
  rows: readonly number[],
  isLinked: (known: number, row: number) => boolean,
): Set<number> {
  const connected = new Set([first]);
  // The loop also visits the rows that it adds.
  for (const known of connected) {
    for (const row of rows) if (isLinked(known, row)) connected.add(row);
  }
  return connected;
}
