//! CS 3700's part in the recovery: it confirms that a cluster is stalled.
//!
//! The clients of a schedule are silent for seconds, and those of CS 3700 never are. Many programs rely on that: they
//! only look at their timers when a datagram arrives. So a stall only counts if it lasts through steady requests.
//!
//! The repairs and the first probes are actions of the schedule, since stored schedules replay them as such. So the
//! recovery only begins once those probes have gone unanswered.

use crate::engine::action::{Action, put};
use crate::raft::{Micros, NodeId};
use crate::run::Run;
use crate::run::observer::Observer;
use crate::run::recovery::{Probe, Progress, Recovery, RecoveryPlan, Round};
use crate::schedules::targeted::REQUEST_INTERVAL;
use crate::sim::Target;

const RECOVERY: RecoveryPlan = RecoveryPlan {
    round: REQUEST_INTERVAL,
    patience: Micros(3_000_000),
    repaired_hop: None,
    stack_request: None,
};

const KEY: &str = "s";

pub struct SteadyRequests {
    replicas: u64,
    /// The number of the first operation after the schedule.
    first: usize,
    has_acknowledged_put: bool,
    /// Whether the stall has lasted through all rounds.
    pub is_confirmed: bool,
}

impl SteadyRequests {
    /// Begins the run's recovery, and returns the probe for it.
    pub fn begin(run: &mut Run) -> Self {
        run.recovery = Some(Recovery::new(RECOVERY, Some(run.now)));
        Self {
            replicas: run.observer.names.replicas.len() as u64,
            first: run.observer.monitor.history.operations().len(),
            has_acknowledged_put: false,
            is_confirmed: false,
        }
    }

    /// Whether a get has been served, which takes a put, and every replica that is up has answered.
    pub fn are_served(&self, observer: &Observer) -> bool {
        let later = &observer.monitor.history.operations()[self.first..];
        let up = observer.names.all().without(observer.down);
        later.iter().any(|get| get.request.value.is_none() && get.returned.is_some())
            && up.iter().all(|id| later.iter().any(|one| one.to == id && !one.is_open))
    }
}

impl Probe for SteadyRequests {
    fn progress(&mut self, _: Round, observer: &mut Observer) -> Progress {
        self.has_acknowledged_put = observer.monitor.history.has_acknowledged_put(KEY);
        if self.are_served(observer) { Progress::Finished } else { Progress::Behind }
    }

    /// Every replica gets a put, then every replica gets a get, and so on.
    fn requests(&mut self, round: Round) -> Vec<Action> {
        let nth = round.number + 1;
        // Requests to one replica do not follow redirects, so they cause no storm.
        let to = Target::Replica(NodeId((nth % self.replicas) as u8));
        let is_turn_of_gets = (nth / self.replicas) % 2 == 1;
        if is_turn_of_gets && self.has_acknowledged_put {
            vec![Action::GetAfterPut { to, key: KEY.into() }]
        } else {
            vec![put(1, to, KEY, &format!("s{nth}")).into()]
        }
    }

    fn report_stall(&mut self, _: Round, _: &mut Observer) {
        self.is_confirmed = true;
    }
}
