//! The faults that are in force, as data.

use serde::Serialize;

use crate::raft::NodeSet;

/// How the cut links lie.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
#[serde(rename_all = "kebab-case")]
pub(crate) enum CutShape {
    #[default]
    None,
    /// There are two groups, and `cut_to` is cut off from the rest.
    Partition,
    /// There are three or more groups, which `Links::groups` lists.
    Groups,
    /// All links from `cut_from` to `cut_to` are cut.
    OneWay,
    /// The link between `cut_from` and `cut_to` is cut in both directions.
    BothWays,
    Several,
}

/// The faults that a cause needs.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub(crate) struct Faults {
    pub down: NodeSet,
    pub frozen: NodeSet,
    pub slow_disks: NodeSet,
    pub cut: CutShape,
    pub cut_from: NodeSet,
    pub cut_to: NodeSet,
    /// The share of messages that the worst link loses, and whether all links lose as many.
    pub loss: f64,
    pub is_loss_even: bool,
}
