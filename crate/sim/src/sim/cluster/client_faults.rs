//! Faults that hit clients: requests that they give up, and what has happened to their programs.

use crate::raft::Micros;
use crate::scenario::{ClientId, ClusterAction, GiveUpReason, ProgramEvent};
use crate::sim::clients::GivenUp;

use super::Cluster;
use super::notice::{Notice, NoticeKind};

/// A time in which a client's program is dead, paused or cut off.
#[derive(Clone, Copy, Debug)]
pub struct ProgramFault {
    /// Whose program it is.
    pub client: ClientId,
    /// What has happened to it.
    pub event: ProgramEvent,
    /// When that began.
    pub from: Micros,
    /// When it ends, or [`Micros::NEVER`].
    pub until: Micros,
}

impl ProgramFault {
    fn of(notice: &Notice) -> Option<Self> {
        let NoticeKind::Acted(action) = &notice.kind else { return None };
        let ClusterAction::Program(client, event, lasts) = **action else { return None };

        let until = lasts.map_or(Micros::NEVER, |lasts| notice.at.after(lasts));
        Some(Self { client, event, from: notice.at, until })
    }
}

#[doc(hidden)]
impl Cluster {
    /// All faults of clients' programs so far, in order.
    pub fn program_faults(&self) -> impl DoubleEndedIterator<Item = ProgramFault> {
        self.notices.iter().filter_map(ProgramFault::of)
    }

    /// The fault that a client's program has now.
    #[must_use]
    pub fn program_fault_of(&self, client: ClientId) -> Option<ProgramFault> {
        let clients = &self.clients;
        let newest = clients.inbox(client)?.newest().and_then(|index| clients.history().get(index));

        // A client that asks again is alive: its test has started another program, or uses the client itself.
        let is_over = |fault: &ProgramFault| {
            let has_asked_since = newest.is_some_and(|operation| operation.asked > fault.from);
            fault.until <= self.now || fault.event == ProgramEvent::Dies && has_asked_since
        };
        self.program_faults().rfind(|fault| fault.client == client && !is_over(fault))
    }

    pub(super) fn give_up(&mut self, request: usize, reason: GiveUpReason, after: Option<Micros>) {
        let at = self.now.after(after.unwrap_or(Micros::ZERO));

        let (clients, mut context) = self.clients_with_context();
        clients.give_up(request, GivenUp { at, reason }, &mut context);
        self.refresh_retry_deadline();
    }

    pub(super) fn postpone(&mut self, request: usize, by: Micros) {
        self.clients.postpone(request, by);
        self.refresh_retry_deadline();
    }
}
