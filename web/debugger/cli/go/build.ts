/** `go build` for WebAssembly, with our patches of Go's library and an overlay of other files. */
import { writeFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import type { Overlay } from '../../runtimes/go/library-patches';
import type { Toolchain } from './toolchain';
import type { Ended } from './workspace';

export const FOR_WASM = { GOOS: 'wasip1', GOARCH: 'wasm' };

export interface BuildOptions {
  cwd: string;
  /** A temporary folder, for the copies that the overlay points at. */
  work: string;
  env?: NodeJS.ProcessEnv;
  /** Where the user has a file that the overlay puts somewhere else. Errors name that place. */
  originOf?: (path: string) => string;
}

export async function goBuild(
  go: Toolchain,
  files: Overlay,
  args: string[],
  { cwd, work, env, originOf = (path) => path }: BuildOptions,
): Promise<Ended> {
  const ofGo = Object.entries(go.overlay).map(([path, text]) => [join(go.root, 'src', path), text] as const);
  const copies = [...ofGo, ...Object.entries(files)].map(([path, text], nth) => {
    const copy = text === null ? '' : join(work, `${nth}.go`);
    if (text !== null) writeFileSync(copy, text);
    return [path, copy] as const;
  });
  const overlay = join(work, 'overlay.json');
  writeFileSync(overlay, JSON.stringify({ Replace: Object.fromEntries(copies) }));
  const { isOk, output } = await go.run(['build', '-trimpath', '-overlay', overlay, ...args], {
    cwd,
    env: { ...FOR_WASM, ...env },
  });
  // Go's errors name our copies, by their full paths or from the working directory.
  let named = output;
  for (const [path, copy] of copies.filter((one) => one[1] !== ''))
    for (const name of [relative(cwd, copy), copy])
      named = named.replaceAll(`${name}:`, () => `${relative(cwd, originOf(path))}:`);
  return { isOk, output: named };
}
