//! What fails a run. Each Rust release changes the lints, which must not stop the tests of an unchanged clone.

use std::env;

use crate::process::output;
use crate::{Outcome, project};

/// `.ci/run` and the main workflow set this variable.
const NO_SKIPS: &str = "RAFT_PLAYGROUND_NO_SKIPS";

const TOOLS_ACTION: &str = ".github/actions/tools/action.yml";

const DENY: [&str; 2] = ["--deny", "warnings"];
/// This also covers a new lint that is an error by default.
const ONLY_WARN: [&str; 2] = ["--cap-lints", "warn"];

/// Whether a skipped suite is a failure, and so is a lint warning of any Rust.
pub fn is_strict() -> bool {
    env::var_os(NO_SKIPS).is_some()
}

/// The options for clippy and rustdoc.
pub fn lint_options() -> Outcome<[&'static str; 2]> {
    let rustc = output("rustc", &["--version"]).ok_or("cannot run `rustc --version`")?;
    Ok(options_for(&rustc, &pinned_rust()?, is_strict()))
}

fn options_for(rustc: &str, pinned: &str, is_strict: bool) -> [&'static str; 2] {
    let is_pinned = rustc.split(' ').nth(1) == Some(pinned);
    if is_strict || is_pinned { DENY } else { ONLY_WARN }
}

/// The version that the workflows install.
fn pinned_rust() -> Outcome<String> {
    let action = project::read(&project::root().join(TOOLS_ACTION))?;
    let version = action.lines().find_map(|line| line.trim().strip_prefix("default: "));
    version.map(str::to_owned).ok_or_else(|| format!("{TOOLS_ACTION} names no default Rust"))
}

#[cfg(test)]
mod tests {
    use super::{DENY, ONLY_WARN, options_for, pinned_rust};

    #[test]
    fn another_rust_only_warns_unless_the_run_is_strict() {
        assert_eq!(options_for("rustc 1.100.1 (20ddd0171 2026-11-25)", "1.100.1", false), DENY);

        for other in ["rustc 1.101.0", "rustc 1.102.0-nightly", "rustc 1.100.0"] {
            assert_eq!(options_for(other, "1.100.1", false), ONLY_WARN);
            assert_eq!(options_for(other, "1.100.1", true), DENY);
        }
    }

    #[test]
    fn the_workflows_pin_a_version_as_rustc_prints_it() {
        let pinned = pinned_rust().unwrap();
        let are_numbers: Vec<bool> = pinned.split('.').map(|part| part.parse::<u32>().is_ok()).collect();
        assert_eq!(are_numbers, [true; 3], "{pinned}");
    }
}
