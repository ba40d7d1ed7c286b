import { readFile } from 'node:fs/promises';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';

export const DIST = new URL('../../dist/', import.meta.url);

/** The minimum that any host must know to serve a page. */
const TYPES: Record<string, string> = {
  html: 'text/html',
  js: 'text/javascript',
  mjs: 'text/javascript',
  css: 'text/css',
  svg: 'image/svg+xml',
};

/** A path with the odd characters that people put in folder names. */
const FOLDER = '/~teacher/raft (2026)/';

export interface PlainHost {
  address: string;
  /** Rewrites a file's content, keyed by its path below the folder. */
  instead: Map<string, (file: string) => string>;
  /** Files that get the status 404. */
  missing: Set<string>;
  /** Replaces the whole site with another folder. */
  publish: (site: URL) => void;
  close: () => Promise<void>;
}

/** The simplest static host: serves `web/dist` with no MIME type for wasm and no other headers. */
export async function plainHost(): Promise<PlainHost> {
  const instead: PlainHost['instead'] = new Map();
  const missing = new Set<string>();
  let site = DIST;
  const server = createServer((request, response) => {
    const path = decodeURIComponent(new URL(request.url ?? '/', 'http://host').pathname);
    const name = path.slice(FOLDER.length) || 'index.html';
    const given = path.startsWith(FOLDER) && !name.includes('..') && !missing.has(name);
    const read = given ? readFile(new URL(name, site)) : Promise.reject(new Error('not below the folder'));
    read.then(
      (file) => {
        const type = TYPES[name.split('.').at(-1)!] ?? 'application/octet-stream';
        const change = instead.get(name);
        response.writeHead(200, { 'content-type': type });
        response.end(change === undefined ? file : change(file.toString('utf8')));
      },
      () => response.writeHead(404).end(),
    );
  });
  await new Promise<void>((listening) => server.listen(0, 'localhost', listening));
  const { port } = server.address() as AddressInfo;
  return {
    address: `http://localhost:${port}${encodeURI(FOLDER)}`,
    instead,
    missing,
    publish: (next) => (site = next),
    close: async () => {
      server.closeAllConnections();
      await new Promise((closed) => server.close(closed));
    },
  };
}
