/** The package that both harnesses use to talk to their host. This does no I/O. */
import type { Overlay } from '../library-patches';
import calls from './calls_wasip1.go?raw';
import host from './host.go?raw';
import json from './json.go?raw';

/** The files of a harness's folder `playground`, with the package `host` below it. `playground` is its import path. */
export function withHost(files: Record<string, string>, playground: string): Overlay {
  const overlay: Overlay = {
    'playground/host/calls_wasip1.go': calls,
    'playground/host/host.go': host,
    'playground/host/json.go': json,
  };
  for (const [path, text] of Object.entries(files))
    overlay[path] = text.replace('"playground/host"', () => JSON.stringify(`${playground}/host`));
  return overlay;
}
