//! Scenarios and actions stay the same when written and read again.

use proptest::collection::vec;
use proptest::option;
use proptest::prelude::*;

use crate::kv::{Op, Text};
use crate::raft::{Change, Micros, NodeId, NodeSet, ReadWay, Rule, Rules};

use crate::scenario::settings::{Kind, ROWS, SettingType, Value as SettingValue, Values};
use crate::scenario::{
    Action, Caption, ClientId, Cs3700Event, Cue, GraderVersion, Handling, Link, MessageId, OperatorRequest,
    Scenario, SettingsChange, Target, TimedAction, Workload, read_action, write_action,
};

const REPLICAS: u8 = 5;
const CLIENTS: u8 = 2;

fn moments() -> impl Strategy<Value = Micros> {
    prop_oneof![(0..=10_000_000_u64), (0..=1_000_000_000_000_u64)].prop_map(Micros)
}

/// Shares and rates, to the nine decimals that are kept.
fn decimals(max: u64) -> impl Strategy<Value = f64> {
    prop_oneof![0..=max * 1_000_000_000, (0..=max * 100).prop_map(|cents| cents * 10_000_000)]
        .prop_map(|billionths| billionths as f64 / 1e9)
}

fn texts() -> impl Strategy<Value = Text> {
    any::<String>().prop_map(|text| Text::from(text.as_str()))
}

fn nodes() -> impl Strategy<Value = NodeId> {
    (0..REPLICAS).prop_map(NodeId)
}

fn links() -> impl Strategy<Value = Vec<Link>> {
    let pair = (0..REPLICAS, 1..REPLICAS);
    vec(pair.prop_map(|(from, by)| (NodeId(from), NodeId((from + by) % REPLICAS))), 0..5)
}

fn ops() -> impl Strategy<Value = Op> {
    (0..4, texts(), texts(), texts()).prop_map(|(kind, key, expect, value)| match kind {
        0 => Op::Get { key },
        1 => Op::Put { key, value },
        2 => Op::Delete { key },
        _ => Op::CompareAndSet { key, expect, value },
    })
}

fn disks() -> impl Strategy<Value = Vec<(NodeId, Micros)>> {
    let own = (nodes(), (0..=10_000_000_u64).prop_map(Micros));
    vec(own, 0..4).prop_map(|mut disks| {
        disks.sort_by_key(|&(id, _)| id);
        disks.dedup_by_key(|&mut (id, _)| id);
        disks
    })
}

fn ways() -> impl Strategy<Value = ReadWay> {
    (0..3_usize).prop_map(|nth| ReadWay::ALL[nth])
}

/// Any value that a setting allows.
fn values(kind: Kind) -> BoxedStrategy<SettingValue> {
    match kind {
        Kind::Flag => any::<bool>().prop_map(SettingType::value).boxed(),
        Kind::Whole(min, max) => (min..=max).prop_map(|number| u64::from(number).value()).boxed(),
        Kind::Time(min, max) => (min..=max).prop_map(|time| Micros(time.into()).value()).boxed(),
        Kind::Range(min, max) => {
            let ends = (min..=max, min..=max);
            let ends = ends.prop_map(|(one, other)| (one.min(other).into(), one.max(other).into()));
            ends.prop_map(|(from, to)| (Micros(from), Micros(to)).value()).boxed()
        }
        Kind::Share => decimals(1).prop_map(SettingType::value).boxed(),
        Kind::Rate(max) => decimals(max.into()).prop_map(SettingType::value).boxed(),
        Kind::Way => ways().prop_map(SettingType::value).boxed(),
        Kind::Disks => Just(SettingValue::Nothing).boxed(),
    }
}

/// Values for some of the settings.
fn settings() -> impl Strategy<Value = Values> {
    let each: Vec<_> = ROWS.iter().map(|row| option::of(values(row.kind))).collect();
    each.prop_map(|values| values.try_into().expect("there is one for each setting"))
}

fn settings_changes() -> impl Strategy<Value = SettingsChange> {
    (settings(), disks()).prop_map(|(settings, disks)| SettingsChange {
        // A time of zero stands for the default write time.
        sync_of: disks.into_iter().map(|(id, sync)| (id, Some(sync).filter(|sync| sync.0 > 0))).collect(),
        ..settings.into()
    })
}

fn handlings() -> impl Strategy<Value = Handling> {
    prop_oneof![
        Just(Handling::Deliver),
        Just(Handling::Drop),
        Just(Handling::Duplicate),
        (-1_000_000_000_000..=1_000_000_000_000_i64).prop_map(Handling::Delay),
    ]
}

fn cs3700_events() -> impl Strategy<Value = Cs3700Event> {
    prop_oneof![
        Just(Cs3700Event::KillLeader),
        Just(Cs3700Event::KillNonLeader),
        Just(Cs3700Event::PartEasy),
        Just(Cs3700Event::PartHard),
        Just(Cs3700Event::PartEnd),
    ]
}

fn actions() -> impl Strategy<Value = Action> {
    let targets = prop_oneof![Just(Target::Leader), nodes().prop_map(Target::Replica)];
    prop_oneof![
        nodes().prop_map(Action::Crash),
        nodes().prop_map(Action::Restart),
        nodes().prop_map(Action::TimeOut),
        nodes().prop_map(Action::Isolate),
        nodes().prop_map(Action::Transfer),
        (1..REPLICAS).prop_map(|size| {
            let (left, right) = (0..size, size..REPLICAS);
            Action::Partition(vec![left.map(NodeId).collect(), right.map(NodeId).collect()])
        }),
        links().prop_map(Action::Cut),
        links().prop_map(Action::Heal),
        Just(Action::HealAll),
        Just(Action::AlignTimers),
        Just(Action::SpreadTimers),
        (0..CLIENTS, targets, ops(), option::of(ways())).prop_map(|(client, to, op, way)| {
            let way = way.filter(|_| matches!(op, Op::Get { .. }));
            Action::Request { client: ClientId(client), to, op, way }
        }),
        (0..1_u64 << 53, handlings()).prop_map(|(id, handling)| Action::Message(MessageId(id), handling)),
        settings_changes().prop_map(Action::Tune),
        cs3700_events().prop_map(Action::Cs3700),
        nodes().prop_map(Action::CrashTorn),
        nodes().prop_map(Action::Compact),
        changes().prop_map(Action::Change),
        (nodes(), changes())
            .prop_map(|(whom, what)| Action::Ask { whom, request: OperatorRequest::Change(what) }),
        (nodes(), nodes())
            .prop_map(|(whom, to)| Action::Ask { whom, request: OperatorRequest::Transfer(to) }),
    ]
}

fn changes() -> impl Strategy<Value = Change> {
    let sets = (1..1_u32 << REPLICAS, 0..1_u32 << REPLICAS);
    prop_oneof![
        nodes().prop_map(Change::AddVoter),
        nodes().prop_map(Change::AddLearner),
        nodes().prop_map(Change::Remove),
        (nodes(), 1..REPLICAS)
            .prop_map(|(old, by)| Change::Replace { old, new: NodeId((old.0 + by) % REPLICAS) }),
        sets.prop_map(|(voters, others)| Change::Configure {
            voters: NodeSet(voters),
            learners: NodeSet(others & !voters)
        }),
    ]
}

fn cs3700_workloads() -> impl Strategy<Value = (Workload, GraderVersion)> {
    let versions = prop_oneof![Just(GraderVersion::V1), Just(GraderVersion::V2)];
    let cs3700 = (0..=1_000_u64, decimals(1), moments(), moments(), 1_000..=900_000_u64);
    let cs3700 = cs3700.prop_map(|(requests, mix, start_wait, lifetime, max_packets)| Workload::Cs3700 {
        requests,
        mix,
        start_wait,
        lifetime: lifetime.max(Micros(1)),
        max_packets,
    });
    (cs3700, versions)
}

fn scripts() -> impl Strategy<Value = Vec<TimedAction>> {
    let timed = (moments(), actions()).prop_map(|(at, action)| TimedAction { at, action });
    vec(timed, 0..8).prop_map(|mut script| {
        script.sort_by_cached_key(|timed| timed.at);
        script
    })
}

fn captions() -> impl Strategy<Value = Vec<Caption>> {
    let cues = prop_oneof![moments().prop_map(Cue::At), "[ -~]{0,99}".prop_map(Cue::When)];
    let caption = (cues, "[ -~é]{0,99}").prop_map(|(cue, text)| Caption { cue, text });
    vec(caption, 0..5).prop_map(|mut captions| {
        // Captions with a time must be in the order of time.
        let mut times: Vec<Micros> = captions.iter().filter_map(|caption| time_of(&caption.cue)).collect();
        times.sort_unstable();
        let timed = captions.iter_mut().filter(|caption| time_of(&caption.cue).is_some());
        timed.zip(times).for_each(|(caption, at)| caption.cue = Cue::At(at));
        captions
    })
}

const fn time_of(cue: &Cue) -> Option<Micros> {
    match cue {
        Cue::At(at) => Some(*at),
        Cue::When(_) => None,
    }
}

fn scenarios() -> impl Strategy<Value = Scenario> {
    let words = (any::<String>(), any::<String>(), 0..1_u64 << 53, option::of(1..1_u32 << REPLICAS));
    let rules = vec(0..Rule::ALL.len(), 0..4);
    let cs3700 = (option::of(cs3700_workloads()), scripts(), option::of(moments()));
    let shown = ("§?[0-9.]{0,9}", option::of("[ -~]{0,99}"), captions());
    let settings = (settings(), disks());
    (words, rules, settings, cs3700, shown).prop_map(|(words, rules, settings, cs3700, shown)| {
        let mut scenario = Scenario {
            title: words.0.chars().take(200).collect(),
            about: words.1,
            section: shown.0,
            shows: shown.1,
            captions: shown.2,
            replicas: REPLICAS,
            voters: words.3.map(NodeSet),
            clients: CLIENTS,
            seed: words.2,
            rules: rules.iter().fold(Rules::default(), |rules, &i| rules.without(Rule::ALL[i])),
            sync_of: settings.1,
            script: cs3700.1,
            end: cs3700.2,
            ..Scenario::default()
        };
        for (mut place, value) in scenario.places().into_iter().zip(settings.0) {
            place.put(value.unwrap_or_default());
        }
        if let Some(cs3700) = cs3700.0 {
            (scenario.workload, scenario.grader) = cs3700;
        }
        // A heartbeat that comes too late gives a warning.
        let raft = &mut scenario.raft;
        raft.election_timeout_least = raft.election_timeout_least.max(Micros(1_001));
        raft.election_timeout_most = raft.election_timeout_most.max(raft.election_timeout_least);
        raft.heartbeat = raft.heartbeat.min(Micros(raft.election_timeout_least.0 - 1));
        scenario
    })
}

proptest! {
    #[test]
    fn scenarios_stay_the_same_when_written_and_read(scenario in scenarios()) {
        prop_assert_eq!(Scenario::read(&scenario.write()), Ok(scenario));
    }

    #[test]
    fn actions_stay_the_same_when_written_and_read(action in actions()) {
        prop_assert_eq!(read_action(&write_action(&action), REPLICAS, CLIENTS), Ok(action));
    }

    #[test]
    fn no_text_makes_the_reader_panic(text: String) {
        let _ = Scenario::read(&text);
    }
}

#[test]
fn scenarios_are_written_in_a_readable_layout() {
    let scenario = Scenario {
        title: "T".into(),
        script: vec![TimedAction { at: Micros(1_500), action: Action::Crash(NodeId(0)) }],
        ..Scenario::default()
    };
    let expected = r#"{
  "title": "T",
  "about": "",
  "replicas": 5,
  "clients": 1,
  "seed": 1,
  "raft": { "election_timeout_ms": [150, 300], "heartbeat_ms": 50, "max_batch": 64, "window": 4, "resend_ms": 0, "thrifty": false, "commit_at_once": false, "no_op": true, "pre_vote": false, "check_quorum": false, "snapshot_threshold": 0, "snapshot_chunk": 4096, "reads": "log" },
  "revision": 6,
  "network": { "latency_ms": [10, 20], "loss": 0, "duplication": 0 },
  "disk": { "sync_ms": 0 },
  "asking": { "retry_ms": 0, "sessions": false, "sessions_kept": 64 },
  "workload": { "rate": 0, "gets": 0.5 },
  "actions": [
    { "at_ms": 1.5, "do": "crash", "replica": "S1" }
  ]
}
"#;
    assert_eq!(scenario.write(), expected);
}
