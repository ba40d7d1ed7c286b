//! Recordings of a made-up Raft with three peers, written step by step.

use std::collections::BTreeMap;

use serde_json::{Value, json};

use crate::engine::process::SourceLocation;
use crate::engine::random::Random;
use crate::json::{Json, to_json};

use super::entries::restore_lengths;
use super::failure::{FailureKind, Symptom, Topic};
use super::service::ServiceReader;
use super::{Explainer, TestExplanation, TestFailure};

/// The lines of the made-up program. Each is its own place.
const ELECTS: i32 = 10;
const VOTES: i32 = 20;
const SENDS: i32 = 30;
const STORES: i32 = 40;
const COMMITS: i32 = 50;
const APPLIES: i32 = 60;
const BACKS_UP: i32 = 70;
const LOCKS: i32 = 80;

#[derive(Clone, Default)]
struct Peer {
    life: u32,
    term: i64,
    leads: bool,
    vote: i64,
    commit: i64,
    /// Terms and commands, without the dummy.
    log: Vec<(i64, String)>,
}

#[derive(Clone)]
struct RecordingBuilder {
    lines: Vec<Value>,
    at: u64,
    group: u32,
    peers: Vec<Peer>,
    /// Numbers the lives, calls and commands.
    counter: u32,
}

impl RecordingBuilder {
    /// Peer 0 leads term 1, and all have applied the command 101 at index 1.
    fn new() -> Self {
        let mut builder =
            Self { lines: vec![json!({"recording": 1})], at: 0, group: 0, peers: Vec::new(), counter: 0 };
        builder.add_group(0);
        builder
    }

    fn add_group(&mut self, id: u32) {
        (self.group, self.peers) = (id, vec![Peer { vote: -1, ..Peer::default() }; 3]);
        let servers = Vec::from_iter((0..3).map(|peer| format!("server-10{id}-{peer}")));
        self.add(json!({"group": {"id": id, "servers": servers}}));
        for peer in 0..3 {
            self.start(peer);
            self.connect(peer, true);
        }
        self.elect(0, &[1, 2]);
        self.append(0, "101");
        self.replicate(0, 1);
        self.replicate(0, 2);
        (0..3).for_each(|peer| self.commit(peer, 1));
    }

    fn next(&mut self) -> u32 {
        self.counter += 1;
        self.counter
    }

    fn add(&mut self, mut line: Value) {
        self.at += 10;
        line["at"] = self.at.into();
        self.lines.push(line);
    }

    fn add_of(&mut self, peer: usize, mut line: Value) {
        line["life"] = self.peers[peer].life.into();
        self.add(line);
    }

    fn report(&mut self, peer: usize, report: Value) {
        self.add_of(peer, Value::from_iter([("report", report)]));
    }

    fn wait(&mut self, ms: u64) {
        self.at += 1_000 * ms;
    }

    fn start(&mut self, peer: usize) {
        self.start_from(peer, 0);
    }

    fn start_from(&mut self, peer: usize, snapshot: i64) {
        self.peers[peer].life = self.next();
        self.add_of(peer, json!({"made": {"group": self.group, "peer": peer}}));
        self.report(peer, json!({"boots": {"snapshot": snapshot}}));
        let names = json!({"term": "term", "role": "role", "votedFor": "vote", "log": "log", "commitIndex": "commit"});
        self.report(peer, json!({"variables": names}));
        for line in (ELECTS..=LOCKS).step_by(10) {
            let function = match line {
                VOTES => Some("RequestVote"),
                STORES => Some("AppendEntries"),
                _ => None,
            };
            let place = json!({"file": "raft/raft.go", "line": line, "function": function});
            self.report(peer, json!({"place": {"id": line, "lines": [place]}}));
        }
        self.state(peer, -1);
    }

    fn connect(&mut self, peer: usize, is_up: bool) {
        for other in (0..3).filter(|&other| other != peer) {
            for (from, to) in [(peer, other), (other, peer)] {
                self.add(json!({"link": {"group": self.group, "from": from, "to": to, "up": is_up}}));
            }
        }
        self.wait(1);
    }

    fn state(&mut self, peer: usize, place: i32) {
        let Peer { term, leads, vote, commit, log, .. } = self.peers[peer].clone();
        let slots = Vec::from_iter([(0, String::new())].into_iter().chain(log));
        let role = if leads { 2 } else { 0 };
        let state = json!({"term": term, "role": role, "vote": vote, "commit": commit, "kept": 0, "added": slots, "place": place});
        self.report(peer, json!({"state": state}));
        self.report(peer, json!({"polled": {"term": term, "leads": leads, "isFresh": true}}));
    }

    /// `handle` is what the receiver does. The reply has this flag.
    fn call(
        &mut self,
        [from, to]: [usize; 2],
        method: &str,
        args: &Value,
        flags: &Value,
        handle: impl FnOnce(&mut Self),
    ) {
        let call = self.next();
        let (sends, handles) = if method == "RequestVote" { (ELECTS, VOTES) } else { (SENDS, STORES) };
        let request =
            json!({"to": to, "method": method, "args": args, "place": sends, "wire": format!("call {call}")});
        self.add_of(from, json!({"report": {"call": request}, "body": args["numbers"]}));
        self.add_of(to, json!({"handle": {"call": call}}));
        handle(self);
        let reply = json!({
            "to": from, "method": method, "args": args, "reply": {"numbers": {}, "flags": flags},
            "place": handles, "handled": [true, false], "wire": format!("reply {call}"),
        });
        self.add_of(to, json!({"report": {"reply": reply}, "body": flags}));
        self.add_of(from, json!({"returned": {"call": call}}));
    }

    /// The candidate takes the role of leader, however few have voted.
    fn elect(&mut self, candidate: usize, voters: &[usize]) {
        self.collect_votes(candidate, voters);
        self.peers[candidate].leads = true;
        self.state(candidate, ELECTS);
    }

    fn collect_votes(&mut self, candidate: usize, voters: &[usize]) {
        let term = self.peers[candidate].term + 1;
        self.peers[candidate] =
            Peer { term, vote: candidate as i64, leads: false, ..self.peers[candidate].clone() };
        self.state(candidate, ELECTS);
        let args = json!({"numbers": {"term": term}, "flags": {}});
        self.report(
            candidate,
            json!({"call": {"to": candidate, "method": "RequestVote", "args": args, "place": ELECTS}}),
        );
        for &voter in voters {
            self.call([candidate, voter], "RequestVote", &args, &json!({"votegranted": true}), |builder| {
                builder.peers[voter] =
                    Peer { term, vote: candidate as i64, leads: false, ..builder.peers[voter].clone() };
                builder.state(voter, VOTES);
            });
        }
    }

    fn append(&mut self, leader: usize, text: &str) {
        let name = format!("v{}", self.next());
        self.add(json!({"command": {"group": self.group, "name": name, "text": text}}));
        let peer = &mut self.peers[leader];
        peer.log.push((peer.term, name.clone()));
        let index = peer.log.len();
        self.state(leader, SENDS);
        self.report(leader, json!({"started": {"command": name, "index": index, "leads": true}}));
    }

    fn replicate(&mut self, leader: usize, follower: usize) {
        let Peer { term, log, .. } = self.peers[leader].clone();
        let command = log.last().map(|(_, command)| command.clone());
        let args = json!({"numbers": {"term": term, "prevlogindex": 0}, "flags": {}, "command": command});
        self.call([leader, follower], "AppendEntries", &args, &json!({"success": true}), |builder| {
            builder.peers[follower] = Peer { term, log, leads: false, ..builder.peers[follower].clone() };
            builder.state(follower, STORES);
        });
    }

    fn reject(&mut self, leader: usize, follower: usize, previous: i64) {
        let args =
            json!({"numbers": {"term": self.peers[leader].term, "prevlogindex": previous}, "flags": {}});
        self.call([leader, follower], "AppendEntries", &args, &json!({"success": false}), |_| {});
    }

    fn commit(&mut self, peer: usize, index: i64) {
        self.peers[peer].commit = index;
        self.state(peer, COMMITS);
        self.apply(peer, index);
    }

    fn apply(&mut self, peer: usize, index: i64) {
        let command = self.peers[peer].log[index as usize - 1].1.clone();
        self.report(peer, json!({"applied": {"index": index, "command": command, "place": APPLIES}}));
    }

    fn bytes(&self) -> Vec<u8> {
        self.lines.iter().flat_map(|line| format!("{line}\n").into_bytes()).collect()
    }

    fn fail(mut self, message: &str) -> TestExplanation {
        self.add(json!({"failed": {"how": "test"}}));
        explain(&self.bytes(), Some(failure(message)), 1_000).0
    }
}

fn failure(message: &str) -> TestFailure {
    TestFailure {
        kind: FailureKind::Message,
        message: message.into(),
        place: None,
        also: None,
        blocked: None,
    }
}

/// With the playback of the first group.
fn explain(recording: &[u8], failure: Option<TestFailure>, piece: usize) -> (TestExplanation, String) {
    let mut explainer = Explainer::new(failure, true);
    loop {
        let _ = recording.chunks(piece).all(|piece| explainer.read(piece));
        if !explainer.end_pass() {
            return (explainer.explanation(&BTreeMap::new()), explainer.take_playback(0));
        }
    }
}

/// The title of each report, whether it is linked, and its first line.
fn reports(explanation: &TestExplanation) -> Vec<(&str, bool, i32)> {
    let all = explanation.reports.iter().map(|one| {
        let line = one.report.excerpts.first().map_or(0, |excerpt| excerpt.place.line as i32);
        (one.report.title.as_str(), one.is_linked, line)
    });
    all.collect()
}

/// Peer 0 commits entry 2 alone, and the next leader commits another one.
fn commit_without_majority() -> RecordingBuilder {
    let mut builder = RecordingBuilder::new();
    builder.connect(0, false);
    builder.append(0, "102");
    builder.commit(0, 2);
    builder.wait(500);
    builder.elect(1, &[2]);
    builder.append(1, "103");
    builder.replicate(1, 2);
    builder.commit(1, 2);
    builder
}

#[test]
fn a_correct_run_breaks_no_rule_and_all_rules_are_checked() {
    let (explanation, playback) = explain(&RecordingBuilder::new().bytes(), None, 7);
    assert_eq!(reports(&explanation), []);
    assert_eq!(explanation.summary, ["Raft followed all the rules that were checked."]);
    assert_eq!(explanation.not_checked, [""; 0]);
    assert_eq!(playback.matches(r#""type":"send""#).count(), 8);
    assert_eq!(playback.matches(r#""type":"receive""#).count(), 8);
}

#[test]
fn the_evidence_on_an_election_is_from_the_term_that_the_finding_names() {
    // The same line has rightly made peer 0 the leader of term 1.
    let mut builder = RecordingBuilder::new();
    builder.wait(500);
    builder.elect(1, &[0, 2]);
    builder.wait(500);
    builder.peers[0] = Peer { term: 3, vote: 0, ..builder.peers[0].clone() };
    builder.state(0, VOTES);
    builder.wait(500);
    builder.peers[0].leads = true;
    builder.state(0, ELECTS);
    let explanation = builder.fail("term 3 has 2 (>1) leaders");
    let report = &explanation.reports[0].report;
    assert!(report.headline.contains("leads term 3 with votes from 1 of 3"), "{}", report.headline);
    let facts = report.excerpts[0].facts.join(" ");
    assert!(facts.contains("term 3,") && !facts.contains("term 1"), "{facts}");
}

#[test]
fn a_broken_rule_is_linked_by_the_index_in_the_message() {
    let explanation =
        commit_without_majority().fail("apply error: commit index=2 server=1 103 != server=0 102");
    assert_eq!(reports(&explanation), [("Commit without a majority", true, COMMITS)]);
    let first = &explanation.reports[0];
    assert!(first.link.contains("entry 2") && first.link.contains(r#"applies "103""#), "{}", first.link);
    assert!(
        first.report.events.iter().any(|event| event.text == "Only Peer 1 and Peer 2 are connected now.")
    );
}

#[test]
fn a_report_compares_the_same_two_peers_as_the_test() {
    for compared in [0, 1] {
        let mut builder = RecordingBuilder::new();
        builder.append(0, "102");
        builder.replicate(0, 1);
        builder.commit(0, 2);
        builder.commit(1, 2);

        builder.elect(2, &[]);
        builder.append(2, "103");
        builder.commit(2, 2);

        let explanation =
            builder.fail(&format!("apply error: commit index=2 server=2 103 != server={compared} 102"));
        let link = &explanation.reports[0].link;
        assert!(link.contains(&format!("where Peer {compared} has applied")), "{link}");
    }
}

#[test]
fn the_removal_of_an_earlier_entry_at_that_index_is_not_the_cause() {
    let mut builder = RecordingBuilder::new();
    builder.append(0, "102");
    builder.replicate(0, 1);
    builder.peers[1].log.pop();
    builder.state(1, BACKS_UP);

    builder.elect(2, &[1]);
    builder.append(2, "103");
    builder.replicate(2, 1);
    builder.commit(2, 2);
    builder.peers[1].log.pop();
    builder.state(1, STORES);

    builder.peers[0].term = 2;
    builder.elect(0, &[1]);
    builder.append(0, "104");
    builder.replicate(0, 1);
    builder.peers[0].commit = 3;
    builder.state(0, COMMITS);
    builder.apply(0, 2);
    let explanation = builder.fail("apply error: commit index=2 server=0 102 != server=2 103");
    assert_eq!(reports(&explanation), [("Entry removed", true, STORES)]);
}

#[test]
fn a_broken_rule_at_another_index_is_not_linked() {
    let explanation =
        commit_without_majority().fail("apply error: commit index=7 server=1 103 != server=0 102");
    assert_eq!(reports(&explanation), [("Commit without a majority", false, COMMITS)]);
}

#[test]
fn the_linked_rule_comes_before_an_earlier_one_without_a_link() {
    let mut builder = RecordingBuilder::new();
    builder.elect(0, &[]);
    builder.elect(0, &[1, 2]);
    builder.append(0, "102");
    builder.append(0, "103");
    builder.replicate(0, 1);
    builder.commit(1, 3);
    let explanation = builder.fail("apply error: server 1 apply out of order, expected index 2, got 3");
    assert_eq!(
        reports(&explanation),
        [("Applied out of order", true, APPLIES), ("No majority", false, ELECTS)]
    );
}

#[test]
fn two_leaders_are_linked_to_the_election_of_their_term() {
    let mut builder = RecordingBuilder::new();
    builder.elect(1, &[]);
    builder.elect(2, &[0]);
    let explanation = builder.fail("term 2 has 2 (>1) leaders");
    assert_eq!(reports(&explanation), [("No majority", true, ELECTS)]);
    assert!(explanation.reports[0].link.contains("the election of term 2"));
}

#[test]
fn a_second_vote_is_only_the_cause_if_its_term_gets_two_leaders() {
    let message = "apply error: commit index=2 server=2 103 != server=1 102";
    let mut builder = RecordingBuilder::new();
    builder.elect(1, &[0]);

    let mut both_lead = builder.clone();
    both_lead.elect(2, &[0]);
    for (leader, command) in [(1, "102"), (2, "103")] {
        both_lead.append(leader, command);
        both_lead.commit(leader, 2);
    }
    assert_eq!(reports(&both_lead.fail(message))[0], ("Two votes", true, VOTES));

    // Peer 2 gets the second vote, but only leads the next term.
    builder.collect_votes(2, &[0]);
    builder.append(1, "102");
    builder.commit(1, 2);
    builder.elect(2, &[0]);
    builder.append(2, "103");
    builder.replicate(2, 0);
    builder.commit(2, 2);
    assert_eq!(reports(&builder.fail(message))[0], ("Commit without a majority", true, COMMITS));
}

#[test]
fn a_killed_instance_is_ignored_and_its_successor_is_checked() {
    let mut builder = RecordingBuilder::new();
    builder.add_of(1, json!({"killed": {}}));
    builder.elect(1, &[]);
    assert_eq!(reports(&explain(&builder.bytes(), None, 100).0), []);

    builder.peers[1] = Peer { vote: -1, ..Peer::default() };
    builder.start(1);
    assert_eq!(reports(&explain(&builder.bytes(), None, 100).0), [("Term forgotten", false, VOTES)]);
}

#[test]
fn a_late_message_of_a_killed_instance_explains_the_failure() {
    let mut builder = RecordingBuilder::new();
    builder.add_of(1, json!({"killed": {}}));
    builder.add_of(1, json!({"lateApply": {"index": 2, "text": "102"}}));

    let summary = builder.clone().fail("apply error: server 1 apply out of order 2").summary.concat();
    assert!(summary.contains("Check killed()") && !summary.contains("None of the checks"), "{summary}");
    let summary = builder.fail("apply error: server 1 apply out of order 5").summary.concat();
    assert!(!summary.contains("Check killed()") && summary.contains("None of the checks"), "{summary}");
}

/// Peer 1 restarts from a snapshot with index 1, may save the leader's one with index 3, and then applies an entry.
fn first_apply_after_restart(installs_snapshot: bool, index: i64) -> String {
    let mut builder = RecordingBuilder::new();
    for command in ["102", "103", "104"] {
        builder.append(0, command);
    }
    builder.replicate(0, 1);
    builder.report(1, json!({"saved": {"snapshot": 1, "place": STORES}}));
    builder.add_of(1, json!({"killed": {}}));
    builder.start_from(1, 1);
    builder.report(1, json!({"made": {"assignments": [["log", LOCKS]]}}));

    if installs_snapshot {
        let args = json!({"numbers": {"term": 1, "lastincludedindex": 3}, "flags": {}});
        builder.call([0, 1], "InstallSnapshot", &args, &json!({}), |builder| {
            builder.report(1, json!({"saved": {"snapshot": 3, "place": STORES}}));
        });
    }
    builder.wait(40);
    builder.apply(1, index);

    let explanation = builder.fail(&format!("apply error: server 1 apply out of order {index}"));
    assert_eq!(reports(&explanation)[0], ("Applied out of order", true, APPLIES));
    serde_json::to_string(&explanation.reports[0].report).unwrap()
}

#[test]
fn a_restart_explains_the_first_apply_only_until_a_snapshot_is_installed() {
    let of_restart = ["first command since", "After a restart", "set up its state here"];
    let of_snapshot = "snapshot with index 3, but its service has not received that snapshot yet";

    let report = first_apply_after_restart(false, 4);
    assert!(of_restart.iter().all(|words| report.contains(words)), "{report}");

    // Only entry 4 follows the snapshot.
    for index in [3, 4] {
        let report = first_apply_after_restart(true, index);
        assert!(!of_restart.iter().any(|words| report.contains(words)), "{report}");
        assert_eq!(report.contains(of_snapshot), index == 4, "{report}");
    }
}

#[test]
fn a_service_may_ignore_an_old_snapshot_but_the_tester_does_not() {
    for (has_service, index, is_bug) in [(true, 3, false), (true, 4, true), (false, 3, true)] {
        let mut builder = RecordingBuilder::new();
        if has_service {
            builder.add(json!({"request": {"call": 900, "method": "KV.Get", "server": "s", "group": 0, "peer": 0, "args": {}}}));
        }
        for command in ["102", "103", "104"] {
            builder.append(0, command);
        }
        builder.replicate(0, 1);
        builder.commit(1, 2);

        for returned in [false, true] {
            builder.report(0, json!({"snapshot": {"index": 1, "returned": returned}}));
        }
        builder
            .report(1, json!({"installed": {"index": 1, "holds": 1, "wasAsked": false, "place": APPLIES}}));
        builder.apply(1, index);
        let explanation = builder.fail("something else");

        let expected = is_bug.then_some(("Applied out of order", false, APPLIES));
        assert_eq!(reports(&explanation), Vec::from_iter(expected));
        assert_eq!(explanation.not_checked.concat().contains("ignores an old snapshot"), !is_bug);
        assert_eq!(explanation.summary.concat().contains("Raft is not ruled out"), !is_bug);
    }
}

#[test]
fn slow_backing_up_is_shown_at_the_line_that_lowers_next_index() {
    let mut builder = RecordingBuilder::new();
    builder.wait(20_000);
    builder.append(0, "104");
    for previous in (10..110).rev() {
        builder.reject(0, 2, previous);
        let tracks =
            json!({"index": "next", "peer": 2, "value": previous, "unreported": 0, "place": BACKS_UP});
        builder.report(0, json!({"tracks": tracks}));
        builder.wait(100);
    }
    let explanation = builder.fail("one(104) failed to reach agreement");
    assert_eq!(reports(&explanation), [("No progress", true, BACKS_UP)]);
    assert_eq!(explanation.cause, Some(super::culprits::FailureCause::Unknown));
    assert!(explanation.reports[0].report.headline.contains("one entry"));
    let facts = explanation.reports[0].report.excerpts[0].facts.concat();
    assert!(facts.contains("Its nextIndex for Peer 2 last changed at"), "{facts}");
    assert!(explanation.summary[1].contains("s with a follower rejecting"), "{:?}", explanation.summary);
    assert!(explanation.summary[2].ends_with("Start returned index 2. No peer applied that entry."));
}

#[test]
fn a_line_that_clears_next_index_before_it_is_filled_does_not_lower_it() {
    let mut builder = RecordingBuilder::new();
    builder.wait(20_000);
    builder.append(0, "104");
    for previous in (10..110).rev() {
        for value in [110, 0, 111].into_iter().filter(|_| previous == 12) {
            let tracks =
                json!({"index": "next", "peer": 2, "value": value, "unreported": 0, "place": BACKS_UP});
            builder.report(0, json!({"tracks": tracks}));
        }
        builder.reject(0, 2, previous);
        builder.wait(100);
    }

    let explanation = builder.fail("one(104) failed to reach agreement");
    assert_ne!(reports(&explanation)[0].2, BACKS_UP);
}

#[test]
fn repeated_requests_are_only_said_to_share_the_fields_that_were_compared() {
    let mut builder = RecordingBuilder::new();
    builder.connect(1, false);
    builder.wait(20_000);
    builder.append(0, "104");
    for _ in 0..100 {
        builder.reject(0, 2, 5);
        builder.wait(100);
    }

    let explanation = builder.fail("one(104) failed to reach agreement");
    let headline = &explanation.reports[0].report.headline;
    assert!(headline.contains("times (always with prevlogindex 5, term 1)"), "{headline}");
}

#[test]
fn only_a_narrow_miss_of_the_speed_limit_is_called_one() {
    let margin = |time: &str| {
        RecordingBuilder::new()
            .fail(&format!("Operations completed too slowly {time}/op > 33.333333ms/op"))
            .margin
    };

    assert!(margin("33.57ms").unwrap().contains("by only 0.7%"));
    assert_eq!([margin("51.2ms"), margin("1.2s"), margin("NaNms")], [None, None, None]);
}

#[test]
fn a_raft_without_an_applier_is_not_shown_the_line_that_sends_entries() {
    let mut builder = RecordingBuilder::new();
    builder.lines.retain(|line| line["report"]["applied"].is_null());
    builder.wait(20_000);
    builder.append(0, "104");

    let command = builder.peers[0].log[1].1.clone();
    for round in 0..20 {
        let numbers = json!({"term": 1, "leadercommit": if round == 0 { 1 } else { 2 }});
        let args = json!({"numbers": numbers, "flags": {}, "command": command});
        for follower in [1, 2] {
            builder.call([0, follower], "AppendEntries", &args, &json!({"success": true}), |_| {});
        }
        builder.wait(100);
    }

    let explanation = builder.fail("one(104) failed to reach agreement");
    assert_eq!(reports(&explanation), [("No progress", true, 0)]);
    assert!(explanation.reports[0].report.headline.contains("the commit index in its messages increases"));
    assert!(!explanation.reports[0].link.contains("the line shown"));
}

#[test]
fn another_value_at_the_index_is_not_reported_as_nothing_applied() {
    let mut builder = RecordingBuilder::new();
    builder.wait(20_000);
    builder.append(0, "104");
    builder.replicate(0, 1);
    builder.report(0, json!({"applied": {"index": 2, "command": "{Term:1 Command:104}", "place": APPLIES}}));
    builder.wait(10_000);
    let summary = builder.fail("one(104) failed to reach agreement").summary.concat();
    assert!(summary.contains("But something else was applied as index 2."), "{summary}");
}

#[test]
fn a_repair_that_ends_too_late_is_not_blamed_on_the_consistency_check() {
    let mut builder = RecordingBuilder::new();
    builder.wait(20_000);
    for _ in 0..95 {
        builder.append(0, "103");
    }
    builder.append(0, "104");
    for previous in (2..95).rev().step_by(3) {
        builder.reject(0, 1, previous);
        builder.wait(310);
    }
    builder.replicate(0, 1);
    let explanation = builder.fail("one(104) failed to reach agreement");
    assert_eq!(reports(&explanation), [("No progress", true, SENDS)]);
    let report = serde_json::to_string(&explanation.reports[0].report).unwrap();
    assert!(report.contains("Peer 1 rejects 31 AppendEntries"), "{report}");
    assert!(report.contains("skip a whole term"), "{report}");
}

#[test]
fn heartbeats_that_check_nothing_do_not_hide_a_leader_that_never_backs_up() {
    let mut builder = RecordingBuilder::new();
    builder.wait(20_000);
    builder.append(0, "104");
    let heartbeat = json!({"numbers": {"term": 1, "prevlogindex": -1}, "flags": {}});
    for _ in 0..100 {
        builder.reject(0, 2, 7);
        builder.call([0, 2], "AppendEntries", &heartbeat, &json!({"success": true}), |_| {});
        builder.wait(100);
    }
    let explanation = builder.fail("one(104) failed to reach agreement");
    assert_eq!(reports(&explanation), [("No progress", true, SENDS)]);
    assert!(explanation.reports[0].report.headline.contains("Peer 2"));
}

#[test]
fn a_needless_election_explains_a_command_that_is_not_retried() {
    let mut builder = RecordingBuilder::new();
    builder.wait(20_000);
    builder.append(0, "104");
    builder.reject(0, 1, 1);
    builder.wait(1_500);
    builder.elect(1, &[2]);
    builder.wait(500);
    let explanation = builder.fail("one(104) failed to reach agreement");
    assert_eq!(reports(&explanation), [("No progress", true, ELECTS)]);
    assert!(explanation.reports[0].report.headline.starts_with("Peer 1 starts an election"));
}

#[test]
fn winners_that_send_nothing_are_not_reported_as_failed_elections() {
    let mut builder = RecordingBuilder::new();
    builder.wait(20_000);
    for round in 0..12 {
        builder.elect(round % 3, &[(round + 1) % 3, (round + 2) % 3]);
        builder.wait(900);
    }
    let explanation = builder.fail("one(104) failed to reach agreement");

    assert_eq!(reports(&explanation), [("No progress", true, ELECTS)]);
    let headline = &explanation.reports[0].report.headline;
    assert!(headline.contains("11 leaders are elected, but they send no AppendEntries"), "{headline}");
    let summary = explanation.summary.concat();
    assert!(summary.contains("s with a leader that sent no AppendEntries"), "{summary}");
}

/// A peer asks another one for its vote, and says that its entry 1 has term 0.
fn misstate_log(builder: &mut RecordingBuilder, candidate: usize, voter: usize) {
    let term = builder.peers[candidate].term + 1;
    builder.peers[candidate] = Peer { term, vote: candidate as i64, ..builder.peers[candidate].clone() };
    builder.state(candidate, LOCKS);

    let args = json!({"numbers": {"term": term, "lastlogindex": 1, "lastlogterm": 0}, "flags": {}});
    builder.call([candidate, voter], "RequestVote", &args, &json!({"votegranted": false}), |builder| {
        builder.peers[voter] = Peer { term, vote: -1, ..builder.peers[voter].clone() };
        builder.state(voter, VOTES);
    });
}

#[test]
fn a_wrong_request_is_shown_at_its_sender_and_not_at_the_voter() {
    let mut builder = RecordingBuilder::new();
    builder.connect(0, false);
    for round in 0..22 {
        builder.wait(500);
        misstate_log(&mut builder, 1 + round % 2, 2 - round % 2);
    }
    let explanation = builder.fail("one(104) failed to reach agreement");

    assert_eq!(reports(&explanation), [("No progress", true, ELECTS)]);
    let report = &explanation.reports[0].report;
    assert!(report.headline.contains("Peer 1 asks for votes with lastLogIndex 1 and lastLogTerm 0"));
    assert!(report.excerpts[0].facts.concat().contains("State of Peer 1"), "{report:?}");
    assert!(explanation.leads.is_empty());
}

#[test]
fn a_vote_for_an_older_log_is_shown_at_the_request_if_that_deserves_it() {
    for (last_term, first_line) in [(1, VOTES), (2, ELECTS)] {
        let mut builder = RecordingBuilder::new();
        builder.append(0, "102");
        builder.replicate(0, 2);
        builder.wait(500);

        builder.peers[1] = Peer { term: 2, vote: 1, ..builder.peers[1].clone() };
        builder.state(1, LOCKS);
        let args = json!({"numbers": {"term": 2, "lastlogindex": 1, "lastlogterm": last_term}, "flags": {}});
        builder.call([1, 2], "RequestVote", &args, &json!({"votegranted": true}), |builder| {
            builder.peers[2] = Peer { term: 2, vote: 1, ..builder.peers[2].clone() };
            builder.state(2, VOTES);
        });

        assert_eq!(reports(&builder.fail("something else")), [("Vote for an older log", false, first_line)]);
    }
}

#[test]
fn a_follower_that_obeys_an_old_leader_is_told_to_reject_it() {
    let mut builder = RecordingBuilder::new();
    builder.append(0, "102");
    builder.elect(1, &[2]);
    builder.append(1, "103");
    builder.replicate(1, 2);
    builder.commit(1, 2);
    builder.commit(2, 2);
    builder.wait(500);

    let args = json!({"numbers": {"term": 1, "prevlogindex": 1}, "flags": {}});
    builder.call([0, 2], "AppendEntries", &args, &json!({"success": false}), |builder| {
        builder.peers[2].log = builder.peers[0].log.clone();
        builder.state(2, STORES);
    });
    let explanation = builder.fail("something else");

    let report = &explanation.reports[0].report;
    let intro = report.excerpts[0].intro.as_deref().unwrap_or_default();
    assert!(intro.contains("from term 1, and Peer 2 was already in term 2"), "{report:?}");
    assert!(report.rule.as_ref().is_some_and(|rule| rule.contains("reject it and return")), "{report:?}");
}

#[test]
fn a_leader_that_the_test_does_not_expect_is_linked_to_its_election() {
    let mut builder = RecordingBuilder::new();
    builder.connect(1, false);
    builder.wait(500);
    builder.elect(1, &[]);

    let message =
        |server| format!("expected no leader among connected servers, but {server} claims to be leader");
    assert_eq!(reports(&builder.clone().fail(&message(1))), [("No majority", true, ELECTS)]);
    assert_eq!(reports(&builder.fail(&message(2))), [("No majority", false, ELECTS)]);
}

#[test]
fn a_stall_does_not_show_the_state_of_a_disconnected_leader() {
    let mut builder = RecordingBuilder::new();
    builder.connect(0, false);
    for (candidate, voter) in [(1, 2), (2, 1)] {
        builder.peers[candidate] =
            Peer { term: 2, vote: candidate as i64, ..builder.peers[candidate].clone() };
        builder.state(candidate, ELECTS);
        let args = json!({"numbers": {"term": 2}, "flags": {}});
        builder.call([candidate, voter], "RequestVote", &args, &json!({"votegranted": false}), |_| {});
    }
    builder.wait(10_000);
    let explanation = builder.fail("expected one leader, got none");

    let report = &explanation.reports[0].report;
    assert!(report.headline.contains("every connected replica has been a candidate"), "{report:?}");
    assert!(!format!("{report:?}").contains("State of Peer 0"), "{report:?}");
}

#[test]
fn a_departure_in_a_passing_run_is_only_a_lead() {
    let mut builder = RecordingBuilder::new();
    builder.wait(500);
    misstate_log(&mut builder, 1, 2);
    let (explanation, playback) = explain(&builder.bytes(), None, 1_000);

    assert_eq!(reports(&explanation), []);
    assert_eq!(explanation.summary, ["Raft followed all the rules that were checked."]);
    assert!(explanation.groups[0].findings.is_empty() && !playback.contains("violation"));
    let [lead] = &explanation.leads[..] else { panic!("there is one lead") };
    assert_eq!(lead.report.title, "Request misstates the log");
    assert_eq!(lead.report.excerpts[0].place.line, ELECTS as u32);
    assert!(lead.link.starts_with("This is a lead") && !lead.is_linked);
}

#[test]
fn the_summary_of_a_hang_only_misses_a_leader_if_it_knows_the_terms() {
    for (knows_terms, words) in
        [(true, "without a leader"), (false, "with no leader that we could recognize")]
    {
        let mut builder = RecordingBuilder::new();
        if !knows_terms {
            for name in builder.lines.iter_mut().filter_map(|line| line.pointer_mut("/report/variables/term"))
            {
                *name = "".into();
            }
        }
        builder.connect(0, false);
        builder.elect(1, &[]);
        builder.peers[1].leads = false;
        builder.state(1, ELECTS);
        builder.wait(20_000);
        builder.add(json!({"failed": {"how": "hang"}}));

        let hang = TestFailure { kind: FailureKind::Hang, ..failure("") };
        let summary = explain(&builder.bytes(), Some(hang), 1_000).0.summary.concat();
        assert!(summary.contains(words) && !summary.contains("until the failure"), "{summary}");
    }
}

#[test]
fn without_a_connected_majority_nobody_is_accused() {
    let mut builder = RecordingBuilder::new();
    builder.connect(0, false);
    builder.connect(1, false);
    builder.wait(11_000);
    let explanation = builder.fail("one(104) failed to reach agreement");
    assert_eq!(reports(&explanation), []);
    assert!(explanation.summary[1].contains("10.000 s with no majority"), "{:?}", explanation.summary);
}

#[test]
fn a_lock_counts_only_if_it_was_held_for_long() {
    for (held_ms, expected) in [(9_000, "Deadlock"), (2_000, "Lock held too long"), (5, "No progress")] {
        let mut builder = RecordingBuilder::new();
        builder.append(0, "104");
        builder.wait(10_000);
        let held = json!({"lock": "rf.mu", "since": builder.at - 1_000 * held_ms, "place": LOCKS, "sendsAt": APPLIES, "waiters": 2});
        builder.add_of(1, json!({"held": held}));
        let explanation = builder.fail("one(104) failed to reach agreement");
        assert_eq!(explanation.reports[0].report.title, expected);
    }
}

#[test]
fn a_blocked_send_is_not_described_by_one_that_has_finished() {
    let mut builder = RecordingBuilder::new();
    builder.append(0, "102");
    builder.replicate(0, 1);
    builder.commit(1, 2);
    let since = builder.at;
    builder.wait(10_000);
    let held = json!({"lock": "rf.mu", "since": since, "place": LOCKS, "sendsAt": APPLIES, "waiters": 1});
    builder.add_of(1, json!({"held": held}));
    let explanation = builder.fail("one(104) failed to reach agreement");

    assert_eq!(reports(&explanation), [("Deadlock", true, APPLIES)]);
    let excerpt = &explanation.reports[0].report.excerpts[0];
    assert!(excerpt.label.is_none() && excerpt.facts.is_empty(), "{excerpt:?}");
}

#[test]
fn a_panic_leads_with_its_own_line() {
    let mut builder = commit_without_majority();
    builder.add_of(2, json!({"failed": {"how": "panic"}}));
    let place = SourceLocation { file: "raft/raft.go".into(), line: 99, function: None, callers: Vec::new() };
    let panic = TestFailure { kind: FailureKind::Panic, place: Some(place), ..failure("nil map") };
    let (explanation, _) = explain(&builder.bytes(), Some(panic), 1_000);
    assert_eq!(reports(&explanation), [("Error", true, 99), ("Commit without a majority", false, COMMITS)]);
    assert_eq!(explanation.reports[0].report.headline, "Peer 2 panics: nil map.");
}

#[test]
fn votes_stay_recognized_after_a_leader_without_any() {
    let mut builder = RecordingBuilder::new();
    let first_command = builder.lines.iter().position(|line| line.get("command").is_some());
    let later = builder.lines.split_off(first_command.expect("the builder has a command"));
    builder.connect(2, false);
    builder.connect(2, true);
    later.into_iter().for_each(|line| builder.add(line));
    // `elect` would send a RequestVote, at which another early profile is kept.
    builder.peers[1].leads = true;
    builder.peers[1].term = 2;
    builder.state(1, ELECTS);
    let explanation = builder.fail("term 2 has 2 (>1) leaders");
    assert!(!explanation.not_checked.concat().contains("granted vote"), "{:?}", explanation.not_checked);
}

#[test]
fn a_command_with_keys_is_a_shard_only_if_there_are_several_groups() {
    for is_sharded in [false, true] {
        let mut builder = RecordingBuilder::new();
        if is_sharded {
            builder.add_group(1);
        }
        builder.append(0, "102");
        builder.add_of(0, json!({"service": {"shard": {"keys": ["a"]}}}));
        builder.apply(0, 2);
        let mut reader = ServiceReader::default();
        for line in &builder.lines[1..] {
            reader.take(&mut serde_json::from_str(&line.to_string()).unwrap());
        }
        let mut deliveries = reader.log.servers.values().flat_map(|server| &server.deliveries);
        assert_eq!(deliveries.any(|one| one.keys == ["a"]), is_sharded);
    }
}

#[test]
fn the_shard_controller_is_not_named_after_a_server() {
    for server in ["master0", "ctrler0", "ctlr-MgDg_B63"] {
        let mut builder = RecordingBuilder::new();
        builder.lines[1]["group"]["servers"][0] = server.into();
        builder.add_group(1);
        let names = Vec::from_iter(builder.fail("wrong value").groups.into_iter().map(|group| group.name));
        assert_eq!(names, ["the shard controller", "group 101"]);
    }
}

#[test]
fn each_group_has_its_own_monitor_and_the_calls_on_the_key_are_listed() {
    let mut builder = RecordingBuilder::new();
    builder.add_group(1);
    for (key, error) in [("a", "ErrWrongLeader"), ("b", "OK"), ("a", "OK")] {
        let call = builder.next();
        builder.add(json!({"request": {"call": call, "method": "KV.Get", "server": "s", "group": 1, "peer": 0, "args": {"Key": key}}}));
        builder.add_of(0, json!({"response": {"call": call, "reply": {"Err": error}}}));
    }
    let kept = builder.clone().fail("Get(a): expected:\nx");
    assert!(kept.summary[0].starts_with("Raft followed all the rules that were checked, in all 2 groups."));
    let calls = kept.service_calls.expect("the message names a key");
    assert_eq!((calls.calls.len(), calls.without_effect), (1, 1));
    assert_eq!(calls.calls[0].reply.as_deref(), Some(r#"{"Err":"OK"}"#));

    builder.elect(1, &[]);
    let broken = builder.fail("Get(a): expected:\nx");
    assert!(broken.summary[0].starts_with("Raft broke its rules in group 101,"));
    assert_eq!((broken.reports[0].group, broken.reports[0].is_linked), (Some(1), false));
}

#[test]
fn a_recording_that_stops_early_links_nothing_and_says_so() {
    let mut bytes = commit_without_majority().bytes();
    bytes.extend(b"{\"at\":oops}\n{\"failed\":{}}\n");
    let (explanation, _) = explain(&bytes, Some(failure("apply error: commit index=2 server=1")), 50);
    assert_eq!(reports(&explanation), [("Commit without a majority", false, COMMITS)]);
    assert!(explanation.not_checked[0].contains("is damaged"), "{:?}", explanation.not_checked);
}

#[test]
fn a_full_recording_explains_a_stall_only_if_the_test_was_already_waiting() {
    for (unrecorded_ms, expected) in [(7_000, vec![("No progress", false, SENDS)]), (60_000, vec![])] {
        let mut builder = RecordingBuilder::new();
        builder.wait(20_000);
        builder.append(0, "104");
        for _ in 0..30 {
            builder.reject(0, 2, 7);
            builder.wait(100);
        }
        builder.add(json!({"cut": {"why": "it is full"}}));
        builder.wait(unrecorded_ms);
        let explanation = builder.fail("one(104) failed to reach agreement");
        assert_eq!(reports(&explanation), expected);
        assert!(explanation.summary[0].contains("until the recording ended at 23.0"));
    }
}

#[test]
fn a_commit_in_a_minority_is_shown_even_if_the_log_is_not_recognized() {
    for (is_connected, expected) in
        [(false, vec![("Commit without a majority", true, APPLIES)]), (true, vec![])]
    {
        let mut builder = RecordingBuilder::new();
        for name in builder.lines.iter_mut().filter_map(|line| line.pointer_mut("/report/variables/log")) {
            *name = "".into();
        }
        builder.connect(0, is_connected);
        builder.append(0, "102");
        builder.commit(0, 2);
        assert_eq!(reports(&builder.fail("1 committed but no majority")), expected);
    }
}

#[test]
fn the_log_is_recognized_in_a_test_that_never_asks_who_leads() {
    let mut builder = commit_without_majority();
    builder.lines.retain(|line| line.pointer("/report/polled").is_none());
    let explanation = builder.fail("1 committed but no majority");
    assert!(!explanation.not_checked.concat().contains("did not show log"), "{:?}", explanation.not_checked);
}

#[test]
fn an_empty_snapshot_is_traced_to_the_peer_that_lost_it() {
    let mut builder = RecordingBuilder::new();
    builder.report(0, json!({"snapshot": {"index": 1, "returned": false}}));
    builder.report(0, json!({"saved": {"snapshot": 1, "place": COMMITS}}));
    builder.report(0, json!({"saved": {"snapshot": 0, "place": STORES}}));
    builder.wait(100);
    builder.replicate(0, 1);
    builder.report(2, json!({"installed": {"index": 1, "holds": 0, "wasAsked": false, "place": APPLIES}}));
    assert_eq!(reports(&builder.fail("nil snapshot")), [("Snapshot lost", true, STORES)]);
}

#[test]
fn a_snapshot_that_is_ignored_after_a_restart_shows_where_the_state_was_loaded() {
    let mut builder = RecordingBuilder::new();
    builder.start(1);
    builder.report(1, json!({"boots": {"snapshot": 1}}));
    builder.report(1, json!({"made": {"assignments": [["log", STORES]]}}));
    builder.apply(1, 1);
    let explanation = builder.fail("server 1 apply out of order, expected index 2, got 1");
    let lines = explanation.reports[0].report.excerpts.iter().map(|excerpt| excerpt.place.line as i32);
    assert_eq!(Vec::from_iter(lines), [APPLIES, STORES]);
}

#[test]
fn arguments_of_the_wrong_type_are_shown_at_their_call() {
    let mut builder = RecordingBuilder::new();
    builder.add_of(2, json!({"failed": {"how": "panic"}}));
    let panic = TestFailure { kind: FailureKind::Panic, ..failure("reflect: Call using Args as type *Args") };
    assert_eq!(reports(&explain(&builder.bytes(), Some(panic), 1_000).0), [("Error", true, SENDS)]);
}

#[test]
fn a_log_that_is_too_large_is_explained_by_the_missing_snapshot() {
    assert!(
        RecordingBuilder::new().fail("Log size too large").summary[1]
            .starts_with("No peer ever saved a snapshot.")
    );
}

#[test]
fn a_long_run_keeps_the_evidence_of_a_late_bug() {
    let mut builder = RecordingBuilder::new();
    for nth in 0..2_900 {
        let command = format!("v{}", 1_000 + nth);
        let state = json!({"term": 1, "role": 2, "vote": 0, "commit": 1, "kept": 2 + nth, "added": [[1, command]], "place": SENDS});
        builder.peers[0].log.push((1, command));
        builder.report(0, json!({"state": state}));
    }
    builder.commit(0, 2);
    let explanation = builder.fail("1 committed but no majority");
    assert_eq!(reports(&explanation), [("Commit without a majority", true, COMMITS)]);
    assert_eq!(explanation.reports[0].report.excerpts[0].label.as_deref(), Some("commitIndex was 1, is 2"));
    assert!(explanation.not_checked[0].contains("only recent events"));
}

#[test]
fn messages_are_read_in_raft_terms() {
    for (message, symptom) in [
        ("apply error: server 2 apply out of order 11", Symptom::OutOfOrder { server: 2, index: 11 }),
        (
            "committed values at index 4 do not match (1 != 2)",
            Symptom::CommandsDiffer { index: 4, servers: None },
        ),
        ("only 1 decided for index 3; wanted 2", Symptom::NoAgreement { command: None }),
        ("expected one leader, got none", Symptom::NoLeader),
        ("term 99999999999999999999 has 2 (>1) leaders", Symptom::Other),
        ("history is not linearizable", Symptom::Other),
    ] {
        assert_eq!(failure(message).symptom(), symptom, "{message}");
    }
    for (message, topic) in [
        ("get wrong value, key 3, wanted:", Some(Topic::Key("3".into()))),
        ("duplicate element x 0 1 y in Append result", Some(Topic::Value("x 0 1 y".into()))),
        ("expected less than 9 completions with shard 4 down", Some(Topic::Shard(4))),
        ("expected 5 completions with one shard dead", None),
    ] {
        assert_eq!(failure(message).topic(), topic, "{message}");
    }
}

#[test]
fn a_shortened_list_gets_its_length_back() {
    let mut body = Json::parse(r#"{"Entries": [1, 2, "… 3 more", 6, 7]}"#).expect("it is JSON");
    restore_lengths(&mut body);
    assert_eq!(to_json(&body), r#"{"Entries":[1,2,"…","…","…",6,7]}"#);
}

/// Replaces one number, flag or string somewhere in a value.
fn mutate(value: &mut Value, random: &mut Random) {
    match value {
        Value::Object(fields) if !fields.is_empty() => {
            let nth = random.below(fields.len() as u64) as usize;
            mutate(fields.values_mut().nth(nth).expect("it is in range"), random);
        }
        Value::Array(items) if !items.is_empty() => {
            let nth = random.below(items.len() as u64) as usize;
            mutate(&mut items[nth], random);
        }
        Value::Bool(flag) => *flag = !*flag,
        Value::Number(_) => *value = random.pick(&[0, 1, 1, 2, 2, 3, 40, 255, -1, i64::MAX, i64::MIN]).into(),
        _ => *value = random.pick(&["", "v1", "v18446744073709551615", "call 5", "reply 5", "é…"]).into(),
    }
}

#[test]
fn no_damaged_recording_causes_a_panic() {
    let mut builder = commit_without_majority();
    builder.report(1, json!({"snapshot": {"index": 1, "returned": false}}));
    builder.report(1, json!({"saved": {"snapshot": 1, "place": STORES}}));
    builder.report(2, json!({"installed": {"index": 1, "holds": 1, "wasAsked": false, "place": APPLIES}}));
    builder.add_of(2, json!({"killed": {}}));
    builder.start(2);
    builder.add(json!({"request": {"call": 900, "method": "KV.Get", "server": "s", "group": 0, "peer": 0, "args": {"Key": "a"}}}));
    builder.add(json!({"lost": {"call": 900, "what": "reply", "why": "down"}}));
    for previous in 0..6 {
        builder.reject(1, 2, previous);
        builder.wait(400);
    }
    builder.add_of(1, json!({"held": {"lock": "mu", "since": 1, "place": LOCKS, "sendsAt": -1}}));
    builder.add_of(1, json!({"failed": {}}));
    let messages =
        ["commit index=2", "one(103) failed to reach agreement", "too many RPCs", "Get(a): expected", ""];
    let mut reported = 0;
    let seeds = crate::sample::sample_size(200, 60);
    for seed in 0..seeds {
        let (mut damaged, mut random) = (builder.clone(), Random::new(seed));
        for _ in 0..=random.below(8) {
            let [one, other] = [(); 2].map(|()| 1 + random.below(damaged.lines.len() as u64 - 1) as usize);
            match random.below(6) {
                0 => damaged.lines.swap(one, other),
                1 => damaged.lines.insert(one, damaged.lines[other].clone()),
                2 => drop(damaged.lines.remove(one)),
                _ => mutate(&mut damaged.lines[one], &mut random),
            }
        }
        let mut bytes = damaged.bytes();
        if random.below(4) == 0 {
            bytes.truncate(random.below(bytes.len() as u64) as usize);
        }
        let kind =
            random.pick(&[FailureKind::Message, FailureKind::Message, FailureKind::Panic, FailureKind::Hang]);
        let failure = TestFailure { kind, ..failure(random.pick(&messages)) };
        reported += explain(&bytes, Some(failure), 1 + random.below(4_000) as usize).0.reports.len().min(1);
    }
    // Otherwise the damage would only test the parser.
    assert!(reported as u64 > seeds / 2, "{reported}");
}
