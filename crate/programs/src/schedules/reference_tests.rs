//! Generates the tables of `web/docs/checks.md`: all rule IDs, targeted schedules and invariants.

use serde::de::DeserializeOwned;

use crate::check::Invariant;
use crate::manual_tables::{hold, table, with_table};
use crate::observe::visibility::Need;
use crate::raft::Rule;
use crate::rules::list::{MonitorRule, RULES};

use super::cases::Case;

/// Every variant of an enum, with its name in JSON. serde lists them when it rejects a name, so none can be forgotten.
fn variants<T: DeserializeOwned>() -> Vec<(String, T)> {
    let read = |name: &str| serde_json::from_value::<T>(name.into());
    let error = read("").err().expect("no variant has an empty name").to_string();
    let (_, names) = error.split_once("expected one of ").expect("serde lists the variants");
    let variant = |name: &str| (name.into(), read(name.trim_matches('`')).expect("serde has listed it"));
    names.split(", ").map(variant).collect()
}

fn with_rows<const COLUMNS: usize>(
    page: &str,
    head: [&str; COLUMNS],
    rows: impl Iterator<Item = [String; COLUMNS]>,
) -> String {
    let all = Vec::from_iter(std::iter::once(head.map(String::from)).chain(rows));
    with_table(page, head[0], &table(&all))
}

fn row_of_rule((id, rule): (String, MonitorRule)) -> [String; 3] {
    let listed = RULES.iter().find(|listed| listed.rule == rule).expect("every rule is in RULES");
    let variables = listed.needs.iter().filter_map(|need| match need {
        Need::Variable(meaning) => Some(meaning.name()),
        _ => None,
    });
    [id, listed.title.into(), Vec::from_iter(variables).join(", ")]
}

#[test]
fn the_reference_lists_every_rule_and_targeted_schedule() {
    let page = include_str!("../../../../web/docs/checks.md");
    let rules = variants().into_iter().map(row_of_rule);
    let page = with_rows(page, ["Rule ID", "What it checks", "Variables needed"], rules);

    let cases = variants::<Case>().into_iter().map(|(id, case)| [id, case.recipe().title.into()]);
    let page = with_rows(&page, ["Schedule", "Situation"], cases);

    let built_in = Rule::ALL
        .iter()
        .map(|rule| [format!("`{}`", rule.name()), rule.section().into(), rule.reason().into()]);
    let page = with_rows(&page, ["Built-in rule", "Section", "Why it matters"], built_in);

    let invariants = Invariant::ALL.iter().map(|one| [format!("`{}`", one.name()), one.statement().into()]);
    hold("web/docs/checks.md", &with_rows(&page, ["Invariant", "Statement"], invariants));
}
