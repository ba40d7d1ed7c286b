//! Lists the files of the site for `main.rs` to include.
//!
//! The site is the folder that `RAFT_PLAYGROUND_SITE` names, or `web/dist`. Without either, `cargo xtask build`
//! makes one.

use std::error::Error;
use std::fmt::Write;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::{env, fs, io};

type Outcome<T = ()> = Result<T, Box<dyn Error>>;

const SITE: &str = "RAFT_PLAYGROUND_SITE";

fn main() {
    if let Err(error) = pass_version().and_then(|()| list_site()) {
        // Unlike a panic, this shows the message and nothing else.
        error.to_string().lines().for_each(|line| println!("cargo::error={line}"));
    }
}

/// Gives `main.rs` the version that the page and the npm package show.
fn pass_version() -> Outcome {
    const MANIFEST: &str = "../../web/package.json";
    let manifest =
        fs::read_to_string(MANIFEST).map_err(|error| format!("cannot read {MANIFEST}: {error}"))?;
    let value = manifest.lines().find_map(|line| line.trim().strip_prefix("\"version\":"));
    let version = value.ok_or("web/package.json has no version")?.trim_matches([' ', '"', ',']);
    println!("cargo::rerun-if-changed={MANIFEST}");
    println!("cargo::rustc-env=PRODUCT_VERSION={version}");
    Ok(())
}

fn list_site() -> Outcome {
    let out = PathBuf::from(env::var("OUT_DIR")?);
    let site = site(&out)?;
    let mut list = String::new();
    for file in files(&site, &[".DS_Store"])? {
        let name = file.strip_prefix(&site)?.to_string_lossy().replace('\\', "/");
        writeln!(list, "({name:?}, include_bytes!({file:?})),")?;
    }
    Ok(fs::write(out.join("site.rs"), format!("&[{list}]"))?)
}

fn site(out: &Path) -> Outcome<PathBuf> {
    let here = env::current_dir()?;
    let root = here.ancestors().nth(2).ok_or("this crate only builds inside its repository")?;
    let named = env::var_os(SITE).map(PathBuf::from);
    let site = named.clone().unwrap_or_else(|| root.join("web/dist"));
    println!("cargo::rerun-if-env-changed={SITE}");
    println!("cargo::rerun-if-changed={}", site.display());
    // `cargo xtask build --dev` leaves an unoptimized site in web/dist.
    let is_quick = named.is_none() && site.join("quick-build.css").exists();
    if site.is_absolute() && site.join("index.html").is_file() && !is_quick {
        Ok(site)
    } else if named.is_some() {
        Err(format!("{SITE} must be the absolute path of a folder with index.html, not {site:?}").into())
    } else {
        build(root, &out.join("source"))
    }
}

/// On Windows, Rust only adds `.exe` to a name, but npm is a `.cmd` file.
fn is_installed(tool: &str) -> bool {
    let starts = |name: &str| Command::new(name).arg("--version").output().is_ok();
    starts(tool) || (cfg!(windows) && starts(&format!("{tool}.cmd")))
}

/// Builds in a copy of the repository, since a build script must not write to Cargo's checkout.
fn build(root: &Path, copy: &Path) -> Outcome<PathBuf> {
    for tool in ["node", "npm"] {
        if !is_installed(tool) {
            return Err(
                format!("{tool} is missing, and building the page needs it: https://nodejs.org").into()
            );
        }
    }
    for file in files(root, &[".git", "target", "node_modules"])? {
        let target = copy.join(file.strip_prefix(root)?);
        fs::create_dir_all(target.parent().unwrap_or(copy))?;
        fs::copy(file, target)?;
    }
    let built = Command::new(env::var("CARGO")?)
        .args(["xtask", "build"])
        .current_dir(copy)
        // The Cargo that runs this script holds the lock on its own folders.
        .env("CARGO_TARGET_DIR", copy.join("target"))
        .env("CARGO_BUILD_BUILD_DIR", copy.join("target"))
        .env("CARGO_TERM_QUIET", "true")
        // Cargo sets these for this crate. They would override the flags for WebAssembly.
        .env_remove("CARGO_ENCODED_RUSTFLAGS")
        .env_remove("RUSTC_WORKSPACE_WRAPPER")
        .output()?;
    if built.status.success() {
        Ok(copy.join("web/dist"))
    } else {
        Err(format!("cannot build the page: {}", String::from_utf8_lossy(&built.stderr)).into())
    }
}

/// All files below a folder, except those under a skipped name.
fn files(folder: &Path, skipped: &[&str]) -> io::Result<Vec<PathBuf>> {
    let mut found = Vec::new();
    for entry in fs::read_dir(folder)? {
        let path = entry?.path();
        if !skipped.iter().any(|name| path.ends_with(name)) {
            found.extend(if path.is_dir() { files(&path, skipped)? } else { vec![path] });
        }
    }
    found.sort();
    Ok(found)
}
