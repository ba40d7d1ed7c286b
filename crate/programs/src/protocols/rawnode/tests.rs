//! Reports as a node writes them, and what the rules make of them.

use crate::engine::action::{Action, write_script};
use crate::engine::random::Random;
use crate::json::Json;
use crate::raft::{Micros, NodeId};
use crate::run::{Run, RunSetup};
use crate::schedules::protocol::Protocol;
use crate::schedules::schedule::empty_test;
use crate::schedules::trial::Purpose;

use super::RawNode;
use super::setup::{Library, RawNodeNetwork, RawNodePart};

struct Cluster(Run);

impl Cluster {
    /// Three founders and two spares. Node 1 leads term 2 with the vote of node 2.
    fn of(library: Library) -> Self {
        let settings = RawNode { library: Some(library), spares: 2, ..RawNode::default() };
        let setup = RunSetup { test: empty_test(5), ..RunSetup::default() };
        let mut cluster = Self(settings.run(&setup, true).unwrap());
        for id in 1..=3 {
            cluster.reports(id, r#"{"opens":{"applied":1}}"#).members(id, 0b111, 0);
            cluster.state(id, "follower", [1, 0, 1, 1], "");
        }
        cluster.elect(1, 2, 2);
        cluster
    }

    fn reports(&mut self, id: u8, report: &str) -> &mut Self {
        self.0.adapter.report(Micros::ZERO, NodeId(id - 1).into(), report, &mut self.0.observer);
        self
    }

    fn members(&mut self, id: u8, voters: u32, outgoing: u32) -> &mut Self {
        let sets = format!(r#""voters":{voters},"outgoing":{outgoing},"learners":0,"removed":0"#);
        self.reports(id, &format!(r#"{{"members":{{{sets},"version":1}}}}"#))
    }

    fn state(&mut self, id: u8, role: &str, [term, vote, commit, last]: [u64; 4], more: &str) -> &mut Self {
        let hard = format!(r#""term":{term},"vote":{vote},"commit":{commit}"#);
        self.reports(
            id,
            &format!(r#"{{"state":{{{hard},"role":"{role}","last":{last},"saved":{{{hard}}}{more}}}}}"#),
        )
    }

    fn sends(&mut self, id: u8, to: u8, kind: &str, more: &str) -> &mut Self {
        let head = format!(r#""number":1,"to":{to},"name":"Msg","kind":"{kind}","term":0,"index":0"#);
        self.reports(id, &format!(r#"{{"sends":{{{head}{more}}}}}"#))
    }

    /// The response has the term 0, so only its request tells the term.
    fn grants(&mut self, id: u8, candidate: u8, term: u64) -> &mut Self {
        let request = format!(
            r#","request":{{"kind":"vote","term":{term},"index":0,"hasEntries":false,"command":""}}"#
        );
        self.sends(id, candidate, "voteResponse", &request)
    }

    fn elect(&mut self, id: u8, voter: u8, term: u64) -> &mut Self {
        let state = [term, id.into(), 1, 1];
        self.state(id, "candidate", state, "").sends(id, voter, "vote", "");
        self.state(voter, "follower", state, "").grants(voter, id, term).state(id, "leader", state, "")
    }

    /// Entry 2 is on nodes 1 and 2.
    fn replicate(&mut self) -> &mut Self {
        self.state(1, "leader", [2, 1, 1, 2], &entry(2)).state(2, "follower", [2, 1, 1, 2], &entry(2))
    }

    fn commit(&mut self) -> &mut Self {
        self.state(1, "leader", [2, 1, 2, 2], "")
    }

    fn applies(&mut self, id: u8, index: u64) -> &mut Self {
        self.reports(id, &format!(r#"{{"applies":{{"entry":{{"index":{index},"term":2,"text":"v"}}}}}}"#))
    }

    fn act(&mut self, action: &str) -> Result<(), String> {
        let action = Action::read(&Json::parse(action).unwrap(), &self.0.observer.names, true).unwrap();
        let done = self.0.act(&action);
        self.0.adapter.waited(Micros::ZERO, &mut self.0.observer);
        done
    }

    fn first_bug(&self) -> String {
        let observer = &self.0.observer;
        observer.first_finding().map_or_default(|finding| finding.report(&observer.names).text)
    }

    #[track_caller]
    fn shows(&self, start: &str) {
        let text = self.first_bug();
        assert!(text.starts_with(start) && text.is_empty() == start.is_empty(), "{text}");
    }
}

fn entry(index: u64) -> String {
    format!(r#","entries":[{{"index":{index},"term":2,"text":"v"}}]"#)
}

fn etcd() -> Cluster {
    Cluster::of(Library::Etcd)
}

#[test]
fn an_election_is_judged_by_the_configuration_that_the_candidate_has_applied() {
    etcd().members(2, 0b1111, 0).elect(3, 2, 3).shows("");
    etcd().members(3, 0b1111, 0).elect(3, 2, 3).shows("Node 3 leads term 3 with votes from 2 of 4");
    etcd().members(3, 0b1101, 0).elect(3, 2, 3).shows("Node 3 leads term 3 with votes from 1 of 3");
    // A leader stays one when its configuration grows.
    etcd().members(1, 0b11111, 0).state(1, "leader", [2, 1, 1, 1], "").shows("");
}

#[test]
fn a_commit_is_judged_by_the_configuration_that_the_leader_has_applied() {
    etcd().replicate().commit().shows("");
    etcd().replicate().members(1, 0b1111, 0).commit().shows("Node 1 commits entry 2, which only 2 of 4");
    etcd().replicate().members(1, 0b111, 0b1101).commit().shows("Node 1 commits entry 2, which only 1 of 3");
    etcd().replicate().members(1, 0b111, 0b1011).commit().shows("");
}

#[test]
fn a_ready_has_to_fit_the_storage() {
    let snapshot = |index, term| format!(r#","snapshot":{{"index":{index},"term":{term},"text":""}}"#);
    etcd().state(2, "follower", [2, 1, 1, 1], &entry(3)).shows("Node 2 has entry 3 in Ready.Entries");
    etcd().state(2, "follower", [2, 1, 2, 1], "").shows("Node 2 saves the commit index 2");
    etcd().replicate().commit().applies(3, 2).shows("Node 3 has an entry 2 in CommittedEntries that is not");
    etcd().replicate().commit().applies(1, 3).shows("Node 1 has entry 3 in CommittedEntries, but");
    for (id, index, term, bug) in [
        (3, 2, 2, ""),
        (1, 2, 2, ""),
        (1, 1, 1, "Node 1 installs a snapshot with index 1, although"),
        (3, 2, 1, "Node 3 installs a snapshot with index 2 that no Storage"),
    ] {
        let mut cluster = etcd();
        cluster.replicate().commit().applies(1, 2);
        cluster.state(id, "follower", [2, 1, index, index], &snapshot(index, term)).shows(bug);
    }
}

#[test]
fn only_the_application_of_tinykv_skips_an_entry_that_comes_again() {
    Cluster::of(Library::TinyKv).replicate().commit().applies(1, 2).applies(1, 2).shows("");
    etcd()
        .replicate()
        .commit()
        .applies(1, 2)
        .applies(1, 2)
        .shows("Node 1 has entry 2 in CommittedEntries, but");
}

#[test]
fn a_vote_is_saved_before_it_leaves() {
    let unsaved = r#"{"state":{"term":2,"vote":1,"commit":1,"role":"follower","last":1}}"#;
    etcd().reports(3, unsaved).shows("");
    etcd().reports(3, unsaved).grants(3, 1, 2).shows("Node 3 votes in term 2, but no Ready");
}

#[test]
fn a_read_sees_what_was_applied_before_its_first_try() {
    let read = |key: &str| format!(r#"{{"do":"request","client":"C1","to":"S1","op":"get","key":"{key}"}}"#);
    let mut cluster = etcd();
    cluster.act(&read("early")).unwrap();
    cluster.replicate().commit().applies(1, 2).act(&read("early")).unwrap();
    cluster.act(&read("late")).unwrap();
    cluster.reports(1, r#"{"read":{"context":"early","index":1}}"#).shows("");
    cluster
        .reports(1, r#"{"read":{"context":"late","index":1}}"#)
        .shows(r#"Node 1 answers ReadIndex("late") with index 1"#);
}

#[test]
fn an_order_that_the_library_cannot_take_is_refused() {
    for (library, action, why) in [
        (Library::Etcd, r#"{"do":"replace","replica":"S1","by":"S4"}"#, ""),
        (Library::TinyKv, r#"{"do":"add","replica":"S4"}"#, ""),
        (Library::TinyKv, r#"{"do":"replace","replica":"S1","by":"S4"}"#, "TinyKV adds or removes one"),
        (Library::TinyKv, r#"{"do":"add","replica":"S4","as":"learner"}"#, "TinyKV adds or removes one"),
        (Library::Etcd, r#"{"do":"remove","replica":"S4"}"#, "that changes nothing"),
        (Library::Etcd, r#"{"do":"request","client":"C1","to":"S1","op":"get","key":"a b"}"#, "a command or"),
    ] {
        let said = Cluster::of(library).act(action).err().unwrap_or_default();
        assert!(said.starts_with(why) && said.is_empty() == why.is_empty(), "{action}: {said}");
    }
}

#[test]
fn every_schedule_can_be_run_and_keeps_to_its_part_and_network() {
    let (library, network) = (Some(Library::TinyKv), Some(RawNodeNetwork::InOrder));
    let first_part = RawNode { library, network, part: Some(RawNodePart::Log), ..RawNode::default() };
    for (nth, settings) in (0..120).flat_map(|nth| [(nth, RawNode::default()), (nth, first_part.clone())]) {
        let mut drawn = settings.clone();
        let schedule = drawn.draw(nth, &[], None);
        assert!(drawn.trial(schedule.plan(Purpose::Search)).is_ok(), "schedule {nth}");
        let text = serde_json::to_string(&write_script(&schedule.script)).unwrap();
        let has_more =
            ["transfer", "add", "remove", "get", "duplication"].iter().any(|word| text.contains(word));
        assert!(settings.is_etcd() || !has_more && drawn.compact_every == 0, "schedule {nth}");
    }
}

#[test]
fn no_report_panics() {
    const REPORTS: [&str; 9] = [
        r#"{"opens":{"applied":#}}"#,
        r#"{"opened":{}}"#,
        r#"{"members":{"voters":#,"outgoing":#,"learners":#,"removed":#,"version":#}}"#,
        r#"{"state":{"term":#,"vote":#,"commit":#,"role":"leader","last":#,"entries":[{"index":#,"term":#,"text":"v"}]}}"#,
        r#"{"state":{"term":#,"vote":#,"commit":#,"role":"follower","last":#,"snapshot":{"index":#,"term":#,"text":""}}}"#,
        r#"{"sends":{"number":#,"to":#,"name":"","kind":"appendResponse","term":#,"index":#,"request":{"kind":"append","term":#,"index":#,"hasEntries":true,"command":"v"}}}"#,
        r#"{"applies":{"entry":{"index":#,"term":#,"text":"v"}}}"#,
        r#"{"matches":{"follower":#,"index":#}}"#,
        r#"{"shows":{"fields":{},"progress":{"1":""},"transferee":#}}"#,
    ];
    for seed in 0..200 {
        let (mut random, mut cluster) = (Random::new(seed), etcd());
        let run = std::panic::AssertUnwindSafe(|| {
            for _ in 0..40 {
                let (id, report) = (1 + random.below(5) as u8, random.pick(&REPORTS));
                let number = |letter| match letter {
                    '#' => random.pick(&[0, 1, 1, 2, 2, 3, 9, u32::MAX.into(), u64::MAX]).to_string(),
                    other => other.to_string(),
                };
                cluster.reports(id, &String::from_iter(report.chars().map(number))).first_bug();
            }
        });
        assert!(std::panic::catch_unwind(run).is_ok(), "seed {seed}");
    }
}
