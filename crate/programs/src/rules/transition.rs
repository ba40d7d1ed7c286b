//! What each rule gets to see.

use std::rc::Rc;

use crate::engine::process::SourceLocation;
use crate::observe::observation::Observation;
use crate::observe::state::{Lines, State};
use crate::observe::visibility::Visibility;
use crate::observe::voters::{Tally, Voters};
use crate::raft::{Micros, NodeId};

use super::finding::{Finding, Kind};

/// What one replica has done at once, with its state before and after.
pub struct Transition<'a> {
    pub at: Micros,
    pub replica: NodeId,
    /// How often the replica has crashed.
    pub incarnation: u32,
    pub replicas: usize,
    /// The configuration that the replica has applied.
    pub voters: Voters,
    pub before: &'a State,
    pub after: &'a State,
    /// How many entries at the start of the log are the same before and after.
    pub unchanged: usize,
    pub has_changed: bool,
    pub lines: &'a Lines,
    /// All but the change of state.
    pub observations: &'a [Observation],
    pub visibility: &'a Visibility,
}

impl Transition<'_> {
    /// For the rules of protocols whose members never change. The others use [`Voters::tally`].
    pub const fn is_majority(&self, count: usize) -> bool {
        2 * count > self.replicas
    }

    pub fn begins_to_lead(&self) -> bool {
        self.after.leads && !(self.before.leads && self.before.term == self.after.term)
    }

    pub fn finding(&self, kind: Kind, place: Option<Rc<SourceLocation>>) -> Finding {
        Finding::new(self.at, self.replica, kind, place)
    }

    /// A finding whose count is that of the tally.
    pub fn counted(&self, tally: Tally, kind: Kind, place: Option<Rc<SourceLocation>>) -> Finding {
        Finding { among: Some(tally.among), ..self.finding(kind, place) }
    }
}
