/** Replays a failed run of a Go test with some sites switched on. The core must be loaded. */
import { existsSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import type { ReplayWatch, RunQuestion, Site } from '../../../core/pkg/raft_debugger.js';
import type { AskedRun } from '../../../runtimes/asked-run';
import type { GoSite } from '../../../runtimes/go/instrument';
import type { Workspace } from '../../go/workspace';
import { Failure } from '../../../../cli/status';
import { runTest } from '../engine/run';
import { hasSameTrace, isStuck } from '../engine/stuck';
import { recordingRequest } from '../record';
import type { ProbedBuild } from './build';
import { cachedBuild } from './cache';
import { factsOf, watchText, type GoFacts, type ServiceStart } from './facts';
import type { GoFailure } from './failure';

export class GoReplay {
  readonly build: ProbedBuild;
  readonly #failure: GoFailure;
  readonly #signal: AbortSignal | undefined;
  /** The replicas that the last replay has seen. */
  replicas: string[] | undefined;
  starts: ServiceStart[] | undefined;

  static async of(failure: GoFailure, workspace: Workspace, signal?: AbortSignal): Promise<GoReplay> {
    const build = await cachedBuild(failure.folder, workspace, failure.build, failure.toolchain);
    return new GoReplay(failure, build, signal);
  }

  private constructor(failure: GoFailure, build: ProbedBuild, signal: AbortSignal | undefined) {
    this.build = build;
    this.#failure = failure;
    this.#signal = signal;
    this.replicas = failure.replicas;
    this.starts = failure.starts;
  }

  /** The run, for a question with this filter. */
  asked({ replica }: Pick<RunQuestion, 'replica'>): AskedRun {
    const { sites, paths } = this.build;
    const { build, end, run } = this.#failure;

    return {
      // An RPC runs its handler on another replica, so it cannot explain why that did not run on this one.
      sites: replica === undefined ? sites.map(withHandlers) : sites,
      files: Object.fromEntries(Object.entries(paths).map(([name, path]) => [name, build.texts[path] ?? ''])),
      replicas: this.replicas ?? [],
      end,
      isCut: isStuck(run) && run.repeats !== undefined,
      replay: async (watch) => factsOf(await this.observe(watch), watch, this.build),
    };
  }

  async observe(watch: ReplayWatch): Promise<GoFacts> {
    const { request, run, groups, hadRaceDetector } = this.#failure;
    const { executable, sites } = this.build;
    const path = join(executable.work, 'facts.json');
    rmSync(path, { recursive: true, force: true });

    const again = await runTest(executable, {
      ...recordingRequest(request, path),
      watch: watchText(watch, sites, groups, this.starts),
      ...(this.#signal && { signal: this.#signal }),
    });

    if (again.outcome.kind === 'limit reached')
      throw new Failure(
        `the replay reached its ${again.outcome.limit} limit. Narrow the question with --replica or --from`,
      );

    const isSameRun = again.traceHash !== '' && hasSameTrace(run, again) && existsSync(path);
    if (!isSameRun && hadRaceDetector)
      throw new Failure(
        'the run that failed had the race detector, and a replay without it differs, so its facts would be wrong',
      );
    if (!isSameRun)
      throw new Failure(
        'the replay differs from the run that failed, so its facts would be wrong. If Go, go.mod or a file that the test reads has changed, run the test again',
      );

    const facts = JSON.parse(readFileSync(path, 'utf8')) as GoFacts;
    this.replicas = facts.replicas.filter((name) => name !== '');
    if (this.starts) return facts;

    // This replay only learned a starting service's replica when that called Make.
    this.starts = (facts.starts ?? []).toSorted((one, other) => one.step - other.step);
    return this.starts.length > 0 ? this.observe(watch) : facts;
  }
}

export const withHandlers = (site: GoSite): Site => ({
  ...site,
  calls: [...(site.calls ?? []), ...(site.handlers ?? [])],
});
