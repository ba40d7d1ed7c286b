//! The detectors that need no Raft, on short recordings that the tests write themselves.

use serde_json::{Value, json};

use crate::protocols::recorded::entries::Entry;
use crate::protocols::recorded::failure::{FailureKind, TestFailure};
use crate::service::diagnosis::Diagnosis;

use super::{ServiceReader, diagnose};

#[derive(Default)]
struct Recording {
    reader: ServiceReader,
    at: u64,
    /// The number of the last operation or RPC.
    number: u64,
}

impl Recording {
    fn add(&mut self, mut line: Value) {
        self.at += 1_000;
        line["at"] = self.at.into();
        self.reader.take(&mut serde_json::from_str::<Entry>(&line.to_string()).unwrap());
    }

    fn invoke(&mut self, clerk: u32, method: &str, args: &Value) -> u64 {
        self.number += 1;
        self.add(json!({"service": {"invoked": {"operation": self.number, "clerk": clerk, "method": method,
            "args": args, "from": "a_test.go:1", "isMain": true, "network": 1}}}));
        self.number
    }

    fn complete(&mut self, operation: u64, results: &Value) {
        self.add(json!({"service": {"completed": {"operation": operation, "results": results}}}));
    }

    fn call(&mut self, operation: u64, method: &str, args: &Value, reply: &Value, is_heard: bool) {
        self.number += 1;
        let call = self.number;
        self.add(json!({"request": {"call": call, "method": method, "server": "server-0-0", "args": args,
            "operation": operation}}));
        self.add(json!({"handle": {"call": call}}));
        self.add(json!({"response": {"call": call, "reply": reply}}));
        if is_heard {
            self.reader.log.hear(call);
        } else {
            self.reader.log.lose(call, "reply dropped");
        }
    }

    /// The operation stays open.
    fn lock_call(&mut self, lock: u32, method: &str, puts: &[(&str, bool)]) -> u64 {
        let operation = self.invoke(lock, method, &json!([]));
        for &(result, is_heard) in puts {
            self.call(operation, "KVServer.Put", &json!({"Key": "l"}), &json!({"Err": result}), is_heard);
        }
        operation
    }

    fn whole_lock_call(&mut self, lock: u32, method: &str, puts: &[(&str, bool)]) {
        let operation = self.lock_call(lock, method, puts);
        self.complete(operation, &json!([]));
    }

    fn put(&mut self, value: &str, version: u64, result: &str) {
        let operation = self.invoke(1, "Put", &json!(["k", value, version]));
        let args = json!({"Key": "k", "Value": value, "Version": version});
        self.call(operation, "KVServer.Put", &args, &json!({"Err": result}), true);
        self.complete(operation, &json!([result]));
    }

    fn query(&mut self, shards: &[u32], groups: &Value) {
        let operation = self.invoke(1, "Query", &json!([1]));
        let reply = json!({"Config": {"Num": 1, "Shards": shards, "Groups": groups}});
        self.call(operation, "ShardCtrler.Query", &json!({}), &reply, true);
        self.complete(operation, &json!([]));
    }

    fn fail(mut self, kind: FailureKind, message: &str) -> Option<Diagnosis> {
        self.at += 8_000_000;
        self.add(json!({}));
        let failure = TestFailure { kind, message: message.into(), place: None, also: None, blocked: None };
        diagnose(&mut self.reader.log, Some(&failure), None).diagnoses.into_iter().next()
    }

    fn headline(self, kind: FailureKind, message: &str) -> String {
        self.fail(kind, message).map_or_default(|one| one.headline)
    }
}

const ACCEPTED: (&str, bool) = ("OK", true);
const REJECTED: (&str, bool) = ("ErrVersion", true);

#[test]
fn a_second_holder_is_reported_unless_the_first_has_released_the_lock() {
    for releases in [false, true] {
        let mut run = Recording::default();
        run.whole_lock_call(1, "Acquire", &[ACCEPTED]);
        if releases {
            run.lock_call(1, "Release", &[ACCEPTED]);
        }
        run.whole_lock_call(2, "Acquire", &[("ErrVersion", false), REJECTED]);

        let found = run.fail(FailureKind::Message, "2: two clients acquired lock 1");
        let found = found.filter(|one| one.title == "Lock held twice");
        let blames_second = found.map(|one| one.headline.ends_with("no Put from Client 2's Acquire."));
        assert_eq!(blames_second, (!releases).then_some(true));
    }
}

#[test]
fn a_lock_that_is_never_free_names_the_call_that_keeps_it() {
    let mut run = Recording::default();
    run.lock_call(1, "Acquire", &[("OK", false), REJECTED]);
    assert!(run.headline(FailureKind::Hang, "").contains("although its own Put was the last"));

    let mut run = Recording::default();
    run.whole_lock_call(1, "Acquire", &[ACCEPTED]);
    run.whole_lock_call(1, "Release", &[REJECTED]);
    run.lock_call(2, "Acquire", &[REJECTED]);
    assert!(run.headline(FailureKind::Hang, "").starts_with("Client 1's Release returns, and"));
}

#[test]
fn a_single_server_is_blamed_for_accepting_an_old_version() {
    let mut run = Recording::default();
    run.put("a", 0, "OK");
    run.put("b", 0, "OK");
    assert_eq!(
        run.headline(FailureKind::Message, "expected Put to fail with ErrVersion; got err=OK"),
        r#"The server answers Put("k", "b", 0) with OK, although the Puts so far have given that key version 1."#
    );
}

#[test]
fn a_configuration_is_checked_against_its_groups() {
    let groups = json!({"1": ["a"], "2": ["b"]});
    for (shards, headline) in [
        ([1, 1, 2], ""),
        ([1, 1, 1], "Configuration 1 gives 3 shards to group 1, but 0 to group 2."),
        ([1, 2, 3], "Configuration 1 gives shard 2 to group 3, which is not among its groups."),
    ] {
        let mut run = Recording::default();
        run.query(&shards, &groups);
        assert_eq!(run.headline(FailureKind::Message, "max 3 too much larger than min 0"), headline);
    }
}

#[test]
fn a_configuration_whose_groups_change_later_is_reported() {
    let mut run = Recording::default();
    run.query(&[1], &json!({"1": ["a"]}));
    run.query(&[1], &json!({"1": ["a"], "2": ["b"]}));

    let found = run.fail(FailureKind::Message, "number of Groups is wrong").unwrap();
    assert_eq!((found.title, found.is_linked), ("Configurations differ", true));
}

#[test]
fn another_callers_error_is_only_marked_for_a_stuck_call_if_it_lasts() {
    let cases: [(&[&str], bool); 4] = [
        (&["ErrWrongLeader", "ErrWrongLeader"], true),
        (&["ErrWrongLeader", "ErrWrongLeader", "OK"], false),
        (&["OK", "OK", "OK", "ErrTimeout", "ErrTimeout"], true),
        (&["OK", "ErrTimeout", "OK", "ErrTimeout", "OK"], false),
    ];
    for (results, expected) in cases {
        let mut run = Recording::default();
        run.add(json!({"group": {"id": 0, "servers": ["ctrler0"]}}));
        run.add(json!({"group": {"id": 1, "servers": ["server-100-0"]}}));
        run.add(json!({"life": 1, "made": {"group": 1, "peer": 0}}));
        run.add(json!({"life": 1, "service": {"state": {"text": "", "tables": []}}}));
        run.invoke(1, "Put", &json!(["k", "v"]));
        run.at += 20_000_000;

        for (call, result) in (11..).zip(results) {
            run.add(json!({"life": 1, "request": {"call": call, "method": "ShardCtrler.Query",
                "server": "ctrler0", "group": 0, "peer": 0, "args": {}}}));
            run.add(json!({"handle": {"call": call}}));
            let line = json!({"file": "shardctrler/server.go", "line": 13});
            run.add(json!({"response": {"call": call, "reply": {"Err": result}, "line": line}}));
        }

        let found = run.fail(FailureKind::Hang, "").unwrap();
        let is_marked = found.lines.iter().any(|(label, _)| label.contains("keeps replying"));
        assert_eq!(is_marked, expected, "{results:?}");
    }
}
