//! The network between the replicas: latency, loss, duplication and cuts.

pub(crate) mod envelope;
pub(crate) mod past_messages;
pub(crate) mod routes;
pub(crate) mod transport;

use std::sync::Arc;

use oorandom::Rand32;

use crate::raft::{Micros, NodeId, NodeSet};
use crate::scenario::layout::Route;
use crate::scenario::{Action, Address, Link, MAX_CLIENTS, NetworkSettings};
use crate::sim::network::envelope::MessageOutcome;
use crate::sim::network::routes::Routes;

/// Decides what happens to each message when it is sent. All randomness comes from the seed.
#[derive(Clone, Debug)]
pub struct Network {
    settings: NetworkSettings,
    random: Rand32,
    /// For each sender, the receivers that it cannot reach.
    cuts: [NodeSet; 32],
    /// For each sender and receiver, when the last message arrives. Empty unless messages keep their order.
    last_arrival: Vec<Micros>,
    /// What the layout says about each pair of ends. Checkpoints share it.
    routes: Option<Arc<Routes>>,
}

/// How many addresses have numbers: see [`Address::number`].
const ADDRESS_COUNT: usize = Address::CLIENT_BASE as usize + MAX_CLIENTS as usize;

/// What happens to a message.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Delivery {
    /// When it would arrive.
    pub arrives: Micros,
    /// When the queue handles it: on arrival, or when it ends on the way.
    pub due: Micros,
    /// How it ends on the way, if it does.
    pub doom: Option<MessageOutcome>,
}

impl Network {
    /// A network without cuts.
    #[must_use]
    pub fn new(settings: NetworkSettings, seed: u64) -> Self {
        Self {
            settings,
            random: Rand32::new_inc(seed, 1_000),
            cuts: [NodeSet::default(); 32],
            last_arrival: Vec::new(),
            routes: None,
        }
    }

    /// Whether the messages from one address to another arrive in the order in which they were sent.
    #[must_use]
    pub const fn keeps_order(&self) -> bool {
        self.settings.ordered
    }

    /// Sets whether they do from now on, as on a loopback interface.
    pub fn set_ordered(&mut self, ordered: bool) {
        self.settings.ordered = ordered;
        self.last_arrival = Vec::new();
    }

    pub(super) fn set_routes(&mut self, routes: Routes) {
        self.routes = Some(Arc::new(routes));
    }

    /// Whether the border of an isolated region lies between two ends.
    #[must_use]
    #[inline]
    pub fn separates(&self, from: Address, to: Address) -> bool {
        self.route(from, to).is_separated
    }

    /// The chance that a link loses a message that is sent now.
    #[must_use]
    pub fn loss_on(&self, (from, to): Link) -> f64 {
        self.route(from.into(), to.into()).loss.unwrap_or(self.settings.loss)
    }

    /// Whether messages from one end to the other are cut off. A client is only ever cut off with a region.
    #[must_use]
    #[inline]
    pub fn blocks(&self, from: Address, to: Address) -> bool {
        match (from, to) {
            (Address::Replica(from), Address::Replica(to)) => self.is_cut((from, to)),
            _ => self.separates(from, to),
        }
    }

    #[inline(always)]
    fn route(&self, from: Address, to: Address) -> Route {
        self.routes.as_ref().map_or_else(Route::default, |routes| routes.get(from, to))
    }

    /// Decides what happens to a message that is sent now. Messages from and to clients are delayed like all others,
    /// but never lost, because the cluster is what is being tested.
    #[inline(always)]
    pub fn delivery(&mut self, now: Micros, from: Address, to: Address) -> Delivery {
        let route = self.route(from, to);
        let latency = self.latency(route.latency);
        let mut arrives = now.after(latency);
        if self.keeps_order() {
            arrives = self.in_order(from, to, arrives);
        }

        // A message that does not arrive still travels part of the way, so that the page can show where it ends.
        let after_percent = |percent: u64| Micros(now.0 + latency.0 * percent / 100);
        if self.blocks(from, to) {
            return Delivery { arrives, due: after_percent(50), doom: Some(MessageOutcome::Cut) };
        }
        if let (Address::Replica(_), Address::Replica(_)) = (from, to)
            && self.chance(route.loss.unwrap_or(self.settings.loss))
        {
            let percent = u64::from(self.random.rand_range(25..80));
            return Delivery { arrives, due: after_percent(percent), doom: Some(MessageOutcome::Lost) };
        }

        Delivery { arrives, due: arrives, doom: None }
    }

    /// The time of arrival of a message that must not overtake the one before it.
    #[inline(never)]
    fn in_order(&mut self, from: Address, to: Address, arrives: Micros) -> Micros {
        let link = usize::from(from.number()) * ADDRESS_COUNT + usize::from(to.number());
        self.last_arrival.resize(ADDRESS_COUNT * ADDRESS_COUNT, Micros::ZERO);
        let Some(last) = self.last_arrival.get_mut(link) else { return arrives };

        *last = arrives.max(*last);
        *last
    }

    /// Whether the network duplicates this message. It only does so between replicas.
    pub fn duplicates(&mut self, from: Address, to: Address) -> bool {
        let between_replicas = matches!((from, to), (Address::Replica(_), Address::Replica(_)));
        between_replicas && self.chance(self.settings.duplication)
    }

    #[inline]
    fn latency(&mut self, own: Option<(Micros, Micros)>) -> Micros {
        let (min, max) = own.unwrap_or((self.settings.latency_min, self.settings.latency_max));

        // A fixed latency needs no random number.
        if max <= min {
            return min;
        }

        let spread = u32::try_from(max.0 - min.0).unwrap_or(u32::MAX - 1);
        min.after(Micros(u64::from(self.random.rand_range(0..spread + 1))))
    }

    #[inline]
    fn chance(&mut self, probability: f64) -> bool {
        // Nothing is drawn if the chance is zero, so that a perfect network costs nothing.
        probability > 0.0 && f64::from(self.random.rand_u32()) < probability * (f64::from(u32::MAX) + 1.0)
    }

    /// Whether this directed link is cut.
    #[must_use]
    pub const fn is_cut(&self, (from, to): Link) -> bool {
        self.cuts[from.index()].contains(to)
    }

    /// Cuts or heals a directed link.
    pub fn set_cut(&mut self, (from, to): Link, cut: bool) {
        let row = &mut self.cuts[from.index()];
        if cut {
            row.insert(to);
        } else {
            row.0 &= !(1 << to.0);
        }
    }

    /// Cuts all links between `set` and the other replicas.
    pub fn cut_off(&mut self, set: NodeSet, all: NodeSet) {
        for from in all.iter() {
            let other_side = if set.contains(from) { all.without(set) } else { set };
            let row = &mut self.cuts[from.index()];
            *row = row.with(other_side);
        }
    }

    /// Heals all links.
    pub fn heal_all(&mut self) {
        self.cuts = [NodeSet::default(); 32];
    }

    /// Cuts and heals links as an action says. A partition leaves the links of replicas that it does not name alone.
    pub fn change_links(&mut self, action: &Action, all: NodeSet) {
        match action {
            Action::Isolate(id) => self.cut_off(NodeSet::only(*id), all),
            Action::Cut(links) => self.set_cuts(links, true),
            Action::Heal(links) => self.set_cuts(links, false),
            Action::HealAll => self.heal_all(),
            Action::Partition(groups) => self.partition(groups, all),
            _ => {}
        }
    }

    fn set_cuts(&mut self, links: &[Link], cut: bool) {
        for &link in links {
            self.set_cut(link, cut);
        }
    }

    /// Cuts the links between the groups, and heals those within each.
    pub(super) fn partition(&mut self, groups: &[Vec<NodeId>], all: NodeSet) {
        let group = |id: NodeId| groups.iter().position(|group| group.contains(&id));

        for (from, to) in all.links() {
            if let (Some(one), Some(other)) = (group(from), group(to)) {
                self.set_cut((from, to), one != other);
            }
        }
    }

    /// The replicas that `from` cannot reach.
    #[must_use]
    pub const fn cuts_from(&self, from: NodeId) -> NodeSet {
        self.cuts[from.index()]
    }

    /// Latency, loss and duplication.
    #[must_use]
    pub const fn settings(&self) -> &NetworkSettings {
        &self.settings
    }

    /// The settings, to change them for messages that are sent from now on.
    pub const fn settings_mut(&mut self) -> &mut NetworkSettings {
        &mut self.settings
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const A: Address = Address::Replica(NodeId(0));
    const B: Address = Address::Replica(NodeId(1));

    fn network(loss: f64, duplication: f64) -> Network {
        let settings =
            NetworkSettings { loss, duplication, ..NetworkSettings::with_latency(Micros(100), Micros(300)) };
        Network::new(settings, 7)
    }

    #[test]
    fn latencies_cover_the_whole_range() {
        let mut network = network(0.0, 0.0);
        let latencies: Vec<u64> =
            (0..5_000).map(|_| network.delivery(Micros(50), A, B).arrives.0 - 50).collect();
        assert_eq!(latencies.iter().min(), Some(&100));
        assert_eq!(latencies.iter().max(), Some(&300));
    }

    #[test]
    fn the_given_share_of_messages_is_lost_on_the_way() {
        let mut network = network(0.25, 0.0);
        let deliveries: Vec<Delivery> = (0..10_000).map(|_| network.delivery(Micros(0), A, B)).collect();
        let lost = deliveries.iter().filter(|delivery| delivery.doom == Some(MessageOutcome::Lost)).count();
        assert!((2_300..2_700).contains(&lost), "{lost} of 10,000 lost");
        assert!(deliveries.iter().all(|delivery| if delivery.doom.is_some() {
            delivery.due < delivery.arrives
        } else {
            delivery.due == delivery.arrives
        }));
    }

    #[test]
    fn messages_overtake_each_other_unless_order_is_kept() {
        let overtakes = |network: &mut Network| {
            let arrivals: Vec<Micros> =
                (0..100).map(|at| network.delivery(Micros(at), A, B).arrives).collect();
            !arrivals.is_sorted()
        };
        let mut network = network(0.0, 0.0);
        assert!(overtakes(&mut network));
        network.set_ordered(true);
        assert!(!overtakes(&mut network));
        assert!(
            network.delivery(Micros(0), B, A).arrives <= Micros(300),
            "the other way has an order of its own"
        );
    }

    #[test]
    fn a_cut_is_directed_and_heals() {
        let mut network = network(0.0, 0.0);
        network.set_cut((NodeId(0), NodeId(1)), true);
        assert_eq!(network.delivery(Micros(0), A, B).doom, Some(MessageOutcome::Cut));
        assert_eq!(network.delivery(Micros(0), B, A).doom, None);
        network.set_cut((NodeId(0), NodeId(1)), false);
        assert_eq!(network.delivery(Micros(0), A, B).doom, None);
    }

    #[test]
    fn messages_of_clients_are_never_cut_lost_or_duplicated() {
        let mut network = network(1.0, 1.0);
        let client = Address::Client(crate::sim::ClientId(0));
        assert_eq!(network.delivery(Micros(0), client, A).doom, None);
        assert_eq!(network.delivery(Micros(0), A, client).doom, None);
        assert!(!network.duplicates(A, client) && network.duplicates(A, B));
    }
}
