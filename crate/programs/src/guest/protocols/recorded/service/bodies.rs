//! Reads the arguments and replies of RPCs whose design we do not know.

use crate::scenario::{Json, written};

/// The first field, at any depth, that passes a test of its name and value.
pub fn find_field<'a>(json: &'a Json, fits: &dyn Fn(&str, &Json) -> bool) -> Option<&'a Json> {
    let search =
        |name: &str, value: &'a Json| if fits(name, value) { Some(value) } else { find_field(value, fits) };
    match json {
        Json::Object(fields) => fields.iter().find_map(|(name, value)| search(name, value)),
        Json::List(items) => items.iter().find_map(|item| search("", item)),
        _ => None,
    }
}

pub fn text_of(json: &Json) -> Option<&str> {
    if let Json::Text(text) = json { Some(text) } else { None }
}

pub fn number_of(json: &Json) -> Option<u64> {
    if let Json::Number(number) = json { number.as_u64() } else { None }
}

/// Whether a field has this text. The recorder leaves out the middle of a long one.
pub fn has_text(json: &Json, wanted: &str) -> bool {
    let is_same = |text: &str| {
        text == wanted
            || text.split_once('…').is_some_and(|(start, end)| {
                !start.is_empty() && wanted.starts_with(start) && wanted.ends_with(end)
            })
    };
    find_field(json, &|_, value| text_of(value).is_some_and(is_same)).is_some()
}

/// Whether a name has one of these words, however it is capitalized or separated.
pub fn says(name: &str, words: &[&str]) -> bool {
    let plain = name.to_ascii_lowercase().replace(['_', ' ', '-'], "");
    words.iter().any(|word| plain.contains(word))
}

pub const NOT_LEADER: [&str; 2] = ["wrongleader", "notleader"];

/// The error that a reply spells out, for when the recorder has not seen its constant.
pub fn error_in(reply: &Json) -> Option<String> {
    if find_field(reply, &|name, value| *value == Json::Flag(true) && says(name, &NOT_LEADER)).is_some() {
        return Some("WrongLeader".into());
    }
    let code = find_field(reply, &|name, value| says(name, &["err"]) && text_of(value).is_some());
    text_of(code?).filter(|text| !text.is_empty() && !text.eq_ignore_ascii_case("ok")).map(String::from)
}

/// As Go prints a value with `%+v`, but without empty fields.
pub fn go_text(json: &Json) -> String {
    match json {
        Json::Text(text) => text.clone(),
        Json::Null => String::new(),
        Json::List(items) => format!("[{}]", Vec::from_iter(items.iter().map(go_text)).join(" ")),
        Json::Object(fields) => {
            let texts = fields.iter().map(|(name, value)| (name, go_text(value)));
            let filled = texts.filter(|(_, text)| !["", "{}", "[]", "0 bytes"].contains(&text.as_str()));
            format!("{{{}}}", Vec::from_iter(filled.map(|(name, text)| format!("{name}:{text}"))).join(" "))
        }
        Json::Flag(_) | Json::Number(_) => written(json),
    }
}

/// The number of the lab's `Config` in a reply, and the group of each shard.
pub fn configuration_in(reply: &Json) -> Option<(u64, &Json)> {
    let is_config =
        |_: &str, value: &Json| ["Num", "Shards", "Groups"].iter().all(|name| value.get(name).is_some());
    let config = find_field(reply, &is_config)?;
    Some((number_of(config.get("Num")?).filter(|&number| number > 0)?, config.get("Shards")?))
}
