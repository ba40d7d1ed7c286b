/** Runs all nodes of a Raft with a RawNode in one instance of Go. `playground/host.go` is the other side. */
import type { Guest, Process, GuestStep } from '../../guest';
import { goGuest, type GoProgram } from '../process';

export function rawNodeGuest(program: GoProgram): Guest {
  let shared: Process | undefined;
  let alive = 0;
  return {
    start(launch) {
      const { peers, seed, now: started, traces = false, records, application } = launch;
      const { tick, settings } = application!;
      const id = peers.filter((peer) => peer < launch.id).length + 1;
      const instance = (shared ??= goGuest(program).start(launch));
      let start: string | null = `start ${seed} ${settings} traces=${+traces} records=${+records}`;
      let nextTick = started + tick;
      alive++;
      return {
        step(now, datagram) {
          const input = start ?? datagram ?? 'tick';
          const { wake, output } = instance.step(now, `${id} ${input}`) as GuestStep;
          // A node that has had no Raft so far has had no ticks either.
          if (input === 'tick' || nextTick < now) nextTick = now + tick;
          start = null;
          return { wake: wake === Infinity ? wake : nextTick, output };
        },
        // The disks are in the instance, which lives until the run kills its last node.
        kill() {
          if (--alive > 0) return;
          void instance.kill(false);
          shared = undefined;
        },
      };
    },
  };
}
