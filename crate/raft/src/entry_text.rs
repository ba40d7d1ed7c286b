//! Log entries in words. Only this file knows both the log and the store's commands.
//!
//! Stored goals quote these texts: read `crate/sim/src/predicate/wording.rs` before you reword one.

use crate::kv::Command;
use crate::raft::{Configuration, Entry, NodeSet, Payload};

impl Entry {
    /// The content of the entry in words: "put x=3", "no-op".
    #[must_use]
    pub fn text(&self) -> String {
        match &self.payload {
            Payload::Internal(None) => "no-op".into(),
            Payload::Internal(Some(next)) => format!("configuration {}", next.text()),
            Payload::Command(command) => {
                Command::decode(command).map_or_else(|bad| bad.to_string(), |command| command.to_string())
            }
        }
    }
}

impl Configuration {
    /// "S1, S2, S3; learning S4". A joint configuration names both sets of voters.
    #[doc(hidden)]
    pub fn text(self) -> String {
        let Configuration { voters, learners, outgoing } = self;
        let names = |set: NodeSet| set.names().join(", ");

        let mut text = names(voters);
        if text.is_empty() {
            text.push_str("nobody");
        }
        if self.is_joint() {
            text = format!("{} and {text} jointly", names(outgoing));
        }
        if !learners.is_empty() {
            text = format!("{text}; learning {}", names(learners));
        }
        text
    }
}
