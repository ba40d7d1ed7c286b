/** The built site's scripts, each bundled with its imports and compiled once per process. */
import { readdirSync, readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { compileFunction } from 'node:vm';
import { rolldown } from 'rolldown';
import { BUILT } from '../../built-files';

export const SITE = 'http://localhost/any/sub-path/';

const fileAt = (address: string | URL): URL => new URL(String(address).slice(SITE.length), BUILT);

export const indexHtml = readFileSync(new URL('index.html', BUILT), 'utf8');

/** Runs with an object's properties as its globals, falling back to Node's. */
type Script = (scope: object) => void;

/** The scripts of the page and its workers, by URL. */
export const scripts = new Map<string, Script>();
for (const name of readdirSync(new URL('assets', BUILT))) {
  const isWorker = /^(?!painter|sandbox).*worker-.*\.js$/.test(name);
  const address = `${SITE}assets/${name}`;
  if (isWorker || /^index-.*\.js$/.test(name)) scripts.set(address, await compiled(address));
}

/**
 * Node loads a module only once, but a function can run for each page load. Unlike a script in its own
 * context, it also stays optimised between calls.
 */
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
  let names: string[];
  let run: ReturnType<typeof compileFunction> | undefined;
  return (scope) => {
    if (!run) {
      names = Object.getOwnPropertyNames(scope).filter(
        (name) => /^[a-z]\w*$/i.test(name) && name !== 'undefined',
      );
      run = compileFunction(output[0].code, names, { filename: address });
    }
    Reflect.apply(
      run,
      scope,
      names.map((name) => Reflect.get(scope, name) as unknown),
    );
  };
}

const modules = new Map<string, WebAssembly.Module>();

export function moduleAt(address: string | URL): WebAssembly.Module {
  const module = modules.get(String(address)) ?? new WebAssembly.Module(readFileSync(fileAt(address)));
  modules.set(String(address), module);
  return module;
}
