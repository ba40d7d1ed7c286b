//! The milestones of a run in which the leader crashes, and of one with a partition.

use std::ops::Range;

use crate::observe::history::Operation;
use crate::protocols::cs3700::causes::problem::Problem;
use crate::protocols::cs3700::causes::requests;
use crate::protocols::cs3700::causes::view::View;
use crate::protocols::cs3700::transcript::{Input, MessageRecord};
use crate::raft::{Micros, NodeId};
use crate::report::words::{counted, list, seconds};

use super::outcome::{MIN_REQUESTS, MilestoneOutcome, PATIENCE, elects, serves};

/// When the clients start, the fault strikes, and the partition ends.
pub const START: Micros = Micros(5_000_000);
pub const FAULT: Micros = Micros(8_000_000);
pub const HEAL: Micros = Micros(12_000_000);

/// When a partition cuts off two followers, in the run whose leaders crash afterwards.
pub const FOLLOWERS_CUT_OFF: Range<Micros> = Micros(6_000_000)..Micros(10_000_000);

/// The cluster has had time to notice the end of the partition.
const SETTLED: Micros = Micros(13_000_000);

/// A replica that rejects this many messages in a row, for longer than [`PATIENCE`], is stuck.
const MANY_REJECTIONS: usize = 10;

const STAYS_BEHIND: &str = "a replica stays behind, but the course's grader accepts that";

const NO_CRASH: &str = "the grader could not tell from the \"leader\" fields which replica to crash";

pub fn leader_by(view: &View<'_>, time: Micros) -> Option<NodeId> {
    let claim = view.transcript.messages.iter().rfind(|one| one.is_claim && one.at <= time)?;
    Some(claim.from)
}

fn leader_crash(view: &View<'_>) -> Option<(Micros, NodeId)> {
    let &(at, crashed) = view.transcript.crashes.first()?;
    (leader_by(view, at)? == crashed).then_some((at, crashed))
}

/// The leader, if the partition has left it with the majority. No logs conflict then.
pub fn spared_leader(view: &View<'_>) -> Option<NodeId> {
    leader_by(view, FAULT).filter(|&leader| view.transcript.majority_side.contains(leader))
}

/// Tells a problem's reader what has happened before it.
fn in_context(outcome: MilestoneOutcome, sentence: &str) -> MilestoneOutcome {
    match outcome {
        MilestoneOutcome::Failed(problem) => MilestoneOutcome::Failed(problem.after(sentence)),
        MilestoneOutcome::Overdue(problem) => MilestoneOutcome::Overdue(problem.after(sentence)),
        MilestoneOutcome::Warning(problem, note) => MilestoneOutcome::Warning(problem.after(sentence), note),
        other => other,
    }
}

fn after_crash(view: &View<'_>, judge: fn(&View<'_>, Micros) -> MilestoneOutcome) -> MilestoneOutcome {
    let Some((at, leader)) = leader_crash(view) else { return MilestoneOutcome::Unknown(NO_CRASH) };
    in_context(judge(view, at), &format!("The leader, {}, crashes at {}.", view.name(leader), seconds(at)))
}

pub fn elects_again(view: &View<'_>) -> MilestoneOutcome {
    after_crash(view, elects)
}

/// Whether another replica has acted as the leader between the crash and `time`, even if it has exited since.
pub fn has_new_leader_before(view: &View<'_>, time: Micros) -> bool {
    let Some((crash, old)) = leader_crash(view) else { return false };
    view.peer_messages(crash).any(|one| one.is_claim && one.from != old && one.at < time)
}

pub fn keeps_data(view: &View<'_>) -> MilestoneOutcome {
    after_crash(view, |view, crash| {
        if let Some(problem) = requests::wrong_value(view, &view.operations(&|one| one.invoked >= crash)) {
            return MilestoneOutcome::Failed(problem);
        }

        // Requests may get lost until there is a new leader.
        let elected = view.leaders(crash).first().map_or(crash, |claim| claim.at);
        let is_old = |get: &Operation| {
            let mut earlier = view.history.puts(&get.request.key).filter(|put| put.invoked <= get.invoked);
            earlier.all(|put| put.invoked < crash)
        };
        let puts = view.operations(&|one| one.invoked >= elected && one.request.value.is_some());
        let gets =
            view.operations(&|one| one.invoked >= elected && one.request.value.is_none() && is_old(one));
        serves(view, &puts, "puts after the election").and_then(|| serves(view, &gets, "gets of older keys"))
    })
}

pub fn repairs_log(view: &View<'_>) -> MilestoneOutcome {
    let puts = view.operations(&|one| one.invoked >= SETTLED && one.request.value.is_some());
    let gets = view.operations(&|one| one.invoked >= SETTLED && one.request.value.is_none());
    let outcome =
        match requests::wrong_value(view, &gets) {
            Some(problem) => MilestoneOutcome::Failed(problem),
            None => serves(view, &puts, "later puts")
                .and_then(|| serves(view, &gets, "later gets"))
                .and_then(|| match all_catch_up(view) {
                    MilestoneOutcome::Overdue(problem) if view.run.is_over => {
                        MilestoneOutcome::Warning(problem, STAYS_BEHIND)
                    }
                    other => other,
                }),
        };

    match leader_by(view, FAULT).filter(|_| spared_leader(view).is_none()) {
        Some(leader) => {
            let name = view.name(leader);
            in_context(
                outcome,
                &format!("A partition cuts off the leader, {name}, and one follower from 8 s to 12 s."),
            )
        }
        None => in_context(outcome, "A partition cuts off two replicas from 8 s to 12 s.").and_then(|| {
            MilestoneOutcome::Unknown("the partition did not cut off a leader, so no logs conflicted")
        }),
    }
}

/// A replica that has not caught up does no harm until it leads, so this run crashes leaders after the partition.
/// It only looks for harm: a program may be too slow to serve clients between those crashes.
pub fn keeps_missed_values(view: &View<'_>) -> MilestoneOutcome {
    let reads_missed_value = |get: &Operation| {
        let earlier = view.history.puts(&get.request.key).filter(|put| put.returned_at() <= get.invoked);
        earlier.map(Operation::returned_at).max().is_some_and(|at| FOLLOWERS_CUT_OFF.contains(&at))
    };
    let gets = view.operations(&|one| one.request.value.is_none() && reads_missed_value(one));
    let Some(problem) = requests::wrong_value(view, &gets) else {
        return if view.run.is_over {
            MilestoneOutcome::Passed
        } else {
            MilestoneOutcome::Unknown("the run has not ended")
        };
    };

    let cut_off = view.adapter.names.all().without(view.transcript.majority_side);
    let mut faults = format!(
        "A partition cuts off {} from {} to {}.",
        list(cut_off.iter().map(|id| view.name(id))),
        seconds(FOLLOWERS_CUT_OFF.start),
        seconds(FOLLOWERS_CUT_OFF.end),
    );
    for &(at, crashed) in view.transcript.crashes.iter().filter(|(at, _)| *at <= problem.at) {
        faults.push_str(&format!(" {} crashes at {}.", view.name(crashed), seconds(at)));
    }
    MilestoneOutcome::Failed(problem.after(&faults))
}

/// The values that were put and acknowledged in this time. A snapshot would leave out those that were overwritten.
fn lasting_values<'a>(view: &View<'a>, from: Micros, to: Micros) -> Vec<&'a str> {
    let is_last =
        |put: &Operation| view.history.puts(&put.request.key).all(|other| other.invoked <= put.invoked);
    let puts = view.operations(&|put| put.invoked >= from && put.returned_at() < to && is_last(put));
    puts.into_iter().filter_map(|put| view.operation(put).request.value.as_deref()).collect()
}

fn all_catch_up(view: &View<'_>) -> MilestoneOutcome {
    let replicas = view.adapter.names.all();
    let had_by =
        |replica, value: &str, time| view.transcript.receipt(replica, value).is_some_and(|at| at < time);

    // A program may encode its entries, or send them to no more than a majority.
    let mut values = view.history.operations().iter().filter_map(|put| put.request.value.as_deref());
    if !values.any(|value| replicas.iter().all(|id| had_by(id, value, FAULT))) {
        return MilestoneOutcome::Unknown(
            "no value was seen to reach all replicas, even before the partition",
        );
    }

    let mut outcome =
        MilestoneOutcome::Unknown("no cut-off replica missed an acknowledged value that is still current");
    for replica in replicas.without(view.transcript.majority_side).iter() {
        let mut missed = lasting_values(view, FAULT, HEAL);
        missed.retain(|value| !had_by(replica, value, HEAL));
        if !missed.is_empty() {
            outcome = catches_up(view, replica, &missed);
            if !matches!(outcome, MilestoneOutcome::Passed) {
                break;
            }
        }
    }
    outcome
}

/// A replica that has been sent all that it missed has no reason left to reject the leader's messages.
fn keeps_rejecting(
    view: &View<'_>,
    replica: NodeId,
    missed: &[&str],
    responses: &[&MessageRecord],
) -> Option<Problem> {
    let complete_at = missed.iter().filter_map(|value| view.transcript.receipt(replica, value)).max()?;
    let later = Vec::from_iter(responses.iter().filter(|one| one.at >= complete_at && one.is_response));
    let last = later.last()?;

    if later.len() < MANY_REJECTIONS
        || last.at < complete_at.after(PATIENCE)
        || !later.iter().all(|one| one.refuses)
    {
        return None;
    }

    let text = format!(
        "{} has been sent the values that it missed by {}, but all of its {} responses since then are rejections. \
         Check that the leader backs up to an entry that matches, and that a follower replaces conflicting entries.",
        view.name(replica),
        seconds(complete_at),
        later.len(),
    );
    Some(Problem::new(later[0].at, text).marking(view.sender(later[0])))
}

/// Whether a replica has received the oldest value that it missed, and most of those from after the partition.
fn has_only_gap(view: &View<'_>, replica: NodeId, missed: &[&str]) -> bool {
    let has = |value: &&str| view.transcript.receipt(replica, value).is_some();
    let later = lasting_values(view, SETTLED, view.run.now);

    // A client may have sent it some of the later values itself.
    missed.first().is_some_and(has) && 2 * later.iter().filter(|value| has(value)).count() > later.len()
}

fn catches_up(view: &View<'_>, replica: NodeId, missed: &[&str]) -> MilestoneOutcome {
    let transcript = view.transcript;
    let received = missed.iter().filter(|value| transcript.receipt(replica, value).is_some()).count();
    let responses =
        Vec::from_iter(view.peer_messages(HEAL).filter(|one| one.from == replica && !one.is_of_election));
    let still_rejects = responses.iter().rev().take(MIN_REQUESTS).any(|one| one.refuses);
    if received == missed.len() && !still_rejects {
        return MilestoneOutcome::Passed;
    }

    if received == missed.len()
        && let Some(problem) = keeps_rejecting(view, replica, missed, &responses)
    {
        return MilestoneOutcome::Overdue(problem);
    }

    // A type of message that only appears now may be a snapshot that we cannot read.
    let usual = Vec::from_iter(view.peer_messages(Micros::ZERO).take_while(|one| one.at < FAULT));
    let is_new_type =
        |message: &MessageRecord| message.is_claim && usual.iter().all(|one| one.name != message.name);
    let gets_new_type = view.steps_of(replica, 0).any(|step| match transcript.steps[step].input {
        Input::Message(number) => is_new_type(&transcript.messages[number]),
        _ => false,
    });
    if received == missed.len() || gets_new_type {
        return MilestoneOutcome::Unknown("the messages do not show that the cut-off replicas caught up");
    }

    let text = format!(
        "{} misses {}, which no message has brought it by {}.",
        view.name(replica),
        counted(missed.len() - received, "acknowledged value"),
        seconds(view.run.now),
    );
    let mut problem = Problem::new(HEAL, text);

    // A replica that leads for a while, or denies a vote, says nothing about its log with that.
    let settled = || responses.iter().filter(|one| one.at >= SETTLED && !one.is_claim);
    let rejects_leader =
        |one: &&&MessageRecord| one.refuses && view.received(one.step).is_none_or(|cause| cause.is_claim);

    if has_only_gap(view, replica, missed) {
        problem.text.push_str(
            " It has received older and newer values. Check that followers \
             keep the entries that they have acknowledged, and that only an up-to-date log gets a vote.",
        );
    } else if let Some(&arrival) = settled().filter(rejects_leader).find_map(|one| one.arrivals.first()) {
        problem
            .text
            .push_str(" It sends rejections. Check that the leader then goes back, and sends those entries.");
        problem.lookups = view.handling(arrival);
    } else if let Some(response) = settled().next() {
        problem.text.push_str(&format!(
            " It sends {}. Check that it reports a gap in its log, and that the leader fills it.",
            response.name
        ));
        problem.lookups.extend(view.sender(response));
    } else {
        let from_leader =
            view.peer_messages(SETTLED).filter(|one| one.is_claim).flat_map(|one| &one.arrivals);
        if let Some(step) = from_leader.copied().find(|&step| transcript.steps[step].replica == replica) {
            problem.text.push_str(" It hears from the leader, but does not respond.");
            problem.lookups = view.handling(step);
        }
    }
    MilestoneOutcome::Overdue(problem)
}
