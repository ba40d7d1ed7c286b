//! The path of a lost write: the answer of `show --value`, for the servers that had a part in the wrong answer.

use std::collections::{BTreeMap, BTreeSet};

use serde::Serialize;

use crate::report::evidence::EventKind;
use crate::report::key_value::quoted;
use crate::report::words::list;
use crate::show::Code;
use crate::show::answer::AnswerEvent;
use crate::show::facts::{ReplayFacts, ReplayWatch, SightingKind, ValueSighting};
use crate::show::question::RunQuestion;

use super::answer::Access;
use super::diagnosis::{LostWrite, StoryLine};
use super::key::KeyTrace;

const MAX_ROWS: usize = 20;
const MAX_SIGHTINGS: usize = 5_000;

/// A replay's name for the only server of a lab without Raft.
const ONLY_SERVER: &str = "Server";

#[derive(Serialize)]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
pub struct WritePath {
    pub heading: String,
    pub lines: Vec<StoryLine>,
    /// Sentences about what the lines do not show.
    pub notes: Vec<String>,
}

fn has_unique_text(trace: &KeyTrace<'_>, write: Access<'_>) -> bool {
    let text = &write.op.value;
    let earlier = trace.log.operations.values().filter(|one| one.began < trace.answer.operation.ended);
    let ops = earlier.filter_map(|one| one.op.as_ref());
    let uses = ops.flat_map(|op| [&op.key, &op.value]).filter(|other| other.contains(text));

    // A small number could also be a version or a sequence number.
    uses.count() == 1 && text.parse::<u16>().is_err()
}

impl LostWrite {
    /// `blamed` is the group and the peer that the diagnosis names.
    pub(super) fn new(trace: &KeyTrace<'_>, write: Access<'_>, blamed: Option<(u32, u8)>) -> Option<Self> {
        if write.op.value.trim().is_empty() {
            return None;
        }
        let log = trace.log;
        let answer = trace.accepted(trace.answer)?;

        let mut servers = Vec::new();
        if log.groups.is_empty() {
            servers.push((ONLY_SERVER.into(), None));
        } else {
            let answerer = answer.request.group.zip(answer.request.peer)?;
            let acknowledger = trace.accepted(write).and_then(|rpc| rpc.request.group.zip(rpc.request.peer));

            for (group, peer) in [Some(answerer), acknowledger, blamed].into_iter().flatten() {
                let server = (log.peer_name(group, peer), log.groups.keys().position(|&id| id == group));
                if !servers.contains(&server) {
                    servers.push(server);
                }
            }
        }

        Some(Self {
            value: write.op.value.clone(),
            from: write.operation.began.at.0,
            to: answer.reply.as_ref()?.when.at.0,
            servers,
            is_unique: has_unique_text(trace, write),
        })
    }

    pub fn watch(&self) -> ReplayWatch {
        ReplayWatch {
            value: Some(self.value.clone()),
            from: Some(self.from),
            to: Some(self.to),
            keep: MAX_SIGHTINGS,
            ..ReplayWatch::default()
        }
    }

    /// `facts` must come from a replay with [`Self::watch`]. None if these servers never had the value.
    pub fn path(&self, code: &Code, mut facts: ReplayFacts) -> Option<WritePath> {
        let groups = BTreeMap::from_iter(self.servers.iter().cloned());
        facts.sightings.retain(|one| groups.contains_key(&one.when.replica));
        if facts.sightings.is_empty() {
            return None;
        }

        // The recording and the replay may number the clerks differently.
        for peer in facts.sightings.iter_mut().filter_map(|one| one.peer.as_mut()) {
            if peer.starts_with("Clerk ") {
                *peer = "a clerk".into();
            }
        }

        let is_complete = self.is_unique && facts.dropped == 0;
        let ending = self.ending(&facts.sightings).filter(|_| is_complete);

        let question =
            RunQuestion { value: Some(self.value.clone()), limit: Some(MAX_ROWS), ..RunQuestion::default() };
        let answer = code.answer(&question, facts).ok()?;
        let rows = answer.events.iter().map(|event| StoryLine {
            at: event.when.at,
            group: groups.get(&event.when.replica).copied().flatten(),
            kind: EventKind::Message,
            text: row_text(event),
        });
        let lines = rows.chain(ending).collect();

        // In a report, these would look like options of `test`.
        let with_command = |note: &String| note.replace("Use --", "Use `show --value` with --");
        let mut notes = Vec::from_iter(answer.left_out.iter().map(with_command));
        if !self.is_unique {
            notes.insert(0, "Other data may have the same text. A row may be about that data, and a variable that already had the text gets no row.".into());
        }

        let heading = format!("The path of {} on {}", quoted(&self.value), list(groups.keys()));
        Some(WritePath { heading, lines, notes })
    }

    /// Says which variables had the value when the server gave its wrong answer.
    fn ending(&self, sightings: &[ValueSighting]) -> Option<StoryLine> {
        let (answerer, group) = self.servers.first()?;

        let mut held = BTreeSet::new();
        for one in sightings.iter().filter(|one| one.when.replica == *answerer) {
            match one.kind {
                SightingKind::Entered => {
                    held.insert(&one.holder);
                }
                SightingKind::Left => {
                    held.remove(&one.holder);
                }
                SightingKind::Crashed => held.clear(),
                SightingKind::Sent | SightingKind::Received => {}
            }
        }

        let place = if held.is_empty() {
            "in none of its fields".into()
        } else {
            format!("in {}, and in no other field", list(held))
        };
        let text = format!("When {answerer} answered, we saw the value {place}.");
        Some(StoryLine { at: self.to, group: *group, kind: EventKind::Entry, text })
    }
}

fn row_text(AnswerEvent { when, text, place }: &AnswerEvent) -> String {
    let Some(place) = place else { return format!("{}: {text}", when.replica) };

    let file = place.file.rsplit('/').next().unwrap_or_default();
    format!("{}: {text} ({file}:{}, step @{})", when.replica, place.line, when.step)
}
