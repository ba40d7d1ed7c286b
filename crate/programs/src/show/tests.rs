use proptest::prelude::*;
use proptest::test_runner::RngSeed;
use serde_json::{Value, from_value, json};

use super::Code;
use super::answer::RunAnswer;
use super::question::{RunQuestion, Subject};
use super::words::time_argument;

const SOURCE: &str = "\
func onReply() {
    if stale {
        return
    }
    advance()
}
func advance() {
    for range entries {
        if copies > peers {
            rf.commitIndex = index
        }
    }
}";

fn code() -> Code {
    let mut sites = [
        json!({"kind": "function", "line": 1, "last": 6, "text": "onReply"}),
        json!({"kind": "if", "line": 2, "parent": 0}),
        json!({"kind": "statement", "line": 3, "parent": 1, "exit": "return"}),
        json!({"kind": "statement", "line": 5, "parent": 0, "calls": ["advance"]}),
        json!({"kind": "function", "line": 7, "last": 13, "text": "advance"}),
        json!({"kind": "loop", "line": 8, "parent": 4}),
        json!({"kind": "if", "line": 9, "parent": 5}),
        json!({"kind": "test", "line": 9, "parent": 6, "text": "copies > peers", "operator": ">"}),
        json!({"kind": "statement", "line": 10, "parent": 6, "writes": ["rf.commitIndex"]}),
    ];
    for site in &mut sites {
        site["file"] = "raft/raft.go".into();
    }

    let outline = json!({"sites": sites, "files": {"raft/raft.go": SOURCE}, "replicas": ["Peer 0", "Peer 1"], "end": 9_000_000});
    Code::new(from_value(outline).unwrap())
}

fn about(what: &str) -> RunQuestion {
    RunQuestion { what: Some(what.into()), ..RunQuestion::default() }
}

/// Each site with its outcome becomes both a tally and a pass.
fn answer(what: &str, ran: &[(usize, Option<bool>)]) -> Result<RunAnswer, String> {
    let facts = Vec::from_iter(ran.iter().map(|&(site, outcome)| {
        let when = json!({"at": 5, "step": 4, "replica": "Peer 0"});
        let mut fact = json!({"site": site, "outcome": outcome, "count": 1190, "when": when});
        let values: Value = json!([["copies", "3"], ["peers", "3"]]);
        match site {
            6 => fact["tests"] = json!([{"site": 7, "outcome": outcome, "when": when, "values": values}]),
            7 => fact["values"] = values,
            _ => {}
        }
        fact
    }));
    code().answer(&about(what), from_value(json!({"tallies": facts, "passes": facts})).unwrap())
}

#[test]
fn a_blocking_condition_has_its_count_and_its_last_values() {
    let answer = answer("raft.go:10", &[(4, None), (5, None), (7, Some(false)), (6, Some(false))]).unwrap();
    let line = |number| answer.excerpts[0].lines.iter().find(|line| line.number == number).unwrap();

    assert_eq!(answer.summary, "raft.go:10 never ran.");
    assert_eq!((line(9).count, line(9).note.as_deref()), (Some(1190), Some("always false; last 3 > 3")));
    assert_eq!(line(10).count, Some(0));
}

#[test]
fn a_test_that_raises_an_error_is_not_called_skipped() {
    let mut sites = [
        json!({"kind": "if"}),
        json!({"kind": "test", "parent": 0, "text": "log"}),
        json!({"kind": "test", "parent": 0, "text": "log[at] > term", "operator": ">"}),
    ];
    for site in &mut sites {
        site["file"] = "raft.py".into();
        site["line"] = 1.into();
    }
    let files = json!({"raft.py": "if log and log[at] > term: pass"});
    let code =
        Code::new(from_value(json!({"sites": sites, "files": files, "replicas": [], "end": 9})).unwrap());

    let fact_after = |last_outcome: Option<bool>| {
        let when = |step: u64| json!({"at": step, "step": step, "replica": ""});
        let first = json!({"site": 1, "outcome": last_outcome.is_none(), "count": 1, "when": when(2)});
        let tallies = json!([
            {"site": 2, "outcome": true, "count": 8, "when": when(1), "values": [["log[at]", "3"], ["term", "2"]]},
            {"site": 0, "outcome": true, "count": 8, "when": when(1)},
            first,
            {"site": 0, "outcome": last_outcome, "count": 1, "when": when(2), "tests": [first]},
        ]);
        let answer = code.answer(&about("raft.py:1"), from_value(json!({"tallies": tallies})).unwrap());
        answer.unwrap().excerpts[0].facts[1].clone()
    };
    assert_eq!(fact_after(None), "`log[at] > term` was true 8 times; when last true, 3 > 2.");
    assert!(fact_after(Some(false)).contains("skipped in the last pass"));
}

#[test]
fn each_way_of_not_getting_there_is_told_apart() {
    for (ran, expected) in [
        (&[(0, None), (1, Some(true)), (2, None)][..], "Line 3 left early 1,190 times"),
        // The call began before the filter's time.
        (&[(1, Some(true)), (2, None)], "Line 3 left early"),
        (&[(0, None), (1, None)], "Line 2 began, but"),
        (&[(4, None), (5, None)], "The loop on line 8 never ran its body"),
    ] {
        let intro = answer("raft.go:10", ran).unwrap().excerpts.remove(0).intro.unwrap();
        assert!(intro.contains(expected), "{intro}");
    }
    assert!(answer("raft.go:10", &[]).unwrap().summary.contains("No line of advance ran"));
}

#[test]
fn a_branch_that_an_argument_chooses_is_explained_by_the_call_with_that_argument() {
    const ROLES: &str = "\
func become(term int, role Role) {
    if role == Leader {
        lead()
    }
}
func tick() {
    if late {
        become(term, Candidate)
    }
    if won {
        become(term, Leader)
    }
    become(term, Follower)
}";
    let mut sites = [
        json!({"kind": "function", "line": 1, "last": 5, "text": "become"}),
        json!({"kind": "if", "line": 2, "parent": 0}),
        json!({"kind": "test", "line": 2, "parent": 1, "text": "role == Leader", "operator": "=="}),
        json!({"kind": "statement", "line": 3, "parent": 1}),
        json!({"kind": "function", "line": 6, "last": 14, "text": "tick"}),
        json!({"kind": "if", "line": 7, "parent": 4}),
        json!({"kind": "statement", "line": 8, "parent": 5, "calls": ["become"]}),
        json!({"kind": "if", "line": 10, "parent": 4}),
        json!({"kind": "statement", "line": 11, "parent": 7, "calls": ["become"]}),
        json!({"kind": "statement", "line": 13, "parent": 4, "calls": ["become"]}),
    ];
    for site in &mut sites {
        site["file"] = "raft.go".into();
    }
    let outline = json!({"sites": sites, "files": {"raft.go": ROLES}, "replicas": [], "end": 9});
    let code = Code::new(from_value(outline).unwrap());

    let blocking_lines = |also_ran: &[(usize, Option<bool>)]| {
        let ran = [(0, None), (1, Some(false)), (4, None), (5, Some(false)), (9, None)];
        let when = json!({"at": 5, "step": 4, "replica": ""});
        let tally = |&(site, outcome): &(usize, Option<bool>)| json!({"site": site, "outcome": outcome, "count": 1, "when": when});
        let facts = json!({"tallies": Vec::from_iter(ran.iter().chain(also_ran).map(tally))});

        let answer = code.answer(&about("raft.go:3"), from_value(facts).unwrap()).unwrap();
        Vec::from_iter(answer.excerpts.iter().map(|excerpt| excerpt.place.line))
    };
    assert_eq!(blocking_lines(&[(7, Some(false))]), [10]);
    assert_eq!(blocking_lines(&[(7, Some(true)), (8, None)]), [2]);
}

#[test]
fn a_loop_keeps_its_first_its_last_and_its_unusual_rounds() {
    let usual = [(6, Some(false)); 10];
    let ran = [&[(4, None), (5, None)][..], &usual, &[(6, Some(true)), (8, None)], &usual].concat();
    let walk = answer("@4", &ran).unwrap().walk;

    let lines = Vec::from_iter(walk.iter().map(|row| row.place.as_ref().map_or(0, |place| place.line)));
    assert_eq!(lines, [7, 8, 9, 0, 9, 10, 0, 9]);
    assert_eq!(walk[3].text, "9 more rounds of the loop");
}

#[test]
fn a_round_is_folded_together_with_its_own_head() {
    let usual = [(5, Some(true)), (6, Some(false))];
    let unusual = [(5, Some(true)), (6, Some(true)), (8, None)];
    let ran = [&[(4, None)][..], &usual, &usual, &unusual, &usual, &usual].concat();
    let walk = answer("@4", &ran).unwrap().walk;

    let lines = Vec::from_iter(walk.iter().map(|row| row.place.as_ref().map_or(0, |place| place.line)));
    assert_eq!(lines, [7, 8, 9, 0, 8, 9, 10, 0, 8, 9]);
}

#[test]
fn questions_are_read_as_people_type_them() {
    for (what, subject) in [
        (r"src\raft\raft.go:9", Subject::Line(6)),
        ("Raft.advance()", Subject::Function(4)),
        ("rf.commitIndex", Subject::Variable("commitIndex".into())),
        ("250ms", Subject::Time(250_000)),
        ("2.014s", Subject::Time(2_014_499)),
    ] {
        assert_eq!(code().read(&about(what)).unwrap().subject, subject);
    }

    for (what, expected) in [
        ("comit_index", "Did you mean commitIndex?"),
        ("raft.go:4", "The nearest one is raft.go:5"),
        ("server.go:4", "Its files are raft/raft.go"),
        ("277", "FILE:277"),
        ("10s", "The run ends at 9.000 s"),
    ] {
        let error = answer(what, &[]).unwrap_err();
        assert!(error.contains(expected), "{error}");
    }
}

proptest! {
    #![proptest_config(ProptestConfig { rng_seed: RngSeed::Fixed(1), failure_persistence: None, ..ProptestConfig::default() })]

    #[test]
    fn a_suggested_time_is_read_back_exactly(digits in 0..9_000_u64, zeros in 0..4_u32) {
        let at = digits * 10_u64.pow(zeros);
        prop_assert_eq!(code().read(&about(&time_argument(at))).unwrap().subject, Subject::Time(at));
    }

    #[test]
    fn any_question_and_facts_lead_to_questions_that_can_be_asked(
        what in r"raft\.go:1?[0-9]|@4|advance|commitIndex|[0-9.e@:sé\[-]{0,6}",
        ran in prop::collection::vec((0..11_usize, any::<Option<bool>>()), 0..60),
    ) {
        for next in answer(&what, &ran).map_or_default(|answer| answer.next) {
            prop_assert!(code().watch(&about(&next.arguments[0])).is_ok());
        }
    }
}
