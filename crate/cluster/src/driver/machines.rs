//! Connects a run to the test's own state machines.

use std::any::Any;

use crate::machine::{AnyMachines, ClockWait, Finding, Machines, Record, StateMachine};

use super::{Driver, Watch};

pub(super) struct OwnMachines {
    all: Box<dyn AnyMachines>,
    clock_wait: ClockWait,
}

impl Driver {
    pub(crate) fn start_machines(&self, all: Box<dyn AnyMachines>, clock_wait: ClockWait) {
        self.machines.get_or_init(|| OwnMachines { all, clock_wait });
    }

    pub(crate) fn machines<M: StateMachine>(&self) -> &Machines<M> {
        let all: &dyn Any = self.any_machines().expect("the builder has started the machines");
        all.downcast_ref().expect("a cluster has its builder's type")
    }

    pub(super) fn any_machines(&self) -> Option<&dyn AnyMachines> {
        self.machines.get().map(|machines| &*machines.all)
    }

    /// `None` in a test of the store.
    pub(crate) fn machine_record(&self) -> Option<&Record> {
        self.any_machines().map(AnyMachines::record)
    }

    pub(crate) fn machine_finding(&self) -> Option<Finding> {
        self.machine_record()?.finding()
    }

    #[track_caller]
    pub(super) fn let_machines_follow(&self) {
        let Some(machines) = self.any_machines() else { return };

        let run = self.run.borrow();
        let Watch { records, last_event, .. } = &run.watcher;
        let changes = machines.changes(run.cluster(), &records[*last_event..]);
        drop(run);

        machines.follow(changes);
    }

    pub(crate) fn finish_machines(&self) {
        let Some(machines) = self.machines.get() else { return };

        if machines.all.record().count() > 0 {
            machines.clock_wait.wait_once();
        }
        machines.all.finish();
    }
}
