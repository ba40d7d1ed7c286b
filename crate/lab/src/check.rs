//! One step's test, from its search to its report and its file.

use std::any::TypeId;

use crate::evidence::Evidence;
use crate::order::{self, NotPassed};
use crate::process::{self, Start};
use crate::recording::Recording;
use crate::search::{Failure, OtherPanic, Sample};
use crate::{Replica, Step, example, platform, playback, report, search};

/// Tries the step's schedules. At the first mistake, prints a report, saves a run that shows the mistake in the
/// current folder, and fails the test. Without a mistake, saves a short run that shows the step at work.
///
/// If an earlier step of the same replica has failed in this test run, the test fails without a report of its own.
pub fn check<R: Replica>(step: Step) {
    let start = |host, state| -> Box<dyn Replica> { Box::new(R::start(host, state)) };

    // The file of an earlier test run would show code that has changed since.
    let failed = format!("failed-step-{}.jsonl", step.number());
    let passed = format!("passed-step-{}.jsonl", step.number());
    platform::remove(&failed);
    platform::remove(&passed);

    match order::in_turn(TypeId::of::<R>(), step, &|| try_step(step, &start, &failed)) {
        Ok(()) => save_example(step, &start, &passed),
        Err(NotPassed::Report(report)) => platform::fail(report),
        Err(NotPassed::After(earlier)) => {
            // This step may have run beside the earlier one, whose report takes the place of its own.
            platform::remove(&failed);
            platform::fail(format!(
                "Not checked, because step {} failed. Fix that step first.",
                earlier.number()
            ))
        }
    }
}

fn save_example(step: Step, start: Start<'_>, file: &str) {
    let Some(example) = example::of(step, start) else { return };
    let text = playback::of_example(step, &example);
    platform::warn(&report::of_pass(step, platform::write(file, &text)));
}

pub(crate) fn try_step(step: Step, start: Start<'_>, file: &str) -> Result<(), String> {
    if step == Step::Snapshot && !process::has_on_compact(start) {
        return Err(report::WITHOUT_ON_COMPACT.into());
    }

    let search::SearchOutcome { verdict, unrepeated, other_panic, excused_panic } =
        search::run(step, Sample::WHOLE, start);
    let mut warning = unrepeated.as_ref().map_or_default(report::of_unrepeated);
    warning += &excused_panic.as_ref().map_or_default(|call| report::of_excused_panic(step, call));
    warning += match other_panic {
        Some(OtherPanic::Later) => {
            "\nThe panic in this test's output came later than this mistake, so fix the mistake first.\n"
        }
        Some(OtherPanic::InOtherRun) => {
            "\nThe panic in this test's output is from another run of your code.\n"
        }
        None => "",
    };

    match verdict {
        search::Verdict::Passed => {
            platform::warn(&warning);
            Ok(())
        }
        search::Verdict::NotChecked(reason) => {
            Err(format!("Step {} could not be checked in full. {reason}\n{warning}", step.number()))
        }
        search::Verdict::Failed(failure) => {
            Err(explain(step, &failure, |text| platform::write(file, text)) + &warning)
        }
    }
}

/// Returns the report. `save` takes the text of the failure's file, and returns its path or why it was not written.
pub(crate) fn explain(
    step: Step,
    failure: &Failure,
    save: impl FnOnce(&str) -> Result<String, String>,
) -> String {
    let recording = Recording::of(&failure.run, Some(&failure.mistake));
    let evidence = Evidence::of(step, failure, &recording);

    let saved = save(&playback::of_failure(step, failure, &recording, &evidence));
    report::of_failure(step, failure, &evidence, saved)
}
