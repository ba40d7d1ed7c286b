/** What to lay over a lab's sources to build its Raft as a guest. This does no I/O. */
import { withObserve } from '../observe/overlay';
import type { PersisterFields, PreparedPackage } from '../instrument';
import type { Overlay } from '../library-patches';
import labrpc from './labrpc/labrpc.go?raw';
import annotations from './tester1/annotations.go?raw';
import names from './tester1/names.go?raw';
import persister from './tester1/persister.go?raw';

const PLAYGROUND = import.meta.glob<string>(['./playground/*.go', '!./playground/kv_*.go', '!**/*_test.go'], {
  query: '?raw',
  import: 'default',
  eager: true,
});

/** The folder of the generated `main`, beside `labrpc`. */
export const MAIN = 'playground_main';

/** Our Persister for the labs since 2025, by its path in the folder that holds `labrpc`. */
export const OUR_PERSISTER = { path: 'tester1/playground_persister.go', text: persister };

/** Our packages, by their paths in the folder that holds `labrpc`. `prefix` comes before their names in an import. */
export function overlayOfLab(prefix: string): Overlay {
  const ours = (text: string): string =>
    text.replaceAll('"playground/lab/playground"', `"${prefix}playground"`);
  const files = Object.entries(PLAYGROUND).map(([path, text]) => [path.replace('./', ''), text] as const);
  return {
    ...withObserve(Object.fromEntries(files), `${prefix}playground`, false),
    'labrpc/playground_labrpc.go': ours(labrpc),
    'tester1/playground_annotations.go': annotations,
    'tester1/playground_names.go': names,
    [OUR_PERSISTER.path]: ours(persister),
  };
}

/** The generated `main`. It only compiles if `Make` returns what the service needs. */
export function mainFile(
  raft: PreparedPackage,
  imports: { raft: string; playground: string },
  variables: Record<string, string>,
): string {
  const chosen = Object.entries(variables).map((pair) => pair.map((text) => JSON.stringify(text)).join(': '));
  // In the lab all replicas share one generator, so a constant `rand.Seed` is harmless. Here each has its own.
  return `//go:debug randseednop=1
package main
import raft "${imports.raft}"
import "${imports.playground}"
func init() { playground.Register(raft.Make, ${raft.callsCondInstall}) }
func init() { playground.Chosen = map[string]string{${chosen.join(', ')}} }
func _() playground.Raft { return raft.Make(nil, 0, nil${raft.make?.persister ? ', nil' : ''}) }
func main() {}
`;
}

/** The functions that the instrumenter's calls go to, for one package. `playground` is the import path of ours. */
export function callsFile(prepared: PreparedPackage, playground: string, persisterType: string): string {
  const lines = [
    `package ${prepared.name}`,
    `import playgroundHost "${playground}"`,
    'func playgroundLoop() { playgroundHost.Loop() }',
    'func playgroundLeaving(method string) { playgroundHost.Leaving(method) }',
    'func playgroundAssigning() { playgroundHost.Assigning() }',
    'func playgroundAssigned(fields string, breaks int) bool { playgroundHost.Assigned(fields, breaks); return true }',
  ];
  // Up to 2024 the lab's Persister stays, since solutions add to it, and rely on when it returns nil.
  if (prepared.persister) lines.push(...persisterMethods(prepared.persister, persisterType));
  // A helper that prints the logs of a test may take the tester's configuration.
  if (prepared.usesConfig) lines.push('type config struct { n int; rafts []*Raft }');
  return `${lines.join('\n')}\n`;
}

/** The simulator's disk has only a state and a snapshot, so the fields that a solution has added go with the state. */
function persisterMethods(
  { state, snapshot, added, kept: saved, hasMaker }: PersisterFields,
  type: string,
): string[] {
  const savedFields = saved.map((field) => `&p.${field}`).join(', ');
  const savedState =
    saved.length > 0 ? `playgroundHost.JoinFields(p.${state}, ${savedFields})` : `p.${state}`;

  const restore: string[] = [];
  if (added.length > 0 && hasMaker) restore.push(`*p = *Make${type}()`);
  if (saved.length > 0) restore.push(`state = playgroundHost.SplitFields(state, ${savedFields})`);
  restore.push(`p.${state}, ${snapshot ? `p.${snapshot}` : '_'} = state, snapshot`);

  const method = `func (p *${type})`;
  return [
    `${method} PlaygroundRestore(state, snapshot []byte) { ${restore.join('; ')} }`,
    `${method} playgroundAwaitDisk() { playgroundHost.AwaitDisk() }`,
    `${method} playgroundSave() { playgroundHost.Save(${savedState}, ${snapshot ? `p.${snapshot}` : 'nil'}) }`,
  ];
}
