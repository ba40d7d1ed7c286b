//! `cargo xtask fuzz facade`: gives arbitrary texts to everything that reads one: scenarios, test files, actions,
//! histories, exercises and submissions.
//!
//! Each text must be refused with a useful message or work, without a panic. The code is in `tests/fuzzed`, where
//! the ordinary tests run it with random bytes.

#![no_main]

#[path = "../../tests/fuzzed/mod.rs"]
#[allow(dead_code, reason = "each target does some of it")]
mod fuzzed;

use libfuzzer_sys::fuzz_target;

fuzz_target!(|bytes: &[u8]| {
    // JavaScript passes only valid UTF-8.
    let text = String::from_utf8_lossy(bytes);
    fuzzed::texts::open(&text);
    fuzzed::texts::act(&text);
    fuzzed::texts::check_history(&text);
    fuzzed::texts::exercise(&text);
});
