//! Reads and changes nested keys of a scenario's JSON.

use crate::json::Json;
use crate::raft::NodeId;

pub fn get<'a>(json: &'a Json, path: &[&str]) -> Option<&'a Json> {
    path.iter().try_fold(json, |inner, key| inner.get(key))
}

/// Sets a key, and creates the objects on the way to it.
pub fn set(json: &mut Json, path: &[&str], value: Json) {
    let Some((key, rest)) = path.split_first() else {
        *json = value;
        return;
    };

    let mut inner = json.get(key).cloned().unwrap_or(Json::Null);
    set(&mut inner, rest, value);

    let mut all = pairs(Some(json)).to_vec();
    match all.iter_mut().find(|(known, _)| known == key) {
        Some((_, old)) => *old = inner,
        None => all.push(((*key).into(), inner)),
    }
    *json = Json::Object(all);
}

/// Removes a key, and the objects that this leaves empty. Returns whether the key was there.
pub fn remove(json: &mut Json, path: &[&str]) -> bool {
    let (Json::Object(all), Some((key, rest))) = (json, path.split_first()) else { return false };
    let Some(nth) = all.iter().position(|(known, _)| known == key) else { return false };

    if !rest.is_empty() && !remove(&mut all[nth].1, rest) {
        return false;
    }
    if rest.is_empty() || pairs(Some(&all[nth].1)).is_empty() {
        all.remove(nth);
    }
    true
}

/// The items of a list. Anything else has none.
pub fn items(json: Option<&Json>) -> &[Json] {
    if let Some(Json::List(items)) = json { items } else { &[] }
}

/// The keys and values of an object. Anything else has none.
pub fn pairs(json: Option<&Json>) -> &[(String, Json)] {
    if let Some(Json::Object(pairs)) = json { pairs } else { &[] }
}

/// The text of a string. Anything else is empty.
pub fn text(json: Option<&Json>) -> &str {
    if let Some(Json::Text(text)) = json { text } else { "" }
}

pub fn texts(json: Option<&Json>) -> Vec<&str> {
    items(json).iter().map(|item| text(Some(item))).collect()
}

pub fn list_of<T: ToString>(names: impl IntoIterator<Item = T>) -> Json {
    Json::List(names.into_iter().map(|name| Json::Text(name.to_string())).collect())
}

pub fn number(json: Option<&Json>) -> Option<f64> {
    if let Some(Json::Number(number)) = json { number.as_f64() } else { None }
}

/// The replica that a name such as "S3" stands for.
pub fn replica_named(name: &str) -> Option<NodeId> {
    let number: u8 = name.strip_prefix('S')?.parse().ok()?;
    number.checked_sub(1).map(NodeId)
}

/// Replaces the name of each replica in an action. Returns `None` if one has no replacement.
pub fn renamed(json: &Json, replace: &mut dyn FnMut(NodeId) -> Option<NodeId>) -> Option<Json> {
    match json {
        Json::Text(name) => Some(Json::Text(renamed_word(name, replace)?)),
        Json::List(items) => {
            items.iter().map(|item| renamed(item, replace)).collect::<Option<_>>().map(Json::List)
        }
        Json::Object(pairs) => {
            let mut changed = Vec::new();
            for (key, value) in pairs {
                // A client may store the text "S1".
                let is_data = ["key", "value", "expect"].contains(&key.as_str());
                let value = if is_data { value.clone() } else { renamed(value, replace)? };
                changed.push((renamed_word(key, replace)?, value));
            }
            Some(Json::Object(changed))
        }
        other => Some(other.clone()),
    }
}

fn renamed_word(word: &str, replace: &mut dyn FnMut(NodeId) -> Option<NodeId>) -> Option<String> {
    match replica_named(word) {
        Some(id) => Some(replace(id)?.to_string()),
        None => Some(word.into()),
    }
}

/// The replicas that an action names, each once.
pub fn replicas_in(json: &Json) -> Vec<NodeId> {
    let mut found = Vec::new();
    renamed(json, &mut |id| {
        if !found.contains(&id) {
            found.push(id);
        }
        Some(id)
    });
    found
}
