/** Serves the page on this machine only, and opens it in a browser. */
import type { RequestListener } from 'node:http';
import { fileURLToPath } from 'node:url';
import { spawn } from 'cross-spawn';
import sirv from 'sirv';
import { whole } from './arguments';
import { listenOnBoth } from './loopback';
import { flag, value } from './options';
import { print } from './output';
import { Failure } from './status';

export const SITE_OPTIONS = {
  port: value('N', 'the port (default: 8080, or the next free one)'),
  'no-open': flag('do not open a browser'),
};

/** The same port each time if possible, because browsers store progress and drafts per origin. */
const PORTS = [8080, 8179] as const;

/**
 * Another site can point its own name at 127.0.0.1, and its scripts may then read our answers (DNS rebinding). The port
 * may be any, since SSH and Docker forward to another one.
 */
const OWN_HOST = /^(localhost|127\.0\.0\.1|\[::1\])(:\d+)?$/i;

export function filesIn(folder: URL): RequestListener {
  const files = sirv(fileURLToPath(folder), { etag: true, maxAge: 0 });
  return (request, response) => {
    // sirv throws on some ranges. The page asks for none, and a server may ignore them (RFC 9110, section 14.2).
    delete request.headers.range;
    // sirv neither handles a file that cannot be read, nor closes one whose client has left.
    response.on('pipe', (file) => {
      file.on('error', () => response.destroy());
      response.on('close', () => file.destroy());
    });
    files(request, response);
  };
}

/** No request may end the process. */
const guarded =
  (answer: RequestListener): RequestListener =>
  (request, response) => {
    try {
      if (OWN_HOST.test(request.headers.host ?? '')) answer(request, response);
      else
        response
          .writeHead(403, { 'content-type': 'text/plain' })
          .end('This server only accepts requests for localhost.\n');
    } catch {
      response.destroy();
    }
  };

/** Returns the address. `port` is the text of the option, and `signal` stops the server. */
export async function serveSite(
  answer: RequestListener,
  port: string | undefined,
  signal?: AbortSignal,
): Promise<string> {
  const chosen = port === undefined ? undefined : whole('port', port, 0, 65_535);
  // Importing this also loads Node's whole HTTP client, which would slow the start of every command and worker.
  const { createServer } = await import('node:http');
  const servers = { v4: createServer(guarded(answer)), v6: createServer(guarded(answer)) };
  signal?.addEventListener('abort', () => {
    for (const server of Object.values(servers)) server.close().closeAllConnections();
  });

  const last = chosen ?? PORTS[1];
  for (let tried = chosen ?? PORTS[0]; ; tried++) {
    try {
      return `http://localhost:${await listenOnBoth(servers, tried)}/`;
    } catch (failure) {
      if (tried < last) continue;
      throw new Failure(
        `cannot listen on port ${tried}: ${(failure as Error).message}. Choose another with --port`,
      );
    }
  }
}

export function openInBrowser(address: string): void {
  const openers: Partial<Record<NodeJS.Platform, string>> = { darwin: 'open', win32: 'explorer' };
  const opener = process.env['BROWSER'] || (openers[process.platform] ?? 'xdg-open');
  // Detached, so that Ctrl+C does not close the browser too.
  spawn(opener, [address], { stdio: 'ignore', detached: true })
    .on('error', () => void print('Open this address in a browser.\n'))
    .unref();
}
