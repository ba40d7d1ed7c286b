//! Makes the service slow in some of the random schedules.

use crate::engine::action::TimedAction;
use crate::engine::random::Random;
use crate::raft::{Micros, NodeId, NodeSet};
use crate::run::adapter::SlowService;
use crate::schedules::schedule::Schedule;
use crate::sim::{Action, Target};

use super::profile::LabPart;
use super::schedules::{Drawn, FAULTS_END_MS, command};

const DELAY_MS: u16 = 300;

/// The commands that this file adds have numbers from here on, between those of the schedule and of the recovery.
const FIRST_COMMAND: u64 = 500;

const FIRST_ROUND_MS: u64 = 1_500;

/// Returns the slow service, if this schedule has one. A targeted run learns only at its end when the faults end, and
/// the processes have to know that when they start.
pub fn add_to(Drawn { schedule, snapshot_every }: &mut Drawn, part: LabPart) -> Option<SlowService> {
    if part == LabPart::A || schedule.case.is_some() || schedule.seed % 4 != 1 {
        return None;
    }

    let mut slow = SlowService { delay_ms: DELAY_MS, peer: None, until: None };
    if part != LabPart::D {
        return Some(slow);
    }

    if schedule.seed % 12 == 1 {
        // This schedule aims at a stale `Snapshot` call. The leader's service is fast, so its snapshot is ahead.
        let follower = NodeId(0);
        slow.peer = Some(follower.0);
        *snapshot_every = 1;

        schedule.script = without_leading(follower, schedule.replicas);
        add_rounds(schedule, || follower);
    } else {
        let (mut random, replicas) = (Random::new(schedule.seed), schedule.replicas);
        *snapshot_every = 2;
        add_rounds(schedule, || NodeId(random.below(replicas.into()) as u8));
    }
    Some(slow)
}

/// Keeps this peer from winning the first election.
fn without_leading(peer: NodeId, replicas: u8) -> Vec<TimedAction> {
    let outgoing = NodeSet::first(replicas).links().filter(|&(from, _)| from == peer).collect();
    vec![
        TimedAction { at: Micros::ZERO, action: Action::Cut(outgoing).into() },
        TimedAction { at: Micros::from_millis(FIRST_ROUND_MS - 200), action: Action::HealAll.into() },
    ]
}

/// In each round, a follower's service is still busy with some commands when the leader's snapshot of later ones arrives.
fn add_rounds(schedule: &mut Schedule, mut next_follower: impl FnMut() -> NodeId) {
    let mut numbers = FIRST_COMMAND..;
    let mut add = |ms, action| schedule.script.push(TimedAction { at: Micros::from_millis(ms), action });

    for ms in (FIRST_ROUND_MS..FAULTS_END_MS - 1_000).step_by(2_000) {
        for (after, number) in [0, 2, 4, 6, 240, 242, 244, 246].into_iter().zip(&mut numbers) {
            add(ms + after, command(Target::Leader, number));
        }
        add(ms + 230, Action::Isolate(next_follower()).into());
        add(ms + 450, Action::HealAll.into());
    }
    schedule.script.sort_by_cached_key(|timed| timed.at);
}
