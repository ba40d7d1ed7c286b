//! Says when a search may have answered another question than the author meant to ask.

use serde::Serialize;

use super::rules::Rules;
use super::rules::coverage::Comparison;
use super::rules::expression::Variable;
use super::rules::lines::{Definition, LINES};
use super::search::walk::MAX_NEW_ENTRIES;

#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
pub struct WhatIfWarning {
    pub kind: WhatIfWarningKind,
    pub line: &'static str,
    pub text: String,
    /// The whole change, as the author probably meant it.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub suggestion: Option<String>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
#[serde(rename_all = "kebab-case")]
pub enum WhatIfWarningKind {
    NeverTrue,
    AlwaysTrue,
    NeverDiffers,
    NeverReached,
}

/// Reads the coverage that a search has left in `rules`.
pub fn warnings(rules: &Rules) -> Vec<WhatIfWarning> {
    LINES.iter().flat_map(|line| about_line(rules, line)).collect()
}

fn about_line(rules: &Rules, line: &Definition) -> Vec<WhatIfWarning> {
    let rule = rules.get(line.line);
    let Some((_, typed)) = &rule.changed else { return Vec::new() };
    let name = line.name;
    let warning = |kind, text| WhatIfWarning { kind, line: name, text, suggestion: None };
    if !rule.coverage.was_reached.get() {
        let text = format!("No run got as far as {name}, so the answer says nothing about that line.");
        return vec![warning(WhatIfWarningKind::NeverReached, text)];
    }

    // The card's own alternatives mean what their sentences say.
    let mut warnings = Vec::new();
    if !line.alternatives.iter().any(|(_, expression)| expression == typed) {
        let constant = rule.coverage.comparisons.iter().filter(|one| !one.typed.has_varied());
        warnings.extend(constant.map(|one| about_comparison(rules, line, typed, one)));
    }

    if !rule.coverage.has_differed() {
        let mut text = format!("{name} never decided differently from Raft in any run.");
        if warnings.is_empty() {
            text += " It may amount to Raft's own rule here, or differ only in a longer or rarer run.";
        }
        warnings.push(warning(WhatIfWarningKind::NeverDiffers, text));
    }
    warnings
}

fn about_comparison(rules: &Rules, line: &Definition, typed: &str, comparison: &Comparison) -> WhatIfWarning {
    let (kind, how_often) = if comparison.typed.was_true.get() {
        (WhatIfWarningKind::AlwaysTrue, "always")
    } else {
        (WhatIfWarningKind::NeverTrue, "never")
    };
    let mut text = format!("In {}, \"{}\" was {how_often} true.", line.name, &typed[comparison.span.clone()]);

    let mut suggestion = None;
    if let Some((misreading, outcomes)) = &comparison.meant
        && outcomes.has_varied()
    {
        text += &format!(" {} Did you mean \"{}\"?", misreading.convention, misreading.replacement);

        let mut corrected = typed.to_owned();
        corrected.replace_range(comparison.span.clone(), &misreading.replacement);
        let change = format!("{}\n{} = {corrected}", rules.change(), line.name);
        suggestion = Rules::read(&change).ok().map(|rules| rules.change());
    } else if needs_long_log(comparison) {
        text += &format!(
            " The search's runs have logs of up to {MAX_NEW_ENTRIES} entries, so try a smaller number."
        );
    }
    WhatIfWarning { kind, line: line.name, text, suggestion }
}

fn needs_long_log(comparison: &Comparison) -> bool {
    let condition = &comparison.typed.condition;
    let counts_entries =
        condition.reads(Variable::Entries) || Variable::INDEXES.iter().any(|&index| condition.reads(index));
    counts_entries && condition.parts().iter().any(|part| part.constant() >= Some(MAX_NEW_ENTRIES))
}
