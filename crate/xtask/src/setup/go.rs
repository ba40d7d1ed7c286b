//! Finds or installs the two versions of Go that the tests use.

use std::env;
use std::path::{Path, PathBuf};
use std::sync::OnceLock;

use super::sources::{self, first_that_works};
use crate::process::{self, command, find, quietly};
use crate::{Outcome, project};

/// The oldest and the newest Go that web/debugger/cli/go/versions.ts supports. A test fails if they differ.
const OLDEST_GO: &str = "1.24.1";
const NEWEST_GO: &str = "1.26.3";

/// Makes the newest supported Go the `go` of every program that xtask starts from now on.
pub fn go() -> Outcome {
    static FOUND: OnceLock<Outcome> = OnceLock::new();
    let set_up = || {
        let program = find_or_install("go", NEWEST_GO)?;
        // Moving a shared folder such as /usr/bin to the front could also change which Node runs.
        if find("go").as_ref() != Some(&program)
            && let Some(folder) = program.parent()
        {
            process::prefer_programs_in(folder);
        }
        Ok(())
    };
    FOUND.get_or_init(set_up).clone()
}

/// The `go` of the oldest supported version, for one test that builds a lab with it.
pub fn oldest_go() -> Outcome<PathBuf> {
    static FOUND: OnceLock<Outcome<PathBuf>> = OnceLock::new();
    FOUND.get_or_init(|| find_or_install("oldest-go", OLDEST_GO)).clone()
}

/// Accepts any patch release of this version.
fn find_or_install(folder: &str, version: &str) -> Outcome<PathBuf> {
    let minor = version.rsplit_once('.').map_or(version, |(minor, _)| minor);
    let own = project::tools().join(folder);
    let installed = || {
        let elsewhere = usual_folders(&own, minor).into_iter().filter_map(|top| find(top.join("bin/go")));
        let mut programs = find("go").into_iter().chain(elsewhere);
        programs.find(|program| is_version(program, minor)).ok_or(format!("found no Go {minor} that runs"))
    };
    // The package's dependencies are only for cgo.
    let from_conda = || sources::conda_forge(&own, &[&format!("go={version}"), "--no-deps"]);
    first_that_works(
        &format!("Go {minor}"),
        &format!("Unpack it from https://go.dev/dl/ as {}, or set GO_MIRROR to a mirror.", own.display()),
        &[
            ("this machine", &installed),
            ("conda-forge", &|| from_conda().and_then(|()| installed())),
            ("its publisher", &|| sources::publisher("go", Some(version)).and_then(|_| installed())),
        ],
    )
}

/// Ours, then those of Go's installers, Debian, Homebrew, and `golang.org/dl`.
fn usual_folders(own: &Path, minor: &str) -> Vec<PathBuf> {
    let mut folders = vec![own.to_owned()];
    folders.extend(project::entries(&sources::downloads().join("go")));
    folders.push("/usr/local/go".into());
    folders.extend(env::var_os("ProgramFiles").map(|programs| Path::new(&programs).join("Go")));
    folders.push(format!("/usr/lib/go-{minor}").into());
    for homebrew in ["/opt/homebrew", "/usr/local", "/home/linuxbrew/.linuxbrew"] {
        folders.push(format!("{homebrew}/opt/go@{minor}").into());
    }
    if let Some(home) = env::home_dir() {
        folders.extend(project::entries(&home.join("sdk")));
    }
    folders
}

fn is_version(program: &Path, minor: &str) -> bool {
    let mut ask = command(program, &project::root());
    let version = quietly(ask.args(["env", "GOVERSION"]).env("GOTOOLCHAIN", "local"));
    version.is_ok_and(|version| version.starts_with(&format!("go{minor}.")))
}
