import { createSocket } from 'node:dgram';
import type { Socket } from 'node:dgram';
import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { appendFile, mkdtemp, readFile, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import type * as Library from '../../src/library/index';
import type { Answer, Message, Replica, Request, Write } from '../../src/library/index';
import { BUILT } from '../built-files';

const built = new URL('raft-playground.mjs', BUILT);
if (!existsSync(built)) throw new Error('the library is not built: run `cargo xtask build` first');

interface Hosted {
  replica: Replica;
  stop: () => void;
}
interface State {
  kept: Write[];
  create: boolean;
  keep: (writes: Write[]) => void;
}
interface Example {
  CS3700_SETTINGS: unknown;
  host: (how: { port: number; id: string; peers: string[] } & Partial<State>) => Promise<Hosted>;
}
const { Exam } = (await import(built.href)) as typeof Library;
const { CS3700_SETTINGS, host } = (await import(
  new URL('../../examples/udp-replica.mjs', import.meta.url).href
)) as Example;
const { createState, openState } = (await import(
  new URL('../../examples/state-file.mjs', import.meta.url).href
)) as {
  createState: (file: string, owner: object) => void;
  openState: (file: string) => State;
};

const IDS = ['0000', '0001', '0002', '0003', '0004'];
const CLIENT = '0015';

/**
 * Stands in for the CS 3700 grader: a socket that forwards the replicas' messages to each other. It learns each
 * replica's port from its hello.
 */
class Cs3700Grader {
  readonly #socket: Socket = createSocket('udp4');
  readonly #ports = new Map<string, number>();
  /** The ports of killed replicas. Their earlier datagrams may still be in flight. */
  readonly #gone = new Set<number>();
  readonly #alive = new Map<string, Hosted>();
  /** Checks each datagram with the CS 3700 grader. */
  readonly #exam = new Exam(JSON.stringify({ lifetime: 5, replicas: IDS.length, requests: 0 }));
  #heard: ((message: Message) => void)[] = [];
  #asked = 0;
  readonly #folder: string;

  private constructor(folder: string) {
    this.#folder = folder;
  }

  static async begin(): Promise<Cs3700Grader> {
    const grader = new Cs3700Grader(await mkdtemp(join(tmpdir(), 'raft-replicas-')));
    grader.#socket.on('message', (datagram, { port }) => {
      grader.#judge(datagram.toString());
      grader.#route(JSON.parse(datagram.toString()) as Message, port);
    });
    await new Promise<void>((resolve) => grader.#socket.bind(0, '127.0.0.1', resolve));
    return grader;
  }

  /** The exam's clients send nothing, so it objects to an answer to ours only because nobody asked. */
  #judge(datagram: string): void {
    const { incorrect } = this.#exam.receive(datagram, 0);
    if (datagram.includes(`"dst":"${CLIENT}"`)) expect(incorrect?.message).toContain('sent no request');
    else expect(incorrect).toBeUndefined();
  }

  #route(message: Message, port: number): void {
    if (this.#gone.has(port)) return;
    if (message.type === 'hello') this.#ports.set(message.src, port);
    else {
      expect(this.#ports.has(message.src), 'hello is the first message of a replica').toBe(true);
      this.#pass(message);
    }
    for (const hears of [...this.#heard]) hears(message);
  }

  #pass(message: Message | Request): void {
    const port = this.#alive.has(message.dst) ? this.#ports.get(message.dst) : undefined;
    if (port !== undefined) this.#socket.send(JSON.stringify(message), port, '127.0.0.1');
  }

  /** The next message that matches. */
  async hears<M extends Message>(wanted: (message: Message) => message is M): Promise<M>;
  async hears(wanted: (message: Message) => boolean): Promise<Message>;
  async hears(wanted: (message: Message) => boolean): Promise<Message> {
    return new Promise((resolve) => {
      const hears = (message: Message): void => {
        if (!wanted(message)) return;
        this.#heard = this.#heard.filter((other) => other !== hears);
        resolve(message);
      };
      this.#heard.push(hears);
    });
  }

  /** Starts a replica from its stored state, and waits for its hello. */
  async start(id: string): Promise<void> {
    const { port } = this.#socket.address();
    const hello = this.hears(({ type, src }) => type === 'hello' && src === id);
    const peers = IDS.filter((other) => other !== id);
    if (!existsSync(this.stateOf(id))) createState(this.stateOf(id), {});
    this.#alive.set(id, await host({ port, id, peers, ...openState(this.stateOf(id)) }));
    await hello;
  }

  stateOf(id: string): string {
    return join(this.#folder, id);
  }

  kill(id: string): void {
    this.#alive.get(id)?.stop();
    this.#alive.delete(id);
    const port = this.#ports.get(id);
    if (port !== undefined) this.#gone.add(port);
    this.#ports.delete(id);
  }

  replica(id: string): Replica {
    return this.#alive.get(id)!.replica;
  }

  /** The next replica, other than these, to send entries or heartbeats as leader. */
  async leaderBut(...others: string[]): Promise<string> {
    const { src } = await this.hears(({ type, src }) => type === 'AppendEntries' && !others.includes(src));
    return src;
  }

  /**
   * Sends a request as the CS 3700 clients do, and follows redirects. After a redirect to a dead replica it waits
   * for a new leader. Also returns the replicas that it asked.
   */
  async ask(
    to: string,
    what: { type: 'get'; key: string } | { type: 'put'; key: string; value: string },
  ): Promise<{ answer: Answer; asked: string[] }> {
    const asked = [to];
    for (;;) {
      const MID = `M${++this.#asked}`;
      const answered = this.hears(
        (message): message is Answer => message.dst === CLIENT && 'MID' in message && message.MID === MID,
      );
      this.#pass({ src: CLIENT, dst: asked.at(-1)!, leader: 'FFFF', MID, ...what });
      const answer = await answered;
      if (answer.type !== 'redirect') return { answer, asked };
      const next = answer.leader;
      asked.push(this.#alive.has(next) ? next : await this.leaderBut(next));
    }
  }

  async end(): Promise<void> {
    for (const id of [...this.#alive.keys()]) this.kill(id);
    this.#socket.close();
    await rm(this.#folder, { recursive: true });
  }
}

let grader: Cs3700Grader;
beforeEach(async () => {
  grader = await Cs3700Grader.begin();
});
afterEach(() => grader.end());

test("the example's default settings are the CS 3700 profile", async () => {
  const profile = await readFile(
    new URL('../../../crate/sim/src/cs3700/course.json', import.meta.url),
    'utf8',
  );
  expect(CS3700_SETTINGS).toEqual((JSON.parse(profile) as { raft: unknown }).raft);
});

test('five replicas over UDP keep what they acknowledged when their leader dies and comes back', async () => {
  const elected = grader.leaderBut();
  for (const id of IDS) await grader.start(id);
  const first = await elected;

  const put = await grader.ask(first, { type: 'put', key: 'x', value: '3' });
  expect(put.answer).toMatchObject({ type: 'ok', dst: CLIENT, leader: put.asked.at(-1)! });
  const missing = await grader.ask(first, { type: 'get', key: 'y' });
  expect(missing.answer).toMatchObject({ type: 'ok', value: '' });
  // The followers redirect to the leader.
  let asked = 0;
  for (const id of IDS) {
    const got = await grader.ask(id, { type: 'get', key: 'x' });
    expect(got.answer).toMatchObject({ type: 'ok', value: '3' });
    asked += got.asked.length;
  }
  expect(asked).toBeGreaterThan(IDS.length);

  grader.kill(first);
  const second = await grader.leaderBut(first);
  const got = await grader.ask(second, { type: 'get', key: 'x' });
  expect(got.answer).toMatchObject({ type: 'ok', value: '3' });
  await grader.ask(second, { type: 'put', key: 'x', value: '4' });

  // It recovers from its file, follows, and catches up.
  const caughtUp = grader.hears(
    (message) =>
      message.src === first &&
      message.type === 'AppendEntriesResponse' &&
      message.success &&
      message.matchIndex >= grader.replica(second).status().lastLogIndex,
  );
  await grader.start(first);
  await caughtUp;

  // With two others killed, the majority needs it: the acknowledged writes are still there.
  for (const id of IDS.filter((id) => id !== first && id !== second).slice(0, 2)) grader.kill(id);
  const last = await grader.ask(second, { type: 'get', key: 'x' });
  expect(last.answer).toMatchObject({ type: 'ok', value: '4' });
});

test('the state file has a header and one write per line, and a torn last line is dropped', async () => {
  const elected = grader.leaderBut();
  for (const id of IDS) await grader.start(id);
  const leader = await elected;
  await grader.ask(leader, { type: 'put', key: 'x', value: '3' });
  const follower = IDS.find((id) => id !== leader)!;
  const before = grader.replica(follower).durable();
  grader.kill(follower);
  const file = grader.stateOf(follower);
  const lines = (await readFile(file, 'utf8')).trimEnd().split('\n').slice(1);
  expect(lines.map((line) => (JSON.parse(line) as Write).write)).toEqual(lines.map((_, index) => index + 1));
  await appendFile(file, '{"write":9');
  await grader.start(follower);
  expect(grader.replica(follower).durable()).toEqual(before);
});

test.each([
  ['the store', 'x', 'v'.repeat(10_001), /message\.value: .*10,?000/],
  // JSON takes six bytes for each of these characters.
  ['an AppendEntries', '\u0001'.repeat(900), '\u0001'.repeat(10_000), /too large/],
])('a put that is too large for %s fails, and the answer says why', async (_, key, value, reason) => {
  await grader.start('0000');
  const { answer } = await grader.ask('0000', { type: 'put', key, value });

  expect(answer).toMatchObject({ type: 'fail', error: expect.stringMatching(reason) as string });
});

test('messages that arrive together share one sync, and no message leaves before it', async () => {
  const socket = createSocket('udp4');
  await new Promise<void>((resolve) => socket.bind(0, '127.0.0.1', resolve));

  const syncs: Write[][] = [];
  const keep = (writes: Write[]) => void syncs.push(writes);
  const hello = once(socket, 'message');
  const hosted = await host({ port: socket.address().port, id: '0000', peers: ['0001'], create: true, keep });
  const [, { port }] = (await hello) as [Buffer, { port: number }];

  // On loopback, these are all in the replica's socket before it reads the first.
  const syncsAtAnswer = once(socket, 'message').then(() => syncs.length);
  for (let term = 1; term <= 10; term++) {
    const request = {
      type: 'AppendEntries',
      term,
      prevLogIndex: 0,
      prevLogTerm: 0,
      entries: [],
      leaderCommit: 0,
    };
    socket.send(
      JSON.stringify({ src: '0001', dst: '0000', leader: '0001', round: 1, ...request }),
      port,
      '127.0.0.1',
    );
  }

  expect(await syncsAtAnswer).toBeGreaterThan(0);
  await expect.poll(() => syncs.flat().length).toBe(10);
  expect(syncs.length).toBeLessThan(10);
  hosted.stop();
  socket.close();
});

test('a replica ignores every sender but its relay', async () => {
  const [relay, stranger] = [createSocket('udp4'), createSocket('udp4')];
  await new Promise<void>((resolve) => relay.bind(0, '127.0.0.1', resolve));

  const hello = once(relay, 'message');
  const hosted = await host({ port: relay.address().port, id: '0000', peers: ['0001'], create: true });
  const [, { port }] = (await hello) as [Buffer, { port: number }];

  // On loopback, the first datagram is in the replica's socket before the second is sent.
  for (const [socket, term] of [
    [stranger, 9000],
    [relay, 7],
  ] as const) {
    const heartbeat = {
      type: 'AppendEntries',
      term,
      prevLogIndex: 0,
      prevLogTerm: 0,
      entries: [],
      leaderCommit: 0,
    };
    const text = JSON.stringify({ src: '0001', dst: '0000', leader: '0001', ...heartbeat });
    await new Promise((resolve) => socket.send(text, port, '127.0.0.1', resolve));
  }

  await expect.poll(() => hosted.replica.status().term).toBeGreaterThan(0);
  expect(hosted.replica.status().term).toBe(7);
  hosted.stop();
  relay.close();
  stranger.close();
});
