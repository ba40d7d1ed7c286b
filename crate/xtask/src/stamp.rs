//! Skips a step of the build, or a linter, if none of its files has changed since it last succeeded.
//! `test/changed.rs` does the same for tests.

use std::hash::{DefaultHasher, Hash, Hasher};
use std::path::{Path, PathBuf};
use std::{env, fs, io};

use crate::{Outcome, project};

/// What tools write. The lock files stand for the packages in them.
const GENERATED: [&str; 7] =
    [".git", ".DS_Store", "target", "node_modules", "dist", "test-results", "corpus"];

/// The addresses that web/build/site/about.ts writes into the site.
pub const VARIABLES: [&str; 2] = ["RAFT_PLAYGROUND_SITE_URL", "RAFT_PLAYGROUND_REPOSITORY_URL"];

/// Runs `step`, unless the project and the folders that the step `writes` are as they were after its last success.
///
/// Every file of the project counts as input, except those in the folders `unread`. A list of inputs would get out of date.
pub fn unless_unchanged(
    name: &str,
    unread: &[PathBuf],
    writes: &[PathBuf],
    step: impl FnOnce() -> Outcome,
) -> Outcome {
    let unread = [unread, &[project::target()]].concat();
    let stamp = project::target().join(format!("{name}.stamp"));
    guarded(&stamp, digest(&project::root(), &unread).ok(), writes, step)
}

/// `input` is taken before the step, so that an edit during the step counts as a change.
fn guarded(stamp: &Path, input: Option<u64>, writes: &[PathBuf], step: impl FnOnce() -> Outcome) -> Outcome {
    let mut variables = DefaultHasher::new();
    VARIABLES.map(env::var_os).hash(&mut variables);

    let state = || {
        let output: Vec<_> = writes.iter().map(|folder| digest(folder, &[]).ok()).collect();
        format!("{input:?} {} {output:?}", variables.finish())
    };
    if input.is_some() && fs::read_to_string(stamp).is_ok_and(|last| last == state()) {
        return Ok(());
    }
    step()?;
    project::write(stamp, state())
}

/// Hashes the names and contents of the files in a folder.
fn digest(folder: &Path, unread: &[PathBuf]) -> io::Result<u64> {
    digest_of_files(&files_in(folder, unread)?)
}

pub fn digest_of_files(files: &[PathBuf]) -> io::Result<u64> {
    let mut hasher = DefaultHasher::new();
    for file in files {
        (file, fs::read(file)?).hash(&mut hasher);
    }
    Ok(hasher.finish())
}

/// The files in and below a folder, sorted, without what tools write.
pub fn files_in(folder: &Path, unread: &[PathBuf]) -> io::Result<Vec<PathBuf>> {
    let mut paths = fs::read_dir(folder)?.map(|entry| Ok(entry?.path())).collect::<io::Result<Vec<_>>>()?;
    paths.retain(|path| !unread.contains(path) && !GENERATED.iter().any(|name| path.ends_with(name)));
    paths.sort();

    let mut files = Vec::new();
    for path in paths {
        if !path.is_dir() {
            files.push(path);
            continue;
        }
        match files_in(&path, unread) {
            // A tool that runs beside us has removed its temporary folder.
            Err(error) if error.kind() == io::ErrorKind::NotFound => {}
            below => files.extend(below?),
        }
    }
    Ok(files)
}

#[cfg(test)]
mod tests {
    use std::fs;

    use super::{digest, guarded};

    #[test]
    fn a_step_runs_again_after_a_failure_or_a_change_to_its_input_or_output() {
        let root = std::env::temp_dir().join(format!("xtask-stamp-{}", std::process::id()));
        let (source, dist) = (root.join("src"), root.join("src/dist"));
        fs::create_dir_all(&dist).unwrap();
        let runs = |succeeds: bool| {
            let mut ran = false;
            let _ =
                guarded(&root.join("stamp"), digest(&source, &[]).ok(), std::slice::from_ref(&dist), || {
                    ran = true;
                    fs::write(dist.join("page"), "built").unwrap();
                    if succeeds { Ok(()) } else { Err("failed".into()) }
                });
            ran
        };
        assert_eq!([runs(false), runs(true), runs(true)], [true, true, false]);
        for (file, text) in [("main.ts", "1"), ("main.ts", "2"), ("dist/page", "edited")] {
            fs::write(source.join(file), text).unwrap();
            assert_eq!([runs(true), runs(true)], [true, false], "{file}: {text}");
        }
        fs::remove_dir_all(root).unwrap();
    }
}
