/** Runs the instrumenter on a Raft and on the lab's packages that it imports, and checks that we can call that Raft. */
import { basename, dirname, join, relative } from 'node:path';
import type { Constructor, PreparedPackage, System, TypeName } from '../../runtimes/go/instrument';
import { callsFile, MAIN, mainFile, OUR_PERSISTER, overlayOfLab } from '../../runtimes/go/lab/overlay';
import type { Overlay } from '../../runtimes/go/library-patches';
import { sourcesOf, type Sources } from '../go/sources';
import { LOOKED_FOR, realOrSame, type LabOnDisk } from './folder';
import type { Instrumenter } from '../go/instrumenter';
import type { Layout } from './layout';
import { extendedPersister } from './persister';
import { plain } from '../../../cli/output';
import { Failure } from '../../../cli/status';

/** The folders beside the Raft's in which our files take the place of the lab's. */
const REPLACED = ['labrpc', 'tester1', 'playground', MAIN];
/** The lab's tester has no such files. Solutions put their own logging there. */
const OWN_HELPERS = /^(utils?|debug|log|logger)\.go$/;

export interface Package {
  folder: string;
  builtIn: string;
  sources: Sources;
  prepared: PreparedPackage;
  /** Whether only a key-value service above the Raft needs it. */
  isService?: boolean;
}

export interface Packages {
  make: Constructor;
  /** The Raft's comes first. */
  all: [Package, ...Package[]];
  /** The texts of the files that ours replace, by their paths. */
  replaced: Sources;
}

const notTried = (found: string): Failure => new Failure(`${plain(found)}. ${LOOKED_FOR}`);

export function constructorOf({ make }: PreparedPackage, folder: string): Constructor {
  if (make === null) throw notTried(`${folder} has no func Make`);
  if (!make.fits) throw notTried(`${folder}/${make.file} has ${make.signature}`);
  return make;
}

export async function preparePackages(
  raft: Package,
  layout: Layout,
  system: System,
  instrument: Instrumenter,
  { service, stored }: LabOnDisk,
): Promise<Packages> {
  const make = constructorOf(raft.prepared, basename(raft.folder));
  const folderOf = (type: TypeName) =>
    type.package === '' ? raft.folder : layout.folderOf(type.package, raft.folder);
  const replaced: Sources = {};
  const ours = service ? [...REPLACED, 'kvtest1'] : REPLACED;
  for (const name of ours)
    for (const [file, text] of Object.entries(await sourcesOf(join(layout.root, name))))
      if (name !== 'tester1' || !OWN_HELPERS.test(file)) replaced[join(layout.root, name, file)] = text;

  const all: Packages['all'] = [raft];
  // The loops of labgob check each message, and are not the solution's work.
  const seen = new Set([raft.folder, ...[...ours, 'labgob'].map((name) => join(layout.root, name))]);
  const addImportsOf = async (user: Package): Promise<void> => {
    const { isService = false } = user;
    for (const path of user.prepared.imports) {
      const folder = layout.folderOf(path, user.folder);
      if (folder === null || seen.has(folder)) continue;
      seen.add(folder);
      const sources = stored?.[realOrSame(folder)] ?? (await sourcesOf(folder));
      if (Object.keys(sources).length === 0) continue;
      const persister = make.persister && folderOf(make.persister) === folder ? make.persister.name : '';
      const prepared = await instrument({ sources, system, isRaft: false, persister, isService });
      const imported = { folder, builtIn: folder, sources, prepared, isService };
      all.push(imported);
      await addImportsOf(imported);
    }
  };
  await addImportsOf(raft);
  if (service) {
    const folder = join(dirname(raft.folder), service.folder);
    const prepared = await instrument({ sources: service.sources, system, isRaft: false, isService: true });
    const above = { folder, builtIn: folder, sources: service.sources, prepared, isService: true };
    all.push(above);
    seen.add(folder);
    await addImportsOf(above);
  }

  const tester = join(layout.root, 'tester1');
  const takesTesters = make.persister !== null && folderOf(make.persister) === tester;
  const users = all.flatMap(({ sources, prepared }) =>
    Object.keys(prepared.files).map((name) => sources[name]!),
  );
  const extended = takesTesters ? extendedPersister(await sourcesOf(tester), users) : undefined;
  if (extended) {
    const prepared = await instrument({ sources: extended, system, isRaft: false, persister: 'Persister' });
    const own = { folder: tester, builtIn: tester, sources: extended, prepared };
    all.push(own);
    await addImportsOf(own);
  }

  const packages = { make, all, replaced };
  if (all.some(({ prepared }) => Object.keys(prepared.syntaxErrors).length > 0)) return packages;

  const { persister, message } = make;
  const isOurs = takesTesters && !extended;
  if (persister && !isOurs && !all.some(({ prepared }) => prepared.persister))
    throw new Failure(
      `the search cannot save the ${persister.name} that Make takes. It looks for the lab's Persister: a struct with the field raftstate`,
    );
  if (message === null) return packages;
  const fields = all.find(({ folder }) => folder === folderOf(message))?.prepared.structs[message.name];
  const has = (...names: string[]) => names.some((name) => fields?.includes(name));
  // An embedded struct may have the fields.
  if (fields && !has('') && !(has('Command') && has('CommandIndex', 'Index')))
    throw new Failure(
      `the search cannot read ${message.name}{${fields.join(', ')}}. It looks for the fields Command and CommandIndex, or Command and Index`,
    );
  // The testers that read Index only start integers, so there such a cast is no bug.
  if (!service && has('Index') && !has('CommandIndex') && raft.prepared.castsCommandToInt)
    throw new Failure('this Raft casts its commands to int, but the search’s commands are strings');
  return packages;
}

/** The overlay of the lab's files, by their full paths. */
export function overlayOfPackages(
  { make, all, replaced }: Packages,
  layout: Layout,
  form: 'plain' | 'instrumented',
  variables: Record<string, string>,
): Overlay {
  const { root } = layout;
  const playgroundFrom = (folder: string): string => layout.importOf(join(root, 'playground'), folder);
  const main = join(root, MAIN);
  const overlay: Overlay = Object.fromEntries(Object.keys(replaced).map((path) => [path, null]));
  const prefix = playgroundFrom(main).slice(0, -'playground'.length);
  for (const [path, text] of Object.entries(overlayOfLab(prefix))) overlay[join(root, path)] = text;
  if (all.some(({ folder }) => folder === join(root, 'tester1')))
    overlay[join(root, OUR_PERSISTER.path)] = null;
  for (const { builtIn, sources, prepared } of all) {
    for (const name of Object.keys(sources)) overlay[join(builtIn, name)] = null;
    for (const [name, file] of Object.entries(prepared.files)) {
      // The lines of a renamed file keep its own name.
      const line = file.name === name ? '' : `//line ${join(builtIn, name)}:1:1\n`;
      overlay[join(builtIn, file.name)] = line + file[form];
    }
    if (Object.keys(prepared.files).length > 0)
      overlay[join(builtIn, 'playground_calls.go')] = callsFile(
        prepared,
        playgroundFrom(builtIn),
        make.persister?.name ?? '',
      );
  }
  const imports = { raft: layout.importOf(all[0].builtIn, main), playground: playgroundFrom(main) };
  overlay[join(main, 'main.go')] = mainFile(all[0].prepared, imports, variables);
  return overlay;
}

/** The files that the parser refuses, with their paths from `root`, and its first error for each. */
export const syntaxErrorsIn = (all: Pick<Package, 'folder' | 'prepared'>[], root: string) =>
  all.flatMap(({ folder, prepared }) =>
    Object.entries(prepared.syntaxErrors).map(([name, error]) => ({
      path: relative(root, join(folder, name)),
      error: join(relative(root, folder), '/') + error,
    })),
  );
