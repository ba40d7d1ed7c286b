// Release 1.10.0 scripts a cluster, and passes `sessions_kept` on in writes and invitations.
import { Cluster, type Invitation, type Write } from 'raft-playground';

export async function script(cluster = new Cluster()): Promise<void> {
  await cluster.elect('S1');
  cluster.cut('S1', 'S2');
  cluster.pause('S3');
  cluster.resume('S3');
  await cluster.waitFor('S3.commitIndex = 1');
}

export const join: Invitation = { term: 1, index: 4, sessions_kept: 200 };
export const sessionsKeptIn = (write: Write): number | undefined => write.sessions_kept;
