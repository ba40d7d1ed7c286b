//! Answers to clients (§8).

use crate::engine::message::{Answer, Content, Message, Names, Request};
use crate::json::Json;
use crate::raft::NodeSet;

use super::{Breach, Check, Conformance, Role};

/// A request that has reached the replica since its last restart.
pub struct Pending {
    pub id: String,
    pub request: Request,
    arrivals: u32,
    pub answers: u32,
    /// Whether the replica has led since the request arrived. Its log may then hold an entry that it never sent.
    pub may_be_logged: bool,
    /// Whether another leader has sent the replica this request's entry. Our replicas leave its id out, so a replica
    /// that stores their copy can no longer tell whose entry it is.
    pub was_sent_back: bool,
    /// The followers that have responded to the replica since the request first arrived.
    pub heard: NodeSet,
    commit_at_arrival: i64,
}

impl Conformance {
    pub(super) fn pending(&self, message: &Message) -> Option<usize> {
        let id = message.request.as_ref()?;
        self.requests.iter().rposition(|pending| pending.id == *id)
    }

    pub(super) fn note_request(&mut self, message: &Message, request: &Request) {
        if let Some(nth) = self.pending(message) {
            self.requests[nth].arrivals += 1;
        } else if let Some(id) = message.request.clone() {
            self.requests.push(Pending {
                id,
                request: request.clone(),
                arrivals: 1,
                answers: 0,
                may_be_logged: false,
                was_sent_back: false,
                heard: NodeSet::default(),
                commit_at_arrival: self.commit,
            });
        }
    }

    fn index_of(&self, Pending { id, request, .. }: &Pending) -> Option<i64> {
        let index = self.log.iter().position(|entry| match &request.value {
            // Our replicas pass entries on without the request's id.
            Some(value) => entry.is("put") && matches!(&entry.value, Some(Json::Text(held)) if held == value),
            None => entry.request.as_ref() == Some(id),
        });
        index.map(|index| index as i64)
    }

    /// Whether a get may have been committed in an entry without its id. A replica can remember the index instead.
    fn may_be_committed(&self, get: &Pending) -> bool {
        let key = Some(Json::Text(get.request.key.clone()));
        let committed = self.log.iter().take(self.commit as usize + 1);
        let mut since_arrival = committed.skip(get.commit_at_arrival as usize + 1);
        since_arrival.any(|entry| entry.is("get") && entry.key == key && entry.request.is_none())
    }

    pub(super) fn answer(&mut self, message: &Message, names: &Names) {
        let Some(nth) = self.pending(message) else { return };
        self.requests[nth].answers += 1;
        let pending = &self.requests[nth];
        let (op, is_put) = (pending.request.op(), pending.request.value.is_some());
        // §8 redirects to the most recent leader, even if its term is over.
        let leader = self
            .leader
            .or(self.last_leader)
            .filter(|&leader| leader != self.id)
            .map(|leader| names.of(leader));
        let breach = match &message.content {
            _ if pending.answers > pending.arrivals => Breach::AnsweredTwice { op },
            Content::Answer(Answer::Redirect(to)) if leader != Some(to) => {
                Breach::WrongRedirect { to: to.clone() }
            }
            Content::Answer(Answer::Ok(_)) => match self.index_of(pending) {
                Some(index) if index > self.commit => match self.term_at(index) {
                    Some(term) if self.role == Role::Leader && term < self.term => {
                        Breach::OldEntryAnswered { op, index, term }
                    }
                    _ => Breach::EarlyAnswer { op },
                },
                None if is_put => Breach::EarlyAnswer { op },
                None if !self.is_majority(pending.heard.len()) && !self.may_be_committed(pending) => {
                    Breach::UnconfirmedRead
                }
                _ => return,
            },
            _ => return,
        };
        self.fail(Check::Clients, breach);
    }

    /// `committed` is the commit index before this step.
    pub(super) fn check_waiting_clients(&mut self, committed: i64) {
        if committed == self.commit {
            return;
        }
        let is_due = |index: &i64| {
            (committed + 1..=self.commit).contains(index) && self.term_at(*index) == Some(self.term)
        };
        let mut unanswered = self.requests.iter().filter(|pending| pending.answers == 0);
        let left = unanswered
            .find_map(|pending| Some((pending.request.op(), self.index_of(pending).filter(is_due)?)));
        if let Some((op, index)) = left {
            self.fail(Check::Clients, Breach::ClientLeftWaiting { op, index });
        }
    }
}
