//! Checks that a leader applies the command that `Start` was given, at the index that `Start` returned.
//!
//! A later leader may put another command there. So this holds only until some peer sends a request in a later term.

use std::collections::BTreeMap;

use crate::engine::rpc::RpcKind;
use crate::raft::{Micros, NodeId};
use crate::rules::finding::{Finding, Kind};

use super::inspector::Inspector;
use super::report::{Report, kind_of, number_of};

#[derive(Default)]
pub struct Starts {
    /// The highest term in any request, and the peer that sends AppendEntries in it.
    term: i64,
    leader: Option<NodeId>,
    /// The commands that this leader has accepted and not yet applied, by index.
    commands: BTreeMap<i64, String>,
}

impl Starts {
    pub fn take(
        &mut self,
        at: Micros,
        id: NodeId,
        report: &Report,
        inspector: &Inspector,
    ) -> Option<Finding> {
        let is_leader = self.leader == Some(id);
        match *report {
            Report::Call { ref method, ref args, .. } => {
                let term = args.term()?;
                if term > self.term {
                    *self = Self { term, ..Self::default() };
                }
                if term == self.term && !is_leader && kind_of(method, args) == RpcKind::AppendEntries {
                    *self = Self { term, leader: Some(id), ..Self::default() };
                }
            }
            Report::Boots { .. } if is_leader => self.commands.clear(),
            Report::Started { ref command, index, term, leads: true }
                if is_leader && term == Some(self.term) =>
            {
                self.commands.insert(index, command.clone());
            }
            Report::Applied { index, ref command, place } if is_leader => {
                let given = self.commands.remove(&index).filter(|given| given != command)?;
                // A recording has several names for a command that its test repeats.
                let label = |name: &str| {
                    number_of(name).map_or_else(|| name.into(), |number| inspector.label(number))
                };
                let (command, given) = (label(command), label(&given));
                if command != given {
                    let kind = Kind::AppliesOtherCommand { index, command, given };
                    return Some(Finding::new(at, id, kind, inspector.processes[id.index()].line(place)));
                }
            }
            _ => {}
        }
        None
    }
}
