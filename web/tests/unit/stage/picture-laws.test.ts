/** The laws of the stage's messages, on random visits. `e2e/covers.test.ts` has the one that needs pixels. */
import { readFileSync } from 'node:fs';
import { beforeAll, describe, expect, test, vi } from 'vitest';
import { FLIGHT, KIND, REPLICA } from '../../../src/engine/protocol/protocol';
import { arrange, boxOfMessage } from '../../../src/stage/messages/arrangement';
import { cardContents } from '../../../src/stage/labels/card-contents';
import type { FactOptions } from '../../../src/stage/labels/facts';
import { offsetsIn } from '../../../src/stage/messages/frame-flights';
import { sceneOf } from '../../../src/stage/replicas/frame-scene';
import { messageAt, REACH, replicaAt } from '../../../src/stage/input/hit';
import { pointBox } from '../../../src/stage/layout/label-layout';
import type { Picture, StageMoment } from '../../../src/stage/messages/picture';
import { markScene } from '../../../src/stage/labels/scene-marks';
import { shapeOf, SIGN_COUNT } from '../../../src/stage/messages/signs';
import { ORDERLY } from '../../clusters';
import { sampleSize } from '../random';
import { guidedPage } from '../guided-page';
import { randomVisit, type Screen } from '../guided-stage';
import { distance } from '../labeled-stage';

// There is no document to style here.
vi.mock('../../../src/add-styles', () => ({ addStyles: vi.fn() }));

const changed = (moment: StageMoment, change: Partial<Picture>): StageMoment => ({
  ...moment,
  picture: { ...moment.picture, ...change },
});

const VISITS: [Screen, number, number][] = [
  ['ring', 1000, 5],
  ['table', 8919, 5],
  ['phone', 16838, 5],
  ['ring', 24757, 9],
  ['table', 32676, 7],
  ['phone', 40595, 9],
];

describe.each(VISITS.slice(0, sampleSize(VISITS.length, 3)))(
  'in a %s, with seed %i and %i replicas',
  (screen, seed, replicas) => {
    let moments: StageMoment[];
    beforeAll(async () => void (moments = await randomVisit(screen, seed, replicas)));
    const everyNth = (step: number) => moments.filter((_, nth) => nth % step === 0);

    test('a whole message belongs to the step, can arrive, and touches no other', () => {
      let count = 0;
      for (const moment of moments) {
        const { told, flights, cuts, now, replicas: states } = moment.picture;
        const wholes = arrange(moment).messages.filter(({ whole }) => whole);
        count += wholes.length;

        for (const [nth, message] of wholes.entries()) {
          const [from, to] = [flights[message.at + FLIGHT.FROM]!, flights[message.at + FLIGHT.TO]!];
          const isStopped = (cuts![from]! >> to) & 1 || !states[to * REPLICA.STRIDE + REPLICA.UP];
          const gaps = wholes
            .slice(0, nth)
            .map((other) => distance(boxOfMessage(message), boxOfMessage(other)));

          expect(told!.messages, `at ${now}`).toContain(message.id);
          expect(Math.max(from, to) < cuts!.length && isStopped, `at ${now}`).toBeFalsy();
          expect(gaps, `at ${now}`).not.toContain(0);
        }
      }
      expect(count).toBeGreaterThan(50);
    });

    test('no message moves backward', () => {
      const shares = new Map<string, number>();
      const backward: string[] = [];

      for (const moment of moments) {
        const { picture, layout, scene } = moment;
        for (const { id, at, share } of arrange(moment).messages) {
          // A path changes when its ends do: in a new layout, or when a slot comes or goes.
          const hasSlots = picture.flights[at + FLIGHT.KIND] === KIND.APPEND;
          const slots = hasSlots && [scene.first, scene.replicas.map(({ role }) => role === 'down')];
          const key = JSON.stringify([id, layout.order, slots]);
          if (share < (shares.get(key) ?? 0)) backward.push(`${id} at ${picture.now}`);
          shares.set(key, share);
        }
      }
      expect(backward).toEqual([]);
    });

    test('a whole message is drawn where its sign would be', () => {
      for (const moment of everyNth(5)) {
        const signs = arrange(changed(moment, { told: { messages: [] } })).messages;
        const ids = signs.map(({ id }) => id);

        for (const change of [{ told: { messages: ids } }, { marked: ids }]) {
          const { messages } = arrange(changed(moment, change));
          const moved = messages.filter(
            (one, nth) => distance(boxOfMessage(one), pointBox(signs[nth]!.point)) > 0,
          );
          expect(
            moved.map(({ id }) => id),
            `at ${moment.picture.now}`,
          ).toEqual([]);
        }
      }
    });

    test.each(['paused', 'resting'] as const)('a mouse and a finger can select every %s message', (pose) => {
      // Runs pause on events, when new entries still lie in their slots.
      const sendsEntries = ({ picture: { flights, now } }: StageMoment) =>
        offsetsIn(flights).some(
          (at) => flights[at + FLIGHT.KIND] === KIND.APPEND && flights[at + FLIGHT.SENT] === now,
        );

      for (const moving of [
        ...moments.filter(sendsEntries).slice(0, 5),
        ...everyNth(pose === 'paused' ? 11 : 47),
      ]) {
        const moment = changed(moving, { pose });
        for (const { id, point } of arrange(moment).messages) {
          const when = `at ${moment.picture.now}`;
          expect(messageAt(moment, point, REACH.touch), when).toBe(id);
          // A mouse points at a message before it presses, and a replica's button would take the press.
          expect(messageAt(changed(moment, { marked: [id] }), point, REACH.mouse), when).toBe(id);
          expect(replicaAt(moment.layout, point), when).toBe(-1);
        }
      }
    });
  },
);

test.each(['light', 'dark'])('in the %s theme, every sign has a contrast of 3 to 1', (theme) => {
  const tokens = readFileSync(new URL('../../../src/tokens.css', import.meta.url), 'utf8');

  /** As WCAG defines it, with its offset for contrasts. */
  function luminance(ink: string): number {
    const colors = new RegExp(`--${ink}: light-dark\\(#(?<light>\\w+), #(?<dark>\\w+)`).exec(tokens)!.groups!;
    const channels = colors[theme]!.match(/../g)!.map((hex) => parseInt(hex, 16) / 255);
    const [red, green, blue] = channels.map((one) =>
      one <= 0.04045 ? one / 12.92 : ((one + 0.055) / 1.055) ** 2.4,
    );
    return 0.2126 * red! + 0.7152 * green! + 0.0722 * blue! + 0.05;
  }

  for (let sign = 0; sign < SIGN_COUNT; sign++) {
    const outlines = shapeOf(sign).layers.map(({ stroke, fill }) => (stroke ?? fill)!);
    for (const ink of outlines.filter((one) => one !== 'bg')) {
      for (const ground of ['bg', 'surface']) {
        const ratio = luminance(ink) / luminance(ground);
        expect(Math.max(ratio, 1 / ratio), `${ink} on ${ground}`).toBeGreaterThanOrEqual(3);
      }
    }
  }
});

test('a no-op can go without its count, and its seats never stand for a newer entry', async () => {
  const page = await guidedPage(ORDERLY);
  await page.watch(40_000, ({ frame }) => frame.mechanisms?.commits?.length);
  const notes = (options: FactOptions) =>
    cardContents(page.look().frame, 'tight', options).flatMap((card) =>
      card.kind === 'note' ? card.look : [],
    );

  const choice = { noOps: false };
  const scene = sceneOf(page.look().frame, String);
  markScene(scene, page.look().frame, { choice });
  expect(scene.replicas[0]!.log!.tiles[0]).toMatchObject({ term: 1, command: 'no-op' });
  expect(notes({})).toMatchObject([{ lines: ['needs 3 copies'] }]);
  expect(notes({ choice })).toEqual([]);

  await page.run.act({ do: 'request', client: 'C1', to: 'leader', op: 'put', key: 'x', value: '1' });
  await page.watch(40_000, ({ frame }) => frame.replicas[REPLICA.LAST] === 2);
  const fullSeats = { row: 0, index: 1, names: ['S1', 'S2', 'S3'], text: '3 of 5: a majority' };
  expect(notes({ fullSeats })).toMatchObject([{ lines: ['entry 1 is committed'] }]);
});
