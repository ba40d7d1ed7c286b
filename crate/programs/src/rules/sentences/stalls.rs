//! The sentences about a cluster that makes no progress: stalls, storms, forgotten work and deadlocks.

use crate::engine::message::Names;
use crate::engine::process::SourceLocation;
use crate::engine::traffic::Busiest;
use crate::raft::NodeSet;
use crate::rules::deadlock::{Hold, Holder};
use crate::rules::departure::Misstatement;
use crate::rules::stalls::heartbeats::{NEEDLESS_ELECTIONS, SHORTEST_TIMEOUT};
use crate::rules::stalls::requests::{DroppedRequest, Handling, TIME_TO_REDIRECT};
use crate::rules::stalls::{
    HeldEntry, LateApply, LineOf, Pattern, Rejection, Reset, SmallSteps, Stage, StallCause,
};

use super::words::{list, seconds, short};

/// What a text calls the finding's line, if the reader sees the source beside it.
pub const MARKED_LINE: &str = "marked line";

/// A program may put any number of fields of any length into a message.
const MAX_FIELDS: usize = 6;
const LONGEST_NAME: usize = 40;

fn name(text: &str) -> String {
    text.chars().take(LONGEST_NAME).collect()
}

/// How a committed command becomes visible outside of Raft.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Delivery {
    ApplyCh,
    Ready,
    /// The client gets its answer.
    Answer,
}

/// Follows the sentence of the stall, so it begins with a space. Empty without a cause.
pub fn why_stalled(cause: Option<&StallCause>, names: &Names, delivery: Delivery, line: &str) -> String {
    let Some(cause) = cause else { return String::new() };
    let about_line = about_line(cause.line_of, delivery, line);
    // The first sentence becomes the headline.
    if let (Pattern::Stuck { peer, .. }, Some(Rejection::BacksUpByOne(steps))) =
        (&cause.pattern, cause.rejection)
        && cause.interruptions == 0
    {
        return format!(" {}{about_line}", backs_up_by_one(names.of(*peer), steps));
    }
    let what = match &cause.pattern {
        Pattern::Unsent { field } => {
            return format!(
                " The field {} starts with a lowercase letter, so RPCs do not carry it, and the receiver \
                 always reads zero. Fix that first: capitalize the field.{about_line}",
                name(field)
            );
        }
        &Pattern::NeedlessElection { candidate, leader, at } => {
            return format!(
                " {} starts an election at {}, although it is connected to its leader {}, which has the new command. \
                 Heartbeats have to come more often than the election timeout, and each one has to reset the timer (§5.2).",
                names.of(candidate),
                seconds(at),
                names.of(leader)
            );
        }
        Pattern::Repeats { leader, follower, name: rpc, numbers, times, is_snapshot } => {
            let (leader, follower, rpc) = (names.of(*leader), names.of(*follower), name(rpc));
            let fields =
                numbers.iter().take(MAX_FIELDS).map(|(key, value)| format!("{} {value}", name(key)));
            let fields = Vec::from_iter(fields).join(", ");
            let result = if *is_snapshot {
                "answers, but accepts no entries. After a snapshot, the leader must continue with the entries that follow it (§7)"
            } else {
                "rejects it"
            };
            format!(
                "{leader} sends {follower} {rpc} {times} times (always with {fields}), and {follower} {result}."
            )
        }
        Pattern::NobodyStands { losers, reset } => without_election(*losers, reset.as_ref(), names),
        Pattern::NoRetry => {
            "nobody starts an election, although every connected replica has been a candidate. After a split vote, \
             a candidate must time out and start another election in a new term (§5.2)."
                .into()
        }
        Pattern::SplitVotes { elections } => format!(
            "{elections} elections in a row end in a split vote: each has several candidates, and none gets a majority. \
             Election timeouts must be random, and chosen again for each election (§5.2)."
        ),
        Pattern::UnusedVotes { elections } => format!(
            "{elections} elections in a row each have a candidate that is sent enough responses for a majority, \
             not counting the denials that we recognize, but nobody sends AppendEntries. \
             Check that a candidate handles and counts its votes, and then starts to lead (§5.2)."
        ),
        &Pattern::DeniedVotes { voter, candidate } => {
            // A voter only sees what the request says, and we cannot rule out that its index is off by one.
            let advice = if cause.line_of == Some(LineOf::KeptVote) {
                "Adopt a higher term and clear the vote before you decide (§5.1)."
            } else {
                "Check both the request and the voter. A candidate must send the index and the term of its \
                 last entry. A voter must adopt a higher term and clear its vote before it decides, and grant the vote to \
                 an equal log too (§5.1, §5.4.1)."
            };
            format!(
                "no election has a winner. {} and {} deny each other their votes, even in terms in which they vote for \
                 nobody else, although one of their logs must be at least as up to date as the other. {advice}",
                names.of(voter),
                names.of(candidate)
            )
        }
        &Pattern::MisstatedLog { candidate, wrong } => format!(
            "no election has a winner, and {}. A voter must deny its vote to a log that looks older than its own (§5.4.1).",
            misstated_last_entry(names.of(candidate), wrong)
        ),
        &Pattern::SilentLeaders { elections, last } => {
            let winners = match elections {
                1 => format!("{} is elected, but sends", names.of(last)),
                _ => format!("{elections} leaders are elected, but they send"),
            };
            format!(
                "{winners} no AppendEntries. A new leader must send heartbeats to every other replica at once, and keep \
                 sending them (§5.2)."
            )
        }
        Pattern::Elections { terms, led: 0 } => {
            format!("the replicas hold elections in {terms} terms, and no winner sends AppendEntries.")
        }
        Pattern::Elections { terms, led } => format!(
            "the replicas hold elections in {terms} terms, and {led} of those have a leader. A leader's heartbeats must keep \
             the others from starting elections (§5.2)."
        ),
        &Pattern::Stuck { peer, stage: Stage::Repairing { rejections }, .. } if cause.interruptions > 0 => format!(
            "{} rejects {rejections} AppendEntries, and starts {} elections less than {} ms after it heard from its leader. \
             An AppendEntries from the current leader must reset the election \
             timer, even if the follower rejects it (§5.2).",
            names.of(peer),
            cause.interruptions,
            SHORTEST_TIMEOUT.0 / 1_000
        ),
        &Pattern::Stuck { leader, peer, stage } => match cause.held {
            Some(held) => not_committed(names.of(leader), held),
            None => stuck(names.of(leader), names.of(peer), stage, delivery),
        },
    };
    let reason = cause.rejection.map_or_default(why_rejected);
    format!(" From {} to {}, {what}{reason}{about_line}", seconds(cause.from), seconds(cause.to))
}

pub fn misstated_last_entry(
    candidate: &str,
    Misstatement { said_index, said_term, entry, term }: Misstatement,
) -> String {
    format!(
        "{candidate} asks for votes with lastLogIndex {said_index} and lastLogTerm {said_term}, although its log ends with \
         entry {entry} of term {term}"
    )
}

fn without_election(losers: NodeSet, reset: Option<&Reset>, names: &Names) -> String {
    let who = list(losers.iter().map(|id| names.of(id)));
    let elections = match losers.len() {
        0 => "nobody sends a heartbeat, and nobody starts an election".into(),
        1 => format!("only {who} starts elections, and it never gets a majority"),
        _ => format!("only {who} start elections, and they never get a majority"),
    };
    let Some(Reset { replica, variable, message, times }) = reset else { return format!("{elections}.") };
    format!(
        "{elections}. In that time, {} sets {} {times} times on receiving {}. \
         Reset the election timer only when you hear from the leader, grant a vote or start an election (Figure 2).",
        names.of(*replica),
        name(variable),
        name(message)
    )
}

fn not_committed(leader: &str, HeldEntry { entry, holders, is_bare_majority }: HeldEntry) -> String {
    let advice = if is_bare_majority {
        " That majority includes the leader, so check that it counts its own copy and needs no more than a majority (§5.3)."
    } else {
        ""
    };
    format!(
        "a majority holds entry {entry} ({} of {} replicas), but the leader {leader} does not raise its commit index that far.{advice}",
        holders.count, holders.among
    )
}

fn stuck(leader: &str, peer: &str, stage: Stage, delivery: Delivery) -> String {
    let does_not_deliver = match delivery {
        Delivery::ApplyCh => "does not send it on applyCh",
        Delivery::Ready => "does not put it into CommittedEntries",
        Delivery::Answer => "does not get an answer to its client",
    };
    let holds = if leader == peer {
        format!("a majority holds a new command, but the leader {leader}")
    } else {
        format!("{peer} holds a new command, but it")
    };
    match stage {
        Stage::NoCalls => format!("the leader {leader} sends {peer} nothing."),
        Stage::NoReplies { calls } if delivery == Delivery::ApplyCh => {
            format!("the leader {leader} calls {peer} {calls} times, and no handler returns.")
        }
        Stage::NoReplies { calls } => {
            format!("the leader {leader} sends {peer} {calls} messages, and gets no response.")
        }
        Stage::Rejected { times } => {
            format!("{peer} rejects {times} requests from {leader}, and does not catch up.")
        }
        Stage::Repairing { rejections } => format!("{peer} rejects {rejections} AppendEntries."),
        Stage::NotSent => format!(
            "{peer} answers the leader {leader} and rejects nothing, but accepts no AppendEntries with a new command."
        ),
        Stage::NotCommitted => format!("{holds} does not raise its commit index that far."),
        Stage::NotApplied => format!("{holds} {does_not_deliver}, although its commit index has reached it."),
        Stage::CommitsWithoutApplying => {
            format!(
                "the leader {leader} has a new command, but {does_not_deliver}, although the commit index in its messages increases."
            )
        }
        Stage::NotCommittedOrApplied => format!("{holds} {does_not_deliver}."),
    }
}

pub fn backs_up_by_one(follower: &str, SmallSteps { count, highest, lowest }: SmallSteps) -> String {
    let pace = if highest.abs_diff(lowest) < count as u64 { "one entry" } else { "about one entry" };
    format!(
        "The leader backs up {pace} per round trip: {follower} rejects AppendEntries at {count} indexes, \
         from {highest} down to {lowest}. A rejection can say where the conflict begins (§5.3)."
    )
}

fn why_rejected(rejection: Rejection) -> String {
    match rejection {
        Rejection::HigherTerm { term } => format!(
            " The follower is in term {term}, which is higher than the leader's. Its reply must carry that term, and the leader \
             must then step down (§5.1)."
        ),
        Rejection::BelowSnapshot { previous, snapshot } => format!(
            " The follower's snapshot already covers everything up to index {snapshot}, but prevLogIndex is at most {previous}, \
             so backing up cannot help. The follower must accept the entries after its snapshot, or tell the leader to move \
             nextIndex forward (§7)."
        ),
        Rejection::AfterSnapshot { snapshots } => format!(
            " The leader also sends its snapshot {snapshots} times. Check that the follower installs it, \
             and that both then agree on the index and term of its last entry (§7)."
        ),
        Rejection::LogsMatch { previous } => format!(
            " The two logs match at prevLogIndex {previous}, so backing up is not the answer. Check the prevLogTerm that the \
             leader sends, and the follower's consistency check (§5.3)."
        ),
        Rejection::AtFirstIndex => {
            " These requests are already at the start of the log. Check the prevLogIndex and prevLogTerm that the leader \
             sends with its first entry, and that the follower's consistency check accepts them (§5.3)."
                .into()
        }
        Rejection::BacksUpInVain => {
            " The leader does back up after rejections (§5.3).".into()
        }
        Rejection::BacksUpByOne(steps) => format!(" {}", backs_up_by_one("the follower", steps)),
        Rejection::BacksUpSlowly => {
            " To find quickly where the two logs match, a rejection should let the leader skip a whole term, and \
             it should retry right away (§5.3)."
                .into()
        }
        Rejection::NeverBacksUp => {
            " In the rejected requests, the leader never tries an earlier entry. When the logs do not match, it must back up until they do (§5.3).".into()
        }
        Rejection::Unknown => {
            " Check that the leader backs up after a rejection, until it finds an entry that matches (§5.3).".into()
        }
    }
}

/// A stall is something that does not happen, so no line is certain to be its mistake. The sentence says so.
pub fn about_line(line_of: Option<LineOf>, delivery: Delivery, line: &str) -> String {
    let Some(line_of) = line_of else { return String::new() };
    let what = match line_of {
        LineOf::Unsent => return format!(" The {line} sent a message that lost this value."),
        LineOf::WrongRequest => {
            return format!(" The {line} sends that request, so check where its arguments are filled in.");
        }
        LineOf::Elected => "made the last winner the leader",
        LineOf::VoteRequest => "last asked for votes",
        LineOf::StartsElection => "started the last election",
        LineOf::DeniedVote => {
            "denies those votes, which must not reset the election timer, not even where the voter adopts the higher term (Figure 2)"
        }
        LineOf::DeniedFreeVote => "answers one of those requests",
        LineOf::KeptVote => "adopts the new term, while a variable with a name like votedFor keeps its value",
        LineOf::CountsVote => "changes a variable when the response to a vote request arrives",
        LineOf::WaitingTimer | LineOf::WaitingApplier => "is where a goroutine is waiting",
        LineOf::Timer if delivery == Delivery::Ready => "is the first assignment when a follower ticks",
        LineOf::Timer => "last set a timer, or a variable that is named like one",
        LineOf::Call => "last sent entries, a heartbeat or a snapshot",
        LineOf::RejectedCall => "sent one of the rejected requests",
        LineOf::LowersNextIndex => "lowers that follower's nextIndex",
        LineOf::MatchIndex => "last changed a matchIndex",
        LineOf::Acknowledgement => "changes a variable when a follower accepts entries",
        LineOf::Acceptance => "is where the follower accepts the leader's requests",
        LineOf::Commit => "last raised the commit index in that role",
        LineOf::CommitWithoutApply => {
            "raises the leader's commit index. A follower does apply the entry, so check that a leader's commit also gets it applied"
        }
        LineOf::Apply if delivery == Delivery::Ready => "last moved the applied index",
        LineOf::Apply => "last sent a command on applyCh",
    };
    format!(" The {line} {what}. That line itself may be correct.")
}

/// Follows the sentence of a storm, so it begins with a space. Empty if the storm has no line.
pub fn about_storm(busiest: &Busiest) -> String {
    let Some(request) = &busiest.marked_request else { return String::new() };
    format!(
        " The marked line sends the most frequent request, {}. The line itself may be correct, so check what makes it run so often.",
        name(request)
    )
}

pub fn needless_elections(who: &str) -> String {
    format!(
        "{who} starts an election less than {} ms after it accepted a message from its leader, and that happens to \
         {NEEDLESS_ELECTIONS} leaders in a row. A leader's heartbeats must keep its followers from timing out (§5.2).",
        SHORTEST_TIMEOUT.0 / 1_000
    )
}

pub fn late_apply(late: &LateApply, names: &Names) -> String {
    format!(
        "{} commits entry {} at {}, but does not send it on applyCh until another command is started at {}. \
         Apply every committed entry without waiting for the next commit (Figure 2). A signal is lost if nobody is waiting \
         for it, so check commitIndex again before each wait.{}",
        names.of(late.replica),
        late.index,
        seconds(late.committed_at),
        seconds(late.next_command_at),
        about_line(late.line_of, Delivery::ApplyCh, MARKED_LINE),
    )
}

pub fn dropped_request(dropped: &DroppedRequest, names: &Names) -> String {
    let handling = dropped.last_handling.as_ref().map_or_default(last_handling);
    format!(
        "{} receives a {} of {} from client {} at {}, and neither answers it nor passes it on. \
         By {}, it has been following a leader for {} s, and the client is still waiting.{handling} \
         A client that gets no answer never retries, so answer every request, if only with redirect or fail.",
        names.of(dropped.replica),
        dropped.request.op(),
        short(&dropped.request.key),
        names.of(dropped.client),
        seconds(dropped.received_at),
        seconds(dropped.overdue_at),
        TIME_TO_REDIRECT.0 / 1_000_000,
    )
}

fn last_handling(Handling { at, variable, is_removal, place }: &Handling) -> String {
    let who = if place.is_some() { "the marked line" } else { "the replica" };
    if *is_removal {
        format!(" At {}, {who} removes the request from {}.", seconds(*at), name(variable))
    } else {
        format!(
            " At {}, {who} puts the request into {}, and nothing takes it out again.",
            seconds(*at),
            name(variable)
        )
    }
}

/// Follows the sentence of the deadlock, so it begins with a space. Empty without a holder.
#[rustfmt::skip]
pub fn who_holds(waiter: &str, holds: &[Hold]) -> String {
    let at = |place: &SourceLocation| format!("{}:{}", place.file, place.line);
    let describe = |Hold { lock, is_read, taken_at, holder }: &Hold| {
        let function = taken_at.function.as_ref().map_or_else(String::new, |function| format!(" in {function}"));
        let now = match holder {
            Holder::HasReturned => ", and returned without unlocking it".into(),
            Holder::LocksAgain(place) => format!(", and locks it again at {}. A goroutine must not take a lock that it already holds", at(place)),
            Holder::Locks(other, place) => format!(", and waits for {other} at {}", at(place)),
            Holder::Waits(goroutine) => format!(", and still holds it while it waits in {} at {}", goroutine.state, at(&goroutine.place)),
            Holder::Unknown => ", and still holds it".into(),
        };
        format!(" A goroutine took {lock}{}{function} at {}{now}.", if *is_read { " for reading" } else { "" }, at(taken_at))
    };
    let first = holds.first().map(|first| format!(" {waiter} waits for the lock {}.", first.lock));
    first.into_iter().chain(holds.iter().map(describe)).collect()
}
