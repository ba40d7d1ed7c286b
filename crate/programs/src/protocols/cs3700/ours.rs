//! Our replica in a run of programs, so that a student's program can join a correct cluster.

use serde_json::{Value, json};

use crate::engine::message::Names;
use crate::engine::process::{Failure, Key, Output, ProcessStep, VariableChange};
use crate::engine::processes::Native;
use crate::json::{Json, to_json};
use crate::raft::{Micros, NodeId};
use crate::rules::conformance::Check;
use crate::scenario::Revision;
use crate::standalone::StandaloneReplica;

use super::Cs3700;
use super::adapter::{FIRST, ms};

/// Election timeouts in schedules, which take turns by the seed: slow, so that the program leads; quick and close
/// together, so that it sees rival candidates; and about as fast as the program.
const TIMEOUTS_MS: [[u32; 2]; 3] = [[1100, 1400], [400, 480], [600, 1000]];

pub struct Ours {
    options: Value,
    durable: Vec<Json>,
    member: Option<StandaloneReplica>,
    has_greeted: bool,
    /// The program's address, if it gets the heartbeats of [`Self::heartbeat_before`].
    extra_heartbeats_to: Option<Json>,
    /// The program's address, if responses to it carry our commit index as their hint.
    commit_hints_to: Option<Json>,
    /// The entries as the page shows them.
    log: Vec<String>,
    /// The variables as they were last reported; none if the run is not recorded.
    shown: Option<Vec<(String, Json)>>,
}

impl Ours {
    pub fn new(names: &Names, replica: NodeId, seed: u64, cs3700: &Cs3700) -> Self {
        let schedule = cs3700.checks.as_ref().map(|_| seed);
        let checks = cs3700.checks.as_deref().unwrap_or_default();

        // Only the two calls of Figure 2, with timeouts in the range that students choose.
        let raft = match schedule {
            None => json!({ "election_timeout_ms": [500, 1000], "heartbeat_ms": 150, "reads": "read_index" }),
            Some(seed) => {
                let timeouts = TIMEOUTS_MS[(seed % 3) as usize];
                json!({ "election_timeout_ms": timeouts, "heartbeat_ms": 150, "reads": "log", "max_batch": 2 })
            }
        };
        let peers: Vec<&str> =
            names.all().iter().filter(|&id| id != replica).map(|id| names.of(id)).collect();
        let options = json!({ "id": names.of(replica), "peers": peers, "raft": raft });

        // Some schedules go without them, or a follower that resets its timer only on a heartbeat would pass.
        let adds_heartbeats =
            checks.contains(&Check::EdgeCases) && schedule.is_some_and(|seed| seed % 6 != 1);
        let extra_heartbeats_to = adds_heartbeats.then(|| Json::Text(names.of(FIRST).into()));

        Self {
            options,
            durable: Vec::new(),
            member: None,
            has_greeted: false,
            extra_heartbeats_to,
            commit_hints_to: checks.contains(&Check::CommitHints).then(|| Json::Text(names.of(FIRST).into())),
            log: Vec::new(),
            shown: None,
        }
    }

    /// An empty copy of an AppendEntries to the program. Our own heartbeats start at matchIndex, and so always fit the
    /// follower's log. Those of Figure 2 start at nextIndex, and the follower has to check them.
    fn heartbeat_before(&self, message: &Json) -> Option<Json> {
        let is_to_program = self.extra_heartbeats_to.as_ref()? == message.get("dst")?;
        let has_entries = matches!(message.get("entries")?, Json::List(entries) if !entries.is_empty());
        if !is_to_program || !has_entries {
            return None;
        }

        let Json::Object(mut fields) = message.clone() else { return None };
        let (_, entries) = fields.iter_mut().find(|(name, _)| name == "entries")?;
        *entries = Json::List(Vec::new());
        Some(Json::Object(fields))
    }

    /// `changed` is the first entry that the step has written, counted from 0.
    fn variables(&mut self, changed: Option<usize>) -> Option<Output> {
        let (shown, member) = (self.shown.as_mut()?, self.member.as_ref()?);
        let Ok(Json::Object(status)) = Json::parse(&to_json(&member.status())) else { return None };
        let whole = shown.is_empty();
        let new = status.iter().filter(|pair| !shown.contains(pair));
        let mut changes: Vec<VariableChange> = new
            .map(|(name, value)| VariableChange {
                name: name.clone(),
                text: Some(to_json(value)),
                ..Default::default()
            })
            .collect();
        *shown = status;
        if let Some(first) = if whole { Some(0) } else { changed } {
            let items = self.log.iter().enumerate().skip(first);
            changes.push(VariableChange {
                name: "log".into(),
                text: Some("Array".into()),
                size: Some(self.log.len()),
                items: items.map(|(nth, text)| (Key::Index(nth), Some(text.clone()))).collect(),
                whole,
            });
        }
        (!changes.is_empty()).then_some(Output::Variables { changes, place: None })
    }

    /// Returns the first entry that the write replaces or adds, counted from 0.
    fn note_entries(&mut self, write: &Json) -> Option<usize> {
        let Json::Number(from) = write.get("from")? else { return None };
        let first = (from.as_u64()? as usize).checked_sub(1)?;
        self.log.truncate(first);
        if let Some(Json::List(entries)) = write.get("entries") {
            self.log.extend(entries.iter().map(text_of));
        }
        Some(first)
    }
}

impl Native for Ours {
    fn start(&mut self, now: Micros, seed: u32, records: bool) {
        self.options["durable"] = json!(self.durable);
        let member = StandaloneReplica::new(&self.options.to_string(), seed.into(), ms(now)).ok();

        // Stored runs and submissions name no revision, and must get the same messages as before.
        self.member = member.map(|member| member.with_revision(Revision::numbered(3)));
        self.has_greeted = false;
        self.shown = records.then(Vec::new);
    }

    fn step(&mut self, now: Micros, datagram: Option<&str>) -> ProcessStep {
        let Some(member) = &mut self.member else {
            let failure = Failure::of("is a built-in replica and cannot read what it has stored");
            return ProcessStep { output: vec![Output::Exit(failure)], ..ProcessStep::default() };
        };
        let mut result = match datagram {
            _ if !std::mem::replace(&mut self.has_greeted, true) => member.hello(),
            Some(datagram) => member.receive(datagram, ms(now)),
            None => member.tick(ms(now)),
        };

        if let Some(program) = &self.commit_hints_to {
            for message in &mut result.messages {
                if message.get("dst") == Some(program) && message.get("success").is_some() {
                    hint_commit_index(message, member);
                }
            }
        }

        let heartbeat = result.messages.iter().find_map(|message| self.heartbeat_before(message));
        let mut output: Vec<Output> = heartbeat
            .iter()
            .chain(&result.messages)
            .map(|message| Output::Send { datagram: to_json(message), place: None })
            .collect();
        if let Some(why) = result.refused {
            output.push(Output::Error(Failure::of(format!(
                "is a built-in replica and cannot read a message ({why})"
            ))));
        }
        if self.shown.is_some() {
            let changed = result.writes.iter().filter_map(|write| self.note_entries(write)).min();
            output.extend(self.variables(changed));
        }
        self.durable.extend(result.writes);
        ProcessStep { wake: result.deadline.map(|ms| (ms * 1_000.0).round()), output, work: None }
    }
}

fn hint_commit_index(response: &mut Json, member: &StandaloneReplica) {
    let index = json!(member.status())["commitIndex"].as_u64().unwrap_or_default();
    if let Json::Object(fields) = response {
        fields.retain(|(name, _)| name != "rejectHint");
        fields.push(("rejectHint".into(), Json::Number(index.into())));
    }
}

/// An entry as a JavaScript program's would be shown: `{term: 1, op: "no_op"}`.
fn text_of(entry: &Json) -> String {
    let Json::Object(fields) = entry else { return to_json(entry) };
    let fields: Vec<String> =
        fields.iter().map(|(key, value)| format!("{key}: {}", to_json(value))).collect();
    format!("{{{}}}", fields.join(", "))
}
