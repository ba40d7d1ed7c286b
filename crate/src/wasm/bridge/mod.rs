//! How values cross to JavaScript, and how the module starts and grows. Nothing here is a feature of its own.

pub(super) mod convert;
pub(super) mod handover;
pub(super) mod packed;
pub(super) mod rest;
pub(super) mod room;
pub(super) mod start;
mod types;
