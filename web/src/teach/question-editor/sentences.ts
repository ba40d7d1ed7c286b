/** The sentences that a teacher can tick for a goal. The core evaluates each one, and only true ones are offered. */
import {
  commitIndexOf,
  fieldOf,
  lastIndexOf,
  replicaCount,
  replicaNames,
  termOf,
  upRowsOf,
} from '../../engine/protocol/packed';
import { REPLICA, type Frame } from '../../engine/protocol/protocol';
import { inquire as askGrader } from '../../lessons/exercise/examiner';
import { inquire } from '../../state/inquiries/inquire';
import { entry } from '../../state/run/moment';
import { frame } from '../../state/run/run';
import { plural } from '../../ui/format';
import { editItem, task } from '../own-task/drafts';
import { momentOf, movesOnStage, settle } from '../own-task/stage';
import {
  goalOf,
  isAt,
  lineOf,
  MAX,
  withLines,
  type Goal,
  type TaskMoment,
  type Sentence,
} from '../own-task/task';
import { fileOf } from '../own-task/task-file';

/** A longer log makes no readable sentence. */
const MAX_LOG_LENGTH = 30;
const MAX_STORED_KEYS = 4;
const MAX_SENTENCE_LENGTH = 150;

export interface Subject {
  /** Null for the whole cluster. */
  replica: string | null;
  /** Whether any replica may take its place. */
  isAny: boolean;
}

const sentence = (means: string, holds: string): Sentence => ({ means, holds });

/** How many terms before the newest are looked at for one without a leader. */
const RECENT_TERMS = 3;

const NOBODY_HAS_LED = sentence('Nobody has led since the start', 'never(leaders > 0)');

/** `who` is the sentence's subject, and `name` the same in the predicate. */
export function logSentence(terms: readonly number[], who: string, name = who): Sentence {
  const conditions = [`${name}.lastIndex = ${terms.length}`];
  for (const [nth, term] of terms.entries()) {
    // Terms never decrease along a log, so a term's first and last entries determine those between them.
    const isBetween = terms[nth - 1] === term && terms[nth + 1] === term;
    if (!isBetween) conditions.push(`${name}.log[${nth + 1}].term=${term}`);
  }

  const words = terms.length === 0 ? 'is empty' : `has exactly the terms ${terms.join(', ')}`;
  return sentence(`${who}’s log ${words}`, conditions.join(' and '));
}

const quoted = (text: string): string => `"${text.replace(/["\\]/g, '\\$&')}"`;

async function aboutReplica(shown: Frame, replica: string, isAny: boolean): Promise<Sentence[]> {
  const [who, name] = isAny ? ['Some replica', 'A'] : [replica, replica];
  const row = replicaNames(replicaCount(shown)).indexOf(replica);
  const term = termOf(shown, row);
  const commit = commitIndexOf(shown, row);
  const length = lastIndexOf(shown, row);

  const all = [
    sentence(`${who} leads`, `${name}.role = leader`),
    sentence(`${who} is a candidate`, `${name}.role = candidate`),
    sentence(`${who} is a follower`, `${name}.role = follower`),
    sentence(`${who} is up`, `${name}.up`),
    sentence(`${who} is down`, `not ${name}.up`),
    sentence(`${who} has a snapshot`, `${name}.snapshotIndex > 0`),
    sentence(`${who} is not a voter`, `${name}.voter = false`),
    sentence(`${who}’s log is shorter than the leader’s`, `${name}.lastIndex < leader.lastIndex`),
    sentence(`${who} has an entry that no other replica has`, hasOwnEntry(name)),
    ...aboutVote(shown, who, name),
  ];
  if (term > 0) all.push(sentence(`${who}’s term is at least ${term}`, `${name}.term >= ${term}`));
  if (commit > 0)
    all.push(sentence(`${who} has committed index ${commit}`, `${name}.commitIndex >= ${commit}`));

  const store = shown.replica?.name === replica ? shown.replica.store : [];
  for (const [key, value] of store.slice(0, MAX_STORED_KEYS)) {
    all.push(sentence(`${who} stores ${key}=${value}`, `${name}.store[${quoted(key)}] = ${quoted(value)}`));
  }

  if (length <= MAX_LOG_LENGTH) {
    const entries = await Promise.all(Array.from({ length }, (_, nth) => entry(replica, nth + 1)));
    const terms = entries.flatMap((found) => found?.term ?? []);
    if (terms.length === length) all.push(logSentence(terms, who, name));
  }

  return isAny ? all.map(({ means, holds }) => sentence(means, `some A: ${holds}`)) : all;
}

function aboutVote(shown: Frame, who: string, name: string): Sentence[] {
  const all = [
    sentence(`${who} has not voted in its current term`, `${name}.up and ${name}.votedFor = none`),
  ];

  for (const [row, candidate] of replicaNames(replicaCount(shown)).entries()) {
    const votes = row + 1;
    all.push(
      sentence(`${who} has voted for ${candidate} in its current term`, `${name}.votedFor = ${candidate}`),
      sentence(
        `${who} is a candidate with exactly ${plural(votes, 'vote')}, including its own`,
        `${name}.role = candidate and ${name}.votes = ${votes}`,
      ),
    );
  }
  return all;
}

const TWO_CANDIDATES = 'some A, B: A != B and A.role = candidate and B.role = candidate and A.term = B.term';

/** A replica that is down has its vote on its disk (§5.2). */
const VOTES_FOR_A =
  'count(B: (B.term = maxTerm and B.votedFor = A) or (B.durableTerm = maxTerm and B.durableVote = A))';

function aboutElection(count: number): Sentence[] {
  const all = [sentence('Two candidates compete in one term', TWO_CANDIDATES)];

  for (let votes = 2; 2 * votes <= count; votes++) {
    all.push(
      sentence(
        `Two candidates in one term have at least ${votes} votes each, including their own`,
        `${TWO_CANDIDATES} and A.votes >= ${votes} and B.votes >= ${votes}`,
      ),
    );
  }

  const allHaveVoted = 'all A: not A.up or not A.voter or (A.term = maxTerm and A.votedFor != none)';
  const noMajority = `all A: ${VOTES_FOR_A} + ${VOTES_FOR_A} <= count(B: B.voter)`;
  all.push(
    sentence(
      'The vote is split: every voter that is up has voted in this term, and no candidate has a majority',
      `(${TWO_CANDIDATES}) and (${allHaveVoted}) and (${noMajority})`,
    ),
  );
  return all;
}

/** Nobody can win a term once it has no candidate, and a majority has moved on. */
function endedWithoutLeader(term: number): Sentence {
  const nobodyLed = `never(some A: A.role = leader and A.term = ${term})`;
  const noCandidate = `not (some A: A.role = candidate and A.term = ${term})`;
  const movedOn = `count(A: A.voter and A.durableTerm > ${term}) > count(A: A.voter and A.durableTerm <= ${term})`;

  return sentence(
    `Term ${term} has ended without a leader`,
    `${nobodyLed} and ${noCandidate} and ${movedOn}`,
  );
}

/** If any of a log's entries is unique, its last one is, by the Log Matching Property. */
const hasOwnEntry = (name: string): string =>
  `${name}.lastIndex > 0 and (all B: B = ${name} or B.lastIndex < ${name}.lastIndex or conflict(${name}, B) != none)`;

const highest = (shown: Frame, field: number): number =>
  Math.max(1, ...upRowsOf(shown).map((row) => fieldOf(shown, row, field)));

function aboutCluster(shown: Frame): Sentence[] {
  const count = replicaCount(shown);
  const term = highest(shown, REPLICA.TERM);
  const commit = highest(shown, REPLICA.COMMIT);
  const up = upRowsOf(shown).length;

  return [
    sentence('Exactly one replica leads', 'leaders = 1'),
    sentence('No replica leads', 'leaders = 0'),
    sentence('Two replicas lead at once', 'leaders >= 2'),
    sentence(`A replica leads term ${term} or later`, `leader.term >= ${term}`),
    sentence(`Some replica’s term is at least ${term}`, `some A: A.term >= ${term}`),
    ...aboutElection(count),
    sentence(
      up === count
        ? 'All replicas are up'
        : `Exactly ${up} of ${count} replicas ${up === 1 ? 'is' : 'are'} up`,
      `up = ${up}`,
    ),
    sentence(`Some replica has committed index ${commit}`, `some A: A.commitIndex >= ${commit}`),
    sentence('The leader has an uncommitted entry', 'leader.lastIndex > leader.commitIndex'),
    sentence(
      'A crashed replica has an entry that no other replica has',
      `some A: not A.up and ${hasOwnEntry('A')}`,
    ),
    sentence('All logs are the same', 'all A: A.lastIndex = S1.lastIndex and A.lastTerm = S1.lastTerm'),
    sentence('Two logs have conflicting entries', 'some A, B: conflict(A, B) != none'),
    sentence('No link is cut', 'cuts = 0'),
    sentence('Some link is cut', 'cuts > 0'),
    sentence('An invariant has been violated', 'violation != none'),
  ];
}

async function onlyTrue(sentences: Sentence[]): Promise<Sentence[]> {
  const answer = await inquire({ ask: 'values', of: sentences.map(({ holds }) => holds) });
  const values = answer?.ask === 'values' ? answer.values : [];

  return values.flatMap((result, nth) =>
    'value' in result && result.value === 'true' ? sentences[nth]! : [],
  );
}

/** The stage knows only the present, so the grader replays the run, and watches these sentences from `fromMs` on. */
async function trueInReplay(sentences: Sentence[], at: TaskMoment, fromMs?: number): Promise<Sentence[]> {
  const current = task.peek();
  const goal = goalOf(current);
  if (!goal || !current.start || sentences.length === 0) return [];

  const lines = sentences.map((one) => lineOf(one, at));
  const seconds = MAX.timeMs / 1000;
  const probe: Goal = {
    ...withLines(goal, lines, await movesOnStage()),
    limits: { actions: MAX.actions, seconds },
  };
  const start = { ...current.start, atMs: fromMs ?? current.start.atMs };
  const exercise = JSON.stringify(fileOf({ ...current, start, items: [probe] }));
  const reply = await askGrader({ ask: 'progress', exercise, actions: probe.solution, now_ms: at.ms });

  const met = reply !== null && 'answer' in reply ? reply.answer.met : [];
  return sentences.filter((_, nth) => met[nth]);
}

async function trueOfPast(shown: Frame): Promise<Sentence[]> {
  const at = momentOf(shown);
  const isLeaderless = (await onlyTrue([sentence('', 'leaders = 0')])).length > 0;
  const nobodyHasLed = await trueInReplay(isLeaderless ? [NOBODY_HAS_LED] : [], at);

  const newest = highest(shown, REPLICA.TERM);
  const terms = Array.from({ length: Math.min(RECENT_TERMS, newest - 1) }, (_, nth) => newest - 1 - nth);
  // A term may have had its leader before the students' start.
  const leaderless = await trueInReplay(terms.map(endedWithoutLeader), at, 0);

  return [...nobodyHasLed, ...leaderless];
}

export async function trueSentences({ replica, isAny }: Subject): Promise<Sentence[]> {
  const shown = frame.peek()!;
  const candidates = replica === null ? aboutCluster(shown) : await aboutReplica(shown, replica, isAny);
  const found = await onlyTrue(candidates.filter(({ means }) => means.length <= MAX_SENTENCE_LENGTH));

  return replica === null ? [...(await trueOfPast(shown)), ...found] : found;
}

/** Adds a sentence to the goal at this moment, with the moves that led here. False if it is no longer true. */
export async function tick(ticked: Sentence): Promise<boolean> {
  const shown = await settle();
  const at = momentOf(shown);
  const past = await trueOfPast(shown);
  const nobodyHasLed = past.includes(NOBODY_HAS_LED);
  const isTrue = [...past, ...(await onlyTrue([ticked]))].some(({ holds }) => holds === ticked.holds);
  const moves = await movesOnStage();

  const goal = goalOf(task.peek());
  if (!goal || !isTrue) return false;

  // As an early step of its own, "nobody has led" would be passed at once, and forbid nothing afterwards.
  const lines = goal.lines.map((line) =>
    nobodyHasLed && line.holds === NOBODY_HAS_LED.holds && line.at.ms <= at.ms ? { ...line, at } : line,
  );
  const others = lines.filter((line) => line.holds !== ticked.holds || !isAt(line, at));

  editItem(goal, withLines(goal, [...others, lineOf(ticked, at)], moves));
  return true;
}
