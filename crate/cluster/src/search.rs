//! Runs a test with many faults and seeds until it fails, and then again with fewer and shorter faults.

use std::rc::Rc;

use playground_sim::scenario::Scenario;

use crate::driver::{Driver, Effects};
use crate::faults::{Choice, Fault, Kind, Sent};
use crate::panics::{Panic, fail};
use crate::report::{print, reporting, try_silently};

/// The most seeds that shrinking tries without a fault.
const MAX_SEEDS_WITHOUT_FAULTS: usize = 200;

/// The most runs with a single fault, and how many are enough once each source's first request has had all kinds.
const MAX_SINGLE_FAULTS: usize = 1000;
const ENOUGH_SINGLE_FAULTS: usize = 200;

const NOTHING_TESTED: &str = "faults() has tested nothing, because no task sent a request before the test ended or \
    called stop_faults. Only the requests of tasks get faults, so run your program with `client.spawn(program)`";

struct Search<'a> {
    scenario: &'a Scenario,
    seeds: &'a [u64],
    body: &'a mut dyn FnMut(&Rc<Driver>),
    effects: &'a mut Effects,
    has_seen_a_request: bool,
}

struct Failure {
    seed: u64,
    faults: Vec<Fault>,
    sentence: String,
    panic: Panic,
}

#[track_caller]
pub(crate) fn search(
    scenario: &Scenario,
    seeds: &[u64],
    body: &mut dyn FnMut(&Rc<Driver>),
    effects: &mut Effects,
) {
    let mut search = Search { scenario, seeds, body, effects, has_seen_a_request: false };

    let Some(first) = search.first_failure() else {
        if !search.has_seen_a_request {
            fail!("{NOTHING_TESTED}");
        }
        return;
    };
    let Failure { seed, faults, sentence, panic } = search.shrink(first);

    // The sentence comes before the panic's own message.
    print(&sentence);
    let driver = search.driver(seed, Choice::Exactly(faults));
    reporting(&driver, || (search.body)(&driver));

    let message = panic.message;
    fail!(
        "seed {seed} failed, but passed when it ran again, so the test depends on more than its seed: {message}"
    );
}

impl Search<'_> {
    #[track_caller]
    fn first_failure(&mut self) -> Option<Failure> {
        let first_seed = self.seeds[0];
        let mut unwrapped = None;

        let singles = match self.run(first_seed, Choice::Exactly(Vec::new())) {
            Ok(sent) => single_faults(&sent),
            Err(failure) => return Some(failure),
        };
        let singles = singles.into_iter().map(|fault| (first_seed, Choice::Exactly(vec![fault])));
        let random = self.seeds.iter().map(|&seed| (seed, Choice::random(seed)));

        for (seed, choice) in singles.chain(random) {
            let Err(failure) = self.run(seed, choice) else { continue };

            // An unwrapped error would hide every deeper bug, so it is reported last.
            if !failure.panic.prints_a_requests_error() {
                return Some(failure);
            }
            unwrapped.get_or_insert(failure);
        }
        unwrapped
    }

    fn driver(&self, seed: u64, choice: Choice) -> Rc<Driver> {
        let driver = Driver::new(Scenario { seed, ..self.scenario.clone() });
        driver.faults.start(choice);
        Rc::new(driver)
    }

    /// Runs the test without a word. If it passes, returns its tasks' requests.
    #[track_caller]
    fn run(&mut self, seed: u64, choice: Choice) -> Result<Vec<Sent>, Failure> {
        let driver = self.driver(seed, choice);
        let result = try_silently(&driver, || (self.body)(&driver));

        let sent = driver.faults.sent.take();
        self.has_seen_a_request |= !sent.is_empty();

        let Err(panic) = result else {
            self.effects.add(&driver);
            return Ok(sent);
        };

        let faults = driver.faults.hits.borrow().iter().map(|hit| hit.fault).collect();
        Err(Failure { seed, faults, sentence: driver.fault_sentence().unwrap_or_default(), panic })
    }

    fn shrink(&mut self, mut best: Failure) -> Failure {
        // Any fault shifts the timing, and would get the blame for a plain race.
        for &seed in self.seeds.iter().take(MAX_SEEDS_WITHOUT_FAULTS) {
            if best.faults.is_empty() || self.improve(&mut best, seed, Vec::new()) {
                return best;
            }
        }
        self.leave_out_faults(&mut best);

        // One fault often only shifts the timing, and another could do the harm alone.
        if best.faults.len() > 1 {
            self.try_single_faults(&mut best);
        }

        // With shorter faults, one of them may no longer be needed.
        self.shorten_faults(&mut best);
        self.leave_out_faults(&mut best);
        best
    }

    /// A run has few faults, so this tries every subset, the smallest first.
    fn leave_out_faults(&mut self, best: &mut Failure) {
        let (seed, all) = (best.seed, best.faults.clone());

        let mut subsets: Vec<u32> = (1..(1 << all.len()) - 1).collect();
        subsets.sort_by_key(|subset| subset.count_ones());

        for subset in subsets {
            let kept = all.iter().enumerate().filter(|(index, _)| subset >> index & 1 == 1);
            if self.improve(best, seed, kept.map(|(_, &fault)| fault).collect()) {
                return;
            }
        }
    }

    fn try_single_faults(&mut self, best: &mut Failure) {
        let seed = best.seed;
        let sent = self.run(seed, Choice::Exactly(Vec::new())).unwrap_or_default();

        for fault in single_faults(&sent) {
            if self.improve(best, seed, vec![fault]) {
                return;
            }
        }
    }

    fn shorten_faults(&mut self, best: &mut Failure) {
        let seed = best.seed;

        for index in 0..best.faults.len() {
            // With a shorter fault, the test may fail before a later one starts.
            let Some(&fault) = best.faults.get(index) else { return };

            for &ms in fault.kind.durations().iter().filter(|&&ms| ms < fault.ms) {
                let mut faults = best.faults.clone();
                faults[index].ms = ms;
                if self.improve(best, seed, faults) {
                    break;
                }
            }
        }
    }

    /// Takes this run instead, if the test fails in it on the same line.
    fn improve(&mut self, best: &mut Failure, seed: u64, faults: Vec<Fault>) -> bool {
        let Err(failure) = self.run(seed, Choice::Exactly(faults)) else { return false };

        let is_same = failure.panic.place == best.panic.place
            && failure.panic.prints_a_requests_error() == best.panic.prints_a_requests_error();
        if is_same {
            *best = failure;
        }
        is_same
    }
}

/// Each kind of fault for the first request from each source, the simplest kind first. Then for the second, and so on.
fn single_faults(sent: &[Sent]) -> Vec<Fault> {
    let mut faults = Vec::new();
    for kind in Kind::ALL {
        let requests = sent.iter().filter(|&&request| kind.fits(request));
        faults.extend(requests.map(|request| Fault { place: request.place, kind, ms: kind.usual_ms() }));
    }
    faults.sort_by_key(|fault| fault.place.round);

    let of_first_requests = faults.partition_point(|fault| fault.place.round == 1);
    faults.truncate(of_first_requests.clamp(ENOUGH_SINGLE_FAULTS, MAX_SINGLE_FAULTS));
    faults
}
