//! What each client believes: who leads, and what it has put. It learns both from the answers that it receives.

use oorandom::Rand32;

use crate::kv::{Op, Text};
use crate::raft::{NodeId, NodeSet};
use crate::scenario::ClientId;
use crate::sim::network::envelope::Reply;

/// The beliefs of all clients.
#[derive(Clone, Debug)]
pub struct Beliefs {
    leaders: Vec<Option<NodeId>>,
    /// The keys that each client has put, with their last acknowledged values.
    acknowledged: Vec<Vec<(Text, Text)>>,
    /// For each client, the positions in that list, sorted by their keys.
    by_key: Vec<Vec<u32>>,
}

impl Beliefs {
    /// The beliefs of new clients, which know nothing yet.
    #[must_use]
    pub fn new(clients: u8) -> Self {
        let clients = usize::from(clients);
        Self {
            leaders: vec![None; clients],
            acknowledged: vec![Vec::new(); clients],
            by_key: vec![Vec::new(); clients],
        }
    }

    /// How many clients there are.
    #[must_use]
    pub const fn clients(&self) -> usize {
        self.leaders.len()
    }

    /// The leader that a client believes in.
    #[must_use]
    pub fn leader(&self, client: ClientId) -> Option<NodeId> {
        self.leaders[client.index()]
    }

    /// The replica that a client asks: the believed leader if it is alive, or else any living replica.
    pub fn whom_to_ask(&self, client: ClientId, living: NodeSet, random: &mut Rand32) -> NodeId {
        if let Some(leader) = self.leader(client).filter(|&leader| living.contains(leader)) {
            return leader;
        }
        // If none is alive, the request is lost like any other to a crashed replica.
        living.drawn(random).unwrap_or(NodeId(0))
    }

    /// The first answer to a request names a leader, or nobody.
    pub fn hear(&mut self, client: ClientId, leader: Option<NodeId>) {
        self.leaders[client.index()] = leader;
    }

    /// All clients forget who leads.
    pub fn forget_leaders(&mut self) {
        self.leaders.fill(None);
    }

    /// A client's put is acknowledged.
    pub fn acknowledge(&mut self, client: ClientId, key: &Text, value: &Text) {
        let found = self.find(client, key);
        let own = &mut self.acknowledged[client.index()];

        match found {
            Ok(position) => own[position].1 = value.clone(),
            Err(rank) => {
                self.by_key[client.index()].insert(rank, own.len() as u32);
                own.push((key.clone(), value.clone()));
            }
        }
    }

    /// Where a key is among a client's acknowledged puts (`Ok`), or where it belongs in `by_key` (`Err`).
    fn find(&self, client: ClientId, key: &Text) -> Result<usize, usize> {
        let (own, by_key) = (self.acknowledged(client), &self.by_key[client.index()]);
        let rank = by_key.binary_search_by(|&position| own[position as usize].0.cmp(key))?;
        Ok(by_key[rank] as usize)
    }

    /// The acknowledged puts of a client: keys with their last values.
    #[must_use]
    pub fn acknowledged(&self, client: ClientId) -> &[(Text, Text)] {
        &self.acknowledged[client.index()]
    }

    /// Whether the answer to a get has the value of the client's last acknowledged put. For keys that the client has
    /// not put itself, any value is allowed.
    #[must_use]
    pub fn allow(&self, client: ClientId, op: &Op, reply: &Reply) -> bool {
        let (Op::Get { key }, Reply::Ok(Some(value))) = (op, reply) else { return true };
        self.find(client, key).ok().is_none_or(|position| self.acknowledged(client)[position].1 == *value)
    }
}
