//! The detectors on recordings of planted bugs, without the lines that only Raft's rules need.
//! `RECORD=1 cargo xtask test programs go-service --dev` writes them.

use serde_json::Value;

use crate::protocols::recorded::entries::Entry;
use crate::protocols::recorded::failure::{FailureKind, TestFailure};
use crate::rules::key_value::Layer;

use super::{ServiceReader, ServiceResult, diagnose};

const LACKS_TABLE: &str = include_str!("recordings/SnapshotLacksTable.jsonl");

const BUGS: [(&str, &str, Layer); 9] = [
    (include_str!("recordings/TableNotMoved.jsonl"), "Write applied twice", Layer::Service),
    (include_str!("recordings/NewSerial.jsonl"), "Retry as a new request", Layer::Clerk),
    (include_str!("recordings/SameClerkID.jsonl"), "Write lost", Layer::Clerk),
    (include_str!("recordings/StaleRead.jsonl"), "Stale Get", Layer::Service),
    (include_str!("recordings/RepliesEarly.jsonl"), "Reply before the apply", Layer::Service),
    (include_str!("recordings/NoErrMaybe.jsonl"), "ErrVersion after a retry", Layer::Clerk),
    (include_str!("recordings/InstallsAgain.jsonl"), "Shard overwritten", Layer::Service),
    (include_str!("recordings/SnapshotLacksData.jsonl"), "Data lost in a snapshot", Layer::Service),
    (LACKS_TABLE, "Write applied twice", Layer::Service),
];

fn diagnosed(recording: &str, has_failed: bool, edit: impl Fn(&mut Value)) -> ServiceResult {
    let mut reader = ServiceReader::default();
    for line in recording.lines() {
        let mut value = serde_json::from_str(line).unwrap();
        edit(&mut value);
        reader.take(&mut serde_json::from_str::<Entry>(&value.to_string()).unwrap());
    }
    let message = "history is not linearizable".into();
    let failure = TestFailure { kind: FailureKind::Message, message, place: None, also: None, blocked: None };
    diagnose(&mut reader.log, has_failed.then_some(&failure), None)
}

fn renamed(recording: &str) -> String {
    let names = [
        ("ClerkID", "Who"),
        ("Serial", "TraceID"),
        ("ErrWrongLeader", "E1"),
        ("ErrWrongGroup", "E2"),
        (r#""Err":"#, r#""Outcome":"#),
    ];
    names.iter().fold(recording.into(), |text, (old, new)| text.replace(old, new))
}

/// One new field numbers the attempts, and one the operations. Both have the names of real IDs.
fn add_unused_fields(line: &mut Value) {
    if let Some(request) = line.get_mut("request") {
        let call = request["call"].as_u64().unwrap();
        let operation = request["operation"].as_u64().unwrap_or_default();
        request["args"]["SeqNum"] = (1_000 + call).into();
        request["args"]["RequestId"] = (5_000 + operation).into();
    }
}

#[test]
fn each_bug_has_its_kind_and_layer_whatever_its_fields_and_errors_are_called() {
    for (recording, title, layer) in BUGS {
        let results = [
            diagnosed(recording, true, |_| {}),
            diagnosed(&renamed(recording), true, |_| {}),
            diagnosed(recording, true, add_unused_fields),
            diagnosed(&renamed(recording), true, add_unused_fields),
        ];
        for (nth, result) in results.iter().enumerate() {
            let first = &result.diagnoses[0];
            assert_eq!((first.title, first.layer), (title, Some(layer)), "variant {nth}: {}", first.headline);
        }
    }
}

/// The layer that is blamed when the servers skip the second of two clerks' Appends. Each argument is a clerk's ID and a
/// number: those of the two Appends, and those that the servers' table holds at the end.
fn second_write_skipped(first: (u64, u64), second: (u64, u64), item: (u64, u64)) -> Option<Layer> {
    let result = diagnosed(include_str!("recordings/SameClerkID.jsonl"), true, |line| {
        if let Some(args) = line.pointer_mut("/request/args") {
            let (clerk, serial) = match args["Value"].as_str() {
                Some("[1]") => first,
                Some("[2]") => second,
                _ => (first.0, first.1 + 1),
            };
            args["ClerkID"] = clerk.into();
            args["Serial"] = serial.into();
        }

        if let Some(first_item) = line.pointer_mut("/service/state/tables/0") {
            *first_item = vec![item.0.to_string(), item.1.to_string()].into();
        }
    });
    result.diagnoses[0].layer
}

#[test]
fn clerks_that_share_an_id_are_blamed_even_if_their_numbers_differ() {
    for id in [0, 108, 77_123_456] {
        assert_eq!(second_write_skipped((id, 5), (id, 1), (id, 5)), Some(Layer::Clerk), "ID {id}");
    }
}

#[test]
fn clerks_are_not_blamed_if_the_server_confuses_their_ids_or_stores_a_wrong_number() {
    assert_eq!(second_write_skipped((0, 5), (1, 1), (0, 5)), Some(Layer::Service));

    // The second number is higher, so a shared ID does not explain this.
    let id = 77_123_456;
    assert_eq!(second_write_skipped((id, 1), (id, 3), (id, 99)), Some(Layer::Service));
}

#[test]
fn without_a_failure_a_lost_snapshot_and_a_second_install_are_leads() {
    for (recording, title, _) in BUGS {
        let lead = match title {
            "Shard overwritten" => Some("Shard installed twice"),
            "Data lost in a snapshot" => Some("Snapshot not restored"),
            _ if recording == LACKS_TABLE => Some("Snapshot not restored"),
            _ => None,
        };
        let result = diagnosed(recording, false, |_| {});
        assert!(result.diagnoses.is_empty());
        assert_eq!(Vec::from_iter(result.leads.iter().map(|one| one.title)), Vec::from_iter(lead), "{title}");
    }
}

#[test]
fn a_lost_table_is_named_whatever_it_is_called_and_a_cache_or_a_counter_is_not() {
    for name in ["seen", "cache"] {
        let recording = LACKS_TABLE.replace(r#"["seen","#, &format!(r#"["{name}","#));
        let expected = format!("lacks the values that the field {name} had when");

        let facts = &diagnosed(&recording, true, |_| {}).diagnoses[0].facts;
        assert!(facts.iter().any(|fact| fact.contains(&expected)), "{facts:?}");
        let lead = &diagnosed(&recording, false, |_| {}).leads[0].headline;
        assert!(lead.contains(&expected), "{lead}");
    }
}

#[test]
fn a_lost_table_is_no_lead_if_the_run_leaves_a_doubt() {
    let doubts = [
        // Another goroutine applies the commands.
        (r#""stored":{"#, r#""stored":{"isByOther":true,"#),
        // The real table of duplicates may be one that we cannot read.
        (r#"["waiting.clerk",["table""#, r#"["waiting.clerk",["unreadable""#),
        // No call of `Snapshot` has had these bytes.
        (r#""restores":{"sum":"#, r#""restores":{"sum":-"#),
    ];
    for (from, to) in doubts {
        assert!(diagnosed(&LACKS_TABLE.replace(from, to), false, |_| {}).leads.is_empty(), "{to}");
    }
}

#[test]
fn the_marked_lines_are_doubted_only_if_a_server_restores_nothing_from_a_full_snapshot() {
    const FIRST_RESTARTED_LIFE: u64 = 10;
    let recording = include_str!("recordings/SnapshotLacksData.jsonl");
    let has_doubt = |result: ServiceResult| {
        let facts = &result.diagnoses[0].facts;
        facts.iter().any(|fact| fact.contains("decodes the saved snapshot when it starts"))
    };
    assert!(!has_doubt(diagnosed(recording, true, |_| {})));

    let full = recording.replace(r#""hasValues":false"#, r#""hasValues":true"#);
    assert!(has_doubt(diagnosed(&full, true, |line| {
        if line["life"].as_u64() >= Some(FIRST_RESTARTED_LIFE)
            && let Some(changed) = line.pointer_mut("/service/fields/changed")
        {
            *changed = Value::Array(Vec::new());
        }
    })));
}
