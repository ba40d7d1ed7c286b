//! Says what replays have to find out about a bug that Raft's rules have found.

use serde::Deserialize;

use crate::observe::variables::{Fit, fit_of_field};
use crate::report::evidence::{Awaited, Evidence, Lag, StalledStep};
use crate::report::full::Excerpt;

use super::facts::RunFilter;
use super::missing::MissingStep;
use super::report::ReportFocus;
use super::sites::{Code, Site, SiteKind};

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

        let (second, first): (Vec<_>, Vec<_>) = self.excerpts.into_iter().partition(Excerpt::is_earlier);

        // Counting ends when a line did its harm, so that its last values are the ones that matter.
        let own = RunFilter { replica: self.replica, from: None, to: Some(self.at) };
        let earlier = RunFilter { to: Some(self.caused_at.unwrap_or(self.at)), ..RunFilter::default() };

        let mut parts = match stall {
            _ if self.blames_also => vec![part(earlier, second), part(own, first)],
            Some(stall) => of_stall(stall, first, second, code),
            None => vec![part(own, first), part(earlier, second)],
        };
        parts.retain(|part| !part.excerpts.is_empty() || part.missing.is_some());
        parts
    }
}

fn of_stall(stall: StalledStep, first: Vec<Excerpt>, second: Vec<Excerpt>, code: &Code) -> Vec<ReportFocus> {
    let StalledStep { awaited, replica, from, to, lag } = stall;
    let everywhere = RunFilter { replica: None, from: Some(from), to: Some(to) };

    if let Some((peer, step)) = lag.and_then(|lag| step_in_lab(lag, code)) {
        let of_peer = RunFilter { replica: Some(peer), ..everywhere };
        return vec![ReportFocus { missing: Some(step), ..part(of_peer, [first, second].concat()) }];
    }

    let filter = RunFilter { replica, ..everywhere.clone() };
    let missing = Some(statements_for(awaited, code));

    if !matches!(awaited, Awaited::Entries) {
        return vec![ReportFocus { missing, ..part(filter, [first, second].concat()) }];
    }

    // The second line is the follower's response. A follower rightly never appends as a leader does.
    let inside = second.first().and_then(|response| response.place.function.clone());
    vec![part(everywhere, first), ReportFocus { missing, inside, ..part(filter, second) }]
}

/// The peer and its missing step. In MIT's labs, Raft answers no client, and its work ends with an `ApplyMsg`.
fn step_in_lab(lag: Lag, code: &Code) -> Option<(String, MissingStep)> {
    if !code.sources.keys().any(|file| file.rsplit('.').next() == Some("go")) {
        return None;
    }

    match lag {
        Lag::Commit(peer) => {
            let name = code.sites.iter().find_map(|site| written_name(site, "commitIndex"))?;
            Some((peer, MissingStep::Rise(name.into())))
        }
        Lag::Apply(peer) => Some((peer, MissingStep::Literal("ApplyMsg".into()))),
    }
}

/// The statements that would have taken the step.
pub fn statements_for(awaited: Awaited, code: &Code) -> MissingStep {
    MissingStep::Sites(code.sites_where(&|site, text| match awaited {
        Awaited::Election => writes(site, "term") && text.contains('+'),
        Awaited::Leadership => {
            let value = text.rsplit('=').next().unwrap_or_default().to_lowercase();
            writes(site, "role") && value.contains("leader") && !value.contains("follower")
        }
        Awaited::Entries => writes(site, "log"),
        Awaited::Answer => site.kind == SiteKind::Statement && names_ok(text),
    }))
}

/// As a string, or as a constant such as `Type.OK`.
fn names_ok(text: &str) -> bool {
    let mut words = text.split(|letter: char| !letter.is_alphanumeric());
    text.contains("\"ok\"") || text.contains("'ok'") || words.any(|word| word == "OK")
}

fn writes(site: &Site, meaning: &str) -> bool {
    written_name(site, meaning).is_some()
}

fn written_name<'a>(site: &'a Site, meaning: &str) -> Option<&'a str> {
    let mut names = site.writes.iter().filter_map(|path| path.rsplit('.').next());
    names.find(|name| fit_of_field(meaning, name) == Some(Fit::Usual))
}
