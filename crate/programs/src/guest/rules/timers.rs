//! Whether a denied vote postpones elections. The timer is not seen, so this compares how long replicas wait with a
//! denial in between, and without one.

use std::collections::BTreeMap;
use std::rc::Rc;

use crate::guest::engine::process::SourceLocation;
use crate::guest::engine::rpc::RpcKind;
use crate::guest::observe::observation::{Observation, SentReply, SentRequest};
use crate::raft::{Micros, NodeId};

use super::departure::Departure;
use super::finding::{Finding, Kind};
use super::transition::Transition;

/// So many waits without a denial show how long the timeout can be.
const MIN_PLAIN_WAITS: usize = 20;
/// So many waits with a denial have to take half as long again.
const MIN_LATE_WAITS: usize = 3;
const MAX_KEPT: usize = 16;

#[derive(Default)]
struct Timer {
    /// When Figure 2 last let the replica reset it. None while that is not known.
    reset: Option<Micros>,
    /// The last vote that it has denied since then.
    denial: Option<(Micros, Option<Rc<SourceLocation>>)>,
    stood_in: Option<i64>,
}

struct WaitWithDenial {
    replica: NodeId,
    length: Micros,
    denied_at: Micros,
    since_denial: Micros,
    place: Option<Rc<SourceLocation>>,
}

#[derive(Default)]
pub struct Timers {
    of_replicas: BTreeMap<NodeId, Timer>,
    plain_waits: usize,
    longest_plain_wait: Micros,
    /// The longest ones, the longest first.
    with_denials: Vec<WaitWithDenial>,
    /// A pre-vote, or an RPC that we do not know, may rightly put an election off.
    has_other_rpcs: bool,
}

impl Timers {
    pub fn crashed(&mut self, replica: NodeId) {
        self.of_replicas.remove(&replica);
    }

    pub fn take(&mut self, step: &Transition<'_>) {
        for observation in step.observations {
            match observation {
                Observation::Requests(request) => self.take_request(step, request),
                Observation::Replies(reply) => self.take_reply(step, reply),
                _ => {}
            }
        }
        // A leader has no election timer.
        if step.before.leads || step.after.leads {
            self.of_replicas.entry(step.replica).or_default().reset = None;
        }
    }

    fn take_request(&mut self, step: &Transition<'_>, request: &SentRequest) {
        self.has_other_rpcs |= matches!(request.kind, RpcKind::PreVote | RpcKind::Other);
        let timer = self.of_replicas.entry(step.replica).or_default();
        if request.kind != RpcKind::RequestVote || request.term <= timer.stood_in {
            return;
        }

        let started = Timer { reset: Some(step.at), denial: None, stood_in: request.term };
        let Timer { reset: Some(reset), denial, .. } = std::mem::replace(timer, started) else { return };
        let since = |earlier: Micros| Micros(step.at.0.saturating_sub(earlier.0));
        let Some((denied_at, place)) = denial else {
            self.plain_waits += 1;
            self.longest_plain_wait = self.longest_plain_wait.max(since(reset));
            return;
        };

        let wait = WaitWithDenial {
            replica: step.replica,
            length: since(reset),
            denied_at,
            since_denial: since(denied_at),
            place,
        };
        let position = self.with_denials.partition_point(|other| other.length >= wait.length);
        self.with_denials.insert(position, wait);
        self.with_denials.truncate(MAX_KEPT);
    }

    fn take_reply(&mut self, step: &Transition<'_>, reply: &SentReply) {
        let timer = self.of_replicas.entry(step.replica).or_default();
        if reply.kind == RpcKind::RequestVote && reply.agrees == Some(false) {
            timer.denial = Some((step.at, reply.place.clone()));
        } else if reply.request_term >= step.after.term || reply.agrees != Some(false) {
            timer.reset = Some(step.at);
            timer.denial = None;
        }
    }

    pub fn lead(&self) -> Option<Finding> {
        if self.has_other_rpcs || self.plain_waits < MIN_PLAIN_WAITS {
            return None;
        }
        let otherwise = self.longest_plain_wait;
        let limit = otherwise.after(Micros(otherwise.0 / 2));

        // A timer that starts again at the denial runs out within the usual time after it.
        let is_late = |wait: &&WaitWithDenial| wait.length > limit && wait.since_denial <= limit;
        let late = Vec::from_iter(self.with_denials.iter().filter(is_late));
        let longest = late.first().filter(|_| late.len() >= MIN_LATE_WAITS)?;
        let departure = Departure::DenialPostpones { waited: longest.length, otherwise };
        Some(Finding::new(longest.denied_at, longest.replica, Kind::Lead(departure), longest.place.clone()))
    }
}
