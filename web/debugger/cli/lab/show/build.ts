/** The search's build of a lab, with the sites of `show`. */
import { basename, join } from 'node:path';
import { PROBED_HARNESS } from '../../../runtimes/go/lab/probed';
import type { Overlay } from '../../../runtimes/go/library-patches';
import { applyPatches } from '../../../runtimes/go/sim/patch';
import { PROBE_PACKAGE_FOR_SEARCH } from '../../../runtimes/go/sim/probe/overlay';
import type { GoBuild, Program } from '../../../../src/files/program';
import { checkSiteCount, type ProbedBuild } from '../../go-test/show/build';
import { homeOfBuild, removeOldBuilds } from '../../go-test/show/cache';
import { sourcesOf } from '../../go/sources';
import { nameOf, ownOf } from '../../kv/build';
import { Failure } from '../../../../cli/status';
import { readCached, writeCached } from '../../user-cache';
import { buildRaft, type BuildInputs } from '../build';
import type { LabOnDisk } from '../folder';

export interface ProbedLab extends Pick<ProbedBuild, 'sites' | 'readsValues'> {
  go: GoBuild;
}

export async function cachedLabBuild(
  lab: LabOnDisk,
  program: Program,
  variables: Record<string, string>,
): Promise<ProbedLab> {
  const file = join(homeOfBuild([lab, program.go, PROBE_PACKAGE_FOR_SEARCH]), 'build.json');
  try {
    return JSON.parse(readCached(file)) as ProbedLab;
  } catch {
    // It is missing or damaged.
  }

  // The instrumenter knows no types. If its reading of values does not compile, the lines can still be counted.
  const build = await buildProbed(lab, variables, true).catch((thrown: unknown) => {
    if (!(thrown instanceof Failure)) throw thrown;
    return buildProbed(lab, variables, false);
  });

  writeCached(file, JSON.stringify(build));
  removeOldBuilds();
  return build;
}

async function buildProbed(
  lab: LabOnDisk,
  variables: Record<string, string>,
  readsValues: boolean,
): Promise<ProbedLab> {
  let sites: ProbedLab['sites'] = [];

  const { go } = await buildRaft(lab, variables, async (files, inputs) => {
    addProbe(files, inputs);
    sites = await addSites(files, inputs, lab, readsValues);
  });
  return { go, sites, readsValues };
}

function addProbe(files: Overlay, { go, layout }: BuildInputs): void {
  for (const [path, text] of Object.entries(PROBE_PACKAGE_FOR_SEARCH))
    files[join(go.root, 'src', path)] = text;

  for (const [name, patches] of Object.entries(PROBED_HARNESS)) {
    const path = join(layout.root, 'playground', name);
    if (files[path]) files[path] = applyPatches(files[path], patches);
  }

  // The probe needs generics. Go treats all versions up to 1.20 alike when a program runs.
  for (const [path, text] of Object.entries(files))
    if (text !== null && basename(path) === 'go.mod' && !/^go\s+1\.[2-9]\d/m.test(text))
      files[path] = `${text.replace(/^go\s.*/m, '')}go 1.20\n`;
}

async function addSites(
  files: Overlay,
  { instrument, layout, packages }: BuildInputs,
  { service }: LabOnDisk,
  readsValues: boolean,
): Promise<ProbedLab['sites']> {
  const sites: ProbedLab['sites'] = [];

  for (const one of ownOf(packages)) {
    const { builtIn, prepared } = one;
    // Hides the files that were added after the failure.
    for (const name of Object.keys(await sourcesOf(builtIn))) files[join(builtIn, name)] ??= null;

    const own = Object.entries(prepared.files).filter(([, { isOwn }]) => isOwn);
    const { probed } = await instrument({
      sources: Object.fromEntries(own.map(([name, { instrumented }]) => [name, instrumented])),
      system: 'linux',
      isRaft: false,
      probing: { firstSite: sites.length, readsValues },
    });

    for (const [name, text] of Object.entries(probed!.edited)) {
      const file = prepared.files[name]!;
      const path = join(builtIn, file.name);
      files[path] = files[path]!.replace(file.instrumented, () => text);
    }

    const prefix = service ? `${nameOf(one, layout)}/` : '';
    for (const site of probed!.sites) sites.push({ ...site, file: prefix + site.file });
  }

  checkSiteCount(sites);
  return sites;
}
