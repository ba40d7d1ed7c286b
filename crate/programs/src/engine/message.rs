//! The messages of a run, and the names of those who send them.

use std::rc::Rc;

use crate::json::Json;
use crate::raft::{NodeId, NodeSet};
use crate::sim::Address;

use super::process::SourceLocation;
use super::rpc::Rpc;

/// What programs call the replicas and clients.
#[derive(Clone, Debug)]
pub struct Names {
    pub replicas: Vec<String>,
    pub clients: Vec<String>,
}

impl Names {
    pub fn of(&self, address: impl Into<Address>) -> &str {
        match address.into() {
            Address::Replica(id) => &self.replicas[id.index()],
            Address::Client(id) => &self.clients[id.index()],
        }
    }

    pub fn all(&self) -> NodeSet {
        NodeSet::first(self.replicas.len() as u8)
    }

    pub fn replica(&self, name: &str) -> Option<NodeId> {
        self.replicas.iter().position(|known| known == name).map(|nth| NodeId(nth as u8))
    }
}

/// A datagram, as far as the protocol understands it.
#[derive(Debug)]
pub struct Message {
    /// What the receiver gets. Only the protocol may look into it.
    pub text: String,
    pub rpc: Rpc,
    /// What the playback shows, if not the text.
    pub body: Option<String>,
    /// The program's own name for this type of message.
    pub name: String,
    /// All its fields; none if it is not a JSON object.
    pub fields: Json,
    /// The sender that it names. A replica may pass on what another or a client wrote.
    pub sender: Option<Address>,
    /// Empty if it is only meant for the protocol, or has a wrong address.
    pub receivers: Vec<Address>,
    pub is_broadcast: bool,
    /// The leader that it names.
    pub leader: Option<NodeId>,
    /// The request that it makes, passes on or answers. A client that asks again uses a new one.
    pub request: Option<String>,
    pub content: Content,
    /// The line that sent it, if the run is traced.
    pub place: Option<Rc<SourceLocation>>,
}

impl Message {
    /// A message without fields and receivers.
    pub fn new(name: impl Into<String>, text: impl Into<String>) -> Self {
        Self {
            text: text.into(),
            rpc: Rpc::default(),
            body: None,
            name: name.into(),
            fields: Json::Null,
            sender: None,
            receivers: Vec::new(),
            is_broadcast: false,
            leader: None,
            request: None,
            content: Content::Other,
            place: None,
        }
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Content {
    Request(Request),
    Answer(Answer),
    /// Up to the replicas.
    Other,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Request {
    pub key: String,
    /// None for a get.
    pub value: Option<String>,
}

impl Request {
    pub const fn op(&self) -> &'static str {
        if self.value.is_some() { "put" } else { "get" }
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Answer {
    /// With the value, which only matters for a get.
    Ok(String),
    /// With the name of the replica to ask instead.
    Redirect(String),
    Fail,
}

/// A message on its way to one receiver.
#[derive(Clone)]
pub struct Datagram {
    pub id: u64,
    pub from: Address,
    pub to: Address,
    pub message: Rc<Message>,
}
