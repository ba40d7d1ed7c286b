//! Why a request waits, and the words of "Why?" for each cause and its remedy.
//!
//! `crate/tests/cluster/remedies.rs` applies each remedy. `repair.rs` has the one for a missing majority.

use crate::kv::Op;
use crate::raft::{Micros, Node, NodeId, NodeSet, Role};
use crate::sim::{self, Body, ClientId, Exchange, Reply};

use super::backlog;
use super::case::{group_names, names};
use super::cause::CauseKind::*;
use super::cause::{Cause, CauseRank, CutShape, Faults, Wait, WaitKind};
use super::repair::{self, Repair};
use super::timing::{Timing, ms, round_up};
use super::trouble::Diagnosis;
use super::waiting::is_lost;

impl<'a> Diagnosis<'a> {
    /// Why a request waits, unless it is simply on its way.
    pub(crate) fn wait(&self, exchange: &Exchange) -> Option<Wait> {
        if exchange.answer.is_some() {
            return None;
        }

        let (case, cluster) = (self.case, self.case.cluster);
        let Some((id, to)) = exchange.last_request() else {
            // It is queued until its client has a session.
            return (self.leader.is_none() || self.cause.is_lasting())
                .then_some((WaitKind::Cluster, NodeId(0)));
        };
        let is_overdue = exchange.asked.after(self.timeout().0) < cluster.now();

        let reply = cluster.post().in_flight().find_map(|envelope| match &envelope.body {
            Body::Answer { id: answered, reply, .. } if *answered == id => Some(reply),
            _ => None,
        });
        // A get may need no majority, for example under a lease.
        let is_new_get = matches!(*exchange.op, Op::Get { .. }) && !is_overdue;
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
        let is_cut_off =
            |leader: &NodeId| cluster.post().network.separates(exchange.client.into(), (*leader).into());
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
            if is_lost(cluster, exchange) { WaitKind::Lost } else { WaitKind::NoRetry }
        } else if self.cause.is_lasting() && (is_overdue || is_at_leader && self.cause.kind == SlowDisks) {
            WaitKind::Cluster
        } else if is_overdue && will_retry && !(to == leader && is_held) {
            WaitKind::Retry
        } else if is_overdue && !will_retry && is_lost(cluster, exchange) {
            WaitKind::Lost
        } else if is_overdue && !will_retry && has_entry && !is_at_leader {
            return Some((WaitKind::FormerLeader, to));
        } else {
            return None;
        };
        Some((kind, leader))
    }

    /// Each client's oldest request since its last answered one, by its place in the history.
    pub(crate) fn oldest_requests(&self) -> impl Iterator<Item = (usize, &'a Exchange)> {
        let clients = self.case.cluster.clients();
        (0..clients.count() as u8).filter_map(move |client| {
            let inbox = clients.inbox(ClientId(client))?;
            let open = inbox.open();
            let index = *open.get(open.partition_point(|&index| Some(index) <= inbox.last()))?;
            Some((index, clients.history().get(index)?))
        })
    }

    /// A shorter wait may end by itself: an election takes one timeout, and a split vote another.
    pub(crate) fn long_wait(&self) -> Micros {
        Micros(2 * self.timeout().1.0)
    }

    /// The cause in words that can follow a colon.
    pub(super) fn clause(&self) -> String {
        let Cause { rank, kind, replicas, term, .. } = self.cause;
        let who = names(replicas);
        let (conjunction, effect) = match kind {
            NoMajority if self.case.nodes().next().is_none() => return "every replica is down".into(),
            NoMajority => match self.case.leader().map(Node::id) {
                Some(id) if self.links.running.contains(id) => ("so", format!("{id} has no majority")),
                _ => ("so", "no majority is left".into()),
            },
            NoOldMajority => ("so", "the old voters have no majority".into()),
            NoNewMajority => ("so", "the new voters have no majority".into()),
            LogsBehind if replicas.len() == 1 => {
                ("so", format!("only {who} reaches a majority, but its log is behind"))
            }
            LogsBehind => ("so", format!("only {who} reach a majority, but their logs are behind")),
            BlockingLeader => {
                ("so", format!("{who} has no majority, but its heartbeats prevent an election"))
            }
            LostEntries => ("and", format!("{who} lost entries that the leader does not send again")),
            SlowVotes if rank == CauseRank::Impossible => {
                ("so", "every candidate gives up before its votes arrive".into())
            }
            SlowVotes | Latency => ("so", "round trips are too slow for the election timeout".into()),
            HopelessRivals => ("so", "candidates that cannot win keep interrupting the others".into()),
            SimilarTimeouts => {
                ("so", "the election timeouts are too similar, so the votes keep splitting".into())
            }
            Loss => ("so", "elections and commits often fail".into()),
            SlowDisks => ("so", "elections and commits are slow".into()),
            RareHeartbeats => return "heartbeats are so rare that a follower's timer can run out".into(),
            FastClock => {
                return format!("{who} has a fast clock, and keeps starting elections that it cannot win");
            }
            Removed => return format!("{who} was removed, but keeps forcing new elections"),
            Disruption if replicas.is_empty() => ("so", "every leader is soon deposed".into()),
            Disruption => ("so", format!("{who} hears no leader and keeps forcing new elections")),
            Backlog => return format!("{who} has a backlog"),
            SplitVote => return format!("the votes of term {term} are split"),
            Election if rank == CauseRank::UnderWay => ("but", "a majority can still vote".into()),
            Election | BlockingDisk | LaterTerm | Working => return self.fault_words(),
        };

        match self.fault_words() {
            faults if faults.is_empty() => effect,
            faults => format!("{faults}, {conjunction} {effect}"),
        }
    }

    /// What ends a lasting cause. `lasting.rs` has the remedies for disruptive replicas.
    pub(super) fn remedy(&self) -> Option<String> {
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
        let Faults { down, frozen, slow_disks, cut, loss, .. } = self.cause.faults;

        // A replica that refuses to start gets a note of its own.
        let can_start: NodeSet = down.iter().filter(|&id| self.case.refuses(id).is_none()).collect();
        let repairs = [
            (!can_start.is_empty()).then(|| format!("restart {}", names(can_start))),
            (!frozen.is_empty()).then(|| format!("resume {}", names(frozen))),
            (cut != CutShape::None).then(|| "heal the links".into()),
            (loss > 0.0).then(|| "lower the loss".into()),
            (!slow_disks.is_empty()).then(|| format!("give {} faster disks", names(slow_disks))),
        ];
        let repairs: Vec<String> = repairs.into_iter().flatten().collect();
        (!repairs.is_empty()).then(|| format!("To end this, {}.", repairs.join(", and ")))
    }

    /// Why a request waits, in words that can follow a colon, and what ends that.
    pub(super) fn wait_words(&self, exchange: &Exchange) -> Option<(String, Option<String>)> {
        let (kind, id) = self.wait(exchange)?;
        let (client, cluster) = (exchange.client, self.case.cluster);

        let clause = match kind {
            WaitKind::Cluster if self.cause.is_lasting() => return Some((self.clause(), self.remedy())),
            WaitKind::Cluster => match self.fault_words() {
                faults if faults.is_empty() => "a leader has to be elected first".into(),
                faults => format!("{faults}, and a leader has to be elected first"),
            },
            WaitKind::Down => format!("{id} is down, and {client} does not retry"),
            WaitKind::Frozen => format!("{id} is frozen, and {client} does not retry"),
            WaitKind::NoMajority => format!("{id} holds it, but has no majority"),
            WaitKind::Retry => format!("{id} leads, but {client} has yet to get through to it"),
            // The request's own answer says where it was lost, or what its entry waits for.
            WaitKind::Lost if self.links.reached_from(id).contains(exchange.last_request()?.1) => {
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
        let (_, asked) = exchange.last_request()?;
        if !exchange.asks_again() {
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
    pub(super) fn fault_words(&self) -> String {
        let faults = &self.cause.faults;
        let of = |replicas: NodeSet, one: &str, several: &str| {
            (!replicas.is_empty())
                .then(|| format!("{} {}", names(replicas), if replicas.len() == 1 { one } else { several }))
        };

        let (from, to) = (names(faults.cut_from), names(faults.cut_to));
        let cuts = match faults.cut {
            CutShape::None => None,
            CutShape::Partition => of(faults.cut_to, "is cut off", "are cut off"),
            CutShape::Groups => {
                Some(format!("the network is split into {}", group_names(&self.links.groups())))
            }
            CutShape::OneWay if faults.cut_from.with(faults.cut_to).len() == 2 => {
                Some(format!("the link from {from} to {to} is cut"))
            }
            CutShape::OneWay => Some(format!("the links from {from} to {to} are cut")),
            CutShape::BothWays => Some(format!("the link between {from} and {to} is cut")),
            CutShape::Several => Some("several links are cut".into()),
        };
        let loss = (faults.loss > 0.0).then(|| match faults.is_loss_even {
            true => format!("the network loses {}% of the messages", (1_000.0 * faults.loss).round() / 10.0),
            false => "some links lose messages".into(),
        });

        let words = [
            of(faults.down, "is down", "are down"),
            of(faults.frozen, "is frozen", "are frozen"),
            cuts,
            loss,
            of(faults.slow_disks, "has a slow disk", "have slow disks"),
        ];
        words.into_iter().flatten().collect::<Vec<_>>().join(", and ")
    }
}
