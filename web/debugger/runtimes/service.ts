/** Serves requests to run programs, one run at a time: in the page's sandbox, and in workers of the command line. */
import { refusable } from '../../src/engine/core/core';
import {
  baseline_job,
  Causes,
  ProgramRun,
  Trial,
  type AnyProtocol,
  type FindingReport,
  type MilestoneVerdict,
  type ProblemReport,
  type ProgramNames,
  type ProgramVerdict,
  type ReportFacts,
  type RunAnswer,
  type RunQuestion,
  type RunSetup,
  type TrialJob,
  type TrialOutcome,
  type UncountedBug,
} from '../core/pkg/raft_debugger.js';
import type { Progress } from '../../src/engine/playback/player';
import type { Action, BadInput } from '../../src/engine/protocol/protocol';
import { answer, bugFacts, type AskedRun, type Unanswered } from './asked-run';
import { inquire, recordPaths, reportsOf } from './causes';
import { Driver } from './driver';
import { compiled } from './go/built';
import { goGuest } from './go/process';
import { rawNodeGuest } from './go/rawnode/guest';
import type { CompilerWarning, Guest, GuestStep } from './guest';
import { languageOf, type Program } from '../../src/files/program';
import { javascriptGuest } from './javascript/runtime';
import { Prober, type ProbedStep, type Query } from './probe';
import type { Python } from './python/runtime';
import { withTrace } from './replay/evidence';
import { askedRun, traceOf, unlessDifferent, type RecordedRun, type ScriptedRun } from './replay/replay';
import { addToTrace, CuttableTrace, emptyTrace, type RunTrace } from './replay/trace';
import type { WatchableGuest } from './replay/watchable';

export type Verdict = ProgramVerdict;

/** What went wrong in a run, and when. */
export type ShownFinding = Pick<FindingReport, 'at' | 'text' | 'place'>;

export interface Setup extends RunSetup {
  program: Program;
  protocol: AnyProtocol;
  /** Whether the run keeps what `explain` needs. */
  explains?: boolean;
}

export interface MilestoneResult extends MilestoneVerdict {
  /** The test that was judged. */
  text: string;
  trace: RunTrace;
  hasBrokenRule: boolean;
  problem: ProblemReport | undefined;
  /** The compiler's, and those of the milestones. */
  warnings: CompilerWarning[];
}

/** A run of milestones ends once they are decided, which is tested this often, in µs. */
const MILESTONE_INTERVAL = 1_000_000;

/** `run` replies with what it has after this much real time, in ms. This never changes the run. */
const REPLY_INTERVAL = 100;

/** The core ends a submission's run at a step with far fewer outputs, so a transcript needs no more of a flood. */
const MAX_OUTPUTS = 10_000;

export class Service {
  readonly #loadPython: () => Promise<Python>;
  #python: Promise<Python> | undefined;
  #lastBaseline: { key: string; outcome: TrialOutcome } | undefined;
  #current: { run: ProgramRun; driver: Driver } | undefined;
  /** Only for a run that keeps what `explain` needs. */
  #trace: RunTrace | undefined;
  #prober = new Prober();

  /** The core must be loaded. */
  constructor(loadPython: () => Promise<Python>) {
    this.#loadPython = loadPython;
  }

  async #endRun(): Promise<void> {
    await this.#current?.driver.close();
    this.#current?.run.free();
    this.#current = undefined;
  }

  /** Ends the last run, and loads a program for the next. */
  async #guestOf(program: Program): Promise<Guest> {
    if (!program.go) return this.#watchableGuestOf(program);

    await this.#endRun();
    return (program.go.library ? rawNodeGuest : goGuest)(await compiled(program.go));
  }

  async #watchableGuestOf(program: Program): Promise<WatchableGuest> {
    await this.#endRun();
    return languageOf(program) === 'python'
      ? (await (this.#python ??= this.#loadPython())).guest(program)
      : javascriptGuest(program);
  }

  /** Starts a run to play. Without `records` it is the same run, but faster and without events. */
  async start(
    { program, protocol, explains, ...setup }: Setup,
    records: boolean,
  ): Promise<ProgramNames | BadInput> {
    const job = refusable(baseline_job)(protocol);
    if ('refused' in job) return job.refused;
    const baseline = job.answer && (await this.#baseline(program, job.answer)).baseline;
    const started = this.#start(
      await this.#guestOf(program),
      protocol,
      { ...setup, ...(baseline && { baseline }) },
      records,
    );
    if (explains) {
      this.#current?.run.keep_transcript();
      this.#trace = emptyTrace();
    }
    return started;
  }

  /** Starts the same run for `probe`. It needs no baseline run, since Raft's rules do not change it. */
  async startProbed({ program, protocol, ...setup }: Setup): Promise<void> {
    this.#prober = new Prober();
    this.#start(this.#prober.wrap(await this.#guestOf(program)), protocol, setup, false);
  }

  /** Returns what was found since the last call, and looks for `query` from now on. */
  probe(query: Query): Promise<ProbedStep[]> {
    return Promise.resolve(this.#prober.ask(query));
  }

  #start(guest: Guest, protocol: AnyProtocol, setup: RunSetup, records: boolean): ProgramNames | BadInput {
    const made = refusable(() => new ProgramRun(protocol, setup, records))();
    if ('refused' in made) return made.refused;
    const [run, names] = [made.answer, made.answer.names()];
    const driver = new Driver(guest, names, run.launch(), (call, step) => {
      if (this.#trace) addToTrace(this.#trace, call, step);
    });
    this.#current = { run, driver };
    this.#trace = undefined;
    return names;
  }

  /** Tests and replays start the same program many times. */
  async #baseline(program: Program, job: TrialJob): Promise<TrialOutcome> {
    const key = JSON.stringify([program, job]);
    if (this.#lastBaseline?.key !== key)
      this.#lastBaseline = { key, outcome: await this.trial(program, job) };
    return this.#lastBaseline.outcome;
  }

  async run(to: number, untilEvent: boolean): Promise<Progress> {
    const { run } = this.#current!;
    run.play(to, untilEvent);
    await this.#drive();
    return run.progress();
  }

  async act(action: Action): Promise<BadInput | null> {
    const done = refusable(() => this.#current!.run.act(action))();
    await this.#drive();
    return 'refused' in done ? done.refused : null;
  }

  #drive(): Promise<void> {
    const { run, driver } = this.#current!;
    const deadline = performance.now() + REPLY_INTERVAL;
    return driver.drive(
      () => run.next(performance.now() > deadline),
      (step) => run.took(step),
    );
  }

  verdict(): Promise<ProgramVerdict> {
    return Promise.resolve(this.#current!.run.verdict());
  }

  /** Why the finished test has failed or lost credit. `setup` is the one that started it. This ends the run. */
  async explain(setup: Setup): Promise<ProblemReport[]> {
    const causes = new Causes();
    causes.judge_test(this.#current!.run);
    const { report, isTried } = this.#current!.run.verdict();
    return this.#withLines(causes, setup, isTried && !report.passed ? await this.trace() : undefined);
  }

  /** The trace so far of a run that was started with `explains`. */
  trace(): Promise<RunTrace> {
    return Promise.resolve({ ...this.#trace!, end: this.#current!.run.progress().now });
  }

  #asked(run: RecordedRun): Promise<AskedRun> {
    return askedRun(() => this.#watchableGuestOf(run.setup.program), run);
  }

  async ask(run: RecordedRun, question: RunQuestion): Promise<RunAnswer | Unanswered> {
    return answer(await this.#asked(run), question);
  }

  async traceOf(run: ScriptedRun, end: number): Promise<RunTrace> {
    return traceOf(await this.#guestOf(run.setup.program), run, end);
  }

  /** The facts for each part of a bug's report. Empty if a replay is not the run in which the bug was found. */
  async annotate(run: RecordedRun, bug: UncountedBug): Promise<ReportFacts[]> {
    return (await unlessDifferent(bugFacts(await this.#asked(run), bug))) ?? [];
  }

  /** Runs the `nth` test of milestones until they are decided. If its fault spares the leader, it starts again. */
  async milestones(first: Setup, nth: number): Promise<MilestoneResult> {
    const causes = new Causes();
    let setup = first;
    let verdict = await this.#judgeMilestones(causes, setup, nth, true);
    while ('instead' in verdict) {
      setup = { ...first, test: verdict.instead };
      verdict = await this.#judgeMilestones(causes, setup, nth, false);
    }

    const trace = await this.trace();
    const { hasBrokenRule } = await this.verdict();
    const hasFailed = verdict.stages.some(({ status }) => status === 'failed');
    const reports = await this.#withLines(causes, setup, hasFailed && !verdict.obstacle ? trace : undefined);
    const problem = hasFailed || verdict.obstacle ? reports.shift() : undefined;

    // The compiler would say the same for every run.
    const warnings = nth === 0 ? await this.warnings(setup.program) : [];
    const warned = verdict.stages.filter(({ status }) => status === 'warning');
    for (const [index, { text, excerpt }] of reports.entries())
      warnings.push({ text, stage: warned[index]?.id, ...(excerpt && { place: excerpt.place }) });
    return { ...verdict, text: setup.test, trace, hasBrokenRule, problem, warnings };
  }

  async #judgeMilestones(
    causes: Causes,
    setup: Setup,
    nth: number,
    mayStartAgain: boolean,
  ): Promise<MilestoneVerdict | { instead: string }> {
    await this.start({ ...setup, explains: true }, false);
    const { run, driver } = this.#current!;
    run.limit_work();

    for (let to = MILESTONE_INTERVAL; ; to += MILESTONE_INTERVAL) {
      run.play(to, false);
      await driver.drive(
        () => run.next(false),
        (step) => run.took(step),
      );

      const verdict = causes.judge_milestones(run, nth);
      if (verdict) return verdict;

      const instead = mayStartAgain ? run.test_against_leader(nth, setup.seed) : undefined;
      if (instead !== undefined) return { instead };
    }
  }

  /** Ends the run, and frees `causes`. With the trace of a failed run, the first report also gets its facts. */
  async #withLines(causes: Causes, whole: Setup, trace: RunTrace | undefined): Promise<ProblemReport[]> {
    const { program, protocol, ...setup } = whole;
    const guest = await this.#guestOf(program);
    const replay = new ProgramRun(protocol, setup, false);
    try {
      await recordPaths(causes, guest, replay);
      for (const [name, text] of Object.entries(program.files)) causes.add_file(name, text);

      if (trace)
        await unlessDifferent(inquire(causes, await this.#asked({ setup: whole, actions: [], trace })));
      return reportsOf(causes);
    } finally {
      replay.free();
      causes.free();
    }
  }

  /** Call it after a run of this program. */
  async warnings(program: Program): Promise<CompilerWarning[]> {
    if (languageOf(program) !== 'python') return [];
    return (await this.#python)?.warnings(program) ?? [];
  }

  /** Runs a job of the search. */
  trial(program: Program, job: TrialJob): Promise<TrialOutcome> {
    return this.#trial(program, job, () => undefined);
  }

  /** The program's steps in a job, for a judge elsewhere. Without a job it only loads the interpreter. */
  async transcribe(program: Program, job: TrialJob | null): Promise<GuestStep[]> {
    const steps: GuestStep[] = [];
    const add = ({ wake, output }: GuestStep) => steps.push({ wake, output: output.slice(0, MAX_OUTPUTS) });
    await (job ? this.#trial(program, job, add) : this.#guestOf(program));
    return steps;
  }

  async #trial(program: Program, job: TrialJob, onStep: (step: GuestStep) => unknown): Promise<TrialOutcome> {
    const guest = await this.#guestOf(program);
    const trial = new Trial(job);
    const trace = job.plan.explains && !program.go?.library ? new CuttableTrace() : undefined;
    const driver = new Driver(guest, trial.names(), trial.launch(), (call, step) => trace?.add(call, step));
    await driver.drive(
      () => trial.next(),
      (step) => {
        onStep(step);
        trial.took(step);
      },
    );
    await driver.close();
    const outcome = trial.outcome();
    trial.free();

    if (trace) outcome.bugs = outcome.bugs.map((bug) => withTrace(bug, trace));
    return outcome;
  }
}

/** The service, or something that passes calls on to it. */
export type Runner = Pick<
  Service,
  | 'start'
  | 'startProbed'
  | 'probe'
  | 'run'
  | 'act'
  | 'verdict'
  | 'explain'
  | 'trace'
  | 'annotate'
  | 'milestones'
  | 'trial'
  | 'transcribe'
>;
