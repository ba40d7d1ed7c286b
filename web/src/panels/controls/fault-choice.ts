/** What the reader chooses in the Faults menu, and the action that it stands for. */
import type { Action } from '../../engine/protocol/protocol';

export const FAULT_KINDS = {
  crash: 'Crash',
  isolate: 'Isolate',
  pause: 'Freeze',
  slow_disk: 'Slow disk',
  cut: 'Cut a link',
  flap: 'Flap a link',
  rolling_restart: 'Rolling restart',
  random_faults: 'Random faults',
} as const;

export type FaultKind = keyof typeof FAULT_KINDS;

export const ROLES: Record<string, string> = {
  leader: 'the leader',
  follower: 'a follower',
  any: 'any replica',
};

export interface FaultChoice {
  kind: FaultKind;
  /** A key of `ROLES`, or a replica. */
  target: string;
  /** A link's other end, opposite the leader. */
  peer: string;
  timing: 'lasting' | 'once' | 'repeated';
  downMs: number;
  /** The time between the end of one fault and the start of the next. */
  upMs: number;
  /** The mean time from one random fault to the next. */
  everyMs: number;
  syncMs: number;
  transfers: boolean;
}

export const FIRST_CHOICE: FaultChoice = {
  kind: 'crash',
  target: 'leader',
  peer: 'follower',
  timing: 'lasting',
  downMs: 1000,
  upMs: 1000,
  everyMs: 2000,
  syncMs: 100,
  transfers: false,
};

export function actionOf(choice: FaultChoice): Action {
  const { kind, target, peer, timing, downMs, upMs } = choice;
  const repeat = timing === 'repeated';

  switch (kind) {
    case 'flap':
      return { do: kind, between: ['leader', peer], down_ms: downMs, up_ms: upMs };
    case 'rolling_restart':
      return { do: kind, transfer: choice.transfers, down_ms: downMs, up_ms: upMs, repeat };
    case 'random_faults':
      return { do: kind, every_ms: choice.everyMs, for_ms: downMs };
    default:
      return {
        do: 'fault',
        kind,
        target: kind === 'cut' ? peer : target,
        ...(timing !== 'lasting' && { for_ms: downMs }),
        ...(repeat && { every_ms: downMs + upMs }),
        ...(kind === 'slow_disk' && { sync_ms: choice.syncMs }),
      };
  }
}

/** The text of the button that starts the fault. */
export function commandOf({ kind, target }: FaultChoice): string {
  const who = ROLES[target] ?? target;
  const commands: Record<FaultKind, string> = {
    crash: `Crash ${who}`,
    isolate: `Isolate ${who}`,
    pause: `Freeze ${who}`,
    slow_disk: `Slow down ${who}’s disk`,
    cut: 'Cut the link',
    flap: 'Start flapping',
    rolling_restart: 'Restart each replica in turn',
    random_faults: 'Start random faults',
  };
  return commands[kind];
}
