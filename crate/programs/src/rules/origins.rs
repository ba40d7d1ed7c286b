//! Follows a bad value back to the line that wrote it.
//!
//! matchIndex and nextIndex accuse nobody: a leader may guess, and programs count in many ways. They only explain a
//! finding that another rule has made.

use std::collections::BTreeMap;
use std::rc::Rc;

use crate::engine::process::SourceLocation;
use crate::observe::observation::{Observation, Tracked};
use crate::observe::state::State;
use crate::observe::variables::PeerIndex;
use crate::observe::visibility::Need;
use crate::observe::voters::Voters;
use crate::raft::{NodeId, NodeSet};

use super::finding::{Explanation, Finding, Kind};
use super::followers::Followers;
use super::logs::Logs;
use super::transition::Transition;

/// How Go, Python, JavaScript and a program's own checks say that an index was not in a list.
const OUT_OF_RANGE: [&str; 4] = ["out of range", "out of bound", "IndexError", "of undefined"];

pub fn is_out_of_range(error: &str) -> bool {
    OUT_OF_RANGE.iter().any(|words| error.contains(words))
}

/// Whether an index was out of range in a function whose name says that it applies entries.
pub fn fails_to_apply(finding: &Finding) -> bool {
    let (Kind::Failed { text, .. }, Some(place)) = (&finding.kind, &finding.place) else { return false };
    let mut functions = place.callers.iter().chain([&**place]).filter_map(|frame| frame.function.as_ref());
    is_out_of_range(text) && functions.any(|name| name.to_ascii_lowercase().contains("appl"))
}

/// What one process believes about each follower.
#[derive(Default)]
pub struct Beliefs {
    /// Each matchIndex, with the term in which it was set.
    matches: BTreeMap<NodeId, (Tracked, Option<i64>)>,
    /// The line that has last made the process a leader.
    elected_at: Option<Rc<SourceLocation>>,
    /// Each nextIndex that is outside the log, with the line that first put it there.
    bad_nexts: BTreeMap<NodeId, Tracked>,
    has_led: bool,
    /// Whether the last of those was set after the process had stopped leading.
    pub has_strayed_as_follower: bool,
}

/// The next entry to send may be the one after the end.
fn is_outside(next: &Tracked, entries: usize) -> bool {
    usize::try_from(next.entry).ok().is_none_or(|entry| entry == 0 || entry - 1 > entries)
}

/// Whether an index that was out of range may have come from this nextIndex. Go names the index in brackets, as in "\[7\]" or
/// "\[7:5\]". An error without such a number fits any.
fn fits_error(next: &Tracked, state: &State, error: &str) -> bool {
    let bracketed =
        error.split_once('[').and_then(|(_, rest)| rest.split_once(']')).map_or("", |(inner, _)| inner);
    let indexes = Vec::from_iter(bracketed.split(':').filter_map(|number| number.parse::<i64>().ok()));
    // The code may subtract its snapshot's index, one for the previous entry, and one more if it has no dummy entry.
    let positions = [next.value, next.value.saturating_sub(state.snapshot as i64)];
    let is_near = |&index: &i64| positions.iter().any(|position| position.abs_diff(index) <= 2);
    indexes.is_empty() || indexes.iter().any(is_near)
}

impl Beliefs {
    pub(super) fn take(&mut self, step: &Transition<'_>) {
        self.has_led |= step.after.leads;
        if step.begins_to_lead() {
            self.elected_at.clone_from(&step.lines.role);
        }
        for observation in step.observations.iter().filter(|_| step.visibility.has(Need::LOG)) {
            let Observation::Tracks(tracked) = observation else { continue };
            let entries = step.after.log.len().saturating_add(tracked.unseen_entries);
            match tracked.index {
                _ if tracked.follower == step.replica => {}
                PeerIndex::Match => {
                    self.matches.insert(tracked.follower, (tracked.clone(), step.after.term));
                }
                PeerIndex::Next if is_outside(tracked, entries) => {
                    let first = self.bad_nexts.entry(tracked.follower).or_insert_with(|| tracked.clone());
                    first.entry = tracked.entry;
                    // `Make` often fills nextIndex with zeros.
                    self.has_strayed_as_follower = !step.after.leads && self.has_led;
                }
                PeerIndex::Next => drop(self.bad_nexts.remove(&tracked.follower)),
            }
        }
        if step.has_changed {
            self.bad_nexts.retain(|_, next| is_outside(next, step.after.log.len()));
        }
    }

    /// Why a leader has counted a majority for this entry. None if it has counted wrongly, which its own line shows.
    fn false_copy(
        &self,
        leader: &Suspect<'_>,
        entry: usize,
    ) -> Option<(Explanation, Option<Rc<SourceLocation>>)> {
        let index = entry.checked_sub(1)?;
        let holders = leader.logs.held_by(index, *leader.state.log.get(index)?);
        let origin = |follower: NodeId| {
            let matched = self.matches.get(&follower);
            if matched.is_some_and(|(matched, _)| matched.entry < entry as i64) {
                return None;
            }
            let reply = leader.followers.unheld.get(&(leader.id, follower));
            if let Some(reply) = reply.filter(|one| Some(one.term) == leader.state.term && one.entry >= entry)
            {
                return Some((Explanation::FalseReply { follower, entry }, reply.place.clone()));
            }
            let &(Tracked { value, ref place, .. }, set_in) = matched?;
            // The line that set the value in an earlier term was right at that time.
            Some(match set_in.filter(|&term| Some(term) < leader.state.term) {
                Some(term) => (Explanation::MatchNotReset { follower, value, term }, self.elected_at.clone()),
                None => (Explanation::MatchTooHigh { follower, value }, place.clone()),
            })
        };
        let others = leader.voters.all().without(holders);
        let counted: NodeSet = others.iter().filter(|&id| origin(id).is_some()).collect();
        let is_enough = leader.voters.tally(holders.with(counted)).is_majority();
        counted.iter().filter_map(origin).find(|(_, place)| is_enough && place.is_some())
    }

    pub(super) fn explain(&self, leader: &Suspect<'_>, finding: Finding) -> Finding {
        let origin = match &finding.kind {
            &Kind::CommitWithoutMajority { entry, .. } => self.false_copy(leader, entry),
            &Kind::AppliedWithoutMajority { index, .. } => {
                usize::try_from(index).ok().and_then(|entry| self.false_copy(leader, entry))
            }
            Kind::Failed { text, .. } if is_out_of_range(text) => {
                let mut fitting = self.bad_nexts.values().filter(|next| fits_error(next, leader.state, text));
                fitting.next().map(|&Tracked { follower, value, ref place, .. }| {
                    (Explanation::NextOutsideLog { follower, value }, place.clone())
                })
            }
            _ => None,
        };
        match origin {
            Some((what, place)) => finding.after(what, place),
            None => finding,
        }
    }
}

/// The leader that a finding is about, and what the monitor knows of its cluster.
pub(super) struct Suspect<'a> {
    pub id: NodeId,
    pub state: &'a State,
    pub voters: Voters,
    pub logs: &'a Logs,
    pub followers: &'a Followers,
}
