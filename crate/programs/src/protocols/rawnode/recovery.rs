//! A `RawNode`'s part in the recovery: after the faults, a new command has to reach every member.

use crate::engine::action::{Action, put};
use crate::raft::Micros;
use crate::rules::finding::{Finding, Kind};
use crate::rules::ready_bug::{MemberState, ReadyBug, Stall};
use crate::rules::stalls::Diagnosis;
use crate::rules::stalls::stuck::LateCommands;
use crate::run::observer::Observer;
use crate::run::recovery::{Probe, Progress, RecoveryPlan, Round};
use crate::run::stall::{Needs, StallFacts, sending_line};
use crate::schedules::schedule::SCHEDULE_HOP;
use crate::sim::Target;

use super::adapter::RawNodeAdapter;
use super::inspector::Inspector;

pub const RECOVERY: RecoveryPlan = RecoveryPlan {
    round: Micros(200_000),
    // A thousand ticks.
    patience: Micros(20_000_000),
    repaired_hop: Some(SCHEDULE_HOP),
    stack_request: None,
};

/// The commands after the faults begin with this.
const LATE: &str = "late";

impl Probe for RawNodeAdapter {
    fn free_play(&self, _: u64) -> Vec<Action> {
        propose("")
    }

    fn progress(&mut self, _: Round, observer: &mut Observer) -> Progress {
        let (inspector, services) = (&self.inspector, &observer.monitor.services);
        let has_reached_all =
            |index| inspector.members.all().iter().all(|id| services.applied_by(id) >= index);
        if first_late_index(inspector).is_some_and(has_reached_all) {
            Progress::Finished
        } else {
            Progress::Behind
        }
    }

    fn requests(&mut self, round: Round) -> Vec<Action> {
        propose(&format!("{LATE}{}", round.number + 1))
    }

    fn report_stall(&mut self, round: Round, observer: &mut Observer) {
        let (inspector, monitor) = (&self.inspector, &observer.monitor);
        if is_excused(inspector) {
            return;
        }
        let leader = inspector.leader(observer);
        let state_of = |id| MemberState {
            id,
            term: monitor.state(id).term.unwrap_or_default(),
            applied: monitor.services.applied_by(id),
        };
        let members = inspector.members.all().iter().map(state_of).collect();
        let last_command = format!("{LATE}{}", round.number);
        let refusal =
            self.refusal.clone().filter(|(command, _)| *command == last_command).map(|(_, why)| why.into());
        // Some solutions never clear the field, but only a transfer that keeps commands out is the cause.
        let stopped_leader =
            leader.filter(|&id| !monitor.state(id).log.iter().any(|entry| is_late(inspector, entry.value)));
        let (transferee, place) =
            stopped_leader.and_then(|id| inspector.nodes[id.index()].transfer.clone()).unzip();
        // If the leader takes no command, its followers cannot be blamed for lacking one.
        let diagnosis =
            if stopped_leader.is_none() { diagnose(round.now, inspector, observer) } else { None };
        let stall = Stall { faults_end: round.faults_end, members, leader, refusal, transferee, why: None };
        let finding = Finding::of_cluster(round.now, Kind::Ready(ReadyBug::Stall(stall)));
        observer.found(Finding { place: place.flatten(), ..finding }.diagnosed(diagnosis));
    }
}

/// A command fails while there is no leader. One without a name gets the next number.
fn propose(name: &str) -> Vec<Action> {
    vec![put(0, Target::Leader, "command", name).into()]
}

fn is_late(inspector: &Inspector, value: Option<usize>) -> bool {
    inspector.text(value).starts_with(LATE)
}

/// The index of the first command after the faults that any node has applied.
fn first_late_index(inspector: &Inspector) -> Option<usize> {
    inspector.applied.iter().position(|entry| is_late(inspector, entry.value)).map(|before| before + 1)
}

/// The diagnosis counts plain majorities. So it says nothing while there are learners, or while a change is under way.
fn diagnose(now: Micros, inspector: &Inspector, observer: &Observer) -> Option<Diagnosis> {
    let (members, monitor) = (inspector.members, &observer.monitor);
    let up = members.all();
    let is_plain = members.learners().is_empty() && members.voters().outgoing.is_empty();
    let all_agree = up.iter().all(|id| inspector.nodes[id.index()].members.voters() == members.voters());
    if !is_plain || !all_agree {
        return None;
    }
    let leader = inspector.leader(observer).map(|id| (monitor.state(id).term.unwrap_or_default(), id));
    let late = LateCommands {
        has_command: &|command| command.starts_with(LATE),
        has_value: &|value| is_late(inspector, Some(value)),
        first_applied: first_late_index(inspector).map(|index| index as i64),
        sees_acceptances: true,
    };
    observer.diagnose_stall(&StallFacts {
        now,
        members: up,
        needs: Needs::AllMembers,
        leader,
        late: Some(late),
        resets: &[],
        line_of: sending_line,
    })
}

/// A member that has not heard of a removal may need the removed node for its majority, and that node has stopped. Any
/// Raft that switches its configuration when it applies the change can stall in this way.
fn is_excused(inspector: &Inspector) -> bool {
    let known = inspector.members.all().iter().map(|id| inspector.nodes[id.index()].members.voters());
    let known = Vec::from_iter(known.filter(|voters| !voters.all().is_empty()));
    known.is_empty()
        || known
            .iter()
            .any(|voters| !voters.tally(voters.all().without(inspector.members.removed())).is_majority())
}
