//! Which of a suite's tests run.

use std::process::Command;

use super::{files, left_out};
use crate::half::{BOTH, Half};

/// The switch that seeded tests read, in `crate/tests/sample/mod.rs` and `web/tests/unit/random.ts`.
const SAMPLE: &str = "RAFT_PLAYGROUND_SAMPLE";

#[derive(Clone, Copy)]
pub struct Scope {
    pub halves: &'static [Half],
    /// Whether samples are small, and the tests in [`left_out`] do not run.
    pub is_ci: bool,
}

impl Scope {
    pub const EVERYTHING: Self = Self { halves: BOTH, is_ci: false };

    /// The files to run in this folder of tests.
    pub fn files_in(self, folder: &str) -> Vec<String> {
        self.files_among(files::test_files(folder))
    }

    pub fn files_among(self, mut files: Vec<String>) -> Vec<String> {
        if self.is_ci {
            let left_out = left_out::files();
            files.retain(|file| !left_out.contains(file));
        }
        files
    }

    pub fn choose_sample(self, runner: &mut Command) -> &mut Command {
        if self.is_ci { runner.env(SAMPLE, "small") } else { runner }
    }
}

#[cfg(test)]
mod tests {
    use super::Scope;

    #[test]
    fn only_ci_leaves_out_files_and_only_the_listed_ones() {
        let files = vec!["tests/e2e/layout.test.ts".to_owned(), "tests/e2e/a-new-one.test.ts".to_owned()];
        assert_eq!(Scope::EVERYTHING.files_among(files.clone()), files);

        let ci = Scope { is_ci: true, ..Scope::EVERYTHING };
        assert_eq!(ci.files_among(files), ["tests/e2e/a-new-one.test.ts"]);
    }
}
