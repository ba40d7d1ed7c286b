//! Checks that a leader's nextIndex follows the replies of its own term.
//!
//! nextIndex is only a guess, so most of its moves are correct. A leader may raise it as it sends (pipelining), may lower
//! it when a call fails, and by Figure 2 even lowers it below matchIndex when rejections arrive late.

use std::collections::BTreeMap;
use std::rc::Rc;

use crate::engine::process::SourceLocation;
use crate::engine::rpc::RpcKind;
use crate::observe::observation::{Observation, SentRequest, Tracked};
use crate::observe::variables::PeerIndex;
use crate::observe::visibility::Need;
use crate::raft::{Micros, NodeId};

use super::departure::Departure;
use super::transition::Transition;

/// What has passed between a leader and one follower since the leader's first request of a term.
#[derive(Default)]
struct Link {
    term: i64,
    /// The length of the leader's log at its last request. No request has gone further.
    sent: usize,
    /// Whether a reply to a request of this term has arrived.
    has_reply: bool,
    /// When a reply to a request of an earlier term last arrived, and that term.
    stale_reply: Option<(Micros, i64)>,
    /// The assignment that has raised nextIndex past `sent`. The next request shows whether that skips entries.
    raised: Option<Tracked>,
}

/// How often one line has raised nextIndex in each way.
#[derive(Default)]
struct Raises {
    within_sent: usize,
    /// Past the entries that had been sent, which the next request then carried.
    pipelined: usize,
    skipping: usize,
}

#[derive(Default)]
pub struct NextIndexes {
    /// These two go by leader and follower.
    links: BTreeMap<(NodeId, NodeId), Link>,
    values: BTreeMap<(NodeId, NodeId), i64>,
    /// By file and line.
    raises: BTreeMap<(String, u32), Raises>,
}

fn key_of(place: &SourceLocation) -> (String, u32) {
    (place.file.clone(), place.line)
}

impl NextIndexes {
    pub fn crashed(&mut self, replica: NodeId) {
        self.links.retain(|&(leader, _), _| leader != replica);
        self.values.retain(|&(leader, _), _| leader != replica);
    }

    /// Whether this line usually follows what was sent. A line that pipelines can seem to skip entries now and then, since
    /// a heartbeat may overtake the goroutine that sends them.
    pub fn follows_replies(&self, place: &Option<Rc<SourceLocation>>) -> bool {
        let raises = place.as_ref().and_then(|place| self.raises.get(&key_of(place)));
        raises
            .is_some_and(|raises| raises.within_sent > raises.skipping && raises.skipping > raises.pipelined)
    }

    pub fn check(
        &mut self,
        step: &Transition<'_>,
        observation: &Observation,
    ) -> Option<(Departure, Option<Rc<SourceLocation>>)> {
        match *observation {
            Observation::Requests(ref request) => self.check_request(step, request),
            Observation::Tracks(ref tracked) => {
                Some((self.check_move(step, tracked)?, tracked.place.clone()))
            }
            Observation::GetsReply { from, request_term } => {
                let link = self.link(step, from)?;
                if request_term < link.term {
                    link.stale_reply = Some((step.at, request_term));
                } else {
                    link.has_reply = true;
                }
                None
            }
            _ => None,
        }
    }

    /// None until the replica has sent as the leader of its current term. Before that, it sets its indexes up.
    fn link(&mut self, step: &Transition<'_>, follower: NodeId) -> Option<&mut Link> {
        let link = self.links.get_mut(&(step.replica, follower))?;
        (step.after.leads && step.after.term == Some(link.term)).then_some(link)
    }

    fn raises_at(&mut self, place: &Option<Rc<SourceLocation>>) -> Option<&mut Raises> {
        Some(self.raises.entry(key_of(place.as_ref()?)).or_default())
    }

    fn check_request(
        &mut self,
        step: &Transition<'_>,
        request: &SentRequest,
    ) -> Option<(Departure, Option<Rc<SourceLocation>>)> {
        let is_as_leader = step.after.leads && request.term == step.after.term;
        let replicates = matches!(request.kind, RpcKind::AppendEntries | RpcKind::InstallSnapshot);
        let term = request.term.filter(|_| is_as_leader && replicates)?;

        let link = self.links.entry((step.replica, request.to)).or_default();
        if link.term != term {
            *link = Link { term, ..Link::default() };
        }
        link.sent = step.after.log.len();

        let Tracked { follower, value, place, .. } = link.raised.take()?;
        let (previous, _) = request.position?;
        let raises = self.raises_at(&place)?;
        if previous < value.saturating_sub(1) {
            raises.pipelined += 1;
            return None;
        }
        raises.skipping += 1;
        Some((Departure::NextSkips { follower, value }, place))
    }

    fn check_move(&mut self, step: &Transition<'_>, tracked: &Tracked) -> Option<Departure> {
        let &Tracked { index, follower, value, .. } = tracked;
        let is_next = index == PeerIndex::Next;
        let from = if is_next { self.values.insert((step.replica, follower), value) } else { None };
        let raises_next = from.is_some_and(|from| value > from);
        let lowers_next = from.is_some_and(|from| value < from);
        let link = self.link(step, follower)?;

        // Once a reply of this term has arrived, its goroutine may be the one that has waited for the lock until now.
        if let Some((at, request_term)) = link.stale_reply
            && at == step.at
            && !link.has_reply
            && (lowers_next || !is_next && tracked.entry > 0)
        {
            return Some(Departure::ObeysStaleReply { index, follower, value, request_term, own: link.term });
        }

        if lowers_next {
            link.raised = None;
        }
        if !raises_next || !link.has_reply || !step.visibility.has(Need::LOG) {
            return None;
        }
        if tracked.entry.saturating_sub(1) > link.sent as i64 {
            link.raised.get_or_insert_with(|| tracked.clone());
        } else {
            self.raises_at(&tracked.place)?.within_sent += 1;
        }
        None
    }
}
