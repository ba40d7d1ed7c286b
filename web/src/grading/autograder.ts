/** The files of an autograder for Gradescope. The page and the command line write the same ones. */
import { zipSync, type ZipOptions } from 'fflate';
import { PYTHON_FILES, PYTHON_FOLDER } from '../share/python-files';
import type { Points } from '../share/assignment';
import { withoutSteps } from '../share/submission-files';
import type { Spellings } from '../share/salt-spellings';
import { STEPS } from './steps';
import type { AssignmentName } from '../share/assignment-id';

/** When Gradescope shows results to students, in the words of its autograder specification. */
export const VISIBILITIES = ['visible', 'after_due_date', 'after_published', 'hidden'] as const;

export type Visibility = (typeof VISIBILITIES)[number];

/** A student who sees each result at once can try every answer. */
export const DEFAULT_VISIBILITY: Visibility = 'after_due_date';

/** The assignment settings stored in the autograder. */
export interface AutograderSettings {
  salts: Spellings;
  /** The texts of exercises and steps that are not bundled. */
  own: readonly string[];
  /** Their earlier versions, oldest first. */
  earlier?: readonly string[];
  /** The ids of the required exercises; empty to accept any. */
  expected: string[];
  /** What a task is worth, unless `pointsByTask` names it. */
  points: number;
  pointsByTask?: Points;
  assignments?: AssignmentName[];
  /** The autograder's timeout in Gradescope's settings. */
  minutes: number;
  /** Without it, Gradescope shows results at once. */
  visibility?: Visibility;
}

export const SETTINGS_FILE = 'course.json';

/** Gradescope's own default. */
export const DEFAULT_MINUTES = 10;

const SETUP = `#!/usr/bin/env bash
# Gradescope runs this once, as root on Ubuntu, when it builds the autograder: it needs Node 26 or later.
set -euo pipefail
if ! node -e 'process.exit(parseInt(process.versions.node) >= 26 ? 0 : 1)' 2>/dev/null
then
  apt-get update
  # Node links to libatomic.
  apt-get install -y ca-certificates curl libatomic1
  curl -fsSL https://deb.nodesource.com/setup_26.x | bash -
  apt-get install -y nodejs
fi
`;

const RUN = `#!/usr/bin/env bash
# Gradescope runs this for each submission. AUTOGRADER is there for trying it elsewhere.
set -euo pipefail
autograder="\${AUTOGRADER:-/autograder}"
mkdir -p "$autograder/results"
node "$autograder/source/cli.mjs" gradescope "$autograder/source" \\
  --grade "$autograder/submission" --out "$autograder/results/results.json"
`;

/** The files of an autograder by their names. */
export type AutograderFiles = Map<string, Uint8Array>;

/** Reads a file of the built site, by its path in the site. */
export type ReadSiteFile = (name: string) => Promise<Uint8Array>;

export async function autograder(settings: AutograderSettings, read: ReadSiteFile): Promise<AutograderFiles> {
  const bytes = (text: string): Uint8Array => new TextEncoder().encode(text);
  const { own, expected } = settings;
  const runsCode = withoutSteps(own).length < own.length || STEPS.some(({ id }) => expected.includes(id));
  const python = runsCode ? PYTHON_FILES.map((name) => PYTHON_FOLDER + name) : [];
  const files: AutograderFiles = new Map([
    ['setup.sh', bytes(SETUP)],
    ['run_autograder', bytes(RUN)],
    [SETTINGS_FILE, bytes(`${JSON.stringify(settings, null, 2)}\n`)],
  ]);
  for (const name of ['package.json', ...python]) files.set(name, await read(name));
  for (const script of ['cli.mjs', 'cli-main.mjs']) await addScript(script, files, read);
  return files;
}

/** Adds a script of the site, and the assets that it references. */
async function addScript(script: string, files: AutograderFiles, read: ReadSiteFile): Promise<void> {
  const content = await read(script);
  files.set(script, content);
  for (const name of assetsIn(script, new TextDecoder().decode(content))) {
    if (files.has(name)) continue;
    if (name.endsWith('.js')) await addScript(name, files, read);
    else files.set(name, await read(name));
  }
}

function assetsIn(script: string, code: string): string[] {
  const named = code.match(/assets\/[\w.-]+\.(?:js|wasm)/g) ?? [];
  if (!script.startsWith('assets/')) return named;

  // One asset imports another without the folder's name.
  const imports = code.matchAll(/\b(?:from|import) ?\(?["`]\.\/([\w.-]+\.js)["`]/g);
  return [...named, ...Array.from(imports, ([, name]) => `assets/${name}`)];
}

export const isExecutable = (name: string): boolean => name === 'setup.sh' || name === 'run_autograder';

export function zipOf(files: AutograderFiles): Uint8Array {
  const entries: Record<string, [Uint8Array, ZipOptions]> = {};
  for (const [name, bytes] of files) {
    const mode = isExecutable(name) ? 0o100755 : 0o100644;
    // `os: 3` is Unix in the zip format, which keeps the file's mode in the upper half of its attributes.
    entries[name] = [bytes, { os: 3, attrs: mode * 0x1_0000 }];
  }
  return zipSync(entries);
}

/** The teacher's own questions in these exercises, which must be valid. */
export const questionsIn = (own: readonly string[]): { written?: boolean }[] =>
  own.flatMap((text) => (JSON.parse(text) as { asks?: object[] }).asks ?? []);

/** What a teacher must know before Gradescope grades her own questions. */
export function questionNotes({ own, visibility }: Pick<AutograderSettings, 'own' | 'visibility'>): string[] {
  const questions = questionsIn(own);
  const notes: string[] = [];
  if (questions.some(({ written }) => written)) {
    notes.push(
      'The autograder’s points leave out written answers. Add those in Gradescope as manually graded questions.',
    );
  }
  if (visibility === 'visible' && questions.some(({ written }) => !written)) {
    notes.push('Students see their results at once, so they can find your answers by submitting again.');
  }
  return notes;
}
