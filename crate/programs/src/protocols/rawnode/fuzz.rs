//! Feeds a run whatever the application around a built `RawNode` could report.

use serde_json::{Value, json};

use crate::engine::process::{Output, ProcessStep};
use crate::engine::random::Bytes;
use crate::raft::Micros;
use crate::run::RunSetup;
use crate::schedules::protocol::Protocol;
use crate::schedules::schedule::empty_test;
use crate::sim::Action;

use super::setup::{Library, RawNode};

const NUMBERS: [u64; 10] = [0, 1, 1, 2, 2, 3, 4, 6, 1 << 40, u64::MAX];
const SETS: [u32; 6] = [0b111, 0b111, 0b1111, 0b1, 0, u32::MAX];
const ROLES: [&str; 4] = ["follower", "pre-candidate", "candidate", "leader"];
const KINDS: [&str; 7] =
    ["vote", "voteResponse", "append", "appendResponse", "heartbeat", "snapshot", "other"];
const NAMES: [&str; 4] = ["MsgApp", "MsgPreVoteResp", "MsgHeartbeatResp", ""];
const COMMANDS: [&str; 5] = ["v1", "v2", "", "add 4", "v18446744073709551615"];

fn slot(bytes: &mut Bytes<'_>) -> Value {
    json!({"index": bytes.pick(&NUMBERS), "term": bytes.pick(&NUMBERS), "text": bytes.pick(&COMMANDS)})
}

fn report(bytes: &mut Bytes<'_>) -> Value {
    let [term, node, index, last] = [(); 4].map(|()| bytes.pick(&NUMBERS));
    let (command, flag) = (bytes.pick(&COMMANDS), bytes.below(4) > 0);
    let place = flag.then(|| json!({"file": "raft.go", "line": 1}));
    match bytes.below(24) {
        0 => json!({"opens": {"applied": index}}),
        1 => json!({"opened": {}}),
        2 if !flag => json!({"ends": {}}),
        2 | 3 => {
            let [voters, outgoing, learners, removed] = [(); 4].map(|()| bytes.pick(&SETS));
            json!({"members": {"voters": voters, "outgoing": outgoing, "learners": learners, "removed": removed, "version": index}})
        }
        4 => json!({"compacted": {"index": index}}),
        5 | 6 => json!({"applies": {"entry": slot(bytes), "place": place}}),
        7 => json!({"read": {"context": command, "index": index, "place": place}}),
        8 => json!({"refused": {"command": command, "why": command}}),
        9 => json!({"matches": {"follower": node, "index": index, "place": place}}),
        10 => {
            json!({"shows": {"fields": {"Term": command}, "progress": {command: command}, "transferee": node, "place": place}})
        }
        11 if !flag => json!({"spins": {"place": null}}),
        11..17 => {
            let request = flag.then(
                || json!({"kind": bytes.pick(&KINDS), "term": term, "index": last, "hasEntries": index > 1, "command": command}),
            );
            json!({"sends": {
                "number": last, "to": node, "name": bytes.pick(&NAMES), "kind": bytes.pick(&KINDS), "term": term, "index": index,
                "rejects": bytes.below(4) == 0, "command": command, "request": request, "place": place, "body": command,
            }})
        }
        _ => {
            let entries = Vec::from_iter((0..bytes.below(4)).map(|_| slot(bytes)));
            let snapshot = (bytes.below(8) == 0).then(|| slot(bytes));
            let saved = flag.then(|| json!({"term": term, "vote": node, "commit": index}));
            json!({"state": {
                "term": term, "vote": node, "commit": index, "role": bytes.pick(&ROLES), "last": last,
                "saved": saved, "snapshot": snapshot, "entries": entries,
            }})
        }
    }
}

/// Plays a recorded run in which the bytes decide every report, and some restarts.
///
/// # Panics
/// Only if the run does.
pub fn program(mut bytes: Bytes<'_>) {
    let settings = RawNode {
        library: Some(bytes.pick(&[Library::Etcd, Library::TinyKv])),
        spares: bytes.below(2) as u8,
        faults_end: Some(2_000_000),
        ..RawNode::default()
    };
    let setup = RunSetup { test: empty_test(4), ..RunSetup::default() };
    let mut run = settings.run(&setup, true).expect("the setup is valid");
    while run.next(Micros::NEVER, |_| false).is_some() && !bytes.is_empty() {
        let output =
            (0..bytes.below(6)).map(|_| Output::Report { text: report(&mut bytes).to_string() }).collect();
        run.took(ProcessStep { wake: Some(run.now.0 as f64 + 300_000.0), output, work: None });
        for id in run.observer.names.all().iter().filter(|_| bytes.below(32) == 0) {
            drop(run.act(&Action::Crash(id).into()).and_then(|()| run.act(&Action::Restart(id).into())));
        }
    }
}
