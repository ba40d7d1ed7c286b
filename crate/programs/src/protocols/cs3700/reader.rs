//! Reads Raft's state in one process from the changes of its variables.

use std::collections::BTreeMap;
use std::rc::Rc;

use crate::engine::message::Names;
use crate::engine::process::{Key, SourceLocation, VariableChange};
use crate::observe::observation::Tracked;
use crate::observe::state::{CommitVariable, Entry, LineAt, Lines, State};
use crate::observe::variables::{Meaning, PeerIndex};
use crate::raft::NodeId;

use super::entry::{Parts, Values, replica_in};
use super::layout::Layout;

/// Runtimes cut the text of an entry at 300 characters.
const LONGEST_ENTRY: usize = 299;

/// What it takes to read the variables of the replica `own`.
#[derive(Clone, Copy)]
pub struct Context<'a> {
    pub own: NodeId,
    pub layout: &'a Layout,
    pub values: &'a Values,
    pub names: &'a Names,
}

/// Follows the variable of the vote. It holds a candidate, one for each term, or a flag.
#[derive(Default)]
pub struct Vote {
    only: Option<NodeId>,
    by_term: BTreeMap<i64, Option<NodeId>>,
}

impl Vote {
    pub fn take(&mut self, change: &VariableChange, own: NodeId, names: &Names) {
        self.only =
            change.text.as_ref().and_then(|text| replica_in(text, names).or(is_true(text).then_some(own)));
        update_items(&mut self.by_term, change, |text| replica_in(text, names));
    }

    pub fn in_term(&self, term: Option<i64>) -> Option<NodeId> {
        self.only.or_else(|| *self.by_term.get(&term?)?)
    }
}

/// Follows the variables of one process.
#[derive(Default)]
pub struct Reader {
    pub state: State,
    vote: Vote,
    /// By their index or key in the variable, with the dummy.
    entries: BTreeMap<i64, Entry>,
    /// The values in the entries that it has written since someone last took them.
    pub stored: Vec<usize>,
    /// The changes of matchIndex and nextIndex since someone last took them.
    pub tracked: Vec<Tracked>,
    peer_indexes: BTreeMap<(PeerIndex, NodeId), i64>,
    /// Whether an entry was too long to be reported whole, so that a value in it may have been missed.
    pub has_cut_entry: bool,
}

impl Reader {
    pub fn take(
        &mut self,
        change: &VariableChange,
        place: Option<&SourceLocation>,
        lines: &mut Lines,
        Context { own, layout, values, names }: Context<'_>,
    ) {
        let Some(meaning) = layout.meaning_of(&change.name) else { return };
        let text = change.text.as_deref().unwrap_or_default();
        let place = place.cloned().map(Rc::new);
        match meaning {
            Meaning::Term => (self.state.term, lines.term) = (text.parse().ok(), place.or(lines.term.take())),
            Meaning::Role => {
                (self.state.leads, lines.role) =
                    (layout.says_leader(text, names.of(own)), place.or(lines.role.take()));
            }
            Meaning::VotedFor => {
                self.vote.take(change, own, names);
                lines.vote = place.or(lines.vote.take());
            }
            Meaning::CommitIndex => {
                let number = text.parse::<i64>().ok();
                self.state.commit_variable = number.map_or(CommitVariable::NoNumber, CommitVariable::Number);

                let index = number.filter(|&index| index != layout.no_commit);
                let count = index.map_or(0, |index| index.saturating_add(layout.commit_offset));
                self.state.commit = usize::try_from(count).unwrap_or_default();
                lines.commit.extend(place.map(|place| LineAt { index: self.state.commit, place }));
            }
            Meaning::Log => {
                let index = self.take_entries(change, layout, values);
                lines.log.extend(place.map(|place| LineAt { index, place }));
            }
        }
        self.state.vote = self.vote.in_term(self.state.term);
        self.state.is_vote_flag = layout.vote_is_flag;
    }

    pub fn take_peer_indexes(
        &mut self,
        change: &VariableChange,
        place: Option<&SourceLocation>,
        context: Context<'_>,
    ) {
        let Context { layout, names, .. } = context;
        for variable in layout.peer_variables.iter().filter(|variable| variable.name == change.name) {
            for (follower, value) in variable.values(change, names) {
                if self.peer_indexes.insert((variable.index, follower), value) == Some(value) {
                    continue;
                }
                // A nextIndex of 0 may count the entries that were sent.
                let is_first = variable.index == PeerIndex::Next && value == 0;
                let entry = if is_first { 1 } else { value.saturating_add(layout.commit_offset) };
                let (index, place) = (variable.index, place.cloned().map(Rc::new));
                self.tracked.push(Tracked { index, follower, value, entry, unseen_entries: 0, place });
            }
        }
    }

    /// Returns the index of the first entry that is different now.
    fn take_entries(&mut self, change: &VariableChange, layout: &Layout, values: &Values) -> usize {
        update_items(&mut self.entries, change, |text| {
            let parts = Parts::of(text);
            let found = parts.values(values);
            self.has_cut_entry |= text.contains('…') || text.len() >= LONGEST_ENTRY;
            self.stored.extend(&found);
            Entry {
                term: layout.entry_term.as_ref().and_then(|field| parts.number(field)),
                value: found.first().copied(),
            }
        });
        let log: Vec<Entry> = self.entries.range(layout.first_key..).map(|(_, &entry)| entry).collect();
        let same = log.iter().zip(&self.state.log).take_while(|(new, old)| new == old).count();
        self.state.log = log;
        same
    }
}

/// Follows a list, or a dictionary whose keys are numbers.
pub fn update_items<'a, T>(
    items: &mut BTreeMap<i64, T>,
    change: &'a VariableChange,
    mut read: impl FnMut(&'a str) -> T,
) {
    if change.whole || change.size.is_none() {
        items.clear();
    }
    for (key, text) in &change.items {
        let key = match key {
            Key::Index(index) => i64::try_from(*index).ok(),
            Key::Name(name) => name.trim_matches(['\'', '"']).parse().ok(),
        };
        match (key, text) {
            (Some(key), Some(text)) => drop(items.insert(key, read(text))),
            (Some(key), None) => drop(items.remove(&key)),
            (None, _) => {}
        }
    }
    while items.len() > change.size.unwrap_or_default() {
        items.pop_last();
    }
}

pub fn is_true(text: &str) -> bool {
    text.eq_ignore_ascii_case("true")
}
