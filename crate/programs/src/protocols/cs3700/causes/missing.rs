//! Says which statements would have taken the step that a stalled program is missing.

use crate::observe::variables::{Fit, fit_of_field};
use crate::show::Code;
use crate::show::missing::MissingStep;
use crate::show::sites::{Site, SiteKind};

use super::lookup::{Paths, Sending};

#[derive(Clone, Copy)]
pub enum Missing {
    /// The program has sent such a message at another time.
    Message(Sending),
    Election,
    Leadership,
    /// An `ok` for a client.
    Answer,
}

impl Missing {
    pub const fn example_step(self) -> Option<usize> {
        if let Self::Message(sending) = self { Some(sending.step) } else { None }
    }

    pub fn step(self, code: &Code, paths: &Paths) -> Option<MissingStep> {
        let sites = match self {
            Self::Message(sending) => return paths.sender(sending).cloned().map(MissingStep::Path),
            Self::Election => code.sites_where(&|site, text| writes(site, "term") && text.contains('+')),
            Self::Leadership => code.sites_where(&|site, text| {
                let value = text.rsplit('=').next().unwrap_or_default().to_lowercase();
                writes(site, "role") && value.contains("leader") && !value.contains("follower")
            }),
            Self::Answer => code.sites_where(&|site, text| {
                site.kind == SiteKind::Statement && (text.contains("\"ok\"") || text.contains("'ok'"))
            }),
        };
        Some(MissingStep::Sites(sites))
    }
}

fn writes(site: &Site, meaning: &str) -> bool {
    let mut names = site.writes.iter().filter_map(|path| path.rsplit('.').next());
    names.any(|name| fit_of_field(meaning, name) == Some(Fit::Usual))
}
