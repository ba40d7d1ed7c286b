//! A diagram shows exactly what happened in its time range: nothing is missing, duplicated or changed.

use std::collections::{BTreeMap, BTreeSet};

use proptest::prelude::*;

use raft_playground::raft::{Micros, Node, NodeId, Role};
use raft_playground::sim::{
    Address, Cluster, MessageId, MessageOutcome, Record, RecordKind, Replica, Run, Scenario, Watcher,
};

use raft_playground::diagram::{Arrow, Diagram, LOST, SHADES, Span, State, Wanted, Window};

/// Loss, duplicates, and messages that the user delivers early, delays, drops and duplicates.
const BY_HAND: &str = include_str!("../../tests/scenarios/message-actions.json");
/// Crashes, restarts and cuts.
const FAULTS: &str = include_str!("../../tests/scenarios/faults.json");

/// A message, as seen by following the run event by event.
#[derive(Clone, Debug)]
struct Seen {
    from: Address,
    sent: Micros,
    end: Option<(Micros, MessageOutcome)>,
}

/// The diagram of a run, and an independent record of each message.
struct Beside {
    diagram: Diagram,
    messages: BTreeMap<MessageId, Seen>,
    in_flight: BTreeSet<MessageId>,
    /// The states of the replicas after each event.
    states: Vec<(Micros, Vec<State>)>,
}

impl Watcher for Beside {
    fn see(&mut self, cluster: &Cluster, records: &[Record]) {
        self.diagram.see(cluster, records);
        let now = cluster.now();
        let in_flight: BTreeSet<MessageId> =
            cluster.transport().in_flight().map(|envelope| envelope.id).collect();
        for id in self.in_flight.difference(&in_flight) {
            let recorded = records.iter().find_map(|record| match record.kind {
                RecordKind::Ended { how, .. } if record.message == Some(*id) => Some(how),
                _ => None,
            });
            let seen = self.messages.get_mut(id).expect("it was sent");
            seen.end = Some((now, recorded.unwrap_or(MessageOutcome::Delivered)));
        }
        self.in_flight = in_flight;
        for (_, envelope) in cluster.transport().fresh() {
            let seen = Seen { from: envelope.from, sent: envelope.sent, end: None };
            self.messages.insert(envelope.id, seen);
        }
        self.states.push((now, cluster.replicas().iter().map(state_of).collect()));
    }
}

fn run(text: &str, seed: u64) -> Run<Beside> {
    let scenario = Scenario { seed, ..Scenario::read(text).expect("the scenario is right") };
    let diagram = Diagram::new(&Cluster::new(&scenario), scenario.clients);
    let beside =
        Beside { diagram, messages: BTreeMap::new(), in_flight: BTreeSet::new(), states: Vec::new() };
    let mut run = Run::new(&scenario, beside);
    while run.step() {}
    run
}

fn window(run: &Run<Beside>, from: u64, to: u64, max_arrows: usize, parts: u64) -> Window {
    let wanted = Wanted { from: Micros(from), to: Micros(to), max_arrows, parts };
    run.watcher.diagram.window(run.cluster(), wanted)
}

/// How much the cells say was sent, and how much ended on its way.
fn sums(window: &Window) -> (usize, usize) {
    let cells = window.cells.as_ref().expect("there are too many arrows");
    let counts = cells.counts().fold([0; SHADES], |mut sum: [usize; SHADES], counts| {
        sum.iter_mut().zip(counts).for_each(|(sum, count)| *sum += *count as usize);
        sum
    });
    (counts[..LOST].iter().sum(), counts[LOST])
}

fn state_of(replica: &Replica) -> State {
    match replica.node().map(Node::role) {
        None => State::Down,
        Some(Role::Follower) => State::Follower,
        Some(Role::PreCandidate) => State::PreCandidate,
        Some(Role::Candidate) => State::Candidate,
        Some(Role::Leader) => State::Leader,
    }
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(24))]

    #[test]
    fn a_time_range_shows_each_message_in_flight_once_with_its_end(
        (seed, faults) in (0..1000_u64, any::<bool>()),
        at in 0..2_000_000_u64,
        length in 0..400_000_u64,
    ) {
        let run = run(if faults { FAULTS } else { BY_HAND }, seed);
        let shown = window(&run, at, at + length, usize::MAX, 100).arrows;
        let mut ids: Vec<MessageId> = shown.iter().map(|arrow| arrow.id).collect();
        ids.sort_unstable();
        let now = run.cluster().now();
        let within = |seen: &Seen| {
            let end = seen.end.map_or(Micros::NEVER, |(end, _)| end);
            seen.sent.0 <= at + length && end.0 >= at
        };
        let wanted: Vec<MessageId> =
            run.watcher.messages.iter().filter(|(_, seen)| within(seen)).map(|(id, _)| *id).collect();
        prop_assert_eq!(ids, wanted);
        for arrow in shown {
            let seen = &run.watcher.messages[&arrow.id];
            prop_assert_eq!((arrow.from, arrow.sent), (seen.from, seen.sent));
            match (arrow.outcome, seen.end) {
                (Some(how), Some(end)) => prop_assert_eq!((arrow.ends, how), end),
                // A message that is due now may or may not have arrived, depending on the next event.
                (None, end) => prop_assert!(arrow.ends >= now && end.is_none_or(|(end, _)| end == now)),
                (Some(_), None) => prop_assert!(false, "{arrow:?} is still on its way"),
            }
        }
    }

    #[test]
    fn cells_count_every_message_whether_cached_or_recounted(
        seed in 0..1000_u64,
        parts in 1..5_000_u64,
        at in 0..1_000_000_u64,
    ) {
        let run = run(FAULTS, seed);
        let end = run.cluster().now().0;
        let messages = &run.watcher.messages;
        let lost = |seen: &&Seen| seen.end.is_some_and(|(_, how)| how != MessageOutcome::Delivered);
        let all = (messages.len(), messages.values().filter(lost).count());
        prop_assert_eq!(sums(&window(&run, 0, end, 0, parts)), all);

        // A part of it, in cells of its own.
        let part = window(&run, at.min(end), end, 0, parts);
        let from = part.cells.as_ref().expect("there are too many arrows").from();
        let sent = messages.values().filter(|seen| seen.sent >= from).count();
        prop_assert_eq!(sums(&part).0, sent);
    }

    #[test]
    fn the_spans_of_a_replica_cover_all_time_and_show_its_state(seed in 0..1000_u64, at in 0..2_000_000_u64) {
        let run = run(FAULTS, seed);
        let end = run.cluster().now().0;
        let from = at.min(end);
        for parts in [10, 100, u64::MAX] {
            let spans = window(&run, from, end, 0, parts).spans;
            for replica in 0..5 {
                let own: Vec<Span> =
                    spans.iter().filter(|span| span.replica == NodeId(replica)).copied().collect();
                prop_assert!(own[0].from.0 <= from);
                prop_assert_eq!(own.last().map(|span| span.to), Some(Micros::NEVER));
                prop_assert!(own.windows(2).all(|pair| pair[0].to == pair[1].from));
            }
        }
        // At full resolution each moment has a state: the last one recorded at that time.
        let spans = window(&run, 0, end, 0, u64::MAX).spans;
        let states = &run.watcher.states;
        let last_of_time = |pair: &&[(Micros, Vec<State>)]| pair[0].0 < pair[1].0;
        for (now, states) in states.windows(2).filter(last_of_time).map(|pair| &pair[0]) {
            for (position, state) in states.iter().enumerate() {
                let within = |span: &&Span| {
                    span.replica.index() == position && span.from <= *now && *now < span.to
                };
                prop_assert_eq!(spans.iter().find(within).map(|span| span.state), Some(*state));
            }
        }
    }
}

#[test]
fn a_message_takes_56_bytes() {
    assert_eq!(size_of::<Arrow>(), 56);
}

#[test]
fn spans_too_short_to_see_are_merged() {
    let run = run(FAULTS, 3);
    let spans = window(&run, 0, run.cluster().now().0, 0, 2).spans;
    assert!(spans.iter().any(|span| span.state == State::Several));
    assert!(spans.len() < window(&run, 0, run.cluster().now().0, 0, u64::MAX).spans.len());
}

#[test]
fn a_message_that_is_lost_ends_where_it_died_before_it_would_have_arrived() {
    let run = run(BY_HAND, 1);
    let shown = window(&run, 0, run.cluster().now().0, usize::MAX, 100).arrows;
    let lost: Vec<_> = shown.iter().filter(|arrow| arrow.outcome == Some(MessageOutcome::Lost)).collect();
    assert!(lost.len() > 20);
    assert!(lost.iter().all(|arrow| arrow.ends > arrow.sent && arrow.ends < arrow.arrives));
}

#[test]
fn a_cut_lasts_until_it_is_healed() {
    let text = r#"{ "replicas": 3, "clients": 0, "seed": 1, "end_ms": 500, "actions": [
        { "at_ms": 100, "do": "isolate", "replica": "S1" },
        { "at_ms": 200, "do": "heal" },
        { "at_ms": 300, "do": "cut", "links": [["S2", "S3"]] } ] }"#;
    let run = run(text, 1);
    let bands = window(&run, 0, 500_000, 0, u64::MAX).bands;
    let spans: Vec<_> = bands.iter().map(|band| (band.from.0, band.to, band.cuts.as_slice())).collect();
    let (alone, one_way): (&[u32], &[u32]) = (&[0b110, 0b001, 0b001], &[0, 0b100, 0b010]);
    assert_eq!(spans[0], (100_000, Micros(200_000), alone));
    assert_eq!(spans[1].0, 300_000);
    assert_eq!(spans[1].1, Micros::NEVER);
    assert!(spans[1].2 == one_way || spans[1].2 == [0, 0b100, 0], "{spans:?}");
    assert_eq!(window(&run, 0, 99_999, 0, 100).bands, []);
    assert_eq!(window(&run, 150_000, 160_000, 0, 100).bands.len(), 1);
}

#[test]
fn a_short_cut_does_not_get_the_duration_of_the_previous_one() {
    let text = r#"{ "replicas": 3, "clients": 0, "seed": 1, "end_ms": 10000, "actions": [
        { "at_ms": 500, "do": "cut", "links": [["S1", "S2"]] },
        { "at_ms": 9500, "do": "cut", "links": [["S1", "S3"]] },
        { "at_ms": 9501, "do": "heal" } ] }"#;
    let run = run(text, 1);
    let bands = window(&run, 0, 10_000_000, 0, 100).bands;
    let spans: Vec<_> = bands.iter().map(|band| (band.from.0, band.to.0, band.cuts[0])).collect();
    assert_eq!(spans, [(500_000, 9_500_000, 0b010), (9_500_000, 9_501_000, 0b110)]);
}

#[test]
fn requests_and_answers_name_their_operation_even_on_retry() {
    let text = r#"{ "replicas": 3, "clients": 2, "seed": 1, "end_ms": 1500, "asking": { "retry_ms": 100 },
        "actions": [
        { "at_ms": 10, "do": "time_out", "replica": "S1" },
        { "at_ms": 200, "do": "isolate", "replica": "S1" },
        { "at_ms": 210, "do": "request", "client": "C1", "to": "leader", "op": "put", "key": "x", "value": "3" },
        { "at_ms": 400, "do": "request", "client": "C2", "to": "S2", "op": "get", "key": "y" } ] }"#;
    let run = run(text, 1);
    let shown = window(&run, 0, 1_500_000, usize::MAX, 100);
    let texts: Vec<_> =
        shown.operations.iter().map(|operation| (operation.place, operation.text.as_str())).collect();
    assert_eq!(texts, [(1, "put x=3"), (2, "get y")]);
    assert_eq!(shown.operations[0].asked, Micros(210_000));
    let clients = shown.arrows.iter().filter(|arrow| arrow.is_of_client());
    assert!(clients.clone().all(|arrow| arrow.index > 0));
    assert!(clients.filter(|arrow| arrow.index == 1).count() > 2, "it asks again");
}

/// Each write blocks its replica for 1 ms, and S1 for 300 ms from 200 ms on.
const SLOW: &str = r#"{ "replicas": 3, "clients": 1, "seed": 1, "end_ms": 2000,
    "raft": { "election_timeout_ms": [1500, 3000] }, "disk": { "sync_ms": 1, "blocks": true }, "actions": [
    { "at_ms": 10, "do": "time_out", "replica": "S1" },
    { "at_ms": 200, "do": "tune", "disk": { "sync_ms_of": { "S1": 300 } } },
    { "at_ms": 210, "do": "request", "client": "C1", "to": "S1", "op": "put", "key": "x", "value": "1" },
    { "at_ms": 1000, "do": "request", "client": "C1", "to": "S1", "op": "put", "key": "x", "value": "2" },
    { "at_ms": 1100, "do": "crash", "replica": "S1" } ] }"#;

fn waits(run: &Run<Beside>, from: u64, to: u64, parts: u64) -> Vec<(u8, u64, u64)> {
    let waits = window(run, from, to, 0, parts).waits;
    waits.iter().map(|wait| (wait.replica.0, wait.from.0, wait.to.0)).collect()
}

#[test]
fn a_replica_waits_for_its_disk_from_its_write_on_until_that_is_durable_or_it_crashes() {
    let run = run(SLOW, 1);
    let long = waits(&run, 0, 2_000_000, 40);
    assert_eq!(long.len(), 2, "{long:?}");
    let [(0, first, durable), (0, second, crash)] = long[..] else { panic!("{long:?}") };
    assert!((210_000..240_000).contains(&first), "{long:?}");
    assert_eq!(durable - first, 300_000);
    assert!((1_000_000..1_030_000).contains(&second) && crash == 1_100_000, "{long:?}");
    assert_eq!(waits(&run, durable + 1, second - 1, 1), []);
    assert!(waits(&run, 0, 2_000_000, u64::MAX).len() > 4, "the others wait too, for a millisecond each");
}
