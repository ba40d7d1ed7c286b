//! A search, and its answer in words.

use serde::Serialize;

use crate::scenario::BadInput;

use super::card::ASSUMPTIONS;
use super::model::moves::WhatIfGame;
use super::model::state::Cluster;
use super::replay::words::{list, name, thousands};
use super::replay::{WhatIfRun, replay};
use super::rules::Rules;
use super::search::{Counterexample, Searcher, WhatIfVerdict};
use super::waits::{self, WhatIfWait};

const HIGHEST_EFFORT: u64 = 64;

#[derive(Clone, Debug, PartialEq, Serialize)]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
pub struct WhatIfProgress {
    pub runs: usize,
    /// From 0 to 1.
    pub fraction: f64,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub answer: Option<WhatIfAnswer>,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
pub struct WhatIfAnswer {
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
}

/// The mean milliseconds until a bare majority applies a new command after random faults.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
pub struct WhatIfRecovery {
    pub changed: u32,
    pub raft: u32,
}

pub struct Search(Searcher);

impl Search {
    /// `effort` multiplies the number of runs.
    pub fn new(change: &str, seed: u64, effort: u64) -> Result<Self, BadInput> {
        if !(1..=HIGHEST_EFFORT).contains(&effort) {
            let message = format!("{effort} is not allowed: expected 1 to {HIGHEST_EFFORT}");
            return Err(BadInput::new("effort".into(), message));
        }
        Ok(Self(Searcher::new(Rules::read(change)?, seed, effort as usize)))
    }

    /// Does one slice of the work.
    pub fn advance(&mut self) -> WhatIfProgress {
        let searcher = &mut self.0;
        if !searcher.is_done() {
            searcher.advance();
        }
        let answer = searcher.is_done().then(|| answer(searcher));
        WhatIfProgress { runs: searcher.runs(), fraction: searcher.fraction(), answer }
    }
}

pub fn answer(searcher: &Searcher) -> WhatIfAnswer {
    let (verdict, runs) = (searcher.verdict(), searcher.runs());
    let headline = match verdict {
        WhatIfVerdict::Unsafe => "Loses data".into(),
        WhatIfVerdict::Stalls => "Gets stuck".into(),
        WhatIfVerdict::Fragile => "Gets stuck with a minority down".into(),
        WhatIfVerdict::NothingFound => format!("Nothing found in {} runs", thousands(runs)),
    };
    let mut answer = WhatIfAnswer {
        verdict,
        headline,
        text: String::new(),
        runs,
        game: None,
        run: None,
        waits: Vec::new(),
        recovery: None,
        assumptions: ASSUMPTIONS.into(),
    };
    match &searcher.worst {
        Some(found) => answer.show(&searcher.rules, found),
        None => answer.report_nothing(searcher),
    }
    answer
}

impl WhatIfAnswer {
    fn show(&mut self, rules: &Rules, Counterexample { size, moves, .. }: &Counterexample) {
        let run = replay(rules, *size, moves);
        match &run.loss {
            Some(loss) => self.text = format!("With {size} replicas, {}", loss.text),
            None => self.explain_stall(rules, &Cluster::new(*size).after(rules, moves)),
        }
        self.game = Some(WhatIfGame { change: rules.change(), replicas: *size, moves: moves.clone() });
        self.run = Some(run);
    }

    fn explain_stall(&mut self, rules: &Rules, cluster: &Cluster) {
        let stall = waits::explain(rules, cluster);
        let (up, size) = (cluster.all().iter().filter(|one| !one.is_down).count(), cluster.size);
        let running = if up == size { format!("all {size}") } else { format!("{up} of {size}") };
        let failure = match stall.behind[..] {
            _ if stall.behind.len() == up => "no replica applies a new command".into(),
            [one] => format!("{} applies no new command", name(one)),
            _ => format!("{} apply no new command", list(stall.behind.iter().copied().map(name))),
        };
        self.text = format!(
            "After this run, {running} replicas are up and the network is perfect, but {failure} in 20 \
             seconds. None of the {} runs lost data.",
            thousands(self.runs)
        );
        self.waits = stall.waits;
    }

    fn report_nothing(&mut self, searcher: &Searcher) {
        self.text =
            "No run on 3, 4 or 5 replicas lost data or got stuck. A longer or rarer run still might.".into();
        if searcher.stalls.unjudged > 0 {
            let unjudged = thousands(searcher.stalls.unjudged);
            self.text += &format!(" {unjudged} of the runs exceeded the model's limits and have no verdict.");
        }
        if let (Some(changed), Some(raft)) =
            (searcher.stalls.mean_recovery(), searcher.baseline.mean_recovery())
        {
            self.text += &format!(
                " With a minority down, recovery took {changed} ms on average, and Raft's {raft} ms."
            );
            self.recovery = Some(WhatIfRecovery { changed, raft });
        }
    }
}
