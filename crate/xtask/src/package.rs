//! `cargo xtask package`: writes the site as a zip and as an npm package, for people without a checkout.
//!
//! `web/packaging` decides what goes into them. `crate/cli` is the third way to install the page.

use std::path::PathBuf;
use std::process::Stdio;

use crate::process::{command, finish, finish_tests, run};
use crate::{Outcome, build, project, setup, stamp};

pub fn folder() -> PathBuf {
    project::target().join("package")
}

/// Packs what is in web/dist, and prints the paths of the two files.
pub fn write() -> Outcome {
    setup::npm_packages()?;
    let scripts = project::target().join("packaging");
    for name in ["pack", "bin"] {
        finish(
            command("rolldown", &project::web())
                .arg(format!("packaging/{name}.ts"))
                .args(["--platform", "node", "--logLevel", "silent", "--file"])
                .arg(scripts.join(format!("{name}.mjs")))
                .stdout(Stdio::null()),
        )?;
    }
    finish(command("node", &project::web()).arg(scripts.join("pack.mjs")).arg(folder()))
}

/// Installs the project in every way and uses it.
pub fn test() -> Outcome {
    build::page()?;
    stamp::unless_unchanged("package", &build::unread_tests(), Some(&folder()), write)?;
    // The server is linted here, since it does not compile without the site.
    let server = project::root().join("crate/cli");
    run("cargo", &["fmt", "--check"], &server)?;
    finish(
        command("cargo", &server)
            .args(["clippy", "--quiet", "--locked", "--", "--deny", "warnings"])
            .env("CARGO_TARGET_DIR", project::target().join("install")),
    )?;
    finish_tests(
        command("vitest", &project::web())
            .args(["run", "--config", "vitest.install.config.ts"])
            .env("CARGO_TARGET_DIR", project::target()),
    )
}
