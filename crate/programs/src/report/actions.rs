//! The sentence of each action of a schedule.

use playground_sim::search::sentences;
pub use playground_sim::search::sentences::ActionLine;

use crate::engine::action::{Action, get};
use crate::engine::message::Names;
use crate::raft::{Micros, NodeId, NodeSet};
use crate::sim::{self, Link, Target};

use super::key_value;
use super::words::list;

/// The protocol's words for who acts, and for a request.
pub struct Wording {
    pub names: Names,
    pub requests: Requests,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Requests {
    /// "C1 asks S2 to put x = 1"
    OfNamedClients,
    /// "A client asks 0001 to put x = 1"
    OfAnyClient,
    /// `Start("v1") is called on Peer 1`, with this name of the method.
    Calls(&'static str),
    /// `Propose("v1") is called on Node 1`, and `ReadIndex` for a get. Such a protocol also takes an operator's orders.
    Proposals,
}

impl Wording {
    pub fn line(&self, at: Micros, action: &Action) -> ActionLine {
        ActionLine { at: at.0, text: self.sentence(action) }
    }

    fn sentence(&self, action: &Action) -> String {
        let name = |&id: &NodeId| self.names.of(id);
        match (action, self.requests) {
            (Action::Scenario(sim::Action::Host(id, fault)), _) => fault.sentence(name(id)),
            (Action::Scenario(action), _) => self.of_scenario(action),
            (Action::GetAfterPut { to, key }, Requests::Proposals) => self.of_scenario(&get(*to, key)),
            (Action::GetAfterPut { to, key }, _) => {
                format!("A client asks {} to get {key}.", self.target(*to))
            }
            (Action::Puts { to, key, first, count: 1 }, _) => self.request(
                "A client",
                Target::Replica(*to),
                &format!("put {key}"),
                Some(&format!("v{first}")),
            ),
            (Action::Puts { to, first, count, .. }, Requests::Calls(_) | Requests::Proposals) => {
                let call = if let Requests::Calls(call) = self.requests { call } else { "Propose" };
                let last = first.saturating_add(*count).saturating_sub(1);
                format!(r#"{call}("v{first}") to {call}("v{last}") are called on {}."#, name(to))
            }
            (Action::Puts { to, key, count, .. }, _) => {
                format!("A client asks {} to put {key}, {count} times.", name(to))
            }
            (Action::ConnectOnly { center, with }, _) => {
                let links = list(with.iter().map(|other| format!("{}–{}", name(center), name(other))));
                format!("Only {links} {} connected.", if with.len() == 1 { "stays" } else { "stay" })
            }
            (Action::Hold(links), _) => {
                let ends = |end: fn(&Link) -> NodeId| {
                    list(links.iter().map(end).collect::<NodeSet>().iter().map(|id| name(&id)))
                };
                let (from, to) = (ends(|link| link.0), ends(|link| link.1));
                format!("Messages in flight from {from} to {to} are held back.")
            }
            (Action::Release, _) => "The held messages are released.".into(),
            (Action::Client(action), _) => key_value::action(action, &self.names),
        }
    }

    fn target(&self, to: Target) -> &str {
        if let Target::Replica(id) = to { self.names.of(id) } else { "the leader" }
    }

    fn request(&self, client: &str, to: Target, what: &str, value: Option<&str>) -> String {
        let to = self.target(to);
        match (self.requests, value) {
            (Requests::Calls(call), _) => {
                format!(r#"{call}("{}") is called on {to}."#, value.unwrap_or_default())
            }
            (Requests::Proposals, Some(value)) => format!(r#"Propose("{value}") is called on {to}."#),
            (Requests::Proposals, None) => {
                format!(r#"ReadIndex("{}") is called on {to}."#, what.strip_prefix("get ").unwrap_or(what))
            }
            _ => sentences::of_request(client, to, what, value),
        }
    }

    fn of_scenario(&self, action: &sim::Action) -> String {
        sentences::of_action(action, &self.names.replicas, &|client, to, what, value| {
            let client = if self.requests == Requests::OfNamedClients { client } else { "A client" };
            self.request(client, to, what, value)
        })
    }
}
