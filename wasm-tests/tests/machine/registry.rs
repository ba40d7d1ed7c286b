//! A store with revisions, prefixes, transactions, leases and watches, as a state machine. Copy this file to test a
//! program that needs them. `programs.rs` has two such programs.
//!
//! Start a cluster with `Cluster::builder().machine(Registry::default)`, and import [`Calls`].

#![allow(dead_code, reason = "a program rarely needs every call")]

use std::collections::BTreeMap;
use std::pin::Pin;

use playground_cluster::{AsyncClient, Client, StateMachine, Unavailable};

/// Counts the changes of the whole store, from 1.
pub type Revision = u64;
pub type Lease = u64;

#[derive(Clone, Debug, Default, PartialEq)]
pub struct Registry {
    items: BTreeMap<String, Item>,
    revision: Revision,
    lease_ends_ms: BTreeMap<Lease, u64>,
    last_lease: Lease,
    /// The latest time in any command, so a late command cannot turn it back.
    now_ms: u64,
    history: Vec<(Revision, Write)>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct Item {
    pub value: String,
    /// The revision of its last write.
    pub revision: Revision,
    /// The item is deleted when this lease ends.
    pub lease: Option<Lease>,
}

#[derive(Clone, Debug, PartialEq)]
pub enum Write {
    Put(String, String, Option<Lease>),
    Delete(String),
}

impl Write {
    pub fn put(key: &str, value: &str) -> Self {
        Self::Put(key.into(), value.into(), None)
    }

    pub fn put_with_lease(key: &str, value: &str, lease: Lease) -> Self {
        Self::Put(key.into(), value.into(), Some(lease))
    }

    pub fn delete(key: &str) -> Self {
        Self::Delete(key.into())
    }
}

#[derive(Debug)]
pub enum Request {
    Get(String),
    List(String),
    Changes(String, Revision),
    Transact(Vec<(String, Revision)>, Vec<Write>),
    Grant { ms: u64 },
    Renew { lease: Lease, ms: u64 },
}

/// Each request fills in the fields that it is about.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Answer {
    is_refused: bool,
    /// The store's revision, or a new lease.
    number: u64,
    items: BTreeMap<String, Item>,
    changes: Vec<Write>,
}

impl StateMachine for Registry {
    /// The request, and its sender's time. A machine must not read a clock itself.
    type Command = (Request, u64);
    type Answer = Answer;
    type Snapshot = Self;

    fn apply(&mut self, (request, now_ms): &Self::Command) -> Answer {
        self.now_ms = self.now_ms.max(*now_ms);
        self.end_leases();

        let mut answer = Answer { number: self.revision, ..Answer::default() };
        match request {
            Request::Get(key) => answer.items = self.items_with(|other| other == key),
            Request::List(prefix) => answer.items = self.items_with(|key| key.starts_with(prefix)),
            Request::Changes(prefix, after) => answer.changes = self.changes(prefix, *after),
            Request::Transact(expect, writes) if self.allows(expect, writes) => {
                answer.number = self.write(writes)
            }
            Request::Grant { ms } => {
                self.last_lease += 1;
                self.lease_ends_ms.insert(self.last_lease, self.now_ms + ms);
                answer.number = self.last_lease;
            }
            Request::Renew { lease, ms } if self.is_alive(*lease) => {
                self.lease_ends_ms.insert(*lease, self.now_ms + ms);
            }
            Request::Transact(..) | Request::Renew { .. } => answer.is_refused = true,
        }
        answer
    }

    fn snapshot(&self) -> Self {
        self.clone()
    }

    fn restore(&mut self, snapshot: Self) {
        *self = snapshot;
    }
}

impl Registry {
    fn items_with(&self, is_wanted: impl Fn(&str) -> bool) -> BTreeMap<String, Item> {
        let wanted = self.items.iter().filter(|(key, _)| is_wanted(key));
        wanted.map(|(key, item)| (key.clone(), item.clone())).collect()
    }

    fn changes(&self, prefix: &str, after: Revision) -> Vec<Write> {
        let mut changes = Vec::new();
        for (revision, write @ (Write::Put(key, ..) | Write::Delete(key))) in &self.history {
            if *revision > after && key.starts_with(prefix) {
                changes.push(write.clone());
            }
        }
        changes
    }

    fn allows(&self, expect: &[(String, Revision)], writes: &[Write]) -> bool {
        let revision_of = |key| self.items.get(key).map_or(0, |item| item.revision);
        let has_ended =
            |write: &Write| matches!(*write, Write::Put(.., Some(lease)) if !self.is_alive(lease));

        expect.iter().all(|(key, revision)| revision_of(key) == *revision) && !writes.iter().any(has_ended)
    }

    fn is_alive(&self, lease: Lease) -> bool {
        self.lease_ends_ms.contains_key(&lease)
    }

    fn end_leases(&mut self) {
        self.lease_ends_ms.retain(|_, end_ms| *end_ms > self.now_ms);

        let ended =
            self.items.iter().filter(|(_, item)| item.lease.is_some_and(|lease| !self.is_alive(lease)));
        let deletes: Vec<Write> = ended.map(|(key, _)| Write::delete(key)).collect();
        self.write(&deletes);
    }

    /// All writes share one new revision. Deleting a missing key is no change.
    fn write(&mut self, writes: &[Write]) -> Revision {
        let revision = self.revision + 1;

        for write in writes {
            match write.clone() {
                Write::Put(key, value, lease) => _ = self.items.insert(key, Item { value, revision, lease }),
                Write::Delete(key) if self.items.remove(&key).is_none() => continue,
                Write::Delete(_) => {}
            }
            self.history.push((revision, write.clone()));
            self.revision = revision;
        }
        self.revision
    }
}

/// The store's calls, for both kinds of client. A task writes `client.get("x").await?`, and the test `ann.get("x")`.
///
/// With `#[track_caller]`, a report names the program's line instead of one in this file.
pub trait Calls: Copy {
    type Reply<T: 'static>;

    #[track_caller]
    fn ask<T: 'static>(self, request: Request, read: fn(Answer) -> T) -> Self::Reply<T>;

    #[track_caller]
    fn get(self, key: &str) -> Self::Reply<Option<Item>> {
        self.ask(Request::Get(key.into()), |answer| answer.items.into_values().next())
    }

    /// The items whose keys have this prefix, and the revision at which they were read.
    #[track_caller]
    fn list(self, prefix: &str) -> Self::Reply<(BTreeMap<String, Item>, Revision)> {
        self.ask(Request::List(prefix.into()), |answer| (answer.items, answer.number))
    }

    /// The writes after a revision. A watch asks again and again, each time after the revision of its last answer.
    #[track_caller]
    fn changes(self, prefix: &str, after: Revision) -> Self::Reply<(Vec<Write>, Revision)> {
        self.ask(Request::Changes(prefix.into(), after), |answer| (answer.changes, answer.number))
    }

    #[track_caller]
    fn put(self, key: &str, value: &str) -> Self::Reply<Revision> {
        self.ask(Request::Transact(Vec::new(), vec![Write::put(key, value)]), |answer| answer.number)
    }

    /// Makes all writes, and gives their revision, if each key has the expected revision and each lease is alive.
    /// A missing key has revision 0.
    #[track_caller]
    fn transact(self, expect: &[(&str, Revision)], writes: &[Write]) -> Self::Reply<Option<Revision>> {
        let expect = expect.iter().map(|&(key, revision)| (key.into(), revision)).collect();
        self.ask(Request::Transact(expect, writes.into()), |answer| {
            (!answer.is_refused).then_some(answer.number)
        })
    }

    #[track_caller]
    fn grant(self, ms: u64) -> Self::Reply<Lease> {
        self.ask(Request::Grant { ms }, |answer| answer.number)
    }

    /// Gives `false` if the lease has already ended.
    #[track_caller]
    fn renew(self, lease: Lease, ms: u64) -> Self::Reply<bool> {
        self.ask(Request::Renew { lease, ms }, |answer| !answer.is_refused)
    }
}

impl Calls for Client<'_, Registry> {
    type Reply<T: 'static> = T;

    fn ask<T: 'static>(self, request: Request, read: fn(Answer) -> T) -> T {
        read(self.call((request, self.now_ms() as u64)))
    }
}

impl<'a> Calls for AsyncClient<'a, Registry> {
    type Reply<T: 'static> = Pin<Box<dyn Future<Output = Result<T, Unavailable>> + 'a>>;

    fn ask<T: 'static>(self, request: Request, read: fn(Answer) -> T) -> Self::Reply<T> {
        let answer = self.call((request, self.now_ms() as u64));
        Box::pin(async move { answer.await.map(read) })
    }
}
