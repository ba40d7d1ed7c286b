/** Downloads Go and browsers from their publishers, for tests on a machine that has none. */
import { execFileSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { existsSync } from 'node:fs';
import { mkdir, mkdtemp, rename, rm, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { Browser, install } from '@puppeteer/browsers';
import { unzipSync } from 'fflate';
import { PUPPETEER_REVISIONS } from 'puppeteer-core/internal/revisions.js';

export interface Download {
  /** Each tool gets a folder inside this one. */
  folder: string;
  /** Replaces the publisher's address. */
  mirror: string | undefined;
}

/** Has each archive, and its checksum in a file beside it. Go's own `golang.org/dl` reads the same two. */
const GO_PUBLISHER = 'https://dl.google.com/go';

/** Go's names for systems and processors, where they differ from Node's. */
const GO_NAMES: Partial<Record<string, string>> = { win32: 'windows', x64: 'amd64', ia32: '386' };

/** Returns the path of `go`. */
export async function downloadGo(
  version: string,
  { folder, mirror = GO_PUBLISHER }: Download,
  { platform, arch }: { platform: string; arch: string } = process,
): Promise<string> {
  const isWindows = platform === 'win32';
  const home = join(folder, 'go', version);
  const program = join(home, 'bin', isWindows ? 'go.exe' : 'go');
  if (existsSync(program)) return program;

  const system = `${GO_NAMES[platform] ?? platform}-${GO_NAMES[arch] ?? arch}`;
  const address = `${mirror.replace(/\/$/, '')}/go${version}.${system}.${isWindows ? 'zip' : 'tar.gz'}`;
  const checksum = (await bytesAt(`${address}.sha256`)).toString().trim();
  const archive = await bytesAt(address);
  if (createHash('sha256').update(archive).digest('hex') !== checksum)
    throw new Error(`${address} does not match its checksum`);

  // The folder gets its name last, so that an interrupted download never looks like an installed Go.
  await mkdir(dirname(home), { recursive: true });
  const scratch = await mkdtemp(`${home}-`);
  try {
    if (isWindows) await unzip(archive, scratch);
    else execFileSync('tar', ['-xzf', '-'], { input: archive, cwd: scratch });
    await rename(join(scratch, 'go'), home);
  } finally {
    await rm(scratch, { recursive: true });
  }
  return program;
}

async function bytesAt(address: string): Promise<Buffer> {
  const response = await fetch(address).catch((error: unknown) => {
    throw new Error(`cannot reach ${address}: ${String(error instanceof Error ? error.cause : error)}`);
  });
  if (!response.ok) throw new Error(`${address} answers with status ${response.status}`);
  return Buffer.from(await response.arrayBuffer());
}

async function unzip(archive: Buffer, folder: string): Promise<void> {
  for (const [name, bytes] of Object.entries(unzipSync(archive))) {
    if (name.split(/[\\/]/).includes('..')) throw new Error(`${name} is outside the archive's folder`);
    if (name.endsWith('/')) continue;
    await mkdir(dirname(join(folder, name)), { recursive: true });
    await writeFile(join(folder, name), bytes);
  }
}

/** Returns the program's path. The default version is the one that puppeteer-core was tested with. */
export async function downloadBrowser(
  browser: Browser,
  version: string | undefined,
  { folder, mirror }: Download,
): Promise<string> {
  const tested = browser === Browser.FIREFOX ? PUPPETEER_REVISIONS.firefox : PUPPETEER_REVISIONS.chrome;
  const { executablePath } = await install({
    browser,
    buildId: version ?? tested,
    cacheDir: folder,
    ...(mirror === undefined ? {} : { baseUrl: mirror.replace(/\/$/, '') }),
  });
  return executablePath;
}
