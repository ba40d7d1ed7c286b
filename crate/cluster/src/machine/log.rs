//! The executed commands, and the machines that apply them. Each call of the test's own methods goes through
//! [`Log::during`], so that a panic can name it.

use std::cell::{Cell, RefCell};
use std::fmt::Debug;
use std::rc::Rc;

use playground_raft::raft::{LogIndex, NodeId};

use super::debug_text::Value;
use super::difference::{ChangedPart, differing_parts};
use super::{NewMachine, StateMachine};

/// How many of the first states are searched for fields that `==` ignores.
const MAX_EXAMINED: usize = 100;

/// How a machine got its state. The numbers count commands.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum Origin {
    /// It has applied the whole log.
    Log,
    /// It has applied the whole log, and taken snapshots.
    LogWithSnapshots,
    Restart {
        snapshot: usize,
    },
    Install {
        snapshot: usize,
        had: usize,
    },
    /// Its snapshot is from a machine that had restored the snapshot `earlier`.
    SecondRestart {
        earlier: usize,
    },
    /// It has applied nothing, while another machine has applied the log.
    Untouched,
    /// A machine of the release before has applied the whole log.
    EarlierRelease,
    /// Its snapshot is from a machine of the release before.
    Upgrade {
        snapshot: usize,
    },
}

impl Origin {
    /// The snapshot that the machine has restored.
    fn snapshot(self) -> Option<usize> {
        match self {
            Self::Restart { snapshot } | Self::Install { snapshot, .. } => Some(snapshot),
            _ => None,
        }
    }
}

#[derive(Clone, Copy)]
pub(super) enum Method {
    Apply,
    Snapshot,
    Restore,
}

/// Which machine something has happened to, and when.
#[derive(Clone, Copy)]
pub(super) struct Progress {
    /// How many commands its state includes.
    pub(super) applied: usize,
    pub(super) origin: Origin,
    /// `None` for a spare machine.
    pub(super) replica: Option<NodeId>,
}

/// The calls of the test's own methods.
#[derive(Default)]
pub(super) struct Calls {
    /// The method that is running. After its panic, this still names it.
    pub(super) running: Cell<Option<(Method, Progress)>>,
    pub(super) count: Cell<u64>,
}

/// One instance of the test's machine.
pub(super) struct Instance<M> {
    pub(super) machine: M,
    pub(super) progress: Progress,
}

#[derive(Clone, Copy, PartialEq)]
pub(super) enum Compared {
    Answers,
    States,
}

/// A machine differs from the one that has applied each command first.
pub(super) struct Mismatch {
    pub(super) progress: Progress,
    pub(super) compared: Compared,
    pub(super) expected: Value,
    pub(super) found: Value,
    /// The fields that `==` is known to ignore.
    pub(super) ignored: Vec<Vec<String>>,
    /// Whether the `Debug` texts have decided, because of a NaN.
    pub(super) has_nan: bool,
    /// If the snapshot's machine went on before the snapshot was restored: how many commands it had by then.
    pub(super) restored_after: Option<usize>,
}

impl Mismatch {
    pub(super) fn new(progress: Progress, compared: Compared, expected: Value, found: Value) -> Self {
        Self {
            progress,
            compared,
            expected,
            found,
            ignored: Vec::new(),
            has_nan: false,
            restored_after: None,
        }
    }

    /// How many commands it takes to see this.
    pub(super) fn commands_needed(&self) -> usize {
        self.restored_after.unwrap_or(self.progress.applied)
    }

    /// The parts that differ, and that `==` is not known to ignore.
    pub(super) fn parts(&self) -> Vec<ChangedPart<'_>> {
        let mut parts = differing_parts(&self.expected, &self.found);
        parts.retain(|part| !self.ignored.iter().any(|field| part.path.fields.starts_with(field)));
        parts
    }
}

pub(super) type Checked<T = ()> = Result<T, Box<Mismatch>>;

pub(super) struct Executed<M: StateMachine> {
    pub(super) index: LogIndex,
    pub(super) id: u32,
    pub(super) command: Rc<M::Command>,
    /// The first machine's answer.
    pub(super) answer: M::Answer,
}

pub(super) struct Log<M: StateMachine> {
    new: NewMachine<M>,
    calls: Rc<Calls>,
    pub(super) entries: Vec<Executed<M>>,
    /// The fields that `==` ignores, and in how many states we have looked for them.
    ignored: RefCell<(Vec<Vec<String>>, usize)>,
}

impl<M: StateMachine> Log<M> {
    pub(super) fn new(new: NewMachine<M>, calls: Rc<Calls>) -> Self {
        Self { new, calls, entries: Vec::new(), ignored: RefCell::default() }
    }

    /// An empty log for the same kind of machine.
    pub(super) fn emptied(&self) -> Self {
        Self::new(Rc::clone(&self.new), Rc::clone(&self.calls))
    }

    /// How many commands were executed up to this entry.
    pub(super) fn count_at(&self, index: LogIndex) -> usize {
        self.entries.partition_point(|entry| entry.index <= index)
    }

    pub(super) fn instance(&self, replica: Option<NodeId>) -> Instance<M> {
        Instance { machine: (self.new)(), progress: Progress { applied: 0, origin: Origin::Log, replica } }
    }

    /// A new machine that has applied this many commands.
    pub(super) fn replay(&self, count: usize) -> Checked<Instance<M>> {
        let mut instance = self.instance(None);
        self.advance(&mut instance, count)?;
        Ok(instance)
    }

    /// Applies commands until the machine has this many, and compares each answer.
    pub(super) fn advance(&self, instance: &mut Instance<M>, count: usize) -> Checked {
        while instance.progress.applied < count {
            let entry = &self.entries[instance.progress.applied];
            let answer = self.apply(instance, &entry.command);
            self.compare_answer(instance.progress, &answer)?;
        }
        Ok(())
    }

    /// Compares a machine's last answer with the first machine's.
    pub(super) fn compare_answer(&self, progress: Progress, answer: &M::Answer) -> Checked {
        let expected = &self.entries[progress.applied - 1].answer;
        mismatch_of(progress, Compared::Answers, expected, answer).map_or(Ok(()), Err)
    }

    pub(super) fn apply(&self, instance: &mut Instance<M>, command: &M::Command) -> M::Answer {
        instance.progress.applied += 1;
        self.during(Method::Apply, instance.progress, || instance.machine.apply(command))
    }

    pub(super) fn snapshot(&self, instance: &Instance<M>) -> M::Snapshot {
        self.during(Method::Snapshot, instance.progress, || instance.machine.snapshot())
    }

    /// The snapshot includes `count` commands.
    pub(super) fn restore(&self, instance: &mut Instance<M>, snapshot: M::Snapshot, count: usize) {
        let origin = match instance.progress.applied {
            0 => Origin::Restart { snapshot: count },
            had => Origin::Install { snapshot: count, had },
        };

        instance.progress = Progress { applied: count, origin, ..instance.progress };
        self.during(Method::Restore, instance.progress, || instance.machine.restore(snapshot));
    }

    /// Gives a machine the snapshot of `source`. Never compare those two: if they share a `Mutex`, `==` waits forever.
    pub(super) fn transfer(&self, source: &Instance<M>, instance: &mut Instance<M>) {
        self.restore(instance, self.snapshot(source), source.progress.applied);
    }

    /// Restarts a new machine from the snapshot of `source`, and compares it with a third one.
    pub(super) fn check_restart(&self, source: &Instance<M>, expected: &Instance<M>) -> Checked {
        let mut restarted = self.instance(None);
        self.transfer(source, &mut restarted);

        if let Some(earlier) = source.progress.origin.snapshot() {
            restarted.progress.origin = Origin::SecondRestart { earlier };
        }
        self.compare(expected, &restarted)
    }

    /// Adds a command after a failure. The old machines may be broken by then, and the failure's record must stay.
    pub(super) fn add_unchecked(&mut self, index: LogIndex, id: u32, command: Rc<M::Command>) {
        let mut machine = (self.new)();
        for entry in &self.entries {
            machine.apply(&entry.command);
        }

        let answer = machine.apply(&command);
        self.entries.push(Executed { index, id, command, answer });
    }

    pub(super) fn compare(&self, expected: &Instance<M>, found: &Instance<M>) -> Checked {
        let mismatch = mismatch_of(found.progress, Compared::States, &expected.machine, &found.machine);
        let Some(mut mismatch) = mismatch else { return Ok(()) };

        // A cache also differs, but is not to blame. Looking for caches takes time, so it must be able to help.
        let parts = mismatch.parts();
        let has_several_fields = parts.iter().any(|part| part.path.fields != parts[0].path.fields);
        if mismatch.has_nan || has_several_fields {
            mismatch.ignored = self.ignored_fields();
        }

        if mismatch.has_nan && mismatch.parts().is_empty() { Ok(()) } else { Err(mismatch) }
    }

    /// The fields in which a machine and its restored copy have differed, although `==` called them equal.
    fn ignored_fields(&self) -> Vec<Vec<String>> {
        let (fields, examined) = &mut *self.ignored.borrow_mut();
        let last = self.entries.len().min(MAX_EXAMINED);
        if *examined > last {
            return fields.clone();
        }

        let (mut source, mut original) = (self.instance(None), self.instance(None));
        for count in *examined..=last {
            if self.advance(&mut source, count).is_err() || self.advance(&mut original, count).is_err() {
                break;
            }

            let mut copy = self.instance(None);
            self.transfer(&source, &mut copy);
            if original.machine == copy.machine {
                let (expected, found) = (Value::of(&original.machine), Value::of(&copy.machine));
                fields.extend(differing_parts(&expected, &found).into_iter().map(|part| part.path.fields));
            }
        }

        fields.retain(|path| !path.is_empty());
        fields.sort();
        fields.dedup();
        *examined = last + 1;
        fields.clone()
    }

    pub(super) fn during<T>(&self, method: Method, progress: Progress, run: impl FnOnce() -> T) -> T {
        self.calls.count.update(|count| count + 1);
        self.calls.running.set(Some((method, progress)));
        let result = run();
        self.calls.running.set(None);
        result
    }
}

fn mismatch_of<T: PartialEq + Debug>(
    progress: Progress,
    compared: Compared,
    expected: &T,
    found: &T,
) -> Option<Box<Mismatch>> {
    if expected == found {
        return None;
    }

    // A value with a NaN is not even equal to itself, so `==` says nothing about two of those. We look at the text
    // first, because a value with a `Mutex` waits forever if it is compared with itself.
    let texts = [expected, found].map(|value| format!("{value:?}"));
    #[expect(clippy::eq_op, reason = "this finds a NaN")]
    let has_nan = texts.iter().all(|text| text.contains("NaN")) && expected != expected && found != found;

    let [expected, found] = texts.map(|text| Value::read(&text));
    if has_nan && expected == found {
        return None;
    }
    Some(Box::new(Mismatch { has_nan, ..Mismatch::new(progress, compared, expected, found) }))
}
