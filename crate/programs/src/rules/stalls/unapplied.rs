//! Finds a committed entry that a replica only applies once another command arrives, as after a lost wake-up.
//!
//! The recovery starts a command in each round, which would hide that. So it holds its commands back while an entry
//! looks forgotten. The entry has to stay unapplied through seconds of heartbeats, and then be applied after the next
//! command. The second half shows that we have read the commit index and the log correctly.

use crate::observe::visibility::Need;
use crate::raft::{Micros, NodeId};
use crate::rules::monitor::Monitor;

use super::cause::{LateApply, LineOf};

/// Correct Rafts hardly ever leave an entry waiting this long, so their runs get no longer.
const SUSPICIOUS_WAIT: Micros = Micros(300_000);

/// The lab's tests wait 2 s for a command before they give up or start it again.
const QUIET_TIME: Micros = Micros(3_000_000);

/// No command is held back after this long, so that the cluster has time to recover.
const LONGEST_HOLD: Micros = Micros(10_000_000);

/// The newest entry that a replica has committed, if it has not applied it.
#[derive(Clone, Copy, PartialEq, Eq)]
struct Backlog {
    replica: NodeId,
    index: usize,
    value: usize,
    committed_at: Micros,
    /// When the replica last committed or applied anything.
    idle_since: Micros,
}

impl Backlog {
    fn of(replica: NodeId, monitor: &Monitor) -> Option<Self> {
        if !monitor.visibility.has(Need::LOG) || !monitor.visibility.has(Need::COMMIT) {
            return None;
        }
        let (state, advances) = (monitor.state(replica), monitor.trail.advances.get(&replica)?);
        let index = advances.commit;
        if index != state.commit || index <= monitor.services.applied_by(replica) {
            return None;
        }
        Some(Self {
            replica,
            index,
            // A Raft need not hand its own no-ops to the service.
            value: state.log.get(index - 1)?.value?,
            committed_at: advances.committed_at,
            idle_since: advances.committed_at.max(advances.applied_at),
        })
    }
}

#[derive(Default)]
enum Phase {
    #[default]
    Looking,
    /// `leader` has led since `quiet_since`, and no command has been started.
    Holding { backlog: Backlog, leader: Option<(i64, NodeId)>, quiet_since: Micros },
    /// The next command has been started.
    Released { value: usize, suspected: LateApply },
}

/// What the recovery knows at the start of a round.
pub struct RecoveryMoment<'a> {
    pub now: Micros,
    pub faults_end: Micros,
    pub monitor: &'a Monitor,
    /// With its term.
    pub leader: Option<(i64, NodeId)>,
    /// The value of the entries that hold a command.
    pub value_of: fn(&str) -> Option<usize>,
}

#[derive(Default)]
pub struct ApplyWatch {
    phase: Phase,
}

impl ApplyWatch {
    /// Whether the recovery must not start a command in this round.
    pub const fn is_holding(&self) -> bool {
        matches!(self.phase, Phase::Holding { .. })
    }

    /// Call this at the start of each round.
    pub fn look(&mut self, moment: &RecoveryMoment<'_>) -> Option<LateApply> {
        let &RecoveryMoment { now, monitor, leader, .. } = moment;
        match &self.phase {
            Phase::Released { value, suspected } => {
                let has_applied = monitor.services.applied_by(suspected.replica) >= suspected.index;
                let applied = monitor.services.applied.get(&(suspected.index as i64));
                let is_same = applied.is_some_and(|one| (moment.value_of)(&one.command) == Some(*value));
                return (has_applied && is_same).then(|| suspected.clone());
            }
            _ if now >= moment.faults_end.after(LONGEST_HOLD) => self.phase = Phase::Looking,
            &Phase::Holding { backlog, leader: before, quiet_since }
                if Backlog::of(backlog.replica, monitor) == Some(backlog) =>
            {
                // Some Rafts apply entries when a heartbeat arrives, so only the time under one leader counts.
                if leader.is_none() || leader != before {
                    self.phase = Phase::Holding { backlog, leader, quiet_since: now };
                } else if now >= quiet_since.after(QUIET_TIME) {
                    self.phase =
                        Phase::Released { value: backlog.value, suspected: suspect(backlog, now, monitor) };
                }
            }
            _ => {
                let replicas = (0..monitor.voters.len() as u8).map(NodeId);
                let mut backlogs = replicas.filter_map(|id| Backlog::of(id, monitor));
                self.phase = match backlogs.find(|one| one.idle_since.after(SUSPICIOUS_WAIT) <= now) {
                    Some(backlog) => Phase::Holding { backlog, leader, quiet_since: now },
                    None => Phase::Looking,
                };
            }
        }
        None
    }
}

fn suspect(
    Backlog { replica, index, committed_at, .. }: Backlog,
    now: Micros,
    monitor: &Monitor,
) -> LateApply {
    let (line_of, place) = match monitor.trail.waiting_applier(replica) {
        Some(place) => (LineOf::WaitingApplier, Some(place)),
        None => (LineOf::Apply, monitor.trail.apply.clone()),
    };
    let line_of = place.is_some().then_some(line_of);
    LateApply { replica, index, committed_at, next_command_at: now, line_of, place }
}
