//! The rules of elections (§5.2, §5.4.1).
//!
//! A thread may send long after it has read the variables, so the term that counts is the one in the observation.

use std::collections::BTreeMap;
use std::rc::Rc;

use crate::engine::process::SourceLocation;
use crate::observe::observation::{Claim, Observation};
use crate::observe::state::LogEnd;
use crate::observe::visibility::Need;
use crate::raft::{NodeId, NodeSet};

use super::finding::{Explanation, Finding, Kind};
use super::transition::Transition;

pub struct Vote {
    pub candidate: NodeId,
    /// The line that gave the vote.
    pub place: Option<Rc<SourceLocation>>,
    /// Whether the variable was cleared again in the same term, and by which line.
    was_cleared: bool,
    cleared: Option<Rc<SourceLocation>>,
    /// The last of the replica's processes that has known the vote.
    incarnation: u32,
}

/// The least and the most up-to-date log that a replica has had in one term.
struct LogEnds {
    worst: LogEnd,
    best: LogEnd,
}

/// The keys of these maps are a replica and a term.
#[derive(Default)]
pub struct Elections {
    /// The first vote that each replica has granted to another.
    pub votes: BTreeMap<(NodeId, i64), Vote>,
    /// The other replicas that may have voted for each candidate.
    voters: BTreeMap<(NodeId, i64), NodeSet>,
    ends: BTreeMap<(NodeId, i64), LogEnds>,
    /// The line that has cleared a candidate's vote for itself within the term.
    cleared_own: BTreeMap<(NodeId, i64), Option<Rc<SourceLocation>>>,
    has_stood: NodeSet,
    leaders: BTreeMap<i64, NodeId>,
    /// The first replica that has seemed to lead each term, for each type of message.
    guessed_leaders: BTreeMap<(i64, String), NodeId>,
}

impl Elections {
    /// How many replicas may have voted for a candidate, with the candidate itself.
    pub fn count(&self, candidate: NodeId, term: i64) -> usize {
        1 + self.others(candidate, term).len()
    }

    fn others(&self, candidate: NodeId, term: i64) -> NodeSet {
        self.voters.get(&(candidate, term)).copied().unwrap_or_default()
    }

    pub(super) fn check(&mut self, step: &Transition<'_>, findings: &mut Vec<Finding>) {
        if let Some(term) = step.after.term.filter(|_| step.has_changed) {
            self.note_state(step, term);
        }
        for observation in step.observations {
            match *observation {
                Observation::Stands => drop(self.has_stood.insert(step.replica)),
                Observation::VoteCounted { voter, candidate, term } if voter != candidate => {
                    self.voters.entry((candidate, term)).or_default().insert(voter);
                }
                Observation::VoteGranted { candidate, term, ref place, ref wrong_last_term } => {
                    findings.extend(self.grant(step, term, candidate, place, wrong_last_term));
                }
                Observation::VoteGrantedAhead { candidate, term, ref place } => {
                    if let Some(own) = step.after.term.filter(|&own| own < term) {
                        findings.push(
                            step.finding(Kind::VoteWithoutTerm { candidate, term, own }, place.clone()),
                        );
                    }
                }
                Observation::Leads { term, ref claim, ref place } => {
                    let unelected = self.check_majority(step, term, claim, place);
                    // A replica that only sends like a leader is not a second leader, and does not say that it is.
                    let only_sends = unelected.is_some()
                        && matches!(claim, Claim::Rpc(_))
                        && step.visibility.has(Need::Votes);
                    findings.extend(unelected);
                    if !only_sends {
                        findings.extend(self.check_rival(step, term, claim, place));
                    }
                }
                _ => {}
            }
        }
    }

    fn note_state(&mut self, step: &Transition<'_>, term: i64) {
        let (key, end) = ((step.replica, term), step.after.end());
        // The log may have changed in the same step as the term, after the vote.
        let ends = self.ends.entry(key).or_insert_with(|| LogEnds { worst: step.before.end(), best: end });
        (ends.worst, ends.best) = (ends.worst.min(end), ends.best.max(end));
        if let Some(vote) = self.votes.get_mut(&key) {
            if step.after.vote == Some(vote.candidate) {
                vote.incarnation = step.incarnation;
            } else if step.before.term == Some(term)
                && step.before.vote.is_some()
                && step.after.vote.is_none()
            {
                vote.was_cleared = true;
                vote.cleared.clone_from(&step.lines.vote);
            }
        }
        if step.before.term == Some(term)
            && step.before.vote == Some(step.replica)
            && step.after.vote.is_none()
        {
            self.cleared_own.insert(key, step.lines.vote.clone());
        }
    }

    /// Adds the line that has cleared the replica's vote for itself.
    fn with_cleared_own(&self, replica: NodeId, term: i64, found: Finding) -> Finding {
        let cleared = self.cleared_own.get(&(replica, term)).cloned().flatten();
        let cleared = cleared.filter(|cleared| Some(cleared) != found.place.as_ref());
        found.after(Explanation::VoteCleared, cleared)
    }

    fn grant(
        &mut self,
        step: &Transition<'_>,
        term: i64,
        candidate: NodeId,
        place: &Option<Rc<SourceLocation>>,
        wrong_last_term: &Option<Rc<SourceLocation>>,
    ) -> Option<Finding> {
        let (voter, leader) = (step.replica, self.leaders.get(&term).copied());
        // A vote for the replica that has already won cannot elect a second leader.
        if leader == Some(candidate) {
            return None;
        }
        let second_vote =
            |first| step.finding(Kind::SecondVote { term, first, second: candidate }, place.clone());
        if let Some(first) = self.votes.get(&(voter, term)) {
            // A request may arrive twice, and gets the same vote again.
            return (first.candidate != candidate).then(|| {
                // A restart is only to blame if the vote was there before it, and was gone after it.
                if first.incarnation == step.incarnation || first.was_cleared {
                    let cleared = first.cleared.clone().filter(|cleared| Some(cleared) != place.as_ref());
                    second_vote(first.candidate).after(Explanation::VoteCleared, cleared)
                } else {
                    step.finding(
                        Kind::VoteForgotten { term, candidate: first.candidate },
                        first.place.clone(),
                    )
                }
            });
        }
        let vote = Vote {
            candidate,
            place: place.clone(),
            was_cleared: false,
            cleared: None,
            incarnation: step.incarnation,
        };
        self.votes.insert((voter, term), vote);
        match leader {
            // A candidate may give up its own vote, but not once it has won with it.
            Some(leader) if leader == voter => Some(self.with_cleared_own(voter, term, second_vote(voter))),
            // The term has its leader, whose entries may have reached the voter since it decided.
            Some(_) => None,
            None => {
                // We do not know at which moment the voter compared the logs, so we take the best case for it.
                let (theirs, own) =
                    (self.ends.get(&(candidate, term))?.best, self.ends.get(&(voter, term))?.worst);
                let found = step.finding(Kind::VoteForOlderLog { candidate, theirs, own }, place.clone());
                (theirs < own).then(|| found.after(Explanation::WrongLastTerm, wrong_last_term.clone()))
            }
        }
    }

    fn check_majority(
        &self,
        step: &Transition<'_>,
        term: i64,
        claim: &Claim,
        place: &Option<Rc<SourceLocation>>,
    ) -> Option<Finding> {
        let (replica, others) = (step.replica, self.others(step.replica, term));
        let tally = step.voters.tally(others.with(NodeSet::only(replica)));
        // Some programs agree on their first leader beforehand, which is as safe as an election.
        let is_first = self.leaders.first_key_value().is_none_or(|first| first == (&term, &replica));
        if is_first && !self.has_stood.contains(replica) {
            return None;
        }
        match claim {
            Claim::Role if !tally.is_majority() => Some(match kept_role(step, term) {
                Some((from, raised_at)) => {
                    step.finding(Kind::StaysLeader { from, term }, raised_at.or_else(|| place.clone()))
                }
                None => step.counted(tally, Kind::NoMajority { term, votes: tally.count }, place.clone()),
            }),
            // A first leader that was agreed beforehand has no votes, and its message may leave late.
            Claim::Rpc(method) if !tally.is_majority() && self.leaders.get(&term) != Some(&replica) => {
                Some(step.finding(Kind::SendsWithoutWinning { method: method.clone(), term }, place.clone()))
            }
            // A candidate that has voted for another has not voted twice unless it needs its own vote to win. Without the
            // variable, that other vote may have been a pre-vote.
            Claim::Role if !step.voters.tally(others).is_majority() && step.visibility.has(Need::VOTE) => {
                let given = self.votes.get(&(replica, term))?;
                let kind = Kind::SecondVote { term, first: replica, second: given.candidate };
                Some(self.with_cleared_own(replica, term, step.finding(kind, given.place.clone())))
            }
            _ => None,
        }
    }

    fn check_rival(
        &mut self,
        step: &Transition<'_>,
        term: i64,
        claim: &Claim,
        place: &Option<Rc<SourceLocation>>,
    ) -> Option<Finding> {
        // A former leader may still name itself in a response whose name looks like a request's. So a guess only counts
        // against a guess from the same type of message.
        let message = if let Claim::Guessed(name) = claim { Some(name.clone()) } else { None };
        let other = *match &message {
            Some(name) => self.guessed_leaders.entry((term, name.clone())).or_insert(step.replica),
            None => self.leaders.entry(term).or_insert(step.replica),
        };
        (other != step.replica)
            .then(|| step.finding(Kind::TwoLeaders { other, term, message }, place.clone()))
    }

    /// The line that sent the entries which a follower is handling, if their sender does not lead their term.
    pub(super) fn false_leader(&self, step: &Transition<'_>) -> Option<Rc<SourceLocation>> {
        let knows_leaders = step.visibility.has(Need::Leaders) && !step.after.leads;
        step.observations.iter().filter(|_| knows_leaders).find_map(|observation| match observation {
            Observation::HandlesEntries { sender, term, place } if self.leaders.get(term) != Some(sender) => {
                place.clone()
            }
            _ => None,
        })
    }
}

/// If a replica has the role of leader in `term` only because it never gave that role up: the term that it really led, and
/// the line that raised its term.
fn kept_role(step: &Transition<'_>, term: i64) -> Option<(i64, Option<Rc<SourceLocation>>)> {
    if let Some(from) = step.before.term.filter(|&from| step.before.leads && from < term) {
        return Some((from, step.lines.term.clone()));
    }
    step.observations.iter().find_map(|observation| match *observation {
        Observation::KeptRole { from, ref place } if from < term => Some((from, place.clone())),
        _ => None,
    })
}
