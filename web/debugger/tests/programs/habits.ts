/**
 * Where a Raft may differ from ours, as edits of the complete starter in JavaScript: habits that Figure 2 allows, and
 * bugs that our replicas' own habits would hide.
 */
import type { Edit } from './wrong-solutions';

/** The schedule is one that shows the difference, which spares the test the others. */
type Habit = [what: string, step: string, schedule: number, ...edit: Edit];
type Failure = [what: string, step: string, schedule: number, title: string, ...edit: Edit];

// oxfmt-ignore
export const ALLOWED: Habit[] = [
  ['sends entries with its next heartbeat', 'all', 15,
    /this.replicate\(\);(\s+this.advanceCommit)/, "if (command.op === 'no_op') this.replicate();$1"],
  ['starts nextIndex after its no-op', 'all', 3,
    'this.nextIndex[peer] = this.log.length', '$& + 1'],
  ['appends no no-op', 'all', 37,
    "this.append({ op: 'no_op' });", 'this.replicate();'],
  ['sends one entry in each message', 'all', 37,
    /BATCH = 50(.*?matchIndex\[peer\] \+ 1;)/s, 'BATCH = 1$1 if (msg.matchIndex > (this[peer] ?? 0) && this.nextIndex[peer] < this.log.length) this.sendEntries(peer); this[peer] = this.matchIndex[peer];'],
  ['sends fewer entries than BATCH', 'heartbeats', 37,
    'first + BATCH', 'first + 5'],
  ['announces no commit beyond matchIndex', 'heartbeats', 3,
    'leaderCommit: this.commitIndex', 'leaderCommit: Math.min(this.commitIndex, this.matchIndex[peer])'],
  ['sends each entry once, and then empty heartbeats', 'all', 37,
    /leaderCommit: this.commitIndex,\s+\}\);/, '$& this.nextIndex[peer] = Math.min(first + BATCH, this.log.length);'],
  ['backs up by one entry', 'all', 37,
    'this.nextIndex[peer] = msg.rejectHint + 1', 'this.nextIndex[peer] -= 1'],
  ['repeats RequestVote', 'all', 41,
    'onVote(msg) {', "$& if (this.role === 'candidate' && this.random() < 0.3) this.send({ dst: msg.src, type: 'RequestVote', term: this.term, lastLogIndex: this.log.length - 1, lastLogTerm: this.log.at(-1).term });"],
  ['saves a new term only before it responds', 'all', 47,
    /(this.leader = null;)\s+this.persist\(\);(.*?respond\(msg, fields\) \{)/s, '$1$2 this.persist();'],
  ['redirects to the leader of an earlier term', 'all', 17,
    'this.votedFor = this.leader = null;', 'this.votedFor = null; if (hasLed) this.leader = null;'],
  ['resets its timer in each new term', 'all', 46,
    'if (hasLed) ', ''],
];

// oxfmt-ignore
export const AGAINST_THE_TASK: Failure[] = [
  ['has the timeouts of the paper', 'all', 41, 'Early election',
    '600 + 400', '150 + 150'],
  ['commits with its next heartbeat', 'all', 3, 'Client left waiting',
    /(replicate\(\) \{)(.*?matchIndex\[peer\] \+ 1;)\s+this.advanceCommit\(\);/s, '$1 this.advanceCommit();$2'],
  ['ignores outdated requests', 'all', 40, 'No response',
    'receive(msg) {', '$& if (msg.term < this.term) return;'],
  ['sends its last index as rejectHint', 'all', 1, 'Wrong commit index',
    'rejectHint: this.commitIndex', 'rejectHint: this.log.length - 1'],
];

// oxfmt-ignore
export const BUGS: Failure[] = [
  ['does not check a heartbeat', 'append', 2, 'Gap accepted',
    /if \((this.log\[index\]\?.term !== msg.prevLogTerm.*?msg.leaderCommit, index)/s, 'if (msg.entries.length > 0 && $1, this.log.length - 1'],
  ['checks only the index of a heartbeat', 'append', 9, 'Conflict accepted',
    'this.log[index]?.term !== msg.prevLogTerm', 'index >= this.log.length || (msg.entries.length > 0 && $&)'],
  ['commits its whole log on a heartbeat', 'append', 9, 'Wrong commit index',
    'msg.leaderCommit, index)', 'msg.leaderCommit, msg.entries.length > 0 ? index : this.log.length - 1)'],
  ['truncates its log on a heartbeat', 'append', 11, 'Entries refused',
    'for (const entry of', 'if (msg.entries.length === 0) this.log.length = index + 1; $&'],
  ['resets its timer only on a heartbeat', 'append', 40, 'Early election',
    /this.resetTimer\(\);\s+success/, 'if (msg.entries.length === 0) $&'],
  ['clears its vote when it hears from the leader', 'append', 43, 'Two votes',
    'this.leader = msg.src;', '$& this.votedFor = null;'],
  ['counts votes from an earlier term', 'all', 44, 'Two leaders',
    'msg.term !== this.term', "$& && msg.type !== 'RequestVoteResponse'"],
  ['counts acknowledgements from an earlier term', 'all', 45, 'Early answer',
    /(msg.term !== this.term)(.*?)this.matchIndex\[peer\] \+ 1/s, "$1 && !msg.success$2Math.min(this.matchIndex[peer] + 1, this.log.length)"],
  ['keeps matchIndex from an earlier term', 'all', 45, 'Early answer',
    'this.matchIndex[peer] = 0', 'this.matchIndex[peer] ??= 0'],
  ['resets its timer when it denies a vote', 'all', 46, 'No election',
    'onRequestVote(msg) {', '$& if (this.role !== "leader") this.resetTimer();'],
  ['ignores the term of a denied vote', 'all', 47, 'Wrong term',
    'msg.term > this.term', "$& && msg.type !== 'RequestVoteResponse'"],
  ['grants a vote of an earlier term, with short timeouts', 'all', 48, 'Vote in an old term',
    /600 \+ 400(.*?)msg.term === this.term && isFree/s, '400 + 400$1isFree'],
  ['never backs up', 'all', 37, 'Client never served',
    / else if \(this\.nextIndex\[peer\] > msg.*?-= 1;\n {4}}/s, ''],
];
