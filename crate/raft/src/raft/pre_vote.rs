//! PreVote (dissertation §9.6): a replica starts an election only if it could win. So a replica that was cut
//! off returns in the term in which it left, and does not depose the leader.

use super::effect::Effects;
use super::event::{Event, Lateness, Role, VoteRefusal};
use super::message::Message;
use super::node::Node;
use super::rule::Rule;
use super::types::{LogIndex, Micros, NodeId, Term};

impl Node {
    /// Tries to become leader. With PreVote on, the election starts only after a majority has said that it
    /// would vote for this node.
    pub(super) fn campaign(&mut self, now: Micros, effects: &mut impl Effects) {
        if self.settings.pre_vote {
            self.start_pre_vote(now, effects);
        } else {
            self.start_election(now, false, effects);
        }
    }

    /// Asks whether this node would win an election. Neither this node nor the voters change anything that
    /// must survive a crash.
    fn start_pre_vote(&mut self, now: Micros, effects: &mut impl Effects) {
        if !self.stand_as(Role::PreCandidate, now, effects) {
            return;
        }
        let asked = self.term.next();
        effects.tell(Event::BecamePreCandidate { term: asked });

        self.request_pre_votes(now, effects);
        self.count_pre_vote(now, self.id, effects);
    }

    pub(super) fn request_pre_votes(&mut self, now: Micros, effects: &mut impl Effects) {
        let (last_index, last_term) = (self.log.last_index(), self.log.last_term());
        for to in self.whom_to_ask(now) {
            let message = Message::PreVote { asked: self.term.next(), last_index, last_term };
            effects.send(to, message, None);
        }
    }

    /// Answers a PreVote for the term `asked`. `theirs` is the term and index of the candidate's last entry.
    #[inline(never)]
    pub(super) fn answer_pre_vote(
        &mut self,
        now: Micros,
        candidate: NodeId,
        asked: Term,
        theirs: (Term, LogIndex),
        effects: &mut impl Effects,
    ) {
        let refusal = self.pre_vote_refusal(now, asked, theirs);
        effects.tell(match refusal {
            Some(why) => Event::PreVoteRefused { to: candidate, why },
            None => Event::PreVoteGranted { to: candidate, term: asked },
        });
        let stale = matches!(refusal, Some(VoteRefusal::StaleTerm { .. }));
        if stale && !self.rules.on(Rule::AnswerStalePreVote) {
            return;
        }
        let granted = refusal.is_none();
        self.answer(candidate, Message::PreVoteAnswer { term: self.term, asked, granted }, effects);
    }

    fn pre_vote_refusal(&self, now: Micros, asked: Term, theirs: (Term, LogIndex)) -> Option<VoteRefusal> {
        if asked <= self.term {
            return Some(VoteRefusal::StaleTerm { theirs: asked.previous(), mine: self.term });
        }
        if self.may_hear_leader(now) {
            return Some(VoteRefusal::LeaderAlive { leader: self.leader });
        }
        self.log_refusal(theirs)
    }

    /// Handles the answer to a PreVote for the term `asked`.
    #[inline(never)]
    pub(super) fn receive_pre_vote_answer(
        &mut self,
        now: Micros,
        from: NodeId,
        asked: Term,
        granted: bool,
        effects: &mut impl Effects,
    ) {
        if self.role != Role::PreCandidate {
            effects.tell(Event::TooLate { from, why: Lateness::NoPreCandidate { asked } });
            return;
        }
        if !granted {
            self.ballot.refused.insert(from);
        } else if self.takes_grant(from, asked, self.term.next(), effects) {
            self.count_pre_vote(now, from, effects);
        }
    }

    /// Counts a pre-vote. With a majority, the election starts.
    fn count_pre_vote(&mut self, now: Micros, from: NodeId, effects: &mut impl Effects) {
        if self.add_to_ballot(from) {
            self.start_election(now, false, effects);
        }
    }
}
