//! Reads the arguments and replies of RPCs whose design we do not know.

use crate::json::{Json, to_json};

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

/// The texts, numbers and flags in a struct and its inner structs, each with its path, such as "Op.Seq".
pub fn leaves(json: &Json) -> Vec<(String, &Json)> {
    let Json::Object(fields) = json else { return Vec::new() };
    let mut all = Vec::new();
    for (name, value) in fields {
        match value {
            Json::Text(_) | Json::Number(_) | Json::Flag(_) => all.push((name.clone(), value)),
            _ => all.extend(leaves(value).into_iter().map(|(path, leaf)| (format!("{name}.{path}"), leaf))),
        }
    }
    all
}

/// Reads a value as the search's Go code writes it: `{Key:x Seq:3}`. That form has no quotes, so a text which looks like
/// a number becomes one.
pub fn from_go_text(text: &str) -> Json {
    read_go_text(text, 0)
}

fn read_go_text(text: &str, depth: usize) -> Json {
    const MAX_DEPTH: usize = 8;
    let inner = text.strip_prefix('{').and_then(|rest| rest.strip_suffix('}'));
    let Some(inner) = inner.filter(|_| depth < MAX_DEPTH) else {
        return match serde_json::from_str(text) {
            Ok(plain @ (Json::Number(_) | Json::Flag(_))) => plain,
            _ => Json::Text(text.into()),
        };
    };

    let mut fields: Vec<(&str, String)> = Vec::new();
    let mut items = Vec::new();
    for word in outer_words(inner) {
        let field = word.split_once(':').filter(|(name, _)| !name.is_empty() && !name.contains('{'));
        match (field, fields.last_mut()) {
            (Some((name, value)), _) => fields.push((name, value.into())),
            // A text may have spaces.
            (None, Some((_, value))) => *value = format!("{value} {word}"),
            (None, None) => items.push(read_go_text(word, depth + 1)),
        }
    }
    if fields.is_empty() && !items.is_empty() {
        return Json::List(items);
    }
    Json::Object(
        fields.iter().map(|(name, value)| ((*name).into(), read_go_text(value, depth + 1))).collect(),
    )
}

/// Splits a text at the spaces that are outside of braces.
fn outer_words(text: &str) -> Vec<&str> {
    let mut words = Vec::new();
    let mut start = 0;
    let mut depth = 0_usize;
    for (at, letter) in text.char_indices() {
        match letter {
            '{' => depth += 1,
            '}' => depth = depth.saturating_sub(1),
            ' ' if depth == 0 => {
                words.push(&text[start..at]);
                start = at + 1;
            }
            _ => {}
        }
    }
    words.push(&text[start..]);
    words.retain(|word| !word.is_empty());
    words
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
        Json::Flag(_) | Json::Number(_) => to_json(json),
    }
}

/// The lab's `Config`, up to 2024.
#[derive(Clone, Copy)]
pub struct Configuration<'a> {
    pub number: u64,
    /// The group of each shard.
    pub shards: &'a Json,
    /// The servers of each group.
    pub groups: &'a Json,
}

pub fn configuration_in(reply: &Json) -> Option<Configuration<'_>> {
    let is_config =
        |_: &str, value: &Json| ["Num", "Shards", "Groups"].iter().all(|name| value.get(name).is_some());
    let config = find_field(reply, &is_config)?;
    let number = number_of(config.get("Num")?).filter(|&number| number > 0)?;
    Some(Configuration { number, shards: config.get("Shards")?, groups: config.get("Groups")? })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_text_of_a_go_value_is_read_with_its_structure() {
        for (text, json) in [
            ("{Key:x Seq:3 Done:true}", r#"{"Key":"x","Seq":3,"Done":true}"#),
            ("{Err:wrong leader Value:}", r#"{"Err":"wrong leader","Value":""}"#),
            ("{Id:-7 Req:{Value:v1; Seen:{1 2}}}", r#"{"Id":-7,"Req":{"Value":"v1;","Seen":[1,2]}}"#),
            ("{", r#""{""#),
        ] {
            assert_eq!(to_json(&from_go_text(text)), json);
        }
    }
}
