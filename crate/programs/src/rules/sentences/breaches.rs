//! The sentence of each departure from Figure 2 in a step of "Write Raft".
//!
//! A sentence cites the paper only for what the paper demands. If a correct Raft could send the same messages, the
//! sentence names the task's demand. It must fit every language.

use crate::engine::message::Names;
use crate::raft::NodeId;
use crate::rules::conformance::{Breach, Position};

use super::title::Title;
use super::words::{answered, short};

impl Breach {
    /// Its title, and a sentence that continues from the replica's name.
    #[rustfmt::skip]
    pub fn describe(&self, names: &Names) -> (Title, String) {
        let end = |Position { term, index }: &Position| format!("index {index} in term {term}");
        let logs = |theirs, own| format!("whose log ends at {}, while the entries that it has accepted or appended end at {}", end(theirs), end(own));
        let append = |Position { term, index }: &Position| format!("AppendEntries after index {index} of term {term}");
        let who = |id: &Option<NodeId>| id.map_or("nobody", |id| names.of(id));
        match self {
            Self::Malformed { message, field } =>
                (Title::MalformedMessage, format!("sends {message} without a valid {field}. The task lists the fields of each message")),
            Self::NoResponse { message, to } =>
                (Title::NoResponse, format!("does not respond to the {message} from {}. The task asks for an immediate response to every request, even to an outdated one", names.of(*to))),
            Self::WrongTerm { message, term, right } =>
                (Title::WrongTerm, format!("sends {message} with term {term}, but it should be {right} (§5.1)")),
            Self::TermForgotten { message, term, right, reached } =>
                (Title::TermForgotten, format!("sends {message} in term {term} instead of {right}: it had reached term {reached} before its crash (Figure 2)")),
            Self::LogForgotten(mistake) =>
                (Title::LogForgotten, format!("has restarted and {}. Either it did not save and restore its log, or it has removed entries that it must keep. An AppendEntries can arrive late, so only a conflict may remove entries", mistake.describe(names).1)),
            Self::VoteRefused { candidate, term, theirs, own } =>
                (Title::VoteRefused, format!("has voted for nobody else in term {term}, yet rejects {}, {} (§5.2)", names.of(*candidate), logs(theirs, own))),
            Self::VoteInOldTerm { candidate, term, own } =>
                (Title::VoteInOldTerm, format!("is in term {own}, but votes for {}, whose request is from term {term} (§5.1)", names.of(*candidate))),
            Self::TwoVotes { candidate, term, first, after_crash } => (
                if *after_crash { Title::VoteForgotten } else { Title::TwoVotes },
                format!("votes for {} in term {term}, but already voted for {} (§5.2)", names.of(*candidate), names.of(*first)),
            ),
            Self::VoteForOlderLog { candidate, theirs, own } =>
                (Title::VoteForOlderLog, format!("votes for {}, {} (§5.4.1)", names.of(*candidate), logs(theirs, own))),
            Self::NoElection =>
                (Title::NoElection, "has not heard from a leader for 2 s, but does not start an election. The task asks for RequestVote after at most 2 s, and a rejected candidate or an outdated leader must not delay it".into()),
            Self::EarlyElection { after_ms, has_earlier_title } => (
                if *has_earlier_title { Title::TimerNotReset } else { Title::EarlyElection },
                format!("starts an election only {after_ms} ms after it voted or heard from the leader. Either it did not reset its timer then, or its timeout is too short: the task asks for at least 300 ms"),
            ),
            Self::WrongLastEntry { said, own } =>
                (Title::WrongLastEntry, format!("says that its log ends at {}, but it should end at {}", end(said), end(own))),
            Self::SilentWinner { term } =>
                (Title::SilentWinner, format!("has a majority in term {term}, counting its own vote, but sends no AppendEntries. The task asks a winner to send them immediately")),
            Self::NoMajority { term } =>
                (Title::NoMajority, format!("sends AppendEntries, but has not won term {term} with the votes of a majority (§5.2)")),
            Self::NoHeartbeat { term, peer } =>
                (Title::NoHeartbeat, format!("has won term {term}, but has sent {} no AppendEntries for 300 ms. The task asks for one at least that often, until the leader sees a higher term", names.of(*peer))),
            Self::WrongPreviousEntry(Position { term, index }) =>
                (Title::WrongPreviousEntry, format!("sends prevLogIndex {index} with prevLogTerm {term}, but should have no such entry (§5.3)")),
            Self::WrongEntries { index } =>
                (Title::WrongEntries, format!("sends an entry for index {index} that is not the one it should hold there (§5.3)")),
            Self::OldLeaderObeyed { leader, term, own } =>
                (Title::OldLeaderObeyed, format!("is in term {own}, but accepts AppendEntries from {} in term {term} (§5.1)", names.of(*leader))),
            Self::EntriesRefused { after } =>
                (Title::EntriesRefused, format!("rejects {}, although it should hold that entry (§5.3)", append(after))),
            Self::GapAccepted { after, own } =>
                (Title::GapAccepted, format!("accepts {}, but its log ends at {} (§5.3)", append(after), end(own))),
            Self::ConflictAccepted { after, own } =>
                (Title::ConflictAccepted, format!("accepts {}, but its entry there is from term {own} (§5.3)", append(after))),
            Self::WrongMatchIndex { said, right } =>
                (Title::WrongMatchIndex, format!("reports matchIndex {said}, but the leader’s message ends at index {right}. The task asks for prevLogIndex plus the number of entries")),
            Self::EarlyCommit { said, known } =>
                (Title::EarlyCommit, format!("sends leaderCommit {said}, but can only know of commits up to index {known} (§5.3, §5.4.2)")),
            Self::CommitMissed { said, known } =>
                (Title::CommitMissed, format!("sends leaderCommit {said}, although a majority, itself included, holds index {known}. The task asks a leader to commit as soon as it knows that, and to send its commit index")),
            Self::AppendedTwice { op, index } =>
                (Title::AppendedTwice, format!("appends the same {op} a second time, at index {index}. The task asks a leader to append a repeated request only once")),
            Self::AnsweredTwice { op } =>
                (Title::AnsweredTwice, format!("answers a {op} more often than it was asked. The task allows one answer or redirect each time, and no forwarding")),
            Self::WrongRedirect { to } =>
                (Title::WrongRedirect, format!("redirects a client to {to}, which is not another replica that it knows to be the leader. The task allows a redirect only to a known leader")),
            Self::EarlyAnswer { op } =>
                (Title::EarlyAnswer, format!("answers ok to a {op} before its entry is committed (§5.3)")),
            Self::OldEntryAnswered { op, index, term } =>
                (Title::EarlyAnswer, format!("answers ok to the {op} at index {index}, from the earlier term {term}, before a majority holds an entry from its own term (§5.4.2)")),
            Self::UnconfirmedRead =>
                (Title::UnconfirmedRead, "answers a get before a majority has confirmed that it is still the leader. The task asks for that confirmation, for example by committing the get".into()),
            Self::ClientLeftWaiting { op, index } =>
                (Title::ClientLeftWaiting, format!("knows that a majority holds the {op} at index {index}, but does not answer its client. The task asks a leader to commit, apply and answer immediately, without waiting for a timer")),
            Self::NotSaved { message, what } =>
                (Title::NotSaved, format!("sends {message} before it has saved and synced {what}. The task asks it to save first, because a crash must not undo what a message promises")),
            Self::HintTooHigh { said, known, has_earlier_title } => (
                if *has_earlier_title { Title::EarlyCommit } else { Title::WrongCommitIndex },
                format!("sends rejectHint {said}, but can only know of commits up to index {known}. The task asks for its commit index in that field. If {said} is its commit index, it has committed too much: a follower commits up to leaderCommit, and not beyond the end of a message that it accepts"),
            ),
            Self::HintTooLow { said, known } =>
                (Title::CommitMissed, format!("sends rejectHint {said}, although the leader has told it to commit up to index {known}. The task asks it to commit immediately, and to send its commit index in that field")),
            Self::PeerNotAsked { term, peer } =>
                (Title::PeerNotAsked, format!("starts an election in term {term}, but sends {} no RequestVote. The task asks it to send one to every peer immediately", names.of(*peer))),
            Self::ElectedTwice { term } =>
                (Title::ElectedTwice, format!("is already the leader of term {term}, but becomes leader again when another vote arrives (§5.2)")),
            Self::WrongLeader { message, said, right } =>
                (Title::WrongLeader, format!("names {} as the leader in its {message}, but should name {}. The task asks it to keep track of the current term’s leader", who(said), who(right))),
            Self::WrongNextIndex { said, right } =>
                (Title::WrongPreviousEntry, format!("has just won and sends prevLogIndex {said}, but the entry before each peer’s next index is at {right}. The task asks it to start at the next index")),
            Self::WrongBatch { after, count } =>
                (Title::WrongEntries, format!("sends {count} of its entries after index {after}. The task asks for at most BATCH (50), and for at least one if its log has any there")),
            Self::NotRedirected { op, leader } =>
                (Title::ClientLeftWaiting, format!("knows that {} is the leader, but does not answer a {op} with a redirect that has its MID. It has not redirected that client since the last AppendEntries, so the task asks for a redirect", names.of(*leader))),
            Self::RedirectedAgain =>
                (Title::WrongRedirect, "redirects one client twice with no AppendEntries in between. The task asks it to record that client in redirected".into()),
            Self::NotRetried { op, leader } =>
                (Title::ClientLeftWaiting, format!("hears from the leader {}, but does not redirect a {op} that should be waiting. The task asks it to keep such requests, and to retry them now", names.of(*leader))),
            Self::RequestFailed =>
                (Title::WrongAnswer, "answers a client with neither ok nor redirect. The task asks it to keep the request instead".into()),
            Self::CommittedButUnanswered { op, index } =>
                (Title::ClientLeftWaiting, format!("learns that the {op} at index {index} is committed, but sends its client no ok. The task asks it to answer a waiting request when it applies the entry")),
            Self::WrongValue { index, said, right } =>
                (Title::WrongAnswer, format!("answers the get at index {index} with {}, but its log, applied in order, gives {} (§5.3)", answered(said), short(right))),
        }
    }
}
