//! Finds where the new commands of a stall get stuck: in the election, on the way to a follower, at the commit or on the
//! way to the service. It explains the stalls that the messages alone do not, and gives every cause its line.

use std::collections::BTreeSet;
use std::rc::Rc;

use crate::engine::process::SourceLocation;
use crate::engine::rpc::RpcKind;
use crate::observe::activity::Exchange;
use crate::observe::visibility::Need;

use crate::raft::{Micros, NodeId, NodeSet};
use crate::rules::monitor::Monitor;

use super::cause::{Diagnosis, HeldEntry, LineOf, Pattern, Sample, Stage};
use super::denials;
use super::messages::{MIN_ELECTIONS, MIN_REPEATS, Window};
use super::rejections::Rejections;
use super::repair::Repair;
use super::trail::Win;
use super::uncommitted::held_entry;

/// A leader whose followers accept a command has committed it this long after it first sent it.
const TIME_TO_COMMIT: Micros = Micros(1_000_000);

/// A new leader has sent its first heartbeat after this long.
const TIME_TO_ANNOUNCE: Micros = Micros(250_000);

pub struct Stall<'a> {
    pub window: &'a Window<'a>,
    pub monitor: &'a Monitor,
    /// The replica that says it leads the highest term, with that term.
    pub leader: Option<(i64, NodeId)>,
    /// None if no commands were started after the faults.
    pub late: Option<LateCommands<'a>>,
}

/// The commands that were started after the faults.
#[derive(Clone, Copy)]
pub struct LateCommands<'a> {
    /// Whether a command in a message is one of them.
    pub has_command: &'a dyn Fn(&str) -> bool,
    /// The same for the value of an entry in a log.
    pub has_value: &'a dyn Fn(usize) -> bool,
    /// The index of the first one that any replica has applied.
    pub first_applied: Option<i64>,
    /// Whether this program's responses or logs show when a follower accepts one.
    pub sees_acceptances: bool,
}

impl Stall<'_> {
    pub fn diagnose(&self) -> Option<Diagnosis> {
        // The receiver acts on a zero that nobody sent, so any other cause would point at correct code.
        if let Some((field, place)) = &self.monitor.trail.unsent {
            let pattern = Pattern::Unsent { field: field.clone() };
            return Some(self.diagnosis(pattern, [(LineOf::Unsent, place.clone())]));
        }
        // The messages alone would make correct voters look wrong in both of these.
        if let Some(found) = self.silent_leaders().or_else(|| self.misstated_log()) {
            return Some(found);
        }
        if let Some(found) = denials::diagnose(self.window, &self.monitor.trail) {
            return Some(found);
        }
        let Some(found) = self.window.diagnose() else {
            let found =
                self.endless_elections().or_else(|| self.stuck_command()).or_else(|| self.stuck_entry());
            return self.slow_repair(found.as_ref()).or(found);
        };
        Some(match found.cause.pattern {
            Pattern::NobodyStands { losers, reset: None } => {
                self.without_election(found.cause.pattern, losers)
            }
            Pattern::UnusedVotes { .. } => {
                let counted = (LineOf::CountsVote, self.monitor.trail.counts_vote.clone());
                self.diagnosis(found.cause.pattern, [counted, (LineOf::VoteRequest, found.place)])
            }
            Pattern::SplitVotes { .. } => {
                self.diagnosis(found.cause.pattern, [(LineOf::VoteRequest, found.place)])
            }
            Pattern::Repeats { leader, follower, is_snapshot: false, .. } => {
                Rejections::new(self.window, self.monitor, leader, follower).explain(found)
            }
            Pattern::Repeats { .. } => {
                let mut found = found;
                found.cause.line_of = found.place.is_some().then_some(LineOf::Call);
                found
            }
            _ => found,
        })
    }

    fn has_only_elections(&self) -> bool {
        let is_of_election = |one: &Exchange| matches!(one.rpc.kind, RpcKind::RequestVote | RpcKind::PreVote);
        self.window.exchanges.iter().all(is_of_election)
    }

    /// The elections that the connected replicas have won during the stall.
    fn wins(&self) -> Vec<&Win> {
        let is_in_stall = |win: &&Win| win.at >= self.window.from && self.window.up.contains(win.leader);
        self.monitor.trail.wins.iter().filter(is_in_stall).collect()
    }

    fn silent_leaders(&self) -> Option<Diagnosis> {
        let wins = self.wins();
        if !self.has_only_elections() || wins.first()?.at.after(TIME_TO_ANNOUNCE) > self.window.to {
            return None;
        }
        let last = wins.last()?;
        let pattern = Pattern::SilentLeaders { elections: wins.len(), last: last.leader };
        let asks = self.monitor.trail.asks_for_votes.clone();
        Some(self.diagnosis(pattern, [(LineOf::Elected, last.place.clone()), (LineOf::VoteRequest, asks)]))
    }

    fn misstated_log(&self) -> Option<Diagnosis> {
        let is_denied = self.window.exchanges.iter().any(|one| one.rpc.refuses());
        if !is_denied || !self.has_only_elections() || !self.wins().is_empty() {
            return None;
        }

        self.window.up.iter().find_map(|candidate| {
            let &(term, wrong) = self.monitor.leads.wrong_requests.get(&candidate)?;
            let mut requests = self.requests(RpcKind::RequestVote).filter(|one| one.from == candidate);
            let request = requests.find(|one| one.rpc.term == Some(term) && wrong.understates())?;

            let pattern = Pattern::MisstatedLog { candidate, wrong };
            let mut found = self.diagnosis(pattern, [(LineOf::WrongRequest, request.place.clone())]);
            found.cause.samples.push(Sample::of(request));
            Some(found)
        })
    }

    fn slow_repair(&self, other: Option<&Diagnosis>) -> Option<Diagnosis> {
        let repair = Repair::behind_stall(self.window)?;
        if other.is_some_and(|other| repair.yields_to(other)) {
            return None;
        }
        repair.diagnosis(self.window, self.monitor)
    }

    /// Takes the first of these lines that is known.
    fn diagnosis(
        &self,
        pattern: Pattern,
        lines: impl IntoIterator<Item = (LineOf, Option<Rc<SourceLocation>>)>,
    ) -> Diagnosis {
        let mut found = self.window.diagnosis(pattern, None);
        if let Some((line_of, place)) = lines.into_iter().find(|(_, place)| place.is_some()) {
            found.cause.line_of = Some(line_of);
            found.place = place;
            // One line may send every kind of message.
            if line_of == LineOf::VoteRequest {
                found.cause.samples.extend(self.requests(RpcKind::RequestVote).map(Sample::of));
            }
        }
        found
    }

    fn without_election(&self, pattern: Pattern, losers: NodeSet) -> Diagnosis {
        let trail = &self.monitor.trail;
        if losers.is_empty() && self.window.up.without(trail.candidates).is_empty() {
            let lines = [
                (LineOf::WaitingTimer, self.window.up.iter().find_map(|id| trail.waiting_timer(id))),
                (LineOf::StartsElection, trail.line_that_decides_elections()),
                (LineOf::Timer, trail.timer.clone()),
                (LineOf::VoteRequest, trail.asks_for_votes.clone()),
            ];
            return self.diagnosis(Pattern::NoRetry, lines);
        }
        let silent = self.window.up.without(losers);
        let denial = self.window.exchanges.iter().rfind(|one| one.rpc.refuses() && silent.contains(one.from));
        let lines = [
            (LineOf::DeniedVote, denial.and_then(|one| one.place.clone())),
            (LineOf::WaitingTimer, silent.iter().find_map(|id| trail.waiting_timer(id))),
            (LineOf::Timer, trail.timer.clone()),
            (LineOf::VoteRequest, trail.asks_for_votes.clone()),
        ];
        let mut found = self.diagnosis(pattern, lines);

        // The sentence about a single marked line would not say which of the two it means.
        found.timer_set_at =
            denial.and_then(|one| self.monitor.leads.timers.held_at(one.from, self.window.from));
        if found.timer_set_at.is_some() {
            found.cause.line_of = None;
        }
        found
    }

    fn requests(&self, kind: RpcKind) -> impl Iterator<Item = &Exchange> {
        self.window.exchanges.iter().filter(move |one| one.rpc.is_request(kind))
    }

    fn endless_elections(&self) -> Option<Diagnosis> {
        let terms = BTreeSet::from_iter(self.requests(RpcKind::RequestVote).filter_map(|one| one.rpc.term));
        let from_leaders = || self.window.exchanges.iter().filter(|one| one.rpc.is_from_leader());
        let led_terms = BTreeSet::from_iter(from_leaders().filter_map(|one| one.rpc.term));
        // A request that we do not recognize, or whose term we cannot read, may come from the winner of any term.
        let may_miss_leaders = self.requests(RpcKind::Other).next().is_some()
            || from_leaders().any(|one| one.rpc.term.is_none());
        if terms.len() < MIN_ELECTIONS || may_miss_leaders {
            return None;
        }
        let pattern = Pattern::Elections { terms: terms.len(), led: terms.intersection(&led_terms).count() };
        Some(self.diagnosis(pattern, [(LineOf::VoteRequest, self.monitor.trail.asks_for_votes.clone())]))
    }

    fn stuck_command(&self) -> Option<Diagnosis> {
        let (term, leader) = self.leader?;
        let late = self.late.as_ref()?;
        // Only a leader that has led all the time could have made progress.
        if self.requests(RpcKind::RequestVote).next().is_some() {
            return None;
        }
        // If the leader takes no command, its followers cannot be blamed for lacking one.
        let lacks_command =
            self.monitor.visibility.has(Need::LOG) && self.first_late_entry(leader, term).is_none();
        if lacks_command && late.first_applied.is_none() {
            return None;
        }
        let up = self.window.up;
        let holds = |&id: &NodeId| {
            id == leader || self.has_accepted(leader, id, term) || self.first_late_entry(id, term).is_some()
        };
        let holders = NodeSet::from_iter(up.iter().filter(holds));
        let peer = match late.first_applied {
            Some(index) => up.iter().find(|id| self.monitor.services.of_replicas[id.index()].last < index)?,
            None if 2 * holders.len() > self.window.replicas => leader,
            // The responses may not say whether they accept, but a commit shows that a majority did.
            None if !late.sees_acceptances && self.has_announced_commit(leader) == Some(true) => leader,
            None => up.without(holders).iter().next()?,
        };
        // A follower that got one new command by luck still learns of no commit while it rejects all that follow.
        let rejects = Rejections::new(self.window, self.monitor, leader, peer).count() >= MIN_REPEATS;
        if holders.contains(peer) && !rejects {
            Some(self.not_applied(leader, peer, term))
        } else {
            self.not_sent(leader, peer, late.sees_acceptances)
        }
    }

    /// The stuck entry need not hold a new command: it may be a get, a no-op, or a put from before the last fault.
    fn stuck_entry(&self) -> Option<Diagnosis> {
        let (_, leader) = self.leader?;
        let since = self.monitor.trail.waits_to_commit.get(&leader)?.since;
        let has_elections = self.requests(RpcKind::RequestVote).next().is_some();
        if has_elections || since.after(TIME_TO_COMMIT) > self.window.to {
            return None;
        }
        self.held_entry(leader)?;
        Some(self.stuck_at(leader, leader, Stage::NotCommitted))
    }

    /// Counts only the copies of followers that answer the leader.
    fn held_entry(&self, leader: NodeId) -> Option<HeldEntry> {
        let answers = |&id: &NodeId| self.window.between(id, leader).any(|one| !one.rpc.refuses());
        held_entry(self.monitor, leader, self.window.up.iter().filter(answers).collect())
    }

    fn carries_late_command(&self, request: &Exchange) -> bool {
        let (Some(late), Some(command)) = (&self.late, &request.rpc.last_command) else { return false };
        request.rpc.is_request(RpcKind::AppendEntries) && (late.has_command)(command.name())
    }

    /// Whether a follower has told the leader that it holds a new command.
    fn has_accepted(&self, leader: NodeId, follower: NodeId, term: i64) -> bool {
        let link = self.monitor.trail.links.get(&(leader, follower));
        if let (Some(late), Some((of_term, command))) =
            (&self.late, link.and_then(|link| link.accepted.as_ref()))
        {
            return *of_term == term && (late.has_command)(command.name());
        }
        if self.monitor.visibility.has(Need::LOG) {
            return false;
        }
        // A response may not say which request it answers. Then all that follow the request have to accept.
        let mut requests = self.window.between(leader, follower);
        let Some(request) = requests.find(|one| one.rpc.call.is_none() && self.carries_late_command(one))
        else {
            return false;
        };
        let mut responses = self
            .window
            .between(follower, leader)
            .filter(|one| one.at > request.at && one.rpc.is_response_to(RpcKind::AppendEntries))
            .peekable();
        responses.peek().is_some() && responses.all(|one| one.rpc.accepted == Some(true))
    }

    /// The index counts from 0. An entry of an earlier term may never be committed.
    fn first_late_entry(&self, peer: NodeId, term: i64) -> Option<usize> {
        let late = self.late.as_ref().filter(|_| self.monitor.visibility.has(Need::LOG))?;
        let log = &self.monitor.state(peer).log;
        log.iter().position(|entry| {
            entry.term.is_none_or(|own| own == term) && entry.value.is_some_and(late.has_value)
        })
    }

    /// Whether the commit index in the leader's messages has risen since it first sent a new command. A Raft that never
    /// applies anything gives the baseline run no way to find the variable.
    fn has_announced_commit(&self, leader: NodeId) -> Option<bool> {
        let sent = Vec::from_iter(self.requests(RpcKind::AppendEntries).filter(|one| one.from == leader));
        let (first, last) = (sent.first()?, sent.last()?);

        // If the leader has never applied anything, it does not matter for which command the index has risen.
        let has_applied_nothing =
            self.monitor.visibility.has(Need::Applies) && self.monitor.services.applied_by(leader) == 0;
        if has_applied_nothing && first.commit.is_some() && last.commit > first.commit {
            return Some(true);
        }

        // A command that was on its way when the window began may have been committed before.
        let is_new = |one: &&&Exchange| {
            self.carries_late_command(one) && one.rpc.last_command != first.rpc.last_command
        };
        let carrier = sent.iter().find(is_new).filter(|one| one.at.after(TIME_TO_COMMIT) <= last.at)?;
        Some(last.commit? > carrier.commit?)
    }

    /// The peer holds a new command, and so does a majority.
    fn not_applied(&self, leader: NodeId, peer: NodeId, term: i64) -> Diagnosis {
        let entry = self.first_late_entry(peer, term).filter(|_| self.monitor.visibility.has(Need::COMMIT));
        let announced = if peer == leader { self.has_announced_commit(leader) } else { None };
        let stage = match (entry, announced) {
            (Some(entry), _) if self.monitor.state(peer).commit <= entry => Stage::NotCommitted,
            (Some(_), _) => Stage::NotApplied,
            (None, Some(false)) => Stage::NotCommitted,
            (None, Some(true)) => Stage::CommitsWithoutApplying,
            (None, None) => Stage::NotCommittedOrApplied,
        };
        self.stuck_at(leader, peer, stage)
    }

    /// Whether the applier works on followers, while the leader has applied no entry of its own term.
    fn only_followers_apply(&self, leader: NodeId) -> bool {
        let state = self.monitor.state(leader);
        let mut applied = state.log.iter().take(self.monitor.services.applied_by(leader));
        self.late.is_some_and(|late| late.first_applied.is_some()) && applied.all(|one| one.term < state.term)
    }

    fn stuck_at(&self, leader: NodeId, peer: NodeId, stage: Stage) -> Diagnosis {
        let trail = &self.monitor.trail;
        let of_commit = if peer == leader {
            let last_call = self.requests(RpcKind::AppendEntries).filter(|one| one.from == leader).last();
            let commit = match stage {
                Stage::NotCommitted => trail.line_that_decides_commits(),
                _ => trail.commit_of_leader.clone(),
            };
            vec![
                (LineOf::Commit, commit),
                (LineOf::MatchIndex, trail.match_index.clone()),
                (LineOf::Acknowledgement, trail.acknowledgement.clone()),
                (LineOf::Call, last_call.and_then(|one| one.place.clone())),
            ]
        } else {
            let acceptance = self.window.between(peer, leader).rfind(|one| one.rpc.accepted == Some(true));
            vec![
                (LineOf::Commit, trail.commit_of_follower.clone()),
                (LineOf::Acceptance, acceptance.and_then(|one| one.place.clone())),
            ]
        };
        let mut lines = Vec::new();
        if stage == Stage::NotApplied && peer == leader && self.only_followers_apply(leader) {
            lines.push((LineOf::CommitWithoutApply, trail.line_that_decides_commits()));
        }
        if stage != Stage::NotCommitted {
            lines.push((LineOf::WaitingApplier, trail.waiting_applier(peer)));
            lines.push((LineOf::Apply, trail.apply.clone()));
        }
        lines.extend(of_commit);
        // The entry has reached a majority and is committed, so the line that sent it is correct.
        if matches!(stage, Stage::NotApplied | Stage::CommitsWithoutApplying) {
            lines.retain(|&(line_of, _)| line_of != LineOf::Call);
        }

        let mut found = self.diagnosis(Pattern::Stuck { leader, peer, stage }, lines);
        if peer == leader && stage == Stage::NotCommitted {
            found.cause.held = self.held_entry(leader);
        }
        found
    }

    fn not_sent(&self, leader: NodeId, peer: NodeId, sees_acceptances: bool) -> Option<Diagnosis> {
        let stuck = |stage| Pattern::Stuck { leader, peer, stage };
        let rejections = Rejections::new(self.window, self.monitor, leader, peer);
        if rejections.count() >= MIN_REPEATS {
            let pattern = stuck(Stage::Rejected { times: rejections.count() });
            return Some(rejections.explain(self.window.diagnosis(pattern, None)));
        }
        let calls = self.window.between(leader, peer).count();
        let mut replies = self.window.between(peer, leader).peekable();
        let stage = if calls == 0 {
            Stage::NoCalls
        } else if replies.peek().is_none() {
            Stage::NoReplies { calls }
        } else if sees_acceptances && !replies.any(|one| one.rpc.refuses()) {
            Stage::NotSent
        } else {
            return None;
        };
        let call = self.monitor.trail.links.get(&(leader, peer)).and_then(|link| link.call.clone());
        Some(self.diagnosis(stuck(stage), [(LineOf::Call, call)]))
    }
}
