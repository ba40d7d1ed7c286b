/** What `show` has to know about a bug that a search has found in one of MIT's labs. */
import { basename, dirname, join } from 'node:path';
import type { Program } from '../../../../src/files/program';
import { programFile, type SharedProgram } from '../../../../src/share/shared-program';
import { sourcesOf, type Sources } from '../../go/sources';
import { readService } from '../../kv/folder';
import { shortPath } from '../../../../cli/paths';
import { rememberFailure } from '../../show/last-failure';
import { readLab, realOrSame, type LabOnDisk } from '../folder';

export interface LabFailure {
  kind: 'go-search';
  /** Has the code that failed. */
  lab: LabOnDisk;
  /** The text of the failing run's `.program.json`, which includes the search's build. */
  run: string;
}

/** `file` is a name in a report. Only a service's reports name the folder. */
export const pathInLab = ({ root, folder, service }: LabOnDisk, file: string): string =>
  join(root, service ? '' : folder, file);

/** Returns the folder in which `show` finds the failure, unless it cannot be stored. */
export async function rememberLabFailure(path: string, replay: SharedProgram): Promise<string | undefined> {
  const lab = await searchedLab(path, replay).catch(() => undefined);
  if (!lab) return undefined;

  const folder = join(lab.root, lab.service?.folder ?? lab.folder);
  const failure: LabFailure = { kind: 'go-search', lab, run: programFile(replay) };
  return rememberFailure(folder, failure) ? shortPath(folder) : undefined;
}

/** The student may have saved during the search, so the run's files replace those on disk. */
export async function searchedLab(path: string, { go, files }: Program): Promise<LabOnDisk> {
  const lab = await (go?.service ? readService(path) : readLab(path));

  const stored: Record<string, Sources> = { [realOrSame(join(lab.root, lab.folder))]: lab.sources };
  if (lab.service) stored[realOrSame(join(lab.root, lab.service.folder))] = lab.service.sources;

  for (const [file, text] of Object.entries(files)) {
    const folder = realOrSame(dirname(pathInLab(lab, file)));
    stored[folder] ??= await sourcesOf(folder);
    stored[folder][basename(file)] = text;
  }
  return { ...lab, stored };
}
