//! Finds a leader that needs more than a majority to commit, as when it does not count its own copy.
//!
//! Such a cluster works again once the recovery has brought every replica back, so [`check`] runs just before that.

use crate::observe::visibility::Need;
use crate::raft::{Micros, NodeId, NodeSet};
use crate::rules::monitor::Monitor;

use super::cause::{Diagnosis, HeldEntry, LineOf, Pattern, Stage, StallCause};
use super::trail::LONGEST_SILENCE;

/// A leader may wait for all its calls before it counts, and the lab's network fails a call after up to 7 s.
const LONGEST_WAIT: Micros = Micros(8_000_000);

/// The leader's first uncommitted entry of its own term, if the leader and these followers hold a majority of its copies.
pub(super) fn held_entry(monitor: &Monitor, leader: NodeId, followers: NodeSet) -> Option<HeldEntry> {
    if !monitor.visibility.has(Need::LOG) || !monitor.visibility.has(Need::COMMIT) {
        return None;
    }
    let state = monitor.state(leader);
    let term = state.term?;
    let index = (state.commit..state.log.len()).find(|&index| state.log[index].term == Some(term))?;
    let holds = |&id: &NodeId| monitor.state(id).log.get(index) == Some(&state.log[index]);
    let holders =
        monitor.voters[leader.index()].tally(followers.iter().chain([leader]).filter(holds).collect());
    let is_bare = holders.count == holders.among / 2 + 1 && holders.count < holders.among;
    let is_bare_majority = is_bare && monitor.logs.committed_term(0).is_some();
    holders.is_majority().then_some(HeldEntry { entry: index + 1, holders, is_bare_majority })
}

pub fn check(monitor: &Monitor, now: Micros) -> Option<Diagnosis> {
    let all = NodeSet::first(monitor.voters.len() as u8);
    all.iter().find_map(|leader| check_leader(monitor, leader, all, now))
}

fn check_leader(monitor: &Monitor, leader: NodeId, all: NodeSet, now: Micros) -> Option<Diagnosis> {
    let (trail, state) = (&monitor.trail, monitor.state(leader));
    let from = Micros(now.0.checked_sub(LONGEST_WAIT.0)?);
    if trail.waits_to_commit.get(&leader)?.since > from {
        return None;
    }
    let keeps_accepting = |&follower: &NodeId| {
        let heard = trail.links.get(&(leader, follower)).and_then(|link| link.heard);
        heard.is_some_and(|heard| {
            heard.term == state.term
                && heard.entries_since.is_some_and(|since| since <= from)
                && now <= heard.last.after(LONGEST_SILENCE)
        })
    };
    let held = held_entry(monitor, leader, all.iter().filter(keeps_accepting).collect())?;
    // A leader need not commit its no-op until a command follows. If it has applied the entry, we misread its commit index.
    let has_command = state.log[held.entry - 1..].iter().any(|entry| entry.value.is_some());
    if !held.is_bare_majority || !has_command || monitor.services.applied_by(leader) >= held.entry {
        return None;
    }
    let place = trail.line_that_decides_commits();
    let mut cause =
        StallCause::new(from, now, Pattern::Stuck { leader, peer: leader, stage: Stage::NotCommitted });
    cause.held = Some(held);
    cause.line_of = place.is_some().then_some(LineOf::Commit);
    Some(Diagnosis { cause, place, answered_at: None, timer_set_at: None })
}
