//! This library is empty, but wasm-pack requires one. The tests are in four folders of `tests`:
//!
//! - `store` says what the key-value store promises. Start there.
//! - `machine` says what a test finds in a user's state machine.
//! - `same_runs` checks that a program gives the same run natively, in WebAssembly and in JavaScript.
//! - `exercise_answers` checks the exercises in `exercises`, which is a crate of its own.
//!
//! `tests/node.rs` has the first three. `cargo xtask test` runs only that file in WebAssembly. `tests/real_clock.rs`
//! has the one test that waits for the real clock.
