//! Why a run is over a limit of the lab's tests.

use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

use crate::engine::fields::Numbers;
use crate::engine::message::Names;
use crate::engine::process::SourceLocation;
use crate::engine::rpc::RpcKind;
use crate::observe::variables::PeerIndex;
use crate::raft::NodeId;
use crate::report::stalls::backs_up_by_one;
use crate::rules::stalls::SmallSteps;
use crate::rules::stalls::lowering::Lowering;

use super::inspector::Incarnation;
use super::report::{Report, kind_of};

/// A leader that sends heartbeats to two followers makes more calls than this in two seconds.
const FEW_APPENDS: usize = 8;

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Slowness {
    BacksUpByOne {
        follower: NodeId,
        steps: SmallSteps,
        line: Option<Rc<SourceLocation>>,
    },
    NoCandidate,
    /// A peer is disconnected, and the others have made hardly any calls.
    Waits {
        appends: usize,
        line: Option<Rc<SourceLocation>>,
    },
    Elections {
        count: usize,
        line: Option<Rc<SourceLocation>>,
    },
    /// `method` is the most frequent one.
    Calls {
        total: u32,
        method: String,
        count: u32,
        line: Option<Rc<SourceLocation>>,
    },
    Size {
        peer: NodeId,
        bytes: u64,
        line: Option<Rc<SourceLocation>>,
    },
    Unknown,
}

/// What the peers have done in the judged steps.
#[derive(Default)]
pub struct Evidence {
    /// For each method, how often it was called, and from which line last.
    calls: BTreeMap<String, (u32, Option<Rc<SourceLocation>>)>,
    election_terms: BTreeSet<i64>,
    asks_for_votes: Option<Rc<SourceLocation>>,
    /// The previous indexes that were refused, by follower and term.
    refused: BTreeMap<(NodeId, i64), BTreeSet<i64>>,
    pub appends_in_step: usize,
    /// The line that has last sent AppendEntries to each peer.
    appends: BTreeMap<NodeId, Option<Rc<SourceLocation>>>,
    /// The last value of nextIndex, by leader and follower, and the line that has last lowered it for each follower.
    next_indexes: BTreeMap<(NodeId, u8), Lowering>,
    lowers: BTreeMap<NodeId, Option<Rc<SourceLocation>>>,
    largest: Option<(u64, NodeId)>,
    saves_snapshot: Option<Rc<SourceLocation>>,
}

impl Evidence {
    pub fn take(&mut self, from: NodeId, report: &Report, sender: &Incarnation) {
        match report {
            Report::Call { to, method, args, place, .. } => {
                let (line, calls) = (sender.line(*place), self.calls.entry(method.clone()).or_default());
                *calls = (calls.0 + 1, line.clone());
                if method.to_ascii_lowercase().contains("vote") {
                    self.election_terms.extend(args.term());
                    self.asks_for_votes = line;
                } else if kind_of(method, args) == RpcKind::AppendEntries {
                    self.appends_in_step += 1;
                    self.appends.insert(NodeId(*to), line);

                    let next_index = self.next_indexes.entry((from, *to)).or_default();
                    if next_index.take_request() {
                        self.lowers.insert(NodeId(*to), next_index.line());
                    }
                }
            }
            Report::Reply { method, args, reply, .. }
                if kind_of(method, args) == RpcKind::AppendEntries && reply.agrees() == Some(false) =>
            {
                self.refused
                    .entry((from, args.term().unwrap_or_default()))
                    .or_default()
                    .extend(Numbers::from_iter(args.numbers.clone()).of_append().previous_index);
            }
            &Report::Tracks { index: PeerIndex::Next, peer, value, place, .. } => {
                self.next_indexes.entry((from, peer)).or_default().take_assignment(value, sender.line(place));
            }
            &Report::Saved { snapshot: 1.., place } => self.saves_snapshot = sender.line(place),
            &Report::Size { bytes } => self.largest = self.largest.max(Some((bytes, from))),
            _ => {}
        }
    }

    pub fn of_calls(&self, max: u32) -> Option<Slowness> {
        let total = self.calls.values().map(|(count, _)| count).sum();
        let (method, (count, line)) = self.calls.iter().max_by_key(|(_, (count, _))| count)?;
        (total > max).then(|| Slowness::Calls {
            total,
            method: method.clone(),
            count: *count,
            line: line.clone(),
        })
    }

    pub const fn has_size(&self) -> bool {
        self.largest.is_some()
    }

    pub fn of_size(&self, too_many: u64) -> Option<Slowness> {
        let (bytes, peer) = self.largest.filter(|&(bytes, _)| bytes >= too_many)?;
        Some(Slowness::Size { peer, bytes, line: self.saves_snapshot.clone() })
    }

    pub fn of_waiting(&self, has_leader: bool) -> Option<Slowness> {
        let (appends, line) = (self.appends_in_step, self.appends.values().next().cloned().flatten());
        (has_leader && appends <= FEW_APPENDS).then_some(Slowness::Waits { appends, line })
    }

    pub fn of_delay(&self, has_leader: bool) -> Slowness {
        match self.election_terms.len() {
            0 if !has_leader && self.asks_for_votes.is_none() => Slowness::NoCandidate,
            count => self.backing_up().unwrap_or_else(|| match count {
                0 => Slowness::Unknown,
                1..3 if has_leader => Slowness::Unknown,
                _ => Slowness::Elections { count, line: self.asks_for_votes.clone() },
            }),
        }
    }

    fn backing_up(&self) -> Option<Slowness> {
        let (&(follower, _), indexes) = self.refused.iter().max_by_key(|(_, indexes)| indexes.len())?;
        let steps = SmallSteps::among(indexes)?;
        let line = [&self.lowers, &self.appends].iter().find_map(|lines| lines.get(&follower)?.clone());
        Some(Slowness::BacksUpByOne { follower, steps, line })
    }
}

impl Slowness {
    pub fn line(self) -> Option<Rc<SourceLocation>> {
        match self {
            Self::BacksUpByOne { line, .. }
            | Self::Elections { line, .. }
            | Self::Waits { line, .. }
            | Self::Calls { line, .. }
            | Self::Size { line, .. } => line,
            Self::NoCandidate | Self::Unknown => None,
        }
    }

    pub fn sentence(&self, names: &Names) -> String {
        match self {
            Self::BacksUpByOne { follower, steps, .. } => backs_up_by_one(names.of(*follower), *steps),
            Self::NoCandidate => "There is no leader, and no peer asks for votes in that time.".into(),
            Self::Waits { appends, .. } => format!(
                "Only {appends} AppendEntries are sent in that time. Check that the leader does not wait for its call to the \
                 disconnected peer."
            ),
            Self::Elections { count: 1, .. } => "The peers hold one election in that time.".into(),
            Self::Elections { count, .. } => {
                format!("The peers hold elections in {count} terms in that time.")
            }
            Self::Calls { total, method, count, .. } => {
                format!("The peers make {total} calls, and {count} of them are {method}.")
            }
            Self::Size { peer, bytes, .. } => format!(
                "{} has saved {bytes} bytes in addition to its snapshot. Snapshot has to remove the entries that it covers (§7).",
                names.of(*peer)
            ),
            Self::Unknown => "We did not find the cause.".into(),
        }
    }
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    fn after_refusals(indexes: impl Iterator<Item = i64>) -> Slowness {
        let mut evidence = Evidence::default();
        for index in indexes {
            let args = json!({"numbers": {"term": 3, "prevlogindex": index}, "flags": {}});
            let reply = json!({"numbers": {}, "flags": {"success": false}});
            let report = json!({"reply": {"to": 0, "method": "AppendEntries", "args": args, "reply": reply}});
            evidence.take(NodeId(1), &serde_json::from_value(report).unwrap(), &Incarnation::default());
        }
        evidence.of_delay(true)
    }

    #[test]
    fn the_largest_saved_state_is_held_against_the_limit() {
        let mut evidence = Evidence::default();
        for (peer, bytes) in [(0, 300), (1, 2_000), (2, 1_999)] {
            evidence.take(NodeId(peer), &Report::Size { bytes }, &Incarnation::default());
        }
        assert_eq!(
            evidence.of_size(2_000),
            Some(Slowness::Size { peer: NodeId(1), bytes: 2_000, line: None })
        );
        assert_eq!(evidence.of_size(2_001), None);
    }

    #[test]
    fn only_many_small_steps_count_as_backing_up_by_one() {
        let expected = Slowness::BacksUpByOne {
            follower: NodeId(1),
            steps: SmallSteps { count: 20, highest: 59, lowest: 40 },
            line: None,
        };
        assert_eq!(after_refusals((40..60).chain(40..60)), expected);
        assert_eq!(after_refusals((0..100).step_by(10)), Slowness::Unknown);
        assert_eq!(after_refusals(57..60), Slowness::Unknown);
        assert_eq!(after_refusals([50; 20].into_iter()), Slowness::Unknown);
    }
}
