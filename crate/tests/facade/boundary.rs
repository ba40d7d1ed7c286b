//! Values that cross the boundary have the types in `web/src/engine/protocol/protocol.ts` and `core.ts`.

use js_sys::{Array, Float64Array, Uint32Array};
use raft_playground::scenario::settings::{Kind, ROWS};
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_test::wasm_bindgen_test;

use super::page::{Page, flight, get, header, shape};

/// `REPLICA.STRIDE`.
const REPLICA: u32 = 18;

#[wasm_bindgen_test]
fn a_fresh_run_has_a_deadline_and_its_first_action_and_nothing_else_in_the_header() {
    let page = Page::leader_crash();
    assert_eq!(page.number("header_ptr") % 8.0, 0.0);
    assert_eq!(page.header(header::NEXT_ACTION), 60_000.0);
    assert!((60_000.0..=300_000.0).contains(&page.header(header::NEXT_DEADLINE)));
    for field in [header::SENDS, header::EVENTS, header::VIOLATED, header::VERB, header::OVER] {
        assert_eq!(page.header(field), 0.0, "field {field}");
    }
}

#[wasm_bindgen_test]
fn an_entry_takes_16_bytes_and_a_record_80() {
    assert_eq!(size_of::<raft_playground::raft::Entry>(), 16);
    assert_eq!(size_of::<raft_playground::sim::Record>(), 80);
}

#[wasm_bindgen_test]
fn never_is_infinity() {
    let mut page = Page::open(r#"{"replicas": 1}"#, JsValue::UNDEFINED).expect("it reads");
    assert_eq!(page.header(header::NEXT_ACTION), f64::INFINITY);
    page.get("enqueue", &[r#"{"do": "crash", "replica": "S1"}"#.into(), 5.into()]);
    page.step();
    assert_eq!(page.header(header::NEXT_DEADLINE), f64::INFINITY);
}

#[wasm_bindgen_test]
fn a_candidate_leaves_four_requests_for_votes_in_the_outbox() {
    let mut page = Page::leader_crash();
    page.run_until(60_000.0);
    let sent = page.outbox();
    assert_eq!(sent.len(), 4);
    for (index, record) in sent.iter().enumerate() {
        assert_eq!(record[flight::ID], index as f64 + 1.0, "ids count from 1 in the order of sending");
        assert_eq!((record[flight::SLOT], record[flight::FROM]), (index as f64, 0.0));
        assert_eq!(record[flight::TO], index as f64 + 1.0);
        assert_eq!((record[flight::KIND], record[flight::NOTE], record[flight::TERM]), (0.0, 0.0, 1.0));
        assert_eq!((record[flight::SENT], record[flight::DUE]), (60_000.0, record[flight::ARRIVES]));
        assert!((72_000.0..=82_000.0).contains(&record[flight::ARRIVES]), "a hop takes 12 to 22 ms");
    }
}

#[wasm_bindgen_test]
fn an_append_shows_its_first_entry_and_its_answer_the_last_match() {
    let mut page = Page::open(r#"{"replicas": 2, "seed": 1}"#, JsValue::UNDEFINED).expect("it reads");
    let mut next_of = |kind: f64| {
        loop {
            page.step();
            if let Some(record) = page.outbox().into_iter().find(|record| record[flight::KIND] == kind) {
                return (record[flight::NOTE], record[flight::INDEX]);
            }
        }
    };
    assert_eq!(next_of(2.0), (1.0, 1.0), "the no-op of the new leader");
    assert_eq!(next_of(4.0), (1.0, 1.0), "its acknowledgement");
    assert_eq!(next_of(3.0), (0.0, 0.0), "a heartbeat carries none");
}

#[wasm_bindgen_test]
fn the_header_holds_an_actions_requests_to_the_queue() {
    let verb = |action: &str| {
        let mut page = Page::leader_crash();
        page.run_until(60_000.0);
        page.get("enqueue", &[action.into(), 60_001.into()]);
        page.step();
        [header::VERB, header::MESSAGE, header::BY].map(|field| page.header(field))
    };
    assert_eq!(verb(r#"{"do": "deliver", "message": 2}"#), [1.0, 2.0, 0.0]);
    assert_eq!(verb(r#"{"do": "delay", "message": 3, "by_ms": -1.5}"#), [2.0, 3.0, -1500.0]);
    assert_eq!(verb(r#"{"do": "drop", "message": 9007199254740991}"#), [3.0, 9_007_199_254_740_991.0, 0.0]);
    assert_eq!(verb(r#"{"do": "duplicate", "message": 0}"#), [4.0, 0.0, 0.0]);
    assert_eq!(verb(r#"{"do": "heal"}"#)[0], 0.0);
}

#[wasm_bindgen_test]
fn packed_records_are_typed_arrays_of_a_record_for_each_replica() {
    let mut page = Page::leader_crash();
    let length = |page: &Page, method, arguments: &[JsValue]| {
        page.get(method, arguments).dyn_into::<Float64Array>().expect("it is a Float64Array").length()
    };
    assert_eq!(length(&page, "replicas", &[]), 5 * REPLICA);
    assert_eq!(length(&page, "progress", &[]), 0, "no one leads yet");
    let logs = Array::from(&page.get("log_tiles", &[1.into(), 7.into()]));
    let entries =
        logs.iter().map(|log| js_sys::Reflect::get(&log, &"entries".into()).expect("it is an object"));
    assert_eq!(entries.map(|list| Array::from(&list).length()).collect::<Vec<_>>(), [7; 5]);
    let cuts: Uint32Array = page.get("cuts", &[]).dyn_into().expect("it is a Uint32Array");
    assert_eq!(cuts.to_vec(), [0; 5]);
    page.run_until(300_000.0);
    assert_eq!(length(&page, "progress", &[]), 5 * 2);
    page.get("enqueue", &[r#"{"do": "isolate", "replica": "S2"}"#.into(), 300_001.into()]);
    page.step();
    let cuts: Uint32Array = page.get("cuts", &[]).dyn_into().expect("it is a Uint32Array");
    assert_eq!(cuts.to_vec(), [0b10, 0b11101, 0b10, 0b10, 0b10]);
}

/// The build generates the views' types, so no test lists their fields. A type's `null` is only true if the core
/// serializes `None` that way.
#[wasm_bindgen_test]
fn a_view_has_null_for_none() {
    let mut page = Page::leader_crash();
    assert_eq!(get(&page.get("replica", &["S1".into()]), "votedFor"), JsValue::NULL);

    page.run_until(400_000.0);
    let leader = page.get("replica", &["S1".into()]);
    assert_eq!(get(&leader, "votedFor"), "S1");

    let store: Array = get(&leader, "store").unchecked_into();
    assert_eq!(get(&store.get(0), "0"), "x", "a pair is a list of key and value");
}

#[wasm_bindgen_test]
fn what_does_not_exist_is_undefined() {
    let mut page = Page::leader_crash();
    assert_eq!(page.get("caption", &[]), JsValue::UNDEFINED);

    page.run_until(1_000_000.0);
    assert!(page.get("caption", &[]).is_object());
    assert!(page.get("entry", &["S1".into(), 1.into()]).is_object());
    assert_eq!(page.get("entry", &["S1".into(), 99.into()]), JsValue::UNDEFINED);
    assert_eq!(page.get("violation", &[]), JsValue::UNDEFINED);
}

#[wasm_bindgen_test]
fn events_are_found_by_number_subject_and_kind() {
    let mut page = Page::leader_crash();
    page.run_until(1_000_000.0);
    let kinds: JsValue = Array::of1(&"vote".into()).into();
    let found: Array = page.get("events", &[3.into(), 100.into(), "S2".into(), kinds]).unchecked_into();
    assert!((1..=3).contains(&found.length()));
    for event in found.iter() {
        assert_eq!(get(&event, "kind"), "vote");
        assert!(get(&event, "subject") == "S2" || get(&event, "peer") == "S2");
        assert!(get(&event, "number").as_f64() < Some(100.0));
    }
    let none = [0.into(), JsValue::NULL, JsValue::NULL, JsValue::NULL];
    assert_eq!(page.get("events", &none).unchecked_into::<Array>().length(), 0);
}

/// The settings of a section as they are declared, each with its type in JavaScript.
fn declared(section: &str) -> String {
    let rows = ROWS.iter().filter(|row| row.section == section);
    let fields = rows.filter_map(|row| {
        let type_name = match row.kind {
            Kind::Flag => "boolean",
            Kind::Whole(..) | Kind::Time(..) | Kind::Share | Kind::Rate(_) => "number",
            Kind::Range(..) => "array",
            Kind::Way => "string",
            // These are in `own_disks`.
            Kind::Disks => return None,
        };
        Some(format!("{}: {type_name}", row.key))
    });
    fields.collect::<Vec<_>>().join(", ")
}

#[wasm_bindgen_test]
fn each_section_of_the_settings_has_its_declared_keys() {
    let page = Page::leader_crash();
    let settings = page.get("settings", &[]);
    for section in ["raft", "network", "disk", "asking", "workload"] {
        assert_eq!(shape(&get(&settings, section)), declared(section));
    }
    assert_eq!(page.actions(), 10);
}

#[wasm_bindgen_test]
fn an_exported_run_opens_again_as_the_same_run() {
    let mut page = Page::open(super::page::LEADER_CRASH, 9_007_199_254_740_991_f64).expect("it reads");
    page.get("enqueue", &[r#"{"do": "crash", "replica": "S4"}"#.into(), 654_321.into()]);
    page.run_until(1_500_000.0);
    let saved = page.get("export", &[]).as_string().expect("it is text");
    let mut again = Page::open(&saved, JsValue::UNDEFINED).expect("it reads");
    again.run_until(1_500_000.0);
    assert_eq!(again.hash(), page.hash());
}

#[wasm_bindgen_test]
fn a_run_that_was_acted_on_after_its_end_is_exported_with_that_action() {
    let mut page = Page::open(r#"{"replicas": 3, "end_ms": 500}"#, JsValue::UNDEFINED).expect("it reads");
    page.run_until(500_000.0);
    page.get("enqueue", &[r#"{"do": "crash", "replica": "S3"}"#.into(), 500_001.into()]);
    let end = |page: &Page| get(&page.get("settings", &[]), "end_ms").as_f64();
    assert_eq!(end(&page), Some(500.0), "what is only ahead moves nothing");
    page.run_until(500_001.0);
    let saved = page.get("export", &[]).as_string().expect("it is text");
    let again = Page::open(&saved, JsValue::UNDEFINED).expect("it reads");
    assert_eq!(end(&again), Some(500.001));
}
