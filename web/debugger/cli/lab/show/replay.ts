/** Replays a run of the search with some sites switched on. The core must be loaded. */
import type { ReplayFacts, ReplayWatch, RunQuestion } from '../../../core/pkg/raft_debugger.js';
import type { AskedRun } from '../../../runtimes/asked-run';
import { compiled } from '../../../runtimes/go/built';
import { goGuest, type GoProgram } from '../../../runtimes/go/process';
import type { Guest } from '../../../runtimes/guest';
import { playEnough, Replay, type RecordedRun } from '../../../runtimes/replay/replay';
import { isSameUntil } from '../../../runtimes/replay/trace';
import { factsOf, watchText } from '../../go-test/show/facts';
import { withHandlers } from '../../go-test/show/replay';
import { Failure } from '../../../../cli/status';
import type { ProbedLab } from './build';
import { joinFacts, statesIn } from './facts';
import { DIFFERENT_RUN, FollowedProcess } from './process';

interface Programs {
  plain: GoProgram;
  probed: GoProgram;
}

/** The run, for a question with this filter. */
export async function askedLabRun(
  run: RecordedRun,
  build: ProbedLab,
  { replica }: Pick<RunQuestion, 'replica'>,
): Promise<AskedRun> {
  const { go, files } = run.setup.program;
  const programs = { plain: await compiled(go!), probed: await compiled(build.go) };

  const unplayed = new Replay(goGuest(programs.plain), run);
  await unplayed.close();

  return {
    sites: replica === undefined ? build.sites.map(withHandlers) : build.sites,
    files,
    replicas: [...unplayed.replicas, ...(go!.service ? unplayed.clients : [])],
    end: run.trace.end,
    replay: (watch) => observe(run, build, programs, watch),
  };
}

async function observe(
  run: RecordedRun,
  build: ProbedLab,
  { plain, probed }: Programs,
  watch: ReplayWatch,
): Promise<ReplayFacts> {
  const cluster = { plain: goGuest(plain), probed: goGuest(probed), lastStep: 0 };
  const running = new Set<FollowedProcess>();
  const ofCrashed: FollowedProcess['facts'][] = [];
  let isWatching = true;

  const guest: Guest = {
    start(launch) {
      const { replicas, clients: clerks } = replay;
      const name = replicas.includes(launch.id) ? launch.id : '';
      const setup = { name, replicas, clerks, watch: watchText(watch, build.sites, []) };

      const process = new FollowedProcess(cluster, launch, setup);
      if (isWatching) running.add(process);

      return {
        step: (now, datagram) =>
          isWatching ? process.step(now, datagram) : process.stepAlone(now, datagram),
        kill() {
          // The state in which a replica has just panicked is still of interest.
          if (!isWatching || process.exitedAt === until) return;

          process.finish(replay.now, true);
          ofCrashed.push(process.facts);
          running.delete(process);
        },
      };
    },
  };

  const { end, steps } = run.trace;
  const until = Math.min(watch.stateAt ?? watch.to ?? end, end);
  const replay: Replay = new Replay(guest, run, steps);
  try {
    await replay.playTo(until);
    for (const process of running) process.finish(until, false);
    isWatching = false;

    // The trace has a hash for each whole second.
    const checked = await playEnough(replay, watch, end);
    if (!isSameUntil(checked, replay.trace, run.trace)) throw new Failure(DIFFERENT_RUN);
  } finally {
    isWatching = false;
    await replay.close();
  }

  const all = [...ofCrashed, ...[...running].map(({ facts }) => facts)].filter((one) => one !== undefined);
  const facts = joinFacts(all, watch);
  if (watch.stateAt !== undefined) {
    const alive = [...running].filter(({ exitedAt = until }) => exitedAt === until);
    const states = alive.flatMap((process) => process.facts?.states ?? []);
    const asked = replay.replicas.filter((name) => name === (watch.replica ?? name));
    facts.states = statesIn(states, asked, probed.folder);
  }

  const paths = Object.fromEntries(build.sites.map(({ file }) => [file, file]));
  return factsOf(facts, watch, { ...build, paths });
}
