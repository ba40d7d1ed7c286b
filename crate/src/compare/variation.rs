//! Reads `KEY=A,B`: the thing that varies, and its values.

use serde_json::Number;

use crate::json::{BadInput, Json, plain, to_json};

/// More curves than this cannot be told apart.
const MAX_VALUES: usize = 8;

const MAX_LENGTH: usize = 400;

#[derive(Debug)]
pub struct Variation {
    pub key: String,
    pub values: Vec<Json>,
}

pub fn refuse(message: impl Into<String>) -> BadInput {
    BadInput::new("vary".into(), message.into())
}

impl Variation {
    pub fn read(text: &str) -> Result<Self, BadInput> {
        if text.len() > MAX_LENGTH {
            return Err(refuse(format!("the text is too long: at most {MAX_LENGTH} characters")));
        }
        let Some((key, list)) = text.split_once('=').filter(|(key, _)| !key.trim().is_empty()) else {
            return Err(refuse("expected a key and its values, such as replicas=3,5"));
        };

        let key = key.trim();
        let mut values = Vec::new();
        for word in list.split([',', ';', '，']).map(str::trim).filter(|word| !word.is_empty()) {
            let value = read_value(key, word)?;
            if values.contains(&value) {
                return Err(refuse(format!("{word} is given twice")));
            }
            values.push(value);
        }

        if !(1..=MAX_VALUES).contains(&values.len()) {
            return Err(refuse(format!("expected 1 to {MAX_VALUES} values, separated by commas")));
        }
        Ok(Self { key: key.into(), values })
    }
}

/// What a key's numbers mean.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Quantity {
    TimeRange,
    Time,
    Share,
    Other,
}

impl Quantity {
    pub fn of(key: &str) -> Self {
        if ["election_timeout_ms", "latency_ms", "range_ms"].iter().any(|name| key.contains(name)) {
            Self::TimeRange
        } else if key.contains("_ms") {
            Self::Time
        } else if ["loss", "duplication", "gets"].iter().any(|name| key.ends_with(name)) {
            Self::Share
        } else {
            Self::Other
        }
    }

    pub const fn is_time(self) -> bool {
        matches!(self, Self::TimeRange | Self::Time)
    }
}

/// Whatever is no flag, number or range stays text. The scenario's reader then says whether that is allowed.
fn read_value(key: &str, word: &str) -> Result<Json, BadInput> {
    match word.to_ascii_lowercase().as_str() {
        "true" | "on" | "yes" => return Ok(Json::Flag(true)),
        "false" | "off" | "no" => return Ok(Json::Flag(false)),
        _ => {}
    }
    if matches!(word.as_bytes(), [b'0', b'0'..=b'9', ..]) {
        return Err(refuse("commas separate the values, so write numbers without them: 1000, or 0.05"));
    }

    let quantity = Quantity::of(key);
    let bare = if quantity.is_time() { word.trim_end_matches("ms") } else { word };

    let value = match (quantity, word.strip_suffix('%')) {
        (Quantity::Share, Some(percent)) => read_number(&format!("{}e-2", percent.trim())),
        (Quantity::TimeRange, _) => {
            let (min, max) = bare.split_once(['-', '–']).unwrap_or((bare, bare));
            let Some((min, max)) = read_number(min).zip(read_number(max)) else {
                return Err(refuse(format!("{word} is not allowed: expected milliseconds, such as 150-300")));
            };
            Some(Json::List(vec![min, max]))
        }
        _ => read_number(bare),
    };
    Ok(value.unwrap_or_else(|| Json::Text(word.into())))
}

fn read_number(text: &str) -> Option<Json> {
    text.trim().parse().ok().filter(|number: &f64| number.is_finite()).map(json_number)
}

/// Whole numbers have one form, so that equal values compare as equal.
pub fn json_number(number: f64) -> Json {
    if number.fract() == 0.0 && number.abs() < 1e15 {
        return Json::Number((number as i64).into());
    }
    Number::from_f64(number).map_or(Json::Null, Json::Number)
}

/// A value as people type it: "150-300", "5%", "on".
pub fn typed(key: &str, value: &Json) -> String {
    match value {
        Json::Flag(on) => if *on { "on" } else { "off" }.into(),
        Json::Text(text) => text.clone(),
        Json::Number(number) if Quantity::of(key) == Quantity::Share => {
            format!("{}%", plain((number.as_f64().unwrap_or_default() * 1e8).round() / 1e6))
        }
        Json::List(ends) if ends.len() == 2 && ends[0] == ends[1] => to_json(&ends[0]),
        Json::List(ends) if ends.len() == 2 => format!("{}-{}", to_json(&ends[0]), to_json(&ends[1])),
        Json::Null => "the common value".into(),
        other => to_json(other),
    }
}

/// A value with its unit: "150–300 ms".
pub fn shown(key: &str, value: &Json) -> String {
    let text = typed(key, value);

    if Quantity::of(key).is_time() && matches!(value, Json::Number(_) | Json::List(_)) {
        format!("{} ms", text.replace('-', "–"))
    } else if key.ends_with("workload.rate") {
        format!("{text} per second")
    } else if key == "replicas" || key == "clients" {
        format!("{text} {}", if text == "1" { key.trim_end_matches('s') } else { key })
    } else {
        text
    }
}

/// The index of the action that a key varies.
pub fn varied_action(key: Option<&str>) -> Option<usize> {
    key?.strip_prefix("actions.")?.split('.').next()?.parse().ok()
}
