/**
 * Makes sample logs: three real members on loopback, and one fault.
 *
 *     unshare --map-root-user --net --mount --uts node make-logs.ts PROGRAM FAULT
 *
 * It writes PROGRAM-FAULT/m1.log.gz and so on, and prints who led when the fault began. The namespaces give the members
 * a network with nothing but loopback, and disks that can fill up. It needs iproute2, openssl, strace, and
 * the program on the PATH:
 *
 *     etcd                   etcd-server and etcd-client 3.5 (Debian 13)
 *     zap, capnslog          the same in 3.4 (Debian 12), which has both loggers
 *     consul, nomad, vault   from conda-forge
 *     hashicorp              golang-go and golang-github-hashicorp-raft-dev (Debian 12), and then
 *                            GO111MODULE=off GOPATH=/usr/share/gocode go build -o FOLDER_ON_PATH/member member.go
 *
 * The stored samples come from etcd 3.1, 3.4 and 3.5, Consul 1.7, Nomad 1.11, Vault 2.0 and HashiCorp's raft 1.1.
 * The clock drift sample was made with a proxy that changes one member's time. The last five samples in `log-samples.ts`
 * were made with the steps that their comments give.
 */
import { mkdirSync, writeFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { gzipSync } from 'node:zlib';
import { Cluster, isolateMachine } from './cluster.ts';
import { FAULTS } from './faults.ts';
import { MEMBERS, PROGRAMS } from './programs.ts';
import { shortened } from './shorten.ts';

const [name = '', faultName = ''] = process.argv.slice(2);
const [program, fault] = [PROGRAMS[name], FAULTS[faultName]];
if (!program || !fault)
  throw new Error(`programs: ${Object.keys(PROGRAMS).join(' ')}; faults: ${Object.keys(FAULTS).join(' ')}`);

isolateMachine();
const cluster = new Cluster(program, fault.setup ?? {});
try {
  await cluster.startAll();
  let leader: number | undefined;
  if (fault.inject) {
    leader = await cluster.stableLeader();
    await fault.inject(
      cluster,
      leader,
      MEMBERS.filter((member) => member !== leader),
    );
  }
  await sleep(program.recovery);
  const folder = `${name}-${faultName}`;
  mkdirSync(folder, { recursive: true });
  for (const member of cluster.started)
    writeFileSync(`${folder}/m${member}.log.gz`, gzipSync(shortened(cluster.logOf(member)), { level: 9 }));
  console.log(`${folder}: ${leader === undefined ? 'faulty from the start' : `m${leader} led`}`);
} finally {
  for (const member of cluster.started) cluster.signal(member, 'SIGKILL');
}
process.exit();
