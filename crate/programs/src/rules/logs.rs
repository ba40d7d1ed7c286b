//! The rules of logs and commits (§5.3, §5.4.2).
//!
//! They compare a replica's log with those of the leaders, so they need no names for messages. Indexes count from 0
//! here, and from 1 in findings.

use std::collections::BTreeMap;
use std::rc::Rc;

use crate::engine::process::SourceLocation;
use crate::observe::observation::Observation;
use crate::observe::state::{Entry, common_prefix};
use crate::raft::{NodeId, NodeSet};

use super::finding::{Explanation, Finding, Kind};
use super::transition::Transition;

struct Committed {
    entry: Entry,
    by: NodeId,
    term: Option<i64>,
}

/// The leader of a term, with its log as it last was while it led.
struct Led {
    leader: NodeId,
    log: Vec<Entry>,
}

#[derive(Default)]
pub struct Logs {
    /// For each index, the entries that have stood there and the replicas that have ever held them.
    holders: Vec<Vec<(Entry, NodeSet)>>,
    led: BTreeMap<i64, Led>,
    committed: Vec<Committed>,
    /// The line that has last set each replica's commit index past the end of its log.
    commits_past_log: BTreeMap<NodeId, Option<Rc<SourceLocation>>>,
}

impl Logs {
    /// How many replicas have ever held this entry at this index.
    pub fn holders(&self, index: usize, entry: Entry) -> usize {
        self.held_by(index, entry).len()
    }

    /// The term of the first entry that was committed at this index.
    pub fn committed_term(&self, index: usize) -> Option<i64> {
        self.committed.get(index)?.entry.term
    }

    pub(super) fn held_by(&self, index: usize, entry: Entry) -> NodeSet {
        let alike = self.holders.get(index).into_iter().flatten().filter(|(known, _)| known.matches(entry));
        alike.fold(NodeSet::default(), |all, &(_, some)| all.with(some))
    }

    /// The log of a term's leader, as it last was while it led.
    pub(super) fn of_leader(&self, term: i64, leader: NodeId) -> Option<&[Entry]> {
        self.led.get(&term).filter(|led| led.leader == leader).map(|led| &led.log[..])
    }

    pub(super) fn of_latest_leader(&self) -> &[Entry] {
        self.led.last_key_value().map_or(&[], |(_, led)| &led.log)
    }

    pub(super) fn commit_past_log(&self, replica: NodeId) -> Option<Rc<SourceLocation>> {
        self.commits_past_log.get(&replica).cloned().flatten()
    }

    /// This rule needs no commit index. It goes by the command, since `applyCh` may not count no-ops.
    pub(super) fn check_applied(&self, step: &Transition<'_>) -> Option<Finding> {
        step.observations.iter().find_map(|observation| {
            let &Observation::Applied { index, value: Some(value), ref place, .. } = observation else {
                return None;
            };
            let copies = self.holders.iter().flatten().filter(|(entry, _)| entry.value == Some(value));
            let holders = copies.fold(NodeSet::default(), |all, &(_, some)| all.with(some)).len();
            (!step.is_majority(holders))
                .then(|| step.finding(Kind::AppliedWithoutMajority { index, holders }, place.clone()))
        })
    }

    /// Whether a log has replaced entries with those that a leader has at the same indexes (§5.3).
    pub fn follows_a_conflict(&self, old: &[Entry], new: &[Entry]) -> bool {
        let same = common_prefix(old, new);
        // Only a leader of a later term has another entry at that index.
        let later = old.get(same).and_then(|replaced| replaced.term?.checked_add(1));
        same < new.len()
            && later.is_some_and(|term| {
                self.led.range(term..).any(|(_, led)| common_prefix(new, &led.log) == new.len())
            })
    }

    /// `acknowledged` is the number of its entries that the replica had acknowledged before this step.
    pub(super) fn check(&mut self, step: &Transition<'_>, acknowledged: usize) -> Vec<Finding> {
        let (old, new, same) = (&step.before.log, &step.after.log, step.unchanged);
        let mut findings = Vec::from_iter(check_snapshot(step));
        for (index, &entry) in new.iter().enumerate().skip(same) {
            if self.holders.len() <= index {
                self.holders.resize(index + 1, Vec::new());
            }
            match self.holders[index].iter_mut().find(|(known, _)| *known == entry) {
                Some((_, holders)) => drop(holders.insert(step.replica)),
                None => self.holders[index].push((entry, NodeSet::only(step.replica))),
            }
        }
        if same < old.len() {
            findings.extend(self.check_removal(step, same, acknowledged));
        }
        if let Some(term) = step.after.term.filter(|_| step.after.leads) {
            if step.begins_to_lead() {
                findings.extend(self.check_completeness(step, term));
            }
            let Led { leader, log } =
                self.led.entry(term).or_insert(Led { leader: step.replica, log: Vec::new() });
            if *leader == step.replica {
                log.clone_from(new);
            }
        } else {
            // A leader may append entries of its own, and step down before we see its log again.
            let is_own = |index: usize| step.before.leads && new[index].term == step.before.term;
            let mut received = (same..new.len()).filter(|&index| !is_own(index));
            findings.extend(received.find_map(|index| self.check_new_entry(step, index)));
        }
        for index in step.before.commit.min(same)..step.after.commit.min(new.len()) {
            if index < step.before.commit.min(old.len()) {
                findings.extend(self.check_overwrite(step, index));
            } else {
                self.commit(step, index, &mut findings);
            }
        }
        if step.after.commit > step.before.commit.max(new.len()) {
            self.commits_past_log.insert(step.replica, step.lines.of_commit(step.after.commit - 1));
        }
        findings
    }

    /// The replica had already committed its entry at this index, so this step commits nothing there.
    fn check_overwrite(&self, step: &Transition<'_>, index: usize) -> Option<Finding> {
        let (old, new) = (step.before.log[index], step.after.log[index]);
        let is_repaired = self.committed.get(index).is_some_and(|known| known.entry.matches(new));
        if new.matches(old) || is_repaired {
            return None;
        }
        Some(step.finding(Kind::CommittedOverwritten { entry: index + 1 }, step.lines.of_entry(index)))
    }

    /// The line that made an entry count as committed, and the earlier line that had prepared that, if there is one.
    fn lines_of_commit(
        &self,
        step: &Transition<'_>,
        index: usize,
    ) -> (Option<Rc<SourceLocation>>, Option<Rc<SourceLocation>>) {
        if index < step.before.commit {
            (step.lines.of_entry(index), self.commit_past_log(step.replica))
        } else {
            (step.lines.of_commit(index), None)
        }
    }

    fn check_removal(&self, step: &Transition<'_>, index: usize, acknowledged: usize) -> Option<Finding> {
        let (old, term, entry) = (&step.before.log, step.before.term?, index + 1);
        let place = step.lines.of_removal(index);
        if step.before.leads && step.after.leads && step.after.term == Some(term) {
            return Some(step.finding(Kind::LeaderOverwrites { term, entry }, place));
        }
        // A new leader may give the entries that it inherits its own term. And where another entry takes the place of
        // the old one, there was a conflict; `check_new_entry` judges the new one.
        if step.begins_to_lead() || index < step.after.log.len() {
            return None;
        }
        // Any leader from its term on may have sent what it has just handled.
        let agrees =
            |Led { log, .. }: &Led| log.len() > index && common_prefix(old, log) == old.len().min(log.len());
        let is_wrong = index < acknowledged && self.led.range(term..).all(|(_, leader)| agrees(leader));
        is_wrong.then(|| step.finding(Kind::RemovedWithoutConflict { entry }, place))
    }

    /// An entry must follow the same entries as in the log of the leader that made it (Log Matching).
    fn check_new_entry(&self, step: &Transition<'_>, index: usize) -> Option<Finding> {
        let (own, entry) = (&step.after.log, step.after.log[index]);
        let origin = &self.led.get(&entry.term?)?.log;
        let place = step.lines.of_entry(index);
        if origin.get(index).is_some_and(|known| known.matches(entry)) {
            let conflict = common_prefix(own, origin);
            let kind = Kind::AcceptedAfterConflict { entry: index + 1, conflict: conflict + 1 };
            return (conflict < index).then(|| step.finding(kind, place));
        }
        let elsewhere = origin.iter().position(|&known| known == entry && entry.value.is_some())?;
        Some(step.finding(Kind::Misplaced { entry: elsewhere + 1, at: index + 1 }, place))
    }

    fn check_completeness(&self, step: &Transition<'_>, term: i64) -> Option<Finding> {
        let lacks = |(index, known): (usize, &Committed)| {
            known.term < Some(term) && !step.after.log.get(index).is_some_and(|own| own.matches(known.entry))
        };
        let index = self.committed.iter().enumerate().position(lacks)?;
        Some(step.finding(Kind::CommittedLost { entry: index + 1, term }, step.lines.role.clone()))
    }

    fn commit(&mut self, step: &Transition<'_>, index: usize, findings: &mut Vec<Finding>) {
        let (log, entry) = (&step.after.log, index + 1);
        let known = self.committed.get(index);
        if known.is_some_and(|known| known.entry.matches(log[index])) {
            return;
        }
        let tally = step.voters.tally(self.held_by(index, log[index]));
        let (place, earlier) = self.lines_of_commit(step, index);
        let past_log =
            Explanation::CommitPastLog { commit: step.before.own_commit_index().unwrap_or_default() };
        let mut report =
            |kind| findings.push(step.counted(tally, kind, place.clone()).after(past_log, earlier.clone()));
        let holders = tally.count;
        let leader = step.after.term.and_then(|term| self.led.get(&term));
        if let Some(&Led { leader, .. }) =
            leader.filter(|led| !step.after.leads && common_prefix(log, &led.log) <= index)
        {
            report(Kind::CommitPastMatch { entry, leader });
        }
        if !tally.is_majority() {
            report(Kind::CommitWithoutMajority { entry, holders });
        } else if let (Some(term), Some(own), true) = (log[index].term, step.after.term, step.after.leads) {
            // An entry of the leader's own term on a majority commits all entries before it.
            let is_anchor = |later: usize| {
                log[later].term == Some(own)
                    && step.voters.tally(self.held_by(later, log[later])).is_majority()
            };
            // A leader that commits up to an entry of its own term has only miscounted the copies of that entry.
            let ends_with_own =
                log.iter().take(step.after.commit).next_back().is_some_and(|last| last.term == Some(own));
            // No replica can be elected without an entry that all hold.
            if term < own && holders < tally.among && !ends_with_own && !(index..log.len()).any(is_anchor) {
                report(Kind::CommitOfOldTerm { entry, term, own, holders });
            }
        }
        if let Some(known) = known {
            report(Kind::CommittedDiffers { entry, other: known.by });
        } else if index == self.committed.len() {
            self.committed.push(Committed { entry: log[index], by: step.replica, term: step.after.term });
        }
    }
}

/// A snapshot that replaces a conflicting entry must take the rest of the log with it (Figure 13).
fn check_snapshot(step: &Transition<'_>) -> Option<Finding> {
    let index = step.after.snapshot;
    let has_kept = step.unchanged < index && step.after.log.get(index)? == step.before.log.get(index)?;
    has_kept.then(|| step.finding(Kind::KeptAfterConflict { index }, step.lines.of_removal(index)))
}
