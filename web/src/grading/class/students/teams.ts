/** Canvas and Moodle export one upload for a whole team, under the team's name. Only the class list can list its members. */
import { indexBy } from '../names/index-by';
import { fitsName, keyOfName, lettersOf, shareAWord } from '../names/names';
import { labelOfEntry, nameOfEntry, type ClassList, type ListEntry } from '../class-list/class-list';
import type { Uploader } from '../submissions/uploaders';

/** One student, or all members of a team. */
export interface Recipient {
  entries: ListEntry[];
  team?: string;
}

export function teamsOf({ entries }: ClassList): Recipient[] {
  const byName = indexBy(entries, ({ team }) => (team ? [keyOfName(team)] : []));
  return Array.from(byName.values(), (members) => ({ entries: members, team: members[0]!.team! }));
}

export const labelOfRecipient = ({ entries, team }: Recipient): string =>
  team === undefined ? labelOfEntry(entries[0]!) : `Team “${team}” (${entries.map(nameOfEntry).join('; ')})`;

/** Returns a function that lists the teams with a name. Platforms drop its punctuation, so there may be several. */
export function teamFinder(classList: ClassList): (name: string) => Recipient[] {
  const byLetters = indexBy(teamsOf(classList), ({ team = '' }) => [lettersOf(team)]);
  return (name) => (lettersOf(name) === '' ? [] : (byLetters.get(lettersOf(name)) ?? []));
}

export const areTeammates = (one: ListEntry, other: ListEntry): boolean =>
  one.team !== undefined && keyOfName(one.team) === keyOfName(other.team ?? '');

/** Whether Canvas has filed a team's upload under this member's number. */
export function standsForTeam({ name }: ListEntry, uploader: Uploader | undefined): boolean {
  if (uploader?.platform !== 'Canvas' || uploader.name === '' || name === '') return false;
  return !fitsName(name, uploader.name) && !shareAWord(name, uploader.name);
}
