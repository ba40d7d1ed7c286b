//! A search, and its answer in words.

use playground_sim::check::Invariant;
use playground_sim::search::explore::BREAKS_WITHOUT_LOSS;
use serde::Serialize;

use crate::json::BadInput;

use super::assumptions::depends_on;
use super::card::ASSUMPTIONS;
use super::model::moves::{WhatIfGame, check_size};
use super::model::state::{Cluster, LONGEST_LOG, SIZES};
use super::replay::words::{list, thousands};
use super::replay::{WhatIfRun, replay};
use super::rules::Rules;
use super::rules::lines::LINES;
use super::search::invariants::Broken;
use super::search::one_size::{Counterexample, SizeSearch};
use super::search::stalls::StallSearch;
use super::search::{Searcher, WhatIfVerdict};
use super::waits::{self, WhatIfWait};
use super::warnings::{WhatIfWarning, warnings};

const HIGHEST_EFFORT: u64 = 64;

#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
pub struct WhatIfProgress {
    pub runs: usize,
    /// From 0 to 1.
    pub fraction: f64,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub answer: Option<WhatIfAnswer>,
    /// The answer for the sizes that are finished, once one loses data. No other size can be worse.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub early: Option<WhatIfAnswer>,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
#[serde(rename_all = "camelCase")]
pub struct WhatIfAnswer {
    /// The cluster size, if the answer is about only one.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub replicas: Option<usize>,
    pub verdict: WhatIfVerdict,
    pub headline: String,
    pub text: String,
    pub runs: usize,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub game: Option<WhatIfGame>,
    /// The replay of `game`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub run: Option<WhatIfRun>,
    pub waits: Vec<WhatIfWait>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub recovery: Option<WhatIfRecovery>,
    pub assumptions: Vec<&'static str>,
    /// The assumptions that this very run needs.
    pub depends_on: Vec<String>,
    /// What breaks in the run, or without a run, in a sample of the search's runs.
    pub invariants: Vec<WhatIfInvariant>,
    pub warnings: Vec<WhatIfWarning>,
    /// An answer for each cluster size. Those have no `sizes` or `warnings` of their own.
    #[allow(clippy::use_self, reason = "the TypeScript declaration needs the name")]
    pub sizes: Vec<WhatIfAnswer>,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
pub struct WhatIfInvariant {
    pub name: &'static str,
    pub statement: &'static str,
}

/// The mean milliseconds until a bare majority applies a new command after random faults.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
pub struct WhatIfRecovery {
    pub changed: u32,
    pub raft: u32,
}

pub struct Search {
    searcher: Searcher,
    /// The only size to report. Smaller ones are searched too, because their losses may carry over.
    chosen: Option<usize>,
}

impl Search {
    /// `effort` multiplies the number of runs. Without `replicas`, the answer is the worst of all sizes.
    pub fn new(change: &str, seed: u64, effort: u64, replicas: Option<usize>) -> Result<Self, BadInput> {
        if !(1..=HIGHEST_EFFORT).contains(&effort) {
            let message = format!("{effort} is not allowed: expected 1 to {HIGHEST_EFFORT}");
            return Err(BadInput::new("effort".into(), message));
        }
        let largest = replicas.unwrap_or(*SIZES.end());
        check_size(largest)?;

        let searcher = Searcher::new(Rules::read(change)?, *SIZES.start()..=largest, seed, effort as usize);
        Ok(Self { searcher, chosen: replicas })
    }

    /// Does one slice of the work.
    pub fn advance(&mut self) -> WhatIfProgress {
        let finished_before = self.searcher.finished().len();
        self.searcher.advance();

        let searcher = &self.searcher;
        let mut finished = searcher.finished();
        let is_done = finished.len() == searcher.sizes.len();
        let has_news = finished.len() > finished_before;
        finished.retain(|one| self.chosen.is_none_or(|size| one.size == size));

        let mut progress = WhatIfProgress {
            runs: searcher.runs(),
            fraction: searcher.fraction(),
            answer: None,
            early: None,
        };
        if is_done {
            progress.answer =
                Some(WhatIfAnswer { warnings: warnings(&searcher.rules), ..answer(searcher, &finished) });
        } else if has_news && finished.iter().any(|one| one.has_loss()) {
            progress.early = Some(answer(searcher, &finished));
        }
        progress
    }
}

/// The worst of `sizes`, with the answer for each of them.
pub fn answer(searcher: &Searcher, sizes: &[&SizeSearch]) -> WhatIfAnswer {
    let each = sizes.iter().map(|&one| worst_of(searcher, &[one])).collect();
    WhatIfAnswer { sizes: each, ..worst_of(searcher, sizes) }
}

fn worst_of(searcher: &Searcher, sizes: &[&SizeSearch]) -> WhatIfAnswer {
    let worst = sizes.iter().filter_map(|one| one.worst.as_ref()).min_by_key(|found| found.verdict);
    let verdict = worst.map_or(WhatIfVerdict::NothingFound, |found| found.verdict);
    let runs = sizes.iter().map(|one| one.runs()).sum();
    let headline = match verdict {
        WhatIfVerdict::Unsafe => "Loses data".into(),
        WhatIfVerdict::Stalls => "Gets stuck".into(),
        WhatIfVerdict::Fragile => "Gets stuck with a minority down".into(),
        WhatIfVerdict::NothingFound => format!("Nothing found in {} runs", thousands(runs)),
    };
    let mut answer = WhatIfAnswer {
        replicas: (sizes.len() == 1).then_some(sizes[0].size),
        verdict,
        headline,
        text: String::new(),
        runs,
        game: None,
        run: None,
        waits: Vec::new(),
        recovery: None,
        assumptions: ASSUMPTIONS.into(),
        depends_on: Vec::new(),
        invariants: Vec::new(),
        warnings: Vec::new(),
        sizes: Vec::new(),
    };

    // A replay tries the rules on counts that never occurred, which must not pass for coverage.
    let rules = searcher.rules.clone();
    match worst {
        Some(found) => answer.show(&rules, found),
        None => answer.report_nothing(&rules, sizes),
    }

    let smaller_loss = searcher.sizes.iter().find(|one| one.has_loss() && one.size < sizes[0].size);
    if let Some(smaller) = smaller_loss
        && verdict != WhatIfVerdict::Unsafe
        && has_differed(&rules, sizes)
    {
        answer.text += &format!(
            " But {} replicas do lose data, and the search misses more in a larger cluster.",
            smaller.size
        );
    }
    answer
}

fn has_differed(rules: &Rules, sizes: &[&SizeSearch]) -> bool {
    LINES.iter().any(|line| sizes.iter().any(|one| rules.get(line.line).coverage.has_differed_at(one.size)))
}

fn described(broken: &Broken) -> Vec<WhatIfInvariant> {
    let describe = |one: &Invariant| WhatIfInvariant { name: one.name(), statement: one.statement() };
    broken.0.iter().map(describe).collect()
}

impl WhatIfAnswer {
    fn show(&mut self, rules: &Rules, found: &Counterexample) {
        let Counterexample { size, moves, .. } = found;
        let run = replay(rules, *size, moves);
        if let Some(loss) = &run.loss {
            self.text = format!("With {size} replicas, {}", loss.text);
        } else {
            let stall = waits::explain(rules, &Cluster::new(*size).after(rules, moves));
            self.text = format!("{} None of the {} runs lost data.", stall.text, thousands(self.runs));
            self.waits = stall.waits;
        }

        let mut broken = Broken::default();
        broken.check_run(rules, *size, moves);
        self.invariants = described(&broken);
        self.depends_on = depends_on(rules, found);
        self.game = Some(WhatIfGame { change: rules.change(), replicas: *size, moves: moves.clone() });
        self.run = Some(run);
    }

    fn report_nothing(&mut self, rules: &Rules, sizes: &[&SizeSearch]) {
        let numbers = list(sizes.iter().map(|one| one.size.to_string())).replace("and", "or");
        let is_untested = !rules.change().is_empty() && !has_differed(rules, sizes);
        self.text = if is_untested {
            format!(
                "With {numbers} replicas, the change never decided differently, so these were runs of ordinary Raft."
            )
        } else {
            format!("No run on {numbers} replicas lost data or got stuck. A longer or rarer run still might.")
        };

        let mut broken = Broken::default();
        for &invariant in sizes.iter().flat_map(|one| &one.broken.0) {
            broken.add(invariant);
        }
        self.invariants = described(&broken);
        if !self.invariants.is_empty() {
            self.text = format!("{BREAKS_WITHOUT_LOSS}. {}", self.text);
        }

        let unjudged: usize = sizes.iter().map(|one| one.stalls.unjudged).sum();
        if unjudged > 0 {
            let tried = sizes.iter().map(|one| one.stalls.runs).sum();
            self.text += &format!(
                " Of the {} runs that looked for a stall, {} exceeded the model's limits, such as \
                 {LONGEST_LOG} entries per log, and have no verdict.",
                thousands(tried),
                thousands(unjudged)
            );
        }

        let changed = StallSearch::mean_recovery(sizes.iter().map(|one| &one.stalls));
        let raft = StallSearch::mean_recovery(sizes.iter().map(|one| &one.baseline));
        if let (Some(changed), Some(raft)) = (changed, raft) {
            self.recovery = Some(WhatIfRecovery { changed, raft });
            if !is_untested {
                self.text += &format!(
                    " With a minority down, recovery took {changed} ms on average, and Raft's {raft} ms."
                );
            }
        }
    }
}
