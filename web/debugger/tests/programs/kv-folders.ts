/** Our own small key-value services in the layouts of MIT's lab, and with the bugs that students make. */
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { writeLab, type Edit, type Year } from './lab-folders.ts';

export type Design = 'appends' | 'versions';

const read = (path: string): string => readFileSync(new URL(`services/${path}`, import.meta.url), 'utf8');

/** The tester's files do not compile, so a build shows that they are left out. */
const SOURCES: Record<Design, Record<string, string>> = {
  appends: {
    'kvraft/server.go': read('appends/server.go'),
    'kvraft/client.go': read('appends/client.go'),
    'kvraft/config.go':
      'package kvraft\n\nimport "lab/labrpc"\n\ntype config struct{ net *labrpc.Network }\n',
  },
  versions: {
    'kvraft1/server.go': read('versions/server.go'),
    'kvraft1/client.go': read('versions/client.go'),
    'kvraft1/rsm/rsm.go': read('versions/rsm.go'),
    'kvsrv1/rpc/rpc.go': read('versions/rpc.go'),
    'kvraft1/test.go': 'package kvraft\n\nimport "lab/kvtest1"\n\ntype Test struct{ *kvtest.Test }\n',
    'kvtest1/kvtest.go': 'package kvtest\n\ntype Test missing\n',
  },
};

export interface Changes {
  year?: Year;
  /** Each goes to the files of the service that have its text. */
  service?: Edit[];
  raft?: Edit[];
  /** With other names for its fields and errors, and with fields that it does not use. */
  isDisguised?: boolean;
}

/** The unused fields have the names of real IDs, and the real IDs do not. From 2025, the lab fixes the clerk's results. */
const DISGUISES: Record<Design, [from: RegExp, to: string][]> = {
  appends: [
    [/Clerk, Seq +int64/g, 'Who, TraceID, SeqNum, ClientId int64'],
    [/op\.Clerk/g, 'op.Who'],
    [/op\.Seq\b/g, 'op.TraceID'],
    [/ck\.id, ck\.seq}/g, 'ck.id, ck.seq, atomic.AddInt64(&attempts, 1), 7}'],
    [/var clerks int64/g, 'var clerks, attempts int64'],
    [/Err, Value string/g, 'ErrorText, Outcome, Value string'],
    [/reply\.Err\b/g, 'reply.Outcome'],
    [/"ErrWrongLeader"/g, '"elsewhere"'],
    [/"OK"/g, '"fine"'],
  ],
  versions: [
    [/\tIsPut +bool/g, '\tSeqNum, ClientId int\n$&'],
    [/\t+var reply rpc.Reply/g, '\t\targs.SeqNum, args.ClientId = tries, 7\n$&'],
    [/\tErr +Err/g, '\tOutcome Err\n\tErrorText string'],
    [/reply\.Err\b/g, 'reply.Outcome'],
    [/\bErr: /g, 'Outcome: '],
    [/ErrWrongLeader/g, 'Elsewhere'],
    [/type item struct {/g, '$&\n\tOwner string'],
    [/item{args/g, 'item{"nobody", args'],
  ],
};

/** The service's files by their paths below `src`. */
export function serviceFiles(design: Design, edits: Edit[], isDisguised: boolean): Record<string, string> {
  const files = { ...SOURCES[design] };
  for (const [from, to] of [...edits, ...(isDisguised ? DISGUISES[design] : [])]) {
    const paths = Object.keys(files).filter((path) => files[path]!.replace(from, to) !== files[path]);
    if (paths.length === 0) throw new Error(`the service has no ${from}`);
    for (const path of paths) files[path] = files[path]!.replace(from, to);
  }
  return files;
}

/** Writes a repository, and returns the service's folder. */
export function writeService(
  folder: string,
  design: Design,
  { year, service = [], raft = [], isDisguised = false }: Changes = {},
): string {
  const ofYear = year ?? (design === 'appends' ? 2022 : 2025);
  const prefix = /"([^"]*)labrpc"/.exec(writeLab(folder, ofYear, ...raft))![1]!;
  const files = serviceFiles(design, service, isDisguised);
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, 'src', path)), { recursive: true });
    writeFileSync(join(folder, 'src', path), text.replaceAll('"lab/', `"${prefix}`));
  }
  return join(folder, 'src', design === 'appends' ? 'kvraft' : 'kvraft1');
}

export interface ServiceBug {
  /** What the search must call it, and where it must point. */
  found: { name: string; layer: 'service' | 'clerk'; function: string };
  /** The whole method that holds it, right and wrong. */
  edit: Edit;
}

type Row = [
  method: string,
  right: string,
  wrong: string,
  title: string,
  layer: 'service' | 'clerk',
  shownIn?: string,
];

/** A bug is shown in its own method, unless its row names the one in which it does harm. */
function bugsOf<Name extends string>(design: Design, rows: Record<Name, Row>): Record<Name, ServiceBug> {
  const code = Object.values(SOURCES[design]).join('\n');
  const bugs = Object.entries<Row>(rows).map(
    ([name, [method, right, wrong, title, layer, shownIn = method]]) => {
      const body = new RegExp(`^func \\(\\w+ \\*\\w+\\) ${method}\\([^\\n]*{\\n.*?\\n}\\n`, 'ms').exec(
        code,
      )?.[0];
      if (body?.split(right).length !== 2) throw new Error(`${method} does not have exactly one ${right}`);
      return [
        name,
        { found: { name: title, layer, function: shownIn }, edit: [body, body.replace(right, wrong)] },
      ];
    },
  );
  return Object.fromEntries(bugs) as Record<Name, ServiceBug>;
}

const [TWICE, LOST, STALE] = ['Write applied twice', 'Write lost', 'Stale Get'];
const [OTHER, SILENT] = ['Reply for another command', 'Handler never answers'];

export const SERVICE_BUGS = {
  // prettier-ignore
  appends: bugsOf('appends', {
    noTableOfDuplicates: ['apply', ' && op.Seq > kv.lastSeq[op.Clerk]', '', TWICE, 'service'],
    onlyTheLastIsADuplicate: ['apply', 'op.Seq > kv', 'op.Seq != kv', TWICE, 'service'],
    snapshotWithoutDuplicates: ['compact', 'kv.lastSeq}', 'nil}', TWICE, 'service', 'apply'],
    snapshotWithoutStore: ['compact', '{kv.store,', '{nil,', LOST, 'service'],
    localGet: ['Do', '\treply.Value,', '\tif _, leads := kv.rf.GetState(); leads && op.Kind == "Get" {\n\t\treply.Value, reply.Err = kv.store[op.Key], "OK"\n\t\treturn\n\t}\n$&', STALE, 'service'],
    trustsTheIndex: ['submit', 'done.op == op', 'true', OTHER, 'service'],
    noTimeout: ['submit', '\tcase <-time.After(time.Second):\n', '\tcase <-make(chan time.Time):\n', SILENT, 'service'],
    unbufferedChannel: ['submit', 'result, 1)', 'result)', 'Deadlock', 'service', 'notify'],
    newSeqForEachTry: ['send', '\t\tvar reply', '\t\tck.seq++\n$&', 'Retry as a new request', 'clerk'],
    staysWithWrongLeader: ['send', '\t\tck.leader =', '\t\tif ok && ck.seq > 1 {\n\t\t\tcontinue\n\t\t}\n$&', 'Leader never found', 'clerk'],
  }),
  // prettier-ignore
  versions: bugsOf('versions', {
    versionNotChecked: ['DoOp', 'args.Version != held', 'args.Version > held', TWICE, 'service'],
    restoreDropsStore: ['Restore', 'kv.store = store', 'kv.store = map[string]item{}', LOST, 'service'],
    localGet: ['Do', '\treply.Err =', '\tif _, leads := kv.rsm.Raft().GetState(); leads && !args.IsPut {\n\t\t*reply = kv.DoOp(*args).(rpc.Reply)\n\t\treturn\n\t}\n$&', STALE, 'service'],
    trustsTheIndex: ['Submit', 'done.id == op.Id', 'true', OTHER, 'service'],
    ignoresNewTerms: ['Submit', 'leads = now == term', 'leads = now >= term', SILENT, 'service'],
    onlyLeadersCompact: ['compact', 'if rsm.limit', 'if _, leads := rsm.rf.GetState(); leads && rsm.limit', 'Log not trimmed', 'service'],
    snapshotAsCommand: ['read', '\t\t\tcontinue\n', '', 'Error', 'service'],
    neverMaybe: ['Put', 'tries > 1', 'tries < 1', 'ErrVersion after a retry', 'clerk'],
    wrongLeaderIsNoTry: ['send', '\t\tck.leader =', '\t\tif ok {\n\t\t\ttries--\n\t\t}\n$&', 'ErrVersion after a retry', 'clerk', 'Put'],
    staysWithWrongLeader: ['send', '\t\tck.leader =', '\t\tif ok && !args.IsPut && args.Key == "x" {\n\t\t\tcontinue\n\t\t}\n$&', 'Leader never found', 'clerk'],
  }),
};
