/** What `../lab/build.ts` adds to the build of a Raft if a key-value service stands above it. */
import { basename, join, relative, sep } from 'node:path';
import {
  borderFile,
  filesForService,
  registrationFile,
  serviceCallsFile,
} from '../../runtimes/go/kv/overlay';
import { MAIN } from '../../runtimes/go/lab/overlay';
import type { Overlay } from '../../runtimes/go/library-patches';
import type { Program } from '../../../src/files/program';
import type { Layout } from '../lab/layout';
import type { Package, Packages } from '../lab/packages';
import { hasVersions, STARTS_SERVER } from './folder';

/** The packages whose lines a report names: the Raft's, and then those of the service. */
export const ownOf = ({ all }: Packages): Package[] => all.filter((one, nth) => nth === 0 || one.isService);

const serviceOf = ({ all }: Packages): Package => all.find((one) => one.isService)!;

/** A stack only shows the end of a folder's path for certain. */
export const nameOf = ({ builtIn }: Package, { root }: Layout): string =>
  relative(root, builtIn)
    .split(sep)
    .filter((name) => name !== '..')
    .join('/');

/** Goes over the overlay of `overlayOfPackages`. */
export function overlayOfService(packages: Packages, layout: Layout): Overlay {
  const [{ root }, [raft]] = [layout, packages.all];
  const playgroundFrom = (folder: string): string => layout.importOf(join(root, 'playground'), folder);
  const main = join(root, MAIN);
  const overlay: Overlay = {};
  for (const [path, text] of Object.entries(
    filesForService(playgroundFrom(main).slice(0, -'playground'.length)),
  ))
    overlay[join(root, path)] = text;
  overlay[join(raft.builtIn, 'playground_border.go')] = borderFile(
    raft.prepared,
    playgroundFrom(raft.builtIn),
  );
  for (const { builtIn, prepared, isService } of packages.all)
    if (isService && Object.keys(prepared.files).length > 0)
      overlay[join(builtIn, 'playground_calls.go')] = serviceCallsFile(prepared, playgroundFrom(builtIn));
  const readsSnapshots = packages.all.some(({ prepared }) =>
    prepared.structs[packages.make.message?.name ?? 'ApplyMsg']?.includes('SnapshotValid'),
  );
  overlay[join(main, 'service.go')] = registrationFile(
    { service: layout.importOf(serviceOf(packages).builtIn, main), playground: playgroundFrom(main) },
    ownOf(packages).map((one) => nameOf(one, layout)),
    raft.prepared.hasSnapshot && readsSnapshots,
  );
  return overlay;
}

export function programOfService(packages: Packages, layout: Layout, wasm: string): Required<Program> {
  const own = ownOf(packages);
  const files = own.flatMap((one) =>
    Object.entries(one.sources)
      .filter(([name]) => one.prepared.files[name]?.isOwn)
      .map(([name, text]) => [`${nameOf(one, layout)}/${name}`, text] as const),
  );
  return {
    main: files.find(([, text]) => STARTS_SERVER.test(text))![0],
    files: Object.fromEntries(files),
    go: {
      folder: basename(layout.builtIn),
      wasm,
      service: {
        folders: own.map((one) => nameOf(one, layout)),
        hasVersions: hasVersions(serviceOf(packages).sources),
      },
    },
  };
}
