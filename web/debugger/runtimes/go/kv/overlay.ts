/** What a key-value service needs on top of `../lab/overlay.ts`. This does no I/O. */
import { withObserve } from '../observe/overlay';
import type { PreparedPackage } from '../instrument';
import clerk from '../lab/kvtest1/clerk.go?raw';
import tester from '../lab/tester1/kv_tester.go?raw';
import type { Overlay } from '../library-patches';

const PLAYGROUND = import.meta.glob<string>(['../lab/playground/kv_*.go', '!**/*_test.go'], {
  query: '?raw',
  import: 'default',
  eager: true,
});

/** Our files, by their paths in the folder that holds `labrpc`. `prefix` comes before their names in an import. */
export function filesForService(prefix: string): Overlay {
  const ours = (text: string): string => text.replaceAll('"playground/lab/', `"${prefix}`);
  const files = Object.entries(PLAYGROUND).map(
    ([path, text]) => [path.replace('../lab/', ''), text] as const,
  );
  return {
    ...withObserve(Object.fromEntries(files), `${prefix}playground`, true),
    'tester1/playground_tester.go': ours(tester),
    'kvtest1/playground_clerk.go': ours(clerk).replace('//go:build ignore', '//go:build go1.21'),
  };
}

/** A second file of the generated `main`. `folders` begins with the Raft's. */
export const registrationFile = (
  imports: { service: string; playground: string },
  folders: string[],
  hasSnapshots: boolean,
): string => `package main
import service "${imports.service}"
import "${imports.playground}"
func init() {
	playground.RegisterService(playground.Service{
		StartServer: service.StartKVServer, MakeClerk: service.MakeClerk, HasSnapshots: ${hasSnapshots},
		Folders: []string{${folders.map((folder) => JSON.stringify(folder)).join(', ')}},
	})
}
`;

/** The functions that the instrumenter's calls at the Raft's border go to. */
export const borderFile = (raft: PreparedPackage, playground: string): string => `package ${raft.name}
import playgroundHost "${playground}"
func playgroundMaking(applyCh interface{}) func(interface{}) { return playgroundHost.Making(applyCh) }
func playgroundStarting(command interface{}) func(*int, *bool) { return playgroundHost.Starting(command) }
func playgroundSnapshotting(index int, data []byte) func() { return playgroundHost.Snapshotting(index, data) }
func playgroundAsked(isTaken *bool) { playgroundHost.Asked(isTaken) }
`;

/** Takes the place of `callsFile` in a package of the service. */
export const serviceCallsFile = (
  prepared: PreparedPackage,
  playground: string,
): string => `package ${prepared.name}
import playgroundHost "${playground}"
func playgroundLoop() { playgroundHost.Loop() }
func playgroundAssigning() {}
func playgroundAssigned(_ string, breaks int) bool { playgroundHost.ServiceAssigned(breaks); return true }
func playgroundSelected(breaks int) { playgroundHost.Selected(breaks) }
func playgroundReturning() { playgroundHost.Returning() }
${prepared.usesConfig ? 'type config struct{ n int; kvservers []*KVServer }\n' : ''}`;
