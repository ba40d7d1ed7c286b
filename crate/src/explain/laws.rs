//! The general claims about Raft that an explanation may make.
//!
//! All other sentences state facts of one run. A law is quoted only while its rules are on and its condition holds, and
//! `crate/tests/why/laws.rs` tests each one as a prediction.

use crate::raft::{Event, Lateness, Micros, NodeId, ReadWay, Rule};
use crate::scenario::Defense;
use crate::sim::{Cluster, HostEvent, Incident, Record, RecordKind};

/// The rules that keep committed entries safe. The others are about progress, reads and sessions.
const LOG_SAFETY: &[Rule] = &[
    Rule::StepDownOnHigherTerm,
    Rule::RefuseStaleTerm,
    Rule::PersistBeforeReply,
    Rule::VoteOncePerTerm,
    Rule::CountVotersOfThisTerm,
    Rule::MajorityOfVoters,
    Rule::KeepVoteInTerm,
    Rule::ConsistencyCheck,
    Rule::TruncateOnlyOnConflict,
    Rule::CommitToLastNewEntry,
    Rule::AcknowledgeWhatMatches,
    Rule::LeaderCountsItselfWhenDurable,
    Rule::CandidateLogUpToDate,
    Rule::CommitOnlyCurrentTerm,
    Rule::InstallKeepsMatchingTail,
    Rule::TermDurableWithEntries,
    Rule::ConfigInForceFromAppend,
    Rule::OneChangeAtATime,
    Rule::ChangeAfterOwnCommit,
    Rule::RemovedLeaderDoesNotCount,
];

/// A general claim about Raft.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
#[non_exhaustive]
#[doc(hidden)]
pub enum Law {
    OneVotePerTerm,
    MajorityNeeded,
    MajoritiesOverlap,
    StepDown,
    RandomTimers,
    RestartKeeps,
    LogMatching,
    LeadersLogWins,
    CopiesAreNotEnough,
    LeaderCompleteness,
    AppliedOnce,
    ConfirmedReads,
    SafeWithoutClocks,
    LeaseMargin,
}

struct Row {
    sentence: &'static str,
    section: &'static str,
    needs: &'static [Rule],
    condition: fn(&Cluster) -> bool,
}

impl Law {
    /// Every law.
    pub const ALL: &[Self] = &[
        Self::OneVotePerTerm,
        Self::MajorityNeeded,
        Self::MajoritiesOverlap,
        Self::StepDown,
        Self::RandomTimers,
        Self::RestartKeeps,
        Self::LogMatching,
        Self::LeadersLogWins,
        Self::CopiesAreNotEnough,
        Self::LeaderCompleteness,
        Self::AppliedOnce,
        Self::ConfirmedReads,
        Self::SafeWithoutClocks,
        Self::LeaseMargin,
    ];

    fn row(self) -> &'static Row {
        match self {
            Self::OneVotePerTerm => &Row {
                sentence: "Each replica votes for at most one candidate in each term",
                section: "§5.2",
                needs: &[
                    Rule::VoteOncePerTerm,
                    Rule::KeepVoteInTerm,
                    Rule::PersistBeforeReply,
                    Rule::TermDurableWithEntries,
                ],
                // Even a replica that rejoins safely has forgotten its votes.
                condition: |cluster| {
                    let rejoins = |incident: &Incident| matches!(incident.event, HostEvent::Rejoined(_));
                    disks_are_intact(cluster) && !cluster.incidents().iter().any(rejoins)
                },
            },
            Self::MajorityNeeded => &Row {
                sentence: "An election and a commit each need a majority of the voters",
                section: "§5.2, §5.3",
                needs: &[
                    Rule::MajorityOfVoters,
                    Rule::CountVotersOfThisTerm,
                    Rule::RemovedLeaderDoesNotCount,
                ],
                condition: always,
            },
            Self::MajoritiesOverlap => &Row {
                sentence: "Any two majorities share a replica, as long as the voters are the same",
                section: "§5.4.1",
                needs: &[Rule::MajorityOfVoters],
                condition: always,
            },
            // PreVote, CheckQuorum and leases let a leader ignore a candidate's term (dissertation §4.2.3).
            Self::StepDown => &Row {
                sentence: "A leader steps down when a reply or another leader tells it of a later term",
                section: "§5.1",
                needs: &[Rule::StepDownOnHigherTerm],
                condition: always,
            },
            Self::RandomTimers => &Row {
                sentence: "Random timers make a split vote unlikely",
                section: "§5.2",
                needs: &[Rule::RandomizedTimeouts],
                condition: timeouts_vary_enough,
            },
            Self::RestartKeeps => &Row {
                sentence: "A replica saves its term, its vote and its log, but not its commit index",
                section: "Figure 2",
                needs: &[Rule::PersistBeforeReply, Rule::TermDurableWithEntries],
                condition: disks_are_intact,
            },
            Self::LogMatching => &Row {
                sentence: "Two logs that have an entry with the same index and term are identical up to that entry",
                section: "§5.3",
                needs: LOG_SAFETY,
                condition: disks_are_intact,
            },
            Self::LeadersLogWins => &Row {
                sentence: "The leader's log wins: a follower removes an entry that conflicts with the leader's, and all that follow it",
                section: "§5.3",
                needs: LOG_SAFETY,
                condition: disks_are_intact,
            },
            Self::CopiesAreNotEnough => &Row {
                sentence: "Copies on a majority do not prove that an entry from an earlier term is safe",
                section: "§5.4.2, Figure 8",
                needs: &[Rule::CommitOnlyCurrentTerm],
                condition: always,
            },
            Self::LeaderCompleteness => &Row {
                sentence: "Once an entry is committed in a term, the leader of every later term has it",
                section: "§5.4",
                needs: LOG_SAFETY,
                condition: disks_are_intact,
            },
            Self::AppliedOnce => &Row {
                sentence: "A command in a session takes effect only once, even if a log holds it twice",
                section: "§8",
                needs: &[Rule::ApplyOnce],
                condition: |cluster| {
                    cluster.clients().have_sessions() && Self::LeaderCompleteness.holds(cluster)
                },
            },
            Self::ConfirmedReads => &Row {
                sentence: "A get is up to date if its leader has committed an entry of its own term, a majority answers a heartbeat that was sent after the get arrived, and the leader has applied its log up to the read index",
                section: "dissertation §6.4",
                needs: &[
                    Rule::ReadAfterOwnCommit,
                    Rule::ConfirmationBoundToRead,
                    Rule::ReadAfterConfirmation,
                ],
                condition: |cluster| Self::LeaderCompleteness.holds(cluster),
            },
            Self::SafeWithoutClocks => &Row {
                sentence: "Without leases, safety does not depend on timing",
                section: "§5.6",
                needs: Rule::ALL,
                condition: |cluster| !has_leases(cluster) && disks_are_intact(cluster),
            },
            Self::LeaseMargin => &Row {
                sentence: "A lease here is 10% shorter than the followers' promise not to vote, which covers clocks that are up to 5% fast or slow",
                section: "dissertation §6.4.1",
                needs: &[Rule::LeaseShorterThanTimeout],
                condition: |cluster| has_leases(cluster) && promises_are_equal(cluster),
            },
        }
    }

    /// The law in words, without a final period.
    #[must_use]
    pub fn sentence(self) -> &'static str {
        self.row().sentence
    }

    /// Its section of the extended Raft paper, or of the dissertation.
    #[must_use]
    pub fn section(self) -> &'static str {
        self.row().section
    }

    /// Whether the law applies to this run, as it has gone so far.
    #[must_use]
    pub fn holds(self, cluster: &Cluster) -> bool {
        let Row { needs, condition, .. } = self.row();
        needs.iter().all(|&rule| cluster.replica_config().rules.on(rule)) && condition(cluster)
    }

    /// The sentence with its section, if the law holds.
    #[must_use]
    pub fn quote(self, cluster: &Cluster) -> Option<String> {
        self.holds(cluster).then(|| format!("{} ({}).", self.sentence(), self.section()))
    }

    /// The law that explains a rule's decisions, if it holds. [`Rule::reason`] only says what breaks without the rule.
    #[must_use]
    pub fn behind(rule: Rule, cluster: &Cluster) -> Option<Self> {
        let law = match rule {
            Rule::VoteOncePerTerm => Self::OneVotePerTerm,
            Rule::MajorityOfVoters => Self::MajoritiesOverlap,
            Rule::RandomizedTimeouts => Self::RandomTimers,
            Rule::ConsistencyCheck => Self::LogMatching,
            Rule::TruncateOnlyOnConflict => Self::LeadersLogWins,
            Rule::CommitOnlyCurrentTerm => Self::CopiesAreNotEnough,
            Rule::CandidateLogUpToDate => Self::LeaderCompleteness,
            Rule::ApplyOnce => Self::AppliedOnce,
            Rule::ReadAfterOwnCommit | Rule::ConfirmationBoundToRead | Rule::ReadAfterConfirmation => {
                Self::ConfirmedReads
            }
            Rule::LeaseShorterThanTimeout => Self::LeaseMargin,
            _ => return None,
        };
        law.holds(cluster).then_some(law)
    }
}

/// Whether a rule is on and has an effect, so that it can be the reason for something.
pub(super) fn is_in_force(rule: Rule, cluster: &Cluster) -> bool {
    let is_fixed = |id: NodeId| {
        let (shortest, longest) = cluster.election_timeout_of(id, Micros::NEVER);
        shortest == longest
    };
    if rule == Rule::RandomizedTimeouts && cluster.replica_config().roster.replicas.iter().any(is_fixed) {
        return false;
    }
    cluster.replica_config().rules.on(rule)
}

/// The rule that explains a record. [`Record::rule`] is wider, and stored goals depend on that.
#[must_use]
#[doc(hidden)]
pub fn deciding_rule(record: &Record, cluster: &Cluster) -> Option<Rule> {
    match record.kind {
        // These events are related to their rule, but they also happen without it.
        RecordKind::Node(
            Event::Installed { kept: 0, .. }
            | Event::Resigned { .. }
            | Event::TooLate {
                why: Lateness::NoCandidate { .. } | Lateness::NoPreCandidate { .. } | Lateness::OldPart { .. },
                ..
            },
        ) => None,
        _ => record.rule().filter(|&rule| is_in_force(rule, cluster)),
    }
}

const fn always(_: &Cluster) -> bool {
    true
}

/// Whether no member has come back without what it had stored. Staying down and rejoining by invitation are safe.
pub(super) fn disks_are_intact(cluster: &Cluster) -> bool {
    cluster.incidents().iter().all(|incident| match incident.event {
        HostEvent::Wiped => cluster.defenses().on(Defense::RefuseEmptyDisk),
        HostEvent::Rejoined(_) => true,
        event => !event.loses_entries(),
    })
}

/// Whether a vote request takes at most a fifth of the range of timeouts. With slower requests, a second replica often
/// times out before the first one's request arrives (dissertation §9.2).
fn timeouts_vary_enough(cluster: &Cluster) -> bool {
    cluster.replica_config().roster.replicas.links().all(|(from, to)| {
        let (shortest, longest) = cluster.election_timeout_of(from, Micros::NEVER);
        let (fastest, slowest) = cluster.latency_between(from.into(), to.into(), Micros::NEVER);
        let request = fastest.0.midpoint(slowest.0) + cluster.replica_config().sync_at(from).0;

        shortest < longest && shortest.0 + 5 * request <= longest.0
    })
}

fn has_leases(cluster: &Cluster) -> bool {
    cluster.replica_config().settings.reads == ReadWay::Lease
}

/// A leader derives its lease from its own minimum timeout, and a follower its promise from its own.
fn promises_are_equal(cluster: &Cluster) -> bool {
    let promise = |id: NodeId| cluster.election_timeout_of(id, Micros::NEVER).0;
    cluster.replica_config().roster.replicas.links().all(|(one, other)| promise(one) == promise(other))
}
