//! The bench `length`: the time of an event and the memory of a run, in runs of ten thousand to a million events,
//! with and without the invariants.

use std::path::Path;

use super::samples::{at_most, median};
use super::{MAX_FOR_CHECKS, Options, native_program};
use crate::Outcome;
use crate::process::output;

const LENGTHS: [&str; 3] = ["10000", "100000", "1000000"];

/// The kinds of runs, by their names in the program and in the table.
const KINDS: [(&str, &str); 4] = [
    ("plain", "puts one at a time, logs whole"),
    ("compacting", "puts one at a time, a snapshot every 1,000 entries"),
    ("clients", "eight clients put and get, 1 % of messages lost"),
    ("outage", "five clients retry while a majority is down"),
];

/// Max ratio of an event's time in the longest run to that in the shortest.
const MAX_GROWTH: f64 = 1.5;

/// Max ratio of the longest run's memory to that of a run a tenth as long, when logs are compacted.
const MAX_HELD: f64 = 1.2;

/// Medians.
struct Figures {
    /// The time of an event, in µs.
    event: f64,
    /// Memory held at the end, in MB.
    held: f64,
}

pub fn run(options: &Options) -> Outcome {
    let program = native_program("work", "length")?;
    println!("medians of {} runs; µs an event, and MB held at the end", options.rounds);
    for (kind, title) in KINDS {
        println!("\n  {title:<52} {:>20} {:>20} {:>14}", "without invariants", "with", "they add");
        let mut checked = Vec::new();
        for length in LENGTHS {
            let [off, on] = both(&program, options.rounds, &[length, kind])?;
            println!(
                "  {length:>52} {:>9.3} µs {:>5.1} MB {:>9.3} µs {:>5.1} MB {:>12.1} %",
                off.event,
                off.held,
                on.event,
                on.held,
                (on.event / off.event - 1.0) * 100.0
            );
            checked.push((off, on));
        }
        print_goals(kind, &checked);
    }
    Ok(())
}

/// Measures without and with the invariants. The two take turns, so that both meet the same load of the machine.
fn both(program: &Path, rounds: usize, run: &[&str]) -> Outcome<[Figures; 2]> {
    let mut events = [Vec::new(), Vec::new()];
    let mut held = [Vec::new(), Vec::new()];
    for _ in 0..rounds {
        for (index, how) in ["bare", "checked"].into_iter().enumerate() {
            let line = output(program, &[run, &[how]].concat())
                .ok_or_else(|| format!("{} failed", program.display()))?;
            let numbers: Vec<f64> = line.split_whitespace().filter_map(|word| word.parse().ok()).collect();
            let &[seconds, processed, bytes] = numbers.as_slice() else {
                return Err(format!("not seconds, events and bytes: {line:?}"));
            };
            events[index].push(seconds / processed * 1e6);
            held[index].push(bytes / 1e6);
        }
    }
    let [off, on] = events.map(|events| median(events).unwrap_or(f64::NAN));
    let [off_held, on_held] = held.map(|held| median(held).unwrap_or(f64::NAN));
    Ok([Figures { event: off, held: off_held }, Figures { event: on, held: on_held }])
}

fn print_goals(kind: &str, lengths: &[(Figures, Figures)]) {
    let [shortest, middle, longest] = lengths else { return };
    let growth = longest.1.event / shortest.1.event;
    at_most("an event of the longest run beside one of the shortest", growth, "×", MAX_GROWTH);
    if kind == "compacting" {
        let held = longest.1.held / middle.1.held;
        at_most("held by the longest run beside one a tenth as long", held, "×", MAX_HELD);
    }
    if kind == "clients" {
        let share = (longest.1.event / longest.0.event - 1.0) * 100.0;
        at_most("invariants on, a run with clients", share, "%", MAX_FOR_CHECKS);
    }
}
