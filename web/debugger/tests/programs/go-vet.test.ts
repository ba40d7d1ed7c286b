/** Some of our Go only compiles inside a library or inside Go itself, so `cargo xtask lint` cannot check it. */
import { spawnSync } from 'node:child_process';
import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, expect, test } from 'vitest';
import { FOR_WASM } from '../../cli/go/build';
import { overlayOfGo, type Overlay } from '../../runtimes/go/library-patches';
import { overlayOfRawNode } from '../../runtimes/go/rawnode/overlay';
import { simulatedLibrary } from '../../runtimes/go/sim/library';
import { PROBE_PACKAGE } from '../../runtimes/go/sim/probe/overlay';
import { writeRawNode } from './rawnode-folders';

const top = mkdtempSync(join(tmpdir(), 'raft-vet-'));
afterAll(() => rmSync(top, { recursive: true }));

const ownGo = (path: string): string =>
  readFileSync(new URL(`../../runtimes/go/${path}`, import.meta.url), 'utf8');

function write(folder: string, files: Overlay): void {
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), text ?? '');
  }
}

/** Returns what Go prints, and throws if it fails. */
function go(args: string[], cwd: string, more: NodeJS.ProcessEnv = {}): string {
  const env = { ...process.env, GOPROXY: 'off', CGO_ENABLED: '0', ...more };
  const { stdout, stderr, status } = spawnSync('go', args, { cwd, env, encoding: 'utf8' });
  if (status !== 0) throw new Error(stdout + stderr);
  return stdout + stderr;
}

test.each([
  ['tinykv', 'tinykv', '/raft', '/proto/pkg/eraftpb'],
  ['etcd 3.6', 'etcd', '', '/raftpb'],
] as const)('the application for %s passes go vet and its own tests', (binding, library, raft, messages) => {
  const [root, module] = [join(top, library), `example.com/${library}`];
  writeRawNode(root, library);
  const cwd = join(root, raft);
  write(cwd, {
    ...overlayOfRawNode(binding, { raft: module + raft, pb: module + messages }),
    'playground/host/calls_native.go': ownGo('host/calls_native.go'),
    'playground/disk_test.go': ownGo('rawnode/playground/disk_test.go'),
  });
  expect(go(['vet', '.', './playground'], cwd)).toBe('');
  expect(go(['test', './playground'], cwd)).toMatch(/^ok /);
});

test('the file that etcd 3.7 needs beside those of 3.6 passes go vet', () => {
  const cwd = join(top, 'pointers');
  write(cwd, {
    'go.mod':
      'module library\ngo 1.24\nrequire google.golang.org/protobuf v1.0.0\nreplace google.golang.org/protobuf => ./protobuf\n',
    'pointers.go': ownGo('rawnode/bindings/etcd_pointers.go'),
    'must.go': 'package playground\nfunc must(error) {}\n',
    'pb/pb.go': `package pb
type (Entry struct{}; HardState struct{}; ConfState struct{}; Snapshot struct{}; ConfChangeType int32)
type ConfChangeSingle struct { Type *ConfChangeType; NodeId *uint64 }
func (s *ConfChangeSingle) GetNodeId() uint64 { return *s.NodeId }`,
    'protobuf/go.mod': 'module google.golang.org/protobuf\ngo 1.24\n',
    'protobuf/proto/proto.go': `package proto
type Message any
func Marshal(Message) ([]byte, error) { return nil, nil }
func Unmarshal([]byte, Message) error { return nil }
func Size(Message) int { return 0 }`,
  });
  expect(go(['vet', '.'], cwd)).toBe('');
});

const library = join(go(['env', 'GOROOT'], top).trim(), 'src');
const inLibrary = (path: string): string =>
  existsSync(join(library, path)) ? readFileSync(join(library, path), 'utf8') : '';

/** Writes an overlay of Go's library, and returns the options of `go vet` for it and the patched packages. */
function patched(overlay: Overlay): { options: string[]; packages: string[] } {
  const copies = mkdtempSync(join(top, 'patched-'));
  const paths = Object.keys(overlay);
  const packages = [...new Set(paths.map((path) => dirname(path)))];
  const Replace = Object.fromEntries(paths.map((path) => [join(library, path), join(copies, path)]));
  // Go's own tests import most of its library, which would all be compiled and vetted.
  for (const folder of packages.map((name) => join(library, name))) {
    const tests = readdirSync(folder).filter((name) => name.endsWith('_test.go'));
    for (const name of tests) Replace[join(folder, name)] = '';
  }
  write(copies, { ...overlay, 'overlay.json': JSON.stringify({ Replace }) });
  // A patch returns early from a function of Go's, and Go does not check its own runtime for unsafe pointers.
  const options = ['-unreachable=false', '-unsafeptr=false', '-overlay', join(copies, 'overlay.json')];
  return { options, packages };
}

test('the search’s patches of Go’s library pass go vet', () => {
  const { options, packages } = patched(overlayOfGo(inLibrary)!);
  expect(go(['vet', '-trimpath', ...options, ...packages], top, FOR_WASM)).toBe('');
});

test('the simulation’s patches of Go’s library, and the files that call them, pass go vet', () => {
  const simulated = simulatedLibrary(go(['env', 'GOOS'], top).trim(), inLibrary);
  if ('misfit' in simulated) throw new Error(`${simulated.misfit} has changed`);
  const { options, packages } = patched({ ...simulated.files, ...PROBE_PACKAGE });
  const cwd = join(top, 'callers');
  write(cwd, {
    'go.mod': 'module callers\ngo 1.24\n',
    'tester/daemons.go': ownGo('sim/daemons/playground_daemons.go'),
  });
  expect(go(['vet', ...options, ...packages, './...'], cwd)).toBe('');
  const recorder = fileURLToPath(new URL('../../runtimes/go/recorder', import.meta.url));
  expect(go(['vet', '-tags=playground_sim', ...options, '.'], recorder)).toBe('');
});
