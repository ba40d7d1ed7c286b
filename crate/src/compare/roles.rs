//! Carries an action over to another seed, in which other replicas have the roles.
//!
//! Each replica of the original has a counterpart. Before an action, two of them trade counterparts if that is needed to
//! pair the two runs' leaders. So different replicas stay different. A repair goes to the replica that its fault hit.

use std::collections::BTreeMap;

use crate::json::Json;
use crate::raft::{NodeId, NodeSet};

use super::json_path::{items, list_of, renamed, replicas_in, set};
use super::source::{Source, SourceStep};

/// Why a run goes without an action.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Skipped {
    NoLeader,
    TooFewReplicas,
}

/// What an action changes about a replica, and a later one may change back.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Aspect {
    Process,
    Pause,
    Cuts,
    Backup,
    Disk,
    Clock,
    Link,
    Timeout,
}

/// What the action changes, and whether it continues an earlier change of that.
pub fn aspect_of(step: &SourceStep) -> Option<(Aspect, bool)> {
    Some(match step.name() {
        "crash" | "wipe" | "corrupt" => (Aspect::Process, false),
        "restart" | "rejoin" => (Aspect::Process, true),
        "pause" => (Aspect::Pause, false),
        "resume" => (Aspect::Pause, true),
        "isolate" | "cut" | "partition" => (Aspect::Cuts, false),
        "heal" => (Aspect::Cuts, true),
        "backup" => (Aspect::Backup, false),
        "restore" => (Aspect::Backup, true),
        "tune" => (Aspect::Disk, true),
        "clock" => (Aspect::Clock, true),
        "link" => (Aspect::Link, true),
        "election_timeout" => (Aspect::Timeout, true),
        _ => return None,
    })
}

/// Who stands for whom in one run.
pub struct Roles {
    /// By the index of the original's replica.
    counterparts: Vec<Option<NodeId>>,
    /// The original's voters that no action has named yet.
    unnamed: NodeSet,
    /// Whom the last change of each of the original's replicas has hit.
    hit: BTreeMap<(Aspect, NodeId), Result<NodeId, Skipped>>,
    /// All replicas of this run.
    replicas: NodeSet,
}

impl Roles {
    pub fn new(source: &Source, replicas: NodeSet) -> Self {
        Self { counterparts: source.names.clone(), unnamed: source.voters, hit: BTreeMap::new(), replicas }
    }

    /// The action for a run that `leader` leads now.
    pub fn carry_over(&mut self, step: &SourceStep, leader: Option<NodeId>) -> Result<Json, Skipped> {
        if !step.is_by_role {
            return Ok(step.action.clone());
        }

        // In a cluster of another size, a partition's largest group is whoever is left.
        let is_resized = self.counterparts.len() != self.replicas.len();
        let mut action = step.action.clone();
        let mut groups = items(action.get("groups")).to_vec();
        let fills_group = is_resized && !groups.is_empty();
        if fills_group {
            groups.sort_by_key(|group| items(Some(group)).len());
            groups.pop();
            set(&mut action, &["groups"], Json::List(groups));
        }

        let targets = self.targets(step, &replicas_in(&action), leader)?;
        let mut action =
            renamed(&action, &mut |id| targets.get(&id).copied()).ok_or(Skipped::TooFewReplicas)?;

        if fills_group {
            let rest = self.replicas.without(targets.into_values().collect());
            let mut groups = items(action.get("groups")).to_vec();
            groups.push(list_of(rest.iter()));
            set(&mut action, &["groups"], Json::List(groups));
        }
        Ok(action)
    }

    fn targets(
        &mut self,
        step: &SourceStep,
        named: &[NodeId],
        leader: Option<NodeId>,
    ) -> Result<BTreeMap<NodeId, NodeId>, Skipped> {
        let aspect = aspect_of(step);
        let continued = aspect.and_then(|(aspect, continues)| continues.then_some(aspect));
        self.unnamed = self.unnamed.without(named.iter().copied().collect());

        let is_repair =
            continued.is_some_and(|aspect| named.iter().any(|&id| self.hit.contains_key(&(aspect, id))));
        if let (Some(original), Some(own), false) = (step.leader, leader, is_repair) {
            let would_hit_leader =
                named.iter().any(|id| self.counterparts[id.index()].is_none_or(|to| to == own));
            if named.contains(&original) || (would_hit_leader && !step.has_regions) {
                self.pair(original, own);
            }
        }

        let mut targets = Vec::new();
        for &id in named {
            let target = match continued.and_then(|aspect| self.hit.get(&(aspect, id))) {
                Some(&earlier) => earlier,
                None if step.leader == Some(id) && leader.is_none() && !is_repair => Err(Skipped::NoLeader),
                None => self.counterpart(id, leader),
            };
            if let Some((aspect, _)) = aspect {
                self.hit.insert((aspect, id), target);
            }
            targets.push(target.map(|target| (id, target)));
        }
        targets.into_iter().collect()
    }

    fn pair(&mut self, original: NodeId, own: NodeId) {
        match self.counterparts.iter().position(|&counterpart| counterpart == Some(own)) {
            Some(other) => self.counterparts.swap(original.index(), other),
            None => self.counterparts[original.index()] = Some(own),
        }
    }

    /// A replica that a smaller cluster lacks takes the counterpart of a follower that no action has named.
    fn counterpart(&mut self, id: NodeId, leader: Option<NodeId>) -> Result<NodeId, Skipped> {
        if let Some(counterpart) = self.counterparts[id.index()] {
            return Ok(counterpart);
        }

        let mut free = self.unnamed.iter().filter_map(|other| self.counterparts[other.index()]);
        let follower = free.find(|&own| Some(own) != leader).ok_or(Skipped::TooFewReplicas)?;
        drop(free);
        self.pair(id, follower);
        Ok(follower)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::raft::Micros;
    use crate::scenario::HostFault;

    #[test]
    fn every_host_fault_has_an_aspect() {
        for name in HostFault::names() {
            let action = Json::parse(&format!(r#"{{"do": "{name}"}}"#)).expect("it is JSON");
            let step = SourceStep {
                index: 0,
                at: Micros::ZERO,
                action,
                leader: None,
                voters: NodeSet::default(),
                is_by_role: true,
                has_regions: false,
            };
            assert!(aspect_of(&step).is_some(), "add {name} to `aspect_of`");
        }
    }
}
