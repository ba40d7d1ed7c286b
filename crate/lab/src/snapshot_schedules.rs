//! When the replicas of step 7 compact, and the schedules that make them need each other's snapshots.

use playground_programs::engine::action::{TimedAction, put};
use playground_programs::protocols::cs3700::Cs3700;
use playground_programs::schedules::cases::FaultKind;
use playground_programs::schedules::schedule::{SCHEDULE_HOP, Schedule};
use playground_raft::raft::{Micros, NodeId};
use playground_sim::sim::{Action, SettingsChange, Target};

use crate::State;
use crate::process::{Call, Input};

/// After how many committed entries a replica compacts. They differ, so that a follower can be ahead of its leader.
const COMPACTION_INTERVALS: [usize; 5] = [1, 6, 2, LONGEST_COMPACTION_INTERVAL, 3];
pub(crate) const LONGEST_COMPACTION_INTERVAL: usize = 9;

/// A drawn schedule makes its network reliable again at this time.
const FAULTS_END_MS: u64 = 6_000;

/// The first election is usually over by then.
const FIRST_FAULT_MS: u64 = 1_200;

/// Whether this call has given its replica enough to compact.
pub(crate) fn makes_compaction_due(call: &Call, seed: u64) -> bool {
    let (old, new) = (&call.before, &call.after);
    let interval = COMPACTION_INTERVALS[(seed as usize + call.replica) % COMPACTION_INTERVALS.len()];

    let has_advanced = new.commit_index > old.commit_index || new.store != old.store;
    let compactable = new.commit_index.saturating_sub(new.snapshot.last_included_index);

    // At this rare moment, the snapshot's term differs from the log's last term.
    let last_term = |state: &State| state.log.last().map(|entry| entry.term);
    let begins_term = compactable > 0 && last_term(new) > last_term(old);

    let is_due = begins_term || (has_advanced && compactable >= interval);
    is_due && !matches!(call.input, Input::Compact)
}

/// One schedule for each kind of trouble. Every third one has random faults too.
pub(crate) fn for_seed(cs3700: &Cs3700, size: u8, seed: u64) -> Vec<Schedule> {
    let troubles: [fn(&mut Script); 4] = [late_messages, lost_responses, isolations, restarts];

    let mut schedules = Vec::new();
    for (nth, trouble) in (0..).zip(troubles) {
        let faults: &[FaultKind] = if (seed + nth).is_multiple_of(3) { &FaultKind::ALL } else { &[] };
        let mut script = Script { schedule: cs3700.draw_for(size, seed + 100 * nth, faults), puts: 0 };
        trouble(&mut script);

        script.schedule.script.sort_by_key(|timed| timed.at);
        schedules.push(script.schedule);
    }
    schedules
}

/// Snapshots arrive late and twice, and overtake entries.
fn late_messages(script: &mut Script) {
    let latency = Some((SCHEDULE_HOP, Micros::from_millis(250)));
    let change = SettingsChange { latency, duplication: Some(0.3), ..SettingsChange::default() };
    script.add(FIRST_FAULT_MS, Action::Tune(change));

    for ms in (FIRST_FAULT_MS..FAULTS_END_MS).step_by(1_200) {
        script.puts(ms, Target::Leader, 3, 60);
    }
}

/// A follower takes entries and compacts, but its leader does not learn of that.
fn lost_responses(script: &mut Script) {
    for (replica, start, end) in script.turns() {
        let others = script.replicas().filter(|&other| other != replica);
        script.add(start, Action::Cut(others.map(|other| (replica, other)).collect()));
        script.puts(end - 400, Target::Leader, 3, 6);
        script.add(end, Action::HealAll);
    }
}

/// A follower falls behind. A leader collects entries that conflict with its successor's snapshot.
fn isolations(script: &mut Script) {
    for (replica, start, end) in script.turns() {
        script.add(start, Action::Isolate(replica));
        script.puts(start, Target::Replica(replica), 7, 1);
        script.add(end, Action::HealAll);
    }
}

/// A replica starts from its snapshot, and has missed entries.
fn restarts(script: &mut Script) {
    for (replica, start, end) in script.turns() {
        script.puts(start - 40, Target::Leader, 3, 10);
        script.add(start, Action::Crash(replica));
        script.add(end - 200, Action::Restart(replica));
    }
}

struct Script {
    schedule: Schedule,
    puts: usize,
}

impl Script {
    fn replicas(&self) -> impl Iterator<Item = NodeId> + use<> {
        (0..self.schedule.replicas).map(NodeId)
    }

    /// Three replicas, each with the start and the end of its fault, in ms.
    fn turns(&self) -> Vec<(NodeId, u64, u64)> {
        const TURN_MS: u64 = (FAULTS_END_MS - FIRST_FAULT_MS) / 3;

        let starts = (FIRST_FAULT_MS..FAULTS_END_MS).step_by(TURN_MS as usize);
        self.replicas().zip(starts).map(|(replica, start)| (replica, start, start + TURN_MS)).collect()
    }

    fn add(&mut self, ms: u64, action: Action) {
        self.schedule.script.push(TimedAction { at: Micros::from_millis(ms), action: action.into() });
    }

    /// Puts in quick succession leave a log with entries after its snapshot.
    fn puts(&mut self, first_ms: u64, to: Target, count: u64, pause_ms: u64) {
        for nth in 0..count {
            // The drawn puts have lower numbers.
            self.puts += 1;
            let value = format!("v{}", 100 + self.puts);
            self.add(first_ms + nth * pause_ms, put(0, to, "x", &value));
        }
    }
}
