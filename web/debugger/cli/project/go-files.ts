/** Puts a student's Go code together with the teacher's tests. All paths use "/". No I/O. */
import { posix } from 'node:path';
import TESTER_FILES from '../../../../crate/programs/src/protocols/recorded/tester_files.txt?raw';

const { basename, dirname, join } = posix;

export type Files = ReadonlyMap<string, Buffer>;

export interface TeachersCopy {
  /** By their paths in the module. */
  files: Files;
  /** The tested package's folder in the module, or ".". */
  folder: string;
}

const ROLES = Array.from(TESTER_FILES.matchAll(/^([a-z]+) (\S+)/gm), ([, role, text]) => ({
  role,
  text: text!,
}));

/** The tests judge a history by these packages' models. */
const MODELS = /^\/models1?\//;

export const isGoCode = (path: string): boolean => path.endsWith('.go') && !path.endsWith('_test.go');

function isOfMitTester(path: string): boolean {
  const end = `/${basename(dirname(path))}/${basename(path)}`;
  const role = ROLES.find(({ text }) => end.includes(text))?.role ?? 'student';
  return role !== 'student' || MODELS.test(end);
}

const packageIn = (code: Buffer): string | undefined =>
  /^\ufeff?package\s+(\w+?)(?:_test)?\b/m.exec(code.toString())?.[1];

/** The student's folder with the tested package. */
function testedFolder(own: Files, { files, folder }: TeachersCopy): string {
  const [, test] = [...files].find(([path]) => dirname(path) === folder && path.endsWith('_test.go'))!;
  const name = packageIn(test);

  const paths = [...own].filter(([, code]) => packageIn(code) === name).map(([path]) => dirname(path));
  const all = [...new Set(paths)];
  const fitting = all.filter((one) => `/${one}`.endsWith(`/${folder}`));
  const [found, another] = fitting.length > 0 ? fitting : all;

  if (found === undefined) throw new Error(`it has no Go code in package ${name}`);
  if (another !== undefined) throw new Error(`it has package ${name} in both ${found} and ${another}`);
  return found;
}

/** The student's code by its paths in the teacher's module. */
function placedInModule(own: Files, teacher: TeachersCopy): Files {
  const tested = testedFolder(own, teacher);
  const placed = new Map<string, Buffer>();
  for (const [path, code] of own) {
    const target = join(teacher.folder, posix.relative(`/${tested}`, `/${path}`));
    if (!target.startsWith('../')) placed.set(target, code);
  }
  return placed;
}

/**
 * `own` has the student's Go files without their tests. The teacher's copy may hold a solution, so none of its code
 * stays in a package that the student has submitted.
 */
export function withTeachersTests(own: Files, teacher: TeachersCopy): Files {
  const isLab = [...teacher.files.keys()].some((path) => basename(dirname(path)) === 'labrpc');
  const isTeachers = (path: string): boolean =>
    teacher.files.has(path) && (!isGoCode(path) || (isLab && isOfMitTester(path)));

  const files = new Map([...placedInModule(own, teacher)].filter(([path]) => !isTeachers(path)));
  const submitted = new Set([teacher.folder, ...Array.from(files.keys(), (path) => dirname(path))]);
  const withDebugPrint = [...files]
    .filter(([, code]) => code.includes('func DPrintf'))
    .map(([path]) => dirname(path));

  for (const [path, content] of teacher.files) {
    // Many students upload only raft.go, which needs the handout's `DPrintf`.
    const isHelper = isLab && basename(path) === 'util.go' && !withDebugPrint.includes(dirname(path));
    const isNeeded = isTeachers(path) || isHelper || !submitted.has(dirname(path));
    if (isNeeded && !files.has(path)) files.set(path, content);
  }
  return files;
}
