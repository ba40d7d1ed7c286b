/** The sentence while there is no step to tell: who leads, and what waits and why. The core has chosen the cause. */

import { capitalized } from '../../engine/words/grammar';
import { isDeposed, isFrozen, isLeader, isUp, leaderRow, rowsOf, termOf } from '../../engine/protocol/packed';
import type { Frame } from '../../engine/protocol/protocol';
import { listed } from '../../engine/words/words';
import { majority } from '../../state/controls/roles';
import { count, lossPercent } from '../../ui/format';
import { namerOf, type FactOptions, type Namer } from '../labels/facts';
import { voterSets } from '../labels/side-labels';
import { hasRow, isLasting, lacksMajority, reachedCount, reachedShare, reaches } from '../steps/reach';
import { fitted, type Sentence } from '../steps/sentence';

/** More replicas than this are counted, and not named. */
const MAX_NAMED = 3;
const MAX_NAMED_IN_GROUPS = 7;

const rowsIn = (frame: Frame, set: number): number[] => rowsOf(frame).filter((row) => hasRow(set, row));

/** The frame must have a `situation`. */
export function summaryOf(frame: Frame, options: FactOptions): Sentence {
  const name = namerOf(options);
  const { what = whoLeads(frame, name), because, ...reasons } = causeWords(frame, name);

  const wait = waitText(frame, name, what, because);
  return wait ? { what, claim: wait, question: waitQuestion(frame) } : { what, ...reasons };
}

/** The request's answer begins with the cluster's cause, which the answer to who leads may leave out. */
function waitQuestion({ situation, answers }: Frame): Sentence['question'] {
  const { wait } = situation!;
  const request = answers.find(({ number }) => number === wait?.number);
  if (!request) return undefined;

  return { about: 'request', client: request.client, number: request.number };
}

const leadsWithoutMajority = (leader: string): string => `${leader} leads, but has no majority.`;

/** Without the frame's `situation`, this says only what the picture shows anyway. */
export function whoLeads(frame: Frame, name: Namer): string {
  const { situation } = frame;
  const row = leaderRow(frame);
  if (row < 0) return situation?.canElect === false ? 'No leader can be elected.' : 'There is no leader.';

  const [leader, term] = [name(row), termOf(frame, row)];
  const others = rowsOf(frame).filter((other) => other !== row && isLeader(frame, other));
  const rival = others.find((other) => termOf(frame, other) === term);
  if (rival !== undefined) return `${leader} and ${name(rival)} both lead term ${term}.`;
  if (isDeposed(frame, row)) return `There is no leader, but ${leader} thinks it still leads.`;
  if (isFrozen(frame, row)) return `${leader} leads, but is frozen.`;
  if (lacksMajority(frame, row)) return leadsWithoutMajority(leader);

  if (others.length > 0) {
    const belief = others.length > 1 ? 'think they still lead' : 'thinks it still leads';
    return `${leader} leads term ${term}, but ${subjectOf(others, name)} ${belief}.`;
  }
  return `${leader} leads term ${term}.`;
}

/** The row of the leader that no later one has replaced, or else −1. */
function currentLeader(frame: Frame): number {
  const row = leaderRow(frame);
  return isDeposed(frame, row) ? -1 : row;
}

/** Why a request waits, without repeating the first sentence, `what`. */
function waitText(
  frame: Frame,
  name: Namer,
  what: string,
  ofCluster: string | undefined,
): string | undefined {
  const { wait } = frame.situation!;
  const request = wait && frame.answers.find(({ number }) => number === wait.number);
  if (!wait || !request) return undefined;

  const { client } = request;
  const replica = name(wait.replica);
  const waits = wait.opensSession
    ? `${client} waits for its session`
    : `${client}’s ${fitted(request.op)} waits`;
  const isUnanswered = wait.opensSession
    ? `${client} is still waiting for its session`
    : `${client}’s ${fitted(request.op)} has no answer yet`;

  switch (wait.kind) {
    case 'cluster':
      return ofCluster ? `${waits}, because ${ofCluster}.` : `${isUnanswered}.`;
    case 'down':
    case 'frozen':
      return `${waits}, because ${replica} is ${wait.kind}.`;
    case 'no-majority':
      if (what === leadsWithoutMajority(replica)) return `${waits} at ${replica}.`;
      return `${waits} at ${replica}, which has no majority.`;
    case 'cut-off':
      return `${waits}, because ${client} is cut off from ${replica}.`;
    case 'retry':
      if (typeof wait.retryAt !== 'number') return `${isUnanswered}, and ${client} is still trying.`;
      // A redirect makes the client ask before its timer fires.
      return `${isUnanswered}, so ${client} will try again by ${count(Math.round(wait.retryAt / 1000))} ms.`;
    case 'no-retry':
      return `${waits}, because it went to a replica that cannot reach ${replica}, and ${client} does not try again.`;
    case 'former-leader':
      return `${waits} at ${replica}, which no longer leads, and ${client} does not try again.`;
    case 'lost':
      return `${waits}, because it or its answer was lost, and ${client} does not try again.`;
  }
}

interface CauseWords extends Pick<Sentence, 'claim' | 'generalReason'> {
  /** Takes the place of who leads, which would change with every election. */
  what?: string;
  /** Why a request waits for it, unless `what` says so. */
  because?: string;
}

/** The same words serve as the claim, and as the reason why a request waits. */
const stated = (clause: string): CauseWords => ({ claim: `${capitalized(clause)}.`, because: clause });

function causeWords(frame: Frame, name: Namer): CauseWords {
  const { cause } = frame.situation!;
  const rows = rowsIn(frame, cause.replicas);
  const who = subjectOf(rows, name);
  const leader = currentLeader(frame);

  const faults = faultsText(frame, name);
  const so = (effect: string): CauseWords =>
    faults ? { claim: `${capitalized(faults)}, so ${effect}.`, because: faults } : stated(effect);

  switch (cause.kind) {
    case 'no-majority':
      if (rowsOf(frame).every((row) => !isUp(frame, row))) return { what: 'Every replica is down.' };
      if (cause.isLossEven && cause.loss === 1)
        return { what: 'The network loses every message.', claim: 'Nothing can be committed.' };

      // For a leader that runs, the first sentence already says that it has no majority.
      return faults && leader >= 0 && !isFrozen(frame, leader) ? stated(faults) : so('no majority is left');
    case 'no-old-majority':
      return so('the old voters have no majority');
    case 'no-new-majority':
      return so('the new voters have no majority');
    case 'logs-behind':
      return stated(
        rows.length > 1
          ? `only ${who} reach a majority, and their logs are behind`
          : `only ${who} reaches a majority, and its log is behind`,
      );
    case 'blocking-leader':
      if (!faults) return stated(`${who}’s heartbeats prevent an election`);
      return {
        claim: `${capitalized(faults)}, and ${who}’s heartbeats prevent an election.`,
        because: faults,
      };
    case 'lost-entries':
      return stated(`${who} lost entries that the leader does not send again`);
    case 'slow-votes':
      return cause.rank === 'impossible'
        ? { ...so('every candidate gives up before its votes arrive'), what: 'No election can be won.' }
        : { what: 'Round trips are too slow for the election timeout.', claim: 'Elections often fail.' };
    case 'hopeless-rivals':
      return so('candidates that cannot win keep interrupting the others');
    case 'fast-clock':
      return stated(`${who} has a fast clock, and keeps starting elections that it cannot win`);
    case 'similar-timeouts':
      return { ...stated('the timeouts are too similar'), what: 'Elections keep failing.' };
    case 'loss':
      return { what: `${capitalized(faults)}.`, claim: 'Elections and commits often fail.' };
    case 'slow-disks':
      return so(leader < 0 ? 'elections are slow' : 'commits are slow');
    case 'latency':
      return stated('a round trip takes longer than an election timeout');
    case 'rare-heartbeats':
      return isLasting(frame)
        ? { ...stated('heartbeats are too rare'), what: 'Leaders keep changing.' }
        : stated('heartbeats are so rare that a follower’s timer can run out');
    case 'removed':
      return isLasting(frame)
        ? { what: `${who} keeps forcing new elections.`, claim: 'It was removed, but does not know that.' }
        : { claim: `${who} was removed, but will force a new election.` };
    case 'disruption':
      if (!isLasting(frame))
        return {
          claim: `${who} cannot hear ${name(leaderRow(frame))}, so it will force a new election.`,
        };
      return who
        ? {
            what: `${who} keeps forcing new elections.`,
            claim: 'It can send messages, but it hears no leader.',
          }
        : { ...stated(faults || 'some follower hears no leader'), what: 'Leaders keep changing.' };
    case 'backlog':
      return stated(`${who} has a backlog of entries`);
    case 'blocking-disk':
      return { claim: `${who} sends no heartbeats while it waits for its disk.` };
    case 'later-term': {
      // If the later term has a leader, the first sentence names it.
      const ahead = rowsOf(frame).find((row) => isUp(frame, row) && termOf(frame, row) === cause.term);
      const whose = ahead !== undefined && rows.includes(leaderRow(frame)) ? `${name(ahead)}’s ` : '';
      return { claim: `${who} steps down when it learns of ${whose}term ${cause.term}.` };
    }
    case 'split-vote':
      return { claim: `The votes of term ${cause.term} are split, so the replicas must vote again.` };
    case 'election':
      if (leader < 0 && !faults) return { generalReason: 'A replica whose timer runs out asks for votes.' };
      return { claim: electionText(frame, rows, faults) };
    case 'working': {
      const claim = workingText(frame, rows[0]!, name, faults);
      if (claim || frame.cuts.length === 1) return { claim };
      return { generalReason: 'Its heartbeats tell the others that it is alive.' };
    }
  }
}

function electionText(frame: Frame, candidates: number[], faults: string): string {
  const hasForecast = frame.situation!.cause.rank === 'under-way';
  if (currentLeader(frame) >= 0)
    return hasForecast ? 'The others can elect a new leader.' : 'The others need a new leader.';

  if (!hasForecast) return `${capitalized(faults)}.`;

  const best = candidates.toSorted((a, b) => reachedCount(frame, b) - reachedCount(frame, a))[0]!;
  return `${capitalized(faults)}, but ${enoughText(frame, best)} to elect one.`;
}

function workingText(frame: Frame, leader: number, name: Namer, faults: string): string | undefined {
  const { cause, unpromoted } = frame.situation!;

  if (cause.loss > 0) return `${capitalized(faults)}, so Raft must try again.`;
  if (cause.slowDisks !== 0) return `${capitalized(faults)}, but the others are enough.`;
  if (faults) {
    const reachesAll = rowsOf(frame).every((row) => reaches(frame, leader, row));
    return `${capitalized(faults)}, but ${reachesAll ? `${name(leader)} still reaches everyone` : enoughText(frame, leader)}.`;
  }

  const learners = rowsIn(frame, unpromoted);
  if (learners.length === 0) return undefined;

  const state = learners.length > 1 ? 'stay learners, because they' : 'stays a learner, because it';
  return `${subjectOf(learners, name)} ${state} did not catch up in time.`;
}

/** "four of five are enough". */
function enoughText(frame: Frame, row: number): string {
  const reached = reachedShare(frame, row);
  if (!reached) return 'the others are enough';
  return `${reached} ${reachedCount(frame, row) > 1 ? 'are' : 'is'} enough`;
}

/** "S3 is down, and the link from S1 to S2 is cut". Empty if the cause needs no fault. */
function faultsText(frame: Frame, name: Namer): string {
  const { down, frozen, slowDisks, cut, cutFrom, cutTo, loss, isLossEven } = frame.situation!.cause;
  const subject = (set: number): string => subjectOf(rowsIn(frame, set), name);
  const of = (set: number, one: string, several: string): string =>
    set === 0 ? '' : `${subject(set)} ${rowsIn(frame, set).length > 1 ? several : one}`;

  const isOneLink = rowsIn(frame, cutFrom | cutTo).length === 2;
  const cuts = {
    none: '',
    partition: of(cutTo, 'is cut off', 'are cut off'),
    groups: cut === 'groups' ? groupsText(frame, name) : '',
    'one-way': `the ${isOneLink ? 'link' : 'links'} from ${subject(cutFrom)} to ${subject(cutTo)} ${isOneLink ? 'is' : 'are'} cut`,
    'both-ways': `the link between ${subject(cutFrom)} and ${subject(cutTo)} is cut`,
    several: 'several links are cut',
  };
  const losses = isLossEven
    ? `the network loses ${lossPercent(loss)} of the messages`
    : 'some links lose messages';

  const faults = [
    of(down, 'is down', 'are down'),
    of(frozen, 'is frozen', 'are frozen'),
    cuts[cut],
    loss > 0 ? losses : '',
    of(slowDisks, 'has a slow disk', 'have slow disks'),
  ];
  return faults.filter(Boolean).join(', and ');
}

/** "the network is split into {S1, S2}, {S3, S4} and {S5}". */
function groupsText(frame: Frame, name: Namer): string {
  const { groups = [], withMajority } = frame.situation!;
  const members = groups.map((group) => rowsIn(frame, group).map(name));
  if (members.flat().length <= MAX_NAMED_IN_GROUPS)
    return `the network is split into ${listed(members.map((names) => `{${names.join(', ')}}`))}`;

  const hasMajority = groups.some((group) => (group & withMajority) !== 0);
  return `the network is split into ${groups.length} groups${hasMajority ? '' : ', none with a majority'}`;
}

/** "S1, S2 and S4", or "4 replicas". */
function subjectOf(rows: number[], name: Namer): string {
  const names = rows.map(name);
  if (names.length > MAX_NAMED) return `${names.length} replicas`;
  return listed(names);
}

/** Under load, no single request is followed. Undefined unless the cluster is in trouble. */
export function troubleUnderLoad(frame: Frame, name: Namer): Sentence | undefined {
  const { kind, loss } = frame.situation!.cause;
  if (kind === 'working' && loss === 0) return undefined;

  const { what = whoLeads(frame, name), claim, generalReason } = causeWords(frame, name);
  return { what, claim, generalReason };
}

/** Under load, while the cluster works: what every entry waits for. */
export function loadSummary(frame: Frame, options: FactOptions): string {
  const leader = leaderRow(frame);
  const name = namerOf(options)(leader);
  const [voters = [], outgoing] = voterSets(frame, leader);
  if (outgoing) return `${name} needs a majority of both the old and the new voters for each entry.`;

  const followers = voters.filter((row) => row !== leader);
  const needed = majority(voters.length, options.rulesOff) - (voters.length - followers.length);
  if (needed <= 0) return `${name} commits each entry without waiting for a follower.`;

  const noun = followers.length + 1 < frame.cuts.length ? 'voting follower' : 'follower';
  const quorum = followers.length === 1 ? `its ${noun}` : `${needed} of its ${followers.length} ${noun}s`;
  return `${name} commits each entry once ${quorum} ${needed === 1 ? 'has' : 'have'} stored it.`;
}
