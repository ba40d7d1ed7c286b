import { describe, expect, test } from 'vitest';
import type { InquiryAnswer } from '../../../../src/engine/protocol/find-protocol';
import type { Request } from '../../../../src/engine/protocol/requests';
import { Simulator } from '../../../../src/engine/simulator';
import { watchedCore } from '../../real-core';
import { busy } from '../../small-scenarios';

const newInstance = await watchedCore();

/** Matches every event that mentions a commit. */
const OFTEN = 'says "commit"';

type Finding = InquiryAnswer & { ask: 'find' };

/** A session with inquiries loaded, and every core that it made. With `slow`, each clock check sees a long delay. */
async function sessionWith(slow = false) {
  const instance = newInstance();
  let looks = 0;
  const simulator = new Simulator(
    () => instance,
    () => (slow ? (looks += 5) : 0),
  );
  const answered = (request: Request) => simulator.answer(request);
  answered({ type: 'open', text: busy(21) });
  const ask = (inquiry: Extract<Request, { type: 'ask' }>['inquiry']): InquiryAnswer => {
    const reply = answered({ type: 'ask', inquiry });
    if (reply.type !== 'ask') throw new Error(JSON.stringify(reply));
    return reply.answer;
  };
  expect(ask({ ask: 'values', of: [] })).toEqual({ ask: 'loading' });
  await import('../../../../src/engine/inquiries/inquiries');
  await Promise.resolve();
  const find = (predicate: string, search = 0, known = 0, beyond?: number): Finding => {
    const answer = ask({
      ask: 'find',
      predicate,
      search,
      known,
      ...(beyond === undefined ? {} : { beyond }),
    });
    if (answer.ask !== 'find') throw new Error(JSON.stringify(answer));
    return answer;
  };
  const advance = (to: number): number => {
    const reply = answered({ type: 'advance', to });
    if (!('frame' in reply)) throw new Error(reply.type);
    return reply.frame.counters.processed;
  };
  return { instance, answered, ask, find, advance };
}

/** All matches up to a time, found in one go. */
async function allUpTo(to: number): Promise<Finding['found']> {
  const { find, advance } = await sessionWith();
  advance(to);
  return find(OFTEN).found;
}

describe('the search for a predicate', () => {
  test('covers the recording, and gives each match its time, event count and last event', async () => {
    const { find, advance, answered } = await sessionWith();
    const events = advance(2000);
    const { found, done } = find(OFTEN);
    expect(done).toBe(true);
    expect(found.length).toBeGreaterThan(2);
    for (const { at, processed, description } of found) {
      expect(processed).toBeLessThanOrEqual(events);
      expect(answered({ type: 'go', processed })).toMatchObject({ frame: { now: at } });
      expect(description).toMatch(/commit/i);
    }
  });

  test('covers the recording beyond the current moment', async () => {
    const { find, advance, answered } = await sessionWith();
    advance(2000);
    const { found } = find(OFTEN);
    answered({ type: 'go', to: 300 });
    expect(find(OFTEN).found).toEqual(found);
  });

  test('works in time slices', async () => {
    const { find, advance } = await sessionWith(true);
    for (let to = 500; to <= 20_000; to += 500) advance(to);
    const first = find(OFTEN);
    expect(first.done).toBe(false);
    const second = find(OFTEN, first.search, first.found.length);
    const both = [...first.found, ...second.found];
    expect(second.found).not.toEqual([]);
    expect(both).toEqual((await allUpTo(20_000)).slice(0, both.length));
  });

  test('resumes when the run has gone on', async () => {
    const { find, advance, instance } = await sessionWith();
    advance(1000);
    const first = find(OFTEN);
    advance(2000);
    const second = find(OFTEN, first.search, first.found.length);
    expect(second.search).toBe(first.search);
    expect([...first.found, ...second.found]).toEqual(await allUpTo(2000));
    expect(instance.cores).toHaveLength(2);
  });

  test('picks up new actions', async () => {
    const { find, advance, answered } = await sessionWith();
    advance(1000);
    const { search } = find(OFTEN);
    answered({ type: 'act', action: { do: 'crash', replica: 'S2' } });
    advance(2000);
    const after = find('not S2.up');
    expect(after.found).toHaveLength(1);
    expect([1000, 1001]).toContain(after.found[0]!.at);
    expect(after.search).not.toBe(search);
  });

  test('restarts on another branch, and frees the previous search’s core', async () => {
    const { find, advance, answered, instance } = await sessionWith();
    advance(4000);
    const first = find(OFTEN);
    answered({ type: 'go', to: 3000 });
    answered({ type: 'act', action: { do: 'crash', replica: 'S2' } });
    const second = find(OFTEN, first.search, first.found.length);
    expect(second.search).not.toBe(first.search);
    expect(second.found[0]).toEqual(first.found[0]);
    expect(instance.cores.map(({ freed }) => freed)).toEqual([false, true, false]);
  });

  test('runs past the end of the recording to the next match, but no further than asked', async () => {
    const { find, advance } = await sessionWith();
    advance(5);
    const elected = 'leader != none';
    expect(find(elected).found).toEqual([]);
    const near = find(elected, 0, 0, 6);
    expect([near.found, near.done]).toEqual([[], true]);
    const { found, upTo } = find(elected, 0, 0, 1_000_000);
    expect(found).toMatchObject([{ at: upTo }]);
  });

  test('leaves the run on screen where it is', async () => {
    const { find, advance, answered } = await sessionWith();
    advance(500);
    const before = answered({ type: 'watch', watch: {} });
    find(OFTEN, 0, 0, 100_000);
    expect(answered({ type: 'watch', watch: {} })).toEqual(before);
  });
});

test('reports an invalid predicate, and leaks no core', async () => {
  const { ask, instance } = await sessionWith();
  const answer = ask({ ask: 'find', predicate: 'x', search: 0, known: 0 });
  expect(answer).toMatchObject({ ask: 'wrong', why: { place: 'column 1' } });
  expect(instance.cores.at(-1)!.freed).toBe(true);
});

test('values are those of the current moment, and an invalid expression does not affect the others', async () => {
  const { ask, advance } = await sessionWith();
  advance(500);
  const answer = ask({ ask: 'values', of: ['leader', 'x'] });
  expect(answer).toEqual({
    ask: 'values',
    values: [{ value: 'S1' }, { wrong: expect.stringMatching(/^column 1: /) as string }],
  });
});

test('completions are suggested', async () => {
  const { ask } = await sessionWith();
  expect(ask({ ask: 'complete', text: 'S3.rol' })).toMatchObject({ begun: 3, words: [{ word: 'role' }] });
});
