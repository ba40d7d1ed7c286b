/** Makes up a class, its list and its uploads, and knows who wrote what. It shares no code with the grader. */
import { randomBelow } from '../random';

/** Each first name with its nickname. A nickname can be somebody else's middle name. */
const NICKNAMES = {
  Alexander: 'Alex',
  Margaret: 'Peggy',
  Wei: 'Will',
  Chloé: 'Clo',
  Robert: 'Bob',
  Anna: 'Ann',
};
const MIDDLE = ['', '', '', 'Alex', 'Ann', 'Wei', 'Robert', 'K.'];
const LAST = ['Kim', 'Zhang', 'Müller', 'Okafor', 'Wałęsa', 'O’Neil'];
const TEAMS = ['Red', 'Team_1', 'Team_2', 'Ann & Bo', 'R&D', 'Project 6 1', 'Kim', 'Owls 7', '第一组'];

interface Student {
  first: keyof typeof NICKNAMES;
  middle: string;
  last: string;
  id: string;
  /** The platform's own number. It may equal a team's number, or another student's ID. */
  number: number;
  team: string;
  section: number;
}

export interface Upload {
  path: string;
  typed: string;
  /** No other upload has these points, so a total shows whose it is. */
  points: number;
}

export interface GeneratedClass {
  table: string[][];
  /** What the teacher ticks. A platform's own list needs no choice. */
  ownColumns: number[] | undefined;
  uploads: Upload[];
  /** For each row of students. Null for an absent one. */
  earned: (number | null)[];
}

type Source = 'Moodle' | 'Canvas' | 'email' | 'folders';

const joined = (...words: string[]): string => words.filter(Boolean).join(' ');
const wholeName = ({ first, middle, last }: Student): string => joined(first, middle, last);
const sortableName = ({ first, middle, last }: Student): string => joined(`${last},`, first, middle);
const withoutAccents = (name: string): string =>
  name.normalize('NFD').replace(/\p{M}/gu, '').replace('ł', 'l');

/** Whether another student could be called by this whole name too. */
function sharesName(student: Student, all: readonly Student[]): boolean {
  const words = wholeName(student).split(' ');
  const hasWord = (other: Student, word: string) => wholeName(other).split(' ').includes(word);
  const hasInitial = (other: Student, word: string) => word === 'K.' && other.middle.startsWith('K');
  return all.some(
    (other) => other !== student && words.every((word) => hasWord(other, word) || hasInitial(other, word)),
  );
}

/** If `isCareful`, every student types the ID, or a whole name that only they have. */
export function classOf(seed: number, isCareful: boolean): GeneratedClass {
  const below = randomBelow(seed);
  const pick = <One>(all: readonly One[]): One => all[below(all.length)]!;

  const source = pick<Source>(['Moodle', 'Canvas', 'email', 'folders']);
  const isPlatform = source === 'Moodle' || source === 'Canvas';
  const hasOwnList = isPlatform && below(2) === 0;
  const hasTeams = isPlatform && below(3) === 0;
  const isAnonymous = isPlatform && !hasTeams && below(5) === 0;

  const size = 4 + below(14);
  const students = Array.from({ length: size }, (_, nth): Student => {
    const first = pick(Object.keys(NICKNAMES) as Student['first'][]);
    return {
      first,
      middle: pick(MIDDLE.filter((name) => name !== first)),
      last: pick(LAST),
      id: String(4101 + ((nth + 1) % size)),
      number: 4101 + nth,
      team: hasTeams ? TEAMS[Math.floor(nth / 2)]! : '',
      section: 1 + below(2),
    };
  });

  // The list may have only one of the sections whose work the teacher drops. No grader could tell a missing student
  // from a listed namesake, so such a student types the ID.
  const hasOneSection = !hasTeams && below(4) === 0;
  const listed = students.filter(({ section }, nth) => !hasOneSection || section === 1 || nth < 2);

  function typedBy(student: Student): string {
    const { first, last, id } = student;
    const names = [
      wholeName(student),
      sortableName(student),
      withoutAccents(wholeName(student)).toUpperCase(),
    ];
    const shortNames = [first, `${first} ${last}`, NICKNAMES[first], `${NICKNAMES[first]} ${last}`];
    const name = pick([...names, ...shortNames]);
    const withId = pick([id, `${name} ${id}`, `${name} (${id})`, `${id} ${name}`]);

    if (!listed.includes(student)) return withId;
    if (isCareful) return sharesName(student, students) || below(2) === 0 ? withId : pick(names);
    return below(4) === 0 ? withId : name;
  }

  function pathOf(student: Student, nth: number): string {
    const { team, number, section } = student;
    if (source === 'email') return `section-${section}.zip/week-3 (${nth}).zip/a.json`;
    if (source === 'folders') return `class/section-${section}/upload-${nth}/a.json`;

    if (source === 'Moodle') {
      const name = team.replace('&', 'amp;').replace('_', ' ') || joined(student.first, student.last);
      return `all.zip/${isAnonymous ? 'Participant' : name}_${team ? 4101 + nth : number}_assignsubmission_file/a.json`;
    }

    const name = (team || sortableName(student)).toLowerCase().replace(/[^\p{L}\d_]/gu, '');
    return `all.zip/${isAnonymous ? `anon_x${number}` : `${name}_${number}`}_${90001 + nth}_a.json`;
  }

  const groups = hasTeams
    ? TEAMS.map((name) => students.filter(({ team }) => team === name)).filter(({ length }) => length > 0)
    : students.map((student) => [student]);
  const present = groups.filter((_, nth) => nth === 0 || below(4) > 0);

  const uploads = present.map((members, nth): Upload => {
    // A careless student submits a classmate's file, on a platform that says who uploaded it.
    const copies = !isCareful && isPlatform && hasOwnList && !isAnonymous && below(10) === 0;
    return {
      path: pathOf(pick(members), nth),
      typed: typedBy(pick(copies ? students : members)),
      points: nth + 1,
    };
  });
  const earned = listed.map(
    (student) => present.findIndex((members) => members.includes(student)) + 1 || null,
  );

  const columns = hasOwnList ? platformColumns(source, isAnonymous) : plainColumns(listed, below);
  if (hasTeams)
    columns.splice(source === 'Moodle' && hasOwnList ? -2 : columns.length, 0, ['Group', ({ team }) => team]);

  const table = [
    columns.map(([heading]) => heading),
    ...listed.map((one) => columns.map(([, cell]) => cell(one))),
  ];
  const ownColumns = [...columns.keys()].filter((nth) => columns[nth]![2] === 'own');
  return { table, ownColumns: hasOwnList ? undefined : ownColumns, uploads, earned };
}

type Column = [heading: string, cell: (student: Student) => string, isOwn?: 'own'];

function platformColumns(source: Source, isAnonymous: boolean): Column[] {
  if (source === 'Canvas') {
    return [
      ['Student', sortableName],
      ['ID', ({ number }) => String(number)],
      ['SIS User ID', ({ id }) => id],
      ['SIS Login ID', ({ id }) => `user${id}@example.edu`],
      ['Section', ({ section }) => `Section ${section}`],
    ];
  }

  const names: Column[] = isAnonymous ? [] : [['Full name', ({ first, last }) => joined(first, last)]];
  return [
    ['Identifier', ({ number }) => `Participant ${number}`],
    ...names,
    ['Status', () => 'Submitted for grading'],
    ['Grade', () => ''],
    ['Maximum Grade', () => '100.00'],
  ];
}

function plainColumns(listed: readonly Student[], below: (limit: number) => number): Column[] {
  const next = (student: Student): Student => listed[(listed.indexOf(student) + 1) % listed.length]!;
  const names: Column[][] = [
    [['Name', sortableName, 'own']],
    [['Aluno', wholeName, 'own']],
    [
      ['First name', ({ first, middle }) => joined(first, middle), 'own'],
      ['Last name', ({ last }) => last, 'own'],
    ],
  ];
  const extras: Column[] = [
    ['Revisor', (student) => wholeName(next(student))],
    ['Partner no.', (student) => next(student).id],
    ['Section', ({ section }) => String(section)],
  ];

  const id: Column = [below(3) === 0 ? 'Mtknr' : 'Student ID', (student) => student.id, 'own'];
  return [...names[below(names.length)]!, id, ...extras.filter(() => below(4) === 0)];
}
