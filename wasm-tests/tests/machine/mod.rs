//! Tests of your own state machine, as `web/docs/own-machine.md` describes them. Run them in either way:
//!
//! ```text
//! cargo test -p wasm-tests machine
//! wasm-pack test --node wasm-tests -- machine
//! ```
//!
//! The tests with generated commands need `--features proptest`.

mod bank;
mod bugs;
mod correct;
#[cfg(feature = "proptest")]
mod generated;
mod programs;
mod registry;
