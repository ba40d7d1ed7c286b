//! Small sets of replicas.

use oorandom::Rand32;

use super::types::NodeId;

/// A set of replicas as bits, ordered by number. It cannot hold an ID from [`NodeSet::CAPACITY`] on, and leaves those out.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub struct NodeSet(pub u32);

impl NodeSet {
    /// The maximum number of replicas in a set.
    pub const CAPACITY: u8 = 32;

    /// The first `count` replicas.
    #[must_use]
    pub fn first(count: u8) -> Self {
        (0..count).map(NodeId).collect()
    }

    /// A set of these replicas, or `None` if it cannot hold one of them. Use this instead of `collect` for unchecked IDs.
    pub fn checked(nodes: impl IntoIterator<Item = NodeId>) -> Option<Self> {
        nodes.into_iter().map(|node| (node.0 < Self::CAPACITY).then_some(node)).collect()
    }

    /// A set of one replica.
    #[must_use]
    pub const fn only(node: NodeId) -> Self {
        if node.0 < Self::CAPACITY { Self(1 << node.0) } else { Self(0) }
    }

    /// A random member; none if the set is empty.
    pub fn drawn(self, random: &mut Rand32) -> Option<NodeId> {
        if self.is_empty() {
            return None;
        }

        let position = random.rand_range(0..self.len() as u32);
        self.iter().nth(position as usize)
    }

    /// The members' names, in order.
    #[must_use]
    pub fn names(self) -> Vec<String> {
        self.iter().map(|id| id.to_string()).collect()
    }

    /// Adds a replica. Returns whether it was new.
    pub fn insert(&mut self, node: NodeId) -> bool {
        let before = *self;
        *self = self.with(Self::only(node));
        *self != before
    }

    /// Whether the replica is in the set.
    #[must_use]
    pub const fn contains(self, node: NodeId) -> bool {
        node.0 < Self::CAPACITY && self.0 >> node.0 & 1 == 1
    }

    /// How many replicas are in the set.
    #[must_use]
    pub const fn len(self) -> usize {
        self.0.count_ones() as usize
    }

    /// The union of both sets.
    #[must_use]
    pub const fn with(self, other: Self) -> Self {
        Self(self.0 | other.0)
    }

    /// The members that are also in `other`.
    #[must_use]
    pub const fn within(self, other: Self) -> Self {
        Self(self.0 & other.0)
    }

    /// The members that are not in `other`.
    #[must_use]
    pub const fn without(self, other: Self) -> Self {
        Self(self.0 & !other.0)
    }

    /// A set of only the lowest member; empty if there is none.
    #[must_use]
    pub const fn lowest(self) -> Self {
        Self(self.0 & self.0.wrapping_neg())
    }

    /// Whether the set is empty.
    #[must_use]
    pub const fn is_empty(self) -> bool {
        self.0 == 0
    }

    /// The members in order.
    pub fn iter(self) -> impl Iterator<Item = NodeId> {
        let mut rest = self.0;
        std::iter::from_fn(move || {
            let lowest = rest.trailing_zeros();
            // Clears the lowest bit, so a set costs one step per member and not one per possible replica.
            rest &= rest.checked_sub(1)?;
            Some(NodeId(lowest as u8))
        })
    }

    /// Every directed link between two members.
    #[doc(hidden)]
    pub fn links(self) -> impl Iterator<Item = (NodeId, NodeId)> {
        self.iter().flat_map(move |from| self.iter().filter(move |&to| to != from).map(move |to| (from, to)))
    }
}

impl FromIterator<NodeId> for NodeSet {
    fn from_iter<I: IntoIterator<Item = NodeId>>(nodes: I) -> Self {
        let mut set = Self::default();
        for node in nodes {
            set.insert(node);
        }
        set
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_set_holds_each_replica_once_and_in_order() {
        let set: NodeSet = [NodeId(4), NodeId(1), NodeId(4)].into_iter().collect();
        assert_eq!(set.iter().collect::<Vec<_>>(), [NodeId(1), NodeId(4)]);
        assert_eq!(set.len(), 2);
        assert!(!set.contains(NodeId(0)));
        assert_eq!([4, 5].map(|number| set.clone().insert(NodeId(number))), [false, true]);
        assert!([NodeSet::CAPACITY, 200].iter().all(|&beyond| !set.contains(NodeId(beyond))));
    }

    #[test]
    fn an_id_beyond_the_capacity_never_stands_for_another_replica() {
        let set: NodeSet = [31, 32, 33, 255].map(NodeId).into_iter().collect();
        assert_eq!(set.names(), ["S32"]);

        assert_eq!(NodeSet::checked([NodeId(31)]), Some(set));
        assert_eq!(NodeSet::checked([NodeId(31), NodeId(32)]), None);
    }

    #[test]
    fn drawn_returns_a_member_or_none_if_the_set_is_empty() {
        let mut random = Rand32::new(1);
        assert_eq!(NodeSet::default().drawn(&mut random), None);
        let set: NodeSet = [NodeId(1), NodeId(4)].into_iter().collect();
        let drawn: NodeSet = (0..50).filter_map(|_| set.drawn(&mut random)).collect();
        assert_eq!(drawn, set);
    }
}
