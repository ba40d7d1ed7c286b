/** A build of the tests in which the student's statements and conditions are numbered sites. */
import { basename, join } from 'node:path';
import { is_tester_file } from '../../../core/pkg/raft_debugger.js';
import type { GoSite } from '../../../runtimes/go/instrument';
import { PROBE_PACKAGE } from '../../../runtimes/go/sim/probe/overlay';
import type { Workspace } from '../../go/workspace';
import { Failure } from '../../../../cli/status';
import { buildTests } from '../engine/build';
import type { BuildOptions, Executable, Sources } from '../engine/types';
import { OF_LAB } from '../record';

/** `runtimes/go/sim/probe/probe.go` has the same limit. */
const MAX_SITES = 30_000;

export interface ProbedBuild {
  executable: Executable;
  sites: GoSite[];
  /** The path of each of the student's files, by its name in a site: "raft1/raft.go". */
  paths: Record<string, string>;
  readsValues: boolean;
}

export type ProbedOptions = Pick<BuildOptions, 'debug' | 'tags' | 'wasm' | 'texts'>;

/** The instrumenter knows no types. If its reading of values does not compile, the lines can still be counted. */
export async function buildProbed(
  folder: string,
  workspace: Workspace,
  options: ProbedOptions,
): Promise<ProbedBuild> {
  let reason = '';

  for (const readsValues of [true, false]) {
    let added: Pick<ProbedBuild, 'sites' | 'paths'> | undefined;
    const extend = async (sources: Sources): Promise<void> => {
      added = await addSites(sources, readsValues);
    };

    const built = await buildTests(folder, workspace, { ...options, needsGenerics: true, extend });
    if (built.kind === 'built') return { executable: built.binary.executable!, ...added!, readsValues };

    reason = built.kind === 'not tried' ? built.reason : built.output;
    if (added === undefined || built.kind === 'compile error') break;
  }
  throw new Failure(`cannot build the code that failed: ${reason}`);
}

async function addSites(
  sources: Sources,
  readsValues: boolean,
): Promise<Pick<ProbedBuild, 'sites' | 'paths'>> {
  const sites: GoSite[] = [];
  const paths: Record<string, string> = {};
  const isLab = sources.packages.some(({ name }) => name === 'labrpc');

  for (const { name, folder, files } of sources.packages) {
    if (isLab && name !== 'labrpc' && OF_LAB.includes(name)) continue;

    const isLeftOut = (path: string): boolean =>
      path.endsWith('_test.go') || (isLab && name !== 'labrpc' && is_tester_file(path));
    const texts = files
      .filter((path) => !isLeftOut(path))
      .map((path) => [basename(path), sources.read(path)] as const);
    const { probed } = await sources.instrumenter({
      sources: Object.fromEntries(texts),
      system: 'linux',
      isRaft: false,
      probing: { firstSite: sites.length, readsValues },
    });

    const nameOf = (file: string): string => `${basename(folder)}/${file}`;
    for (const [file, text] of Object.entries(probed!.edited)) sources.write(join(folder, file), text);
    for (const file of probed!.ownFiles) paths[nameOf(file)] = join(folder, file);
    for (const site of probed!.sites) sites.push({ ...site, file: nameOf(site.file) });
  }

  checkSiteCount(sites);

  for (const [path, text] of Object.entries(PROBE_PACKAGE))
    sources.write(join(sources.go.root, 'src', path), text);
  return { sites, paths };
}

export function checkSiteCount(sites: readonly GoSite[]): void {
  if (sites.length > MAX_SITES)
    throw new Failure(
      `the code has ${sites.length} statements and conditions, and a replay can observe at most ${MAX_SITES}`,
    );
}
