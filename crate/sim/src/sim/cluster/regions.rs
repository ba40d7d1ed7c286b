//! The layout of a running cluster: how it changes, and what it was at any time.

use std::rc::Rc;

use crate::raft::{Micros, NodeId};
use crate::scenario::{Address, ClusterSize, Layout, LinkSettings, Site};
use crate::sim::network::routes::Routes;

use super::Cluster;

static EMPTY: Layout = Layout { regions: Vec::new(), links: Vec::new(), timeouts: Vec::new() };

#[doc(hidden)]
impl Cluster {
    /// The current regions and links.
    #[must_use]
    pub fn layout(&self) -> &Layout {
        self.layouts.last().map_or(&EMPTY, |(_, layout)| layout)
    }

    /// The regions and links at `time`.
    #[must_use]
    pub fn layout_at(&self, time: Micros) -> &Layout {
        let earlier = self.layouts.partition_point(|&(since, _)| since <= time);
        self.layouts[..earlier].last().map_or(&EMPTY, |(_, layout)| layout)
    }

    /// The lowest and the highest one-way latency of a message that is sent at `time`.
    #[must_use]
    pub fn latency_between(&self, from: Address, to: Address, time: Micros) -> (Micros, Micros) {
        let common = self.network_at(time);
        self.layout_at(time).route(from, to).latency.unwrap_or((common.latency_min, common.latency_max))
    }

    /// The chance that a message that is sent at `time` is lost. Clients' messages never are.
    #[must_use]
    pub fn loss_between(&self, from: Address, to: Address, time: Micros) -> f64 {
        let (Address::Replica(_), Address::Replica(_)) = (from, to) else { return 0.0 };
        self.layout_at(time).route(from, to).loss.unwrap_or(self.network_at(time).loss)
    }

    /// Why the loss of this link could hit no message, if it could hit none.
    #[must_use]
    pub fn why_loss_hits_nothing(&self, link: &LinkSettings) -> Option<String> {
        link.loss.filter(|&loss| loss > 0.0)?;

        let replicas_at = |site| self.layout().replicas_at(site, self.replica_config.roster.replicas);
        let [one, other] = &link.between;
        let (here, there) = (replicas_at(one), replicas_at(other));
        if !here.is_empty() && !there.is_empty() && here.with(there).len() > 1 {
            return None;
        }

        Some(format!(
            "a loss between {one} and {other} hits no message, because only messages between replicas are lost. \
             To lose clients' requests, use faults() in a Rust test"
        ))
    }

    /// A replica's shortest and longest election timeout at `time`.
    #[must_use]
    pub fn election_timeout_of(&self, id: NodeId, time: Micros) -> (Micros, Micros) {
        let common = &self.replica_config_at(time).settings;
        let own = self.layout_at(time).timeout_of(id);
        own.unwrap_or((common.election_timeout_least, common.election_timeout_most))
    }

    /// Gives a new cluster its layout.
    #[inline(never)]
    pub(in crate::sim) fn start_with_layout(&mut self, layout: &Layout) {
        self.set_layout(layout.clone());

        // These replicas have drawn their first timeout from the common range.
        for id in self.replica_config.roster.replicas.iter().filter(|&id| layout.timeout_of(id).is_some()) {
            self.replicas[id.index()].start(&self.replica_config, self.now);
            self.refresh_deadline(id);
        }
    }

    /// Replaces the layout. Messages in flight keep their time of arrival, and running timers their end.
    #[inline(never)]
    pub(in crate::sim) fn set_layout(&mut self, layout: Layout) {
        // Links are cut where an isolated region's border appears, and healed where it disappears.
        let (mut cut, mut healed) = (Vec::new(), Vec::new());
        for link in self.replica_config.roster.replicas.links() {
            let (from, to) = (link.0.into(), link.1.into());
            match (self.layout().separates(from, to), layout.separates(from, to)) {
                (false, true) => cut.push(link),
                (true, false) => healed.push(link),
                _ => {}
            }
        }
        self.set_cuts(&healed, false);
        self.set_cuts(&cut, true);

        for replica in &mut self.replicas {
            replica.set_own_timeout(layout.timeout_of(replica.id()), &self.replica_config.settings);
        }

        let size = ClusterSize { replicas: self.replicas.len() as u8, clients: self.clients.count() as u8 };
        self.transport.network.set_routes(Routes::new(size, |from, to| layout.route(from, to)));
        self.layouts.push((self.now, Rc::new(layout)));
    }

    fn change_layout(&mut self, change: impl FnOnce(&mut Layout)) {
        let mut layout = self.layout().clone();
        change(&mut layout);
        self.set_layout(layout);
    }

    pub(in crate::sim) fn move_member(&mut self, member: Address, to: &str) {
        self.change_layout(|layout| {
            for region in &mut layout.regions {
                region.members.retain(|&other| other != member);
                if region.name == to {
                    region.add(member);
                }
            }
        });
    }

    pub(in crate::sim) fn set_link(&mut self, link: &LinkSettings) {
        self.change_layout(|layout| {
            match layout.links.iter_mut().find(|other| other.has_same_ends(link)) {
                Some(known) => known.clone_from(link),
                None => layout.links.push(link.clone()),
            }
            layout.links.retain(|link| link.latency.is_some() || link.loss.is_some());
        });
    }

    pub(in crate::sim) fn set_election_timeout(&mut self, site: &Site, range: Option<(Micros, Micros)>) {
        self.change_layout(|layout| {
            layout.timeouts.retain(|(other, _)| other != site);
            layout.timeouts.extend(range.map(|range| (site.clone(), range)));
        });
    }

    pub(in crate::sim) fn set_isolated(&mut self, name: &str, is_isolated: bool) {
        self.change_layout(|layout| {
            for region in layout.regions.iter_mut().filter(|region| region.name == name) {
                region.is_isolated = is_isolated;
            }
        });
    }

    /// Ends the isolation of every region.
    #[inline(never)]
    pub(in crate::sim) fn reconnect_regions(&mut self) {
        self.change_layout(|layout| {
            for region in &mut layout.regions {
                region.is_isolated = false;
            }
        });
    }
}
