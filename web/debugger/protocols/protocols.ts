/**
 * Picks the descriptor of a protocol. This file is the only one of the page that knows all of them.
 *
 * To add a protocol, first write its Rust, as `../ARCHITECTURE.md` says. Then, with paths from `web/debugger`:
 *
 * 1. Write `protocols/NAME/descriptor.ts`, and add it to `ALL` below. Put it before `CS3700`, which claims every
 *    program that is left.
 * 2. Give the protocol a key in `StoredSettings` (`protocols/descriptor.ts`) and in `test`
 *    (`web/src/share/shared-program.ts`), as `lab` has. It needs that key even if it has no settings. Write the
 *    key in your descriptor's `fromCore`, `fromTest` and `toTest`. Its `claims` must recognize both the key and
 *    the program, or a saved schedule will be taken for a CS 3700 one.
 * 3. For `search`, write a `ProgramKind` in `cli/NAME/search.ts`. For `check`, write a `Checker` in
 *    `cli/NAME/check.ts`. The files in `cli/rawnode` are short examples of both.
 * 4. Join the two in a `Protocol` in `cli/NAME/protocol.ts`, which also says how to recognize such a program. Add
 *    it to `TABLE` in `cli/protocols.ts`.
 */
import type { AnyProtocol } from '../core/pkg/raft_debugger.js';
import { CS3700 } from './cs3700/descriptor';
import type { Descriptor } from './descriptor';
import { KV } from './kv/descriptor';
import { LAB } from './lab/descriptor';
import { RAW_NODE } from './rawnode/descriptor';

/** The last one claims whatever is left. */
const ALL: Descriptor[] = [RAW_NODE, KV, LAB, CS3700];

/** That of a program or a stored schedule. Without either, it is the one that a new program would speak. */
export const protocolOf = (subject: Parameters<Descriptor['claims']>[0] | null | undefined): Descriptor =>
  ALL.find((one) => subject && one.claims(subject)) ?? ALL.at(-1)!;

export const protocolNamed = (name: AnyProtocol['name']): Descriptor => ALL.find((one) => one.name === name)!;
