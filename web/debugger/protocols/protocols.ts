/** Picks the descriptor of a protocol. This file is the only one of the page that knows all of them. */
import type { AnyProtocol } from '../core/pkg/raft_debugger.js';
import { COURSE } from './cs3700/descriptor';
import type { Descriptor } from './descriptor';
import { KV } from './kv/descriptor';
import { LAB } from './lab/descriptor';
import { RAW_NODE } from './rawnode/descriptor';

/** The last one claims whatever is left. */
const ALL: Descriptor[] = [RAW_NODE, KV, LAB, COURSE];

/** That of a program or a stored schedule. Without either, it is the one that a new program would speak. */
export const protocolOf = (subject: Parameters<Descriptor['claims']>[0] | null | undefined): Descriptor =>
  ALL.find((one) => subject && one.claims(subject)) ?? ALL.at(-1)!;

export const protocolNamed = (name: AnyProtocol['name']): Descriptor => ALL.find((one) => one.name === name)!;
