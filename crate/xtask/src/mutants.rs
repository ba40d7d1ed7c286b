//! `cargo xtask mutants`: measures how strong the tests are. `cargo mutants` breaks the algorithm and the store, or the
//! rules that judge programs, in one place after the other, and the tests have to notice.

use std::fs;

use crate::process::command;
use crate::{Outcome, project, setup};

/// The mutants that the tests need not notice, each with its reason.
const SURVIVORS: &str = ".cargo/mutants-survivors.txt";

/// The share of mutants that the tests must notice, in per cent.
const MIN_PERCENT: usize = 95;

/// Rounds of tests, the quickest first. Each round tries only the mutants that the one before missed. `--cargo-arg`
/// also limits what is built, which takes most of the time. The first two rounds are the Raft crate's own tests.
const TESTS: [&[&str]; 3] = [
    &["--cargo-arg=--test=paper"],
    &["--cargo-arg=--lib"],
    &[
        TOP_CRATE,
        "--cargo-arg=--package=playground-sim",
        "--cargo-arg=--lib",
        "--cargo-arg=--test=golden",
        "--cargo-arg=--test=cluster",
    ],
];

/// By itself, `cargo mutants` tests only the crate that it breaks.
const TOP_CRATE: &str = "--cargo-arg=--package=raft-playground";

/// Tries the mutants that `.cargo/mutants.toml` allows, or those of them that the arguments select.
pub fn try_mutants(arguments: &[&str]) -> Outcome {
    setup::cargo_mutants()?;
    let [first, others @ ..] = TESTS;
    run_cargo_mutants(&[arguments, first].concat())?;
    let mut found = Found::read()?;
    for tests in others {
        if found.missed.is_empty() {
            break;
        }
        let missed: Vec<String> = found.missed.iter().map(|name| format!("--re={}", exactly(name))).collect();
        let missed: Vec<&str> = missed.iter().map(String::as_str).collect();
        run_cargo_mutants(&[&missed, tests].concat())?;
        found.keep_missed(&Found::read()?.missed);
    }
    let listed = fs::read_to_string(project::root().join(SURVIVORS))
        .map_err(|error| format!("cannot read {SURVIVORS}: {error}"))?;
    found.judge(&listed)
}

/// The share of the rules' mutants that their unit tests must notice, in per cent.
const MIN_OF_RULES: usize = 90;

/// Tries the mutants of the rules that judge programs, or those of them that the arguments select.
pub fn try_mutants_of_rules(arguments: &[&str]) -> Outcome {
    setup::cargo_mutants()?;
    let places = [
        "--no-config",
        "--profile=mutants",
        "--file=crate/programs/src/rules/**",
        "--exclude=crate/programs/src/rules/sentences/**",
    ];
    // The fuzzer only notices panics, and takes most of the time.
    let tests = ["--cargo-arg=--lib", "--", "--", "--skip", "search::", "--skip", "fuzz"];
    run_cargo_mutants(&[arguments, &places, &tests].concat())?;
    let found = Found::read()?;
    found.print_totals();
    found.require(MIN_OF_RULES)
}

fn run_cargo_mutants(arguments: &[&str]) -> Outcome {
    // A mutant may loop forever and allocate memory until its timeout, so each process gets at most 8 GB.
    let limited = "ulimit -v 8000000 2>/dev/null; exec cargo mutants \"$@\"";
    let status = command("sh", &project::root())
        .args(["-c", limited, "cargo-mutants", "--output"])
        .arg(project::target())
        .args(arguments)
        // It is enough to know that a property fails; its smallest example does not matter.
        .env("PROPTEST_MAX_SHRINK_ITERS", "0")
        .env("PROPTEST_DISABLE_FAILURE_PERSISTENCE", "1")
        .status()
        .map_err(|error| format!("cannot run cargo mutants: {error}"))?;
    // 2 means that some mutants were missed, 3 that some timed out. `judge` looks at both.
    match status.code() {
        Some(0 | 2 | 3) => Ok(()),
        _ => Err(format!("cargo mutants failed ({status})")),
    }
}

/// The outcomes, with each mutant as cargo mutants names it.
#[derive(Default)]
struct Found {
    caught: Vec<String>,
    timeout: Vec<String>,
    missed: Vec<String>,
    unviable: Vec<String>,
}

impl Found {
    /// Reads the lists that `cargo mutants` wrote.
    fn read() -> Outcome<Self> {
        let names = |list: &str| {
            let file = project::target().join("mutants.out").join(list);
            let text = fs::read_to_string(&file);
            text.map(|text| text.lines().map(str::to_owned).collect())
                .map_err(|error| format!("cannot read {}: {error}", file.display()))
        };
        Ok(Self {
            caught: names("caught.txt")?,
            timeout: names("timeout.txt")?,
            missed: names("missed.txt")?,
            unviable: names("unviable.txt")?,
        })
    }

    /// Moves the missed mutants that are not in `still` to the caught ones. `still` may have others too, since
    /// `cargo mutants` also tries some that it was not asked for.
    fn keep_missed(&mut self, still: &[String]) {
        let (missed, caught) =
            std::mem::take(&mut self.missed).into_iter().partition(|name| still.contains(name));
        self.missed = missed;
        self.caught.extend::<Vec<_>>(caught);
    }

    fn print_totals(&self) {
        let viable = self.caught.len() + self.timeout.len() + self.missed.len();
        println!(
            "{viable} mutants: {} caught, {} ran for ever, {} missed; {} more do not compile",
            self.caught.len(),
            self.timeout.len(),
            self.missed.len(),
            self.unviable.len(),
        );
    }

    /// Fails if less than this share of the mutants was caught, in per cent.
    fn require(&self, least: usize) -> Outcome {
        let caught = self.caught.len() + self.timeout.len();
        if caught * 100 < (caught + self.missed.len()) * least {
            return Err(format!("less than {least} % are caught"));
        }
        Ok(())
    }

    /// Prints the totals, and fails if too many mutants were missed or the list of survivors is wrong.
    fn judge(&self, listed: &str) -> Outcome {
        self.print_totals();
        let listed: Vec<&str> = listed.lines().filter(|line| line.starts_with("crate/")).collect();
        let missed: Vec<String> = self.missed.iter().map(|name| without_place(name)).collect();
        let caught_ones = self.caught.iter().map(|name| without_place(name));
        let is_listed = |name: &String| listed.contains(&name.as_str());
        let unlisted = missed.iter().filter(|name| !is_listed(name)).map(|name| format!("missed: {name}"));
        let stale = caught_ones
            .filter(|name| is_listed(name) && !missed.contains(name))
            .map(|name| format!("caught: {name}"));
        let wrong: Vec<String> = unlisted.chain(stale).collect();
        if !wrong.is_empty() {
            return Err(format!("{SURVIVORS} is out of date:\n{}", wrong.join("\n")));
        }
        self.require(MIN_PERCENT)
    }
}

/// A regular expression that matches only this mutant.
fn exactly(name: &str) -> String {
    let escaped = |letter: char| {
        if r"\.+*?()|[]{}^$".contains(letter) { format!("\\{letter}") } else { letter.to_string() }
    };
    format!("^{}$", name.chars().map(escaped).collect::<String>())
}

/// Removes line and column from "crate/raft/src/raft/log.rs:33:18: replace …", since any edit changes them.
fn without_place(name: &str) -> String {
    let mut parts = name.splitn(4, ':');
    match (parts.next(), parts.nth(2)) {
        (Some(file), Some(mutation)) => format!("{file}:{mutation}"),
        _ => name.to_owned(),
    }
}

#[cfg(test)]
mod tests {
    use super::{Found, exactly, without_place};

    #[test]
    fn a_mutant_is_tried_again_by_its_whole_name() {
        assert_eq!(
            exactly("a.rs:3:1: replace * with + in f -> u8"),
            r"^a\.rs:3:1: replace \* with \+ in f -> u8$"
        );
    }

    fn found(caught: &[&str], missed: &[&str]) -> Found {
        let names = |list: &[&str]| list.iter().map(|name| name.replacen(": ", ":1:1: ", 1)).collect();
        Found { caught: names(caught), timeout: Vec::new(), missed: names(missed), unviable: Vec::new() }
    }

    #[test]
    fn a_mutant_is_known_by_its_file_and_what_it_changes() {
        let name = "crate/raft/src/raft/log.rs:33:18: replace == with != in Log::base";
        assert_eq!(without_place(name), "crate/raft/src/raft/log.rs: replace == with != in Log::base");
    }

    #[test]
    fn a_mutant_missed_again_stays_missed_and_nothing_is_added() {
        let mut all = found(&["crate/a.rs: one"], &["crate/a.rs: two", "crate/a.rs: three"]);
        all.keep_missed(&found(&[], &["crate/a.rs: three", "crate/a.rs: one"]).missed);
        assert_eq!((all.caught.len(), all.missed), (2, found(&[], &["crate/a.rs: three"]).missed));
    }

    #[test]
    fn a_survivor_that_is_not_listed_and_one_that_is_caught_are_named() {
        let mut caught = ["crate/a.rs: one"; 40];
        caught[0] = "crate/a.rs: two";
        let list = "crate/a.rs: two\n    why\ncrate/a.rs: three\n    why\n";
        assert_eq!(found(&caught[1..], &["crate/a.rs: two"]).judge(list), Ok(()));
        let error = found(&caught, &["crate/a.rs: four"]).judge(list).expect_err("both are wrong");
        assert!(error.ends_with("\nmissed: crate/a.rs: four\ncaught: crate/a.rs: two"), "{error}");
    }

    #[test]
    fn too_many_survivors_are_an_error_though_they_are_listed() {
        let error = found(&["crate/a.rs: one"; 18], &["crate/a.rs: two"]).judge("crate/a.rs: two");
        assert_eq!(error, Err("less than 95 % are caught".to_owned()));
    }
}
