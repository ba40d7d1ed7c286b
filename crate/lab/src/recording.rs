//! A run's events, as the page plays them.

use playground_programs::engine::message::Names;
use playground_programs::engine::playback::{ProgramEvent, Recorder};
use playground_programs::engine::process::ProcessCall;
use playground_programs::protocols::TrialJob;
use playground_programs::report::title::Title;
use playground_raft::raft::{Micros, NodeId};

use crate::figure_2::name;
use crate::process::{Call, Input};
use crate::run::{Mistake, Run};
use crate::wire;

pub(crate) struct Recording {
    pub names: Names,
    pub events: Vec<ProgramEvent>,
    /// For each call, the ID of the message that it got.
    received: Vec<Option<u64>>,
}

impl Recording {
    /// Runs the schedule again with a recorder, up to the mistake. The noted calls take the place of the student's code.
    pub(crate) fn of(run: &Run, mistake: Option<&Mistake>) -> Self {
        let TrialJob { protocol, plan } = &run.job;
        let mut trial = protocol.trial(plan.clone()).expect("the job has run before");
        let mut recorded = protocol.run(&trial.plan.setup, true).expect("the job has run before");
        recorded.sent = trial.run.sent.take();
        trial.run = recorded;

        let (mut events, mut received) = (Vec::new(), Vec::new());
        let take = |recorder: &mut Option<Recorder>| recorder.as_mut().map_or_default(Recorder::take);

        let mut calls = run.calls.iter().enumerate();
        while let Some(next) = trial.next() {
            let ProcessCall::Step { process, .. } = next else { continue };
            let Some((nth, call)) = calls.next() else { break };
            if mistake.is_some_and(|mistake| comes_before(mistake, call)) {
                break;
            }

            events.extend(take(&mut trial.run.observer.tracer.recorder));
            received.push(message_of(call, &events));

            for (text, line) in call.prints() {
                let place = Some(wire::place(line));
                trial.run.observer.printed(Micros(call.at), NodeId(process).into(), text.clone(), place);
            }
            if call.panic.is_none() {
                trial.run.took(wire::step(call, true));
                if let Some(event) = compaction(call) {
                    trial.run.observer.tracer.record(|_| event);
                }
            }

            // A further call at the same moment could change what the picture shows.
            if mistake.is_some_and(|mistake| mistake.call == Some(nth)) {
                break;
            }
        }
        events.extend(take(&mut trial.run.observer.tracer.recorder));

        // A file's only violation is the report's, in the same words. The engine records none for a panic or a stall.
        events.retain(|event| !matches!(event, ProgramEvent::Violation { .. }));
        Self { names: trial.run.observer.names, events, received }
    }

    /// The ID of the message that the `nth` call got.
    pub(crate) fn received_in(&self, nth: usize) -> Option<u64> {
        self.received.get(nth).copied().flatten()
    }

    /// When the blamed replica sent the answer that reached a client at the moment of the mistake, in µs.
    pub(crate) fn answered_at(&self, mistake: &Mistake) -> Option<u64> {
        self.events.iter().find_map(|event| {
            let ProgramEvent::Send { at, from, to, arrives, .. } = event else { return None };
            let is_answer = mistake.replica.as_ref() == Some(from) && self.names.clients.contains(to);
            (is_answer && *arrives == mistake.at).then_some(*at)
        })
    }
}

/// The variables have the whole log. This tells the page which part of it the snapshot has replaced.
fn compaction(call: &Call) -> Option<ProgramEvent> {
    let snapshot = call.after.snapshot.last_included_index;
    let has_changed = call.is_start() || snapshot != call.before.snapshot.last_included_index;

    (has_changed && snapshot > 0).then(|| ProgramEvent::Log {
        at: call.at,
        member: name(call.replica),
        from: call.after.log.len(),
        entries: Vec::new(),
        snapshot: snapshot.min(call.after.log.len().saturating_sub(1)),
        place: None,
    })
}

/// The checks notice a late timer just before the calls of that moment.
fn comes_before(mistake: &Mistake, call: &Call) -> bool {
    let is_late_timer = mistake.is_one_of(&[Title::NoElection, Title::NoHeartbeat]);
    is_late_timer && mistake.call.is_none() && call.at >= mistake.at
}

/// The engine records an arrival just before the call that it causes. In a storm, the recorder may be full by then.
fn message_of(call: &Call, earlier: &[ProgramEvent]) -> Option<u64> {
    match (&call.input, earlier.last()?) {
        (Input::Message(..) | Input::Request(_), ProgramEvent::Receive { at, id }) if *at == call.at => {
            Some(*id)
        }
        _ => None,
    }
}
