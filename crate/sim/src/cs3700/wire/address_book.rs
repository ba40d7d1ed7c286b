//! Maps wire addresses to replicas.

use crate::grader::WireAddress;
use crate::json::{BadInput, JsonCursor};
use crate::raft::{NodeId, NodeSet};

/// One replica's view of the cluster. Replicas are numbered in address order, so they all agree on the
/// numbers.
#[derive(Clone, Debug)]
pub struct AddressBook {
    /// The address of each replica by its number.
    addresses: Vec<WireAddress>,
    me: NodeId,
}

impl AddressBook {
    /// The book of the replica `id` among `peers`.
    ///
    /// # Errors
    /// If there are too many, or an address occurs twice.
    pub fn read(id: JsonCursor<'_>, peers: JsonCursor<'_>) -> Result<Self, BadInput> {
        let me = WireAddress::read(id)?;
        let mut addresses = vec![me];
        for cursor in peers.items()? {
            let address = WireAddress::read(cursor)?;
            if addresses.contains(&address) {
                return Err(cursor.error(format!("{address} is listed twice")));
            }
            addresses.push(address);
        }
        let max = usize::from(NodeSet::CAPACITY) - 1;
        if addresses.len() - 1 > max {
            let count = addresses.len() - 1;
            return Err(peers.error(format!("{count} peers are not allowed: at most {max}")));
        }
        addresses.sort_unstable();
        let index = addresses.iter().take_while(|&&address| address < me).count();
        Ok(Self { addresses, me: NodeId(index as u8) })
    }

    /// The replica that owns this book.
    #[must_use]
    pub const fn me(&self) -> NodeId {
        self.me
    }

    /// All replicas, including this one.
    #[must_use]
    pub fn replicas(&self) -> NodeSet {
        NodeSet::first(self.addresses.len() as u8)
    }

    /// The address of a replica.
    #[must_use]
    pub fn address(&self, id: NodeId) -> WireAddress {
        self.addresses.get(id.index()).copied().unwrap_or(WireAddress::NOBODY)
    }

    /// The replica with this address; `None` for a client's address.
    ///
    /// # Errors
    /// If it is not an address.
    pub(crate) fn find(&self, cursor: JsonCursor<'_>) -> Result<Option<NodeId>, BadInput> {
        let index = self.addresses.binary_search(&WireAddress::read(cursor)?);
        Ok(index.ok().map(|index| NodeId(index as u8)))
    }

    /// A replica by its address.
    ///
    /// # Errors
    /// If it is not the address of a replica in this cluster.
    pub fn read_replica(&self, cursor: JsonCursor<'_>) -> Result<NodeId, BadInput> {
        self.find(cursor)?.ok_or_else(|| cursor.refused(&self.names()))
    }

    /// A list of replicas, each named once.
    ///
    /// # Errors
    /// If it is not such a list.
    pub fn read_set(&self, list: JsonCursor<'_>) -> Result<NodeSet, BadInput> {
        let mut set = NodeSet::default();
        for cursor in list.items()? {
            let id = self.read_replica(cursor)?;
            if !set.insert(id) {
                return Err(cursor.error(format!("{} is listed twice", self.address(id))));
            }
        }
        Ok(set)
    }

    /// Checks that a message is addressed to this replica or broadcast.
    pub(crate) fn read_receiver(&self, cursor: JsonCursor<'_>) -> Result<(), BadInput> {
        let receiver = cursor.word().and_then(WireAddress::parse);
        let me = self.address(self.me);
        if receiver == Some(me) || receiver == Some(WireAddress::NOBODY) {
            Ok(())
        } else {
            Err(cursor.refused(&format!("{me}, or FFFF for all replicas")))
        }
    }

    /// Reads the leader that a sender names: a replica, or nobody.
    pub(crate) fn read_leader(&self, cursor: JsonCursor<'_>) -> Result<Option<NodeId>, BadInput> {
        if cursor.word().and_then(WireAddress::parse) == Some(WireAddress::NOBODY) {
            return Ok(None);
        }
        match self.find(cursor) {
            Ok(Some(leader)) => Ok(Some(leader)),
            _ => Err(cursor.refused(&format!("{}, or FFFF if none is known", self.names()))),
        }
    }

    fn names(&self) -> String {
        let names: Vec<_> = self.addresses.iter().map(WireAddress::to_string).collect();
        names.join(", ")
    }
}
