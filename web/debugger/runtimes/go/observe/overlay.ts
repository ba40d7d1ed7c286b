/** The package that reads a student's Raft by reflection. This does no I/O. */
import { withHost } from '../host/overlay';
import type { Overlay } from '../library-patches';

const SOURCES = import.meta.glob<string>(['./*.go', '!./*_test.go'], {
  query: '?raw',
  import: 'default',
  eager: true,
});

/**
 * Only a build with a key-value service or the recorder has these files. The map in the first draws a random number when
 * a process starts, which would change the runs of a plain Raft.
 */
const FOR_SERVICES = ['./text.go', './tables.go', './recorded_peer.go', './recorded_fields.go'];

/** Like `withHost`, and with the package `observe` beside `host`. `playground` is the import path of the folder above them. */
export function withObserve(files: Record<string, string>, playground: string, hasText: boolean): Overlay {
  const overlay = withHost(files, playground);
  for (const path of Object.keys(files))
    overlay[path] = overlay[path]!.replace('"playground/observe"', () =>
      JSON.stringify(`${playground}/observe`),
    );
  // A relative path, as in the lab of 2020, starts from the importing folder.
  const host = JSON.stringify(playground.startsWith('.') ? '../host' : `${playground}/host`);
  for (const [path, text] of Object.entries(SOURCES))
    if (hasText || !FOR_SERVICES.includes(path))
      overlay[path.replace('./', 'playground/observe/')] = text.replace('"playground/host"', () => host);
  return overlay;
}
