//! Each rule on observations alone: what it reports, and the nearest case that it lets pass.

mod client_tests;
mod election_tests;
mod follower_tests;
mod lead_tests;
mod log_tests;
mod restart_tests;
mod service_tests;
mod stall_tests;

use std::rc::Rc;

use crate::engine::process::SourceLocation;
use crate::observe::observation::{Claim, Observation};
use crate::observe::state::{Entry, LineAt, Lines, State};
use crate::observe::variables::Meaning;
use crate::observe::visibility::{Need, Visibility};
use crate::raft::{Micros, NodeId};

use super::finding::{Explanation, Finding, Kind};
use super::list::{MonitorRule, RULES};
use super::monitor::Monitor;
use super::sentences::title::Title;

const A: NodeId = NodeId(0);
const B: NodeId = NodeId(1);
const C: NodeId = NodeId(2);

fn line(line: u32) -> Option<Rc<SourceLocation>> {
    Some(Rc::new(SourceLocation { file: "raft".into(), line, function: None, callers: Vec::new() }))
}

fn visibility_without(hidden: &[Need]) -> Visibility {
    use Need::{Acceptances, Answers, Applies, Leaders, Recovery, TermsOfEntries, Votes};
    let others = [Votes, Leaders, Recovery, TermsOfEntries, Acceptances, Applies, Answers];
    let mut visibility = Visibility::default();
    for need in Meaning::ALL.map(Need::Variable).into_iter().chain(others) {
        visibility.add(need, hidden.contains(&need).then(|| "it is hidden".into()));
    }
    visibility
}

/// A log is written as "1a 2b 2": each entry's term, and a letter for its value if it has one.
fn log(text: &str) -> Vec<Entry> {
    let entry = |word: &str| {
        let value = word.as_bytes().get(1).map(|letter| usize::from(letter - b'a'));
        Entry { term: word[..1].parse().ok(), value }
    };
    text.split_whitespace().map(entry).collect()
}

fn follower(term: i64, entries: &str) -> State {
    State { term: Some(term), log: log(entries), ..State::default() }
}

fn leader(term: i64, entries: &str) -> State {
    State { leads: true, ..follower(term, entries) }
}

fn kinds(findings: Vec<Finding>) -> Vec<Kind> {
    findings.into_iter().map(|finding| finding.kind).collect()
}

fn explanation(finding: &Finding) -> Option<(Explanation, u32)> {
    finding.earlier.as_ref().map(|earlier| (earlier.what, earlier.place.line))
}

/// Each step takes 1 µs, and the number of its line is its time.
struct Cluster {
    monitor: Monitor,
    now: u32,
}

impl Cluster {
    fn of(replicas: usize) -> Self {
        Self::without(replicas, &[])
    }

    fn without(replicas: usize, hidden: &[Need]) -> Self {
        Self { monitor: Monitor::new(replicas, visibility_without(hidden)), now: 0 }
    }

    fn next_line(&self) -> Option<Rc<SourceLocation>> {
        line(self.now + 1)
    }

    fn step(&mut self, id: NodeId, state: Option<State>, mut seen: Vec<Observation>) -> Vec<Finding> {
        let place = self.next_line();
        let log = Vec::from_iter(place.clone().map(|place| LineAt { index: 0, place }));
        let lines = Lines { term: place.clone(), role: place.clone(), vote: place, log, ..Lines::default() };
        seen.extend(state.map(|state| Observation::StateChanged { state, lines }));
        self.now += 1;
        self.monitor.observe(Micros(self.now.into()), id, seen)
    }

    fn set(&mut self, id: NodeId, state: State) -> Vec<Kind> {
        kinds(self.step(id, Some(state), Vec::new()))
    }

    fn see(&mut self, id: NodeId, observation: Observation) -> Vec<Finding> {
        self.step(id, None, vec![observation])
    }

    /// Nothing may break on the way to these states.
    fn given(mut self, states: impl IntoIterator<Item = (NodeId, State)>) -> Self {
        states.into_iter().for_each(|(id, state)| assert_eq!(self.set(id, state), []));
        self
    }

    fn grant(&mut self, voter: NodeId, candidate: NodeId, term: i64) -> Vec<Finding> {
        let granted =
            Observation::VoteGranted { candidate, term, place: self.next_line(), wrong_last_term: None };
        self.step(voter, None, vec![Observation::VoteCounted { voter, candidate, term }, granted])
    }

    fn claim(&mut self, id: NodeId, term: i64, claim: Claim) -> Vec<Kind> {
        let leads = Observation::Leads { term, claim, place: None };
        kinds(self.step(id, None, vec![Observation::Stands, leads]))
    }
}

#[test]
fn a_rule_is_off_with_the_reason_if_one_of_its_needs_is_hidden() {
    let listed = RULES.iter().find(|listed| listed.rule == MonitorRule::CommitOnMajority).unwrap();
    let state = |visibility: &Visibility| {
        (
            listed.applies(visibility),
            listed.why_off(visibility).map(String::from),
            listed.rule.is_on(visibility),
        )
    };
    assert_eq!(state(&visibility_without(&[Need::VOTE])), (true, None, true));
    assert_eq!(state(&visibility_without(&[Need::COMMIT])), (true, Some("it is hidden".into()), false));
    assert_eq!(state(&Visibility::default()), (false, None, false));
}

#[test]
fn each_finding_belongs_to_the_rule_that_switches_it_off() {
    use MonitorRule as Rule;
    let (term, entry, holders, end) = (2, 1, 1, State::default().end());
    for (kind, rule) in [
        (Kind::TermFalls { from: 2, to: 1 }, Rule::TermNeverFalls),
        (Kind::NoStepDown { leader: A, term }, Rule::AdoptHigherTerm),
        (Kind::SecondVote { term, first: A, second: B }, Rule::VoteOncePerTerm),
        (Kind::VoteForOlderLog { candidate: A, theirs: end, own: end }, Rule::CandidateLogUpToDate),
        (Kind::KeptAfterConflict { index: 1 }, Rule::ConsistencyCheck),
        (Kind::LeaderOverwrites { term, entry }, Rule::LeaderAppendOnly),
        (Kind::CommitOfOldTerm { entry, term, own: 3, holders }, Rule::CommitOnlyCurrentTerm),
        (Kind::CommitPastMatch { entry, leader: A }, Rule::CommitToLastNewEntry),
        (Kind::AppliedWithoutMajority { index: 1, holders }, Rule::ApplyOnMajority),
        (Kind::EarlyAnswer { key: "x".into(), value: "v".into(), holders }, Rule::AnswerAfterCommit),
        (Kind::LogForgotten { entry }, Rule::PersistBeforeReply),
        (Kind::NeverServed { title: Title::Agreement, faults_end: Micros::ZERO, why: None }, Rule::Progress),
    ] {
        assert_eq!((kind.rule(), kind.is_cause()), (Some(rule), rule != Rule::Progress), "{kind:?}");
    }
    let mut blind = Cluster::without(3, &[Need::TERM]).given([(A, follower(2, ""))]);
    assert_eq!(blind.set(A, follower(1, "")), []);
}
