//! A run whose client is a process.

use crate::engine::message::{Message, Names};
use crate::engine::process::{Failure, Output, ProcessCall, ProcessStep};
use crate::observe::visibility::Visibility;
use crate::raft::{Micros, NodeId, NodeSet};
use crate::sim::{self, Address, ClientId, SettingsChange};

use super::adapter::Adapter;
use super::observer::Observer;
use super::routed::Routed;
use super::{Run, RunSetup};

/// Each datagram is the name of its receiver.
struct ByName;

fn go_on() -> Routed {
    Routed { passed: NodeSet::first(2), deadline: Some(Micros::NEVER), ..Routed::default() }
}

impl Adapter for ByName {
    fn read(&self, text: &str) -> Message {
        Message { receivers: Vec::from_iter(Address::named(text)), ..Message::new("ping", text) }
    }

    fn route(&mut self, _: Micros, _: NodeId, _: &Message) -> Routed {
        go_on()
    }

    fn tick(&mut self, _: Micros, _: &mut Observer) -> Routed {
        go_on()
    }

    fn ended(&mut self, _: Micros, _: NodeId) -> Routed {
        go_on()
    }

    fn act(&mut self, _: Micros, _: &sim::Action) -> Result<Routed, String> {
        Ok(go_on())
    }
}

/// The client writes to S2 once all have started, S2 answers, and the client exits. Returns who has received something.
fn exchange(loss: f64) -> (Vec<u8>, Run) {
    let names = Names { replicas: vec!["S1".into(), "S2".into()], clients: vec!["C1".into()] };
    let mut run = Run::new(
        ByName,
        Observer::new(names, Visibility::default(), false),
        &RunSetup::default(),
        Micros(20_000),
        1,
    );
    run.act(&sim::Action::Tune(SettingsChange { loss: Some(loss), ..SettingsChange::default() }).into())
        .unwrap();
    let mut receivers = Vec::new();
    while let Some(call) = run.next(Micros(1_000_000), |_| false) {
        let ProcessCall::Step { process, datagram, .. } = call else { continue };
        receivers.extend(datagram.as_ref().map(|_| process));
        let send = |to: &str| vec![Output::Send { datagram: to.into(), place: None }];
        let output = match (process, datagram) {
            (2, None) => send("S2"),
            (1, Some(_)) => send("C1"),
            (2, Some(_)) => vec![Output::Exit(Failure::of("panics"))],
            _ => Vec::new(),
        };
        run.took(ProcessStep { output, ..ProcessStep::default() });
    }
    (receivers, run)
}

#[test]
fn a_client_that_is_a_process_sends_receives_and_fails_under_its_own_name() {
    let (receivers, run) = exchange(0.0);
    assert_eq!(receivers, [1, 2]);
    let finding = run.observer.first_finding().unwrap();
    assert_eq!(finding.process, Some(ClientId(0).into()));
    assert_eq!(finding.report(&run.observer.names).text, "C1 panics.");
}

#[test]
fn the_network_loses_its_messages_too() {
    assert_eq!(exchange(1.0).0, [0; 0]);
}
