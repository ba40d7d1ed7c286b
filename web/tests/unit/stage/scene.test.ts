import { describe, expect, it, vi } from 'vitest';
import { isDeposed, leaderRow } from '../../../src/engine/protocol/packed';
import { partsOf } from '../../../src/stage/steps/sentence';
import { firstInTrays } from '../../../src/engine/run/followed-index';
import { REPLICA, type Frame } from '../../../src/engine/protocol/protocol';
import { entryStatus } from '../../../src/stage/view/entry-tip';
import { scrolledStart } from '../../../src/stage/layout/log-window';
import { hueOf } from '../../../src/stage/draw/palette';
import { askedIn } from '../../../src/stage/messages/picture';
import { frameOf } from '../frames';

// There is no document to style here.
vi.mock('../../../src/add-styles', () => ({ addStyles: vi.fn() }));

/** The first log is the leader's. */
function withLogs(...lengths: number[]): Frame {
  const frame = frameOf({ replicas: lengths.map((_, row) => (row === 0 ? { role: 'LEADER' } : {})) });
  for (const [row, length] of lengths.entries()) frame.replicas[row * REPLICA.STRIDE + REPLICA.LAST] = length;

  const logs = lengths.map((index) => ({ index, term: 1, commit: 0, entries: [] }));
  return { ...frame, trays: { first: firstInTrays(frame, 10), logs } };
}

describe('the window of a log', () => {
  it('begins with the first entry while everything fits', () => {
    expect(withLogs(8).trays?.first).toBe(1);
    expect(scrolledStart(withLogs(8), 10, 3)).toBeNull();
  });

  it('holds only the newest entries, however long the log', () => {
    for (const last of [100, 10_000, 100_000, 5_000_000]) expect(withLogs(last).trays?.first).toBe(last - 9);
  });

  it('follows the scroll position, however long the log', () => {
    for (const last of [1_000, 5_000_000]) {
      for (const first of [1, 17, 500, 900]) expect(scrolledStart(withLogs(last), 10, first)).toBe(first);
    }
  });

  it('follows the newest entries again once it reaches them', () => {
    expect([-5, 990, 991, 2000].map((first) => scrolledStart(withLogs(1_000), 10, first))).toEqual([
      1,
      990,
      null,
      null,
    ]);
  });

  it("reaches the end of a log that is longer than the leader's", () => {
    expect(scrolledStart(withLogs(3, 50), 10, 99)).toBe(41);
  });
});

describe('an entry', () => {
  const frame = frameOf({ replicas: [{ log: [1, 1, 1, 1], commit: 2, applied: 1, durable: 3 }] });

  it.each([
    [1, 'applied'],
    [2, 'committed'],
    [3, 'not known here to be committed'],
    [4, 'not known here to be committed, not on disk yet'],
  ])('at index %d is %s', (index, text) => {
    expect(entryStatus(frame, 0, index)).toBe(text);
  });
});

describe('the leader whose marks are shown', () => {
  it('is the one of the newest term', () => {
    const frame = frameOf({
      replicas: [{ role: 'LEADER', term: 3 }, {}, { role: 'LEADER', term: 5 }],
    });
    expect(leaderRow(frame)).toBe(2);
    expect([0, 1, 2].map((row) => isDeposed(frame, row))).toEqual([true, false, false]);
  });

  it('is not deposed by another of the same term', () => {
    const frame = frameOf({
      replicas: [{ role: 'LEADER', term: 3 }, {}, { role: 'LEADER', term: 3 }],
    });
    expect([0, 1, 2].map((row) => isDeposed(frame, row))).toEqual([false, false, false]);
  });

  it('is up', () => {
    const frame = frameOf({ replicas: [{ role: 'LEADER', term: 3, downSince: 9 }, {}] });
    expect(leaderRow(frame)).toBe(-1);
  });
});

describe('terms', () => {
  it('cycle through the hues', () => {
    expect([1, 8, 9, 17].map(hueOf)).toEqual([0, 7, 0, 0]);
  });
});

describe('the caption', () => {
  it('says what happened, and after the colon why', () => {
    expect(partsOf('S2 rejects the vote request from S4: its log is behind')).toEqual({
      what: 'S2 rejects the vote request from S4:',
      why: 'its log is behind',
    });
    expect(partsOf('S4 crashes')).toEqual({ what: 'S4 crashes', why: '' });
  });
});

describe('a client’s pending operation', () => {
  const open = { value: null, from: null, answered: null };

  it('is its newest unanswered request', () => {
    const frame = frameOf({
      clients: 2,
      answers: [
        { number: 0, client: 'C1', op: 'put x=1', outcome: 'ok', result: 'ok', asked: 1, ...open },
        { number: 1, client: 'C1', op: 'put x=2', outcome: '', result: 'waiting', asked: 2, ...open },
      ],
    });
    expect(askedIn(frame)).toEqual(['put x=2', '']);
  });
});
