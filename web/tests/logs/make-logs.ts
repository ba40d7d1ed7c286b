/**
 * Makes sample logs: three real members on loopback, and one fault. Needs Node 22.18, and from Debian etcd-server,
 * etcd-client and strace, or golang-go and golang-github-hashicorp-raft-dev:
 *
 *     GO111MODULE=off GOPATH=/usr/share/gocode go build -o FOLDER_ON_PATH/member member.go
 *     node make-logs.ts zap|capnslog|hashicorp FAULT FREE_PORT
 *
 * It writes FORM-FAULT/m1.log.gz and so on, and prints who led when the fault began.
 */
import { execFile, spawn, type ChildProcess } from 'node:child_process';
import { mkdirSync, mkdtempSync, openSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { connect, createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { gzipSync } from 'node:zlib';

const [form = '', fault = '', port] = process.argv.slice(2);
const base = Number(port);
const isEtcd = form !== 'hashicorp';
const MEMBERS = [1, 2, 3];
const folder = mkdtempSync(join(tmpdir(), 'logs-'));
const running = new Map<number, ChildProcess>();
let isolated: number | undefined;

const url = (offset: number) => `http://127.0.0.1:${base + offset}`;
const logOf = (member: number) => readFileSync(join(folder, `m${member}.log`), 'utf8');
const idOf = (member: number) => /(\w+) became follower/.exec(logOf(member))![1]!;
const signal = (member: number, name: NodeJS.Signals) => running.get(member)!.kill(name);
const etcdctl = (member: number, ...args: string[]) =>
  execFile('etcdctl', [`--endpoints=${url(10 + member)}`, ...args]);

function start(member: number): void {
  const log = openSync(join(folder, `m${member}.log`), 'a');
  const etcd = [
    `--name=m${member}`,
    `--listen-peer-urls=${url(20 + member)}`,
    `--initial-advertise-peer-urls=${url(member)}`,
    `--listen-client-urls=${url(10 + member)}`,
    `--advertise-client-urls=${url(10 + member)}`,
    `--initial-cluster=${MEMBERS.map((one) => `m${one}=${url(one)}`).join()}`,
    ...(form === 'zap' ? ['--logger=zap'] : []),
  ];
  const args = isEtcd ? etcd : [String(member), String(base), '.'];
  running.set(member, spawn(isEtcd ? 'etcd' : 'member', args, { cwd: folder, stdio: ['ignore', log, log] }));
}

/** etcd's peers talk through this, so that a cut can lose their bytes. Each request names its sender. */
function proxy(member: number): void {
  createServer((near) => {
    const far = connect(base + 20 + member, '127.0.0.1');
    let sender: string | undefined;
    near.on('data', (data) => (sender ??= /X-Server-From: (\w+)/.exec(data.toString())?.[1]));
    const isCut = () => isolated !== undefined && (isolated === member || idOf(isolated) === sender);
    for (const from of [near, far]) {
      const to = from === near ? far : near;
      from.on('data', (data) => isCut() || to.write(data));
      for (const end of ['error', 'close']) from.on(end, () => isCut() || to.destroy());
    }
  }).listen(base + member, '127.0.0.1');
}

async function during(name: string, member: number, ms: number): Promise<void> {
  const file = join(folder, `${name}-${base + member}`);
  writeFileSync(file, '');
  if (name === 'cut') isolated = member;
  await sleep(ms);
  isolated = undefined;
  rmSync(file);
}

async function slowDisk(members: number[], leader: number): Promise<void> {
  const processes = members.flatMap((member) => ['-p', String(running.get(member)!.pid)]);
  const delay = ['-f', '-e', 'trace=fdatasync', '-e', 'inject=fdatasync:delay_enter=3000000'];
  const strace = spawn('strace', [...delay, ...processes], { stdio: 'ignore' });
  await sleep(1000);
  etcdctl(leader, 'put', 'k', 'v');
  await sleep(4000);
  strace.kill();
}

async function restart(member: number, by: NodeJS.Signals): Promise<void> {
  signal(member, by);
  await sleep(4000);
  start(member);
}

const faults: Record<string, (leader: number, followers: number[]) => unknown> = {
  async paused(leader) {
    signal(leader, 'SIGSTOP');
    await sleep(5000);
    signal(leader, 'SIGCONT');
  },
  killed: (leader) => signal(leader, 'SIGKILL'),
  'killed-and-back': (leader) => restart(leader, 'SIGKILL'),
  restarted: (leader) => restart(leader, 'SIGTERM'),
  'slow-disk': (leader) => (isEtcd ? slowDisk([leader], leader) : during('slow', leader, 7000)),
  'slow-followers': (leader, followers) => slowDisk(followers, leader),
  'full-disk': (leader) => during('full', leader, 700),
  cut: (leader) => during('cut', leader, 7000),
  returned: (_, [follower]) => during('cut', follower!, 7000),
  transfer: (leader, [follower]) =>
    isEtcd ? etcdctl(leader, 'move-leader', idOf(follower!)) : during('transfer', leader, 400),
  removed: (leader, [follower]) => etcdctl(follower!, 'member', 'remove', idOf(leader)),
  'no-majority': (_, followers) => followers.map((follower) => signal(follower, 'SIGKILL')),
};

try {
  if (isEtcd) MEMBERS.forEach(proxy);
  MEMBERS.forEach(start);
  await sleep(12_000);
  const [leader, other] = MEMBERS.filter((one) => /became leader|entering leader/i.test(logOf(one)));
  if (leader === undefined || other !== undefined) throw new Error('no stable leader: try again');
  await faults[fault]!(
    leader,
    MEMBERS.filter((one) => one !== leader),
  );
  await sleep(8000);
  mkdirSync(`${form}-${fault}`, { recursive: true });
  for (const one of MEMBERS) writeFileSync(`${form}-${fault}/m${one}.log.gz`, gzipSync(logOf(one)));
  console.log(`${form}-${fault}: m${leader} led`);
} finally {
  for (const member of running.values()) member.kill('SIGKILL');
  rmSync(folder, { recursive: true, maxRetries: 3 });
}
process.exit();
