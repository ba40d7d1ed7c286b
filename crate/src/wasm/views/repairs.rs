//! How far the leader has come in making each follower's log match its own (§5.3), for the stage.

use serde::Serialize;
use tsify::Tsify;

use crate::explain::words::entry_text;
use crate::raft::{
    AppendRefusal, Entry, Event, LogIndex, Message, Micros, Node, NodeId, NodeSet, Pace, Term,
};
use crate::sim::{Address, Body, Cluster};
use crate::wasm::bridge::packed::{number, time};

/// How many removed entries are kept to be shown.
const MAX_REMOVED: usize = 24;

/// What one follower has done in its latest repair.
#[derive(Clone, Default)]
struct Repair {
    /// The leader's term.
    term: Term,
    began: Micros,
    at: Micros,
    /// prevLogIndex of the AppendEntries that it rejected or accepted last.
    previous: LogIndex,
    /// The first and the last index of what it removed, and the first of those entries.
    removed: Option<(LogIndex, LogIndex)>,
    removed_entries: Vec<Entry>,
    /// Set once it has accepted entries.
    appended: Option<(LogIndex, LogIndex)>,
    /// The end of the leader's log at that moment. Later entries are ordinary replication.
    goal: LogIndex,
}

/// The latest repair of each follower.
#[derive(Clone, Default)]
pub(super) struct Repairs {
    by_follower: Vec<Repair>,
    /// The followers whose repair is not finished.
    open: NodeSet,
    /// For each follower, the term and the leader's last index when it last rejected a message that had
    /// overtaken another. Sending those entries again is ordinary replication, not a repair.
    reordered: Vec<(Term, LogIndex)>,
}

impl Repairs {
    #[inline]
    pub(super) const fn is_open(&self, follower: NodeId) -> bool {
        self.open.contains(follower)
    }

    pub(super) fn see(&mut self, follower: NodeId, event: &Event, cluster: &Cluster) {
        let Some(replica) = cluster.replica(follower) else { return };
        let Some(node) = replica.node() else { return };
        if self.by_follower.is_empty() {
            self.by_follower.resize(cluster.replicas().len(), Repair::default());
            self.reordered.resize(cluster.replicas().len(), Default::default());
        }
        let Some(repair) = self.by_follower.get_mut(follower.index()) else { return };
        let now = cluster.now();
        let continues =
            self.open.contains(follower) && repair.term == node.term() && repair.appended.is_none();

        if let Event::AppendRefused { why: AppendRefusal::Missing { .. }, .. } = event
            && !continues
            && let Some(reordered) = self.reordered.get_mut(follower.index())
            && let Some(leader) = cluster.newest_leader()
            && ((node.term(), node.log().last_index()) < *reordered || is_next_entry_in_flight(node, cluster))
        {
            *reordered = (node.term(), leader.log().last_index());
            return;
        }

        let began = if continues { repair.began } else { now };
        let next_step = Repair { term: node.term(), began, at: now, ..Repair::default() };
        let mut is_open = true;
        match *event {
            Event::AppendRefused {
                why: AppendRefusal::Missing { previous, .. } | AppendRefusal::Mismatch { previous, .. },
                ..
            } => *repair = Repair { previous, ..next_step },
            Event::Truncated { from, last } => {
                *repair = Repair { previous: from.previous(), removed: Some((from, last)), ..next_step };
                for entry in replica.last_removed().take(MAX_REMOVED) {
                    repair.removed_entries.push(entry.clone());
                }
            }
            Event::Appended { first, last, .. } if repair.term == node.term() => {
                if repair.appended.is_none() {
                    let leader = node.leader().and_then(|id| cluster.replica(id)?.node());
                    // A probe leaves nextIndex where it is, so the leader still knows the prevLogIndex that it sent.
                    let next =
                        leader.and_then(|leader| leader.progress(follower)).map(|progress| progress.next);
                    repair.previous = next.map_or(first, |next| next.min(first)).previous();
                    repair.goal = leader.map_or(last, |leader| leader.log().last_index());
                }
                repair.appended = Some((repair.appended.map_or(first, |(first, _)| first), last));
                repair.at = now;
                is_open = last < repair.goal;
            }
            // Whatever was under way no longer describes this log.
            Event::Appended { .. } | Event::Installed { .. } => {
                *repair = Repair::default();
                is_open = false;
            }
            _ => return,
        }
        self.open = self.open.without(NodeSet::only(follower));
        if is_open {
            self.open.insert(follower);
        }
    }

    /// The step at which the newest leader is with this follower, if their logs differ or did.
    pub(super) fn show(&self, follower: &Node, cluster: &Cluster) -> Option<RepairView> {
        let leader = cluster.newest_leader()?;
        let progress = leader.progress(follower.id())?;
        if leader.id() == follower.id() || follower.term() > leader.term() {
            return None;
        }
        let repair =
            self.by_follower.get(follower.id().index()).filter(|repair| repair.term == leader.term());
        let is_probing = matches!(progress.pace, Pace::Probe { .. });
        let is_shared = |index| {
            let term = follower.log().term_at(index);
            term.is_some() && term == leader.log().term_at(index)
        };
        let mut view = RepairView::default();
        let mut index = LogIndex::ZERO;
        match repair {
            // A crash or a lost disk may have undone the repair. With a rule off, the entries may be
            // another leader's.
            Some(repair @ Repair { appended: Some((first, last)), .. }) if is_shared(*last) => {
                (view.step, index) = ("accepted", repair.previous);
                view.appended = Some(vec![number(first.0), number(last.0)]);
                view.removed = repair.removed.map(|(first, last)| vec![number(first.0), number(last.0)]);
                for entry in &repair.removed_entries {
                    view.removed_entries
                        .push(RemovedView { term: number(entry.term.0), text: entry_text(entry) });
                }
            }
            Some(&Repair { appended: None, removed: None, previous, .. })
                if progress.matched < previous
                    && !is_shared(previous)
                    && !matches!(progress.pace, Pace::Snapshot { .. }) =>
            {
                (view.step, index) = ("rejected", previous);
                if progress.next <= previous {
                    (view.step, index) = ("retry", progress.next.previous());
                    view.next_was = Some(number(previous.next().0));
                    view.skips_only_mismatches = Some(!is_shared(progress.next));
                }
            }
            _ => {}
        }
        if view.step.is_empty() {
            if self.reordered.get(follower.id().index()).is_some_and(|&(term, _)| term == leader.term()) {
                return None;
            }
            (view.step, index) = ("check", check_ahead(leader, follower, is_probing, cluster)?);
        } else if let Some(repair) = repair {
            (view.began, view.at) = (Some(time(repair.began)), Some(time(repair.at)));
        }
        // An entry that only a snapshot still covers cannot be shown.
        if index < follower.log().base() {
            return None;
        }
        view.leader = leader.id().0.into();
        view.follower = follower.id().0.into();
        view.index = number(index.0);
        view.leader_term = number(leader.log().term_at(index)?.0);
        view.follower_term = number(follower.log().term_at(index).unwrap_or_default().0);
        Some(view)
    }
}

/// Whether the entry that continues the follower's log is on its way.
fn is_next_entry_in_flight(follower: &Node, cluster: &Cluster) -> bool {
    let log = follower.log();

    cluster.transport().in_flight().any(|envelope| match &envelope.body {
        Body::Raft(Message::AppendEntries { term, previous_index, previous_term, entries, .. }) => {
            envelope.to == Address::Replica(follower.id())
                && *term == follower.term()
                && log.term_at(*previous_index) == Some(*previous_term)
                && previous_index.0 + entries.as_slice().len() as u64 > log.last_index().0
        }
        _ => false,
    })
}

/// prevLogIndex of an AppendEntries in flight that the follower would reject, or that conflicts with its entries.
fn check_ahead(leader: &Node, follower: &Node, is_probing: bool, cluster: &Cluster) -> Option<LogIndex> {
    let log = follower.log();
    // A log that ends in the leader's term is a prefix of the leader's (Log Matching).
    if log.last_term() == leader.term() && !is_probing {
        return None;
    }

    // On a slow network, the leader starts to probe while its earlier messages are still in flight.
    let has_gap = is_probing && !is_next_entry_in_flight(follower, cluster);
    for envelope in cluster.transport().in_flight() {
        if let Body::Raft(Message::AppendEntries { term, previous_index, previous_term, entries, .. }) =
            &envelope.body
            && envelope.to == Address::Replica(follower.id())
            && *term == leader.term()
        {
            // Outside a probe, the entry before these may be in another message that is still in flight.
            // A compacted index always passes the check.
            let mut differs = has_gap
                && *previous_index >= log.base()
                && log.term_at(*previous_index) != Some(*previous_term);
            let mut index = *previous_index;
            for entry in entries.as_slice() {
                index = index.next();
                differs |= log.term_at(index).is_some_and(|term| term != entry.term);
            }
            if differs {
                return Some(*previous_index);
            }
        }
    }
    None
}

/// An entry that a follower has removed.
#[derive(Serialize, Tsify)]
pub struct RemovedView {
    term: f64,
    text: String,
}

/// The latest step of a repair.
#[derive(Default, Serialize, Tsify)]
#[serde(rename_all = "camelCase")]
pub struct RepairView {
    leader: f64,
    follower: f64,
    #[tsify(type = "'check' | 'rejected' | 'retry' | 'accepted'")]
    step: &'static str,
    #[tsify(optional)]
    began: Option<f64>,
    #[tsify(optional)]
    at: Option<f64>,
    index: f64,
    leader_term: f64,
    follower_term: f64,
    #[tsify(optional)]
    next_was: Option<f64>,
    #[tsify(optional)]
    skips_only_mismatches: Option<bool>,
    #[tsify(optional, type = "[number, number]")]
    removed: Option<Vec<f64>>,
    removed_entries: Vec<RemovedView>,
    #[tsify(optional, type = "[number, number]")]
    appended: Option<Vec<f64>>,
}
