//! The CS 3700 wire form: every message is one JSON object with `src`, `dst`, `leader` and `type`.
//!
//! CS 3700 fixes the four address fields, `hello`, and the client messages. All other types are up to the
//! replicas. Ours are the RPCs of the paper (Figures 2 and 13) and the dissertation, with their field names,
//! or etcd's where they have none. Arguments that only repeat `src` are left out.
//!
//! Other programs can join a cluster of ours, so fields beyond Figure 2 have defaults, and unknown ones are ignored.
//!
//! Each type is written and read in one place: messages between replicas in `raft_message`, their entries in
//! `entry`, client messages in `request`, and durable state in `durable`.

mod address_book;
mod durable;
mod entry;
mod fields;
mod raft_message;
mod request;
mod unanswered;

use crate::json::{BadInput, Json, JsonCursor};
use crate::kv::Op;
use crate::raft::{Message, NodeId};
use crate::sim::Reply;

pub use crate::grader::WireAddress;
pub use address_book::AddressBook;
pub(crate) use durable::add_sessions_kept;
pub use durable::{Durable, write as durable_write};
pub use request::{Asker, Mid, Request};
pub(crate) use unanswered::Unanswered;

use fields::Fields;

/// An incoming message.
#[derive(Clone, Debug, PartialEq)]
pub enum Incoming {
    /// A replica has started.
    Hello,
    /// A message from another replica.
    Raft {
        /// Which.
        from: NodeId,
        /// What it says.
        message: Message,
    },
    /// A client asks.
    Request(Request),
}

/// Reads a message to the replica whose address book this is.
///
/// # Errors
/// What is wrong with it, and where.
pub fn read(json: &Json, book: &AddressBook) -> Result<Incoming, BadInput> {
    let mut object = JsonCursor::root(json, "message").object()?;
    let src = object.need("src")?;
    let (from, sender) = (WireAddress::read(src)?, book.find(src)?);
    if sender == Some(book.me()) {
        return Err(src.refused("an address other than this replica's own"));
    }
    book.read_receiver(object.need("dst")?)?;
    let leader = book.read_leader(object.need("leader")?)?;
    let what = object.need("type")?;
    let Some(from_replica) = sender else {
        return request::read(what, (from, leader), &mut object).map(Incoming::Request);
    };
    Ok(if what.word() == Some("hello") {
        Incoming::Hello
    } else {
        Incoming::Raft { from: from_replica, message: raft_message::read(what, &mut object, book)? }
    })
}

/// The first message of a replica, to all others.
#[must_use]
pub fn hello(book: &AddressBook) -> Json {
    envelope(book, WireAddress::NOBODY, None).text("type", "hello").close()
}

/// A message to another replica.
#[must_use]
pub fn raft_message(book: &AddressBook, to: NodeId, leader: Option<NodeId>, message: &Message) -> Json {
    raft_message::write(envelope(book, book.address(to), leader), message, book).close()
}

/// An answer to a client.
#[must_use]
pub fn answer(book: &AddressBook, to: &Asker, leader: Option<NodeId>, reply: &Reply) -> Json {
    request::write_answer(envelope(book, to.client, leader), &to.id, reply).close()
}

/// A request from a CS 3700 client.
#[must_use]
pub fn ask(from: WireAddress, to: WireAddress, leader: WireAddress, mid: &str, op: &Op) -> Json {
    let fields = Fields::default().address("src", from).address("dst", to).address("leader", leader);
    entry::write_op(fields, "type", op).text("MID", mid).close()
}

fn envelope(book: &AddressBook, to: WireAddress, leader: Option<NodeId>) -> Fields {
    let leader = leader.map_or(WireAddress::NOBODY, |leader| book.address(leader));
    Fields::default().address("src", book.address(book.me())).address("dst", to).address("leader", leader)
}
