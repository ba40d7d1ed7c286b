/**
 * Makes up a class, and knows its people by number. It imports nothing from the product. The homework has a quiz with a
 * number and a text, worth 2 and 4 points, and a run worth 10.
 *
 * It leaves out only what no grader could know: a namesake's exact ID as a typing mistake, a short name whose real
 * bearer sends nothing, and namesakes with equal answers who have no list, account or profile.
 */
import { randomBelow } from '../unit/random';

export const TROUBLES = [
  'listed namesakes',
  'namesakes without a list',
  'copies',
  'moved accounts',
  'another sheet',
  'mistyped IDs',
  'short names',
  'teams',
] as const;

export type Trouble = (typeof TROUBLES)[number];

export interface Person {
  number: number;
  name: string;
  id: string;
  team: string;
  /** Whether she is on the sheet that is graded. Without a list, everybody is. */
  isListed: boolean;
}

export interface Answers {
  isRight: boolean;
  text: string;
  /** Of 10. Null if the run is missing. */
  run: number | null;
}

export interface Zip {
  path: string;
  /** One person, or a team. */
  owners: number[];
  typed: string;
  profile: string | undefined;
  quiz: Pick<Answers, 'isRight' | 'text'> | null;
  run: { points: number; digest: string } | null;
}

export interface Week {
  people: Person[];
  zips: Zip[];
  list: 'none' | 'table' | 'workbook';
  isOnMoodle: boolean;
  /** The final answers of those who sent any. */
  answers: Map<number, Answers>;
}

/** Each with a nickname that is not its beginning. */
const FIRST = [
  ['Robert', 'Bob'],
  ['Margaret', 'Peggy'],
  ['William', 'Bill'],
  ['Elizabeth', 'Betty'],
] as const;
const LAST = ['Smith', 'Cohen', 'Nowak', 'Patel', 'Rossi', 'Okafor', 'Müller', 'Berg', 'Diaz', 'Haddad'];
const TEAMS = ['R&D', '红队', 'Quorum'];

export function weekOf(seed: number, troubles: readonly Trouble[]): Week {
  const below = randomBelow(seed);
  const pick = <One>(all: readonly One[]): One => all[below(all.length)]!;
  const has = (trouble: Trouble): boolean => troubles.includes(trouble);

  const needsList = troubles.some((one) => one !== 'copies' && one !== 'namesakes without a list');
  let list = pick<Week['list']>(needsList ? ['table'] : ['none', 'table']);
  if (has('another sheet')) list = 'workbook';
  if (has('namesakes without a list')) list = 'none';

  const isOnMoodle = has('copies') || has('moved accounts') || (troubles.length === 0 && below(2) === 0);
  const hasProfiles = below(2) === 0;

  const people: Person[] = [];
  const typedBy = new Map<Person, string>();
  function add(name: string, typed = name, more: Partial<Person> = {}): Person {
    const number = people.length;
    const person = { number, name, id: String(2041000 + number), team: '', isListed: true, ...more };
    people.push(person);
    typedBy.set(person, typed);
    return person;
  }

  const ordinary = LAST.slice(0, 4 + below(6)).map((last) => add(`${pick(FIRST)[0]} ${last}`));
  for (const person of ordinary) {
    if (below(3) === 0) typedBy.set(person, `${person.name} ${person.id}`);
  }

  const absent = new Set(ordinary.filter((_, nth) => nth > 2 && below(4) === 0));
  if (has('listed namesakes') || has('namesakes without a list') || has('moved accounts')) {
    for (const name of ['Wei Zhang', 'Wei Zhang', 'Ana Lima', 'Ana Lima']) {
      const person = add(name);
      if (below(5) === 0) typedBy.set(person, `${name} ${person.id}`);
    }
  }
  if (has('another sheet') && list !== 'none') {
    absent.add(add('Li Na'));
    add('Li Na', 'Li Na', { isListed: false });
    add('Tom Lund', 'Tom Lund', { isListed: false });
  }
  if (has('mistyped IDs')) {
    const [typist, victim] = [ordinary[0]!, pick(ordinary.slice(1))];
    const [first, last] = typist.name.split(' ');
    const nickname = FIRST.find(([name]) => name === first)![1];
    typedBy.set(typist, `${pick([nickname, first])} ${last} ${victim.id}`);
  }
  if (has('short names')) {
    add('Chris Park', pick(['Chris', 'Chris Park']));
    add('Christina Park', 'Chris Park');
  }

  const senders = people.filter((person) => !absent.has(person)).map((person) => [person]);
  if (has('teams') && list !== 'none') {
    const team = pick(TEAMS);
    senders.push(['Ida Moss', 'Jon Vik'].map((name) => add(name, team, { team })));
  }

  const zips: Zip[] = [];
  const answers = new Map<number, Answers>();
  for (const members of senders) {
    const [{ number, name, team }] = members as [Person];
    const owners = members.map((member) => member.number);
    const typed = typedBy.get(members[0]!)!;

    // Without a list, an account or a profile, only different runs show that there are two people.
    const hasOnlyName = list === 'none' && !isOnMoodle && !hasProfiles;
    const quiz = { isRight: below(3) === 0, text: pick(['The log is behind.', `Text of ${number}.`]) };
    const points = below(11);
    const run = hasOnlyName || below(3) > 0 ? { points, digest: `run of ${number}` } : null;

    let own: Omit<Zip, 'path' | 'owners'> = {
      typed,
      profile: hasProfiles ? number.toString(16).padStart(16, '0') : undefined,
      quiz,
      run,
    };
    if (has('copies') && number === ordinary[2]!.number) own = zips.findLast((zip) => zip.quiz)!;

    const histories = [[own], [own], [own, own], [{ ...own, run: null }, own]];
    if (own.run && !hasOnlyName)
      histories.push([
        { ...own, quiz: null },
        { ...own, run: null },
      ]);

    for (const work of pick(histories)) {
      const folder = isOnMoodle ? `all.zip/${team || name}_${501 + number}_assignsubmission_file` : 'class';
      zips.push({ ...work, owners, path: `${folder}/week-5 (${zips.length}).zip` });
    }
    for (const owner of owners) answers.set(owner, { ...own.quiz!, run: own.run?.points ?? null });
  }
  return { people, zips, list, isOnMoodle, answers };
}

/** Everybody's zip for the week before, also of those who skip this week. Moodle gives them other numbers. */
export function zipsOfLastWeek({ people, zips, isOnMoodle }: Week): Zip[] {
  return people.map(({ number, name }) => {
    const folder = isOnMoodle ? `last.zip/${name}_${401 + number}_assignsubmission_file` : 'class';
    return {
      path: `${folder}/week-4 (${number}).zip`,
      owners: [number],
      typed: name,
      profile: zips.find(({ owners }) => owners[0] === number)?.profile,
      quiz: { isRight: true, text: `Last week’s text of ${number}.` },
      run: { points: 10, digest: `last run of ${number}` },
    };
  });
}

/** What the teacher decides for one person or team. */
export interface Decision {
  owners: number[];
  what: 'text' | 'number' | 'run';
  share: number;
  /** No other decision has it. */
  comment: string;
}

/** Null without a submission, and until the text is marked. */
export function totalOf({ answers }: Week, person: number, decisions: readonly Decision[]): number | null {
  const own = answers.get(person);
  const shareFor = (what: Decision['what']) =>
    decisions.findLast((one) => one.what === what && one.owners.includes(person))?.share;

  const text = shareFor('text');
  if (!own || text === undefined) return null;
  return (
    4 * text + 2 * (shareFor('number') ?? Number(own.isRight)) + 10 * (shareFor('run') ?? (own.run ?? 0) / 10)
  );
}
