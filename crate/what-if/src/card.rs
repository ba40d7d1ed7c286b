//! The rule card: the lines grouped as in Figure 2, the words they can use, and the model's assumptions.

use serde::Serialize;

use super::model::moves::{MAX_MOVES, VERSION};
use super::model::state::{HIGHEST_VALUE, LONGEST_LOG};
use super::rules::LONGEST_CHANGE;
use super::rules::expression::{CONSTANTS, FUNCTIONS, KEYWORDS, Type, Variable};
use super::rules::lines::{Definition, LINES};
use super::rules::parse::{LARGEST_NUMBER, LONGEST_EXPRESSION, MAX_NESTING};

pub const ASSUMPTIONS: [&str; 6] = [
    "This is the paper's Figure 2 on 3, 4 and 5 replicas, without no-op entries, pre-votes, reads, \
     snapshots or membership changes.",
    "Disks store everything at once, and lose only what a restart rule drops. A replica handles one message \
     at a time.",
    "Any message can be lost. Up to three at a time can be held, and arrive late or more than once.",
    "A leader may send fewer entries than a follower lacks, or none.",
    "The search tries random runs with logs of up to six entries, so it can miss a rare or long run.",
    "A cluster is stuck if a running replica applies no new command in 20 seconds on a perfect network, \
     although a client keeps writing, up to 16 entries per log.",
];

/// How the names of a section's lines start, its title, and what cannot be changed there.
const SECTIONS: [(&str, &str, &str); 10] = [
    ("restart.", "After a restart", "Come back as a follower, and apply your log from the start."),
    ("newer.", "On seeing a later term", "The last three rules apply only if you adopt the term."),
    ("timeout.", "On an election timeout", "A candidate sends RequestVote. A leader never times out."),
    ("vote.", "On RequestVote", "Grant the vote if the first three conditions all hold."),
    ("tally.", "Counting votes", "A candidate counts each voter once."),
    ("elected.", "On becoming leader", "Track nextIndex and matchIndex for each follower."),
    ("send.", "Sending AppendEntries", "The entries start at the follower's nextIndex."),
    ("append.", "On AppendEntries", "A candidate yields to the leader. Append the entries that you lack."),
    ("reply.", "On an AppendEntries reply", "After a success, nextIndex becomes matchIndex + 1."),
    ("leader.", "Committing", "Committing an entry commits all before it. Replicas apply them in order."),
];

#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
pub struct WhatIfCard {
    version: u32,
    sections: Vec<WhatIfSection>,
    words: Vec<WhatIfWord>,
    assumptions: Vec<&'static str>,
    limits: String,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
pub struct WhatIfSection {
    title: &'static str,
    /// What happens here and cannot be changed.
    fixed: &'static str,
    lines: Vec<WhatIfLine>,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
pub struct WhatIfLine {
    name: &'static str,
    sentence: &'static str,
    expression: &'static str,
    paper: &'static str,
    /// The names of the words that this line can use.
    words: Vec<&'static str>,
    alternatives: Vec<WhatIfAlternative>,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
pub struct WhatIfAlternative {
    sentence: &'static str,
    expression: &'static str,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
pub struct WhatIfWord {
    name: &'static str,
    kind: WhatIfWordKind,
    meaning: &'static str,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
#[serde(rename_all = "lowercase")]
pub enum WhatIfWordKind {
    Variable,
    Constant,
    Function,
    Keyword,
}

pub fn card() -> WhatIfCard {
    let sections = SECTIONS.map(|(prefix, title, fixed)| {
        let lines = LINES.iter().filter(|line| line.name.starts_with(prefix));
        WhatIfSection { title, fixed, lines: lines.map(line).collect() }
    });
    WhatIfCard {
        version: VERSION,
        sections: sections.into(),
        words: words(Variable::ALL.iter().copied()),
        assumptions: ASSUMPTIONS.into(),
        limits: format!(
            "A change has at most {LONGEST_CHANGE} characters. An expression has at most \
             {LONGEST_EXPRESSION}, nests {MAX_NESTING} levels deep, and uses whole numbers up to \
             {LARGEST_NUMBER}. Division drops the remainder, and dividing by zero gives 0. Results are kept \
             between 0 and {HIGHEST_VALUE}. A log holds {LONGEST_LOG} entries, and a run {MAX_MOVES} moves."
        ),
    }
}

fn line(line: &Definition) -> WhatIfLine {
    let alternative = |&(sentence, expression)| WhatIfAlternative { sentence, expression };
    WhatIfLine {
        name: line.name,
        sentence: line.sentence,
        expression: line.raft,
        paper: line.paper,
        words: words(line.variables()).iter().map(|word| word.name).collect(),
        alternatives: line.alternatives.iter().map(alternative).collect(),
    }
}

fn words(variables: impl Iterator<Item = Variable>) -> Vec<WhatIfWord> {
    let word = |kind, name, meaning| WhatIfWord { name, kind, meaning };
    let variables: Vec<Variable> = variables.collect();
    let reads_message = variables.contains(&Variable::Message);
    let constants = CONSTANTS.into_iter().filter(|&(_, _, kind, _)| kind != Type::Message || reads_message);
    variables
        .iter()
        .map(|variable| word(WhatIfWordKind::Variable, variable.name(), variable.meaning()))
        .chain(constants.map(|(name, _, _, meaning)| word(WhatIfWordKind::Constant, name, meaning)))
        .chain(FUNCTIONS.map(|(name, meaning)| word(WhatIfWordKind::Function, name, meaning)))
        .chain(KEYWORDS.map(|(name, meaning)| word(WhatIfWordKind::Keyword, name, meaning)))
        .collect()
}
