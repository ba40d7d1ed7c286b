//! A question in JSON.

use serde::{Deserialize, Deserializer};

use crate::explain::answer::Question;
use crate::json::derived::checked;
use crate::json::{BadInput, GREATEST_INTEGER, Json, JsonCursor};
use crate::raft::LogIndex;
use crate::scenario::ClusterSize;
use crate::sim::MessageId;

/// A [`Question`] as the page writes it, with names for replicas and clients.
#[derive(Deserialize)]
#[serde(rename_all = "lowercase")]
enum Written {
    Entry {
        replica: Option<Json>,
        #[serde(deserialize_with = "from_one")]
        index: u64,
    },
    Vote {
        voter: Json,
        candidate: Option<Json>,
    },
    Leader {},
    Outage {},
    Election {
        replica: Json,
    },
    Request {
        client: Json,
        number: Option<usize>,
    },
    Replica {
        replica: Json,
    },
    Message {
        #[serde(deserialize_with = "from_one")]
        message: u64,
    },
    Event {
        event: u64,
    },
}

fn from_one<'de, D: Deserializer<'de>>(number: D) -> Result<u64, D::Error> {
    checked(number, |cursor| cursor.whole(1, GREATEST_INTEGER))
}

impl Question {
    /// Reads a question about a cluster with this many replicas and clients:
    /// `{"about": "entry", "replica": "S1", "index": 5}`.
    ///
    /// # Errors
    /// What is wrong with it, and where.
    pub fn read(text: &str, replicas: u8, clients: u8) -> Result<Self, BadInput> {
        let size = ClusterSize { replicas, clients };
        let node = |name: Json, place| size.replica(JsonCursor::root(&name, place));
        let replica_named = |name| node(name, "question.replica");
        Ok(match JsonCursor::root(&Json::parse(text)?, "question").tagged("about")? {
            Written::Entry { replica, index } => {
                Self::Entry { replica: replica.map(replica_named).transpose()?, index: LogIndex(index) }
            }
            Written::Vote { voter, candidate } => Self::Vote {
                voter: node(voter, "question.voter")?,
                candidate: candidate.map(|name| node(name, "question.candidate")).transpose()?,
            },
            Written::Leader {} => Self::Leader,
            Written::Outage {} => Self::Outage,
            Written::Election { replica } => Self::Election { replica: replica_named(replica)? },
            Written::Request { client, number } => {
                Self::Request { client: size.client(JsonCursor::root(&client, "question.client"))?, number }
            }
            Written::Replica { replica } => Self::Replica { replica: replica_named(replica)? },
            Written::Message { message } => Self::Message { message: MessageId(message) },
            Written::Event { event } => Self::Event { event: event as usize },
        })
    }
}
