//! Notices: the trace's records of actions on the whole cluster, and of the replicas that faults have chosen.
//!
//! A [`Record`] must stay small, so the cluster keeps the notices in a list, and a record has only the number of one.

use std::rc::Rc;

use crate::raft::{Event, Micros, NodeId};
use crate::scenario::{ClusterAction, FaultKind, FaultTarget};
use crate::trace::record::{Record, RecordKind};

use super::Cluster;
use super::incident::HostEvent;

/// Something that was done to the cluster. Its effects, such as a crash, have their usual records.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Notice {
    /// When it happened.
    pub at: Micros,
    /// What happened.
    pub kind: NoticeKind,
}

/// What a [`Notice`] says.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum NoticeKind {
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
        let RecordKind::Notice(number) = record.kind else { return None };
        self.notices.get(number)
    }

    /// How many times a fault found no replica with the role that it names.
    #[must_use]
    pub fn missed_faults(&self) -> usize {
        self.notices.iter().filter(|notice| matches!(notice.kind, NoticeKind::Missed { .. })).count()
    }

    /// Whether a record says that an action was refused. With `must_hit`, so is a fault that finds nobody.
    #[must_use]
    pub fn is_refusal(&self, record: &Record, must_hit: bool) -> bool {
        if let Some(incident) = self.incident(record) {
            matches!(incident.event, HostEvent::NoEffect(_))
        } else if let Some(notice) = self.notice(record) {
            match notice.kind {
                NoticeKind::NoEffect(_) => true,
                NoticeKind::Missed { .. } => must_hit,
                _ => false,
            }
        } else if let RecordKind::Node(event) = record.kind {
            matches!(
                event,
                Event::ChangeRefused { .. } | Event::TransferRefused { .. } | Event::ProposalRefused { .. }
            )
        } else {
            matches!(
                record.kind,
                RecordKind::NobodyLeads | RecordKind::AskedWhileDown | RecordKind::MessageGone
            )
        }
    }

    pub(super) fn record_notice(&mut self, kind: NoticeKind) {
        self.record(None, RecordKind::Notice(self.notices.len()));
        self.notices.push(Notice { at: self.now, kind });
    }

    pub(super) fn record_no_effect(&mut self, reason: &str) {
        self.record_notice(NoticeKind::NoEffect(reason.into()));
    }
}
