//! PreVote (dissertation §9.6): a replica starts an election only if it could win.
//!
//! Without it, a partitioned replica raises its term with every timeout, and deposes a healthy leader when it returns.

use crate::raft::effect::Effects;
use crate::raft::election::RequestVote;
use crate::raft::event::{Event, Lateness, Role, VoteRefusal};
use crate::raft::message::Message;
use crate::raft::node::Node;
use crate::raft::rule::Rule;
use crate::raft::types::{Micros, NodeId, Term};

impl Node {
    /// Asks whether this node would win an election in the next term. Nobody's persistent state changes.
    pub(in crate::raft) fn start_pre_vote(&mut self, now: Micros, effects: &mut impl Effects) {
        if !self.try_become_candidate(Role::PreCandidate, now, effects) {
            return;
        }
        effects.tell(Event::BecamePreCandidate { term: self.current_term.next() });

        self.request_pre_votes(now, effects);
        self.count_pre_vote(now, self.id, effects);
    }

    pub(in crate::raft) fn request_pre_votes(&mut self, now: Micros, effects: &mut impl Effects) {
        for to in self.start_vote_attempt(now) {
            let request = Message::PreVote {
                asked: self.current_term.next(),
                last_index: self.log.last_index(),
                last_term: self.log.last_term(),
            };
            effects.send(to, request, None);
        }
    }

    /// Handles a PreVote. Its term is the one that the sender would start.
    #[inline(never)]
    pub(in crate::raft) fn handle_pre_vote(
        &mut self,
        now: Micros,
        request: RequestVote,
        effects: &mut impl Effects,
    ) {
        let candidate = request.candidate_id;
        let decision = self.check_pre_vote_request(now, request);

        match decision {
            Ok(()) => effects.tell(Event::PreVoteGranted { to: candidate, term: request.term }),
            Err(why) => effects.tell(Event::PreVoteRefused { to: candidate, why }),
        }

        // A sender in an earlier term needs our reply to learn the current one. Without it, elections can stall.
        let is_stale = matches!(decision, Err(VoteRefusal::StaleTerm { .. }));
        if is_stale && !self.rules.on(Rule::AnswerStalePreVote) {
            return;
        }

        let response = Message::PreVoteAnswer {
            term: self.current_term,
            asked: request.term,
            granted: decision.is_ok(),
        };
        self.reply(candidate, response, effects);
    }

    /// Decides whether we would vote for a candidate. This promises nothing, so votedFor plays no part.
    fn check_pre_vote_request(&self, now: Micros, request: RequestVote) -> Result<(), VoteRefusal> {
        if request.term <= self.current_term {
            return Err(VoteRefusal::StaleTerm { theirs: request.term.previous(), mine: self.current_term });
        }
        if self.may_have_live_leader(now) {
            return Err(VoteRefusal::LeaderAlive { leader: self.leader });
        }

        self.check_log_up_to_date(request)
    }

    /// Handles the response to a PreVote for the term `asked`.
    #[inline(never)]
    pub(in crate::raft) fn handle_pre_vote_response(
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
            self.election.rejected.insert(from);
            return;
        }
        if !self.is_new_vote(from, asked, self.current_term.next()) {
            effects.tell(Event::VoteNotCounted { from, term: asked });
            return;
        }

        self.count_pre_vote(now, from, effects);
    }

    /// Counts a pre-vote. With a majority, the real election starts.
    fn count_pre_vote(&mut self, now: Micros, from: NodeId, effects: &mut impl Effects) {
        self.record_vote(from);

        if self.is_quorum(self.election.counted) {
            self.start_election(now, false, effects);
        }
    }
}
