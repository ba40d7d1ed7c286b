/** Two Rafts in styles and names unlike the starter's: their correct variants, and classic bugs as edits. */
import { readFileSync } from 'node:fs';
import type { FindingReport } from '../../../core/pkg/raft_debugger.js';
import type { Language, Program } from '../../../../src/files/program';

export interface Variant {
  /** Unique, and usable as a file name. */
  name: string;
  language: Language;
  program: Program;
  /** Without a disk it is correct only if no replica restarts. */
  hasDisk: boolean;
}

export interface Bug extends Variant {
  /** The same in both languages. */
  id: string;
  mistake: string;
  /** The function that holds the bug. */
  inFunction: string;
}

/** Values for the constants at the top of a Raft. */
export type Constants = Record<string, boolean | number>;
export type Edit = [inFunction: string, right: string, wrong: string];

interface Mistake extends Record<Language, Edit> {
  id: string;
  mistake: string;
  constants?: Constants;
}

const FILES: Record<Language, string> = { python: 'threaded.py', javascript: 'nested.js' };

export function configured(language: Language, constants: Constants): string {
  let text = readFileSync(new URL(FILES[language], import.meta.url), 'utf8');
  for (const [name, value] of Object.entries(constants)) {
    const literal = language === 'python' ? String(value).replace(/^./, (c) => c.toUpperCase()) : value;
    const changed = text.replace(new RegExp(`^((?:const )?${name} = )\\w+`, 'm'), `$1${literal}`);
    if (changed === text) throw new Error(`${FILES[language]} has no ${name}, or it is already ${literal}`);
    text = changed;
  }
  return text;
}

/** Edits only within the named method, so a bug is always where its entry says. */
export function edited(language: Language, text: string, [inFunction, right, wrong]: Edit): string {
  const method =
    language === 'python' ? `^    def ${inFunction}\\(.*?\\n\\n` : `^  ${inFunction}\\(.*?\\n  }\\n`;
  const body = new RegExp(method, 'ms').exec(text)?.[0];
  if (body?.split(right).length !== 2)
    throw new Error(`${inFunction} in ${FILES[language]} does not have exactly one ${right}`);
  return text.replace(body, () => body.replace(right, wrong));
}

function variant(language: Language, name: string, constants: Constants, edit?: Edit): Variant {
  const main = FILES[language];
  const text = configured(language, constants);
  const program = { main, files: { [main]: edit ? edited(language, text, edit) : text } };
  return { name: `${language}-${name}`, language, program, hasDisk: constants.USE_DISK !== false };
}

function inBothRafts({ id, mistake, constants = {}, ...edits }: Mistake): Bug[] {
  return (['python', 'javascript'] as const).map((language) => ({
    ...variant(language, id, constants, edits[language]),
    id,
    mistake,
    inFunction: edits[language][0],
  }));
}

// oxfmt-ignore
export const CORRECT: Variant[] = [
  variant('python', 'plain', {}),
  variant('python', 'pre-vote-read-index', { PRE_VOTE: true, READ_INDEX: true, TRACK_IN_ENTRIES: true }),
  variant('python', 'forwarding-cleared-vote', { FORWARD_REQUESTS: true, CLEAR_VOTE: true, FIXED_FIRST_LEADER: true }),
  variant('python', 'all-hold-no-disk', { COMMIT_IF_ALL_HOLD: true, NO_OP: false, USE_DISK: false, MAX_ENTRIES: 1 }),
  variant('javascript', 'plain', {}),
  variant('javascript', 'lease-batching', { LEASE: true, BATCH_PUTS: true }),
  variant('javascript', 'snapshots', { SNAPSHOTS: true }),
  variant('javascript', 'gives-up-vote-no-no-op', { GIVE_UP_OWN_VOTE: true, NO_OP: false, MAX_ENTRIES: 1 }),
];

// oxfmt-ignore
const CLASSIC: Mistake[] = [
  {
    id: 'term-falls',
    mistake: 'adopts any term that differs',
    python: ['check_term', 'seen > self', 'seen != self'],
    javascript: ['observeTerm', 'senderTerm > node', 'senderTerm !== node'],
  },
  {
    id: 'votes-twice',
    mistake: 'votes without looking at votedFor',
    python: ['handle_vote_request', ' and can_vote', ''],
    javascript: ['castVote', ' && mayVote', ''],
  },
  {
    id: 'clears-vote',
    mistake: 'clears its vote when it hears from the leader of the same term',
    python: ['follow', 'self.restart_election_clock()', 'self.my_vote = None\n        $&'],
    javascript: ['hearLeader', 'this.leader = m.src;', '$&\n    node.stable.votedCandidate = null;'],
  },
  {
    id: 'ignores-logs',
    mistake: 'votes without comparing logs',
    python: ['handle_vote_request', ' and log_ok', ''],
    javascript: ['castVote', ' && logOk', ''],
  },
  {
    id: 'compares-lengths',
    mistake: 'compares only the lengths of the logs',
    python: ['handle_vote_request', '(packet["last_term"], packet["last_index"]) >= self.log_end()', 'packet["last_index"] >= len(self.log_entries) - 1'],
    javascript: ['castVote', 'm.logTerm > myLogTerm || (m.logTerm === myLogTerm && m.logLength >= this.logLength)', 'm.logLength >= this.logLength'],
  },
  {
    id: 'counts-old-votes',
    mistake: 'counts votes of an earlier term',
    python: ['handle_vote_reply', ' or packet["current_term"] != self.current_term', ''],
    javascript: ['countVote', ' || m.senderTerm !== stable.curTerm', ''],
  },
  {
    id: 'counts-vote-twice',
    mistake: 'counts a repeated vote twice',
    python: ['handle_vote_reply', ' and packet["src"] not in self.supporters', ''],
    javascript: ['countVote', 'add(m.src)', 'add(m)'],
  },
  {
    id: 'always-cuts',
    mistake: 'always cuts its log after prevLogIndex',
    python: ['merge_entries', 'for index, fields', 'del self.log_entries[start:]\n        $&'],
    javascript: ['extendLog', 'suffix.forEach(', 'entries.length = prefixLen - this.offset;\n    $&'],
  },
  {
    id: 'ignores-prev-term',
    mistake: 'checks only that prevLogIndex exists, not its term',
    python: ['handle_append_request', 'self.term_at(prev_index) != packet["prev_term"]', 'prev_index >= len(self.log_entries)'],
    javascript: ['extendLog', 'prefixLen >= this.offset && this.termOf(prefixLen) !== prefixTerm', 'prefixLen > this.logLength'],
  },
  {
    id: 'commits-minority',
    mistake: 'commits with two of five',
    python: ['update_commit', 'acks >= self.quorum', 'acks >= len(self.others) // 2'],
    javascript: ['commitEntries', 'this.quorum - 1', 'Math.floor(this.peers.length / 2) - 1'],
  },
  {
    id: 'commits-old-term',
    mistake: 'commits an entry of an old term by counting',
    constants: { NO_OP: false },
    python: ['update_commit', ' and entry.term == self.current_term', ''],
    javascript: ['commitEntries', 'if (this.termOf(ready) === stable.curTerm) ', ''],
  },
  {
    id: 'commits-past-match',
    mistake: 'as a follower, commits up to the end of its log rather than the last new entry',
    constants: { MAX_ENTRIES: 1 },
    python: ['handle_append_request', '"], last_new)', '"], len(self.log_entries) - 1)'],
    javascript: ['extendLog', 'Math.min(commitLength, ack)', 'Math.min(commitLength, this.logLength)'],
  },
  {
    id: 'early-ok',
    mistake: 'answers ok to a put before its commit',
    python: ['handle_put', 'self.propose(request)', '$&\n            self.answer(self.in_flight.pop(request["MID"])[1])'],
    javascript: ['servePut', 'this.clients.proposed.push({ request, madeIn: stable.curTerm });', 'this.confirm(request);'],
  },
  {
    id: 'stale-read',
    mistake: 'answers gets from its own store without confirming that it leads',
    python: ['handle_get', 'self.propose(request)', 'self.answer(request)'],
    javascript: ['serveGet', 'LEASE && this.holdsLease()', "this.node.status === 'LEADER'"],
  },
  {
    id: 'vote-not-saved',
    mistake: 'does not save its vote before it responds',
    python: ['handle_vote_request', '            self.write_state()\n', ''],
    javascript: ['castVote', '      this.flush();\n', ''],
  },
  {
    id: 'entries-not-saved',
    mistake: 'does not save new entries before it responds',
    python: ['merge_entries', '        if new_entries:\n            self.write_state()\n', ''],
    javascript: ['extendLog', '    if (suffix.length > 0) this.flush();\n', ''],
  },
];

/** Sixteen bugs, each in both Rafts. */
export const BUGS: Bug[] = CLASSIC.flatMap(inBothRafts);

/** The functions that a fault names: that of its line, the callers, and those of its second line. */
export const functionsIn = ({ place, also }: FindingReport): (string | undefined)[] =>
  [place, also?.[1]].flatMap((one) => (one ? [one, ...(one.callers ?? [])] : [])).map((one) => one.function);
