//! Checks a finding's line against the run. A rule marks the line at which it saw something go wrong, and that line may
//! only have acted on bad input. The report then says so, and gives advice that fits.

use crate::guest::engine::message::Message;
use crate::guest::engine::rpc::RpcKind;
use crate::guest::observe::journal::Happening;
use crate::guest::observe::naming::{names_last_index, names_last_term, names_previous_index};
use crate::guest::observe::state::LogEnd;
use crate::guest::report::advice::CHECK_AND_REPLACE;
use crate::guest::rules::finding::{Finding, Kind};
use crate::raft::NodeId;
use crate::sim::Address;

use super::messages::{self, Certainty};
use super::past::Past;

pub struct Doubt {
    /// Why the line may well be correct.
    pub why: String,
    /// Takes the place of the rule's usual advice.
    pub advice: Option<&'static str>,
}

pub const SURFACED: &str = "The bug only surfaced at this line, which may well be correct.";

/// `moment` is the position at which the finding's line ran, and `end` is the position of the finding.
pub fn about(past: &Past<'_>, finding: &Finding, moment: Option<usize>, end: usize) -> Option<Doubt> {
    finding.place.as_ref()?;
    let has_cause = finding.earlier.as_ref().is_some_and(|earlier| earlier.what.is_cause());
    match finding.kind {
        Kind::TermForgotten { .. } | Kind::VoteForgotten { .. } | Kind::LogForgotten { .. } => {
            saved_but_forgotten(past, finding, moment?, end, has_cause)
        }
        _ if has_cause => None,
        Kind::CommitPastMatch { entry, .. } => commit_within_request(past, finding, moment?, entry),
        Kind::VoteForOlderLog { candidate, theirs, own } => {
            misleading_request(past, finding, moment?, candidate, [theirs, own])
        }
        Kind::TwoLeaders { .. }
        | Kind::CommittedLost { .. }
        | Kind::CommittedDiffers { .. }
        | Kind::CommittedOverwritten { .. }
        | Kind::LostPut(_)
        | Kind::NotLinearizable { .. } => Some(Doubt {
            why: format!("{SURFACED} The search did not find the step that caused it."),
            advice: None,
        }),
        _ => None,
    }
}

/// The request that the replica was certainly handling, with the position of its receipt.
fn handled<'a>(
    past: &Past<'a>,
    finding: &Finding,
    moment: usize,
    kind: RpcKind,
) -> Option<(usize, &'a Message)> {
    let (receipt, certainty) = messages::behind(past, moment, finding.place.as_deref())?;
    let request = past.message(receipt)?;
    (certainty == Certainty::Handling && request.rpc.is_request(kind)).then_some((receipt, &**request))
}

fn number_in(request: &Message, fits: fn(&str) -> bool) -> Option<i64> {
    request.rpc.indexes.iter().find(|(name, _)| fits(name)).map(|&(_, number)| number)
}

/// A save has followed the line, so the value was lost on its way to the disk or back.
fn saved_but_forgotten(
    past: &Past<'_>,
    finding: &Finding,
    moment: usize,
    end: usize,
    has_cause: bool,
) -> Option<Doubt> {
    let Some(Address::Replica(id)) = finding.process else { return None };
    let until_crash = past.records.get(moment..past.last_crash(id, end)?)?;
    let mut own = until_crash.iter().filter(|record| record.process == id.into());
    if has_cause {
        return Some(Doubt {
            why: "This line set the value that was lost, and may well be correct.".into(),
            advice: None,
        });
    }
    own.find(|record| matches!(record.what, Happening::Persists))?;
    Some(Doubt {
        why: format!(
            "This line set the value that was lost, and may well be correct: {} saved its state afterward, before it crashed.",
            past.names.of(id)
        ),
        advice: Some(
            "Check that the save includes term, vote and log, that a restart loads all three in the same order, and that nothing resets them afterward (Figure 2).",
        ),
    })
}

/// A follower may commit an entry that an accepted request has covered. Its log should have matched the leader's by then.
fn commit_within_request(past: &Past<'_>, finding: &Finding, moment: usize, entry: usize) -> Option<Doubt> {
    let (receipt, request) = handled(past, finding, moment, RpcKind::AppendEntries)?;
    let reply = past.message(messages::reply_to(past, receipt)?)?;
    if reply.rpc.accepted != Some(true) {
        return None;
    }
    let leader_log = &past.state(past.sender_of(receipt)?, receipt).log;
    let is_last_sent = |value: usize| Some(past.reader.command(value)) == request.rpc.last_command;
    let carries_entry = leader_log.iter().skip(entry - 1).filter_map(|one| one.value).any(is_last_sent);
    let follows_entry =
        number_in(request, names_previous_index).is_some_and(|previous| previous >= entry as i64);
    (carries_entry || follows_entry).then(|| Doubt {
        why: format!(
            "{SURFACED} The request covers entry {entry}, and {} accepted it although its own entry {entry} still differs from the leader's.",
            past.who(receipt)
        ),
        advice: Some(CHECK_AND_REPLACE),
    })
}

/// The voter may have compared correctly, if the request describes a newer log than the candidate has.
fn misleading_request(
    past: &Past<'_>,
    finding: &Finding,
    moment: usize,
    candidate: NodeId,
    [theirs, own]: [LogEnd; 2],
) -> Option<Doubt> {
    let (_, request) = handled(past, finding, moment, RpcKind::RequestVote)?;
    let term = number_in(request, names_last_term)?;
    let index = number_in(request, names_last_index)?;
    let deserves_vote = (Some(term), index) >= (own.term, own.length as i64);
    // Some programs send the length of a log that begins with a dummy entry.
    let overstates = term > theirs.term.unwrap_or_default() || index > theirs.length as i64 + 1;
    (deserves_vote && overstates).then(|| Doubt {
        why: format!(
            "{SURFACED} The request says that {}'s log ends at index {index} with term {term}, which would deserve the vote. That is not the log that its variables show.",
            past.names.of(candidate)
        ),
        advice: Some(
            "A candidate sends the index and the term of its last log entry, or those of its snapshot if no entry follows it (§5.4.1).",
        ),
    })
}
