//! Sustained faults: committed entries survive, and the cluster agrees afterwards (§5.4).

use oorandom::Rand32;

use raft_playground::raft::{Micros, Node, NodeId, Role};
use raft_playground::sim::{Action, NetworkSettings, Reply, Scenario};

use super::trial::{Trial, put};

/// Five replicas whose messages are lost, repeated, and overtake each other.
fn over_a_bad_network(seed: u64) -> Trial {
    let network = NetworkSettings {
        loss: 0.1,
        duplication: 0.1,
        ..NetworkSettings::with_latency(Micros::from_millis(1), Micros::from_millis(60))
    };
    Trial::new(&Scenario { clients: 2, seed, network, ..Scenario::default() })
}

fn leaders(trial: &Trial) -> Vec<NodeId> {
    let nodes = trial.cluster().replicas().iter().filter_map(|replica| replica.node());
    nodes.filter(|node| node.role() == Role::Leader).map(Node::id).collect()
}

/// Restarts all replicas and checks that they converge.
fn assert_comes_to_agree(trial: &mut Trial, seed: u64) {
    trial.heals();
    let all = trial.all();
    trial.restarts(&all).runs(5_000);
    let leader = trial.elects();
    let agreed = trial.runs_until(20_000, |cluster| {
        let last = cluster.replicas()[leader.index()].log().last_index();
        cluster.replicas().iter().all(|replica| replica.applied() == last)
    });
    assert!(agreed, "seed {seed}: the logs still differ");
    trial.assert_agreement();
}

#[test]
fn repeated_figure_8_under_loss_and_reordering_loses_no_commit() {
    // §5.4.2: leaders crash before their entry has spread, and come back to lead again.
    for seed in 0..10 {
        let mut trial = over_a_bad_network(seed);
        let mut random = Rand32::new(seed);
        let mut away: Vec<NodeId> = Vec::new();
        let mut gone = 0;
        for round in 0..1_000 {
            for leader in leaders(&trial) {
                trial.proposes(leader, &put("x", &round.to_string()));
                if random.rand_range(0..2) == 0 {
                    trial.crashes(&[leader]);
                    away.push(leader);
                    gone += 1;
                }
            }
            // Most often too short for an entry to reach a majority, now and then long enough for an election.
            let long = random.rand_range(0..10) == 0;
            trial.runs(u64::from(random.rand_range(0..if long { 500 } else { 15 })));
            if away.len() > 2 {
                trial.restarts(&[away.remove(0)]);
            }
        }
        assert!(gone >= 10, "seed {seed}: only {gone} leaders were lost");
        assert_comes_to_agree(&mut trial, seed);
    }
}

#[test]
fn acknowledged_writes_survive_while_replicas_come_and_go() {
    // §5.1, §5.4.
    for seed in 0..10 {
        let mut trial = over_a_bad_network(seed);
        let mut random = Rand32::new(seed);
        let mut asked = Vec::new();
        for round in 0..200 {
            asked.push(trial.asks(put(&format!("k{round}"), "v")));
            let mut someone = || NodeId(random.rand_range(0..5) as u8);
            let (one, other) = (someone(), someone());
            match random.rand_range(0..12) {
                0 => trial.does(Action::Crash(one)),
                1..=2 => trial.does(Action::Restart(one)),
                3 if one != other => trial.does(Action::Cut(vec![(one, other)])),
                4..=5 => trial.heals(),
                6 => trial.does(Action::Transfer(one)),
                _ => &mut trial,
            };
            trial.runs(u64::from(random.rand_range(0..60)));
        }
        assert_comes_to_agree(&mut trial, seed);
        let store = trial.store(NodeId(0));
        let done: Vec<_> =
            (0..200).filter(|&round| trial.answer(asked[round]) == Some(Reply::Ok(None))).collect();
        assert!(done.len() >= 50, "seed {seed}: only {} puts were done", done.len());
        for round in done {
            let pair = (format!("k{round}"), "v".to_owned());
            assert!(store.contains(&pair), "seed {seed}: k{round} is lost");
        }
    }
}
