//! A history with all its options, and a check's findings beyond its report.

use std::collections::BTreeMap;

use crate::json::BadInput;
use crate::kv::Text;

use super::history::History;
use super::initial::Initial;
use super::key_check::{KeyCheck, Share};
use super::model::Model;
use super::read::{Said, read_filled_history};
use super::report::{HistoryVerdict, Report, points};
use super::search::Lack;
use super::ties::{self, Reading};
use super::{BUDGET, ROOM, by_key, run};

/// The default number of steps per operation. It is enough for the easy parts of a long history.
const STEPS_EACH: u64 = 10;

/// A history and how to check it.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Case {
    /// The client operations.
    pub history: History,
    /// The initial values of the keys.
    pub initial: Initial,
    /// How keys behave.
    pub model: Model,
    /// The maximum number of steps. By default [`BUDGET`], or more for a long history.
    pub budget: Option<u64>,
}

/// The result of checking a [`Case`].
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Findings {
    /// The verdicts and their reasons.
    pub report: Report,
    /// For each key that is only linearizable with another initial value: that value. It was read before anyone can
    /// have written it.
    pub unwritten: BTreeMap<Text, Text>,
    /// For each key with an unknown verdict: what was missing.
    pub lacks: BTreeMap<Text, Lack>,
}

impl Case {
    /// Reads a history as [`read_history`](super::read_history) does. It may also give the initial values: `"initial":
    /// "0"` for all keys, or `"initial": {"x": "0"}`. So may the options, all of which are optional: `{"model":
    /// "register", "budget": 1000, "initial": "0"}`.
    ///
    /// # Errors
    /// What is wrong with either, and where.
    pub fn read(history: &str, options: &str) -> Result<Self, BadInput> {
        let Said { model, budget, initial } = Said::read(options)?;
        let (history, before) = read_filled_history(history)?;
        let initial = match initial {
            Some(initial) => before.overridden_by(initial),
            None => before,
        };
        Ok(Self { history, initial, model, budget })
    }

    /// Checks whether the history is linearizable.
    #[must_use]
    pub fn check(&self) -> Findings {
        self.check_within(ROOM)
    }

    /// Like `check`, with a memory limit in bytes.
    pub(super) fn check_within(&self, room: u64) -> Findings {
        let check =
            |&reading: &Reading| self.check_history(&ties::without_ties(&self.history, reading), room);
        let strict: Vec<Findings> = ties::strict_readings(&self.history).iter().map(check).collect();
        let Some(in_order) = strict.first() else { return self.check_history(&self.history, room) };

        let is_settled =
            strict.iter().all(|findings| findings.report.verdict == HistoryVerdict::Linearizable);
        let Findings { report, unwritten, mut lacks } =
            if is_settled { in_order.clone() } else { check(&Reading::Overlapping) };

        let mut keys = report.keys;
        for (nth, key) in keys.iter_mut().enumerate() {
            let mut verdicts = strict.iter().map(|findings| findings.report.keys[nth].verdict);

            if verdicts.all(|verdict| verdict == HistoryVerdict::Linearizable) {
                // The points get the history's own times back.
                key.clone_from(&in_order.report.keys[nth]);
                let order: Vec<usize> = key.points.iter().map(|point| point.operation).collect();
                key.points = points(&order, &self.history);
                lacks.remove(&key.key);
            } else if key.verdict == HistoryVerdict::Linearizable {
                key.verdict = HistoryVerdict::Unknown;
                key.points.clear();
                let ran_out = strict.iter().find_map(|findings| findings.lacks.get(&key.key));
                lacks.insert(key.key.clone(), ran_out.copied().unwrap_or(Lack::Order));
            }
        }
        Findings { report: Report::of(keys), unwritten, lacks }
    }

    /// Checks the case's history, or one with other times. Operations with a tie overlap.
    fn check_history(&self, history: &History, room: u64) -> Findings {
        let Self { initial, model, budget, .. } = self;
        let budget = budget.unwrap_or_else(|| BUDGET.max(STEPS_EACH * history.operations.len() as u64));
        let by_key = by_key(history);
        let check = |(&key, operations): (&&Text, &Vec<usize>)| {
            KeyCheck::new(key, operations, history, *model, initial.of(key))
        };
        let mut checks: Vec<KeyCheck<'_>> = by_key.iter().map(check).collect();
        // If a key must have had another initial value, check it with that one as well.
        let mut unwritten: Vec<(usize, Text)> = Vec::new();
        for (index, (&key, operations)) in by_key.iter().enumerate() {
            if let Some(value) = checks[index].unwritten() {
                checks.push(KeyCheck::new(key, operations, history, *model, Some(&value)).for_verdict());
                unwritten.push((index, value));
            }
        }
        run(&mut checks, Share { steps: budget, room });
        let others = checks.split_off(by_key.len());
        let (keys, lacks): (Vec<_>, Vec<_>) = checks.into_iter().map(KeyCheck::ended).unzip();
        let lacks = keys.iter().zip(lacks).filter_map(|(key, lack)| Some((key.key.clone(), lack?))).collect();
        let explains = |((index, value), other): ((usize, Text), KeyCheck<'_>)| {
            let key = &keys[index];
            let verdicts = (key.verdict, other.ended().0.verdict);
            let does = verdicts == (HistoryVerdict::NotLinearizable, HistoryVerdict::Linearizable);
            does.then(|| (key.key.clone(), value))
        };
        let unwritten = unwritten.into_iter().zip(others).filter_map(explains).collect();
        Findings { report: Report::of(keys), unwritten, lacks }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::raft::Micros;

    fn findings(history: &str, options: &str) -> Findings {
        Case::read(history, options).expect("it reads").check()
    }

    fn operation(call: &str, key: &str, at: u64) -> String {
        format!(
            r#"{{"client": "C", {call}, "key": "{key}", "invoked": {at}, "returned": {at}, "outcome": "ok"}}"#
        )
    }

    fn get(key: &str, result: &str, at: u64) -> String {
        operation(&format!(r#""op": "get", "result": "{result}""#), key, at)
    }

    fn write(op: &str, key: &str, value: &str, at: u64) -> String {
        operation(&format!(r#""op": "{op}", "value": "{value}""#), key, at)
    }

    fn history(operations: &[String]) -> String {
        format!(r#"{{"operations": [{}]}}"#, operations.join(","))
    }

    /// The initial values that explain a history which is not linearizable without them.
    fn unwritten(operations: &[String]) -> Vec<(String, String)> {
        let findings = findings(&history(operations), "{}");
        assert_eq!(findings.report.verdict, HistoryVerdict::NotLinearizable);
        findings.unwritten.iter().map(|(key, value)| (key.to_string(), value.to_string())).collect()
    }

    #[test]
    fn initial_values_come_from_the_history_or_the_options() {
        let zero =
            history(&[get("x", "0", 1), write("put", "x", "1", 2), get("x", "1", 3), get("y", "0", 4)]);
        for model in ["store", "register"] {
            let with = |initial: &str| {
                let options = format!(r#"{{"model": "{model}", "initial": {initial}}}"#);
                let inside = zero.replacen('{', &format!(r#"{{"initial": {initial}, "#), 1);
                let verdict = findings(&zero, &options).report.verdict;
                let model = format!(r#"{{"model": "{model}"}}"#);
                assert_eq!(findings(&inside, &model).report.verdict, verdict, "{initial}");
                verdict
            };
            assert_eq!(with("null"), HistoryVerdict::NotLinearizable);
            assert_eq!(with(r#""0""#), HistoryVerdict::Linearizable);
            assert_eq!(with(r#"{"x": "0", "y": "0"}"#), HistoryVerdict::Linearizable);
            assert_eq!(with(r#"{"x": "0"}"#), HistoryVerdict::NotLinearizable);
        }
    }

    #[test]
    fn initial_values_in_the_options_override_the_history() {
        let text = r#"{"initial": {"x": "1", "y": "1"}, "operations": []}"#;
        let case = |options| Case::read(text, options).expect("it reads").initial;
        let held =
            |initial: &Initial| ["x", "y", "z"].map(|key| initial.of(&key.into()).map(Text::to_string));
        let some = |value: &str| Some(value.to_owned());
        assert_eq!(held(&case("{}")), [some("1"), some("1"), None]);
        assert_eq!(held(&case(r#"{"initial": {"x": null}}"#)), [None, some("1"), None]);
        assert_eq!(held(&case(r#"{"initial": "2"}"#)), [some("2"), some("2"), some("2")]);
    }

    #[test]
    fn an_unwritten_value_is_reported_if_it_explains_the_whole_key() {
        let first =
            [get("x", "0", 1), write("put", "x", "1", 2), write("put", "x", "0", 3), get("x", "0", 4)];
        let stale = [&first[..], &[write("put", "y", "1", 5), get("y", "", 6)]].concat();
        for history in [&first[..], &stale] {
            assert_eq!(
                unwritten(history),
                [("x".to_owned(), "0".to_owned())],
                "of x alone, which was written later"
            );
        }
        assert_eq!(
            unwritten(&[&first[..], &[get("x", "7", 6)]].concat()),
            [],
            "no key begins with two values"
        );
        assert_eq!(
            unwritten(&[&first[..], &[get("x", "1", 6)]].concat()),
            [],
            "nor is a stale read explained"
        );
    }

    #[test]
    fn the_initial_value_is_found_below_appended_pieces() {
        let appended = [write("append", "x", "b", 1), write("append", "x", "cc", 2), get("x", "abcc", 3)];
        assert_eq!(unwritten(&appended), [("x".to_owned(), "a".to_owned())]);
        let turned = [write("append", "x", "b", 1), write("append", "x", "cc", 2), get("x", "ccb", 3)];
        assert_eq!(unwritten(&turned), []);
    }

    fn without_budget(operations: &[String]) -> Case {
        Case { budget: Some(u64::MAX), ..Case::read(&history(operations), "{}").expect("it reads") }
    }

    #[test]
    fn a_search_that_runs_out_of_memory_has_no_verdict() {
        // Swaps between any two of seven values may have happened. None leads to "t", so every order is tried.
        let swap = |from: &str, to: &str| {
            let call = format!(r#""op": "compare_and_set", "expected": "{from}", "value": "{to}""#);
            let open = r#""invoked": 1, "returned": null, "outcome": "unknown""#;
            format!(r#"{{"client": "C", {call}, "key": "a", {open}}}"#)
        };
        let values = ["0", "1", "2", "3", "4", "5", "6"];
        let mut hard = vec![write("put", "a", "0", 0), get("a", "1", 2), get("a", "t", 4)];
        hard.extend([swap("s", "t"), swap("t", "s"), write("put", "b", "1", 0), get("b", "2", 2)]);
        for from in values {
            hard.extend(values.into_iter().filter(|to| *to != from).map(|to| swap(from, to)));
        }
        let findings = without_budget(&hard).check_within(1_000_000);
        let verdicts: Vec<HistoryVerdict> = findings.report.keys.iter().map(|key| key.verdict).collect();
        assert_eq!(verdicts, [HistoryVerdict::Unknown, HistoryVerdict::NotLinearizable]);
        assert_eq!(findings.lacks.into_iter().collect::<Vec<_>>(), [("a".into(), Lack::Memory)]);
    }

    #[test]
    fn pending_operations_take_memory_too() {
        let appends: Vec<_> = (0..1_000).map(|nth| write("append", "x", &nth.to_string(), nth)).collect();
        let mut case = without_budget(&appends);
        for operation in &mut case.history.operations {
            operation.returned = Some(Micros(operation.invoked.0 + 3_000_000));
        }
        assert_eq!(case.check_within(1_000_000).lacks.into_values().collect::<Vec<_>>(), [Lack::Memory]);
        assert_eq!(case.check_within(10_000_000).report.verdict, HistoryVerdict::Linearizable);
    }

    #[test]
    fn errors_in_initial_values_name_their_place() {
        for (initial, said) in [
            (
                "0",
                "options.initial: 0 is not allowed: expected a string, null, or an object with the value of each key",
            ),
            (r#"{"x": 0}"#, "options.initial.x: 0 is not allowed: expected a string"),
        ] {
            let options = format!(r#"{{"initial": {initial}}}"#);
            assert_eq!(Case::read(&history(&[]), &options).expect_err("it is refused").to_string(), said);
        }
    }
}
