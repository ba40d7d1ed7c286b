//! Records which message led to which in a run, without their bodies. Milestones and causes are judged from this, since
//! an unfinished program often lacks the variables that the monitor needs.

use std::collections::BTreeMap;
use std::rc::{Rc, Weak};

use crate::engine::message::{Answer, Content, Message};
use crate::engine::process::{Failure, Output};
use crate::engine::rpc::RpcKind;
use crate::json::Json;
use crate::observe::history::History;
use crate::observe::naming::letters;
use crate::raft::{Micros, NodeId, NodeSet};
use crate::run::adapter::Stepped;
use crate::sim::Address;

/// A longer run gets no explanation, so that memory stays bounded.
const MAX_RECORDS: usize = 1_000_000;
const MAX_NAME_LENGTH: usize = 40;

/// The values of the CS 3700 clients have this many characters.
pub const VALUE_LENGTH: usize = 32;

/// Those characters are random, so no encoding makes a value shorter than this.
const MIN_ENCODED_LENGTH: usize = 16;

#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Input {
    /// The process starts, or a wait times out.
    Timer,
    /// An index into [`Transcript::messages`].
    Message(usize),
    /// An index into [`Transcript::attempts`].
    Request(usize),
}

pub struct StepRecord {
    pub at: Micros,
    pub replica: NodeId,
    pub input: Input,
    /// When the replica wants to wake up, unless a message arrives first.
    pub wake: Micros,
    /// Indexes into [`Transcript::messages`].
    pub sent: std::ops::Range<usize>,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Purpose {
    ToReplicas,
    Ok,
    Redirect,
    Fail,
    /// A hello, or a message without a valid receiver.
    Other,
}

pub struct MessageRecord {
    pub step: usize,
    pub at: Micros,
    pub from: NodeId,
    pub name: String,
    pub purpose: Purpose,
    pub receivers: usize,
    /// Whether one of those is a replica that had not said hello yet.
    pub precedes_hello: bool,
    /// In bytes.
    pub length: usize,
    /// Whether a field may hold a value, in any encoding.
    pub has_room_for_value: bool,
    /// Whether its field `value` is a string.
    pub has_text_value: bool,
    pub leader: Option<NodeId>,
    /// Whether it has the MID of a request.
    pub has_request: bool,
    /// These three are guessed from names, and from the message that led to this one.
    pub is_of_election: bool,
    pub is_response: bool,
    pub refuses: bool,
    /// Whether its sender acts as the leader with it.
    pub is_claim: bool,
    /// The steps in which it arrived.
    pub arrivals: Vec<usize>,
}

/// A request under one MID. A client makes another attempt after each `redirect` or `fail`.
pub struct Attempt {
    /// An index into the history's operations.
    pub operation: usize,
    pub step: usize,
    /// The first answer, as an index into [`Transcript::messages`].
    pub answer: Option<usize>,
}

pub struct ErrorRecord {
    pub step: usize,
    pub failure: Failure,
    /// False if only one thread has ended.
    pub is_fatal: bool,
    pub is_stuck: bool,
}

#[derive(Default)]
pub struct Transcript {
    pub now: Micros,
    /// In real time, we do not see a replica wake up, and which message led to which is a guess.
    pub is_real_time: bool,
    pub steps: Vec<StepRecord>,
    pub messages: Vec<MessageRecord>,
    pub attempts: Vec<Attempt>,
    /// The attempts of each operation.
    pub attempts_of: BTreeMap<usize, Vec<usize>>,
    /// The answers to requests that already had one.
    pub repeated_answers: Vec<usize>,
    pub errors: Vec<ErrorRecord>,
    pub crashes: Vec<(Micros, NodeId)>,
    /// The larger side of the run's first partition; empty until then.
    pub majority_side: NodeSet,
    /// The replicas that have said hello so far.
    greeted: NodeSet,
    /// The step in which each replica first received a message with each value in it.
    receipts: BTreeMap<String, BTreeMap<NodeId, usize>>,
    /// The same for messages from replicas alone.
    copies: BTreeMap<String, BTreeMap<NodeId, usize>>,
    attempt_by_id: BTreeMap<String, usize>,
    /// The weak reference keeps another message from getting the same address.
    in_flight: BTreeMap<*const Message, (Weak<Message>, usize)>,
}

fn denies_vote(response: &Message) -> bool {
    let Json::Object(fields) = &response.fields else { return false };
    fields.iter().any(|(name, value)| {
        let name = name.to_lowercase();
        matches!(value, Json::Flag(false)) && name.contains("vote") && !name.contains("pre")
    })
}

/// Recognizes a request for votes whose type does not say so.
fn names_candidate(message: &Message) -> bool {
    let Json::Object(fields) = &message.fields else { return false };
    let has_field = fields.iter().any(|(name, _)| letters(name).contains("candidate"));
    let name = letters(&message.name).replace("rpc", "");
    has_field || name.contains("candida") || ["request", "rv"].contains(&name.as_str())
}

fn has_room_for_value(message: &Message) -> bool {
    let Json::Object(fields) = &message.fields else { return true };
    fields.iter().any(|(name, value)| match value {
        _ if name.len() >= VALUE_LENGTH => true,
        // Many programs put a UUID here, which has up to 36 characters.
        Json::Text(text) if name == "MID" => text.len() > 36,
        Json::Text(text) => name != "type" && text.len() >= MIN_ENCODED_LENGTH,
        Json::List(items) => !items.is_empty(),
        Json::Object(items) => !items.is_empty(),
        _ => false,
    })
}

impl Transcript {
    pub fn is_full(&self) -> bool {
        self.steps.len() + self.messages.len() >= MAX_RECORDS
    }

    pub fn receipt(&self, replica: NodeId, value: &str) -> Option<Micros> {
        let &step = self.receipts.get(value)?.get(&replica)?;
        Some(self.steps[step].at)
    }

    /// The step in which each replica first received this value from another replica, the earliest first.
    pub fn first_copies(&self, value: &str) -> Vec<usize> {
        let mut steps =
            Vec::from_iter(self.copies.get(value).into_iter().flat_map(BTreeMap::values).copied());
        steps.sort_unstable();
        steps
    }

    pub fn add(&mut self, step: &Stepped<'_>, history: &History) {
        let request = step.received.and_then(|message| message.request.as_deref());
        self.add_with_operation(step, request.and_then(|id| history.operation_of(id)), history);
    }

    /// `operation` belongs to the request that the step has received. The history forgets that after a redirect.
    pub fn add_with_operation(&mut self, step: &Stepped<'_>, operation: Option<usize>, history: &History) {
        let Address::Replica(replica) = step.process else { return };
        if self.is_full() {
            return;
        }

        let mut input = Input::Timer;
        if let Some(message) = step.received {
            input = self.add_arrival(message, operation, history);
            self.add_receipts(replica, input, &message.text);
        }

        let first = self.messages.len();
        for message in step.sent {
            self.add_sent(step.at, replica, input, message);
        }

        for output in step.output {
            if let Output::Error(failure) | Output::Exit(failure) | Output::Stuck(failure) = output {
                let is_fatal = !matches!(output, Output::Error(_));
                if is_fatal || self.errors.is_empty() {
                    self.errors.push(ErrorRecord {
                        step: self.steps.len(),
                        failure: failure.clone(),
                        is_fatal,
                        is_stuck: matches!(output, Output::Stuck(_)),
                    });
                }
            }
        }

        self.steps.push(StepRecord {
            at: step.at,
            replica,
            input,
            wake: step.wake,
            sent: first..self.messages.len(),
        });
        if self.steps.len().is_multiple_of(1_000) {
            self.in_flight.retain(|_, (message, _)| message.strong_count() > 0);
        }
    }

    fn add_arrival(&mut self, message: &Rc<Message>, operation: Option<usize>, history: &History) -> Input {
        let step = self.steps.len();
        if let Some(&(_, sent)) = self.in_flight.get(&Rc::as_ptr(message)) {
            self.messages[sent].arrivals.push(step);
            return Input::Message(sent);
        }

        let id = message.request.clone().unwrap_or_default();
        let Some(operation) = operation else { return Input::Timer };
        if let Some(value) = &history.operations()[operation].request.value {
            self.receipts.entry(value.clone()).or_default();
        }

        let attempt = self.attempts.len();
        self.attempts.push(Attempt { operation, step, answer: None });
        self.attempts_of.entry(operation).or_default().push(attempt);
        self.attempt_by_id.insert(id, attempt);
        Input::Request(attempt)
    }

    fn add_receipts(&mut self, replica: NodeId, input: Input, text: &str) {
        let words = text.split(|letter: char| !letter.is_ascii_alphanumeric());
        for word in words.filter(|word| word.len() == VALUE_LENGTH) {
            if let Some(receivers) = self.receipts.get_mut(word) {
                receivers.entry(replica).or_insert(self.steps.len());
                if matches!(input, Input::Message(_)) {
                    self.copies.entry(word.into()).or_default().entry(replica).or_insert(self.steps.len());
                }
            }
        }
    }

    fn add_sent(&mut self, at: Micros, from: NodeId, input: Input, message: &Rc<Message>) {
        let number = self.messages.len();
        let purpose = match (message.receivers.first(), &message.content) {
            (Some(Address::Replica(_)), _) => Purpose::ToReplicas,
            (Some(_), Content::Answer(Answer::Ok(_))) => Purpose::Ok,
            (Some(_), Content::Answer(Answer::Redirect(_))) => Purpose::Redirect,
            (Some(_), _) => Purpose::Fail,
            (None, _) => Purpose::Other,
        };

        let attempt = message.request.as_ref().and_then(|id| self.attempt_by_id.get(id)).copied();
        match (purpose, attempt) {
            (Purpose::ToReplicas, _) => {
                self.in_flight.insert(Rc::as_ptr(message), (Rc::downgrade(message), number));
            }
            (Purpose::Other, _) | (_, None) => {}
            (_, Some(attempt)) if self.attempts[attempt].answer.is_some() => {
                self.repeated_answers.push(number);
            }
            (_, Some(attempt)) => self.attempts[attempt].answer = Some(number),
        }

        let cause = if let Input::Message(cause) = input { Some(&self.messages[cause]) } else { None };
        let answered = cause.filter(|cause| !cause.is_response && message.receivers == [cause.from.into()]);
        let is_unnamed = message.rpc.kind == RpcKind::Other && matches!(message.content, Content::Other);
        let answers_candidate = (is_unnamed || message.rpc.kind == RpcKind::RequestVote)
            && answered.is_some_and(|cause| cause.is_of_election && cause.name != message.name);
        let answers_leader = answered.is_some_and(|cause| cause.is_claim);
        let is_response = message.rpc.is_response || answers_candidate || (is_unnamed && answers_leader);
        let is_of_election = matches!(message.rpc.kind, RpcKind::RequestVote | RpcKind::PreVote)
            || answers_candidate
            || (is_unnamed && !is_response && names_candidate(message));

        // Some candidates and followers name themselves as the leader, and some leaders leave the field at FFFF.
        let is_about_votes = is_of_election && !message.name.to_lowercase().contains("elected");
        let is_reply = is_response && answers_leader;
        let is_claim = match message.leader {
            Some(leader) => leader == from && !is_about_votes && !is_reply && purpose != Purpose::Other,
            None => message.rpc.is_from_leader() && !cause.is_some_and(|cause| cause.is_claim),
        };

        if message.name == "hello" {
            self.greeted.insert(from);
        }
        let is_unknown = |to: &Address| matches!(*to, Address::Replica(id) if !self.greeted.contains(id));

        self.messages.push(MessageRecord {
            step: self.steps.len(),
            at,
            from,
            name: message.name.chars().take(MAX_NAME_LENGTH).collect(),
            purpose,
            receivers: message.receivers.len(),
            precedes_hello: message.receivers.iter().any(is_unknown),
            leader: message.leader,
            length: message.text.len(),
            has_room_for_value: has_room_for_value(message),
            has_text_value: matches!(message.fields.get("value"), Some(Json::Text(_))),
            has_request: attempt.is_some(),
            is_of_election,
            is_response,
            refuses: message.rpc.refuses() || (is_of_election && is_response && denies_vote(message)),
            is_claim,
            arrivals: Vec::new(),
        });
    }
}
