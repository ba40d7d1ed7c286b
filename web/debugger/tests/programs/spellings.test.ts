/** A program's picture must not depend on what it calls the fields of its messages. */
import { beforeAll, expect, test } from 'vitest';
import { mechanismsAt } from '../../../src/engine/playback/mechanisms/mechanisms';
import { starter } from '../../runtimes/starters';
import { goTo, staged } from './run';
import { withLaggingFollower } from './stall-programs';

async function pictures(index: string, term: string, entries: string) {
  const { main, files } = starter('javascript', 'complete');
  const code = files[main]!.replaceAll('prevLogIndex', index)
    .replaceAll('prevLogTerm', term)
    .replaceAll(/\bentries\b/g, entries);
  const player = await staged(
    { main, files: { [main]: code } },
    { checks: [] },
    withLaggingFollower('course'),
  );
  const { playbackIndex } = await goTo(player, 5);
  return playbackIndex.messages.map(({ at, kind, note }) => ({
    kind,
    note,
    ...mechanismsAt(playbackIndex, at),
  }));
}

let usual: Awaited<ReturnType<typeof pictures>>;
beforeAll(async () => {
  usual = await pictures('prevLogIndex', 'prevLogTerm', 'entries');
});

test('the run has a repair and counts copies', () => {
  expect(usual.flatMap(({ repairs = [] }) => repairs.map(({ step }) => step))).toContain('rejected');
  expect(usual.flatMap(({ commits = [] }) => commits)).not.toEqual([]);
});

test.each([
  ['PreLogIndex', 'PreLogTerm', 'Entries'],
  ['prev_idx', 'prev_term', 'new_entries'],
  ['prefixLen', 'prefixTerm', 'suffix'],
  ['lastIndex', 'lastTerm', 'batch'],
  ['Index', 'LogTerm', 'Logs'],
])('%s, %s and %s give the same pictures', async (index, term, entries) => {
  expect(await pictures(index, term, entries)).toEqual(usual);
});
