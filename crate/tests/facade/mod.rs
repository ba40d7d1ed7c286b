//! Tests of the facade, one module per claim. `cargo xtask test wasm` runs them in Node and in Chromium.
#![cfg(target_arch = "wasm32")]

mod boundary;
mod explanations;
mod grading;
mod linearizability;
mod loads;
mod page;
mod predicates;
mod refusals;
mod seeds;
mod trace_hashes;
