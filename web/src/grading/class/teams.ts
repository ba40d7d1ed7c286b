/** Canvas and Moodle export one upload for a whole team, under the team's name. Only the roster can list its members. */
import { indexBy } from './index-by';
import { fitsName, keyOfName, lettersOf, shareAWord } from './names';
import { labelOfEntry, nameOfEntry, type Roster, type RosterEntry } from './roster';
import type { Uploader } from './uploaders';

/** One student, or all members of a team. */
export interface Recipient {
  entries: RosterEntry[];
  team?: string;
}

export function teamsOf({ entries }: Roster): Recipient[] {
  const byName = indexBy(entries, ({ team }) => (team ? [keyOfName(team)] : []));
  return Array.from(byName.values(), (members) => ({ entries: members, team: members[0]!.team! }));
}

export const labelOfRecipient = ({ entries, team }: Recipient): string =>
  team === undefined ? labelOfEntry(entries[0]!) : `Team “${team}” (${entries.map(nameOfEntry).join('; ')})`;

/** Returns a function that lists the teams with a name. Platforms drop its punctuation, so there may be several. */
export function teamFinder(roster: Roster): (name: string) => Recipient[] {
  const byLetters = indexBy(teamsOf(roster), ({ team = '' }) => [lettersOf(team)]);
  return (name) => (lettersOf(name) === '' ? [] : (byLetters.get(lettersOf(name)) ?? []));
}

export const areTeammates = (one: RosterEntry, other: RosterEntry): boolean =>
  one.team !== undefined && keyOfName(one.team) === keyOfName(other.team ?? '');

/** Whether Canvas has filed a team's upload under this member's number. */
export function standsForTeam({ name }: RosterEntry, uploader: Uploader | undefined): boolean {
  if (uploader?.platform !== 'Canvas' || uploader.name === '' || name === '') return false;
  return !fitsName(name, uploader.name) && !shareAWord(name, uploader.name);
}
