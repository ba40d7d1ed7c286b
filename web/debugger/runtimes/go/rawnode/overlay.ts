/** What to lay over a module to build its Raft with a RawNode as a guest. This does no I/O. */
import { withHost } from '../host/overlay';
import type { Overlay } from '../library-patches';

const SOURCES = import.meta.glob<string>(['./playground/*.go', './bindings/*.go', '!**/*_test.go'], {
  query: '?raw',
  import: 'default',
  eager: true,
});

/** The interfaces that we can call, each with its files in `bindings`. */
const BINDINGS = {
  tinykv: ['tinykv'],
  'etcd 3.6': ['etcd', 'etcd_values'],
  'etcd 3.7': ['etcd', 'etcd_pointers'],
};

export type Binding = keyof typeof BINDINGS;

/** The folder of the generated `main`, below the Raft's. */
export const MAIN = 'playground_main';

/** By paths from the Raft's folder. `raft` and `pb` are the import paths of the Raft and of its messages. */
export function overlayOfRawNode(binding: Binding, imports: { raft: string; pb: string }): Overlay {
  const textOf = (path: string): string =>
    SOURCES[path]!.replace(/"library\/(raft|pb)"/g, (_, name: 'raft' | 'pb') =>
      JSON.stringify(imports[name]),
    );
  const overlay: Record<string, string> = {
    'playground_calls.go': textOf('./bindings/calls.go'),
    'playground_library.go': textOf(`./bindings/${binding === 'tinykv' ? 'tinykv_peers' : 'etcd_logger'}.go`),
    [`${MAIN}/main.go`]: `package main\nimport _ "${imports.raft}/playground"\nfunc main() {}\n`,
  };
  for (const path of Object.keys(SOURCES)) if (path.startsWith('./playground/')) overlay[path] = textOf(path);
  for (const name of BINDINGS[binding]) overlay[`playground/${name}.go`] = textOf(`./bindings/${name}.go`);
  return withHost(overlay, `${imports.raft}/playground`);
}
