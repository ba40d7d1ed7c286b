//! Small cases message by message, as scripts that a reader can follow: each block is a few commands, a line `---`,
//! and what happened then, in order.
//!
//! After an intended change, `RECORD=1 cargo test --test golden` rewrites the output; review the difference.
//! For a new case, add a file `scripts/NAME.txt` with commands and a line `---` after each block, and record
//! it the same way. `command.rs` lists the commands. A command in parentheses prints nothing, and one after
//! `!` must fail.

mod command;
#[path = "../listing/mod.rs"]
mod listing;
mod replica;
mod small_cluster;
mod words;

use std::fs;
use std::path::{Path, PathBuf};

use similar::TextDiff;

use small_cluster::SmallCluster;

const FOLDER: &str = "tests/golden/scripts";

fn scripts() -> Vec<PathBuf> {
    let folder = Path::new(FOLDER);
    let mut files: Vec<_> = listing::names_in(folder).iter().map(|name| folder.join(name)).collect();
    files.retain(|file| file.extension().is_some_and(|extension| extension == "txt"));
    files
}

/// The difference from the script and its place, if there is one.
fn difference(name: &str, script: &str, found: &str) -> Option<String> {
    let line = 1 + script.lines().zip(found.lines()).take_while(|(old, new)| old == new).count();
    let diff = TextDiff::from_lines(script, found);
    let words = diff.unified_diff().context_radius(3).header("recorded", "found").to_string();
    (script != found).then(|| format!("{FOLDER}/{name}:{line}\n{words}"))
}

#[test]
fn every_script_matches_its_recording() {
    let (scripts, record) = (scripts(), std::env::var_os("RECORD").is_some());
    assert!(!scripts.is_empty(), "there are scripts");
    let mut differences = Vec::new();
    for file in scripts {
        let name = file.file_name().expect("it is a file").to_string_lossy();
        let script = fs::read_to_string(&file).expect("the script can be read");
        match goldenscript::generate(&mut SmallCluster::default(), &script) {
            Err(bad) => differences.push(format!("{FOLDER}/{name}: {bad}")),
            Ok(found) if record => fs::write(&file, found).expect("the script can be written"),
            Ok(found) => differences.extend(difference(&name, &script, &found)),
        }
    }
    assert!(
        differences.is_empty(),
        "if that is meant, run `RECORD=1 cargo test --test golden` and review what it writes\n{}",
        differences.join("\n")
    );
}

#[test]
fn a_difference_is_reported_with_its_file_and_line() {
    let report =
        difference("a.txt", "show\n---\nS1 leads\n", "show\n---\nS1 follows\n").expect("they differ");
    assert!(report.starts_with("tests/golden/scripts/a.txt:3\n"), "{report}");
    assert!(report.contains("-S1 leads\n+S1 follows\n"), "{report}");
    assert_eq!(difference("a.txt", "show\n", "show\n"), None);
}
