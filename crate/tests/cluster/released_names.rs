//! Programs that use the names of earlier releases still compile, and get the same results.

use raft_playground::check::linearizability;
use raft_playground::grader::{Blow, Books, Grader, Mishap, Strikes, Wish, wish};
use raft_playground::raft::{Micros, NodeId, NodeSet};
use raft_playground::sim::{Clients, CourseEvent, Errand, Handling, MessageId, Network, Scenario};
use raft_playground::{course, exercise, kv, sim};

#[test]
fn old_names_of_the_grader_work() {
    let mut books = Books::default();
    books.bury(Micros(5));
    assert_eq!(books.mishaps(), [(Micros(5), Mishap::Died)]);

    let all = NodeSet::first(3);
    let healed = Blow { strikes: Strikes::Nobody, resets_beliefs: false };
    assert_eq!(Grader::new(1).strike(CourseEvent::PartEnd, all, all), Some(healed));

    let [mut random, mut keys] = [1, 2].map(oorandom::Rand32::new);
    let Wish { in_place_of_get, .. } = wish(&mut random, &mut keys, 1.0, &[]);
    assert!(in_place_of_get);
}

#[test]
fn old_names_of_the_simulation_work() {
    let network = || Network::new(Scenario::default().network, 1);
    let (from, to) = (NodeId(0).into(), NodeId(1).into());
    assert_eq!(network().fate(Micros(0), from, to), network().delivery(Micros(0), from, to));
    let _ = Errand { message: MessageId(1), handling: Handling::Drop };
    let _ = Clients::run_out_of_patience;
}

#[test]
fn old_names_of_types_and_methods_of_the_cluster_compile() {
    let _: fn(&mut Clients, &mut sim::Counter<'_>) = Clients::retry_overdue;
    let _: fn(&mut sim::Replica, &mut sim::Surroundings<'_>) = sim::Replica::crash;
    let _ = (sim::Cluster::strike, sim::Cluster::at_work_on, sim::Cluster::ends_with, sim::Cluster::ends_at);
    let _ = (sim::Disk::hold_up, sim::Body::gives_back, sim::Post::put_away, sim::Generator::to_come);
    let _ = (sim::Inbox::ask, sim::Inbox::hear, kv::Digest::take_in, kv::LastRead::command);
    assert_eq!(sim::settings::Kept::value(true), sim::settings::Value::Flag(true));
}

#[test]
fn old_names_of_outputs_and_verdicts_work() {
    let orders = course::Orders::default();
    let letters: Vec<course::Letter> = orders.letters;
    assert!(letters.is_empty());
    let _: fn(course::Report) -> course::Verdict = |report| report.verdict;
    assert_eq!(exercise::Verdict::Solved, exercise::HandInVerdict::Solved);
    assert!(exercise::answer("", &mut None::<exercise::Kept>).is_err());
    assert_eq!(linearizability::Verdict::Unknown.name(), "unknown");
}
