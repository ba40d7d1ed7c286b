/** The twelve laws of grading, against a model that knows people by number. `WEEKS=500` tries more seeds. */
import { mkdtemp, readdir, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import Papa from 'papaparse';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { applyMarks } from '../../cli/teach/marks';
import { latestMarks, type Mark } from '../../src/grading/class/marks/marks';
import { marksFileOf, readMarksFile } from '../../src/grading/class/marks/marks-file';
import type { Result } from '../../src/grading/results';
import { assignmentFileOf } from '../../src/share/assignment-link';
import { call } from '../command-line';
import { KEYS, sealed, STRAGGLER, submission } from '../straggler';
import { randomBelow, sampleSize, seeds } from '../unit/random';
import { realCore } from '../unit/real-core';
import { totalOf, TROUBLES, weekOf, type Decision, type Trouble, type Week } from './people';
import { listFileOf, resultsOf, resultsOfLastWeek, Teacher, type Seen } from './teacher';
import { resultAsJson } from '../../cli/teach/result-json';

let folder: string;

beforeAll(async () => {
  await realCore();
  folder = await mkdtemp(join(tmpdir(), 'whose-work-'));
});
afterAll(() => rm(folder, { recursive: true }));

async function write(name: string, content: string | Uint8Array): Promise<string> {
  await writeFile(join(folder, name), content);
  return join(folder, name);
}

const SEEDS = seeds(Number(process.env['WEEKS'] ?? sampleSize(10, 2)));

const CLASSES: [string, (below: (limit: number) => number) => Trouble[]][] = [
  ['no trouble', () => []],
  ...TROUBLES.map((trouble): (typeof CLASSES)[number] => [trouble, () => [trouble]]),
  ['any trouble', (below) => TROUBLES.filter(() => below(3) === 0)],
];

/** Laws 1 and 3. */
function expectOnlyOwn(week: Week, seen: readonly Seen[], decisions: readonly Decision[]): void {
  for (const { people, senders, label, total, hasCause, feedback } of seen) {
    // Work that the teacher gave to nobody is graded with its own sheet.
    if (total === null) expect(hasCause, `1: the blank of ${label} has a cause`).toBe(true);
    else if (week.people[people[0]!]!.isListed)
      expect(total, `1: the total of ${label}`).toBe(totalOf(week, people[0]!, decisions));
    if (feedback === '') continue;

    const { owners: team = people } = week.zips.find(({ owners }) => owners.includes(people[0]!)) ?? {};
    expect(senders, `3: the answers in the feedback of ${label}`).toEqual(team);

    const others = decisions.filter(({ owners, comment }) => comment && !owners.includes(people[0]!));
    for (const { comment } of others) expect(feedback, `3: the comments for ${label}`).not.toContain(comment);
  }
  expect(new Set(seen.map(({ label }) => label)).size, 'each label is unique').toBe(seen.length);
}

/** Law 5. */
async function expectSettled(week: Week, teacher: Teacher, decisions: readonly Decision[]): Promise<Seen[]> {
  const seen = await teacher.sees();
  expectOnlyOwn(week, seen, decisions);
  expect(teacher.countQuestions(), '5: nothing waits').toBe(0);

  for (const { number } of week.people.filter(({ isListed }) => isListed)) {
    const own = seen.filter(({ people }) => people.includes(number));
    expect(own.length, `5: person ${number} has one row`).toBeLessThan(2);
    expect(own[0]?.total ?? null, `5: the total of person ${number}`).toBe(totalOf(week, number, decisions));

    const latest = new Map(
      decisions.filter(({ owners }) => owners.includes(number)).map((one) => [one.what, one]),
    );
    for (const { comment } of latest.values())
      expect(own[0]!.feedback, '5: no comment is lost').toContain(comment);
  }
  return seen;
}

const outcomesOf = (seen: readonly Seen[], except: readonly number[] = []) =>
  seen
    .filter(({ people }) => !people.some((one) => except.includes(one)))
    .map(({ people, total, feedback }) => JSON.stringify({ people, total, feedback }))
    .sort();

const totalsOf = (seen: readonly Seen[], people: readonly number[]) =>
  people.map((number) => seen.find((one) => one.people.includes(number))?.total);

/** Law 2. Marks every text, and overrules or excuses some. */
async function markAll(week: Week, teacher: Teacher, below: (limit: number) => number): Promise<Decision[]> {
  const teams = new Map(week.zips.map(({ owners }) => [owners.join(), owners]));
  const decisions: Decision[] = [];
  let before = await teacher.sees();

  for (const owners of [...teams.values()].filter(([first]) => week.people[first!]!.isListed)) {
    const kinds = (['text', 'number', 'run'] as const).filter((what) => what === 'text' || below(2) === 0);
    for (const what of kinds) {
      decisions.push({ owners, what, share: below(3) / 2, comment: `Comment ${decisions.length}.` });
      teacher.decides(decisions.at(-1)!);
    }

    const after = await teacher.sees();
    expect(outcomesOf(after, owners), `2: a mark for ${owners.join()}`).toEqual(outcomesOf(before, owners));
    before = after;
  }
  return decisions;
}

/** The totals that `merge` gives for three shards, which got the marks, but not the matches. */
async function mergedTotals(week: Week, marks: readonly Mark[]): Promise<string[]> {
  const shards: string[] = [];
  for (const part of [1, 2, 3]) {
    const own = resultsOf(week).filter((_, nth) => nth % 3 === part - 1);
    const results = own.map((result) => ({ ...result, shard: { part, of: 3 } }));
    const marked = applyMarks(results, { assignedTasks: null, titles: new Map(), marks: latestMarks(marks) });
    shards.push(await write(`${part}.jsonl`, marked.map(resultAsJson).join('\n')));
  }

  const options = [
    '--marks',
    await write('marks.json', marksFileOf(marks.filter(({ kind }) => kind === 'match'))),
  ];
  if (week.list !== 'none') {
    options.push('--roster', await write('list', listFileOf(week)), '--column', 'Week 5', '--scale', 'no');
    options.push(
      '--student-column',
      'ID',
      '--student-column',
      'Name',
      ...(week.list === 'table' ? [] : ['--sheet', 'A']),
    );
  }

  const { stdout, stderr } = await call(['merge', ...shards, ...options, '--grades', '-']);
  expect(stdout, stderr).not.toBe('');
  const { data } = Papa.parse<Record<string, string>>(stdout.trim(), { header: true });
  return data.map((row) => row['Week 5'] ?? row['Total']!);
}

/** The marks as release 2.0 stored them. */
function asVersion4(marks: readonly Mark[]): Mark[] {
  const file = JSON.parse(marksFileOf(marks)) as { marks: Record<string, unknown>[] };
  const older = file.marks.map((mark) => ({
    ...mark,
    upload: undefined,
    profile: undefined,
    uploader: mark['scope'] === 'student' ? mark['uploader'] : undefined,
  }));
  return readMarksFile(JSON.stringify({ raft_playground_marks: 4, marks: older })) as Mark[];
}

const WEEKS = CLASSES.flatMap(([kind, troublesOf]) => SEEDS.map((seed) => ({ kind, troublesOf, seed })));

test.for(WEEKS)('laws 1 to 8 and 10 hold with $kind (seed $seed)', async ({ troublesOf, seed }) => {
  const below = randomBelow(seed + 1);
  const troubles = troublesOf(below);
  const week = weekOf(seed, troubles);
  const listed = week.people.filter(({ isListed }) => isListed).map(({ number }) => number);

  const teacher = await Teacher.of(week);
  expectOnlyOwn(week, await teacher.sees(), []);
  if (troubles.every((one) => one === 'teams')) expect(teacher.countQuestions(), '6: no question').toBe(0);

  const hasty = await Teacher.of(week);
  hasty.confirmsAll();
  expectOnlyOwn(week, await hasty.sees(), []);

  teacher.answersMatches();
  const decisions = await markAll(week, teacher, below);
  const settled = await expectSettled(week, teacher, decisions);

  const renamed = week.people.find(({ name }) => name === 'Wei Zhang');
  if (renamed) {
    const zips = week.zips.map((zip) =>
      zip.owners.includes(renamed.number) ? { ...zip, typed: 'W. Zed' } : zip,
    );
    const seen = await (await Teacher.of({ ...week, zips }, teacher.marks)).sees();
    const others = listed.filter((number) => number !== renamed.number);
    expect(totalsOf(seen, others), '4: after a new name').toEqual(totalsOf(settled, others));
  }

  const zips = week.zips
    .map((zip) => ({ zip, place: below(100) }))
    .sort((one, other) => one.place - other.place);
  const saved = readMarksFile(marksFileOf(teacher.marks)) as Mark[];
  const later = await Teacher.of({ ...week, zips: zips.map(({ zip }) => zip) }, saved);
  expect(outcomesOf(await later.sees()), '7: in another order').toEqual(outcomesOf(settled));

  // Nothing but a profile shows that a namesake's second zip is hers.
  if (!week.isOnMoodle && week.zips.every(({ profile }) => profile)) {
    const late = week.zips.map((zip) => ({ ...zip, path: zip.path.replace('class/', 'late/') }));
    const seen = await (await Teacher.of({ ...week, zips: [...week.zips, ...late] }, saved)).sees();
    expect(totalsOf(seen, listed), '7: sent again').toEqual(totalsOf(settled, listed));
  }

  const totals = week.list === 'none' ? settled.map(({ total }) => total) : totalsOf(settled, listed);
  const merged = await mergedTotals(week, teacher.marks);
  expect(merged.sort(), '7: in shards').toEqual(totals.map((total) => String(total ?? '')).sort());

  // The teacher grades one person's upload by itself, or only the late one.
  for (const { owners } of week.zips.filter((zip) => zip.typed === 'Wei Zhang')) {
    const alone = await Teacher.of(
      { ...week, zips: week.zips.filter((zip) => zip.owners === owners) },
      saved,
    );
    expectOnlyOwn(week, await alone.sees(), decisions);
  }

  if (week.list !== 'none') {
    const outOf = 1 + below(200);
    const [, ...rows] = teacher.gradebook(outOf);
    const cells = totalsOf(settled, listed).map((total) =>
      total === null ? '' : Number(((total! * outOf) / 16).toFixed(2)),
    );
    expect(
      rows.map((row) => row.at(-1)),
      '8: the grades',
    ).toEqual(cells.map(String));
    if (week.list === 'table')
      expect(
        rows.map((row) => row[3]),
        '8: other cells',
      ).toEqual(listed.map(String));
  }

  await expectOldMarksToHold(week, teacher, decisions);

  if (troubles.includes('moved accounts') && week.list !== 'none') {
    teacher.moves(renamed!.number, renamed!.number + 1);
    const mixed = (await teacher.sees()).filter(({ senders }) => senders.includes(renamed!.number));
    expect(
      mixed.map(({ senders }) => senders.length),
      '3: two accounts never join',
    ).toEqual([1]);
  }
});

async function markedWeek({ troublesOf, seed }: (typeof WEEKS)[number]): Promise<[Week, Mark[]]> {
  const below = randomBelow(seed + 1);
  const week = weekOf(seed, troublesOf(below));
  const teacher = await Teacher.of(week);

  teacher.answersMatches();
  await markAll(week, teacher, below);
  return [week, teacher.marks];
}

async function mergeCommand(results: readonly Result[], marks: readonly Mark[]): Promise<string[]> {
  const file = await write('all.jsonl', results.map(resultAsJson).join('\n'));
  return ['merge', file, '--marks', await write('marks.json', marksFileOf(marks))];
}

async function gradebookOptions(
  list: string | Uint8Array,
  column = ['--column', 'Week 5'],
): Promise<string[]> {
  const columns = ['--student-column', 'ID', '--student-column', 'Name', ...column];
  return ['--roster', await write('list', list), ...columns, '--out-of', '70', '--grades', '-'];
}

/** The list of files, the class table, the gradebook, and each file of feedback. */
async function outputsOf(week: Week, results: readonly Result[], marks: readonly Mark[]) {
  const command = await mergeCommand(results, marks);
  const feedback = await mkdtemp(join(folder, 'feedback-'));
  const grades = week.list === 'none' ? ['--grades', '-'] : await gradebookOptions(listFileOf(week));

  const tables = [];
  for (const options of [
    ['--csv', '-'],
    ['--grades', '-'],
    [...grades, '--feedback', feedback],
  ])
    tables.push((await call([...command, ...options])).stdout);
  expect(tables).not.toContain('');

  const names = await readdir(feedback);
  const pages = await Promise.all(names.map((name) => readFile(join(feedback, name), 'utf8')));
  return { tables, names, pages };
}

/** Each of these runs several commands, so the troubles come together. */
const FEW_WEEKS = WEEKS.filter(({ kind }) => kind === 'no trouble' || kind === 'any trouble');

test.for(FEW_WEEKS)(
  'law 11: another week’s download changes nothing, with $kind (seed $seed)',
  async (kind) => {
    const [week, marks] = await markedWeek(kind);

    const withLastWeek = [...resultsOfLastWeek(week), ...resultsOf(week)];
    expect(await outputsOf(week, withLastWeek, marks)).toEqual(await outputsOf(week, resultsOf(week), marks));
  },
);

test.for(FEW_WEEKS)('law 12: grading again changes no cell, with $kind (seed $seed)', async (kind) => {
  const [week, marks] = await markedWeek(kind);
  const command = await mergeCommand(resultsOf(week), marks);
  const gradeInto = async (list: string | Uint8Array, ...more: string[]) =>
    call([...command, ...(await gradebookOptions(list)), ...more]);

  const list = listFileOf(week.list === 'none' ? { ...week, list: 'table' } : week);
  const { stdout: saved } = await gradeInto(list);
  const again = await gradeInto(saved);
  expect(again.stdout).toBe(saved);
  expect(again.stderr).not.toContain('replace');

  // The teacher types a number that no total gives.
  const [, id] = /^(\d+),.*,[\d.]+\r?$/m.exec(saved)!;
  const edited = saved.replace(new RegExp(`^(${id},.*,)[\\d.]+`, 'm'), (_, start: string) => `${start}0.01`);
  const kept = await gradeInto(edited);
  expect(kept.stdout).toBe(edited);
  expect(kept.stderr.match(/--replace-grade \w+/g)).toEqual([`--replace-grade ${id}`, '--replace-grade all']);
  expect((await gradeInto(edited, '--replace-grade', kind.seed % 2 ? id! : 'all')).stdout).toBe(saved);
});

test('grading again finds the column “Grade”, and asks once the teacher has edited it', async () => {
  const [week, marks] = await markedWeek(FEW_WEEKS[0]!);
  const command = await mergeCommand(resultsOf(week), marks);
  const gradeInto = async (list: string | Uint8Array) =>
    call([...command, ...(await gradebookOptions(list, []))]);

  const { stdout } = await gradeInto(listFileOf({ ...week, list: 'table' }));
  const saved = stdout.replace(/[^,\r\n]+(?=\r?\n)/, 'Grade');
  expect(saved).toContain(',Grade');
  expect((await gradeInto(saved)).stdout).toBe(saved);

  const edited = await gradeInto(saved.replace(/,[\d.]+(?=\r?\n)/, ',0.01'));
  expect([edited.stdout, edited.stderr]).toEqual(['', expect.stringContaining('Give --column')]);
});

/** Law 10. */
async function expectOldMarksToHold(
  week: Week,
  teacher: Teacher,
  decisions: readonly Decision[],
): Promise<void> {
  // Release 2.0 had one mark for a name and an answer, so a namesake's later mark replaced the earlier one.
  const matches = teacher.marks.filter(({ kind }) => kind === 'match');
  const old = [...latestMarks(asVersion4(teacher.marks.filter(({ kind }) => kind !== 'match'))).values()];
  const kept = decisions.filter(({ comment }) => old.some((mark) => mark.comment === comment));

  // An equal text keeps its points, whoever they were for.
  const withPoints = decisions.flatMap((decision) => {
    if (kept.includes(decision)) return decision;
    if (decision.what !== 'text') return [];

    const wrote = ({ owners }: Decision) => {
      const { typed, quiz } = week.zips.find((zip) => zip.owners[0] === owners[0] && zip.quiz)!;
      return `${typed} ${quiz!.text}`;
    };
    const { share } = kept.find((one) => one.what === 'text' && wrote(one) === wrote(decision))!;
    return { ...decision, share, comment: '' };
  });

  const opened = await Teacher.of(week, [...matches, ...old]);
  const seen = await opened.sees();
  for (const { people, total, label, feedback } of seen.filter((one) => one.senders.length > 0)) {
    const typed = week.zips.find(({ owners }) => owners.includes(people[0]!))!.typed;
    const isShared = week.zips.some((zip) => zip.typed === typed && !zip.owners.includes(people[0]!));
    if (week.people[people[0]!]!.isListed && (total !== null || !isShared))
      expect(total, `10: ${label}`).toBe(totalOf(week, people[0]!, withPoints));

    for (const { comment } of kept.filter(({ owners }) => !owners.includes(people[0]!)))
      expect(feedback, `10: the comments for ${label}`).not.toContain(comment);
  }

  opened.answersWhose(kept);
  await expectSettled(week, opened, withPoints);
}

test.for(SEEDS)(
  'law 9: an older key never replaces a newer one, or scores its question (seed %i)',
  async (seed) => {
    const below = randomBelow(seed);

    // Each version has another key, and some have a new question.
    const versions: { history: string[]; value: number; asked: string | undefined; text: string }[] = [];
    for (let nth = 0; nth < 4; nth++) {
      const parent = versions[below(versions.length || 1)];
      const asked = parent && below(2) === 0 ? `v${nth}` : parent?.asked;
      const asks = STRAGGLER.asks.map((ask) => (ask.number ? { ...ask, version: asked } : ask));
      const text = sealed({ asks }, '', { ...KEYS, asks: KEYS.asks.with(1, { id: 'when', value: nth }) });
      versions.push({ history: [...(parent?.history ?? []), `edit-${nth}`], value: nth, asked, text });
    }

    const files = await Promise.all(
      versions.map(({ history, text }, nth) => {
        const assignment = {
          identity: 'week-5',
          title: 'Week 5',
          lessons: [],
          exercises: [{ text }],
          history,
        };
        return write(`${nth}.course.json`, assignmentFileOf({ ...assignment, points: { straggler: 10 } }));
      }),
    );

    const [one, other, seen] = [below(4), below(4), versions[below(4)]!];
    const answer = JSON.parse(
      submission({ when: String(seen.value) }, { exercise: seen.text, run: {} }),
    ) as object;
    const made_for = {
      identity: 'week-5',
      title: 'Week 5',
      tasks: ['straggler'],
      version: seen.history.at(-1),
    };
    const upload = await write('ana.json', JSON.stringify({ ...answer, made_for }));

    const descends = (later: number, earlier: number) => versions[later]!.history.includes(`edit-${earlier}`);
    const newest = [one, other].find((nth) => descends(nth, one) && descends(nth, other));

    for (const order of [
      [one, other],
      [other, one],
    ]) {
      const exercises = order.flatMap((nth) => ['--exercise', files[nth]!]);
      const { stdout, stderr } = await call(['verify', upload, ...exercises, '--grades', '-']);
      if (newest === undefined) {
        expect([stdout, stderr]).toEqual(['', expect.stringContaining('nothing shows which is newer')]);
        continue;
      }

      const [{ Total }] = Papa.parse<{ Total: string }>(stdout, { header: true }).data as [{ Total: string }];
      const isKnown = descends(newest, seen.value);
      const hasKey = isKnown && versions[newest]!.asked === seen.asked;
      expect(Total, stderr).toBe(hasKey ? String(Number(newest === seen.value)) : '');
      expect(stderr.includes('Your private file may be older'), stderr).toBe(!isKnown);
    }
  },
);
