//! The facts from which the page words the sentence below the stage. Replicas are counted from 0, and a set of them has
//! one bit for each.

use serde::Serialize;
use tsify::{Ts, Tsify};
use wasm_bindgen::prelude::*;

use crate::explain::Law;
use crate::explain::trouble::{Cause, Trouble};
use crate::kv::{Command, Op};
use crate::raft::{Event, Log, LogIndex, Message, Node, NodeId, Payload, Role};
use crate::sim::{Address, Body, Cluster, Exchange, Record, Reply, Trace, What};
use crate::wasm::convert::shown;
use crate::wasm::packed::number;
use crate::wasm::simulation::Simulation;

/// A longer log is not searched for a request's command.
const MAX_SEARCHED: u64 = 64;

/// How many of the latest requests, and of the messages in flight, are searched for an overlap.
const MAX_REQUESTS: usize = 16;
const MAX_MESSAGES: usize = 64;

/// What keeps the cluster from working, and what its latest steps were about.
#[derive(Default, Serialize, Tsify)]
#[serde(rename_all = "camelCase")]
pub struct SituationView {
    /// For each replica, the running ones whose links to it work both ways, including itself.
    reach: Vec<f64>,
    /// The replicas that reach a majority. A frozen one counts itself.
    with_majority: f64,
    can_elect: bool,
    /// Every candidate gives up before its votes can arrive.
    are_votes_too_slow: bool,
    /// Elections can be won, but the timeouts make one after another fail.
    do_elections_fail: bool,
    /// The followers that have lost entries which the leader does not send again.
    stuck: f64,
    /// The learners that a leader has given up making voters.
    unpromoted: f64,
    /// The replicas whose link from the newest leader is cut, and whose next election will depose it.
    challengers: f64,
    /// The share of messages that the best link loses, and the worst.
    least_loss: f64,
    most_loss: f64,
    disruption: Option<DisruptionView>,
    /// The term that none of its candidates can win.
    split_term: Option<f64>,
    /// While several candidates compete: the law that explains the contest, or how a split vote ends.
    election_law: Option<&'static str>,
    /// `Law::LeadersLogWins` holds.
    leaders_log_wins: bool,
    /// If the frame's caption is a win: the votes that were counted.
    won_with: Option<f64>,
    /// If the frame's caption is a restart.
    restart: Option<RestartView>,
    /// The newest leader's last entry, and the one that it committed last.
    last_entry: Option<EntryKind>,
    committed_entry: Option<EntryKind>,
    /// When it sent the answer for that committed entry, if the answer is still in flight.
    commit_answered: Option<f64>,
    /// Until then: a later request on that entry's key, which took effect before it.
    overlaps_with: Option<String>,
    /// The last of the frame's `answers`.
    request: Option<RequestView>,
}

/// A replica that has deposed a leader, and still gets no heartbeats.
#[derive(Serialize, Tsify)]
#[serde(rename_all = "camelCase")]
pub struct DisruptionView {
    replica: f64,
    is_removed: bool,
    /// The leader that it cannot hear, if it does hear other voters.
    cut_from: Option<f64>,
}

/// A replica that has restarted, and has not yet learned what is committed.
#[derive(Serialize, Tsify)]
#[serde(rename_all = "camelCase")]
pub struct RestartView {
    replica: f64,
    has_kept_log: bool,
}

/// What an entry is for.
#[derive(Clone, Copy, Serialize, Tsify)]
#[serde(rename_all = "kebab-case")]
pub enum EntryKind {
    Command,
    NoOp,
    Configuration,
}

/// How far a client's request has come.
#[derive(Default, Serialize, Tsify)]
#[serde(rename_all = "camelCase")]
#[allow(clippy::struct_excessive_bools, reason = "they are independent facts")]
pub struct RequestView {
    /// The key, if it is a get.
    reads: Option<String>,
    /// The replica that it was last sent to, the ID of that message, and that of the answer in flight.
    to: Option<f64>,
    message: f64,
    answer: Option<f64>,
    /// The answer in flight says that it is done.
    is_done: bool,
    /// That replica has it, and owes the answer.
    is_held: bool,
    /// The client's region is cut off from the newest leader.
    is_cut_off: bool,
    /// It is older than an election timeout.
    is_overdue: bool,
    will_retry: bool,
    has_retried: bool,
    /// After a retry: it is certain that no log has its command.
    is_in_no_log: bool,
    /// After a retry: `Law::AppliedOnce` holds.
    applies_once: bool,
}

#[wasm_bindgen]
impl Simulation {
    /// The facts for the sentence below the stage.
    ///
    /// # Errors
    /// Only if JavaScript is out of memory.
    pub fn situation(&self) -> Result<Ts<SituationView>, JsValue> {
        let cluster = &self.moment.cluster;
        let mut view = SituationView::new(cluster, &self.trace);

        if let Some(leader) = cluster.newest_leader() {
            view.last_entry = EntryKind::at(leader.log(), leader.log().last_index());
            view.committed_entry = EntryKind::at(leader.log(), leader.commit_index());
            view.commit_answered = commit_answered(leader, cluster);
            view.overlaps_with = view.commit_answered.and_then(|_| overlaps_with(leader, cluster));
        }

        if let Some(caption) = self.moment.caption.record
            && let Some(Record { what, subject: Some(Address::Replica(id)), .. }) = self.trace.get(caption)
        {
            match what {
                What::Node(Event::BecameLeader { votes, .. }) => view.won_with = Some(votes.0.into()),
                What::Restarted { .. } => view.restart = RestartView::new(id, cluster, &self.trace),
                _ => {}
            }
        }
        shown(&view)
    }
}

impl SituationView {
    fn new(cluster: &Cluster, trace: &Trace) -> Self {
        let trouble = Trouble::of(cluster, trace);
        let mut view = Self {
            with_majority: trouble.with_majority.0.into(),
            can_elect: trouble.can_elect,
            are_votes_too_slow: trouble.are_votes_too_slow,
            challengers: trouble.challengers.0.into(),
            do_elections_fail: trouble.do_elections_fail,
            unpromoted: trouble.unpromoted.0.into(),
            stuck: trouble.stuck.0.into(),
            split_term: trouble.split_term.map(|term| number(term.0)),
            request: RequestView::newest(cluster),
            leaders_log_wins: Law::LeadersLogWins.holds(cluster),
            least_loss: 1.0,
            ..Self::default()
        };
        for reached in trouble.reach {
            view.reach.push(reached.0.into());
        }

        for link in cluster.blueprint().roster.replicas.links() {
            let loss = cluster.post().network.loss_on(link);
            view.least_loss = view.least_loss.min(loss);
            view.most_loss = view.most_loss.max(loss);
        }

        view.disruption = trouble.disruption.map(|(id, cause)| DisruptionView {
            replica: id.0.into(),
            is_removed: matches!(cause, Cause::Removed),
            cut_from: if let Cause::CutFrom(leader) = cause { Some(leader.0.into()) } else { None },
        });

        let roles = cluster.replicas().iter().filter_map(|replica| replica.node().map(Node::role));
        if roles.filter(|&role| role == Role::Candidate).count() > 1 {
            let are_votes_in = !cluster.post().in_flight().any(|envelope| {
                matches!(envelope.body, Body::Raft(Message::RequestVote { .. } | Message::Vote { .. }))
            });
            // The stage shows the votes travel before it tells their result.
            view.split_term = view.split_term.filter(|_| are_votes_in);

            let law = if view.split_term.is_some() { Law::RandomTimers } else { Law::OneVotePerTerm };
            view.election_law = law.holds(cluster).then(|| law.sentence());
        }
        view
    }
}

impl EntryKind {
    fn at(log: &Log, index: LogIndex) -> Option<Self> {
        Some(match log.entry(index)?.payload {
            Payload::Command(_) => Self::Command,
            Payload::Internal(None) => Self::NoOp,
            Payload::Internal(Some(_)) => Self::Configuration,
        })
    }
}

fn commit_answered(leader: &Node, cluster: &Cluster) -> Option<f64> {
    let answer = cluster.post().in_flight().find(|envelope| {
        envelope.from == leader.id().into()
            && matches!(envelope.body, Body::Answer { entry, .. } if entry == Some(leader.commit_index()))
    })?;
    Some(number(answer.sent.0))
}

// Not inlined, so that it stays out of the page's first load.
#[inline(never)]
fn overlaps_with(leader: &Node, cluster: &Cluster) -> Option<String> {
    // A client learns the entry from its answer, which may still be in flight.
    let entry_of = |exchange: &Exchange| {
        if exchange.answer.is_some() {
            return Some(exchange.entry).filter(|&entry| entry > LogIndex::ZERO);
        }
        let (request, _) = exchange.last_request()?;
        cluster.post().in_flight().take(MAX_MESSAGES).find_map(|envelope| match envelope.body {
            Body::Answer { id, entry, .. } if id == request => entry,
            _ => None,
        })
    };

    let index = leader.commit_index();
    let history = cluster.clients().history();
    let mut requests = history.iter_from(history.len().saturating_sub(MAX_REQUESTS));
    let earlier = requests.find(|exchange| entry_of(exchange) == Some(index))?;
    let later = requests.find(|exchange| {
        let conflicts =
            exchange.op.key() == earlier.op.key() && (exchange.op.is_write() || earlier.op.is_write());
        conflicts && entry_of(exchange).is_some_and(|entry| entry < index)
    })?;

    // No order allows a request to take effect twice.
    let is_once = Law::AppliedOnce.holds(cluster) || !may_hold(leader.log(), index.previous(), &earlier.op);
    is_once.then(|| later.op.to_string())
}

impl RestartView {
    fn new(id: NodeId, cluster: &Cluster, trace: &Trace) -> Option<Self> {
        let replica = cluster.replica(id)?;
        replica
            .node()
            .filter(|node| node.role() == Role::Follower && node.commit_index() <= node.log().base())?;

        // A crash loses the entries that the disk was still writing.
        let lost = trace.rare(0..trace.len()).rev().find_map(|(_, record)| match record.what {
            What::Crashed { lost } if record.subject == Some(id.into()) => Some(lost),
            _ => None,
        });
        let has_kept_log =
            lost == Some(0) && replica.lost_logs().is_empty() && Law::RestartKeeps.holds(cluster);
        Some(Self { replica: id.0.into(), has_kept_log })
    }
}

impl RequestView {
    fn newest(cluster: &Cluster) -> Option<Self> {
        let clients = cluster.clients();
        let exchange = clients.history().get(clients.history().len().checked_sub(1)?)?;

        let mut view = Self::default();
        if let Op::Get { key } = &*exchange.op {
            view.reads = Some(key.as_str().into());
        }
        let (None, Some((request, to))) = (&exchange.answer, exchange.last_request()) else {
            return Some(view);
        };

        view.to = Some(to.0.into());
        view.message = number(exchange.last_message().0);
        view.is_held = cluster.replica(to)?.waits_for(request).is_some();
        for envelope in cluster.post().in_flight() {
            if let Body::Answer { id, reply, .. } = &envelope.body
                && *id == request
            {
                view.answer = Some(number(envelope.id.0));
                view.is_done = matches!(reply, Reply::Ok(_) | Reply::Opened(_));
            }
        }

        let is_separated =
            |leader: &Node| cluster.post().network.separates(exchange.client.into(), leader.id().into());
        view.is_cut_off = cluster.newest_leader().is_some_and(is_separated);
        view.is_overdue =
            exchange.asked.after(cluster.blueprint().settings.election_timeout_least) < cluster.now();
        view.will_retry = clients.asks_again_at(request).is_some();

        if exchange.has_timed_out() {
            view.has_retried = true;
            view.is_in_no_log = !cluster
                .replicas()
                .iter()
                .any(|replica| may_hold(replica.log(), replica.log().last_index(), &exchange.op));
            view.applies_once = Law::AppliedOnce.holds(cluster);
        }
        Some(view)
    }
}

/// Whether the operation may be among the entries up to `last`.
fn may_hold(log: &Log, last: LogIndex, op: &Op) -> bool {
    if log.base() > LogIndex::ZERO || last.0 > MAX_SEARCHED {
        return true;
    }
    (1..=last.0).filter_map(|index| log.entry(LogIndex(index))).any(|entry| {
        matches!(&entry.payload, Payload::Command(bytes) if Command::decode(bytes).is_ok_and(|command| command.op == *op))
    })
}
