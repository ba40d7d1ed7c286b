/** How to build and start a submission that cannot run in virtual time. */
import { readdir, readFile, stat } from 'node:fs/promises';
import { basename, dirname, join } from 'node:path';
import { isZipName } from '../../../src/files/decoded';
import { isLauncher, languageOfFile } from '../../../src/share/other-language';
import { changeTo, commandLines, programCall, quoted } from '../../../cli/shell';

const USUAL_LAUNCHER = '3700kvstore';

export interface Submission {
  /** Where CS 3700 would run make, and start the launcher. */
  folder: string;
  launcher: string;
  isPresent: boolean;
  /** The command that builds the launcher, if we know it. */
  build: string | undefined;
}

/** `path` is the submission's folder, or one of its files. */
export async function submissionAt(path: string, language: string | undefined): Promise<Submission> {
  const isFolder = (await stat(path)).isDirectory();
  const folder = isFolder ? await homeIn(path) : dirname(path);
  const names = await readdir(folder);
  const makefile = await makefileIn(folder);

  // A package of Go or Java may be called kvstore, too.
  const entries = await readdir(folder, { withFileTypes: true });
  const usual = entries.find(
    (entry) => !entry.isDirectory() && isLauncher(entry.name.replace(/\.exe$/, '')),
  )?.name;
  const present = isFolder || languageOfFile(path) !== undefined ? usual : basename(path);
  const launcher = present ?? launcherInMakefile(makefile) ?? USUAL_LAUNCHER;

  let build: string | undefined;
  if (makefile !== undefined) build = 'make';
  else if (present === undefined && language === 'Go') {
    // Windows only starts a file with this extension, and its shells do not expand `*.go`.
    const output = process.platform === 'win32' ? `${launcher}.exe` : launcher;
    const sources = names.filter((name) => name.endsWith('.go') && !name.endsWith('_test.go'));
    const inputs = names.includes('go.mod') || sources.length === 0 ? ['.'] : sources;
    build = `go build -o ${output} ${inputs.map(quoted).join(' ')}`;
  }
  return { folder, launcher, isPresent: present !== undefined, build };
}

export async function makefileIn(folder: string): Promise<string | undefined> {
  const name = (await readdir(folder).catch(() => [])).find((entry) => /^makefile$/i.test(entry));
  return name === undefined ? undefined : readFile(join(folder, name), 'utf8').catch(() => '');
}

export const launcherInMakefile = (text = ''): string | undefined => /\b\d{4}kvstore\b/.exec(text)?.[0];

/** `path` may also be a zip. The command comes last, to be pasted. */
export async function gradeAdvice(path: string, language: string | undefined): Promise<string> {
  const grade = (launcher: string): string =>
    `${programCall()} grade simple-1 ${quoted('--')} ${quoted(`./${launcher}`)}`;
  if (isZipName(path))
    return `To test it in real time, unpack and build it, then run in its folder:${commandLines([grade(USUAL_LAUNCHER)])}`;

  const { folder, launcher, isPresent, build } = await submissionAt(path, language);
  const steps = folder === '.' ? [] : [changeTo(folder)];
  if (build !== undefined) steps.push(build);
  else if (!isPresent)
    return `To test it in real time, build it as ${launcher}, then run:${commandLines([...steps, grade(launcher)])}`;

  if (await lacksExecuteBit(join(folder, launcher))) steps.push(`chmod +x ${quoted(launcher)}`);
  return `To test it in real time, run:${commandLines([...steps, grade(launcher)])}`;
}

/** An unpacked submission often lies one folder further down. */
async function homeIn(folder: string): Promise<string> {
  const entries = (await readdir(folder, { withFileTypes: true })).filter(
    ({ name }) => !/^(\.|__)/.test(name),
  );
  const isHome = (name: string): boolean => isLauncher(name) || /^makefile$/i.test(name);
  if (entries.some(({ name }) => isHome(name))) return folder;
  for (const { name } of entries.filter((entry) => entry.isDirectory()))
    if ((await readdir(join(folder, name)).catch(() => [])).some(isHome)) return join(folder, name);
  return folder;
}

async function lacksExecuteBit(path: string): Promise<boolean> {
  const file = await stat(path).catch(() => null);
  return process.platform !== 'win32' && file !== null && (file.mode & 0o100) === 0;
}
