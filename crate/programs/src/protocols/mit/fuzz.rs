//! Feeds a run whatever a built Raft could report, with any bytes as the gob of its messages.

use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use serde_json::{Value, json};

use crate::engine::process::{Output, ProcessStep};
use crate::engine::random::Bytes;
use crate::observe::variables::Meaning;
use crate::raft::Micros;
use crate::run::RunSetup;
use crate::run::adapter::Baseline;
use crate::schedules::protocol::Protocol;
use crate::schedules::schedule::empty_test;
use crate::sim::Action;

use super::profile::Profile;
use super::settings::Lab;

const NUMBERS: [i64; 10] = [0, 1, 1, 2, 2, 3, 4, -1, i64::MAX, i64::MIN];
const METHODS: [&str; 5] = ["RequestVote", "AppendEntries", "InstallSnapshot", "PreVote", ""];
const COMMANDS: [&str; 6] = ["v1", "v2", "v3", "v1000", "", "v18446744073709551615"];

/// The gob of `struct { Term int; Entries []struct { Command any } }` with one entry, as Go writes it.
const MESSAGE: &str = "JH8DAQEBQQH/gAABAgEEVGVybQEEAAEHRW50cmllcwH/hAAAABf/gwIBAQhbXW1haW4uRQH/hAAB/4IAABv/gQMBAQFFAf+CAAEBAQdDb21tYW5kARAAAAAW/4ABBgEBAQZzdHJpbmcMBAACdjEAAA==";

/// A real message with a few bytes changed, since the reader gives up on random bytes at once.
fn wire(bytes: &mut Bytes<'_>) -> String {
    let mut gob = STANDARD.decode(MESSAGE).expect("the constant is base64");
    for _ in 0..bytes.below(4) {
        let at = bytes.below(gob.len());
        gob[at] = bytes.below(256) as u8;
    }
    gob.truncate(if bytes.below(8) == 0 { bytes.below(256) } else { gob.len() });
    format!("call 1 0 X {}", STANDARD.encode(gob))
}

pub fn report(bytes: &mut Bytes<'_>) -> Value {
    let [one, two, three, four] = [(); 4].map(|()| bytes.pick(&NUMBERS));
    let (to, place, flag) = (bytes.below(4), bytes.below(3), bytes.below(4) > 0);
    let (method, command) = (bytes.pick(&METHODS), bytes.pick(&COMMANDS));
    let summary = json!({"numbers": {"term": one}, "flags": {"success": flag}, "command": command});
    let line = json!({"file": "raft.go", "line": 1});
    match bytes.below(20) {
        0 => json!({"boots": {"snapshot": one}}),
        1 => json!({"variables": {"term": "currentTerm", "log": method}}),
        2 => json!({"place": {"id": place, "lines": vec![&line; to]}}),
        3 => json!({"fields": {"changes": [[method, command]], "place": place}}),
        4 => json!({"polled": {"term": one, "leads": flag, "isFresh": true}}),
        5 => json!({"saved": {"snapshot": one, "place": place}}),
        6 => json!({"started": {"command": command, "index": one, "leads": flag}}),
        7 => json!({"applied": {"index": one, "command": command, "place": place}}),
        8 => json!({"answer": {"command": command}}),
        9 => json!({"snapshot": {"index": one, "returned": false}}),
        10 => json!({"installed": {"index": one, "holds": two, "wasAsked": flag, "place": place}}),
        11 if flag => {
            json!({"tracks": {"index": bytes.pick(&["match", "next"]), "peer": to, "value": one, "unreported": place, "place": place}})
        }
        11 => json!({"spins": {"place": place}}),
        12 => json!({"blocked": {"goroutines": [{"state": "chan send", "place": line}]}}),
        13 if !flag => json!({"obeys": {"from": to, "method": method, "args": summary, "place": place}}),
        13 => {
            json!({"call": {"to": to, "method": method, "args": summary, "place": place, "wire": wire(bytes)}})
        }
        14..17 => {
            json!({"reply": {"to": to, "method": method, "args": summary, "reply": summary, "handled": [true, flag], "wire": wire(bytes)}})
        }
        _ => {
            let added =
                Vec::from_iter((0..bytes.below(4)).map(|_| (bytes.pick(&NUMBERS), bytes.pick(&COMMANDS))));
            let unchanged = bytes.pick(&[0, 1, 2, usize::MAX]);
            json!({"state": {"term": one, "role": two, "vote": three, "commit": four, "end": two, "kept": unchanged, "added": added, "place": place}})
        }
    }
}

/// What a baseline run could have found.
pub fn profile(bytes: &mut Bytes<'_>) -> Profile {
    let variables = Meaning::ALL.map(|meaning| (meaning, meaning.name().into())).into();
    Profile {
        variables,
        sees_votes: bytes.below(2) == 0,
        sees_acceptances: Some(true),
        leader: 2,
        dummies: bytes.below(2),
        ..Profile::default()
    }
}

/// Plays a recorded run in which the bytes decide every report, and some restarts.
///
/// # Panics
/// Only if the run does.
pub fn program(mut bytes: Bytes<'_>) {
    let profile = profile(&mut bytes);
    let baseline = (bytes.below(4) > 0).then(|| Baseline::of(&profile));
    let setup = RunSetup { test: empty_test(3), baseline, ..RunSetup::default() };
    let mut run =
        Lab { faults_end: Some(5_000_000), ..Lab::default() }.run(&setup, true).expect("the setup is valid");
    while run.next(Micros::NEVER, |_| false).is_some() && !bytes.is_empty() {
        let output =
            (0..bytes.below(6)).map(|_| Output::Report { text: report(&mut bytes).to_string() }).collect();
        run.took(ProcessStep { wake: Some(run.now.0 as f64 + 300_000.0), output, work: None });
        for id in run.observer.names.all().iter().filter(|_| bytes.below(32) == 0) {
            drop(run.act(&Action::Crash(id).into()).and_then(|()| run.act(&Action::Restart(id).into())));
        }
    }
    drop(run.adapter.baseline(&run.observer));
}
