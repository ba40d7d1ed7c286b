//! `cargo xtask test`: all suites, in three lanes side by side. While one lane waits, for a compiler on a single core or for a
//! page to draw, the others use the processor.

use std::collections::BTreeSet;
use std::path::Path;
use std::sync::{Mutex, PoisonError};
use std::time::Instant;
use std::{iter, thread};

use crate::process::{command, finish_tests};
use crate::{Outcome, build, lint, package, project, setup};

/// A title, and what to run. The first word of the title names the suite.
type Suite = (&'static str, fn() -> Outcome);

/// Suites that run one after the other.
type Lane = Vec<Suite>;

/// The first lane has the suites that need a browser. The second has those that cargo would run in turn anyway. The third
/// downloads while the others compile.
fn lanes() -> [Lane; 3] {
    [
        vec![(BUILD, build::site), ("browsers", browsers), ("e2e", end_to_end)],
        vec![
            ("native", native),
            ("lint of the core", lint::core),
            ("wasm", wasm),
            ("install", package::test),
        ],
        vec![("set-up", set_up), ("go", go), ("lint of the page", lint::page)],
    ]
}

/// Whichever lane is done takes the next of these. The short ones come last, so that the lanes end together.
fn for_any_lane() -> Lane {
    vec![
        ("programs 1 of 2", || programs("1/2")),
        ("programs 2 of 2", || programs("2/2")),
        ("page", page),
        ("web", web),
        ("cli", cli),
    ]
}

const BUILD: &str = "build";

/// How a suite ended.
struct Ended {
    title: &'static str,
    seconds: u64,
    outcome: Outcome,
}

/// Runs the named suites, or all of them. A failure does not stop the others. The end repeats each failure, which the
/// other lanes have long scrolled away, and says how long each suite took.
pub fn named_suites(names: &[&str]) -> Outcome {
    check_known(names)?;
    let wanted =
        |lane: Lane| lane.into_iter().filter(|suite| names.is_empty() || names.contains(&name(suite)));
    let shared = Mutex::new(wanted(for_any_lane()));
    let next_shared = || shared.lock().unwrap_or_else(PoisonError::into_inner).next();
    let start = Instant::now();
    let ended: Vec<Ended> = thread::scope(|scope| {
        let running =
            lanes().map(|lane| scope.spawn(|| run_lane(wanted(lane).chain(iter::from_fn(next_shared)))));
        running.into_iter().flat_map(|lane| lane.join().expect("suites return their errors")).collect()
    });
    for Ended { title, outcome, .. } in &ended {
        if let Err(reason) = outcome {
            println!("── why {title} failed\n{reason}");
        }
    }
    println!("── summary");
    for Ended { title, seconds, outcome } in &ended {
        println!("{title:<18} {seconds:>4} s  {}", if outcome.is_ok() { "ok" } else { "FAILED" });
    }
    println!("{:<18} {:>4} s", "all, side by side", start.elapsed().as_secs());
    let failed: Vec<_> =
        ended.iter().filter(|suite| suite.outcome.is_err()).map(|suite| suite.title).collect();
    if failed.is_empty() { Ok(()) } else { Err(format!("failed: {}", failed.join(", "))) }
}

fn name((title, _): &Suite) -> &'static str {
    title.split(' ').next().unwrap_or_default()
}

fn check_known(names: &[&str]) -> Outcome {
    let known: BTreeSet<&str> = lanes().iter().flatten().chain(&for_any_lane()).map(name).collect();
    match names.iter().find(|wanted| !known.contains(*wanted)) {
        Some(unknown) => Err(format!("there is no suite {unknown:?}: {}", Vec::from_iter(known).join(" "))),
        None => Ok(()),
    }
}

/// Runs the suites of a lane, one after the other.
fn run_lane(lane: impl Iterator<Item = Suite>) -> Vec<Ended> {
    let mut ended = Vec::new();
    for (title, suite) in lane {
        println!("── {title}");
        let start = Instant::now();
        let outcome = suite();
        let seconds = start.elapsed().as_secs();
        let passed = outcome.is_ok();
        println!("── {title}: {} ({seconds} s)", if passed { "ok" } else { "FAILED" });
        ended.push(Ended { title, seconds, outcome });
        if title == BUILD && !passed && build::page().is_err() {
            // There is no page to test. One that is only too large is still tested.
            break;
        }
    }
    ended
}

/// Runs a test runner.
fn run(program: &str, arguments: &[&str], folder: &Path) -> Outcome {
    finish_tests(command(program, folder).args(arguments))
}

/// Installs early what the suites would install when they start.
fn set_up() -> Outcome {
    setup::npm_packages()?;
    setup::chromium()?;
    setup::other_browsers()?;
    setup::node_for_python()?;
    setup::go()?;
    setup::wasm_pack()
}

fn native() -> Outcome {
    // In one call with the others, cargo would compile the dependencies of xtask again, with more features.
    let test = |what: &[&str]| run("cargo", &[&["test", "--quiet"], what].concat(), &project::root());
    test(&["--package", "xtask"])?;
    // The unit tests compile the core a second time. Optimising it would take a minute, to save ten seconds.
    test(&["--lib", "--config", "profile.dev.package.raft-playground.opt-level=0"])?;
    test(&["--test", "*"])?;
    test(&["--doc"])
}

fn wasm() -> Outcome {
    setup::wasm_target()?;
    setup::wasm_bindgen()?;
    setup::wasm_pack()?;
    let driver = setup::chromium()?.driver;
    // `no-install`: wasm-pack takes the tools that we set up and fetches none itself.
    let test = ["test", "--mode", "no-install"];
    // Without `--test`, each call would also prepare the other one's file, only to skip it.
    let node = ["--node", "wasm-tests", "--test", "node"];
    let chromium = ["--headless", "--chrome", "--chromedriver", &driver, "wasm-tests", "--test", "chromium"];
    run("wasm-pack", &[&test[..], &node, &build::wasm_options()].concat(), &project::root())?;
    run("wasm-pack", &[&test[..], &chromium, &build::wasm_options()].concat(), &project::root())
}

/// The unit tests of our own Go.
fn go() -> Outcome {
    setup::go()?;
    project::go_modules()?.iter().try_for_each(|module| run("go", &["test", "./..."], module))
}

/// The unit tests of the page.
fn web() -> Outcome {
    build::engine()?;
    run("vitest", &["run", "--project", "unit"], &project::web())
}

/// The site in web/dist, in a simulated browser and in virtual time.
fn page() -> Outcome {
    build::page()?;
    run("vitest", &["run", "--project", "page"], &project::web())
}

/// The command line and the module.
fn cli() -> Outcome {
    build::page()?;
    run("vitest", &["run", "--project", "cli"], &project::web())
}

/// Students' programs, in virtual time. As one suite they would run on alone, long after the other lanes have ended.
fn programs(shard: &str) -> Outcome {
    build::page()?;
    setup::go()?;
    let vitest = ["node_modules/vitest/vitest.mjs", "run", "--config", "vitest.programs.config.ts"];
    finish_tests(
        command(&setup::node_for_python()?.to_string_lossy(), &project::web())
            .args(vitest)
            .args(["--shard", shard])
            .env("OLDEST_GO", setup::oldest_go()?),
    )
}

/// The site in web/dist, in a real browser.
fn end_to_end() -> Outcome {
    setup::npm_packages()?;
    setup::go()?;
    let chromium = setup::chromium()?;
    finish_tests(
        command("vitest", &project::web())
            .args(["run", "--config", "vitest.e2e.config.ts"])
            .env("CHROMIUM", chromium.headless),
    )
}

/// The most common uses of the site, in Firefox and in WebKit.
fn browsers() -> Outcome {
    setup::npm_packages()?;
    setup::other_browsers()?;
    setup::go()?;
    run("vitest", &["run", "--config", "vitest.browsers.config.ts"], &project::web())
}
