/** Reuses WebAssembly instances of a Raft in Go. Making them, and touching their new memory, takes a fifth of a search. */

type Import = (...args: unknown[]) => unknown;

/** An instance whose memory has grown beyond this many bytes is dropped. */
const MAX_KEPT_MEMORY = 32 << 20;

interface Instance {
  exports: WebAssembly.Exports;
  /** What its imports call now, in their order. */
  imports: Import[];
}

/** Those of the last Raft, with the memory of a new instance. */
let spares: { module: WebAssembly.Module; image: Uint8Array; instances: Instance[] } | undefined;

const memoryOf = ({ exports }: Instance) => new Uint8Array((exports['memory'] as WebAssembly.Memory).buffer);

/**
 * An instance that behaves as a new one: Go keeps all its state in memory, and `_initialize` sets its few globals. Call
 * `release` when done with it, unless a call into it has thrown. An instance that has used up its memory is kept once
 * all the same: the search repeats that run, and the engine is slow to free the memory of dropped instances.
 */
export function instanceOf(module: WebAssembly.Module, imports: Record<string, Record<string, unknown>>) {
  if (spares?.module !== module) spares = undefined;
  const spare = spares?.instances.pop();
  const instance = spare ?? newInstance(module);
  const { image, instances } = (spares ??= { module, image: memoryOf(instance).slice(), instances: [] });
  if (spare) memoryOf(spare).fill(0, image.length).set(image);
  instance.imports = WebAssembly.Module.imports(module).map(
    (one) => imports[one.module]?.[one.name] as Import,
  );
  const release = (isOutOfMemory = false): void => {
    if (isOutOfMemory || memoryOf(instance).length <= MAX_KEPT_MEMORY) instances.push(instance);
  };
  return { exports: instance.exports, release };
}

function newInstance(module: WebAssembly.Module): Instance {
  const instance: Instance = { exports: {}, imports: [] };
  const imports: Record<string, WebAssembly.ModuleImports> = {};
  for (const [nth, one] of WebAssembly.Module.imports(module).entries())
    (imports[one.module] ??= {})[one.name] = (...args: unknown[]) => instance.imports[nth]!(...args);
  instance.exports = new WebAssembly.Instance(module, imports).exports;
  return instance;
}
