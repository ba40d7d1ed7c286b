//! `cargo xtask fuzz program`: runs a schedule on a program whose every step is arbitrary. The run must not panic.
//!
//! The code is in `crate/programs/src/protocols/fuzz.rs`, where the ordinary tests run it with random bytes.

#![no_main]

use libfuzzer_sys::fuzz_target;

fuzz_target!(|bytes: &[u8]| playground_programs::protocols::fuzz::program(bytes));
