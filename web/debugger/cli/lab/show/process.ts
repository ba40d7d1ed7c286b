/** One process of a replay, in two builds. The search's own build takes each step, and the one with sites follows it. */
import { Decisions, WALL_CLOCK } from '../../../runtimes/go/decisions';
import type { goGuest } from '../../../runtimes/go/process';
import type { Launch, Process, GuestStep } from '../../../runtimes/guest';
import { wireIn } from '../../../runtimes/replay/trace';
import type { GoFacts } from '../../go-test/show/facts';
import { Failure } from '../../../../cli/status';

/** `runtimes/go/sim/probe/engine_search.go` has these exports and this kind of data. */
interface Probe {
  probeBeforeStep(now: number, lastStep: number): void;
  probeLastStep(): number;
  probeFinish(isCrash: number): void;
}
const OF_PROBE = 17;

export const DIFFERENT_RUN =
  'the replay differs from the run that failed, so its facts would be wrong. If Go or a package that your code imports has changed, run check again';

/** What all processes of a replay share. */
export interface Cluster {
  plain: ReturnType<typeof goGuest>;
  probed: ReturnType<typeof goGuest>;
  lastStep: number;
}

export class FollowedProcess {
  /** Known once the process has exited, or after `finish`. */
  facts: GoFacts | undefined;
  exitedAt: number | undefined;

  readonly #cluster: Cluster;
  readonly #plain: Process;
  readonly #probed: Process;
  #probe: Probe | undefined;
  #decisions = new Decisions();

  /** `setup` is the probe's variable `process`. */
  constructor(cluster: Cluster, launch: Launch, setup: object) {
    const setupBytes = Buffer.from(JSON.stringify(setup));
    this.#cluster = cluster;

    this.#plain = cluster.plain.start(launch, {
      read: (kind, buffer) => this.#decisions.record(kind, buffer),
      onWallClock: (time) => this.#decisions.record(WALL_CLOCK, time),
    });

    this.#probed = cluster.probed.start(launch, {
      read: (kind, buffer) => {
        if (kind !== OF_PROBE) return this.#decisions.follow(kind, buffer);

        setupBytes.copy(buffer);
        return setupBytes.length;
      },
      write: (data) => {
        const facts = JSON.parse(new TextDecoder().decode(data)) as GoFacts & { lastStep: number };
        this.facts = facts;
        cluster.lastStep = facts.lastStep;
      },
      onWallClock: (time) => this.#decisions.follow(WALL_CLOCK, time),
      beforeStep: (exports, now) => {
        this.#probe = exports as Probe;
        this.#probe.probeBeforeStep(now, cluster.lastStep);
      },
    });
  }

  step(now: number, datagram: string | null): GuestStep {
    this.#decisions = new Decisions();
    const step = this.#plain.step(now, datagram) as GuestStep;

    const followed = this.#probed.step(now, datagram) as GuestStep;
    if (behaviorIn(followed) !== behaviorIn(step)) throw new Failure(DIFFERENT_RUN);

    const last = step.output.at(-1);
    if (last?.[0] === 'exit' || last?.[0] === 'stuck') {
      this.exitedAt = now;
      if (!this.facts)
        throw new Failure(
          `a replica ${last[1]}, which loses its facts. Ask about an earlier time, with --to ${Math.max(0, now - 1) / 1000}ms`,
        );
    } else this.#cluster.lastStep = this.#probe!.probeLastStep();
    return step;
  }

  /** Takes a step that no question is about. */
  stepAlone(now: number, datagram: string | null): GuestStep {
    this.#decisions = new Decisions();
    return this.#plain.step(now, datagram) as GuestStep;
  }

  finish(now: number, isCrash: boolean): void {
    if (this.facts) return;

    this.#probe?.probeBeforeStep(now, this.#cluster.lastStep);
    this.#probe?.probeFinish(Number(isCrash));
  }
}

/** The step's messages, and the kinds of its other output. Sites change the stacks, so places are left out. */
function behaviorIn({ output }: GuestStep): string {
  const parts = output.map(([type, text]) =>
    type === 'report' ? `${/\w+/.exec(text)?.[0]}${wireIn(text)}` : type,
  );
  return parts.filter((part) => part !== 'place' && part !== 'print').join('\n');
}
