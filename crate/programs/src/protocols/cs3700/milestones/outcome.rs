//! What a run has shown of one milestone so far, and the judgments that several milestones share.

use crate::protocols::cs3700::causes::problem::Problem;
use crate::protocols::cs3700::causes::view::View;
use crate::protocols::cs3700::causes::{elections, requests};
use crate::raft::Micros;
use crate::report::words::seconds;

/// A request may wait this long, for example for a batch to fill.
pub const PATIENCE: Micros = Micros(4_000_000);

/// Fewer requests than this show nothing.
pub const MIN_REQUESTS: usize = 3;

/// A replica that leads this long has won its election.
const STABLE: Micros = Micros(2_000_000);

/// So many leaders in a row that do not last outweigh an earlier one that did.
const MANY_LEADERS: usize = 8;

pub enum MilestoneOutcome {
    Passed,
    Failed(Problem),
    /// A mistake that the CS 3700 grader accepts, with a few words for the milestone's row.
    Warning(Problem, &'static str),
    /// Fails unless the rest of the run changes that.
    Overdue(Problem),
    /// Says why it cannot be judged, unless the rest of the run changes that.
    Unknown(&'static str),
}

impl MilestoneOutcome {
    /// Lets a judgment go on only if this part of it has passed.
    pub fn and_then(self, next: impl FnOnce() -> Self) -> Self {
        if matches!(self, Self::Passed) { next() } else { self }
    }
}

/// Like CS 3700, this lets half of the operations go unanswered. `what` is their name in the plural.
pub fn serves(view: &View<'_>, operations: &[usize], what: &str) -> MilestoneOutcome {
    let is_served = |number: &usize| view.operation(*number).returned.is_some();
    let served = operations.iter().copied().filter(is_served).count();
    if served >= MIN_REQUESTS && 2 * served >= operations.len() {
        return MilestoneOutcome::Passed;
    }

    let is_due = |number: &usize| view.operation(*number).invoked.after(PATIENCE) <= view.run.now;
    let overdue =
        Vec::from_iter(operations.iter().copied().filter(|number| is_due(number) && !is_served(number)));
    if overdue.len() >= MIN_REQUESTS
        && overdue.len() > served
        && let Some(problem) = requests::unserved(view, &overdue)
    {
        let count = format!("{} of {} {what} get no \"ok\".", operations.len() - served, operations.len());
        return MilestoneOutcome::Overdue(problem.after(&count));
    }
    MilestoneOutcome::Unknown("the run had too few such requests")
}

/// Whether a replica leads at some time after `since`.
pub fn elects(view: &View<'_>, since: Micros) -> MilestoneOutcome {
    let leaders = view.leaders(since);
    let has_peer_messages =
        view.peer_messages(since).any(|one| view.is_up(one.from) && !one.arrivals.is_empty());
    let works = view.has_served(since) && has_peer_messages;

    let Some(last) = leaders.last() else {
        let mut answers = view.transcript.attempts.iter().filter_map(|attempt| view.answer(attempt));
        let names_leader = answers.any(|one| one.at >= since && one.leader.is_some_and(|id| view.is_up(id)));
        if works || (names_leader && !has_peer_messages) {
            return MilestoneOutcome::Unknown("no replica names itself in the \"leader\" field");
        }
        return MilestoneOutcome::Overdue(
            elections::no_leader(view, since).after("No replica acts as the leader."),
        );
    };

    let ends = Vec::from_iter(leaders.iter().skip(1).map(|next| next.at).chain([view.run.now]));
    let stable = leaders.iter().zip(ends).rposition(|(claim, end)| claim.at.after(STABLE) <= end);
    if stable.is_some() && !has_peer_messages {
        return MilestoneOutcome::Unknown("a replica leads, but without any message between replicas");
    }

    // A leader may only have lasted while the cluster was idle.
    let unstable = &leaders[stable.map_or(0, |nth| nth + 1)..];
    if works || (stable.is_some() && unstable.len() < MANY_LEADERS) {
        return MilestoneOutcome::Passed;
    }

    let [first, second, _, _, ..] = unstable[..] else {
        return MilestoneOutcome::Unknown("a leader appeared too late");
    };
    let text = format!(
        "No leader lasts for 2 s: from {} to {}, the replica that acts as the leader changes {} times.",
        seconds(first.at),
        seconds(last.at),
        unstable.len() - 1,
    );
    MilestoneOutcome::Overdue(elections::takeover(view, first, second).after(&text))
}
