//! The bench `page`: how fast the built page is in Chromium, and how much memory it needs.
//!
//! The heap grows most in the first minute, so its bound only holds for a long run. Use `--whole` for that figure.

use std::collections::BTreeMap;
use std::process::Stdio;

use super::Options;
use super::samples::at_most;
use crate::build::Build;
use crate::process::{self, command};
use crate::{Outcome, project, setup};

/// How long the heap is watched, in seconds: enough to see a slope, and as long as the goal says. A single minute
/// would mostly show the 30 kB of code that the browser compiles once, after the speed has changed.
const SHORT: usize = 180;
const WHOLE: usize = 600;

/// Growth of the heap that still counts as none, in kB a minute. Some code is compiled and cached late.
const FLAT: f64 = 20.0;

/// Max bytes that an event may add to the recording on average.
const RECORD: f64 = 80.0;

/// Max main-thread time per frame while the diagram is dragged, in ms: half a frame at 60 Hz.
const DRAGGED: f64 = 8.0;

/// What is on the stage, and the max main-thread time per frame, in ms.
const LOADS: [(&str, &str, f64); 7] = [
    ("idle", "5 replicas, idle", 1.5),
    ("10", "5 replicas, 10 messages in flight", 3.0),
    ("300", "5 replicas, 300 messages in flight", 3.0),
    ("2000", "5 replicas, 2,000 messages in flight", 6.0),
    ("21", "21 replicas, idle", 3.0),
    ("21-300", "21 replicas, 300 messages in flight", 6.0),
    ("21-outage", "21 replicas, without a majority", 6.0),
];

/// The measurements of `web/tests/bench/run-page.ts` that belong to this bench.
const MEASURES: &str = "leader,link,grader,frames,peer,heap,long";

pub fn run(options: &Options) -> Outcome {
    Build::Full.prepare_site()?;
    let numbers = measure(options, MEASURES)?;
    let of = |name: &str| numbers.get(name).copied().unwrap_or(f64::NAN);

    at_most("running timers after a cold navigation", of("motion"), "s", 1.0);
    at_most("a leader on the stage, without the story", of("leader"), "s", 1.0);
    at_most("the 17 tests of the course, a seed each", of("grader"), "s", 1.0);
    println!("    the first time, with workers that have just started: {:.2} s", of("grader-first"));
    for (load, title, limit) in LOADS {
        at_most(&format!("main thread a frame: {title}"), of(&format!("{load}-task-ms")), "ms", limit);
        println!("    with all other threads: {:.2} ms", of(&format!("{load}-all-threads-ms")));
        let beside_previous = of(&format!("{load}-beside-previous"));
        if !beside_previous.is_nan() {
            at_most("    that, as a multiple of PREVIOUS_SITE's", beside_previous, "×", 1.25);
        }

        let shown = of(&format!("{load}-frames"));
        at_most(
            &format!("    frames dropped, beside {shown} shown"),
            of(&format!("{load}-dropped")),
            "",
            0.0,
        );
        println!("    messages between replicas in flight: {}", of(&format!("{load}-in-flight")));
    }
    print_link(&of);
    print_peer(options, &of);
    print_heap(&of);
    print_long(&of);
    Ok(())
}

/// Prints the processor time of a link to a far moment, beyond that of an ordinary page load.
fn print_link(of: &impl Fn(&str) -> f64) {
    let (far, near, command) = (of("link-far"), of("link-near"), of("link-run"));
    at_most("a link to a far moment, as a multiple of `run`", (far - near) / command, "×", 2.0);
    println!("    processor time: the link {far:.2} s, an ordinary load {near:.2} s, `run` {command:.2} s");
}

fn print_peer(options: &Options, of: &impl Fn(&str) -> f64) {
    match options.peer {
        Some(_) => {
            println!("  RaftScope, in the same run: a leader after {:.2} s,", of("peer-leader"));
            println!("    main thread a frame, idle: {:.2} ms", of("peer-task-ms"));
            at_most("    ours, as a multiple of that", of("idle-task-ms") / of("peer-task-ms"), "×", 0.5);
        }
        None => println!("  RaftScope was not measured: --peer=FOLDER names a checkout of it"),
    }
}

/// The page keeps only one frame, so its heap must not grow. The core keeps the recording, which grows with the
/// events.
fn print_heap(of: &impl Fn(&str) -> f64) {
    let (page, workers) = (of("heap-page-kb"), of("heap-workers-kb"));
    println!(
        "  heap after garbage collection, at 1× with a request a second: page {page:.0} kB, workers {workers:.0} kB"
    );
    let slope = of("heap-page-kb-a-minute");
    at_most("    growth of the page a minute", slope, "kB", FLAT);
    let an_event = of("heap-workers-kb-a-minute") * of("heap-minutes") * 1000.0 / of("heap-events");
    at_most("    growth of the workers, recording included, an event", an_event, "B", RECORD);
}

/// Prints what a long run costs: going to any moment, the memory of the tab including the browser's own, and
/// dragging the space–time diagram.
fn print_long(of: &impl Fn(&str) -> f64) {
    println!("  a run of {} events", of("long-events"));
    at_most("    from a press on its time line to the picture of that moment", of("seek-ms"), "ms", 100.0);
    println!("    the longest of them: {:.0} ms", of("seek-longest-ms"));
    at_most("    memory of the tab", of("seek-mb"), "MB", 300.0);
    for (what, title) in [("arrows", "single messages are drawn"), ("counts", "they are counted")] {
        let title = format!("    main thread a frame while the diagram is dragged, where {title}");
        at_most(&title, of(&format!("pan-{what}-ms")), "ms", DRAGGED);
        let (dropped, shown) = (of(&format!("pan-{what}-dropped")), of(&format!("pan-{what}-frames")));
        println!("    frames dropped meanwhile: {dropped}, beside {shown} shown");
    }
}

/// Measures the built page, and returns the figures by their names.
pub fn measure(options: &Options, what: &str) -> Outcome<BTreeMap<String, f64>> {
    let bundle = ["build", "--config", "tests/bench/vite.config.ts", "--logLevel", "warn"];
    process::run("vite", &bundle, &project::web())?;
    let seconds = if options.whole { WHOLE } else { SHORT };
    let output = command("node", &project::web())
        .arg("node_modules/.bench/run-page.js")
        .args([&*options.rounds.to_string(), &*seconds.to_string(), what])
        .args(&options.peer)
        .env("CHROMIUM", setup::chromium()?.browser)
        .stderr(Stdio::inherit())
        .output()
        .map_err(|error| format!("cannot run node: {error}"))?;
    if !output.status.success() {
        return Err("the page could not be measured".to_owned());
    }
    let lines = String::from_utf8(output.stdout).map_err(|error| error.to_string())?;
    let number = |line: &str| -> Option<(String, f64)> {
        let (name, value) = line.split_once(' ')?;
        Some((name.to_owned(), value.parse().ok()?))
    };
    Ok(lines.lines().filter_map(number).collect())
}
