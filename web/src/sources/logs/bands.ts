/** The stretches of time that an answer names, for the diagram: without a leader, and waiting for a disk. */
import type { EventOf } from '../../engine/playback/events';
import type { Axis } from './axis';
import type { Loss, Report } from './answer/why';
import { span } from './facts/words';

export function* bandsOf(
  losses: readonly Loss[],
  end: Report['end'],
  axis: Axis,
): Generator<EventOf<'band'>> {
  const band = (from: number, to: number, text: string) =>
    ({ type: 'band', at: axis.of(from), until: axis.of(to), text, inferred: true }) as const;
  for (const { cause, fault, elected, leaderless, isStartUnknown } of losses) {
    if (elected !== undefined && leaderless)
      yield band(
        elected - leaderless,
        elected,
        `no leader for ${isStartUnknown ? 'up to ' : ''}${span(leaderless)}`,
      );
    if (fault?.to === undefined || (cause !== 'slow-disk' && cause !== 'stalled')) continue;
    const long = span(fault.to - fault.from);
    const text = cause === 'stalled' ? `is silent for ${long}` : `waits ${long} for its disk`;
    for (const member of fault.members) yield { ...band(fault.from, fault.to, `${member} ${text}`), member };
  }
  if (end.state === 'no-leader' && end.since !== undefined)
    yield { type: 'band', at: axis.of(end.since), text: 'no leader', inferred: true };
}
