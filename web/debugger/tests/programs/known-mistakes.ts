/**
 * The harmful mistakes of Jon Gjengset's "Students' Guide to Raft" and of the gallery of "What if?", as edits of the
 * tests' Rafts in Go and Python.
 *
 * Not here, because they do these Rafts no lasting harm: resetting the timer for an old leader, not resetting it for a
 * vote, ignoring a reply's term, lowering nextIndex after a rejection by term, and starting matchIndex at nextIndex - 1.
 */
import type { FullReport } from '../../core/pkg/raft_debugger.js';
import type { Program } from '../../../src/files/program';
import { bug, type Edit } from './lab-folders.ts';
import { configured, edited, type Constants, type Edit as Change } from './rafts/rafts.ts';

export interface Mistake {
  /** Each change is in another function, and a report may name any of them. */
  go?: Change[];
  python?: Change[];
  /** Correct choices without which the mistake does no harm. */
  goNeeds?: Change;
  pythonNeeds?: Constants;
}

const GO_UP_TO_DATE = 'args.LogTerm > own || args.LogTerm == own && args.Index >= rf.last()';
const PYTHON_UP_TO_DATE = '(packet["last_term"], packet["last_index"]) >= self.log_end()';
const PYTHON_MISMATCH = 'self.term_at(prev_index) != packet["prev_term"]';
const PYTHON_OLD_REPLY = ' or packet["current_term"] != self.current_term';
const SMALL_BATCHES: Change = [
  'replicate',
  '\targs.LogTerm, args.Base',
  '\targs.Entries = args.Entries[:min(2, len(args.Entries))]\n$&',
];

// oxfmt-ignore
export const MISTAKES: Record<string, Mistake> = {
  // The guide's livelocks.
  'any-request-resets': {
    go: [['RequestVote', 'rf.see(args.Term)', '$&\n\trf.wait()']],
    python: [['handle_vote_request', '            self.restart_election_clock()', '        self.restart_election_clock()']],
  },
  'heartbeat-keeps-timer': {
    go: [['obeys', 'rf.wait()', '']],
    python: [['follow', '        self.restart_election_clock()\n', '']],
  },
  'election-keeps-timer': {
    python: [['check_timers', '            self.restart_election_clock()\n', '']],
  },
  'never-retries': {
    go: [['tick', 'else if ', '$&rf.role == follower && ']],
    python: [['check_timers', 'elif ', '$&self.state is State.FOLLOWER and ']],
  },
  'keeps-old-vote': {
    go: [['see', 'term, -1,', 'term, rf.votedFor,']],
    python: [['check_term', 'seen, None,', 'seen, self.my_vote,']],
  },
  'adopts-term-last': {
    go: [['RequestVote', 'rf.see(args.Term)', 'if args.Term > rf.term {\n\t\trf.see(args.Term)\n\t\treply.Term = rf.term\n\t\treturn\n\t}']],
  },

  // The guide's RPC handlers.
  'goes-on-after-old-term': {
    go: [['AppendEntries', '!rf.obeys(args, reply) || ', 'rf.obeys(args, reply); ']],
    python: [['handle_append_request', '            return\n', '']],
  },
  'goes-on-after-mismatch': {
    go: [['AppendEntries', '!rf.holds(args.Index, args.LogTerm) {\n\t\treturn\n\t}', 'args.Index > rf.last() {\n\t\treturn\n\t}\n\tif !rf.holds(args.Index, args.LogTerm) {\n\t\tdefer func() { reply.Success = false }()\n\t}']],
    python: [['handle_append_request', 'else:', 'if prev_index < len(self.log_entries):']],
  },
  'prev-past-end': {
    go: [['holds', 'index <= rf.last() && ', '']],
    python: [['handle_append_request', PYTHON_MISMATCH, 'prev_index < len(self.log_entries) and $&']],
  },
  'heartbeat-unchecked': {
    go: [['AppendEntries', '!rf.holds(args.Index, args.LogTerm)', 'len(args.Entries) > 0 && $&']],
    python: [['handle_append_request', PYTHON_MISMATCH, 'packet["new_entries"] and $&']],
    pythonNeeds: { NO_OP: false },
  },
  'always-truncates': {
    go: [['AppendEntries', '\tfor nth, entry', '\tif args.Index >= rf.base {\n\t\trf.log = rf.log[:args.Index+1-rf.base]\n\t}\n$&']],
    python: [['merge_entries', 'for index, fields', 'del self.log_entries[start:]\n        $&']],
  },
  'commit-without-min': {
    go: [['AppendEntries', 'args.Commit < commit', 'args.Commit != commit']],
    python: [['handle_append_request', 'min(packet["last_committed"], last_new)', 'packet["last_committed"]']],
    goNeeds: SMALL_BATCHES,
    pythonNeeds: { MAX_ENTRIES: 1 },
  },
  'commit-to-log-end': {
    go: [['AppendEntries', 'commit := args.Index + len(args.Entries)', 'commit := rf.last()']],
    python: [['handle_append_request', '"], last_new)', '"], len(self.log_entries) - 1)']],
    goNeeds: SMALL_BATCHES,
    pythonNeeds: { MAX_ENTRIES: 1 },
  },
  'length-only': {
    go: [['RequestVote', GO_UP_TO_DATE, 'own >= 0 && args.Index >= rf.last()']],
    python: [['handle_vote_request', PYTHON_UP_TO_DATE, 'packet["last_index"] >= len(self.log_entries) - 1']],
  },

  // The guide's rules for servers, term confusion and snapshots.
  'many-appliers': {
    go: [['apply', 'applyCh <- message', 'go func() { $& }()']],
  },
  'commit-without-apply': {
    go: [['commit', 'rf.changed.Signal()', '']],
    python: [['update_commit', '        self.apply_committed()\n', '']],
  },
  'commit-old-term': {
    go: [['commit', ' && rf.termAt(index) == rf.term', '']],
    python: [['update_commit', ' and entry.term == self.current_term', '']],
    pythonNeeds: { NO_OP: false },
  },
  'match-from-next': {
    go: [['replicate', 'end := args.Index + len(args.Entries)', 'end := min(rf.last(), max(args.Index, rf.next[to]-1)+len(args.Entries))']],
    python: [['handle_append_ack', 'packet["acked_index"]', 'min(self.next_to_send[packet["src"]], len(self.log_entries) - 1)']],
    pythonNeeds: { MAX_ENTRIES: 1 },
  },
  'match-from-length': {
    go: [['replicate', 'rf.match[to] = end', 'rf.match[to] = rf.last()']],
    python: [['handle_append_ack', 'packet["acked_index"]', 'len(self.log_entries) - 1']],
  },
  'old-votes': {
    go: [['send', 'rf.term == args.Term', '$& || method == "RequestVote"']],
    python: [['handle_vote_reply', PYTHON_OLD_REPLY, '']],
  },
  'old-replies': {
    go: [['send', 'rf.term == args.Term', '$& || method != "RequestVote" && rf.role == leader']],
    python: [['handle_append_ack', PYTHON_OLD_REPLY, '']],
  },
  'snapshot-at-other-index': {
    go: [['Snapshot', 'if index > rf.base', 'if index = rf.applied; index > rf.base']],
  },
  'snapshot-index-not-saved': {
    go: [['persist', 'rf.base', '0']],
  },

  // The rest of the gallery.
  'length-first': {
    go: [['RequestVote', GO_UP_TO_DATE, 'args.Index > rf.last() || args.Index == rf.last() && args.LogTerm >= own']],
    python: [['handle_vote_request', PYTHON_UP_TO_DATE, '(packet["last_index"], packet["last_term"]) >= self.log_end()[::-1]']],
  },
  'no-log-check': {
    go: [['RequestVote', GO_UP_TO_DATE, 'own >= 0']],
    python: [['handle_vote_request', ' and log_ok', '']],
  },
  'strictly-longer': {
    go: [['RequestVote', 'args.Index >= rf.last()', 'args.Index > rf.last()']],
    python: [['handle_vote_request', '>= self.log_end()', '> self.log_end()']],
  },
  'term-from-log': {
    go: [['Make', '= saved.Term,', '= saved.Log[len(saved.Log)-1].Term,']],
    python: [['read_state', 'in saved]', '$&\n        self.current_term = max(0, self.log_end()[0])']],
  },
  'append-clears-vote': {
    go: [['obeys', 'rf.role = follower', 'rf.role, rf.votedFor = follower, -1']],
    python: [['follow', 'self.restart_election_clock()', 'self.my_vote = None\n        $&']],
  },
  'leader-stays': {
    go: [['see', 'rf.term, rf.votedFor, rf.role = term, -1, follower', 'rf.term, rf.votedFor = term, -1\n\t\tif rf.role != leader {\n\t\t\trf.role = follower\n\t\t}']],
    python: [['check_term', 'self.state, self.leader_id =', 'if self.state is not State.LEADER:\n                $&']],
  },
  'small-election': {
    go: [['stand', '2*votes > len(rf.peers)', 'votes >= len(rf.peers)/2'], ['commit', '2*holders >', '2*holders-2 >']],
    python: [['handle_vote_reply', '>= self.quorum', '>= self.quorum - 1'], ['update_commit', '>= self.quorum', '> self.quorum']],
  },
  'small-commit-big-election': {
    go: [['stand', '2*votes >', '2*votes-2 >'], ['commit', '2*holders >', '2*holders+2 >']],
    python: [['handle_vote_reply', '>= self.quorum', '> self.quorum'], ['update_commit', '>= self.quorum', '>= self.quorum - 1']],
  },
  'stop-at-old-term': {
    go: [['commit', 'rf.termAt(index)', 'rf.termAt(rf.commitIndex+1)']],
    python: [['update_commit', 'entry.term ==', 'self.term_at(self.last_committed + 1) ==']],
  },
  'commit-on-all': {
    go: [['commit', '2*holders >', 'holders ==']],
    python: [['update_commit', 'acks >= self.quorum', 'acks > len(self.others)']],
  },
};

export function inPython(name: string): Program {
  const { python = [], pythonNeeds = {} } = MISTAKES[name]!;
  let text = configured('python', pythonNeeds);
  for (const change of python) text = edited('python', text, change);
  return { main: 'raft.py', files: { 'raft.py': text } };
}

/** The edits of the Go Raft for one mistake. */
export function inGo(name: string): Edit[] {
  const { go = [], goNeeds } = MISTAKES[name]!;
  return [...go, ...(goNeeds ? [goNeeds] : [])].map((change) => bug(...change).edit);
}

/** The functions whose code a report shows first: that of its line and, if that is a helper, its callers. */
export function firstFunctions({ excerpts }: FullReport): string[] {
  const second = excerpts.findIndex(({ intro }, nth) => nth > 0 && intro !== undefined);
  const first = second < 0 ? excerpts : excerpts.slice(0, second);
  // Go calls a closure in `stand` "stand.func1".
  return first.map(({ place }) => place.function?.split('.func')[0] ?? '');
}
