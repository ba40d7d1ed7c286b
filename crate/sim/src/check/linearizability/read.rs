//! Reads histories from JSON.

use crate::json::{BadInput, GREATEST_INTEGER, Json, JsonCursor, Object};
use crate::kv::Text;
use crate::raft::Micros;

use super::BUDGET;
use super::history::{Call, History, Operation, OperationOutcome};
use super::initial::Initial;
use super::model::Model;

/// The maximum size of a history in bytes.
const LONGEST_HISTORY: usize = 100_000_000;

/// The maximum length of a name, key or value in bytes.
const LONGEST_TEXT: usize = 1_000_000;

/// Reads a history: `{"operations": [{"client": "C1", "op": "put", "key": "x", "value": "3", "invoked": 100,
/// "returned": 250, "outcome": "ok"}, …]}`, with times in microseconds.
///
/// # Errors
/// What is wrong with it, and where.
pub fn read_history(text: &str) -> Result<History, BadInput> {
    let json = Json::parse_up_to(text, LONGEST_HISTORY)?;
    let mut object = JsonCursor::root(&json, "history").object()?;
    let history = history(&mut object)?;
    object.finish()?;
    Ok(history)
}

/// Reads a history that may also have initial values.
pub(super) fn read_filled_history(text: &str) -> Result<(History, Initial), BadInput> {
    let json = Json::parse_up_to(text, LONGEST_HISTORY)?;
    let mut object = JsonCursor::root(&json, "history").object()?;
    let (history, initial) = (history(&mut object)?, object.read("initial", initial)?);
    object.finish()?;
    Ok((history, initial.unwrap_or_default()))
}

fn history(object: &mut Object<'_>) -> Result<History, BadInput> {
    let operations = object.need("operations")?.items_of_any_number()?;
    Ok(History { operations: operations.map(operation).collect::<Result<_, _>>()? })
}

/// How to check a history.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Options {
    /// How keys behave.
    pub model: Model,
    /// The maximum number of steps.
    pub budget: u64,
}

impl Default for Options {
    fn default() -> Self {
        Self { model: Model::Store, budget: BUDGET }
    }
}

impl Options {
    /// Reads options, all of which are optional: `{"model": "register", "budget": 1000}`.
    ///
    /// # Errors
    /// What is wrong with them, and where.
    pub fn read(text: &str) -> Result<Self, BadInput> {
        let json = Json::parse(text)?;
        let mut options = Self::default();
        let mut object = JsonCursor::root(&json, "options").object()?;
        object.set(&mut options.model, "model", model)?;
        object.set(&mut options.budget, "budget", budget)?;
        object.finish()?;
        Ok(options)
    }
}

/// The options of a [`Case`](super::Case).
#[derive(Default)]
pub(super) struct Said {
    pub(super) model: Model,
    pub(super) budget: Option<u64>,
    pub(super) initial: Option<Initial>,
}

impl Said {
    pub(super) fn read(text: &str) -> Result<Self, BadInput> {
        let json = Json::parse_up_to(text, LONGEST_HISTORY)?;
        let mut said = Self::default();
        let mut object = JsonCursor::root(&json, "options").object()?;
        object.set(&mut said.model, "model", model)?;
        said.budget = object.read("budget", budget)?;
        said.initial = object.read("initial", initial)?;
        object.finish()?;
        Ok(said)
    }
}

fn budget(cursor: JsonCursor<'_>) -> Result<u64, BadInput> {
    cursor.whole(0, GREATEST_INTEGER)
}

/// One value for all keys, or an object with the values of some.
fn initial(cursor: JsonCursor<'_>) -> Result<Initial, BadInput> {
    if cursor.is_null() || cursor.word().is_some() {
        return Ok(Initial::every(or_null(cursor, text)?));
    }
    let Ok(object) = cursor.object() else {
        return Err(cursor.refused("a string, null, or an object with the value of each key"));
    };
    let held = object.pairs().map(|(key, value)| Ok((key.into(), or_null(value, text)?)));
    Ok(Initial::of_keys(held.collect::<Result<_, _>>()?))
}

fn model(cursor: JsonCursor<'_>) -> Result<Model, BadInput> {
    match cursor.word() {
        Some("store") => Ok(Model::Store),
        Some("register") => Ok(Model::Register),
        _ => Err(cursor.refused("\"store\" or \"register\"")),
    }
}

fn operation(cursor: JsonCursor<'_>) -> Result<Operation, BadInput> {
    let mut object = cursor.object()?;
    let client = object.need("client").and_then(text)?;
    let call = call(&mut object)?;
    let key = object.need("key").and_then(text)?;
    let invoked = object.need("invoked").and_then(time)?;
    let returned = object.need("returned")?;
    let returned = or_null(returned, |cursor| {
        let at = time(cursor)?;
        if at < invoked { Err(cursor.refused("a time that is not before \"invoked\"")) } else { Ok(at) }
    })?;
    let outcome = outcome(&mut object, &call)?;
    if returned.is_none() && outcome != OperationOutcome::Unknown {
        let message = "\"returned\" is null: the outcome must then be \"unknown\"";
        return Err(cursor.error(message.into()));
    }
    object.finish()?;
    Ok(Operation { client, key, call, invoked, returned, outcome })
}

fn call(object: &mut Object<'_>) -> Result<Call, BadInput> {
    let op = object.need("op")?;
    let value = |object: &mut Object<'_>| object.need("value").and_then(text);
    Ok(match op.word() {
        Some("get") => Call::Get,
        Some("put") => Call::Put(value(object)?),
        Some("delete") => Call::Delete,
        Some("compare_and_set") => {
            Call::CompareAndSet { expected: or_null(object.need("expected")?, text)?, value: value(object)? }
        }
        Some("append") => Call::Append(value(object)?),
        _ => return Err(op.refused("get, put, delete, compare_and_set or append")),
    })
}

fn outcome(object: &mut Object<'_>, call: &Call) -> Result<OperationOutcome, BadInput> {
    let outcome = object.need("outcome")?;
    // Other operations may have a result, too. It is ignored.
    object.get("result");
    Ok(match outcome.word() {
        Some("ok") if *call == Call::Get => OperationOutcome::Ok(or_null(object.need("result")?, text)?),
        Some("ok") => OperationOutcome::Ok(None),
        Some("fail") => OperationOutcome::Fail,
        Some("unknown") => OperationOutcome::Unknown,
        _ => return Err(outcome.refused("ok, fail or unknown")),
    })
}

fn text(cursor: JsonCursor<'_>) -> Result<Text, BadInput> {
    Ok(cursor.text(LONGEST_TEXT)?.into())
}

fn time(cursor: JsonCursor<'_>) -> Result<Micros, BadInput> {
    Ok(Micros(cursor.whole(0, GREATEST_INTEGER)?))
}

fn or_null<'a, T>(
    cursor: JsonCursor<'a>,
    read: impl FnOnce(JsonCursor<'a>) -> Result<T, BadInput>,
) -> Result<Option<T>, BadInput> {
    if cursor.is_null() { Ok(None) } else { read(cursor).map(Some) }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn one(operation: &str) -> Result<History, BadInput> {
        read_history(&format!(r#"{{"operations": [{operation}]}}"#))
    }

    #[test]
    fn reads_a_history() {
        let text = r#"{"operations": [
            {"client": "C1", "op": "get", "key": "x", "invoked": 1, "returned": 2, "outcome": "ok", "result": null},
            {"client": "C2", "op": "compare_and_set", "key": "x", "expected": null, "value": "1", "invoked": 3,
             "returned": 4, "outcome": "fail"},
            {"client": "C1", "op": "append", "key": "y", "value": "2", "invoked": 3, "returned": null,
             "outcome": "unknown"}]}"#;
        let history = read_history(text).expect("it reads");
        let [get, swap, append] = &history.operations[..] else { panic!("{history:?}") };
        assert_eq!((&get.call, &get.outcome), (&Call::Get, &OperationOutcome::Ok(None)));
        let call = Call::CompareAndSet { expected: None, value: "1".into() };
        assert_eq!(
            (&swap.call, &swap.outcome, swap.returned),
            (&call, &OperationOutcome::Fail, Some(Micros(4)))
        );
        assert_eq!((&append.call, append.returned), (&Call::Append("2".into()), None));
    }

    #[test]
    fn errors_name_the_place_and_what_is_allowed() {
        let good = r#"{"client": "C1", "op": "put", "key": "x", "value": "1", "invoked": 5, "returned": 9, "outcome": "ok"}"#;
        assert!(one(good).is_ok());
        for (from, to, said) in [
            (
                "\"put\"",
                "\"set\"",
                "history.operations[0].op: \"set\" is not allowed: expected get, put, delete, compare_and_set or append",
            ),
            ("\"value\"", "\"val\"", "history.operations[0]: the key \"value\" is missing"),
            ("\"1\"", "1", "history.operations[0].value: 1 is not allowed: expected a string"),
            (
                "5",
                "-5",
                "history.operations[0].invoked: -5 is not allowed: expected a whole number from 0 to 9007199254740991",
            ),
            (
                "9",
                "4",
                "history.operations[0].returned: 4 is not allowed: expected a time that is not before \"invoked\"",
            ),
            (
                "9",
                "null",
                "history.operations[0]: \"returned\" is null: the outcome must then be \"unknown\"",
            ),
            (
                "\"ok\"",
                "\"done\"",
                "history.operations[0].outcome: \"done\" is not allowed: expected ok, fail or unknown",
            ),
            ("\"put\"", "\"get\"", "history.operations[0]: the key \"result\" is missing"),
            (
                "\"client\"",
                "\"process\": 3, \"client\"",
                "history.operations[0]: unknown key \"process\"; valid keys: ",
            ),
        ] {
            let refused = one(&good.replace(from, to)).expect_err(to).to_string();
            assert!(refused.starts_with(said), "{refused}");
        }
        assert_eq!(read_history("[]").expect_err("no object").place, "history");
        assert_eq!(read_history("{").expect_err("no JSON").place, "line 1, column 1");
    }

    #[test]
    fn options_are_optional_and_errors_name_them() {
        assert_eq!(Options::read("{}"), Ok(Options { model: Model::Store, budget: BUDGET }));
        let options = Options::read(r#"{"model": "register", "budget": 7}"#);
        assert_eq!(options, Ok(Options { model: Model::Register, budget: 7 }));
        let refused = Options::read(r#"{"model": "queue"}"#).expect_err("no model").to_string();
        assert_eq!(refused, "options.model: \"queue\" is not allowed: expected \"store\" or \"register\"");
    }
}
