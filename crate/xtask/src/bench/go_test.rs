//! The bench `go-test`: the command `test` against plain `go test`, on the tests' own lab.

use super::Options;
use super::samples::{at_least, at_most};
use super::search::{of_kind, script};
use crate::build::Build;
use crate::{Outcome, setup};

/// The goals for a Raft suite: how many times faster it runs by the clock, and on the processor.
const MIN_BY_CLOCK: f64 = 100.0;
const MIN_BY_PROCESSOR: f64 = 3.0;

pub fn run(_: &Options) -> Outcome {
    Build::Full.prepare_site()?;
    setup::go()?;
    let lines = script("debugger/tests/bench/go-test-speed.ts", &[])?;
    let figure = |name: String| of_kind(&lines, &name).next().map_or(f64::NAN, |(_, number)| number);
    let plain = |what: &str| figure(format!("plain-{what}"));
    let ours = |what: &str| figure(format!("ours-{what}"));
    let ratio = |what: &str| plain(what) / ours(what);

    println!("  Seconds for one run, one test at a time and without the build");
    for (what, title) in [
        ("clock-suite", "the Raft suite, by the clock"),
        ("processor-suite", "the Raft suite, on the processor"),
        ("clock-busy", "busy clients, by the clock"),
        ("processor-busy", "busy clients, on the processor"),
    ] {
        println!(
            "    {title:<34} go test {:>7.3}, ours {:>7.3}: {:.1}×",
            plain(what),
            ours(what),
            ratio(what)
        );
    }
    println!("    the first seed of the suite, with its build: {:.1} s", figure("first-clock-suite".into()));
    at_least("the Raft suite, times go test by the clock", ratio("clock-suite"), "×", MIN_BY_CLOCK);
    at_least("the same on the processor", ratio("processor-suite"), "×", MIN_BY_PROCESSOR);
    questions()
}

/// After the first question, `show` may take twice the plain run plus a second.
fn questions() -> Outcome {
    let lines = script("debugger/tests/bench/go-show.ts", &[])?;
    for (kind, share) in of_kind(&lines, "share-") {
        at_most(&format!("show for a {kind} in Go, of twice the run plus 1 s"), share, "×", 1.0);
    }
    Ok(())
}
