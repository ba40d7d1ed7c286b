/** `show` for a bug that a search has found in one of MIT's labs. */
import { existsSync } from 'node:fs';
import { answer } from '../../../runtimes/asked-run';
import { variablesIn } from '../../../../src/engine/playback/variables';
import { recordedRunIn } from '../../../grading/check/saved-failure';
import { foundIn } from '../../../grading/found-schedule';
import { readProgramFile } from '../../../../src/share/shared-program';
import { readSource } from '../../go/read-source';
import { shortPath } from '../../../../cli/paths';
import type { FailureOpener } from '../../show/open-failure';
import { Failure } from '../../../../cli/status';
import { cachedLabBuild } from './build';
import { pathInLab, type LabFailure } from './failure';
import { askedLabRun } from './replay';

export const openLabFailure: FailureOpener<LabFailure> = async ({ lab, run: text }, use) => {
  const saved = readProgramFile(text);
  const run = 'files' in saved ? recordedRunIn(saved) : undefined;
  if (!run || !('files' in saved)) throw new Failure('The last failure cannot be replayed. Run check again.');

  const build = await cachedLabBuild(lab, saved, variablesIn(saved.meanings));
  const isEdited = Object.entries(saved.files).some(([file, code]) => {
    const path = pathInLab(lab, file);
    return !existsSync(path) || readSource(path) !== code;
  });

  return use({
    title: `${foundIn(saved)?.fault.name ?? 'a bug'}, found by the search with seed ${saved.seed}`,
    isEdited,
    pathOf: (file) => shortPath(pathInLab(lab, file)),
    ask: async (question) => answer(await askedLabRun(run, build, question), question),
  });
};
