//! How answers write numbers, values and filters.

use crate::raft::Micros;
use crate::report::full::NextQuestion;
use crate::report::words::seconds;

use super::facts::RunFilter;

/// In characters.
pub const LONGEST_VALUE: usize = 60;

pub const REPLAY_STOPPED: &str = ", where we stopped the replay";

/// "1,190"
pub fn number(count: u64) -> String {
    if count < 1_000 { count.to_string() } else { format!("{},{:03}", number(count / 1_000), count % 1_000) }
}

pub fn times(count: u64) -> String {
    if count == 1 { "once".into() } else { format!("{} times", number(count)) }
}

pub fn time(at: u64) -> String {
    seconds(Micros(at))
}

/// A time that `show` reads back exactly.
pub fn time_argument(at: u64) -> String {
    // Three decimals would stand for a whole millisecond.
    let padding = if at.is_multiple_of(1_000) && !at.is_multiple_of(10_000) { "0" } else { "" };
    format!("{}{padding}s", at as f64 / 1e6)
}

pub fn cut(text: &str, longest: usize) -> String {
    match text.char_indices().nth(longest) {
        Some((end, _)) => format!("{}…", &text[..end]),
        None => text.into(),
    }
}

/// "index = 3, peer = 1". The values share the `room`, which is in characters.
pub fn values(values: &[(String, String)], room: usize) -> String {
    let long = values.iter().filter(|(_, text)| text.len() > 12).count();
    let longest = (room / long.max(1)).max(24);

    let shown = values.iter().filter(|(name, text)| name != text).map(|(name, text)| match name.as_str() {
        "return" => format!("returned {}", cut(text, longest)),
        _ => format!("{name} = {}", cut(text, longest)),
    });
    Vec::from_iter(shown).join(", ")
}

impl RunFilter {
    /// Ends a sentence: " on Peer 0 from 3.000 s to 4.000 s". Empty without a filter.
    pub(super) fn phrase(&self) -> String {
        let replica = self.replica.as_ref().map_or_default(|name| format!(" on {name}"));
        let span = match (self.from.filter(|&from| from > 0).map(time), self.to.map(time)) {
            (Some(from), Some(to)) if from == to => format!(" at {to}"),
            (Some(from), Some(to)) => format!(" from {from} to {to}"),
            (Some(from), None) => format!(" since {from}"),
            (None, Some(to)) => format!(" up to {to}"),
            (None, None) => String::new(),
        };
        replica + &span
    }

    /// A question with this filter.
    pub(super) fn ask(&self, what: &str, about: &str) -> NextQuestion {
        let mut arguments = vec![what.to_owned()];
        if let Some(replica) = &self.replica {
            arguments.extend(["--replica".into(), replica.trim_start_matches("Peer ").into()]);
        }
        if let Some(from) = self.from.filter(|&from| from > 0) {
            arguments.extend(["--from".into(), time_argument(from)]);
        }
        if let Some(to) = self.to {
            arguments.extend(["--to".into(), time_argument(to)]);
        }
        NextQuestion { arguments, about: about.into() }
    }
}

pub fn ask_step(step: u64, about: &str) -> NextQuestion {
    RunFilter::default().ask(&format!("@{step}"), about)
}

pub fn ask_state(at: u64) -> NextQuestion {
    RunFilter::default().ask(&time_argument(at), "every replica's state at that time")
}
