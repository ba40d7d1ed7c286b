//! Runs the tests of `wasm-tests/exercises` with their starters, with right answers, and with classic wrong ones.
//!
//! A student's unfinished code need not compile, so this needs the feature `check-exercises`, which xtask sets.

/// Runs one exercise's test with these functions in the place of the student's. `build.rs` has made a plain function of
/// that test, and Rust then takes `store_exercises` to mean the module below.
macro_rules! answer {
    ($exercise:ident, $(#[$expectation:meta])* $name:ident, { $($functions:item)* }) => {
        mod $name {
            mod store_exercises {
                pub mod $exercise {
                    #[allow(unused_imports, reason = "not every answer needs a helper")]
                    use super::super::super::*;
                    $($functions)*
                }
            }

            include!(concat!(env!("OUT_DIR"), "/", stringify!($exercise), ".rs"));

            #[test]
            $(#[$expectation])*
            fn is_graded() {
                given_test();
            }
        }
    };
}

mod draw_once;
mod jobs;
mod lease;
mod save_everything;
mod tickets;
mod votes;

#[path = "../../exercises/src/lib.rs"]
mod starters;

/// The number in a value, or 0 if the key is not set.
fn number(value: Option<&str>) -> u32 {
    value.map_or(0, |text| text.parse().unwrap())
}
