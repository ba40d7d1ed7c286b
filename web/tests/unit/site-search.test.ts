import { expect, test } from 'vitest';
import { chineseEntries, searchEntries } from '../../build/site/search-entries';
import { KEYWORDS } from '../../build/site/search-keywords';
import { searchIn } from '../../src/site/search';

const entries = searchEntries();
const search = searchIn(entries);

test.for([
  ['split brain', 'glossary.html#split-brain'],
  ['votedFor', 'index.html#what-if.forget-vote'],
  ['6.824', 'index.html#debug.go'],
  ['Figure 8', 'index.html#exercise.figure-8'],
  ['VoteOncePerTerm', 'index.html#scenario.vote-once-per-term'],
  ['log compaction', 'index.html#lesson.10-log-compaction'],
  ['verify', 'manual/commands.html#verify'],
  ['slides', 'lecture-notes.html'],
  // Other forms and spellings of a word
  ['commit index', 'glossary.html#commit-index'],
  ['prevote', 'glossary.html#pre-vote'],
  ['heartbeats', 'glossary.html#heartbeat'],
  ['snapshto', 'glossary.html#snapshot'],
  ['lineariz', 'glossary.html#linearizability'],
  // People's words
  ['how do I add a node?', 'index.html#scenario.adding-a-replica'],
  ['Figure 16', 'index.html#scenario.figure-16'],
  ['3 or 5 nodes', 'index.html#scenario.cluster-size-etcd'],
  ['rolling upgrade', 'index.html#scenario.rolling-restart-etcd'],
  ['multi-region latency', 'index.html#scenario.leader-placement-etcd'],
  ['quiz', 'index.html#challenges'],
  ['leader keeps changing', 'manual/lost-leader.html#the-cluster-lost-its-leader'],
  ['prevLogTerm', 'glossary.html#consistency-check'],
  ['sequence diagram', 'index.html#play.diagram'],
] as const)('"%s" has %s among its first three results', ([query, address]) => {
  const best = search(query).slice(0, 3);
  expect(best.map(({ id }) => id)).toContain(address);
});

test.for([
  ['cheat sheet', 'index.html#rules'],
  ['eleciton', 'glossary.html#election'],
  ['raft vs paxos', 'raft.html#assumptions'],
  ['why odd number of nodes', 'raft.html#commit'],
  ['what happens when the leader crashes?', 'raft.html#failover'],
  ['why are election timeouts random', 'raft.html#elections'],
  ['can a follower serve reads', 'raft.html#clients'],
  ['why can’t a leader commit entries from previous terms', 'raft.html#figure-8'],
  ['what must be persisted to disk', 'raft.html#assumptions'],
] as const)('"%s" finds %s first', ([query, address]) => {
  expect(search(query)[0]?.id).toBe(address);
});

const searchChinese = searchIn(chineseEntries());

test.for([
  ['脑裂', 'glossary-zh.html#split-brain'],
  ['为什么选举超时是随机的', 'raft-zh.html#elections'],
  ['为什么节点数是奇数', 'raft-zh.html#commit'],
  ['heartbeat', 'glossary-zh.html#heartbeat'],
  ['死锁', 'manual/rules-zh.html#deadlock'],
] as const)('"%s" finds %s first, with a short excerpt', ([query, address]) => {
  const [best] = searchChinese(query);
  expect(best?.id).toBe(address);
  expect(best!.excerpt.join('').length).toBeLessThan(100);
});

test('all further keywords belong to an entry', () => {
  const addresses = new Set(entries.map(({ id }) => id));
  expect(Object.keys(KEYWORDS).filter((address) => !addresses.has(address))).toEqual([]);
});

test('every rule switch is found by its name and by its sentence', () => {
  const rules = entries.filter(({ title }) => title === 'Rule switch');
  expect(rules).toHaveLength(28);

  for (const { id, heading, keywords } of rules) {
    for (const query of [heading, keywords!.split(' ')[0]!]) {
      const best = search(query).slice(0, 3);
      expect(
        best.map((hit) => hit.id),
        query,
      ).toContain(id);
    }
  }
});
