//! Lets an exercise refer to a bundled scenario by name.

use crate::json::{BadInput, Json, to_json};

/// Each scenario's name and text.
static SCENARIOS: &[(&str, &str)] = include!(concat!(env!("OUT_DIR"), "/scenarios.rs"));

/// A scenario's descriptive keys. The exercise has its own texts, and its version must not depend on these.
const WORDS: [&str; 6] = ["title", "about", "section", "shows", "captions", "view"];

/// Replaces a scenario's name by its content, so that reading, judging and the version all use the content.
///
/// # Errors
/// If no scenario has that name.
pub(super) fn inline_scenario(exercise: &mut Json) -> Result<(), BadInput> {
    let Json::Object(pairs) = exercise else { return Ok(()) };
    for (_, value) in pairs.iter_mut().filter(|(key, _)| key == "scenario") {
        let Json::Text(name) = value else { continue };
        *value = scenario(name).ok_or_else(|| {
            let message = format!(
                "{} is not in the gallery: write the scenario out, or give its file name, such as \"figure-8\"",
                to_json(name)
            );
            BadInput::new("exercise.scenario".into(), message)
        })?;
    }
    Ok(())
}

/// The bundled scenario with this name, without its descriptive keys.
fn scenario(name: &str) -> Option<Json> {
    let (_, text) = SCENARIOS.iter().find(|(known, _)| *known == name)?;
    let Json::Object(mut pairs) = Json::parse(text).ok()? else { return None };
    pairs.retain(|(key, _)| !WORDS.contains(&key.as_str()));
    Some(Json::Object(pairs))
}
