//! Sorts the findings of one run into bugs. After one broken rule, correct code breaks others, so a later finding is only a
//! bug of its own if no earlier one can explain it. For a stall or a failure, the run has to show the connection.

use std::rc::Rc;

use serde::{Deserialize, Serialize};

use crate::engine::process::SourceLocation;

use super::description::RaftPart;
use super::finding::{Finding, Kind};

use super::stalls::{Pattern, Stage, StallCause};

fn part_of(kind: &Kind) -> Option<RaftPart> {
    kind.describe().part
}

fn explains(earlier: &Kind, later: &Kind) -> bool {
    // Raft is safe under any timing, and a follower's timer depends on nothing but heartbeats.
    if matches!(earlier, Kind::NeedlessElections) {
        return later.stall_cause().is_some_and(|cause| matches!(cause.pattern, Pattern::Elections { .. }));
    }
    // No input excuses these.
    if matches!(later, Kind::TermFalls { .. } | Kind::SnapshotLost { .. } | Kind::Deadlock { .. }) {
        return false;
    }
    // The code that applies entries decides their order and a snapshot's bytes. A wrong term or vote can only reach it
    // through a damaged log, and that is a finding too.
    let is_of_applier = matches!(later, Kind::ApplyOutOfOrder { .. } | Kind::WrongSnapshot { .. });
    if is_of_applier && earlier.is_cause() && part_of(earlier) < Some(RaftPart::Logs) {
        return false;
    }
    // A rule that was broken without a consequence leaves a cluster that can still be timed.
    if matches!(later, Kind::TooSlow { .. }) && earlier.is_cause() {
        return false;
    }
    if earlier.describe().leaves_state_intact && later.is_stall_or_failure() {
        return false;
    }
    // A damaged log can make a process fail, and a process that has failed can have left anything undone.
    part_of(earlier).unwrap_or(RaftPart::Terms) <= part_of(later).unwrap_or(RaftPart::Progress)
}

/// Whether the effect of an earlier broken rule had ended before a stall or a failure, or has nothing to do with it.
fn is_unconnected(earlier: &Kind, later: &Finding) -> bool {
    let Some((rule, damage)) = earlier.rule().filter(|_| earlier.is_cause()).zip(later.damage.as_ref())
    else {
        return false;
    };
    // In these stalls, the replica has all that it needs to go on.
    let has_own_cause = later.kind.stall_cause().is_some_and(|cause| {
        cause.held.is_some_and(|held| held.is_bare_majority)
            || matches!(cause.pattern, Pattern::NoRetry | Pattern::DeniedVotes { .. })
    });
    has_own_cause || !damage.contains(&rule)
}

pub fn may_follow_damaged_log(later: &Kind) -> bool {
    explains(&Kind::RemovedWithoutConflict { entry: 1 }, later)
}

/// The cause of a stall without its numbers and replicas, so that the stalls of two runs can be compared.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
pub enum StallKind {
    NoElection,
    FailedElections,
    Rejected,
    NotReplicated,
    NotCommitted,
    NeedsMoreThanMajority,
    NotApplied,
}

impl StallKind {
    pub const fn has_leader(self) -> bool {
        !matches!(self, Self::NoElection | Self::FailedElections)
    }

    /// None if two stalls with this pattern may well have different causes.
    fn of(cause: &StallCause) -> Option<Self> {
        if cause.held.is_some_and(|held| held.is_bare_majority) {
            return Some(Self::NeedsMoreThanMajority);
        }
        Some(match cause.pattern {
            Pattern::NobodyStands { .. } | Pattern::NoRetry => Self::NoElection,
            Pattern::DeniedVotes { .. }
            | Pattern::MisstatedLog { .. }
            | Pattern::SilentLeaders { .. }
            | Pattern::SplitVotes { .. }
            | Pattern::UnusedVotes { .. }
            | Pattern::Elections { .. } => Self::FailedElections,
            Pattern::Repeats { is_snapshot: false, .. }
            | Pattern::Stuck { stage: Stage::Rejected { .. } | Stage::Repairing { .. }, .. } => {
                Self::Rejected
            }
            Pattern::Stuck { stage: Stage::NoCalls | Stage::NotSent, .. } => Self::NotReplicated,
            Pattern::Stuck { stage: Stage::NotCommitted, .. } => Self::NotCommitted,
            Pattern::Stuck { stage: Stage::NotApplied | Stage::CommitsWithoutApplying, .. } => {
                Self::NotApplied
            }
            _ => return None,
        })
    }
}

/// What a follower does after it has kept an entry that conflicts with the leader's. Each step leads to the later ones.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
pub enum KeptConflict {
    StoresAfterIt,
    Acknowledges,
    Commits,
}

#[derive(Clone, Debug)]
pub struct Bug {
    pub finding: Finding,
    /// The later findings that this one can explain.
    pub followers: Vec<Finding>,
    /// The line that had changed a log in a way that we could not follow, if a damaged log can explain this bug.
    pub log_lost_at: Option<Rc<SourceLocation>>,
}

impl Bug {
    pub fn all(&self) -> impl Iterator<Item = &Finding> {
        std::iter::once(&self.finding).chain(&self.followers)
    }

    /// What a broken rule has led to.
    pub fn consequence(&self) -> Option<&Finding> {
        self.followers
            .iter()
            .find(|later| later.kind.is_consequence())
            .filter(|_| self.finding.kind.is_cause())
    }

    pub fn stall(&self) -> Option<StallKind> {
        StallKind::of(self.finding.kind.stall_cause()?)
    }

    /// Whether the cluster is so damaged that this bug would explain almost any later finding.
    pub fn ends_the_run(&self) -> bool {
        let goes_on = |kind: &Kind| {
            kind.is_cause()
                || matches!(kind, Kind::NeedlessElections)
                || part_of(kind) == Some(RaftPart::Gets)
        };
        !self.all().all(|one| goes_on(&one.kind))
    }
}

/// Adds a finding that is later than all in `bugs`. Returns whether it is a bug of its own.
pub fn add(bugs: &mut Vec<Bug>, finding: Finding) -> bool {
    let can_explain = |bug: &Bug| {
        bug.all()
            .any(|earlier| explains(&earlier.kind, &finding.kind) && !is_unconnected(&earlier.kind, &finding))
    };
    // A broken rule is a better explanation than an earlier symptom of something else.
    let rule = bugs.iter().position(|bug| bug.finding.kind.is_cause() && can_explain(bug));
    let cause = rule.or_else(|| bugs.iter().position(can_explain));
    match cause {
        Some(nth) => bugs[nth].followers.push(finding),
        None => bugs.push(Bug { finding, followers: Vec::new(), log_lost_at: None }),
    }
    cause.is_none()
}

#[cfg(test)]
mod tests {
    use super::super::finding::MissedPut;
    use super::*;
    use crate::raft::{Micros, NodeId};
    use crate::rules::sentences::title::Title;

    fn kind(name: &str) -> Kind {
        let (key, read, value) = Default::default();
        match name {
            "falls" => Kind::TermFalls { from: 2, to: 1 },
            "term" => Kind::TermForgotten { term: 2, now: 1 },
            "adopt" => Kind::TermNotAdopted { leader: NodeId(0), term: 2, own: 1 },
            "stays" => Kind::NoStepDown { leader: NodeId(0), term: 2 },
            "ack" => Kind::FalseAcknowledgement { leader: NodeId(0), entry: 1 },
            "applies" => Kind::AppliedWithoutMajority { index: 1, holders: 1 },
            "vote" => Kind::NoMajority { term: 1, votes: 1 },
            "log" => Kind::RemovedWithoutConflict { entry: 1 },
            "commit" => Kind::CommitWithoutMajority { entry: 1, holders: 1 },
            "lost" => Kind::CommittedLost { entry: 1, term: 2 },
            "order" => Kind::ApplyOutOfOrder { index: 3, last: 3 },
            "panic" => Kind::Failed { text: String::new(), cause: None },
            "stall" => Kind::NeverServed { title: Title::Agreement, faults_end: Micros::ZERO, why: None },
            "deadlock" => Kind::Deadlock { goroutines: Vec::new(), holds: Vec::new() },
            "early" => Kind::EarlyAnswer { key, value, holders: 1 },
            "slow" => Kind::TooSlow { limit: "", cause: String::new() },
            _ => Kind::StaleRead(MissedPut { key, read, value, by: NodeId(0), acknowledged: Micros::ZERO }),
        }
    }

    fn bugs_of(names: &str) -> Vec<Bug> {
        let mut bugs = Vec::new();
        for name in names.split(' ') {
            add(&mut bugs, Finding::of_cluster(Micros::ZERO, kind(name)));
        }
        bugs
    }

    #[test]
    fn a_later_finding_is_a_bug_only_if_no_earlier_one_explains_it() {
        for (findings, own) in [
            ("vote log commit panic stall stale", "vote"),
            ("vote stall", "vote stall"),
            ("vote panic", "vote panic"),
            ("vote lost panic", "vote"),
            ("adopt stall", "adopt"),
            ("commit log", "commit"),
            ("ack commit applies", "ack"),
            ("ack stays adopt vote", "ack stays adopt"),
            ("falls term", "falls"),
            ("panic vote", "panic"),
            ("log panic term", "log"),
            ("early stale", "early"),
            ("stale early stall", "stale early stall"),
            ("log vote term falls", "log vote term falls"),
            ("vote deadlock", "vote deadlock"),
            ("adopt log slow", "adopt slow"),
            ("log lost slow", "log"),
            ("vote term order", "vote term order"),
            ("vote log order", "vote"),
        ] {
            let kinds = Vec::from_iter(bugs_of(findings).into_iter().map(|bug| bug.finding.kind));
            assert_eq!(kinds, Vec::from_iter(own.split(' ').map(kind)), "{findings}");
        }
    }

    #[test]
    fn a_run_goes_on_until_a_consequence_or_a_failure() {
        for (findings, consequence, ends) in [
            ("log commit", None, false),
            ("stale", None, false),
            ("log commit lost", Some("lost"), true),
            ("panic lost", None, true),
        ] {
            let bug = &bugs_of(findings)[0];
            assert_eq!(
                (bug.consequence().map(|one| one.kind.clone()), bug.ends_the_run()),
                (consequence.map(kind), ends)
            );
        }
    }
}
