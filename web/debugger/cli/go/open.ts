/** `open FOLDER`: a Raft in Go on the page. `workbench/go/served.ts` is the other side. */
import { createHash, randomBytes } from 'node:crypto';
import { stat } from 'node:fs/promises';
import type { ServerResponse } from 'node:http';
import { BUILDS, type BuildNews } from '../../formats/builds';
import { programFile, UNPLAYED } from '../../../src/share/shared-program';
import { command } from '../../../cli/command';
import { reading } from '../../../cli/files';
import { plain, print, Progress, warn } from '../../../cli/output';
import { VARIABLES_OPTION, variablesOf } from '../programs/read-program';
import { protocolAt } from '../protocols';
import { filesIn, openInBrowser, serveSite, SITE_OPTIONS } from '../../../cli/site';
import { Failure, WRONG } from '../../../cli/status';
import type { Project } from '../protocol';
import { nextSave } from './saves';

export const open = command({
  name: 'open',
  summary: 'Watch your Go Raft on the page, rebuilt whenever you save',
  usage: '[FOLDER] [options]',
  description: 'Opens your Go Raft on the page, and rebuilds it whenever you save. Serves only this machine.',
  operands: {
    FOLDER:
      'a Raft or key-value service for MIT 6.5840 (6.824), etcd-io/raft or TinyKV (default: the current folder)',
  },
  options: { variables: VARIABLES_OPTION, ...SITE_OPTIONS },
  examples: [
    ['Open the Raft in this folder', 'open'],
    ['Open the key-value service', 'open src/kvraft1'],
  ],
  exitStatus: '2 if the first build fails. Otherwise it runs until Ctrl+C.',
  async run({ values, positionals }) {
    const variables = variablesOf(values.variables);
    const [path = '.', ...more] = positionals;
    if (more.length > 0) throw new Failure('open needs one folder with a Go Raft');
    const read = await readerOf(path, variables);
    const [project, progress] = [await read(path), new Progress()];
    warnOfUnknown(variables, project);
    progress.show(`building ${plain(path)}`);
    const builds = new Builds(project, read, await fileOf(project).finally(() => progress.clear()));
    // Other users of this machine, and other sites in the browser, must not get the student's solution.
    const secret = randomBytes(16).toString('hex');
    const files = filesIn(new URL('.', import.meta.url));
    const site = await serveSite(
      (request, response) =>
        request.url === `/${BUILDS}${secret}` ? builds.add(response) : files(request, response),
      values.port,
    );
    const address = `${site}#go.${secret}`;
    await print(
      `Your ${project.name} is at ${address}\nIt is rebuilt whenever you save. Press Ctrl+C to stop.\n`,
    );
    if (!values['no-open']) openInBrowser(address);
    // The server would keep the process alive.
    return builds.follow().catch((failure: unknown) => {
      warn(`open stopped: ${(failure as Error).message}`);
      process.exit(WRONG);
    });
  },
});

type Reader = (path: string) => Promise<Project>;

async function readerOf(path: string, variables: Record<string, string>): Promise<Reader> {
  await reading(path, () => stat(path));
  const { open: read } = await protocolAt(path);
  if (read === undefined)
    throw new Failure(
      `${path} has no Go Raft that open can build. It looks for func Make or StartKVServer (MIT 6.5840), or NewRawNode (etcd, TinyKV). To watch a Python or JavaScript program, drop it on the page.`,
    );
  return (now) => read(now, variables);
}

/** The page only learns of a misspelt name in its first search. */
function warnOfUnknown(variables: Record<string, string>, { sources }: Project): void {
  const words = new Set(Object.values(sources).flatMap((text) => text.split(/[^\p{L}\p{N}_]+/u)));
  for (const [meaning, name] of Object.entries(variables))
    if (name !== '' && !name.split('.').every((part) => words.has(part)))
      warn(`Raft has no field ${plain(name)} that can hold ${meaning}, so that is not read.`);
}

async function fileOf(project: Project): Promise<string> {
  const { go, ...sources } = await project.build();
  const origin = createHash('sha256').update(project.folder).digest('hex').slice(0, 16);
  return programFile({ ...UNPLAYED, ...sources, go: { ...go, origin } });
}

/** Builds the Raft when its sources change, and tells every open page. */
class Builds {
  readonly #pages = new Set<ServerResponse>();
  readonly #read: Reader;
  /** As it was last built. */
  #project: Project;
  /** What a new page hears: the last build that worked, and what has happened since. */
  #news: BuildNews[];

  constructor(project: Project, read: Reader, file: string) {
    [this.#project, this.#read, this.#news] = [project, read, [{ state: 'built', file }]];
  }

  add(page: ServerResponse): void {
    page.writeHead(200, { 'content-type': 'text/event-stream', 'cache-control': 'no-store' });
    for (const news of this.#news) page.write(eventOf(news));
    this.#pages.add(page.on('close', () => this.#pages.delete(page)));
  }

  /** Only ends if something fails that is no fault of the user's code. */
  async follow(): Promise<never> {
    // No state is known at first, because the user may have saved during the first build.
    for (let seen: string | null = null; ;) {
      seen = await nextSave(this.#project.watched, seen);
      await this.#build();
    }
  }

  async #build(): Promise<void> {
    try {
      const [project, hasFailed] = [await this.#read(this.#project.folder), this.#news.length > 1];
      if (!hasFailed && project.code === this.#project.code) return;
      this.#project = project;
      this.#notify({ state: 'building' });
      this.#notify({ state: 'built', file: await fileOf(project) });
      await print('Built.\n');
    } catch (failure) {
      // A call to the system fails if the folder is replaced during a build. The next build has the new one.
      if (!(failure instanceof Failure || (failure instanceof Error && 'syscall' in failure))) throw failure;
      this.#notify({ state: 'failed', text: failure.message });
      warn(failure.message);
    }
  }

  #notify(news: BuildNews): void {
    this.#news = news.state === 'built' ? [news] : [this.#news[0]!, news];
    for (const page of this.#pages) page.write(eventOf(news));
  }
}

const eventOf = (news: BuildNews): string => `data: ${JSON.stringify(news)}\n\n`;
