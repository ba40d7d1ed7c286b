//! Same scenario, same seed, same actions: same trace, in wasm as natively.

#[path = "../trace_hashes/headless.rs"]
mod headless;

use include_dir::{Dir, include_dir};
use wasm_bindgen_test::wasm_bindgen_test;

// There are no files to read in WebAssembly, so they are built in.
const RECORDED: &str = include_str!("../trace_hashes.txt");
static BUNDLED: Dir<'_> = include_dir!("$CARGO_MANIFEST_DIR/../../scenarios");
static ONLY_FOR_TESTS: Dir<'_> = include_dir!("$CARGO_MANIFEST_DIR/../scenarios");

/// A name is a path from `crate`, and may go on with `#` and a variant.
fn text_of(name: &str) -> Option<&'static str> {
    let (path, _) = name.split_once('#').unwrap_or((name, ""));
    let file = match path.strip_prefix("tests/scenarios/") {
        Some(inner) => ONLY_FOR_TESTS.get_file(inner),
        None => BUNDLED.get_file(path.strip_prefix("scenarios/")?),
    };
    file?.contents_utf8()
}

#[wasm_bindgen_test]
fn every_scenario_has_the_trace_that_was_recorded_natively() {
    assert!(RECORDED.lines().count() > 22, "the scenarios are found");
    for expected in RECORDED.lines() {
        let (name, _) = expected.split_once(' ').expect("a line begins with the scenario's name");
        let text = text_of(name).unwrap_or_else(|| panic!("{name} is missing"));
        assert_eq!(headless::line(name, text), expected);
    }
}
