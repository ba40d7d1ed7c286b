//! The facts from which the page words the sentence below the stage. Replicas are counted from 0, and a set of them has
//! one bit for each.

use serde::Serialize;
use tsify::{Ts, Tsify};
use wasm_bindgen::prelude::*;

use crate::explain::Law;
use crate::explain::evidence::faults::CutShape;
use crate::explain::trouble::cause::{Cause, CauseKind, CauseRank, WaitKind};
use crate::explain::trouble::diagnosis::Diagnosis;
use crate::explain::words::request_text;
use crate::kv::{Command, Op};
use crate::raft::{Event, Log, LogIndex, Message, Node, NodeId, NodeSet, Payload, Role};
use crate::sim::{Address, Body, ClientOperation, Cluster, Record, RecordKind, Reply, Trace, Wait};
use crate::wasm::bridge::convert::shown;
use crate::wasm::bridge::packed::number;
use crate::wasm::run::simulation::Simulation;

use super::retries::{RetryKind, has_retries};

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
    cause: CauseView,
    /// If the cause is a split into three or more groups: those groups.
    groups: Option<Vec<f64>>,
    /// The request that waits, if it is not simply on its way.
    wait: Option<WaitView>,
    /// The followers that have lost entries which the leader does not send again.
    stuck: f64,
    /// The learners that a leader has given up making voters.
    unpromoted: f64,
    /// The term that none of its candidates can win.
    split_term: Option<f64>,
    /// While several candidates compete: the law that explains the contest, or how a split vote ends.
    election_law: Option<&'static str>,
    /// `Law::LeadersLogWins` holds.
    leaders_log_wins: bool,
    /// The time of the latest event that was worth a caption, even if that caption is no longer true.
    latest_event: Option<f64>,
    /// If the frame's caption is a win: the votes that were counted.
    won_with: Option<f64>,
    /// If the frame's caption is a restart.
    restart: Option<RestartView>,
    /// The newest leader's last entry, and the one that it committed last.
    last_entry: Option<EntryKind>,
    committed_entry: Option<EntryKind>,
    /// For each of these two, if it repeats an earlier entry.
    last_retry: Option<RetryKind>,
    committed_retry: Option<RetryKind>,
    /// When it sent the answer for that committed entry, if the answer is still in flight.
    commit_answered: Option<f64>,
    /// Until then: a later request on that entry's key, which took effect before it.
    overlaps_with: Option<String>,
    /// The last of the frame's `answers`.
    request: Option<RequestView>,
}

/// A [`Cause`] with its faults.
#[derive(Default, Serialize, Tsify)]
#[serde(rename_all = "camelCase")]
pub struct CauseView {
    rank: CauseRank,
    kind: CauseKind,
    replicas: f64,
    term: f64,
    down: f64,
    frozen: f64,
    slow_disks: f64,
    cut: CutShape,
    cut_from: f64,
    cut_to: f64,
    loss: f64,
    is_loss_even: bool,
}

/// Why a request waits.
#[derive(Serialize, Tsify)]
#[serde(rename_all = "camelCase")]
pub struct WaitView {
    /// Its place among all requests of the run.
    number: usize,
    opens_session: bool,
    kind: WaitKind,
    replica: f64,
    /// When its client sends it again. `None` while an attempt is on its way.
    retry_at: Option<f64>,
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
    /// The answer in flight is a redirect, and the leader that it names, if any.
    is_redirected: bool,
    named_leader: Option<f64>,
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
        let mut view = SituationView::new(cluster, &self.trace, self.moment.unpromoted);

        if let Some(leader) = cluster.newest_leader() {
            view.last_entry = EntryKind::at(leader.log(), leader.log().last_index());
            view.committed_entry = EntryKind::at(leader.log(), leader.commit_index());
            view.commit_answered = commit_answered(leader, cluster);
            view.overlaps_with = view.commit_answered.and_then(|_| overlaps_with(leader, cluster));

            if has_retries(cluster) {
                view.last_retry = RetryKind::at(leader.log(), leader.log().last_index(), cluster);
                view.committed_retry = RetryKind::at(leader.log(), leader.commit_index(), cluster);
            }
        }

        let caption = self.moment.caption.record.and_then(|number| self.trace.get(number));
        view.latest_event = caption.map(|record| number(record.at.0));

        if let Some(Record { kind, subject: Some(Address::Replica(id)), .. }) = caption {
            match kind {
                RecordKind::Node(Event::BecameLeader { votes, .. }) => view.won_with = Some(votes.0.into()),
                RecordKind::Restarted { .. } => view.restart = RestartView::new(id, cluster, &self.trace),
                _ => {}
            }
        }
        shown(&view)
    }
}

impl SituationView {
    fn new(cluster: &Cluster, trace: &Trace, unpromoted: NodeSet) -> Self {
        let diagnosis = Diagnosis::of(cluster, trace);
        let replicas = cluster.replica_config().roster.replicas;
        let mut view = Self {
            reach: replicas.iter().map(|id| diagnosis.links.reached_from(id).0.into()).collect(),
            with_majority: diagnosis.links.with_majority.0.into(),
            can_elect: diagnosis.can_elect(),
            cause: CauseView::new(diagnosis.cause),
            wait: WaitView::new(&diagnosis, cluster),
            stuck: cluster.newest_leader().map_or(0, |leader| diagnosis.stuck(leader).0).into(),
            unpromoted: unpromoted.within(cluster.newest_configuration().learners).0.into(),
            request: RequestView::newest(cluster),
            leaders_log_wins: Law::LeadersLogWins.holds(cluster),
            ..Self::default()
        };

        if diagnosis.cause.faults.cut == CutShape::Groups {
            view.groups = Some(diagnosis.links.groups().iter().map(|group| group.0.into()).collect());
        }

        let roles = cluster.replicas().iter().filter_map(|replica| replica.node().map(Node::role));
        if roles.filter(|&role| role == Role::Candidate).count() > 1 {
            let are_votes_in = !cluster.transport().in_flight().any(|envelope| {
                matches!(envelope.body, Body::Raft(Message::RequestVote { .. } | Message::Vote { .. }))
            });
            // The stage shows the votes travel before it tells their result.
            view.split_term =
                (diagnosis.cause.kind == CauseKind::SplitVote && are_votes_in).then_some(view.cause.term);

            let law = if view.split_term.is_some() { Law::RandomTimers } else { Law::OneVotePerTerm };
            view.election_law = law.holds(cluster).then(|| law.sentence());
        }
        view
    }
}

impl CauseView {
    fn new(Cause { rank, kind, replicas, term, faults }: Cause) -> Self {
        Self {
            rank,
            kind,
            replicas: replicas.0.into(),
            term: number(term.0),
            down: faults.down.0.into(),
            frozen: faults.frozen.0.into(),
            slow_disks: faults.slow_disks.0.into(),
            cut: faults.cut,
            cut_from: faults.cut_from.0.into(),
            cut_to: faults.cut_to.0.into(),
            loss: faults.loss,
            is_loss_even: faults.is_loss_even,
        }
    }
}

impl WaitView {
    /// The newest request, or else an older one that has long been waiting.
    fn new(diagnosis: &Diagnosis<'_>, cluster: &Cluster) -> Option<Self> {
        let history = cluster.clients().history();
        let newest = history.len().checked_sub(1).and_then(|last| Some((last, history.get(last)?)));
        let is_old = |(_, operation): &(usize, &ClientOperation)| {
            operation.asked.after(diagnosis.long_wait()) < cluster.now()
        };

        newest.into_iter().chain(diagnosis.oldest_requests().filter(is_old)).find_map(|(number, operation)| {
            let (kind, replica) = diagnosis.wait(operation)?;
            let opens_session = matches!(*operation.op, Op::OpenSession { .. });

            // While an attempt is on its way, its timer only says what happens if that attempt fails too.
            let is_in_flight = |request| {
                cluster.transport().in_flight().any(|envelope| {
                    let is_own = matches!(envelope.body, Body::Request { id, .. } | Body::Answer { id, .. } if id == request);
                    is_own && envelope.doom.is_none()
                })
            };
            // A follower keeps it only until the next heartbeat, and then redirects the client.
            let is_deferred = |request, to| {
                let wait = cluster.replica(to).and_then(|replica| replica.waits_for(request));
                matches!(wait, Some(Wait::OtherLeader)) && diagnosis.links.running.contains(to)
            };

            let idle = operation.last_request().filter(|&(id, to)| !is_in_flight(id) && !is_deferred(id, to));
            let retry = idle.and_then(|(id, _)| cluster.clients().asks_again_at(id));
            let retry_at = retry.map(|at| at.0 as f64);
            Some(Self { number, opens_session, kind, replica: replica.0.into(), retry_at })
        })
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
    let answer = cluster.transport().in_flight().find(|envelope| {
        envelope.from == leader.id().into()
            && matches!(envelope.body, Body::Answer { entry, .. } if entry == Some(leader.commit_index()))
    })?;
    Some(number(answer.sent.0))
}

fn overlaps_with(leader: &Node, cluster: &Cluster) -> Option<String> {
    // A client learns the entry from its answer, which may still be in flight.
    let entry_of = |operation: &ClientOperation| {
        if operation.answer.is_some() {
            return Some(operation.entry).filter(|&entry| entry > LogIndex::ZERO);
        }
        let (request, _) = operation.last_request()?;
        cluster.transport().in_flight().take(MAX_MESSAGES).find_map(|envelope| match envelope.body {
            Body::Answer { id, entry, .. } if id == request => entry,
            _ => None,
        })
    };

    let index = leader.commit_index();
    let history = cluster.clients().history();
    let mut requests = history.iter_from(history.len().saturating_sub(MAX_REQUESTS));
    let earlier = requests.find(|operation| entry_of(operation) == Some(index))?;
    let later = requests.find(|operation| {
        let conflicts =
            operation.op.key() == earlier.op.key() && (operation.op.is_write() || earlier.op.is_write());
        conflicts && entry_of(operation).is_some_and(|entry| entry < index)
    })?;

    // No order allows a request to take effect twice.
    let is_once = Law::AppliedOnce.holds(cluster) || !may_hold(leader.log(), index.previous(), &earlier.op);
    is_once.then(|| request_text(&later.op))
}

impl RestartView {
    fn new(id: NodeId, cluster: &Cluster, trace: &Trace) -> Option<Self> {
        let replica = cluster.replica(id)?;
        replica
            .node()
            .filter(|node| node.role() == Role::Follower && node.commit_index() <= node.log().base())?;

        // A crash loses the entries that the disk was still writing.
        let lost = trace.rare(0..trace.len()).rev().find_map(|(_, record)| match record.kind {
            RecordKind::Crashed { lost } if record.subject == Some(id.into()) => Some(lost),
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
        let operation = clients.history().get(clients.history().len().checked_sub(1)?)?;

        let mut view = Self::default();
        if let Op::Get { key } = &*operation.op {
            view.reads = Some(key.as_str().into());
        }
        let Some((request, to)) = operation.last_request().filter(|_| operation.is_awaited()) else {
            return Some(view);
        };

        view.to = Some(to.0.into());
        view.message = number(operation.last_message().0);
        view.is_held = cluster.replica(to)?.waits_for(request).is_some();
        for envelope in cluster.transport().in_flight() {
            if let Body::Answer { id, reply, .. } = &envelope.body
                && *id == request
            {
                view.answer = Some(number(envelope.id.0));
                view.is_done = matches!(reply, Reply::Ok(_) | Reply::Opened(_));
                view.is_redirected = matches!(reply, Reply::Redirect);
                view.named_leader = envelope.leader.map(|leader| leader.0.into());
            }
        }

        let is_separated = |leader: &Node| {
            cluster.transport().network.separates(operation.client.into(), leader.id().into())
        };
        view.is_cut_off = cluster.newest_leader().is_some_and(is_separated);
        let due = operation.asked.after(cluster.replica_config().settings.election_timeout_least);
        view.is_overdue = due < cluster.now() && !operation.is_delayed();
        view.will_retry = clients.asks_again_at(request).is_some();

        if operation.has_timed_out() {
            view.has_retried = true;
            view.is_in_no_log = !cluster
                .replicas()
                .iter()
                .any(|replica| may_hold(replica.log(), replica.log().last_index(), &operation.op));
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
