//! The facts that can be read from a run. Start with `case.rs`: most other files add methods to its `Case`.

pub(crate) mod candidacy;
pub(crate) mod case;
pub(crate) mod commit;
pub(crate) mod copies;
pub(crate) mod faults;
pub(crate) mod incidents;
pub(crate) mod leadership;
pub(crate) mod past;
mod quorum;
pub(crate) mod reach;
mod terms;
pub(crate) mod timing;
