//! Looks for the earliest and simplest cause of a mismatch. This runs only once a test has failed.

use std::rc::Rc;

use super::StateMachine;
use super::checks::{ALL_CHECKED, Checks};
use super::debug_text::Value;
use super::difference::differing_parts;
use super::log::{Checked, Compared, Log, Mismatch, Origin};
use super::record::Record;

/// How often the log is replayed before a snapshot gets the blame. Hash maps can agree by chance.
const REPLAYS_BEFORE_BLAME: usize = 40;

pub(super) fn cause_of<M: StateMachine>(
    mismatch: Box<Mismatch>,
    checks: &Checks<M>,
    record: &Record,
) -> Box<Mismatch> {
    // If `apply` is not deterministic, restored machines differ too.
    let mismatch = match mismatch.progress.origin {
        Origin::Untouched | Origin::EarlierRelease | Origin::Upgrade { .. } => return mismatch,
        Origin::Log => mismatch,
        _ => checks.check_replays(REPLAYS_BEFORE_BLAME).err().unwrap_or(mismatch),
    };

    let mut cause = earliest(mismatch, &checks.log);

    // A snapshot that changes its machine does so every time. Otherwise, `apply` has differed, as it rarely does.
    let last = checks.count().min(cause.progress.applied + 1);
    if cause.progress.origin == Origin::LogWithSnapshots && check_again(&checks.log, last, |_| true).is_ok() {
        cause.progress.origin = Origin::Log;
    }

    if cause.progress.origin != Origin::Log {
        return cause;
    }
    earlier_in_record(&cause, &checks.log, record).unwrap_or(cause)
}

/// Repeats all checks on new machines. In a long log, each round checks more closely.
fn earliest<M: StateMachine>(mut mismatch: Box<Mismatch>, log: &Log<M>) -> Box<Mismatch> {
    let mut from = 0;

    loop {
        let applied = mismatch.commands_needed();
        let step = applied.saturating_sub(from).div_ceil(ALL_CHECKED).max(1);

        // Shared data shows only with the next command.
        let last = log.entries.len().min(applied + 1);
        let is_due =
            |count: usize| count >= from && ((count - from).is_multiple_of(step) || count >= applied);

        match check_again(log, last, is_due) {
            Err(earlier) if is_better(&earlier, &mismatch) => mismatch = earlier,
            _ => return mismatch,
        }
        if step == 1 {
            return mismatch;
        }
        from = mismatch.commands_needed().saturating_sub(step);
    }
}

/// A machine that differs without any snapshot explains the restored ones too.
fn is_better(new: &Mismatch, old: &Mismatch) -> bool {
    let blames_snapshot = old.progress.origin == Origin::Log && new.progress.origin != Origin::Log;
    new.progress.applied <= old.commands_needed() && !blames_snapshot
}

fn check_again<M: StateMachine>(log: &Log<M>, last: usize, is_due: impl Fn(usize) -> bool) -> Checked {
    let mut again = Checks::new(log.emptied());
    again.check_all()?;

    for entry in &log.entries[..last] {
        again.execute(entry.index, entry.id, Rc::clone(&entry.command));

        if is_due(again.count()) {
            again.check_all()?;
        }
    }
    Ok(())
}

/// New machines can agree with each other and not with the test's run, because they read a later clock. The run's
/// states are gone, but their texts show where a field that differs now began to differ.
fn earlier_in_record<M: StateMachine>(
    cause: &Mismatch,
    log: &Log<M>,
    record: &Record,
) -> Option<Box<Mismatch>> {
    if cause.compared != Compared::States {
        return None;
    }
    let fields: Vec<Vec<String>> = cause.parts().into_iter().map(|part| part.path.fields).collect();
    let is_blamed =
        |path: &[String]| fields.iter().any(|field| field.starts_with(path) || path.starts_with(field));

    let mut instance = log.instance(None);
    for count in 1..cause.progress.applied {
        log.advance(&mut instance, count).ok()?;

        let (expected, found) = (record.whole_state(count)?, Value::of(&instance.machine));
        if differing_parts(&expected, &found).iter().any(|part| is_blamed(&part.path.fields)) {
            let earlier = Mismatch::new(instance.progress, Compared::States, expected, found);
            return Some(Box::new(Mismatch { ignored: cause.ignored.clone(), ..earlier }));
        }
    }
    None
}
