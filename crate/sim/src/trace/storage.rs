//! The trace as a run stores it. A long run has about as many records as events, so the common ones take 24 bytes
//! instead of 112: entries appended and committed, requests and their answers, and acknowledgements that a later one
//! overtook.

use std::num::NonZeroU32;
use std::ops::Range;

use crate::chunks::Chunks;
use crate::raft::{Event, Lateness, LogIndex, Micros, NodeId, Term};
use crate::scenario::{Address, ClientId, MessageId};
use crate::sim::network::envelope::RequestId;

use super::record::{Answered, Record, RecordKind};

/// The records of a run in order. Records are only ever added, and clones are cheap.
#[derive(Clone, Debug, Default)]
pub struct Trace {
    brief: Chunks<Brief>,
    /// The records that do not fit the short form, with their numbers.
    whole: Chunks<(u32, Record)>,
}

/// A record in short form, or a reference to a full one.
#[derive(Clone, Copy, Debug)]
struct Brief {
    at: Micros,
    /// Message ids start at 1.
    message: Option<NonZeroU32>,
    kind: Short,
}

/// The short forms of the common kinds of records.
#[derive(Clone, Copy, Debug)]
enum Short {
    Appended {
        by: NodeId,
        entries_before_last: u16,
        last: u32,
        term: u32,
    },
    Committed {
        by: NodeId,
        index: u32,
    },
    Asked {
        by: ClientId,
        to: NodeId,
        id: u32,
    },
    Answered {
        client: ClientId,
        by: NodeId,
        how: Answered,
        id: u32,
    },
    /// An acknowledgement that a later one overtook. These are common when many appends are in flight.
    Overtaken {
        by: NodeId,
        from: NodeId,
        index: u32,
        matched: u32,
    },
    /// The index of the record in `whole`.
    Whole(u32),
}

impl Trace {
    /// How many records there are.
    #[must_use]
    pub const fn len(&self) -> usize {
        self.brief.len()
    }

    /// Whether there are no records.
    #[must_use]
    pub const fn is_empty(&self) -> bool {
        self.brief.is_empty()
    }

    /// Appends a record.
    pub fn push(&mut self, record: &Record) {
        let brief = Brief::of(record).unwrap_or_else(|| {
            // Memory runs out long before 4 billion records.
            self.whole.push((self.brief.len() as u32, *record));
            let kind = Short::Whole(self.whole.len() as u32 - 1);
            Brief { at: record.at, message: None, kind }
        });
        self.brief.push(brief);
    }

    /// The record with this number, counted from 0.
    #[must_use]
    #[inline]
    pub fn get(&self, number: usize) -> Option<Record> {
        self.brief.get(number).and_then(|brief| self.record_of(brief))
    }

    /// The records from number `start` on.
    pub fn iter_from(&self, start: usize) -> impl Iterator<Item = Record> {
        self.brief.iter_from(start).filter_map(|brief| self.record_of(brief))
    }

    /// The records within a range of numbers that are stored in full, with their numbers. In a long run these are few,
    /// so this finds them quickly.
    pub fn rare(&self, numbers: Range<usize>) -> impl DoubleEndedIterator<Item = (usize, &Record)> {
        let position_of = |number: usize| {
            let (mut low, mut high) = (0, self.whole.len());
            while low < high {
                let middle = low.midpoint(high);
                match self.whole.get(middle) {
                    Some(&(at, _)) if (at as usize) < number => low = middle + 1,
                    _ => high = middle,
                }
            }
            low
        };
        let found =
            (position_of(numbers.start)..position_of(numbers.end)).filter_map(|index| self.whole.get(index));
        found.map(|(number, record)| (*number as usize, record))
    }

    // Not inlined, because it is long and has many callers: the page should download it only once.
    #[inline(never)]
    fn record_of(&self, &Brief { at, message, kind }: &Brief) -> Option<Record> {
        let index = |index: u32| LogIndex(index.into());
        let (subject, kind): (Address, RecordKind) = match kind {
            Short::Appended { by, entries_before_last, last, term } => {
                let first = index(last - u32::from(entries_before_last));
                let event = Event::Appended { first, last: index(last), term: Term(term.into()) };
                (by.into(), RecordKind::Node(event))
            }
            Short::Committed { by, index: at } => {
                (by.into(), RecordKind::Node(Event::Committed { index: index(at) }))
            }
            Short::Asked { by, to, id } => (by.into(), RecordKind::Asked { to, id: RequestId(id.into()) }),
            Short::Answered { client, by, how, id } => {
                (client.into(), RecordKind::Answered { by, id: RequestId(id.into()), how })
            }
            Short::Overtaken { by, from, index: last, matched } => {
                let why = Lateness::Overtaken { index: index(last), matched: index(matched) };
                (by.into(), RecordKind::Node(Event::TooLate { from, why }))
            }
            Short::Whole(index) => return self.whole.get(index as usize).map(|(_, record)| *record),
        };
        let message = message.map(|id| MessageId(id.get().into()));
        Some(Record { at, subject: Some(subject), kind, message })
    }
}

impl Brief {
    /// The short form of a record, if its kind has one and its numbers fit.
    #[inline(never)]
    fn of(&Record { at, subject, ref kind, message }: &Record) -> Option<Self> {
        let small = |number: u64| u32::try_from(number).ok();
        let message = match message {
            Some(MessageId(id)) => Some(NonZeroU32::new(small(id)?)?),
            None => None,
        };
        let kind = match (subject?, kind) {
            (Address::Replica(by), &RecordKind::Node(Event::Appended { first, last, term })) => {
                let entries_before_last = u16::try_from(last.0.checked_sub(first.0)?).ok()?;
                Short::Appended { by, entries_before_last, last: small(last.0)?, term: small(term.0)? }
            }
            (Address::Replica(by), &RecordKind::Node(Event::Committed { index })) => {
                Short::Committed { by, index: small(index.0)? }
            }
            (
                Address::Replica(by),
                &RecordKind::Node(Event::TooLate { from, why: Lateness::Overtaken { index, matched } }),
            ) => Short::Overtaken { by, from, index: small(index.0)?, matched: small(matched.0)? },
            (Address::Client(by), &RecordKind::Asked { to, id }) => Short::Asked { by, to, id: small(id.0)? },
            (Address::Client(client), &RecordKind::Answered { by, id, how }) => {
                Short::Answered { client, by, how, id: small(id.0)? }
            }
            _ => return None,
        };
        Some(Self { at, message, kind })
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::sim::{Cluster, Run, Scenario, Watcher};

    #[test]
    fn records_have_the_documented_size() {
        assert_eq!([size_of::<Brief>(), size_of::<Brief>() + size_of::<(u32, Record)>()], [24, 112]);
    }

    /// Keeps a trace, and next to it each record as it came.
    #[derive(Default)]
    struct TraceAndRecords(Trace, Vec<Record>);

    impl Watcher for TraceAndRecords {
        fn see(&mut self, _: &Cluster, records: &[Record]) {
            records.iter().for_each(|record| self.0.push(record));
            self.1.extend_from_slice(records);
        }
    }

    #[test]
    fn stored_records_read_back_unchanged() {
        let file = r#"{ "replicas": 5, "clients": 3, "seed": 4, "network": { "loss": 0.05, "latency_ms": [1, 9] },
            "workload": { "rate": 100, "gets": 0.5 },
            "actions": [{ "at_ms": 1500, "do": "crash", "replica": "S2" }, { "at_ms": 2500, "do": "restart", "replica": "S2" }] }"#;
        let scenario = Scenario::read(file).unwrap_or_else(|bad| panic!("{}: {}", bad.place, bad.message));
        let mut run = Run::new(&scenario, TraceAndRecords::default());
        run.run_until(Micros::from_millis(5_000));
        let TraceAndRecords(trace, records) = &run.watcher;
        assert!(trace.iter_from(0).eq(records.iter().copied()));
        assert_eq!((trace.len(), trace.get(777)), (records.len(), Some(records[777])));
        let whole = trace.whole.len();
        assert!(whole > 0 && whole * 2 < records.len(), "{whole} of {} are kept whole", records.len());
    }

    #[test]
    fn rare_records_are_found_by_their_numbers() {
        let seldom = Record { at: Micros(3), subject: None, kind: RecordKind::HealedAll, message: None };
        let commit = RecordKind::Node(Event::Committed { index: LogIndex(1) });
        let often = Record { subject: Some(Address::Replica(NodeId(0))), kind: commit, ..seldom };
        let mut trace = Trace::default();
        (0..1_000).for_each(|number| trace.push(if number % 100 == 7 { &seldom } else { &often }));
        let numbers = |stretch| trace.rare(stretch).map(|(number, _)| number).collect::<Vec<_>>();
        assert_eq!(numbers(0..1_000).len(), 10);
        assert_eq!([numbers(107..307), numbers(108..308)], [[107, 207], [207, 307]]);
        assert!(numbers(5..5).is_empty());
        assert!(trace.rare(0..1_000).all(|(_, record)| *record == seldom));
    }

    #[test]
    fn numbers_that_do_not_fit_the_short_form_are_kept() {
        let far = LogIndex(1 << 40);
        let event = |first| RecordKind::Node(Event::Appended { first, last: far, term: Term(1) });
        let subject = Some(Address::Replica(NodeId(0)));
        let records = [event(far), event(LogIndex(1)), RecordKind::Node(Event::Committed { index: far })]
            .map(|kind| Record { at: Micros(3), subject, kind, message: Some(MessageId(1 << 33)) });
        let mut trace = Trace::default();
        records.iter().for_each(|record| trace.push(record));
        assert!(trace.iter_from(0).eq(records));
    }
}
