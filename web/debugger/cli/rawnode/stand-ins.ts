/**
 * Some solutions to TinyKV hold values of `kv/raftstore`, whose database does not compile to WebAssembly. A stand-in for
 * a package has an empty type for each name that is used, or the constant of that name.
 */
import { existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import type { Overlay } from '../../runtimes/go/library-patches';
import { readSource } from '../go/read-source';
import { sourcesOf, type Sources } from '../go/sources';

export interface Module {
  folder: string;
  path: string;
}

const folderOf = (path: string, module: Module): string =>
  join(module.folder, path.slice(module.path.length));

/** Solutions take numbers such as `util.RaftInvalidIndex` from the store. */
const declarationOf = (name: string, code: string): string =>
  new RegExp(`^const ${name}( u?int\\d*)? = \\d+(?=\\s*(//.*)?$)`, 'm').exec(code)?.[0] ??
  `type ${name} struct{}`;

/** Stand-ins for these packages of the module, as `users` need them. */
export function standIns(imports: string[], users: Sources, module: Module): Overlay {
  const overlay: Overlay = {};
  const code = Object.values(users)
    .join('\n')
    .replace(/\/\/.*/g, '');
  for (const path of imports) {
    const [folder, name] = [folderOf(path, module), path.split('/').at(-1)!];
    const used = [...code.matchAll(/\b(\w+)\.([A-Z]\w*)/g)].filter(([, qualifier]) => qualifier === name);
    const files = (existsSync(folder) ? readdirSync(folder) : []).filter((file) => file.endsWith('.go'));
    const original = files.map((file) => readSource(join(folder, file))).join('\n');
    const declarations = new Set(used.map(([, , one]) => declarationOf(one!, original)));
    for (const file of files) overlay[join(folder, file)] = null;
    overlay[join(folder, 'playground.go')] = [`package ${name}`, ...declarations, ''].join('\n');
  }
  return overlay;
}

/** Keeps these packages, and gives them stand-ins for the rest of the store and for other modules. */
export async function withStandIns(imports: string[], module: Module): Promise<Overlay> {
  const overlay: Overlay = {};
  for (const path of new Set(imports)) {
    const [sources, replaced] = [await sourcesOf(folderOf(path, module)), new Set<string>()];
    const standIn = (line: string, start: string, other: string): string => {
      const isRetained = other.startsWith(`${module.path}/`) && !other.startsWith(`${module.path}/kv/`);
      if (isRetained || imports.includes(other)) return line;
      const own = `${path}/playground/${other.split('/').at(-1)!}`;
      replaced.add(own);
      return `${start}"${own}"`;
    };
    for (const [file, text] of Object.entries(sources))
      overlay[join(folderOf(path, module), file)] = text.replace(
        /^(import |\t)"(\w+\.[\w.]+\/[^"\s]+)"/gm,
        standIn,
      );
    Object.assign(overlay, standIns([...replaced], sources, module));
  }
  return overlay;
}
