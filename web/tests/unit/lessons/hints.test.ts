/** An exercise's hints solve it when followed word for word, with the request field's examples. */
import { expect, test } from 'vitest';
import { realCore } from '../real-core';

(await realCore())();
const { askExercise } = await import('../../../src/engine/jobs/ask-exercise');

const on = (kind: string) => (replica: string) => ({ do: kind, replica });
const [crash, restart, timeOut, isolate] = [on('crash'), on('restart'), on('time_out'), on('isolate')];
const heal = { do: 'heal' };
const get = (to: string) => ({ do: 'request', client: 'C1', to, op: 'get', key: 'x' });
const put = (to = 'leader', value = '1') => ({ ...get(to), op: 'put', value });
const partition = (...groups: string[]) => ({ do: 'partition', groups: groups.map((one) => one.split(' ')) });
const cut = (...pair: string[]) => ({ do: 'cut', links: [pair, pair.toReversed()] });

/** A number waits that many ms. `wait` stands wherever the hints leave the timing to the student. */
const followed = (wait: number): Record<string, (number | { do: string })[][]> => ({
  'stop-the-cluster': [[wait, crash('S1'), crash('S2'), crash('S3'), put(), wait, restart('S2')]],
  'split-vote': [[partition('S1 S2', 'S3 S4'), timeOut('S1'), timeOut('S3'), wait, heal, timeOut('S2')]],
  'two-leaders': [[wait, partition('S1 S2', 'S3 S4 S5'), timeOut('S4'), put('S1'), wait, heal]],
  'logs-that-differ': [[wait, isolate('S1'), put('S1'), 3500, heal]],
  'surviving-entry': [[wait, put('S1'), 30, crash('S1'), wait, timeOut('S2')]],
  'denied-election': [[wait, isolate('S3'), put(), wait, heal, timeOut('S3')]],
  'figure-8': [
    [timeOut('S1'), wait, partition('S1 S2', 'S3 S4 S5'), put('S1'), wait, crash('S1')],
    [timeOut('S5'), wait, isolate('S5'), put('S5', '2'), wait, crash('S5')],
    [heal, restart('S1'), timeOut('S1'), wait, timeOut('S1'), wait],
    [crash('S1'), restart('S5'), timeOut('S5'), wait, timeOut('S5')],
  ],
  'forgotten-vote': [[cut('S1', 'S3'), timeOut('S1'), 60, crash('S2'), restart('S2'), timeOut('S3')]],
  'stale-read': [[wait, put(), wait, isolate('S1'), timeOut('S2'), wait, put('S2', '2'), wait, get('S1')]],
  'applied-twice': [[wait, put(), wait, put('leader', '2'), 15, crash('S1')]],
  'wiped-disk': [[wait, isolate('S3'), put(), 1000, crash('S1'), heal]],
});

test.for(Object.keys(followed(0)))('%s', (exercise) => {
  for (const wait of [230, 370, 510]) {
    let now = 0;
    const actions = [];
    for (const step of followed(wait)[exercise]!.flat()) {
      if (typeof step === 'number') now += step;
      else actions.push({ at_ms: now, ...step });
    }
    const { met } = askExercise({ ask: 'progress', exercise, actions, now_ms: now + 8000 });
    expect(new Set(met), `with waits of ${wait} ms`).toEqual(new Set([true]));
  }
});
