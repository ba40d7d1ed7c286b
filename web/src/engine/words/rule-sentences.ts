/** The rules of Raft as students read them. Files and predicates use the names of `crate/raft/src/raft/rule.rs`. */

const SENTENCES: Record<string, string> = {
  StepDownOnHigherTerm: 'A replica that sees a later term becomes a follower',
  RefuseStaleTerm: 'Messages from an earlier term do not count',
  PersistBeforeReply: 'A replica writes to its disk before it answers',
  VoteOncePerTerm: 'A replica may vote only once per term',
  CountVotersOfThisTerm: 'A candidate counts each vote once, and only in its own term',
  MajorityOfVoters: 'Every decision needs a majority',
  KeepVoteInTerm: 'A replica keeps its vote for the whole term',
  RandomizedTimeouts: 'Election timeouts are random',
  ConsistencyCheck: 'A follower appends only after an entry that matches',
  TruncateOnlyOnConflict: 'A follower removes entries only on a conflict',
  CommitToLastNewEntry: 'A follower commits only up to the last entry in the leader’s message',
  AcknowledgeWhatMatches: 'A follower acknowledges only entries that match',
  MatchNeverFalls: 'A late reply never lowers matchIndex',
  LeaderCountsItselfWhenDurable: 'A leader counts its own copy only once it is on disk',
  CandidateLogUpToDate: 'A replica votes only for a log as up to date as its own',
  CommitOnlyCurrentTerm: 'A leader counts copies only for entries of its own term',
  AnswerStalePreVote: 'A pre-vote from an earlier term gets an answer',
  InstallKeepsMatchingTail: 'A follower keeps the entries after a matching snapshot',
  TermDurableWithEntries: 'A term reaches the disk no later than its entries',
  ConfigInForceFromAppend: 'A configuration counts as soon as it is in the log',
  OneChangeAtATime: 'A membership change waits for the previous one to commit',
  ChangeAfterOwnCommit: 'A leader commits in its own term before it changes members',
  RemovedLeaderDoesNotCount: 'A removed leader does not count itself',
  ReadAfterOwnCommit: 'A leader commits in its own term before it serves reads',
  ConfirmationBoundToRead: 'Only heartbeats sent after a read can confirm it',
  LeaseShorterThanTimeout: 'A lease ends before followers may vote again',
  ApplyOnce: 'The store runs each command only once',
  ReadAfterConfirmation: 'A leader confirms that it still leads before it serves a read',
};

interface Cited {
  rule?: string | undefined;
  section?: string | undefined;
  /** The replica that applied the rule. */
  subject?: string;
}

/** "S4 may vote only once a term (§5.2)". */
export function ruleSentence({ rule = '', section, subject }: Cited): string {
  const general = SENTENCES[rule] ?? rule;
  const sentence = subject ? general.replace(/^A replica(?= may| votes)/, subject) : general;
  return section ? `${sentence} (${section})` : sentence;
}
