import { beforeAll, describe, expect, test } from 'vitest';
import type { InquiryAnswer, JournalFormat } from '../../../src/engine/protocol/find-protocol';
import { Simulator } from '../../../src/engine/simulator';
import { momentsOf, spanOf } from '../../../src/export/span';
import { svgGroup } from '../../../src/stage/draw/svg';
import { sceneOf } from '../../../src/stage/replicas/frame-scene';
import { exportedMoment, movingShapes } from '../../../src/stage/export/moving-shapes';
import { documentOf } from '../../../src/panels/history/file';
import { escaped } from '../../../src/files/xml';
import { FIRST_SCENARIO } from '../../../src/state/run/scenarios';
import { client, frameOf, type FlightLike } from '../frames';
import { realCore } from '../real-core';
import { stageOf } from '../stage-of';

test("a store's short pairs keep their width in the viewer's font", () => {
  const shapes = [{ kind: 'text', x: 0, y: 0, text: 'x=6', size: 14 } as const];
  expect(svgGroup({ x: 0, y: 0, shapes }, { color: String, font: 'serif', mono: '' })).toContain(
    'textLength',
  );
});

describe('the messages of a picture', () => {
  const theme = { color: (ink: string) => ink, font: '"Some Sans", sans-serif', mono: '' };
  const picture = (flights: FlightLike[], more: Parameters<typeof frameOf>[0] = {}) => {
    const frame = frameOf({ now: 5000, flights, ...more });
    const layout = stageOf(800, 500, 5, frame.clients);
    return svgGroup(
      { x: 0, y: 0, shapes: movingShapes(exportedMoment(frame, sceneOf(frame, String), layout, [])) },
      theme,
    );
  };
  const flight = (kind: FlightLike['kind'], note = 0): FlightLike => ({
    id: 1,
    from: kind === 'CLIENT_REQUEST' ? client(0) : 0,
    to: 2,
    kind,
    note,
    index: 1,
    sent: 0,
    arrives: 10_000,
  });

  test('each kind has its own sign, in the stage’s colour', () => {
    const signs = (['REQUEST_VOTE', 'APPEND', 'HEARTBEAT', 'APPEND_ANSWER', 'CLIENT_REQUEST'] as const).map(
      (kind) => picture([flight(kind, 1)]),
    );
    expect(new Set(signs).size).toBe(signs.length);
    expect(signs[0]).toContain('fill="k-vote"');
    expect(signs[1]).toContain('>AppendEntries<');
    expect(signs[2]).toContain('stroke="k-beat"');
    expect(signs[3]).toContain('fill="ok"');
    expect(signs[4]).toContain('fill="k-client"');
  });

  test('an append of many entries says how many', () => {
    expect(picture([flight('APPEND', 40)])).toContain('>40 entries</text>');
  });

  test('notable messages are labelled', () => {
    expect(picture([{ ...flight('REQUEST_VOTE'), term: 3 }])).toContain('>RequestVote for term 3</text>');
    expect(picture([flight('HEARTBEAT')])).not.toContain('</text>');
  });

  test('quoted font names and arbitrary text keep the XML well-formed', () => {
    expect(picture([flight('VOTE', 1)])).toContain('font-family="&quot;Some Sans&quot;, sans-serif"');
    expect(escaped('<a & "b">\u0000\ud800')).toBe('&lt;a &amp; &quot;b&quot;&gt;\ufffd\ufffd');
  });
});

describe('the span of a film', () => {
  test('has frames from its first moment to its last', () => {
    const moments = momentsOf({ from: 1000, to: 101_000, speed: 0.1 });
    expect([moments.length, moments[0], moments.at(-1)]).toEqual([26, 1000, 101_000]);
    expect(momentsOf({ from: 5, to: 6, speed: 100 })).toEqual([5, 6]);
  });

  test('is parsed as typed, or refused with the allowed range', () => {
    expect(spanOf('1,000.5', '2000', 1, 1e8)).toEqual({ from: 1_000_500, to: 2_000_000, speed: 1 });
    expect(spanOf('x', '2', 1, 5000)).toBe('Enter times from 0 to 5,000 ms.');
    expect(spanOf('0', '5001', 1, 5000)).toBe('Enter times from 0 to 5,000 ms.');
    expect(spanOf('3', '3', 1, 5000)).toBe('The end must come after the start.');
    expect(spanOf('0', '4000', 0.05, 5000)).toContain('The video would be 80 s long, and the limit is 60 s');
  });
});

describe('the journal of the run on screen', () => {
  let simulator: Simulator;
  beforeAll(async () => {
    const load = await realCore();
    await import('../../../src/engine/inquiries/inquiries');
    simulator = new Simulator(load, () => 0);
    simulator.answer({ type: 'open', text: FIRST_SCENARIO, seed: 7 });
    simulator.answer({ type: 'advance', to: 600_000 });
    simulator.answer({ type: 'act', action: { do: 'crash', replica: 'S2' } });
    simulator.answer({ type: 'advance', to: 900_000 });
    simulator.answer({ type: 'ask', inquiry: { ask: 'values', of: [] } });
    await new Promise((loaded) => setImmediate(loaded));
  });

  function asked(format: JournalFormat, journal: number): InquiryAnswer & { ask: 'journal' } {
    const reply = simulator.answer({ type: 'ask', inquiry: { ask: 'journal', format, journal } });
    if (reply.type !== 'ask' || reply.answer.ask !== 'journal') throw new Error(JSON.stringify(reply));
    return reply.answer;
  }

  function whole(format: JournalFormat): string {
    const texts: string[] = [];
    for (let journal = 0; ;) {
      const answer = asked(format, journal);
      texts.push(answer.text);
      if (answer.done) return texts.join('');
      journal = answer.journal;
    }
  }

  test('covers the run up to the current moment, with its actions', () => {
    const lines = whole('ndjson').trimEnd().split('\n');
    const events = lines.map((line) => JSON.parse(line) as { at: number; event: string; node: string });
    expect(events[0]).toMatchObject({ at: 0, event: 'InitState', node: 'S1' });
    expect(events.some(({ event, node }) => event === 'Crash' && node === 'S2')).toBe(true);
    expect(events.at(-1)!.at).toBeLessThanOrEqual(900_000);
    expect(events.at(-1)!.at).toBeGreaterThan(800_000);
  });

  test('is written in time slices, and leaves the run on screen unchanged', () => {
    const before = simulator.answer({ type: 'watch', watch: {} });
    const first = asked('ndjson', 0);
    expect(first.share).toBeLessThanOrEqual(1);
    const second = asked('shiviz', 0);
    expect(second.journal).not.toBe(first.journal);
    const after = simulator.answer({ type: 'watch', watch: {} });
    expect('frame' in after && after.frame.hash).toBe('frame' in before && before.frame.hash);
  });

  test('for ShiViz has two lines per event, which match the pattern in its first line', () => {
    const [pattern, delimiter, ...lines] = whole('shiviz').trimEnd().split('\n');
    expect(delimiter).toBe('');
    const found = [...lines.join('\n').matchAll(new RegExp(`^${pattern}$`, 'gm'))];
    expect(found.length).toBe(lines.length / 2);
    const hosts = new Set(found.map(({ groups }) => groups!['host']));
    expect(hosts).toEqual(new Set(['C1', 'S1', 'S2', 'S3', 'S4', 'S5']));
    for (const { groups } of found) {
      const clock = JSON.parse(groups!['clock']!) as Record<string, number>;
      expect(clock[groups!['host']!]).toBeGreaterThan(0);
    }
  });
});

test('control characters and half a surrogate pair do not reach the picture of a history', () => {
  const odd = 'a\u0001\udc00b';
  const rows = `<text>${odd}</text>`;
  const drawing = { title: odd, width: 9, axis: rows, axisHeight: 9, rows, rowsHeight: 9, css: '' };
  expect(documentOf(drawing, () => '').text.match(/>a..b</g)).toEqual(Array(4).fill('>a\ufffd\ufffdb<'));
});
