//! A run's regions, links and running faults, as the page shows them. Times are in ms.

use serde::Serialize;
use tsify::Tsify;

use crate::raft::Micros;
use crate::scenario::Action;
use crate::scenario::Layout;
use crate::sim::RunningFault;

/// Regions and links.
#[derive(Serialize, Tsify)]
pub struct LayoutView {
    /// Empty if only single links or timeouts differ.
    regions: Vec<RegionView>,
    links: Vec<LinkView>,
    timeouts: Vec<OwnTimeoutView>,
}

/// A region, with the names of its replicas and clients.
#[derive(Serialize, Tsify)]
pub struct RegionView {
    name: String,
    members: Vec<String>,
    /// Whether it is cut off, together with its clients.
    isolated: bool,
}

/// A link between regions, replicas or clients, as in a scenario file.
#[derive(Serialize, Tsify)]
pub struct LinkView {
    between: (String, String),
    /// One way.
    #[serde(skip_serializing_if = "Option::is_none")]
    latency_ms: Option<(f64, f64)>,
    #[serde(skip_serializing_if = "Option::is_none")]
    loss: Option<f64>,
}

/// A region's or a replica's own election timeouts.
#[derive(Serialize, Tsify)]
pub struct OwnTimeoutView {
    of: String,
    range_ms: (f64, f64),
}

/// A fault that will still hit or repair something.
#[derive(Serialize, Tsify)]
pub struct RunningFaultView {
    /// Its number for `stop_faults`.
    id: f64,
    #[serde(rename = "do")]
    name: &'static str,
    text: String,
}

impl LayoutView {
    #[inline(never)]
    pub(super) fn of(layout: &Layout) -> Self {
        let regions = layout.regions.iter().map(|region| RegionView {
            name: region.name.clone(),
            members: region.members.iter().map(ToString::to_string).collect(),
            isolated: region.is_isolated,
        });
        let links = layout.links.iter().map(|link| LinkView {
            between: link.between.each_ref().map(ToString::to_string).into(),
            latency_ms: link.latency.map(in_millis),
            loss: link.loss,
        });
        let timeouts = layout
            .timeouts
            .iter()
            .map(|(site, range)| OwnTimeoutView { of: site.to_string(), range_ms: in_millis(*range) });

        Self { regions: regions.collect(), links: links.collect(), timeouts: timeouts.collect() }
    }
}

impl RunningFaultView {
    #[inline(never)]
    pub(super) fn of(fault: &RunningFault) -> Self {
        let name = Action::Cluster((*fault.action).clone()).name();
        Self { id: fault.id as f64, name, text: fault.action.text() }
    }
}

fn in_millis((min, max): (Micros, Micros)) -> (f64, f64) {
    (min.0 as f64 / 1_000.0, max.0 as f64 / 1_000.0)
}
