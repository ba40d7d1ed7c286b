/** The steps of an election (§5.2), and the end of a leadership. */

import {
  fieldOf,
  isDeposed,
  isLeader,
  isUp,
  leaderRow,
  replicaName,
  roleOf,
  rowsOf,
  termOf,
  voteOf,
} from '../../engine/protocol/packed';
import { KIND, REPLICA, ROLE, type Frame } from '../../engine/protocol/protocol';
import { factsOf, namerOf, reasonText } from '../labels/facts';
import { hasLayer } from '../labels/layers';
import { canSucceed, hasRow, lacksMajority, tooFew } from './reach';
import { eventSentence, type Sentence } from './sentence';
import { filledBy, LONG_AGO, MAJORITY_ELECTS, travelOf } from './step';
import type { Message, NarrationInput, NarrationStep, Story } from './step';

const isRequest = ({ kind }: Message): boolean => kind === KIND.REQUEST_VOTE || kind === KIND.PRE_VOTE;
const isVote = ({ kind }: Message): boolean => kind === KIND.VOTE || kind === KIND.PRE_VOTE_ANSWER;

function electionStory({ frame }: NarrationInput, row: number): Story {
  const term = termOf(frame, row);
  // A replica that cannot win may ask for pre-votes forever.
  if (roleOf(frame, row) === ROLE.PRE_CANDIDATE)
    return { kind: 'pre-vote', id: `pre-vote ${row} ${fieldOf(frame, row, REPLICA.TIMER_SET)}` };

  const brief: Sentence = { what: `Term ${term} begins with an election.`, question: { about: 'leader' } };
  return { kind: 'election', id: `election ${term}`, brief };
}

/** A minority's elections never end, and a candidate has lost once its term has a leader. */
function isHopeful(frame: Frame, row: number): boolean {
  const leader = leaderRow(frame);
  const isCandidate = roleOf(frame, row) === ROLE.CANDIDATE;
  const isBeaten = isCandidate && leader >= 0 && termOf(frame, leader) >= termOf(frame, row);
  // A removed replica may reach a majority of its outdated configuration.
  return canSucceed(frame, row) && frame.situation?.canElect !== false && !isBeaten;
}

export function candidateSteps(moment: NarrationInput): NarrationStep[] {
  const { frame, before, messages, options } = moment;
  const { tallies, denials } = factsOf(frame, options);
  const all = tallies.map(({ candidate }) => candidate);
  const hopeful = all.filter((row) => isHopeful(frame, row));
  const newestTerm = Math.max(...hopeful.map((row) => termOf(frame, row)));

  return all.flatMap((row): NarrationStep[] => {
    const [name, term] = [namerOf(options)(row), termOf(frame, row)];
    const isPreVote = roleOf(frame, row) === ROLE.PRE_CANDIDATE;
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

    const rivals = hopeful.filter((other) => roleOf(frame, other) === ROLE.CANDIDATE);
    if (hopeful.includes(row) && rivals.filter((other) => termOf(frame, other) === term).length > 1) {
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

export function splitSteps({ frame, before, options }: NarrationInput): NarrationStep[] {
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

export function refusalSteps({ frame, messages, options }: NarrationInput): NarrationStep[] {
  const name = namerOf(options);
  const { caption } = frame;

  const steps = factsOf(frame, options).denials.map((denial): NarrationStep => {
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
    const id = `refusal ${candidate} ${termOf(frame, candidate)} ${reason}`;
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

export function winSteps(moment: NarrationInput): NarrationStep[] {
  const { frame, before, messages, options } = moment;
  const leader = leaderRow(frame);
  if (leader < 0 || isDeposed(frame, leader) || !hasLayer(options.choice ?? {}, 'votes')) return [];

  const { caption } = frame;
  const term = termOf(frame, leader);
  const wonWith = frame.situation?.wonWith;
  const isAboutLeader = caption?.kind === 'election' && caption.subject === replicaName(leader);
  const event = isAboutLeader && wonWith !== undefined ? caption : undefined;

  const voters = rowsOf(frame).filter((row) => {
    // A vote may have been lost on its way. Only the event names those that were counted.
    if (event) return hasRow(wonWith, row);

    const hasVoted = voteOf(frame, row) === leader && termOf(frame, row) === term;
    return (
      hasVoted && !messages.some(({ kind, from, to }) => kind === KIND.VOTE && from === row && to === leader)
    );
  });
  const filled = filledBy(voters, leader, moment, 'votes');
  if (!filled) return [];

  const name = namerOf(options)(leader);
  const isNew = before && !isLeader(before, leader);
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
export function stepDownSteps({ frame, before, options }: NarrationInput): NarrationStep[] {
  if (!before) return [];

  const { caption } = frame;
  const rows = rowsOf(frame).filter(
    (row) => isLeader(before, row) && !isLeader(frame, row) && isUp(frame, row),
  );
  return rows.map((row) => {
    const term = termOf(frame, row);
    const id = `steps down ${row} ${termOf(before, row)}`;
    const isCaption = caption?.kind === 'election' && caption.subject === replicaName(row);
    const own: Sentence = {
      what: `${namerOf(options)(row)} steps down.`,
      why: term > termOf(before, row) ? `It has learned that term ${term} has begun.` : '',
      question: null,
    };
    const sentence = isCaption && caption.at === frame.now ? eventSentence(caption) : own;
    return { ...sentence, id, at: frame.now, isDecisive: true, story: { kind: 'step down', id } };
  });
}
