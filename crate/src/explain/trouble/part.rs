//! The parts of a repair, and the one wording that "Why?", the notes and a link's button use for each.

use crate::explain::evidence::case::names;
use crate::explain::evidence::faults::{CutShape, Faults};
use crate::explain::words::Tense;
use crate::raft::{Micros, NodeId, NodeSet};

/// One part of a repair, in the order in which they are carried out.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum RepairPart {
    StopFaults,
    Restart(NodeId),
    Resume(NodeId),
    Heal,
    EndLoss,
    FastDisks,
    LargeBatches,
    ElectionTimeout(Micros),
}

impl RepairPart {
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

    /// Whether one of these parts ends the same fault.
    pub(crate) fn is_among(self, parts: &[Self]) -> bool {
        parts.iter().any(|&other| match (self, other) {
            (Self::ElectionTimeout(_), Self::ElectionTimeout(_)) => true,
            _ => self == other,
        })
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
pub(crate) fn steps(parts: &[RepairPart]) -> Vec<String> {
    let word = |(part, replicas): (RepairPart, NodeSet)| match replicas.is_empty() {
        true => part.words().to_owned(),
        false => format!("{} {}", part.words(), names(replicas)),
    };
    grouped(parts).into_iter().map(word).collect()
}

/// The faults that these parts end: "S1 and S2 were down, and some links were cut".
pub(crate) fn faults(parts: &[RepairPart], tense: Tense) -> String {
    let (is, are) = (tense.of("is", "was"), tense.of("are", "were"));

    let word = |(part, replicas): (RepairPart, NodeSet)| {
        let (who, verb) = (names(replicas), if replicas.len() == 1 { is } else { are });
        match part {
            RepairPart::StopFaults => format!("faults {} repeating", tense.of("keep", "kept")),
            RepairPart::Restart(_) => format!("{who} {verb} down"),
            RepairPart::Resume(_) => format!("{who} {verb} frozen"),
            RepairPart::Heal => format!("some links {are} cut"),
            RepairPart::EndLoss => format!("the network {is} losing messages"),
            RepairPart::FastDisks => format!("disk writes {are} slow"),
            RepairPart::LargeBatches => format!("the leader {} a backlog", tense.of("has", "had")),
            RepairPart::ElectionTimeout(_) => {
                format!("the election timeout {} elections unreliable", tense.of("makes", "made"))
            }
        }
    };
    grouped(parts).into_iter().map(word).collect::<Vec<_>>().join(", and ")
}

/// One part for all restarts, one for all frozen replicas, each with its replicas, and then the other parts.
fn grouped(parts: &[RepairPart]) -> Vec<(RepairPart, NodeSet)> {
    let (mut restarted, mut resumed) = (NodeSet::default(), NodeSet::default());
    let mut others = Vec::new();

    for &part in parts {
        match part {
            RepairPart::Restart(id) => drop(restarted.insert(id)),
            RepairPart::Resume(id) => drop(resumed.insert(id)),
            _ => others.push((part, NodeSet::default())),
        }
    }

    let restarts = restarted.iter().next().map(|first| (RepairPart::Restart(first), restarted));
    let resumes = resumed.iter().next().map(|first| (RepairPart::Resume(first), resumed));
    restarts.into_iter().chain(resumes).chain(others).collect()
}

/// "To end this, restart S1, and heal the links."
pub(crate) fn to_end_this(steps: &[String]) -> String {
    format!("To end this, {}.", steps.join(", and "))
}
