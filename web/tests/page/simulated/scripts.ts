/** The scripts of the built site, each joined with all that it imports and compiled once for all pages of a process. */
import { readdirSync, readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { Script } from 'node:vm';
import { rolldown } from 'rolldown';

export const SITE = 'http://localhost/any/sub-path/';

const DIST = new URL('../../../dist/', import.meta.url);

export const fileAt = (address: string | URL): URL => new URL(String(address).slice(SITE.length), DIST);

export const indexHtml = readFileSync(new URL('index.html', DIST), 'utf8');

/** The page's own script and those of its workers, by their addresses. */
export const scripts = new Map<string, Script>();
for (const name of readdirSync(new URL('assets', DIST))) {
  const isWorker = /^(?!painter|sandbox).*worker-.*\.js$/.test(name);
  const address = `${SITE}assets/${name}`;
  if (isWorker || /^index-.*\.js$/.test(name)) scripts.set(address, await compiled(address));
}

/** Node can load a module only once, and a script as often as a test opens the page. */
async function compiled(address: string): Promise<Script> {
  const bundle = await rolldown({
    input: fileURLToPath(fileAt(address)),
    transform: { define: { 'import.meta.url': JSON.stringify(address) } },
    treeshake: false,
    logLevel: 'silent',
  });
  const { output } = await bundle.generate({
    format: 'iife',
    codeSplitting: false,
    strict: true,
    name: 'page',
  });
  return new Script(output[0].code, { filename: address });
}

const modules = new Map<string, WebAssembly.Module>();

export function moduleAt(address: string | URL): WebAssembly.Module {
  const module = modules.get(String(address)) ?? new WebAssembly.Module(readFileSync(fileAt(address)));
  modules.set(String(address), module);
  return module;
}
