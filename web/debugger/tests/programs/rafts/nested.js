// Raft with its state in one nested object. An entry is [term, action, key, value, MID].
// The log counts from 1 and has no dummy entry: entries[0] comes right after the snapshot.

const USE_DISK = true;
const NO_OP = true;
const LEASE = false; // otherwise gets go through the log
const BATCH_PUTS = false;
const SNAPSHOTS = false;
const GIVE_UP_OWN_VOTE = false;
const MAX_ENTRIES = 40;

const PING_MS = 130;
const BATCH_MS = 30;
const MIN_TIMEOUT_MS = 500;
const LEASE_MS = 400;
const SNAPSHOT_EVERY = 5;

export class Replica extends Server {
  node = {
    status: 'FOLLOWER',
    commitLength: 0,
    stable: {
      curTerm: 0,
      votedCandidate: null,
      entries: [],
      snapshot: { lastIncludedIndex: 0, lastIncludedTerm: 0, pairs: [] },
    },
    election: { votesReceived: new Set(), lastContact: 0 },
    progress: { sentLength: {}, ackedLength: {}, ackedAt: {}, isBatching: false },
  };
  kv = new Map();
  clients = { queued: [], proposed: [] };

  constructor() {
    super();
    const { node } = this;
    if (USE_DISK) node.stable = this.load() ?? node.stable;
    node.commitLength = node.stable.snapshot.lastIncludedIndex;
    this.kv = new Map(node.stable.snapshot.pairs);
    // A lease that it granted before a crash may still run.
    node.election.lastContact = this.now();
    this.armElectionTimer();
  }

  get quorum() {
    return Math.floor((this.peers.length + 1) / 2) + 1;
  }

  get offset() {
    return this.node.stable.snapshot.lastIncludedIndex;
  }

  get logLength() {
    return this.offset + this.node.stable.entries.length;
  }

  termOf(position) {
    const { entries, snapshot } = this.node.stable;
    return position === this.offset ? snapshot.lastIncludedTerm : entries[position - this.offset - 1]?.[0];
  }

  flush() {
    if (!USE_DISK) return;
    this.save(this.node.stable);
    this.sync();
  }

  post(dst, type, body) {
    this.send({ dst, type, senderTerm: this.node.stable.curTerm, ...body });
  }

  armElectionTimer() {
    this.setTimer(MIN_TIMEOUT_MS * (1 + this.random()));
  }

  tick() {
    if (this.node.status === 'LEADER') {
      this.syncFollowers();
      this.serveQueue();
    } else {
      this.campaign();
    }
  }

  receive(m) {
    if (m.type === 'get' || m.type === 'put') {
      this.clients.queued.push(m);
      if (this.node.status === 'LEADER') this.serveQueue();
      return;
    }
    const isLeased = LEASE && this.now() < this.node.election.lastContact + MIN_TIMEOUT_MS;
    if (m.type === 'ask_vote' && isLeased) return;
    this.observeTerm(m.senderTerm);
    if (m.type === 'ask_vote') this.castVote(m);
    else if (m.type === 'vote') this.countVote(m);
    else if (m.type === 'log_request' || m.type === 'install_snapshot') this.hearLeader(m);
    else if (m.type === 'log_response') this.countAck(m);
  }

  observeTerm(senderTerm) {
    const { node } = this;
    if (senderTerm > node.stable.curTerm) {
      if (node.status === 'LEADER') this.armElectionTimer();
      node.stable.curTerm = senderTerm;
      node.stable.votedCandidate = null;
      node.status = 'FOLLOWER';
      this.leader = null;
      this.flush();
    }
  }

  campaign() {
    const { stable, election } = this.node;
    this.node.status = 'CANDIDATE';
    this.leader = null;
    stable.curTerm++;
    stable.votedCandidate = this.id;
    election.votesReceived = new Set([this.id]);
    this.flush();
    this.post('FFFF', 'ask_vote', { logLength: this.logLength, logTerm: this.termOf(this.logLength) });
    this.armElectionTimer();
  }

  castVote(m) {
    const { stable } = this.node;
    const myLogTerm = this.termOf(this.logLength);
    const logOk = m.logTerm > myLogTerm || (m.logTerm === myLogTerm && m.logLength >= this.logLength);
    // Only a candidate counts its own vote, so it can pass that on if it stops being one.
    const yields = GIVE_UP_OWN_VOTE && this.node.status === 'CANDIDATE' && m.src < this.id;
    const mayVote = stable.votedCandidate === null || stable.votedCandidate === m.src || yields;
    const inFavor = m.senderTerm === stable.curTerm && mayVote && logOk;
    if (inFavor) {
      if (yields) this.node.status = 'FOLLOWER';
      stable.votedCandidate = m.src;
      this.flush();
      this.armElectionTimer();
    }
    this.post(m.src, 'vote', { inFavor });
  }

  countVote(m) {
    const { status, stable, election } = this.node;
    if (status !== 'CANDIDATE' || m.senderTerm !== stable.curTerm || !m.inFavor) return;
    election.votesReceived.add(m.src);
    if (election.votesReceived.size >= this.quorum) this.promote();
  }

  promote() {
    const { stable, progress } = this.node;
    this.node.status = 'LEADER';
    this.leader = this.id;
    for (const follower of this.peers) {
      progress.sentLength[follower] = this.logLength;
      progress.ackedLength[follower] = 0;
    }
    progress.ackedAt = {};
    if (NO_OP) {
      stable.entries.push([stable.curTerm, 'noop', null, null, null]);
      this.flush();
    }
    this.syncFollowers();
    this.serveQueue();
  }

  syncFollowers() {
    this.node.progress.isBatching = false;
    for (const follower of this.peers) this.syncFollower(follower);
    this.setTimer(PING_MS);
  }

  syncFollower(follower) {
    const { stable, progress, commitLength } = this.node;
    const prefixLen = progress.sentLength[follower];
    const sentAt = this.now();
    if (prefixLen < this.offset) {
      this.post(follower, 'install_snapshot', { snapshot: stable.snapshot, sentAt });
      return;
    }
    const suffix = stable.entries.slice(prefixLen - this.offset, prefixLen - this.offset + MAX_ENTRIES);
    const prefixTerm = this.termOf(prefixLen);
    this.post(follower, 'log_request', { prefixLen, prefixTerm, suffix, commitLength, sentAt });
  }

  hearLeader(m) {
    const { node } = this;
    if (m.senderTerm < node.stable.curTerm) {
      this.post(m.src, 'log_response', { accepted: false, backTo: this.logLength });
      return;
    }
    node.status = 'FOLLOWER';
    this.leader = m.src;
    node.election.lastContact = this.now();
    this.armElectionTimer();
    const outcome = m.type === 'log_request' ? this.extendLog(m) : this.installSnapshot(m.snapshot);
    this.post(m.src, 'log_response', { ...outcome, sentAt: m.sentAt });
    // Clients are redirected only now, so that none is sent to a dead leader again and again.
    for (const { src, MID } of this.clients.queued.splice(0)) this.send({ dst: src, type: 'redirect', MID });
  }

  extendLog({ prefixLen, prefixTerm, suffix, commitLength }) {
    const { entries } = this.node.stable;
    if (prefixLen >= this.offset && this.termOf(prefixLen) !== prefixTerm) {
      const conflict = entries.findIndex(([term]) => term === this.termOf(prefixLen));
      return { accepted: false, backTo: conflict < 0 ? this.logLength : this.offset + conflict };
    }
    suffix.forEach((entry, i) => {
      const slot = prefixLen + i - this.offset;
      if (slot < 0 || entries[slot]?.[0] === entry[0]) return;
      entries.length = slot;
      entries.push(entry);
    });
    if (suffix.length > 0) this.flush();
    const ack = prefixLen + suffix.length;
    this.deliverUpTo(Math.min(commitLength, ack));
    return { accepted: true, ack };
  }

  installSnapshot(snapshot) {
    const { node } = this;
    const { lastIncludedIndex, lastIncludedTerm, pairs } = snapshot;
    if (lastIncludedIndex > node.commitLength) {
      const matches = this.termOf(lastIncludedIndex) === lastIncludedTerm;
      node.stable.entries = matches ? node.stable.entries.slice(lastIncludedIndex - this.offset) : [];
      node.stable.snapshot = snapshot;
      node.commitLength = lastIncludedIndex;
      this.kv = new Map(pairs);
      // The snapshot does not say which puts it contains, so those get no answer.
      const gets = this.clients.proposed.splice(0).filter(({ request }) => request.type === 'get');
      this.clients.queued.push(...gets.map(({ request }) => request));
      this.flush();
    }
    return { accepted: true, ack: lastIncludedIndex };
  }

  countAck(m) {
    const { status, stable, progress } = this.node;
    if (status !== 'LEADER' || m.senderTerm !== stable.curTerm) return;
    const { sentLength, ackedLength, ackedAt } = progress;
    if (m.accepted) {
      if (LEASE) ackedAt[m.src] = Math.max(ackedAt[m.src] ?? 0, m.sentAt);
      if (m.ack <= ackedLength[m.src]) return;
      sentLength[m.src] = ackedLength[m.src] = m.ack;
      this.commitEntries();
      if (m.ack < this.logLength) this.syncFollower(m.src);
    } else if (Math.max(m.backTo, ackedLength[m.src]) < sentLength[m.src]) {
      sentLength[m.src] = Math.max(m.backTo, ackedLength[m.src]);
      this.syncFollower(m.src);
    }
  }

  commitEntries() {
    const { stable, progress } = this.node;
    const lengths = [this.logLength, ...Object.values(progress.ackedLength)].sort((a, b) => b - a);
    const ready = lengths[this.quorum - 1];
    if (this.termOf(ready) === stable.curTerm) this.deliverUpTo(ready);
  }

  deliverUpTo(length) {
    const { node, clients } = this;
    while (node.commitLength < length) {
      const [term, action, key, value, MID] = node.stable.entries[node.commitLength - this.offset];
      node.commitLength++;
      if (action === 'put') this.kv.set(key, value);
      for (const proposal of clients.proposed.splice(0)) {
        if (proposal.request.MID === MID) this.confirm(proposal.request);
        // An entry of an earlier term can no longer be committed, so its request can be tried again.
        else if (proposal.madeIn < term) clients.queued.push(proposal.request);
        else clients.proposed.push(proposal);
      }
    }
    if (SNAPSHOTS && node.commitLength - this.offset >= SNAPSHOT_EVERY) this.compact();
  }

  compact() {
    const { stable, commitLength } = this.node;
    const lastIncludedTerm = this.termOf(commitLength);
    stable.entries = stable.entries.slice(commitLength - this.offset);
    stable.snapshot = { lastIncludedIndex: commitLength, lastIncludedTerm, pairs: [...this.kv] };
    this.flush();
  }

  serveQueue() {
    for (const request of this.clients.queued.splice(0)) {
      if (request.type === 'get') this.serveGet(request);
      else this.servePut(request);
    }
  }

  holdsLease() {
    const { stable, progress, commitLength } = this.node;
    const fresh = Object.values(progress.ackedAt).filter((sentAt) => this.now() < sentAt + LEASE_MS);
    return fresh.length + 1 >= this.quorum && this.termOf(commitLength) === stable.curTerm;
  }

  serveGet(request) {
    if (LEASE && this.holdsLease()) {
      this.confirm(request);
      return;
    }
    this.record(request);
    this.clients.proposed.push({ request, madeIn: this.node.stable.curTerm });
    this.syncFollowers();
  }

  servePut(request) {
    const { stable, progress } = this.node;
    this.record(request);
    this.clients.proposed.push({ request, madeIn: stable.curTerm });
    if (!BATCH_PUTS) this.syncFollowers();
    else if (!progress.isBatching) {
      progress.isBatching = true;
      this.setTimer(BATCH_MS);
    }
  }

  record({ type, key, value = null, MID }) {
    const { stable } = this.node;
    stable.entries.push([stable.curTerm, type, key, value, MID]);
    this.flush();
  }

  confirm({ src, type, key, MID }) {
    this.send({ dst: src, type: 'ok', MID, ...(type === 'get' && { value: this.kv.get(key) ?? '' }) });
  }
}
