//! The ending of a trial whose run has a recovery. That begins when the targeted run is done.

use crate::engine::action::TimedAction;
use crate::rules::finding::Finding;
use crate::run::Run;

use super::targeted::TargetedRun;
use super::trial::{Ending, TrialOutcome};

pub struct ByRecovery {
    /// If a finding cuts the targeted run short, the faults end this long after it. In µs.
    pub soon: u64,
    /// The bugs, and whatever else of the outcome only the protocol knows.
    pub outcome: fn(&Run) -> TrialOutcome,
    /// See [`Ending::late_findings`].
    pub late_findings: fn(&Run) -> Vec<Finding>,
}

impl ByRecovery {
    pub fn new(soon: u64) -> Self {
        Self { soon, outcome: observed_outcome, late_findings: |_| Vec::new() }
    }
}

/// An outcome with the bugs as the observer has them.
pub fn observed_outcome(run: &Run) -> TrialOutcome {
    let observer = &run.observer;
    let bugs = observer.bugs.iter().map(|bug| bug.report(&observer.names)).collect();
    TrialOutcome { bugs, ..TrialOutcome::default() }
}

impl Ending for ByRecovery {
    fn after_look(&mut self, run: &mut Run, targeted: &TargetedRun, _: bool) -> Vec<TimedAction> {
        if targeted.is_done {
            run.begin_recovery();
        }
        Vec::new()
    }

    fn late_findings(&self, run: &Run) -> Vec<Finding> {
        (self.late_findings)(run)
    }

    fn outcome(&self, run: &Run) -> TrialOutcome {
        let is_cut_short = run.sent.is_some();
        let faults_end =
            if is_cut_short { Some(run.now.0 + self.soon) } else { run.faults_end().map(|end| end.0) };
        TrialOutcome { faults_end, ..(self.outcome)(run) }
    }
}
