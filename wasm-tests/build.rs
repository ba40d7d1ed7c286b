//! Writes the source that the tests include.

use std::path::Path;
use std::{env, fs};

fn main() {
    // Without this, Cargo would run the script after every edit to a test, and compile all tests again.
    println!("cargo::rerun-if-changed=build.rs");

    if env::var_os("CARGO_FEATURE_CHECK_EXERCISES").is_some() {
        for file in ["tickets.rs", "votes.rs", "lease.rs", "jobs.rs", "draw_once.rs", "save_everything.rs"] {
            write(file, &given_test(file));
        }
    }
}

fn write(file: &str, source: &str) {
    let out = env::var_os("OUT_DIR").expect("cargo gives a folder");
    fs::write(Path::new(&out).join(file), source).expect("the source can be written");
}

/// An exercise's test as the plain function `given_test`, so that `tests/exercise_answers` can expect it to fail.
fn given_test(file: &str) -> String {
    let path = Path::new("exercises/tests").join(file);
    println!("cargo::rerun-if-changed={}", path.display());
    let source = fs::read_to_string(path).expect("the exercise's test is there");

    let (helpers, test) = source.split_once("#[test]").expect("it has a test");
    let (_, body) = test.split_once("()").expect("the test is a function");
    format!("{}fn given_test(){body}", helpers.replace("//!", "//"))
}
