//! The logs of all replicas at the moment of a finding.

use serde::{Deserialize, Serialize};

use crate::observe::state::common_prefix;
use crate::observe::visibility::Need;
use crate::raft::NodeId;

use super::past::Past;
use super::subject::Subject;
use super::values;

const MAX_COLUMNS: usize = 7;

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
pub struct LogTable {
    /// The heading of each column. The first column has the replicas.
    pub head: Vec<String>,
    /// A cell for each heading.
    pub rows: Vec<Vec<String>>,
    /// The columns of the entries that the bug is about.
    pub marked: Vec<usize>,
}

impl LogTable {
    /// None if the protocol sees no state. A replica that is down has what it had when it crashed.
    pub(super) fn at(past: &Past<'_>, subject: &Subject, end: usize) -> Option<Self> {
        let moment = |id: NodeId| past.last_crash(id, end).filter(|_| past.is_down(id, end)).unwrap_or(end);
        let states = Vec::from_iter(past.names.all().iter().map(|id| (id, past.state(id, moment(id)))));
        states.iter().find(|(_, state)| state.term.is_some())?;
        let lengths = states.iter().map(|(_, state)| state.log.len());
        let longest = lengths.max().filter(|_| past.sees_logs(end)).unwrap_or_default();
        let agreed = states.iter().map(|(_, state)| common_prefix(&state.log, &states[0].1.log)).min()?;
        let focus = subject.entries.iter().copied().min().unwrap_or(agreed + 1);
        let first = focus.saturating_sub(2).min((longest + 1).saturating_sub(MAX_COLUMNS)).max(1);
        let entries = first..=longest.min(first + MAX_COLUMNS - 1);
        let (has_commit, is_cut) = (past.visibility.has(Need::COMMIT), *entries.end() < longest);

        let mut head = vec![String::new(), "term".into(), "role".into()];
        head.extend(has_commit.then(|| "commit".into()));
        let marked = entries.clone().zip(head.len()..).filter(|(entry, _)| subject.entries.contains(entry));
        let marked = marked.map(|(_, column)| column).collect();
        head.extend(entries.clone().map(|entry| entry.to_string()).chain(is_cut.then(|| "last".into())));
        let rows = states.iter().map(|&(id, state)| {
            let role = match () {
                () if past.is_down(id, end) => "down",
                () if past.leads(id, end) => "leader",
                () => "",
            };
            let term = state.term.map_or_default(|term| term.to_string());
            let mut row = vec![past.names.of(id).into(), term, role.into()];
            row.extend(has_commit.then(|| state.commit.to_string()));
            let cell = |entry: usize| state.log.get(entry - 1).map(|&one| values::entry(past, one));
            row.extend(entries.clone().map(|entry| cell(entry).unwrap_or_default()));
            let length = state.log.len();
            let last =
                (length > *entries.end()).then(|| Some(format!("{length}: {}", cell(length)?))).flatten();
            row.extend(is_cut.then(|| last.unwrap_or_default()));
            row
        });
        Some(Self { head, rows: rows.collect(), marked })
    }
}
