//! The project's folders.

use std::fs;
use std::path::{Path, PathBuf};

use crate::Outcome;

pub fn root() -> PathBuf {
    let xtask = PathBuf::from(env!("CARGO_MANIFEST_DIR"));
    xtask.ancestors().nth(2).expect("xtask lies two folders below the top").to_owned()
}

pub fn web() -> PathBuf {
    root().join("web")
}

/// Where the built site goes.
pub fn dist() -> PathBuf {
    web().join("dist")
}

/// Where cargo puts what it builds.
pub fn target() -> PathBuf {
    match std::env::var_os("CARGO_TARGET_DIR") {
        // Cargo resolves a relative path from where it was started, which is our working directory too.
        Some(folder) => std::path::absolute(&folder).unwrap_or_else(|_| folder.into()),
        None => root().join("target"),
    }
}

/// The project's own copies of command-line tools.
pub fn tools() -> PathBuf {
    target().join("tools")
}

/// The folder of our Go module.
pub fn go_module() -> PathBuf {
    web().join("debugger/runtimes/go")
}

/// Its packages that compile on their own. web/debugger/tests/programs/go-vet.test.ts checks the others.
pub const GO_PACKAGES: [&str; 6] =
    ["./host", "./instrumenter", "./lab/...", "./names", "./observe", "./recorder"];

/// The files and folders in a folder, sorted. A missing folder has none.
pub fn entries(folder: &Path) -> Vec<PathBuf> {
    let entries = fs::read_dir(folder).into_iter().flatten().flatten();
    let mut paths: Vec<PathBuf> = entries.map(|entry| entry.path()).collect();
    paths.sort();
    paths
}

/// The files in a folder and in all folders below it, sorted. For a file, that file.
pub fn files_in(path: &Path) -> Vec<PathBuf> {
    if path.is_file() {
        return vec![path.to_owned()];
    }
    entries(path).iter().flat_map(|entry| files_in(entry)).collect()
}

pub fn read(file: &Path) -> Outcome<String> {
    fs::read_to_string(file).map_err(|error| format!("cannot read {}: {error}", file.display()))
}

/// Writes a file, and creates its folder first.
pub fn write(file: &Path, content: impl AsRef<[u8]>) -> Outcome {
    let written = file.parent().map_or(Ok(()), fs::create_dir_all).and_then(|()| fs::write(file, content));
    written.map_err(|error| format!("cannot write {}: {error}", file.display()))
}

/// Removes a folder if it exists.
pub fn remove_folder(folder: &Path) -> Outcome {
    if !folder.exists() {
        return Ok(());
    }
    fs::remove_dir_all(folder).map_err(|error| format!("cannot remove {}: {error}", folder.display()))
}
