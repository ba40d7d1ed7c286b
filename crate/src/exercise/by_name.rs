//! Calls the functions of `page` by their names, so that native tests and the fuzzer can ask what a page asks.

use serde::Deserialize;

use crate::json::{BadInput, Item, Json, written};

use super::authoring::{ToProve, ToSeal, ToUnseal};
use super::page::{AttemptCache, Draft, ROOT, Salted, judged, list, open, progress, refuse, submit};

#[derive(Deserialize)]
#[serde(rename_all = "snake_case")]
enum Request {
    List,
    Open,
    Progress,
    Permit,
    #[serde(rename = "hand_in")]
    Submit,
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
    let root = Item::root(&json, ROOT);
    let mut object = root.object()?;
    Ok(match object.need("ask")?.derived()? {
        Request::List => written(&list()),
        Request::Open => written(&open(root.derived()?)?),
        Request::Progress => written(&progress(root.derived()?, &root.derived()?, cache)?),
        Request::Permit => written(&refuse(root.derived()?, &object.need("actions")?.derived()?)?),
        Request::Submit => written(&submit(root.derived()?, &json)?),
        Request::Judge => written(&judged(&root.derived()?)?),
        Request::Key => written(&root.derived::<Salted>()?.assignment_key()),
        Request::HiddenSeed => written(&root.derived::<Salted>()?.hidden_seed()),
        Request::Complete => written(&root.derived::<Draft>()?.completions()),
        Request::Seal => written(&root.derived::<ToSeal>()?.sealed()?),
        Request::Unseal => written(&root.derived::<ToUnseal>()?.keys()?),
        Request::Ready => written(&root.derived::<ToProve>()?.readiness()?),
        Request::HoldsByItself => written(&root.derived::<ToProve>()?.holds_by_itself()?),
    })
}
