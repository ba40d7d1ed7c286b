/** Builds a lab's Raft to WebAssembly with the user's own Go. An overlay leaves every file of the lab and of Go as it is. */
import { readFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { gzipSync } from 'node:zlib';
import type { System } from '../../runtimes/go/instrument';
import { MAIN } from '../../runtimes/go/lab/overlay';
import type { Overlay } from '../../runtimes/go/library-patches';
import type { Program } from '../../../src/files/program';
import { overlayOfService, programOfService } from '../kv/build';
import { goBuild } from '../go/build';
import { failureOf } from '../go/errors';
import type { LabOnDisk } from './folder';
import { instrumenterOf, type Instrumenter } from '../go/instrumenter';
import { layoutOf, overlayOfModule, type Layout } from './layout';
import { constructorOf, overlayOfPackages, preparePackages, syntaxErrorsIn, type Packages } from './packages';
import { SEARCH_CHECK } from '../go/self-check';
import { findGo, misfit, printable, type Toolchain } from '../go/toolchain';
import { Workspace, type Ended } from '../go/workspace';
import { CompileError, Failure } from '../../../cli/status';

export interface BuildInputs {
  go: Toolchain;
  instrument: Instrumenter;
  layout: Layout;
  packages: Packages;
}

/** Changes the overlay just before it is compiled. */
type Extension = (files: Overlay, inputs: BuildInputs) => Promise<void>;

/** `variables` names the fields of `Raft` that a person has pointed at. The build keeps them. */
export const buildRaft = (
  lab: LabOnDisk,
  variables: Record<string, string> = {},
  extend?: Extension,
): Promise<Required<Program>> =>
  Workspace.with(async (workspace) => {
    const go = await findGo(join(lab.root, lab.folder), workspace, SEARCH_CHECK);
    const instrument = await instrumenterOf(go, workspace);
    return new Build(lab, go, instrument, workspace.folder, variables, extend).program();
  });

class Build {
  readonly #lab: LabOnDisk;
  readonly #go: Toolchain;
  readonly #instrument: Instrumenter;
  readonly #work: string;
  readonly #variables: Record<string, string>;
  readonly #extend: Extension | undefined;
  #layout: Layout | undefined;
  #dependsOnSystem = false;

  constructor(
    lab: LabOnDisk,
    go: Toolchain,
    instrument: Instrumenter,
    work: string,
    variables: Record<string, string>,
    extend: Extension | undefined,
  ) {
    [this.#lab, this.#go, this.#instrument, this.#work] = [lab, go, instrument, work];
    this.#variables = variables;
    this.#extend = extend;
  }

  /** The lab's tests run on Unix, so its files come first. Where they use system calls, a fallback may still compile. */
  async program(): Promise<Required<Program>> {
    try {
      return await this.#programFor('linux');
    } catch (failure) {
      if (!this.#dependsOnSystem || failure instanceof CompileError) throw failure;
      return this.#programFor('wasip1').catch(() => Promise.reject(failure as Error));
    }
  }

  async #programFor(system: System): Promise<Required<Program>> {
    const { root, folder, sources, service } = this.#lab;
    const prepared = await this.#instrument({ sources, system, isRaft: true, isBelowService: !!service });
    await this.#checkSyntax(syntaxErrorsIn([{ folder: join(root, folder), prepared }], root), root);
    const layout = (this.#layout ??= layoutOf(this.#lab, constructorOf(prepared, folder).labrpc, this.#work));
    const raft = { folder: layout.raft, builtIn: layout.builtIn, sources, prepared };
    const packages = await preparePackages(raft, layout, system, this.#instrument, this.#lab);
    await this.#checkSyntax(syntaxErrorsIn(packages.all, layout.root), layout.root);
    this.#dependsOnSystem = packages.all.some((one) => one.prepared.dependsOnSystem);
    // Higher levels save a tenth, and take three times as long.
    const wasm = gzipSync(await this.#compile(packages, layout), { level: 2 }).toString('base64');
    if (service) return programOfService(packages, layout, wasm);
    const main = packages.make.file;
    const own = Object.entries(sources).filter(([name]) => name === main || prepared.files[name]?.isOwn);
    return { main, files: Object.fromEntries(own), go: { folder: basename(layout.builtIn), wasm } };
  }

  /** The compiler words syntax errors better than the parser does, and as `go test` shows them. */
  async #checkSyntax(errors: { path: string; error: string }[], cwd: string): Promise<void> {
    if (errors.length === 0) return;
    const args = ['tool', 'compile', '-o', join(this.#work, 'syntax.o'), '--'];
    const { output } = await this.#go.run([...args, ...errors.map(({ path }) => path)], { cwd });
    const ofParser = errors.map(({ error }) => error).join('\n');
    throw new CompileError(printable(output.includes('syntax error') ? output : ofParser));
  }

  async #compile(packages: Packages, layout: Layout): Promise<Uint8Array> {
    const folders = packages.all.map(({ folder }) => folder);
    for (const name of ['labrpc', 'labgob', 'tester1', 'kvtest1', 'playground'])
      folders.push(join(layout.root, name));
    const attempt = async (form: 'plain' | 'instrumented', hasRequirements: boolean): Promise<Ended> => {
      const files = {
        ...overlayOfPackages(packages, layout, form, this.#variables),
        ...(this.#lab.service && overlayOfService(packages, layout)),
        ...overlayOfModule(layout, folders, hasRequirements),
      };
      if (form === 'instrumented')
        await this.#extend?.(files, { go: this.#go, instrument: this.#instrument, layout, packages });
      return this.#attempt(layout, hasRequirements, files);
    };

    let ended = await attempt('instrumented', false);
    const hasRequirements = !ended.isOk && /provid(es|ing) package|is not in std/.test(ended.output);
    if (hasRequirements) ended = await attempt('instrumented', true);
    if (ended.isOk) return readFileSync(join(this.#work, 'raft.wasm'));
    if (/^# (runtime|encoding\/gob|sync|os|net|time(\/tzdata)?)$/m.test(ended.output))
      throw misfit(this.#go.version);
    // Errors then have the columns of the sources as they are.
    const plain = await attempt('plain', hasRequirements);
    // Without our calls a busy loop would never end, and rules would lose their lines.
    if (plain.isOk)
      throw new Failure(
        `this Raft compiles, but not with the calls that the search adds to it:\n${printable(ended.output)}`,
      );
    const ofTester = packages.all.flatMap(({ sources, prepared }) =>
      Object.entries(sources).filter(([name]) => !prepared.files[name]),
    );
    throw failureOf(plain.output, [...Object.values(packages.replaced), ...ofTester.map(([, text]) => text)]);
  }

  #attempt(layout: Layout, hasRequirements: boolean, files: Overlay): Promise<Ended> {
    const { root, raft, builtIn } = layout;
    const isBare = layout.module !== null && !hasRequirements;
    const options = ['-buildmode=c-shared', '-ldflags=-s -w', ...(isBare ? ['-mod=readonly'] : [])];
    return goBuild(this.#go, files, [...options, '-o', join(this.#work, 'raft.wasm'), `./${MAIN}`], {
      cwd: root,
      work: this.#work,
      env: { ...layout.env, ...(isBare && { GOPROXY: 'off' }) },
      originOf: (path) => (dirname(path) === builtIn ? join(raft, basename(path)) : path),
    });
  }
}
