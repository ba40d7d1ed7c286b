/** What `show` does for Python and JavaScript programs of CS 3700. */
import { dirname, resolve } from 'node:path';
import { recordedRunIn } from '../../grading/check/saved-failure';
import { fingerprintOf } from '../../../src/files/program';
import { programFile, readProgramFile, type SharedProgram } from '../../../src/share/shared-program';
import { programAt } from '../programs/read-program';
import { foldersAround, pathOf } from '../../../cli/paths';
import { rememberFailure } from '../show/last-failure';
import type { FailureOpener } from '../show/open-failure';
import { Failure } from '../../../cli/status';
import { asFailure, startThreads } from '../../../cli/threads';

interface Cs3700Failure {
  kind: 'cs3700';
  /** The file, folder or zip that was checked. */
  path: string;
  /** The text of the failing run's `.program.json`. */
  run: string;
}

const limit = { ms: 300_000, why: 'the replay was stopped after 300 seconds' };

/** Returns the folder in which `show` finds the failure, unless it cannot be stored. */
export function rememberCs3700Failure(path: string, replay: SharedProgram): string | undefined {
  const folder = dirname(pathOf(replay.main, foldersAround(path, replay.main), path));
  const failure: Cs3700Failure = { kind: 'cs3700', path: resolve(path), run: programFile(replay) };
  return rememberFailure(folder, failure) ? folder : undefined;
}

export const openCs3700Failure: FailureOpener<Cs3700Failure> = async ({ path, run: text }, use) => {
  const saved = readProgramFile(text);
  const run = 'files' in saved ? recordedRunIn(saved) : undefined;
  if (!run || !('files' in saved)) throw new Failure('The last failure cannot be replayed. Run check again.');

  const current = await programAt(path, 'check').catch(() => undefined);
  const folders = foldersAround(path, saved.main);

  const pool = startThreads(1);
  try {
    return await use({
      title: `${pathOf(saved.main, folders)}, ${saved.test!.name}, seed ${saved.seed}`,
      isEdited: fingerprintOf(current?.program.files ?? {}) !== fingerprintOf(saved.files),
      pathOf: (file) => pathOf(file, folders),
      ask: (question) =>
        pool.run((thread) => thread.call('ask', [run, question], { limit })).catch(asFailure),
    });
  } finally {
    pool.close();
  }
};
