//! Calls the functions of `page` by their names, so that native tests and the fuzzer can ask what a page asks.

use serde::Deserialize;

use crate::json::{BadInput, Json, JsonCursor, to_json};

use super::authoring::{ToProve, ToSeal, ToUnseal};
use super::page::{AttemptCache, Draft, ROOT, Salted, judged, list, open, progress, refuse, submit};

#[derive(Deserialize)]
#[serde(rename_all = "snake_case")]
enum Request {
    List,
    Open,
    Progress,
    Permit,
    Submission,
    Judge,
    Key,
    HiddenSeed,
    Complete,
    Seal,
    Unseal,
    Ready,
    HoldsByItself,
}

/// Answers a question with JSON. Its key "ask" names the question.
///
/// # Errors
/// If the question or its exercise is invalid: what is wrong, and where.
pub fn answer(question: &str, cache: &mut Option<AttemptCache>) -> Result<String, BadInput> {
    let json = Json::parse_any_length(question)?;
    let root = JsonCursor::root(&json, ROOT);
    let mut object = root.object()?;
    Ok(match object.need("ask")?.derived()? {
        Request::List => to_json(&list()),
        Request::Open => to_json(&open(root.derived()?)?),
        Request::Progress => to_json(&progress(root.derived()?, &root.derived()?, cache)?),
        Request::Permit => to_json(&refuse(root.derived()?, &object.need("actions")?.derived()?)?),
        Request::Submission => to_json(&submit(root.derived()?, &json)?),
        Request::Judge => to_json(&judged(&root.derived()?)?),
        Request::Key => to_json(&root.derived::<Salted>()?.assignment_key()),
        Request::HiddenSeed => to_json(&root.derived::<Salted>()?.hidden_seed()),
        Request::Complete => to_json(&root.derived::<Draft>()?.completions()),
        Request::Seal => to_json(&root.derived::<ToSeal>()?.sealed()?),
        Request::Unseal => to_json(&root.derived::<ToUnseal>()?.keys()?),
        Request::Ready => to_json(&root.derived::<ToProve>()?.readiness()?),
        Request::HoldsByItself => to_json(&root.derived::<ToProve>()?.holds_by_itself()?),
    })
}
