/** What a figure shows after some of a run's steps. */
import type { WhatIfLoss, WhatIfRun, WhatIfState, WhatIfStep } from '../../engine/pkg/raft_playground';

export interface WhatIfMoment {
  /** How many steps have been taken. */
  position: number;
  /** The step that led here, and the state before it. */
  step: WhatIfStep | undefined;
  before: WhatIfState;
  state: WhatIfState;
  /** The command that each replica applied last. */
  stores: (string | undefined)[];
  /** The latest term that has had a leader, even one that has crashed since. */
  latestLeaderTerm: number;
  loss: WhatIfLoss | undefined;
}

/** The first `setup` steps only prepare the position, so none of them is shown as a step. */
export function momentAt(run: WhatIfRun, position: number, setup: number): WhatIfMoment {
  const taken = run.steps.slice(0, position);
  const state = taken.at(-1)?.state ?? run.start;
  const step = position > setup ? taken.at(-1) : undefined;
  const leaders = taken.flatMap((one) => one.state.replicas.filter(({ role }) => role === 'leader'));
  const clients = taken.at(-1)?.clients;
  const realStores = clients?.stores.map((value) => (value === 0 ? undefined : `x=${value}`));

  return {
    position,
    step,
    before: step ? (taken.at(-2)?.state ?? run.start) : state,
    state,
    stores: realStores ?? state.replicas.map((_, replica) => lastApplied(taken, replica)),
    latestLeaderTerm: Math.max(0, ...leaders.map(({ term }) => term)),
    loss: position >= run.steps.length ? run.loss : undefined,
  };
}

/** The current log cannot tell: under changed rules, an applied entry may have been overwritten since. */
function lastApplied(steps: WhatIfStep[], replica: number): string | undefined {
  let command: string | undefined;
  let index = 0;
  for (const { move, state } of steps) {
    const { applied, log } = state.replicas[replica]!;
    const hasRestarted = move.type === 'restart' && move.replica === replica;
    if (applied !== index || hasRestarted) command = log[applied - 1]?.text;
    index = applied;
  }
  return command;
}

export function longestLog({ steps }: WhatIfRun): number {
  return Math.max(0, ...steps.flatMap(({ state }) => state.replicas.map(({ log }) => log.length)));
}
