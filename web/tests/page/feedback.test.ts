/** The page and `verify` write the same feedback, for every kind of task. */
import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { strFromU8, unzipSync } from 'fflate';
import { expect, onTestFinished } from 'vitest';
import { askExercise } from '../../src/engine/jobs/ask-exercise';
import { assignmentFileOf } from '../../src/share/assignment-link';
import { textOfQuestion } from '../../src/share/single-question';
import { logsBlock } from '../../src/share/text-blocks';
import { call } from '../command-line';
import { untouched } from '../homework';
import { saved } from '../parts/teach';
import { SALT, sealed, submission } from '../straggler';
import { realCore } from '../unit/real-core';
import { zipOf } from '../zips';
import { test } from './page';

const CASES = 'replica-v1-all-12';
const PUZZLES = 'puzzles-v2-winners-medium-2';

function classFiles() {
  const whom = { studentName: 'Ana', key: askExercise({ ask: 'key', salt: SALT }) };
  const own = sealed({ text: `These are the logs.\n${logsBlock('S1: 1 1 2\nS2: 1 1 2\nS3: 1')}` });
  const whatIf = textOfQuestion({
    id: 'change',
    title: 'A change',
    kind: 'what-if',
    task: { question: 'no-log-check' },
  });
  const ids = [CASES, PUZZLES, 'who-wins', 'find-the-bug', 'split-vote'];
  const exercises = [...ids.map((id) => ({ id })), { text: own }, { text: whatIf }];

  // Ana says yes to every request, and changes nothing.
  const cases = { exercise: CASES, ...whom };
  const answers = askExercise({ ask: 'cases', ...cases }).map(({ term, role, message }) =>
    message.kind.endsWith('reply') ? { term, role } : { term, role, reply: true },
  );
  const zip = zipOf({
    'cases.json': askExercise({ ask: 'submission', ...cases, answers }),
    'puzzles.json': untouched({ exercise: PUZZLES, ...whom }),
    'predicted.json': askExercise({
      ask: 'submission',
      exercise: 'who-wins',
      ...whom,
      draw: '1',
      answers: [],
    }),
    'hunted.json': untouched({ exercise: 'find-the-bug', ...whom }),
    'own.json': submission({ who: 's1', when: '1165' }, { exercise: own }),
  });
  return { zip, assignment: assignmentFileOf({ title: 'Week 6', key: whom.key, lessons: [], exercises }) };
}

const wordsOfText = (text: string): string[] => text.replace(/^ *\d+\. /gm, '').match(/[\p{L}\d]+/gu)!;

/** A drawing counts as its label. */
function wordsOfPage(html: string): string[] {
  const main = html.slice(html.indexOf('<main>')).replace(/<svg[^>]* aria-label="([^"]*)".*?<\/svg>/gs, '$1');
  return wordsOfText(main.replace(/<[^>]*>|&\w+;/g, '\n'));
}

test('both have the same words, and the right answers only on request', async ({ open }) => {
  (await realCore())();
  const { zip, assignment } = classFiles();
  const folder = await mkdtemp(join(tmpdir(), 'feedback-'));
  onTestFinished(() => rm(folder, { recursive: true }));
  await writeFile(join(folder, 'ana.zip'), zip);
  await writeFile(join(folder, 'course.json'), assignment);

  const page = await open({ at: '#teach.hand-ins' });
  const picker = page.getByLabel('Choose files…', { exact: true }).last();
  const drop = (name: string, content: string | Uint8Array) =>
    picker.setInputFiles([{ name, mimeType: 'text/plain', buffer: Buffer.from(content) }]);
  await drop('a.course.json', assignment);
  await page.getByText(/^Assignment: Week 6/).waitFor();
  await drop('a.salt.txt', SALT);
  await expect.poll(() => page.getByLabel('Salt', { exact: true }).inputValue()).toBe(SALT);
  await drop('ana.zip', zip);
  await page.getByText(/^5 files:/).waitFor();

  async function feedback(...options: string[]): Promise<string> {
    const assignment = ['--exercise', join(folder, 'course.json'), '--salt', SALT];
    const { status, stderr } = await call([
      'verify',
      join(folder, 'ana.zip'),
      ...assignment,
      '--grades',
      '-',
      '--feedback',
      folder,
      ...options,
    ]);
    expect(status, stderr).toBe(1);
    const text = await readFile(join(folder, 'ana.feedback.txt'), 'utf8');

    const pages = await saved(page, () => page.getByRole('button', { name: 'Feedback per student' }).click());
    const html = strFromU8(unzipSync(await readFile(pages))['ana.html']!);
    expect(wordsOfPage(html)).toEqual(wordsOfText(text.replace(/^Reference: .*/m, '')));
    return text;
  }

  const withheld = await feedback();
  expect(withheld).toMatch(/^You are the replica: all rules \(12 cases\): .*Case \d+ \(Wrong\)/ms);
  expect(withheld).toMatch(/These are the logs\.\s+S1: 1 1 2\s+S2: 1 1 2\s+S3: 1\s+1\. Who can win\?/);
  expect(withheld).not.toMatch(/(Raft’s|Right|Model|Expected) answer|Why:|The answer is|lacked this rule/);

  await page.getByRole('switch', { name: 'With answers and reasons' }).check();
  const released = await feedback('--with-answers');
  expect(released).toMatch(/Who leads at 4000 ms\? The answer is S[23]\./);
  expect(released).toMatch(/Your Raft lacked this rule: \w+ /);
  expect(released).toContain('Expected answer: Loses data.');

  // She kept her term, and also voted for an outdated log. Each mistake has its reason.
  expect(released).toMatch(
    /adopt term \d.* refuse S\d your vote\.\n( +(Why|The rule): .*\n){2,} +The rule: .*up.to.date/,
  );
});
