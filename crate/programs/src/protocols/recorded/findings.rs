//! The findings of one group, and the link between a broken rule and the test's message.
//!
//! A link takes three things. The monitor has seen what the test reports, at the same index or term. The rule broke before
//! that. And a chain of findings leads from one to the other, in which neighbors share an entry or an election.

use std::mem::discriminant;
use std::ops::RangeInclusive;

use crate::engine::message::Names;
use crate::raft::NodeId;
use crate::rules::bugs::{self, Bug};
use crate::rules::description::Affects;
use crate::rules::finding::{Finding, Kind};
use crate::rules::logs::Logs;
use crate::rules::monitor::Monitor;
use crate::sim::Address;

use super::failure::Symptom;

/// Of each kind, we keep the first findings and the latest ones.
const FIRST_STORED: usize = 50;
const MAX_STORED: usize = 200;

pub struct Seen {
    pub finding: Finding,

    /// The log indexes that it affects.
    pub entries: Option<RangeInclusive<usize>>,
    /// The terms whose elections it affects.
    elections: Option<RangeInclusive<i64>>,
    /// The term that the peer was in.
    pub term: Option<i64>,
    /// The terms of all entries that stood at its first index at that time.
    terms_of_entries: Vec<i64>,
}

/// What two findings have in common.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Shared {
    Entry(usize),
    Election(i64),
    Peer(NodeId),
}

impl Shared {
    pub fn words(self, names: &Names) -> String {
        match self {
            Self::Entry(entry) => format!("entry {entry}"),
            Self::Election(term) => format!("the election of term {term}"),
            Self::Peer(peer) => format!("{}'s snapshot", names.of(peer)),
        }
    }
}

/// `length` is the longest that the peer's log was just before or after the finding.
fn entries_of(affects: &Affects, length: usize, length_now: usize) -> Option<RangeInclusive<usize>> {
    match *affects {
        Affects::Entry(entry) => Some(entry..=entry),
        Affects::Tail { entry, other } => Some(entry.min(other)..=length.max(entry)),
        Affects::MissingUpTo(entry) => Some(entry.min(length_now + 1)..=entry),
        Affects::AppliedEntry(index) => usize::try_from(index).ok().map(|entry| entry..=entry),
        Affects::Nothing
        | Affects::Delivery(_)
        | Affects::Election(_)
        | Affects::OwnVote(_)
        | Affects::Terms(_) => None,
    }
}

fn elections_of(affects: Affects, own_term: Option<i64>) -> Option<RangeInclusive<i64>> {
    match affects {
        Affects::Election(term) => Some(term..=term),
        Affects::OwnVote(_) => own_term.map(|term| term..=term),
        Affects::Terms(terms) => Some(terms),
        Affects::Nothing
        | Affects::Entry(_)
        | Affects::Tail { .. }
        | Affects::MissingUpTo(_)
        | Affects::AppliedEntry(_)
        | Affects::Delivery(_) => None,
    }
}

impl Seen {
    /// `length_before` is the length of the peer's log before the finding's step, or at its last crash.
    pub fn new(finding: Finding, length_before: usize, monitor: &Monitor, names: &Names) -> Self {
        let own = match finding.process {
            Some(Address::Replica(peer)) => Some(monitor.state(peer)),
            _ => None,
        };
        let (term, length_now) = own.map_or((None, 0), |state| (state.term, state.log.len()));
        let states = || names.all().iter().map(|peer| monitor.state(peer));
        let length = match finding.kind {
            // The new leader lacks every committed entry from this one on.
            Kind::CommittedLost { .. } => states().map(|state| state.commit).max().unwrap_or_default(),
            _ => length_before.max(length_now),
        };
        let affects = finding.kind.describe().affects;
        let entries = entries_of(&affects, length, length_now);
        let first = entries.as_ref().and_then(|entries| entries.start().checked_sub(1));
        let terms_of_entries = states().filter_map(|state| state.log.get(first?)?.term).collect();
        Self { elections: elections_of(affects, term), finding, entries, term, terms_of_entries }
    }

    /// What this finding has in common with a later one that it can have led to.
    fn shares_with(&self, later: &Self) -> Option<Shared> {
        if let Kind::ApplyOutOfOrder { .. } | Kind::WrongSnapshot { .. } = later.finding.kind {
            // Even a damaged log is applied in order, so only a lost snapshot excuses the applier.
            let Some(Address::Replica(peer)) = self.finding.process else { return None };
            let Kind::SnapshotLost { index } = self.finding.kind else { return None };
            // A leader that lost its snapshot sends an empty one.
            let is_passed_on = later.finding.kind == Kind::WrongSnapshot { index, holds: 0 };
            return (is_passed_on || self.finding.process == later.finding.process)
                .then_some(Shared::Peer(peer));
        }
        if let (Kind::RemovedWithoutConflict { .. }, Kind::RemovedWithoutConflict { .. }) =
            (&self.finding.kind, &later.finding.kind)
        {
            // The second removal repeats the mistake, and does not follow from the first.
            return None;
        }
        if let (Some(own), Some(other)) = (&self.entries, &later.entries) {
            let first = *own.start().max(other.start());
            if own.contains(&first) && other.contains(&first) {
                return Some(Shared::Entry(first));
            }
        }
        let elections = self.elections.as_ref()?;
        let terms = match &later.elections {
            Some(terms) => vec![*terms.start(), *terms.end()],
            None => later.term.into_iter().chain(later.terms_of_entries.iter().copied()).collect(),
        };
        terms.into_iter().find(|term| elections.contains(term)).map(Shared::Election)
    }

    /// Losing an entry only does harm if that entry gets committed. Another one may have taken its index since.
    fn has_lost_another_entry(&self, shared: Shared, logs: &Logs) -> bool {
        let Shared::Entry(entry) = shared else { return false };
        let committed = entry.checked_sub(1).and_then(|index| logs.committed_term(index));
        let is_newer = committed.zip(self.term).is_some_and(|(committed, own)| committed > own);
        is_newer && matches!(self.finding.kind, Kind::RemovedWithoutConflict { .. })
    }

    /// Whether this is what the test has reported.
    pub fn matches(&self, symptom: &Symptom) -> bool {
        match (symptom, &self.finding.kind) {
            (Symptom::TwoLeaders { term }, Kind::TwoLeaders { term: own, .. }) => term == own,
            (Symptom::CommandsDiffer { index, .. }, Kind::ApplyDiffers { index: own, .. }) => index == own,
            (Symptom::OutOfOrder { server, index }, Kind::ApplyOutOfOrder { index: own, .. }) => {
                let is_server = |peer: NodeId| i64::from(peer.0) == *server;
                index == own
                    && matches!(self.finding.process, Some(Address::Replica(peer)) if is_server(peer))
            }
            (
                Symptom::LeaderWithoutMajority { server },
                Kind::NoMajority { .. } | Kind::StaysLeader { .. },
            ) => {
                matches!(self.finding.process, Some(Address::Replica(peer)) if i64::from(peer.0) == *server)
            }
            (Symptom::NoAgreement { command }, Kind::AppliesOtherCommand { given, .. }) => {
                command.as_ref().is_none_or(|awaited| awaited == given)
            }
            (Symptom::BadSnapshot, Kind::WrongSnapshot { .. })
            | (Symptom::CommitWithoutMajority, Kind::AppliedWithoutMajority { .. }) => true,
            _ => false,
        }
    }
}

#[derive(Default)]
pub struct Findings {
    /// In the order of time.
    pub all: Vec<Seen>,
}

impl Findings {
    pub fn add(&mut self, seen: Seen, symptom: &Symptom) {
        let is_alike = |known: &Seen| discriminant(&known.finding.kind) == discriminant(&seen.finding.kind);
        let alike = Vec::from_iter((0..self.all.len()).filter(|&nth| is_alike(&self.all[nth])));
        // A false leader breaks its rule again with every heartbeat.
        let is_same = |known: &Seen| {
            known.finding.process == seen.finding.process
                && known.finding.kind == seen.finding.kind
                && known.term == seen.term
        };
        if !seen.matches(symptom) && alike.iter().any(|&nth| is_same(&self.all[nth])) {
            return;
        }
        if alike.len() >= MAX_STORED {
            let failing_entry = match *symptom {
                Symptom::CommandsDiffer { index, .. } => usize::try_from(index).ok(),
                _ => None,
            };
            let matters = |known: &Seen| {
                known.entries.as_ref().zip(failing_entry).is_some_and(|(all, entry)| all.contains(&entry))
            };
            let unneeded = alike[FIRST_STORED..].iter().find(|&&nth| !matters(&self.all[nth]));
            self.all.remove(*unneeded.unwrap_or(&alike[FIRST_STORED]));
        }
        self.all.push(seen);
    }

    /// The position of the finding that the test has reported too.
    pub fn reported(&self, symptom: &Symptom) -> Option<usize> {
        match symptom {
            // Two leaders last until the test looks. Any other symptom ends the test at once.
            Symptom::TwoLeaders { .. } => self.all.iter().position(|seen| seen.matches(symptom)),
            _ => self.all.iter().rposition(|seen| seen.matches(symptom)),
        }
    }

    /// Voting twice only does harm if the term gets two leaders.
    fn is_harmless_vote(&self, seen: &Seen) -> bool {
        let (Kind::SecondVote { term, .. } | Kind::VoteForgotten { term, .. }) = seen.finding.kind else {
            return false;
        };
        !self.all.iter().any(|other| other.matches(&Symptom::TwoLeaders { term }))
    }

    /// The earliest broken rule from which a chain leads to the finding at this position.
    pub fn cause_of(&self, position: usize, logs: &Logs) -> Option<(&Seen, Shared)> {
        let mut chain = vec![&self.all[position]];
        let mut cause = None;
        for earlier in self.all[..position].iter().rev().filter(|seen| !self.is_harmless_vote(seen)) {
            let mut links = chain.iter().filter_map(|later| earlier.shares_with(later));
            let Some(shared) = links.find(|&shared| !earlier.has_lost_another_entry(shared, logs)) else {
                continue;
            };
            chain.push(earlier);
            if earlier.finding.kind.is_cause() {
                cause = Some((earlier, shared));
            }
        }
        cause
    }

    /// The first finding of each kind.
    pub fn first_of_each_kind(&self) -> Vec<&Seen> {
        let mut firsts: Vec<&Seen> = Vec::new();
        for seen in &self.all {
            if firsts
                .iter()
                .all(|first| discriminant(&first.finding.kind) != discriminant(&seen.finding.kind))
            {
                firsts.push(seen);
            }
        }
        firsts
    }

    /// The bugs as the search sorts them: a finding that an earlier one can explain is no bug of its own.
    pub fn bugs(&self) -> Vec<Bug> {
        let mut all = Vec::new();
        for seen in self.first_of_each_kind() {
            bugs::add(&mut all, seen.finding.clone());
        }
        all
    }
}
