//! The fault injector: faults that choose their replicas during the run, last for a while, or repeat.
//!
//! The script holds only the action that starts such a fault. Its later steps are in the injector's `plan`, which is
//! part of the cluster and has a deadline like a replica. So drivers, checkpoints and links need not know about them.
//!
//! - `steps` carries out the plan, with one event for each step, because only one replica may run in an event.
//! - `targets` chooses replicas, and `repairs` injects a single fault and undoes it.
//! - `lasting` cancels the repairs that would end a later, longer fault.

mod lasting;
mod plan;
mod repairs;
mod steps;
mod targets;

pub(super) use plan::Injector;
pub use plan::RunningFault;
