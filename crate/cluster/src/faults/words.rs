//! The sentence with which a failure begins.

use std::rc::Rc;

use playground_raft::kv::Op;
use playground_raft::raft::{Micros, NodeId};

use crate::driver::Driver;
use crate::panics::place_of;

use super::{Fault, Kind};

/// A key or a value may have thousands of letters.
const MAX_LETTERS: usize = 30;

/// A fault that has started.
pub(super) struct Hit {
    pub(super) fault: Fault,
    pub(super) client: usize,
    /// The request's place in the clients' history.
    pub(super) request: usize,
    pub(super) op: Rc<Op>,
    /// When the request was sent.
    pub(super) asked: Micros,
    /// The replica that the fault has hit, if any.
    pub(super) replica: Option<NodeId>,
    /// When a lost request or answer gives its error.
    pub(super) error_ms: u64,
}

impl Hit {
    /// `has_failed` says whether its request gave an error.
    fn text(&self, has_failed: bool) -> String {
        let Self { fault: Fault { place, kind, ms }, error_ms, .. } = self;
        let client = format!("C{}", self.client);
        let op = format!("`{}` ({})", request_text(&self.op), place_of(place.source.line));
        let replica = self.replica.map(|id| id.to_string()).unwrap_or_default();

        match kind {
            Kind::LoseRequest => {
                format!("{client}'s {op} is lost, and gives Err(Unknown) after {error_ms} ms")
            }
            Kind::LoseAnswer => format!(
                "{client}'s {op} takes effect, but its answer is lost, so it gives Err(Unknown) after {error_ms} ms"
            ),
            Kind::Late => format!("{client}'s {op} gives Err(Unknown), but still arrives {ms} ms later"),
            Kind::Slow if has_failed => format!("{client}'s {op} arrives {ms} ms late, so it times out"),
            Kind::Slow => format!("{client}'s {op} is slow, and arrives {ms} ms late"),
            Kind::Pause => format!("{client} is paused for {ms} ms after it sends {op}"),
            Kind::CutOff => {
                format!("{client} is cut off for {ms} ms, so its requests are lost, from {op} on")
            }
            Kind::DieBefore => format!("{client} dies before it can send {op}, and restarts after {ms} ms"),
            Kind::DieAfter => {
                format!("{client} dies after its {op} takes effect, and restarts after {ms} ms")
            }
            Kind::CrashLeader => format!("the leader {replica} is down for {ms} ms, from {client}'s {op} on"),
            Kind::IsolateLeader => {
                format!("the leader {replica} is cut off for {ms} ms, from {client}'s {op} on")
            }
            Kind::IsolateFollower => {
                format!("the follower {replica} is cut off for {ms} ms, from {client}'s {op} on")
            }
        }
    }
}

impl Driver {
    /// The seed and the faults of a run that has failed. `None` in a test without `faults`.
    pub(crate) fn fault_sentence(&self) -> Option<String> {
        if !self.faults.are_on() {
            return None;
        }

        let start = format!("The test fails with seed {}", self.scenario.seed);
        let failed = self.failed_calls.requests();
        let text = |hit: &Hit| hit.text(failed.contains(&hit.request));

        let hits: Vec<String> = self.faults.hits.borrow().iter().map(text).collect();
        Some(match hits.as_slice() {
            [] => format!("{start}, even without a fault."),
            [only] => format!("{start} and one fault: {only}."),
            all => format!("{start} and {} faults: {}.", all.len(), all.join("; then ")),
        })
    }
}

fn request_text(op: &Op) -> String {
    match op {
        Op::Get { key } => format!("get {}", shown(key)),
        Op::Put { key, value } => format!("put {} {}", shown(key), shown(value)),
        Op::Delete { key } => format!("delete {}", shown(key)),
        Op::CompareAndSet { key, expect, value } => {
            format!("cas {} {} -> {}", shown(key), shown(expect), shown(value))
        }
        Op::OpenSession { .. } => op.name().into(),
    }
}

/// A key or a value on one short line. To the store, an empty value means that the key is not set.
fn shown(text: &str) -> String {
    if text.is_empty() {
        return "None".into();
    }

    let mut short: String = text.chars().take(MAX_LETTERS).collect();
    if short.len() < text.len() {
        short.push('…');
    }

    let needs_quotes = short.contains(|letter: char| letter.is_whitespace() || letter.is_control());
    if needs_quotes { format!("{short:?}") } else { short }
}
