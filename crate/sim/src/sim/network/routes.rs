//! A layout as a table, so that sending a message costs one lookup however many links there are.

use crate::scenario::layout::Route;
use crate::scenario::{Address, ClusterSize};

/// The route from each replica and client to each other.
#[derive(Debug)]
pub(in crate::sim) struct Routes {
    replicas: usize,
    rows: Vec<Vec<Route>>,
}

impl Routes {
    pub fn new(size: ClusterSize, route: impl Fn(Address, Address) -> Route) -> Self {
        let row = |from| size.members().map(|to| route(from, to)).collect();
        Self { replicas: size.replicas.into(), rows: size.members().map(row).collect() }
    }

    #[inline(never)]
    pub fn get(&self, from: Address, to: Address) -> Route {
        let index = |member| match member {
            Address::Replica(id) => id.index(),
            Address::Client(id) => self.replicas + id.index(),
        };

        self.rows.get(index(from)).and_then(|row| row.get(index(to))).copied().unwrap_or_default()
    }
}
