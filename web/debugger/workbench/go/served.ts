/** Follows the builds of `raft-playground open`, which serves this page then. `cli/go/open.ts` is the other side. */
import { computed, signal } from '@preact/signals';
import { codeIn } from '../../../src/files/program';
import { BUILDS, type BuildNews } from '../../formats/builds';
import { readProgramFile, type SharedProgram } from '../../../src/share/shared-program';
import { writeStorage, readStorage } from '../../../src/state/browser/storage';
import { notify, notifyError } from '../../../src/state/browser/notices';
import { draft, isSameCode, loaded, reopen, replace } from '../draft';
import { forgetRun, isOutdated, run, started } from '../running';
import { isAvailable } from '../storage/owned';
import type { Work } from '../storage/work';
import { edit, openWork, works } from '../storage/works';

/** The secret of the address, for a reload. */
const STORAGE_KEY = 'raft-playground.builds';

const origin = signal<string | undefined>(undefined);
const last = signal<Exclude<BuildNews, { state: 'built' }> | { state: 'built' } | null>(null);

/** How the last build of the open program stands; null if nothing builds it. */
export const build = computed(() => (draft.value?.go?.origin === origin.value ? last.value : null));

let source: EventSource | undefined;

/** `show` gets a function that opens and runs the first build. Without it, builds only update the user's work. */
export function followBuilds(secret: string, show?: (open: () => void) => void): void {
  source?.close();
  writeStorage(STORAGE_KEY, secret, 'sessionStorage');
  source = new EventSource(BUILDS + encodeURIComponent(secret));
  source.onmessage = ({ data }: MessageEvent<string>) => {
    const news = JSON.parse(data) as BuildNews;
    last.value = news.state === 'built' ? { state: 'built' } : news;
    if (news.state !== 'built') return;
    const program = readProgramFile(news.file);
    if (!('files' in program)) notifyError(program);
    else if (show) show(() => openFirst(program));
    else void loaded.then(() => update(program));
    show = undefined;
  };
  source.onerror = () => {
    last.value = null;
    // The browser connects again by itself, unless the server has refused the secret. A reload is an error too.
    if (show && source?.readyState === EventSource.CLOSED)
      notify('This address is out of date. Run the open command again.', 'bad');
  };
}

export function followAgain(): void {
  const secret = readStorage(STORAGE_KEY, 'sessionStorage');
  if (secret !== null && !location.hash.startsWith('#go.')) followBuilds(secret);
}

/**
 * Updates the saved program for this folder, if there is one, and keeps its schedule and seed. The source stays on the
 * user's disk, so nothing is lost.
 */
function store(program: SharedProgram): Work | undefined {
  origin.value = program.go?.origin;
  const withBuild = works.peek().filter((work) => work.program.peek()?.go && isAvailable(work));
  const work =
    withBuild.find((one) => one.program.peek()!.go!.origin === origin.peek()) ??
    withBuild.find((one) => isSameCode(one.program.peek()!, program));
  if (work) edit(work, { ...work.program.peek()!, ...codeIn(program) });
  return work;
}

function openFirst(program: SharedProgram): void {
  forgetRun();
  const work = store(program);
  if (work) reopen(work);
  else replace(program, true);
  void run();
}

/** A run that is just starting has the earlier build, so the new one waits for it. */
async function update(program: SharedProgram): Promise<void> {
  const work = store(program);
  await started();
  if (work === openWork.peek() && isOutdated.peek()) await run();
}
