/** A fault, a repair or a put, as a reader might try them. */
import { replicaName } from '../../src/engine/protocol/packed';
import { FLIGHT, type Action, type Frame } from '../../src/engine/protocol/protocol';

export function randomAction({ cuts, flights }: Frame, below: (limit: number) => number): Action {
  const names = Array.from(cuts, (_, row) => replicaName(row));
  const [replica, other] = [names[below(names.length)]!, names[below(names.length)]!];
  const side = names.filter(() => below(2) === 0);
  const message = flights[below(flights.length / FLIGHT.STRIDE) * FLIGHT.STRIDE + FLIGHT.ID] ?? 0;
  const put = { do: 'request', client: 'C1', op: 'put', key: 'x', value: String(below(100)) } as const;
  const kinds = ['crash', 'restart', 'restart', 'time_out', 'time_out', 'isolate', 'compact'] as const;
  const rare = ['add', 'remove', 'transfer', 'pause', 'resume', 'wipe', 'restore'] as const;
  const actions: Action[] = [
    ...[...kinds, rare[below(rare.length)]!].map((kind) => ({ do: kind, replica })),
    ...['leader', 'leader', 'leader', replica].map((to) => ({ ...put, to })),
    { do: 'partition', groups: [side, names.filter((name) => !side.includes(name))] },
    { do: 'cut', links: [[replica, other]] },
    { do: 'heal' },
    { do: 'heal' },
    { do: 'drop', message },
    { do: 'duplicate', message },
  ];
  return actions[below(actions.length)]!;
}
