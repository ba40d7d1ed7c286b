//! Tells the messages of a program apart.

use serde::{Deserialize, Serialize};

use crate::engine::message::Message;
use crate::json::Json;

/// The type of a message with its boolean fields, which tell a grant from a refusal and a vote from a pre-vote.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Signature {
    pub(super) name: String,
    pub(super) flags: Vec<(String, bool)>,
}

impl Signature {
    pub fn of(message: &Message) -> Self {
        Self { name: message.name.clone(), flags: flags_in(&message.fields) }
    }

    pub fn has_type(&self, name: &str) -> bool {
        self.name == name
    }

    pub fn matches(&self, message: &Message) -> bool {
        self.name == message.name && self.flags == flags_in(&message.fields)
    }

    /// Whether a response has no field outside its signature by which it could refuse, apart from its term.
    pub fn covers(message: &Message) -> bool {
        let Json::Object(fields) = &message.fields else { return false };
        fields.iter().all(|(key, value)| {
            let key = key.to_ascii_lowercase();
            let is_head = ["src", "dst", "leader", "type", "mid"].contains(&key.as_str());
            is_head || key.contains("term") || matches!(value, Json::Flag(_) | Json::Null)
        })
    }

    /// Whether a refusal must look different.
    pub fn says_yes(&self) -> bool {
        let says = |key: &str| {
            ["grant", "success", "accept", "approv", "vote"].iter().any(|part| key.contains(part))
        };
        self.flags.iter().any(|(key, flag)| *flag && says(&key.to_ascii_lowercase()))
    }
}

fn flags_in(fields: &Json) -> Vec<(String, bool)> {
    let Json::Object(fields) = fields else { return Vec::new() };
    let of_field = |(key, value): &(String, Json)| match value {
        Json::Flag(flag) => vec![(key.clone(), *flag)],
        inner => flags_in(inner),
    };
    let mut flags: Vec<_> = fields.iter().flat_map(of_field).collect();
    flags.sort();
    flags
}
