//! What each rule asks for, in one sentence. It names the duty and leaves the code to its author.

use crate::guest::rules::finding::{Explanation, Finding, Kind};

/// The advice is about the line that holds the mistake. None if the finding's own text says it.
pub fn of(finding: &Finding) -> Option<&'static str> {
    let of_earlier = finding.earlier.as_ref().and_then(|earlier| of_cause(earlier.what));
    of_earlier.or_else(|| of_kind(&finding.kind))
}

#[rustfmt::skip]
const fn of_cause(explanation: Explanation) -> Option<&'static str> {
    Some(match explanation {
        Explanation::VoteCleared =>
            "Clear the vote only when the term increases. Stepping down within a term, or restarting, must keep it (§5.2).",
        Explanation::SentWithoutWinning => ONLY_THE_LEADER_SENDS,
        Explanation::WrongLastTerm =>
            "When a snapshot has replaced the whole log, the last log term is the term of the snapshot's last entry (§7).",
        Explanation::MatchTooHigh { .. } =>
            "Raise matchIndex only after a successful reply to a request of your current term, and only to that request's last entry: your log and nextIndex may have grown since. If the value comes from the reply, check the follower, which may only name entries that it has compared with yours. A new leader starts from 0 (§5.3).",
        Explanation::MatchNotReset { .. } =>
            "Reset matchIndex for every follower each time you win an election. Other leaders may have changed their logs in the meantime (Figure 2).",
        Explanation::SentSnapshot =>
            "After a snapshot, the next command on applyCh is the one after the snapshot's index. Send both from one goroutine, update lastApplied, and drop any entries that you copied before the snapshot (§7).",
        Explanation::NextOutsideLog { .. } =>
            "Keep nextIndex between your first entry and one past your last. Replies can arrive late or twice, so compute it from the request that a reply answers (§5.3).",
        Explanation::WentOnAfterRejecting =>
            "When a check of AppendEntries fails, reply and return. None of the later steps may run (Figure 2).",
        Explanation::TimerNotReset =>
            "Reset the election timer on every AppendEntries from the current leader, and make the timeout several times as long as the heartbeat interval (§5.2, §5.6).",
        Explanation::SnapshotIndexLost { .. } =>
            "Save the index and the term of the snapshot's last entry together with the log, and load both on restart. The mistake may be in the save or in the load (§7).",
        Explanation::MisspelledType =>
            "Compare this string with the type that a voter sends. A candidate must count its votes, and lead once it has a majority (§5.2).",
        Explanation::TermFromLog =>
            "Save and load the current term itself. It can be higher than the term of every entry (Figure 2).",
        Explanation::UncheckedRequest { .. } =>
            "Reject an AppendEntries unless your log has an entry at prevLogIndex with the term prevLogTerm. That also goes for heartbeats, and for an index past the end of your log (Figure 2).",
        Explanation::SnapshotAtOtherIndex { .. } =>
            "A snapshot covers exactly the index that the service passes with it, even if Raft has applied more since (§7).",
        Explanation::FalseReply { .. } => ACKNOWLEDGE_ONLY_HELD,
        Explanation::CommitPastLog { .. } => COMMIT_ONLY_WHAT_MATCHES,
        Explanation::OwnEntryNotSaved { .. } =>
            "A leader counts its own copy toward the majority, so it must save a new entry before it commits that entry (Figure 2).",
        Explanation::ResetAtStart { .. } =>
            "Set the initial values first, and load the saved state after that, so that the saved values win (Figure 2).",
        Explanation::SnapshotNotSaved { .. } =>
            "When you install a snapshot, save its bytes together with the shortened log, and keep them for every later save (§7, Figure 13).",
        _ => return None,
    })
}

const ONLY_THE_LEADER_SENDS: &str = "Only the leader of a term sends entries in that term. Check that you are still the leader when you read the term for the message, including for a retry, and under the same lock if you use locks (§5.2).";
const ACKNOWLEDGE_ONLY_HELD: &str = "Reply with success only once your log holds every entry of the message, since the leader counts the reply as a copy (§5.3).";
const COMMIT_ONLY_WHAT_MATCHES: &str = "A follower commits no further than the last entry that the current message has shown to match the leader's log (Figure 2).";
pub const CHECK_AND_REPLACE: &str = "Accept entries only if your entry at prevLogIndex has the term prevLogTerm, and replace every entry that conflicts with a new one (§5.3).";

#[rustfmt::skip]
const fn of_kind(kind: &Kind) -> Option<&'static str> {
    Some(match kind {
        Kind::TermFalls { .. } =>
            "Adopt the term of a request or a reply only if it is higher than your own (§5.1).",
        Kind::TermNotAdopted { .. } | Kind::VoteWithoutTerm { .. } | Kind::NoStepDown { .. } =>
            "On any request or reply with a higher term, first adopt that term and become a follower (§5.1).",
        Kind::SecondVote { .. } =>
            "Vote for one candidate per term: record every vote, including your own, and clear it only when the term increases (§5.2).",
        Kind::VoteForOlderLog { .. } =>
            "Vote only for a log that is at least as up to date as your own: the later last term wins, and the length only decides between equal last terms. If the voter does that, check what the candidate tells it about its log (§5.4.1).",
        Kind::NoMajority { .. } =>
            "Become leader only with votes from more than half of all replicas, each granted for your current term and counted once (§5.2).",
        Kind::StaysLeader { .. } =>
            "Stop being leader whenever your term increases, for example because a request or a reply has a higher term. Only a new election makes you leader again (§5.1).",
        Kind::SendsWithoutWinning { .. } => ONLY_THE_LEADER_SENDS,
        Kind::RemovedWithoutConflict { .. } =>
            "Remove entries only from the first one whose term differs from the leader's at the same index, since a message may be older than your log (§5.3).",
        Kind::AcceptedAfterConflict { .. } => CHECK_AND_REPLACE,
        Kind::KeptAfterConflict { .. } =>
            "Keep the entries after a snapshot only if your own entry at its last index has the snapshot's last term. Otherwise discard your whole log (Figure 13).",
        Kind::Misplaced { .. } =>
            "The entries of a message belong right after its prevLogIndex, whatever your log already holds there (§5.3).",
        Kind::FalseAcknowledgement { .. } => ACKNOWLEDGE_ONLY_HELD,
        Kind::LeaderOverwrites { .. } =>
            "A leader only appends to its log: it rejects entries from an older term, and steps down before it accepts entries from a newer one (§5.3).",
        Kind::CommitWithoutMajority { .. } =>
            "Commit an entry only once more than half of all replicas hold it, and count for a follower only what it has acknowledged in this term (§5.3).",
        Kind::CommitOfOldTerm { .. } =>
            "Count copies only for an entry of your current term; older entries are committed with it (§5.4.2, Figure 8).",
        Kind::CommitPastMatch { .. } => COMMIT_ONLY_WHAT_MATCHES,
        Kind::EarlyAnswer { .. } =>
            "Answer a put only after its entry is committed (§5.3).",
        Kind::StaleRead(_) =>
            "Answer a get only once you have applied all committed entries and a majority has confirmed, after the get arrived, that you are still the leader (§8).",
        Kind::TermForgotten { .. } | Kind::VoteForgotten { .. } | Kind::LogForgotten { .. } =>
            "Save term, vote and log after every change and before you send the next message, and load all three on restart (Figure 2).",
        _ => return None,
    })
}
