/** Whether the search can control the goroutines and the clock of a new Go. */
import { mkdtempSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import program from '../../runtimes/go/selfcheck/search/main.go?raw';
import { goBuild } from './build';
import type { SelfCheck } from './toolchain';
import { OLDEST } from './versions';
import type { Workspace } from './workspace';

/** Runs in its own process, with a time limit, since a scheduler that ignores our patches would never return. */
const HOST = `
const compiled = new WebAssembly.Module(require('node:fs').readFileSync('check.wasm'));
const wasi = new (require('node:wasi').WASI)({ version: 'preview1' });
let now = 1_000_000_000n;
function clock_time_get(clock, precision, address) {
  new DataView(instance.exports.memory.buffer).setBigUint64(address, now, true);
  return 0;
}
const instance = new WebAssembly.Instance(compiled, {
  wasi_snapshot_preview1: { ...wasi.wasiImport, clock_time_get },
  playground: { write() {} },
});
function check() {
  wasi.initialize(instance);
  const hasBegun = instance.exports.begin();
  now += 61_000_000_000n;
  process.exit(hasBegun && instance.exports.finish() ? 0 : 1);
}
require('node:vm').runInNewContext('check()', { check }, { timeout: 120_000 });
`;

/** Writes a module with one file, and returns its folder. */
export function writeModule(workspace: Workspace, name: string, text: string): string {
  const folder = mkdtempSync(join(workspace.folder, 'self-check-'));
  writeFileSync(join(folder, 'go.mod'), `module selfcheck\n\ngo 1.${OLDEST}\n`);
  writeFileSync(join(folder, name), text);
  return folder;
}

export const SEARCH_CHECK: SelfCheck = {
  subject: (go) => [program, go.overlay],
  async passes(go, workspace) {
    const cwd = writeModule(workspace, 'main.go', program);
    const work = mkdtempSync(join(workspace.folder, 'overlay-'));
    const args = ['-buildmode=c-shared', '-ldflags=-s -w', '-o', 'check.wasm'];
    const built = await goBuild(go, {}, args, { cwd, work, env: { GO111MODULE: 'on' } });
    if (!built.isOk) return false;
    // Node's fast calls crash its WASI in some versions.
    const ended = await workspace.run(process.execPath, ['--no-turbo-fast-api-calls', '-e', HOST], { cwd });
    return ended.isOk;
  },
};
