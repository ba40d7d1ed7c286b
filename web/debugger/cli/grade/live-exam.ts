/**
 * Runs a test on a program as CS 3700 does: one process per replica, started as `PROGRAM … PORT ID OTHER_ID…`,
 * over local UDP with a port each. It runs in real time. `grade` and `check` both use it.
 */
import { isUtf8 } from 'node:buffer';
import { createSocket, type Socket } from 'node:dgram';
import { Exam, type ExamOutput } from '../../../src/engine/pkg/raft_playground.js';
import type { ExamNote } from '../../core/pkg/raft_debugger.js';
import type { BadInput } from '../../../src/engine/protocol/protocol';
import { reading } from '../../../cli/arguments';
import { Failure } from '../../../cli/status';
import { Processes } from '../processes';
import type { Cs3700Test } from '../../../cli/cs3700-tests';

/** The longest wait for all replicas' first datagrams, and how many datagrams are kept meanwhile. */
const STARTUP = { ms: 15_000, datagrams: 1000 };

/** macOS refuses a datagram that is larger than this buffer, which has only 9,216 bytes by default. */
const SEND_BUFFER_BYTES = 256 * 1024;

const NO_TEXT: BadInput = {
  place: 'datagram',
  message: 'it is empty or not UTF-8: the course kills a replica that sends this',
};

export interface LiveOptions {
  /** Where the replicas start. */
  cwd?: string;
  /** Whether the notes keep the printed lines. */
  records: boolean;
  /** Starts the test's clock only once all replicas are up. CS 3700 does not wait. */
  waitsForStartup?: boolean;
  passed?: (ms: number) => void;
  printed: (id: string, line: string, isError: boolean) => void;
  onError?: (what: 'incorrect' | 'odd', why: BadInput, datagram: string) => void;
}

export class LiveExam {
  /** Every call to the grader, from which the core goes through the test again. */
  readonly notes: ExamNote[] = [];
  exam: Exam;
  text: string;
  /** The longest time for which the computer has held up the grader, in ms. */
  longestDelay = 0;
  /** Describes the processes that have exited by themselves, once the run is over. */
  exits: string[] = [];

  readonly #seed: number;
  readonly #options: LiveOptions;
  readonly #sockets = new Map<string, Socket>();
  /** The port on which each process listens. */
  readonly #ports = new Map<string, number>();
  #processes: Processes | undefined;
  /** While the replicas start: each one's first datagram, and then the others. */
  #held: { first: Map<string, () => void>; later: (() => void)[] } | undefined;
  #began = performance.now();
  #due = Infinity;
  #timer: NodeJS.Timeout | undefined;
  #isOver = false;
  #onOver: (() => void) | undefined;
  #onFailure: ((why: Failure) => void) | undefined;

  constructor({ name, text }: Cs3700Test, seed: number, options: LiveOptions) {
    this.exam = reading(name, () => new Exam(text, seed));
    this.text = text;
    this.#seed = seed;
    this.#options = options;
  }

  get hasHeardHello(): boolean {
    return this.#ports.size > 0;
  }

  /** Milliseconds since the test began. */
  now(): number {
    return this.#held ? 0 : performance.now() - this.#began;
  }

  /** No process is left when this ends. */
  async run([program = '', ...args]: readonly string[]): Promise<void> {
    try {
      for (const id of this.exam.replicas) this.#sockets.set(id, await bound());
      if (this.#isOver) return;

      await new Promise<void>((over, fail) => {
        this.#onOver = over;
        this.#onFailure = fail;
        this.#start(program, args, fail);
      });
    } finally {
      this.stop();
      for (const socket of this.#sockets.values()) socket.close();
      this.exits = (await this.#processes?.end()) ?? [];
    }

    if (!this.hasHeardHello && this.#processes?.hasUnknownCommand)
      throw new Failure(`cannot start ${program}: Windows does not find it, or a command that it runs`);
  }

  stop(): void {
    this.#isOver = true;
    clearTimeout(this.#timer);
    this.#onOver?.();
  }

  /** Goes on with another test, which must be the same as this one so far. */
  switchTo(text: string): void {
    if (text === this.text) return;

    const exam = new Exam(text, this.#seed);
    for (const note of this.notes) tell(exam, note);

    this.exam.free();
    this.exam = exam;
    this.text = text;
  }

  #start(program: string, args: string[], failed: (why: Error) => void): void {
    const { cwd, records, waitsForStartup, printed } = this.#options;

    this.#processes = new Processes({
      now: () => this.now(),
      failed,
      printed: (replica, line, isError) => {
        printed(replica, line, isError);
        // Printing wakes the CS 3700 grader, too.
        this.#tell({ replica, line: records ? line : '' });
      },
      ended: (replica) => {
        this.#endStartup();
        this.#tell({ replica });
      },
    });

    for (const [id, socket] of this.#sockets) {
      socket.on('message', (datagram, { port }) =>
        this.#afterStartup(id, () => this.#receive(id, datagram, port)),
      );

      const others = this.exam.replicas.filter((other) => other !== id);
      this.#processes.start(id, program, [...args, String(socket.address().port), id, ...others], cwd);
    }

    if (waitsForStartup) {
      this.#held = { first: new Map(), later: [] };
      this.#timer = setTimeout(() => this.#endStartup(), STARTUP.ms);
    } else this.#tell({});
  }

  #afterStartup(id: string, receive: () => void): void {
    if (!this.#held) {
      receive();
      return;
    }

    const { first, later } = this.#held;
    if (!first.has(id)) first.set(id, receive);
    else if (later.length < STARTUP.datagrams) later.push(receive);

    if (first.size === this.#sockets.size) this.#endStartup();
  }

  #endStartup(): void {
    if (!this.#held) return;

    const { first, later } = this.#held;
    this.#held = undefined;
    this.#began = performance.now();

    this.#tell({});
    for (const receive of [...first.values(), ...later]) receive();
  }

  #receive(replica: string, bytes: Buffer, port: number): void {
    const { onError } = this.#options;
    const datagram = bytes.toString();

    if (bytes.length === 0 || !isUtf8(bytes)) {
      onError?.('incorrect', NO_TEXT, datagram);
      this.#tell({ replica });
      return;
    }

    this.#tell({ replica, datagram }, ({ hello, incorrect, odd }) => {
      if (hello !== undefined) this.#ports.set(replica, port);
      if (incorrect !== undefined) onError?.('incorrect', incorrect, datagram);
      if (odd !== undefined) onError?.('odd', odd, datagram);
    });
  }

  /** Notes a call to the grader, makes it, and does what the grader asks for. */
  #tell(call: Omit<ExamNote, 'ms'>, onOutput?: (output: ExamOutput) => void): void {
    if (this.#isOver) return;

    const note = { ms: this.now(), ...call };
    this.longestDelay = Math.max(this.longestDelay, note.ms - this.#due);
    this.notes.push(note);

    const output = tell(this.exam, note);
    onOutput?.(output);
    if (!this.#held) this.#carryOut(output);
  }

  #relay(to: string, text: string): void {
    const port = this.#ports.get(to);
    if (port === undefined) return;

    this.#sockets.get(to)?.send(text, port, '127.0.0.1', (error) => {
      if (!error) return;

      const what = `we could not relay a message of ${Buffer.byteLength(text)} bytes to ${to} (${error.message})`;
      this.#onFailure?.(
        new Failure(`${what}. That is our fault, so this run says nothing about your program`),
      );
    });
  }

  #carryOut({ letters, kill, deadline }: ExamOutput): void {
    for (const id of kill) this.#processes?.kill(id);
    for (const { to, text } of letters) this.#relay(to, text);

    clearTimeout(this.#timer);
    this.#due = Math.max(deadline ?? Infinity, this.now());
    this.#options.passed?.(this.now());

    if (deadline === null) this.stop();
    else this.#timer = setTimeout(() => this.#tell({}), Math.max(0, deadline - this.now()));
  }
}

function tell(exam: Exam, { ms, replica, datagram, line }: ExamNote): ExamOutput {
  if (replica === undefined || line !== undefined) return exam.tick(ms);
  return datagram === undefined ? exam.ended(replica, ms) : exam.receive(datagram, ms, replica);
}

async function bound(): Promise<Socket> {
  // A DNS lookup takes 0.1 ms, which would count as the replica's latency.
  const socket = createSocket({
    type: 'udp4',
    sendBufferSize: SEND_BUFFER_BYTES,
    lookup: (address, _, found) => found(null, address, 4),
  });
  await new Promise<void>((bound) => socket.bind(0, '127.0.0.1', bound));
  // Some systems report here that an earlier datagram found its replica gone.
  socket.on('error', () => undefined);
  return socket;
}
