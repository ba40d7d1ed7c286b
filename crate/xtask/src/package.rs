//! `cargo xtask package`: writes the site as a zip and as an npm package, for people without a checkout.
//!
//! `web/build/packaging` decides what goes into them. `crate/cli` is the third way to install the page.

use std::path::PathBuf;

use crate::build::Build;
use crate::process::{bundled_script, command, finish, quietly, run};
use crate::{Outcome, project, stamp, strictness};

pub fn folder(build: Build) -> PathBuf {
    project::target().join(if build == Build::Full { "package" } else { "quick/package" })
}

pub fn with_lab() -> Outcome {
    Build::Full.run()?;
    write_and_list()
}

/// The Go tutorial's lab is nearly a solution to MIT's, which a teacher may not want to publish.
pub fn without_lab() -> Outcome {
    Build::Full.run()?;
    println!("Bundling the page without the lab");
    Build::Full.bundle_with(&[("RAFT_PLAYGROUND_WITHOUT_LAB", "1")])?;
    write_and_list()
}

fn write_and_list() -> Outcome {
    write(Build::Full)?;
    for file in project::entries(&folder(Build::Full)) {
        if file.extension().is_none() {
            println!("{}", file.display());
            continue;
        }
        let bytes = file.metadata().map_or(0, |file| file.len());
        println!("{} ({:.1} MB)", file.display(), bytes as f64 / 1e6);
    }
    Ok(())
}

/// Packs a site that is already built.
pub fn write(build: Build) -> Outcome {
    build.prepare_types()?;
    let folder = folder(build);
    // With the site among them, a package of an earlier site is never taken for current.
    let written = [folder.clone(), build.site()];
    stamp::unless_unchanged(&format!("package-{}", build.name()), &build.unread(), &written, || {
        project::remove_folder(&folder)?;
        bundled_script("build/packaging/bin.ts")?;
        let pack = bundled_script("build/packaging/pack.ts")?;
        quietly(build.command("node").arg(pack).arg(&folder)).map(drop)
    })
}

/// The server does not compile without the site, so `cargo xtask lint` leaves it out.
pub fn lint_server() -> Outcome {
    let server = project::root().join("crate/cli");
    run("cargo", &["fmt", "--check"], &server)?;
    finish(
        command("cargo", &server)
            .args(["clippy", "--quiet", "--locked", "--"])
            .args(strictness::lint_options()?)
            .env("CARGO_TARGET_DIR", project::target().join("install")),
    )
}
