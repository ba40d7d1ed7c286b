//! Compares each step with Figure 2, whether or not it does harm.
//!
//! A departure alone is only a *lead*. It is no bug, and changes no verdict. Programs count their entries from 0 or from 1,
//! with a dummy entry or without, so each check allows an index to be off by one.

use std::collections::BTreeMap;
use std::mem::discriminant;
use std::rc::Rc;

use crate::engine::process::SourceLocation;
use crate::engine::rpc::RpcKind;
use crate::observe::observation::{Observation, SentReply, SentRequest, Tracked};
use crate::observe::visibility::Need;

use crate::observe::variables::PeerIndex;
use crate::raft::{NodeId, NodeSet};

use super::departure::{Departure, Misstatement};
use super::finding::{Finding, Kind};
use super::logs::Logs;
use super::next_index::NextIndexes;
use super::timers::Timers;
use super::transition::Transition;

/// The replies to some calls never come.
const MAX_STALE_CALLS: usize = 1_000;

#[derive(Default)]
pub struct Leads {
    /// The first departure of each kind.
    firsts: Vec<Finding>,
    /// The last term in which each candidate has misstated its log, and how.
    pub wrong_requests: BTreeMap<NodeId, (i64, Misstatement)>,
    pub(super) timers: Timers,
    next_indexes: NextIndexes,
    terms: BTreeMap<NodeId, i64>,
    /// The term in which each replica's log last changed.
    log_changed_in: BTreeMap<NodeId, Option<i64>>,
    /// By caller, callee and number: the callee's term when a call of an older term was sent.
    stale_calls: BTreeMap<(NodeId, NodeId, u64), i64>,
    /// By leader and follower: the term and the value of the last matchIndex.
    matches: BTreeMap<(NodeId, NodeId), (Option<i64>, i64)>,
    /// How often matchIndex was set to an entry that the follower held, and to one that it did not.
    true_matches: usize,
    false_matches: usize,
    /// These replicas have replied, and may hold more than their last state shows.
    unreported: NodeSet,
}

impl Leads {
    /// The earliest comes first.
    pub fn all(&self) -> Vec<Finding> {
        let mut all = self.firsts.clone();
        // If most values are too high, the program keeps something else there, such as the next index.
        if self.false_matches >= self.true_matches {
            all.retain(|one| !matches!(one.kind, Kind::Lead(Departure::MatchNotHeld { .. })));
        }
        all.retain(|one| {
            let skips = matches!(one.kind, Kind::Lead(Departure::NextSkips { .. }));
            !skips || self.next_indexes.follows_replies(&one.place)
        });
        all.extend(self.timers.lead());
        all.sort_by_cached_key(|one| one.at);
        all
    }

    pub fn firsts(&self) -> &[Finding] {
        &self.firsts
    }

    pub(super) fn crashed(&mut self, replica: NodeId) {
        self.terms.remove(&replica);
        self.stale_calls.retain(|&(_, callee, _), _| callee != replica);
        self.matches.retain(|&(leader, _), _| leader != replica);
        self.timers.crashed(replica);
        self.next_indexes.crashed(replica);
    }

    pub(super) fn check(&mut self, step: &Transition<'_>, logs: &Logs) {
        if step.has_changed {
            self.note_state(step);
        }
        self.timers.take(step);

        for observation in step.observations {
            if let Some((departure, place)) = self.next_indexes.check(step, observation) {
                self.add(step, departure, &place);
            }

            let (departure, place) = match observation {
                Observation::Requests(request) => (self.check_request(step, request), &request.place),
                Observation::Replies(reply) => (self.check_reply(step, reply), &reply.place),
                Observation::Tracks(tracked) => (self.check_match(step, tracked, logs), &tracked.place),
                _ => continue,
            };
            if let Some(departure) = departure {
                self.add(step, departure, place);
            }
        }
    }

    fn add(&mut self, step: &Transition<'_>, departure: Departure, place: &Option<Rc<SourceLocation>>) {
        let is_known = self.firsts.iter().any(
            |first| matches!(&first.kind, Kind::Lead(known) if discriminant(known) == discriminant(&departure)),
        );
        if !is_known {
            self.firsts.push(step.finding(Kind::Lead(departure), place.clone()));
        }
    }

    fn note_state(&mut self, step: &Transition<'_>) {
        self.unreported = self.unreported.without(NodeSet::only(step.replica));
        if let Some(term) = step.after.term {
            self.terms.insert(step.replica, term);
        }
        if step.before.end() != step.after.end() {
            self.log_changed_in.insert(step.replica, step.after.term);
        }
    }

    fn check_request(&mut self, step: &Transition<'_>, request: &SentRequest) -> Option<Departure> {
        let term = request.term?;
        if let (Some(call), Some(&theirs)) = (request.call, self.terms.get(&request.to))
            && theirs > term
        {
            if self.stale_calls.len() == MAX_STALE_CALLS {
                self.stale_calls.clear();
            }
            self.stale_calls.insert((step.replica, request.to, call), theirs);
        }

        // A goroutine may send long after it has filled in the request.
        if step.after.term != Some(term) || !step.visibility.has(Need::LOG) {
            return None;
        }
        let (said_index, said_term) = request.position?;
        match request.kind {
            RpcKind::RequestVote if self.log_changed_in.get(&step.replica) != Some(&Some(term)) => {
                let end = step.after.end();
                let wrong = Misstatement { said_index, said_term, entry: end.length, term: end.term? };
                if said_term == wrong.term && said_index.abs_diff(end.length as i64) <= 1 {
                    return None;
                }
                self.wrong_requests.insert(step.replica, (term, wrong));
                Some(Departure::WrongLastEntry(wrong))
            }
            RpcKind::AppendEntries if step.after.leads => {
                // A heartbeat may say nothing about the log, and the entries in a snapshot have no terms to send.
                let entry =
                    usize::try_from(said_index).ok().filter(|&entry| entry > step.after.snapshot + 1)?;
                let log = &step.after.log;
                let term = log.get(entry - 1)?.term?;
                let is_true = log[entry - 2..].iter().take(3).any(|near| near.term == Some(said_term));
                (!is_true).then_some(Departure::WrongPreviousEntry(Misstatement {
                    said_index,
                    said_term,
                    entry,
                    term,
                }))
            }
            _ => None,
        }
    }

    /// Only a reply to an older term has to make its caller step down.
    fn check_reply(&mut self, step: &Transition<'_>, reply: &SentReply) -> Option<Departure> {
        if !reply.is_reported {
            self.unreported.insert(step.replica);
        }
        let own = self.stale_calls.remove(&(reply.to, step.replica, reply.call?))?;
        let said = reply.term?;

        let is_of_figure_2 =
            matches!(reply.kind, RpcKind::RequestVote | RpcKind::AppendEntries | RpcKind::InstallSnapshot);
        (is_of_figure_2 && said < own && step.after.term >= Some(own))
            .then_some(Departure::ReplyWithoutTerm { said, own })
    }

    fn check_match(&mut self, step: &Transition<'_>, tracked: &Tracked, logs: &Logs) -> Option<Departure> {
        let &Tracked { follower, value, .. } = tracked;
        if tracked.index != PeerIndex::Match || follower == step.replica {
            return None;
        }
        if !step.after.leads {
            self.matches.remove(&(step.replica, follower));
            return None;
        }

        let earlier = self.matches.insert((step.replica, follower), (step.after.term, value));
        // A leader may clear matchIndex while it steps down.
        let entry = usize::try_from(tracked.entry).ok().filter(|&entry| entry > 0)?;
        if let Some((term, from)) = earlier
            && term == step.after.term
            && value < from
        {
            return Some(Departure::MatchFalls { follower, from, to: value });
        }

        // A follower may install a snapshot after its reply.
        if entry <= step.after.snapshot
            || self.unreported.contains(follower)
            || !step.visibility.has(Need::LOG)
        {
            return None;
        }
        if logs.held_by(entry - 1, *step.after.log.get(entry - 1)?).contains(follower) {
            self.true_matches += 1;
            return None;
        }
        self.false_matches += 1;
        Some(Departure::MatchNotHeld { follower, value })
    }
}
