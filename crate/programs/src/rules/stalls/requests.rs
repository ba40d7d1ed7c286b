//! Finds requests that a replica receives while it is not the leader, and never answers. The CS 3700 clients do not
//! retry after silence, so each of these counts as a failure.
//!
//! Correct programs lose requests too: in a crash, in a leader that is replaced, or on the way to the leader. So a request
//! only counts if its replica stays up, does not lead, and sends nothing that may pass it on. That replica must also have
//! followed a leader for seconds since then.

use std::rc::Rc;

use crate::engine::message::{Content, Message, Request};
use crate::engine::process::{Key, Output, SourceLocation, VariableChange};
use crate::engine::rpc::RpcKind;
use crate::observe::history::History;
use crate::raft::{Micros, NodeId};
use crate::sim::{Address, ClientId};

/// A replica that has followed a leader this long has had every chance to redirect a client.
pub const TIME_TO_REDIRECT: Micros = Micros(3_000_000);

/// A replica follows a leader as long as its heartbeats are no further apart than this.
const LONGEST_SILENCE: Micros = Micros(1_000_000);

/// Each message is searched for the waiting requests, so their number is limited.
const MAX_WAITING: usize = 500;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct DroppedRequest {
    pub replica: NodeId,
    pub client: ClientId,
    pub request: Request,
    pub received_at: Micros,
    /// By this time, the replica had followed a leader for [`TIME_TO_REDIRECT`].
    pub overdue_at: Micros,
    /// Only a run that reports all variables and their lines knows this.
    pub last_handling: Option<Handling>,
}

/// A line has put a request into a list or a dictionary, or has taken it out.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Handling {
    pub at: Micros,
    pub variable: String,
    pub is_removal: bool,
    pub place: Option<Rc<SourceLocation>>,
}

/// What one replica did in one step.
pub struct ReplicaStep<'a> {
    pub at: Micros,
    pub replica: NodeId,
    pub received: Option<&'a Message>,
    pub sent: &'a [Rc<Message>],
    pub output: &'a [Output],
    /// The replica's term after the step, and whether its role says leader, if those variables are known.
    pub term: Option<i64>,
    pub leads: Option<bool>,
}

struct Waiting {
    id: String,
    client: ClientId,
    request: Request,
    received_at: Micros,
    overdue_at: Option<Micros>,
    /// The variables that hold the request, each with the key of its item.
    holders: Vec<(String, Key)>,
    last_handling: Option<Handling>,
}

#[derive(Default)]
struct Replica {
    waiting: Vec<Waiting>,
    may_lead: bool,
    following: Option<Following>,
}

#[derive(Clone, Copy)]
struct Following {
    since: Micros,
    last_heard: Micros,
}

pub struct RequestWatch {
    replicas: Vec<Replica>,
}

/// Whether a text has this id, and not just a longer one that contains it.
fn mentions(text: &str, id: &str) -> bool {
    text.match_indices(id).any(|(start, _)| {
        let is_of_id = |letter: char| letter.is_ascii_alphanumeric();
        !text[..start].ends_with(is_of_id) && !text[start + id.len()..].starts_with(is_of_id)
    })
}

/// Whether a message may be the way in which a follower asks its leader to serve a request.
fn may_pass_on(message: &Message) -> bool {
    let is_for_replica = message.receivers.iter().any(|to| matches!(to, Address::Replica(_)));
    let is_of_election = matches!(message.rpc.kind, RpcKind::RequestVote | RpcKind::PreVote);
    is_for_replica && !message.rpc.is_response && !is_of_election
}

impl RequestWatch {
    pub fn new(replicas: usize) -> Self {
        Self { replicas: (0..replicas).map(|_| Replica::default()).collect() }
    }

    pub fn crashed(&mut self, replica: NodeId) {
        let own = &mut self.replicas[replica.index()];
        own.excuse_waiting();
        own.may_lead = false;
        own.following = None;
    }

    pub fn take(&mut self, step: &ReplicaStep<'_>, history: &History) {
        let own = &mut self.replicas[step.replica.index()];
        if let Some(message) = step.received {
            own.receive(message, step, history);
        }
        for output in step.output {
            let Output::Variables { changes, place } = output else { continue };
            for waiting in &mut own.waiting {
                for change in changes {
                    waiting.follow(step.at, change, place.as_ref());
                }
            }
        }
        own.follow_role(step);
        for message in step.sent {
            self.take_sent(step.replica, message);
        }
    }

    fn take_sent(&mut self, from: NodeId, message: &Message) {
        if let (Content::Answer(_), Some(id), [Address::Client(_)]) =
            (&message.content, &message.request, &message.receivers[..])
        {
            // A replica may answer a request that another one has received.
            for replica in &mut self.replicas {
                replica.waiting.retain(|waiting| waiting.id != *id);
            }
            return;
        }
        let own = &mut self.replicas[from.index()];
        if may_pass_on(message) {
            own.excuse_waiting();
        }
        own.waiting.retain(|waiting| !mentions(&message.text, &waiting.id));
    }

    /// The requests that are overdue and still have no answer, in the order in which they became overdue.
    pub fn dropped(&self) -> Vec<DroppedRequest> {
        let mut all = Vec::new();
        for (id, replica) in (0..).zip(&self.replicas) {
            for waiting in &replica.waiting {
                let Some(overdue_at) = waiting.overdue_at else { continue };
                all.push(DroppedRequest {
                    replica: NodeId(id),
                    client: waiting.client,
                    request: waiting.request.clone(),
                    received_at: waiting.received_at,
                    overdue_at,
                    last_handling: waiting.last_handling.clone(),
                });
            }
        }
        all.sort_by_key(|one| (one.overdue_at, one.received_at));
        all
    }
}

impl Replica {
    /// Forgets the requests that a correct program could lose from here on.
    fn excuse_waiting(&mut self) {
        self.waiting.retain(|waiting| waiting.overdue_at.is_some());
    }

    fn receive(&mut self, message: &Message, step: &ReplicaStep<'_>, history: &History) {
        let is_stale = message.rpc.term.zip(step.term).is_some_and(|(theirs, own)| theirs < own);
        if message.rpc.is_from_leader() && !is_stale {
            let since = self.following_since(step.at).unwrap_or(step.at);
            self.following = Some(Following { since, last_heard: step.at });
            self.note_overdue(since, step.at);
        }
        let (Content::Request(request), Some(id)) = (&message.content, &message.request) else { return };
        let Some(operation) = history.operation_of(id).map(|nth| &history.operations()[nth]) else { return };
        // A request that another replica has passed on is that replica's to answer.
        let is_own = operation.is_open && operation.to == step.replica && !id.is_empty();
        if is_own && !self.may_lead && self.waiting.len() < MAX_WAITING {
            self.waiting.push(Waiting {
                id: id.clone(),
                client: operation.client,
                request: request.clone(),
                received_at: step.at,
                overdue_at: None,
                holders: Vec::new(),
                last_handling: None,
            });
        }
    }

    fn following_since(&self, now: Micros) -> Option<Micros> {
        let following = self.following?;
        (now <= following.last_heard.after(LONGEST_SILENCE)).then_some(following.since)
    }

    /// Without a variable for the role, a replica may lead until it sends a message that does not claim so.
    fn follow_role(&mut self, step: &ReplicaStep<'_>) {
        let claims =
            |message: &Rc<Message>| message.rpc.is_from_leader() || message.leader == Some(step.replica);
        if step.leads == Some(true) || step.sent.iter().any(claims) {
            self.may_lead = true;
        } else if step.leads == Some(false) || !step.sent.is_empty() {
            self.may_lead = false;
        }
        if self.may_lead {
            self.excuse_waiting();
        }
        if self.may_lead || step.sent.iter().any(|message| message.rpc.is_request(RpcKind::RequestVote)) {
            self.following = None;
        }
    }

    /// The replica has followed a leader from `since` until `now`.
    fn note_overdue(&mut self, since: Micros, now: Micros) {
        for waiting in &mut self.waiting {
            if now >= since.max(waiting.received_at).after(TIME_TO_REDIRECT) {
                waiting.overdue_at.get_or_insert(now);
            }
        }
    }
}

impl Waiting {
    fn follow(&mut self, at: Micros, change: &VariableChange, place: Option<&SourceLocation>) {
        let is_held = |holders: &[(String, Key)]| holders.iter().any(|(name, _)| *name == change.name);
        let was_held = is_held(&self.holders);
        let is_replaced = |key: &Key| {
            let is_past_end = matches!(*key, Key::Index(index) if Some(index) >= change.size);
            change.whole
                || change.size.is_none()
                || is_past_end
                || change.items.iter().any(|(own, _)| own == key)
        };
        self.holders.retain(|(name, key)| *name != change.name || !is_replaced(key));
        for (key, text) in &change.items {
            let Some(text) = text else { continue };
            let name = if let Key::Name(name) = key { name.as_str() } else { "" };
            // A variable with the key MID is the message that is being handled, and no place where requests wait.
            let is_message = name.trim_matches(['\'', '"']) == "MID";
            if !is_message && (mentions(text, &self.id) || mentions(name, &self.id)) {
                self.holders.push((change.name.clone(), key.clone()));
            }
        }
        if is_held(&self.holders) != was_held {
            let place = place.cloned().map(Rc::new);
            self.last_handling =
                Some(Handling { at, variable: change.name.clone(), is_removal: was_held, place });
        }
    }
}
