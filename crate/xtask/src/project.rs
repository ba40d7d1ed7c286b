//! The project's folders.

use std::fs;
use std::path::PathBuf;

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

/// The folders of web/src/guests/go that are Go modules.
pub fn go_modules() -> Outcome<Vec<PathBuf>> {
    let top = web().join("src/guests/go");
    let entries = fs::read_dir(&top).map_err(|error| format!("cannot read {}: {error}", top.display()))?;
    let folders = entries.flatten().map(|entry| entry.path());
    let mut modules = Vec::from_iter(folders.filter(|folder| folder.join("go.mod").exists()));
    modules.sort();
    Ok(modules)
}
