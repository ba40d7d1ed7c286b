//! Guesses the steps of replicas that ran in real time, so that their run gets a transcript too.
//!
//! We only see when a datagram is passed to a replica, and when one comes back. In doubt, a message belongs to its
//! sender's latest step. An earlier step would make it look as if the replica had answered without waiting.

use std::rc::Rc;

use crate::engine::message::{Answer, Content, Message};
use crate::engine::process::{Failure, Output};
use crate::observe::history::History;
use crate::raft::{Micros, NodeId, NodeSet};
use crate::run::adapter::Stepped;

use super::transcript::Transcript;

/// Any other message than a response follows from a timer, if nothing has arrived for this long.
const LONGEST_STEP: Micros = Micros(50_000);

/// How many steps of all replicas can lie between a request and its response.
const MAX_STEPS_BACK: usize = 200;

struct LiveStep {
    at: Micros,
    replica: NodeId,
    received: Option<Rc<Message>>,
    /// Set if a client has sent `received`.
    operation: Option<usize>,
    sent: Vec<Rc<Message>>,
    output: Vec<Output>,
}

impl LiveStep {
    const fn new(at: Micros, replica: NodeId, received: Option<Rc<Message>>) -> Self {
        Self { at, replica, received, operation: None, sent: Vec::new(), output: Vec::new() }
    }

    fn is_answered_by(&self, message: &Message) -> bool {
        let Some(received) = &self.received else { return false };

        match message.content {
            Content::Answer(Answer::Ok(_)) => false,
            Content::Answer(_) => received.request == message.request,
            _ => {
                message.rpc.is_response
                    && !received.rpc.is_response
                    && message.receivers == received.sender.as_slice()
            }
        }
    }
}

#[derive(Default)]
pub struct LiveSteps(Vec<LiveStep>);

impl LiveSteps {
    pub fn asked(&mut self, at: Micros, replica: NodeId, request: Rc<Message>, history: &History) {
        let operation = request.request.as_deref().and_then(|id| history.operation_of(id));
        self.0.push(LiveStep { operation, ..LiveStep::new(at, replica, Some(request)) });
    }

    pub fn sent(&mut self, at: Micros, from: NodeId, message: &Rc<Message>, reaches: NodeSet) {
        let step = self.step_behind(at, from, message).unwrap_or_else(|| {
            self.0.push(LiveStep::new(at, from, None));
            self.0.len() - 1
        });
        self.0[step].sent.push(Rc::clone(message));

        self.0.extend(reaches.iter().map(|to| LiveStep::new(at, to, Some(Rc::clone(message)))));
    }

    pub fn ended(&mut self, at: Micros, replica: NodeId) {
        let output = vec![Output::Exit(Failure::of("stops running"))];
        self.0.push(LiveStep { output, ..LiveStep::new(at, replica, None) });
    }

    fn step_behind(&self, at: Micros, from: NodeId, message: &Message) -> Option<usize> {
        let recent = self.0.iter().enumerate().rev().take(MAX_STEPS_BACK);
        let mut own = recent.filter(|(_, step)| step.replica == from);

        let answered = own.clone().find(|(_, step)| step.is_answered_by(message));
        let latest = own.next().filter(|(_, step)| at <= step.at.after(LONGEST_STEP));
        answered.or(latest).map(|(number, _)| number)
    }

    pub fn write_to(&self, transcript: &mut Transcript, history: &History) {
        transcript.is_real_time = true;

        for step in &self.0 {
            let stepped = Stepped {
                at: step.at,
                process: step.replica.into(),
                received: step.received.as_ref(),
                sent: &step.sent,
                output: &step.output,
                sent_before_sync: None,
                wake: Micros::NEVER,
            };
            transcript.add_with_operation(&stepped, step.operation, history);
        }
    }
}
