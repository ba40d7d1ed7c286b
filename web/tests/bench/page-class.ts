/** How the time from a dropped Canvas export to a filled gradebook grows with the class. */
import { strToU8, zipSync } from 'fflate';
import { askExercise } from '../../src/engine/jobs/ask-exercise';
import { realCore } from '../unit/real-core';
import { median, type Bench } from './page-bench';

const ANSWERS = [
  { question: 'possible' as const, possible: true, reason: null },
  { question: 'winners' as const, winners: [0] },
  { question: 'safe' as const, index: 1 },
];

function filesOfClass(students: number) {
  const uploads: Record<string, Uint8Array> = {};
  const classList = ['Student,ID,SIS Login ID,Section'];
  for (let id = 1; id <= students; id++) {
    const files: Record<string, Uint8Array> = {};
    for (const answer of ANSWERS) {
      const exercise = `puzzles-v1-${answer.question}-medium-1`;
      const text = askExercise({
        ask: 'submission',
        exercise,
        studentName: `Student ${id}`,
        answers: [answer],
      });
      files[`${exercise}.json`] = strToU8(text);
    }
    uploads[`student${id}_${id}_900${id}_work.zip`] = zipSync(files);
    classList.push(`Student ${id},${id},,A`);
  }
  return [
    { name: 'submissions.zip', mimeType: 'application/zip', buffer: Buffer.from(zipSync(uploads)) },
    { name: 'gradebook.csv', mimeType: 'text/csv', buffer: Buffer.from(classList.join('\n')) },
  ];
}

async function timeClass({ browser, address }: Bench, students: number): Promise<number> {
  const files = filesOfClass(students);
  const page = await browser.newPage({ reducedMotion: 'reduce' });
  page.setDefaultTimeout(600_000);
  await page.goto(`${address}#teach`);
  await page.getByRole('radio', { name: 'Submissions' }).check();
  const began = performance.now();
  await page.getByLabel('Choose files…', { exact: true }).last().setInputFiles(files);
  await page.locator('.class-list-part button.primary:enabled').waitFor();
  const took = performance.now() - began;
  const said = await page.locator('.class-list-part').innerText();
  if (!said.includes(`${students.toLocaleString('en')} of`)) throw new Error(`not all were graded: ${said}`);
  await page.close();
  return took;
}

export async function gradeClass(bench: Bench): Promise<Record<string, number>> {
  (await realCore())();
  const small: number[] = [];
  const large: number[] = [];
  for (let round = 0; round < bench.rounds; round++) {
    small.push(await timeClass(bench, 200));
    large.push(await timeClass(bench, 2_000));
  }
  return { 'class-200-ms': median(small), 'class-2000-ms': median(large) };
}
