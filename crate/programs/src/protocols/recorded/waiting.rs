//! What the test was waiting for, and where that time went. `rules/stalls` finds the cause, as it does for the search.

use std::collections::BTreeMap;

use crate::engine::message::Names;
use crate::engine::rpc::{Command, Rpc, RpcKind};
use crate::observe::visibility::Need;
use crate::protocols::mit::SlownessEvidence;
use crate::raft::{Micros, NodeId, NodeSet};
use crate::report::stalls::{Delivery, MARKED_LINE, why_stalled};
use crate::report::words::{list, seconds};
use crate::rules::finding::{Finding, Kind};
use crate::rules::stalls::stuck::LateCommands;
use crate::rules::stalls::{Diagnosis, Pattern, StallCause};
use crate::run::observer::Observer;
use crate::run::stall::{Needs, Scope, StallFacts, sending_line};

use super::failure::Symptom;

/// `one` gives up after 10 s, and its last try takes up to 2 s more.
pub const LONGEST_WAIT: Micros = Micros(12_500_000);
const WAIT_FOR_AGREEMENT: Micros = Micros(10_000_000);
/// Without retries, `one` waits for 2 s.
const WAIT_WITHOUT_RETRY: Micros = Micros(2_500_000);
const WAIT_FOR_LEADER: Micros = Micros(5_000_000);
const WAIT_OF_RPC_COUNT: Micros = Micros(2_000_000);

/// A shorter time without faults says nothing about progress.
const SHORTEST_STALL: Micros = Micros(1_000_000);

/// The time before the failure that is examined. The first pass finds it.
#[derive(Clone, Copy)]
pub struct Period {
    pub from: Micros,
    /// From here on, the test has changed neither the links nor who is running.
    pub quiet_from: Micros,
    pub to: Micros,
    /// The largest set of peers that are running and connected at the end.
    pub connected: NodeSet,
}

/// `Start` has accepted the command that the test's message names.
#[derive(Clone, Copy)]
pub struct Accepted {
    pub at: Micros,
    pub peer: NodeId,
    pub index: i64,
    pub value: usize,
    /// The index at which any peer has first applied it.
    pub applied_at: Option<i64>,
}

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Phase {
    NoMajority,
    NoLeader,
    SilentLeader,
    BackingUp,
    Led,
}

#[derive(Clone, Default)]
struct Peer {
    term: i64,
    /// The last term in which it has sent what only a leader sends.
    led: Option<i64>,
    /// The term in which it has the role of leader.
    won: Option<i64>,
    /// The term of its last AppendEntries, if it has rejected that.
    rejects: Option<i64>,
}

pub struct Waiting {
    pub period: Option<Period>,
    pub accepted: Vec<Accepted>,
    pub slowness: SlownessEvidence,
    peers: Vec<Peer>,
    counted_until: Micros,
    spent: BTreeMap<Phase, u64>,
    /// By term, the time in which its winner has sent nothing yet. That counts as `NoLeader` once it does.
    silent: BTreeMap<i64, u64>,
    /// The connected candidates of each term.
    election_terms: BTreeMap<i64, NodeSet>,
    pub last_election: Micros,
}

/// Why the cluster has made no progress. The finding's own sentence is for the search, so `text` replaces it.
pub struct Stalled {
    pub finding: Finding,
    pub text: String,
    /// The peer that does not catch up.
    pub peer: Option<NodeId>,
}

const fn before(time: Micros, length: Micros) -> Micros {
    Micros(time.0.saturating_sub(length.0))
}

impl Waiting {
    pub fn new(peers: usize, period: Option<Period>) -> Self {
        Self {
            period,
            accepted: Vec::new(),
            slowness: SlownessEvidence::default(),
            peers: vec![Peer::default(); peers],
            counted_until: Micros::ZERO,
            spent: BTreeMap::new(),
            silent: BTreeMap::new(),
            election_terms: BTreeMap::new(),
            last_election: Micros::ZERO,
        }
    }

    /// When the test began to wait for what it reports at `end`.
    pub fn start_of_wait(&self, symptom: &Symptom, end: Micros) -> Micros {
        let recent = Vec::from_iter(self.accepted.iter().filter(|one| one.at >= before(end, LONGEST_WAIT)));
        match (symptom, &recent[..]) {
            (Symptom::NoAgreement { .. }, [only]) if only.at >= before(end, WAIT_WITHOUT_RETRY) => only.at,
            (Symptom::NoAgreement { .. }, [first, ..]) => first.at.min(before(end, WAIT_FOR_AGREEMENT)),
            (Symptom::NoLeader, _) => before(end, WAIT_FOR_LEADER),
            (Symptom::TooManyRpcs, _) => before(end, WAIT_OF_RPC_COUNT),
            (Symptom::TooSlow, _) => Micros::ZERO,
            _ => before(end, WAIT_FOR_AGREEMENT),
        }
    }

    /// Whether what these peers do at this time can explain a stall.
    pub fn is_examined(&self, at: Micros, peers: NodeSet) -> bool {
        self.period
            .is_some_and(|period| at >= period.quiet_from && peers.without(period.connected).is_empty())
    }

    pub fn crashed(&mut self, peer: NodeId) {
        self.peers[peer.index()] = Peer::default();
    }

    pub fn saw_term(&mut self, peer: NodeId, term: i64) {
        let own = &mut self.peers[peer.index()].term;
        *own = term.max(*own);
    }

    pub fn saw_role(&mut self, peer: NodeId, term: i64, leads: bool) {
        self.peers[peer.index()].won = leads.then_some(term);
    }

    /// Takes a message between two peers. `connected` is the largest partition at that time.
    pub fn take_message(&mut self, at: Micros, from: NodeId, rpc: &Rpc, connected: NodeSet) {
        let Some(term) = rpc.term else { return };
        if rpc.is_from_leader() {
            self.saw_term(from, term);
            self.peers[from.index()].led = Some(term);
            self.silent.remove(&term);
        } else if rpc.is_request(RpcKind::RequestVote) {
            self.saw_term(from, term);
            if connected.contains(from) && self.period.is_some_and(|period| at >= period.from) {
                self.election_terms.entry(term).or_default().insert(from);
                self.last_election = at;
            }
        } else if rpc.is_response_to(RpcKind::AppendEntries) {
            let own = &mut self.peers[from.index()];
            // A follower rightly rejects a leader of an earlier term.
            if own.term <= term && (rpc.refuses() || !rpc.answers_without_check()) {
                own.rejects = rpc.refuses().then_some(term);
            }
        }
    }

    /// The peer that leads the highest term among these, with that term.
    pub fn leader(&self, connected: NodeSet) -> Option<(i64, NodeId)> {
        let term = connected.iter().map(|peer| self.peers[peer.index()].term).max()?;
        let leader = connected.iter().find(|peer| self.peers[peer.index()].led == Some(term))?;
        Some((term, leader))
    }

    fn phase(&self, connected: NodeSet) -> Phase {
        if 2 * connected.len() <= self.peers.len() {
            return Phase::NoMajority;
        }
        match self.leader(connected) {
            None => Phase::NoLeader,
            Some((term, _))
                if connected.iter().any(|peer| self.peers[peer.index()].rejects == Some(term)) =>
            {
                Phase::BackingUp
            }
            Some(_) => Phase::Led,
        }
    }

    /// Counts the time up to `now`. Call it before anything changes at that time.
    pub fn advance(&mut self, now: Micros, connected: NodeSet) {
        let Some(period) = self.period else { return };
        let length = now.0.saturating_sub(self.counted_until.max(period.from).0);
        if length > 0 {
            let phase = self.phase(connected);
            *self.spent.entry(phase).or_default() += length;

            let is_silent = |peer: &&Peer| peer.won > peer.led;
            let winners = connected.iter().map(|peer| &self.peers[peer.index()]).filter(is_silent);
            if let (Phase::NoLeader, Some(term)) = (phase, winners.filter_map(|peer| peer.won).max()) {
                *self.silent.entry(term).or_default() += length;
            }
        }
        self.counted_until = now;
    }

    /// A connected peer that was a candidate far less often than the others, with its number of elections.
    fn rare_candidate(&self) -> Option<(NodeId, usize)> {
        const RARITY: usize = 8;

        let elections_of = |peer| self.election_terms.values().filter(|all| all.contains(peer)).count();
        let peer = self.period?.connected.iter().min_by_key(|&peer| elections_of(peer))?;
        let own = elections_of(peer);
        (RARITY * own.max(1) <= self.election_terms.len()).then_some((peer, own))
    }

    /// Where the time went. The recording of a hang may end long before the test is given up.
    pub fn sentence(&self, observer: &Observer, is_hang: bool) -> Option<String> {
        let visibility = &observer.monitor.visibility;
        let period = self.period.filter(|_| !self.spent.is_empty())?;
        let mut phases = self.spent.clone();
        let silent: u64 = self.silent.values().sum();
        phases.entry(Phase::NoLeader).and_modify(|length| *length -= silent);
        phases.insert(Phase::SilentLeader, silent);

        let mut spent = Vec::from_iter(phases.iter().filter(|(_, length)| **length >= 1_000));
        spent.sort_by_key(|(_, length)| std::cmp::Reverse(**length));
        let parts = spent.into_iter().map(|(phase, &length)| {
            let what = match phase {
                Phase::NoMajority => "with no majority running and connected",
                Phase::NoLeader if !visibility.has(Need::TERM) => "with no leader that we could recognize",
                Phase::NoLeader => "without a leader",
                Phase::SilentLeader => "with a leader that sent no AppendEntries",
                Phase::BackingUp => "with a follower rejecting the leader's AppendEntries",
                Phase::Led => "with a leader and no rejected AppendEntries",
            };
            format!("{} {what}", seconds(Micros(length)))
        });
        let mut elections = match self.election_terms.len() {
            0 => "No connected peer started an election.".into(),
            1 => "The connected peers held one election.".into(),
            terms => format!("The connected peers held elections in {terms} terms."),
        };
        if let Some((peer, own)) = self.rare_candidate() {
            elections += &format!(" {} asked for votes in {own} of them.", observer.names.of(peer));
        }

        let (from, to) = (seconds(period.from), seconds(period.to));
        let until = if is_hang { "to" } else { "until the failure at" };
        Some(format!("From {from} {until} {to}, the cluster spent {}. {elections}", list(parts)))
    }

    fn accepted_in_period(&self) -> Vec<Accepted> {
        let from = self.period.map_or(Micros::NEVER, |period| period.from);
        self.accepted.iter().copied().filter(|one| one.at >= from).collect()
    }

    /// Whether the test has waited for an entry at one of these indexes.
    pub fn awaits_any(&self, entries: &std::ops::RangeInclusive<usize>) -> bool {
        let indexes = self.accepted_in_period().into_iter().filter_map(|one| usize::try_from(one.index).ok());
        indexes.into_iter().any(|index| entries.contains(&index))
    }

    /// How far the command that the test has waited for got.
    pub fn sentence_about_command(&self, observer: &Observer) -> Option<String> {
        let (names, connected, all) = (&observer.names, self.period?.connected, self.accepted_in_period());
        let Some(last) = all.last() else {
            return Some("In that time, Start never accepted the test's command.".into());
        };
        let (peer, at, index) = (names.of(last.peer), seconds(last.at), last.index);
        let start = match all.len() {
            1 => format!("{peer} accepted the test's command at {at}, and Start returned index {index}."),
            times => format!(
                "Start accepted the test's command {times} times, last on {peer} at {at} with index {index}."
            ),
        };
        let has_applied = |peer: &NodeId| observer.monitor.services.of_replicas[peer.index()].last >= index;
        let behind = NodeSet::from_iter(connected.iter().filter(|peer| !has_applied(peer)));
        let outcome = match last.applied_at {
            None if index < 1 => "No peer applied that command, and the lab's indexes begin at 1.".into(),
            None if behind == connected => "No peer applied that entry.".into(),
            None => format!("But something else was applied as index {index}."),
            Some(other) if other != index => format!("But that entry was applied as index {other}."),
            Some(_) if behind.is_empty() => "All connected peers applied that entry.".into(),
            Some(_) => {
                format!("{} did not apply that entry.", list(behind.iter().map(|peer| names.of(peer))))
            }
        };
        Some(format!("{start} {outcome}"))
    }

    /// Why the connected peers have made no progress. None if nothing in the run shows a cause.
    pub fn diagnose(
        &self,
        symptom: &Symptom,
        sees_acceptances: bool,
        observer: &Observer,
    ) -> Option<Stalled> {
        let period = self.period?;
        let is_long_enough = period.quiet_from.after(SHORTEST_STALL) <= period.to;
        if !is_long_enough || 2 * period.connected.len() <= self.peers.len() {
            return None;
        }
        let accepted = self.accepted_in_period();
        let has_value = |value: usize| accepted.iter().any(|one| one.value == value);
        let has_command =
            |name: &str| accepted.iter().any(|one| Command::numbered(one.value as u64).name() == name);
        let late = LateCommands {
            has_command: &has_command,
            has_value: &has_value,
            first_applied: accepted.iter().filter_map(|one| one.applied_at).min(),
            sees_acceptances,
        };
        let facts = StallFacts {
            now: period.to,
            members: observer.names.all(),
            needs: if *symptom == Symptom::NoLeader { Needs::Leader } else { Needs::AllMembers },
            leader: self.leader(period.connected),
            late: (!accepted.is_empty()).then_some(late),
            resets: &[],
            line_of: sending_line,
        };
        let only_taker = match accepted[..] {
            [only] if only.applied_at.is_none() => Some(only.peer),
            _ => None,
        };
        let whole = Scope {
            from: period.quiet_from,
            disconnected: facts.members.without(period.connected),
            only_taker,
        };
        // If one leader has led for most of the time, the elections before it are not what the test was waiting for,
        // unless they have cost it its only command.
        let middle = Micros(period.quiet_from.0.midpoint(period.to.0));
        let mut examined = whole;
        if self.last_election < middle && facts.leader.is_some() {
            examined.from = period.quiet_from.max(self.last_election.after(Micros(1)));
        }
        let mut found = observer.diagnose_stall_in(examined, &facts);
        if found.is_none() && only_taker.is_some() {
            found = observer.diagnose_stall_in(whole, &facts);
        }
        Some(stalled(period, found?, &observer.names))
    }
}

const fn no_progress(Period { quiet_from: faults_end, to, .. }: Period) -> Finding {
    let kind =
        Kind::NoProgress { faults_end, terms: Vec::new(), leaders: Vec::new(), applied: None, why: None };
    Finding::of_cluster(to, kind)
}

fn stalled(period: Period, found: Diagnosis, names: &Names) -> Stalled {
    // Facts from a replay may take the place of the line, so its sentence goes into its own excerpt.
    let without_line = StallCause { line_of: None, ..found.cause.clone() };
    let text = why_stalled(Some(&without_line), names, Delivery::ApplyCh, MARKED_LINE).trim().into();
    let peer = match found.cause.pattern {
        Pattern::Repeats { follower: peer, .. } | Pattern::Stuck { peer, .. } => Some(peer),
        _ => None,
    };
    Stalled { finding: no_progress(period).diagnosed(Some(found)), text, peer }
}
