//! Limits for the values that somebody enters now.
//!
//! A saved run or a link may break these limits, and must still open. So the readers accept such values, and each place
//! that takes new input calls [`check_new_values`] first.

use crate::json::{BadInput, Json, plain};

use super::read::is_from_our_writer;

/// With a pause below 1 ms, a run has hundreds of times as many events. For both settings, 0 means no pause of its own.
const PAUSES: [(&str, &str); 2] = [("raft", "resend_ms"), ("asking", "retry_ms")];

/// Checks a scenario, an action or a replica's options, whose name in messages is `place`. Any other mistake is left
/// to their readers.
///
/// # Errors
/// If a pause is above 0 and below 1 ms.
pub fn check_new_values(json: &Json, place: &str) -> Result<(), BadInput> {
    if is_from_our_writer(json) {
        return Ok(());
    }
    check_pauses(json, place)?;

    if let Some(Json::List(actions)) = json.get("actions") {
        for (nth, action) in actions.iter().enumerate() {
            check_pauses(action, &format!("{place}.actions[{nth}]"))?;
        }
    }
    Ok(())
}

fn check_pauses(json: &Json, place: &str) -> Result<(), BadInput> {
    for (section, key) in PAUSES {
        let Some(Json::Number(number)) = json.get(section).and_then(|settings| settings.get(key)) else {
            continue;
        };

        if let Some(ms) = number.as_f64().filter(|&ms| 0.0 < ms && ms < 1.0) {
            let message = format!("{} is not allowed: expected 0, or at least 1 ms", plain(ms));
            return Err(BadInput::new(format!("{place}.{section}.{key}"), message));
        }
    }
    Ok(())
}
