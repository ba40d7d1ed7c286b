//! What each suite reads, so that `--changed` can tell whether it must run again.
//!
//! Every file of the project is an input, unless it is listed as unread. Even then it is an input of each test that
//! imports it or names its path (see [`super::named`]). So a file that nobody thought of causes a run, and no skip.
//!
//! When a suite passes with `--changed` or `--ci`, xtask writes a stamp for each of its test files to
//! `target/passed`. A stamp has a hash of the test's inputs, the versions of the tools, and the variables that choose
//! seeds. A suite gets no stamps if it fails or needs a retry. Only `--changed` reads the stamps, so its first run in
//! a new clone takes as long as `--ci`.
//!
//! Only `--ci` catches these:
//!
//! - A change to the page, the debugger or a core that only a real browser notices, such as broken layout, focus or
//!   offline use. After such a change, `--changed` runs `first-minute` and `loads`, but another `e2e` file only if
//!   its imports or the build have changed.
//! - A change to `web/src`, `web/cli` or `crate/src`, or to a file that they import, that breaks a test in
//!   `programs`, if that test does not import the changed file.
//! - A change to the manual's text that breaks a test of the page, if that test names no page of the manual.
//! - A test that passes or fails because of the files that ran before it, or that fails only sometimes.

use crate::process::{command, quietly};
use crate::{Outcome, project, setup};

pub struct Inputs {
    /// Folders and files, by their paths from the project's root. `web/*.md` stands for all such files below `web`.
    pub unread: &'static [&'static [&'static str]],
    /// Files and folders whose code runs in every test of the suite, so that all that they name is an input.
    pub shared: &'static [&'static str],
    /// Sets up the tools that the suite needs besides Rust and Node, and returns their versions.
    pub tools: fn() -> Outcome<String>,
}

/// Texts that no program is built from, apart from the manual.
const TEXTS: &[&str] = &["README.md", ".github", "crate/ARCHITECTURE.md", "web/docs"];

const TESTS: &[&str] = &["web/tests", "web/debugger/tests"];

/// Rust that is in neither core.
const OTHER_RUST: &[&str] = &["wasm-tests", "crate/lab", "crate/cluster", "crate/benches", "crate/fuzz"];

/// The playground's TypeScript, and its own part of its core.
const PLAYGROUND: &[&str] = &["web/src", "web/cli", "web/examples", "web/translations", "crate/src"];

/// Only code, because the build makes modules from the lessons and other texts beside it.
const MODULE_FILES: &[&str] = &["web/src/*.ts", "web/src/*.tsx", "web/src/*.css", "web/cli", "web/examples"];

pub const EVERYTHING: Inputs = Inputs { unread: &[], shared: &[], tools: || Ok(String::new()) };

/// Rust that is only checked, and Raft's own tests.
pub const RUST: Inputs = Inputs { unread: &[&["web"], TEXTS], shared: &["crate/raft"], ..EVERYTHING };

/// The other crates' tests read the manual and the lessons.
pub const RUST_TESTS: Inputs = Inputs { unread: &[&["web"]], shared: &["crate", "wasm-tests"], ..EVERYTHING };

pub const WASM: Inputs = Inputs { shared: &["wasm-tests", "crate/tests/facade"], tools: chromium, ..RUST };

/// A type that changes in one module can break any other. So can a JSON file that a module imports from a crate.
pub const TYPES: Inputs =
    Inputs { unread: &[&["*.md", ".github"], OTHER_RUST], shared: &["web/src"], ..EVERYTHING };

/// The debugger's Python and Go.
pub const RUNTIMES: Inputs =
    Inputs { unread: &[TEXTS, OTHER_RUST, PLAYGROUND, &["web/tests"]], tools: go, ..EVERYTHING };

/// Tests that import the modules that they test, or start the command line.
pub const MODULES: Inputs = Inputs {
    unread: &[TEXTS, TESTS, OTHER_RUST, MODULE_FILES],
    shared: &["web/tests/unit/between-files.ts"],
    ..EVERYTHING
};

/// The calls of a first visit decide how the core is split.
pub const FULL_CORE: Inputs =
    Inputs { shared: &["web/tests/unit/between-files.ts", "web/build/first-use/first-use.ts"], ..MODULES };

pub const PAGE: Inputs = Inputs { unread: &[TEXTS, TESTS, OTHER_RUST], shared: &["web/src"], ..EVERYTHING };

/// The few tests in a browser that run after every change to the page.
pub const FIRST_VISIT: Inputs =
    Inputs { shared: &["web/src", "web/tests/e2e/site.ts"], tools: chromium, ..PAGE };

pub const PACKAGES: Inputs = Inputs { tools: chromium, ..EVERYTHING };

/// These tests take many minutes, so they do not follow every change to the playground.
pub const PROGRAMS: Inputs =
    Inputs { unread: &[TEXTS, TESTS, OTHER_RUST, PLAYGROUND], tools: go, ..EVERYTHING };

/// These take longest, so a file runs only if what it imports has changed, or how the site is built.
pub const END_TO_END: Inputs = Inputs {
    unread: &[TEXTS, TESTS, PLAYGROUND, &["crate", "wasm-tests", "web/debugger"]],
    shared: &["web/tests/e2e/site.ts", "web/debugger/build"],
    tools: || Ok(chromium()? + &go()?),
};

impl Inputs {
    pub fn is_unread(&self, file: &str) -> bool {
        self.unread.iter().copied().flatten().any(|entry| match entry.split_once('*') {
            Some((folder, ending)) => file.starts_with(folder) && file.ends_with(ending),
            None => is_in(file, entry),
        })
    }
}

/// Whether a file is this path, or is below it.
pub fn is_in(file: &str, path: &str) -> bool {
    path.is_empty() || file.strip_prefix(path).is_some_and(|rest| rest.is_empty() || rest.starts_with('/'))
}

fn go() -> Outcome<String> {
    setup::go()?;
    quietly(command("go", &project::root()).arg("version"))
}

/// The driver has the browser's version, and prints it on every system.
fn chromium() -> Outcome<String> {
    quietly(command(setup::chromium()?.driver, &project::root()).arg("--version"))
}
