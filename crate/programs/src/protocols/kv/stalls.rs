//! Says why the clerks are not served, long after the faults have ended. A stall without a certain cause is no finding.

use std::collections::BTreeSet;

use crate::protocols::mit::lack_of_progress;
use crate::raft::{Micros, NodeId, NodeSet};
use crate::rules::finding::{Finding, Holder, Kind};
use crate::rules::key_value::{Layer, Wrong};
use crate::rules::stalls::stuck::LateCommands;
use crate::run::observer::Observer;
use crate::run::recovery::Round;
use crate::service::diagnosis::Blame;
use crate::service::waits::{self, Calm, LONG};

use super::blame::finding;
use super::clerks::{Clerks, number_in_log};
use super::servers::Servers;

pub struct Stall<'a> {
    pub round: Round,
    pub clerks: &'a Clerks,
    pub servers: &'a Servers,
    /// The operations that the recovery still waits for.
    pub waiting: Vec<usize>,
    /// The only leader, and since when it has been that.
    pub leader: Option<(NodeId, Micros)>,
    /// The names of the commands that were started after the faults, and how many entries had a number before.
    pub late_commands: &'a BTreeSet<String>,
    pub numbered_before: usize,
    /// The newest index when the faults ended, and a few seconds ago.
    pub newest_at_end: i64,
    pub newest_earlier: i64,
}

impl Stall<'_> {
    pub fn finding(&self, observer: &Observer) -> Option<Finding> {
        let (inspector, all) = (&self.servers.raft.inspector, observer.names.all());
        let of_raft = || self.of_raft(observer);
        if inspector.processes.iter().any(|process| process.blocked.is_some()) {
            return Some(of_raft());
        }
        let found = all.iter().find_map(|id| self.deadlock(id));
        found.or_else(|| self.raft_stalls(all).then(of_raft)).or_else(|| {
            let blame = self.waiting.iter().find_map(|&nth| self.of_operation(nth))?;
            Some(finding(blame, self.round.now, self.servers, None, None))
        })
    }

    /// Follows the commands that the service has started since the faults, as the lab does with its own.
    fn of_raft(&self, observer: &Observer) -> Finding {
        let (servers, numbering) = (self.servers, &self.servers.numbering);
        let late_ids =
            BTreeSet::from_iter(self.late_commands.iter().filter_map(|name| numbering.id_of(name)));
        // A retry may also be in the log from before the faults ended.
        let has_value = |number: usize| {
            number > self.numbered_before
                && numbering.numbered.get(number - 1).is_some_and(|id| late_ids.contains(id))
        };
        let mut delivered = servers.log.range(self.newest_at_end.saturating_add(1)..);
        let first_applied = delivered.find(|(_, command)| command.is_some_and(|id| late_ids.contains(&id)));
        let late = LateCommands {
            has_command: &|name| self.late_commands.contains(name),
            has_value: &has_value,
            first_applied: first_applied.map(|(&index, _)| index),
            sees_acceptances: servers.raft.inspector.profile.sees_acceptances.is_some(),
        };
        lack_of_progress(&servers.raft, self.round, (!late_ids.is_empty()).then_some(late), observer)
    }

    fn is_old(&self, at: Micros) -> bool {
        at.after(LONG) <= self.round.now
    }

    fn deadlock(&self, id: NodeId) -> Option<Finding> {
        let process = &self.servers.processes[id.index()];
        let waits = process.waits.as_ref().filter(|_| self.is_old(process.last_at))?;
        let by_lock = waits.blocked.as_ref().map(|blocked| blocked.finding(self.round.now, id));
        if let Some(Finding { kind: Kind::Deadlock { goroutines, holds }, .. }) = by_lock.clone() {
            let lasts = holds
                .last()
                .is_some_and(|hold| !matches!(&hold.holder, Holder::Waits(one) if one.state == "sleep"));
            // A handler may keep the lock while it waits for a commit that never comes.
            let is_held_up = waits.has_unread
                || self.servers.reached(id) < self.newest_earlier
                || holds
                    .iter()
                    .any(|hold| matches!(hold.holder, Holder::HasReturned | Holder::LocksAgain(_)))
                || waits.goroutines.get(&waits.applier).is_some_and(|(state, _)| state.contains("Lock"));
            if lasts && is_held_up {
                return Some(Finding { kind: Kind::ServiceDeadlock { goroutines, holds }, ..by_lock? });
            }
        }

        let log = &self.clerks.log;
        let blame = waits::blocked_applier(log, log.instance_of(id.0)?, LONG)?.blame(process.last);
        Some(finding(self.with_raft_layer(blame), self.round.now, self.servers, None, None))
    }

    /// A goroutine of the service that waits inside Raft is Raft's fault.
    fn with_raft_layer(&self, blame: Blame) -> Blame {
        let waits_in_raft = matches!(blame.wrong, Wrong::NeverAnswers { .. } | Wrong::StopsReading { .. })
            && blame.place.as_ref().is_some_and(|place| self.servers.is_in_raft(place));
        if waits_in_raft { blame.in_layer(Layer::Raft) } else { blame }
    }

    /// A Raft need not deliver anything after a restart until it gets a new command.
    fn raft_stalls(&self, all: NodeSet) -> bool {
        let (servers, newest) = (self.servers, self.servers.newest_index());
        let lags = self.newest_earlier > self.newest_at_end
            && all.iter().any(|id| servers.reached(id) < self.newest_earlier);
        let has_no_leader = servers.raft.inspector.leaders().next().is_none() && newest == self.newest_at_end;
        lags || has_no_leader || all.iter().any(|id| self.has_undelivered_command(id))
    }

    /// If there is one leader, only the commands that it has accepted as that leader count.
    fn has_undelivered_command(&self, id: NodeId) -> bool {
        let from = match self.leader {
            Some((leader, _)) if leader != id => return false,
            Some((_, since)) => since.max(self.round.faults_end),
            None => self.round.faults_end,
        };

        let log = &self.clerks.log;
        let Some(instance) = log.instance_of(id.0) else { return false };
        waits::first_undelivered(log, &log.servers[&instance], from)
            .is_some_and(|(when, _)| self.is_old(when.at))
    }

    fn of_operation(&self, nth: usize) -> Option<Blame> {
        let log = &self.clerks.log;
        let calm = Calm {
            now: self.round.now,
            faults_end: self.round.faults_end,
            has_hung: false,
            peers: self.servers.processes.len(),
            leader: self.leader,
            term: None,
        };
        let blame = waits::blame(log, log.operations.get(&number_in_log(nth))?, calm)?;
        Some(self.with_raft_layer(blame))
    }
}
