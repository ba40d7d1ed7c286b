//! The rules of the CS 3700 protocol, one by one: what is counted, cut and lost, whom clients ask, and how they react
//! to answers.

use std::rc::Rc;

use super::{Counts, GraderCounters, NextRequest};
use crate::kv::Op;
use crate::raft::{Message, Micros, NodeId, NodeSet, Term};
use crate::sim::clients::{ClientContext, Clients};
use crate::sim::{
    Address, Body, ClientId, ClientSettings, MessageOutcome, Network, NetworkSettings, Record, Reply,
    RequestId, Scenario, Target, Transport,
};

const CLIENT: ClientId = ClientId(0);
const S1: NodeId = NodeId(0);
const S2: NodeId = NodeId(1);
const S3: NodeId = NodeId(2);

/// A CS 3700 client, five replicas, and the grader between them.
struct Wire {
    clients: Clients,
    transport: Transport,
    records: Vec<Record>,
    living: NodeSet,
}

impl Wire {
    fn new(loss: f64) -> Self {
        let hop = Micros(100);
        let settings = NetworkSettings { loss, ..NetworkSettings::with_latency(hop, hop) };
        let mut transport = Transport::new(Network::new(settings, 1), 1);
        transport.grader.books = Some(Box::default());
        let living = NodeSet::first(5);
        living.iter().for_each(|id| transport.grader.greet(id));
        let mut clients = Clients::new(2, 1, crate::scenario::Revision::FIRST.behavior());
        let ClientSettings { retry, sessions, .. } = Scenario::default().client_settings;
        clients.tune(Some(retry), Some(sessions));
        Self { clients, transport, records: Vec::new(), living }
    }

    /// A replica sends a message to another and names a leader. Returns how the message ends, if it does so on the way.
    fn says(&mut self, from: NodeId, to: NodeId, leader: Option<NodeId>) -> Option<MessageOutcome> {
        let body = Body::Raft(Message::TimeoutNow { term: Term(1) });
        self.transport.send(Micros::ZERO, from.into(), to.into(), leader, body);
        let drop_reason = self.transport.fresh().last().and_then(|(_, envelope)| envelope.doom);
        self.transport.clear_fresh();
        drop_reason
    }

    fn work(&mut self, work: impl FnOnce(&mut Clients, &mut ClientContext<'_>)) -> Vec<(RequestId, NodeId)> {
        let (transport, records) = (&mut self.transport, &mut self.records);
        work(
            &mut self.clients,
            &mut ClientContext { now: Micros::ZERO, helpful: self.living, transport, records },
        );
        let asked = self.transport.fresh().filter_map(|(_, envelope)| match (&envelope.body, envelope.to) {
            (&Body::Request { id, .. }, Address::Replica(to)) => Some((id, to)),
            _ => None,
        });
        let asked = asked.collect();
        self.transport.clear_fresh();
        asked
    }

    /// The client requests an operation. Returns the id of the request and the replica that it asks.
    fn asks(&mut self, op: Op) -> (RequestId, NodeId) {
        let request = NextRequest { op: op.clone(), in_place_of_get: false };
        self.counters().generate(&request, Micros::ZERO);
        self.work(|clients, counter| clients.ask(CLIENT, Target::Leader, op, None, counter))[0]
    }

    /// The client receives an answer that names a leader. Returns the requests that it then sends.
    fn hears(&mut self, id: RequestId, reply: Reply, leader: Option<NodeId>) -> Vec<(RequestId, NodeId)> {
        self.work(|clients, counter| clients.receive(CLIENT, S1, leader, (id, reply), counter))
    }

    fn counters(&mut self) -> &mut GraderCounters {
        self.transport.grader.books.as_mut().expect("it counts")
    }

    fn counts(&mut self) -> Counts {
        self.counters().counts
    }

    fn total_msgs(&self) -> u64 {
        self.transport.counters.messages
    }
}

fn put(value: &str) -> Op {
    Op::Put { key: "k".into(), value: value.into() }
}

fn get() -> Op {
    Op::Get { key: "k".into() }
}

// Routing

#[test]
fn messages_between_replicas_count_even_if_they_do_not_arrive() {
    let mut wire = Wire::new(0.0);
    wire.transport.network.set_cut((S1, S2), true);
    assert_eq!((wire.says(S1, S2, None), wire.total_msgs()), (Some(MessageOutcome::Cut), 1));
    let mut wire = Wire::new(1.0);
    assert_eq!((wire.says(S1, S2, None), wire.total_msgs()), (Some(MessageOutcome::Lost), 1));
    let mut wire = Wire::new(0.0);
    wire.living = NodeSet::only(S1);
    assert_eq!((wire.says(S1, S2, None), wire.total_msgs()), (None, 1), "whoever lives");
}

#[test]
fn each_message_to_all_replicas_is_lost_or_delivered_separately() {
    let mut wire = Wire::new(0.5);
    wire.transport.network.set_cut((S1, S2), true);
    let mut deliveries = Vec::new();
    for _ in 0..50 {
        deliveries.push((1..5).map(|to| wire.says(S1, NodeId(to), None)).collect::<Vec<_>>());
    }
    assert_eq!(wire.total_msgs(), 4 * 50);
    assert!(deliveries.iter().all(|delivery| delivery[0] == Some(MessageOutcome::Cut)));
    let mut of_the_others: Vec<_> = deliveries
        .iter()
        .map(|delivery| delivery[1..].iter().filter(|reason| reason.is_some()).count())
        .collect();
    of_the_others.sort_unstable();
    of_the_others.dedup();
    assert_eq!(of_the_others, [0, 1, 2, 3], "any number of them is lost");
}

#[test]
fn loss_is_only_drawn_if_the_link_is_not_cut() {
    let lost = |cut_off: usize| -> Vec<_> {
        let mut wire = Wire::new(0.5);
        wire.transport.network.set_cut((S1, S2), true);
        for _ in 0..cut_off {
            wire.says(S1, S2, None);
        }
        (0..50).map(|_| wire.says(S1, S3, None)).collect()
    };
    assert_eq!(lost(0), lost(7));
}

#[test]
fn messages_of_clients_are_never_counted_cut_or_lost() {
    let mut wire = Wire::new(1.0);
    for other in wire.living.iter() {
        wire.transport.network.set_cut((S1, other), true);
        wire.transport.network.set_cut((other, S1), true);
    }
    wire.living = NodeSet::only(S1);
    let (id, to) = wire.asks(put("v"));
    assert_eq!(to, S1);
    wire.transport.send(
        Micros::ZERO,
        S1.into(),
        CLIENT.into(),
        None,
        Body::Answer { id, reply: Reply::Ok(None), entry: None },
    );
    let drop_reasons: Vec<_> = wire.transport.in_flight().map(|envelope| envelope.doom).collect();
    assert_eq!((drop_reasons, wire.total_msgs()), (vec![None; 2], 0));
}

#[test]
fn hello_is_not_counted_and_names_no_leader() {
    let mut wire = Wire::new(0.0);
    wire.says(S1, S2, Some(S1));
    wire.transport.grader.greet(S3);
    assert_eq!((wire.total_msgs(), wire.transport.grader.believed_leader), (1, Some(S1)));
}

#[test]
fn the_grader_believes_the_leader_named_in_an_answer_to_a_client() {
    let mut wire = Wire::new(0.0);
    let answer = |id| Body::Answer { id: RequestId(id), reply: Reply::Redirect, entry: None };
    wire.transport.send(Micros::ZERO, S1.into(), CLIENT.into(), Some(S3), answer(1));
    assert_eq!(wire.transport.grader.believed_leader, Some(S3));
    wire.transport.send(Micros::ZERO, S1.into(), CLIENT.into(), None, answer(2));
    assert_eq!(wire.transport.grader.believed_leader, None, "FFFF");
}

#[test]
fn the_grader_ignores_the_leader_named_by_a_client() {
    let mut wire = Wire::new(0.0);
    let id = RequestId(1);
    let request = Body::Request { id, op: Rc::new(get()), header: None, way: None };
    wire.transport.send(Micros::ZERO, CLIENT.into(), S1.into(), Some(S3), request);
    assert_eq!(wire.transport.grader.believed_leader, None);
}

// Clients

#[test]
fn a_client_asks_the_believed_leader_or_else_any_living_replica() {
    let mut wire = Wire::new(0.0);
    let (id, _) = wire.asks(put("v"));
    wire.hears(id, Reply::Ok(None), Some(S3));
    for _ in 0..10 {
        assert_eq!(wire.asks(get()).1, S3);
    }
    wire.living = [S1, S2].into_iter().collect();
    let asked: NodeSet = (0..20).map(|_| wire.asks(get()).1).collect();
    assert_eq!(asked, wire.living);
}

#[test]
fn only_the_first_answer_changes_the_believed_leader() {
    let mut wire = Wire::new(0.0);
    let (id, _) = wire.asks(put("v"));
    wire.hears(id, Reply::Ok(None), Some(S3));
    wire.hears(id, Reply::Ok(None), Some(S2));
    let (next, to) = wire.asks(get());
    assert_eq!(to, S3);
    wire.hears(next, Reply::Ok(Some("v".into())), None);
    let asked: NodeSet = (0..50).map(|_| wire.asks(get()).1).collect();
    assert_eq!(asked, wire.living, "it believes in nobody");
}

#[test]
fn a_redirect_or_fail_is_retried_at_once_under_a_new_id() {
    for reply in [Reply::Redirect, Reply::Fail] {
        let mut wire = Wire::new(0.0);
        let (id, _) = wire.asks(put("v"));
        let again = wire.hears(id, reply, Some(S2));
        assert_eq!(again, [(RequestId(id.0 + 1), S2)]);
        assert_eq!(wire.counts().generated_puts, 1, "that is the same put");
        assert_eq!(wire.hears(again[0].0, Reply::Ok(None), Some(S2)), []);
        assert_eq!((wire.counts().redirects, wire.counts().ok_puts), (1, 1));
    }
}

#[test]
fn silence_is_never_retried() {
    let mut wire = Wire::new(0.0);
    wire.asks(put("v"));
    assert_eq!(wire.clients.deadline(), Micros::NEVER);
}

#[test]
fn a_get_must_return_the_last_value_acknowledged_to_its_client() {
    let mut wire = Wire::new(0.0);
    for value in ["1", "2"] {
        let (id, _) = wire.asks(put(value));
        wire.hears(id, Reply::Ok(None), None);
    }
    wire.asks(put("3"));
    for (value, incorrect) in [("2", 0), ("1", 1), ("3", 2)] {
        let (id, _) = wire.asks(get());
        wire.hears(id, Reply::Ok(Some(value.into())), None);
        assert_eq!(wire.counts().incorrect, incorrect, "{value}, where 3 is not acknowledged yet");
    }
}

#[test]
fn a_get_is_judged_by_the_puts_acknowledged_when_it_is_answered() {
    let mut wire = Wire::new(0.0);
    let (first, _) = wire.asks(put("1"));
    wire.hears(first, Reply::Ok(None), None);
    let (read, _) = wire.asks(get());
    let (second, _) = wire.asks(put("2"));
    wire.hears(second, Reply::Ok(None), None);
    // The get may well have been executed before the second put, but CS 3700 still judges it incorrect.
    wire.hears(read, Reply::Ok(Some("1".into())), None);
    assert_eq!(wire.counts().incorrect, 1);
}
