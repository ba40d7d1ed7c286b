//! Schedules like those of the CS 3700 tests.

use crate::engine::action::{TimedAction, put};
use crate::engine::random::Random;
use crate::raft::{Micros, NodeId, NodeSet};
use crate::report::words::list;
use crate::schedules::cases::Case;
use crate::schedules::cases::FaultKind::{self, Crashes, Cuts, Loss};
use crate::schedules::like::Like;
use crate::schedules::schedule::Schedule;
use crate::sim::{Action, SettingsChange, Target};

use super::schedules::{FAULTS_END_MS, REPLICAS, drawn, for_monitor};

/// The tests `name-1` to `name-count`.
struct Group {
    name: &'static str,
    count: u8,
    faults: &'static [FaultKind],
    about: &'static str,
}

#[rustfmt::skip]
const GROUPS: [Group; 5] = [
    Group { name: "simple", count: 2, faults: &[], about: "no faults" },
    Group { name: "unreliable", count: 3, faults: &[Loss], about: "lost messages" },
    Group { name: "crash", count: 4, faults: &[Crashes], about: "up to two crashes without a restart" },
    Group { name: "partition", count: 4, faults: &[Cuts], about: "three-two partitions" },
    Group { name: "advanced", count: 4, faults: &[Crashes, Cuts, Loss], about: "crashes, partitions and lost messages" },
];

/// Faults begin once most programs have a leader, in ms.
const FIRST_FAULT_MS: u64 = 1_500;
const MORE_PUTS: u64 = 30;

/// Also takes the path of a test's file.
pub fn named(given: &str) -> Result<Like, String> {
    let test = given.trim().rsplit(['/', '\\']).next().unwrap_or_default().to_ascii_lowercase();
    let test = test.strip_suffix(".json").unwrap_or(&test);
    let has = |group: &&Group| (1..=group.count).any(|nth| test == format!("{}-{nth}", group.name));
    let Some(group) = GROUPS.iter().find(has) else {
        let known =
            list(GROUPS.iter().map(|Group { name, count, .. }| format!("{name}-1 to {name}-{count}")));
        return Err(format!("the course has no such test. Its tests are {known}"));
    };
    let about = format!("five replicas, mostly puts, and {}", group.about);
    Ok(Like { test: test.into(), faults: group.faults.to_vec(), about })
}

pub fn nth(like: &Like, nth: usize, among_ours: bool, unput_keys: bool) -> Schedule {
    if let Some((case, seed)) = like.case(nth, Case::WITHOUT_SNAPSHOTS) {
        return Schedule::targeted(seed, REPLICAS, case);
    }
    let seed = 1 + nth as u64;
    let (mut schedule, mut random) = (drawn(seed, among_ours, &[]), Random::new(!seed));
    let mut add = |ms, action: Action| {
        schedule.script.push(TimedAction { at: Micros::from_millis(ms), action: action.into() });
    };
    // Among our replicas, the first one is the program and has to stay up.
    let mut mortal = Vec::from_iter(NodeSet::first(REPLICAS).iter().skip(among_ours.into()));
    mortal.sort_by_cached_key(|_| random.bits());
    if like.faults.contains(&Loss) {
        add(
            0,
            Action::Tune(SettingsChange {
                loss: Some(random.pick(&[0.05, 0.1, 0.15])),
                ..SettingsChange::default()
            }),
        );
    }
    let mut ms = FIRST_FAULT_MS + random.below(1_000);
    while like.faults.contains(&Cuts) && ms < FAULTS_END_MS {
        let mut all = Vec::from_iter(NodeSet::first(REPLICAS).iter());
        all.sort_by_cached_key(|_| random.bits());
        add(ms, Action::Partition(vec![all[..3].to_vec(), all[3..].to_vec()]));
        ms = FAULTS_END_MS.min(ms + 1_000 + random.below(2_000));
        add(ms, Action::HealAll);
        ms += 500 + random.below(1_000);
    }
    for &id in mortal.iter().take(random.pick(&[1, 2, 2])).filter(|_| like.faults.contains(&Crashes)) {
        add(FIRST_FAULT_MS + random.below(FAULTS_END_MS - FIRST_FAULT_MS), Action::Crash(id));
    }
    for nth in 0..MORE_PUTS {
        // Requests to the leader follow redirects, and too many of them would pile up to a storm while nobody leads.
        let someone = Target::Replica(NodeId(random.below(REPLICAS.into()) as u8));
        let to = if nth % 3 == 0 { Target::Leader } else { someone };
        add(1_000 + 160 * nth, put(1, to, &format!("k{nth}"), &(100 + nth).to_string()));
    }
    schedule.script.sort_by_cached_key(|timed| timed.at);
    for_monitor(schedule, unput_keys)
}
