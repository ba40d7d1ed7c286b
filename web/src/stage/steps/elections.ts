/** The steps of an election (§5.2), and the end of a leadership. */

import { KIND, REPLICA, ROLE, type Frame } from '../../engine/protocol';
import { isDeposed, isLeader, leaderRow } from '../../state/roles';
import { factsOf, fieldOf, namerOf, reasonText } from '../draw/facts';
import { replicaName } from '../layout/geometry';
import { hasLayer } from '../view/layers';
import { canSucceed, hasRow, lacksMajority, tooFew } from '../guide/reach';
import { eventSentence, type Sentence } from '../guide/sentence';
import { filledBy, LONG_AGO, MAJORITY_ELECTS, travelOf } from './step';
import type { Message, Moment, Step, Story } from './step';

const isRequest = ({ kind }: Message): boolean => kind === KIND.REQUEST_VOTE || kind === KIND.PRE_VOTE;
const isVote = ({ kind }: Message): boolean => kind === KIND.VOTE || kind === KIND.PRE_VOTE_ANSWER;

function electionStory({ frame }: Moment, row: number): Story {
  const term = fieldOf(frame, row, REPLICA.TERM);
  // A replica that cannot win may ask for pre-votes forever.
  if (fieldOf(frame, row, REPLICA.ROLE) === ROLE.PRE_CANDIDATE)
    return { kind: 'pre-vote', id: `pre-vote ${row} ${fieldOf(frame, row, REPLICA.TIMER_SET)}` };

  const brief: Sentence = { what: `Term ${term} begins with an election.`, question: { about: 'leader' } };
  return { kind: 'election', id: `election ${term}`, brief };
}

/** A minority's elections never end, and a candidate has lost once its term has a leader. */
function isHopeful(frame: Frame, row: number): boolean {
  const leader = leaderRow(frame.replicas);
  const isCandidate = fieldOf(frame, row, REPLICA.ROLE) === ROLE.CANDIDATE;
  const isBeaten =
    isCandidate && leader >= 0 && fieldOf(frame, leader, REPLICA.TERM) >= fieldOf(frame, row, REPLICA.TERM);
  // A removed replica may reach a majority of its outdated configuration.
  return canSucceed(frame, row) && frame.situation?.canElect !== false && !isBeaten;
}

export function candidateSteps(moment: Moment): Step[] {
  const { frame, before, messages, options } = moment;
  const { tallies, denials } = factsOf(frame, options);
  const all = tallies.map(({ candidate }) => candidate);
  const hopeful = all.filter((row) => isHopeful(frame, row));
  const termOf = (row: number): number => fieldOf(frame, row, REPLICA.TERM);
  const newestTerm = Math.max(...hopeful.map(termOf));

  return all.flatMap((row): Step[] => {
    const [name, term] = [namerOf(options)(row), termOf(row)];
    const isPreVote = fieldOf(frame, row, REPLICA.ROLE) === ROLE.PRE_CANDIDATE;
    const own = messages.filter(
      (one) => (isRequest(one) && one.from === row) || (isVote(one) && one.to === row),
    );
    const story = electionStory(moment, row);
    const common = {
      ...travelOf(own),
      story,
      isQuiet: !hopeful.includes(row) || term < newestTerm,
      isOvertaken: denials.some(({ candidate }) => candidate === row),
      question: { about: 'election', replica: replicaName(row) },
    } as const;

    if (isPreVote) {
      const what = `${name} asks whether the others would vote for it.`;
      return [{ ...common, id: story.id, what, generalReason: 'This pre-vote does not change its term.' }];
    }

    if (term === frame.situation?.splitTerm) return [];

    const rivals = hopeful.filter((other) => fieldOf(frame, other, REPLICA.ROLE) === ROLE.CANDIDATE);
    if (hopeful.includes(row) && rivals.filter((other) => termOf(other) === term).length > 1) {
      const what = `Several candidates ask for votes in term ${term}.`;
      const generalReason = frame.situation?.electionLaw && 'Each replica has one vote.';
      return [{ ...common, id: `contest ${term}`, what, generalReason, isOvertaken: false }];
    }

    // A lesson may ask whether it wins.
    const isInVain = lacksMajority(frame, row) && !options.choice?.layers;
    const reason = isInVain
      ? { claim: `But it reaches ${tooFew(frame, row)}.` }
      : { generalReason: MAJORITY_ELECTS };
    const timeout = {
      ...common,
      ...reason,
      id: `timeout ${row} ${term}`,
      what: `${name}’s timer runs out.`,
      why: 'It asks for votes.',
    };
    if (before && fieldOf(before, row, REPLICA.TIMER_DUE) === frame.now)
      return [{ ...timeout, at: frame.now }];

    // A pre-vote, a transfer or the reader may have started the election.
    const asks = { id: `asks ${row} ${term}`, what: `${name} asks for votes in term ${term}.`, why: '' };
    return [{ ...timeout, later: asks }];
  });
}

export function splitSteps({ frame, before, options }: Moment): Step[] {
  const term = frame.situation?.splitTerm;
  if (term === undefined || !hasLayer(options.choice ?? {}, 'votes')) return [];

  const id = `split ${term}`;
  const isNew = before && before.situation?.splitTerm !== term;
  return [
    {
      id,
      at: isNew ? frame.now : LONG_AGO,
      what: `The votes are split, so nobody wins term ${term}.`,
      generalReason: frame.situation?.electionLaw && `${frame.situation.electionLaw}.`,
      isDecisive: true,
      story: { kind: 'split', id },
    },
  ];
}

export function refusalSteps({ frame, messages, options }: Moment): Step[] {
  const name = namerOf(options);
  const { caption } = frame;

  const steps = factsOf(frame, options).denials.map((denial): Step => {
    const { voter, candidate, reason } = denial;
    const reply = messages.find(
      (one) => isVote(one) && one.from === voter && one.to === candidate && !one.note,
    );
    const isCaption =
      caption?.kind === 'vote' &&
      caption.subject === replicaName(voter) &&
      caption.peer === replicaName(candidate);

    const why = reasonText(denial, name);
    const own = {
      what: `${name(voter)} rejects the vote request from ${name(candidate)}${why ? ':' : '.'}`,
      why,
    };
    const id = `refusal ${candidate} ${fieldOf(frame, candidate, REPLICA.TERM)} ${reason}`;
    return {
      ...(isCaption ? eventSentence(caption) : own),
      id,
      messages: reply ? [reply.id] : [],
      at: isCaption ? caption.at : (reply?.sent ?? LONG_AGO),
      question: { about: 'vote', voter: replicaName(voter), candidate: replicaName(candidate) },
      isDecisive: true,
      // A contest's sentence has already said that each replica has one vote.
      isQuiet: reason === 'voted' || !isHopeful(frame, candidate),
      story: { kind: `refusal ${reason}`, id },
    };
  });

  // Of several refusals at one moment, the first is told. Only the latest event cites its rule.
  return steps.sort((a, b) => Number(b.event !== undefined) - Number(a.event !== undefined));
}

export function winSteps(moment: Moment): Step[] {
  const { frame, before, messages, options } = moment;
  const leader = leaderRow(frame.replicas);
  if (leader < 0 || isDeposed(frame.replicas, leader) || !hasLayer(options.choice ?? {}, 'votes')) return [];

  const { caption } = frame;
  const term = fieldOf(frame, leader, REPLICA.TERM);
  const wonWith = frame.situation?.wonWith;
  const isAboutLeader = caption?.kind === 'election' && caption.subject === replicaName(leader);
  const event = isAboutLeader && wonWith !== undefined ? caption : undefined;

  const voters = [...frame.cuts.keys()].filter((row) => {
    // A vote may have been lost on its way. Only the event names those that were counted.
    if (event) return hasRow(wonWith, row);

    const hasVoted =
      fieldOf(frame, row, REPLICA.VOTED_FOR) === leader && fieldOf(frame, row, REPLICA.TERM) === term;
    return (
      hasVoted && !messages.some(({ kind, from, to }) => kind === KIND.VOTE && from === row && to === leader)
    );
  });
  const filled = filledBy(voters, leader, moment, 'votes');
  if (!filled) return [];

  const name = namerOf(options)(leader);
  const isNew = before && !isLeader(before.replicas, leader);
  return [
    {
      id: `win ${term}`,
      at: event?.at ?? (isNew ? frame.now : LONG_AGO),
      what: `${filled.who} voted for ${name}, so it leads term ${term}.`,
      generalReason: filled.rule,
      question: { about: 'leader' },
      seats: filled.seats,
      isDecisive: true,
      // Counted apart, since the reader may have seen elections that nobody won.
      story: { ...electionStory(moment, leader), kind: 'win' },
    },
  ];
}

/** A leader that is still up, but no longer leads. */
export function stepDownSteps({ frame, before, options }: Moment): Step[] {
  if (!before) return [];

  const { caption } = frame;
  const rows = [...frame.cuts.keys()].filter(
    (row) =>
      isLeader(before.replicas, row) && !isLeader(frame.replicas, row) && fieldOf(frame, row, REPLICA.UP),
  );
  return rows.map((row) => {
    const term = fieldOf(frame, row, REPLICA.TERM);
    const id = `steps down ${row} ${fieldOf(before, row, REPLICA.TERM)}`;
    const isCaption = caption?.kind === 'election' && caption.subject === replicaName(row);
    const own: Sentence = {
      what: `${namerOf(options)(row)} steps down.`,
      why: term > fieldOf(before, row, REPLICA.TERM) ? `It has learned that term ${term} has begun.` : '',
      question: { about: 'replica', replica: replicaName(row) },
    };
    const sentence = isCaption && caption.at === frame.now ? eventSentence(caption) : own;
    return { ...sentence, id, at: frame.now, isDecisive: true, story: { kind: 'step down', id } };
  });
}
