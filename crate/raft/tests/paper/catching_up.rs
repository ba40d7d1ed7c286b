//! §7: a follower whose link carries more than the load adds catches up after one snapshot. For a slower one, the leader
//! keeps only a limited backlog.

use std::collections::{BTreeMap, VecDeque};
use std::ops::Range;
use std::rc::Rc;

use oorandom::Rand64;
use playground_raft::raft::{
    Change, Effect, Event, Input, LogIndex, Micros, Node, NodeId, Pacing, Payload, Roster, Rules, Settings,
};

use super::messages::{append, conflict, matched, received_whole, s};
use super::node_rig::{Rig, cluster_of};

/// The documented limit of a backlog, and what an entry counts besides its command.
const LIMIT: usize = 64 << 20;
const PER_ENTRY: usize = 64;

/// S3 is cut off until this time, in ms.
const RETURN: u64 = 1_500;

/// S1 leads and S2 is next to it. All times are in ms.
#[derive(Clone, Debug)]
struct Conditions {
    settings: Settings,
    /// To and from S3, each way.
    latency: u64,
    /// Whether that link loses one message in twenty, and delays the others by up to half its latency.
    is_unreliable: bool,
    /// The time from one command to the next.
    interval: u64,
    command_bytes: usize,
    chunks: u64,
    compact_every: u64,
}

impl Conditions {
    /// The load is about this percentage of what the link to S3 carries: one window in each round trip.
    fn random(seed: u64, load_percent: Range<u64>) -> Self {
        let mut random = Rand64::new(seed.into());
        let mut one_of = |choices: &[u64]| choices[random.rand_range(0..choices.len() as u64) as usize];

        let settings = Settings {
            window: one_of(&[1, 2, 4]) as usize,
            max_batch: one_of(&[1, 4, 8]) as usize,
            resend: Micros::from_millis(one_of(&[0, 0, 5, 20])),
            commit_at_once: one_of(&[0, 1]) == 1,
            snapshot_chunk: 16,
            ..recommended()
        };
        let latency = one_of(&[10, 20, 40, 100, 250]);
        let chunks = one_of(&[1, 2, 12]);
        let compact_every = one_of(&[1, 5, 25]);

        let per_round_trip = (settings.window * settings.max_batch) as u64;
        let interval = (2 * latency * 100).div_ceil(per_round_trip * random.rand_range(load_percent));

        // The leader must compact at least once while S3 is away.
        let compact_every = compact_every.min(1_000 / interval).max(1);
        Self { settings, latency, is_unreliable: false, interval, command_bytes: 1, chunks, compact_every }
    }
}

fn recommended() -> Settings {
    Settings { pre_vote: true, check_quorum: true, ..Settings::default() }
}

#[derive(Debug, Default)]
struct Outcome {
    /// How many snapshots S3 has installed.
    installs: u64,
    /// How many committed entries S3 lacks at the end.
    behind: u64,
    /// The most entries that the leader has kept although its snapshot covers them.
    most_kept: u64,
}

fn run(conditions: &Conditions, end: u64, prepare: fn(&mut Node)) -> Outcome {
    let Conditions { settings, latency, is_unreliable, interval, command_bytes, chunks, compact_every } =
        conditions.clone();
    let state: Rc<[u8]> = vec![0; chunks as usize * settings.snapshot_chunk].into();
    let command = Payload::Command(vec![0; command_bytes].into());
    let mut nodes = [1, 2, 3].map(|number| {
        Node::new(
            s(number),
            Roster::of(3),
            settings.clone(),
            Rules::default(),
            1,
            Default::default(),
            Micros::ZERO,
        )
    });
    nodes.iter_mut().for_each(prepare);

    let mut random = Rand64::new(end.into());
    let mut arrival = |ms: u64| {
        let is_lost = ms < RETURN || (is_unreliable && random.rand_range(0..20) == 0);
        let delay = if is_unreliable { random.rand_range(0..latency / 2) } else { 0 };
        (!is_lost).then_some(ms + latency + delay)
    };

    let mut outcome = Outcome::default();
    let mut due = BTreeMap::from([(0, VecDeque::from([(s(1), Input::TimeOut)]))]);
    for ms in 0..end {
        let now = Micros::from_millis(ms);
        let mut inputs: VecDeque<(NodeId, Input)> = due.remove(&ms).unwrap_or_default();
        if ms % interval == 0 {
            inputs.push_back((s(1), Input::Propose(command.clone())));
        }
        for node in &nodes {
            if node.deadline() <= now {
                inputs.push_back((node.id(), Input::Tick));
            }
            if node.commit_index().0 >= node.log().snapshot_index().0 + compact_every {
                inputs.push_back((
                    node.id(),
                    Input::Compact { last: node.commit_index(), state: Rc::clone(&state) },
                ));
            }
        }

        while let Some((id, input)) = inputs.pop_front() {
            let mut effects = VecDeque::new();
            nodes[id.index()].step(now, input, &mut effects);

            for effect in effects {
                match effect {
                    Effect::Persist(write) => inputs.push_back((id, Input::Persisted(write.id))),
                    Effect::Restore(_) if id == s(3) => outcome.installs += 1,
                    Effect::Send { to, message, .. } => {
                        let delivery = (to, Input::Message { from: id, message });
                        if id != s(3) && to != s(3) {
                            inputs.push_back(delivery);
                        } else if let Some(at) = arrival(ms) {
                            due.entry(at).or_default().push_back(delivery);
                        }
                    }
                    _ => {}
                }
            }
        }

        let log = nodes[0].log();
        outcome.most_kept = outcome.most_kept.max(log.snapshot_index().0 - log.base().0);
    }

    outcome.behind = nodes[0].commit_index().0 - nodes[2].commit_index().0;
    outcome
}

#[test]
fn a_follower_with_a_fast_enough_link_catches_up_after_one_snapshot() {
    for seed in 0..60 {
        let conditions = Conditions::random(seed, 20..80);
        let round_trip = 2 * conditions.latency;
        let end = RETURN + 1_000 + 6 * (conditions.chunks + 3) * round_trip;
        let outcome = run(&conditions, end, |_| {});

        // Even a follower that keeps up lacks what is on its way, and learns of a commit with the next heartbeat.
        let on_its_way = (2 * round_trip + 50).div_ceil(conditions.interval);
        assert!(
            outcome.installs == 1 && outcome.behind <= on_its_way,
            "seed {seed}: {outcome:?} {conditions:?}"
        );
    }
}

#[test]
fn lost_and_reordered_messages_cause_no_second_snapshot() {
    for seed in 0..20 {
        let conditions = Conditions { is_unreliable: true, ..Conditions::random(seed, 10..30) };
        let outcome = run(&conditions, RETURN + 2_000 + 80 * conditions.latency, |_| {});
        assert_eq!(outcome.installs, 1, "seed {seed}: {outcome:?} {conditions:?}");
    }
}

#[test]
fn a_follower_that_is_too_slow_costs_the_leader_no_more_than_the_limit() {
    for seed in 0..10 {
        let command_bytes = (4 << 20) - PER_ENTRY;
        let mut conditions = Conditions { command_bytes, ..Conditions::random(seed, 300..600) };
        // A message holds only one command of this size.
        conditions.settings.max_batch = 1;
        let outcome = run(&conditions, RETURN + 150 * conditions.latency, |_| {});

        let kept_bytes = outcome.most_kept as usize * (command_bytes + PER_ENTRY);
        assert!(outcome.installs > 1 && kept_bytes <= LIMIT, "seed {seed}: {outcome:?} {conditions:?}");
    }
}

#[test]
fn a_large_state_and_a_far_follower_need_one_snapshot_except_in_a_replay() {
    let large_state = Conditions {
        settings: recommended(),
        latency: 10,
        is_unreliable: false,
        interval: 1,
        command_bytes: 1,
        chunks: 100,
        compact_every: 100,
    };
    let far = Conditions { latency: 100, interval: 4, chunks: 3, compact_every: 25, ..large_state.clone() };

    for (conditions, earlier_installs) in [(large_state, 2), (far, 0)] {
        let outcome = run(&conditions, 7_000, |_| {});
        assert!(outcome.installs == 1 && outcome.behind < 100, "{outcome:?}");

        const NO_BACKLOG: Pacing =
            Pacing { keeps_backlog: false, asks_before_resending: false, recovers_quickly: false };
        let earlier = run(&conditions, 7_000, |node| node.set_pacing(NO_BACKLOG));
        assert!(earlier.installs == earlier_installs && earlier.behind > 1_000, "{earlier:?}");
    }
}

/// S1 leads term 2, and has compacted all its seven entries. One entry may be in flight. S2 has not answered yet.
fn compacted_leader() -> Rig {
    let setup =
        cluster_of(3).log(&[1; 6]).settings(|settings| (settings.window, settings.max_batch) = (1, 1));
    let mut rig = setup.leader();
    rig.hears(3, matched(2, 7));
    rig.compacts(7);
    rig
}

fn leader_with_a_backlog() -> Rig {
    let mut rig = compacted_leader();
    rig.hears(2, conflict(2, 6, (0, 0)));
    assert_eq!(rig.sends_snapshot_to(2), Some(7));
    rig
}

/// Commits more commands with S3, and compacts them after a second. Returns the last entry that is gone.
fn grow(leader: &mut Rig, count: usize, bytes: usize) -> u64 {
    let (first, _) = leader.proposes_all(count, bytes);
    let last = first.expect("it leads").0 + count as u64 - 1;
    leader.hears(3, matched(leader.term(), last));

    leader.waits(Micros::from_millis(1_000));
    leader.compacts(last);
    leader.base().0
}

#[test]
fn a_follower_that_is_down_gets_heartbeats_and_then_the_latest_snapshot() {
    let mut rig = compacted_leader();
    rig.hears(2, matched(2, 1));
    assert_eq!(grow(&mut rig, 3, 1), 10, "nothing is kept for it");

    let mut sent = rig.is_asked(1);
    sent.extend(rig.waits(Micros::from_millis(50)));
    sent.retain(|(to, _)| *to == s(2));
    assert_eq!(sent, [(s(2), append(2, (0, 0), &[], 10))]);

    rig.events();
    rig.hears(2, matched(2, 0));
    assert_eq!(rig.events(), [Event::SnapshotSent { to: s(2), index: LogIndex(10) }]);
}

#[test]
fn a_backlog_may_reach_the_limit_with_the_entries_that_are_not_acknowledged() {
    let bytes = LIMIT / 64 - PER_ENTRY;
    let mut rig = leader_with_a_backlog();
    assert_eq!(grow(&mut rig, 64, bytes), 7);

    rig.hears(2, received_whole(2, 7));
    rig.hears(2, matched(2, 8));
    assert_eq!(grow(&mut rig, 1, bytes), 8, "the acknowledged entry has made room");
    assert_eq!(grow(&mut rig, 1, 0), 73, "even an empty command counts");
}

#[test]
fn an_unanswered_snapshot_stays_the_same_even_after_its_backlog_is_gone() {
    let mut rig = leader_with_a_backlog();
    assert_eq!(grow(&mut rig, 64, LIMIT / 64), 71);

    rig.waits(Micros::from_millis(50));
    assert_eq!(rig.sends_snapshot_to(2), Some(7));
}

#[test]
fn silence_ends_a_backlog_only_after_the_follower_has_caught_up() {
    let mut rig = leader_with_a_backlog();
    rig.hears(2, received_whole(2, 7));
    assert_eq!(grow(&mut rig, 2, 1), 7);

    rig.hears(2, matched(2, 9));
    assert_eq!(grow(&mut rig, 1, 1), 10);
}

#[test]
fn a_backlog_ends_when_its_follower_is_removed_or_its_leader_deposed() {
    let mut rig = leader_with_a_backlog();
    rig.is_to(Change::Remove(s(2)));
    assert_eq!(grow(&mut rig, 2, 1), 10);

    let mut rig = leader_with_a_backlog();
    rig.hears(3, append(3, (7, 2), &[3], 8));
    rig.compacts(8);
    assert_eq!(rig.base().0, 8);
}
