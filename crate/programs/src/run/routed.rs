//! What an adapter answers to an event.

use std::rc::Rc;

use crate::engine::action::Action;
use crate::engine::message::Message;
use crate::json::BadInput;
use crate::raft::{Micros, NodeId, NodeSet};
use crate::rules::finding::Finding;
use crate::sim::Address;

#[derive(Debug, Default)]
pub struct Routed {
    /// The receivers to which it passes the datagram on.
    pub passed: NodeSet,
    /// How much longer than usual the datagram travels.
    pub delay: Micros,
    pub notices: Vec<Notice>,
    /// What clients send now.
    pub requests: Vec<(NodeId, Rc<Message>)>,
    pub kill: Vec<NodeId>,
    pub error: Option<ProtocolError>,
    /// What the message has revealed. A recorded run shows these after the message.
    pub findings: Vec<Finding>,
    /// What a tick does to the run.
    pub actions: Vec<Action>,
    /// When the adapter wants its next tick; none once the run is over.
    pub deadline: Option<Micros>,
}

impl Routed {
    /// The run goes on, and the adapter needs no tick.
    pub fn idle() -> Self {
        Self { deadline: Some(Micros::NEVER), ..Self::default() }
    }

    pub fn over() -> Self {
        Self::default()
    }
}

/// What our own code inside a process is told at once. It passes no network, and no playback shows it.
#[derive(Debug)]
pub struct Notice {
    pub to: Address,
    pub message: Rc<Message>,
}

impl Notice {
    pub fn new(to: impl Into<Address>, text: String) -> Self {
        Self { to: to.into(), message: Rc::new(Message::new("", text)) }
    }
}

/// Why the protocol counts a datagram as incorrect.
#[derive(Debug)]
pub enum ProtocolError {
    /// A get is answered with another value than its client expects.
    WrongValue,
    Malformed(BadInput),
}
