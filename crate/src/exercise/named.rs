//! Lets an exercise refer to a bundled scenario by name.

use include_dir::{Dir, include_dir};

use crate::json::{BadInput, Json, to_json};

static SCENARIOS: Dir<'_> = include_dir!("$CARGO_MANIFEST_DIR/scenarios");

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
    if name.contains('/') {
        return None;
    }
    let in_folder = |folder: &str| SCENARIOS.get_file(format!("{folder}{name}.json"));
    let file = ["", "experiments/", "real/", "rules/"].into_iter().find_map(in_folder)?;
    // The index of scenarios is in the same folder, and is not an object.
    let Json::Object(mut pairs) = Json::parse(file.contents_utf8()?).ok()? else { return None };
    pairs.retain(|(key, _)| !WORDS.contains(&key.as_str()));
    Some(Json::Object(pairs))
}
