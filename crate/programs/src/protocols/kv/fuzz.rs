//! Feeds a run whatever a built service and its clerks could report.

use serde_json::{Value, json};

use crate::engine::action::Action;
use crate::engine::client_action::{ClientAction, Verb};
use crate::engine::process::{Output, ProcessStep};
use crate::engine::random::Bytes;
use crate::protocols::mit;
use crate::raft::Micros;
use crate::run::RunSetup;
use crate::run::adapter::Baseline;
use crate::schedules::protocol::Protocol;
use crate::schedules::schedule::empty_test;
use crate::sim::{self, ClientId};

use super::adapter::ServiceProfile;
use super::settings::Kv;

const NUMBERS: [i64; 9] = [0, 1, 1, 2, 2, 3, -1, i64::MAX, i64::MIN];
const COMMANDS: [&str; 4] = ["v1", "v2", "v3", ""];
const VALUES: [&str; 6] = ["", "v1;", "v2;", "v1;v1;", "{value:v1; version:1}", "任期;v;"];
const MESSAGES: [&str; 6] =
    ["{Key:x Value:v1; Seq:1}", "{Key:x Seq:2}", "{Err:OK Value:v1;}", "{Err:ErrWrongLeader}", "{", ""];
const ERRORS: [&str; 5] = ["", "OK", "ErrNoKey", "ErrVersion", "ErrMaybe"];

fn report(bytes: &mut Bytes<'_>) -> Value {
    let (index, sum) = (bytes.pick(&NUMBERS), bytes.pick(&NUMBERS));
    let (command, value, text) = (bytes.pick(&COMMANDS), bytes.pick(&VALUES), bytes.pick(&MESSAGES));
    let (call, clerk) = (bytes.pick(&[0, 1, 2, 3, u64::MAX]), bytes.pick(&[0, 0, 1, u8::MAX]));
    let (place, flag) = (bytes.below(3), bytes.below(4) > 0);
    match bytes.below(24) {
        0 => json!({"service": {"hasVersions": flag, "raft": "raft"}}),
        1 => json!({"starts": {"command": command, "text": text}}),
        2 => {
            json!({"startReturned": {"command": command, "index": index, "leads": flag, "call": call, "place": place}})
        }
        3 | 4 => json!({"delivered": {"index": index, "command": command, "place": place}}),
        5 => json!({"deliveredSnapshot": {"index": index, "sum": sum, "place": place}}),
        6 => json!({"refused": {}}),
        7 => json!({"snapshots": {"index": index, "sum": sum, "hasValues": flag, "place": place}}),
        8 => json!({"reads": {"place": place}}),
        9 => json!({"assigns": {"place": place}}),
        10 => json!({"stored": {"key": "x", "value": value, "place": place}}),
        11 => json!({"table": {"name": "lastSeq", "size": place, "items": [[command, text]]}}),
        12 => json!({"waits": {"handlers": [[call, place]], "applier": call, "hasUnread": flag}}),
        13 | 14 => {
            json!({"request": {"clerk": clerk, "call": call, "to": index, "method": "Do", "args": text, "place": place, "wire": ""}})
        }
        15 | 16 => json!({"response": {"call": call, "reply": text, "place": place, "wire": ""}}),
        17 | 18 => {
            json!({"returned": {"clerk": clerk, "value": value, "version": call, "err": bytes.pick(&ERRORS), "place": place}})
        }
        _ => mit::fuzz::report(bytes),
    }
}

/// Plays a recorded run in which the bytes decide every report, the clerks' operations, and some restarts.
///
/// # Panics
/// Only if the run does.
pub fn program(mut bytes: Bytes<'_>) {
    let profile = ServiceProfile {
        raft: mit::fuzz::profile(&mut bytes),
        has_versions: bytes.below(2) == 0,
        takes_snapshots: true,
    };
    let baseline = (bytes.below(4) > 0).then(|| Baseline::of(&profile));
    let setup = RunSetup { test: empty_test(3), baseline, ..RunSetup::default() };
    let mut settings = Kv::default();
    (settings.max_raft_state, settings.faults_end) = (Some(1_000), Some(5_000_000));
    let mut run = settings.run(&setup, true).expect("the setup is valid");
    while run.next(Micros::NEVER, |_| false).is_some() && !bytes.is_empty() {
        let output =
            (0..bytes.below(6)).map(|_| Output::Report { text: report(&mut bytes).to_string() }).collect();
        run.took(ProcessStep { wake: Some(run.now.0 as f64 + 300_000.0), output, work: None });
        if bytes.below(4) == 0 {
            let (client, verb) =
                (ClientId(bytes.below(2) as u8), bytes.pick(&[Verb::Get, Verb::Put, Verb::Append]));
            let call = ClientAction::Call { client, verb, key: "x".into(), first: 0, count: 2 };
            drop(run.act(&Action::Client(call)));
        }
        for id in run.observer.names.all().iter().filter(|_| bytes.below(32) == 0) {
            drop(run.act(&sim::Action::Crash(id).into()));
            drop(run.act(&sim::Action::Restart(id).into()));
        }
    }
    drop(run.adapter.baseline(&run.observer));
}
