//! What the texts of the bundled steps ask for beyond Figure 2 (`web/src/grading/step-texts.md`).
//!
//! These rules count on the starter's code around the part that a student writes, so "All of it" leaves them off.

use std::rc::Rc;

use crate::engine::message::{Answer, Content, Message, Names};
use crate::json::Json;

use super::{Breach, Check, Conformance, Earlier, Role, number};

impl Conformance {
    /// Looks at a whole step, after the other checks have followed it.
    pub(super) fn check_conventions(
        &mut self,
        before: &Earlier,
        received: Option<&Message>,
        sent: &[Rc<Message>],
        names: &Names,
    ) {
        if !self.checks.contains(&Check::Conventions) {
            return;
        }
        let is_from_leader = received
            .is_some_and(|message| message.name == "AppendEntries" && number(message, "term") >= before.term);
        let breach = (self.wrong_election(before, received, sent))
            .or_else(|| sent.iter().find_map(|message| self.wrong_field(before, message, names)))
            .or_else(|| self.wrong_redirect(before, received?, sent))
            .or_else(|| is_from_leader.then(|| self.forgotten_request(before, sent)).flatten())
            .or_else(|| sent.iter().find_map(|message| self.wrong_answer(message)));
        if let Some(breach) = breach {
            self.fail(Check::Conventions, breach);
        }
        if is_from_leader {
            self.redirected.clear();
        }
        let redirects = sent.iter().filter(|message| is_redirect(message));
        self.redirected.extend(redirects.flat_map(|message| &message.receivers));
        if self.role == Role::Leader {
            self.requests.iter_mut().for_each(|pending| pending.may_be_logged = true);
        }
    }

    fn wrong_election(
        &self,
        before: &Earlier,
        received: Option<&Message>,
        sent: &[Rc<Message>],
    ) -> Option<Breach> {
        let term = self.term;
        if self.role == Role::Candidate && term != before.term {
            let requests = || sent.iter().filter(|message| message.name == "RequestVote");
            let peer = self
                .peers
                .iter()
                .find(|&peer| !requests().any(|request| request.receivers.contains(&peer.into())))?;
            return Some(Breach::PeerNotAsked { term, peer });
        }
        if self.role != Role::Leader || received?.name != "RequestVoteResponse" {
            return None;
        }
        if before.role == Role::Leader {
            // The starter appends a no-op whenever it becomes leader.
            let has_no_op =
                self.log.iter().skip(before.last_index as usize + 1).any(|entry| entry.is("no_op"));
            return has_no_op.then_some(Breach::ElectedTwice { term });
        }
        let said = number(sent.iter().find(|message| message.name == "AppendEntries")?, "prevLogIndex");
        (said < before.last_index).then_some(Breach::WrongNextIndex { said, right: before.last_index })
    }

    fn wrong_field(&self, before: &Earlier, message: &Message, names: &Names) -> Option<Breach> {
        let has_own_id =
            || matches!(message.fields.get("leaderId"), Some(Json::Text(id)) if id == names.of(self.id));
        if message.name == "AppendEntries" && !has_own_id() {
            return Some(Breach::Malformed { message: message.name.clone(), field: "leaderId" });
        }
        // In a step that changes the leader, the replica may send before or after it notes the change.
        let is_settled = (self.term, self.leader) == (before.term, before.leader);
        (is_settled && message.leader != self.leader).then(|| Breach::WrongLeader {
            message: message.name.clone(),
            said: message.leader,
            right: self.leader,
        })
    }

    /// A follower redirects a client once between two AppendEntries. If the client comes back, the leader may be dead.
    fn wrong_redirect(&self, before: &Earlier, received: &Message, sent: &[Rc<Message>]) -> Option<Breach> {
        let Content::Request(request) = &received.content else { return None };
        let leader = before.leader.filter(|&leader| leader != self.id && self.leader == Some(leader))?;
        let is_back = self.redirected.contains(&received.sender?);
        let is_redirected =
            sent.iter().any(|message| is_redirect(message) && message.request == received.request);
        match (is_back, is_redirected) {
            (false, false) => Some(Breach::NotRedirected { op: request.op(), leader }),
            (true, true) => Some(Breach::RedirectedAgain),
            _ => None,
        }
    }

    /// A request that the replica should have answered or redirected, now that it has heard from the leader.
    fn forgotten_request(&self, before: &Earlier, sent: &[Rc<Message>]) -> Option<Breach> {
        let leader = self.leader?;
        self.requests.iter().find_map(|pending| {
            let (op, is_unanswered) = (pending.request.op(), pending.answers == 0);
            if !pending.may_be_logged {
                return is_unanswered.then_some(Breach::NotRetried { op, leader });
            }
            // After a redirect the client asks again, and its put is applied twice.
            let is_redirected = sent
                .iter()
                .any(|message| is_redirect(message) && message.request.as_ref() == Some(&pending.id));
            if !is_unanswered && (!is_redirected || pending.was_sent_back) {
                return None;
            }
            let index = self
                .index_with_id(&pending.id)
                .filter(|index| (before.commit + 1..=self.commit).contains(index))?;
            Some(Breach::CommittedButUnanswered { op, index })
        })
    }

    fn wrong_answer(&self, message: &Message) -> Option<Breach> {
        let said = match &message.content {
            Content::Answer(Answer::Fail) => return Some(Breach::RequestFailed),
            Content::Answer(Answer::Ok(said)) => said,
            _ => return None,
        };
        let get =
            Some(&self.requests[self.pending(message)?]).filter(|pending| pending.request.value.is_none())?;
        let (index, key) = (self.index_with_id(&get.id)?, Some(Json::Text(get.request.key.clone())));
        let value_at = |index: i64| {
            let put =
                self.log.iter().take(index as usize + 1).rfind(|entry| entry.is("put") && entry.key == key);
            if let Some(Json::Text(value)) = put.and_then(|put| put.value.as_ref()) {
                value.as_str()
            } else {
                ""
            }
        };
        // A replica may apply all that is committed before it answers.
        let is_right = (index..=self.commit.max(index)).any(|applied| value_at(applied) == said);
        (!is_right).then(|| Breach::WrongValue { index, said: said.clone(), right: value_at(index).into() })
    }

    fn index_with_id(&self, id: &str) -> Option<i64> {
        self.log.iter().position(|entry| entry.request.as_deref() == Some(id)).map(|index| index as i64)
    }
}

const fn is_redirect(message: &Message) -> bool {
    matches!(message.content, Content::Answer(Answer::Redirect(_)))
}
