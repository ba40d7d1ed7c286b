//! Whether a run links a broken rule to the value that a get has missed. Merely coming earlier is no link.

use serde::{Deserialize, Serialize};

use crate::engine::message::Names;
use crate::observe::observation::Observation;
use crate::raft::{Micros, NodeId};

use super::description::Affects;
use super::finding::{Finding, Kind};
use super::sentences::words::seconds;

const MAX_VIOLATIONS: usize = 10_000;

/// Where a replay has seen the value, up to the wrong answer. Times are in µs.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub struct ValueHistory {
    pub value: String,
    pub answerer: String,
    pub copies: Vec<ValueCopy>,
    /// Who received the value and when, if it entered no variable there afterward.
    pub unstored: Vec<(String, u64)>,
}

/// The value in one collection of one replica.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct ValueCopy {
    pub replica: String,
    pub variable: String,
    pub entered: u64,
    /// None if the value stayed, or came back.
    #[serde(default)]
    pub left: Option<u64>,
}

impl ValueHistory {
    fn copies_on(&self, replica: &str) -> impl Iterator<Item = &ValueCopy> {
        self.copies.iter().filter(move |copy| copy.replica == replica)
    }

    fn has_copy(&self, replica: &str, at: Micros) -> bool {
        self.copies_on(replica).any(|copy| copy.entered <= at.0 && copy.left.is_none_or(|left| at.0 < left))
    }

    fn has_stored(&self, replica: &str) -> bool {
        self.copies_on(replica).next().is_some()
    }

    fn has_kept(&self, replica: &str) -> bool {
        self.has_stored(replica) && self.copies_on(replica).all(|copy| copy.left.is_none())
    }
}

/// The most direct link comes first.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Link {
    Removed,
    Elected(Leadership),
    NotStored,
    Committed,
    Acknowledged,
}

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct Leadership {
    since: Micros,
    leader: NodeId,
    term: i64,
}

struct Violation {
    finding: Finding,
    replica: NodeId,
    /// The replica's term after that step.
    term: Option<i64>,
}

impl Violation {
    fn has_helped(&self, Leadership { leader, term: won, since }: Leadership) -> bool {
        let is_for_leader = match self.finding.kind {
            Kind::VoteForOlderLog { candidate, .. } => self.term == Some(won) && leader == candidate,
            Kind::VoteWithoutTerm { candidate, term, .. } => term == won && leader == candidate,
            Kind::SecondVote { term, first, second } => term == won && [first, second].contains(&leader),
            Kind::NoMajority { term, .. }
            | Kind::StaysLeader { term, .. }
            | Kind::SendsWithoutWinning { term, .. } => term == won && leader == self.replica,
            _ => false,
        };
        is_for_leader && self.finding.at <= since
    }
}

/// Keeps every time that a rule was broken, since the first time is often harmless.
pub struct Links {
    history: ValueHistory,
    names: Names,
    violations: Vec<Violation>,
    leaderships: Vec<Leadership>,
}

impl Links {
    pub const fn new(history: ValueHistory, names: Names) -> Self {
        Self { history, names, violations: Vec::new(), leaderships: Vec::new() }
    }

    pub(super) fn note_leaders(&mut self, at: Micros, leader: NodeId, observations: &[Observation]) {
        for observation in observations {
            if let Observation::Leads { term, .. } = *observation
                && !self.leaderships.iter().rev().any(|known| (known.leader, known.term) == (leader, term))
            {
                self.leaderships.push(Leadership { since: at, leader, term });
            }
        }
    }

    pub(super) fn note_findings(&mut self, replica: NodeId, term: Option<i64>, findings: &[Finding]) {
        for finding in findings {
            if finding.kind.is_cause() && self.violations.len() < MAX_VIOLATIONS {
                self.violations.push(Violation { finding: finding.clone(), replica, term });
            }
        }
    }

    /// The broken rule with the most direct link, and a clause that states the link.
    pub fn strongest(&self) -> Option<(&Finding, String)> {
        let linked = self.violations.iter().filter_map(|one| Some((one, self.link_of(one)?)));
        let (violation, link) = linked.min_by_key(|&(_, link)| link)?;

        let replica = self.names.of(violation.replica);
        let clause = match link {
            Link::Removed => format!("{replica} lost this value in that step"),
            Link::Elected(Leadership { leader, since, .. }) => {
                format!(
                    "{} became the leader at {} and led without this value",
                    self.names.of(leader),
                    seconds(since)
                )
            }
            Link::NotStored => format!("{replica} received this value in that step without storing it"),
            Link::Committed => format!("{replica} stored this value in that step, but no majority kept it"),
            Link::Acknowledged => "no majority kept this value".into(),
        };
        Some((&violation.finding, clause))
    }

    fn is_majority(&self, counts: &dyn Fn(&str) -> bool) -> bool {
        let replicas = &self.names.replicas;
        2 * replicas.iter().filter(|name| counts(name)).count() > replicas.len()
    }

    fn link_of(&self, violation: &Violation) -> Option<Link> {
        let history = &self.history;
        let Finding { at, kind, .. } = &violation.finding;
        let replica = self.names.of(violation.replica);

        // Replication has failed this value only if the answerer has no copy left.
        let is_missing = !history.has_copy(&history.answerer, Micros::NEVER);
        // While a majority has the value, Raft does not need another replica's copy.
        let lacks_majority = is_missing && !self.is_majority(&|name| history.has_kept(name));
        let is_needed = lacks_majority || replica == history.answerer;

        let has_left = history.copies_on(replica).any(|copy| copy.left == Some(at.0));
        let has_entered = history.copies_on(replica).any(|copy| copy.entered == at.0);
        let is_unstored = !history.has_copy(replica, *at)
            && history.unstored.iter().any(|(name, received)| *received == at.0 && name == replica);

        match (kind, kind.describe().affects) {
            (Kind::EarlyAnswer { value, .. }, _) => {
                (lacks_majority && *value == history.value).then_some(Link::Acknowledged)
            }
            (_, Affects::Tail { .. }) if is_needed && has_left => Some(Link::Removed),
            (_, Affects::Tail { .. } | Affects::MissingUpTo(_)) if is_needed && is_unstored => {
                Some(Link::NotStored)
            }
            (_, Affects::Entry(_)) if lacks_majority && has_entered => Some(Link::Committed),
            _ if is_missing => self.elected_by(violation).map(Link::Elected),
            _ => None,
        }
    }

    /// The leader that a violation has helped to elect, if it lacked the value and that did harm.
    fn elected_by(&self, violation: &Violation) -> Option<Leadership> {
        let history = &self.history;
        let elected = *self.leaderships.iter().find(|&&one| violation.has_helped(one))?;
        let leader = self.names.of(elected.leader);

        // Even a correct election may lose a value that only a minority has.
        if !self.is_majority(&|name| history.has_stored(name)) {
            return None;
        }
        if history.copies_on(leader).any(|copy| copy.left.is_none_or(|left| left > elected.since.0)) {
            return None;
        }

        let is_about_logs = matches!(violation.finding.kind, Kind::VoteForOlderLog { .. });
        if is_about_logs && !history.has_copy(self.names.of(violation.replica), violation.finding.at) {
            return None;
        }

        let successor = self.leaderships.iter().find(|later| later.term > elected.term);
        let period = elected.since.0..successor.map_or(u64::MAX, |later| later.since.0);
        let has_answered = successor.is_none() && leader == history.answerer;
        let has_overwritten =
            history.copies.iter().filter_map(|copy| copy.left).any(|at| period.contains(&at));
        (has_answered || has_overwritten).then_some(elected)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::observe::state::LogEnd;

    const A: NodeId = NodeId(0);
    const B: NodeId = NodeId(1);
    const C: NodeId = NodeId(2);

    /// The holders get the value at the time 10, and C answers without it.
    fn held_by(holders: &[&str]) -> Links {
        let copy = |&name: &&str| ValueCopy {
            replica: name.into(),
            variable: "log".into(),
            entered: 10,
            left: None,
        };
        let copies = holders.iter().map(copy).collect();
        let history = ValueHistory { value: "v".into(), answerer: "C".into(), copies, unstored: Vec::new() };
        Links::new(history, Names { replicas: ["A", "B", "C"].map(String::from).into(), clients: Vec::new() })
    }

    impl Links {
        fn breaking(mut self, at: u64, replica: NodeId, term: i64, kind: Kind) -> Self {
            self.note_findings(replica, Some(term), &[Finding::new(Micros(at), replica, kind, None)]);
            self
        }

        fn voting(self, at: u64, term: i64) -> Self {
            let end = |length| LogEnd { term: Some(1), length };
            self.breaking(at, B, term, Kind::VoteForOlderLog { candidate: C, theirs: end(1), own: end(2) })
        }

        fn electing(mut self, at: u64, leader: NodeId, term: i64) -> Self {
            self.leaderships.push(Leadership { since: Micros(at), leader, term });
            self
        }

        fn linked_at(&self) -> Option<u64> {
            self.strongest().map(|(finding, _)| finding.at.0)
        }
    }

    #[test]
    fn only_the_vote_that_elects_a_leader_without_the_value_is_linked() {
        let voted = || held_by(&["A", "B"]).voting(20, 2);
        assert_eq!(voted().electing(21, C, 2).linked_at(), Some(20));
        assert_eq!(voted().voting(30, 3).electing(31, C, 3).linked_at(), Some(30));

        for (why, links) in [
            ("another replica wins", voted().electing(21, A, 2)),
            ("it wins another term", voted().electing(31, C, 3)),
            ("it is replaced before any harm", voted().electing(21, C, 2).electing(30, A, 3)),
            ("the value comes later", held_by(&["A", "B"]).voting(5, 2).electing(6, C, 2)),
            ("the leader has the value", held_by(&["A", "B", "C"]).voting(20, 2).electing(21, C, 2)),
            ("no majority has the value", held_by(&["B"]).voting(20, 2).electing(21, C, 2)),
        ] {
            assert_eq!(links.linked_at(), None, "{why}");
        }
    }

    #[test]
    fn a_removal_is_linked_only_where_and_when_the_value_left() {
        for (at, replica, expected) in [(20, B, Some(20)), (20, A, None), (15, B, None)] {
            let mut links = held_by(&["A", "B"]);
            links.history.copies[1].left = Some(20);

            let removal = Kind::RemovedWithoutConflict { entry: 1 };
            assert_eq!(links.breaking(at, replica, 1, removal).linked_at(), expected);
        }
    }

    #[test]
    fn a_false_acknowledgement_is_linked_only_if_that_copy_of_the_value_was_needed() {
        let linked = |holders: &[&str], receiver: &str, at, replica| {
            let mut links = held_by(holders);
            links.history.unstored.push((receiver.into(), 20));
            links.breaking(at, replica, 1, Kind::FalseAcknowledgement { leader: A, entry: 1 }).linked_at()
        };

        assert_eq!(linked(&["A"], "B", 20, B), Some(20), "a majority needs B");
        assert_eq!(linked(&["A", "B"], "C", 20, C), Some(20), "C gives the answer");
        assert_eq!(linked(&["A"], "B", 30, B), None, "another message");
        assert_eq!(linked(&["A"], "C", 20, B), None, "another receiver");
        assert_eq!(linked(&["B"], "B", 20, B), None, "B already has the value");
        assert_eq!(linked(&["A", "C"], "B", 20, B), None, "a majority has the value");
    }

    #[test]
    fn an_early_answer_is_linked_only_if_its_value_stays_on_a_minority() {
        let early = |value: &str| Kind::EarlyAnswer { key: "k".into(), value: value.into(), holders: 1 };
        assert_eq!(held_by(&["A"]).breaking(10, A, 1, early("v")).linked_at(), Some(10));
        assert_eq!(held_by(&["A"]).breaking(10, A, 1, early("other")).linked_at(), None);
        assert_eq!(held_by(&["A", "B"]).breaking(10, A, 1, early("v")).linked_at(), None);
    }
}
