//! Prints the seed and the link when a test fails.
//!
//! A panic hook must not print them, because it cannot always be set: see `panics.rs`.

mod advice;
pub(crate) mod harm;
mod json;
pub(crate) mod link;
mod machine;
pub(crate) mod shrink;

use std::panic::Location;

use crate::driver::Driver;
use crate::machine::Finding;
use crate::panics::{self, Caught, Panic, catch, place_of};

/// Runs a test's body. If it fails, prints the report, and lets the panic go on.
#[track_caller]
pub(crate) fn reporting(driver: &Driver, body: impl FnMut()) {
    if let Err(caught) = catch_to_the_end(driver, body) {
        print(&report(driver, caught.panic.as_ref()));
        driver.executor.close_silently();
        caught.resume();
    }

    if let Some(panic) = failure_at_end(driver) {
        fail_with_report(driver, panic);
    }
}

/// Fails the test for a run that is over.
#[track_caller]
pub(crate) fn fail_with_report(driver: &Driver, panic: Panic) -> ! {
    panics::note_as_of_crate(&panic.message);
    print(&report(driver, Some(&panic)));
    panics::fail_with(panic.message);
}

/// Runs a test's body, and returns its panic without printing it.
#[track_caller]
pub(crate) fn try_silently(driver: &Driver, body: impl FnMut()) -> Result<(), Panic> {
    match panics::silently(|| catch_to_the_end(driver, body)) {
        Ok(()) => failure_at_end(driver).map_or(Ok(()), Err),
        Err(caught) => {
            driver.executor.close_silently();
            Err(caught.panic.unwrap_or_default())
        }
    }
}

/// A destructor of a task that is left over can fail the test too.
fn catch_to_the_end(driver: &Driver, mut body: impl FnMut()) -> Result<(), Caught> {
    panics::watch();
    catch(|| {
        body();
        driver.executor.close();
        driver.finish_machines();
    })
}

/// Why a test fails although its body has returned.
#[track_caller]
fn failure_at_end(driver: &Driver) -> Option<Panic> {
    let Some(finding) = driver.machine_finding() else { return unhandled_task(driver) };
    Some(Panic { message: finding.to_string(), place: Some(place_of(Location::caller())) })
}

/// A test that has returned still fails if it never looked at a task's result.
fn unhandled_task(driver: &Driver) -> Option<Panic> {
    let task = driver.executor.first_unhandled()?;
    let message = format!("the test never waited for {task}: call its wait or crash");
    Some(Panic { message, place: Some(place_of(task.spawned_at)) })
}

pub(crate) fn print(text: &str) {
    #[cfg(not(target_arch = "wasm32"))]
    eprintln!("{text}");
    #[cfg(target_arch = "wasm32")]
    wasm_bindgen_test::console_log!("{text}");
}

/// Like [`print()`], but `cargo test` shows it even for a test that passes.
pub(crate) fn print_uncaptured(text: &str) {
    #[cfg(not(target_arch = "wasm32"))]
    let _ = std::io::Write::write_all(&mut std::io::stderr(), format!("{text}\n").as_bytes());
    #[cfg(target_arch = "wasm32")]
    print(text);
}

pub(crate) fn report(driver: &Driver, panic: Option<&Panic>) -> String {
    let task = driver.executor.current_name().or_else(|| driver.executor.stuck_name());
    let in_task = task.map_or_default(|task| format!(", in {task}"));

    // With faults, the search has named the seed already.
    let seed =
        if driver.faults.are_on() { String::new() } else { format!(" with seed {},", driver.scenario.seed) };
    let failed = format!("The test failed{seed} at {} ms{in_task}.", driver.now());

    let whole_run = match link::of(driver, panic) {
        Ok(link) => format!("{failed} Open its run:\n{link}"),
        Err(refused) => format!("{failed} {refused}."),
    };

    // A mismatch is the panic's own message.
    let of_panic = driver.machine_finding().filter(Finding::is_panic).map(|finding| finding.to_string());

    let mut paragraphs = Vec::from_iter(of_panic.as_deref());
    paragraphs.extend(advice::advice(driver, panic));
    paragraphs.push(&whole_run);
    paragraphs.join("\n") + &shorter_run(driver).unwrap_or_default()
}

pub(crate) fn shorter_run(driver: &Driver) -> Option<String> {
    let shorter = shrink::shortest(driver)?;
    let link = link::of(&shorter, None).ok()?;

    let (count, all) = (shorter.actions.borrow().len(), driver.actions.borrow().len());
    let actions = if count == 1 { "1 action".to_owned() } else { format!("{count} actions") };
    Some(format!("\nThis shorter run breaks the same invariant, with {actions} instead of {all}:\n{link}"))
}
