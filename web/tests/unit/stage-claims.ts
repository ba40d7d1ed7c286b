/**
 * Reads the stage's sentences as a reader would, and checks each against the replicas' own state. It does not use
 * `Frame.mechanisms`, from which the sentences are made.
 */
import type { EntryView, ReplicaView } from '../../src/engine/protocol/protocol';

export interface Truth {
  names: string[];
  isOff(rule: string): boolean;
  of(name: string): ReplicaView;
  entry(name: string, index: number): EntryView | null;
  /** The last index that only a snapshot covers. */
  compacted(name: string): number;
  durable(name: string): number;
  isCut(from: string, to: string): boolean;
  isFrozen(name: string): boolean;
}

/** A pattern, and whether what it has matched is true. */
type Claim = [RegExp, (...parts: string[]) => boolean];

const numbersIn = (text: string): number[] => (text.match(/\d+/g) ?? []).map(Number);
const says = (text: string, numbers: number[]): boolean => numbersIn(text).join() === numbers.join();

/** The false claims in a note about `who`, and whatever no claim covers. */
export function falseClaims(note: string, who: string, truth: Truth): string[] {
  const index = Number(/Entry (\d+) is/.exec(note)?.[1]);
  const claims = [
    ...commitClaims(who, index, truth),
    ...voteClaims(who, truth),
    ...repairClaims(who, truth),
    ...sideClaims(truth),
  ];
  const wrong: string[] = [];
  let rest = note;
  for (const [pattern, holds] of claims) {
    for (let found = pattern.exec(rest); found; found = pattern.exec(rest)) {
      if (!holds(...found.slice(1))) wrong.push(found[0]);
      rest = rest.replace(pattern, '');
    }
  }
  const unchecked = rest.replace(/S\d+|\b(and|so|but)\b|[.,;:]/g, '').trim();
  return unchecked ? [...wrong, `unchecked: ${unchecked}`] : wrong;
}

function quorumsOf(who: string, truth: Truth) {
  const { voters = [], outgoing = [] } = truth.of(who).configuration ?? {};
  return [voters, outgoing]
    .filter((set) => set.length > 0)
    .map((set) => ({
      voters: truth.isOff('RemovedLeaderDoesNotCount') ? [...new Set([...set, who])] : set,
      needs: Math.ceil((set.length + (truth.isOff('MajorityOfVoters') ? 0 : 1)) / 2),
    }));
}

function commitClaims(who: string, index: number, truth: Truth): Claim[] {
  const own = truth.of(who);
  const quorums = quorumsOf(who, truth);
  const entry = index > 0 ? truth.entry(who, index) : null;
  const holds = (name: string) => {
    const theirs = truth.entry(name, index);
    return theirs?.term === entry?.term && theirs?.text === entry?.text;
  };
  const mayHold = (name: string) => holds(name) || index <= truth.compacted(name);
  const isCounted = (name: string) => {
    if (name !== who) return own.progress.some((one) => one.replica === name && one.matchIndex >= index);
    return truth.durable(who) >= index || truth.isOff('LeaderCountsItselfWhenDurable');
  };
  const count = (test: (name: string) => boolean) => quorums.map(({ voters }) => voters.filter(test).length);
  const isOpen = own.role === 'leader' && own.commitIndex < index;
  const isCountable = entry?.term === own.term || truth.isOff('CommitOnlyCurrentTerm');
  return [
    [
      /Entry \d+ is on (.*?) (?:replicas|voters)/,
      (share) =>
        quorums.every(({ voters }, nth) => {
          const [copies = -1, of] = numbersIn(share).slice(2 * nth);
          return of === voters.length && count(holds)[nth]! <= copies && copies <= count(mayHold)[nth]!;
        }),
    ],
    [
      /(?<=(?:knows of|counts) [\w ]+), and needs (\d+(?: new and \d+ old)?)/,
      (needs) =>
        isOpen &&
        isCountable &&
        says(
          needs,
          quorums.map((one) => one.needs),
        ),
    ],
    [
      /knows of (\d+ cop(?:y|ies)|copies on \d+ new and \d+ old voters)/,
      (has) => says(has, count(isCounted)) && truth.names.filter(isCounted).every(mayHold),
    ],
    [/counts (\d+ cop(?:y|ies)|copies on \d+ new and \d+ old voters)/, (has) => says(has, count(isCounted))],
    [
      /needs (\d+) (new|old) voters/,
      (needs, set) => own.role === 'leader' && +needs === quorums[set === 'old' ? 1 : 0]?.needs,
    ],
    [/It is committed/, () => own.commitIndex >= index],
    [/(?:It|Entry \d+) is from term (\d+)/, (term) => entry?.term === +term],
    [
      /may commit it only with an entry of term (\d+)/,
      (term) => isOpen && !isCountable && own.term === +term,
    ],
    [/Copies alone cannot commit it/, () => isOpen && !isCountable],
    [/Its own copy is not on disk yet/, () => truth.durable(who) < index],
    [/That also commits the entries before it/, () => own.commitIndex < index - 1],
    [
      /The count wrongly includes ([S\d, ]+)/,
      (names) => names.split(', ').every((name) => isCounted(name) && !holds(name)),
    ],
    [/Lease(?: expired|: .*? left)/, () => own.leaseUntil !== null],
  ];
}

function voteClaims(who: string, truth: Truth): Claim[] {
  const own = truth.of(who);
  const quorums = quorumsOf(who, truth);
  const lacksVote = (names: string) =>
    names.split(', ').every((name) => truth.of(name).role.endsWith('candidate'));
  // A voter forgets its vote when it moves on to a later term.
  const votedFor = (name: string) => own.votedFor === (name === 'itself' ? who : name);
  return [
    [
      /(\d+) of (\d+) (pre-|)votes, needs (\d+)( \(\w+ voters\)|)/,
      (has, of, pre, needs, set) => {
        const quorum = quorums[set.includes('old') ? 1 : 0]!;
        const votes = quorum.voters.filter((name) => own.votes.includes(name)).length;
        const isCount = truth.isOff('CountVotersOfThisTerm') ? +has >= votes : +has === votes;
        return (
          own.role === `${pre}candidate` && isCount && +of === quorum.voters.length && +needs === quorum.needs
        );
      },
    ],
    [
      /cannot reach a majority in this term/,
      () => {
        const mayVote = ({ term, votedFor: choice }: ReplicaView) =>
          term < own.term || (term === own.term && (choice ?? who) === who);
        return quorums.some(
          ({ voters, needs }) => voters.map((name) => truth.of(name)).filter(mayVote).length < needs,
        );
      },
    ],
    [/(?:already v|[Vv])oted for (S\d+|itself)/, votedFor],
    [/(?:Denied its vote to|(?:it )?denied) (S\d+(?:, S\d+)*)/, lacksVote],
    [/denies its (pre-|)vote(?=: (S\d+))/, (pre, name) => truth.of(name).role === `${pre}candidate`],
    [/(S\d+)'s log is empty/, (name) => truth.of(name).lastIndex === 0],
    [/(S\d+)'s log is shorter/, (name) => truth.of(name).lastIndex < own.lastIndex],
    [/(S\d+)'s log ends in an older term/, (name) => truth.of(name).lastTerm < own.lastTerm],
    [
      /(S\d+)'s log ends at (entry \d+, and its own at \d+)/,
      (name, ends) => says(ends, [truth.of(name).lastIndex, own.lastIndex]),
    ],
    [
      /(S\d+)'s last entry has (term \d+, and its own has term \d+)/,
      (name, terms) => says(terms, [truth.of(name).lastTerm, own.lastTerm]),
    ],
    [/(S\d+)'s term is over/, (name) => truth.of(name).term < own.term],
    [/a leader may still be alive/, () => own.up],
  ];
}

function repairClaims(who: string, truth: Truth): Claim[] {
  const leaders = truth.names.map((name) => truth.of(name)).filter(({ role }) => role === 'leader');
  const leader = leaders.sort((a, b) => a.term - b.term).at(-1);
  const progress = leader?.progress.find(({ replica }) => replica === who);
  if (!leader || !progress) return [];
  const termAt = (name: string, index: number) => truth.entry(name, index)?.term;
  const has = (name: string, index: number, term: number) =>
    index <= truth.compacted(name) || termAt(name, index) === term;
  const isCompacted = (index: number) =>
    index <= Math.max(truth.compacted(who), truth.compacted(leader.name));
  const differs = (index: number) => isCompacted(index) || termAt(who, index) !== termAt(leader.name, index);
  const matches = (index: number) => isCompacted(index) || !differs(index);
  const { lastIndex } = truth.of(who);
  return [
    [/Consistency check/, () => !truth.isOff('ConsistencyCheck')],
    [
      /(?:'s AppendEntries (?:asks if S\d+ has|continues after)|checks) entry (\d+) of term (\d+)/,
      (index, term) => has(leader.name, +index, +term),
    ],
    [
      /sends its log from the start(?:, so there is no earlier entry to check)?/,
      () => truth.compacted(leader.name) === 0,
    ],
    [/The check fails.*it has no entry (\d+)/, (index) => lastIndex < +index],
    [
      /The check fails.*its entry (\d+) has term (\d+), not (\d+)/,
      (index, own, theirs) => own !== theirs && has(who, +index, +own) && has(leader.name, +index, +theirs),
    ],
    [
      /(?:After the rejection, S\d+ moves nextIndex|nextIndex jumps) back to (\d+)/,
      (next) => progress.nextIndex === +next,
    ],
    [/'s rejection shows that its log (?:is empty|ends at entry )(\d*)/, (last) => lastIndex === +last],
    [/'s rejection shows that entries (\S+) cannot match/, (range) => numbersIn(range).every(differs)],
    [
      /resends everything that S\d+ has not acknowledged/,
      () => progress.nextIndex === progress.matchIndex + 1,
    ],
    [/which is further than needed/, () => matches(progress.nextIndex)],
    [/Entry (\d+) matches/, (index) => matches(+index)],
    [/Entry (\d+) does not match/, (index) => differs(+index)],
    [
      /removed its (conflicting |)entr\w+ [\d–]+/,
      (why) => why === '' || !truth.isOff('TruncateOnlyOnConflict'),
    ],
    [/appended S\d+'s entr\w+ ([\d–]+)/, (range) => numbersIn(range).every(matches)],
  ];
}

function sideClaims(truth: Truth): Claim[] {
  const holds = (list: string, verdict: string, count: string): boolean => {
    const [share = '', owner] = count.split(/ in (S\d+)'s configuration/);
    const side = list.split(', ');
    const others = truth.names.filter((name) => !side.includes(name));
    const isWalled = side.every((a) => others.every((b) => truth.isCut(a, b) && truth.isCut(b, a)));
    const up = side.filter((name) => truth.of(name).up);
    const [has = 0, of = 0, oldHas = 1, oldOf = 1] = numbersIn(share);
    if (owner && !up.includes(owner)) return false;
    const sets = (owner ? [owner] : up)
      .map((name) => truth.of(name).configuration!.voters)
      .filter((set) => set.length > 0);
    const fits = (set: string[]) =>
      set.length === of && up.filter((name) => set.includes(name) && !truth.isFrozen(name)).length === has;
    const isCount = sets.length > 0 ? sets.some(fits) : has <= up.length;
    return isWalled && isCount && (verdict === 'Majority') === (2 * has > of && 2 * oldHas > oldOf);
  };
  return [[/The side of (.*?): (.*?); (.*)/, holds]];
}
