//! The parts of a repair, and the one wording that "Why?", the notes and a link's button use for each.

use crate::explain::evidence::case::names;
use crate::explain::evidence::faults::{CutShape, Faults};
use crate::raft::{Micros, NodeId, NodeSet};

/// One part of a repair, in the order in which they are carried out.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Part {
    StopFaults,
    Restart(NodeId),
    Resume(NodeId),
    Heal,
    EndLoss,
    FastDisks,
    LargeBatches,
    ElectionTimeout(Micros),
}

impl Part {
    /// A verb for a part that names a replica, and otherwise the whole step.
    pub(crate) const fn words(self) -> &'static str {
        match self {
            Self::StopFaults => "stop the faults",
            Self::Restart(_) => RESTART,
            Self::Resume(_) => UNFREEZE,
            Self::Heal => "heal the links",
            Self::EndLoss => "end the message loss",
            Self::FastDisks => "make the disks fast",
            Self::LargeBatches => "allow larger batches",
            Self::ElectionTimeout(_) => "raise the election timeout",
        }
    }

    /// The parts that end all of these faults.
    pub(crate) fn ending(faults: Faults) -> Vec<Self> {
        let mut parts: Vec<Self> = faults.down.iter().map(Self::Restart).collect();
        parts.extend(faults.frozen.iter().map(Self::Resume));
        parts.extend((faults.cut != CutShape::None).then_some(Self::Heal));
        parts.extend((faults.loss > 0.0).then_some(Self::EndLoss));
        parts.extend((!faults.slow_disks.is_empty()).then_some(Self::FastDisks));
        parts
    }
}

pub(super) const RESTART: &str = "restart";
pub(super) const UNFREEZE: &str = "unfreeze";

/// "restart S1 and S2", "heal the links".
pub(crate) fn steps(parts: &[Part]) -> Vec<String> {
    let (mut restarted, mut resumed) = (NodeSet::default(), NodeSet::default());
    let mut others = Vec::new();

    for &part in parts {
        match part {
            Part::Restart(id) => drop(restarted.insert(id)),
            Part::Resume(id) => drop(resumed.insert(id)),
            _ => others.push(part.words().to_owned()),
        }
    }

    let starts = [(RESTART, restarted), (UNFREEZE, resumed)];
    let starts = starts.into_iter().filter(|(_, replicas)| !replicas.is_empty());
    starts.map(|(verb, replicas)| format!("{verb} {}", names(replicas))).chain(others).collect()
}

/// "To end this, restart S1, and heal the links."
pub(crate) fn to_end_this(steps: &[String]) -> String {
    format!("To end this, {}.", steps.join(", and "))
}
