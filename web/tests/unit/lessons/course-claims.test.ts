/** Claims that are tempting to shorten, although the short form has a counterexample. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { readGlossary } from '../../../build/essay/text.ts';
import { CHINESE } from '../../../src/state/browser/language';

test.for([
  ['read-index', /must have committed an entry of its own term/, /提交过一个自己任期的条目/],
  ['election-restriction', /committed in an earlier term/, /之前任期提交/],
  ['configuration', /PreVote or CheckQuorum/, /PreVote 或 CheckQuorum/],
  ['safety', /except for reads under a lease/, /租约/],
] as const)('the glossary’s entry %s names its condition in both languages', ([id, english, chinese]) => {
  expect(JSON.stringify(readGlossary().get(id))).toMatch(english);
  expect(JSON.stringify(readGlossary(CHINESE).get(id))).toMatch(chinese);
});

test.for([
  // Figure 8 refutes each of these without its condition.
  ['crate/exercises/06-logs-that-differ/exercise.json', 'commits an entry of its own term'],
  ['crate/exercises/07-surviving-entry/exercise.json', 'the leader that created it'],
  ['crate/scenarios/lossy-network.json', "its log is empty, and a majority's logs are not"],
  ['web/src/essay/text/lecture.md', 'Majorities overlap, and voters compare logs'],
  // The reader can refute these in the run itself.
  ['crate/scenarios/minority-leader.json', 'while the partition lasts'],
  ['crate/scenarios/joint-consensus.json', 'costs one election'],
  ['web/src/lessons/04-the-log/text.md', 'already moves when entries are sent'],
  ['web/src/lessons/10-members-change/text.md', 'might be in its log only'],
  // Half is enough to commit, if an election takes more.
  ['web/src/essay/text/essay.md', 'enough to commit and to elect'],
] as const)('%s says "%s"', ([path, condition]) => {
  expect(readFileSync(new URL(`../../../../${path}`, import.meta.url), 'utf8')).toContain(condition);
});
