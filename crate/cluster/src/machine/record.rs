//! What a run's machine has done, as texts for the report and the link.
//!
//! Nothing here is borrowed while the test's own code runs, because a panic in wasm32 does not unwind.

use std::cell::{Cell, OnceCell, Ref, RefCell};
use std::collections::BTreeMap;
use std::fmt::Debug;
use std::rc::Rc;

use playground_raft::kv::Text;
use playground_raft::raft::LogIndex;

use super::debug_text::Value;
use super::log::{Calls, Compared, Mismatch};
use super::shorten::{MAX_LETTERS, shortened, shortened_pair};
use super::words::{self, Finding};

/// A state with a longer text is not kept.
const MAX_STATE_BYTES: usize = 2000;

/// An executed command.
struct Entry {
    index: LogIndex,
    request: usize,
    command: Text,
    /// The first machine's answer, unless it has panicked.
    answer: Option<String>,
    state: Option<String>,
}

/// What a link shows of the entries.
pub(crate) struct Table {
    pub(crate) rows: Vec<Row>,
    /// How many commands it leaves out.
    pub(crate) before: usize,
    pub(crate) after: usize,
}

pub(crate) struct Row {
    pub(crate) index: LogIndex,
    /// The call's place in the clients' history.
    pub(crate) request: usize,
    pub(crate) command: Text,
    pub(crate) answer: Option<String>,
    pub(crate) state: Option<String>,
}

/// What each call has done, by its place in the clients' history.
pub(crate) struct CallResults<'a> {
    entries: Ref<'a, Vec<Entry>>,
    positions: BTreeMap<usize, usize>,
    first_state: Option<&'a str>,
}

impl CallResults<'_> {
    /// `None` if the call was never executed.
    pub(crate) fn answer(&self, request: usize) -> Option<&str> {
        self.entries[*self.positions.get(&request)?].answer.as_deref()
    }

    pub(crate) fn command(&self, request: usize) -> Option<&str> {
        Some(&self.entries[*self.positions.get(&request)?].command)
    }

    /// The states before and after a call. `None` if one of them was too long to keep.
    pub(crate) fn states_around(&self, request: usize) -> Option<(&str, &str)> {
        let position = *self.positions.get(&request)?;
        let state = |position: usize| self.entries[position].state.as_deref();
        position.checked_sub(1).map_or(self.first_state, state).zip(state(position))
    }
}

#[derive(Default)]
pub(crate) struct Record {
    entries: RefCell<Vec<Entry>>,
    /// The text of a new machine, unless it is too long to keep.
    first_state: OnceCell<Option<String>>,
    /// How many of the next states are not printed, because the last one was long.
    states_to_skip: Cell<usize>,
    pub(super) calls: Rc<Calls>,
    mismatch: RefCell<Option<Rc<Mismatch>>>,
}

impl Record {
    pub(super) fn add_first_state(&self, state: &impl Debug) {
        self.first_state.get_or_init(|| self.short_text(state));
    }

    pub(super) fn add_entry(&self, index: LogIndex, request: usize, command: Text) {
        self.entries.borrow_mut().push(Entry { index, request, command, answer: None, state: None });
    }

    pub(super) fn add_result(&self, answer: &impl Debug, state: &impl Debug) {
        let (answer, state) = (format!("{answer:?}"), self.short_text(state));
        if let Some(last) = self.entries.borrow_mut().last_mut() {
            last.answer = Some(answer);
            last.state = state;
        }
    }

    /// How many commands were executed.
    pub(crate) fn count(&self) -> usize {
        self.entries.borrow().len()
    }

    /// How often any machine's methods were called.
    pub(crate) fn method_calls(&self) -> u64 {
        self.calls.count.get()
    }

    /// The entry of this call, or else the last one of an earlier call. Zero if there is neither.
    pub(crate) fn index_near(&self, request: usize) -> LogIndex {
        let entries = self.entries.borrow();
        let own = entries.iter().find(|entry| entry.request == request);
        let before = || entries.iter().take_while(|entry| entry.request < request).last();
        own.or_else(before).map_or(LogIndex::ZERO, |entry| entry.index)
    }

    pub(crate) fn call_results(&self) -> CallResults<'_> {
        let entries = self.entries.borrow();
        let positions =
            entries.iter().enumerate().map(|(position, entry)| (entry.request, position)).collect();
        CallResults { entries, positions, first_state: self.first_state.get().and_then(Option::as_deref) }
    }

    /// The longer a state is, the less often we print it, so that each command costs the same. We cannot stop in the
    /// middle of a text, because a `Debug` that is written by hand may panic on that error.
    fn short_text(&self, state: &impl Debug) -> Option<String> {
        if let Some(left) = self.states_to_skip.get().checked_sub(1) {
            self.states_to_skip.set(left);
            return None;
        }

        let text = format!("{state:?}");
        self.states_to_skip.set(text.len() / MAX_STATE_BYTES);
        (text.len() < MAX_STATE_BYTES).then_some(text)
    }

    pub(super) fn add_mismatch(&self, mismatch: Box<Mismatch>) {
        self.mismatch.replace(Some(mismatch.into()));
    }

    /// Whether machines have differed, or one has panicked.
    pub(crate) fn has_failed(&self) -> bool {
        self.calls.running.get().is_some() || self.mismatch.borrow().is_some()
    }

    pub(crate) fn finding(&self) -> Option<Finding> {
        if let Some(mismatch) = &*self.mismatch.borrow() {
            return Some(words::of_mismatch(mismatch, self));
        }

        let (method, progress) = self.calls.running.get()?;
        Some(words::of_panic(method, progress, self))
    }

    /// The state after this many commands, unless it was too long to keep.
    pub(super) fn whole_state(&self, count: usize) -> Option<Value> {
        self.with_entry(count, |entry| entry.state.as_deref().map(Value::read))?
    }

    pub(super) fn has_state(&self, count: usize) -> bool {
        self.with_entry(count, |entry| entry.state.is_some()) == Some(true)
    }

    /// Whether any machine has applied this many commands.
    pub(super) fn has_result(&self, count: usize) -> bool {
        self.with_entry(count, |entry| entry.answer.is_some()) == Some(true)
    }

    /// The entry with the last of this many commands.
    pub(super) fn command(&self, count: usize) -> Option<(LogIndex, Text)> {
        self.with_entry(count, |entry| (entry.index, entry.command.clone()))
    }

    fn with_entry<T>(&self, count: usize, read: impl FnOnce(&Entry) -> T) -> Option<T> {
        self.entries.borrow().get(count.checked_sub(1)?).map(read)
    }

    /// The last rows, or earlier ones if that is where the machine has failed, or else where the first fault was.
    pub(crate) fn table(&self, limit: usize, fault_at: Option<LogIndex>) -> Table {
        let entries = self.entries.borrow();
        let mismatch = self.mismatch.borrow();

        let failed = mismatch.as_ref().map(|mismatch| mismatch.progress);
        let failed = failed.or_else(|| Some(self.calls.running.get()?.1));
        let at_fault = fault_at.map(|index| entries.partition_point(|entry| entry.index <= index));

        let center = failed.map(|failed| failed.applied).or(at_fault);
        let end = center.map_or(entries.len(), |center| (center + limit / 2).max(limit));
        let end = end.min(entries.len());
        let start = end.saturating_sub(limit);

        let mut rows = Vec::new();
        let mut state_before = None;

        if let Some(mismatch) = mismatch.as_ref().filter(|one| one.progress.applied == 0) {
            let command = "(a new machine)".into();
            let mut row = Row { index: LogIndex::ZERO, request: 0, command, answer: None, state: None };
            row.show_expected(mismatch);
            rows.push(row);
        }

        for position in start..end {
            let Entry { index, request, command, answer, state } = &entries[position];
            let mut row =
                Row { index: *index, request: *request, command: command.clone(), answer: None, state: None };

            if let Some(answer) = answer {
                let state = Value::read(state.as_deref().unwrap_or("…"));
                row.answer = Some(shortened(&Value::read(answer), None, MAX_LETTERS));
                row.state = Some(shortened(&state, state_before.as_ref(), MAX_LETTERS));
                state_before = Some(state);
            }
            if let Some(mismatch) = mismatch.as_ref().filter(|one| one.progress.applied == position + 1) {
                row.show_expected(mismatch);
            }
            rows.push(row);
        }
        Table { before: start, after: entries.len() - end, rows }
    }
}

impl Row {
    /// The row that differs stands below this one, so both must show the same parts.
    fn show_expected(&mut self, mismatch: &Mismatch) {
        let [expected, _] = shortened_pair(&mismatch.expected, &mismatch.found);
        match mismatch.compared {
            Compared::Answers => self.answer = Some(expected),
            Compared::States => self.state = Some(expected),
        }
    }
}
