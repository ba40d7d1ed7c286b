/**
 * Chooses the file that a student meant to be started. Projects often hold old copies and the handout too. The debugger
 * may guess among them, because its user sees the guess. A grader may not.
 */
import { importsOf } from '../python/imports';
import { isLauncher, startsPrograms } from '../../../src/share/other-language';
import { mainOf, MAX_FILES, moduleOf } from '../../../src/share/program-files';
import { isMakefile, launchesOfMakefile, launchesOfScript, type Launch } from './launcher';
import { omittedFileOf, omittedPartOf } from './omitted';
import { dirname, isInside } from './paths';

type Texts = ReadonlyMap<string, string>;

export interface ProjectTexts {
  /** The Python and JavaScript files that could be started. */
  sources: Texts;
  /** Makefiles, and launchers that start another file. */
  scripts: Texts;
}

export interface MainFile {
  main: string;
  /** The working directory. */
  folder: string;
  /** Why a failure might not be the student's fault. */
  doubt?: string | undefined;
}

export interface Unclear {
  candidates: string[];
}

/** Comparing more source files with each other would take too long. */
export const MAX_SOURCES = 5 * MAX_FILES;

const depthOf = (path: string): number => path.split('/').length;

/** The items that pass the test, or all of them if none does. */
function preferring<Item>(items: readonly Item[], test: (item: Item) => boolean): readonly Item[] {
  return items.some(test) ? items.filter(test) : items;
}

/** A file and what it imports, directly or through other files. */
export function filesRunBy(main: string, sources: Texts): string[] {
  const modules = new Map<string, string[]>();
  for (const path of sources.keys()) {
    const name = moduleOf(path);
    if (path.endsWith('.py')) modules.set(name, [...(modules.get(name) ?? []), path]);
  }
  const found = new Set([main]);

  for (const importer of found) {
    const names = new Set(importsOf(sources.get(importer)!));
    for (const name of names) {
      const named = modules.get(name) ?? [];
      const near = preferring(named, (path) => isInside(dirname(main), path));
      const isReachable = (path: string): boolean =>
        dirname(path) === dirname(importer) || names.has(moduleOf(dirname(path)));
      for (const path of preferring(near, isReachable)) found.add(path);
    }
  }
  return [...found];
}

const TEST_FILE = /(^|\/)(tests?\/|test[^/]*$)|[_.]test\.\w+$/i;
export const STARTS_REPLICA = /\b(argv|parse_(known_)?args|click|typer)\b|extends Server\b|\(Server\)/;

/** CS 3700's handout neither votes nor redirects, and a program that does neither passes no test. */
export const hasRaft = (code: string): boolean => /vote|redirect/i.test(code);

const codeRunBy = (main: string, sources: Texts): string =>
  filesRunBy(main, sources)
    .map((path) => sources.get(path))
    .join('\n');

/** The different programs in a project, each by its main file. */
function programsIn(sources: Texts): string[] {
  const all = [...sources.keys()].sort((one, other) => depthOf(one) - depthOf(other));
  const code = new Map(all.map((path) => [path, codeRunBy(path, sources)]));

  let paths = preferring(all, (path) => hasRaft(code.get(path)!));
  paths = preferring(paths, (path) => !TEST_FILE.test(path));
  paths = preferring(paths, (path) => STARTS_REPLICA.test(code.get(path)!));

  const imported = new Set(paths.flatMap((path) => filesRunBy(path, sources).slice(1)));
  paths = preferring(paths, (path) => !imported.has(path) || sources.get(path)!.includes('__main__'));

  return paths.filter((path) => path === paths.find((copy) => code.get(copy) === code.get(path)));
}

function launchOfSource(path: string, sources: Texts): Launch {
  // A zip may hold a link as a copy of its target, and `mainOf` knows when to start the target instead.
  const likeliest = mainOf(sources)!;
  const isTarget = isLauncher(path) && !isLauncher(likeliest) && sources.get(likeliest) === sources.get(path);
  return { main: isTarget ? likeliest : path, script: path, folder: dirname(path), before: [], after: [] };
}

/** What the project says should be started, most binding first. CS 3700 runs `make`, and then the launcher. */
function instructionsIn({ sources, scripts }: ProjectTexts): Launch[][] {
  const paths = [...sources.keys()];
  const built: Launch[] = [];
  const launched = paths.filter(isLauncher).map((path) => launchOfSource(path, sources));
  const run: Launch[] = [];

  for (const [path, text] of scripts) {
    if (isMakefile(path)) {
      const launches = launchesOfMakefile(path, text, paths);
      built.push(...launches.built);
      run.push(...launches.run);
    } else {
      launched.push(...launchesOfScript(path, text, paths));
    }
  }

  const named = paths.filter((path) => /(^|\/)\d{4}kvstore\.\w+$/.test(path));
  return [built, launched, run, named.map((path) => launchOfSource(path, sources))];
}

const mainsOf = (launches: readonly Launch[]): string[] => [...new Set(launches.map(({ main }) => main))];

/** `named` are the project's source files that the teacher has named. */
export function mainFileOf(project: ProjectTexts, named: readonly string[] = []): MainFile | Unclear {
  const { sources, scripts } = project;
  const instructions = instructionsIn(project);

  const start = (main: string, doubt?: string): MainFile => {
    const launch = instructions.flat().find((one) => one.main === main);
    const code = codeRunBy(main, sources);
    const omitted = launch && omittedPartOf(launch, scripts.get(launch.script) ?? '', code);
    return {
      main,
      folder: launch?.folder ?? dirname(main),
      doubt: doubt ?? omitted ?? omittedFileOf(scripts, sources, code),
    };
  };
  if (named.length > 0) return named.length === 1 ? start(named[0]!) : { candidates: [...named] };

  const programs = programsIn(sources);
  const isRaft = (main: string): boolean => hasRaft(codeRunBy(main, sources));

  const unfollowed = [...scripts.keys()].find(
    (path) => isLauncher(path) && !instructions.flat().some(({ script }) => script === path),
  );
  const doubt = unfollowed && `it is unclear whether ${unfollowed} starts this program`;

  // A launcher in `old` or `handout` says nothing about the programs outside that folder.
  const isInCharge = ({ script, main }: Launch): boolean =>
    programs.every((other) => other === main || isInside(dirname(script), other));
  const binding = instructions
    .map((launches) => launches.filter(isInCharge))
    .find(({ length }) => length > 0);
  if (binding === undefined)
    return programs.length === 1 ? start(programs[0]!, doubt) : { candidates: programs };

  const [main, ...others] = mainsOf(binding) as [string, ...string[]];
  if (others.length > 0) return { candidates: [main, ...others] };

  // The handout's launcher often stays behind, but a launcher may also load its Raft in a way that we do not see.
  // A name such as `3700kvstore.py` is only a hint.
  const isHint = binding[0]!.script === main && !isLauncher(main);
  const rivals = isRaft(main) && !isHint ? mainsOf(instructions.flat()) : programs;
  const textsRun = new Set(filesRunBy(main, sources).map((path) => sources.get(path)));
  const rival = rivals.filter((other) => isRaft(other) && !textsRun.has(sources.get(other))).join(' or ');
  return start(main, rival ? `the student may have meant ${rival}. Name the file with --main` : doubt);
}

/** How much a file looks like a replica. A client may follow redirects, but it never votes. */
function replicaRank(path: string, sources: Texts): number {
  const code = codeRunBy(path, sources);
  const votes = /vote/i.test(code);
  if (!STARTS_REPLICA.test(code)) return votes ? 1 : 0;
  if (votes) return 3;
  return hasRaft(code) ? 2 : 1;
}

/** The programs that look more like a replica than `main`. A Makefile may start a demo or a client, for example. */
function likelierThan(main: string, sources: Texts): string[] {
  // CS 3700 starts this file, and it may read its arguments in a way that we do not know.
  if (isLauncher(main) && hasRaft(codeRunBy(main, sources))) return [];

  const rank = replicaRank(main, sources);
  const isLikelier = (path: string): boolean => !TEST_FILE.test(path) && replicaRank(path, sources) > rank;

  // A launcher may load its Raft by name, in a way that we do not follow.
  const quoted = isLauncher(main) ? sources.get(main)!.split(/['"]/) : [];
  const isLoaded = (path: string): boolean => quoted.includes(path) || quoted.includes(moduleOf(path));

  const likelier = programsIn(sources).filter(isLikelier);
  return likelier.some(isLoaded) ? [] : likelier;
}

function guessAmong(candidates: readonly string[], sources: Texts): string | undefined {
  const startable = candidates.filter((path) => !startsPrograms(sources.get(path)!));
  return mainOf(new Map(startable.map((path) => [path, sources.get(path)!])));
}

/** The grader's choice, unless that is no replica. Where the grader would not choose, this guesses by the names. */
export function likeliestMainOf(project: ProjectTexts): string | undefined {
  const { sources } = project;
  const chosen = sources.size > MAX_SOURCES ? { candidates: [...sources.keys()] } : mainFileOf(project);
  const main = 'main' in chosen ? chosen.main : guessAmong(chosen.candidates, sources);
  if (main === undefined || sources.size > MAX_SOURCES) return main;

  const likelier = likelierThan(main, sources);
  return likelier.length === 1 ? likelier[0] : (guessAmong(likelier, sources) ?? main);
}
