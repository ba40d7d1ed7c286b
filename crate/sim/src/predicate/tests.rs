//! Tests the language: its syntax, its values and its errors.

use proptest::prelude::*;

use crate::check::{Checker, Invariant};
use crate::raft::Rule;
use crate::scenario::{ClusterSize, Scenario};
use crate::sim::{ClientId, Cluster, Record, Run, Watcher};

use super::expression::{Comparator, Expr, Lasting, Quantifier};
use super::field::{Field, Many, OfClient, Pair, Whole};
use super::value::{Kind, Value};
use super::wording::Quote;
use super::{EvalContext, Expression, Predicate, suggestions};

/// The default cluster size.
const CAST: ClusterSize = ClusterSize { replicas: 5, clients: 2 };

/// Five replicas, of which S1 wins the first election, and C1 puts x=3.
const PUT: &str = r#"{ "replicas": 5, "clients": 1, "seed": 7, "network": { "latency_ms": [20, 20] }, "end_ms": 400,
    "actions": [
        { "at_ms": 10, "do": "time_out", "replica": "S1" },
        { "at_ms": 100, "do": "request", "client": "C1", "to": "S1", "op": "put", "key": "x", "value": "3" }
    ] }"#;

/// S1 leads and is cut off with an entry that nobody else gets. Another replica takes over.
const DEPOSED: &str = r#"{ "replicas": 3, "clients": 1, "seed": 7, "network": { "latency_ms": [20, 20] }, "end_ms": 1500,
    "actions": [
        { "at_ms": 10, "do": "time_out", "replica": "S1" },
        { "at_ms": 200, "do": "isolate", "replica": "S1" },
        { "at_ms": 210, "do": "request", "client": "C1", "to": "S1", "op": "put", "key": "x", "value": "3" },
        { "at_ms": 300, "do": "time_out", "replica": "S2" },
        { "at_ms": 600, "do": "crash", "replica": "S3" },
        { "at_ms": 700, "do": "restart", "replica": "S3" },
        { "at_ms": 800, "do": "heal" }
    ] }"#;

/// Records when the sought predicates become true, and the description of each match.
struct Search {
    checker: Checker,
    sought: Vec<Predicate>,
    found: Vec<Vec<(u64, Option<String>)>>,
}

impl Watcher for Search {
    fn see(&mut self, cluster: &Cluster, records: &[Record]) {
        self.checker.see(cluster, records);
        let context = EvalContext { cluster, checker: &self.checker, records };
        for (sought, found) in self.sought.iter_mut().zip(&mut self.found) {
            if sought.becomes(&context) {
                found.push((cluster.now().0 / 1000, sought.describe(&context)));
            }
        }
    }
}

/// The run of a scenario to its end.
fn run(scenario: &str, sought: &[&str]) -> Run<Search> {
    let scenario = Scenario::read(scenario).expect("the scenario is right");
    let sought = sought.iter().map(|text| Predicate::parse(text, CAST).expect(text));
    let sought = sought.collect::<Vec<_>>();
    let found = vec![Vec::new(); sought.len()];
    let mut run = Run::new(&scenario, Search { checker: Checker::default(), sought, found });
    while run.step() {}
    run
}

/// When a predicate becomes true in the run of a scenario, in whole ms.
fn moments(scenario: &str, sought: &str) -> Vec<u64> {
    run(scenario, &[sought]).watcher.found[0].iter().map(|&(at, _)| at).collect()
}

/// The descriptions of the events that make a predicate true.
fn descriptions(scenario: &str, sought: &str) -> Vec<String> {
    run(scenario, &[sought])
        .watcher
        .found
        .swap_remove(0)
        .into_iter()
        .filter_map(|(_, description)| description)
        .collect()
}

/// The value of an expression at the end of a scenario's run.
fn evaluate(scenario: &str, expression: &str) -> String {
    let size = Scenario::read(scenario).expect("the scenario is right").cluster_size();
    let run = run(scenario, &[]);
    let context = EvalContext { cluster: run.cluster(), checker: &run.watcher.checker, records: &[] };
    Expression::parse(expression, size).expect(expression).value(&context).to_string()
}

fn refused(text: &str) -> String {
    Expression::parse(text, CAST).expect_err(text).to_string()
}

fn suggested(text: &str) -> Vec<String> {
    suggestions(text, CAST).1.into_iter().map(|one| one.word).collect()
}

#[test]
fn replicas_have_the_fields_of_the_paper() {
    for (expression, value) in [
        ("S1.role", "leader"),
        ("S2.role", "follower"),
        ("S1.term", "1"),
        ("S2.votedFor", "S1"),
        ("S2.leader", "S1"),
        ("S1.commitIndex", "2"),
        ("S2.lastApplied", "2"),
        ("S3.lastIndex", "2"),
        ("S3.lastTerm", "1"),
        ("S3.durableIndex", "2"),
        ("S3.durableTerm", "1"),
        ("S3.durableVote", "S1"),
        ("S3.up", "true"),
        ("S3.voter", "true"),
        ("S3.learner", "false"),
        ("S3.keys", "1"),
        ("S3.unsynced", "0"),
        ("S3.lostPuts", "none"),
        ("S3.snapshotIndex", "0"),
        ("S1.log[2].term", "1"),
        ("S1.log[2].text", "\"put x=3\""),
        ("S1.log[3].term", "none"),
        ("S1.log[1 - 2].term", "none"),
        ("S4.store[\"x\"]", "\"3\""),
        ("S1.nextIndex[S2]", "3"),
        ("leader.matchIndex[S5]", "2"),
        ("S2.matchIndex[S5]", "none"),
        ("S2.votedFor.role", "leader"),
    ] {
        assert_eq!(evaluate(PUT, expression), value, "{expression}");
    }
}

#[test]
fn cluster_fields_can_be_queried() {
    for (expression, value) in [
        ("leader", "S1"),
        ("leaders", "1"),
        ("replicas", "5"),
        ("up", "5"),
        ("maxTerm", "1"),
        ("commitIndex", "2"),
        ("time <= 400 and time > 300", "true"),
        ("1,234,000 + 0.5", "1234000.5"),
        ("messages >= 0", "true"),
        ("sent > 8", "true"),
        ("cuts", "0"),
        ("requests", "1"),
        ("answered", "1"),
        ("violation", "none"),
        ("conflict(S1, S2)", "none"),
        ("cut(S1, S2)", "false"),
        ("S1.role = leader.role", "true"),
        ("S2.role = leader.role", "false"),
    ] {
        assert_eq!(evaluate(PUT, expression), value, "{expression}");
    }
}

#[test]
fn clients_expose_their_pending_request_and_last_answer() {
    let ask = |at: u32, op: &str| {
        format!(r#"{{ "at_ms": {at}, "do": "request", "client": "C1", "to": "leader", {op} }}"#)
    };
    let get = ask(200, r#""op": "get", "key": "x""#);
    let waits = ask(395, r#""op": "delete", "key": "x""#);
    let asked = PUT.replace("\"3\" }", &format!("\"3\" }}, {get}, {waits}, {waits}"));
    for (expression, value) in [
        ("C1.open", "2"),
        ("C1.waitsFor", "\"delete x\""),
        ("C1.asked", "\"get x\""),
        ("C1.answer", "\"ok\""),
        ("C1.value", "\"3\""),
        ("C1.leader", "S1"),
        ("C1.leader.role = leader", "true"),
    ] {
        assert_eq!(evaluate(&asked, expression), value, "{expression}");
    }
    assert_eq!((evaluate(PUT, "C1.open"), evaluate(PUT, "C1.waitsFor")), ("0".into(), "none".into()));
    assert_eq!(moments(PUT, "C1.open = 1 then C1.answer = \"ok\"").len(), 1);
    assert_eq!(evaluate(PUT, "C1.value"), "none", "a put is answered without one");
}

#[test]
fn quantifiers_look_at_each_replica() {
    for (expression, value) in [
        ("some S: S.role = leader", "true"),
        ("all S: S.role = leader", "false"),
        ("all S: S.commitIndex = 2", "true"),
        ("count(S: S.role = follower)", "4"),
        ("max(S: S.lastIndex)", "2"),
        ("min(S: S.term) + 1", "2"),
        ("some A, B: A.role = leader and B.votedFor = A", "true"),
        ("some A: all B: B.votedFor = A", "true"),
        ("not some S: S.role = candidate or S.role = pre-candidate", "true"),
    ] {
        assert_eq!(evaluate(PUT, expression), value, "{expression}");
    }
}

#[test]
fn and_binds_tighter_than_or_and_not_tighter_than_both() {
    for (expression, value) in [
        ("true or true and false", "true"),
        ("(true or true) and false", "false"),
        ("not false and false", "false"),
        ("not (false and false)", "true"),
        ("5 - 2 - 1", "2"),
        ("5 - (2 - 1)", "4"),
    ] {
        assert_eq!(evaluate(PUT, expression), value, "{expression}");
    }
}

#[test]
fn missing_values_are_none_and_are_unordered() {
    for (expression, value) in [
        ("S1.log[9].term = none", "true"),
        ("S1.log[9].term < 5", "false"),
        ("S1.log[9].term >= 5", "false"),
        ("S1.log[9].term + 1", "none"),
        ("S2.matchIndex[S1] != none", "false"),
        ("S1.log[S1.log[9].term].term", "none"),
    ] {
        assert_eq!(evaluate(PUT, expression), value, "{expression}");
    }
}

#[test]
fn a_crashed_replica_exposes_only_its_disk() {
    let crash = r#"{ "at_ms": 350, "do": "crash", "replica": "S2" }"#;
    let crashed = PUT.replace("\"3\" }", &format!("\"3\" }}, {crash}"));
    for (expression, value) in [
        ("S2.up", "false"),
        ("S2.role", "none"),
        ("S2.term", "none"),
        ("S2.votedFor", "none"),
        ("S2.commitIndex", "none"),
        ("S2.store[\"x\"]", "none"),
        ("S2.durableTerm", "1"),
        ("S2.durableVote", "S1"),
        ("S2.lastIndex", "2"),
        ("up", "4"),
    ] {
        assert_eq!(evaluate(&crashed, expression), value, "{expression}");
    }
}

#[test]
fn a_predicate_is_found_where_it_becomes_true_and_not_while_it_stays_so() {
    assert_eq!(moments(PUT, "S1.role = leader"), [50]);
    assert_eq!(moments(PUT, "S1.commitIndex >= 1"), [90]);
    assert_eq!(moments(DEPOSED, "not S3.up"), [600]);
    assert_eq!(
        moments(DEPOSED, "S3.up"),
        [10, 700],
        "it is asked after each event, of which the first is at 10 ms"
    );
}

#[test]
fn a_quantifier_over_all_replicas_may_have_parentheses_like_the_others() {
    assert_eq!(evaluate(PUT, "some(S: S.role = leader) and all (A, B: A.term = B.term)"), "true");
    assert_eq!(refused("some(S: S.role = leader"), "column 24: ')' is expected here");
}

#[test]
fn a_match_is_described_by_the_searched_words_or_the_most_notable_event() {
    assert_eq!(descriptions(DEPOSED, "not S3.up"), ["S3 crashes"]);
    assert_eq!(descriptions(PUT, "S1.role = leader"), ["S1 wins term 1 with votes from S1, S2, S3"]);
    assert_eq!(
        descriptions(PUT, "says \"appends no-op\" and S1.role = leader")[0],
        "S1 appends no-op at 1, term 1"
    );
}

#[test]
fn the_words_of_an_event_are_found_at_each_event_that_has_them() {
    let crashes = moments(DEPOSED, "says \"crash\"");
    assert_eq!(crashes, [600]);
    let elected = moments(DEPOSED, "says \"Wins Term\"");
    assert_eq!(
        elected,
        moments(DEPOSED, "some S: S.decided[MajorityOfVoters]"),
        "winning is decided by that rule"
    );
    assert_eq!(elected.len(), 2);
    let votes = moments(PUT, "says \"votes\"");
    assert!(votes.len() > 1, "one event after the other, though nothing lies between them: {votes:?}");
}

#[test]
fn late_messages_and_timers_are_found_by_their_own_words_alone() {
    // Three of five votes are enough: the others come late in every election.
    assert_eq!(moments(PUT, "says \"ignores\"").len(), 2);
    assert_eq!(moments(PUT, "says \"ignores S5's late answer\"").len(), 1);
    for words in ["answer of term 1", "candidacy", "late", "leader since"] {
        assert!(moments(PUT, &format!("says \"{words}\"")).is_empty(), "{words}");
    }
    assert!(moments(PUT, "some S: S.decided[CountVotersOfThisTerm]").is_empty());
    let alone = r#"{ "replicas": 1, "clients": 0, "end_ms": 400 }"#;
    assert_eq!(moments(alone, "says \"heard no leader\"").len(), 1);
    assert!(moments(alone, "says \"leader\"").is_empty());
}

#[test]
fn two_leaders_at_one_instant_in_different_terms_are_found() {
    let found = moments(DEPOSED, "some A, B: A.role = leader and B.role = leader and A.term < B.term");
    assert_eq!(found.len(), 1);
    assert_eq!(found, moments(DEPOSED, "leaders = 2"));
    assert_eq!(moments(DEPOSED, "leader = S2"), found, "the newest one counts");
}

#[test]
fn an_entry_that_is_overwritten_and_logs_that_differ_are_found() {
    // S2's entries overwrite the entry that only S1 has (§5.3).
    let differs = moments(DEPOSED, "conflict(S1, S2) = 2");
    let gone = moments(DEPOSED, "S1.truncated = 2");
    assert_eq!((differs.len(), gone.len()), (1, 1));
    assert!(differs < gone);
    assert_eq!(
        moments(
            DEPOSED,
            "some A, B: A.log[2].term != B.log[2].term and A.log[2].term != none and B.log[2].term != none"
        ),
        differs
    );
}

#[test]
fn ever_stays_true_and_always_stays_false_once_broken() {
    assert_eq!(moments(DEPOSED, "ever(not S3.up)"), [600]);
    let ends = moments(DEPOSED, "not always(S3.up)");
    assert_eq!(ends, [600], "it does not come back with S3");
    assert_eq!(moments(DEPOSED, "not never(not S3.up)"), ends);
    assert_eq!(moments(DEPOSED, "ever(says \"crash\")"), [600], "what happens once was so ever after");
}

#[test]
fn then_needs_the_second_condition_at_or_after_the_first() {
    assert_eq!(moments(DEPOSED, "S1.role = leader then not S3.up then S3.up"), [700]);
    assert_eq!(moments(DEPOSED, "S3.up then not S3.up"), [600]);
    assert_eq!(moments(DEPOSED, "not S3.up then time <= 600"), [600], "at one moment");
    assert_eq!(moments(DEPOSED, "not S3.up then time < 600"), [0; 0], "not before");
}

#[test]
fn temporal_operators_keep_state_per_replica() {
    let both = "some S: ever(S.role = leader) and ever(not S.up)";
    assert_eq!(moments(DEPOSED, both), [0; 0], "S1 and S2 led, and S3 was down");
    let led = moments(DEPOSED, "count(S: ever(S.role = leader)) = 2");
    assert_eq!(led, moments(DEPOSED, "S2.role = leader"));
    let deposed =
        "some A, B: (A.role = leader and B.role = leader and A.term < B.term) then A.role = follower";
    assert_eq!(moments(DEPOSED, deposed).len(), 1);
}

#[test]
fn a_commit_is_found_at_its_event() {
    assert_eq!(moments(PUT, "S1.committed = 2"), moments(PUT, "S1.commitIndex = 2"));
    assert_eq!(moments(PUT, "broken(ElectionSafety)"), [0; 0]);
}

#[test]
fn temporal_operators_have_no_value_at_a_single_moment() {
    for (text, column) in
        [("ever(S1.up)", 1), ("S1.up and (S2.up then S3.up)", 18), ("count(S: never(S.up))", 10)]
    {
        let said = refused(text);
        assert!(
            said.starts_with(&format!("column {column}: ever, never, always and then work in searches")),
            "{text}: {said}"
        );
    }
    let named = Predicate::parse("some A, B, C: ever(A.up)", CAST)
        .expect_err("it would remember too much")
        .to_string();
    assert_eq!(named, "column 15: ever, never, always and then allow at most 2 names around them");
}

#[test]
fn temporal_operators_round_trip() {
    for text in [
        "ever(S1.up then S2.up) or S3.up",
        "(S1.up then S2.up) and S3.up",
        "S1.up then S2.up then S3.up",
        "broken(VoteOnce)",
    ] {
        let sentence = super::parse::read(text, CAST, false).expect(text);
        assert_eq!(sentence.root.to_string(), text);
    }
}

#[test]
fn a_rule_that_decides_is_found() {
    assert_eq!(
        moments(DEPOSED, "S1.decided[TruncateOnlyOnConflict]"),
        moments(DEPOSED, "S1.truncated != none")
    );
}

#[test]
fn errors_name_the_column_and_what_is_allowed() {
    for (text, error) in [
        ("S3.rol = leader", "column 4: a replica has no \"rol\"; its fields are up, role, term,"),
        ("S9.term", "column 1: S9 is not a replica of this cluster: S1 to S5"),
        (
            "S3.role = 5",
            "column 11: this is a number, but the left side of = is a role: follower, pre-candidate, candidate, leader or none",
        ),
        (
            "S3.role = boss",
            "column 11: \"boss\" is not known here; follower, pre-candidate, candidate, leader or none",
        ),
        ("S3.role > leader", "column 9: this is a role: only numbers can be compared with >"),
        ("S3.term and S3.up", "column 1: this is a number, not true or false: compare it"),
        ("S3.up and S3.term", "column 11: this is a number, not true or false"),
        ("not S3.term", "column 5: this is a number, not true or false"),
        ("S3.term =", "column 10: something is missing here: such as 5, time or S1.term"),
        ("", "column 1: something is missing here"),
        ("C3.open", "column 1: C3 is not a client of this cluster: C1 to C2"),
        ("C1 = none", "column 4: '.' is expected here"),
        ("C1.wait = 3", "column 4: a client has no \"wait\"; its fields are open, waitsFor, asked, answer,"),
        ("S3.term = 3)", "column 12: this is unexpected"),
        ("(S3.term = 3", "column 13: ')' is expected here"),
        ("S3.log = 3", "column 8: '[' is expected here"),
        ("S3.log[5] = 3", "column 11: '.' is expected here"),
        ("S3.log[5].index = 3", "column 11: an entry has no \"index\", only term and text"),
        ("S3.log[\"x\"].term", "column 8: this is a text, but it must be a number"),
        ("S3.store[x]", "column 10: \"x\" is not known here; in quotes, such as \"x\""),
        ("S3.term + leader", "column 11: this is a replica, but it must be a number"),
        ("leader + 1", "column 1: this is a replica: only numbers can be added"),
        ("time.role", "column 1: this is a number: only a replica has fields"),
        ("says 5", "column 6: says needs words from an event"),
        ("some s: s.up", "column 6: s cannot be a name"),
        ("some S1: S1.up", "column 6: S1 cannot be a name"),
        ("some A: some A: A.up", "column 14: A cannot be a name"),
        ("some A, B, C, D: A.up", "column 15: at most 3 names are allowed at once"),
        ("some S: S.term", "column 9: this is a number, not true or false"),
        ("max(S: S.up)", "column 8: this is true or false, but it must be a number"),
        ("S1.up = none", "column 9: this is none, but the left side of = is true or false"),
        ("S1.term = 3 = 4", "column 13: this is unexpected"),
        ("S1.term = 3 & S1.up", "column 13: '&' is not allowed"),
        ("S1.term = 1.2.3", "column 11: 1.2.3 is not a number"),
        ("time > 10,00", "column 8: 10,00 is not a number"),
        ("time > ,100", "column 8: ',' is not allowed"),
        ("says \"x", "column 6: the string that begins here has no closing"),
        ("'Ä", "column 1: ''' is not allowed"),
    ] {
        let said = refused(text);
        assert!(said.starts_with(error), "{text}: {said}");
    }
}

#[test]
fn a_predicate_is_true_or_false() {
    let said = Predicate::parse("S1.term", CAST).expect_err("it is a number").to_string();
    assert!(said.starts_with("column 1: this is a number, not true or false"), "{said}");
}

#[test]
fn length_and_depth_are_bounded() {
    assert!(
        refused(&format!("S1.up{}", " ".repeat(500)))
            .starts_with("column 501: an expression has at most 500 characters")
    );
    assert!(refused(&"(".repeat(60)).contains("expressions nest at most 40 levels deep"));
    assert!(refused(&"not ".repeat(60)).contains("expressions nest at most 40 levels deep"));
}

#[test]
fn suggests_what_may_come_next() {
    assert!(suggested("S3.ro").contains(&"role".to_owned()));
    assert_eq!(suggested("S3.comm"), ["commitIndex", "committed"]);
    assert_eq!(suggested("S3.role = "), ["follower", "pre-candidate", "candidate", "leader", "none"]);
    assert_eq!(suggested("S3.role = l"), ["leader"]);
    assert_eq!(suggested("S3.role "), ["=", "!="]);
    assert!(suggested("S3.term ").contains(&">=".to_owned()));
    assert_eq!(suggested("S3.up "), ["and", "or", "then"]);
    assert_eq!(suggested("S3.up a"), ["and"]);
    assert!(suggested("").contains(&"S5".to_owned()) && !suggested("").contains(&"S6".to_owned()));
    assert_eq!(suggested("violation = Election"), ["ElectionSafety"]);
    assert_eq!(suggested("S1.decided[TruncateO"), ["TruncateOnlyOnConflict"]);
    assert_eq!(suggested("some Q: Q.term > 1 and Q"), Vec::<String>::new(), "it stands there already");
    assert!(suggested("some Q: ").contains(&"Q".to_owned()));
    assert_eq!(suggested("S3.log[5]."), ["term", "text"]);
    assert_eq!(suggested("C1.a"), ["asked", "answer"]);
    assert!(suggested("C").contains(&"C2".to_owned()) && !suggested("C").contains(&"C3".to_owned()));
    assert_eq!(suggested("S3.role = C"), ["candidate"], "a client has no role");
    assert_eq!(suggested("S3.rol = "), Vec::<String>::new(), "it is wrong before");
    assert_eq!(suggestions("S3.COMM", CAST).0, 4, "so many characters were begun");
}

#[test]
fn every_suggestion_is_valid_at_its_position() {
    let starts = [
        "",
        "S3.",
        "C1.",
        "S3.role = ",
        "S3.term >= 2 ",
        "S3.term ",
        "some S: S.",
        "violation = ",
        "S3.votedFor = ",
        "S3.log[2].",
        "not ",
        "count(",
    ];
    for start in starts {
        let found = suggested(start);
        assert!(!found.is_empty(), "{start:?}");
        for word in found {
            let said = Expression::parse(&format!("{start}{word}"), CAST).err().map(|bad| bad.to_string());
            let typed = start.chars().count() + word.chars().count();
            let column: Option<usize> = said.as_ref().map(|said| {
                said.trim_start_matches("column ")
                    .split(':')
                    .next()
                    .and_then(|column| column.parse().ok())
                    .expect("a column")
            });
            let neither = said.as_ref().is_some_and(|said| said.contains("not true or false"));
            assert!(neither || column.is_none_or(|column| column + 5 > typed), "{start}{word}: {said:?}");
        }
    }
}

#[test]
fn no_two_words_of_the_language_are_the_same() {
    let rules = Rule::ALL.iter().map(|rule| rule.name());
    let invariants = Invariant::ALL.iter().map(|invariant| invariant.name());
    let whole = Whole::ALL.iter().map(|whole| whole.word()).chain(Pair::ALL.iter().map(|pair| pair.word()));
    let quantifiers = Quantifier::ALL.iter().map(|quantifier| quantifier.word());
    let lasting = Lasting::ALL.into_iter().map(Lasting::word);
    let mut words =
        rules.chain(invariants).chain(whole).chain(quantifiers).chain(lasting).collect::<Vec<_>>();
    words.sort_unstable();
    assert!(words.windows(2).all(|pair| pair[0] != pair[1]), "{words:?}");
}

#[test]
fn the_reference_describes_every_word() {
    let reference = include_str!("../../../../web/docs/predicates.md");
    let fields = Field::ALL.iter().map(|field| (format!("`S3.{}`", field.word()), field.about()));
    let many = Many::ALL.iter().map(|many| (format!("`S3.{}[", many.parts().0), many.about()));
    let pairs = Pair::ALL.iter().map(|pair| (format!("`{}(S1, S2)`", pair.word()), pair.about()));
    let whole = Whole::ALL.iter().map(|whole| (format!("`{}`", whole.word()), whole.about()));
    let lasting = Lasting::ALL.iter().map(|one| (format!("`{}(", one.word()), one.about()));
    let clients = OfClient::ALL.iter().map(|field| (format!("`C1.{}`", field.word()), field.about()));
    for (word, about) in fields.chain(many).chain(clients).chain(pairs).chain(whole).chain(lasting) {
        let is_listed = reference.lines().any(|line| line.contains(&word) && line.contains(about));
        assert!(is_listed, "{word}: {about}");
    }
}

/// Expressions of a kind, with this many bound names.
fn of_kind(kind: Kind, names: usize, depth: u32) -> BoxedStrategy<Expr> {
    let names_of = ["A", "B", "C"];
    let simple = match kind {
        Kind::Number => prop_oneof![
            (0u32..2000).prop_map(|tenths| Expr::Literal(Value::Number(f64::from(tenths) / 10.0))),
            Just(Expr::Whole(Whole::Time)),
            Just(Expr::Whole(Whole::MaxTerm)),
            Just(Expr::Client(ClientId(1), OfClient::Open)),
        ]
        .boxed(),
        Kind::Replica => {
            let mut some =
                vec![Expr::Literal(Value::Replica(crate::raft::NodeId(2))), Expr::Whole(Whole::Leader)];
            some.extend((0..names).map(|index| Expr::Variable(names_of[index].into(), index)));
            prop::sample::select(some).boxed()
        }
        Kind::Text => {
            "[a-z\"\\\\ é]{0,6}".prop_map(|text| Expr::Literal(Value::Text(text.as_str().into()))).boxed()
        }
        _ => prop_oneof![
            any::<bool>().prop_map(|truth| Expr::Literal(Value::Truth(truth))),
            "[a-z\"\\\\ é]{0,6}".prop_map(|words| Expr::Says(Quote::new(&words, false))),
        ]
        .boxed(),
    };
    if depth == 0 {
        return simple;
    }
    let part = |kind| of_kind(kind, names, depth - 1).prop_map(Box::new);
    match kind {
        Kind::Number => prop_oneof![
            simple,
            (part(Kind::Number), part(Kind::Number)).prop_map(|(one, other)| Expr::Plus(one, other)),
            (part(Kind::Number), part(Kind::Number)).prop_map(|(one, other)| Expr::Minus(one, other)),
            part(Kind::Replica).prop_map(|of| Expr::Field(of, Field::Term)),
            (part(Kind::Replica), part(Kind::Number)).prop_map(|(of, key)| Expr::Many(
                of,
                Many::LogTerm,
                key
            )),
            (part(Kind::Replica), part(Kind::Replica)).prop_map(|(one, other)| Expr::Pair(
                Pair::Conflict,
                one,
                other
            )),
            each(vec![Quantifier::Max, Quantifier::Min], Kind::Number, names, depth),
            each(vec![Quantifier::Count], Kind::Truth, names, depth),
        ]
        .boxed(),
        Kind::Replica => {
            prop_oneof![simple, part(Kind::Replica).prop_map(|of| Expr::Field(of, Field::VotedFor))].boxed()
        }
        Kind::Text => prop_oneof![
            simple,
            (part(Kind::Replica), part(Kind::Text)).prop_map(|(of, key)| Expr::Many(of, Many::Store, key)),
        ]
        .boxed(),
        _ => prop_oneof![
            simple,
            part(Kind::Truth).prop_map(Expr::Not),
            (part(Kind::Truth), part(Kind::Truth)).prop_map(|(one, other)| Expr::And(one, other)),
            (part(Kind::Truth), part(Kind::Truth)).prop_map(|(one, other)| Expr::Or(one, other)),
            (prop::sample::select(Comparator::ALL.to_vec()), part(Kind::Number), part(Kind::Number))
                .prop_map(|(comparator, one, other)| Expr::Compare(comparator, one, other)),
            (part(Kind::Truth), part(Kind::Truth)).prop_map(|(one, other)| Expr::Compare(
                Comparator::Equal,
                one,
                other
            )),
            (part(Kind::Text), part(Kind::Text)).prop_map(|(one, other)| Expr::Compare(
                Comparator::Other,
                one,
                other
            )),
            each(vec![Quantifier::Some, Quantifier::All], Kind::Truth, names, depth),
        ]
        .boxed(),
    }
}

fn each(of: Vec<Quantifier>, body: Kind, names: usize, depth: u32) -> BoxedStrategy<Expr> {
    if names == 3 {
        return of_kind(if of.contains(&Quantifier::Some) { Kind::Truth } else { Kind::Number }, names, 0);
    }
    let name = ["A", "B", "C"][names];
    (prop::sample::select(of), of_kind(body, names + 1, depth - 1))
        .prop_map(move |(quantifier, body)| Expr::Each(quantifier, name.into(), body.into()))
        .boxed()
}

proptest! {
    #[test]
    fn expressions_round_trip(root in of_kind(Kind::Truth, 0, 4)) {
        let written = root.to_string();
        prop_assume!(written.chars().count() <= 500);
        let read = Expression::parse(&written, CAST).map_err(|bad| TestCaseError::fail(format!("{written}: {bad}")))?;
        prop_assert_eq!(&read.root, &root, "{}", written);
        prop_assert_eq!(read.to_string(), written);
    }

    #[test]
    fn any_text_is_read_or_refused_at_a_column_in_it(text in "([a-zA-Z0-9_.:,()\\[\\]=<>!\"+ -]|S1|role|some S:|log\\[|and |é){0,40}") {
        if let Err(bad) = Expression::parse(&text, CAST) {
            let column = bad.place.strip_prefix("column ").and_then(|column| column.parse().ok());
            prop_assert!(column.is_some_and(|column: usize| (1..=text.chars().count() + 1).contains(&column)), "{}", bad);
        }
        prop_assert!(suggestions(&text, CAST).0 <= text.len());
    }

    #[test]
    fn every_parsed_expression_has_a_value(root in of_kind(Kind::Truth, 0, 3)) {
        let scenario = Scenario::read(PUT).expect("the scenario is right");
        let (cluster, checker) = (Cluster::new(&scenario), Checker::default());
        let context = EvalContext { cluster: &cluster, checker: &checker, records: &[] };
        prop_assert!(matches!(root.evaluate(&context, &[]), Value::Truth(_)));
    }
}

#[test]
fn a_search_finds_both_wordings_of_an_event() {
    for words in ["ith the votes o", "with votes from", "from"] {
        assert_eq!(
            descriptions(PUT, &format!("says \"{words}\"")),
            ["S1 wins term 1 with votes from S1, S2, S3"]
        );
    }
}
