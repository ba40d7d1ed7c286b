// The methods of the coding steps, written from the task texts and the paper alone.
const BATCH = 50;

export class Replica extends Server {
  onRequestVote(msg) {
    if (msg.term < this.term) return this.respond(msg, { voteGranted: false });
    const lastIndex = this.log.length - 1;
    const lastTerm = this.log[lastIndex].term;
    const isUpToDate =
      msg.lastLogTerm > lastTerm || (msg.lastLogTerm === lastTerm && msg.lastLogIndex >= lastIndex);
    const voteGranted = isUpToDate && (this.votedFor === null || this.votedFor === msg.candidateId);
    if (voteGranted) {
      this.votedFor = msg.candidateId;
      this.persist();
      this.resetTimer();
    }
    this.respond(msg, { voteGranted });
  }

  startElection() {
    this.role = 'candidate';
    this.term++;
    this.leader = null;
    this.votedFor = this.id;
    this.votes = new Set([this.id]);
    this.persist();
    this.resetTimer();
    for (const dst of this.peers) {
      this.send({
        dst,
        type: 'RequestVote',
        term: this.term,
        candidateId: this.id,
        lastLogIndex: this.log.length - 1,
        lastLogTerm: this.log.at(-1).term,
      });
    }
  }

  onVote(msg) {
    if (msg.voteGranted) this.votes.add(msg.src);
    if (this.role === 'candidate' && this.isMajority(this.votes.size)) this.becomeLeader();
  }

  replicate() {
    this.resetTimer();
    this.peers.forEach((peer) => this.sendEntries(peer));
  }

  sendEntries(peer) {
    const next = this.nextIndex[peer];
    this.send({
      dst: peer,
      type: 'AppendEntries',
      term: this.term,
      leaderId: this.id,
      prevLogIndex: next - 1,
      prevLogTerm: this.log[next - 1].term,
      entries: this.log.slice(next, next + BATCH),
      leaderCommit: this.commitIndex,
    });
  }

  onAppendEntries(msg) {
    if (msg.term < this.term) return this.respond(msg, { success: false, rejectHint: this.commitIndex });
    this.role = 'follower';
    this.leader = msg.leaderId;
    this.resetTimer();
    this.redirected.clear();
    const success = this.takeEntries(msg);
    const matchIndex = success ? msg.prevLogIndex + msg.entries.length : -1;
    this.respond(msg, { success, matchIndex, rejectHint: this.commitIndex });
    this.retryWaiting();
  }

  takeEntries(msg) {
    if (this.log[msg.prevLogIndex]?.term !== msg.prevLogTerm) return false;
    msg.entries.forEach((entry, nth) => {
      const index = msg.prevLogIndex + 1 + nth;
      if (this.log[index] && this.log[index].term !== entry.term) this.log.length = index;
      this.log[index] ??= entry;
    });
    this.persist();
    const last = msg.prevLogIndex + msg.entries.length;
    if (msg.leaderCommit > this.commitIndex) this.commit(Math.min(msg.leaderCommit, last));
    return true;
  }

  advanceCommit() {
    const matches = [this.log.length - 1, ...Object.values(this.matchIndex)].sort((a, b) => b - a);
    const n = matches[Math.floor(matches.length / 2)];
    if (n > this.commitIndex && this.log[n].term === this.term) this.commit(n);
  }

  commit(index) {
    this.lastApplied ??= 0;
    this.commitIndex = Math.max(this.commitIndex, index);
    while (this.commitIndex > this.lastApplied) {
      const { op, key, value, MID } = this.log[++this.lastApplied];
      if (op === 'put') this.store.set(key, value);
      const request = this.waiting.get(MID);
      if (!request) continue;
      this.waiting.delete(MID);
      const answer = { dst: request.src, type: 'ok', MID };
      if (op === 'get') answer.value = this.store.get(key) ?? '';
      this.send(answer);
    }
  }

  restore() {
    const saved = this.load();
    if (!saved) return;
    this.term = saved.currentTerm;
    this.votedFor = saved.votedFor;
    this.log = saved.log;
  }

  persist() {
    this.save({ currentTerm: this.term, votedFor: this.votedFor, log: this.log });
    this.sync();
  }

  onRequest(msg) {
    const { src, type, key, value, MID } = msg;
    if (this.leader && this.leader !== this.id) {
      this.waiting.delete(MID);
      this.redirected.add(src);
      return this.send({ dst: src, type: 'redirect', MID });
    }
    this.waiting.set(MID, msg);
    if (this.role !== 'leader') return;
    const index = this.log.findIndex((entry) => entry.MID === MID);
    if (index === -1) this.append({ op: type, key, value, MID });
    else if (index <= this.commitIndex && type === 'put') {
      // §8: a command that was already executed is answered at once.
      this.waiting.delete(MID);
      this.send({ dst: src, type: 'ok', MID });
    }
  }
}
