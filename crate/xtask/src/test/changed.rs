//! `cargo xtask test --changed`: remembers what has passed on this machine, and with which inputs.
//!
//! Each test file has a stamp in `target/passed`, and so has each suite that only runs as a whole.

use std::collections::BTreeSet;
use std::path::PathBuf;
use std::{env, fs};

use super::progress::Verdict;
use super::snapshot::{Files, Snapshot};
use super::{Lane, Suite, log};
use crate::process::output;
use crate::{Outcome, project, setup, stamp, strictness};

/// Variables that tools read. The snapshot has those that our tests read.
const TOOL_VARIABLES: [&str; 3] = ["PROPTEST_RNG_SEED", "RUSTFLAGS", "NODE_OPTIONS"];

pub struct Stamps {
    folder: PathBuf,
    snapshot: Snapshot,
    /// The versions and settings that every suite depends on.
    environment: String,
}

struct Stamp {
    test_file: Option<String>,
    path: PathBuf,
    state: String,
}

impl Stamps {
    pub fn of_project() -> Outcome<Self> {
        let snapshot =
            Snapshot::take().map_err(|error| format!("cannot read the project's files: {error}"))?;
        let environment = environment(&snapshot)?;
        Ok(Self { folder: project::target().join("passed"), snapshot, environment })
    }

    /// Removes the suites and the test files that have passed with their present inputs, and says which.
    pub fn keep_changed(&self, lane: &mut Lane) -> String {
        let mut skipped = String::new();
        lane.retain_mut(|suite| {
            // If a tool is missing, the suite's run explains that.
            let Ok(mut changed) = self.present_stamps(suite, &Files::new()) else { return true };
            let (title, total) = (suite.title, changed.len());
            changed.retain(|stamp| !fs::read_to_string(&stamp.path).is_ok_and(|last| last == stamp.state));

            let passed = total - changed.len();
            if changed.is_empty() {
                skipped += &format!("{title}: passed before, with the same inputs\n");
            } else if passed > 0 {
                skipped +=
                    &format!("{title}: {passed} of {total} files passed before, with the same inputs\n");
                suite.files = Some(changed.iter().filter_map(|stamp| stamp.test_file.clone()).collect());
            }
            !changed.is_empty()
        });
        skipped
    }

    /// Runs a suite, and writes its stamps if it passes at the first try.
    pub fn record(&self, suite: &Suite, run: impl FnOnce() -> Verdict) -> Verdict {
        // An earlier success no longer counts if this run fails or is interrupted.
        for test_file in parts(suite) {
            let _ = fs::remove_file(self.path(suite, test_file));
        }

        let verdict = run();
        if matches!(verdict, Verdict::Passed) {
            let log = project::read(&log::file()).unwrap_or_default();
            if let Err(reason) = self.write(suite, &log, &self.snapshot.edited()) {
                println!("`--changed` will run {} again: {reason}", suite.title);
            }
        }
        verdict
    }

    fn write(&self, suite: &Suite, log: &str, edited: &Files<'_>) -> Outcome {
        if suite.files.iter().flatten().any(|file| log::has_retry(log, file)) {
            return Err("a test needed its retry".to_owned());
        }

        // Nobody knows which version of an edited file the tests saw.
        let stamps = self.present_stamps(suite, edited)?;
        stamps.iter().try_for_each(|stamp| project::write(&stamp.path, &stamp.state))
    }

    /// The stamps that a success would write now. A part that reads one of the files `without` gets none.
    fn present_stamps(&self, suite: &Suite, without: &Files<'_>) -> Outcome<Vec<Stamp>> {
        let shared = self.snapshot.inputs_of_suite(suite.inputs);
        if !shared.is_disjoint(without) {
            return Err("a file was edited during the run".to_owned());
        }
        let of_suite =
            format!("{}\n{}\n{}", self.environment, (suite.inputs.tools)()?, self.snapshot.digest(&shared));

        let mut stamps = Vec::new();
        for test_file in parts(suite) {
            let own = test_file.map(|file| self.snapshot.inputs_of_test(file)).unwrap_or_default();
            if own.is_disjoint(without) {
                let state = format!("{of_suite}\n{}\n", self.snapshot.digest(&own));
                stamps.push(Stamp {
                    test_file: test_file.map(str::to_owned),
                    path: self.path(suite, test_file),
                    state,
                });
            }
        }
        Ok(stamps)
    }

    fn path(&self, suite: &Suite, test_file: Option<&str>) -> PathBuf {
        self.folder.join(suite.title).join(format!("{}.stamp", test_file.unwrap_or("all")))
    }
}

/// What gets a stamp of its own: each test file, or else the whole suite.
fn parts(suite: &Suite) -> Vec<Option<&str>> {
    match &suite.files {
        Some(files) => files.iter().map(|file| Some(file.as_str())).collect(),
        None => vec![None],
    }
}

fn environment(snapshot: &Snapshot) -> Outcome<String> {
    let versions = [output(setup::rustc(), &["--version"]), output("node", &["--version"])];

    let of_tests = snapshot.variables.iter().map(String::as_str);
    let mut names: BTreeSet<&str> = of_tests.chain(TOOL_VARIABLES).chain(stamp::VARIABLES).collect();
    // This differs between terminals. The versions say which tools it leads to.
    names.remove("PATH");
    let values: Vec<_> = names.into_iter().filter_map(|name| Some((name, env::var_os(name)?))).collect();

    Ok(format!("{versions:?} {:?} {values:?}", strictness::lint_options()?))
}

#[cfg(test)]
mod tests;
