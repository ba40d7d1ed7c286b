//! Clients and their requests. A [`Task`] is a client's own async program, which gets an [`AsyncClient`].

mod async_client;
mod task;

use std::cell::Cell;
use std::marker::PhantomData;
use std::panic::Location;
use std::rc::Rc;

use playground_raft::kv::{Op, Text};
use playground_raft::raft::Micros;
use playground_sim::scenario::{Action, ClientId, MAX_TEXT_BYTES, Target};
use playground_sim::sim::{ClientOperation, Reply};

use crate::driver::{Driver, TIMEOUT_MS};
use crate::errors::Unavailable;
use crate::executor::WaitKind;
use crate::failed_calls::{Call, FailedCall};
use crate::faults::short_request_text;
use crate::machine::{StateMachine, Store};
use crate::panics::{ensure, fail, or_fail};

pub use async_client::AsyncClient;
pub use task::Task;

/// A client of a cluster. In the store, keys and values have 1 to 10,000 bytes, and a key that is not set is `None`.
///
/// The plain calls wait for their answer, and panic if the cluster does not serve them in 10 s. The `start_` calls
/// return at once, so their requests can race each other or a fault, and can take effect in any order. To race
/// whole programs, such as two that increment a counter, use [`spawn`](Self::spawn).
#[derive(Debug)]
pub struct Client<'a, M = Store> {
    driver: &'a Rc<Driver>,
    id: ClientId,
    to: Target,
    machine: PhantomData<fn() -> M>,
}

// Deriving these would ask the machine to be `Copy` too.
impl<M> Copy for Client<'_, M> {}

impl<M> Clone for Client<'_, M> {
    fn clone(&self) -> Self {
        *self
    }
}

impl<'a, M> Client<'a, M> {
    pub(crate) fn new(driver: &'a Rc<Driver>, id: ClientId) -> Self {
        Self { driver, id, to: Target::Leader, machine: PhantomData }
    }

    /// The same client, but it asks only this replica, once. By default, it looks for the leader and retries.
    #[must_use]
    #[track_caller]
    pub fn to(self, replica: &str) -> Self {
        Self { to: Target::Replica(self.driver.replica_named(replica)), ..self }
    }

    /// The virtual time, which is the same for all clients.
    #[track_caller]
    pub fn now_ms(self) -> f64 {
        self.driver.now_ms()
    }

    #[track_caller]
    fn start<T>(self, op: Op, read: fn(&Served<'_>) -> Option<T>) -> Pending<'a, T> {
        let Self { driver, id, to, .. } = self;
        let request = or_fail(driver.act(Action::Request { client: id, to, op, way: None }));
        Pending { driver, request, read, has_failed: Cell::new(false) }
    }
}

impl<'a, M: StateMachine> Client<'a, M> {
    /// Sends a command to your [`StateMachine`], and returns its answer.
    #[track_caller]
    pub fn call(self, command: M::Command) -> M::Answer {
        self.start_call(command).served()
    }

    /// Sends a [`call`](Self::call).
    #[track_caller]
    pub fn start_call(self, command: M::Command) -> Pending<'a, M::Answer> {
        let machines = self.driver.machines::<M>();

        let pending = self.start(machines.add(command), |&Served { driver, request, .. }| {
            let (op, entry) = driver.operation(request, |operation| (operation.op.clone(), operation.entry));
            driver.machines::<M>().answer(&op, entry)
        });
        machines.note_request(pending.request);
        pending
    }
}

impl<'a> Client<'a, Store> {
    /// Reads a key.
    #[track_caller]
    pub fn get(self, key: &str) -> Option<String> {
        self.start_get(key).served()
    }

    /// Sets a key.
    #[track_caller]
    pub fn put(self, key: &str, value: &str) {
        self.start_put(key, value).served();
    }

    /// Removes a key.
    #[track_caller]
    pub fn delete(self, key: &str) {
        self.start_delete(key).served();
    }

    /// Sets or removes a key only if its value is `expect`, and returns whether it did.
    #[track_caller]
    pub fn compare_and_set(self, key: &str, expect: Option<&str>, value: Option<&str>) -> bool {
        self.start_compare_and_set(key, expect, value).served()
    }

    /// Sends a [`get`](Self::get).
    #[track_caller]
    pub fn start_get(self, key: &str) -> Pending<'a, Option<String>> {
        self.start(Op::Get { key: key_text(key) }, |served| match served.reply {
            Reply::Ok(Some(value)) if !value.is_empty() => Some(Some(value.to_string())),
            _ => Some(None),
        })
    }

    /// Sends a [`put`](Self::put).
    #[track_caller]
    pub fn start_put(self, key: &str, value: &str) -> Pending<'a, ()> {
        self.start(Op::Put { key: key_text(key), value: value_text("value", Some(value)) }, |_| Some(()))
    }

    /// Sends a [`delete`](Self::delete).
    #[track_caller]
    pub fn start_delete(self, key: &str) -> Pending<'a, ()> {
        self.start(Op::Delete { key: key_text(key) }, |_| Some(()))
    }

    /// Sends a [`compare_and_set`](Self::compare_and_set).
    #[track_caller]
    pub fn start_compare_and_set(
        self,
        key: &str,
        expect: Option<&str>,
        value: Option<&str>,
    ) -> Pending<'a, bool> {
        let (key, expect, value) = (key_text(key), value_text("expect", expect), value_text("value", value));
        self.start(Op::CompareAndSet { key, expect, value }, |served| Some(*served.reply != Reply::Fail))
    }
}

#[track_caller]
fn key_text(key: &str) -> Text {
    ensure!(!key.is_empty(), "key: expected at least one character");
    limited_text("key", key)
}

/// To the store, an empty value means that the key is not set.
#[track_caller]
fn value_text(name: &str, value: Option<&str>) -> Text {
    ensure!(value != Some(""), "{name}: it is empty: for a key that is not set, use None or delete");
    limited_text(name, value.unwrap_or_default())
}

#[track_caller]
fn limited_text(name: &str, text: &str) -> Text {
    let bytes = text.len();
    ensure!(bytes <= MAX_TEXT_BYTES, "{name}: {bytes} bytes are not allowed: at most {MAX_TEXT_BYTES}");
    text.into()
}

/// A request that the cluster has answered.
struct Served<'a> {
    driver: &'a Driver,
    request: usize,
    reply: &'a Reply,
}

/// A request that was sent. Dropping this does not cancel it: the client never gives up.
///
/// ```
/// use playground_cluster::{Cluster, Unavailable};
///
/// Cluster::builder().replicas(3).test(|cluster| {
///     cluster.crash("S1");
///     cluster.crash("S2");
///     let put = cluster.clients::<1>()[0].start_put("x", "1");
///     assert_eq!(put.wait_ms(500), Err(Unavailable::Unknown));
///
///     cluster.restart("S1");
///     assert_eq!(put.wait(), Ok(()));
/// });
/// ```
#[derive(Debug)]
pub struct Pending<'a, T> {
    driver: &'a Driver,
    /// Its place in the clients' history.
    pub(crate) request: usize,
    /// Gives the answer, if it is known.
    read: fn(&Served<'_>) -> Option<T>,
    /// Whether the last wait for it failed.
    has_failed: Cell<bool>,
}

impl<T> Pending<'_, T> {
    /// Waits up to 10 s for the answer. Other requests go on meanwhile.
    ///
    /// # Errors
    /// If the cluster has not served the request. You may wait again.
    #[track_caller]
    pub fn wait(&self) -> Result<T, Unavailable> {
        self.wait_ms(TIMEOUT_MS)
    }

    /// Like [`wait`](Self::wait), with another limit.
    ///
    /// # Errors
    /// If the cluster has not served the request.
    #[track_caller]
    pub fn wait_ms(&self, ms: u64) -> Result<T, Unavailable> {
        let reply =
            self.driver.wait_as(WaitKind::Request(self.request), self.driver.after(ms), || self.reply());
        self.result_of(reply, self.driver.now(), Location::caller())
    }

    /// Ends a wait that has got this reply, and notes for the link whether it failed.
    pub(crate) fn result_of(
        &self,
        reply: Option<Reply>,
        at: Micros,
        caller: &'static Location<'static>,
    ) -> Result<T, Unavailable> {
        let result = match reply {
            Some(reply @ (Reply::Ok(_) | Reply::Fail)) => {
                let served = Served { driver: self.driver, request: self.request, reply: &reply };
                (self.read)(&served).ok_or(Unavailable::Unknown)
            }
            Some(Reply::Redirect) => Err(Unavailable::Fail),
            _ => Err(Unavailable::Unknown),
        };

        let failed_calls = &self.driver.failed_calls;
        if self.has_failed.replace(result.is_err()) {
            failed_calls.forget(self.request);
        }
        match result {
            Ok(_) => failed_calls.succeed(),
            Err(_) => failed_calls.fail(FailedCall { call: Call::Request(self.request), at, caller }),
        }
        result
    }

    pub(crate) fn reply(&self) -> Option<Reply> {
        let (.., reply) = self.driver.cluster().clients().history().get(self.request)?.answer.clone()?;
        Some(reply)
    }

    #[track_caller]
    fn served(&self) -> T {
        let error = match self.wait() {
            Ok(answer) => return answer,
            Err(error) => error,
        };

        let request =
            self.driver.operation(self.request, |ClientOperation { client, op, .. }| match op.key() {
                Some(key) => format!("{client}'s {} of {:?}", op.name(), key.as_str()),
                None => format!("{client}'s call `{}`", short_request_text(op)),
            });

        match self.reply() {
            None => fail!("{request} got no answer in {TIMEOUT_MS} ms, and may still take effect"),
            Some(Reply::SessionExpired) => {
                fail!("{request} may or may not have taken effect, because its session has expired")
            }
            Some(_) => fail!("{request}: {error}"),
        }
    }
}
