//! The project's own commands: `cargo xtask serve | test | lint | bench | search | fuzz | mutants | build | package | release`.
//!
//! Each command has a file of its own. It installs what it needs and does not find ([`setup`]), so a fresh clone
//! needs only Rust and Node.

mod bench;
mod build;
mod fuzz;
mod half;
mod imports;
mod lint;
#[cfg(test)]
mod manifest_tests;
mod mutants;
mod package;
mod release;
mod search;
mod serve;
mod setup;
mod stamp;
mod strictness;
mod test;
mod wasm_tool;

use std::process::ExitCode;

use build::Build;
use xtask::{Outcome, process, project};

const USAGE: &str = "\
cargo xtask <command>

  serve [--release] [--no-build]
                       make a quick build, and serve it with its npm package on http://localhost:8080.
                       --release serves the fully optimized site, --no-build the last one built
  serve --dev          serve the page without the debugger, and reload it after each edit to TypeScript
  build [--dev]        write the fully optimized site to web/dist. --dev writes an unoptimized one there
  package [--without-lab]
                       build, then write the site, its zips, the npm package and checksums to
                       target/package. --without-lab leaves out the Go tutorial's lab
  release TAG          publish those files as a release on GitHub, with its command gh
  test --quick         run the tests that need only Rust and Node, on the build that serve makes
  test --changed [SUITE ...]
                       run those tests of --ci whose inputs have changed since they last passed here
  test --ci [SUITE ...]
                       run the lint and the tests that every change must pass, and list the others
  test [SUITE ...]     run the lint and then all tests, or only the suites named: lint native web page
                       cli wasm go programs oldest-go build e2e browsers install
  test playground|debugger [SUITE ...]
                       the same for one half of the project
  test SUITE [FILTER] --dev
                       run one suite's matching tests on an unoptimized build, to try an edit.
                       FILTER is part of a file's name, or in Rust and Go part of a test's name
  lint                 check formatting, clippy, rustdoc, types and oxlint
  bench [NAME ...] [--rounds=N] [--whole] [--peer=FOLDER]
                       run all benches, or those named: speed work length page program search mistakes check go-test explore
                       grade linearizability quick puzzles what-if replica compare show slow-places cluster.
                       Prints medians of N runs (default 5). --whole watches the heap for 10 minutes
                       instead of 3. FOLDER is a checkout of RaftScope to compare the page with
  search --seeds A..B [--rule NAME] [--defence NAME] [--faults A,B] [--invariant NAME]
                       find a random run that breaks an invariant, with the rule NAME switched off,
                       and shrink it. Prints a scenario to stdout, progress to stderr
  fuzz [TARGET] [--seconds N]
                       run all fuzz targets, or the one named: facade (arbitrary texts), cluster
                       (arbitrary messages and schedules), program (whatever a student's program
                       could send), puzzle (logs as text), what-if (changes to Raft, answers to cases) or codec
                       (records and log files), each for N seconds (default 60)
  mutants [rules] [ARGUMENT ...]
                       check that the tests notice when the algorithm or the store is broken in one
                       place (hours). Arguments of cargo mutants select places: -F log.rs.
                       With rules, it breaks the rules that judge programs instead";

fn main() -> ExitCode {
    let arguments: Vec<String> = std::env::args().skip(1).collect();
    let arguments: Vec<&str> = arguments.iter().map(String::as_str).collect();
    let outcome = match arguments.as_slice() {
        ["help" | "--help" | "-h"] | [_, "--help" | "-h"] => {
            println!("{USAGE}");
            Ok(())
        }
        ["serve", options @ ..] => serve::with_options(options),
        ["build"] => Build::Full.run(),
        ["build", "--dev"] => Build::Dev.run(),
        ["package"] => package::with_lab(),
        ["package", "--without-lab"] => package::without_lab(),
        ["release", tag] => release::publish(tag),
        ["lint"] => lint::everything(Build::Quick),
        ["test", arguments @ ..] => test::with_arguments(arguments),
        ["bench", names @ ..] => bench::named_benches(names),
        ["search", arguments @ ..] => search::random_runs(arguments),
        ["fuzz", arguments @ ..] => fuzz::named_target(arguments),
        ["mutants", "rules", arguments @ ..] => mutants::try_mutants_of_rules(arguments),
        ["mutants", arguments @ ..] => mutants::try_mutants(arguments),
        [] => Err(format!("{USAGE}\n\nTo build the page and serve it, run: cargo xtask serve")),
        _ => Err(USAGE.to_owned()),
    };
    match outcome {
        Ok(()) => ExitCode::SUCCESS,
        Err(reason) => {
            eprintln!("{reason}");
            ExitCode::FAILURE
        }
    }
}
