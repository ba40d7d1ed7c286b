//! Sessions that are part of the store's initial state, as if the clients had connected before the run began.

use crate::kv::Store;
use crate::raft::LogIndex;

/// A session is usually named by the entry that opened it. These names cannot clash with such a one: every client has
/// a session already, so none is ever opened, and none expires.
pub(in crate::sim) fn session_of(client: u8) -> LogIndex {
    LogIndex(u64::from(client) + 1)
}

/// An empty store in which each of the first `clients` clients has a session.
pub(in crate::sim) fn initial_store(clients: u8) -> Store {
    let mut store = Store::default();
    for client in 0..clients {
        store.add_initial_session(session_of(client), client);
    }
    store
}
