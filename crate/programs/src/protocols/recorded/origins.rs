//! Lines that break no rule themselves, but are where to look after certain failures.

use std::collections::BTreeMap;
use std::rc::Rc;

use crate::engine::process::SourceLocation;
use crate::protocols::mit::{PlaceId, Report};
use crate::raft::{Micros, NodeId};
use crate::rules::finding::{Finding, Kind};
use crate::sim::Address;

/// A peer's start, with the index of the snapshot that it found on disk.
pub struct Boot {
    at: Micros,
    pub peer: NodeId,
    pub snapshot: i64,
    /// The last line in `Make` that set the term, the vote or the log. A helper such as `readPersist` is preferred.
    pub place: Option<Rc<SourceLocation>>,
    /// When the peer first saved a newer snapshot.
    replaced_at: Option<Micros>,
}

/// The last command that `Start` accepted.
pub struct LastCommand {
    pub at: Micros,
    pub leader: NodeId,
    pub index: i64,
    /// When the leader applied it, with the line that committed it, or else the line that applied it.
    pub applied: Option<(Micros, Option<Rc<SourceLocation>>)>,
}

#[derive(Default)]
pub struct Origins {
    pub last_command: Option<LastCommand>,
    /// The line that sent the last request to reach each peer.
    pub last_requests: BTreeMap<NodeId, Option<Rc<SourceLocation>>>,
    boots: Vec<Boot>,
    /// The line that last changed the leader's commit index since `last_command`.
    committed_at: Option<Rc<SourceLocation>>,
}

impl Origins {
    pub fn take(
        &mut self,
        at: Micros,
        peer: NodeId,
        report: &Report,
        line: impl Fn(PlaceId) -> Option<Rc<SourceLocation>>,
    ) {
        let own_command = self.last_command.as_mut().filter(|command| command.leader == peer);
        match *report {
            Report::Boots { snapshot } => {
                self.boots.push(Boot { at, peer, snapshot, place: None, replaced_at: None });
            }
            Report::Saved { snapshot, .. } => {
                let boot = self.boots.iter_mut().rfind(|boot| boot.peer == peer);
                if let Some(boot) = boot.filter(|boot| snapshot > boot.snapshot) {
                    boot.replaced_at.get_or_insert(at);
                }
            }
            Report::Made { ref assignments, .. } => {
                if let Some(boot) = self.boots.iter_mut().rfind(|boot| boot.peer == peer) {
                    let places = assignments.iter().filter_map(|&(_, place)| line(place));
                    boot.place = places.max_by_key(|place| place.callers.len());
                }
            }
            Report::Started { index, leads: true, .. } => {
                self.last_command = Some(LastCommand { at, leader: peer, index, applied: None });
                self.committed_at = None;
            }
            Report::State { lines: Some(ref lines), .. } if own_command.is_some() => {
                self.committed_at = line(lines.commit).or_else(|| self.committed_at.take());
            }
            Report::Applied { index, place, .. } => {
                if let Some(command) = own_command.filter(|command| command.index == index) {
                    command.applied = Some((at, self.committed_at.take().or_else(|| line(place))));
                }
            }
            _ => {}
        }
    }

    /// The restart after which the finding's peer acts as if it did not have its saved snapshot.
    pub fn boot_behind(&self, finding: &Finding) -> Option<&Boot> {
        let (Kind::SnapshotLost { index } | Kind::ApplyOutOfOrder { last: index, .. }) = finding.kind else {
            return None;
        };
        let is_own = |boot: &&Boot| finding.process == Some(Address::Replica(boot.peer));
        let boot = self.boots.iter().filter(is_own).rfind(|boot| boot.at <= finding.at)?;
        let is_replaced = boot.replaced_at.is_some_and(|at| at <= finding.at);
        (index > 0 && boot.snapshot == index && !is_replaced).then_some(boot)
    }
}
