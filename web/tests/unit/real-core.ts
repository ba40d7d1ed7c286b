/** The core as `cargo xtask build` leaves it. */
import { existsSync, readFileSync } from 'node:fs';
import type { Core, Instance } from '../../src/engine/core/core';

const bindings = new URL('../../src/engine/pkg/raft_playground.js', import.meta.url);
if (!existsSync(bindings)) throw new Error('the core is not built: run `cargo xtask build` first');
const bytes = (name: string) => readFileSync(new URL(name, bindings));

export const firstFile = () => bytes('raft_playground_bg.wasm');
export const secondFile = () => bytes('raft_playground_rest.wasm');

/** Returns a factory of instances. A module has one instance at a time: a new one ends the previous one. */
export async function realCore(): Promise<() => Instance> {
  const { loadWasm } = await import('../../src/engine/core/wasm');
  return loadWasm({ first: firstFile(), rest: secondFile });
}

/** A core with a line for each event that the queue has run: "100 deliver 1". */
export type WatchedCore = Core & { calls: string[]; freed: boolean };

export interface WatchedInstance extends Instance {
  /** Oldest first. */
  cores: WatchedCore[];
}

/** May throw, to make a call fail as a panic would. It runs before every call of a core. */
export type Sabotage = (method: string, args: unknown[]) => void;

/** Makes instances whose cores can be watched and made to fail. They share one real instance, so all work at once. */
export async function watchedCore(): Promise<(sabotage?: Sabotage) => WatchedInstance> {
  const instance = (await realCore())();
  return (sabotage) => {
    const cores: WatchedCore[] = [];
    const open: Instance['open'] = (text, seed) =>
      cores[cores.push(watched(instance.open(text, seed), sabotage)) - 1]!;
    return { ...instance, cores, open };
  };
}

function watched(core: Core, sabotage?: Sabotage): WatchedCore {
  const seen = { calls: [] as string[], freed: false };
  const note = (method: string, [first, second]: number[]): void => {
    if (method === 'free') seen.freed = true;
    else if (method === 'act' || method === 'wake') seen.calls.push(`${first} ${method}`);
    else if (method === 'deliver') seen.calls.push(`${second} deliver ${core.message(first!).id}`);
    else if (method === 'missing') seen.calls.push(`missing ${first}`);
  };
  const methods = Object.getOwnPropertyNames(Object.getPrototypeOf(core)).map((method) => [
    method,
    (...args: number[]): unknown => {
      sabotage?.(method, args);
      note(method, args);
      return Reflect.apply(Reflect.get(core, method) as () => unknown, core, args);
    },
  ]);
  return Object.assign(seen, Object.fromEntries(methods) as Core);
}

/** Makes the core fail when it is asked to crash S3. */
export const failsAtCrashOfS3: Sabotage = (method, args) => {
  if (method === 'enqueue' && /crash.*S3/.test(JSON.stringify(args))) throw new Error('unreachable');
};
