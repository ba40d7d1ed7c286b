//! `cargo xtask fuzz codec`: gives arbitrary bytes to the decoders of records and files.

#![no_main]

use libfuzzer_sys::fuzz_target;

fuzz_target!(|bytes: &[u8]| raft_playground::codec::fuzz(bytes));
