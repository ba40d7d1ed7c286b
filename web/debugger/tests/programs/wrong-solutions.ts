/** Mistakes that people make in each step, as edits of the complete starter. */
import type { Language, Program } from '../../../src/files/program';
import { starter } from '../../runtimes/starters';

export type Edit = [right: string | RegExp, wrong: string];

/** `seed` is the first schedule of the check that shows this fault, which spares the test those before. */
type Wrong = [mistake: string, fault: string, seed: number, ...edit: Edit];

export function edited(language: Language, ...[right, wrong]: Edit): Program {
  const { main, files } = starter(language, 'complete');
  const text = files[main]!.replace(right, wrong);
  if (text === files[main]) throw new Error(`the starter no longer has ${String(right)}`);
  return { main, files: { [main]: text } };
}

// oxfmt-ignore
export const WRONG: Record<string, Wrong[]> = {
  'write-vote': [
    ['votes for everyone', 'Two votes', 1, ' && isFree', ''],
    ['ignores the logs', 'Vote for an older log', 4, ' && isUpToDate', ''],
    ['wants a strictly newer log', 'Vote refused', 1, 'byIndex) >= 0', 'byIndex) > 0'],
    ['refuses in silence', 'No response', 1, 'this.respond(msg, { voteG', 'if (voteGranted) $&'],
    ['echoes the term of the request', 'Wrong term', 14, '{ voteGranted }', '{ voteGranted, term: msg.term }'],
    ['ignores the term', 'Vote in an old term', 53, 'msg.term === this.term && isFree', 'isFree'],
    ['compares only lengths', 'Vote refused', 9, '(byTerm || byIndex)', 'byIndex'],
  ],
  'write-election': [
    ['stays in its term', 'Wrong term', 3, 'this.term += 1;', ''],
    ['counts a repeated vote', 'No majority', 5, 'votes.add(msg.src)', 'votes.add(this.votes.size)'],
    ['does not count itself', 'Silent winner', 3, 'new Set([this.id])', 'new Set()'],
    ['sends the length of its log', 'Wrong last entry', 3, 'lastLogIndex: this.log.length - 1', 'lastLogIndex: this.log.length'],
    ['does not note its own vote', 'Two votes', 5, 'this.votedFor = this.id', 'this.votedFor = null'],
    ['stands only once', 'No election', 35, /this.resetTimer\(\);(\s+this.send)/, '$1'],
  ],
  'write-heartbeats': [
    ['keeps the election timer', 'No heartbeat', 3, /(replicate\(\) \{\s+)this.resetTimer\(\);/, '$1'],
    ['sends its term as prevLogTerm', 'Wrong previous entry', 3, 'this.log[first - 1].term', 'this.term'],
    ['sends its whole log', 'Wrong entries', 5, 'slice(first, first + BATCH)', 'slice(1)'],
    ['announces its last index', 'Early commit', 3, 'leaderCommit: this.commitIndex', 'leaderCommit: this.log.length - 1'],
    ['leaves leaderCommit out', 'Malformed message', 3, 'leaderCommit: this.commitIndex,', ''],
  ],
  'write-append': [
    ['obeys any leader', 'Old leader obeyed', 2, 'success = msg.term === this.term', 'success = true'],
    ['checks only the length', 'Conflict accepted', 9, 'this.log[index]?.term !== msg.prevLogTerm', 'index >= this.log.length'],
    ['always cuts its log', 'Entries refused', 11, 'for (const entry of', 'this.log.length = index + 1; $&'],
    ['acknowledges its whole log', 'Wrong matchIndex', 2, 'msg.prevLogIndex + msg.entries.length', 'this.log.length - 1'],
    ['leaves its timer running', 'Timer not reset', 1, /this.resetTimer\(\);(\s+success)/, '$1'],
    ['commits beyond the message', 'Error', 2, 'Math.min(msg.leaderCommit, index)', 'msg.leaderCommit'],
  ],
  'write-commit': [
    ['commits with one copy', 'Early answer', 3, 'this.isMajority(copies.length + 1)', 'copies.length > 0'],
    ['does not count itself', 'Client left waiting', 3, 'copies.length + 1', 'copies.length'],
    ['applies only as leader', 'Linearizability', 6, "if (op === 'put')", "if (op === 'put' && this.role === 'leader')"],
    ['applies one entry too many', 'Error', 1, 'this.commitIndex < index', 'this.commitIndex <= index'],
    ['has no value for a missing key', 'Linearizability', 12, " ?? ''", ''],
  ],
  'write-crash': [
    ['does not save its term', 'Term forgotten', 2, 'save({ term: this.term,', 'save({'],
    ['does not save its vote', 'Vote forgotten', 51, 'votedFor: this.votedFor,', ''],
    ['does not save its log', 'Log forgotten', 2, ', log: this.log', ''],
    ['does not sync', 'Log forgotten', 4, 'this.sync();', ''],
    ['expects a file at the first start', 'Error', 1, 'Object.assign(this, this.load())', 'this.term = this.load().term'],
  ],
  'write-clients': [
    ['appends a repeated request', 'Appended twice', 3, 'e.MID === MID', 'false'],
    ['answers a put at once', 'Early answer', 3, '// Gets go', "if (this.role === 'leader' && type === 'put') this.send({ dst: src, type: 'ok', MID }); //"],
    ['reads from its own store', 'Unconfirmed read', 3, 'this.waiting.set(MID, msg);', "if (this.role === 'leader' && type === 'get') return this.send({ dst: src, type: 'ok', MID, value: this.store.get(key) ?? '' }); $&"],
    ['redirects to nobody', 'Wrong redirect', 2, 'this.leader !== null && ', ''],
    ['keeps a redirected request', 'Answered twice', 1, 'this.waiting.delete(MID);', ''],
    ['forgets who asked', 'Client left waiting', 3, 'this.waiting.set(MID, msg);', ''],
  ],
  'write-all': [
    ['keeps its vote in a new term', 'Vote refused', 1, 'this.votedFor = this.leader = null', 'this.leader = null'],
    ['stays leader in a new term', 'No majority', 9, "this.role = 'follower';", ''],
    ['has heartbeats too far apart', 'No heartbeat', 3, 'HEARTBEAT = 150', 'HEARTBEAT = 500'],
    ['takes a refusal for a copy', 'Early commit', 5, 'this.matchIndex[peer] = 0', 'this.matchIndex[peer] = this.log.length'],
  ],
};

// oxfmt-ignore
export const WRONG_IN_PYTHON: Record<string, Wrong[]> = {
  'write-vote': [
    ['compares the index first', 'Vote refused', 9, 'msg["lastLogTerm"], msg["lastLogIndex"]) >= mine', 'msg["lastLogIndex"], msg["lastLogTerm"]) >= mine[::-1]'],
    ['does not note its vote', 'Two votes', 1, 'self.voted_for = msg["src"]', 'voted_for = msg["src"]'],
    ['ignores the logs', 'Vote for an older log', 9, 'and (msg["lastLogTerm"], msg["lastLogIndex"]) >= mine', ''],
    ['refuses in silence', 'No response', 1, 'self.send(msg["src"], "RequestVoteResponse"', 'if granted: $&'],
    ['echoes the term of the request', 'Wrong term', 35, '{"term": self.term, "voteGranted"', '{"term": msg["term"], "voteGranted"'],
  ],
  'write-election': [
    ['stays in its term', 'Wrong term', 2, '"candidate", self.term + 1', '"candidate", self.term'],
    ['counts refusals as votes', 'Two leaders', 5, ' and msg["voteGranted"]', ''],
    ['does not count itself', 'Silent winner', 3, '{self.id}, None', 'set(), None'],
    ['sends the length of its log', 'Wrong last entry', 3, 'lastLogIndex=len(self.log) - 1', 'lastLogIndex=len(self.log)'],
  ],
  'write-heartbeats': [
    ['keeps the election timer', 'No heartbeat', 3, /self.reset_timer\(\)\s+(for peer)/, '$1'],
    ['sends its term as prevLogTerm', 'Wrong previous entry', 3, 'self.log[first - 1]["term"]', 'self.term'],
    ['sends its whole log', 'Wrong entries', 6, 'self.log[first : first + BATCH]', 'self.log[1:]'],
    ['announces its last index', 'Early commit', 3, 'leaderCommit=self.commit_index', 'leaderCommit=len(self.log) - 1'],
    ['spells a field as Python would', 'Malformed message', 3, 'leaderCommit=', 'leader_commit='],
  ],
  'write-append': [
    ['overwrites no entry', 'Early answer', 9, 'self.log[index:] = [entry]', 'self.log.append(entry)'],
    ['obeys any leader', 'Old leader obeyed', 2, 'success = msg["term"] == self.term', 'success = True'],
    ['checks only the length', 'Conflict accepted', 9, 'not self.has(index, msg["prevLogTerm"])', 'index >= len(self.log)'],
    ['acknowledges its whole log', 'Wrong matchIndex', 2, 'msg["prevLogIndex"] + len(msg["entries"])', 'len(self.log) - 1'],
    ['leaves its timer running', 'Timer not reset', 1, /self.reset_timer\(\)\s+(success)/, '$1'],
    ['commits beyond the message', 'Error', 2, 'min(msg["leaderCommit"], index)', 'msg["leaderCommit"]'],
  ],
  'write-commit': [
    ['commits with one copy', 'Early answer', 3, 'self.is_majority(copies)', 'copies > 1'],
    ['does not count itself', 'Client left waiting', 3, '1 + sum(', 'sum('],
    ['applies only as leader', 'Linearizability', 6, 'entry["op"] == "put"', '$& and self.role == "leader"'],
    ['expects a MID in every entry', 'Error', 1, 'if entry["op"] == "put"', 'if entry["MID"] and entry["op"] == "put"'],
  ],
  'write-crash': [
    ['writes no term', 'Term forgotten', 16, 'state = [self.term,', 'state = [0,'],
    ['writes no vote', 'Vote forgotten', 56, '[self.term, self.voted_for,', '[self.term, None,'],
    ['flushes without fsync', 'Log forgotten', 2, 'os.fsync(self.file)', ''],
    ['expects a file at the first start', 'Error', 1, '"a+"', '"r+"'],
  ],
  'write-clients': [
    ['appends a repeated request', 'Appended twice', 3, ' and msg["MID"] not in pending', ''],
    ['answers a put at once', 'Early answer', 3, '# Gets go', 'if msg["type"] == "put": self.send(msg["src"], "ok", MID=msg["MID"])  #'],
    ['reads from its own store', 'Unconfirmed read', 3, '# Gets go', 'if msg["type"] == "get": return self.send(msg["src"], "ok", MID=msg["MID"], value=self.store.get(msg["key"], ""))  #'],
    ['redirects to nobody', 'Wrong redirect', 2, 'self.leader not in (None, self.id)', 'self.leader != self.id'],
    ['forgets who asked', 'Client left waiting', 3, /self.waiting.append\(msg\)\s+(pending)/, '$1'],
  ],
  'write-all': [
    ['keeps its vote in a new term', 'Vote refused', 1, 'self.voted_for = self.leader = None', 'self.leader = None'],
    ['stays leader in a new term', 'No majority', 9, 'self.role, self.term = "follower", msg["term"]', 'self.term = msg["term"]'],
    ['gives its heartbeat in ms', 'No heartbeat', 3, 'HEARTBEAT = 0.15', 'HEARTBEAT = 150'],
    ['takes a refusal for a copy', 'Early commit', 21, 'dict.fromkeys(self.peers, 0)', 'dict.fromkeys(self.peers, len(self.log))'],
  ],
};
