//! Ends a long fault early, once no other client can notice it.
//!
//! This only makes the search faster. A failure is reported from another run, whose fault has a fixed duration.

use playground_raft::raft::Micros;
use playground_sim::scenario::{Action, ClientId, Handling, MessageId};

use crate::faults::{Kind, RECOVERY_MS};

use super::Driver;

/// The state of the fault of a `Choice::WhileOthersRun`.
#[derive(Clone, Copy, Default)]
pub(super) enum LongFault {
    #[default]
    NotStarted,
    Running {
        kind: Kind,
        client: ClientId,
        request: usize,
        message: MessageId,
        since: Micros,
        until: Micros,
    },
    EndedEarly {
        client: ClientId,
        lasted: Micros,
        /// From this time on, the client could have noticed how long the fault lasts.
        noticeable_from: Micros,
    },
}

pub(crate) struct EarlyEnd {
    pub(crate) lasted_ms: u64,
    /// Whether the client that was hit has used the time, so that it may have a deadline which a longer fault outlasts.
    pub(crate) may_have_deadline: bool,
}

impl Driver {
    /// Call this only while the test waits for its tasks, so that it cannot start another. Returns whether a fault ended.
    pub(crate) fn end_long_fault_if_alone(&self) -> bool {
        let LongFault::Running { kind, client, request, message, since, until } = self.faults.long.get()
        else {
            return false;
        };
        if self.now() >= until || !self.executor.are_others_over(client) {
            return false;
        }

        let mut recovery_ms = 0;
        if matches!(kind, Kind::Late | Kind::Slow) {
            // A client that no longer waits for its write may still do something that the write spoils.
            let can_go_on = self.waits.deadline_of(request).is_none() || kind == Kind::Late;
            if can_go_on && !self.executor.are_all_over() {
                return false;
            }

            self.inject(Action::Message(message, Handling::Deliver));
            recovery_ms = RECOVERY_MS;
        } else {
            self.faults.cut_until.borrow_mut().clear();
            self.end_pauses_and_deaths();
        }
        self.faults.over_at.set(self.after(recovery_ms));

        // A sleep that races the request starts together with it.
        let noticeable_from =
            if kind == Kind::Late { Micros::NEVER } else { self.operation(request, |one| one.asked) };
        let lasted = Micros(self.now().0 - since.0);
        self.faults.long.set(LongFault::EndedEarly { client, lasted, noticeable_from });
        true
    }

    /// `None` unless a long fault has ended early.
    pub(crate) fn early_end(&self) -> Option<EarlyEnd> {
        let LongFault::EndedEarly { client, lasted, noticeable_from } = self.faults.long.get() else {
            return None;
        };

        Some(EarlyEnd {
            lasted_ms: lasted.0.div_ceil(1000).max(1),
            may_have_deadline: self.executor.has_used_time_since(client, noticeable_from),
        })
    }
}
