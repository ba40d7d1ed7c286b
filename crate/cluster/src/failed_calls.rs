//! The calls that failed. A link carries them, as `web/src/share/failure.ts` describes.

use std::cell::RefCell;
use std::panic::Location;

use playground_raft::raft::{Micros, NodeSet};

use crate::panics::{Panic, place_of};

/// What a test waited for in vain.
#[derive(Clone, Debug, PartialEq)]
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

impl FailedCall {
    /// Whether the test panicked because this call failed. Otherwise it expected the failure, and went on.
    pub(crate) fn has_caused(&self, panic: &Panic) -> bool {
        if panic.place == Some(place_of(self.caller)) {
            return true;
        }

        matches!(self.call, Call::Request(_)) && panic.prints_a_requests_error()
    }
}

#[derive(Default)]
pub(crate) struct FailedCalls {
    /// The last call that ended, if it failed.
    last: RefCell<Option<FailedCall>>,
    /// All other failed requests and changes, oldest first.
    earlier: RefCell<Vec<FailedCall>>,
}

impl FailedCalls {
    pub(crate) fn last(&self) -> Option<FailedCall> {
        self.last.borrow().clone()
    }

    pub(crate) fn earlier(&self) -> Vec<FailedCall> {
        self.earlier.borrow().clone()
    }

    /// The places in the history of all requests that gave an error.
    pub(crate) fn requests(&self) -> Vec<usize> {
        let (earlier, last) = (self.earlier.borrow(), self.last.borrow());
        let request_of = |failed: &FailedCall| match failed.call {
            Call::Request(request) => Some(request),
            _ => None,
        };
        earlier.iter().chain(&*last).filter_map(request_of).collect()
    }

    pub(crate) fn fail(&self, failed: FailedCall) {
        self.replace_last(Some(failed));
    }

    /// A request or a change has succeeded.
    pub(crate) fn succeed(&self) {
        self.replace_last(None);
    }

    /// A wait such as `leader` has succeeded. It only watched the cluster, so a failed request or change stays.
    pub(crate) fn clear_failed_wait(&self) {
        self.last.borrow_mut().take_if(|failed| matches!(failed.call, Call::Wait(_)));
    }

    /// The test has waited for a failed request again, so only the new result counts.
    pub(crate) fn forget(&self, request: usize) {
        let is_request = |failed: &FailedCall| failed.call == Call::Request(request);

        if self.last.borrow_mut().take_if(|failed| is_request(failed)).is_none() {
            self.earlier.borrow_mut().retain(|failed| !is_request(failed));
        }
    }

    fn replace_last(&self, failed: Option<FailedCall>) {
        if let Some(replaced) = self.last.replace(failed)
            && !matches!(replaced.call, Call::Wait(_))
        {
            self.earlier.borrow_mut().push(replaced);
        }
    }
}
