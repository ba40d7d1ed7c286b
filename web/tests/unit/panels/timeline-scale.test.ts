import { describe, expect, it } from 'vitest';
import { MARKED } from '../../../src/engine/protocol/marks';
import { leadershipsOf } from '../../../src/engine/playback/views';
import type { BranchView } from '../../../src/engine/protocol/protocol';
import {
  drawActions,
  drawCaptions,
  drawMarks,
  legendMarks,
  marksWithLaterActions,
  termBands,
  lineDuration,
} from '../../../src/panels/timeline/scale';
import { firstDifference, nearest } from '../../../src/panels/timeline/words';

const branch = (parts: Partial<BranchView>): BranchView => ({
  number: 0,
  parent: null,
  from: 0,
  end: 1_000_000,
  actions: [],
  marks: new Float64Array(),
  ...parts,
});
const crash = (at: number, replica: string) => ({ at, action: { do: 'crash', replica } as const });

describe('a time line', () => {
  it('reaches the scenario’s end, or grows in steps beyond the run’s end', () => {
    expect(lineDuration(300_000, 2_000_000)).toBe(2_000_000);
    expect(lineDuration(2_000_000, 2_000_000)).toBe(2_000_000);
    expect(lineDuration(2_000_001, 2_000_000)).toBe(3_000_000);
    expect(lineDuration(0, Infinity)).toBe(500_000);
    expect(lineDuration(300_000, 60_000_000)).toBe(500_000);
    expect(lineDuration(59_000_000, 60_000_000)).toBe(60_000_000);
    expect(lineDuration(1_000_000, Infinity)).toBe(1_500_000);
    expect(lineDuration(1_100_000, Infinity)).toBe(1_500_000);
    for (let end = 1; end < 1e11; end *= 1.37) expect(lineDuration(end, Infinity)).toBeGreaterThan(end);
  });

  it('merges marks of one kind at one position, and draws the most important on top', () => {
    const { ELECTION, CRASH, VIOLATION } = MARKED;
    const marks = [VIOLATION, 500, 500, 0, CRASH, 500, 500, 0, CRASH, 500.2, 500.2, 0, ELECTION, 900, 900, 1];
    const drawn = drawMarks(Float64Array.from(marks), 1000, 100, 24);
    expect(drawn.map(({ look }) => look)).toEqual(['crash', 'election', 'violation']);
    expect(drawn[0]!.path.match(/M/g)).toHaveLength(1);
  });

  it('of a playback has a band for each term that was won, and none for an unknown or outdated one', () => {
    const elections = [
      [50, 0],
      [100, 1],
      [400, 2],
      [401, 4],
      [600, 3],
    ] as const;
    const leaderships = leadershipsOf({ elections: elections.map(([at, term]) => ({ at, term })) });
    expect(termBands(leaderships, 1000, 100)).toEqual([
      { term: 1, left: 10, width: 30 },
      { term: 4, left: 40, width: 60 },
    ]);
  });

  it('has a legend that explains every mark as it is drawn', () => {
    const key = legendMarks(24);
    for (const what of Object.values(MARKED)) {
      const [drawn] = drawMarks(Float64Array.from([what, 12, 12, 0]), 24, 24, 24);
      const mark = key.find(({ look }) => look === drawn!.look);
      const point = branch({ marks: Float64Array.from([what, 12, 12, 0]) });
      expect(mark?.name).toBe(nearest(point, 12, 1));
      if (what !== MARKED.STALL) expect(mark?.path).toBe(drawn!.path);
    }
    expect(key.map(({ look }) => look)).toEqual(expect.arrayContaining(['action', 'says']));
  });

  it('has a path of bounded length for any number of marks', () => {
    const many = Float64Array.from({ length: 300_000 }, (_, i) => (i % 3 === 0 ? MARKED.CRASH : i / 3));
    const [drawn] = drawMarks(many, 100_000, 1000, 24);
    expect(drawn!.path.match(/M/g)!.length).toBeLessThanOrEqual(1001);
  });
});

describe('its captions', () => {
  it('are marked once per position, unless their time is unknown', () => {
    const captions = [0, 500, 500.2, null, 1000, 1001].map((at) => ({ text: '', at }));
    expect(drawCaptions(captions, 1000, 100, 24).match(/M-?\d+/g)).toEqual(['M-5', 'M45', 'M95']);
  });
});

describe('hit testing', () => {
  const { ELECTION, STALL } = MARKED;
  const there = branch({
    marks: Float64Array.from([ELECTION, 5000, 5000, 0, STALL, 4000, 9000, 0]),
    actions: [crash(8000, 'S3')],
  });

  it('finds the nearest mark or user action, and a stall only if nothing else is there', () => {
    expect(nearest(there, 5050, 100)).toBe('a leader is elected');
    expect(nearest(there, 7960, 100)).toBe('you: crash S3');
    expect(nearest(there, 6500, 100)).toBe('nothing is committed or answered');
    expect(nearest(there, 9500, 100)).toBeNull();
    expect(nearest(there, 9500, 100, [{ text: 'Nobody leads.', at: 9450 }])).toBe('Nobody leads.');
  });
});

describe('two branches', () => {
  it('diverge at the first action that only one of them has', () => {
    const one = branch({ actions: [crash(1000, 'S1'), crash(5000, 'S2')] });
    const other = branch({ actions: [crash(1000, 'S1'), crash(4000, 'S3')] });
    expect(firstDifference(one, other)).toEqual({ at: 4000, one: null, other: 'crash S3' });
    expect(firstDifference(one, one)).toBeNull();
    expect(firstDifference(one, branch({ actions: [crash(1000, 'S1')] }))).toEqual({
      at: 5000,
      one: 'crash S2',
      other: null,
    });
  });
});

it('marks the faults that the run has yet to reach', () => {
  const reloaded = branch({ end: 2000, actions: [crash(1000, 'S1'), crash(5000, 'S2')] });
  expect([...marksWithLaterActions(reloaded)]).toEqual([MARKED.CRASH, 5000, 5000, 0]);
});

it('draws nothing beyond the end of the line, where the clock is', () => {
  expect(drawActions([{ at: 50 }, { at: 110 }], 100, 200, 24)).toBe(drawActions([{ at: 50 }], 100, 200, 24));
  const marks = Float64Array.of(MARKED.STALL, 50, 150, 0, MARKED.CRASH, 110, 110, 0);
  expect(drawMarks(marks, 100, 200, 24)).toEqual([{ look: 'stall', path: 'M100 22H200' }]);
});
