/** Tells the lines of a server from those of its clients and neighbours, by their logger or source file. */
import { etcd } from './etcd';
import type { Dialect } from '../facts/facts';
import { hashicorp } from './hashicorp';

const ETCD_PACKAGE = 'rafthttp|etcdserver|etcdmain|raft|wal|snap|membership|embed|mvcc';
const ETCD = new RegExp(
  [
    // zap, as JSON and as text
    String.raw`(?:"caller": ?"|\t)(?:${ETCD_PACKAGE})\/|"logger": ?"raft"`,
    // capnslog, etcd 2, and the raft library of 3.4
    String.raw`\b[A-Z] \| (?:${ETCD_PACKAGE})[\w/]*: |:\d\d (?:rafthttp|etcdserver|etcdmain): |:\d\d raft: [0-9a-f]{8,16} |\braft\d{4}\/`,
    // In the journal, capnslog leaves the package out.
    String.raw` etcd2?\[\d+\]: `,
  ].join('|'),
);

const HASHICORP_LOGGER = String.raw`(?:[\w-]{1,20}\.){0,3}(?:raft|autopilot|memberlist|serf)[\w.-]*|agent\.(?:server|fsm)[\w.]*|(?:consul|nomad)(?:\.(?:fsm|rpc))?|core(?:\.cluster-listener)?|storage\.\w+|snapshot`;
const HASHICORP = new RegExp(
  String.raw`\[[A-Z]{3,5}\] +(?:\S+\.go:\d+: )?(?:${HASHICORP_LOGGER}): |"@module": ?"(?:${HASHICORP_LOGGER})"|(?:consul|nomad|vault)\[\d+\]: +(?:${HASHICORP_LOGGER}): `,
);

/** The dialect of the server whose Raft layer wrote a line. */
export const serverOf = (line: string): Dialect | undefined =>
  ETCD.test(line) ? etcd : HASHICORP.test(line) ? hashicorp : undefined;

/** The dialect of a program as the journal names it. `etcdctl` and `consul-template` are no servers. */
export function serverNamed(program: string): Dialect | undefined {
  if (/(?:^|\/)(?:etcd2?|etcd-wrapper|k3s|rke2)$/.test(program)) return etcd;
  return /(?:^|\/)(?:consul|nomad|vault|bao)$/.test(program) ? hashicorp : undefined;
}

/** The dialect of a frame in a stack trace. Clients link etcd's `etcdserverpb` and `rpctypes` too, so these are left out. */
export function serverInFrame(line: string): Dialect | undefined {
  if (
    /\/etcd(?:\/server\/v3)?\/(?:etcdmain|embed|raft|wal|mvcc|etcdserver)\.|\/etcd\/server\/v3\/|etcd\.io\/raft\//.test(
      line,
    )
  )
    return etcd;
  return /hashicorp\/(?:raft[\w/-]*|consul\/agent\/consul[\w/]*|nomad\/nomad|vault\/vault)\./.test(line)
    ? hashicorp
    : undefined;
}

/** A line of etcd's client library or of a Consul or Nomad client, or a server's answer as a client prints it. */
export const isOfClient = (line: string): boolean =>
  /clientv3|retry_interceptor|"etcd-client"|rpc error: code = |(?:^|\] +)(?:agent\.|nomad\.)?client[.:]|(?:panic|[Ee]rror): etcdserver: /.test(
    line,
  );

export const isOfEtcdClient = (line: string): boolean =>
  /clientv3|retry_interceptor|"etcd-client"/.test(line);

const WARNING_LEVEL =
  /"(?:@?level|severity)": ?"(?:warn|error|dpanic)|\[(?:WARN|ERR|ERROR)\]|\b[WE] \| |\t(?:warn|error)\t|:\d\d (?:WARN|ERROR): /;
const ANY_LEVEL =
  /"(?:@?level|severity)":|\[[A-Z]{3,5}\]|\b[A-Z] \| |\t(?:info|debug)\t|:\d\d (?:INFO|DEBUG): /;
export const hasInfoLine = (text: string): boolean => /level": ?"info|\[INFO\]|\bI \| |\tinfo\t/.test(text);

const ERROR_WORD = /\b(?:error|fail(?:ed|ure)|cannot|could not|reject(?:ed|ing)|timed out|too long)\b/i;

/** The journal keeps the level apart from the line, so there the words decide. */
export const isWarning = (line: string): boolean =>
  WARNING_LEVEL.test(line) || (!ANY_LEVEL.test(line) && ERROR_WORD.test(line));
