//! What a student implements.

use std::cell::Cell;

use crate::{Host, Message, ReplicaId, Request, State};

thread_local! {
    /// Whether the default of [`Replica::on_compact`] has run.
    pub(crate) static LACKS_ON_COMPACT: Cell<bool> = const { Cell::new(false) };
}

/// Your Raft. Only one of these methods runs at a time, so you need no threads and no locks.
pub trait Replica: 'static {
    /// The replica starts, or restarts after a crash. `state` has what it last saved.
    fn start(host: Host, state: State) -> Self
    where
        Self: Sized;

    /// The report, the picture and the checks read this after each call.
    fn state(&self) -> &State;

    /// The timer of [`Host::set_timer_ms`] has fired.
    fn on_timeout(&mut self);

    /// A message has arrived. Messages can be lost, late, repeated and out of order.
    fn on_message(&mut self, from: ReplicaId, message: Message);

    /// A client asks for a get or a put.
    fn on_request(&mut self, request: Request);

    /// Replace the entries that you have applied with a snapshot. Only step 7 calls this.
    ///
    /// Code for the first six steps need not have this method. Step 7 is then not run.
    fn on_compact(&mut self) {
        LACKS_ON_COMPACT.set(true);
    }
}
