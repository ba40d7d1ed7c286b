//! Writes a schedule of the model as an ordinary scenario.
//!
//! The steps get times one latency apart. Each message is delayed until the step that delivers it, or dropped if no
//! step does. Actions name messages by their numbers in the run, so the scenario is run while it is written.

use crate::check::Checker;
use crate::kv::Op;
use crate::raft::{Change, Micros};
use crate::scenario::{
    Action, Caption, Cue, Handling, MessageId, NetworkSettings, OperatorRequest, Scenario, Target,
    TimedAction,
};
use crate::sim::{Body, ClientId, Reply, Run};

use super::model::{Model, ModelStep};
use super::replica::Input;
use super::words;

const LATENCY: Micros = Micros::from_millis(40);

/// How long after a step its messages are delayed or dropped, and the next request leaves.
const PAUSE: Micros = Micros::from_millis(10);

/// A scenario may not have more.
const MAX_CAPTIONS: usize = 50;

pub(super) struct Written {
    pub scenario: Scenario,
    /// When each step happens.
    pub times: Vec<Micros>,
    /// What the invariants of `check` saw in its run.
    pub checker: Checker,
}

pub(super) fn write(model: &Model, steps: &[u32]) -> Written {
    let steps: Vec<&ModelStep> = steps.iter().map(|&number| &model.steps[number]).collect();
    let times = times(&steps);
    let mut scenario = Scenario {
        replicas: model.bounds.replicas,
        raft: model.node_config.settings.clone(),
        rules: model.node_config.rules,
        network: NetworkSettings::with_latency(LATENCY, LATENCY),
        end: times.last().map(|last| last.after(PAUSE).after(PAUSE)),
        ..Scenario::default()
    };
    let mut run = Run::new(&scenario, Checker::default());
    let mut act = |run: &mut Run<Checker>, at: Micros, action: Action| {
        scenario.script.push(TimedAction { at, action: action.clone() });
        run.enqueue(TimedAction { at, action });
        run.run_until(at);
    };
    let mut puts = 0;
    for ((step, &at), arrivals) in steps.iter().zip(&times).zip(arrivals(&steps, &times)) {
        let (me, known) = (model.replicas[step.before].node.id(), run.cluster().transport().last_id());
        let request = |op| Action::Request { client: ClientId(0), to: Target::Replica(me), op, way: None };
        let asked = Micros(at.0 - LATENCY.0);
        match step.input {
            Input::Deliver(_) => {}
            Input::TimeOut => act(&mut run, at, Action::TimeOut(me)),
            Input::Put => {
                puts += 1;
                act(
                    &mut run,
                    asked,
                    request(Op::Put { key: "x".into(), value: puts.to_string()[..].into() }),
                );
            }
            Input::Get(_) => act(&mut run, asked, request(Op::Get { key: "x".into() })),
            Input::Remove(id) => {
                act(
                    &mut run,
                    at,
                    Action::Ask { whom: me, request: OperatorRequest::Change(Change::Remove(id)) },
                );
            }
            Input::Crash => {
                act(&mut run, at, Action::Crash(me));
                act(&mut run, at.after(PAUSE), Action::Restart(me));
            }
        }
        run.run_until(at);
        if Some(&at) == times.last() {
            break;
        }
        let (later, mut arrivals) = (at.after(PAUSE), arrivals.into_iter());
        for (id, is_raft) in sent_after(&run, known) {
            let arrivals = if is_raft { arrivals.next().unwrap_or_default() } else { Vec::new() };
            let mut copies = vec![id];
            for _ in 1..arrivals.len() {
                act(&mut run, later, Action::Message(id, Handling::Duplicate));
                copies.push(run.cluster().transport().last_id());
            }
            if arrivals.is_empty() {
                act(&mut run, later, Action::Message(id, Handling::Drop));
            }
            for (copy, arrival) in copies.into_iter().zip(arrivals) {
                let delay = arrival.0 - at.after(LATENCY).0;
                if delay > 0 {
                    act(&mut run, later, Action::Message(copy, Handling::Delay(delay as i64)));
                }
            }
        }
    }
    let caption =
        |(step, &at): (&&ModelStep, _)| Caption { cue: Cue::At(at), text: words::sentence(model, step) };
    scenario.captions = steps.iter().zip(&times).map(caption).take(MAX_CAPTIONS).collect();
    Written { scenario, times, checker: run.watcher }
}

fn times(steps: &[&ModelStep]) -> Vec<Micros> {
    let mut now = Micros::ZERO;
    let next = |step: &&ModelStep| {
        let is_request = matches!(step.input, Input::Put | Input::Get(_));
        now = now.after(LATENCY).after(if is_request { PAUSE } else { Micros::ZERO });
        now
    };
    steps.iter().map(next).collect()
}

/// For each step and each message that it sends: when the message arrives. It may do so never, or several times.
fn arrivals(steps: &[&ModelStep], times: &[Micros]) -> Vec<Vec<Vec<Micros>>> {
    let mut arrivals: Vec<_> = steps.iter().map(|step| vec![Vec::new(); step.sent.len()]).collect();
    for (nth, step) in steps.iter().enumerate() {
        let Input::Deliver(envelope) = step.input else { continue };
        let sent = steps[..nth].iter().zip(&mut arrivals).flat_map(|(sender, of)| sender.sent.iter().zip(of));
        // Of equal messages, one that has not arrived yet saves a duplicate.
        let equal = sent.filter(|&(&sent, _)| sent == envelope).map(|(_, arrivals)| arrivals);
        equal
            .min_by_key(|arrivals| arrivals.len())
            .expect("a message is sent before it arrives")
            .push(times[nth]);
    }
    arrivals
}

/// The new messages between replicas (true), and the new redirects, which a client would follow to a step that the
/// schedule does not have.
fn sent_after(run: &Run<Checker>, known: MessageId) -> Vec<(MessageId, bool)> {
    let new = run.cluster().transport().in_flight().filter(|envelope| envelope.id > known);
    let mut sent: Vec<_> = new
        .filter(|envelope| {
            matches!(envelope.body, Body::Raft(_) | Body::Answer { reply: Reply::Redirect, .. })
        })
        .map(|envelope| (envelope.id, matches!(envelope.body, Body::Raft(_))))
        .collect();
    sent.sort_unstable();
    sent
}
