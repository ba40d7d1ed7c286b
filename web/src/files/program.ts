/** A student's program, as links, files and submissions hold it. Only the debugger runs it. */
import { fnv } from './fnv';

export type Language = 'python' | 'javascript';

export interface Program {
  /** The file that CS 3700 would start. Its name decides the language. */
  main: string;
  /** The text of each file, by its path. */
  files: Record<string, string>;
  /** Makes it a Raft of MIT's lab. Its files are then only for reading. */
  go?: GoBuild;
}

export interface GoBuild {
  /** The name of the Raft's folder. */
  folder: string;
  /** Compressed with gzip, in base64. */
  wasm: string;
  /** The same for all builds that `open` makes of one folder. */
  origin?: string;
  /** Makes it a Raft with a RawNode, and not one of MIT's lab. */
  library?: 'etcd' | 'tinykv';
  /** Makes it a key-value service above that Raft. */
  service?: ServiceBuild;
}

export interface ServiceBuild {
  /** The folders of the Raft and the service, from the lab's root. The name of each file begins with its folder. */
  folders: string[];
  /** From 2025 each key has a version, and there is no Append. */
  hasVersions: boolean;
}

/** The program without what else the value holds. */
export const codeIn = ({ main, files, go }: Program): Program => ({ main, files, ...(go && { go }) });

/** Not for a Raft in Go, which cannot be written on the page. */
export const languageOf = ({ main }: Pick<Program, 'main'>): Language =>
  /\.[cm]?js$/i.test(main) ? 'javascript' : 'python';

/** Tells versions of a program apart: two 32-bit multiplicative hashes. It is no defense against forgery. */
export function fingerprintOf(files: Program['files']): string {
  // Reading a program's file sorts the paths, so their order must not count.
  const text = JSON.stringify(files, Object.keys(files).sort());

  let second = text.length;
  for (let at = 0; at < text.length; at++) {
    second = Math.imul(second ^ text.charCodeAt(at), 0x5bd1e995) ^ (second >>> 15);
  }
  return [fnv(text), second].map((hash) => (hash >>> 0).toString(16).padStart(8, '0')).join('');
}
