//! Converts values between JavaScript and Rust. The debugger's module includes this file too.

use serde::Serialize;
use serde::de::DeserializeOwned;
use tsify::{Ts, Tsify};
use wasm_bindgen::prelude::*;

use crate::json::{BadInput, Json, JsonCursor, plain};

/// Converts a value to a JavaScript object.
pub(crate) fn shown<T: Tsify + Serialize>(view: &T) -> Result<Ts<T>, JsValue> {
    view.into_ts().map_err(|_| JsError::new("JavaScript is out of memory").into())
}

/// A JavaScript value as JSON. A string is taken to be JSON already.
///
/// Objects go through `JSON.stringify` so that they are read exactly like files: keys that are `undefined` do not
/// count, and errors have the same places. A value that cannot be written gives a text that every reader refuses.
pub(crate) fn json_text(value: &JsValue) -> String {
    let text = value.as_string().or_else(|| js_sys::JSON::stringify(value).ok()?.as_string());
    text.unwrap_or_else(|| "undefined".into())
}

/// A JavaScript value for the readers of scenario files.
pub(crate) fn json(value: &JsValue) -> Result<Json, JsValue> {
    Json::parse_any_length(&json_text(value)).map_err(refusal)
}

/// Reads an object. The places of errors begin with `name`.
pub(crate) fn object<T: Tsify + DeserializeOwned>(value: &Ts<T>, name: &'static str) -> Result<T, JsValue> {
    JsonCursor::root(&json(&value.js_value())?, name).derived().map_err(refusal)
}

/// Reads a value that the core itself has written, perhaps in another worker.
pub(crate) fn internal<T: Tsify + DeserializeOwned>(value: &Ts<T>) -> Result<T, JsValue> {
    serde_json::from_str(&json_text(&value.js_value())).map_err(|error| bad("value", error.to_string()))
}

/// Reads a string that names a variant of an enum.
pub(crate) fn variant<T: Tsify + DeserializeOwned>(value: &Ts<T>, name: &'static str) -> Result<T, JsValue> {
    let word = value.js_value().as_string().map_or(Json::Null, Json::Text);
    JsonCursor::root(&word, name).derived().map_err(refusal)
}

/// Reads a JavaScript number as an integer from 0 to 2^53 − 1.
pub(crate) fn whole(number: f64, place: &str) -> Result<u64, JsValue> {
    let fits = number.fract() == 0.0 && (0.0..9_007_199_254_740_992.0).contains(&number);
    if fits {
        Ok(number as u64)
    } else {
        Err(bad(place, format!("{} is not a whole number from 0 to 2^53 − 1", plain(number))))
    }
}

pub(crate) fn bad(place: &str, message: String) -> JsValue {
    refusal(BadInput::new(place.into(), message))
}

/// What JavaScript catches: a plain object with `place` and `message`.
#[allow(clippy::needless_pass_by_value, reason = "it stands in map_err")]
pub(crate) fn refusal(bad: BadInput) -> JsValue {
    serde_wasm_bindgen::to_value(&bad).unwrap_or(JsValue::NULL)
}
