//! `cargo xtask test`: the quick tier of suites, and then the slow tier.
//!
//! A tier runs in lanes side by side. While one lane waits, for a compiler on a single core or for a page to draw,
//! the others use the processor.

mod files;
mod matching;
mod progress;
mod suites;

use std::collections::BTreeSet;
use std::sync::mpsc::{self, RecvTimeoutError};
use std::sync::{Mutex, PoisonError};
use std::time::{Duration, Instant};
use std::{env, iter, thread};

use progress::{Progress, Verdict};

use crate::build::Build::{Full, Quick};
use crate::setup::{self, prerequisites};
use crate::{Outcome, lint, package};

/// With this variable set, as in `.ci/run`, a suite fails instead of being skipped.
const NO_SKIPS: &str = "RAFT_PLAYGROUND_NO_SKIPS";

const STATUS_INTERVAL: Duration = Duration::from_secs(60);

/// No filter.
const ALL: &[&str] = &[];

struct Suite {
    /// The first word names the suite on the command line.
    title: &'static str,
    /// Sets up a tool that not every machine can have.
    optional_tool: fn() -> Outcome,
    tests: fn() -> Outcome,
}

fn suite(title: &'static str, tests: fn() -> Outcome) -> Suite {
    Suite { title, optional_tool: || Ok(()), tests }
}

impl Suite {
    fn skipped_without(self, optional_tool: fn() -> Outcome) -> Self {
        Self { optional_tool, ..self }
    }

    fn name(&self) -> &'static str {
        self.title.split(' ').next().unwrap_or_default()
    }

    fn run(&self, may_skip: bool) -> Verdict {
        match (self.optional_tool)() {
            Err(reason) if may_skip => Verdict::Skipped(reason),
            Err(reason) => Verdict::Failed(reason),
            Ok(()) => (self.tests)().map_or_else(Verdict::Failed, |()| Verdict::Passed),
        }
    }
}

/// Suites that run one after the other.
type Lane = Vec<Suite>;

struct Tier {
    name: &'static str,
    lanes: Vec<Lane>,
    /// Whichever lane is done takes the next of these. The short ones come last, so that the lanes end together.
    for_any_lane: Lane,
}

/// Needs only Rust and Node, and uses the build that `serve` makes.
fn quick_tier() -> Tier {
    Tier {
        name: "quick tier",
        lanes: vec![
            vec![suite("native (main crates)", suites::native)],
            vec![suite("web", || suites::web(Quick, &files::unit_tests().quick))],
        ],
        for_any_lane: vec![
            suite("page (main flows)", || suites::page(Quick, &files::page_tests().quick)),
            suite("cli (main commands)", || suites::cli(Quick, &files::quick_cli_tests())),
        ],
    }
}

/// The first lane has the suites that need a browser. The second has those that cargo would run in turn anyway. The third
/// downloads while the others compile.
fn slow_tier() -> Tier {
    Tier {
        name: "slow tier",
        lanes: vec![
            vec![
                suite("build", suites::first_load),
                suite("e2e", || suites::end_to_end(Full, ALL)),
                suite("browsers (Firefox)", || suites::firefox(Full, ALL))
                    .skipped_without(|| setup::firefox().map(drop)),
                suite("browsers (WebKit)", || suites::webkit(Full, ALL)).skipped_without(setup::webkit),
            ],
            vec![
                suite("native (all crates)", suites::all_native),
                suite("lint of the core", lint::core),
                suite("lint of the peer", lint::peer).skipped_without(setup::protoc),
                suite("wasm", || suites::wasm(Full, ALL)),
                suite("install", package::test),
            ],
            vec![
                suite("set-up", suites::set_up),
                suite("go", || suites::go(ALL)),
                suite("web (slow tests)", || suites::web(Quick, &files::unit_tests().slow)),
                suite("lint of the page", || lint::page(Full)),
            ],
        ],
        for_any_lane: vec![
            // As one suite they would run on alone, long after the other lanes have ended.
            suite("programs 1 of 2", || suites::programs(Full, &["--shard=1/2"])),
            suite("programs 2 of 2", || suites::programs(Full, &["--shard=2/2"])),
            suite("page (other flows)", || suites::page(Full, &files::page_tests().slow)),
            suite("cli (all commands)", || suites::cli(Full, ALL)),
            suite("oldest-go", || suites::oldest_go(Full, ALL))
                .skipped_without(|| setup::oldest_go().map(drop)),
        ],
    }
}

impl Tier {
    fn suites(&self) -> impl Iterator<Item = &Suite> {
        self.lanes.iter().flatten().chain(&self.for_any_lane)
    }

    fn keep_only(&mut self, names: &[&str]) {
        for lane in self.lanes.iter_mut().chain([&mut self.for_any_lane]) {
            lane.retain(|suite| names.contains(&suite.name()));
        }
    }

    /// A failure does not stop the other suites.
    fn run(&self, progress: &mut Progress) {
        let may_skip = env::var_os(NO_SKIPS).is_none();
        let shared = Mutex::new(self.for_any_lane.iter());
        let next_shared = || shared.lock().unwrap_or_else(PoisonError::into_inner).next();
        let progress = Mutex::new(progress);
        let progress = || progress.lock().unwrap_or_else(PoisonError::into_inner);

        thread::scope(|scope| {
            // Nothing is sent: the channel closes when the last lane ends.
            let (running, all_ended) = mpsc::channel::<()>();
            for lane in &self.lanes {
                let running = running.clone();
                scope.spawn(move || {
                    for suite in lane.iter().chain(iter::from_fn(next_shared)) {
                        progress().begin(suite.title);
                        let start = Instant::now();
                        let verdict = suite.run(may_skip);
                        progress().end(suite.title, start.elapsed().as_secs(), verdict);
                    }
                    drop(running);
                });
            }
            drop(running);

            while all_ended.recv_timeout(STATUS_INTERVAL) == Err(RecvTimeoutError::Timeout) {
                progress().print_status();
            }
        });
    }
}

pub fn with_arguments(arguments: &[&str]) -> Outcome {
    let (options, words): (Vec<&str>, Vec<&str>) = arguments.iter().partition(|word| word.starts_with('-'));
    prerequisites::check()?;

    match (options.as_slice(), words.as_slice()) {
        ([], names) => run_tiers(vec![quick_tier(), slow_tier()], names),
        (["--quick"], []) => {
            let outcome = run_tiers(vec![quick_tier()], &[]);
            print_left_out();
            outcome
        }
        (["--dev"], [suite, filter @ ..]) if filter.len() <= 1 => {
            check_known(&[suite])?;
            matching::run(suite, filter.first().copied())
        }
        _ => Err("Use `test --quick`, `test [SUITE ...]` or `test SUITE [FILTER] --dev`.".to_owned()),
    }
}

/// Runs the named suites of these tiers, or all of them.
fn run_tiers(mut tiers: Vec<Tier>, names: &[&str]) -> Outcome {
    check_known(names)?;
    if !names.is_empty() {
        for tier in &mut tiers {
            tier.keep_only(names);
        }
        tiers.retain(|tier| tier.suites().next().is_some());
    }

    let mut progress = Progress::new(tiers.iter().flat_map(Tier::suites).count());
    for tier in &tiers {
        let start = Instant::now();
        tier.run(&mut progress);
        progress.end_tier(tier.name, start.elapsed().as_secs());
    }
    progress.summary()
}

fn print_left_out() {
    let titles: Vec<&str> = slow_tier().suites().map(|suite| suite.title).collect();
    println!("\nLeft out: {}.", titles.join(", "));
    println!(
        "`cargo xtask test` runs these too. It makes the optimized build, and gets Go and browsers if needed."
    );
}

fn check_known(names: &[&str]) -> Outcome {
    let tiers = [quick_tier(), slow_tier()];
    let known: BTreeSet<&str> = tiers.iter().flat_map(Tier::suites).map(Suite::name).collect();
    let Some(unknown) = names.iter().find(|wanted| !known.contains(*wanted)) else {
        return Ok(());
    };

    let known = Vec::from_iter(known).join(" ");
    Err(format!(
        "There is no suite {unknown:?}. The suites are: {known}\nTo filter one, use `test SUITE FILTER --dev`."
    ))
}

#[cfg(test)]
mod tests {
    use super::{Verdict, suite};

    #[test]
    fn only_a_missing_optional_tool_skips_a_suite_and_never_in_ci() {
        let without_tool = suite("a", || panic!("it cannot run")).skipped_without(|| Err("no tool".into()));
        assert!(matches!(without_tool.run(true), Verdict::Skipped(reason) if reason == "no tool"));
        assert!(matches!(without_tool.run(false), Verdict::Failed(_)));
        let failing = suite("b", || Err("a test".into())).skipped_without(|| Ok(()));
        assert!(matches!(failing.run(true), Verdict::Failed(_)));
    }
}
