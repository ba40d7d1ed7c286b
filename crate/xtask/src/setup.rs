//! Set-up on demand: each command installs the tools that it needs and cannot find.
//!
//! A matching version that is already on the machine is used as it is. Everything else goes into the
//! project's own folders (`target/tools`, `web/node_modules`), so the machine stays unchanged. There are two
//! exceptions that cannot live there: the wasm32 target of the Rust toolchain and, on Debian as root, the
//! packages for browsers and protoc.
//!
//! Suites run in parallel. If two need the same tool, the second waits until the first has installed it.

use std::fs;
use std::path::{Path, PathBuf};
use std::sync::{Mutex, MutexGuard, PoisonError};

use crate::process::{command, finish, output, run};
use crate::{Outcome, project};

const WASM_TARGET: &str = "wasm32-unknown-unknown";
const WASM_PACK: &str = "0.15.1";
/// The version that conda-forge has built. It runs our tests just as well.
const WASM_PACK_BUILT: &str = "0.14.0";
const CARGO_FUZZ: &str = "0.13.1";
const CARGO_MUTANTS: &str = "27.1.0";
const NODE_FOR_PYTHON: &str = "26.10.0";
/// The oldest and the newest Go that web/src/cli/go/versions.ts supports. A test fails if they differ.
const OLDEST_GO: &str = "1.24.1";
const NEWEST_GO: &str = "1.26.3";
const HEADLESS: &str = "chromium-headless-shell";

/// Locks a step of the set-up, even if another suite has panicked in it.
pub fn alone(door: &'static Mutex<()>) -> MutexGuard<'static, ()> {
    door.lock().unwrap_or_else(PoisonError::into_inner)
}

/// The Rust target of the page.
pub fn wasm_target() -> Outcome {
    static DOOR: Mutex<()> = Mutex::new(());
    let _alone = alone(&DOOR);
    let sysroot = output("rustc", &["--print", "sysroot"]).ok_or("rustc is missing: https://rustup.rs")?;
    let library = Path::new(&sysroot).join("lib/rustlib").join(WASM_TARGET);
    if library.exists() {
        return Ok(());
    }
    run("rustup", &["target", "add", WASM_TARGET], &project::root())
        .map_err(|error| format!("{error}\nThe Rust target {WASM_TARGET} is missing."))
}

/// Compiling wasm-pack takes 100 processor seconds, so a machine with micromamba gets conda-forge's build.
pub fn wasm_pack() -> Outcome {
    static DOOR: Mutex<()> = Mutex::new(());
    let _alone = alone(&DOOR);
    let installed =
        || [WASM_PACK, WASM_PACK_BUILT].iter().any(|version| has_version(&["wasm-pack"], version));
    if installed()
        || (from_conda_forge("conda", &[&format!("wasm-pack={WASM_PACK_BUILT}")]).is_ok() && installed())
    {
        return Ok(());
    }
    cargo_tool("wasm-pack", &["wasm-pack"], WASM_PACK, &[])
}

/// The newest supported Go, to build the Rafts in the tests: the machine's, or else conda-forge's.
pub fn go() -> Outcome {
    go_in("go", "go", NEWEST_GO)
}

/// The `go` of the oldest supported version, for one test that builds a lab with it.
pub fn oldest_go() -> Outcome<PathBuf> {
    let program = project::tools().join("oldest-go/bin/go");
    go_in("oldest-go", &program.to_string_lossy(), OLDEST_GO)?;
    Ok(program)
}

/// Installs Go into `folder`, unless `program` already has this minor version.
fn go_in(folder: &str, program: &str, version: &str) -> Outcome {
    static DOOR: Mutex<()> = Mutex::new(());
    let _alone = alone(&DOOR);
    let minor = version.rsplit_once('.').map_or(version, |(minor, _)| minor);
    let installed = || {
        output(program, &["env", "GOVERSION"]).is_some_and(|found| found.starts_with(&format!("go{minor}.")))
    };
    // Its dependencies are only for cgo.
    if installed()
        || (from_conda_forge(folder, &["--no-deps", &format!("go={version}")]).is_ok() && installed())
    {
        return Ok(());
    }
    let place = project::tools().join(folder);
    Err(format!(
        "Go {minor} is needed. Install micromamba, or unpack it from https://go.dev/dl/ as {}",
        place.display()
    ))
}

/// Each folder holds one environment, which replaces any earlier one.
fn from_conda_forge(folder: &str, what: &[&str]) -> Outcome {
    finish(
        command("micromamba", &project::root())
            .args([
                "create",
                "--yes",
                "--quiet",
                "--override-channels",
                "--channel",
                "conda-forge",
                "--prefix",
            ])
            .arg(project::tools().join(folder))
            .args(what),
    )
}

fn has_version(call: &[&str], version: &str) -> bool {
    let found = output(call[0], &[&call[1..], &["--version"]].concat());
    found.is_some_and(|line| line.split_whitespace().last() == Some(version))
}

/// The driver of the fuzz targets.
pub fn cargo_fuzz() -> Outcome {
    cargo_tool("cargo-fuzz", &["cargo", "fuzz"], CARGO_FUZZ, &[])
}

/// The tool for mutation tests.
pub fn cargo_mutants() -> Outcome {
    cargo_tool("cargo-mutants", &["cargo", "mutants"], CARGO_MUTANTS, &[])
}

/// The generator of the JavaScript around the wasm; its version must be the library's.
pub fn wasm_bindgen() -> Outcome {
    let options = [
        // It only talks to a local driver, and TLS would add half again to the compile time.
        "--no-default-features",
        // These read and write the core. Unoptimized, they take a third of a development build.
        "--config=profile.release.package.walrus.opt-level=1",
        "--config=profile.release.package.wasmparser.opt-level=1",
        "--config=profile.release.package.wasm-encoder.opt-level=1",
    ];
    cargo_tool("wasm-bindgen-cli", &["wasm-bindgen"], &wasm_bindgen_version()?, &options)
}

/// The version of the library wasm-bindgen in Cargo.lock.
pub fn wasm_bindgen_version() -> Outcome<String> {
    let lock = fs::read_to_string(project::root().join("Cargo.lock"))
        .map_err(|error| format!("cannot read Cargo.lock: {error}"))?;
    locked_version(&lock, "wasm-bindgen").ok_or_else(|| "Cargo.lock does not name wasm-bindgen".to_owned())
}

fn locked_version(lock: &str, package: &str) -> Option<String> {
    let name = format!("name = \"{package}\"");
    let mut lines = lock.lines().skip_while(|line| *line != name);
    let version = lines.nth(1)?.strip_prefix("version = \"")?;
    Some(version.trim_end_matches('"').to_owned())
}

/// Installs a tool with `cargo install`, unless `call` already runs this version.
fn cargo_tool(package: &str, call: &[&str], version: &str, options: &[&str]) -> Outcome {
    static DOOR: Mutex<()> = Mutex::new(());
    let _alone = alone(&DOOR);
    if has_version(call, version) {
        return Ok(());
    }
    println!("installing {package} {version} into the project's own tools (minutes, once)");
    let tools = project::tools();
    // The tools share a build folder, since they share a third of their dependencies.
    let build = tools.join("build");
    let (tools, build) = (tools.to_string_lossy(), build.to_string_lossy());
    let install = |how: &[&str]| {
        finish(
            command("cargo", &project::root())
                .args(["install", package, "--version", version, "--root", &tools, "--target-dir", &build])
                .args(options)
                .args(how)
                // They run for a second or two, and would take minutes more to optimise.
                .env("CARGO_PROFILE_RELEASE_OPT_LEVEL", "0"),
        )
    };
    install(&["--locked"]).or_else(|_| {
        // A registry mirror may not carry the very patch release that the tool's lock file names.
        println!("{package}: its own lock file cannot be met here; trying without");
        install(&[])
    })
}

/// The npm packages, exactly as package-lock.json has them.
pub fn npm_packages() -> Outcome {
    static DOOR: Mutex<()> = Mutex::new(());
    let _alone = alone(&DOOR);
    node()?;
    let web = project::web();
    let lock = fs::read(web.join("package-lock.json"))
        .map_err(|error| format!("cannot read web/package-lock.json: {error}"))?;
    let stamp = web.join("node_modules/.installed-lock.json");
    if fs::read(&stamp).is_ok_and(|installed| installed == lock) {
        return Ok(());
    }
    run("npm", &["ci", "--no-audit", "--no-fund"], &web)?;
    fs::write(&stamp, lock).map_err(|error| format!("cannot write {}: {error}", stamp.display()))
}

/// A Node that can run students' Python and keep it off the network: the machine's if it is 25 or later, else one from npm.
pub fn node_for_python() -> Outcome<PathBuf> {
    static DOOR: Mutex<()> = Mutex::new(());
    let _alone = alone(&DOOR);
    if node_version() >= (25, 0) {
        return Ok("node".into());
    }
    let folder = project::tools().join(format!("node-{NODE_FOR_PYTHON}"));
    let node = folder.join("node_modules/node/bin/node");
    if output(&node.to_string_lossy(), &["--version"]).is_none() {
        let install = ["install", "--no-audit", "--no-fund", &format!("node@{NODE_FOR_PYTHON}"), "--prefix"];
        finish(command("npm", &project::root()).args(install).arg(folder))?;
    }
    Ok(node)
}

fn node_version() -> (u32, u32) {
    let version = output("node", &["--version"]).unwrap_or_default();
    let mut numbers = version.trim_start_matches('v').split('.').map(|number| number.parse().unwrap_or(0));
    (numbers.next().unwrap_or(0), numbers.next().unwrap_or(0))
}

fn node() -> Outcome {
    if node_version() >= (20, 19) {
        Ok(())
    } else {
        Err("Node 20.19 or newer is needed: https://nodejs.org".to_owned())
    }
}

/// A browser and its driver.
pub struct Chromium {
    pub browser: String,
    pub driver: String,
    /// The headless build of the same browser, which opens a page in half the time. Falls back to the browser
    /// itself.
    pub headless: String,
}

/// Chromium and chromedriver of the machine.
pub fn chromium() -> Outcome<Chromium> {
    static DOOR: Mutex<()> = Mutex::new(());
    let _alone = alone(&DOOR);
    if let Some(found) = find_chromium() {
        return Ok(found);
    }
    let packages = ["chromium", "chromium-driver"];
    // Not every Debian has the headless build, and it is optional.
    debian_packages(&[&packages[..], &[HEADLESS]].concat()).or_else(|_| debian_packages(&packages))?;
    find_chromium().ok_or_else(|| missing("Chromium and chromedriver are", &packages))
}

/// The other browsers that the page is tested in: Firefox, and WebKit with its driver and a virtual screen.
pub fn other_browsers() -> Outcome {
    static DOOR: Mutex<()> = Mutex::new(());
    let _alone = alone(&DOOR);
    const NEEDED: [(&str, &str); 3] =
        [("firefox", "firefox-esr"), ("WebKitWebDriver", "webkit2gtk-driver"), ("Xvfb", "xvfb")];
    let missing_packages = || -> Vec<&str> {
        NEEDED.iter().filter(|(program, _)| on_path(program).is_none()).map(|(_, package)| *package).collect()
    };
    let packages = missing_packages();
    if packages.is_empty() {
        return Ok(());
    }
    debian_packages(&packages)?;
    let packages = missing_packages();
    if packages.is_empty() {
        Ok(())
    } else {
        Err(missing("Firefox, WebKitWebDriver and Xvfb are", &packages))
    }
}

/// The compiler of protocol buffers, which the peer of the bench is built with.
pub fn protoc() -> Outcome {
    if on_path("protoc").is_some() {
        return Ok(());
    }
    let packages = ["protobuf-compiler"];
    debian_packages(&packages)?;
    on_path("protoc").map(|_| ()).ok_or_else(|| missing("protoc is", &packages))
}

/// Installs Debian packages if we are root on Debian. Two calls of apt-get at once would fail.
fn debian_packages(packages: &[&str]) -> Outcome {
    static DOOR: Mutex<()> = Mutex::new(());
    let _alone = alone(&DOOR);
    let root = output("id", &["-u"]).as_deref() == Some("0");
    if !root || !Path::new("/etc/debian_version").exists() {
        return Ok(());
    }
    run("apt-get", &["update", "-q"], &project::root())?;
    let install = ["install", "-q", "-y", "--no-install-recommends"];
    run("apt-get", &[&install[..], packages].concat(), &project::root())
}

fn missing(what: &str, packages: &[&str]) -> String {
    format!("{what} needed on the PATH (Debian: apt-get install {})", packages.join(" "))
}

fn find_chromium() -> Option<Chromium> {
    let browsers = ["chromium", "chromium-browser", "google-chrome"];
    let browser = browsers.into_iter().find_map(on_path)?;
    let headless = on_path(HEADLESS).unwrap_or_else(|| browser.clone());
    Some(Chromium { browser, driver: on_path("chromedriver")?, headless })
}

fn on_path(program: &str) -> Option<String> {
    let path = std::env::var_os("PATH")?;
    std::env::split_paths(&path)
        .map(|folder| folder.join(program))
        .find(|file| file.is_file())
        .map(|file| file.to_string_lossy().into_owned())
}

#[cfg(test)]
mod tests {
    use super::locked_version;

    #[test]
    fn the_version_comes_from_the_exact_package_name() {
        let lock = "[[package]]\nname = \"wasm-bindgen-macro\"\nversion = \"9.9.9\"\n\n\
                    [[package]]\nname = \"wasm-bindgen\"\nversion = \"0.2.130\"\n";
        assert_eq!(locked_version(lock, "wasm-bindgen").as_deref(), Some("0.2.130"));
        assert_eq!(locked_version(lock, "tsify"), None);
    }
}
