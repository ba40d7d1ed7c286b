//! Follows a finding back to a mistake that only the journal shows. The finding stands without this.

use std::rc::Rc;

use crate::engine::process::SourceLocation;
use crate::engine::rpc::RpcKind;
use crate::observe::journal::{Happening, Record};
use crate::observe::naming::{deciding_line, letters};
use crate::observe::state::{LogEnd, common_prefix};
use crate::observe::variables::PeerIndex;
use crate::raft::NodeId;
use crate::rules::finding::{Earlier, Explanation, Finding, Kind};
use crate::rules::origins::is_out_of_range;
use crate::sim::Address;

use super::last_applied::BehindSnapshot;
use super::past::Past;
use super::subject::Subject;
use super::{doubts, messages, moment, sender};

/// The line that holds the mistake or explains the finding, and the position at which it ran.
pub struct Cause {
    pub earlier: Earlier,
    pub moment: Option<usize>,
}

impl Cause {
    fn at(moment: usize, what: Explanation, place: Rc<SourceLocation>) -> Self {
        Self { earlier: Earlier { what, place }, moment: Some(moment) }
    }
}

/// `moment` is the position at which the finding's line ran, and `end` is the position of the finding.
pub fn of(
    past: &Past<'_>,
    finding: &Finding,
    subject: &Subject,
    moment: Option<usize>,
    end: usize,
) -> Option<Cause> {
    match (finding.earlier.as_ref().map(|earlier| earlier.what), &finding.kind) {
        (Some(Explanation::MatchTooHigh { follower, .. }), _) => {
            unchecked_request(past, finding.process?, follower, end)
        }
        (Some(what), _) if what.is_cause() => None,
        _ if subject.is_rejection => unchecked_request(past, subject.leader?.into(), subject.follower?, end),
        (_, &Kind::WrongSnapshot { index, holds }) => snapshot_at_other_index(past, index, holds, end),
        (_, &Kind::VoteForOlderLog { candidate, theirs, own }) => {
            overstated_log(past, finding, moment?, candidate, [theirs, own])
        }
        (_, Kind::NeedlessElections) => last_acceptance(past, finding.process?, end),
        (_, &Kind::ApplyOutOfOrder { index, last }) => {
            let process = finding.process?;
            undelivered_snapshot(past, process, last, index, end)
                .or_else(|| lost_snapshot_index(past, process, end))
                .or_else(|| applied_behind_snapshot(past, finding, end))
        }
        (_, Kind::LogForgotten { .. }) => lost_snapshot_index(past, finding.process?, end),
        (_, Kind::Failed { text, .. }) if is_out_of_range(text) => {
            lost_snapshot_index(past, finding.process?, end)
                .or_else(|| applied_behind_snapshot(past, finding, end))
        }
        (_, Kind::Failed { .. }) => applied_behind_snapshot(past, finding, end),
        (
            _,
            Kind::AcceptedAfterConflict { .. }
            | Kind::Misplaced { .. }
            | Kind::LeaderOverwrites { .. }
            | Kind::CommittedOverwritten { .. },
        ) => rejection_without_return(past, finding.place.as_deref()?, moment?).or_else(|| {
            let (earlier, sent) = sender::wrong_entries(past, finding, moment?)?;
            Some(Cause { earlier, moment: Some(sent) })
        }),
        _ => None,
    }
}

/// The voter has compared correctly, since the request describes a newer log than the candidate has.
fn overstated_log(
    past: &Past<'_>,
    finding: &Finding,
    moment: usize,
    candidate: NodeId,
    [theirs, own]: [LogEnd; 2],
) -> Option<Cause> {
    let (receipt, request) = doubts::handled(past, finding, moment, RpcKind::RequestVote)?;
    let (index, term) = request.rpc.numbers.last_entry()?;

    let deserves_vote = (Some(term), index) >= (own.term, own.length as i64);
    // Some programs send the length of a log that begins with a dummy entry.
    let overstates = term > theirs.term.unwrap_or_default() || index > theirs.length as i64 + 1;
    if !deserves_vote || !overstates {
        return None;
    }

    let what = Explanation::OverstatedLog { candidate, index, term };
    Some(Cause {
        earlier: Earlier { what, place: deciding_line(request)? },
        moment: past.sending_of(receipt),
    })
}

/// A leader's matchIndex is too high because the follower has accepted a prevLogIndex at which the logs differ.
fn unchecked_request(past: &Past<'_>, leader: Address, follower: NodeId, end: usize) -> Option<Cause> {
    let (raised, matched) = past.back_in(leader, end).find_map(|(nth, record)| match &record.what {
        Happening::Tracks(one) if (one.index, one.follower) == (PeerIndex::Match, follower) => {
            Some((nth, one))
        }
        _ => None,
    })?;
    let replied = past.sending_of(past.receipt_in_step(raised)?)?;
    let (reply, request) = (past.message(replied)?, past.message(messages::request_of(past, replied)?)?);
    let is_acceptance = past.records[replied].process == follower.into()
        && request.rpc.is_request(RpcKind::AppendEntries)
        && !reply.rpc.refuses();
    let (ours, theirs) = (past.state(leader, raised), past.state(follower, past.step_around(replied).end));
    if !is_acceptance || request.rpc.term != ours.term || theirs.term != ours.term || !past.sees_logs(raised)
    {
        return None;
    }
    let previous = request.rpc.numbers.of_append().previous_index?;
    // The program counts prevLogIndex as it counts matchIndex.
    let previous_entry = previous.saturating_add(matched.entry.saturating_sub(matched.value));
    let shared = common_prefix(&ours.log, &theirs.log) as i64;
    if shared >= previous_entry.min(matched.entry) {
        return None;
    }
    Some(Cause::at(replied, Explanation::UncheckedRequest { follower, previous }, deciding_line(reply)?))
}

/// The frames of a stack, the innermost first.
fn frames(place: &SourceLocation) -> impl Iterator<Item = &SourceLocation> {
    std::iter::once(place).chain(&place.callers)
}

/// A handler has sent a rejection, and has stored the entries further down.
fn rejection_without_return(past: &Past<'_>, stored_at: &SourceLocation, moment: usize) -> Option<Cause> {
    let replied = messages::reply_to(past, past.receipt_in_step(moment)?)?;
    let reply = past.message(replied)?;
    // A call's reply only leaves when its handler returns.
    if !reply.rpc.is_response_to(RpcKind::AppendEntries) || !reply.rpc.refuses() || reply.rpc.call.is_some() {
        return None;
    }
    let (rejects, stores) = frames(reply.place.as_deref()?).find_map(|own| {
        let other =
            frames(stored_at).find(|other| other.file == own.file && other.function == own.function)?;
        Some((own, other))
    })?;
    let what = Explanation::WentOnAfterRejecting;
    (rejects.line < stores.line).then(|| Cause::at(replied, what, Rc::new(rejects.clone())))
}

/// The entry at `applied` has reached the service ahead of a snapshot from the leader. The service was at `last`.
fn undelivered_snapshot(
    past: &Past<'_>,
    process: Address,
    last: i64,
    applied: i64,
    end: usize,
) -> Option<Cause> {
    let (saved, snapshot, place) =
        past.back_in(process, end).find_map(|(nth, record)| match &record.what {
            Happening::Saves { snapshot, place } if last < *snapshot && *snapshot < applied => {
                Some((nth, *snapshot, place.clone()))
            }
            _ => None,
        })?;

    let is_from_leader = past.back_in(process, saved).any(|(_, record)| {
        matches!(&record.what, Happening::Receives(request) if request.rpc.is_request(RpcKind::InstallSnapshot))
    });
    // The service may have had that index, and an older message may have taken it back.
    let has_reached_it = past.back_in(process, end).any(|(_, record)| match record.what {
        Happening::Installs { index, .. } => index >= snapshot,
        Happening::Applies { index, .. } => index == snapshot,
        _ => false,
    });
    if !is_from_leader || has_reached_it {
        return None;
    }

    Some(Cause::at(saved, Explanation::SnapshotNotDelivered { index: snapshot }, place?))
}

fn names_snapshot_index(variable: &str) -> bool {
    let name = letters(variable);
    ["includ", "snap", "base"].iter().any(|part| name.contains(part)) && !name.contains("term")
}

/// The line of `Snapshot` that has led to this one.
fn call_in_snapshot(place: &SourceLocation) -> Option<&SourceLocation> {
    frames(place).find(|frame| frame.function.as_deref() == Some("Snapshot"))
}

/// Whether `Snapshot` has set this variable to the index that it saved.
fn is_set_by_snapshot(past: &Past<'_>, variable: &str, end: usize) -> bool {
    past.back(end).any(|(nth, record)| {
        let Happening::Saves { snapshot, place: Some(place) } = &record.what else { return false };
        let is_it = |(name, value): &(String, String)| name == variable && value.parse() == Ok(*snapshot);
        let sets_it = |one: &Record| matches!(&one.what, Happening::Fields(all) if all.iter().any(is_it));
        call_in_snapshot(place).is_some() && past.records[past.step_around(nth)].iter().any(sets_it)
    })
}

/// A restart has found the snapshot on its disk, but no variable has got that snapshot's index back.
fn lost_snapshot_index(past: &Past<'_>, process: Address, end: usize) -> Option<Cause> {
    let Address::Replica(id) = process else { return None };
    let crash = past.last_crash(id, end)?;
    let (saved, index, place) =
        past.back_in(process, crash).find_map(|(nth, record)| match &record.what {
            Happening::Saves { snapshot, place } => Some((nth, *snapshot, place.clone())),
            _ => None,
        })?;
    let reports = past.back_in(process, end).filter(|(_, one)| matches!(one.what, Happening::Fields(_)));
    let (restarted, _) = reports.last()?;
    let [before, mut after] = [crash, restarted + 1].map(|at| moment::fields(past, process, at));
    after.retain(|name, _| names_snapshot_index(name));
    let is_index = |value: &String| value.parse() == Ok(index);
    let is_lost = |(name, value): (&String, &String)| {
        value.parse().is_ok_and(|value: i64| value <= 0)
            && before.get(name).is_some_and(is_index)
            && is_set_by_snapshot(past, name, end)
    };
    if index <= 0 || after.values().any(is_index) || !after.iter().any(is_lost) {
        return None;
    }
    Some(Cause::at(saved, Explanation::SnapshotIndexLost { index }, place?))
}

fn applied_behind_snapshot(past: &Past<'_>, finding: &Finding, end: usize) -> Option<Cause> {
    let behind = BehindSnapshot::find(past, finding.process?, end)?;
    if !behind.explains(past, finding, end) {
        return None;
    }
    let (moment, earlier) = behind.origin(past, end)?;
    Some(Cause { earlier, moment: Some(moment) })
}

/// `Snapshot` has saved the bytes of `holds`, and has noted `index` as their index.
fn snapshot_at_other_index(past: &Past<'_>, index: i64, holds: i64, end: usize) -> Option<Cause> {
    let is_wrong_index =
        |(name, value): &(String, String)| names_snapshot_index(name) && value.parse() == Ok(index);
    let notes_it =
        |record: &Record| matches!(&record.what, Happening::Fields(all) if all.iter().any(is_wrong_index));
    past.back(end).find_map(|(nth, record)| {
        let Happening::Saves { snapshot, place: Some(place) } = &record.what else { return None };
        let call = call_in_snapshot(place)?;
        let step = &past.records[past.step_around(nth)];
        // The same step may also take the snapshot of that index.
        let saves_index =
            |one: &Record| matches!(one.what, Happening::Saves { snapshot, .. } if snapshot == index);
        let is_it = *snapshot == holds && step.iter().any(notes_it) && !step.iter().any(saves_index);
        let what = Explanation::SnapshotAtOtherIndex { given: holds, noted: index };
        is_it.then(|| Cause::at(nth, what, Rc::new(call.clone())))
    })
}

fn last_acceptance(past: &Past<'_>, follower: Address, end: usize) -> Option<Cause> {
    let (nth, reply) = past.back_in(follower, end).find_map(|(nth, record)| {
        let Happening::Sends(reply) = &record.what else { return None };
        let is_to_leader = matches!(reply.rpc.kind, RpcKind::AppendEntries | RpcKind::Heartbeat);
        (is_to_leader && reply.rpc.is_response && !reply.rpc.refuses()).then_some((nth, reply))
    })?;
    Some(Cause::at(nth, Explanation::TimerNotReset, deciding_line(reply)?))
}
