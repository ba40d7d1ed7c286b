//! Tests of your own state machine, as `web/docs/own-machine.md` describes them. Run them in either way:
//!
//! ```text
//! cargo test -p wasm-tests machine
//! wasm-pack test --node wasm-tests -- machine
//! ```

mod bank;
mod bugs;
mod correct;
mod programs;
mod registry;
