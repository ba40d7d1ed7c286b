/** The recorder's packages, and what an instrumented package needs to call them. This does no I/O. */
import hostWithoutWasm from '../host/calls_native.go?raw';
import names from '../names/names.go?raw';
import { withObserve } from '../observe/overlay';
import type { RecordedPackage } from '../instrument';
import type { Overlay } from '../library-patches';

const SOURCES = import.meta.glob<string>(['./*.go', '!./*_test.go', '!./engine_plain.go'], {
  query: '?raw',
  import: 'default',
  eager: true,
});

/** The recorder's folder, beside `labrpc`. */
export const RECORDER = 'playground_recorder';

/** The type `Settings` in `recorder.go` describes these. */
export interface Settings {
  fits: Record<string, number>;
  chosen: Record<string, string>;
  ownFiles: string[];
  asksBeforeInstall: boolean;
  maxBytes: number;
  maxBytesWithService: number;
}

/** The files of the recorder's folder, by their paths in it. `importPath` is how that folder would import itself. */
export function overlayOfRecorder(importPath: string, settings: Settings): Record<string, string> {
  const files = Object.entries(SOURCES).map(([path, text]): [string, string] => [
    path.replace('./', 'playground/'),
    text
      .replace('//go:build playground_sim', '//go:build go1.21')
      .replace('"playground/names"', () => JSON.stringify(`${importPath}/names`)),
  ]);
  const overlay: Overlay = {
    ...withObserve(Object.fromEntries(files), importPath, true),
    'playground/names/names.go': names,
    'playground/settings.go': settingsFile(settings),
    // The recorder only uses the host's JSON, and no host answers it in WebAssembly either.
    'playground/host/calls_wasip1.go': null,
    'playground/host/calls_native.go': hostWithoutWasm.replace(' && !wasip1', ''),
  };
  const inFolder: Record<string, string> = {};
  for (const [path, text] of Object.entries(overlay))
    if (text !== null) inFolder[path.replace('playground/', '')] = text;
  return inFolder;
}

function settingsFile({
  fits,
  chosen,
  ownFiles,
  asksBeforeInstall,
  maxBytes,
  maxBytesWithService,
}: Settings): string {
  const ofFits = Object.entries(fits).map(([key, fit]) => `${JSON.stringify(key)}: ${fit}`);
  const ofChosen = Object.entries(chosen).map((pair) => pair.map((text) => JSON.stringify(text)).join(': '));
  const ofFiles = ownFiles.map((file) => `${JSON.stringify(file)}: true`);
  return `package recorder
func init() {
	Start(Settings{
		Fits: map[string]int{${ofFits.join(', ')}},
		Chosen: map[string]string{${ofChosen.join(', ')}},
		OwnFiles: map[string]bool{${ofFiles.join(', ')}},
		AsksBeforeInstall: ${asksBeforeInstall},
		MaxBytes: ${maxBytes},
		MaxBytesWithService: ${maxBytesWithService},
	})
}
`;
}

/** The file that an instrumented package gets. `importPath` is the recorder's, as seen from that package. */
export function callsFile(name: string, recorded: RecordedPackage, importPath: string): string {
  return `package ${name}
import playgroundHost ${JSON.stringify(importPath)}
var playgroundRecorder playgroundHost.Calls
func playgroundLeaving(method string) { playgroundRecorder.Leaving(method) }
func playgroundAssigning() { playgroundRecorder.Assigning() }
func playgroundAssigned(fields string, breaks int) bool { playgroundRecorder.Assigned(fields, breaks); return true }
${recorded.declarations.join('\n')}
`;
}
