//! Notices: the trace's records of actions on the whole cluster, and of the replicas that faults have chosen.
//!
//! A [`Record`] must stay small, so the cluster keeps the notices in a list, and a record has only the number of one.

use std::rc::Rc;

use crate::raft::{Event, Micros, NodeId};
use crate::scenario::{ClusterAction, FaultKind, FaultTarget};
use crate::trace::record::{Record, What};

use super::Cluster;
use super::incident::Happened;

/// Something that was done to the cluster. Its effects, such as a crash, have their usual records.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Notice {
    /// When it happened.
    pub at: Micros,
    /// What happened.
    pub what: Noticed,
}

/// What a [`Notice`] says.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Noticed {
    /// An action was carried out.
    Acted(Rc<ClusterAction>),
    /// Links keep order from now on, or no longer do.
    Ordered(bool),
    /// A fault chose a replica.
    Hit {
        /// What the fault does.
        kind: FaultKind,
        /// What it looked for.
        target: FaultTarget,
        /// The replica that it found.
        replica: NodeId,
    },
    /// A fault found no replica, for example because nobody led.
    Missed {
        /// What the fault would have done.
        kind: FaultKind,
        /// What it looked for.
        target: FaultTarget,
    },
    /// An action did nothing, for this reason.
    NoEffect(Rc<str>),
}

#[doc(hidden)]
impl Cluster {
    /// All notices so far, in order.
    #[must_use]
    pub fn notices(&self) -> &[Notice] {
        &self.notices
    }

    /// The notice that a record stands for, if it stands for one.
    #[must_use]
    pub fn notice(&self, record: &Record) -> Option<&Notice> {
        let What::Notice(number) = record.what else { return None };
        self.notices.get(number)
    }

    /// How many times a fault found no replica with the role that it names.
    #[must_use]
    pub fn missed_faults(&self) -> usize {
        self.notices.iter().filter(|notice| matches!(notice.what, Noticed::Missed { .. })).count()
    }

    /// Whether a record says that an action was refused. With `must_hit`, so is a fault that finds nobody.
    #[must_use]
    pub fn is_refusal(&self, record: &Record, must_hit: bool) -> bool {
        if let Some(incident) = self.incident(record) {
            matches!(incident.what, Happened::NoEffect(_))
        } else if let Some(notice) = self.notice(record) {
            match notice.what {
                Noticed::NoEffect(_) => true,
                Noticed::Missed { .. } => must_hit,
                _ => false,
            }
        } else if let What::Node(event) = record.what {
            matches!(
                event,
                Event::ChangeRefused { .. } | Event::TransferRefused { .. } | Event::ProposalRefused { .. }
            )
        } else {
            matches!(record.what, What::NobodyLeads | What::AskedWhileDown | What::MessageGone)
        }
    }

    pub(super) fn record_notice(&mut self, what: Noticed) {
        self.record(None, What::Notice(self.notices.len()));
        self.notices.push(Notice { at: self.now, what });
    }

    pub(super) fn record_no_effect(&mut self, reason: &str) {
        self.record_notice(Noticed::NoEffect(reason.into()));
    }
}
