//! Why a request waits, and the words of "Why?" for each cause and its remedy.
//!
//! `crate/tests/cluster/remedies.rs` applies each remedy. `repair.rs` has the one for a missing majority.

use crate::explain::evidence::case::{group_names, names};
use crate::explain::evidence::faults::{CutShape, Faults};
use crate::explain::evidence::timing::{Timing, ms, round_up};
use crate::explain::lost_requests::is_lost;
use crate::explain::words::Tense;
use crate::kv::Op;
use crate::raft::{Micros, Node, NodeId, NodeSet, Role};
use crate::sim::{self, Body, ClientId, ClientOperation, Reply};

use super::backlog;
use super::cause::CauseKind::*;
use super::cause::{Cause, CauseRank, Wait, WaitKind};
use super::diagnosis::Diagnosis;
use super::part::{self, RepairPart};
use super::repair::{self, Repair};
use super::waiting::is_delayed_now;

impl<'a> Diagnosis<'a> {
    /// Why a request waits, unless it is simply on its way.
    pub(crate) fn wait(&self, operation: &ClientOperation) -> Option<Wait> {
        if !operation.is_awaited() || is_delayed_now(self.case.cluster, operation) {
            return None;
        }

        let (case, cluster) = (self.case, self.case.cluster);
        let Some((id, to)) = operation.last_request() else {
            // It is queued until its client has a session.
            return (self.leader.is_none() || self.cause.is_lasting())
                .then_some((WaitKind::Cluster, NodeId(0)));
        };
        let is_overdue = operation.asked.after(self.timeout().0) < cluster.now();

        let reply = cluster.transport().in_flight().find_map(|envelope| match &envelope.body {
            Body::Answer { id: answered, reply, .. } if *answered == id => Some(reply),
            _ => None,
        });
        // A get may need no majority, for example under a lease.
        let is_new_get = matches!(*operation.op, Op::Get { .. }) && !is_overdue;
        if is_new_get || reply.is_some_and(|reply| !matches!(reply, Reply::Redirect)) {
            return None;
        }

        let will_retry = cluster.clients().asks_again_at(id).is_some();
        let is_held = cluster.replica(to)?.waits_for(id).is_some();
        let is_at_leader = is_held && case.node(to).is_some_and(|node| node.role() == Role::Leader);
        if self.cause.rank == CauseRank::Impossible {
            return Some((WaitKind::Cluster, to));
        }
        let leader = self.leader.map(Node::id);
        let is_cut_off = |leader: &NodeId| {
            cluster.transport().network.separates(operation.client.into(), (*leader).into())
        };
        if let Some(leader) = leader.filter(is_cut_off) {
            return Some((WaitKind::CutOff, leader));
        }
        if is_at_leader && !self.links.with_majority.contains(to) {
            return Some((WaitKind::NoMajority, to));
        }
        if !will_retry && reply.is_none() && !self.links.running.contains(to) {
            return Some((if case.is_up(to) { WaitKind::Frozen } else { WaitKind::Down }, to));
        }

        let Some(leader) = leader else { return Some((WaitKind::Cluster, to)) };
        let is_out_of_reach = !self.links.reached_from(leader).contains(to) && reply.is_none();
        let has_entry = matches!(cluster.replica(to)?.waits_for(id), Some(sim::Wait::Entry { .. }));
        let kind = if is_overdue && !will_retry && is_out_of_reach {
            if is_lost(cluster, operation) { WaitKind::Lost } else { WaitKind::NoRetry }
        } else if self.cause.is_lasting() && (is_overdue || is_at_leader && self.cause.kind == SlowDisks) {
            WaitKind::Cluster
        } else if is_overdue && will_retry && !(to == leader && is_held) {
            WaitKind::Retry
        } else if is_overdue && !will_retry && is_lost(cluster, operation) {
            WaitKind::Lost
        } else if is_overdue && !will_retry && has_entry && !is_at_leader {
            return Some((WaitKind::FormerLeader, to));
        } else {
            return None;
        };
        Some((kind, leader))
    }

    /// Each client's oldest request since its last answered one, by its place in the history.
    pub(crate) fn oldest_requests(&self) -> impl Iterator<Item = (usize, &'a ClientOperation)> {
        let clients = self.case.cluster.clients();
        (0..clients.count() as u8).filter_map(move |client| {
            let inbox = clients.inbox(ClientId(client))?;
            let open = inbox.open();
            let index = *open.get(open.partition_point(|&index| Some(index) <= inbox.last()))?;
            let operation = clients.history().get(index)?;
            (!is_delayed_now(self.case.cluster, operation)).then_some((index, operation))
        })
    }

    /// A shorter wait may end by itself: an election takes one timeout, and a split vote another.
    pub(crate) fn long_wait(&self) -> Micros {
        Micros(2 * self.timeout().1.0)
    }

    /// The cause in words that can follow a colon.
    pub(crate) fn clause(&self, tense: Tense) -> String {
        let Cause { rank, kind, replicas, term, faults } = self.cause;
        let who = names(replicas);
        let (is, are, has) = (tense.of("is", "was"), tense.of("are", "were"), tense.of("has", "had"));
        let (have, can) = (tense.of("have", "had"), tense.of("can", "could"));
        let (keep, keeps) = (tense.of("keep", "kept"), tense.of("keeps", "kept"));

        let effect = match kind {
            NoMajority if self.case.nodes().next().is_none() => return format!("every replica {is} down"),
            NoMajority => match self.case.leader().map(Node::id) {
                Some(id) if self.links.running.contains(id) => format!("{id} {has} no majority"),
                _ => format!("no majority {is} left"),
            },
            NoOldMajority => format!("the old voters {have} no majority"),
            NoNewMajority => format!("the new voters {have} no majority"),
            LogsBehind if replicas.len() == 1 => {
                format!("only {who} {} a majority, but its log {is} behind", tense.of("reaches", "reached"))
            }
            LogsBehind => {
                format!("only {who} {} a majority, but their logs {are} behind", tense.of("reach", "reached"))
            }
            BlockingLeader => {
                let prevent = tense.of("prevent", "prevented");
                format!("{who} {has} no majority, but its heartbeats {prevent} an election")
            }
            LostEntries => {
                format!("{who} lost entries that the leader {} not send again", tense.of("does", "did"))
            }
            SlowVotes if rank == CauseRank::Impossible => {
                let (gives, arrive) = (tense.of("gives", "gave"), tense.of("arrive", "arrived"));
                format!("every candidate {gives} up before its votes {arrive}")
            }
            SlowVotes | Latency => format!("round trips {are} too slow for the election timeout"),
            HopelessRivals => {
                format!(
                    "candidates that {} win {keep} interrupting the others",
                    tense.of("cannot", "could not")
                )
            }
            SimilarTimeouts => {
                format!("the election timeouts {are} too similar, so the votes {keep} splitting")
            }
            Loss => format!("elections and commits often {}", tense.of("fail", "failed")),
            SlowDisks => format!("elections and commits {are} slow"),
            RareHeartbeats => {
                return format!("heartbeats {are} so rare that a follower's timer {can} run out");
            }
            FastClock => {
                let cannot = tense.of("cannot", "could not");
                return format!(
                    "{who} {has} a fast clock, and {keeps} starting elections that it {cannot} win"
                );
            }
            Removed => return format!("{who} was removed, but {keeps} forcing new elections"),
            Disruption if replicas.is_empty() => format!("every leader {is} soon deposed"),
            Disruption => {
                format!("{who} {} no leader and {keeps} forcing new elections", tense.of("hears", "heard"))
            }
            Backlog => return format!("{who} {has} a backlog"),
            SplitVote => return format!("the votes of term {term} {are} split"),
            Election if rank == CauseRank::UnderWay => format!("a majority {can} still vote"),
            Election | BlockingDisk | LaterTerm | Working => return self.fault_words(faults, tense),
        };

        let conjunction = match kind {
            LostEntries => "and",
            Election => "but",
            _ => "so",
        };
        match self.fault_words(faults, tense) {
            faults if faults.is_empty() => effect,
            faults => format!("{faults}, {conjunction} {effect}"),
        }
    }

    /// What ends a lasting cause. `lasting.rs` has the remedies for disruptive replicas.
    pub(crate) fn remedy(&self) -> Option<String> {
        let Cause { kind, replicas, faults, .. } = self.cause;
        let timing = Timing { cluster: self.case.cluster, replicas: self.links.running };
        match kind {
            _ if !self.cause.is_lasting() => None,
            _ if self.cause.lacks_majority() => {
                Repair::find(self).map(|repair| repair.words()).or_else(|| repair::uncertain(self))
            }
            BlockingLeader => Some(
                "To end this, heal the links, or turn on CheckQuorum and let clients retry (dissertation §6.2).".into(),
            ),
            SlowVotes | SimilarTimeouts | Latency if faults.slow_disks.is_empty() => {
                self.election_timing(replicas).map(|timing| timing.warning(self.case.cluster))
            }
            RareHeartbeats => timing.slow_heartbeat(),
            Backlog => backlog::cause(self.case, self.leader?),
            FastClock => Some(format!("To end this, correct {}'s clock.", names(replicas))),
            // Neither a removal nor a transfer can succeed without a majority that catches up.
            LostEntries => Some(format!("To end this, crash and restart {}, so that a new term begins.", self.leader?.id())),
            Removed => None,
            Disruption if !replicas.is_empty() => None,
            _ => self.end_of_faults(),
        }
    }

    /// Ends every fault that the cause names.
    fn end_of_faults(&self) -> Option<String> {
        let faults = self.cause.faults;

        // A replica that refuses to start gets a note of its own.
        let down = faults.down.iter().filter(|&id| self.case.refuses(id).is_none()).collect();
        let steps = part::steps(&RepairPart::ending(Faults { down, ..faults }));
        (!steps.is_empty()).then(|| part::to_end_this(&steps))
    }

    /// Why a request waits, in words that can follow a colon, and what ends that.
    pub(crate) fn wait_words(&self, operation: &ClientOperation) -> Option<(String, Option<String>)> {
        let (kind, id) = self.wait(operation)?;
        let (client, cluster) = (operation.client, self.case.cluster);

        let clause = match kind {
            WaitKind::Cluster if self.cause.is_lasting() => {
                return Some((self.clause(Tense::Present), self.remedy()));
            }
            WaitKind::Cluster => match self.fault_words(self.cause.faults, Tense::Present) {
                faults if faults.is_empty() => "a leader has to be elected first".into(),
                faults => format!("{faults}, and a leader has to be elected first"),
            },
            WaitKind::Down => format!("{id} is down, and {client} does not retry"),
            WaitKind::Frozen => format!("{id} is frozen, and {client} does not retry"),
            WaitKind::NoMajority => format!("{id} holds it, but has no majority"),
            WaitKind::Retry => format!("{id} leads, but {client} has yet to get through to it"),
            // The request's own answer says where it was lost, or what its entry waits for.
            WaitKind::Lost if self.links.reached_from(id).contains(operation.last_request()?.1) => {
                return None;
            }
            WaitKind::FormerLeader => return None,
            WaitKind::NoRetry | WaitKind::Lost => format!("{id} leads, but {client} does not retry"),
            WaitKind::CutOff => {
                let [own, other] =
                    [client.into(), id.into()].map(|member| cluster.layout().region_of(member));
                let remedy = own.zip(other).map(|(own, other)| format!(
                    "{client} is in {own}, and {id} in {other}. To end this, heal the links or move {client} to {other}."
                ));
                return Some((format!("{client} is cut off from {id}, the leader"), remedy));
            }
        };

        let never_retries = cluster.clients().retry() == Micros::ZERO;
        let (_, asked) = operation.last_request()?;
        if !operation.asks_again() {
            let other = self.leader.map(Node::id).filter(|&leader| leader != asked);
            let remedy = other.map(|leader| {
                format!("{client}'s request goes only to {asked}. A new request can succeed at {leader}, which leads now.")
            });
            return Some((clause, remedy));
        }

        let remedy = self.leader.filter(|_| never_retries).map(|leader| {
            format!(
                "{client} never retries, so it is still waiting for {asked}, although {} leads now. Let clients retry after {}, with sessions (§8), and new requests can succeed.",
                leader.id(),
                ms(round_up(self.timeout().1))
            )
        });
        Some((clause, remedy))
    }

    /// "S3 is down, and the link from S1 to S2 is cut".
    pub(crate) fn fault_words(&self, faults: Faults, tense: Tense) -> String {
        let (is, are) = (tense.of("is", "was"), tense.of("are", "were"));
        let state = |replicas: NodeSet, state: &str| {
            let verb = if replicas.len() == 1 { is } else { are };
            (!replicas.is_empty()).then(|| format!("{} {verb} {state}", names(replicas)))
        };

        let (from, to) = (names(faults.cut_from), names(faults.cut_to));
        let cuts = match faults.cut {
            CutShape::None => None,
            CutShape::Partition => state(faults.cut_to, "cut off"),
            CutShape::Groups => {
                Some(format!("the network {is} split into {}", group_names(&self.links.groups())))
            }
            CutShape::OneWay if faults.cut_from.with(faults.cut_to).len() == 2 => {
                Some(format!("the link from {from} to {to} {is} cut"))
            }
            CutShape::OneWay => Some(format!("the links from {from} to {to} {are} cut")),
            CutShape::BothWays => Some(format!("the link between {from} and {to} {is} cut")),
            CutShape::Several => Some(format!("several links {are} cut")),
        };

        let percent = (1_000.0 * faults.loss).round() / 10.0;
        let loss = (faults.loss > 0.0).then(|| match faults.is_loss_even {
            true => format!("the network {} {percent}% of the messages", tense.of("loses", "lost")),
            false => format!("some links {} messages", tense.of("lose", "lost")),
        });

        let disks = match faults.slow_disks.len() {
            0 => None,
            1 => Some(format!("{} {} a slow disk", names(faults.slow_disks), tense.of("has", "had"))),
            _ => Some(format!("{} {} slow disks", names(faults.slow_disks), tense.of("have", "had"))),
        };

        let words = [state(faults.down, "down"), state(faults.frozen, "frozen"), cuts, loss, disks];
        words.into_iter().flatten().collect::<Vec<_>>().join(", and ")
    }
}
