//! Checks that `web/docs/scenarios.md` and `web/docs/scenario.schema.json` match the declared settings and
//! cover everything that the reader knows.

use crate::json::{Json, plain, to_json};
use crate::kv::Op;
use crate::scenario::settings::{HELP, Kind, ROWS, Value as Setting, can_change};
use crate::scenario::{Defense, Scenario};

use super::actions::{DEFINITIONS, schema_of_actions, table_of_actions};
use super::manual_tables::{hold, table, with_table};
use super::{known_keys, unmarked};

const REFERENCE: &str = include_str!("../../../../../web/docs/scenarios.md");

/// Scenario keys other than settings, each with its default, description and schema.
const BEFORE_SETTINGS: [[&str; 4]; 15] = [
    ["title", "", "a short name, shown in the menu", r#"{ "type": "string", "maxLength": 200 }"#],
    ["about", "", "a sentence or two on what to look at", r#"{ "type": "string", "maxLength": 2000 }"#],
    [
        "section",
        "",
        "the section of the paper or the dissertation that it shows",
        r#"{ "type": "string", "maxLength": 60 }"#,
    ],
    [
        "shows",
        "",
        "a [predicate](predicates.md) for what the scenario shows, which becomes true during its run",
        r#"{ "type": "string" }"#,
    ],
    [
        "captions",
        "none",
        "up to 50 short texts; each appears on the stage at its moment",
        r##"{ "type": "array", "maxItems": 50, "items": { "type": "object", "additionalProperties": false,
            "required": ["text"], "oneOf": [{ "required": ["at_ms"] }, { "required": ["when"] }],
            "properties": { "text": { "type": "string", "maxLength": 280 }, "at_ms": { "$ref": "#/$defs/moment" },
            "when": { "type": "string" } } } }"##,
    ],
    ["captions[].text", "required", "up to 280 characters", ""],
    ["captions[].at_ms", "`when`", "when it appears", ""],
    [
        "captions[].when",
        "`at_ms`",
        "the predicate that makes it appear, at the first event after which it holds",
        "",
    ],
    [
        "view",
        "ring",
        "how the page first shows the replicas: ring, or table to line up their logs",
        r#"{ "enum": ["ring", "table"] }"#,
    ],
    [
        "replicas",
        "5",
        "the number of replicas, 1 to 21: S1, S2 and so on",
        r#"{ "type": "integer", "minimum": 1, "maximum": 21 }"#,
    ],
    [
        "voters",
        "all",
        "the initial voters: `[\"S1\", \"S2\", \"S3\"]`, or 3 for the first three. The others wait to be added",
        r##"{ "anyOf": [{ "$ref": "#/$defs/replicas" }, { "type": "integer", "minimum": 1, "maximum": 21 },
            { "type": "null" }] }"##,
    ],
    [
        "clients",
        "1",
        "the number of clients, 0 to 26: C1, C2 and so on",
        r#"{ "type": "integer", "minimum": 0, "maximum": 26 }"#,
    ],
    [
        "seed",
        "1",
        "a whole number that decides everything random in the run",
        r#"{ "type": "integer", "minimum": 0, "maximum": 9007199254740991 }"#,
    ],
    [
        "end_ms",
        "never",
        "when the run is over",
        r##"{ "anyOf": [{ "$ref": "#/$defs/moment" }, { "type": "null" }] }"##,
    ],
    [
        "actions",
        "none",
        "what happens when ([below](#actions))",
        r##"{ "type": "array", "maxItems": 100000, "items": { "$ref": "#/$defs/action" } }"##,
    ],
];

/// The key listed right before the replica settings.
const RULES_OFF: [&str; 4] = [
    "rules_off",
    "none",
    "the names of the [rules](../../crate/raft/src/raft/rule.rs) that are switched off: `[\"CommitOnlyCurrentTerm\"]`",
    r#"{ "type": "array", "items": { "type": "string" } }"#,
];

/// The keys that stand between the rules and the settings.
const FURTHER: [[&str; 4]; 7] = [
    [
        "defences_off",
        "none",
        "the names of the [defenses](#pauses-clocks-and-disks) that are switched off: `[\"MonotonicClock\"]`",
        r#"{ "type": "array", "items": { "type": "string" } }"#,
    ],
    [
        "start_with_sessions",
        "false",
        "whether each client already has the session that `asking.sessions` needs. These sessions never expire",
        r#"{ "type": "boolean" }"#,
    ],
    [
        "revision",
        "6",
        "the [revision](#revisions) of the simulation. The default is always the newest",
        r#"{ "type": "integer", "minimum": 1, "maximum": 6 }"#,
    ],
    [
        "regions",
        "none",
        "up to 8 [regions](#regions-and-links), each with its replicas and clients",
        r##"{ "type": "object", "maxProperties": 8,
            "additionalProperties": { "type": "array", "items": { "$ref": "#/$defs/member" } } }"##,
    ],
    [
        "links",
        "none",
        "the [links](#regions-and-links) that have their own one-way `latency_ms` or `loss`",
        r##"{ "type": "array", "items": { "type": "object", "additionalProperties": false, "required": ["between"],
            "properties": { "between": { "$ref": "#/$defs/ends" },
            "latency_ms": { "$ref": "#/$defs/tuning/network/properties/latency_ms" },
            "loss": { "type": "number", "minimum": 0, "maximum": 1 } } } }"##,
    ],
    [
        "election_timeout_ms_of",
        "none",
        "different election timeouts for some regions or replicas: `{ \"East\": [600, 900] }`",
        r##"{ "type": "object",
            "additionalProperties": { "$ref": "#/$defs/tuning/raft/properties/election_timeout_ms" } }"##,
    ],
    [
        "first_leader",
        "none",
        "the region or replica that starts the first election. The others wait long enough for it to win",
        r##"{ "$ref": "#/$defs/site" }"##,
    ],
];

/// The keys that can replace the workload settings.
const CS3700: [[&str; 4]; 7] = [
    [
        "workload.course",
        "none",
        "the workload of the [CS 3700 tests](course-tests.md), instead of `rate` and `gets`. It has these keys:",
        "",
    ],
    [
        "workload.course.requests",
        "required",
        "how many requests",
        r#"{ "type": "integer", "minimum": 0, "maximum": 900000 }"#,
    ],
    [
        "workload.course.mix",
        "required",
        "the share of gets among them, 0 to 1",
        r#"{ "type": "number", "minimum": 0, "maximum": 1 }"#,
    ],
    [
        "workload.course.start_wait_ms",
        "required",
        "when the first request is sent",
        r##"{ "$ref": "#/$defs/moment" }"##,
    ],
    [
        "workload.course.lifetime_ms",
        "required",
        "the time over which requests are spread",
        r##"{ "$ref": "#/$defs/moment" }"##,
    ],
    [
        "workload.course.max_packets",
        "required",
        "the number of messages between replicas that ends the run",
        r#"{ "type": "integer", "minimum": 0, "maximum": 900000 }"#,
    ],
    [
        "workload.course.version",
        "2",
        "which version of our [imitation of the grader](course-tests.md) runs. Version 2 is more exact. \
         Version 1 keeps older saved runs the same",
        r#"{ "enum": [1, 2] }"#,
    ],
];

/// The default of each setting.
fn defaults() -> impl Iterator<Item = Setting> {
    Scenario::default().values().into_iter()
}

fn table_of_settings() -> String {
    let cells = |[key, usual, what, _]: &[&str; 4]| [format!("`{key}`"), (*usual).into(), (*what).into()];
    let settings = ROWS.iter().zip(HELP).zip(defaults()).map(|((row, help), usual)| {
        let usual = if let Kind::Disks = row.kind { "none".into() } else { usual.to_string() };
        [format!("`{}.{}`", row.section, row.key), usual, help.trim_start().into()]
    });
    let mut rows = vec![["key", "default", "meaning"].map(String::from)];
    rows.extend(BEFORE_SETTINGS.iter().map(cells));
    rows.push(cells(&RULES_OFF));
    rows.extend(FURTHER.iter().map(cells));
    rows.extend(settings);
    rows.extend(CS3700.iter().map(cells));
    table(&rows)
}

/// A key with its schema and description.
fn described(key: &str, schema: &str, what: &str) -> String {
    let said = to_json(&unmarked(what.trim_start()));
    let schema = schema.strip_suffix('}').expect("it is an object");
    format!("{}: {schema}, \"description\": {said} }}", to_json(key))
}

fn schema_of(kind: Kind) -> String {
    let ((min, max), plain) = (kind.limits().unwrap_or_default(), |number| plain(number));
    let number = format!(r#""type": "number", "minimum": {}, "maximum": {}"#, plain(min), plain(max));
    match kind {
        Kind::Flag => r#""type": "boolean""#.into(),
        Kind::Whole(..) => number.replace("number", "integer"),
        Kind::Time(..) | Kind::Share | Kind::Rate(_) => number,
        Kind::Range(..) => {
            format!(r#""type": "array", "items": {{ {number} }}, "minItems": 2, "maxItems": 2"#)
        }
        Kind::Way => r#""enum": ["log", "read_index", "lease"]"#.into(),
        Kind::Disks => {
            r#""type": "object", "additionalProperties": { "type": "number", "minimum": 0 }"#.into()
        }
    }
}

/// The schema of an object that holds settings, and maybe more.
fn schema_of_section(section: &str, more: &[String]) -> String {
    let settings = ROWS.iter().zip(HELP).zip(defaults()).filter(|((row, _), _)| row.section == section);
    let settings = settings.map(|((row, help), usual)| {
        let usual = usual.to_string();
        let usual = if usual.is_empty() { usual } else { format!(", \"default\": {usual}") };
        described(row.key, &format!("{{ {}{usual} }}", schema_of(row.kind)), help)
    });
    let all: Vec<_> = more.iter().cloned().chain(settings).collect();
    format!(
        r#""{section}": {{ "type": "object", "additionalProperties": false, "properties": {{ {} }} }}"#,
        all.join(", ")
    )
}

/// The schema of the settings that a tuning can change. A missing key means no change, so there are no
/// defaults.
fn schema_of_settings_change(section: &str) -> String {
    let rows = ROWS.iter().enumerate().filter(|(_, row)| row.section == section);
    let changes = rows.filter(|&(nth, row)| can_change(nth) || matches!(row.kind, Kind::Disks));
    let settings: Vec<_> = changes
        .map(|(_, row)| match row.kind {
            Kind::Disks => {
                let time = r#"{ "type": ["number", "null"], "minimum": 0 }"#;
                format!(r#""{}": {{ "type": "object", "additionalProperties": {time} }}"#, row.key)
            }
            kind => format!(r#""{}": {{ {} }}"#, row.key, schema_of(kind)),
        })
        .collect();
    format!(
        r#""{section}": {{ "type": "object", "additionalProperties": false, "properties": {{ {} }} }}"#,
        settings.join(", ")
    )
}

fn schema() -> String {
    let plain = BEFORE_SETTINGS.iter().chain([&RULES_OFF]).chain(&FURTHER).filter(|row| !row[3].is_empty());
    let mut keys: Vec<_> = plain.map(|[key, _, what, schema]| described(key, schema, what)).collect();
    let cs3700: Vec<_> = CS3700[1..]
        .iter()
        .map(|[key, _, what, schema]| described(key.trim_start_matches("workload.course."), schema, what))
        .collect();
    let cs3700 = format!(
        r#"{{ "type": "object", "additionalProperties": false,
            "required": ["requests", "mix", "start_wait_ms", "lifetime_ms", "max_packets"],
            "properties": {{ {} }} }}"#,
        cs3700.join(", ")
    );
    let cs3700 =
        described("course", &cs3700, "the workload of the course's tests, in the place of both others");
    for section in ["raft", "network", "disk", "asking"] {
        keys.push(schema_of_section(section, &[]));
    }
    keys.push(schema_of_section("workload", &[cs3700]));
    let text = format!(
        r##"{{
            "$schema": "https://json-schema.org/draft/2020-12/schema",
            "title": "A scenario of Raft Playground",
            "type": "object",
            "additionalProperties": false,
            "properties": {{ "$schema": {{ "type": "string" }}, {} }},
            "$defs": {{
                "moment": {{ "type": "number", "minimum": 0, "maximum": 1000000000, "description": "In ms of virtual time." }},
                "replica": {{ "type": "string", "pattern": "^S[0-9]{{1,2}}$" }},
                "replicas": {{ "type": "array", "items": {{ "$ref": "#/$defs/replica" }}, "uniqueItems": true }},
                {DEFINITIONS},
                "op": {{ "enum": {:?} }},
                "action": {{ "oneOf": [{}] }},
                "tuning": {{ {} }}
            }}
        }}"##,
        keys.join(", "),
        Op::NAMES,
        schema_of_actions(),
        ["raft", "network", "disk", "asking", "workload"].map(schema_of_settings_change).join(", ")
    );
    let json = Json::parse(&text).unwrap_or_else(|bad| panic!("{bad}\n{text}"));
    serde_json::to_string_pretty(&json).expect("it can be written") + "\n"
}

/// The expected text of the reference.
fn reference() -> String {
    let settings = with_table(REFERENCE, "key", &table_of_settings());
    with_table(&settings, "`do`", &table_of_actions())
}

#[test]
fn the_reference_matches_the_declared_settings_and_actions() {
    hold("web/docs/scenarios.md", &reference());
}

#[test]
fn the_scenario_schema_matches_the_declared_settings_and_actions() {
    hold("web/docs/scenario.schema.json", &schema());
}

/// The row of the reference that begins with this name.
fn row(name: &str) -> String {
    let (reference, beginning) = (reference(), format!("| `{name}` "));
    let row = reference.lines().find(|line| line.starts_with(&beginning));
    row.unwrap_or_else(|| panic!("scenarios.md has no row for `{name}`")).into()
}

#[test]
fn the_reference_lists_every_setting() {
    let whole_cs3700 =
        r#"{"max_packets": 1, "requests": 1, "mix": 0, "start_wait_ms": 0, "lifetime_ms": 1, "?": 0}"#;
    for (within, text) in [
        ("", r#"{"?": 0}"#),
        ("raft.", r#"{"raft": {"?": 0}}"#),
        ("network.", r#"{"network": {"?": 0}}"#),
        ("disk.", r#"{"disk": {"?": 0}}"#),
        ("asking.", r#"{"asking": {"?": 0}}"#),
        ("workload.", r#"{"workload": {"?": 0}}"#),
        ("workload.course.", &format!(r#"{{"workload": {{"course": {whole_cs3700}}}}}"#)),
        ("captions[].", r#"{"captions": [{"at_ms": 0, "text": "", "?": 0}]}"#),
    ] {
        let said = Scenario::read(text).expect_err("it has an unknown key").to_string();
        for key in known_keys(&said).into_iter().filter(|&key| key != "$schema") {
            // An object is listed by its keys.
            let keys_within = format!("| `{key}.");
            if !reference().lines().any(|line| line.starts_with(&keys_within)) {
                row(&format!("{within}{key}"));
            }
        }
    }
}

#[test]
fn the_reference_names_every_defense() {
    for defense in Defense::ALL {
        assert!(REFERENCE.contains(&format!("`{defense:?}`")), "{defense:?}");
    }
}

#[test]
fn the_reference_names_every_operation() {
    for name in Op::NAMES {
        assert!(
            row("request").contains(&format!("{name:?}")),
            "describe {name} at `request` in scenario/action/declarations.rs"
        );
    }
}
