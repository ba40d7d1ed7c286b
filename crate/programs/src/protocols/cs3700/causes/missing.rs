//! Says which statements would have taken the step that a stalled program is missing.

use crate::observe::variables::{Fit, fit_of_field};
use crate::report::evidence::Awaited;
use crate::show::Code;
use crate::show::missing::MissingStep;
use crate::show::sites::{Site, SiteKind};

use super::lookup::{Paths, Sending};

#[derive(Clone, Copy)]
pub enum Missing {
    /// The program has sent such a message at another time.
    Message(Sending),
    Step(Awaited),
}

impl Missing {
    pub const fn example_step(self) -> Option<usize> {
        if let Self::Message(sending) = self { Some(sending.step) } else { None }
    }

    pub fn step(self, code: &Code, paths: &Paths) -> Option<MissingStep> {
        match self {
            Self::Message(sending) => paths.sender(sending).cloned().map(MissingStep::Path),
            Self::Step(awaited) => Some(statements_for(awaited, code)),
        }
    }
}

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
    let mut names = site.writes.iter().filter_map(|path| path.rsplit('.').next());
    names.any(|name| fit_of_field(meaning, name) == Some(Fit::Usual))
}
