//! Writes the source that the tests include.

use std::fmt::Write as _;
use std::path::Path;
use std::{env, fs};

fn main() {
    write("recorded.rs", &recorded_scenarios());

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

/// There are no files to read in wasm, so the scenarios whose traces are recorded are built in.
fn recorded_scenarios() -> String {
    // No absolute path is stored, because Cargo does not run this again after the checkout has moved.
    let recorded = Path::new("../crate/tests/trace_hashes.txt");
    println!("cargo::rerun-if-changed={}", recorded.display());
    let lines = fs::read_to_string(recorded).expect("the recorded traces are there");
    let mut list = String::from("[\n");
    for line in lines.lines() {
        let file = line.split(' ').next().unwrap_or_default();
        let (path, _) = file.split_once('#').unwrap_or((file, ""));
        let full_path = format!(r#"concat!(env!("CARGO_MANIFEST_DIR"), "/../crate/", {path:?})"#);
        writeln!(list, "({file:?}, include_str!({full_path}), {line:?}),").expect("memory takes it");
    }
    list.push(']');
    list
}
