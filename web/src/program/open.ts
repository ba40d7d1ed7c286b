/** Opens the workbench: as it was left, or with files or a link. Nothing runs until a person presses Run. */
import { textOf } from '../engine/decoded';
import type { BadInput } from '../engine/protocol';
import { MOST_CHARACTERS, programOf } from '../guests/program-files';
import { onDemand } from '../panels/on-demand';
import { workbench } from '../panels/view';
import { readProgramFile, readProgramLink, type SharedProgram } from '../share/shared-program';
import { keep } from '../state/kept';
import { tell, tellWrong } from '../state/notices';
import { draft, replace } from './draft';
import { forgetRun } from './running';

const BENCH = {
  name: 'Your program',
  Panel: onDemand(() => import('./workbench').then((m) => m.Workbench)),
  Overlay: onDemand(() => import('./beside').then((m) => m.BesideReplicas)),
};

export function openProgram(): void {
  workbench.value = BENCH;
}

// A reload opens it again.
workbench.subscribe((open) =>
  keep('raft-playground.writing', open === BENCH ? 'yes' : null, 'sessionStorage'),
);

/** Opens source files, each named by its path. Files of the draft that come again replace only themselves. */
export async function openSources(sources: readonly File[]): Promise<void> {
  const texts = new Map<string, string>();
  const folder = /^[^/]*\//.exec(sources[0]?.name ?? '')?.[0] ?? '';
  const shared = sources.every(({ name }) => name.startsWith(folder)) ? folder.length : 0;
  for (const file of sources) {
    const path = file.name.slice(shared);
    try {
      texts.set(path, await textOf(file, MOST_CHARACTERS));
    } catch (failure) {
      tell(`${path}: ${(failure as Error).message}`, 'bad');
      return;
    }
  }
  const [files, before] = [Object.fromEntries(texts), draft.peek()];
  const isImported = (path: string): boolean =>
    Object.values(before?.files ?? {}).some((text) =>
      text
        .match(/^\s*(from|import) .*/gm)
        ?.join()
        .split(/\W+/)
        .includes(path.replace(/\.py$/, '')),
    );
  const belongs =
    before !== null && [...texts.keys()].every((path) => path in before.files || isImported(path));
  const program = belongs ? programOf({ ...before.files, ...files }, before.main) : programOf(files);
  if ('place' in program) tellWrong(program);
  else {
    if (!belongs) forgetRun();
    replace(program);
    openProgram();
  }
}

export const openProgramFile = (text: string, name?: string): boolean =>
  openShared(readProgramFile(text), name);

export const openProgramLink = async (fragment: string): Promise<boolean> =>
  openShared(await readProgramLink(fragment));

function openShared(shared: SharedProgram | BadInput, name?: string): boolean {
  if (!('files' in shared)) {
    tellWrong(shared, name);
    return false;
  }
  forgetRun();
  replace(shared);
  openProgram();
  return true;
}
