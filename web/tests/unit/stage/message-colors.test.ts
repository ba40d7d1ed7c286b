import { expect, test, vi } from 'vitest';
import { KIND } from '../../../src/engine/protocol/protocol';
import { WORDS } from '../../../src/stage/scene/scene';
import { sizesOf } from '../../../src/stage/layout/trays';
import { flightRecords, frameOf } from '../frames';
import { stageOf } from '../stage-of';

type KindName = keyof typeof KIND;

/** Gives one kind another color in the table, and then loads the stage and draws such a message. */
async function recolored(kind: KindName, note: number) {
  vi.resetModules();
  const { lookOf } = await import('../../../src/stage/scene/message-kinds');
  const look = lookOf(KIND[kind], note);
  look.colour = look.colour === 'append' ? 'client' : 'append';

  const { shapeOf, signOf } = await import('../../../src/stage/messages/signs');
  const { flightsOf } = await import('../../../src/stage/messages/frame-flights');
  const { bodyOf } = await import('../../../src/stage/scene/message-content');

  const flights = flightRecords([{ id: 1, from: 0, to: 1, kind, note, index: 9, sent: 0, arrives: 10 }]);
  const [flight] = flightsOf({ ...frameOf({}), flights });
  const body = bodyOf(flight!, 'S1', sizesOf(stageOf(1000, 600, 5, 1)), WORDS);
  return { ink: `k-${look.colour}`, sign: shapeOf(signOf(KIND[kind], note, 0)).layers, whole: body.shapes };
}

test.each(Object.keys(KIND) as KindName[])('the stage takes the color of %s from the table', async (kind) => {
  const isCrown = kind === 'TIMEOUT_NOW';
  const isPartOfLog = kind === 'APPEND' || kind === 'INSTALL_SNAPSHOT';

  for (const note of [0, 1]) {
    const { ink, sign, whole } = await recolored(kind, note);
    expect(sign.some(({ fill, stroke }) => fill === ink || stroke === ink)).toBe(!isCrown);
    expect(whole.some(({ fill, stroke }) => fill === ink || stroke === ink)).toBe(!isPartOfLog);
  }
});
