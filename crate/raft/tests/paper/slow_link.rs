//! A follower behind a link of limited speed catches up, and large batches and chunks total at most three times what it
//! lacks. `LINKS=1000` tries more links.

use std::collections::{BTreeMap, VecDeque};
use std::ops::Range;
use std::rc::Rc;

use oorandom::Rand64;
use playground_raft::raft::{
    Effect, Entry, Input, Message, Micros, Node, NodeId, Pacing, Payload, ReadId, ReadWay, Roster, Rules,
    Settings,
};

use super::messages::s;

/// S3 is cut off during this time. All times are in µs.
const AWAY: Range<u64> = 1_000_000..4_000_000;

/// What the codec adds to a message at most, and to each entry.
const PER_MESSAGE: u64 = 80;
const PER_ENTRY: u64 = 17;

/// S1 leads, S2 is next to it, and the link leads to S3.
#[derive(Debug)]
struct Conditions {
    megabits: u64,
    latency: u64,
    /// The link drops a message if it would hold more bytes than this, including those that it is sending.
    queue: u64,
    command: u64,
    chunk: u64,
    /// The size of a snapshot. With 0, no log is compacted.
    state: u64,
    /// The time from one command to the next.
    interval: u64,
    /// The time from sending a full batch to its answer.
    round_trip: u64,
    has_reads: bool,
    thrifty: bool,
    /// The large messages that the link loses after S3 has returned, counted from 1.
    lost: &'static [u64],
}

impl Conditions {
    /// `None` if a message would not arrive within an election timeout, or the backlog could exceed its limit.
    fn random(seed: u64) -> Option<Self> {
        let mut random = Rand64::new(seed.into());
        let mut one_of = |choices: &[u64]| choices[random.rand_range(0..choices.len() as u64) as usize];

        let megabits = one_of(&[1, 10, 100]);
        let latency = one_of(&[500, 2_000, 10_000, 30_000, 60_000, 110_000]);
        let command = one_of(&[10, 100, 1_000, 4_000, 10_000, 30_000, 100_000]);
        let chunk = one_of(&[4_096, 12_000, 65_536, 1 << 20]);
        let state = chunk * one_of(&[0, 0, 1, 5, 20]);

        let per_batch = (10_000 / command).clamp(1, 64);
        let batch = PER_MESSAGE + per_batch * (command + PER_ENTRY);
        let largest = batch.max(PER_MESSAGE + chunk.min(state));
        let queue = (largest + 4 * PER_MESSAGE).saturating_mul(one_of(&[1, 2, 3, 8, u64::MAX]));

        // The load is a percentage of what the link or the window carries, whichever is less.
        let round_trip = 2 * latency + batch * 8 / megabits;
        let on_link = (PER_MESSAGE + PER_ENTRY + command) * 8 / megabits;
        let in_window = round_trip.div_ceil(Settings::default().window as u64 * per_batch);
        let interval = (on_link.max(in_window) * 100 / one_of(&[5, 10, 20, 33])).max(200);

        let has_reads = one_of(&[0, 1]) == 1;
        let thrifty = one_of(&[0, 0, 0, 1]) == 1;
        let conditions = Self {
            megabits,
            latency,
            queue,
            command,
            chunk,
            state,
            interval,
            round_trip,
            has_reads,
            thrifty,
            lost: &[],
        };
        let arrives_in_time = latency + largest * 8 / megabits < Settings::default().election_timeout_least.0;
        let backlog = conditions.time_without_entries() / interval * (command + 64);
        (arrives_in_time && backlog < 64 << 20).then_some(conditions)
    }

    /// How long S3 is away, and then receives a snapshot.
    const fn time_without_entries(&self) -> u64 {
        AWAY.end - AWAY.start + self.state / self.chunk * 2 * self.latency + self.state * 8 / self.megabits
    }
}

/// The size of a message. Encoding it would take most of the test's time.
fn size(message: &Message) -> u64 {
    match message {
        Message::AppendEntries { entries, .. } => {
            PER_MESSAGE + entries.as_slice().iter().map(size_of_entry).sum::<u64>()
        }
        Message::InstallSnapshot { data, .. } => PER_MESSAGE + data.len() as u64,
        _ => PER_MESSAGE,
    }
}

fn size_of_entry(entry: &Entry) -> u64 {
    match &entry.payload {
        Payload::Command(command) => PER_ENTRY + command.len() as u64,
        Payload::Internal(_) => PER_ENTRY,
    }
}

/// What it took from the return of S3 until it had caught up.
struct Cost {
    time: u64,
    /// The large messages, as a multiple of what it lacked.
    multiple: f64,
}

/// Runs until S3 has caught up.
fn catch_up(conditions: &Conditions, of_release_1_5: Option<NodeId>) -> Option<Cost> {
    let &Conditions {
        megabits,
        latency,
        queue,
        command,
        chunk,
        state,
        interval,
        round_trip,
        has_reads,
        thrifty,
        lost,
    } = conditions;
    let settings = Settings {
        pre_vote: true,
        check_quorum: true,
        thrifty,
        snapshot_chunk: chunk as usize,
        ..Settings::default()
    };
    let start = |id| {
        Node::new(id, Roster::of(3), settings.clone(), Rules::default(), 1, Default::default(), Micros::ZERO)
    };
    let mut nodes = [s(1), s(2), s(3)].map(start);
    if let Some(id) = of_release_1_5 {
        nodes[id.index()].set_pacing(Pacing {
            asks_before_resending: false,
            recovers_quickly: false,
            ..Pacing::DEFAULT
        });
    }

    let payload = Payload::Command(vec![0; command as usize].into());
    let snapshot: Rc<[u8]> = vec![0; state as usize].into();
    let mut due = BTreeMap::from([(0, VecDeque::from([(s(1), Input::TimeOut)]))]);
    let (mut now, mut link_is_free_at) = (0, 0);
    let (mut large_messages, mut sent, mut lacked) = (0, 0, 0);

    while now < AWAY.end + 10 * conditions.time_without_entries() {
        let mut inputs = due.remove(&now).unwrap_or_default();
        if now % interval == 0 {
            inputs.push_back((s(1), Input::Propose(payload.clone())));
        }
        if has_reads && now % 20_000 == 0 {
            inputs.push_back((s(1), Input::Read { read: ReadId(now), way: ReadWay::ReadIndex }));
        }
        if state > 0 && now % 500_000 == 0 {
            inputs.push_back((
                s(1),
                Input::Compact { last: nodes[0].commit_index(), state: Rc::clone(&snapshot) },
            ));
        }
        inputs.extend(
            nodes.iter().filter(|node| node.deadline().0 <= now).map(|node| (node.id(), Input::Tick)),
        );

        while let Some((id, input)) = inputs.pop_front() {
            let mut effects = VecDeque::new();
            nodes[id.index()].step(Micros(now), input, &mut effects);

            for effect in effects {
                match effect {
                    Effect::Persist(write) => {
                        if id == s(3) && now >= AWAY.end {
                            lacked += write.append.len() as u64 * (PER_ENTRY + command);
                            lacked += write.snapshot.map_or(0, |_| state);
                        }
                        inputs.push_back((id, Input::Persisted(write.id)));
                    }
                    Effect::Send { to, message, .. } => {
                        let bytes = size(&message);
                        let delivery = (to, Input::Message { from: id, message });
                        let queued = u64::saturating_sub(link_is_free_at, now) * megabits / 8;
                        if to == s(3) && now >= AWAY.end && bytes > PER_MESSAGE + 1_000 {
                            large_messages += 1;
                            sent += bytes;
                            if lost.contains(&large_messages) {
                                continue;
                            }
                        }

                        if id != s(3) && to != s(3) {
                            inputs.push_back(delivery);
                        } else if id == s(3) && !AWAY.contains(&now) {
                            due.entry(now + latency).or_default().push_back(delivery);
                        } else if !AWAY.contains(&now) && queued + bytes <= queue {
                            link_is_free_at = now.max(link_is_free_at) + bytes * 8 / megabits;
                            due.entry(link_is_free_at + latency).or_default().push_back(delivery);
                        }
                    }
                    _ => {}
                }
            }
        }

        // Even a follower that keeps up lacks what is on its way, and what a thrifty leader withholds.
        let withheld = if thrifty { settings.max_batch as u64 } else { 0 };
        let behind = nodes[0].log().last_index().0 - nodes[2].log().last_index().0;
        if now >= AWAY.end && behind <= round_trip / interval + withheld {
            lacked += behind * (PER_ENTRY + command);
            return Some(Cost { time: now - AWAY.end, multiple: sent as f64 / lacked.max(1) as f64 });
        }

        let timers = nodes.iter().map(|node| node.deadline().0);
        let periodic = [interval, 20_000].map(|period| (now + 1).next_multiple_of(period));
        now = timers.chain(periodic).chain(due.keys().next().copied()).min().expect("there are timers");
    }
    None
}

fn links(count: usize) -> impl Iterator<Item = (u64, Conditions)> {
    (0..).filter_map(|seed| Some((seed, Conditions::random(seed)?))).take(count)
}

fn violations(count: usize, of_release_1_5: Option<NodeId>) -> Vec<String> {
    let mut violations = Vec::new();
    for (seed, conditions) in links(count) {
        let multiple = catch_up(&conditions, of_release_1_5).map(|cost| cost.multiple);
        if multiple.is_none_or(|multiple| multiple > 3.0) {
            violations.push(format!("seed {seed}: {multiple:.2?} {conditions:?}"));
        }
    }
    violations
}

#[test]
fn a_follower_behind_a_slow_link_catches_up_and_gets_at_most_three_times_what_it_lacks() {
    let count = std::env::var("LINKS").map_or(100, |count| count.parse().expect("LINKS is a number"));
    let violations = violations(count, None);
    assert!(violations.is_empty(), "{} of {count} links:\n{}", violations.len(), violations.join("\n"));
}

#[test]
fn a_follower_catches_up_if_the_queue_holds_only_one_batch() {
    // On the first link, a heartbeat can postpone each retry. On the second, each copy can find the queue still full.
    for seed in [2_643, 5_355] {
        let conditions = Conditions::random(seed).expect("the law covers this link");
        assert!(catch_up(&conditions, None).is_some_and(|cost| cost.multiple <= 3.0), "seed {seed}");
    }
}

#[test]
fn a_far_follower_gets_a_lost_chunk_again_only_once() {
    let conditions = Conditions {
        megabits: 100,
        latency: 110_000,
        queue: u64::MAX,
        command: 10,
        chunk: 100_000,
        state: 1_000_000,
        interval: 100_000,
        round_trip: 220_000,
        has_reads: false,
        thrifty: false,
        lost: &[1, 4, 5, 13],
    };

    let chunks = 10.0 * catch_up(&conditions, None).expect("it catches up").multiple;
    assert_eq!(chunks.round(), 14.0);
}

#[test]
fn after_a_loss_a_fast_link_soon_carries_a_whole_window_again() {
    let conditions = Conditions {
        megabits: 100,
        latency: 10_000,
        queue: u64::MAX,
        command: 10_000,
        chunk: 4_096,
        state: 0,
        interval: 60_000,
        round_trip: 21_000,
        has_reads: false,
        thrifty: false,
        lost: &[],
    };

    // S3 has missed 50 batches, and more follow.
    let round_trips = catch_up(&conditions, None).expect("it catches up").time / conditions.round_trip;
    assert!(round_trips < 35, "{round_trips} round trips");
}

#[test]
fn a_follower_of_release_1_5_catches_up_too() {
    assert_eq!(violations(20, Some(s(3))), [""; 0]);
}

#[test]
fn a_leader_of_release_1_5_needs_a_link_with_room_for_its_copies() {
    assert!(!violations(20, Some(s(1))).is_empty());

    for (seed, conditions) in links(20) {
        let conditions = Conditions { megabits: 1_000, queue: u64::MAX, ..conditions };
        assert!(catch_up(&conditions, Some(s(1))).is_some(), "seed {seed}: {conditions:?}");
    }
}
