//! The scenarios that come with the project, for exercises that name one instead of telling it.

use include_dir::{Dir, include_dir};

use crate::scenario::{BadInput, Json, written};

static SCENARIOS: Dir<'_> = include_dir!("$CARGO_MANIFEST_DIR/scenarios");

/// What a scenario says of itself. In an exercise the exercise has the word, and its version does not depend on these.
const WORDS: [&str; 5] = ["title", "about", "section", "shows", "captions"];

/// Puts a scenario in the place of its name, so that whatever is read, judged and named by a version is the scenario.
///
/// # Errors
/// If there is none of that name.
pub(super) fn tell_scenario(exercise: &mut Json) -> Result<(), BadInput> {
    let Json::Object(pairs) = exercise else { return Ok(()) };
    for (_, value) in pairs.iter_mut().filter(|(key, _)| key == "scenario") {
        let Json::Text(name) = value else { continue };
        *value = scenario(name).ok_or_else(|| {
            let message = format!(
                "{} is not in the gallery: write the scenario out, or give its file name, such as \"figure-8\"",
                written(name)
            );
            BadInput::new("exercise.scenario".into(), message)
        })?;
    }
    Ok(())
}

/// The scenario in the file of this name, without its words.
fn scenario(name: &str) -> Option<Json> {
    if name.contains('/') {
        return None;
    }
    let in_folder = |folder: &str| SCENARIOS.get_file(format!("{folder}{name}.json"));
    let file = ["", "rules/"].into_iter().find_map(in_folder)?;
    // Beside the scenarios lies their list, which is no object.
    let Json::Object(mut pairs) = Json::parse(file.contents_utf8()?).ok()? else { return None };
    pairs.retain(|(key, _)| !WORDS.contains(&key.as_str()));
    Some(Json::Object(pairs))
}
