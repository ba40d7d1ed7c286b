/** Puts a student's Go code together with the teacher's tests. All paths use "/". No I/O. */
import { posix } from 'node:path';
import TESTER_FILES from '../../../../crate/programs/src/protocols/recorded/tester_files.txt?raw';
import type { Prepared } from './grader';
import { archivesAmong, doubtAboutArchives } from './tree';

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

/** Line ends differ between copies that were made on different systems. */
const textOf = (code: Buffer): string => code.toString().replaceAll('\r', '');

const filesIn = (files: Files, folder: string): Buffer[] =>
  [...files].filter(([path]) => dirname(path) === folder).map(([, code]) => code);

/** Whether the folder has code that the other one lacks. */
function addsTo(own: Files, folder: string, other: string): boolean {
  const known = new Set(filesIn(own, other).map(textOf));
  return filesIn(own, folder).some((code) => !known.has(textOf(code)));
}

const foldersOfPackage = (own: Files, name: string | undefined): string[] => [
  ...new Set([...own].filter(([, code]) => packageIn(code) === name).map(([path]) => dirname(path))),
];

const folderName = (folder: string): string => (folder === '.' ? 'the top folder' : folder);

/** The student's folder with the tested package. */
function testedFolder(own: Files, { files, folder }: TeachersCopy): string {
  const [, test] = [...files].find(([path]) => dirname(path) === folder && path.endsWith('_test.go'))!;
  const name = packageIn(test);

  const all = foldersOfPackage(own, name);
  if (all.length === 0) throw new Error(`it has no Go code in package ${name}`);

  const fitting = all.filter((one) => `/${one}`.endsWith(`/${folder}`));
  const candidates = fitting.length > 0 ? fitting : all;
  const found = candidates.find((one) => candidates.every((other) => !addsTo(own, other, one)));
  if (found === undefined)
    throw new Error(`it has different versions of package ${name} in ${all.map(folderName).join(' and ')}`);
  return found;
}

/** Where a path of the student's lies in the teacher's module. */
const placeOf = (path: string, tested: string, teacher: TeachersCopy): string =>
  join(teacher.folder, posix.relative(`/${tested}`, `/${path}`));

/** The student's code by its paths in the teacher's module. */
function placedInModule(own: Files, teacher: TeachersCopy): Files {
  const tested = testedFolder(own, teacher);
  const placed = new Map<string, Buffer>();
  for (const [path, code] of own) {
    const target = placeOf(path, tested, teacher);
    if (!target.startsWith('../')) placed.set(target, code);
  }
  return placed;
}

/** The tested folder and those that it imports, directly or through others. */
function foldersBuilt(module: Files, tested: string): Set<string> {
  const all = new Set(Array.from(module.keys(), (path) => dirname(path)));
  // No import ends in a dot, but many other strings do.
  all.delete('.');

  const built = new Set([tested]);
  for (const importer of built) {
    const code = filesIn(module, importer).join('\n');
    for (const folder of all)
      if (['/', '"'].some((start) => code.includes(`${start}${folder}"`))) built.add(folder);
  }
  return built;
}

/** Whether the student has changed nothing in this folder of the module. An editor may have changed the spacing. */
function equalsHandout(module: Files, teacher: TeachersCopy, folder: string): boolean {
  const withoutSpaces = (code: Buffer): string => code.toString().replace(/\s/g, '');
  const handout = new Set(filesIn(teacher.files, folder).map(withoutSpaces));
  return filesIn(module, folder).every((code) => handout.has(withoutSpaces(code)));
}

/**
 * What the parts of a submission that we do not test mean for its grade. The handout often stays in its place, and the
 * real work lies in another folder or in an archive. `module` is the result of `withTeachersTests`.
 */
export function aboutUntested(
  own: Files,
  teacher: TeachersCopy,
  module: Files,
  paths: readonly string[],
): Pick<Prepared, 'doubt' | 'untested'> {
  const untested = new Set<string>();
  const tested = testedFolder(own, teacher);
  const built = foldersBuilt(module, teacher.folder);
  const used = new Set(module.values());

  for (const [path, code] of own) {
    const folder = dirname(path);
    if (!used.has(code) || !built.has(placeOf(folder, tested, teacher))) continue;

    const name = packageIn(code);
    // The handout itself may have several packages of one name.
    const isElsewhere = (other: string): boolean => {
      const place = placeOf(other, tested, teacher);
      const isInHandout = filesIn(teacher.files, place).some((file) => packageIn(file) === name);
      return !isInHandout && !built.has(place);
    };
    const rivals = foldersOfPackage(own, name).filter(
      (other) => isElsewhere(other) && addsTo(own, other, folder),
    );
    if (rivals.length > 0 && equalsHandout(module, teacher, placeOf(folder, tested, teacher))) {
      const meant = rivals.map(folderName).join(' or ');
      return {
        doubt: `we tested package ${name} in ${folderName(folder)}, and the student may have meant ${meant}`,
      };
    }
    for (const rival of rivals) untested.add(`another version of package ${name} in ${folderName(rival)}`);
  }

  const doubt = doubtAboutArchives(paths);
  if (doubt && equalsHandout(module, teacher, teacher.folder)) return { doubt };

  // We tested the student's own work, so an older copy or a compressed log is no reason for a blank.
  for (const archive of archivesAmong(paths)) untested.add(`the archive ${archive}`);
  return untested.size > 0 ? { untested: [...untested] } : {};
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
