//! What each suite runs.

use std::path::{Path, PathBuf};
use std::process::Command;

use crate::process::{command, finish_tests};
use crate::{Outcome, build, project, setup};

/// Runs a test runner.
fn run(program: &str, arguments: &[&str], folder: &Path) -> Outcome {
    finish_tests(command(program, folder).args(arguments))
}

/// Installs early what the suites would install when they start.
pub fn set_up() -> Outcome {
    setup::npm_packages()?;
    setup::chromium()?;
    setup::node_for_python()?;
    setup::go()?;
    setup::wasm_pack()
}

pub fn first_load() -> Outcome {
    build::page()?;
    build::check_first_load()
}

pub fn native() -> Outcome {
    // In one call with the others, cargo would compile the dependencies of xtask again, with more features.
    let test = |what: &[&str]| {
        run("cargo", &[&["test", "--quiet", "--no-fail-fast"], what].concat(), &project::root())
    };
    test(&["--package", "xtask", "--package", "xtask-wasm"])?;
    // The unit tests compile the core a second time. Optimising it would take a minute, to save ten seconds.
    test(&["--lib", "--config", "profile.dev.package.raft-playground.opt-level=0"])?;
    test(&["--test", "*"])?;
    test(&["--doc"])
}

pub fn wasm() -> Outcome {
    setup::wasm_target()?;
    setup::wasm_test_runner()?;
    setup::wasm_pack()?;
    let chrome = setup::chromium()?;
    let driver = chrome.driver.to_string_lossy();
    // `no-install`: wasm-pack takes the tools that we set up and fetches none itself.
    let test = ["test", "--mode", "no-install"];
    // Without `--test`, each call would also prepare the other one's file, only to skip it.
    let node = ["--node", "wasm-tests", "--test", "node"];
    let chromium = ["--headless", "--chrome", "--chromedriver", &driver, "wasm-tests", "--test", "chromium"];
    run("wasm-pack", &[&test[..], &node, &build::wasm_options()].concat(), &project::root())?;
    finish_tests(
        command("wasm-pack", &project::root())
            .args([&test[..], &chromium, &build::wasm_options()].concat())
            .env("WASM_BINDGEN_TEST_WEBDRIVER_JSON", webdriver_options(&chrome.browser)?),
    )
}

/// Writes wasm-tests/webdriver.json again with the browser's path. The driver only looks in the usual places.
fn webdriver_options(browser: &Path) -> Outcome<PathBuf> {
    let options = project::read(&project::root().join("wasm-tests/webdriver.json"))?;
    let escaped = browser.to_string_lossy().replace('\\', r"\\").replace('"', r#"\""#);
    let file = project::target().join("webdriver.json");
    project::write(&file, options.replace(r#""args":"#, &format!(r#""binary": "{escaped}", "args":"#)))?;
    Ok(file)
}

/// The unit tests of our own Go.
pub fn go() -> Outcome {
    setup::go()?;
    run("go", &[&["test"][..], &project::GO_PACKAGES].concat(), &project::go_module())
}

/// The unit tests of the page.
pub fn web() -> Outcome {
    build::engine()?;
    run("vitest", &["run", "--project", "unit"], &project::web())
}

/// The site in web/dist, in a simulated browser and in virtual time.
pub fn page() -> Outcome {
    build::page()?;
    run("vitest", &["run", "--project", "page"], &project::web())
}

/// The command line and the module.
pub fn cli() -> Outcome {
    build::page()?;
    run("vitest", &["run", "--project", "cli"], &project::web())
}

/// Students' programs, in virtual time. As one suite they would run on alone, long after the other lanes have ended.
pub fn programs(shard: &str) -> Outcome {
    finish_tests(program_tests()?.args(["--shard", shard, "--exclude", OLDEST_GO_TEST]))
}

const OLDEST_GO_TEST: &str = "tests/programs/oldest-go.test.ts";

pub fn oldest_go() -> Outcome {
    finish_tests(program_tests()?.arg(OLDEST_GO_TEST).env("OLDEST_GO", setup::oldest_go()?))
}

fn program_tests() -> Outcome<Command> {
    build::page()?;
    setup::go()?;
    let mut vitest = command(setup::node_for_python()?, &project::web());
    vitest.args(["node_modules/vitest/vitest.mjs", "run", "--config", "vitest.programs.config.ts"]);
    // The tests start the command line hundreds of times, and these share its compiled code.
    vitest.env("NODE_COMPILE_CACHE", project::target().join("node-cache"));
    // Go's compiler then spends less time on collecting garbage.
    vitest.env("GOGC", "400");
    Ok(vitest)
}

/// The site in web/dist, in a real browser.
pub fn end_to_end() -> Outcome {
    build::page()?;
    setup::go()?;
    let chromium = setup::chromium()?;
    finish_tests(
        command("vitest", &project::web())
            .args(["run", "--config", "vitest.e2e.config.ts"])
            .env("CHROMIUM", chromium.headless),
    )
}

pub fn firefox() -> Outcome {
    finish_tests(browser_tests("firefox")?.env("FIREFOX", setup::firefox()?))
}

pub fn webkit() -> Outcome {
    finish_tests(&mut browser_tests("webkit")?)
}

/// The most common uses of the site, in another browser than Chromium.
fn browser_tests(browser: &str) -> Outcome<Command> {
    build::page()?;
    setup::go()?;
    let mut vitest = command("vitest", &project::web());
    vitest.args(["run", "--config", "vitest.browsers.config.ts"]).env("BROWSERS", browser);
    Ok(vitest)
}
