//! Keeps the tasks' futures, and polls them in the order in which they were woken.

use std::cell::{Cell, RefCell};
use std::collections::VecDeque;
use std::fmt;
use std::panic::Location;
use std::pin::Pin;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::task::{Context, Wake, Waker};
use std::thread::{self, ThreadId};

use crate::panics::{fail, place_of};

/// A task that starts this many requests and sleeps without an `await` is in a loop that has forgotten it.
const MAX_UNAWAITED: u32 = 100_000;

type Program = Pin<Box<dyn Future<Output = ()>>>;

/// How many tasks were spawned before this one.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct TaskId(usize);

/// Names a task in messages: `C1's task (tests/lock.rs:12)`.
#[derive(Clone, Copy, Debug)]
pub(crate) struct TaskName {
    pub(crate) client: usize,
    pub(crate) spawned_at: &'static Location<'static>,
}

impl fmt::Display for TaskName {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(out, "C{}'s task ({})", self.client, place_of(self.spawned_at))
    }
}

struct Spawned {
    name: TaskName,
    /// `None` while it is polled, and after it has finished or crashed.
    program: Option<Program>,
    waker: Waker,
    /// Whether the test has called `wait` or `crash`.
    is_handled: bool,
}

#[derive(Default)]
pub(crate) struct Executor {
    tasks: RefCell<Vec<Spawned>>,
    /// Kept to the test's end, because a process that dies runs no destructor, such as that of a lock's guard.
    crashed: RefCell<Vec<Program>>,
    ready: Arc<Ready>,
    /// The task that is being polled. After its panic, this still names it.
    current: Cell<Option<TaskId>>,
    /// How many requests and sleeps it has started since it last waited.
    unawaited: Cell<u32>,
    is_closed: Cell<bool>,
}

impl Executor {
    pub(super) fn count(&self) -> usize {
        self.tasks.borrow().len()
    }

    /// Runs a new task up to its first wait, as JavaScript does with an async function.
    pub(super) fn spawn(&self, name: TaskName, program: Program) -> TaskId {
        let task = TaskId(self.count());
        let waker = TaskWaker { task, ready: Arc::clone(&self.ready), thread: thread::current().id() };

        let spawned =
            Spawned { name, program: Some(program), waker: Arc::new(waker).into(), is_handled: false };
        self.tasks.borrow_mut().push(spawned);
        self.poll(task, || ());
        task
    }

    pub(crate) fn has_ready(&self) -> bool {
        !self.ready.lock().is_empty()
    }

    pub(super) fn is_ready(&self, task: TaskId) -> bool {
        self.ready.lock().contains(&task)
    }

    /// Runs tasks until none is ready. `before_each` can stop a task that keeps waking itself.
    pub(crate) fn run_ready(&self, before_each: impl Fn()) {
        loop {
            let Some(task) = self.ready.lock().pop_front() else { return };
            self.poll(task, &before_each);
        }
    }

    fn poll(&self, task: TaskId, before: impl Fn()) {
        // Nothing may stay borrowed while the program runs, because a panic in wasm32 does not unwind.
        let Some(mut program) = self.tasks.borrow_mut()[task.0].program.take() else { return };
        let waker = self.tasks.borrow()[task.0].waker.clone();

        self.current.set(Some(task));
        self.unawaited.set(0);
        before();
        if program.as_mut().poll(&mut Context::from_waker(&waker)).is_pending() {
            self.tasks.borrow_mut()[task.0].program = Some(program);
        }
        self.current.set(None);
    }

    /// Fails a loop such as `while !done.get() { client.sleep_ms(10); }`, which never lets the test go on.
    #[track_caller]
    pub(super) fn count_unawaited(&self) {
        self.unawaited.set(self.unawaited.get() + 1);

        // Only once, because a destructor may start another while this panic unwinds.
        if self.unawaited.get() == MAX_UNAWAITED
            && let Some(task) = self.current_name()
        {
            fail!("{task} has started {MAX_UNAWAITED} requests or sleeps in a row: is an `.await` missing?");
        }
    }

    pub(super) fn crash(&self, task: TaskId) {
        let program = self.tasks.borrow_mut()[task.0].program.take();
        self.crashed.borrow_mut().extend(program);
    }

    pub(super) fn mark_handled(&self, task: TaskId) {
        self.tasks.borrow_mut()[task.0].is_handled = true;
    }

    /// The first task for which the test has called neither `wait` nor `crash`.
    pub(crate) fn first_unhandled(&self) -> Option<TaskName> {
        self.tasks.borrow().iter().find(|task| !task.is_handled).map(|task| task.name)
    }

    pub(super) fn name(&self, task: TaskId) -> TaskName {
        self.tasks.borrow()[task.0].name
    }

    pub(super) fn current(&self) -> Option<TaskId> {
        self.current.get()
    }

    /// The task that is running, or that has panicked.
    pub(crate) fn current_name(&self) -> Option<TaskName> {
        self.current().map(|task| self.name(task))
    }

    /// Whether only destructors still run. Their requests would change a run that is over.
    pub(super) fn is_closed(&self) -> bool {
        // In wasm32, no panic unwinds, but a thread counts as panicking forever after an earlier test's panic.
        let is_unwinding = cfg!(panic = "unwind") && thread::panicking();
        self.is_closed.get() || is_unwinding
    }

    /// Drops all programs at the test's end. Each of them keeps the driver alive.
    pub(crate) fn close(&self) {
        self.is_closed.set(true);

        let unfinished: Vec<Program> =
            self.tasks.borrow_mut().iter_mut().filter_map(|task| task.program.take()).collect();
        drop((unfinished, self.crashed.take()));
    }
}

/// The tasks that were woken. It has a mutex only because a `Waker` must be `Sync`.
#[derive(Default)]
struct Ready(Mutex<VecDeque<TaskId>>);

impl Ready {
    fn lock(&self) -> MutexGuard<'_, VecDeque<TaskId>> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

struct TaskWaker {
    task: TaskId,
    ready: Arc<Ready>,
    thread: ThreadId,
}

impl Wake for TaskWaker {
    fn wake(self: Arc<Self>) {
        // A real timer or another thread would wake the task at a moment that the seed does not decide.
        // Such a task stays asleep instead, and `Task::wait` says why.
        if thread::current().id() == self.thread {
            self.ready.lock().push_back(self.task);
        }
    }
}
