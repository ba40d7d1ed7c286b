//! The lab's part in the recovery: after the faults, a new command has to reach every peer. In part A, the peers only have
//! to agree on one leader.

use crate::engine::action::Action;
use crate::raft::{Micros, NodeId};
use crate::rules::finding::{Finding, Kind};
use crate::rules::monitor::Monitor;
use crate::rules::stalls::stuck::LateCommands;
use crate::rules::stalls::unapplied::{ApplyWatch, RecoveryMoment};
use crate::run::observer::Observer;
use crate::run::recovery::{Probe, Progress, RecoveryPlan, Round};
use crate::run::routed::Routed;
use crate::run::stall::{Needs, StallFacts, sending_line};
use crate::schedules::schedule::SCHEDULE_HOP;
use crate::sim::Target;

use super::adapter::LabAdapter;
use super::inspector::Inspector;
use super::network::{LabNetwork, Unreliable};
use super::profile::LabPart;
use super::report::number_of;
use super::schedules::{FIRST_LATE_COMMAND, command, is_late};

pub const RECOVERY: RecoveryPlan = RecoveryPlan {
    round: Micros(1_000_000),
    // Three times what the lab's tests allow, since a log may back up one entry at a time.
    patience: Micros(30_000_000),
    repaired_hop: Some(SCHEDULE_HOP),
    stack_request: Some(r#"{"wire":"list"}"#),
};

impl Probe for LabAdapter {
    fn measure(&mut self, now: Micros, observer: &mut Observer) -> Option<Routed> {
        let meter = self.meter.as_mut()?;
        let routed = meter.tick(now, &self.inspector, observer);
        if let Some(seed) = meter.reorders.take() {
            self.unreliable = Some(Unreliable::new(LabNetwork::Reordering, seed));
        }
        Some(routed)
    }

    fn free_play(&self, _: u64) -> Vec<Action> {
        start_at_leader(self.part, self.unused_command())
    }

    fn end_own_faults(&mut self) {
        self.unreliable = None;
    }

    fn progress(&mut self, round: Round, observer: &mut Observer) -> Progress {
        if let Some(finding) = self.late_apply(round, &observer.monitor) {
            observer.found(finding);
            return Progress::Finished;
        }
        if self.is_holding_commands() {
            return Progress::Settling;
        }
        let has_recovered = if self.part == LabPart::A {
            agree_on_leader(&self.inspector)
        } else {
            let services = &observer.monitor.services.of_replicas;
            first_late_index(&observer.monitor)
                .is_some_and(|index| services.iter().all(|one| one.last >= index))
        };
        if has_recovered && round.number > 0 { Progress::Finished } else { Progress::Behind }
    }

    fn requests(&mut self, round: Round) -> Vec<Action> {
        if self.is_holding_commands() {
            return Vec::new();
        }
        start_at_leader(self.part, FIRST_LATE_COMMAND + round.number)
    }

    fn wants_stacks(&self) -> bool {
        self.is_holding_commands()
    }

    fn report_stall(&mut self, round: Round, observer: &mut Observer) {
        let late = LateCommands {
            has_command: &is_late_command,
            has_value: &is_late,
            first_applied: first_late_index(&observer.monitor),
            sees_acceptances: self.inspector.profile.sees_acceptances.is_some(),
        };
        let late = (self.part > LabPart::A).then_some(late);
        observer.found(lack_of_progress(self, round, late, observer));
    }
}

impl LabAdapter {
    fn is_holding_commands(&self) -> bool {
        self.apply_watch.as_ref().is_some_and(ApplyWatch::is_holding)
    }

    fn late_apply(&mut self, Round { now, faults_end, .. }: Round, monitor: &Monitor) -> Option<Finding> {
        let leader = self.inspector.leaders().max();
        let late = self.apply_watch.as_mut()?.look(&RecoveryMoment {
            now,
            faults_end,
            monitor,
            leader,
            value_of: number_of,
        })?;
        let (replica, place) = (late.replica, late.place.clone());
        Some(Finding::new(now, replica, Kind::LateApply(late.into()), place))
    }
}

/// The command fails while there is no leader.
fn start_at_leader(part: LabPart, number: u64) -> Vec<Action> {
    if part == LabPart::A { Vec::new() } else { vec![command(Target::Leader, number)] }
}

fn is_late_command(command: &str) -> bool {
    number_of(command).is_some_and(is_late)
}

fn first_late_index(monitor: &Monitor) -> Option<i64> {
    let first = monitor.services.applied.iter().find(|(_, applied)| is_late_command(&applied.command));
    first.map(|(&index, _)| index)
}

fn agree_on_leader(inspector: &Inspector) -> bool {
    let [(term, _)] = Vec::from_iter(inspector.leaders())[..] else { return false };
    let mut processes = inspector.processes.iter();
    processes.all(|process| process.blocked.is_none() && process.polled.is_some_and(|own| own.term == term))
}

/// The finding of a Raft that has not recovered: a deadlock, or a stall with its cause.
pub fn lack_of_progress(
    lab: &LabAdapter,
    Round { now, faults_end, .. }: Round,
    late: Option<LateCommands<'_>>,
    observer: &Observer,
) -> Finding {
    let (inspector, monitor) = (&lab.inspector, &observer.monitor);
    for (id, process) in (0..).zip(&inspector.processes) {
        if let Some(blocked) = &process.blocked {
            return blocked.finding(now, NodeId(id));
        }
    }
    let has_commands = lab.part > LabPart::A;
    let kind = Kind::NoProgress {
        faults_end,
        terms: inspector.processes.iter().map(|one| one.polled.map_or(0, |polled| polled.term)).collect(),
        leaders: inspector.leaders().map(|(_, id)| id).collect(),
        applied: has_commands.then(|| monitor.services.of_replicas.iter().map(|one| one.last).collect()),
        why: None,
    };
    let finding = Finding::of_cluster(now, kind);
    // A peer that has ended by itself is the cause.
    if !observer.down.is_empty() {
        return finding;
    }
    finding.diagnosed(observer.diagnose_stall(&StallFacts {
        now,
        members: observer.names.all(),
        needs: if has_commands { Needs::AllMembers } else { Needs::Leader },
        leader: inspector.leaders().max(),
        late,
        resets: &[],
        line_of: sending_line,
    }))
}
