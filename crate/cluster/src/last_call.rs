//! The last call that ended, if it failed. A link carries it, as `web/src/share/failure.ts` describes.

use std::cell::RefCell;
use std::panic::Location;

use playground_raft::raft::{Micros, NodeSet};

/// What a test waited for in vain.
#[derive(Clone, Debug)]
pub(crate) enum Call {
    /// A request, by its place in the clients' history.
    Request(usize),
    Configure {
        voters: NodeSet,
        from: Micros,
    },
    /// Any other wait, with the message that the page quotes.
    Wait(String),
}

#[derive(Clone, Debug)]
pub(crate) struct FailedCall {
    pub(crate) call: Call,
    /// When the test gave up.
    pub(crate) at: Micros,
    /// The test's line that made the call.
    pub(crate) caller: &'static Location<'static>,
}

#[derive(Default)]
pub(crate) struct LastCall(RefCell<Option<FailedCall>>);

impl LastCall {
    pub(crate) fn failed(&self) -> Option<FailedCall> {
        self.0.borrow().clone()
    }

    #[track_caller]
    pub(crate) fn fail(&self, call: Call, at: Micros) {
        self.0.replace(Some(FailedCall { call, at, caller: Location::caller() }));
    }

    /// A request or a change has succeeded.
    pub(crate) fn succeed(&self) {
        self.0.replace(None);
    }

    /// A wait such as `leader` has succeeded. It only watched the cluster, so a failed request or change stays.
    pub(crate) fn end_wait(&self) {
        self.0.borrow_mut().take_if(|failed| matches!(failed.call, Call::Wait(_)));
    }
}
