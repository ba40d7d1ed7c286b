/**
 * The sentence while there is no step to tell: who leads, and then what waits and why. In each function, the first
 * match wins. Once a fault has settled, neither retries nor a minority's elections change the words.
 */

import { NOTE, REPLICA, type Frame, type Settings } from '../../engine/protocol';
import { isDeposed, isLeader, leaderRow, majority } from '../../state/roles';
import { lossPercent } from '../../ui/format';
import { fieldOf, namerOf, type FactOptions, type Namer } from '../draw/facts';
import { voterSets } from '../draw/side-labels';
import { isBlocked, sidesOf } from '../network/partition';
import { canSucceed, hasRow, isFrozen, isRunning, lacksMajority, reachedCount } from './reach';
import { reachedShare, reaches, tooFew, workingLeader } from './reach';
import { capitalized, fitted, numberWord, type Sentence } from './sentence';

/** More replicas than this are counted, and not named. */
const MAX_NAMED = 3;

const rowsOf = ({ cuts }: Frame): number[] => [...cuts.keys()];

const termOf = (frame: Frame, row: number): number => fieldOf(frame, row, REPLICA.TERM);

/** The frame must have a `situation`. */
export function summaryOf(frame: Frame, options: FactOptions, raft?: Settings['raft']): Sentence {
  const name = namerOf(options);
  return (
    lastingTrouble(frame, name) ?? {
      what: whoLeads(frame, name),
      claim: waitingRequest(frame, name) ?? stateText(frame, name, raft),
    }
  );
}

/** A state that takes the whole line, because the elections that it causes never end. */
export function lastingTrouble(frame: Frame, name: Namer): Sentence | undefined {
  if (!frame.situation) return undefined;
  const { leastLoss, mostLoss, canElect, areVotesTooSlow, doElectionsFail, disruption } = frame.situation;

  if (rowsOf(frame).every((row) => !fieldOf(frame, row, REPLICA.UP)))
    return { what: 'Every replica is down.' };
  if (leastLoss === 1 && mostLoss === 1 && !canElect)
    return {
      what: 'The network loses every message.',
      claim: 'No election can be won, and nothing can be committed.',
    };
  if (areVotesTooSlow)
    return {
      what: 'No election can be won.',
      claim: 'Every candidate gives up before its votes can arrive.',
    };
  // Lost votes fail elections too, and then the summary names the loss.
  if (doElectionsFail && mostLoss === 0)
    return { what: whoLeads(frame, name), claim: 'With these timeouts, elections keep failing.' };

  // A single cut link stops mattering once another replica leads, so those elections are worth telling.
  if (!disruption || disruption.cutFrom !== undefined) return undefined;

  return {
    what: `${name(disruption.replica)} keeps forcing new elections.`,
    claim: disruption.isRemoved
      ? 'It was removed, but does not know that.'
      : 'It can send messages, but it hears no leader.',
  };
}

/** Without the frame's `situation`, this says only what the picture shows anyway. */
export function whoLeads(frame: Frame, name: Namer): string {
  const { replicas, situation } = frame;
  const row = leaderRow(replicas);
  if (row < 0) return situation?.canElect === false ? 'No leader can be elected.' : 'There is no leader.';

  const [leader, term] = [name(row), termOf(frame, row)];
  const others = rowsOf(frame).filter((other) => other !== row && isLeader(replicas, other));
  const rival = others.find((other) => termOf(frame, other) === term);
  if (rival !== undefined) return `${leader} and ${name(rival)} both lead term ${term}.`;
  if (isDeposed(replicas, row)) return `There is no leader, but ${leader} thinks it still leads.`;
  if (isFrozen(frame, row)) return `${leader} leads, but is frozen.`;

  if (others.length > 0) {
    const belief = others.length > 1 ? 'think they still lead' : 'thinks it still leads';
    return `${leader} leads term ${term}, but ${subjectOf(others, name)} ${belief}.`;
  }
  return lacksMajority(frame, row)
    ? `${leader} leads, but has no majority.`
    : `${leader} leads term ${term}.`;
}

/** The row of the leader that no later one has replaced, or else −1. */
function currentLeader({ replicas }: Frame): number {
  const row = leaderRow(replicas);
  return isDeposed(replicas, row) ? -1 : row;
}

function waitingRequest(frame: Frame, name: Namer): string | undefined {
  const { request, canElect, mostLoss, stuck } = frame.situation!;
  const asked = frame.answers.at(-1);
  if (!request || asked?.outcome !== '' || request.isDone) return undefined;

  // A get may need no majority, for example under a lease.
  if (request.reads !== undefined && !request.isOverdue) return undefined;

  const subject = `${asked.client}’s ${fitted(asked.op)}`;
  const leader = currentLeader(frame);
  const { to = -1 } = request;

  if (leader >= 0 && lacksMajority(frame, leader))
    return `${subject} waits, because ${tooFew(frame, leader)} can confirm it.`;
  if (workingLeader(frame) < 0 && !canElect) return `${subject} waits, because ${noMajorityText(frame)}.`;
  if (request.isHeld && isDeposed(frame.replicas, to) && lacksMajority(frame, to))
    return `${subject} waits at ${name(to)}, which has no majority.`;

  // Without a retry, the client depends on the one replica that it has asked.
  if (!request.willRetry && request.answer === undefined && to >= 0 && !isRunning(frame, to)) {
    const state = fieldOf(frame, to, REPLICA.UP) ? 'frozen' : 'down';
    return `${subject} waits, because ${name(to)} is ${state}.`;
  }
  if (workingLeader(frame) < 0) {
    const loss = lossOf(frame);
    return loss ? `${subject} has no answer yet, and ${loss}.` : `${subject} has no answer yet.`;
  }
  if (request.isCutOff) return `${subject} waits, because ${asked.client} is cut off from ${name(leader)}.`;

  // However late it is, a request that has found the leader needs no retry.
  if (to === leader && request.isHeld) return undefined;

  // If the leader cannot get the entry to its followers, that says more than the retry does.
  const awaitsRetry = request.isOverdue && request.willRetry && mostLoss === 0 && stuck === 0;
  return awaitsRetry ? `${subject} has no answer yet, so ${asked.client} will try again.` : undefined;
}

function noMajorityText(frame: Frame): string {
  const [voters = [], outgoing] = voterSets(frame);
  const needed = majority(voters.length);
  const hasPlainCount =
    !outgoing &&
    needed > 1 &&
    voters.every((row) => !isRunning(frame, row) || voterSets(frame, row).join(';') === voters.join());
  if (!hasPlainCount) return 'too few voters can reach each other';

  return `no ${numberWord(needed)} ${voters.length < frame.cuts.length ? 'voters' : 'replicas'} can reach each other`;
}

const stateText = (frame: Frame, name: Namer, raft?: Settings['raft']): string | undefined =>
  obstacleText(frame, name) ??
  lossText(frame) ??
  (raft && timingText(frame, raft)) ??
  toleratedFault(frame, name) ??
  unpromotedText(frame, name) ??
  routineText(frame);

/** A cluster with a majority can still fail its clients. "Why?" has the cause and the remedy. */
function timingText(frame: Frame, raft: Settings['raft']): string | undefined {
  const { answers, now } = frame;
  const [shortest, longest] = raft.election_timeout_ms;

  // An election takes one timeout, and a split vote another. A client that was served since is not stuck.
  const stuck = answers.find(({ client, asked, outcome }, nth) => {
    if (outcome !== '' || now - asked <= 2 * 1000 * longest) return false;
    return answers.slice(nth).every((later) => later.client !== client || later.outcome === '');
  });
  if (stuck) return `${stuck.client}’s ${fitted(stuck.op)} has no answer yet.`;

  // With a layout, replicas may have timeouts of their own.
  const areHeartbeatsRare =
    !frame.layout && voterSets(frame).flat().length > 1 && raft.heartbeat_ms >= shortest;
  return areHeartbeatsRare ? 'Heartbeats are so rare that a follower’s timer can run out.' : undefined;
}

/** What stops the cluster, or is about to. */
function obstacleText(frame: Frame, name: Namer): string | undefined {
  const { canElect, challengers, disruption, splitTerm, stuck } = frame.situation!;
  const leader = currentLeader(frame);
  const rows = rowsOf(frame);

  if (leader >= 0 && lacksMajority(frame, leader)) return `${name(leader)} reaches ${tooFew(frame, leader)}.`;
  if (leader >= 0 && isFrozen(frame, leader)) {
    if (!canElect) return 'Without it, no leader can be elected.';

    const loss = lossOf(frame);
    return loss ? `The others need a new leader, but ${loss}.` : 'The others can elect a new leader.';
  }
  if (leader < 0 && !canElect) return `${capitalized(noMajorityText(frame))}.`;
  if (disruption?.cutFrom !== undefined)
    return `${name(disruption.replica)} cannot hear ${name(disruption.cutFrom)}, so it forces new elections.`;
  if (splitTerm !== undefined)
    return `The votes of term ${splitTerm} are split, so the replicas must vote again.`;
  if (leader < 0) return undefined;

  // The reply to its next heartbeat tells a leader of a later term (§5.1).
  const term = termOf(frame, leader);
  const ahead = voterSets(frame, leader)
    .flat()
    .find((row) => reaches(frame, leader, row) && termOf(frame, row) > term);
  if (ahead !== undefined)
    return `${name(leader)} steps down when it learns of term ${termOf(frame, ahead)}.`;

  const old = rows.find((row) => isDeposed(frame.replicas, row));
  if (old !== undefined) return `${name(old)} steps down when it learns of term ${term}.`;

  const challenger = rows.find((row) => hasRow(challengers, row));
  if (challenger !== undefined)
    return `${name(challenger)} cannot hear ${name(leader)}, so it will force a new election.`;

  const behind = rows.filter((row) => hasRow(stuck, row));
  if (behind.length > 0)
    return `${subjectOf(behind, name)} lost entries that ${name(leader)} does not send again.`;
  if (fieldOf(frame, leader, REPLICA.NOTE) === NOTE.WAITS_FOR_DISK)
    return 'It is waiting for its disk, and sends no heartbeats.';
  return undefined;
}

function lossOf({ situation }: Frame): string | undefined {
  const { leastLoss, mostLoss } = situation!;
  if (mostLoss === 0) return undefined;
  if (leastLoss < mostLoss) return 'some links lose messages';
  return `the network loses ${lossPercent(mostLoss)} of the messages`;
}

function lossText(frame: Frame): string | undefined {
  const loss = lossOf(frame);
  return loss && `${capitalized(loss)}, so Raft must try again.`;
}

/** "S3 is down, but four of five are enough." */
function toleratedFault(frame: Frame, name: Namer): string | undefined {
  const leader = workingLeader(frame);
  const members = rowsOf(frame).filter((row) => fieldOf(frame, row, REPLICA.MEMBERSHIP) !== 0);
  const are = (rows: number[], state: string): string[] =>
    rows.length > 0 ? [`${subjectOf(rows, name)} ${rows.length > 1 ? 'are' : 'is'} ${state}`] : [];

  const down = members.filter((row) => !fieldOf(frame, row, REPLICA.UP));
  const frozen = members.filter((row) => !down.includes(row) && isFrozen(frame, row));
  const faults = [...are(down, 'down'), ...are(frozen, 'frozen')];

  const followers = leader < 0 ? [] : members.filter((row) => isRunning(frame, row));
  const unreached = followers.filter((row) => isBlocked(frame.cuts, leader, row));
  const unheard = followers.filter((row) => isBlocked(frame.cuts, row, leader));
  if (unreached.length > 0) faults.push(`${subjectOf(unreached, name)} cannot hear ${name(leader)}`);
  else if (unheard.length > 0) faults.push(`${name(leader)} cannot hear ${subjectOf(unheard, name)}`);
  else if (frame.cuts.some((bits) => bits !== 0))
    faults.push(sidesOf(frame.cuts).length > 1 ? 'the network is partitioned' : 'not every link works');
  if (faults.length === 0) return undefined;

  const able = leader >= 0 ? [leader] : rowsOf(frame).filter((row) => canSucceed(frame, row));
  const best = able.sort((a, b) => reachedCount(frame, b) - reachedCount(frame, a))[0];
  // A candidate may still win with votes that were cast before the fault.
  if (best === undefined) return `${capitalized(noMajorityText(frame))}.`;

  const reached = reachedShare(frame, best);
  const fault = capitalized(faults.join(' and '));
  if (!reached) return `${fault}, but enough voters can answer.`;

  const purpose = leader < 0 ? ' to elect one' : '';
  return `${fault}, but ${reached} ${reachedCount(frame, best) > 1 ? 'are' : 'is'} enough${purpose}.`;
}

function unpromotedText(frame: Frame, name: Namer): string | undefined {
  const learners = rowsOf(frame).filter((row) => hasRow(frame.situation!.unpromoted, row));
  if (learners.length === 0 || currentLeader(frame) < 0) return undefined;

  const state = learners.length > 1 ? 'stay learners, because they' : 'stays a learner, because it';
  return `${subjectOf(learners, name)} ${state} did not catch up in time.`;
}

function routineText(frame: Frame): string | undefined {
  if (currentLeader(frame) < 0) return 'A replica whose timer runs out asks for votes.';
  return frame.cuts.length > 1 ? 'Its heartbeats tell the others that it is alive.' : undefined;
}

/** "S1, S2 and S4", or "4 replicas". */
function subjectOf(rows: number[], name: Namer): string {
  const names = rows.map(name);
  if (names.length > MAX_NAMED) return `${names.length} replicas`;
  return names.length > 1 ? `${names.slice(0, -1).join(', ')} and ${names.at(-1)}` : names[0]!;
}

/** Under load, no single request is followed. Undefined unless the cluster is in trouble. */
export function troubleUnderLoad(frame: Frame, name: Namer): Sentence | undefined {
  const claim = obstacleText(frame, name) ?? lossText(frame);
  return lastingTrouble(frame, name) ?? (claim ? { what: whoLeads(frame, name), claim } : undefined);
}

/** Under load: what every entry waits for, or why it waits in vain. It changes only with the leader or a fault. */
export function loadSummary(frame: Frame, options: FactOptions): string {
  const leader = currentLeader(frame);
  if (leader < 0) return 'No replica leads, so no new entry can be committed.';

  const name = namerOf(options)(leader);
  const [voters = [], outgoing] = voterSets(frame, leader);
  if (outgoing) return `${name} needs a majority of both the old and the new voters for each entry.`;

  const followers = voters.filter((row) => row !== leader);
  const needed = majority(voters.length, options.rulesOff) - (voters.length - followers.length);
  if (needed <= 0) return `${name} commits each entry without waiting for a follower.`;

  const reached = followers.filter((row) => reaches(frame, leader, row)).length;
  const noun = followers.length + 1 < frame.cuts.length ? 'voting follower' : 'follower';
  const quorum = followers.length === 1 ? `its ${noun}` : `${needed} of its ${followers.length} ${noun}s`;

  if (reached < needed)
    return `${name} needs ${quorum} to store each entry, but reaches ${reached > 0 ? `only ${reached}` : 'none'}.`;
  return `${name} commits each entry once ${quorum} ${needed === 1 ? 'has' : 'have'} stored it.`;
}
