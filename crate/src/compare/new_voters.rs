//! Watches whether a run's answer relies on new voters starting as learners. etcd makes them voters at once.

use crate::raft::{Event, NodeSet};
use crate::sim::{Cluster, Record, RecordKind};

#[derive(Clone, Copy, Debug, Default)]
pub struct NewVoters {
    /// The voters and all members that the latest change asks for.
    wanted: Option<(NodeSet, NodeSet)>,
    /// The replicas that were asked to vote without being learners before, and that do not vote yet.
    waiting: NodeSet,
    /// Whether there ever was such a replica.
    pub were_added: bool,
    /// Whether the wanted voters ever had no working majority without those replicas.
    pub were_needed: bool,
}

impl NewVoters {
    #[inline]
    pub fn see(&mut self, cluster: &Cluster, records: &[Record]) {
        for record in records {
            match record.kind {
                RecordKind::Node(Event::ChangeBegun { voters, learners }) => {
                    self.begin(cluster, voters, learners);
                }
                RecordKind::Node(Event::ConfigurationCommitted { configuration, .. }) => {
                    self.waiting = self.waiting.without(configuration.voters);
                }
                _ => {}
            }
        }

        if !self.waiting.is_empty() && !self.were_needed {
            self.were_needed = self.lack_a_majority(cluster);
        }
    }

    fn begin(&mut self, cluster: &Cluster, voters: NodeSet, learners: NodeSet) {
        let members = self.wanted.map_or(cluster.replica_config().roster.founders, |(_, members)| members);
        self.wanted = Some((voters, voters.with(learners)));

        self.waiting = self.waiting.with(voters.without(members)).within(voters);
        self.were_added |= !self.waiting.is_empty();
    }

    /// Whether none of the earlier voters reaches a majority of the wanted ones.
    fn lack_a_majority(&self, cluster: &Cluster) -> bool {
        let Some((voters, _)) = self.wanted else { return false };
        let earlier = voters.without(self.waiting).iter();
        let up: NodeSet = earlier.filter(|id| cluster.replicas()[id.index()].node().is_some()).collect();

        let reached_by = |id| up.without(cluster.transport().network.cuts_from(id)).len();
        up.iter().all(|id| 2 * reached_by(id) <= voters.len())
    }
}
