//! The invariants of `check`, over the explorer's states.
//!
//! `check::Checker` watches a `Cluster` and remembers too much to be part of a state, so the invariants are stated
//! again here. It confirms every fault that is reported, and the tests compare the two on random walks.
//! PersistBeforeSend and ExactlyOnce are missing: the model has no slow disks and no sessions.

use crate::check::Invariant::{self, *};
use crate::raft::{Message, NodeId, NodeSet};

use super::replica::{Input, Item, Replica, Report};

/// A set of invariants.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) struct Broken(u16);

impl Broken {
    pub(super) const ALL: Self = Self(u16::MAX);

    /// The properties of Figure 3, and fresh reads. The other invariants break earlier, on the way to these.
    pub(super) fn harm() -> Self {
        let harm = [
            ElectionSafety,
            LeaderAppendOnly,
            LogMatching,
            LeaderCompleteness,
            StateMachineSafety,
            ReadFresh,
        ];
        Self(harm.iter().map(|&invariant| 1 << invariant as u16).sum())
    }

    pub(super) fn unless(&mut self, holds: bool, invariant: Invariant) {
        self.0 |= u16::from(!holds) << invariant as u16;
    }

    pub(super) const fn contains(self, invariant: Invariant) -> bool {
        self.0 >> invariant as u16 & 1 == 1
    }

    #[inline(always)]
    pub(super) const fn is_empty(self) -> bool {
        self.0 == 0
    }

    #[inline(always)]
    pub(super) const fn with(self, other: Self) -> Self {
        Self(self.0 | other.0)
    }

    #[inline(always)]
    pub(super) const fn within(self, other: Self) -> Self {
        Self(self.0 & other.0)
    }
}

/// Checks a step that is not a crash.
pub(super) fn of_one_replica(
    before: &Replica,
    after: &Replica,
    sent: &[(NodeId, Message)],
    report: &mut Report,
) {
    let broken = &mut report.broken;
    broken.unless(after.term() >= before.term() && after.commit() >= before.commit(), Monotone);
    broken.unless(after.commit() <= after.log.len(), Order);
    broken.unless(sent.iter().all(|(_, message)| message.term() <= after.node.term()), Order);
    for &(index, leads) in &report.commits {
        broken.unless(!leads || after.term_at(index) == Some(after.term()), CommitOwnTerm);
    }
    if before.leads() && after.leads() {
        broken.unless(after.log.starts_with(&before.log), LeaderAppendOnly);
        for id in before.voters().iter() {
            if let (Some(old), Some(new)) = (before.node.progress(id), after.node.progress(id)) {
                broken.unless(new.matched >= old.matched, Monotone);
                broken.unless(new.matched < new.next, Order);
            }
        }
    }
}

/// Checks that a majority holds the entries that a leader commits. `others` are all replicas before the step.
pub(super) fn of_quorum<'a>(
    (before, after): (&Replica, &'a Replica),
    report: &Report,
    others: &(impl Iterator<Item = &'a Replica> + Clone),
) -> Broken {
    let mut broken = Broken::default();
    for &(index, leads) in &report.commits {
        let holds = |replica: &&Replica| replica.term_at(index) == Some(after.term());
        if leads && holds(&after) {
            let holders: NodeSet =
                others.clone().chain([after]).filter(holds).map(|one| one.node.id()).collect();
            let is_majority = |voters: NodeSet| holders.within(voters).len() > voters.len() / 2;
            broken.unless(is_majority(before.voters()) || is_majority(after.voters()), CommittedOnQuorum);
        }
    }
    broken
}

/// The part of a schedule's past that its future depends on: how much of the bounds it has used, and what the
/// invariants must remember.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(super) struct History {
    pub puts: u8,
    pub gets: u8,
    pub crashes: u8,
    pub removals: u8,
    /// Each term that had a leader, with the terms of the entries that it was elected with. Sorted.
    leaders: Vec<(u8, Vec<u8>)>,
    /// Each entry that was ever appended: how many came before it, the entry, and the term of the one before. Sorted.
    written: Vec<(usize, Item, u8)>,
    /// The term of each committed entry, and the term in which it was committed.
    committed: Vec<(u8, u8)>,
}

impl History {
    pub(super) const fn committed(&self) -> u8 {
        self.committed.len() as u8
    }

    /// Whether a step can change the history, or break an invariant that needs it.
    pub(super) fn notices(input: Input, report: &Report) -> bool {
        let is_free = matches!(input, Input::Deliver(_) | Input::TimeOut);
        !is_free || report.elected || report.appended_after.is_some() || !report.commits.is_empty()
    }

    /// Adds a step, and returns the invariants that it breaks.
    pub(super) fn add(
        &mut self,
        input: Input,
        (before, after): (&Replica, &Replica),
        report: &Report,
    ) -> Broken {
        match input {
            Input::Put => self.puts += 1,
            Input::Get(_) => self.gets += 1,
            Input::Crash => self.crashes += 1,
            Input::Remove(_) => self.removals += 1,
            Input::Deliver(_) | Input::TimeOut => {}
        }
        let mut broken = Broken::default();
        if report.elected {
            self.elect(after.term(), before.log.iter().map(|item| item.term).collect(), &mut broken);
        }
        let appended = report.appended_after.unwrap_or(after.log.len())..after.log.len();
        for position in appended.clone() {
            self.write(after, position, input == Input::Put, &mut broken);
        }
        if let Some(&(last, _)) = report.commits.last() {
            for index in before.commit() + 1..=last {
                self.commit(after, index, &mut broken);
            }
        }
        if after.log[appended].iter().any(|item| item.voters != 0) {
            let open = after.log.iter().skip(self.committed.len()).filter(|item| item.voters != 0);
            broken.unless(open.count() <= 1, ConfigSafety);
        }
        broken
    }

    fn elect(&mut self, term: u8, log: Vec<u8>, broken: &mut Broken) {
        broken.unless(self.leaders.iter().all(|&(led, _)| led != term), ElectionSafety);
        for (position, &(entry, committed_in)) in self.committed.iter().enumerate() {
            broken.unless(committed_in >= term || log.get(position) == Some(&entry), LeaderCompleteness);
        }
        self.leaders.insert(self.leaders.partition_point(|&(led, _)| led < term), (term, log));
    }

    /// A new put has a value of its own, so it differs from any earlier entry.
    fn write(&mut self, replica: &Replica, position: usize, is_new_put: bool, broken: &mut Broken) {
        let new = (position, replica.log[position], replica.term_at(position).unwrap_or(0));
        match self.written.binary_search_by_key(&(position, new.1.term), |known| (known.0, known.1.term)) {
            Ok(known) => broken.unless(self.written[known] == new && !is_new_put, LogMatching),
            Err(insert_at) => self.written.insert(insert_at, new),
        }
    }

    fn commit(&mut self, replica: &Replica, index: usize, broken: &mut Broken) {
        let entry = replica.term_at(index);
        match (self.committed.get(index - 1), entry) {
            (None, Some(entry)) => {
                self.committed.push((entry, replica.term()));
                // The leader of a later term may have been elected already.
                for (term, log) in &self.leaders {
                    broken.unless(
                        *term <= replica.term() || log.get(index - 1) == Some(&entry),
                        LeaderCompleteness,
                    );
                }
            }
            (known, _) => {
                broken.unless(known.is_some_and(|known| Some(known.0) == entry), StateMachineSafety);
            }
        }
    }

    pub(super) fn renamed(&self, names: &[NodeId]) -> Self {
        let mut history = self.clone();
        for (_, item, _) in &mut history.written {
            item.voters = NodeSet(item.voters.into()).renamed(names).0 as u8;
        }
        history
    }
}
