/** One run of a check in real time, with what its report needs: the lag, the error output and a playback. */
import { basename } from 'node:path';
import { observe_exam, type LiveRun, type ProblemReport } from '../../../core/pkg/raft_debugger.js';
import type { PartResult } from '../../../grading/check/check';
import type { ErrorOutput } from '../../../grading/check/problem';
import type { Cs3700Test } from '../../../../cli/cs3700-tests';
import { LiveExam } from '../../grade/live-exam';
import { DatagramErrors } from '../../grade/programs';
import { plain } from '../../../../cli/output';
import type { Launcher } from './launcher';

/** We set a timer this often, and count its delay as lag if that is longer than usual. In ms. */
const LAG = { interval: 20, usual: 30 };

/** Lines of error output: how many are kept of each replica, how many are printed, and how long they may be. */
const LINES = { kept: 200, shown: 8, length: 200 };

/** How common languages begin the report of a crash. */
const CRASH = /panic|exception|^\w*error\b|fatal|traceback|segmentation fault|terminate called/i;

export class RealTimeRun {
  readonly live: LiveExam;
  readonly #launcher: Launcher;
  readonly #name: string;
  readonly #seed: number;
  readonly #errors = new DatagramErrors();
  readonly #errorOutput = new Map<string, string[]>();
  #lagMs = 0;
  #isOver = false;

  constructor(launcher: Launcher, test: Cs3700Test, seed: number) {
    this.#launcher = launcher;
    this.#name = test.name;
    this.#seed = seed;

    this.live = new LiveExam(test, seed, {
      cwd: launcher.folder,
      records: true,
      waitsForStartup: true,
      printed: (id, line, isError) => {
        if (isError) this.#keepError(id, line);
      },
      onError: (what, why, datagram) => {
        if (what === 'incorrect') this.#errors.add(what, why, datagram);
      },
    });
  }

  async play(signal: AbortSignal): Promise<void> {
    signal.throwIfAborted();
    const stop = (): void => this.live.stop();
    signal.addEventListener('abort', stop);

    let last = 0;
    const meter = setInterval(() => {
      const delay = this.live.now() - last - LAG.interval;
      if (delay > LAG.usual) this.#lagMs += delay;
      last = this.live.now();
    }, LAG.interval);

    try {
      await this.live.run(this.#launcher.call);
    } finally {
      this.#isOver = true;
      clearInterval(meter);
      signal.removeEventListener('abort', stop);
    }
    signal.throwIfAborted();
  }

  /** The run so far, for the core to judge. */
  snapshot(): LiveRun {
    const notes = this.live.notes.map((note) => (note.line === undefined ? note : { ms: note.ms }));
    return { test: this.live.text, seed: this.#seed, notes, isOver: this.#isOver, lagMs: this.#lagMs };
  }

  /** Call it once the run is over. */
  reportOf(problem: ProblemReport): Pick<PartResult, 'problem' | 'playback'> {
    const { text, notes, exits, hasHeardHello } = this.live;
    const { call, build } = this.#launcher;

    const remarks = exits.slice(0, 1).map((exit) => `${exit.replace(/: (\d+)$/, ', with status $1')}.`);
    remarks.push(
      ...this.#errors
        .describe()
        .slice(0, 1)
        .flatMap((error) => `Counted as ${error}`.split(/\n */)),
    );
    if (!hasHeardHello) {
      const hint = build === undefined ? '' : ' If the program is not built yet, run:';
      remarks.push(
        `No replica said hello over UDP. Each one is started with the arguments PORT ID OTHER_ID….${hint}`,
        ...(build ?? []),
      );
    }

    const details = [
      ...problem.details,
      ...remarks.map((remark) => ({ at: problem.at, text: remark, details: [] })),
    ];
    const { names, events } = observe_exam(text, this.#seed, notes, true, exits.length > 0);
    const header = { title: `${basename(call.at(-1)!)} · ${this.#name}`, ...names, seed: this.#seed };

    return {
      problem: { ...problem, details, errorOutput: this.#tellingOutput() },
      playback: { header, events },
    };
  }

  #keepError(id: string, line: string): void {
    if (line.trim() === '') return;

    const lines = this.#errorOutput.get(id) ?? [];
    if (lines.push(plain(line.slice(0, LINES.length).replaceAll('\t', '  '))) > LINES.kept) lines.shift();
    this.#errorOutput.set(id, lines);
  }

  /** The output of the replica that has ended first. Otherwise, that of a replica in which a thread may have crashed. */
  #tellingOutput(): ErrorOutput | undefined {
    const ended = this.live.notes.find(
      ({ replica, datagram, line }) => replica && (datagram ?? line) === undefined,
    );
    const crashed = [...this.#errorOutput].find(([, lines]) => lines.some((line) => CRASH.test(line)));

    const replica = ended?.replica ?? crashed?.[0] ?? '';
    const lines = this.#errorOutput.get(replica);
    if (!lines) return undefined;

    // A long stack would push the error itself out of the last lines.
    let first = lines.findLastIndex((line) => /^\S/.test(line) && CRASH.test(line));
    if (first < 0 || first > lines.length - LINES.shown) first = Math.max(0, lines.length - LINES.shown);

    const shown = lines.slice(first, first + LINES.shown);
    return { replica, lines: shown, error: errorIn(shown) };
  }
}

/** Rust prints its message on the next line. */
function errorIn(lines: string[]): string {
  const first = lines.findIndex((line) => /^\S/.test(line) && CRASH.test(line));
  return first < 0 ? '' : lines.slice(first, first + 2).join(' ');
}
