//! This library is empty, but wasm-pack requires one. The tests are in four folders of `tests`:
//!
//! - `store` says what the key-value store promises. Start there.
//! - `same_runs` checks that a program gives the same run natively, in WebAssembly and in JavaScript.
//! - `facade` checks the boundary between JavaScript and Rust.
//! - `exercise_answers` checks the exercises in `exercises`, which is a crate of its own.
//!
//! `tests/node.rs` runs the first three in Node, and `tests/chromium.rs` in Chromium. `cargo xtask test` runs only these two files
//! in WebAssembly.

// Only the tests use this crate. As an ordinary dependency, it is compiled once for them and for the page.
#[cfg(target_arch = "wasm32")]
use raft_playground as _;
