//! Plays one schedule with the student's replicas, and says which mistake it shows.

use playground_programs::engine::process::{self, ProcessCall};
use playground_programs::protocols::cs3700::baseline_of_figure_2;
use playground_programs::protocols::{AnyProtocol, TrialJob};
use playground_programs::report::findings::FindingReport;
use playground_programs::report::title::Title;
use playground_programs::rules::finding::Finding;
use playground_programs::schedules::trial::{Purpose, Trial, TrialOutcome};
use playground_raft::raft::{Micros, NodeId};

use crate::causes::{self, Cause};
use crate::figure_2::name;
use crate::past::Past;
use crate::process::{Call, Input, Process, Start};
use crate::scope::Scope;
use crate::{Role, Step, advice, rules, snapshot_causes, snapshot_schedules, wire, words};

#[derive(Clone)]
pub(crate) struct Mistake {
    pub title: &'static str,
    pub text: String,
    /// In µs.
    pub at: u64,
    pub replica: Option<String>,
    /// Which of the run's calls made the mistake. None if it showed between calls, as a missing heartbeat does.
    pub call: Option<usize>,
    /// The earlier call that probably led to the mistake. The report shows that call.
    pub cause: Option<usize>,
    /// Whether the report should look for earlier calls that matter.
    pub needs_background: bool,
}

impl Mistake {
    pub(crate) fn heading(&self) -> String {
        words::with_rust_names(self.title)
    }

    pub(crate) fn is_one_of(&self, titles: &[Title]) -> bool {
        titles.iter().any(|title| title.text() == self.title)
    }
}

pub(crate) struct Run {
    pub job: TrialJob,
    pub replicas: usize,
    pub calls: Vec<Call>,
    pub outcome: TrialOutcome,
    /// The call in which the checks made their first finding.
    failed_call: Option<usize>,
    /// The rule of `rules` that has ended the run.
    pub broken_rule: Option<Mistake>,
}

impl Run {
    /// Ends at the first mistake, or once `is_over` says so of the calls until then.
    pub(crate) fn play(
        mut job: TrialJob,
        start: Start<'_>,
        scope: &Scope,
        is_over: &dyn Fn(&[Call]) -> bool,
    ) -> Self {
        // A report shows only the first broken rule, and takes its evidence from the calls.
        job.plan.wants_consequence = false;
        job.plan.explains = false;
        if let AnyProtocol::Cs3700(cs3700) = &mut job.protocol
            && !scope.later.is_empty()
        {
            cs3700.checks = Some(scope.step.checks(&scope.later));
        }

        let mut trial = job.protocol.trial(job.plan.clone()).expect("the search's job is valid");
        let replicas = trial.run.observer.names.replicas.len();
        let mut processes = Process::all(start, replicas);
        let mut pasts = vec![Past::new(replicas); replicas];
        let mut is_compaction_due = vec![false; replicas];
        let outcome = TrialOutcome::default();
        let mut run =
            Self { job, replicas, calls: Vec::new(), outcome, failed_call: None, broken_rule: None };

        while !is_over(&run.calls)
            && let Some(next) = trial.next()
        {
            let ProcessCall::Step { process, now, datagram, seed } = next else { continue };
            let id = usize::from(process);
            let input = match (seed, datagram) {
                (Some(seed), _) => Input::Start { seed },
                (None, Some(datagram)) => wire::read(&datagram),
                (None, None) if is_compaction_due[id] => Input::Compact,
                (None, None) => Input::Timeout,
            };

            let excuses_panic = scope.excuses_panic(&input);
            let mut call = processes[id].call(now, input, excuses_panic);
            if scope.step == Step::Snapshot {
                // Messages of the same moment arrive before the replica wakes up to compact.
                let is_still_due =
                    is_compaction_due[id] && !call.is_start() && !matches!(call.input, Input::Compact);
                is_compaction_due[id] =
                    is_still_due || snapshot_schedules::makes_compaction_due(&call, run.job.plan.setup.seed);
                call.is_compaction_due = is_compaction_due[id];
            }

            let nth = run.calls.len();
            run.calls.push(call);
            if run.calls[nth].panic.is_some() {
                break;
            }

            let had_finding = trial.run.observer.first_finding().is_some();
            if !had_finding {
                run.broken_rule = run.check_call(nth, scope, &mut pasts[id]);
            }
            if run.broken_rule.is_some() && run.calls[nth].excused_panic.is_some() {
                // The panic has kept the replica from doing what this step asks of the call.
                let call = &mut run.calls[nth];
                (call.panic, run.broken_rule) = (call.excused_panic.take(), None);
                break;
            }
            if let Some(mistake) = &run.broken_rule {
                // The search knows none of these rules. It shrinks the run as it would for a program's error.
                let error = process::Failure::of(mistake.title);
                trial.run.observer.found(Finding::failed(Micros(now), NodeId(process).into(), error));
                break;
            }

            trial.run.took(wire::step(&run.calls[nth], !scope.step.is_among_ours()));
            if !had_finding && trial.run.observer.first_finding().is_some() {
                run.failed_call = Some(nth);
            }
        }

        run.outcome = trial.outcome();
        run.outcome.bugs.retain(|bug| !scope.step.excuses(bug.finding.name));
        if let Some(bug) = run.outcome.bugs.first_mut() {
            name_line(&mut bug.finding, &trial);
        }
        if trial.plan.purpose == Purpose::Baseline {
            // For other languages the search guesses where the state is. Here the types say it.
            run.outcome.baseline = Some(baseline_of_figure_2(scope.step == Step::Snapshot));
        }
        run
    }

    fn check_call(&self, nth: usize, scope: &Scope, past: &mut Past) -> Option<Mistake> {
        let call = &self.calls[nth];
        past.begin(nth, call);
        let broken = scope.broken_rule(call, past);
        past.end(nth, call);

        let broken = broken.or_else(|| rules::request_inside_snapshot_is_accepted(&self.calls).err())?;
        let text = format!("{} {}", name(call.replica), broken.text);
        let mut mistake = self.in_call(broken.earlier.map_or(nth, |earlier| earlier.nth), broken.title, text);
        mistake.needs_background = true;

        if mistake.is_one_of(&[Title::CommitMissed]) && call.after.role == Role::Leader {
            let causes = causes::of_missed_commit(&self.calls[..=nth], past);
            let advice = match &causes[..] {
                [] => advice::ON_MISSED_COMMIT.into(),
                [cause] => self.explanation(cause),
                _ => advice::on_several_causes(&causes),
            };
            mistake.text = format!("{} {advice}", mistake.text);
            mistake.cause = causes.first().filter(|_| causes.len() == 1).map(|cause| cause.call);
        } else if mistake.is_one_of(&[
            Title::ApplyOutOfOrder,
            Title::AppliedWithoutMajority,
            Title::LateApply,
        ]) {
            self.add_cause(&mut mistake, snapshot_causes::of_wrong_apply(&self.calls));
        }
        Some(mistake)
    }

    fn add_cause(&self, mistake: &mut Mistake, cause: Option<Cause>) {
        if let Some(cause) = cause {
            mistake.text = format!("{} {}", mistake.text, self.explanation(&cause));
            (mistake.cause, mistake.needs_background) = (Some(cause.call), false);
        }
    }

    /// How long the run takes, counted in the time for one sent entry. A clock would make reports differ between machines.
    pub(crate) fn work(&self) -> usize {
        const ENTRIES_PER_CALL: usize = 8;

        let entries =
            self.calls.iter().flat_map(Call::sent_entries).map(|(_, request)| request.entries.len());
        ENTRIES_PER_CALL * self.calls.len() + entries.sum::<usize>()
    }

    pub(crate) fn has_panicked(&self) -> bool {
        self.calls.last().is_some_and(|call| call.panic.is_some())
    }

    pub(crate) fn mistake(&self) -> Option<Mistake> {
        if self.broken_rule.is_some() {
            return self.broken_rule.clone();
        }
        if let Some(call) = self.calls.last()
            && let Some(panic) = &call.panic
        {
            let mut mistake = self.in_call(self.calls.len() - 1, "Panic", words::panic(call, panic));
            mistake.needs_background = true;

            let cause = snapshot_causes::of_panic(&self.calls, panic);
            let hint = snapshot_causes::hint_for_panic(call, panic)
                .or_else(|| causes::hint_for_panic(&self.calls, panic).map(String::from));
            if let Some(hint) = hint.filter(|_| cause.is_none()) {
                mistake.text = format!("{} {hint}", mistake.text);
            }
            self.add_cause(&mut mistake, cause);
            return Some(mistake);
        }
        if self.outcome.is_slow {
            return Some(self.endless_work());
        }
        Some(self.of_finding(&self.outcome.bugs.first()?.finding))
    }

    /// With a cause, the report and the file end at its call, and leave out the thousands of messages after it.
    fn endless_work(&self) -> Mistake {
        const ADVICE: &str =
            "Look for a response that always causes another request, or for a timer that barely waits.";

        let (nth, advice) = match causes::of_storm_or_stall(&self.calls) {
            Some(cause) => (cause.call, self.explanation(&cause)),
            None => (self.calls.len() - 1, ADVICE.into()),
        };
        self.in_call(nth, "Too much work", format!("{} {advice}", words::endless_work(&self.calls)))
    }

    fn of_finding(&self, finding: &FindingReport) -> Mistake {
        // Outside the steps' checks, this finding has the less helpful title "Agreement".
        let title = if finding.name.is_unserved_client() { Title::ClientNeverServed } else { finding.name };

        let earlier = &self.calls[..self.calls.partition_point(|call| call.at < finding.at)];
        let cause = match title {
            Title::ClientNeverServed => causes::of_storm_or_stall(&self.calls),
            Title::SilentWinner => {
                causes::of_silent_winner(&self.calls[..=self.failed_call.unwrap_or_default()])
            }
            Title::NoHeartbeat => causes::of_late_heartbeat(earlier),
            Title::NoElection => causes::of_late_election(earlier),
            _ => None,
        };

        let mut text = words::with_rust_names(&finding.text);
        if let Some(cause) = &cause {
            text = format!("{text} {}", self.explanation(cause));
        }
        Mistake {
            title: title.text(),
            text,
            at: finding.at,
            replica: finding.replica.clone(),
            call: self.failed_call.filter(|&nth| self.calls[nth].at == finding.at && cause.is_none()),
            cause: cause.as_ref().map(|cause| cause.call),
            needs_background: cause.is_none(),
        }
    }

    fn explanation(&self, cause: &Cause) -> String {
        format!("The likely cause is that {} {}", name(self.calls[cause.call].replica), cause.text)
    }

    fn in_call(&self, nth: usize, title: &'static str, text: String) -> Mistake {
        let (at, replica) = (self.calls[nth].at, Some(name(self.calls[nth].replica)));
        Mistake { title, text, at, replica, call: Some(nth), cause: None, needs_background: false }
    }
}

/// The page marks a finding's line in its editor. A report has to name it.
fn name_line(report: &mut FindingReport, trial: &Trial) {
    let Some(place) = &report.place else { return };
    let line = format!("line at {}:{}", place.file, place.line);

    let names = &trial.run.observer.names;
    if let Some(finding) = trial.findings().find(|finding| finding.report(names) == *report) {
        *report = finding.report_with_line(names, &line);
    }
}
