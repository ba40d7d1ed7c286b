import { expect, test } from 'vitest';
import { searchEntries } from '../../site/search-entries';
import { searchIn } from '../../src/site/search';

const search = searchIn(searchEntries());

test.for([
  ['split brain', 'glossary.html#split-brain'],
  ['votedFor', 'index.html#what-if.forget-vote'],
  ['6.824', 'index.html#debug.go'],
  ['Figure 8', 'index.html#exercise.figure-8'],
  ['VoteOncePerTerm', 'index.html#scenario.vote-once-per-term'],
  ['log compaction', 'index.html#lesson.10-log-compaction'],
  ['verify', 'manual/commands.html#verify'],
  ['slides', 'lecture-notes.html'],
] as const)('"%s" has %s among its first three results', ([query, address]) => {
  const best = search(query).slice(0, 3);
  expect(best.map(({ id }) => id)).toContain(address);
});
