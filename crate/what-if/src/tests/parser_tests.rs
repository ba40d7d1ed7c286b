use crate::fuzz::fuzz;
use crate::rules::expression::{Type, Values, Variable};
use crate::rules::lines::{Definition, LINES};
use crate::rules::parse::parse;
use crate::search::walk::Random;
use crate::{card, check};

#[test]
fn the_card_has_every_line_and_every_alternative_is_a_change() {
    let card = serde_json::to_string(&card()).unwrap();
    for (nth, line) in LINES.iter().enumerate() {
        assert_eq!(line.line as usize, nth);
        assert!(card.contains(line.name));
        assert_eq!(check(&format!("{} = ({})", line.name, line.raft)), check(""));
        for (sentence, expression) in line.alternatives {
            assert_eq!(check(&format!("{}={expression}", line.name)).lines[0].sentence, Some(*sentence));
        }
    }
}

#[test]
fn operators_have_their_usual_precedence_and_never_fail() {
    for (text, value) in [
        ("1 + 2 * 3 - 4 - 1", 2),
        ("-2 + 7 / 2 % 2", -1),
        ("1 / 0 + 1 % 0", 0),
        ("9999 * 9999 * 9999 + 1", i32::MAX),
        ("-9999 * 9999 * 9999 / -1", 0),
        ("if true or false and false then min(1, 2) else 5", 1),
        ("if not 1 == 2 && 1 ≥ 2 then 1 else max(2, log(3)) + 1", 31),
    ] {
        let expression = parse(text, 0..text.len(), &LINES[0]).unwrap();
        assert_eq!(expression.value(&Values::default(), &|index| index * 10), value, "{text}");
    }
}

#[test]
fn an_error_points_at_the_mistake() {
    for (text, marked, message) in [
        ("vote.fre = true", "vote.fre", "Did you mean vote.free?"),
        ("# 🙂\r\nvote.fresh = term >= curentTerm", "curentTerm", "Did you mean currentTerm?"),
        ("vote.free = true; tally.wins = copies > 1", "copies", "has no value in tally.wins"),
        ("tally.wins = votes + 1", "votes + 1", "Expected a condition"),
        ("tally.wins = 1 < votes < 3", "1 < votes", "Expected a number"),
        ("tally.wins = votes = n", "=", "write =="),
        ("tally.wins = votes > 0.5", "0.5", "whole number"),
        ("tally.wins = (votes > 1", "", "Expected \")\""),
        ("tally.wins =", "", "Expected a value"),
        ("leader.commits = log[N] == 1", "[", "log(i)"),
        ("newer.stepsDown = role == 2", "2", "Expected a role"),
        ("My change", "My change", "Start a comment with #"),
        (&format!("vote.free = {}", "(".repeat(99)), "(", "nest at most 32"),
        (&format!("send.most = {}", "1+".repeat(151)), &"1+".repeat(151), "at most 300"),
        (&"#".repeat(20_001), "", "at most 20000"),
    ] {
        let error = &check(text).errors[0];
        let units: Vec<u16> = text.encode_utf16().collect();
        assert_eq!(String::from_utf16_lossy(&units[error.from..error.to]), marked, "{text}");
        assert!(error.message.contains(message), "{text}: {}", error.message);
    }
}

#[test]
fn spacing_comments_and_order_do_not_matter() {
    let typed =
        "\u{feff}# title; x\r\n\r\nTALLY.WINS\t=\u{a0}votes  > 1 # why\rvote.free=false;vote.free=true;";
    assert_eq!(check(typed), check("vote.free = true\ntally.wins = votes > 1"));
}

fn random_expression(random: &mut Random, line: &Definition, kind: Type, depth: usize) -> String {
    let numbers = line.variables().filter(|one| one.kind() == Type::Number).map(Variable::name);
    let (forms, operands): (Vec<&str>, _) = match kind {
        Type::Number if depth == 0 || random.percent(40) => {
            (numbers.chain(["0", "1", "-1", "9999"]).collect(), kind)
        }
        Type::Number => (vec!["(@ + @)", "(@ - @)", "@ * @", "@ / @", "@ % @", "log(@)", "min(@, @)"], kind),
        _ if depth > 0 && random.percent(30) => (vec!["@ or @", "@ and @", "not @"], kind),
        _ => (vec!["true", "@ >= @", "@ != @", "@ == @"], Type::Number),
    };
    let mut text = forms[random.below(forms.len())].to_owned();
    while text.contains('@') {
        text = text.replacen('@', &random_expression(random, line, operands, depth.saturating_sub(1)), 1);
    }
    text
}

/// Plays valid changes of several lines, and reads them again with one character replaced.
fn try_random_changes(count: u64) {
    for seed in 0..count {
        let random = &mut Random::new(seed, 0);
        let mut text = String::new();
        for _ in 0..=random.below(5) {
            let line = &LINES[random.below(LINES.len())];
            text += &format!("{} = {}\n", line.name, random_expression(random, line, line.kind, 2));
        }
        assert_eq!(check(&text).errors, [], "seed {seed}: {text}");
        let (mut damaged, at) = (text.clone(), random.below(text.len()));
        damaged.replace_range(at..=at, ["", "(", "=", "🙂", "\r", "#", "\u{a0}", ";"][random.below(8)]);
        for text in [text, damaged] {
            assert!(std::panic::catch_unwind(|| fuzz(&text)).is_ok(), "seed {seed}: {text}");
        }
    }
}

#[test]
fn random_changes_never_panic() {
    try_random_changes(60);
}

#[test]
#[ignore = "slow"]
fn five_thousand_random_changes_never_panic() {
    try_random_changes(5_000);
}

#[test]
fn habits_from_other_languages_get_their_own_advice() {
    for (text, advice) in [
        ("vote.free = true // always", "Start a comment with #"),
        ("vote.free = votedFor == null", "Write none"),
        ("vote.free = votedFor == candidateId", "Write from"),
        ("vote.free = votedFor == none\n  or votedFor == me", "on one line"),
    ] {
        let message = &check(text).errors[0].message;
        assert!(message.contains(advice), "{text}: {message}");
    }
}
