//! The rules on reports written by hand. `web/debugger/tests/programs/go.test.ts` runs a real Raft.

use serde_json::{Value, json};

use crate::engine::process::{Failure, Output, ProcessStep};
use crate::engine::traffic::STORM;
use crate::observe::variables::Meaning;
use crate::observe::visibility::Need;
use crate::raft::{Micros, NodeId};
use crate::report::findings::FindingReport;
use crate::report::title::Title;
use crate::rules::finding::Finding;
use crate::rules::list::MonitorRule;
use crate::run::adapter::Baseline;
use crate::run::{Run, RunSetup};
use crate::schedules::protocol::Protocol;
use crate::schedules::schedule::empty_test;
use crate::schedules::trial::Purpose;

use super::profile::{BaselineRun, LabPart, Profile, Variables};
use super::report::Report;
use super::settings::Lab;

const LEADER: i64 = 2;

type Reports = Vec<(u8, Value)>;

fn findings(reports: &[Reports]) -> Vec<Title> {
    findings_with_end(reports, None)
}

fn findings_with_end(reports: &[Reports], no_end: Option<i64>) -> Vec<Title> {
    reported(reports, no_end).iter().map(|finding| finding.name).collect()
}

fn reported(reports: &[Reports], no_end: Option<i64>) -> Vec<FindingReport> {
    let Run { observer, .. } = fed(reports, no_end);
    observer.bugs.iter().map(|bug| bug.finding.report(&observer.names)).collect()
}

fn fed(reports: &[Reports], no_end: Option<i64>) -> Run {
    let variables = Meaning::ALL.map(|meaning| (meaning, meaning.name().into())).into();
    let profile = Profile {
        part: LabPart::D,
        variables,
        sees_votes: true,
        sees_acceptances: Some(true),
        leader: LEADER,
        dummies: 1,
        no_commit: 0,
        no_end,
        ..Profile::default()
    };
    let setup =
        RunSetup { test: empty_test(3), baseline: Some(Baseline::of(&profile)), ..RunSetup::default() };
    let mut run = Lab::default().run(&setup, true).unwrap();
    for (from, report) in reports.concat() {
        let sent =
            run.adapter.report(Micros::ZERO, NodeId(from).into(), &report.to_string(), &mut run.observer);
        let routed = sent.map(|message| run.adapter.route(Micros::ZERO, NodeId(from), &message));
        routed.unwrap_or_default().findings.into_iter().for_each(|finding| run.observer.found(finding));
    }
    run
}

/// `log` has the term and the number of each command after the dummy.
fn state(id: u8, [term, role, vote, commit]: [i64; 4], log: &[(i64, u8)]) -> Reports {
    let added: Vec<_> = [(0, String::new())]
        .into_iter()
        .chain(log.iter().map(|(term, nth)| (*term, format!("v{nth}"))))
        .collect();
    vec![(
        id,
        json!({"state": {"term": term, "role": role, "vote": vote, "commit": commit, "kept": 0, "added": added, "place": -1}}),
    )]
}

fn says_yes(id: u8, to: u8, method: &str, term: i64, command: Option<&str>) -> Reports {
    let args = json!({"numbers": {"term": term}, "flags": {}, "command": command});
    vec![(
        id,
        json!({"reply": {"to": to, "method": method, "args": args, "reply": {"numbers": {}, "flags": {"success": true}}}}),
    )]
}

fn stands(id: u8, term: i64) -> Reports {
    let args = json!({"numbers": {"term": term}, "flags": {}});
    vec![(id, json!({"call": {"to": 2, "method": "RequestVote", "args": args, "place": -1}}))]
}

fn polled(id: u8, term: i64, leads: bool) -> Reports {
    vec![(id, json!({"polled": {"term": term, "leads": leads, "isFresh": true}}))]
}

fn applied(id: u8, index: i64, command: &str) -> Reports {
    vec![(id, json!({"applied": {"index": index, "command": command, "place": -1}}))]
}

fn saved(id: u8, snapshot: i64) -> Reports {
    vec![(id, json!({"saved": {"snapshot": snapshot, "place": -1}}))]
}

const LOG: [(i64, u8); 3] = [(1, 1), (1, 2), (1, 3)];

/// Peer 0 leads term 1, peer 1 has acknowledged its three entries, and peer 0 takes a snapshot of the first.
fn replicated() -> Reports {
    [
        state(1, [1, 0, 0, 0], &[]),
        polled(1, 1, false),
        says_yes(1, 0, "RequestVote", 1, None),
        state(0, [1, LEADER, 0, 0], &LOG),
        polled(0, 1, true),
        state(1, [1, 0, 0, 0], &LOG),
        says_yes(1, 0, "AppendEntries", 1, Some("v3")),
        state(0, [1, LEADER, 0, 1], &LOG),
        applied(0, 1, "v1"),
        vec![(0, json!({"snapshot": {"index": 1, "returned": false}}))],
        saved(0, 1),
        state(0, [1, LEADER, 0, 1], &LOG[1..]),
    ]
    .concat()
}

#[test]
fn a_snapshot_may_cut_the_head_of_a_log_but_not_its_acknowledged_tail() {
    assert_eq!(findings(&[replicated(), saved(1, 1), state(1, [1, 0, 0, 1], &LOG[1..])]), []);
    assert_eq!(findings(&[replicated(), saved(1, 1), state(1, [1, 0, 0, 1], &[])]), [Title::EntryRemoved]);
}

#[test]
fn a_log_that_is_cut_before_its_snapshot_is_saved_is_not_accused() {
    for log in [&LOG[1..], &[]] {
        assert_eq!(findings(&[replicated(), state(1, [1, 0, 0, 1], log), saved(1, 1)]), []);
    }
}

#[test]
fn a_dropped_snapshot_is_a_bug_unless_the_same_step_saves_it_again() {
    assert_eq!(findings(&[replicated(), saved(0, 0), polled(0, 1, true)]), [Title::SnapshotLost]);
    assert_eq!(findings(&[replicated(), saved(0, 0), saved(0, 1), polled(0, 1, true)]), []);
}

#[test]
fn commands_come_out_in_order_and_the_same_everywhere() {
    let findings = |reports: &[Reports]| {
        findings(&[state(0, [1, 0, 0, 0], &LOG), state(1, [1, 0, 0, 0], &LOG), reports.concat()])
    };
    assert_eq!(findings(&[applied(0, 0, "dummy"), applied(0, 1, "v1"), applied(1, 1, "v1")]), []);
    assert_eq!(findings(&[applied(0, 2, "v2")]), [Title::ApplyOutOfOrder]);
    assert_eq!(findings(&[applied(0, 1, "v1"), applied(0, 1, "v1")]), [Title::ApplyOutOfOrder]);
    assert_eq!(findings(&[applied(0, 1, "v1"), applied(1, 1, "v2")]), [Title::ApplyDiffers]);
}

/// A yes of this version's builds. `hint` is a further number in the reply.
fn accepts(id: u8, term: i64, command: Option<&str>, hint: i64, handled: [bool; 2]) -> Reports {
    let mut reports = says_yes(id, 0, "AppendEntries", term, command);
    reports[0].1["reply"]["handled"] = json!(handled);
    reports[0].1["reply"]["reply"]["numbers"]["hint"] = hint.into();
    reports
}

const REPORTED: [bool; 2] = [true, false];

#[test]
fn a_replica_that_accepts_a_higher_term_adopts_it() {
    let in_term = |own, reply| findings(&[state(1, [own, 0, -1, 0], &[]), reply]);
    assert_eq!(in_term(1, accepts(1, 2, None, 0, REPORTED)), [Title::TermNotAdopted]);
    assert_eq!(in_term(2, accepts(1, 2, None, 0, REPORTED)), []);
    assert_eq!(in_term(3, accepts(1, 2, None, 0, REPORTED)), []);
    assert_eq!(in_term(1, accepts(1, 2, None, 0, [false, false])), [], "the state is stale");
    assert_eq!(in_term(1, says_yes(1, 0, "AppendEntries", 2, None)), [], "the build is old");
    let mut pre_vote = accepts(1, 2, None, 0, REPORTED);
    pre_vote[0].1["reply"]["method"] = "PreVote".into();
    assert_eq!(in_term(1, pre_vote), []);
}

#[test]
fn a_leader_that_obeys_a_higher_term_is_not_blamed_for_its_log() {
    let args = json!({"numbers": {"term": 2}, "flags": {}});
    let obeys =
        vec![(0, json!({"obeys": {"from": 2, "method": "AppendEntries", "args": args, "place": -1}}))];
    let overwrites = state(0, [1, LEADER, 0, 1], &[(2, 9)]);
    assert_eq!(findings(&[replicated(), obeys, overwrites.clone()]), [Title::TermNotAdopted]);
    assert_eq!(findings(&[replicated(), overwrites]), [Title::LeaderOverwrites]);
}

#[test]
fn a_leader_may_step_down_just_after_its_reply() {
    let accepted =
        [stands(1, 1), state(1, [2, LEADER, -1, 0], &[]), accepts(1, 2, None, 0, REPORTED)].concat();
    assert_eq!(findings(&[accepted.clone(), polled(1, 2, true)]), [Title::NoStepDown]);
    assert_eq!(findings(&[accepted, state(1, [2, 0, -1, 0], &[]), polled(1, 2, false)]), []);
}

#[test]
fn a_follower_holds_what_it_acknowledges_unless_its_reply_names_less() {
    let with_hints = |true_hint, hint| {
        let lags = state(2, [1, 0, 0, 0], &LOG[..1]);
        let replies =
            [(1, true_hint), (2, hint)].map(|(id, hint)| accepts(id, 1, Some("v3"), hint, REPORTED));
        findings(&[replicated(), lags, replies.concat()])
    };
    assert_eq!(with_hints(0, 0), [Title::FalseAcknowledgement]);
    assert_eq!(with_hints(3, 3), [Title::FalseAcknowledgement]);
    assert_eq!(with_hints(3, 1), []);
    assert_eq!(with_hints(0, 1), []);
}

#[test]
fn an_entry_that_was_held_during_the_handler_may_be_acknowledged() {
    for (was_cut, found) in [(true, vec![]), (false, vec![Title::FalseAcknowledgement])] {
        let reports = [
            replicated(),
            accepts(1, 1, Some("v3"), 0, REPORTED),
            state(2, [1, 0, 0, 0], &LOG),
            state(2, [1, 0, 0, 0], &LOG[..1]),
            accepts(2, 1, Some("v3"), 0, [true, was_cut]),
        ];
        assert_eq!(findings(&reports), found);
    }
}

#[test]
fn a_majority_holds_what_is_applied() {
    let own = state(0, [1, 0, 0, 0], &LOG);
    assert_eq!(findings(&[own.clone(), applied(0, 1, "v1")]), [Title::AppliedWithoutMajority]);
    assert_eq!(findings(&[own, state(1, [1, 0, 0, 0], &LOG[..1]), applied(0, 1, "v1")]), []);
}

/// Peer 0 sets its index for a peer at this line.
fn tracks(index: &str, peer: u8, value: i64, line: u32) -> Reports {
    vec![
        (0, json!({"place": {"id": line, "lines": [{"file": "raft.go", "line": line}]}})),
        (
            0,
            json!({"tracks": {"index": index, "peer": peer, "value": value, "unreported": 0, "place": line}}),
        ),
    ]
}

#[test]
fn a_commit_without_a_majority_names_the_match_index_or_the_reply_behind_it() {
    let log = [(1, 2), (1, 3), (1, 4)];
    let earlier_line = |before: &[Reports]| {
        let (appends, commits) = (state(0, [1, LEADER, 0, 3], &log), state(0, [1, LEADER, 0, 4], &log));
        let bug = reported(&[replicated(), appends, before.concat(), commits], None).remove(0);
        assert_eq!(bug.name, Title::CommitWithoutMajority);
        bug.also.map(|(_, place)| place.line)
    };
    let mut reply = accepts(1, 1, Some("v4"), 0, REPORTED);
    reply[0].1["reply"]["place"] = 0.into();
    reply.insert(0, (1, json!({"place": {"id": 0, "lines": [{"file": "raft.go", "line": 9}]}})));
    assert_eq!(earlier_line(&[tracks("match", 1, 4, 7)]), Some(7));
    assert_eq!(earlier_line(&[reply.clone(), tracks("match", 1, 4, 7)]), Some(9));
    assert_eq!(earlier_line(&[reply, tracks("match", 1, 3, 7)]), None);
    assert_eq!(findings(&[replicated(), tracks("match", 2, 9, 7), tracks("next", 2, 9, 8)]), []);
}

#[test]
fn a_panic_names_the_line_at_which_next_index_left_the_log() {
    let earlier_line = |values: &[i64], text: &str| {
        let writes = (1..).zip(values).map(|(line, &value)| tracks("next", 1, value, line));
        let mut run = fed(&Vec::from_iter([replicated()].into_iter().chain(writes)), None);
        run.observer.found(Finding::failed(Micros::ZERO, NodeId(0).into(), Failure::of(text)));
        run.observer.bugs[0].finding.earlier.as_ref().map(|earlier| earlier.place.line)
    };
    let range = "panics: index out of range";
    assert_eq!(earlier_line(&[4, 5, 6], range), Some(2));
    assert_eq!(earlier_line(&[1, 0], range), Some(2));
    assert_eq!(earlier_line(&[5, 4], range), None);
    assert_eq!(earlier_line(&[9], "panics: index out of range [7] with length 3"), Some(1));
    assert_eq!(earlier_line(&[9], "panics: index out of range [-1]"), None, "that is another index");
    assert_eq!(earlier_line(&[5], "panics: close of closed channel"), None);
}

#[test]
fn the_next_index_of_a_former_leader_explains_a_panic_only_if_it_still_sets_it() {
    let is_explained = |reports: [Reports; 2]| {
        let mut run = fed(&[replicated(), reports.concat()], None);
        let failure = Failure::of("panics: index out of range");
        run.observer.found(Finding::failed(Micros::ZERO, NodeId(0).into(), failure));
        run.observer.bugs[0].finding.earlier.is_some()
    };
    let (steps_down, strays) = (state(0, [2, 0, -1, 1], &LOG[1..]), tracks("next", 1, -1, 5));
    assert!(is_explained([steps_down.clone(), strays.clone()]));
    assert!(!is_explained([strays, steps_down]));
}

#[test]
fn a_grant_that_changes_no_variable_is_taken_for_a_pre_vote() {
    let first = [state(2, [1, 0, 0, 0], &[]), says_yes(2, 0, "RequestVote", 1, None)].concat();
    let second = says_yes(2, 1, "RequestVote", 1, None);
    assert_eq!(findings(&[first.clone(), second.clone()]), []);
    assert_eq!(findings(&[first, state(2, [1, 0, 1, 0], &[]), second]), [Title::TwoVotes]);
}

#[test]
fn a_vote_counts_only_in_its_own_term() {
    let vote = [state(1, [1, 0, 0, 0], &[]), says_yes(1, 0, "RequestVote", 1, None)].concat();
    assert_eq!(findings(&[stands(0, 2), vote, polled(0, 2, true)]), [Title::NoMajority]);
}

#[test]
fn a_candidate_that_gives_its_vote_away_cannot_win_with_it() {
    let votes_for = |id, to: u8| {
        [state(id, [1, 1, to.into(), 0], &[]), says_yes(id, to, "RequestVote", 1, None)].concat()
    };
    let gives_away = [stands(0, 1), state(0, [1, 1, 0, 0], &[]), votes_for(0, 1), votes_for(2, 0)].concat();
    assert_eq!(findings(&[gives_away.clone(), polled(1, 1, true)]), []);
    assert_eq!(findings(&[gives_away, polled(0, 1, true)]), [Title::TwoVotes]);
}

#[test]
fn a_log_is_followed_if_it_loses_its_dummy_with_a_snapshot() {
    let without_dummy = |log| {
        let mut reports = state(1, [1, 0, 0, 1], log);
        reports[0].1["state"]["added"].as_array_mut().unwrap().remove(0);
        reports
    };
    assert_eq!(findings(&[replicated(), saved(1, 1), without_dummy(&LOG[1..])]), []);
    assert_eq!(findings(&[replicated(), saved(1, 1), without_dummy(&LOG[1..2])]), [Title::EntryRemoved]);
}

#[test]
fn a_snapshot_over_a_conflict_must_discard_the_log() {
    let installs = |log| {
        [replicated(), state(2, [0, 0, -1, 0], &[(0, 8), (0, 9)]), saved(2, 1), state(2, [1, 0, -1, 1], log)]
    };
    assert_eq!(findings(&installs(&[])), []);
    assert_eq!(findings(&installs(&[(0, 9)])), [Title::ConflictAccepted]);
}

#[test]
fn a_vote_for_an_older_log_names_the_line_that_gave_the_dummy_a_wrong_term() {
    let earlier_line = |dummy_term: i64| {
        let lines = json!([{"file": "raft.go", "line": 431, "function": "InstallSnapshot"}]);
        let with_dummy = |variables| {
            let mut reports = state(1, variables, &[]);
            reports[0].1["state"]["added"][0][0] = dummy_term.into();
            reports[0].1["state"]["place"] = 0.into();
            reports
        };
        let reports = [
            replicated(),
            state(0, [1, LEADER, 0, 3], &LOG[1..]),
            applied(0, 2, "v2"),
            applied(0, 3, "v3"),
            vec![(0, json!({"snapshot": {"index": 3, "returned": false}}))],
            vec![(1, json!({"place": {"id": 0, "lines": lines}}))],
            saved(1, 3),
            with_dummy([1, 0, 0, 3]),
            state(2, [2, 1, 2, 0], &[]),
            with_dummy([2, 0, 2, 3]),
            says_yes(1, 2, "RequestVote", 2, None),
        ];
        let vote = reported(&reports, None).pop().expect("the vote is a bug");
        assert_eq!(vote.name, Title::VoteForOlderLog);
        vote.also.map(|(_, place)| place.line)
    };
    assert_eq!(earlier_line(0), Some(431));
    assert_eq!(earlier_line(1), None);
}

#[test]
fn a_field_that_misbehaves_is_distinguished_from_one_that_is_missing() {
    let mut baseline = BaselineRun::default();
    let names = [(Meaning::Term, "currentTerm".into()), (Meaning::Log, String::new())].into();
    let polled = Report::Polled { term: 1, leads: false, is_fresh: true };
    for report in [Report::Variables(names), polled] {
        baseline.take(0, &report, &Variables::default());
    }
    let profile = baseline.profile();
    assert_eq!(
        (profile.variables, profile.rejected),
        ([].into(), [(Meaning::Term, "currentTerm".into())].into())
    );
}

#[test]
fn one_leader_without_a_vote_among_several_leaves_the_rules_of_votes_on() {
    let sees_votes = |elected: i64| {
        let votes = (1..=elected).flat_map(|term| says_yes(1, 0, "RequestVote", term, None));
        let mut baseline = BaselineRun::default();
        for (from, report) in votes.chain((1..=elected + 1).flat_map(|term| polled(0, term, true))) {
            baseline.take(from, &serde_json::from_value(report).unwrap(), &Variables::default());
        }
        baseline.profile().sees_votes
    };
    assert_eq!([0, 1, 2].map(sees_votes), [false, false, true]);
}

#[test]
fn a_get_state_that_lags_rejects_no_field() {
    // Each sample has the fields for term and role, and what GetState returns. Peer 0 gets a vote in term 1 after the third.
    let found = |samples: [(i64, i64, i64, bool); 5]| {
        let mut baseline = BaselineRun::default();
        let names = [Meaning::Term, Meaning::Role].map(|meaning| (meaning, meaning.name().into()));
        baseline.take(0, &Report::Variables(names.into()), &Variables::default());
        for (nth, (term, role, said, leads)) in samples.into_iter().enumerate() {
            let vote = says_yes(1, 0, "RequestVote", 1, None).into_iter().filter(|_| nth == 3);
            for (from, report) in vote.chain(state(0, [0; 4], &[])).chain(polled(0, said, leads)) {
                let now = Variables { term, role, ..Variables::default() };
                baseline.take(from, &serde_json::from_value(report).unwrap(), &now);
            }
        }
        Vec::from_iter(baseline.profile().variables.into_keys())
    };
    let lags = [(0, 0, 0, false), (1, 1, 0, false), (1, 1, 1, false), (1, 2, 1, false), (1, 2, 1, true)];
    assert_eq!(found(lags), [Meaning::Term, Meaning::Role]);
    assert_eq!(
        found(lags.map(|(term, role, said, leads)| (term, role.min(1), said, leads))),
        [Meaning::Term]
    );
    assert_eq!(found(lags.map(|(term, role, said, leads)| (term + 1, role, said, leads))), [Meaning::Role]);
}

#[test]
fn a_missing_field_switches_off_only_the_rules_that_need_it() {
    let is_on = |missing: Meaning, rule: MonitorRule| {
        let known = Meaning::ALL.into_iter().filter(|&meaning| meaning != missing);
        let variables = known.map(|meaning| (meaning, String::new())).collect();
        rule.is_on(&Profile { variables, ..Profile::default() }.visibility(LabPart::D, false))
    };
    assert!(is_on(Meaning::Role, MonitorRule::CommitOnlyCurrentTerm));
    assert!(is_on(Meaning::Term, MonitorRule::CommitOnMajority));
    assert!(is_on(Meaning::CommitIndex, MonitorRule::ApplyOnMajority));
    assert!(!is_on(Meaning::Term, MonitorRule::CommitOnlyCurrentTerm));
}

#[test]
fn slots_after_the_end_that_a_field_names_are_not_held_against_a_log() {
    let overwritten = |end: i64| {
        let mut reports = [
            state(2, [1, 0, 0, 0], &[]),
            says_yes(2, 0, "RequestVote", 1, None),
            state(0, [1, LEADER, 0, 0], &LOG),
            state(2, [1, 0, 0, 0], &LOG),
            state(2, [2, 0, -1, 0], &[(2, 9), LOG[1]]),
        ];
        for (nth, end) in [(2, 3), (3, 3), (4, end)] {
            reports[nth][0].1["state"]["end"] = end.into();
        }
        findings_with_end(&reports, Some(0))
    };
    assert_eq!(overwritten(1), []);
    assert_eq!(overwritten(2), [Title::ConflictAccepted]);
}

#[test]
fn a_schedule_has_only_the_faults_of_its_part() {
    for (nth, part) in (0..60).flat_map(|nth| [LabPart::A, LabPart::B, LabPart::D].map(|part| (nth, part))) {
        let mut lab = Lab { part: Some(part), ..Lab::default() };
        let text = format!("{:?}", lab.draw(nth, &[], None).plan(Purpose::Search));
        assert!(part == LabPart::D || !text.contains("crash") && lab.snapshot_every == 0, "{text}");
        assert!(part > LabPart::A || !text.contains("\"request\")"), "{text}");
    }
}

#[test]
fn a_storm_ends_a_schedule_but_not_free_play() {
    let call = json!({"call": {"to": 1, "method": "Ping", "args": {"numbers": {}, "flags": {}}, "place": 0}});
    let place = json!({"place": {"id": 0, "lines": [{"file": "raft.go", "line": 7}]}});
    for (faults_end, ends) in [(Some(1_000_000), true), (None, false)] {
        let setup = RunSetup { test: r#"{"replicas": 3}"#.into(), ..RunSetup::default() };
        let lab = Lab { part: Some(LabPart::A), faults_end, ..Lab::default() };
        let mut run = lab.run(&setup, false).unwrap();
        assert!(run.next(Micros::NEVER, |_| false).is_some());
        let mut output = vec![Output::Report { text: call.to_string() }; STORM as usize];
        output.insert(0, Output::Report { text: place.to_string() });
        run.took(ProcessStep { output, ..ProcessStep::default() });
        let name = run.observer.first_finding().map(|finding| finding.report(&run.observer.names).name);
        assert_eq!((run.is_over, name), (ends, ends.then_some(Title::Storm)));
        let line = run.observer.first_finding().and_then(|finding| Some(finding.place.as_ref()?.line));
        assert_eq!(line, ends.then_some(7));
    }
}

fn asks_for_votes(id: u8, term: i64, last_index: i64) -> Reports {
    let mut reports = stands(id, term);
    reports[0].1["call"]["args"]["numbers"]["lastlogindex"] = last_index.into();
    reports
}

#[test]
fn a_no_op_right_after_a_snapshot_is_not_taken_for_a_dummy() {
    let with_slots = |slots: Value| {
        let mut reports = state(2, [1, 0, 0, 1], &[]);
        reports[0].1["state"]["added"] = slots;
        reports
    };
    let sees_logs = |first: Value, then: Value| {
        let run = fed(&[replicated(), saved(2, 1), with_slots(first), with_slots(then)], None);
        run.observer.monitor.visibility.has(Need::LOG)
    };
    assert!(!sees_logs(json!([]), json!([[1, ""]])));
    assert!(!sees_logs(json!([]), json!([[1, "v1"]])));
    assert!(sees_logs(json!([]), json!([[1, "v2"]])));
    assert!(sees_logs(json!([[1, ""]]), json!([[1, ""], [1, "v2"]])));
}

#[test]
fn a_log_is_not_held_against_a_voter_if_the_candidate_says_that_it_is_longer() {
    // Peer 2 has the snapshot of index 1 on its disk and an empty slice, so we read one entry.
    let with_last_index = |last_index| {
        findings(&[
            replicated(),
            saved(2, 1),
            state(2, [1, 0, -1, 1], &[]),
            state(2, [2, 1, 2, 1], &[]),
            asks_for_votes(2, 2, last_index),
            state(1, [2, 0, 2, 0], &LOG),
            says_yes(1, 2, "RequestVote", 2, None),
        ])
    };
    assert_eq!(with_last_index(1), [Title::VoteForOlderLog]);
    assert_eq!(with_last_index(3), []);
}

#[test]
fn without_snapshots_a_candidate_that_overstates_its_log_is_still_found() {
    let reports = [
        state(1, [1, 0, -1, 0], &LOG),
        state(2, [2, 1, 2, 0], &[]),
        asks_for_votes(2, 2, 3),
        state(1, [2, 0, 2, 0], &LOG),
        says_yes(1, 2, "RequestVote", 2, None),
    ];
    assert_eq!(findings(&reports), [Title::VoteForOlderLog]);
}

#[test]
fn a_new_vote_for_a_higher_term_needs_that_term() {
    let grant = |handled| {
        let mut reports = accepts(1, 2, None, 0, handled);
        reports[0].1["reply"]["method"] = "RequestVote".into();
        reports
    };
    let found = |candidate_term, voter: [i64; 4], handled| {
        let asks = [state(0, [candidate_term, 1, 0, 0], &[]), stands(0, 2)].concat();
        findings(&[asks, state(1, [1, 0, -1, 0], &[]), state(1, voter, &[]), grant(handled)])
    };
    assert_eq!(found(2, [1, 0, 0, 0], REPORTED), [Title::TermNotAdopted]);
    assert_eq!(found(2, [2, 0, 0, 0], REPORTED), []);
    assert_eq!(found(2, [1, 0, -1, 0], REPORTED), [], "a pre-vote leaves the vote alone");
    assert_eq!(found(1, [1, 0, 0, 0], REPORTED), [], "the candidate is not in that term yet");
    assert_eq!(found(2, [1, 0, 0, 0], [false, false]), [], "the state is stale");
}

#[test]
fn a_leader_whose_term_rises_is_named_at_the_line_that_raised_it() {
    let mut rises = state(0, [2, LEADER, 0, 1], &LOG[1..]);
    rises[0].1["state"]["lines"] = json!([4, -1, -1, -1, -1, -1]);
    let place = vec![(0, json!({"place": {"id": 4, "lines": [{"file": "raft.go", "line": 44}]}}))];
    let bug = reported(&[stands(0, 1), replicated(), place, rises, polled(0, 2, true)], None).remove(0);
    assert!(bug.text.contains("stays leader when its term increases from 1 to 2"), "{}", bug.text);
    assert_eq!(bug.place.map(|place| place.line), Some(44));
}
