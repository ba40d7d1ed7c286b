//! `cargo xtask fuzz program` and a property test feed each protocol whatever a program could send.

use crate::engine::random::Bytes;

use super::{cs3700, kv, mit, rawnode};

/// The first byte chooses the protocol.
///
/// # Panics
/// Only if the run does.
pub fn program(bytes: &[u8]) {
    let mut bytes = Bytes(bytes.iter());
    let protocols: [fn(Bytes<'_>); 4] =
        [cs3700::fuzz::program, mit::fuzz::program, kv::fuzz::program, rawnode::fuzz::program];
    bytes.pick(&protocols)(bytes);
}

#[cfg(test)]
proptest::proptest! {
    #![proptest_config(proptest::prelude::ProptestConfig::with_cases(crate::sample::sample_size(200, 50) as u32))]

    #[test]
    fn nothing_that_a_program_sends_makes_a_run_panic(bytes in proptest::collection::vec(0..=u8::MAX, 0..6_000)) {
        program(&bytes);
    }
}
