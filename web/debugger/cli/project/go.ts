/** Grades Go labs with the teacher's copy of the tests, on the same seeds for everyone. There is no sandbox. */
import { existsSync } from 'node:fs';
import { mkdir, realpath, writeFile } from 'node:fs/promises';
import { basename, dirname, join, relative, sep } from 'node:path';
import { reading } from '../../../cli/files';
import { Workspace } from '../go/workspace';
import { prepareWork } from '../go-test/folder';
import { foldersAt, severalPackages, testsInText } from '../go-test/folders';
import { settingsOf, type TestValues } from '../go-test/options';
import { firstSeed, verdictOfTest, withPlace, type TestResult } from '../go-test/results';
import { runTests } from '../go-test/runs';
import { firstError } from '../go-test/table';
import { PROGRAM_NAME, quoted } from '../../../cli/shell';
import { isOfTool } from '../../../src/share/program-files';
import { aboutUntested, isGoCode, withTeachersTests, type Files, type TeachersCopy } from './go-files';
import { hashOf, type ProjectOutcome, type ProjectGrader } from './grader';
import { childrenOf, filesBelow, newBudget, treeAt, type TreeFile } from './tree';

const MAX_DETAILS = 20;

export async function goGrader(path: string, options: TestValues): Promise<ProjectGrader> {
  const { plan, select } = settingsOf(options);
  const folders = await foldersAt(path, select);
  if (folders.length > 1) throw severalPackages(path, folders);

  const teacher = await reading(path, () => teachersCopy(folders[0]!));
  const testFiles = [...teacher.files].filter(
    ([file]) => dirname(file) === teacher.folder && file.endsWith('_test.go'),
  );

  return {
    tests: testFiles.flatMap(([, code]) => testsInText(code.toString())),
    hash: hashOf([plan, teacher.folder, hashOfFiles(teacher.files)]),
    // One submission's seeds already use all cores.
    jobs: 1,

    async prepare(submitted) {
      const own = await contentsOf(submitted, (file) => isGoCode(file) && !isOfTool(file));
      const files = withTeachersTests(own, teacher);
      const used = new Set(files.values());
      return {
        ran: [...own.keys()].filter((file) => used.has(own.get(file)!)),
        hash: hashOfFiles(files),
        ...aboutUntested(own, teacher, files, [...submitted.keys()]),
        run: (tests) => Workspace.with((workspace) => run({ ...teacher, files }, tests, options, workspace)),
      };
    },
  };
}

const hashOfFiles = (files: Files): string =>
  hashOf(Array.from(files, ([path, content]) => [path, content.toString('base64')]));

async function contentsOf(
  files: ReadonlyMap<string, TreeFile>,
  isWanted: (path: string) => boolean,
): Promise<Files> {
  const budget = newBudget();
  const contents = new Map<string, Buffer>();
  for (const [path, file] of files) {
    if (!isWanted(path)) continue;
    const blob = await reading(path, () => file.read(budget));
    contents.set(path, Buffer.from(await blob.arrayBuffer()));
  }
  return contents;
}

/** The labs up to 2020 have no go.mod, and keep their packages in `src`. */
function moduleOf(folder: string): string {
  for (let above = folder; above !== dirname(above); above = dirname(above)) {
    if (existsSync(join(above, 'go.mod'))) return above;
  }
  return basename(dirname(folder)) === 'src' ? dirname(folder) : folder;
}

/** Other files are left out, because the results and shards of this very command may be among them. */
const NEEDED_FILE = /\.go$|(^|\/)(go\.(mod|sum)$|testdata\/|vendor\/)/;

async function teachersCopy(path: string): Promise<TeachersCopy> {
  const tested = await realpath(path);
  const root = moduleOf(tested);
  const all = await filesBelow(await childrenOf(await treeAt(root)));
  return {
    files: await contentsOf(all, (file) => NEEDED_FILE.test(file)),
    folder: relative(root, tested).replaceAll(sep, '/') || '.',
  };
}

async function run(
  { files, folder }: TeachersCopy,
  tests: readonly string[],
  options: TestValues,
  workspace: Workspace,
): Promise<ProjectOutcome[]> {
  const root = join(await realpath(workspace.folder), 'submission', 'src');
  for (const [path, content] of files) {
    await mkdir(dirname(join(root, path)), { recursive: true });
    await writeFile(join(root, path), content);
  }
  const withoutRoot = (text: string): string => text.replaceAll(root + sep, '');

  const settings = settingsOf({
    ...options,
    run: `^(${tests.join('|')})$`,
    logs: join(workspace.folder, 'logs'),
  });
  // Ctrl+C ends the whole command, which later resumes with this submission.
  const work = await prepareWork(join(root, folder), workspace, settings, AbortSignal.any([]));
  if ('error' in work) {
    const error = withoutRoot(work.error);
    const cause = work.result === 'not tried' ? 'it was not tried' : 'it does not compile';
    const details = error.split('\n').slice(0, MAX_DETAILS);
    return tests.map(() => ({
      verdict: 'unjudged',
      reason: `${cause}: ${firstError(error)}`,
      details,
      replay: `${PROGRAM_NAME} test`,
    }));
  }

  const { seed, count } = settings.plan;
  const results = await runTests({ ...work, seeds: Array.from({ length: count }, (_, nth) => seed + nth) });
  return tests.map((name) =>
    outcomeOf(
      results.find((result) => result.name === name),
      withoutRoot,
    ),
  );
}

function outcomeOf(result: TestResult | undefined, withoutRoot: (text: string) => string): ProjectOutcome {
  if (result === undefined) return { verdict: 'unjudged', reason: 'the build leaves this test out' };

  const verdict = verdictOfTest(result);
  if (verdict === 'passed') return { verdict: 'solved', reason: '' };

  const { name, groups, runs, planned } = result;
  const [top] = groups;
  if (top === undefined) return { verdict: 'unjudged', reason: `the test was ${verdict}` };

  const problem = `Seed ${firstSeed(top)}: ${withoutRoot(withPlace(top))}`;
  const details = top.details.slice(0, MAX_DETAILS).map(withoutRoot);
  if (top.isReplayable === false)
    details.push('A second run of this seed was different, so it may not repeat.');

  const replay = `${PROGRAM_NAME} test --run ${quoted(`^${name}$`)} --seed ${firstSeed(top)}`;
  if (verdict !== 'failed') return { verdict: 'unjudged', reason: problem, details, replay };
  return {
    verdict: 'unsolved',
    reason: `${runs.failed} of ${planned} seeds failed. ${problem}`,
    details,
    replay,
  };
}
