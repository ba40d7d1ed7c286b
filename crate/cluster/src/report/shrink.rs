//! Looks for fewer of a test's actions that still break the same invariant, with as much harm.

use playground_raft::raft::Micros;
use playground_sim::search::renumber::Gone;
use playground_sim::search::shrink::{Pass, Shrinkable, Shrinker};

use crate::driver::Driver;

use super::harm::Harm;

/// A reader can follow this many actions as they are, and a second link would only distract.
const FEW_ACTIONS: usize = 8;

/// The limit on all tries together. It counts events and not time, so that every machine prints the same link.
const MAX_EVENTS: u64 = 1_000_000;

/// With fewer actions, the invariant may break this much later.
const SLACK: Micros = Micros(500_000);

/// Some of the test's actions, each by its position among all of them and its time.
#[derive(Clone, PartialEq)]
struct Kept(Vec<(usize, Micros)>);

impl Shrinkable for Kept {
    const PASSES: &[Pass<Self>] = &[Pass::Chunks];

    fn times(&self) -> Vec<Micros> {
        self.0.iter().map(|&(_, at)| at).collect()
    }

    fn retain(&mut self, is_retained: impl Fn(usize) -> bool) {
        let mut positions = 0..;
        self.0.retain(|_| positions.next().is_some_and(&is_retained));
    }

    fn reschedule(&mut self, _: usize, _: Micros) {
        unreachable!("no pass moves an action");
    }

    fn without_replica(&self, _: Gone) -> Option<Self> {
        None
    }
}

/// The run with the fewest actions that was found, at its violation. `None` if the test broke no invariant, has only
/// a few actions, or if no run is shorter.
pub(crate) fn shortest(test: &Driver) -> Option<Driver> {
    let invariant = test.violated.get()?;
    let (scenario, all) = (&test.scenario, test.actions.borrow());
    if all.len() <= FEW_ACTIONS {
        return None;
    }
    let harm = test.look(Harm::of);

    let whole = Kept(all.iter().map(|action| action.at).enumerate().collect());
    let mut shrinker = Shrinker::new(whole, test.now());
    let mut events_left = MAX_EVENTS;
    let mut shortest = None;

    while shrinker.count() > 0 && events_left > 0 {
        let Some(Kept(kept)) = shrinker.proposal(0) else {
            shrinker.pass_over(0);
            continue;
        };
        let actions: Vec<_> = kept.iter().map(|&(position, _)| all[position].clone()).collect();

        // The page refuses a link with an action on a region that no earlier action has defined.
        let mut script = scenario.script.iter().chain(&actions);
        let is_valid = scenario.check_regions(&mut script, "action").is_ok();

        let run = Driver::replay(scenario, actions, test.now().after(SLACK), events_left);
        events_left = events_left.saturating_sub(run.moment().processed + kept.len() as u64 + 1);

        if is_valid && run.violated.get() == Some(invariant) && run.look(Harm::of) >= harm {
            shrinker.record(Some((0, run.now())));
            shortest = Some(run);
        } else {
            shrinker.pass_over(0);
        }
    }

    // The search may have stopped before it left out the actions after the violation.
    let shortest = shortest?;
    shortest.actions.borrow_mut().retain(|action| action.at <= shortest.now());
    Some(shortest)
}
