/** Builds etcd's Raft or TinyKV's to WebAssembly, in its own module. An overlay leaves every file as it is. */
import { readFileSync } from 'node:fs';
import { dirname, join, relative, sep } from 'node:path';
import { gzipSync } from 'node:zlib';
import type { Overlay } from '../../runtimes/go/library-patches';
import { MAIN, overlayOfRawNode, type Binding } from '../../runtimes/go/rawnode/overlay';
import type { Program } from '../../../src/files/program';
import { failureOf } from '../go/errors';
import type { Sources } from '../go/sources';
import { instrumenterOf } from '../go/instrumenter';
import { SEARCH_CHECK } from '../go/self-check';
import { findGo, misfit, printable, type Toolchain } from '../go/toolchain';
import { Workspace, type Ended } from '../go/workspace';
import { goBuild } from '../go/build';
import type { RawNodeOnDisk } from './folder';
import { standIns, withStandIns, type Module } from './stand-ins';
import { CompileError, Failure } from '../../../cli/status';

const VERSIONS = 'The search supports etcd-io/raft 3.6, 3.7, and its main branch as of August 2026';

const MISFITS = {
  etcd: `this Raft compiles, but the search does not recognize its interface. ${VERSIONS}`,
  tinykv: 'this Raft compiles, but RawNode, Ready, Config or Storage differs from the TinyKV skeleton',
};

async function moduleOf(go: Toolchain, folder: string): Promise<Module> {
  const { isOk, output } = await go.run(['list', '-m', '-f', '{{.GoMod}}\n{{.Path}}'], { cwd: folder });
  const [goMod = '', path = ''] = output.split(/\r?\n/);
  if (!isOk) throw new Failure(printable(output));
  if (!goMod.endsWith('go.mod'))
    throw new Failure(
      `${folder} is not in a Go module. The search needs the whole repository, with its go.mod`,
    );
  return { folder: dirname(goMod), path };
}

function bindingOf(sources: Sources): Binding {
  const all = Object.values(sources).join('\n');
  if (all.includes('/eraftpb"')) return 'tinykv';
  if (!all.includes('StepDownOnRemoval')) throw new Failure(`this etcd Raft is older than 3.6. ${VERSIONS}`);
  return /\*RawNode\) Step\(\w+ \*/.test(all) ? 'etcd 3.7' : 'etcd 3.6';
}

export const buildRawNode = ({ folder, sources }: RawNodeOnDisk): Promise<Required<Program>> =>
  Workspace.with(async (workspace) => {
    const binding = bindingOf(sources);
    const library = binding === 'tinykv' ? 'tinykv' : 'etcd';
    const go = await findGo(folder, workspace, SEARCH_CHECK);
    const module = await moduleOf(go, folder);
    const instrument = await instrumenterOf(go, workspace);
    const prepared = await instrument({ sources, system: 'wasip1', isRaft: false, hasRawNode: true });
    const errors = Object.values(prepared.syntaxErrors);
    if (errors.length > 0) throw new CompileError(printable(errors.join('\n')));

    const raft = [module.path, ...relative(module.folder, folder).split(sep)].filter(Boolean).join('/');
    const pb = prepared.imports.find((path) => /\/e?raftpb$/.test(path)) ?? '';
    const ours = overlayOfRawNode(binding, { raft, pb });
    for (const [name, file] of Object.entries(prepared.files)) ours[name] = file.instrumented;
    const overlay = Object.fromEntries(
      Object.entries(ours).map(([path, text]) => [join(folder, path), text]),
    );
    const built = join(workspace.folder, 'raft.wasm');
    const build = (files: Overlay, args: string[]): Promise<Ended> =>
      goBuild(go, files, args, { cwd: folder, work: workspace.folder });
    const guest = (files: Overlay) =>
      build({ ...overlay, ...files }, ['-buildmode=c-shared', '-ldflags=-s -w', '-o', built, `./${MAIN}`]);

    const ofStore =
      library === 'tinykv' ? prepared.imports.filter((path) => path.startsWith(`${module.path}/kv/`)) : [];
    let ended = await guest(standIns(ofStore, sources, module));
    if (!ended.isOk && ofStore.length > 0) ended = await guest(await withStandIns(ofStore, module));
    if (!ended.isOk) {
      if (/^# (runtime|sync|os|net|time(\/tzdata)?)$/m.test(ended.output)) throw misfit(go.version);
      if (ofStore.length > 0)
        throw new Failure(
          `this Raft imports ${ofStore[0]!}, and does not compile without the rest of the store, which the search cannot run:\n${printable(ended.output)}`,
        );
      const plain = await build({}, ['.']);
      throw plain.isOk
        ? new Failure(`${MISFITS[library]}:\n${printable(ended.output)}`)
        : failureOf(plain.output, []);
    }
    const files = Object.fromEntries(Object.entries(sources).filter(([name]) => name in prepared.files));
    const wasm = gzipSync(readFileSync(built), { level: 2 }).toString('base64');
    const main = 'raft.go' in files ? 'raft.go' : Object.keys(files)[0]!;
    // A stack names each file by the import path of its package.
    return { main, files, go: { folder: raft.split('/').at(-1)!, wasm, library } };
  });
