/**
 * Raft Playground as a library, for Node and browsers: `import { Cluster, checkLinearizable } from
 * './raft-playground.mjs'`. The module is in the built site beside the two files of the core, which it loads on
 * import.
 */
export { Unavailable } from './client';
export type { Client, ClusterClient, RequestOptions } from './client';
export type { WaitOptions } from './conditions';
export { Cluster } from './cluster';
export type { Action } from '../engine/protocol/protocol';
export { compare } from './compare';
export type * from './compare';
export { Exam } from './exam';
export type {
  ExamOutput,
  Invitation,
  Output,
  OutgoingDatagram,
  ReplicaOptions,
  Status,
} from '../engine/pkg/raft_playground.js';
export { checkLinearizable } from './linearizability';
export type * from './linearizability';
export { measure } from './measure';
export type { MeasuredRun, Measurement, MeasureOptions } from './measure';
export { parseRequest } from '../engine/words/parse-request';
export { RemoteClient } from './remote/client';
export { InvitationRequest, Replica } from './replica';
export type { InvitationOutput, RaftSettings } from './replica';
export { Refused } from './refused';
export type { BadInput } from './refused';
export type * from '../engine/protocol/wire';
