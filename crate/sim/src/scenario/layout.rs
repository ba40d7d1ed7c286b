//! Where replicas and clients are, and which links differ from the rest of the network.

use std::fmt;

use crate::raft::{Micros, NodeId, NodeSet};

use super::Address;

/// The regions and links of a cluster. If there are regions, each replica and each client is in exactly one.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Layout {
    /// The regions, in the order of the file.
    pub regions: Vec<Region>,
    /// The links that have their own latency or loss.
    pub links: Vec<LinkSettings>,
    /// The regions and replicas that have their own range of election timeouts.
    pub timeouts: Vec<(Site, (Micros, Micros))>,
}

/// A group of replicas and clients, such as a data center.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Region {
    /// The region's name.
    pub name: String,
    /// Its replicas and then its clients, in order.
    pub members: Vec<Address>,
    /// Whether an action has cut it off from all other regions.
    pub is_isolated: bool,
}

/// A whole region, or a single replica or client.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Site {
    /// A region, by its name.
    Region(String),
    /// A replica or a client.
    Member(Address),
}

/// The network between two sites, in both directions. A missing value comes from a less specific link.
#[derive(Clone, Debug, PartialEq)]
pub struct LinkSettings {
    /// The two ends.
    pub between: [Site; 2],
    /// The lowest and the highest one-way latency.
    pub latency: Option<(Micros, Micros)>,
    /// The share of messages between replicas that is lost, 0 to 1.
    pub loss: Option<f64>,
}

// The reader never accepts NaN as a loss.
impl Eq for LinkSettings {}

/// What a layout says about the messages from one end to another. `None` means the network's common value.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Route {
    pub latency: Option<(Micros, Micros)>,
    pub loss: Option<f64>,
    /// Whether the border of an isolated region lies between the ends.
    pub is_separated: bool,
}

impl Layout {
    /// Whether all replicas and links are alike.
    #[must_use]
    pub const fn is_empty(&self) -> bool {
        self.regions.is_empty() && self.links.is_empty() && self.timeouts.is_empty()
    }

    /// The names of the regions.
    pub fn region_names(&self) -> impl Iterator<Item = &str> {
        self.regions.iter().map(|region| region.name.as_str())
    }

    /// The name of the region that holds a replica or a client.
    #[must_use]
    pub fn region_of(&self, member: Address) -> Option<&str> {
        self.region_holding(member).map(|region| region.name.as_str())
    }

    /// Whether a replica or a client is in an isolated region.
    #[must_use]
    pub fn is_isolated(&self, member: Address) -> bool {
        self.region_holding(member).is_some_and(|region| region.is_isolated)
    }

    /// The replicas of `among` that are at a site.
    #[must_use]
    pub fn replicas_at(&self, site: &Site, among: NodeSet) -> NodeSet {
        among.iter().filter(|&id| self.is_at(id.into(), site)).collect()
    }

    /// Whether a link has a loss of its own, which lets no message through.
    pub(crate) fn loses_all(&self, (from, to): (NodeId, NodeId)) -> bool {
        self.route(from.into(), to.into()).loss.is_some_and(|loss| loss >= 1.0)
    }

    fn region_holding(&self, member: Address) -> Option<&Region> {
        self.regions.iter().find(|region| region.members.contains(&member))
    }

    fn is_at(&self, member: Address, site: &Site) -> bool {
        match site {
            Site::Region(name) => self.region_of(member) == Some(name),
            Site::Member(only) => *only == member,
        }
    }

    /// What the layout says about messages between two ends. Among equally specific links, the last one wins.
    #[inline(never)]
    pub(crate) fn route(&self, from: Address, to: Address) -> Route {
        let connects = |link: &&LinkSettings| {
            let [one, other] = &link.between;
            (self.is_at(from, one) && self.is_at(to, other))
                || (self.is_at(from, other) && self.is_at(to, one))
        };

        let mut route = Route { latency: None, loss: None, is_separated: self.separates(from, to) };
        for single_ends in 0..=2 {
            for link in self.links.iter().filter(|link| link.single_ends() == single_ends).filter(connects) {
                route.latency = link.latency.or(route.latency);
                route.loss = link.loss.or(route.loss);
            }
        }
        route
    }

    /// Whether the border of an isolated region lies between two ends.
    pub(crate) fn separates(&self, from: Address, to: Address) -> bool {
        (self.is_isolated(from) || self.is_isolated(to)) && self.region_of(from) != self.region_of(to)
    }

    /// A replica's own election timeouts, or else those of its region.
    #[inline(never)]
    pub(crate) fn timeout_of(&self, id: NodeId) -> Option<(Micros, Micros)> {
        let matching = self.timeouts.iter().filter(|(site, _)| self.is_at(id.into(), site));
        matching.max_by_key(|(site, _)| site.region().is_none()).map(|&(_, range)| range)
    }
}

impl Region {
    pub(crate) fn add(&mut self, member: Address) {
        let position = self.members.partition_point(|&other| other < member);
        self.members.insert(position, member);
    }
}

impl Site {
    /// The region's name, if this is a region.
    #[must_use]
    pub fn region(&self) -> Option<&str> {
        match self {
            Self::Region(name) => Some(name),
            Self::Member(_) => None,
        }
    }
}

impl fmt::Display for Site {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Region(name) => name.fmt(out),
            Self::Member(member) => member.fmt(out),
        }
    }
}

impl LinkSettings {
    pub(crate) fn has_same_ends(&self, other: &Self) -> bool {
        let [first, second] = &other.between;
        self.between == other.between || self.between.each_ref() == [second, first]
    }

    /// How specific the link is: the number of its ends that are not regions.
    fn single_ends(&self) -> usize {
        self.between.iter().filter(|site| site.region().is_none()).count()
    }
}
