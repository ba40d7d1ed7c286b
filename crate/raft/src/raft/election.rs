//! Leader election (§5.2) and the check that only an up-to-date log can win (§5.4.1).

use super::effect::Effects;
use super::event::{Event, Lateness, Role, VoteRefusal};
use super::impossible::LAST_TERM;
use super::log::Payload;
use super::message::Message;
use super::node::{Ballot, Node};
use super::nodes::NodeSet;
use super::rule::Rule;
use super::types::{LogIndex, Micros, NodeId, Term};

impl Node {
    /// Starts a new term and asks for votes. `transfer` says that the leader told this node to.
    pub(super) fn start_election(&mut self, now: Micros, transfer: bool, effects: &mut impl Effects) {
        if !self.stand_as(Role::Candidate, now, effects) {
            return;
        }
        self.term = self.term.next();
        effects.tell(Event::BecameCandidate { term: self.term });

        self.vote_for(self.id);
        effects.tell(Event::VoteGranted { to: self.id, term: self.term });
        self.persist_hard_state(effects);
        self.ballot.own_vote = self.promise();
        self.ballot.transfer = transfer;
        self.request_votes(now, effects);
        if self.ballot.own_vote.is_none() {
            self.count_vote(now, self.id, effects);
        }
    }

    fn request_votes(&mut self, now: Micros, effects: &mut impl Effects) {
        let (last_index, last_term) = (self.log.last_index(), self.log.last_term());
        let Ballot { own_vote, transfer, .. } = self.ballot;
        for to in self.whom_to_ask(now) {
            let message = Message::RequestVote { term: self.term, last_index, last_term, transfer };
            effects.send(to, message, own_vote);
        }
    }

    /// The voters to ask now, for the first time or again. With `resend` on, silent voters are asked again at
    /// the same growing intervals as entries are sent again (§5.1). Once the interval has reached that of
    /// heartbeats, so are voters that refused: they may have lost their leader since.
    pub(super) fn whom_to_ask(&mut self, now: Micros) -> impl Iterator<Item = NodeId> + use<> {
        let wait = self.wait_after(self.ballot.times_asked, Micros::ZERO);
        self.ballot.times_asked = self.ballot.times_asked.saturating_add(1);
        self.ballot.asks_again = (self.settings.resend > Micros::ZERO).then(|| now.after(wait));
        if wait == self.settings.heartbeat {
            self.ballot.refused = NodeSet::default();
        }
        let answered = self.ballot.granted.with(self.ballot.refused);
        self.voting_peers().filter(move |&to| !answered.contains(to))
    }

    /// Repeats the requests for votes or pre-votes if it is time.
    pub(super) fn ask_again(&mut self, now: Micros, effects: &mut impl Effects) {
        if self.ballot.asks_again.is_some_and(|again| again <= now) {
            match self.role {
                Role::Candidate => self.request_votes(now, effects),
                Role::PreCandidate => self.request_pre_votes(now, effects),
                Role::Follower | Role::Leader => self.ballot.asks_again = None,
            }
        }
    }

    /// Prepares an election or pre-vote. Returns false if the node may not stand.
    pub(super) fn stand_as(&mut self, role: Role, now: Micros, effects: &mut impl Effects) -> bool {
        if !self.stands() {
            effects.tell(Event::DoesNotStand);
            return false;
        }
        if self.term >= LAST_TERM {
            // Only a faulty peer causes this. Peers would ignore the next term, and a restart would refuse it.
            self.set_election_timer(now);
            return false;
        }
        self.role = role;
        self.set_leader(None, effects);
        self.ballot = Ballot::default();
        self.set_election_timer(now);
        true
    }

    /// Answers a RequestVote. `theirs` is the term and index of the candidate's last entry.
    pub(super) fn answer_vote_request(
        &mut self,
        now: Micros,
        candidate: NodeId,
        term: Term,
        theirs: (Term, LogIndex),
        effects: &mut impl Effects,
    ) {
        let refusal = self.vote_refusal(candidate, term, theirs);
        if let Some(why) = refusal {
            effects.tell(Event::VoteRefused { to: candidate, why });
        } else {
            if self.role == Role::PreCandidate {
                self.become_follower(now, self.term, effects);
            }
            self.vote_for(candidate);
            // The candidate may be about to lead, so give it another election timeout.
            self.set_election_timer(now);
            effects.tell(Event::VoteGranted { to: candidate, term: self.term });
        }
        self.answer(candidate, Message::Vote { term: self.term, granted: refusal.is_none() }, effects);
    }

    fn vote_refusal(&self, candidate: NodeId, term: Term, theirs: (Term, LogIndex)) -> Option<VoteRefusal> {
        if term < self.term && self.rules.on(Rule::RefuseStaleTerm) {
            return Some(VoteRefusal::StaleTerm { theirs: term, mine: self.term });
        }
        if let Some(voted_for) = self.voted_for
            && voted_for != candidate
            && self.rules.on(Rule::VoteOncePerTerm)
        {
            return Some(VoteRefusal::AlreadyVoted { candidate: voted_for, term: self.term });
        }
        self.log_refusal(theirs)
    }

    /// Refuses candidates whose log is less up to date: the later last term wins, then the longer log (§5.4.1).
    pub(super) fn log_refusal(&self, theirs: (Term, LogIndex)) -> Option<VoteRefusal> {
        let mine = (self.log.last_term(), self.log.last_index());
        (theirs < mine && self.rules.on(Rule::CandidateLogUpToDate))
            .then_some(VoteRefusal::LogBehind { theirs, mine })
    }

    /// Handles the answer to a RequestVote.
    pub(super) fn receive_vote(
        &mut self,
        now: Micros,
        from: NodeId,
        term: Term,
        granted: bool,
        effects: &mut impl Effects,
    ) {
        if self.role != Role::Candidate {
            effects.tell(Event::TooLate { from, why: Lateness::NoCandidate { term } });
            return;
        }
        if !granted {
            self.ballot.refused.insert(from);
        } else if self.takes_grant(from, term, self.term, effects) {
            self.count_vote(now, from, effects);
        }
    }

    /// Whether a vote for `term` counts in an election for `wanted`. Each voter counts once, and late votes
    /// do not count (§5.2).
    pub(super) fn takes_grant(
        &self,
        from: NodeId,
        term: Term,
        wanted: Term,
        effects: &mut impl Effects,
    ) -> bool {
        let counts = term == wanted && !self.ballot.granted.contains(from)
            || !self.rules.on(Rule::CountVotersOfThisTerm);
        if !counts {
            effects.tell(Event::VoteNotCounted { from, term });
        }
        counts
    }

    /// Counts a vote. With a majority, the candidate becomes leader.
    pub(super) fn count_vote(&mut self, now: Micros, from: NodeId, effects: &mut impl Effects) {
        if self.add_to_ballot(from) {
            self.become_leader(now, effects);
        }
    }

    /// Adds a vote or pre-vote. Returns whether there is a majority now.
    pub(super) fn add_to_ballot(&mut self, from: NodeId) -> bool {
        self.ballot.granted.insert(from);
        // With the rule off, a repeated vote counts as that of one more voter.
        self.ballot.counted = if self.rules.on(Rule::CountVotersOfThisTerm) {
            self.ballot.granted
        } else {
            self.ballot.counted.with(self.configuration.all_voters().without(self.ballot.counted).lowest())
        };
        self.configuration.decided_by(self.ballot.counted, self.counts_too(), self.rules)
    }

    fn become_leader(&mut self, now: Micros, effects: &mut impl Effects) {
        self.role = Role::Leader;
        self.set_leader(Some(self.id), effects);
        self.make_room(now);
        self.reopen_configuration();
        self.watch_quorum(now);
        // A new leader has no lease. Its rounds can start from zero, because answers from other terms are ignored.
        self.forget_lease();
        effects.tell(Event::BecameLeader { term: self.term, votes: self.ballot.granted });
        self.count_own_entries(now, effects);
        if self.settings.no_op {
            self.propose(now, Payload::NO_OP, effects);
        } else {
            self.send_due_heartbeats(now, effects);
        }
    }
}
