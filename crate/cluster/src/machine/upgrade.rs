//! The checks of an upgrade, in which replicas of two releases apply the same log.
//!
//! Only answers are compared. The new release may keep more, such as a counter that starts at the upgrade.

use std::rc::Rc;

use super::StateMachine;
use super::checks::is_due;
use super::log::{Checked, Log, Method, Mismatch, Origin, Progress};

/// A machine of the release before `M`, without its type.
pub(crate) trait Earlier<M: StateMachine> {
    fn apply(&mut self, command: &M::Command) -> M::Answer;

    fn converted_snapshot(&self) -> M::Snapshot;
}

pub(crate) type NewEarlier<M> = Rc<dyn Fn() -> Box<dyn Earlier<M>>>;

impl<M, Old> Earlier<M> for Old
where
    M: StateMachine,
    Old: StateMachine<Command = M::Command, Answer = M::Answer, Snapshot: Into<M::Snapshot>>,
{
    fn apply(&mut self, command: &M::Command) -> M::Answer {
        StateMachine::apply(self, command)
    }

    fn converted_snapshot(&self) -> M::Snapshot {
        self.snapshot().into()
    }
}

/// With `tries_each_snapshot`, a replica is upgraded after each command. Otherwise, only in the middle of the log.
pub(super) fn check_upgrade<M: StateMachine>(
    log: &Log<M>,
    new_earlier: &NewEarlier<M>,
    tries_each_snapshot: bool,
) -> Checked {
    // If the releases disagree on the same log, an upgraded replica would differ too. So this comes first.
    let mut earlier = new_earlier();
    for applied in 1..=log.entries.len() {
        apply_next(log, &mut *earlier, applied)?;
    }

    let mut earlier = new_earlier();
    let mut checked = 0;
    let mut simplest: Option<Box<Mismatch>> = None;

    for count in 0..log.entries.len() {
        let is_wanted =
            if tries_each_snapshot { is_due(count, checked) } else { count == log.entries.len() / 2 };
        if is_wanted {
            checked = count;

            // The report names the first entry at which any upgraded replica differs, and the last upgrade before it.
            let last = simplest.as_ref().map_or(log.entries.len(), |mismatch| mismatch.progress.applied);
            simplest = upgrade_at(log, &*earlier, count, last).err().or(simplest);
        }
        apply_next(log, &mut *earlier, count + 1)?;
    }
    simplest.map_or(Ok(()), Err)
}

fn apply_next<M: StateMachine>(log: &Log<M>, earlier: &mut dyn Earlier<M>, applied: usize) -> Checked {
    let progress = Progress { applied, origin: Origin::EarlierRelease, replica: None };
    let command = &log.entries[applied - 1].command;

    let answer = log.during(Method::Apply, progress, || earlier.apply(command));
    log.compare_answer(progress, &answer)
}

/// A new machine restores the snapshot after `count` commands, and applies the others up to `last`.
fn upgrade_at<M: StateMachine>(log: &Log<M>, earlier: &dyn Earlier<M>, count: usize, last: usize) -> Checked {
    let progress = Progress { applied: count, origin: Origin::EarlierRelease, replica: None };
    let snapshot = log.during(Method::Snapshot, progress, || earlier.converted_snapshot());

    let mut upgraded = log.instance(None);
    upgraded.progress = Progress { origin: Origin::Upgrade { snapshot: count }, ..progress };
    log.during(Method::Restore, upgraded.progress, || upgraded.machine.restore(snapshot));

    log.advance(&mut upgraded, last)
}
