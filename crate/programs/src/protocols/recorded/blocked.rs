//! Where a test that hangs is blocked in the student's code. This needs no recognized variable or lock.

use std::rc::Rc;

use crate::engine::process::SourceLocation;
use crate::raft::Micros;
use crate::rules::finding::{Finding, Goroutine, Kind};

use super::culprits::Culprit;
use super::failure::{BlockedGoroutine, BlockingLock, LockHolder};

fn address(place: &SourceLocation) -> String {
    format!("{}:{}", place.file, place.line)
}

impl BlockingLock {
    fn sentence(&self) -> String {
        let took = format!("took that lock at {}", address(&self.taken_at));
        match &self.holder {
            LockHolder::Same => format!("Earlier, the same goroutine {took}, and has not released it."),
            LockHolder::Ended => format!("Another goroutine {took}, and ended without releasing it."),
            LockHolder::Elsewhere => format!("Another goroutine {took}, and has not released it."),
            LockHolder::Waits(Goroutine { state, place }) => {
                format!("Another goroutine {took}, and is now in {state} at {}.", address(place))
            }
        }
    }
}

impl BlockedGoroutine {
    /// Adds this as the first culprit, unless another one says more.
    pub fn add_to(&self, culprits: &mut Vec<Culprit>, now: Micros) {
        if culprits.iter().any(|one| one.is_linked || !self.runs_test) {
            return;
        }

        culprits.truncate(1);
        culprits.insert(0, self.culprit(now));
    }

    fn culprit(&self, now: Micros) -> Culprit {
        let Goroutine { state, place } = &self.goroutine;
        let (who, link) = if self.runs_test {
            ("The test's own goroutine", "The test cannot go on until this call into your code returns.")
        } else {
            ("A goroutine", "The run does not show that the test was waiting for this goroutine.")
        };

        let mut text = format!("{who} is still blocked in {state} at {} when the run ends.", address(place));
        if let Some(lock) = &self.lock {
            text = format!("{text} {}", lock.sentence());
        }

        let kind = Kind::Failed { text: text.clone(), cause: None };
        Culprit {
            group: None,
            finding: Finding { place: Some(Rc::new(place.clone())), ..Finding::of_cluster(now, kind) },
            consequence: None,
            words: Some(("Blocked goroutine", text)),
            is_linked: self.runs_test,
            link: link.into(),
        }
    }
}
