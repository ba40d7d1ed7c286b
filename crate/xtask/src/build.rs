//! `cargo xtask build`: compiles the core to WebAssembly and writes the static site to web/dist.

use std::fs;
use std::path::{Path, PathBuf};
use std::sync::OnceLock;

use crate::first_load::{self, budget, imports, optimise};
use crate::process::run;
use crate::{Outcome, project, setup, stamp};

/// An ES module for the web, with a function that replaces an instance that failed.
const GENERATE: [&str; 3] = ["--target", "web", "--experimental-reset-state-function"];

/// The two files of the core; see [`first_load`].
const CORE: &str = "raft_playground_bg.wasm";
const REST: &str = "raft_playground_rest.wasm";

/// A WebAssembly module with nothing in it: the magic number and the version.
const EMPTY_MODULE: &[u8] = b"\0asm\x01\0\0\0";

/// Writes the site to web/dist and checks its size.
pub fn site() -> Outcome {
    page()?;
    budget::check(&project::dist())
}

/// Writes the site to web/dist without checking its size.
pub fn page() -> Outcome {
    // Only once, even if a file is edited meanwhile: other suites are reading the site.
    static BUILT: OnceLock<Outcome> = OnceLock::new();
    let unread = unread_tests();
    engine()?;
    BUILT.get_or_init(|| stamp::unless_unchanged("site", &unread, Some(&project::dist()), bundle)).clone()
}

/// The tests that the site is not built from. The Go tutorial's example lab comes from `programs`.
pub fn unread_tests() -> Vec<PathBuf> {
    let entries = fs::read_dir(project::web().join("tests")).into_iter().flatten().flatten();
    entries.map(|entry| entry.path()).filter(|path| !path.ends_with("programs")).collect()
}

/// Writes the site to web/dist as quickly as possible, to try an edit. The core is neither optimized by wasm-opt, nor
/// profiled, nor split, so the site is larger and slower than the real one. The library gets no new types.
pub fn development_site() -> Outcome {
    development_engine()?;
    bundle_scripts()
}

/// Writes an unsplit core to web/src/engine/pkg. The next full build replaces it, because its fingerprint differs.
fn development_engine() -> Outcome {
    set_up()?;
    let build = ["build", "--lib", "--target", "wasm32-unknown-unknown", "--profile", "wasm-dev"];
    run("cargo", &build, &project::root())?;
    let linked = project::target().join("wasm32-unknown-unknown/wasm-dev/raft_playground.wasm");
    let package = package_folder();
    generate(&linked, &package)?;
    declare_loader(&package)?;
    let rest = package.join(REST);
    fs::write(&rest, EMPTY_MODULE).map_err(|error| format!("cannot write {}: {error}", rest.display()))
}

fn bundle() -> Outcome {
    bundle_scripts()?;
    let types = ["-c", "types.rolldown.config.ts", "--logLevel", "silent"];
    run("rolldown", &types, &project::web())
}

fn bundle_scripts() -> Outcome {
    run("vite", &["build", "--logLevel", "warn"], &project::web())?;
    // The command line and the library load the same files of the core as the page.
    run("vite", &["build", "--config", "cli.vite.config.ts", "--logLevel", "warn"], &project::web())
}

/// Writes the core with its JavaScript and types to web/src/engine/pkg.
pub fn engine() -> Outcome {
    static BUILT: OnceLock<Outcome> = OnceLock::new();
    BUILT.get_or_init(write_engine).clone()
}

fn set_up() -> Outcome {
    setup::wasm_target()?;
    setup::wasm_bindgen()?;
    setup::npm_packages()
}

fn package_folder() -> PathBuf {
    project::web().join("src/engine/pkg")
}

fn write_engine() -> Outcome {
    set_up()?;
    let linked = compile()?;
    let package = package_folder();
    // Splitting and optimising take longer than compiling, so they are skipped while nothing has changed.
    let stamp = package.join(".built-from");
    let built = fingerprint(&linked, &package)?;
    if built.is_some() && fs::read_to_string(&stamp).ok() == built {
        return Ok(());
    }
    generate(&linked, &package)?;
    declare_loader(&package)?;
    first_load::split_core(&linked, &package.join(CORE), &package.join(REST))?;
    let built = fingerprint(&linked, &package)?.unwrap_or_default();
    fs::write(&stamp, built).map_err(|error| format!("cannot write {}: {error}", stamp.display()))
}

/// The options of cargo for wasm32. The page, the tests and clippy all use them, so that they share what is compiled.
pub fn wasm_options() -> Vec<&'static str> {
    [["--profile", "wasm-release"], optimise::INLINE_LITTLE, optimise::SEPARATE_CONSTANTS].concat()
}

fn compile() -> Outcome<PathBuf> {
    let build = ["build", "--lib", "--target", "wasm32-unknown-unknown"];
    // wasm-tests turns on more features of our dependencies. Without it here, its tests would compile everything again.
    let packages = ["--package", "raft-playground", "--package", "wasm-tests"];
    run("cargo", &[&build[..], &packages, &wasm_options()].concat(), &project::root())?;
    Ok(project::target().join("wasm32-unknown-unknown/wasm-release/raft_playground.wasm"))
}

/// Has wasm-bindgen write the module to a folder, with the JavaScript and types around it.
pub fn generate(linked: &Path, package: &Path) -> Outcome {
    let (package, linked) = (package.to_string_lossy(), linked.to_string_lossy());
    let arguments = [&GENERATE[..], &["--out-dir", &package, &linked]].concat();
    run("wasm-bindgen", &arguments, &project::root())
}

/// The generated JavaScript calls `loadRestOfCore` as a global. Two copies of the core in one program would overwrite
/// each other's, so it becomes a variable of the module, with a function to set it.
fn declare_loader(package: &Path) -> Outcome {
    let script = "let loadRestOfCore;\nexport function setRestLoader(load) { loadRestOfCore = load; }\n";
    let types = "export function setRestLoader(load: () => void): void;\n";
    [("raft_playground.js", script), ("raft_playground.d.ts", types)].into_iter().try_for_each(
        |(name, added)| {
            let file = package.join(name);
            fs::read_to_string(&file)
                .and_then(|text| fs::write(&file, text + "\n" + added))
                .map_err(|error| format!("cannot extend {}: {error}", file.display()))
        },
    )
}

/// Identifies the package and everything that it is built from; nothing if there is no package.
fn fingerprint(linked: &Path, package: &Path) -> Outcome<Option<String>> {
    let length = |name: &str| fs::metadata(package.join(name)).map(|file| file.len());
    let (Ok(core), Ok(rest)) = (length(CORE), length(REST)) else { return Ok(None) };
    let mut sources = Vec::new();
    for source in sources_of(linked)? {
        let file = fs::metadata(&source).and_then(|file| Ok((file.len(), file.modified()?)));
        sources.push(file.map_err(|error| format!("cannot read {}: {error}", source.display()))?);
    }
    let generator = setup::wasm_bindgen_version()?;
    Ok(Some(format!("{sources:?} {generator} {core} {rest}")))
}

/// The files that decide what the package becomes.
fn sources_of(linked: &Path) -> Outcome<Vec<PathBuf>> {
    // This program decides how the core is optimised and split.
    let program = std::env::current_exe().map_err(|error| format!("where is this program? {error}"))?;
    let mut sources = vec![linked.to_owned(), program];
    // What these scripts call goes into the first file.
    sources.extend(imports::files_of(&project::web().join("first-use/first-use.ts"))?);
    Ok(sources)
}

#[cfg(test)]
mod tests {
    use std::path::Path;

    use super::sources_of;

    #[test]
    fn the_package_is_built_again_when_a_file_of_the_first_use_changes() {
        let sources = sources_of(Path::new("core.wasm")).expect("the files are there");
        for name in [
            "web/first-use/first-use.ts",
            "web/first-use/counters.ts",
            "web/src/engine/session.ts",
            "web/src/engine/queue.ts",
            "crate/scenarios/first-election.json",
        ] {
            assert!(sources.iter().any(|source| source.ends_with(name)), "{name} is not in {sources:?}");
        }
    }
}
