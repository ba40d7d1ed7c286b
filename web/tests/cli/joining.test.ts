import { expect, test } from 'vitest';
import type * as Library from '../../src/library/index';
import { BUILT } from '../built-files';

const { InvitationRequest, Replica } = (await import(
  new URL('raft-playground.mjs', BUILT).href
)) as typeof Library;

const FOUNDER = '0001';
const OTHERS = ['0002', '0003'];
const IDS = [FOUNDER, ...OTHERS];

/** Three replicas in virtual time. Only the founder votes at first. */
class Cluster {
  readonly replicas = new Map<string, Library.Replica>();
  readonly answers: Library.Message[] = [];
  /** This replica neither sends nor receives. */
  isolated: string | undefined;
  #now = 0;

  start(id: string, options: Partial<Library.ReplicaOptions> = { create: true }): void {
    const peers = IDS.filter((other) => other !== id);
    this.replicas.set(id, new Replica({ id, peers, voters: [FOUNDER], seed: 1, ...options }, this.#now));
  }

  /** Calls a replica, and then lets a second pass. */
  call(id: string, call: (replica: Library.Replica, now: number) => Library.Output): void {
    this.#deliver(call(this.replicas.get(id)!, this.#now));

    for (const end = this.#now + 1000; this.#now < end; this.#now += 10) {
      for (const replica of this.replicas.values()) this.#deliver(replica.tick(this.#now));
    }
  }

  ask(dst: string, request: object): void {
    this.call(dst, (replica, now) =>
      replica.receive({ src: '00C1', dst, leader: 'FFFF', MID: 'm', ...request }, now),
    );
  }

  requestInvitation(id: string, request: Library.InvitationRequest): Library.Invitation | null {
    const output = this.replicas.get(id)!.requestInvitation(request, this.#now);
    this.call(id, () => output);
    return output.invitation;
  }

  #deliver({ messages }: Library.Output): void {
    for (const message of messages) {
      if (message.src === this.isolated || message.dst === this.isolated) continue;

      const receiver = this.replicas.get(message.dst);
      if (receiver) this.#deliver(receiver.receive(message, this.#now));
      else this.answers.push(message);
    }
  }
}

test('a removed founder that joins with an empty disk waits to be added, and loses no put', () => {
  const cluster = new Cluster();
  for (const id of IDS) cluster.start(id);
  cluster.call(FOUNDER, (replica, now) => replica.tick(now));
  cluster.ask(FOUNDER, { type: 'put', key: 'x', value: '1' });
  cluster.call(FOUNDER, (replica, now) => replica.configure({ voters: IDS }, now));
  cluster.call(FOUNDER, (replica, now) => replica.configure({ voters: OTHERS }, now));

  const [leaderId, leader] = [...cluster.replicas].find(([, replica]) => replica.status().role === 'leader')!;
  expect(leader.voters()).toEqual(OTHERS);
  const invite = (id: string) => {
    const request = new InvitationRequest(id);
    return cluster.requestInvitation(leaderId, request) ?? cluster.requestInvitation(leaderId, request);
  };
  expect(invite(leaderId)).toBeNull();
  expect(() => invite('0009')).toThrow('0009');

  cluster.start(FOUNDER, { join: invite(FOUNDER)! });
  expect(cluster.replicas.get(FOUNDER)!.deadline()).toBeNull();

  cluster.call(leaderId, (replica, now) => replica.configure({ voters: IDS }, now));
  cluster.call(leaderId, (replica, now) => replica.transfer(FOUNDER, now));
  cluster.ask(FOUNDER, { type: 'get', key: 'x' });
  expect(cluster.answers.at(-1)).toMatchObject({ src: FOUNDER, type: 'ok', value: '1' });
});

test('only a leader that a quorum confirms answers a request for an invitation', () => {
  const spare = '0004';
  const all = [...IDS, spare];
  const cluster = new Cluster();
  const start = (id: string, options: object = { create: true }) =>
    cluster.start(id, { peers: all.filter((other) => other !== id), ...options });

  for (const id of all) start(id);
  cluster.call(FOUNDER, (replica, now) => replica.tick(now));
  cluster.call(FOUNDER, (replica, now) => replica.configure({ voters: IDS }, now));

  // The founder does not learn that its successor has added the spare.
  cluster.isolated = FOUNDER;
  cluster.call(FOUNDER, (replica, now) => replica.tick(now));
  const leader = OTHERS.find((id) => cluster.replicas.get(id)!.status().role === 'leader')!;
  cluster.call(leader, (replica, now) => replica.configure({ voters: [...OTHERS, spare] }, now));
  cluster.ask(leader, { type: 'put', key: 'x', value: '1' });

  cluster.replicas.delete(spare);
  const request = new InvitationRequest(spare);
  expect(cluster.replicas.get(FOUNDER)!.status().role).toBe('leader');
  for (const id of [...IDS, ...IDS]) expect(cluster.requestInvitation(id, request)).toBeNull();

  cluster.call(leader, (replica, now) => replica.configure({ voters: OTHERS }, now));
  expect(cluster.requestInvitation(leader, request)).toBeNull();
  expect(cluster.requestInvitation(FOUNDER, request)).toBeNull();
  start(spare, { join: cluster.requestInvitation(leader, request)! });

  cluster.call(leader, (replica, now) => replica.configure({ voters: [spare] }, now));
  cluster.ask(spare, { type: 'get', key: 'x' });
  expect(cluster.answers.at(-1)).toMatchObject({ src: spare, type: 'ok', value: '1' });
});

test('a request that was repeated after its answer gets no invitation from a deposed leader', () => {
  const spare = '0004';
  const cluster = new Cluster();
  for (const id of IDS)
    cluster.start(id, { create: true, peers: [...IDS, spare].filter((other) => other !== id) });
  cluster.call(FOUNDER, (replica, now) => replica.tick(now));
  cluster.call(FOUNDER, (replica, now) => replica.configure({ voters: IDS }, now));

  const request = new InvitationRequest(spare);
  const isInvited = () => cluster.requestInvitation(FOUNDER, request) !== null;
  expect([isInvited(), isInvited(), isInvited()]).toEqual([false, true, false]);

  cluster.isolated = FOUNDER;
  cluster.call(FOUNDER, (replica, now) => replica.tick(now));
  expect(isInvited()).toBe(false);
  expect(cluster.replicas.get(FOUNDER)!.requestInvitation(request, 0).refused?.message).toContain(
    'already answered',
  );
});

test('a request must be an InvitationRequest for a known replica', () => {
  const replica = new Replica({ id: FOUNDER, peers: OTHERS, create: true }, 0);

  expect(() => replica.requestInvitation('0002' as never, 0)).toThrow('InvitationRequest');
  expect(() => replica.requestInvitation(new InvitationRequest('0009'), 0)).toThrow('0009');
});

test.each([null, true])('join: %s is refused, so that it cannot create a cluster by mistake', (join) => {
  expect(() => new Replica({ id: FOUNDER, peers: OTHERS, join: join as never }, 0)).toThrow('an invitation');
});

/** Removes the founder from a cluster with these options, and returns its invitation. */
function inviteFounder(options: Partial<Library.ReplicaOptions>) {
  const cluster = new Cluster();
  for (const id of IDS) cluster.start(id, { ...options, create: true });
  cluster.call(FOUNDER, (replica, now) => replica.tick(now));
  cluster.call(FOUNDER, (replica, now) => replica.configure({ voters: OTHERS }, now));

  const [leaderId] = [...cluster.replicas].find(([, replica]) => replica.status().role === 'leader')!;
  const request = new InvitationRequest(FOUNDER);
  const join = cluster.requestInvitation(leaderId, request) ?? cluster.requestInvitation(leaderId, request)!;

  function sessionsKept(options: Partial<Library.ReplicaOptions>) {
    cluster.start(FOUNDER, options);
    return cluster.replicas.get(FOUNDER)!.durable().sessions_kept;
  }
  return { join, sessionsKept };
}

test('a replica that joins keeps as many sessions as its cluster, and refuses another number', () => {
  const { join, sessionsKept } = inviteFounder({ sessions_kept: 200 });
  expect([sessionsKept({ join }), sessionsKept({ join, sessions_kept: 200 })]).toEqual([200, 200]);

  expect(() => sessionsKept({ join, sessions_kept: 64 })).toThrow('expected 200, as the invitation says');
  expect(() => sessionsKept({ join, durable: [{ write: 1, sessions_kept: 64 }] })).toThrow('expected 64');

  // Release 1.9 wrote only these two keys.
  const older = { term: join.term, index: join.index };
  expect(sessionsKept({ join: older, sessions_kept: 200 })).toBe(200);
});

test('an invitation names the default number of sessions too, so that a wrong option is refused', () => {
  const { join, sessionsKept } = inviteFounder({});
  expect(sessionsKept({ join })).toBe(64);
  expect(() => sessionsKept({ join, sessions_kept: 200 })).toThrow('expected 64');
});
