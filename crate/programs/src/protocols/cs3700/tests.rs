//! Whole runs, with our own replica as the program. `tamper` plants a mistake in what it sends.

use crate::engine::action::Action;
use crate::engine::playback::ProgramEvent;
use crate::engine::process::{Cause, Failure, Output, ProcessCall, ProcessStep};
use crate::engine::processes::Native;
use crate::json::Json;
use crate::raft::{Micros, NodeId};
use crate::report::findings::FindingReport;
use crate::report::title::Title;
use crate::rules::conformance::Check;
use crate::run::{Run, RunSetup};
use crate::schedules::cases::FaultKind;
use crate::schedules::protocol::Protocol;
use crate::schedules::schedule::{Schedule, empty_test};
use crate::schedules::trial::{Purpose, Trial, TrialPlan};
use crate::sim::Link;

use super::ending::finding_of_schedule;
use super::judge::{CodeVerdict, Judge, JudgePlan};
use super::ours::Ours;
use super::schedules::drawn;
use super::settings::Cs3700;

const CHECKS: [Check; 4] = [Check::Votes, Check::Heartbeats, Check::Entries, Check::Commits];

/// Runs a job to its end, and returns the trial with its transcript.
fn drive(
    cs3700: &Cs3700,
    plan: TrialPlan,
    mut tamper: impl FnMut(&mut ProcessStep),
) -> (Trial, Vec<ProcessStep>) {
    let mut trial = cs3700.trial(plan).unwrap();
    let names = &trial.run.observer.names;
    let of_schedule = Cs3700::of_schedule(false, &[]);
    let mut processes: Vec<Ours> =
        names.all().iter().map(|id| Ours::new(names, id, 2, &of_schedule)).collect();
    let mut transcript = Vec::new();
    while let Some(call) = trial.next() {
        let ProcessCall::Step { process, now, datagram, seed } = call else { continue };
        let process = &mut processes[usize::from(process)];
        if let Some(seed) = seed {
            process.start(Micros(now), seed, false);
        }
        let mut step = process.step(Micros(now), datagram.as_deref());
        tamper(&mut step);
        transcript.push(step.clone());
        trial.run.took(step);
    }
    (trial, transcript)
}

fn replacing(right: &'static str, wrong: &'static str) -> impl Fn(&mut ProcessStep) {
    move |step| {
        for output in &mut step.output {
            if let Output::Send { datagram, .. } = output {
                *datagram = datagram.replace(right, wrong);
            }
        }
    }
}

fn first_finding(cs3700: &Cs3700, seeds: u64, tamper: impl Fn(&mut ProcessStep)) -> Option<FindingReport> {
    let plan = |seed| drawn(seed, cs3700.among_ours, &FaultKind::ALL).plan(Purpose::Search);
    (1..=seeds).find_map(|seed| {
        drive(cs3700, plan(seed), &tamper).0.outcome().bugs.first().map(|bug| bug.finding.clone())
    })
}

#[test]
fn a_correct_replica_is_not_accused() {
    assert_eq!(first_finding(&Cs3700::of_schedule(false, &[]), 3, |_| {}), None);
    assert_eq!(first_finding(&Cs3700::of_schedule(true, &CHECKS[..1]), 3, |_| {}), None);
}

#[test]
fn the_conformance_check_names_the_first_departure_from_figure_2() {
    for (right, wrong, name) in [
        (r#""voteGranted":true"#, r#""voteGranted":false"#, Title::VoteRefused),
        (r#""voteGranted":true"#, r#""voteGranted":1"#, Title::MalformedMessage),
        (r#""success":true"#, r#""success":false"#, Title::EntriesRefused),
        ("AppendEntriesResponse", "Response", Title::NoResponse),
    ] {
        let finding = first_finding(&Cs3700::of_schedule(true, &CHECKS), 5, replacing(right, wrong));
        assert_eq!(finding.map(|finding| finding.name), Some(name), "{wrong}");
    }
}

#[test]
fn a_finding_has_its_replica_and_its_time() {
    let plan = Schedule::new(1, 5, Vec::new()).plan(Purpose::Search);
    let (trial, _) = drive(&Cs3700::of_schedule(true, &[]), plan, |step| {
        step.output.push(Output::Exit(Failure::of("raises KeyError")));
    });
    let finding = finding_of_schedule(&trial.run).unwrap();
    assert_eq!((finding.process, finding.at), (Some(NodeId(0).into()), trial.run.now));
    assert_eq!(finding.report(&trial.run.observer.names).text, "0000 raises KeyError.");
}

fn run_after(action: &str) -> Result<Run, String> {
    let setup = RunSetup { test: empty_test(5), ..RunSetup::default() };
    let mut run = Cs3700::default().run(&setup, true).unwrap();
    let action = Action::read(&Json::parse(action).unwrap(), &run.observer.names, false)
        .map_err(|bad| bad.to_string())?;
    run.act(&action).map(|()| run)
}

#[test]
fn a_partition_cuts_the_same_links_as_in_a_scenario() {
    let mut run = run_after(r#"{"do": "partition", "groups": [["S1"], ["S2"]]}"#).unwrap();
    let name = |(from, to): Link| (format!("000{}", from.0), format!("000{}", to.0));
    let cut = [(NodeId(0), NodeId(1)), (NodeId(1), NodeId(0))].map(name).to_vec();
    assert_eq!(run.observer.tracer.recorder.as_mut().unwrap().take(), [ProgramEvent::Links { at: 0, cut }]);
}

#[test]
fn an_action_that_a_run_cannot_do_is_refused_with_its_place() {
    for (action, why) in [
        (r#"{"do": "isolate", "replica": "S9"}"#, "action.replica: \"S9\" is not a replica"),
        (r#"{"do": "compact", "replica": "S1"}"#, "action.do: programs do not support the action compact"),
        (r#"{"do": "request", "client": "C1", "to": "S1", "op": "delete", "key": "x"}"#, "action.op: "),
        (r#"{"do": "restart", "replica": "S1"}"#, "it is already up"),
        (r#"{"do": "drop", "message": 1}"#, "the message is no longer in flight"),
    ] {
        let said = run_after(action).err().unwrap_or_default();
        assert!(said.starts_with(why), "{action}: {said}");
    }
}

fn judged(tamper: impl Fn(&mut ProcessStep), forge: impl Fn(&mut Vec<ProcessStep>)) -> (CodeVerdict, String) {
    let (checks, faults) = (vec![Check::Votes], vec![FaultKind::Cuts]);
    let mut judge =
        Judge::new(JudgePlan { checks, faults, schedules: 1, aim: None, hidden_seed: 7, tests: Vec::new() });
    while let Some((cs3700, plan)) = judge.job() {
        let (_, mut transcript) = drive(&cs3700, plan, &tamper);
        forge(&mut transcript);
        judge.take(transcript).unwrap();
    }
    let judgement = judge.judgement();
    (judgement.verdict, judgement.reason)
}

#[test]
fn the_verdict_on_a_submission_follows_from_the_kind_of_finding_and_not_from_its_words() {
    let failing = |output: fn(Failure) -> Output, text: &'static str, cause| {
        judged(|step| step.output.push(output(Failure { cause, ..Failure::of(text) })), |_| {}).0
    };
    assert_eq!(failing(Output::Exit, "never gives control back: MemoryError", None), CodeVerdict::Unsolved);
    assert_eq!(failing(Output::Stuck, "is busy", None), CodeVerdict::TooMuchWork);
    assert_eq!(failing(Output::Exit, "raises", Some(Cause::Memory)), CodeVerdict::TooMuchWork);
    assert_eq!(failing(Output::Error, "raises", Some(Cause::Trespass)), CodeVerdict::NotAllowed);
}

#[test]
fn the_judge_repeats_each_run_around_its_transcript() {
    assert_eq!(judged(|_| {}, |_| {}), (CodeVerdict::Solved, String::new()));
    assert_eq!(judged(|_| {}, |steps| steps.truncate(5)).0, CodeVerdict::Tampered);
    let flood = |steps: &mut Vec<ProcessStep>| steps[0].output = vec![Output::ReadsBack; 2_001];
    assert_eq!(
        judged(|_| {}, flood),
        (CodeVerdict::TooMuchWork, "it produces too much output: 2001 messages and lines at once".into())
    );
}
