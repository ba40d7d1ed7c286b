//! The project's folders.

use std::path::{Path, PathBuf};
use std::process::{Command, exit};
use std::sync::LazyLock;
use std::{env, fs};

use tinyjson::JsonValue;

use crate::Outcome;

/// The folders that Cargo decides. No path is compiled in, because Cargo does not compile again after a move.
#[derive(Debug)]
struct Workspace {
    root: PathBuf,
    target: PathBuf,
}

static WORKSPACE: LazyLock<Workspace> = LazyLock::new(|| {
    Workspace::around(Path::new(".")).unwrap_or_else(|reason| {
        eprintln!("{reason}");
        exit(1)
    })
});

impl Workspace {
    /// Asks Cargo, which also knows its variables and its configuration files.
    fn around(folder: &Path) -> Outcome<Self> {
        let mut cargo = Command::new(env::var_os("CARGO").unwrap_or_else(|| "cargo".into()));
        cargo.current_dir(folder).args(["metadata", "--no-deps", "--format-version", "1"]);

        let answer = cargo.output().map_err(|error| format!("cannot run `cargo metadata`: {error}"))?;
        if !answer.status.success() {
            return Err(format!("`cargo metadata` failed: {}", String::from_utf8_lossy(&answer.stderr)));
        }

        let Ok(JsonValue::Object(metadata)) = String::from_utf8_lossy(&answer.stdout).parse() else {
            return Err("`cargo metadata` did not print a JSON object".to_owned());
        };
        let path = |key: &str| match metadata.get(key) {
            Some(JsonValue::String(path)) => Ok(PathBuf::from(path)),
            _ => Err(format!("`cargo metadata` did not print {key}")),
        };
        Ok(Self { root: path("workspace_root")?, target: path("target_directory")? })
    }
}

/// The checkout in which the command was typed.
pub fn root() -> PathBuf {
    WORKSPACE.root.clone()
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
    WORKSPACE.target.clone()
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

/// The files and folders in a folder, sorted, without hidden ones. A missing folder has none.
pub fn entries(folder: &Path) -> Vec<PathBuf> {
    let entries = fs::read_dir(folder).into_iter().flatten().flatten();
    let visible = entries.filter(|entry| !entry.file_name().as_encoded_bytes().starts_with(b"."));
    let mut paths: Vec<PathBuf> = visible.map(|entry| entry.path()).collect();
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

/// Copies all files in and below a folder.
pub fn copy_files(from: &Path, to: &Path) -> Outcome {
    for file in files_in(from) {
        let content = fs::read(&file).map_err(|error| format!("cannot read {}: {error}", file.display()))?;
        write(&to.join(file.strip_prefix(from).unwrap_or(&file)), content)?;
    }
    Ok(())
}

/// Removes a folder if it exists.
pub fn remove_folder(folder: &Path) -> Outcome {
    if !folder.exists() {
        return Ok(());
    }
    fs::remove_dir_all(folder).map_err(|error| format!("cannot remove {}: {error}", folder.display()))
}

#[cfg(test)]
mod tests {
    use std::{env, fs, process};

    use super::{Workspace, remove_folder, write};

    #[test]
    fn the_folders_follow_a_moved_checkout_and_the_configuration_above_it() {
        let home = env::temp_dir().join(format!("xtask-workspace-{}", process::id()));
        let (unpacked, moved) = (home.join("Downloads"), home.join("my code"));
        let manifest = "[package]\nname = \"a\"\nedition = \"2024\"\n[workspace]\n";
        write(&unpacked.join("Cargo.toml"), manifest).unwrap();
        write(&unpacked.join("src/lib.rs"), "").unwrap();
        write(&home.join(".cargo/config.toml"), "[build]\ntarget-dir = \"built\"\n").unwrap();
        fs::rename(&unpacked, &moved).unwrap();

        let found = Workspace::around(&moved.join("src")).unwrap();
        assert_eq!(found.root.canonicalize().unwrap(), moved.canonicalize().unwrap());

        // For Cargo, this variable comes before the configuration.
        let target = env::var_os("CARGO_TARGET_DIR").unwrap_or_else(|| "built".into());
        assert!(found.target.ends_with(target), "{found:?}");
        remove_folder(&home).unwrap();
    }
}
