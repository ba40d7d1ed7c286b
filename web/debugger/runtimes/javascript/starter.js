// A key-value store on Raft. Server gives it id, peers, leader,
// send, now, random, setTimer, save, sync and load.

const EVERYONE = 'FFFF';
const HEARTBEAT = 150; // ms
const BATCH = 50; // entries in one message

export class Replica extends Server {
  role = 'follower';
  term = 0;
  votedFor = null;
  log = [{ term: 0 }]; // entries count from 1
  commitIndex = 0;
  store = new Map();
  votes = new Set();
  nextIndex = {};
  matchIndex = {};
  waiting = new Map(); // requests without an answer, by MID
  redirected = new Set(); // clients, since the last heartbeat

  constructor() {
    super();
    this.restore();
    this.resetTimer();
  }

  resetTimer() {
    const leads = this.role === 'leader';
    this.setTimer(leads ? HEARTBEAT : 600 + 400 * this.random());
  }

  tick() {
    if (this.role === 'leader') this.replicate();
    else this.startElection();
  }

  receive(msg) {
    // §5.1
    if (msg.term > this.term) {
      const hasLed = this.role === 'leader';
      this.role = 'follower';
      this.term = msg.term;
      this.votedFor = this.leader = null;
      this.persist();
      // Others keep their timer, or a hopeless candidate could stall them.
      if (hasLed) this.resetTimer();
    }
    if (msg.type === 'get' || msg.type === 'put') {
      // If a client comes back, the leader may be dead.
      const isBack = this.role !== 'leader' && this.redirected.has(msg.src);
      if (isBack) this.waiting.set(msg.MID, msg);
      else this.onRequest(msg);
    }
    if (msg.type === 'RequestVote') this.onRequestVote(msg);
    if (msg.type === 'AppendEntries') this.onAppendEntries(msg);
    if (msg.term !== this.term) return;
    if (msg.type === 'RequestVoteResponse') this.onVote(msg);
    if (msg.type === 'AppendEntriesResponse') this.onAppendResponse(msg);
  }

  respond(msg, fields) {
    const type = `${msg.type}Response`;
    this.send({ dst: msg.src, type, term: this.term, ...fields });
  }

  isMajority(count) {
    return 2 * count > this.peers.length + 1;
  }

  restore() {
    Object.assign(this, this.load());
  }

  persist() {
    this.save({ term: this.term, votedFor: this.votedFor, log: this.log });
    this.sync();
  }

  // Elections (§5.2)

  startElection() {
    // with elections
    this.role = 'candidate';
    this.term += 1;
    this.leader = null;
    this.votedFor = this.id;
    this.votes = new Set([this.id]);
    this.persist();
    this.resetTimer();
    this.send({
      dst: EVERYONE,
      type: 'RequestVote',
      term: this.term,
      candidateId: this.id,
      lastLogIndex: this.log.length - 1,
      lastLogTerm: this.log.at(-1).term,
    });
    // without
    // // TODO: start a new term and ask for votes.
    // // For now the lowest ID always leads.
    // this.term = 1;
    // this.leader = [this.id, ...this.peers].sort()[0];
    // if (this.leader === this.id) this.becomeLeader();
    // end
  }

  onRequestVote(msg) {
    // with elections
    const byTerm = msg.lastLogTerm - this.log.at(-1).term;
    const byIndex = msg.lastLogIndex - (this.log.length - 1);
    const isUpToDate = (byTerm || byIndex) >= 0; // §5.4.1
    const isFree = [null, msg.src].includes(this.votedFor);
    const voteGranted = msg.term === this.term && isFree && isUpToDate;
    if (voteGranted) {
      this.votedFor = msg.src;
      this.persist();
      this.resetTimer();
    }
    this.respond(msg, { voteGranted });
    // without
    // // TODO: vote once a term, for a log as new as ours.
    // end
  }

  onVote(msg) {
    // with elections
    if (this.role !== 'candidate' || !msg.voteGranted) return;
    this.votes.add(msg.src);
    if (this.isMajority(this.votes.size)) this.becomeLeader();
    // without
    // // TODO: count the votes, and lead with a majority.
    // end
  }

  becomeLeader() {
    console.log('leads in term', this.term);
    this.role = 'leader';
    this.leader = this.id;
    for (const peer of this.peers) {
      this.nextIndex[peer] = this.log.length;
      this.matchIndex[peer] = 0;
    }
    this.append({ op: 'no_op' }); // commits what earlier leaders left (§8)
    this.retryWaiting();
  }

  // Replication (§5.3)

  append(command) {
    this.log.push({ term: this.term, ...command });
    this.persist();
    this.replicate();
    this.advanceCommit();
  }

  replicate() {
    this.resetTimer();
    for (const peer of this.peers) this.sendEntries(peer);
  }

  sendEntries(peer) {
    // with elections or replication
    const first = this.nextIndex[peer];
    this.send({
      dst: peer,
      type: 'AppendEntries',
      term: this.term,
      leaderId: this.id,
      prevLogIndex: first - 1,
      prevLogTerm: this.log[first - 1].term,
      // with replication
      entries: this.log.slice(first, first + BATCH),
      // without
      // entries: [], // TODO: send what the peer lacks.
      // end
      leaderCommit: this.commitIndex,
    });
    // without
    // // TODO: send AppendEntries.
    // end
  }

  onAppendEntries(msg) {
    let success = msg.term === this.term;
    if (success) {
      this.role = 'follower';
      this.leader = msg.src;
      this.resetTimer();
      success = this.takeEntries(msg);
      this.redirected.clear();
      this.retryWaiting();
    }
    const matchIndex = msg.prevLogIndex + msg.entries.length;
    this.respond(msg, { success, matchIndex, rejectHint: this.commitIndex });
  }

  takeEntries(msg) {
    // with replication
    let index = msg.prevLogIndex;
    if (this.log[index]?.term !== msg.prevLogTerm) return false;
    for (const entry of msg.entries) {
      index += 1;
      if (this.log[index]?.term === entry.term) continue;
      this.log.splice(index, Infinity, entry);
    }
    if (msg.entries.length > 0) this.persist();
    this.commit(Math.min(msg.leaderCommit, index));
    // without
    // // TODO: check prevLogIndex, append the entries, and commit.
    // end
    return true;
  }

  onAppendResponse(msg) {
    // with replication
    if (this.role !== 'leader') return;
    const peer = msg.src;
    if (msg.success) {
      this.matchIndex[peer] = Math.max(this.matchIndex[peer], msg.matchIndex);
      this.nextIndex[peer] = this.matchIndex[peer] + 1;
      this.advanceCommit();
    } else if (this.nextIndex[peer] > msg.rejectHint + 1) {
      this.nextIndex[peer] = msg.rejectHint + 1;
      this.sendEntries(peer);
    } else if (this.nextIndex[peer] > 1) {
      this.nextIndex[peer] -= 1;
    }
    // without
    // // TODO: update matchIndex and nextIndex.
    // end
  }

  advanceCommit() {
    // with replication
    for (let index = this.commitIndex + 1; index < this.log.length; index++) {
      const copies = this.peers.filter((p) => this.matchIndex[p] >= index);
      const isOwn = this.log[index].term === this.term; // §5.4.2
      if (isOwn && this.isMajority(copies.length + 1)) this.commit(index);
    }
    // without
    // this.commit(this.log.length - 1); // TODO: wait for a majority.
    // end
  }

  // Clients (§8)

  onRequest(msg) {
    const { src, type, key, value, MID } = msg;
    if (this.leader !== null && this.leader !== this.id) {
      this.waiting.delete(MID);
      this.redirected.add(src);
      this.send({ dst: src, type: 'redirect', MID });
      return;
    }
    this.waiting.set(MID, msg);
    if (this.log.slice(this.commitIndex + 1).some((e) => e.MID === MID)) return;
    // Gets go through the log too, so a deposed leader answers none.
    if (this.role === 'leader') this.append({ op: type, key, value, MID });
  }

  // Passes requests on, unless their entries may still be committed.
  retryWaiting() {
    const pending = this.log.slice(this.commitIndex).map((e) => e.MID);
    for (const msg of [...this.waiting.values()]) {
      if (!pending.includes(msg.MID)) this.onRequest(msg);
    }
  }

  commit(index) {
    while (this.commitIndex < index) {
      this.commitIndex += 1;
      const { op, key, value, MID } = this.log[this.commitIndex];
      if (op === 'put') this.store.set(key, value);
      if (!this.waiting.has(MID)) continue;
      const dst = this.waiting.get(MID).src;
      this.waiting.delete(MID);
      this.send({ dst, type: 'ok', MID, value: this.store.get(key) ?? '' });
    }
  }
}
