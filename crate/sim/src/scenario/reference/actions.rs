//! Describes the declared actions, and checks that the reader and the writer agree with that.

use std::collections::BTreeSet;

use serde_json::{Value, json};

use crate::json::to_json;
use crate::kv::Op;
use crate::scenario::action::{ACTIONS, Choice, DESCRIPTIONS, Description, Key};
use crate::scenario::{read_action, write_action};

use super::manual_tables::{hold, table};
use super::{known_keys, unmarked};

/// The definitions that only the arguments and the layout refer to.
pub(super) const DEFINITIONS: &str = r##"
    "site": { "type": "string", "minLength": 1, "maxLength": 24 },
    "member": { "type": "string", "pattern": "^[SC][0-9]{1,2}$" },
    "ends": { "type": "array", "items": { "$ref": "#/$defs/site" }, "minItems": 2, "maxItems": 2 },
    "target": { "anyOf": [{ "$ref": "#/$defs/replica" }, { "enum": ["leader", "follower", "any"] }] }"##;

pub(super) fn schema_of_actions() -> String {
    DESCRIPTIONS.iter().map(schema_of_action).collect::<Vec<_>>().join(", ")
}

fn schema_of_action(Description { name, help, keys, .. }: &Description) -> String {
    let mut required = vec!["at_ms", "do"];
    required.extend(keys.iter().filter(|key| key.is_required).map(|key| key.name));

    let mut properties = vec![
        r##""at_ms": { "$ref": "#/$defs/moment" }"##.into(),
        format!(r#""do": {{ "const": "{name}" }}"#),
    ];
    properties.extend(keys.iter().map(|key| format!(r#""{}": {{ {} }}"#, key.name, key.schema)));

    format!(
        r#"{{ "description": {}, "type": "object", "additionalProperties": false, "required": {}, "properties": {{ {} }} }}"#,
        to_json(&unmarked(help.trim_start())),
        to_json(&required),
        properties.join(", ")
    )
}

pub(super) fn table_of_actions() -> String {
    let mut rows = vec![["`do`", "other keys", "what happens"].map(String::from)];

    for Description { name, help, keys, .. } in DESCRIPTIONS {
        let names = |is_required: bool| -> Vec<String> {
            let keys = keys.iter().filter(|key| key.is_required == is_required);
            keys.map(|key| format!("`{}`", key.name)).collect()
        };

        let (mut listed, optional) = (names(true), names(false));
        if !optional.is_empty() {
            listed.push(format!("({})", optional.join(", ")));
        }
        rows.push([format!("`{name}`"), listed.join(", "), help.trim_start().into()]);
    }
    table(&rows)
}

#[test]
fn the_schema_of_exercises_names_the_actions_that_they_can_allow() {
    const EXERCISES: &str = include_str!("../../../../../web/docs/exercise.schema.json");
    let (before, rest) =
        EXERCISES.split_once("\"do\": {\n            \"enum\": [\n").expect("it has a list of them");
    let (_, after) = rest.split_once("\n            ]").expect("the list has an end");
    let names = ACTIONS.iter().filter(|action| action.can_be_allowed);
    let names: Vec<_> = names.map(|action| format!("              \"{}\"", action.name)).collect();
    let list = names.join(",\n");
    let begins = &EXERCISES[before.len()..EXERCISES.len() - rest.len()];
    hold("web/docs/exercise.schema.json", &format!("{before}{begins}{list}\n            ]{after}"));
}

#[test]
fn the_page_lists_the_actions_as_they_are_declared() {
    let offered = DESCRIPTIONS.iter().filter_map(|action| Some((action.name, action.choice?)));
    let mut offered: Vec<_> = offered.collect();
    offered.sort_by_key(|(_, choice)| choice.place);
    let rows = offered.iter().map(|(name, Choice { label, per_replica, .. })| {
        format!("  {name}: {{ label: {}, perReplica: {per_replica} }},\n", to_json(label))
    });
    let text = format!(
        "// Generated from crate/sim/src/scenario/action by `RECORD=1 cargo test --lib reference`.
import type {{ ActionName }} from '../../engine/pkg/raft_playground';

export type {{ ActionName }};

/** The actions that exercises can allow, in the order of the editor. */
// oxfmt-ignore
export const ACTIONS = {{\n{}}};

export const ACTION_NAMES = Object.keys(ACTIONS) as ActionName[];
",
        rows.collect::<String>()
    );
    hold("web/src/lessons/exercise/actions.ts", &text);
}

/// An action with every key that it can have at once.
fn example(Description { name, keys, .. }: &Description) -> Value {
    let mut action = json!({ "do": name });
    for key in *keys {
        action[key.name] = serde_json::from_str(key.example).expect("the example is JSON");
    }

    // These keys depend on others.
    match *name {
        "request" => drop(action.as_object_mut().and_then(|keys| keys.remove("read"))),
        "replace" => action["by"] = json!("S2"),
        "configure" => action["learners"] = json!(["S2"]),
        _ => {}
    }
    action
}

#[test]
fn every_action_is_read_and_written_with_the_arguments_that_it_declares() {
    for action in DESCRIPTIONS.iter().map(example) {
        let read = read_action(&action.to_string(), 2, 1).unwrap_or_else(|bad| panic!("{action}: {bad}"));
        assert_eq!(serde_json::from_str::<Value>(&write_action(&read)).expect("it is JSON"), action);
    }
}

/// A function that `read_by` names could read other keys.
#[test]
fn the_reader_knows_exactly_the_declared_keys() {
    for description in DESCRIPTIONS {
        let ops = if description.name == "request" { Op::NAMES } else { &[""] };

        let mut known = BTreeSet::new();
        for &op in ops {
            let mut action = example(description);
            action["?"] = json!(0);
            if !op.is_empty() {
                action["op"] = json!(op);
            }

            let error =
                read_action(&action.to_string(), 2, 1).expect_err("it has an unknown key").to_string();
            known.extend(known_keys(&error).into_iter().map(String::from));
        }

        let declared = description.keys.iter().map(|key| key.name).chain(["do"]);
        assert_eq!(known, declared.map(String::from).collect(), "{}", description.name);
    }
}

#[test]
fn the_reader_has_the_limits_of_the_schema() {
    for description in DESCRIPTIONS {
        for Key { name, schema, .. } in description.keys {
            let schema: Value = serde_json::from_str(&format!("{{ {schema} }}")).expect("it is JSON");
            let is_accepted = |value: f64| {
                let mut action = example(description);
                action[name] = json!(value);
                read_action(&action.to_string(), 2, 1).is_ok()
            };

            if let Some(min) = schema["minimum"].as_f64() {
                assert!(is_accepted(min) && !is_accepted(min - 1.0), "{}: {name}", description.name);
            }
            if let Some(max) = schema["maximum"].as_f64() {
                assert!(is_accepted(max) && !is_accepted(max * 2.0), "{}: {name}", description.name);
            }
        }
    }
}
