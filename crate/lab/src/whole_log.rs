//! Puts the entries that a snapshot has replaced back into a log, so that each position is an index again.
//!
//! The rules of Figure 2, the monitor and the page all read that whole log.

use std::cell::RefCell;
use std::collections::BTreeMap;
use std::rc::Rc;

use crate::{Command, Entry, State};

/// The entries that any replica of one run has committed, after the placeholder.
#[derive(Default)]
pub(crate) struct Committed(RefCell<Vec<Entry>>);

impl Committed {
    /// `earlier` is the same replica's last whole log.
    pub(crate) fn whole_state(&self, kept: &Rc<State>, earlier: &[Entry]) -> Rc<State> {
        let mut committed = self.0.borrow_mut();
        let index = kept.snapshot.last_included_index;

        let whole = if index == 0 {
            Rc::clone(kept)
        } else {
            let log = match committed.get(..=index).or(earlier.get(..=index)) {
                Some(covered) => [covered, kept.log.get(1..).unwrap_or_default()].concat(),
                // Nobody has committed that index, and a rule says so.
                None => earlier.to_vec(),
            };
            Rc::new(State { log, ..State::clone(kept) })
        };

        let news = whole.log.iter().take(whole.commit_index.saturating_add(1)).skip(committed.len());
        committed.extend(news.cloned());
        whole
    }
}

/// The store after these entries were applied.
pub(crate) fn store_of(entries: &[Entry]) -> BTreeMap<String, String> {
    let mut store = BTreeMap::new();
    for entry in entries {
        if let Command::Put { key, value } = &entry.command {
            store.insert(key.clone(), value.clone());
        }
    }
    store
}
