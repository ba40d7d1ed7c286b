//! The search on someone else's program. It runs nothing itself: it hands out batches of jobs, which the caller runs on
//! as many workers as it has, and takes their outcomes. The result does not depend on which worker is faster.
//!
//! It makes the baseline run and tries the protocol's schedules. At each new bug it pauses, looks for a consequence if
//! the bug has none, shrinks that schedule and traces it line by line.

pub mod candidate;
mod driving;
mod ending;
mod ignored;
mod jobs;
mod known;
mod limits;
mod mistakes;
mod obstacle;
mod plan;
mod ranking;
pub mod recheck;
mod result;
mod shrinking;
mod sighting;

use std::collections::{BTreeMap, VecDeque};

use crate::protocols::TrialJob;
use crate::report::findings::Severity;
use crate::schedules::like::Like;
use crate::schedules::protocol::Scope;
use crate::schedules::schedule::Schedule;
use crate::schedules::trial::{Purpose, TrialOutcome};

use candidate::Candidate;
use driving::Driving;
use known::Known;
use limits::Limits;
use obstacle::Obstacle;
pub use plan::SearchPlan;
pub use result::SearchState;
use shrinking::Shrinking;
use sighting::{BugKey, Sighting};

/// A shorter search leaves out the limits of the tests, which take as long as some dozens of schedules.
const MIN_SEEDS_FOR_LIMITS: u32 = 100;

/// Once a bug is known, the search draws no more schedules after this many slow ones.
const MAX_SLOW_SCHEDULES: usize = 3;

const WITHOUT_LEADER: &str = "No replica acts as a leader even without faults, so replication, commits and \
    recovery from faults were not searched. On the command line, --all searches on.";

enum Phase {
    /// The baseline run and the probe, if there are any.
    Prepare(Vec<TrialJob>),
    Draw,
    /// Traces a schedule as it was drawn, to learn the function of its bug.
    Identify(Box<Sighting>),
    Drive(Box<Driving>),
    Shrink(Box<Shrinking>),
    /// Traces the smallest schedule.
    Trace(Box<Shrinking>),
    /// Holds the program against the limits of its course's tests.
    Measure,
    Done,
}

pub struct ProgramSearch {
    phase: Phase,
    plan: SearchPlan,
    like: Option<Like>,
    /// None until the search begins to measure.
    limits: Option<Limits>,
    /// The schedule to run again.
    stored: Option<Candidate>,
    /// The caller's own schedules, which follow those of the plan.
    further: Vec<Schedule>,
    baseline_schedule: Option<Candidate>,
    baseline: Option<TrialOutcome>,
    scope: Scope,
    /// The outcomes of the schedules so far, in order.
    schedules: Vec<TrialOutcome>,
    /// The bugs of the last schedule that are still to be looked at.
    waiting: VecDeque<Sighting>,
    known: Known,
    state: SearchState,
    /// Of the current batch.
    outcomes: BTreeMap<usize, TrialOutcome>,
}

impl ProgramSearch {
    /// Looks for bugs, or runs a stored schedule on another version of the program.
    pub fn new(mut plan: SearchPlan, stored: Option<Candidate>) -> Self {
        plan.protocol = stored.as_ref().map_or(plan.protocol, |stored| stored.protocol.clone());
        let like = plan.read_like().ok().flatten();
        let (mut protocol, mut prober) = (plan.protocol.clone(), plan.protocol.clone());
        let baseline_schedule = protocol.baseline().map(|schedule| Candidate { protocol, schedule });
        let probe = prober.probe().filter(|_| plan.probes).map(|plan| TrialJob { protocol: prober, plan });
        let jobs: Vec<_> =
            baseline_schedule.iter().map(|baseline| baseline.job(Purpose::Baseline)).chain(probe).collect();
        let (baseline, scope, schedules, waiting, state, outcomes) = Default::default();
        let (phase, known) = (Phase::Prepare(jobs), Known::new(plan.ignore.clone(), plan.expects.clone()));
        let mut search = Self {
            phase,
            plan,
            like,
            limits: None,
            stored,
            further: Vec::new(),
            baseline_schedule,
            baseline,
            scope,
            schedules,
            waiting,
            known,
            state,
            outcomes,
        };
        if search.count() == 0 {
            search.advance();
        }
        search
    }

    /// Also tries these schedules, after those of the plan.
    pub fn followed_by(self, further: Vec<Schedule>) -> Self {
        Self { further, ..self }
    }

    pub const fn state(&self) -> &SearchState {
        &self.state
    }

    /// How many jobs the current batch has; 0 at the end.
    pub fn count(&self) -> usize {
        match &self.phase {
            Phase::Prepare(jobs) => jobs.len(),
            // The first schedule will probably end this search, so other workers need not start.
            Phase::Draw if self.schedules.is_empty() && self.is_leaderless() => self.schedules_left().min(1),
            Phase::Draw => self.schedules_left(),
            Phase::Drive(driving) => driving.attempts.len(),
            Phase::Shrink(shrinking) => shrinking.count(),
            Phase::Identify(_) | Phase::Trace(_) => 1,
            Phase::Measure => self.limits.iter().flat_map(Limits::open).count(),
            Phase::Done => 0,
        }
    }

    fn measures_again(&self) -> bool {
        self.stored.as_ref().is_some_and(|stored| stored.protocol.style().measures)
    }

    /// Whether a limit that is exceeded counts as a bug.
    fn fails_if_slow(&self) -> bool {
        self.like.is_some() || self.measures_again()
    }

    /// Takes the outcome of a job. Returns whether the later jobs of this batch are no longer needed.
    pub fn take(&mut self, nth: usize, mut outcome: TrialOutcome) -> bool {
        match self.phase {
            Phase::Draw => self.state.tried += 1,
            Phase::Shrink(_) if self.obstacle_in(&outcome).is_some() => outcome.bugs.clear(),
            Phase::Measure if self.obstacle_in(&outcome).is_some() => outcome = TrialOutcome::default(),
            _ => {}
        }
        for bug in &mut outcome.bugs {
            self.known.keep_symptoms_apart(bug);
        }
        let ends_batch = self.ends_batch(nth, &outcome);
        self.outcomes.insert(nth, outcome);
        ends_batch
    }

    /// A step of "Write Raft" gives the student a program that runs, so there every failure is a mistake.
    fn obstacle_in(&self, outcome: &TrialOutcome) -> Option<Obstacle> {
        self.scope.visibility.as_ref().and_then(|_| Obstacle::in_run(outcome))
    }

    fn give_up(&mut self, obstacle: Obstacle) {
        self.state.give_up(obstacle);
        self.phase = Phase::Done;
    }

    /// A slow run ends a batch too, so that their count does not depend on the number of workers.
    fn ends_batch(&self, nth: usize, outcome: &TrialOutcome) -> bool {
        match &self.phase {
            Phase::Draw => {
                let is_news = |bug| self.known.is_worth_a_look(self.schedules.len() + nth, bug);
                outcome.bugs.iter().any(is_news)
                    || self.obstacle_in(outcome).is_some()
                    || outcome.is_slow && !self.state.findings.is_empty()
            }
            Phase::Drive(driving) => driving.success(outcome).is_some() || outcome.is_slow,
            Phase::Shrink(shrinking) => shrinking.same_bug(outcome).is_some() || outcome.is_slow,
            _ => false,
        }
    }

    /// Ends the batch, once all its jobs up to the first that ends it have an outcome.
    pub fn advance(&mut self) {
        let mut outcomes = std::mem::take(&mut self.outcomes);
        let last =
            outcomes.iter().find(|&(&nth, outcome)| self.ends_batch(nth, outcome)).map(|(&nth, _)| nth);
        outcomes.retain(|&nth, _| last.is_none_or(|last| nth <= last));
        let traced = |sighting: &Sighting| {
            let key = BugKey::of(&sighting.bug.finding);
            outcomes.get(&0)?.bugs.iter().find(|bug| key.fits(&bug.finding)).cloned()
        };
        match std::mem::replace(&mut self.phase, Phase::Done) {
            Phase::Prepare(jobs) => {
                self.after_preparing(jobs.iter().any(|job| job.plan.purpose == Purpose::Probe), &outcomes);
            }
            Phase::Draw => {
                self.phase = Phase::Draw;
                self.after_schedules(outcomes);
            }
            Phase::Identify(sighting) => {
                // Tracing is work too, so a traced run can reach its limit before the bug.
                let bug = traced(&sighting).unwrap_or_else(|| sighting.bug.clone());
                self.known.saw(&bug);
                if self.known.is_new(&bug) {
                    let traces = bug.finding.place.is_some();
                    self.take_up(Sighting { bug, ..*sighting }, traces);
                } else {
                    self.go_on();
                }
            }
            Phase::Drive(driving) => {
                let traces = driving.traces;
                self.start_shrinking(
                    driving.best(last.and_then(|nth| Some((nth, outcomes.get(&nth)?)))),
                    traces,
                );
            }
            Phase::Shrink(mut shrinking) => {
                shrinking.record_outcomes(last, &outcomes);
                self.shrink(shrinking);
            }
            Phase::Trace(shrinking) => {
                let bug = traced(&shrinking.best).unwrap_or_else(|| shrinking.best.bug.clone());
                self.known.add(&shrinking.drawn.bug, Sighting { bug, ..shrinking.best });
                self.state.findings = self.known.ranked(None);
                self.go_on();
            }
            Phase::Measure => {
                self.limits.iter_mut().for_each(|limits| limits.record_outcomes(&outcomes));
                self.measure();
            }
            Phase::Done => {}
        }
    }

    fn after_preparing(&mut self, has_probed: bool, outcomes: &BTreeMap<usize, TrialOutcome>) {
        let mut faults = self.plan.faults.clone();
        // A program whose tests never restart it mostly keeps nothing, and every restart would break it.
        if has_probed && !outcomes.values().any(|outcome| outcome.reads_back) {
            faults.retain(|kind| !kind.restarts());
        }
        let baseline = outcomes.get(&0).filter(|_| self.baseline_schedule.is_some());
        (self.scope, self.baseline) = (self.plan.protocol.scope(baseline, faults), baseline.cloned());
        if let Some(like) = &self.like {
            self.scope.faults.clone_from(&like.faults);
            self.state.notes.push(like.note());
        }
        (self.state.faults, self.state.part) = (self.scope.faults.clone(), self.scope.part.clone());
        self.phase = Phase::Draw;
        let runs = Vec::from_iter(outcomes.values());
        // A program that fails before its hello has a bug, which the first schedule finds.
        let has_failed = runs.iter().any(|run| !run.bugs.is_empty());
        let obstacle = runs.iter().find_map(|run| self.obstacle_in(run));
        if let Some(obstacle) = obstacle.or_else(|| Obstacle::in_passed(&runs, false).filter(|_| !has_failed))
        {
            self.give_up(obstacle);
        } else if self.measures_again() {
            self.go_on();
        }
    }

    fn wants_limits(&self) -> bool {
        let is_long = self.stored.is_none() && self.plan.seeds >= MIN_SEEDS_FOR_LIMITS;
        self.limits.is_none() && (self.fails_if_slow() || is_long && !self.scope.baseline_fails)
    }

    /// Goes on with the next runs that measure limits, or else with a bug that they have met.
    fn measure(&mut self) {
        let fails = self.fails_if_slow();
        let limits =
            self.limits.get_or_insert_with(|| Limits::new(&self.plan.protocol, self.like.as_ref(), fails));
        if limits.open().next().is_some() {
            self.phase = Phase::Measure;
        } else {
            self.waiting.extend(limits.bugs().find(|one| fails && self.known.is_new(&one.bug)));
            self.go_on();
        }
    }

    fn after_schedules(&mut self, outcomes: BTreeMap<usize, TrialOutcome>) {
        let first = self.schedules.len();
        let mut last_sightings = Vec::new();
        for outcome in outcomes.into_values() {
            let nth = self.schedules.len();
            last_sightings.clear();
            if self.obstacle_in(&outcome).is_none() {
                outcome.bugs.iter().for_each(|bug| self.known.saw(bug));
                self.follow_former_title(&outcome);
                last_sightings = self.sightings_in(nth, &outcome);
            }
            for sighting in &last_sightings {
                self.known.count(nth, sighting);
            }
            self.schedules.push(outcome);
        }
        self.state.findings = self.known.ranked(None);
        self.state.tried = self.schedules.len();
        let Some((nth, outcome)) = self.schedules.iter().enumerate().skip(first).next_back() else {
            return self.finish();
        };
        match self.obstacle_in(outcome) {
            Some(obstacle) if self.state.findings.is_empty() => return self.give_up(obstacle),
            Some(obstacle) => return self.stop(&obstacle.report().0.text),
            None => {}
        }
        last_sightings.retain(|sighting| self.known.is_worth_a_look(nth, &sighting.bug));
        self.waiting = last_sightings.into();
        self.go_on();
    }

    /// An earlier release may have stored the expected bug under the title of one of its later steps.
    fn follow_former_title(&mut self, outcome: &TrialOutcome) {
        let Some(key) = &self.plan.expects else { return };
        if outcome.bugs.iter().any(|bug| key.fits(&bug.finding)) {
            return;
        }
        let renamed =
            outcome.bugs.iter().find(|bug| bug.formerly.iter().any(|title| title.text() == key.title));
        if let Some(bug) = renamed {
            self.known.expect(BugKey::of(&bug.finding));
            self.plan.expects = Some(BugKey::of(&bug.finding));
        }
    }

    /// The bugs of the `nth` drawn schedule.
    fn sightings_in(&self, nth: usize, outcome: &TrialOutcome) -> Vec<Sighting> {
        if outcome.bugs.is_empty() {
            return Vec::new();
        }
        let Some(candidate) = self.drawn(nth).with_actions_of(outcome) else { return Vec::new() };
        let bugs = outcome.bugs.iter().cloned().enumerate();
        bugs.map(|(order, bug)| Sighting { candidate: candidate.clone(), bug, is_later: order > 0 }).collect()
    }

    /// Goes on with the next bug of the last schedule, or else with the next schedules.
    fn go_on(&mut self) {
        self.state.shrinking = None;
        let has_enough = match &self.plan.expects {
            Some(key) => self.known.bugs().any(|bug| key.fits(&bug.finding)),
            None => !self.plan.all && self.known.bugs().next().is_some(),
        };
        let slow = self.schedules.iter().filter(|outcome| outcome.is_slow).count();
        let is_full = self.known.is_full();
        let is_spent = is_full || slow >= MAX_SLOW_SCHEDULES && !self.state.findings.is_empty();
        match self.waiting.pop_front().filter(|_| !has_enough && !is_full) {
            Some(sighting) => {
                let needs_tracing = self.known.needs_tracing(&sighting.bug);
                self.known.looked(self.schedules.len(), sighting.bug.finding.name);
                if needs_tracing {
                    self.phase = Phase::Identify(sighting.into());
                } else {
                    self.take_up(sighting, false);
                }
            }
            None if !has_enough && self.schedules_left() == 0 && self.wants_limits() => self.measure(),
            None if has_enough || self.schedules_left() == 0 => self.finish(),
            None if self.ends_without_leader() => {
                self.note_early_end(WITHOUT_LEADER);
                self.finish();
                self.state.is_complete = false;
            }
            None if is_spent => {
                self.note_early_end("Fix what it found, then search again.");
                self.finish();
            }
            None => self.phase = Phase::Draw,
        }
    }

    /// Every further schedule would run to its end, only to show the same stall.
    fn ends_without_leader(&self) -> bool {
        let wants_more = self.plan.exhaustive || !self.plan.ignore.is_empty();
        !wants_more
            && self.is_leaderless()
            && self.schedules.iter().all(|run| run.is_leaderless)
            && self.known.bugs().any(|bug| bug.stall.is_some_and(|stall| !stall.has_leader()))
    }

    /// With `traces`, shrinking checks that the bug stays in its function.
    fn take_up(&mut self, sighting: Sighting, traces: bool) {
        self.state.shrinking = Some(sighting.bug.finding.name);
        // Driving adds faults that the named test may not have.
        let wants_consequence =
            self.plan.all && self.like.is_none() && sighting.bug.severity == Severity::Latent;
        let driving =
            Driving::new(sighting, traces, if wants_consequence { &self.scope.faults } else { &[] });
        if driving.attempts.is_empty() {
            return self.start_shrinking(driving.sighting, traces);
        }
        self.state.findings = self.known.ranked(Some(&driving.sighting));
        self.phase = Phase::Drive(driving.into());
    }

    fn start_shrinking(&mut self, sighting: Sighting, traces: bool) {
        self.known.take_up(&sighting.bug);
        self.shrink(Shrinking::new(sighting, traces).into());
    }

    fn shrink(&mut self, shrinking: Box<Shrinking>) {
        const CUT_SHORT: &str = "Shrinking reached its work limit, so a smaller schedule may exist.";
        self.state.findings = self.known.ranked(Some(&shrinking.best));
        let is_smallest = self.stored.is_some()
            || shrinking.count() == 0
            || self.smallest_stall().as_ref() == Some(&shrinking.best.candidate.schedule);
        if !is_smallest && shrinking.is_spent() && !self.state.notes.iter().any(|note| note == CUT_SHORT) {
            self.state.notes.push(CUT_SHORT.into());
        }
        self.phase = if is_smallest || shrinking.is_spent() {
            Phase::Trace(shrinking)
        } else {
            Phase::Shrink(shrinking)
        };
    }
}
