//! Finds a follower whose log repair (§5.3) takes up a stall, even if leaders change meanwhile or the repair ends at last.

use std::collections::{BTreeMap, BTreeSet};

use crate::engine::rpc::RpcKind;
use crate::observe::activity::Exchange;
use crate::raft::{Micros, NodeId};
use crate::rules::monitor::Monitor;

use super::cause::{Diagnosis, LineOf, Pattern, Rejection, Sample, SmallSteps, Stage};
use super::heartbeats::SHORTEST_TIMEOUT;
use super::messages::{MIN_ELECTIONS, MIN_REPEATS, Window};
use super::rejections::{is_at_start_of_log, matching_index};

/// A few rejections are normal after every change of leader.
const MIN_REJECTIONS: usize = 5;
const TIME_TO_CATCH_UP: Micros = Micros(2_000_000);

/// The AppendEntries that one follower has rejected in a row.
pub(super) struct Repair<'a> {
    follower: NodeId,
    rejections: Vec<&'a Exchange>,
    /// The microseconds that it has taken, without those between two leaders.
    length: u64,
    is_finished: bool,
    /// A rejected prevLogIndex before the first entry, where all logs match.
    rejected_start: Option<i64>,
    /// How many elections the follower has started right after a rejection.
    own_elections: usize,
}

impl<'a> Repair<'a> {
    const fn new(follower: NodeId) -> Self {
        Self {
            follower,
            rejections: Vec::new(),
            length: 0,
            is_finished: false,
            rejected_start: None,
            own_elections: 0,
        }
    }

    /// Elections and rejections go together, so the time that each has taken decides which one is the cause.
    pub fn behind_stall(window: &Window<'a>) -> Option<Self> {
        // One follower explains nothing if the others are enough.
        if window.needed? < window.up.len() {
            return None;
        }
        let half = window.to.0.saturating_sub(window.from.0) / 2;
        let is_mostly_led = time_with_leader(window) >= half;
        let all = window.up.iter().flat_map(|follower| Self::all_of(window, follower));
        all.filter(|one| one.rejections.len() >= MIN_REJECTIONS)
            .filter(|one| {
                one.length >= half || !one.is_finished && (is_mostly_led || one.interruptions() > 0)
            })
            .max_by_key(|one| (!one.is_finished, one.rejections.len()))
    }

    /// A single one may have lost the race with a heartbeat.
    const fn interruptions(&self) -> usize {
        if self.own_elections < MIN_ELECTIONS { 0 } else { self.own_elections }
    }

    fn all_of(window: &Window<'a>, follower: NodeId) -> Vec<Self> {
        let mut all = Vec::new();
        let mut open = Self::new(follower);
        let mut own_term = None;
        for sent in window.exchanges.iter().filter(|one| one.from == follower) {
            let rpc = &sent.rpc;
            let has_just_answered =
                open.rejections.last().is_some_and(|last| sent.at < last.at.after(SHORTEST_TIMEOUT));
            if rpc.is_request(RpcKind::RequestVote) && rpc.term > own_term && has_just_answered {
                open.own_elections += 1;
            }

            if rpc.kind != RpcKind::PreVote {
                own_term = own_term.max(rpc.term);
            }
            // A follower rightly rejects a leader of an earlier term.
            if !rpc.is_response_to(RpcKind::AppendEntries) || rpc.term < own_term {
                continue;
            }
            if rpc.refuses() {
                if is_at_start_of_log(rpc) {
                    open.rejected_start = rpc.numbers.of_append().previous_index;
                }
                if let Some(last) = open.rejections.last().filter(|last| last.rpc.term == rpc.term) {
                    open.length += sent.at.0.saturating_sub(last.at.0);
                }
                open.rejections.push(sent);
            } else if !open.rejections.is_empty() && !rpc.answers_without_check() {
                all.push(Self { is_finished: true, ..open });
                open = Self::new(follower);
            }
        }
        all.push(open);

        // Such a follower is not being repaired. `Rejections` explains it, unless its elections keep changing the leader.
        if all.iter().any(|one| one.rejected_start.is_some()) {
            all.retain(|one| one.interruptions() > 0);
        }
        all
    }

    /// Whether another diagnosis says more than this one could.
    pub fn yields_to(&self, found: &Diagnosis) -> bool {
        match found.cause.pattern {
            // Its reason rests on the logs as they are now, so it does not hold for a finished repair.
            Pattern::Stuck { stage: Stage::Rejected { .. }, peer, .. } => {
                peer != self.follower || !self.is_finished
            }
            // After a late repair, nobody has had the time to commit and apply.
            Pattern::Stuck { .. } if self.is_finished => {
                self.rejections.last().is_some_and(|last| last.at.after(TIME_TO_CATCH_UP) < found.cause.to)
            }
            Pattern::Stuck { .. } => found.cause.held.is_some(),
            _ => false,
        }
    }

    pub fn diagnosis(&self, window: &Window<'_>, monitor: &Monitor) -> Option<Diagnosis> {
        let (first, last) = (self.rejections.first()?, self.rejections.last()?);
        let leader = last.to.iter().next()?;
        let request = window.between(leader, self.follower).rfind(|one| {
            one.rpc.is_request(RpcKind::AppendEntries) && one.at <= last.at && one.rpc.call == last.rpc.call
        });
        let reason = self.needless_rejection(monitor).unwrap_or_else(|| self.reason());
        let lowered =
            monitor.trail.links.get(&(leader, self.follower)).and_then(|link| link.next_index.line());
        let (line_of, place) = match lowered {
            Some(line)
                if !matches!(
                    reason,
                    Rejection::NeverBacksUp | Rejection::AtFirstIndex | Rejection::LogsMatch { .. }
                ) =>
            {
                (LineOf::LowersNextIndex, Some(line))
            }
            _ => (LineOf::RejectedCall, request.and_then(|one| one.place.clone())),
        };
        let stage = Stage::Repairing { rejections: self.rejections.len() };
        let mut found = window.diagnosis(Pattern::Stuck { leader, peer: self.follower, stage }, place);
        (found.cause.from, found.cause.to) = (first.at, last.at);
        found.cause.rejection = Some(reason);
        found.cause.interruptions = u16::try_from(self.interruptions()).unwrap_or(u16::MAX);
        found.cause.line_of = found.place.is_some().then_some(line_of);
        found.cause.samples = request.into_iter().chain([*last]).map(Sample::of).collect();
        found.answered_at.clone_from(&last.place);
        Some(found)
    }

    /// The logs are those at the end of the stall, so they say nothing about a repair that has finished.
    fn needless_rejection(&self, monitor: &Monitor) -> Option<Rejection> {
        let snapshot = monitor.services.of_replicas[self.follower.index()].saved;
        let latest = self
            .rejections
            .iter()
            .rev()
            .take(MIN_REPEATS)
            .filter(|one| !self.is_finished && one.rpc.call.is_some());

        let mut matching =
            latest.filter_map(|one| matching_index(monitor, one.to.iter().next()?, self.follower, one));
        let previous = matching.find(|&previous| previous >= snapshot);
        previous
            .or(self.rejected_start)
            .filter(|&previous| previous >= snapshot || snapshot == 0)
            .map(|previous| Rejection::LogsMatch { previous })
    }

    fn reason(&self) -> Rejection {
        // Each leader starts over. Only the response to a call has the numbers of its request.
        let mut by_term = BTreeMap::<_, BTreeSet<i64>>::new();
        for one in self.rejections.iter().filter(|one| one.rpc.call.is_some()) {
            by_term.entry(one.rpc.term).or_default().extend(one.rpc.numbers.of_append().previous_index);
        }
        let most_tried = by_term.into_values().max_by_key(BTreeSet::len).unwrap_or_default();
        match most_tried.len() {
            0 => Rejection::Unknown,
            1 if most_tried.iter().all(|&index| index <= 0) => Rejection::AtFirstIndex,
            1 if !self.is_finished && self.length > 0 => Rejection::NeverBacksUp,
            _ => SmallSteps::among(&most_tried).map_or(Rejection::BacksUpSlowly, Rejection::BacksUpByOne),
        }
    }
}

/// In microseconds: for each term, from its leader's first request to its last.
fn time_with_leader(window: &Window<'_>) -> u64 {
    let mut spans = BTreeMap::new();
    for one in window.exchanges.iter().filter(|one| one.rpc.is_from_leader()) {
        spans.entry(one.rpc.term).or_insert((one.at, one.at)).1 = one.at;
    }
    spans.values().map(|(first, last)| last.0.saturating_sub(first.0)).sum()
}
