//! A replica's durable state: the writes that its host has persisted, in order.
//!
//! A write is an object with only the changes: `term` and `votedFor`; `entries`, which replace the log from
//! index `from` on; `snapshot`, which replaces the entries that it covers. `write` numbers the writes
//! consecutively. A `whole` write replaces all writes up to its number: its `entries` begin the log, or
//! follow its snapshot. `sessions_kept` is the limit under which the log must be applied.

use std::rc::Rc;

use crate::json::{BadInput, GREATEST_INTEGER, Json, JsonCursor, Object};
use crate::kv::Store;
use crate::raft::{Entry, HardState, Log, LogIndex, Persist, PersistId, Snapshot, Term};
use crate::scenario::{self};
use crate::sim::Written;

use super::address_book::AddressBook;
use super::entry;
use super::fields::{Fields, read_bytes};

const SESSIONS_KEPT: &str = "sessions_kept";

/// The state that results from a replica's writes.
#[derive(Clone, Debug, Default)]
pub struct Durable {
    /// Term and vote.
    pub hard_state: HardState,
    /// The log.
    pub log: Log,
    /// The number of the last write; 0 if there was none.
    pub last_write: u64,
}

impl Durable {
    /// Reads writes in the order in which they were made.
    ///
    /// # Errors
    /// If one is wrong, or does not follow those before it.
    pub fn read(writes: JsonCursor<'_>, book: &AddressBook) -> Result<Self, BadInput> {
        let mut durable = Self::default();
        for cursor in writes.items_of_any_number()? {
            durable.take(cursor, book)?;
        }
        Ok(durable)
    }

    /// Like `take`, from the write's JSON text.
    pub(crate) fn read_next(&mut self, write: &str, book: &AddressBook) -> Result<Option<usize>, BadInput> {
        self.take(JsonCursor::root(&Json::parse_any_length(write)?, ""), book)
    }

    /// Reads one more write. Returns its `sessions_kept`, if it has that key.
    pub(crate) fn take(
        &mut self,
        cursor: JsonCursor<'_>,
        book: &AddressBook,
    ) -> Result<Option<usize>, BadInput> {
        let mut object = cursor.object()?;
        let whole = object.read("whole", JsonCursor::flag)?.unwrap_or(false);
        let number = object.need("write")?;
        if whole {
            let last_write = number.whole(self.last_write, GREATEST_INTEGER)?;
            *self = Self { last_write, ..Self::default() };
        } else {
            let next = self.last_write + 1;
            let follows = number.whole(next, next);
            self.last_write = follows.map_err(|_| number.refused(&format!("{next} next")))?;
        }
        let from = if whole { None } else { self.read_from(&mut object)? };
        self.apply_write(&mut object, from, book)?;

        let sessions_kept = object.read(SESSIONS_KEPT, scenario::sessions_kept)?;
        object.finish()?;
        Ok(sessions_kept)
    }

    /// Reads the index at which the log changes. A write with entries must state it, so that missing earlier
    /// entries are detected.
    fn read_from(&self, object: &mut Object<'_>) -> Result<Option<LogIndex>, BadInput> {
        let (first, last) = (self.log.snapshot_index().next().0, self.log.last_index().next().0);
        let from =
            if object.get("entries").is_some() { Some(object.need("from")?) } else { object.get("from") };
        Ok(from.map(|cursor| cursor.whole(first, last)).transpose()?.map(LogIndex))
    }

    /// Applies the parts of a write in order, and validates each against the state that the earlier ones leave.
    fn apply_write(
        &mut self,
        object: &mut Object<'_>,
        from: Option<LogIndex>,
        book: &AddressBook,
    ) -> Result<(), BadInput> {
        if let Some(hard_state) = self.read_hard_state(object, book)? {
            self.hard_state = hard_state;
        }
        let term = self.hard_state.term;

        if let Some(from) = from.filter(|&from| from <= self.log.last_index()) {
            self.log.truncate(from);
        }
        if let Some(fields) = object.object("snapshot")? {
            self.log.install(read_snapshot(fields, &self.log, term, book)?);
        }

        if let Some(cursor) = object.get("entries") {
            let entries = entry::read_all(cursor.items_of_any_number()?, (self.log.last_term(), term), book)?;
            self.log.append(&entries);
        }
        Ok(())
    }

    fn read_hard_state(
        &self,
        object: &mut Object<'_>,
        book: &AddressBook,
    ) -> Result<Option<HardState>, BadInput> {
        let Some(term) = object.get("term") else { return Ok(None) };
        let term = Term(term.whole(self.hard_state.term.0, GREATEST_INTEGER)?);
        let vote = object.need("votedFor")?;
        let voted_for = if vote.is_null() { None } else { Some(book.read_replica(vote)?) };
        Ok(Some(HardState { term, voted_for }))
    }

    /// The whole state as one write.
    #[must_use]
    pub fn write_whole(&self, book: &AddressBook) -> Json {
        let base = self.log.snapshot_index();
        let entries: Vec<Entry> = self.log.from(base.next()).cloned().collect();
        let write = Persist {
            id: PersistId(self.last_write),
            hard_state: Some(self.hard_state),
            truncate: None,
            append: entries.into(),
            snapshot: self.log.snapshot().cloned(),
        };
        let fields = Fields::default().number("write", self.last_write).flag("whole", true);
        write_changes(fields, None, &write, book)
    }
}

/// One write, in the form that the host persists.
#[must_use]
pub fn write(number: u64, Written { write, last }: &Written, book: &AddressBook) -> Json {
    let appended = write.append.len() as u64;
    let first = LogIndex(last.0 - appended).next();
    let from = write.truncate.or((appended > 0).then_some(first));
    write_changes(Fields::default().number("write", number), from, write, book)
}

/// Adds the limit of sessions to a write.
pub(crate) fn add_sessions_kept(write: &mut Json, sessions_kept: usize) {
    if let Json::Object(fields) = write {
        fields.push((SESSIONS_KEPT.into(), Json::Number((sessions_kept as u64).into())));
    }
}

fn write_changes(mut fields: Fields, from: Option<LogIndex>, write: &Persist, book: &AddressBook) -> Json {
    if let Some(HardState { term, voted_for }) = write.hard_state {
        fields = fields.number("term", term.0).replica("votedFor", voted_for, book);
    }
    if let Some(from) = from {
        fields = fields.number("from", from.0);
    }
    if let Some(snapshot) = &write.snapshot {
        fields = fields.json("snapshot", write_snapshot(snapshot, book));
    }
    if !write.append.is_empty() {
        let entries = write.append.as_slice().iter();
        fields = fields.list("entries", entries.map(|entry| entry::write(entry, book)));
    }
    fields.close()
}

fn write_snapshot(snapshot: &Snapshot, book: &AddressBook) -> Json {
    let fields = Fields::default()
        .number("lastIncludedIndex", snapshot.last_index.0)
        .number("lastIncludedTerm", snapshot.last_term.0);
    entry::write_configuration(fields, snapshot.configuration, book).bytes("data", &snapshot.state).close()
}

fn read_snapshot(
    mut object: Object<'_>,
    log: &Log,
    term: Term,
    book: &AddressBook,
) -> Result<Rc<Snapshot>, BadInput> {
    let first = log.snapshot_index().next().0;
    let last_index = LogIndex(object.need("lastIncludedIndex")?.whole(first, GREATEST_INTEGER)?);
    let last_term = Term(object.need("lastIncludedTerm")?.whole(1, term.0)?);
    let configuration = entry::read_configuration(&mut object, book)?;
    let data = object.need("data")?;
    let state = read_bytes(data)?.into();
    if Store::from_image(&state).is_err() {
        return Err(data.error("these bytes are not a store: expected bytes that a replica wrote".into()));
    }
    object.finish()?;
    Ok(Rc::new(Snapshot { last_index, last_term, configuration, state }))
}
