//! Finds out why a follower keeps rejecting its leader's entries. The usual advice, to back up, is wrong for most of the
//! reasons, so each is checked against the requests and the follower's state.

use std::collections::BTreeSet;
use std::rc::Rc;

use crate::engine::process::SourceLocation;
use crate::engine::rpc::{Rpc, RpcKind};
use crate::observe::activity::Exchange;
use crate::observe::state::common_prefix;
use crate::observe::visibility::Need;
use crate::raft::{Micros, NodeId};
use crate::rules::monitor::Monitor;

use super::cause::{Diagnosis, LineOf, Pattern, Rejection, Sample, SmallSteps};
use super::messages::{MIN_REPEATS, Window};

/// A leader that has sent its snapshot this often has tried it in vain.
const MIN_SNAPSHOTS: usize = 3;

/// The AppendEntries that one follower has rejected in a stall.
pub(super) struct Rejections<'a> {
    window: &'a Window<'a>,
    monitor: &'a Monitor,
    leader: NodeId,
    follower: NodeId,
    responses: Vec<&'a Exchange>,
    /// Empty if we cannot tell the rejected requests from the accepted ones.
    requests: Vec<&'a Exchange>,
}

fn previous_index(request: &Exchange) -> Option<i64> {
    request.rpc.numbers.of_append().previous_index
}

fn previous_term(request: &Exchange) -> Option<i64> {
    request.rpc.numbers.of_append().previous_term
}

/// Whether a call is about the position before the first entry, where all logs match.
pub(super) fn is_at_start_of_log(rpc: &Rpc) -> bool {
    let asked = rpc.numbers.of_append();
    rpc.call.is_some()
        && asked.previous_index.is_some_and(|index| index <= 0)
        && asked.previous_term.is_none_or(|term| term <= 0)
}

/// The request's prevLogIndex if the two logs match there, whether the program counts its entries from 0 or from 1.
pub(super) fn matching_index(
    monitor: &Monitor,
    leader: NodeId,
    follower: NodeId,
    request: &Exchange,
) -> Option<i64> {
    // This needs no log, which we may not have recognized yet.
    if is_at_start_of_log(&request.rpc) && monitor.services.of_replicas[follower.index()].saved == 0 {
        return previous_index(request);
    }

    let log = &monitor.state(leader).log;
    let mut shared = 0;
    if monitor.visibility.has(Need::LOG) && monitor.visibility.has(Need::TermsOfEntries) {
        shared = common_prefix(log, &monitor.state(follower).log);
    }

    let (previous, term) = (previous_index(request)?, previous_term(request));
    let next_term = log.get(shared).and_then(|entry| entry.term);
    let names_last_shared = match shared {
        0 => term == Some(0) && next_term > Some(0),
        // The lab counts from 1, and the term rules out that this program means the next entry.
        _ => request.rpc.call.is_some() && term == log[shared - 1].term && term != next_term,
    };
    (previous < shared as i64 || previous == shared as i64 && names_last_shared).then_some(previous)
}

impl<'a> Rejections<'a> {
    pub fn new(window: &'a Window<'a>, monitor: &'a Monitor, leader: NodeId, follower: NodeId) -> Self {
        let (responses, others): (Vec<_>, Vec<_>) = window
            .between(follower, leader)
            .filter(|one| one.rpc.is_response_to(RpcKind::AppendEntries))
            .partition(|one| one.rpc.refuses());
        let rejected_calls = BTreeSet::from_iter(responses.iter().filter_map(|one| one.rpc.call));
        let is_rejected = |request: &&Exchange| match request.rpc.call {
            Some(call) => rejected_calls.contains(&call),
            None => others.is_empty(),
        };
        let requests = window
            .between(leader, follower)
            .filter(|one| one.rpc.is_request(RpcKind::AppendEntries))
            .filter(is_rejected)
            .collect();
        Self { window, monitor, leader, follower, responses, requests }
    }

    pub const fn count(&self) -> usize {
        self.responses.len()
    }

    /// Adds the reason, the lines, and the rejected request that the report is to show.
    pub fn explain(&self, mut found: Diagnosis) -> Diagnosis {
        let last = self.responses.last().copied();
        let Some(response) = self.response_to_repeat(&found.cause.pattern).or(last) else { return found };
        let request = self.request_of(response);
        let reason = self.reason();
        let is_about_backing_up = matches!(
            reason,
            Rejection::BelowSnapshot { .. }
                | Rejection::AfterSnapshot { .. }
                | Rejection::BacksUpInVain
                | Rejection::BacksUpByOne(_)
        );
        let (line_of, place) = match self.lowering_line().or_else(|| self.lowered_too_far(reason)) {
            Some(line) if is_about_backing_up => (LineOf::LowersNextIndex, Some(line)),
            _ => (LineOf::RejectedCall, request.and_then(|one| one.place.clone())),
        };
        found.cause.rejection = Some(reason);
        if let Some(accepted) = self.last_acceptance() {
            found.cause.only_rejects_from = accepted.after(Micros(1));
        }
        found.cause.line_of = place.is_some().then_some(line_of);
        found.cause.samples = request.into_iter().chain([response]).map(Sample::of).collect();
        Diagnosis { cause: found.cause, place, answered_at: response.place.clone(), timer_set_at: None }
    }

    /// None if the follower keeps accepting some requests.
    fn last_acceptance(&self) -> Option<Micros> {
        let mut sent = self.window.between(self.follower, self.leader);
        let last = sent.rfind(|one| one.rpc.is_response_to(RpcKind::AppendEntries) && !one.rpc.refuses())?;

        let later = self.responses.iter().filter(|one| one.at > last.at).count();
        (2 * later > self.count()).then_some(last.at)
    }

    /// The last rejection of the request that the finding quotes. The follower may reject other requests too.
    fn response_to_repeat(&self, pattern: &Pattern) -> Option<&'a Exchange> {
        let Pattern::Repeats { numbers, .. } = pattern else { return None };
        let repeats = self.requests.iter().filter(|one| one.rpc.numbers.named() == numbers.as_slice());
        let calls = BTreeSet::from_iter(repeats.filter_map(|one| one.rpc.call));

        self.responses.iter().copied().rfind(|one| one.rpc.call.is_some_and(|call| calls.contains(&call)))
    }

    /// Without numbered calls, this is the latest request before the response. Heartbeats come second, since a follower
    /// may accept them.
    fn request_of(&self, response: &Exchange) -> Option<&'a Exchange> {
        let mut earlier = self.window.between(self.leader, self.follower).filter(|one| {
            one.rpc.is_request(RpcKind::AppendEntries)
                && one.at <= response.at
                && one.rpc.call == response.rpc.call
        });
        let with_entries = earlier.clone().rfind(|one| one.rpc.last_command.is_some());
        with_entries.or_else(|| earlier.next_back())
    }

    /// The line that lowers nextIndex, if it still does. An older one ran before the stall.
    fn lowering_line(&self) -> Option<Rc<SourceLocation>> {
        let link = self.monitor.trail.links.get(&(self.leader, self.follower))?;
        link.next_index.line().filter(|_| link.rejections_since_lowered < MIN_REPEATS)
    }

    /// A leader that backs up below the follower's snapshot may reach the start of its log long before the stall is
    /// diagnosed.
    fn lowered_too_far(&self, reason: Rejection) -> Option<Rc<SourceLocation>> {
        let link = self.monitor.trail.links.get(&(self.leader, self.follower))?;
        link.next_index
            .line()
            .filter(|_| link.is_lowered && matches!(reason, Rejection::BelowSnapshot { .. }))
    }

    fn reason(&self) -> Rejection {
        let (leader, follower) = (self.monitor.state(self.leader), self.monitor.state(self.follower));
        if let (Some(own), Some(term)) = (leader.term, follower.term)
            && term > own
        {
            return Rejection::HigherTerm { term };
        }

        let previous: Option<Vec<i64>> = self.requests.iter().map(|one| previous_index(one)).collect();
        let previous = previous.unwrap_or_default();
        let snapshot = self.monitor.services.of_replicas[self.follower.index()].saved;
        if let Some(&highest) = previous.iter().max()
            && snapshot > 0
            && highest < snapshot
        {
            return Rejection::BelowSnapshot { previous: highest, snapshot };
        }

        let sent = self.window.between(self.leader, self.follower);
        let snapshots = sent.filter(|one| one.rpc.is_request(RpcKind::InstallSnapshot)).count();
        if snapshots >= MIN_SNAPSHOTS {
            return Rejection::AfterSnapshot { snapshots };
        }
        // The follower's log may have changed during the stall, so only the latest requests count.
        let mut latest = self.requests.iter().rev().take(MIN_REPEATS);
        if let Some(previous) =
            latest.find_map(|one| matching_index(self.monitor, self.leader, self.follower, one))
        {
            return Rejection::LogsMatch { previous };
        }
        // A leader that has started over, or has stopped at one index, is not just slow.
        if let Some(steps) = SmallSteps::among(&previous.iter().copied().collect())
            && previous.iter().rev().skip(MIN_REPEATS).all(|&index| index > steps.lowest)
        {
            return Rejection::BacksUpByOne(steps);
        }
        if self.lowering_line().is_some() || previous.windows(2).any(|two| two[1] < two[0]) {
            return Rejection::BacksUpInVain;
        }
        if previous.last().is_some_and(|&index| index <= 0) {
            return Rejection::AtFirstIndex;
        }
        if !previous.is_empty() || self.are_all_the_same() {
            return Rejection::NeverBacksUp;
        }
        Rejection::Unknown
    }

    fn are_all_the_same(&self) -> bool {
        let Some(first) = self.requests.first() else { return false };
        !first.rpc.numbers.named().is_empty()
            && self.requests.iter().all(|one| one.rpc.numbers == first.rpc.numbers)
    }
}
