//! Which entries, terms and replicas a finding is about. A finding that affects nothing is about what its step has changed.

use crate::observe::journal::Happening;
use crate::raft::{NodeId, NodeSet};
use crate::rules::description::Affects;
use crate::rules::finding::{Finding, Kind, MissedPut};
use crate::rules::ready_bug::ReadyBug;
use crate::rules::stalls::{Pattern, Sample, StallCause};

use super::past::Past;

#[derive(Default)]
pub struct Subject {
    /// Counted from 1.
    pub entries: Vec<usize>,
    /// The term whose votes matter.
    pub election: Option<i64>,
    /// The answer that a client got.
    pub read: Option<String>,
    /// The replicas between which a request repeats.
    pub leader: Option<NodeId>,
    pub follower: Option<NodeId>,
    /// The follower whose matchIndex or nextIndex a lead is about.
    pub tracked: Option<NodeId>,
    /// The messages that the cause of a stall names. If there are any, no other message stands for the stall.
    pub samples: Vec<Sample>,
    /// The replicas that have no part in a stall.
    pub disconnected: NodeSet,
    /// Whether the finding's line ran in an earlier step than the one that showed the finding.
    pub shows_later: bool,
    pub is_restart: bool,
    pub is_stall: bool,
    /// Whether the stall is that of a follower that keeps rejecting entries.
    pub is_rejection: bool,
    /// Whether it is about what a replica hands to its service.
    pub is_about_service: bool,
}

impl Subject {
    pub fn of(finding: &Finding, past: &Past<'_>, end: usize) -> Self {
        let entries = |entries: &[usize]| Self { entries: entries.to_vec(), ..Self::default() };
        let election = |term: i64| Self { election: Some(term), shows_later: true, ..Self::default() };
        let service = |index: i64| Self {
            entries: usize::try_from(index).into_iter().collect(),
            is_about_service: true,
            ..Self::default()
        };
        let holding = |value: &str| Self { entries: entry_with(value, past, end), ..Self::default() };
        let answer = |read: &String, put: Self| Self { read: Some(read.clone()), shows_later: true, ..put };

        let affected = match finding.kind.describe().affects {
            Affects::Nothing | Affects::Terms(_) => Self::default(),
            Affects::Entry(entry) | Affects::MissingUpTo(entry) => entries(&[entry]),
            Affects::Tail { entry, other } => entries(&[other, entry]),
            Affects::AppliedEntry(index) | Affects::Delivery(index) => service(index),
            Affects::Election(term) => election(term),
            Affects::OwnVote(ends) => Self {
                entries: ends.to_vec(),
                election: finding.process.and_then(|voter| past.state(voter, end).term),
                ..election(0)
            },
        };

        // These reports show more than the finding affects.
        let mut subject = match &finding.kind {
            &Kind::CommittedLost { entry, term } => Self { entries: vec![entry], ..election(term) },
            Kind::TermForgotten { .. } | Kind::VoteForgotten { .. } | Kind::LogForgotten { .. } => {
                Self { is_restart: true, ..affected }
            }
            Kind::Ready(ReadyBug::Stall(stall)) => Self::of_stall(stall.why.as_ref(), stall.leader),
            &Kind::Ready(
                ReadyBug::CommitPastLog { index, last: other }
                | ReadyBug::Gap { index, last: other }
                | ReadyBug::OutOfOrder { index, applied: other }
                | ReadyBug::OldSnapshot { index, applied: other }
                | ReadyBug::StaleRead { index, applied: other, .. },
            ) => entries(&[other, index]),
            Kind::EarlyAnswer { value, .. } => holding(value),
            Kind::StaleRead(MissedPut { read, value, .. }) | Kind::LostPut(MissedPut { read, value, .. }) => {
                answer(read, holding(value))
            }
            Kind::NeverPut { read, .. } | Kind::NotLinearizable { read, .. } => answer(read, Self::default()),
            Kind::NeverServed { why, .. } | Kind::NoProgress { why, .. } | Kind::NotCommitted { why } => {
                let disconnected = why.as_ref().map_or_default(|why| why.disconnected);
                let connected = past.names.all().without(disconnected);
                Self::of_stall(why.as_ref(), connected.iter().find(|&id| past.leads(id, end)))
            }
            Kind::Lead(departure) if departure.follower().is_some() => {
                Self { tracked: departure.follower(), shows_later: true, ..affected }
            }
            Kind::LateApply(late) => service(late.index as i64),
            Kind::Service(bug) => {
                let indexes = bug.wrong.indexes().iter().filter_map(|&index| usize::try_from(index).ok());
                Self { entries: indexes.collect(), ..Self::default() }
            }
            _ => affected,
        };
        subject.entries.retain(|&entry| entry > 0);
        subject.entries.dedup();
        subject
    }

    fn of_stall(why: Option<&StallCause>, leader: Option<NodeId>) -> Self {
        let disconnected = why.map_or_default(|why| why.disconnected);
        let (leader, follower) = match why.map(|why| &why.pattern) {
            Some(&Pattern::Repeats { leader, follower, .. }) => (Some(leader), Some(follower)),
            Some(&Pattern::Stuck { leader, peer, .. }) => (Some(leader), (peer != leader).then_some(peer)),
            // A replica that still thinks it leads is cut off, and has no part in these elections.
            Some(
                Pattern::Elections { led: 0, .. }
                | Pattern::DeniedVotes { .. }
                | Pattern::MisstatedLog { .. }
                | Pattern::SilentLeaders { .. }
                | Pattern::SplitVotes { .. }
                | Pattern::UnusedVotes { .. },
            ) => (None, None),
            _ => (leader, None),
        };
        let samples = why.map_or_default(|why| why.samples.clone());
        let is_rejection = why.is_some_and(|why| why.rejection.is_some());
        let entries = Vec::from_iter(why.and_then(|why| why.held).map(|held| held.entry));
        Self {
            entries,
            leader,
            follower,
            samples,
            disconnected,
            is_rejection,
            is_stall: true,
            ..Self::default()
        }
    }

    /// The follower that a stall is about, or else the one that is furthest behind.
    pub fn slowest(&self, past: &Past<'_>, end: usize) -> Option<NodeId> {
        let progress = |&id: &NodeId| (past.state(id, end).commit, past.state(id, end).log.len());
        let connected = past.names.all().without(self.disconnected);
        let others = connected.iter().filter(|&id| Some(id) != self.leader && !past.is_down(id, end));
        self.follower.or_else(|| others.min_by_key(progress))
    }

    pub fn add_changed_entry(&mut self, past: &Past<'_>, moment: Option<usize>) {
        if let Some(Happening::Changes(change)) = moment.map(|moment| &past.records[moment].what)
            && self.entries.is_empty()
            && change.touches(change.unchanged + 1)
        {
            self.entries.push(change.unchanged + 1);
        }
    }
}

/// The entry that first held a client's value.
fn entry_with(value: &str, past: &Past<'_>, end: usize) -> Vec<usize> {
    let found = past.records[..end].iter().find_map(|record| {
        let Happening::Changes(change) = &record.what else { return None };
        let holds = |number: usize| past.reader.command(number) == value;
        let nth =
            change.after.log[change.unchanged..].iter().position(|entry| entry.value.is_some_and(holds))?;
        Some(change.unchanged + nth + 1)
    });
    Vec::from_iter(found)
}
