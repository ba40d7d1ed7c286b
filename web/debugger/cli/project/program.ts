/** Turns a submission's files into the Python or JavaScript program that we grade. */
import { gatherFolder, projectTextsOf, type Candidate } from '../../runtimes/gather';
import { languageOf, type Program } from '../../../src/files/program';
import { programOf } from '../../../src/share/program-files';
import { foldersMadeBy } from '../../runtimes/project/launcher';
import { filesRunBy, mainFileOf, MAX_SOURCES } from '../../runtimes/project/main-file';
import { withOwnFiles } from './own-files';
import { doubtAboutArchives, newBudget, type TreeFile } from './tree';

type Files = ReadonlyMap<string, TreeFile>;

export interface Submitted {
  program: Program;
  /** The main file, and what it imports. */
  ran: string[];
  /** Why a failure might not be the student's fault. */
  doubt: string | undefined;
  /** The working directory, if the code names files or folders that `grade --virtual` would not give it. */
  neededFolder?: string | undefined;
}

/** `gatherFolder` expects all files in one folder. */
const TOP = 'project/';

/** Whether a value of `--main` is the end of this path. */
export function endsWithName(path: string, name: string): boolean {
  const normalized = (text: string): string =>
    `/${text.replaceAll('\\', '/').replace(/^\.?\//, '')}`.normalize();
  return normalized(path).endsWith(normalized(name));
}

/** The files that `--main` names. A longer name is more specific, so it wins. */
function namedIn(files: Files, paths: readonly string[], names: readonly string[]): string[] {
  for (const name of names.toSorted((one, other) => other.length - one.length)) {
    if (paths.includes(name)) return [name];

    const fitting = paths.filter(
      (path) => endsWithName(path, name) || endsWithName(files.get(path)!.path, name),
    );
    if (fitting.length > 0) return fitting;
  }
  return [];
}

function doubtAbout({ main, files }: Program, paths: readonly string[]): string | undefined {
  if (/^\s*from\s+\./m.test(files[main]!))
    return `${main} belongs to a package, and our sandbox starts only files`;

  return doubtAboutArchives(paths);
}

/** Throws with the reason if the files hold no program, or several. */
export async function submittedProgram(files: Files, mainNames: readonly string[] = []): Promise<Submitted> {
  const budget = newBudget();
  const candidates: Candidate[] = [];
  for (const [path, file] of files) {
    const content = await file.read(budget).catch((failure: unknown) => failure as Error);
    candidates.push({ path, content, linkTarget: file.linkTarget?.bind(file) });
  }

  const project = await projectTextsOf(candidates);
  if (project.sources.size > MAX_SOURCES) throw new Error(`it has more than ${MAX_SOURCES} source files`);
  const chosen = mainFileOf(project, namedIn(files, [...project.sources.keys()], mainNames));

  const refusal = ({ place, message }: { place: string; message: string }): Error =>
    new Error(place === 'program' ? `it ${message}` : `${place.replace(TOP, '')}: ${message}`);

  const inTop = candidates.map((file) => ({ ...file, path: TOP + file.path }));
  const gathered = await gatherFolder(inTop, [], 'main' in chosen ? TOP + chosen.main : undefined);
  if ('place' in gathered) throw refusal(gathered);
  if ('candidates' in chosen)
    throw new Error(`it has several programs: ${chosen.candidates.join(', ')}. Name the file with --main`);

  const texts = Array.from(gathered.texts, ([path, text]) => [path.slice(TOP.length), text] as const);
  const code = programOf(Object.fromEntries(texts), chosen.main);
  if ('place' in code) throw refusal(code);

  const doubt = chosen.doubt ?? doubtAbout(code, [...files.keys()]);
  if (languageOf(code) === 'javascript') return { program: code, ran: [code.main], doubt };

  const data = candidates.filter(({ path }) => !project.scripts.has(path));
  const { program, withheld, usesOwnFiles } = await withOwnFiles(code, data, {
    workingFolder: chosen.folder,
    madeFolders: [...project.scripts].flatMap(([path, text]) => foldersMadeBy(path, text)),
  });
  const lack = withheld.length > 0 ? `our sandbox withheld ${withheld.join(', ')}` : undefined;
  return {
    program,
    ran: filesRunBy(chosen.main, project.sources),
    doubt: doubt ?? lack,
    neededFolder: usesOwnFiles ? chosen.folder : undefined,
  };
}
