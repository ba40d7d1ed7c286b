//! A test's own state machine, in place of the store.
//!
//! Raft replicates a call, which has only the command's number and its text. The command itself stays here.
//! `checks.rs` tests each committed command on spare machines, and `replicas.rs` gives each replica its machine.
//! `words.rs` writes the sentence of a failure, and `record.rs` keeps what the link shows.

mod cause;
mod checks;
mod clock;
mod debug_text;
mod difference;
mod log;
mod record;
mod replicas;
mod sharing;
mod shorten;
mod upgrade;
mod words;

use std::fmt::Debug;
use std::rc::Rc;

pub(crate) use checks::Thoroughness;
pub(crate) use clock::ClockWait;
pub(crate) use record::{CallResults, Record, Row, Table};
pub(crate) use replicas::{AnyMachines, Machines};
pub(crate) use upgrade::{Earlier, NewEarlier};
pub(crate) use words::Finding;

/// What Raft replicates in a test with [`Builder::machine`](crate::Builder::machine).
///
/// The test fails if two machines differ after the same commands, or if a machine differs after it has restored a
/// snapshot. `==` decides that, so leave out of it what may differ between replicas, such as a cache.
/// `==` cannot compare a NaN, so for such a state the `Debug` texts decide. They may show a cache or leave out a field.
///
/// Long tests get fewer checks:
///
/// - After the first 100 commands, states are compared whenever the log has grown by an eighth, and at the end. With
///   `faults()`, the runs that only vary a fault's duration compare them only at the end.
/// - Each snapshot is restored over every earlier state only in the first run, for the first 30 commands, and while
///   the state's `Debug` text is under 2,000 bytes. Otherwise, it is restored over one earlier state, and that machine
///   is followed for eight checks.
///
/// ```
/// use playground_cluster::{Cluster, StateMachine};
///
/// #[derive(Debug, Default, PartialEq)]
/// struct Sum(u64);
///
/// impl StateMachine for Sum {
///     type Command = u64;
///     type Answer = u64;
///     type Snapshot = u64;
///
///     fn apply(&mut self, amount: &u64) -> u64 {
///         self.0 += amount;
///         self.0
///     }
///
///     fn snapshot(&self) -> u64 {
///         self.0
///     }
///
///     fn restore(&mut self, snapshot: u64) {
///         self.0 = snapshot;
///     }
/// }
///
/// Cluster::builder().machine(Sum::default).test(|cluster| {
///     let [client] = cluster.clients();
///     client.call(2);
///     cluster.crash(cluster.leader());
///     assert_eq!(client.call(3), 5);
/// });
/// ```
pub trait StateMachine: PartialEq + Debug + 'static {
    /// What a client sends. A read is a command too.
    type Command: Debug;
    /// What the client gets back.
    type Answer: Clone + PartialEq + Debug;
    /// The whole state. To test your encoding too, use `Vec<u8>`.
    type Snapshot;

    /// Executes a committed command. The result may depend only on the state and the command.
    ///
    /// The test calls this many times for each command, on different machines. So it must have no outside effects.
    fn apply(&mut self, command: &Self::Command) -> Self::Answer;

    /// Saves the state. Later commands must not change the result.
    fn snapshot(&self) -> Self::Snapshot;

    /// Replaces the state, of a new machine or of one that has fallen behind.
    fn restore(&mut self, snapshot: Self::Snapshot);
}

/// The built-in key-value store, which a cluster has unless you give it a [`StateMachine`].
#[derive(Debug)]
pub enum Store {}

/// What a cluster can replicate: the [`Store`], or any [`StateMachine`]. You never implement this yourself.
pub trait Replicated: sealed::Sealed {}

impl Replicated for Store {}
impl<M: StateMachine> Replicated for M {}

pub(crate) type NewMachine<M> = Rc<dyn Fn() -> M>;

/// What creates a test's machines.
pub struct Factories<M: StateMachine> {
    pub(crate) new: NewMachine<M>,
    /// For the release before, if the test has one.
    pub(crate) earlier: Option<NewEarlier<M>>,
}

impl<M: StateMachine> Clone for Factories<M> {
    fn clone(&self) -> Self {
        Self { new: Rc::clone(&self.new), earlier: self.earlier.clone() }
    }
}

pub(crate) mod sealed {
    use super::{AnyMachines, Debug, Factories, Machines, StateMachine, Store, Thoroughness};

    pub trait Sealed: Debug + 'static {
        /// What a builder keeps to create machines. The store needs nothing, so its builder is `Send`.
        type New: Clone;

        /// The machines of one run.
        fn start(new: &Self::New, replicas: u8, thoroughness: Thoroughness) -> Started;
    }

    /// Hides the crate's own types from the public trait.
    pub struct Started(pub(crate) Option<Box<dyn AnyMachines>>);

    impl Sealed for Store {
        type New = ();

        fn start((): &(), _: u8, _: Thoroughness) -> Started {
            Started(None)
        }
    }

    impl<M: StateMachine> Sealed for M {
        type New = Factories<M>;

        fn start(new: &Self::New, replicas: u8, thoroughness: Thoroughness) -> Started {
            Started(Some(Box::new(Machines::new(new, replicas, thoroughness))))
        }
    }
}
