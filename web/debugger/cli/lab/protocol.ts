import { join } from 'node:path';
import { DEBUG_OFF } from '../../formats/builds';
import { hereIf, type Project, type Protocol } from '../protocol';
import { buildRaft } from './build';
import { LAB_CHECK } from './check/checker';
import { sourcesOf, type Sources } from '../go/sources';
import { holdsGo, holdsLab, labInReach, readLab, type LabOnDisk } from './folder';
import { LAB_SEARCH } from './search';

const open = async (path: string, variables: Record<string, string>): Promise<Project> =>
  labProject(await readLab(path), variables);

export const LAB: Protocol = {
  matches: holdsLab,
  here: hereIf(labInReach),
  search: LAB_SEARCH,
  check: LAB_CHECK,
  open,
};

/** For Go without a Raft that we can run, the lab's reader says what it looked for. */
export const OTHER_GO: Protocol = { matches: holdsGo, search: LAB_SEARCH, check: LAB_CHECK, open };

export const labProject = async (lab: LabOnDisk, variables: Record<string, string>): Promise<Project> => ({
  name: lab.service ? 'service' : 'Raft',
  folder: folderOf(lab),
  watched: watchedOf(lab),
  sources: lab.sources,
  code: await codeOf(lab),
  build: () => buildRaft(withDebugOn(lab), variables),
});

const folderOf = (lab: LabOnDisk): string => join(lab.root, lab.service?.folder ?? lab.folder);

/** A service is also built again after a save in its `rsm` or its Raft. */
const watchedOf = (lab: LabOnDisk): string[] =>
  lab.service ? [folderOf(lab), join(folderOf(lab), 'rsm'), join(lab.root, lab.folder)] : [folderOf(lab)];

const codeOf = async (lab: LabOnDisk): Promise<string> =>
  JSON.stringify([
    lab.sources,
    lab.service?.sources,
    lab.service && (await sourcesOf(join(folderOf(lab), 'rsm'))),
  ]);

/** The lab's `util.go` comes with its `DPrintf` off, but the page is where those lines help. */
function withDebugOn(lab: LabOnDisk): LabOnDisk {
  const on = (text: string): string =>
    text.replace(DEBUG_OFF, (_, name: string, off: string) => name + (off === '0' ? '1' : 'true'));
  const allOn = (sources: Sources): Sources =>
    Object.fromEntries(Object.entries(sources).map(([file, text]) => [file, on(text)]));
  return {
    ...lab,
    sources: allOn(lab.sources),
    ...(lab.service && { service: { ...lab.service, sources: allOn(lab.service.sources) } }),
  };
}
