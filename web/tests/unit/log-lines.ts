/** Writes lines as the servers do, for tests of short pastes. Each line is given as "time message". */
import { linesOfEnd } from '../../src/sources/logs/answer/report-text';
import { open } from './log-samples';

const each =
  (write: (time: string, message: string) => string) =>
  (...lines: string[]): string =>
    lines.map((line) => write(line.slice(0, 8), line.slice(9))).join('\n');

export const zap = each(
  (time, message) => `{"level":"info","ts":"2025-02-03T${time}.000Z","msg":"${message}"}`,
);
export const capnslog = each((time, message) => `2025-02-03 ${time}.000000 ${message}`);
export const journal = (program: string) =>
  each((time, message) => `Feb 03 ${time} host1 ${program}[7]: ${message}`);

const hclog = (logger: string) =>
  each((time, message) => `2025-02-03T${time}.000Z [WARN]  ${logger}: ${message}`);
export const consul = hclog('agent.server.raft');
export const nomad = hclog('nomad.raft');
export const vault = hclog('storage.raft');

/** An election of the etcd member a1, which asks these peers. */
export const campaign = (time: string, term: number, ...peers: string[]): string[] => [
  `${time} a1 became candidate at term ${term}`,
  ...peers.map((peer) => `${time} a1 [logterm: 2, index: 9] sent MsgVote request to ${peer} at term ${term}`),
];

export const probe = (time: string, peer: string, error: string): string =>
  `${time} health check for peer ${peer} could not connect: ${error}`;

/** An election of a server on HashiCorp's raft at 10.0.0.1, with the error for each address that it cannot reach. */
export const election = (time: string, port: number, errors: Record<string, string> = {}): string[] => [
  `${time} Election timeout reached, restarting election`,
  `${time} entering candidate state: node="Node at 10.0.0.1:${port} [Candidate]" term=7`,
  ...Object.entries(errors).map(
    ([host, error]) =>
      `${time} failed to make requestVote RPC: target="{Voter ${host}:${port} ${host}:${port}}" error="dial tcp ${host}:${port}: ${error}"`,
  ),
];

export const REFUSED = 'connect: connection refused';
export const TIMEOUT = 'i/o timeout';

/** A log without a line like this counts as filtered. */
export const unfiltered = (log: string): string => `2025-02-03T07:00:00.000Z [INFO]  serving clients\n${log}`;

/** The complete logs of three etcd members, which begin as followers and then write these lines. */
export const trio = (logs: Record<string, string[]>, write = zap): string[] =>
  Object.entries(logs).map(([id, lines]) =>
    unfiltered(write(`07:00:00 ${id} became follower at term 1`, ...lines)),
  );

/** The report on one paste, and the part of the answer that tells how things stand at its end. */
export async function answer(...parts: string[]) {
  const opened = await open([parts.join('\n')]);
  return { ...opened, text: linesOfEnd(opened.report).join('\n') };
}
