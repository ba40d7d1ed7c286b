/**
 * The one rule for matches. Work enters a row by itself only if the platform's ID, a typed ID or the whole name fits
 * exactly that row, and nothing else points elsewhere. Any other match is a suggestion, which the teacher confirms.
 */
import type { Claim, Claims } from './claims';
import { indexBy } from './index-by';
import { idsIn, splitsOf, withoutIds } from './names';
import type { RosterEntry } from './roster';
import type { Submitter } from './submitters';
import type { Recipient } from './teams';

export interface Match {
  /** One row, or all members of a team. Empty if the teacher has to decide, or has chosen nobody. */
  entries: RosterEntry[];
  /** If the teacher has to decide, the likeliest students or teams. */
  candidates: Recipient[];
}

const MAX_CANDIDATES = 5;

/** The names and IDs by which this submitter may be found in a column. */
export function textsOf({ uploader, typed }: Submitter): string[] {
  const names = [uploader?.name ?? '', ...typed];
  const parts = [...names.flatMap(idsIn), ...typed.flatMap(splitsOf).flatMap(({ id, name }) => [id, name])];
  const bare = names.filter((name) => idsIn(name).length > 0).map(withoutIds);

  return [...new Set([...names, ...bare, ...parts, ...(uploader?.ids ?? [])])].filter(
    (text) => text.trim() !== '',
  );
}

interface Claimant extends Claim {
  submitter: Submitter;
}

/** Anyone can type any name or ID, so what an account says outweighs what is in a file. */
function weightOf({ submitter: { uploader }, by }: Claimant): number {
  const proof = ['name', 'ID', 'platform ID'].indexOf(by);
  return uploader ? 3 + proof : proof;
}

function areTwoPeople(one: Claimant, other: Claimant): boolean {
  const [own, others] = [one.submitter, other.submitter];
  if (own.uploader || others.uploader) return own.uploader?.id !== others.uploader?.id;

  const haveOneId = one.by === 'ID' && other.by === 'ID';
  const haveOwnFolders = own.ownFolder !== undefined && others.ownFolder !== undefined;
  return haveOwnFolders && own.ownFolder !== others.ownFolder && !haveOneId;
}

/** Leaves out each claim to a row for which another person has as good a proof. */
function uncontested(claimants: readonly Claimant[]): Claimant[] {
  const contested = new Set<Claimant>();
  for (const all of indexBy(claimants, ({ proven }) => proven?.entries ?? []).values()) {
    // One student may have very many files, so each kind of claim is compared once.
    const kinds = indexBy(all, ({ by, submitter }) => [
      `${by} ${submitter.uploader?.id} ${submitter.ownFolder}`,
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
  const byAnswer = indexBy(claimants, ({ proven, submitter }) => [
    ...new Set(submitter.files.map(({ exercise }) => `${proven?.entries[0]!.row} ${exercise}`)),
  ]);
  return new Set([...byAnswer.values()].filter(({ length }) => length > 1).flat());
}

/** A match for each submitter, by key. `chosen` has the teacher's own matches. */
export function matchesOf(
  submitters: readonly Submitter[],
  claims: Claims,
  chosen: ReadonlyMap<string, RosterEntry[]>,
): Map<string, Match> {
  const claimants = submitters.map((submitter): Claimant => ({ ...claims.of(submitter), submitter }));
  const isOverruled = ({ submitter, proven }: Claimant): boolean =>
    chosen.get(submitter.key)?.every((entry) => !proven?.entries.includes(entry)) ?? false;

  const matched = new Map(chosen);
  const taken = new Set([...chosen.values()].flat());

  let open = uncontested(claimants.filter((one) => !isOverruled(one)));
  const repeated = repeating(open);

  // "Wei Zhang" may be from Wei Lin Zhang, until she has work of her own. A second "Sam Cohen" may be from Samantha.
  const freeRivalsOf = (claimant: Claimant): RosterEntry[] => {
    const { by, proven, submitter } = claimant;
    if (by !== 'name' || !proven || proven.team !== undefined) return [];

    const entry = proven.entries[0]!;
    const shortened =
      repeated.has(claimant) && !submitter.uploader ? claims.index.withLongerWords(entry) : [];
    return [...new Set([...claims.index.withLongerName(entry), ...shortened])].filter(
      (one) => !taken.has(one),
    );
  };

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

  return new Map(
    claimants.map((claimant) => {
      const entries = matched.get(claimant.submitter.key);
      const candidates = entries ? [] : candidatesOf(claimant);
      return [claimant.submitter.key, { entries: entries ?? [], candidates }];
    }),
  );
}

/** Rows that have other work are left out, unless no other row fits. */
function candidatesFor(
  { submitter: { uploader, typed }, leads }: Claimant,
  { index }: Claims,
  taken: ReadonlySet<RosterEntry>,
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
