//! Turns each step of a program into observations, with the help of its [`Layout`].
//!
//! A program with threads may handle a message several steps after it arrives. So the observations start from what a
//! replica sends.

use std::collections::BTreeMap;
use std::rc::Rc;

use crate::engine::message::{Answer, Content, Message, Names};
use crate::engine::process::Output;
use crate::engine::rpc::RpcKind;
use crate::observe::naming::deciding_line;
use crate::observe::observation::{Claim, Holders, Observation};
use crate::observe::state::{Lines, State, common_prefix};
use crate::observe::variables::Meaning;
use crate::observe::visibility::Need;
use crate::raft::NodeId;
use crate::rules::monitor::Monitor;
use crate::run::adapter::Stepped;
use crate::run::observer::Observer;
use crate::sim::Address;

use super::appends::only_response;
use super::entry::{Values, is_of_word};
use super::guess::stated_term;
use super::layout::Layout;
use super::reader::{Context, Reader};

/// A message of an election that was sent.
struct Posted {
    message: Rc<Message>,
    sender: NodeId,
    /// The sender's term at that time.
    term: i64,
    /// For a grant, the term of the request that it answers.
    asked_in: i64,
}

pub struct Inspector {
    pub layout: Layout,
    readers: Vec<Reader>,
    requests: Vec<Posted>,
    grants: Vec<Posted>,
    /// The term of the last request that each voter has received from each candidate.
    asked: BTreeMap<(NodeId, NodeId), i64>,
    /// Whether a replica has sent a client's request to another as it was. Such a request may have been anywhere.
    passes_requests_on: bool,
    /// Whether a replica has accepted an AppendEntries in a later step. We then cannot tell which request a response is for.
    accepts_late: bool,
}

impl Inspector {
    pub fn new(layout: Layout, names: &Names) -> Self {
        let readers = names.replicas.iter().map(|_| Reader::default()).collect();
        Self {
            layout,
            readers,
            requests: Vec::new(),
            grants: Vec::new(),
            asked: BTreeMap::new(),
            passes_requests_on: false,
            accepts_late: false,
        }
    }

    pub fn crashed(&mut self, id: NodeId) {
        self.readers[id.index()] = Reader::default();
    }

    pub fn observe(&mut self, id: NodeId, step: &Stepped<'_>, values: &Values, observer: &mut Observer) {
        let (reader, mut lines) = (&mut self.readers[id.index()], None);
        for output in step.output {
            if let Output::Variables { changes, place } = output {
                let (lines, context) = (
                    lines.get_or_insert_default(),
                    Context { own: id, layout: &self.layout, values, names: &observer.names },
                );
                for change in changes {
                    reader.take(change, place.as_ref(), lines, context);
                    reader.take_peer_indexes(change, place.as_ref(), context);
                }
            }
        }
        let mut seen = Vec::from_iter(reader.stored.drain(..).map(|value| Observation::Stored { value }));
        seen.extend(reader.tracked.drain(..).map(Observation::Tracks));
        self.observe_votes(id, step, lines.as_ref(), &mut seen);
        seen.extend(self.voted_ahead(id, step, lines.as_ref(), observer.monitor.state(id)));
        seen.extend(self.accepted(id, step, values));
        let after = &self.readers[id.index()].state;
        let mut receivers = step.sent.iter().flat_map(|message| &message.receivers);
        // A process may load its state at any time before it first sends something.
        seen.extend(receivers.clone().next().map(|_| Observation::Loaded));
        let responds = receivers.any(|to| matches!(to, Address::Replica(_)));
        seen.extend(after.term.filter(|_| responds).map(Observation::TermPromised));
        if let Some(lines) = lines {
            self.narrow_visibility(id, &mut observer.monitor);
            let state =
                State { leads: after.leads && observer.monitor.visibility.has(Need::ROLE), ..after.clone() };
            let before = observer.monitor.state(id);
            // Entries that a follower stores in an earlier step than it responds may still wait for the disk.
            if responds && !after.leads && common_prefix(&before.log, &state.log) < state.log.len() {
                seen.push(Observation::Acknowledged { entries: state.log.len() });
            }
            if let Some(term) =
                state.term.filter(|_| state.leads && !(before.leads && before.term == state.term))
            {
                seen.push(Observation::Leads {
                    term,
                    claim: Claim::Role,
                    place: lines.role.clone().or(lines.term.clone()),
                });
            }
            seen.extend(step.received.and_then(|message| handled_entries(message)));
            seen.push(Observation::StateChanged { state, lines });
        }
        seen.extend(self.sent_as_leader(id, step, &observer.monitor));
        self.passes_requests_on |=
            step.sent.iter().any(|message| matches!(message.sender, Some(Address::Client(_))));
        seen.extend(
            step.sent.iter().filter_map(|ok| self.answered_put(id, step, ok, values, &observer.monitor)),
        );
        observer.observe(step.at, id, seen);
    }

    /// Switches off what this step shows that we cannot follow, for the rest of the run.
    fn narrow_visibility(&self, id: NodeId, monitor: &mut Monitor) {
        let (before, after) = (monitor.state(id), &self.readers[id.index()].state);
        // A role that is read from the leader's address has outlasted a term. That address may only be stale.
        let is_stale =
            self.layout.leader.is_none() && before.leads && after.leads && before.term != after.term;
        let lacks_terms =
            self.layout.entry_term.is_some() && after.log.iter().any(|entry| entry.term.is_none());
        if lacks_terms || self.is_compaction(before, after, monitor) {
            monitor.visibility.lose(Need::LOG);
        }
        if is_stale {
            [Need::ROLE, Need::Leaders, Need::Votes]
                .into_iter()
                .for_each(|need| monitor.visibility.lose(need));
        }
    }

    /// Whether the step has dropped the head of the log, which a majority holds (§7). Indexes are unknown from then on.
    fn is_compaction(&self, before: &State, after: &State, monitor: &Monitor) -> bool {
        let (old, new) = (&before.log, &after.log);
        let Some(&head) = old.first().filter(|_| !new.starts_with(old)) else { return false };
        // No-ops and gets of one term look alike, so what a conflict leaves of the log can look like its old tail.
        if monitor.logs.follows_a_conflict(old, new) {
            return false;
        }
        // Entries without a value look alike, so a short tail may equal the head by chance.
        let unchanged = common_prefix(old, new).max(1);
        let is_shifted = (1..=old.len() - unchanged).any(|dropped| new.starts_with(&old[dropped..]));
        // Only committed entries are compacted.
        let has_committed = !self.layout.has(Meaning::CommitIndex) || before.commit.max(after.commit) > 0;
        has_committed
            && 2 * monitor.logs.holders(0, head) > self.readers.len()
            && (new.first() != Some(&head) || is_shifted)
    }

    fn observe_votes(
        &mut self,
        id: NodeId,
        step: &Stepped<'_>,
        lines: Option<&Lines>,
        seen: &mut Vec<Observation>,
    ) {
        let state = &self.readers[id.index()].state;
        let (Some(term), Some(votes)) = (state.term, &self.layout.votes) else { return };
        if let Some(request) = step.received.and_then(|message| find(&self.requests, message)) {
            self.asked.insert((id, request.sender), request.term);
        }
        if let Some(grant) = step.received.and_then(|message| find(&self.grants, message)) {
            let counted = |term| Observation::VoteCounted { voter: grant.sender, candidate: id, term };
            seen.extend([grant.term, grant.asked_in].map(counted));
        }
        for message in step.sent {
            let posted = |asked_in| Posted { message: Rc::clone(message), sender: id, term, asked_in };
            if votes.request.matches(message) {
                seen.push(Observation::Stands);
                self.requests.push(posted(term));
            } else if let (true, &[Address::Replica(candidate)]) =
                (votes.grant.matches(message), &message.receivers[..])
            {
                let asked_in = self.asked.get(&(id, candidate)).copied();
                self.grants.push(posted(asked_in.unwrap_or(term)));
                let is_noted = !self.layout.has(Meaning::VotedFor)
                    || self.layout.vote_is_flag
                    || state.vote == Some(candidate);
                if is_noted && asked_in == Some(term) && candidate != id {
                    let place = lines.and_then(|lines| lines.vote.clone()).or_else(|| deciding_line(message));
                    seen.push(Observation::VoteGranted { candidate, term, place, wrong_last_term: None });
                }
            }
        }
    }

    /// A grant for a term above the voter's own. The request, the new vote and the grant must all be in this step.
    fn voted_ahead(
        &self,
        id: NodeId,
        step: &Stepped<'_>,
        lines: Option<&Lines>,
        before: &State,
    ) -> Option<Observation> {
        let (state, votes) = (&self.readers[id.index()].state, self.layout.votes.as_ref()?);
        let candidate = state.vote.filter(|&vote| vote != id && before.vote != Some(vote))?;
        let request = find(&self.requests, step.received?).filter(|request| request.sender == candidate)?;
        // A thread may send a request of an earlier term than its replica has by then.
        let term =
            request.message.rpc.term.filter(|&term| term == request.term && Some(term) > state.term)?;
        let grant = only_response(step.sent, candidate).filter(|response| votes.grant.matches(response))?;
        let place = lines.and_then(|lines| lines.vote.clone()).or_else(|| deciding_line(grant));
        Some(Observation::VoteGrantedAhead { candidate, term, place })
    }

    /// An AppendEntries from a replica that does not have the role of leader. It may be late, from a term that it has won.
    fn sent_as_leader(&self, id: NodeId, step: &Stepped<'_>, monitor: &Monitor) -> Option<Observation> {
        let appends = self.layout.appends.as_ref().filter(|_| !self.readers[id.index()].state.leads)?;
        let message = step.sent.iter().find(|message| appends.is_own_request(message, id))?;
        if !monitor.visibility.has(Need::Leaders) || !monitor.visibility.has(Need::Votes) {
            return None;
        }
        // Nobody leads term 0, so such a message cannot disturb a follower.
        let term = appends.term_of(message).filter(|&term| term > 0)?;
        Some(Observation::Leads {
            term,
            claim: Claim::Rpc(message.name.clone()),
            place: deciding_line(message),
        })
    }

    fn accepted(&mut self, id: NodeId, step: &Stepped<'_>, values: &Values) -> Option<Observation> {
        let appends = self.layout.appends.as_ref()?;
        let sender = step.received.and_then(|message| message.sender);
        let is_late = |message: &Rc<Message>| {
            appends.accept.matches(message) && message.receivers.first() != sender.as_ref()
        };
        self.accepts_late |= step.sent.iter().any(is_late);
        let request = step.received.filter(|message| !self.accepts_late && appends.is_request(message))?;
        let Some(Address::Replica(leader)) = sender.filter(|&sender| sender != id.into()) else {
            return None;
        };
        let (response, leads) = (only_response(step.sent, leader)?, self.readers[id.index()].state.leads);
        appends.read(request, response, leads, values).map(Observation::Accepts)
    }

    fn answered_put(
        &self,
        id: NodeId,
        step: &Stepped<'_>,
        ok: &Message,
        values: &Values,
        monitor: &Monitor,
    ) -> Option<Observation> {
        let (Content::Answer(Answer::Ok(_)), [Address::Client(_)]) = (&ok.content, &ok.receivers[..]) else {
            return None;
        };
        let operations = monitor.history.operations();
        let put = &operations[monitor.history.operation_of(ok.request.as_ref()?)?];
        let value = put.request.value.as_ref()?;
        let sees_copies =
            monitor.visibility.has(Need::LOG) && !self.readers.iter().any(|reader| reader.has_cut_entry);
        // Other characters may be escaped in the text of an entry.
        let holders = if sees_copies && !value.is_empty() && value.chars().all(is_of_word) {
            Holders::Of(values.number(value)?)
        } else {
            // An ok in the very step in which a new put arrives cannot have waited for anyone.
            let is_new = put.tries == 1
                && id == put.to
                && operations.iter().filter(|other| other.request == put.request).count() == 1;
            let is_put = |message: &Rc<Message>| {
                message.request == ok.request && message.sender == Some(put.client.into())
            };
            (is_new && !self.passes_requests_on && step.received.is_some_and(is_put))
                .then_some(Holders::OnlyItself)?
        };
        Some(Observation::AnswersPut { put: put.request.clone(), holders, place: deciding_line(ok) })
    }
}

/// Comparing the type first keeps heartbeats from searching the whole list.
fn find<'a>(all: &'a [Posted], message: &Rc<Message>) -> Option<&'a Posted> {
    all.last().filter(|last| last.message.name == message.name)?;
    all.iter().rfind(|posted| Rc::ptr_eq(&posted.message, message))
}

/// Only a traced run has the line that this observation is for.
fn handled_entries(message: &Message) -> Option<Observation> {
    let (Some(_), Some(Address::Replica(sender))) = (&message.place, message.sender) else { return None };
    let term = stated_term(message).filter(|_| message.rpc.is_request(RpcKind::AppendEntries))?;
    Some(Observation::HandlesEntries { sender, term, place: deciding_line(message) })
}
