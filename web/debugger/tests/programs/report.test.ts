/** What the report of a bug says about its run. */
import { expect, test } from 'vitest';
import { foundIn, replayOf } from '../../grading/found-schedule';
import { fullReportOf } from '../../grading/full-report';
import { programFile, readProgramFile, type SharedProgram } from '../../../src/share/shared-program';
import { BUGS } from './rafts/rafts';
import { planForCs3700, searched } from './run';
import { edited } from './wrong-solutions';

async function reportOf(id: string) {
  const { program } = BUGS.find((bug) => bug.name === `javascript-${id}`)!;
  const found = (await searched(program, planForCs3700({ seeds: 48 }))).found!;
  const report = fullReportOf(found, program.files)!;
  const { label, facts, lines, place, sentAt } = report.excerpts.at(-1)!;
  const code = lines.find(({ number }) => number === place.line)!.text;
  return { program, found, report, label, code, sentAt, facts: facts.join('\n') };
}

test('a removed entry comes with the late message, the entry’s history and all logs; a file keeps them', async () => {
  const { program, found, report, label, code, facts, sentAt } = await reportOf('always-cuts');
  const entry = /entry (\d+)/.exec(report.headline)![1]!;
  expect(code).toContain('entries.length = prefixLen');
  expect(label).toMatch(/^log was \[(.*), t\d+[^,]*\], is \[\1\]$/);
  expect(facts).toMatch(/was handling log_request\{.*prefixLen: \d+.*\} from \d+\.\nThat message came late/);
  expect(facts).toContain(`stored entry ${entry} in between`);
  expect(sentAt?.file).toBe(program.main);
  const seen = report.events.filter(({ kind }) => kind === 'election' || kind === 'entry');
  expect(seen.map(({ text }) => text).join('\n')).toMatch(
    /becomes the leader.*appends.*store.*on log_request/s,
  );
  expect(seen.filter(({ kind, text }) => kind === 'entry' && !text.includes(`entry ${entry} `))).toEqual([]);
  const { head, rows, marked } = report.logs!;
  expect(marked.map((column) => head[column])).toEqual([entry]);
  expect(rows.filter((row) => row[marked[0]!] === '').map(([name]) => name)).toContain(found.fault.replica);
  const file = programFile({ ...program, ...replayOf(found, program.files), meanings: {} });
  const read = foundIn(readProgramFile(file) as SharedProgram)!;
  expect(fullReportOf(read, program.files)).toMatchObject({ ...report, notes: expect.anything() as unknown });
});

test('a vote of an old term comes with the request that it answers', async () => {
  const { report, facts } = await reportOf('counts-old-votes');
  const [, then, now] = /the reply to ask_vote\{.*in term (\d+)\. It is now in term (\d+)/.exec(facts)!;
  expect(Number(then)).toBeLessThan(Number(now));
  expect(report.headline).toContain(`leads term ${now!}`);
  expect(report.excerpts.map(({ place }) => place.function)).toEqual(['countVote', 'promote']);
});

test('a leader that misses its own put is told to check how it applies entries', async () => {
  const program = edited(
    'javascript',
    "if (op === 'put') this.store",
    "if (op === 'put' && !this.store.has(key)) this.store",
  );
  const found = (await searched(program, planForCs3700({ seeds: 8, faults: [] }))).found!;
  const { title, rule } = fullReportOf(found, program.files)!;
  expect([title, rule]).toEqual(['Stale read', expect.stringContaining('Apply each committed entry once')]);
});

test('a forgotten vote comes with the state before the crash and after it', async () => {
  const { facts, report } = await reportOf('vote-not-saved');
  expect(report.excerpts[0]!.intro).toContain('We cannot see whether a save followed it');
  expect(facts).toMatch(/When it crashed.*votedFor \d+.*\nAfter its restart.*votedFor nobody/);
});

test('a follower that keeps a conflicting entry gets one report, at the line that stores entries', async () => {
  const program = edited('javascript', 'this.log[index]?.term === entry.term', 'this.log[index]');
  const { bugs } = await searched(program, { ...planForCs3700({ seeds: 26 }), all: true });
  expect(bugs).toMatchObject([
    { found: { fault: { name: 'Conflict accepted', place: { function: 'takeEntries' } } } },
  ]);
});
