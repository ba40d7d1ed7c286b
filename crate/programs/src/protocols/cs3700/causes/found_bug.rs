//! Says what replays have to find out about a bug that Raft's rules have found.

use serde::Deserialize;

use crate::report::evidence::{Awaited, Evidence, StalledStep};
use crate::report::full::Excerpt;
use crate::show::Code;
use crate::show::facts::RunFilter;
use crate::show::report::ReportFocus;

use super::missing::statements_for;

/// A finding, with its report's excerpts and evidence.
#[derive(Deserialize)]
#[serde(rename_all = "camelCase")]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
pub struct UncountedBug {
    at: u64,
    #[serde(default)]
    replica: Option<String>,
    #[serde(default)]
    caused_at: Option<u64>,
    #[serde(default)]
    blames_also: bool,
    excerpts: Vec<Excerpt>,
    evidence: String,
}

fn part(filter: RunFilter, excerpts: Vec<Excerpt>) -> ReportFocus {
    ReportFocus { filter, excerpts, have_run: true, ..ReportFocus::default() }
}

impl UncountedBug {
    /// One for each replay, in the report's order.
    pub fn parts(self, code: &Code) -> Vec<ReportFocus> {
        let stall = serde_json::from_str::<Evidence>(&self.evidence).ok().and_then(|evidence| evidence.stall);

        // The excerpts of the report's second line begin with an intro.
        let mut first = self.excerpts;
        let split = first.iter().skip(1).position(|excerpt| excerpt.intro.is_some());
        let second = first.split_off(split.map_or(first.len(), |nth| nth + 1));

        // Counting ends when a line did its harm, so that its last values are the ones that matter.
        let own = RunFilter { replica: self.replica, from: None, to: Some(self.at) };
        let earlier = RunFilter { to: Some(self.caused_at.unwrap_or(self.at)), ..RunFilter::default() };

        let mut parts = match stall {
            _ if self.blames_also => vec![part(earlier, first), part(own, second)],
            Some(stall) => of_stall(stall, first, second, code),
            None => vec![part(own, first), part(earlier, second)],
        };
        parts.retain(|part| !part.excerpts.is_empty() || part.missing.is_some());
        parts
    }
}

fn of_stall(stall: StalledStep, first: Vec<Excerpt>, second: Vec<Excerpt>, code: &Code) -> Vec<ReportFocus> {
    let StalledStep { awaited, replica, from, to } = stall;
    let everywhere = RunFilter { replica: None, from: Some(from), to: Some(to) };
    let filter = RunFilter { replica, ..everywhere.clone() };
    let missing = Some(statements_for(awaited, code));

    if !matches!(awaited, Awaited::Entries) {
        return vec![ReportFocus { missing, ..part(filter, [first, second].concat()) }];
    }

    // The second line is the follower's response. A follower rightly never appends as a leader does.
    let inside = second.first().and_then(|response| response.place.function.clone());
    vec![part(everywhere, first), ReportFocus { missing, inside, ..part(filter, second) }]
}
