//! A state machine hands out tickets, numbered from 1. A client that gets no answer sends the same `Draw` again, and an
//! earlier copy can still arrive much later.
//!
//! Add sessions (§8 of the Raft paper), so that each draw takes exactly one ticket, and a repeated draw gets the same
//! ticket again. A client starts its next draw only after it has an answer. You may add fields, and change the snapshot.

use playground_cluster::StateMachine;

/// A client's request for a ticket.
#[derive(Debug)]
pub struct Draw {
    /// The client's name.
    pub client: String,
    /// Each client numbers its draws, from 1.
    pub number: u32,
}

/// The state machine.
#[derive(Debug, Default, PartialEq)]
pub struct Tickets {
    last_ticket: u32,
}

impl StateMachine for Tickets {
    type Command = Draw;
    type Answer = u32;
    type Snapshot = u32;

    fn apply(&mut self, _draw: &Draw) -> u32 {
        self.last_ticket += 1;
        self.last_ticket
    }

    fn snapshot(&self) -> Self::Snapshot {
        self.last_ticket
    }

    fn restore(&mut self, snapshot: Self::Snapshot) {
        self.last_ticket = snapshot;
    }
}
