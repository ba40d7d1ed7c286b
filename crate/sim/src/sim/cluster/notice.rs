//! Notices: the trace's records of actions on the whole cluster, and of the replicas that faults have chosen.
//!
//! [`What`] is released and cannot grow. So a notice is stored like an incident: the cluster keeps a list, and the trace
//! refers to it with a [`What::Tuned`] whose number is too high for any change of settings.

use std::rc::Rc;

use crate::raft::{Event, Micros, NodeId};
use crate::scenario::{ClusterAction, FaultKind, FaultTarget};
use crate::trace::record::{Record, What};

use super::Cluster;
use super::incident::Happened;

/// The number in the record of the first notice. The numbers of incidents begin at twice this.
const FIRST_NOTICE: usize = 1 << 29;

/// Something that was done to the cluster. Its effects, such as a crash, have their usual records.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Notice {
    /// When it happened.
    pub at: Micros,
    /// What happened.
    pub what: Noticed,
}

/// What a [`Notice`] says.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Noticed {
    /// An action was carried out.
    Acted(Rc<ClusterAction>),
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

impl What {
    /// The number of the notice that this stands for, if it stands for one.
    #[must_use]
    pub const fn notice(&self) -> Option<usize> {
        match *self {
            Self::Tuned { change } if self.incident().is_none() => change.checked_sub(FIRST_NOTICE),
            _ => None,
        }
    }
}

impl Cluster {
    /// All notices so far, in order.
    #[must_use]
    pub fn notices(&self) -> &[Notice] {
        &self.notices
    }

    /// The notice that a record stands for, if it stands for one.
    #[must_use]
    pub fn notice(&self, record: &Record) -> Option<&Notice> {
        self.notices.get(record.what.notice()?)
    }

    /// How many times a fault found no replica with the role that it names.
    #[must_use]
    pub fn missed_faults(&self) -> usize {
        self.notices.iter().filter(|notice| matches!(notice.what, Noticed::Missed { .. })).count()
    }

    /// Whether a record says that an action was refused. With `must_hit`, so is a fault that finds nobody.
    #[doc(hidden)]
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
        self.record(None, What::Tuned { change: FIRST_NOTICE + self.notices.len() });
        self.notices.push(Notice { at: self.now, what });
    }

    pub(super) fn record_no_effect(&mut self, reason: &str) {
        self.record_notice(Noticed::NoEffect(reason.into()));
    }
}
