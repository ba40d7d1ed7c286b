//! The rules on scripted steps. Each test also has the nearest case that is no bug.

use std::rc::Rc;

use crate::engine::message::{Message, Request};
use crate::engine::process::{Key, Output, SourceLocation, VariableChange};
use crate::observe::variables::Meaning;
use crate::observe::visibility::{Need, Visibility};
use crate::raft::{Micros, NodeId};
use crate::rules::finding::Finding;
use crate::run::adapter::{Adapter, Stepped};
use crate::run::observer::Observer;
use crate::schedules::schedule::empty_test;
use crate::sim::ClientId;

use super::adapter::Cs3700Adapter;
use super::appends::Appends;
use super::entry::Field;
use super::inspector::Inspector;
use super::layout::{Layout, Votes};
use super::reader::Vote;
use super::signature::Signature;

struct Cluster {
    adapter: Cs3700Adapter,
    observer: Observer,
    /// Each finding as "Name at LINE". A step's line is its number.
    findings: Vec<String>,
    earlier_lines: Vec<u32>,
    steps: u32,
}

impl Cluster {
    fn new() -> Self {
        let mut adapter = Cs3700Adapter::new(&empty_test(5), 1).unwrap();
        let signature = |text| Signature::of(&adapter.read(text));
        let votes = Votes {
            request: signature(r#"{"type": "ask"}"#),
            grant: signature(r#"{"type": "vote", "granted": true}"#),
        };
        let accept = signature(r#"{"type": "appended"}"#);
        let layout = Layout {
            appends: Some(Appends { request: "entries".into(), term: "term".into(), accept }),
            variables: Meaning::ALL.map(|meaning| (meaning, meaning.name().into())).into(),
            leader: Some("L".into()),
            entry_term: Some(Field::Nth(0)),
            votes: Some(votes),
            ..Layout::default()
        };
        let observer = Observer::new(adapter.names.clone(), layout.visibility(), false);
        adapter.inspector = Some(Inspector::new(layout, &adapter.names));
        for value in ["a", "b", "c"] {
            adapter.values.add(value);
        }
        Self { adapter, observer, findings: Vec::new(), earlier_lines: Vec::new(), steps: 0 }
    }

    /// `state` is like "term=2 log=1a,2b": an entry is its term and its value. `sends` is a type and a receiver.
    fn step(
        &mut self,
        replica: u8,
        received: Option<&Rc<Message>>,
        state: &str,
        sends: Option<(&str, &str)>,
    ) -> Option<Rc<Message>> {
        let change = |pair: &str| {
            let (name, text) = pair.split_once('=').unwrap();
            let entries =
                text.split_terminator(',').map(|entry| Some(format!("({}, '{}')", &entry[..1], &entry[1..])));
            let items: Vec<_> =
                if name == "log" { (0..).map(Key::Index).zip(entries).collect() } else { Vec::new() };
            VariableChange {
                name: name.into(),
                text: Some(text.into()),
                size: Some(items.len()),
                items,
                whole: true,
            }
        };
        let changes: Vec<_> = state.split_whitespace().map(change).collect();
        let sent = sends.map(|(name, dst)| {
            let flag = if name == "vote" { r#", "granted": true"# } else { "" };
            Rc::new(self.adapter.read(&format!(
                r#"{{"src": "000{replica}", "dst": "{dst}", "type": "{name}", "MID": "m"{flag}}}"#
            )))
        });
        self.take(replica, received, changes, sent.as_slice());
        sent
    }

    fn take(
        &mut self,
        replica: u8,
        received: Option<&Rc<Message>>,
        changes: Vec<VariableChange>,
        sent: &[Rc<Message>],
    ) {
        self.steps += 1;
        let place =
            SourceLocation { file: String::new(), line: self.steps, function: None, callers: Vec::new() };
        let output = [Output::Variables { changes, place: Some(place) }];
        let step = Stepped {
            wake: Micros::NEVER,
            at: Micros::ZERO,
            process: NodeId(replica).into(),
            received,
            sent,
            output: &output,
            sent_before_sync: None,
        };
        let known = self.observer.findings().count();
        self.adapter.before_sending(&step, &mut self.observer);
        let is_bug = |finding: &Finding| self.observer.bugs.iter().any(|bug| bug.finding == *finding);
        for finding in
            self.observer.findings().skip(known).filter(|one| is_bug(one) || one.kind.is_consequence())
        {
            let line = finding.place.as_ref().map_or(0, |place| place.line);
            self.earlier_lines.extend(finding.earlier.as_ref().map(|earlier| earlier.place.line));
            self.findings.push(format!("{} at {line}", finding.report(&self.adapter.names).name.text()));
        }
    }

    /// The replica changes its state, and then sends a message with these fields.
    fn sends(&mut self, replica: u8, state: &str, fields: &str) -> Rc<Message> {
        self.set(replica, state);
        let message = Rc::new(self.adapter.read(&format!(r#"{{"src": "000{replica}", {fields}}}"#)));
        self.take(replica, None, Vec::new(), std::slice::from_ref(&message));
        message
    }

    fn set(&mut self, replica: u8, state: &str) {
        self.step(replica, None, state, None);
    }

    /// The replica changes its state and acknowledges that.
    fn store(&mut self, replicas: &[u8], state: &str) {
        for &replica in replicas {
            self.step(replica, None, state, Some(("ack", "0000")));
        }
    }

    fn ask(&mut self, candidate: u8, term: u8) -> Rc<Message> {
        self.step(
            candidate,
            None,
            &format!("term={term} role=C votedFor=000{candidate}"),
            Some(("ask", "FFFF")),
        )
        .unwrap()
    }

    fn vote(&mut self, voter: u8, request: &Rc<Message>, candidate: u8, term: u8) -> Rc<Message> {
        let (state, to) = (format!("term={term} role=F votedFor=000{candidate}"), format!("000{candidate}"));
        self.step(voter, Some(request), &state, Some(("vote", &to))).unwrap()
    }

    fn elect(&mut self, candidate: u8, term: u8, voters: &[u8]) {
        let request = self.ask(candidate, term);
        for &voter in voters {
            let vote = self.vote(voter, &request, candidate, term);
            self.step(candidate, Some(&vote), "", None);
        }
        self.set(candidate, "role=L");
    }

    /// A message in which a replica names itself as the leader of term 1. Its line is 99.
    fn as_leader(&self, replica: u8, name: &str) -> Rc<Message> {
        let text = format!(
            r#"{{"src": "000{replica}", "dst": "0001", "leader": "000{replica}", "type": "{name}", "term": 1}}"#
        );
        let place = SourceLocation { file: String::new(), line: 99, function: None, callers: Vec::new() };
        Rc::new(Message { place: Some(place.into()), ..self.adapter.read(&text) })
    }

    /// The replica gets an entry with this value from 0000, changes its state and sends a response of this type.
    fn append(&mut self, replica: u8, term: u8, value: &str, state: &str, response: &str) {
        let text =
            format!(r#"{{"src": "0000", "type": "entries", "term": {term}, "new": [[1, "{value}"]]}}"#);
        self.step(replica, Some(&Rc::new(self.adapter.read(&text))), state, Some((response, "0000")));
    }

    /// The names of the findings since the last call.
    fn found(&mut self) -> Vec<String> {
        self.findings.drain(..).map(|finding| finding.split(" at ").next().unwrap().into()).collect()
    }

    /// 0000 leads term 1, and 0001 and 0002 hold its two entries.
    fn replicated() -> Self {
        let mut cluster = Self::new();
        cluster.elect(0, 1, &[1, 2]);
        cluster.set(0, "log=1a,1b");
        cluster.store(&[1, 2], "log=1a,1b");
        assert_eq!(cluster.findings, NONE);
        cluster
    }
}

const NONE: [&str; 0] = [];

#[test]
fn only_the_first_broken_rule_is_reported_and_with_its_line() {
    let mut cluster = Cluster::new();
    for term in [3, 2, 1] {
        cluster.set(1, &format!("term={term}"));
    }
    assert_eq!(cluster.findings, ["Term falls at 2"]);
}

#[test]
fn a_second_vote_is_a_bug_but_a_cleared_or_repeated_one_is_not() {
    let mut cluster = Cluster::new();
    let (first, second) = (cluster.ask(0, 1), cluster.ask(1, 1));
    cluster.vote(2, &first, 0, 1);
    cluster.vote(2, &first, 0, 1);
    // A candidate gives up its own vote.
    cluster.vote(1, &first, 0, 1);
    cluster.set(2, "votedFor=None");
    assert_eq!(cluster.found(), NONE);
    cluster.vote(2, &second, 1, 1);
    assert_eq!(cluster.found(), ["Two votes"]);
}

#[test]
fn a_vote_is_also_read_from_a_flag_or_a_dictionary_of_terms() {
    let adapter = Cs3700Adapter::new(&empty_test(5), 1).unwrap();
    let read = |text: &str, items: Vec<(Key, Option<String>)>| {
        let (mut vote, size) = (Vote::default(), Some(items.len()));
        let change = VariableChange { text: Some(text.into()), size, items, ..VariableChange::default() };
        vote.take(&change, NodeId(1), &adapter.names);
        [2, 3].map(|term| vote.in_term(Some(term)))
    };
    assert_eq!(read("True", vec![]), [Some(NodeId(1)); 2]);
    assert_eq!(read("False", vec![]), [None; 2]);
    assert_eq!(read("dict", vec![(Key::Name("2".into()), Some("'0004'".into()))]), [Some(NodeId(4)), None]);
}

#[test]
fn a_vote_goes_by_the_last_term_before_the_length() {
    for (theirs, found) in [("1a,1b,1c", vec!["Vote for an older log"]), ("3a", vec![])] {
        let mut cluster = Cluster::new();
        cluster.set(0, &format!("log={theirs}"));
        cluster.set(1, "log=1a,2b");
        let request = cluster.ask(0, 4);
        cluster.vote(1, &request, 0, 4);
        assert_eq!(cluster.found(), found);
    }
}

#[test]
fn votes_of_an_earlier_term_are_no_majority_but_a_fixed_first_leader_needs_none() {
    let mut cluster = Cluster::new();
    cluster.set(0, "term=0 role=L");
    let request = cluster.ask(1, 1);
    let votes = [2, 3].map(|voter| cluster.vote(voter, &request, 1, 1));
    cluster.ask(1, 2);
    for vote in &votes {
        cluster.step(1, Some(vote), "", None);
    }
    assert_eq!(cluster.found(), NONE);
    cluster.set(1, "role=L");
    assert_eq!(cluster.found(), ["No majority"]);
}

#[test]
fn a_stale_address_of_the_leader_is_no_claim_to_lead() {
    for (stale, found) in [(true, vec![]), (false, vec!["No majority"])] {
        let mut cluster = Cluster::new();
        cluster.adapter.inspector.as_mut().unwrap().layout.leader = None;
        cluster.set(0, "term=0 role='0000'");
        cluster.set(0, if stale { "term=1" } else { "term=1 role=None" });
        cluster.set(0, "role='0000'");
        assert_eq!(cluster.found(), found);
    }
}

#[test]
fn a_replica_that_accepts_a_higher_term_adopts_it_and_steps_down() {
    for (state, response, found) in [
        ("term=3 role=F", "appended", vec![]),
        ("", "refused", vec![]),
        ("", "appended", vec!["Term not adopted"]),
        ("term=3", "appended", vec!["No step down"]),
    ] {
        let mut cluster = Cluster::new();
        cluster.elect(1, 2, &[2, 3]);
        cluster.append(1, 3, "a", state, response);
        assert_eq!(cluster.found(), found, "{state} {response}");
    }
}

#[test]
fn a_follower_holds_what_it_acknowledges_unless_responses_come_late() {
    for (log, is_late, found) in
        [("1a,1b", false, vec![]), ("1a", false, vec!["False acknowledgement"]), ("1a", true, vec![])]
    {
        let mut cluster = Cluster::replicated();
        cluster.append(1, 1, "b", "", "appended");
        cluster.step(2, None, "", is_late.then_some(("appended", "0000")));
        cluster.append(3, 1, "b", &format!("term=1 log={log}"), "appended");
        assert_eq!(cluster.found(), found, "{log}");
    }
}

#[test]
fn an_acknowledged_entry_goes_only_for_a_conflict() {
    let mut cluster = Cluster::replicated();
    cluster.set(0, "log=1a,1b,1c");
    cluster.set(1, "log=1a,1b,1c");
    cluster.set(1, "log=1a,1b");
    assert_eq!(cluster.found(), NONE, "it had not acknowledged that one");
    cluster.store(&[1], "log=1a");
    assert_eq!(cluster.found(), ["Entry removed"]);
}

#[test]
fn an_entry_follows_the_same_entries_as_in_its_leader() {
    for (log, found) in
        [("1a,2c", vec![]), ("1b,2c", vec!["Conflict accepted"]), ("2c", vec!["Entry misplaced"])]
    {
        let mut cluster = Cluster::new();
        cluster.set(1, "log=1a");
        cluster.elect(1, 2, &[2, 3]);
        cluster.set(1, "log=1a,2c");
        cluster.store(&[4], &format!("term=2 log={log}"));
        assert_eq!(cluster.found(), found, "{log}");
    }
}

#[test]
fn a_leader_may_compact_its_log_but_not_overwrite_it() {
    for (log, found) in [("1b", vec![]), ("1a,1c", vec!["Leader overwrites"])] {
        let mut cluster = Cluster::replicated();
        cluster.set(0, "commitIndex=1");
        cluster.set(0, &format!("log={log}"));
        assert_eq!(cluster.found(), found, "{log}");
    }
}

#[test]
fn an_overwritten_tail_that_looks_like_the_head_is_no_compaction() {
    // An entry without a letter is a no-op or a get.
    for (log, is_compacted) in [("1,1a,2", false), ("1", true)] {
        let mut cluster = Cluster::new();
        cluster.elect(0, 1, &[1, 2]);
        cluster.set(0, "log=1,1a,1");
        cluster.store(&[1], "log=1,1a,1");
        cluster.store(&[2], "log=1,1a");
        cluster.set(1, "commitIndex=2");
        cluster.elect(2, 2, &[3, 4]);
        cluster.set(2, "log=1,1a,2");
        cluster.set(1, &format!("term=2 log={log}"));
        assert_eq!(cluster.observer.monitor.visibility.has_lost(Need::LOG), is_compacted, "{log}");
        assert_eq!(cluster.found(), NONE, "{log}");
    }
}

#[test]
fn a_log_that_is_wiped_before_any_commit_is_not_compacted() {
    for (commit, found) in [(0, vec!["Entry removed"]), (2, vec![])] {
        let mut cluster = Cluster::replicated();
        cluster.set(1, &format!("commitIndex={commit}"));
        cluster.set(1, "log=");
        assert_eq!(cluster.found(), found, "{commit}");
    }
}

#[test]
fn a_commit_without_a_majority_is_the_cause_and_its_loss_the_consequence() {
    let mut cluster = Cluster::replicated();
    cluster.set(0, "log=1a,1b,1c commitIndex=2");
    cluster.store(&[1], "log=1a,1b,1c");
    assert_eq!(cluster.found(), NONE);
    cluster.set(0, "commitIndex=3");
    cluster.elect(2, 2, &[3, 4]);
    assert_eq!(cluster.found(), ["Commit without a majority", "Committed entry lost"]);
}

#[test]
fn an_old_entry_is_committed_by_a_new_one_or_when_all_hold_it() {
    for (more, log, found) in [
        ([1, 2], "1a,1b", vec!["Commit of an old term"]),
        ([3, 4], "1a,1b", vec![]),
        ([1, 2], "1a,1b,2c", vec![]),
    ] {
        let mut cluster = Cluster::replicated();
        cluster.elect(0, 2, &[1, 2]);
        cluster.set(0, &format!("log={log}"));
        cluster.store(&more, &format!("log={log}"));
        cluster.set(0, "commitIndex=2");
        assert_eq!(cluster.found(), found, "{more:?} {log}");
    }
}

#[test]
fn a_leader_that_miscounts_its_own_entry_is_not_blamed_for_the_old_ones_before_it() {
    let mut cluster = Cluster::replicated();
    cluster.elect(0, 2, &[1, 2]);
    cluster.set(0, "log=1a,1b,2c commitIndex=3");
    assert_eq!(cluster.found(), ["Commit without a majority"]);
}

#[test]
fn a_follower_commits_only_what_its_leader_holds() {
    let mut cluster = Cluster::replicated();
    cluster.set(0, "log=1a,1b,1c");
    cluster.elect(1, 2, &[2, 3]);
    cluster.set(0, "term=2 role=F commitIndex=2");
    assert_eq!(cluster.found(), NONE);
    cluster.set(0, "commitIndex=3");
    assert_eq!(cluster.found(), ["Commit past what matches"]);
}

#[test]
fn a_put_is_acknowledged_once_a_majority_holds_it() {
    for (value, found) in [("b", vec![]), ("c", vec!["Early answer"])] {
        let mut cluster = Cluster::replicated();
        let put = Request { key: "x".into(), value: Some(value.into()) };
        cluster.observer.monitor.history.ask(Micros::ZERO, ClientId(0), NodeId(0), "m", &put);
        cluster.step(0, None, "log=1a,1b,1c", Some(("ok", "0015")));
        assert_eq!(cluster.found(), found, "{value}");
    }
}

#[test]
fn a_restart_keeps_what_messages_have_promised() {
    for (term_at_crash, state, found) in [
        (2, "term=1 votedFor=0000 log=1a,1b", vec![]),
        (2, "term=0 votedFor=0000 log=1a,1b", vec!["Term forgotten"]),
        (1, "term=1 log=1a,1b", vec!["Vote forgotten"]),
        (2, "term=1 log=1a,1b", vec![]),
        (2, "term=1 votedFor=0000 log=1a", vec!["Log forgotten"]),
    ] {
        let mut cluster = Cluster::replicated();
        cluster.set(0, "log=1a,1b,1c");
        cluster.set(1, &format!("term={term_at_crash} log=1a,1b,1c"));
        cluster.adapter.crashed(NodeId(1));
        cluster.observer.crashed(Micros::ZERO, NodeId(1));
        cluster.set(1, state);
        cluster.store(&[1], "");
        assert_eq!(cluster.found(), found, "{state}");
    }
}

#[test]
fn a_follower_that_still_names_itself_as_leader_is_no_second_leader() {
    let is_accused = |cluster: &mut Cluster, name| {
        [(0, "append"), (3, name)].into_iter().any(|(replica, name)| {
            let message = cluster.as_leader(replica, name);
            cluster.adapter.sends(Micros::ZERO, NodeId(replica), &message, &mut cluster.observer);
            cluster.observer.findings().any(|finding| finding.kind.is_consequence())
        })
    };
    let without_variables = || {
        let cluster = Cluster::new();
        Cluster {
            observer: Observer::new(cluster.adapter.names.clone(), Visibility::default(), false),
            ..cluster
        }
    };
    assert!(is_accused(&mut without_variables(), "append"));
    assert!(!is_accused(&mut without_variables(), "append_mismatch"));
    let mut cluster = Cluster::replicated();
    assert!(!is_accused(&mut cluster, "append"));
    cluster.set(3, "role=L");
    assert!(is_accused(&mut cluster, "append"));
}

#[test]
fn a_log_that_is_damaged_by_another_than_the_leader_names_the_line_of_the_sender() {
    for (sender, earlier_lines) in [(0, vec![]), (3, vec![99])] {
        let mut cluster = Cluster::replicated();
        let message = cluster.as_leader(sender, "append");
        cluster.step(1, Some(&message), "log=1a", None);
        assert_eq!((cluster.found(), cluster.earlier_lines), (vec!["Entry removed".into()], earlier_lines));
    }
}

#[test]
fn a_vote_for_a_higher_term_needs_that_term() {
    for (own_term, found) in [(1, vec!["Term not adopted"]), (2, vec![])] {
        let mut cluster = Cluster::new();
        let request = cluster.sends(0, "term=2 role=C", r#""dst": "FFFF", "type": "ask", "term": 2"#);
        cluster.vote(1, &request, 0, own_term);
        assert_eq!(cluster.found(), found);
    }
}

#[test]
fn a_replica_sends_entries_only_in_a_term_that_it_has_won() {
    for (fields, found) in [
        (r#""term": 9, "entries": []"#, vec!["No majority"]),
        (r#""term": 9, "entries": [], "leader": "0003""#, vec![]),
        (r#""term": 9, "entries": [], "success": false"#, vec![]),
        (r#""term": 1, "entries": []"#, vec![]),
    ] {
        let mut cluster = Cluster::replicated();
        cluster.sends(0, "term=9 role=F", &format!(r#""dst": "0001", "type": "entries", {fields}"#));
        assert_eq!(cluster.found(), found, "{fields}");
    }
}
