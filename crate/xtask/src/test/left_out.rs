//! What `cargo xtask test --ci` leaves out. Every other test runs with it, and so does a new one.
//!
//! Never list a test that guards against lost data or a wrong grade, or one that pins a stored format or a trace.

use LeftOut::{Files, Suite, Tests};

enum LeftOut {
    /// A suite, by its name on the command line.
    Suite(&'static str),
    /// A folder in `web`, and the names of test files in it, separated by spaces.
    Files(&'static str, &'static str),
    /// A file in `web`, and a part of the title of a test or a group in it.
    Tests(&'static str, &'static str),
}

const LEFT_OUT: &[LeftOut] = &[
    // Further browsers, versions and ways to install.
    Suite("browsers"),
    Suite("oldest-go"),
    Files("tests/install", "browser crates npx rust-exercises"),
    Files("debugger/tests/install", "rust-lab"),
    Tests("tests/install/install", "from a git URL"),
    Tests("tests/install/install", "runs with the one line that the page shows"),
    // The playground's further screen sizes and themes, and its secondary flows.
    Files("tests/e2e", "adapted covers labels layout notices presenter screenshot still-layout tab-order"),
    Files("tests/e2e", "diagram export history linked reading replica sources timeline translation"),
    Tests("tests/e2e/access", "no violations on a desktop"),
    Tests("tests/e2e/access", "no violations in the state table"),
    Tests("tests/e2e/embed", "is shown at every size, beside each other panel"),
    // The debugger's variations. `pinned`, `go-pinned`, `go-test` and `real-time-check` still find a bug for each
    // protocol and language.
    Files("debugger/tests/e2e", "go lines loop own-program step-access workbench"),
    Files("debugger/tests/programs", "check counts like limits lines monitor page-tutorial search"),
    Files("debugger/tests/programs", "kv kv-tested not-tried rawnode show stalls"),
    Files(
        "debugger/tests/programs",
        "go go-build go-causes go-check go-counts go-labrpc go-recorder go-runtime",
    ),
    Files("debugger/tests/programs", "go-service go-show go-sim go-stage go-toolchain go-tutorial"),
    Tests("debugger/tests/programs/go-pinned", "a planted bug in a new build"),
    Tests("debugger/tests/programs/search-cli", "ten reruns that reach the limit of work"),
];

pub fn has_suite(name: &str) -> bool {
    LEFT_OUT.iter().any(|entry| matches!(entry, Suite(suite) if *suite == name))
}

/// The files' paths from `web`.
pub fn files() -> Vec<String> {
    let mut files = Vec::new();
    for entry in LEFT_OUT {
        if let Files(folder, names) = entry {
            files.extend(names.split(' ').map(|name| format!("{folder}/{name}.test.ts")));
        }
    }
    files
}

/// A regular expression for the titles of all tests that are not left out.
pub fn other_titles() -> String {
    let mut pattern = "^".to_owned();
    for entry in LEFT_OUT {
        if let Tests(_, title) = entry {
            pattern += &format!("(?!.*{title})");
        }
    }
    pattern
}

pub fn print() {
    println!(
        "\n── left out by --ci\nthe large samples of seeded tests\nthe quick build, which `cargo xtask test --quick` uses"
    );
    for entry in LEFT_OUT {
        match entry {
            Suite(name) => println!("the suite {name}"),
            Files(folder, names) => println!("in {folder}: {names}"),
            Tests(file, title) => println!("in {file}: {title:?}"),
        }
    }
    println!("`cargo xtask test` runs these too, and `cargo xtask test SUITE` runs all of one suite.");
}

#[cfg(test)]
mod tests {
    use super::{LEFT_OUT, Suite, Tests, files};
    use crate::project;
    use crate::test::{check_known, files::test_files};

    #[test]
    fn every_listed_suite_and_file_exists() {
        for entry in LEFT_OUT {
            if let Suite(name) = entry {
                assert_eq!(check_known(&[name]), Ok(()));
            }
        }
        for file in files() {
            assert!(project::web().join(&file).exists(), "{file}");
        }
    }

    /// The test runner applies the pattern to all files.
    #[test]
    fn a_listed_title_is_plain_text_and_occurs_only_in_its_file() {
        for entry in LEFT_OUT {
            let Tests(file, title) = entry else { continue };
            assert!(
                title.chars().all(|letter| letter.is_alphanumeric() || " ,-".contains(letter)),
                "{title}"
            );

            let mut found = test_files("");
            found.retain(|path| project::read(&project::web().join(path)).unwrap().contains(title));
            assert_eq!(found, [format!("{file}.test.ts")], "{title}");
        }
    }
}
