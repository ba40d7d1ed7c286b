/**
 * Matches submitters to rows of the class list. A submitter is a group of uploads that seem to be from one person, and
 * its claim is the row that its names and IDs point to.
 *
 * A match is automatic only if the platform's ID, a typed ID or the whole name fits exactly one row, and no other
 * evidence contradicts it. Any other match is a suggestion, which the teacher confirms.
 */
import type { Claim, Claims } from './claims';
import { indexBy } from '../names/index-by';
import { idsIn, splitsOf, withoutIds } from '../names/names';
import type { ListEntry } from '../class-list/class-list';
import { fitsEntry } from '../class-list/list-index';
import { areTwoAccounts, type Submitter } from './submitters';
import type { Recipient } from './teams';

export interface Match {
  /** One row, or all members of a team. Empty if the teacher has to decide, or has chosen nobody. */
  entries: ListEntry[];
  /** If the teacher has to decide, the likeliest students or teams. */
  candidates: Recipient[];
  isByHand: boolean;
  /** Why even a single candidate may be the wrong one. */
  caution?: string | undefined;
}

const MAX_CANDIDATES = 5;

/** The names and IDs by which this submitter may be found in a column. */
export function textsOf({ uploader, typed }: Pick<Submitter, 'uploader' | 'typed'>): string[] {
  const names = [uploader?.name ?? '', ...typed];
  const parts = [...names.flatMap(idsIn), ...typed.flatMap(splitsOf).flatMap(({ id, name }) => [id, name])];
  const bare = names.filter((name) => idsIn(name).length > 0).map(withoutIds);

  return [...new Set([...names, ...bare, ...parts, ...(uploader?.ids ?? [])])].filter(
    (text) => text.trim() !== '',
  );
}

/** A submitter together with its claim. */
interface Claimant extends Claim {
  submitter: Submitter;
}

/** Anyone can type any name or ID, so what an account says outweighs what is in a file. */
function weightOf({ submitter: { uploader }, by }: Claimant): number {
  const proof = ['name', 'ID', 'platform ID'].indexOf(by);
  return uploader ? 3 + proof : proof;
}

/** Equal for submitters that the teacher declared one student. Undefined if she has not decided that. */
const studentChosenFor = ({ match }: Submitter): string | undefined => match?.to.student;

function areTwoPeople(one: Claimant, other: Claimant): boolean {
  const [own, others] = [one.submitter, other.submitter];
  if (own.uploader || others.uploader) return own.uploader?.id !== others.uploader?.id;
  if (studentChosenFor(own) !== undefined && studentChosenFor(others) !== undefined)
    return studentChosenFor(own) !== studentChosenFor(others);

  const haveOneId = one.by === 'ID' && other.by === 'ID';
  const haveOwnFolders = own.ownFolder !== undefined && others.ownFolder !== undefined;
  return haveOwnFolders && own.ownFolder !== others.ownFolder && !haveOneId;
}

/** Keeps the proven claims, except where another person has an equal or stronger proof for the same row. */
function uncontested(claimants: readonly Claimant[]): Claimant[] {
  const contested = new Set<Claimant>();
  for (const all of indexBy(claimants, ({ proven }) => proven?.entries ?? []).values()) {
    // One student may have very many files, so each kind of claim is compared once.
    const kinds = indexBy(all, ({ by, submitter }) => [
      `${by} ${submitter.uploader?.id} ${submitter.ownFolder} ${studentChosenFor(submitter)}`,
    ]);
    const rivals = Array.from(kinds.values(), ([first]) => first!);

    for (const one of all) {
      if (rivals.some((rival) => areTwoPeople(one, rival) && weightOf(rival) >= weightOf(one)))
        contested.add(one);
    }
  }
  return claimants.filter((one) => one.proven && !contested.has(one));
}

/** The claimants who answer a task that other work in their row answers too. */
function repeating(claimants: readonly Claimant[]): Set<Claimant> {
  const byAnswer = indexBy(claimants, ({ proven, submitter }) =>
    submitter.files.map(({ exercise }) => `${proven?.entries[0]!.row} ${exercise}`),
  );
  return new Set([...byAnswer.values()].filter(({ length }) => length > 1).flat());
}

/** Returns a function that lists a claimant's "rivals": the other rows whose students may have made its work. */
function rivalFinder(open: readonly Claimant[], unproven: readonly Claimant[], { index }: Claims) {
  const repeated = repeating(open);
  const byRow = indexBy(open, ({ proven }) => proven!.entries);

  // The rows that some work without a proof may belong to.
  const wanted = new Set(
    unproven.flatMap(({ submitter: { typed } }) =>
      typed.map(withoutIds).flatMap((name) => index.resembling(name).filter((one) => fitsEntry(name, one))),
    ),
  );

  return (claimant: Claimant): ListEntry[] => {
    const { by, proven, submitter } = claimant;
    if (by === 'platform ID' || !proven || proven.team !== undefined) return [];
    const entry = proven.entries[0]!;

    // If the row has files from several profiles, another student with this name may have typed the wrong ID.
    if (by === 'ID') {
      const profiles = new Set(byRow.get(entry)!.flatMap((one) => one.submitter.files[0]!.profile ?? []));
      const named = submitter.typed.flatMap((typed) => index.read(typed).byName);
      return profiles.size > 1 && !submitter.uploader ? named.filter((one) => one !== entry) : [];
    }

    // "Wei Zhang" may be from Wei Lin Zhang. "Sam Cohen" may be from Samantha, if other work could be Sam's.
    const mayBeShortened = !submitter.uploader && (repeated.has(claimant) || wanted.has(entry));
    return [...index.withLongerName(entry), ...(mayBeShortened ? index.withLongerWords(entry) : [])];
  };
}

/** The accounts that lose their row, because two accounts never share one. The one that was matched last stays. */
function displacedAccounts(
  submitters: readonly Submitter[],
  matched: ReadonlyMap<string, ListEntry[]>,
): Submitter[] {
  const alone = submitters.filter(({ key, uploader }) => uploader && matched.get(key)?.length === 1);
  const dateOf = ({ match }: Submitter): number => match?.at ?? 0;

  return [...indexBy(alone, ({ key }) => matched.get(key)!).values()].flatMap((all) =>
    all.filter((one) => all.some((other) => areTwoAccounts(one, other) && dateOf(other) >= dateOf(one))),
  );
}

const TWO_ACCOUNTS = 'Its row already has another account’s work, and two accounts never share a row.';

/** A match for each submitter, by key. `chosen` has the teacher's own matches. */
export function matchesOf(
  submitters: readonly Submitter[],
  claims: Claims,
  chosen: ReadonlyMap<string, ListEntry[]>,
): Map<string, Match> {
  const claimants = submitters.map((submitter): Claimant => ({ ...claims.of(submitter), submitter }));
  const isOverruled = ({ submitter, proven }: Claimant): boolean =>
    chosen.get(submitter.key)?.every((entry) => !proven?.entries.includes(entry)) ?? false;

  const matched = new Map(chosen);
  const taken = new Set([...chosen.values()].flat());

  let open = uncontested(claimants.filter((one) => !isOverruled(one)));
  const unproven = claimants.filter(({ proven, submitter }) => !proven && !chosen.has(submitter.key));
  const rivalsOf = rivalFinder(open, unproven, claims);

  // A student whose row already has work is no longer a rival.
  const freeRivalsOf = (claimant: Claimant): ListEntry[] =>
    [...new Set(rivalsOf(claimant))].filter((one) => !taken.has(one));

  // Each match takes a row, and so may remove another claimant's last rival. Repeat until a round matches nobody.
  for (let before = -1; open.length !== before;) {
    before = open.length;
    const clear = open.filter((one) => freeRivalsOf(one).length === 0);
    for (const { submitter, proven } of clear.filter((one) => !matched.has(one.submitter.key))) {
      matched.set(submitter.key, proven!.entries);
      for (const entry of proven!.entries) taken.add(entry);
    }
    open = open.filter(({ submitter }) => !matched.has(submitter.key));
  }

  // The row that has the whole name stays a candidate, because its student may have submitted twice.
  const withRivals = new Set(open);
  function candidatesOf(claimant: Claimant): Recipient[] {
    if (!withRivals.has(claimant)) return candidatesFor(claimant, claims, taken);

    const rivals = freeRivalsOf(claimant).map((entry): Recipient => ({ entries: [entry] }));
    return [claimant.proven!, ...rivals].slice(0, MAX_CANDIDATES);
  }

  const displaced = new Set(displacedAccounts(submitters, matched));
  return new Map(
    claimants.map((claimant): [string, Match] => {
      const { key } = claimant.submitter;
      const isDisplaced = displaced.has(claimant.submitter);
      const entries = isDisplaced ? undefined : matched.get(key);
      if (entries) return [key, { entries, candidates: [], isByHand: chosen.has(key) }];

      const caution = isDisplaced ? TWO_ACCOUNTS : claimant.caution;
      return [key, { entries: [], candidates: candidatesOf(claimant), isByHand: false, caution }];
    }),
  );
}

/** The rows to suggest to the teacher. Rows that have other work are left out, unless no other row fits. */
function candidatesFor(
  { submitter: { uploader, typed }, leads }: Claimant,
  { index }: Claims,
  taken: ReadonlySet<ListEntry>,
): Recipient[] {
  const names = [uploader?.name ?? '', ...typed].map(withoutIds);
  const rows =
    leads.length > 0
      ? leads.flatMap(({ entries, team }) => (team === undefined ? index.withLongerName(entries[0]!) : []))
      : names.flatMap((name) => index.resembling(name));

  const all = [...leads, ...rows.map((entry): Recipient => ({ entries: [entry] }))];
  const distinct = Array.from(
    indexBy(all, ({ team, entries }) => [team ?? entries[0]]).values(),
    ([first]) => first!,
  );

  const free = distinct.filter(({ entries }) => entries.every((entry) => !taken.has(entry)));
  return (free.length > 0 ? free : distinct).slice(0, MAX_CANDIDATES);
}
