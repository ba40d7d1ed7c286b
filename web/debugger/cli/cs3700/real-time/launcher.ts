/** Finds the command that starts a replica which cannot run in virtual time. */
import { existsSync } from 'node:fs';
import { stat } from 'node:fs/promises';
import { basename, dirname, extname, join } from 'node:path';
import { isZipName } from '../../../../src/files/decoded';
import { languageOf, type Program } from '../../../../src/files/program';
import { isLauncher, startsPrograms } from '../../../../src/share/other-language';
import { isSource } from '../../../../src/share/program-files';
import { beginningOf } from '../../../../cli/files';
import { OtherLanguage, programAt } from '../../programs/read-program';
import { launcherInMakefile, makefileIn, submissionAt, type Submission } from '../../programs/real-time';
import { foldersAround, pathOf } from '../../../../cli/paths';
import { callOn, changeTo, commandLines, quoted } from '../../../../cli/shell';
import { Failure } from '../../../../cli/status';

export interface Launcher {
  /** Where the replicas start. */
  folder: string;
  /** The port and the IDs follow these words. */
  call: string[];
  /** The commands that build the program, if we know them. */
  build: string[] | undefined;
}

/** For a project without a Makefile. */
const BUILD_TOOLS = [
  { file: 'Cargo.toml', build: ['cargo build --release'], start: 'target/release/NAME' },
  { file: 'pom.xml', build: ['mvn package'], start: 'java -jar target/NAME.jar' },
  { file: 'build.gradle', build: ['gradle jar'], start: 'java -jar build/libs/NAME.jar' },
  { file: 'CMakeLists.txt', build: ['cmake -B build', 'cmake --build build'], start: 'build/NAME' },
];

const buildToolIn = (folder: string) => BUILD_TOOLS.find(({ file }) => existsSync(join(folder, file)));

export const buildsLauncher = async (folder: string): Promise<boolean> =>
  launcherInMakefile(await makefileIn(folder)) !== undefined;

/** No shell reads the command, but quotes keep a word together. */
export async function launcherOfCommand(folder: string, command: string): Promise<Launcher> {
  if (!(await stat(folder)).isDirectory())
    throw new Failure(`${folder} is a file. With --command, name the folder in which that command runs`);

  const words = command.match(/(?:"[^"]*"|'[^']*'|\S)+/g) ?? [];
  const call = words.map((word) => word.replace(/"([^"]*)"|'([^']*)'/g, '$1$2'));
  if (!call[0]) throw new Failure('--command is empty: write the command that starts one replica');

  const build = (await makefileIn(folder)) === undefined ? buildToolIn(folder)?.build : ['make'];
  return { folder, call, build };
}

/** Undefined if the path is a matter for virtual time. Throws a `Failure` if the program has to be built first. */
export async function launcherAt(path: string): Promise<Launcher | undefined> {
  if (isZipName(path)) return undefined;

  const read = await programAt(path, 'check').catch((failure: unknown) => ({ failure }));
  if ('program' in read && !usesNodeSockets(read.program)) return undefined;

  const refusal = 'failure' in read && read.failure instanceof OtherLanguage ? read.failure : undefined;
  const submission = await submissionAt(path, refusal?.language);
  const { folder, launcher, isPresent } = submission;

  // A file such as notes.txt is no program at all.
  const isNamed = refusal !== undefined && ['', '.exe', '.sh', '.cmd', '.bat'].includes(extname(launcher));
  if (isPresent && (isLauncher(launcher) || isNamed) && !(await isPythonReplica(join(folder, launcher))))
    return {
      folder,
      call: [`./${launcher}`],
      build: submission.build ? [submission.build] : buildToolIn(folder)?.build,
    };

  if ('program' in read) {
    const main = pathOf(read.program.main, foldersAround(path, read.program.main), path);
    return { folder: dirname(main), call: [process.execPath, basename(main)], build: undefined };
  }

  if (refusal?.language !== undefined) throw new Failure(buildAdvice(submission, refusal.language));
  return undefined;
}

/** Our own runtime for JavaScript has no modules of Node. */
const usesNodeSockets = (program: Program): boolean =>
  languageOf(program) === 'javascript' &&
  Object.values(program.files).some((text) => /(require\(|import\(|from)\s*['"](node:)?dgram['"]/.test(text));

async function isPythonReplica(file: string): Promise<boolean> {
  const text = new TextDecoder().decode(await beginningOf(file, 100_000).catch(() => undefined));
  return (
    !text.includes('\0') &&
    !/^#!.*\bnode\b/.test(text) &&
    isSource(basename(file), text) &&
    !startsPrograms(text)
  );
}

function buildAdvice({ folder, launcher, build }: Submission, language: string): string {
  const lead = `This program is written in ${language}, and has no ${launcher} that starts it.`;
  const enter = folder === '.' ? [] : [changeTo(folder)];
  if (build !== undefined) return `${lead} Build it, and then check again:${commandLines([...enter, build])}`;

  const tool = buildToolIn(folder);
  const check = `${callOn('check', tool ? '.' : folder)} --command ${quoted(tool?.start ?? 'COMMAND')}`;
  const steps = tool ? [...enter, ...tool.build, check] : [check];
  return `${lead} Build it, and then name the command that starts one replica:${commandLines(steps)}`;
}
