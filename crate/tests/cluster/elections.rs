//! Elections in a whole cluster (§5.2).

use raft_playground::raft::{Micros, Role, Rule, Rules, Term};
use raft_playground::sim::{NetworkSettings, Run, Scenario};

use super::trial::{Trial, s};

#[test]
fn a_cluster_of_any_size_elects_a_leader_and_keeps_it() {
    for replicas in [1, 2, 3, 4, 5, 6, 7, 21] {
        let mut trial = Trial::of(replicas);
        let leader = trial.elects();
        let term = trial.runs(100).node(leader).term();
        trial.runs(10_000);
        assert_eq!(trial.leader(), Some(leader), "of {replicas}");
        for id in trial.all() {
            assert_eq!(trial.node(id).term(), term, "{id} of {replicas} is in the leader's term");
        }
    }
}

#[test]
fn nine_seeds_in_ten_elect_a_leader_within_a_second() {
    let late = (0..100).filter(|&seed| {
        let mut trial = Trial::new(&Scenario { seed, ..Scenario::default() });
        trial.runs(1_000);
        trial.leader().is_none()
    });
    let late = late.count();
    assert!(late <= 10, "{late} of 100 clusters have no leader after a second");
}

#[test]
fn when_the_leader_crashes_another_is_elected_and_the_old_one_follows_it_on_its_return() {
    let mut trial = Trial::of(3);
    let old = trial.elects();
    let term = trial.node(old).term();
    trial.crashes(&[old]);
    let new = trial.elects();
    assert!(new != old && trial.node(new).term() > term, "{new} leads in a later term than {old}");

    let term = trial.node(new).term();
    trial.restarts(&[old]).runs(1_000);
    assert_eq!((trial.leader(), trial.node(new).term()), (Some(new), term), "a restart disturbs no one");
    assert_eq!((trial.node(old).role(), trial.node(old).leader()), (Role::Follower, Some(new)));
}

#[test]
fn a_leader_that_was_cut_off_steps_down_when_it_hears_of_a_later_term() {
    let mut trial = Trial::of(5);
    let old = trial.elects();
    trial.cuts_off(&[old]);
    let new = trial.elects_other_than(&[old]);
    trial.runs(500);
    assert_eq!(trial.node(old).role(), Role::Leader, "it does not know yet");
    trial.heals().runs(500);
    assert_eq!(trial.leader(), Some(new));
    assert_eq!((trial.node(old).role(), trial.node(old).term()), (Role::Follower, trial.node(new).term()));
}

#[test]
fn a_leader_is_elected_only_once_a_quorum_is_back() {
    for replicas in [2, 3, 4, 5, 6] {
        let mut trial = Trial::of(replicas);
        let leader = trial.elects();
        // Half of an even cluster is not a quorum either.
        let quorum = replicas / 2 + 1;
        let rest: Vec<_> = trial.others(&[leader]).split_off(usize::from(quorum) - 1);
        trial.crashes(&rest).crashes(&[leader]);
        for _ in 0..50 {
            trial.runs(100);
            let leads = trial.others(&rest).into_iter().filter(|&id| id != leader);
            let leads = leads.filter(|&id| trial.node(id).role() == Role::Leader).count();
            assert_eq!(leads, 0, "{} of {replicas} are up", quorum - 1);
        }
        trial.restarts(&[leader]);
        trial.elects();
    }
}

#[test]
fn many_elections_with_any_three_of_seven_cut_off_always_end_with_a_leader() {
    for seed in 0..5 {
        let mut trial = Trial::new(&Scenario { replicas: 7, seed, ..Scenario::default() });
        trial.elects();
        for round in 0..10 {
            let cut: Vec<_> = [0, 2, 3].map(|step| s(((seed as u8 + round + step * round) % 7) + 1)).to_vec();
            for &id in &cut {
                trial.cuts_off(&[id]);
            }
            trial.elects_other_than(&cut);
            trial.heals();
            trial.elects();
        }
    }
}

#[test]
fn terms_do_not_rise_as_long_as_the_leader_is_heard() {
    let mut trial = Trial::of(5);
    let leader = trial.elects();
    let term = trial.node(leader).term();
    for _ in 0..20 {
        trial.puts("x", "1");
        trial.runs(500);
    }
    assert_eq!(trial.node(leader).term(), term);
    assert_ne!(term, Term::ZERO);
}

/// Runs a cluster with 10 ms latency until it has a leader, and returns that term.
fn first_led_term(replicas: u8, seed: u64, rules: Rules) -> Option<u64> {
    let latency = Micros::from_millis(10);
    let network = NetworkSettings::with_latency(latency, latency);
    let mut run = Run::new(&Scenario { replicas, seed, rules, network, ..Scenario::default() }, ());
    let leads = |role| role == Role::Leader;
    run.run_until_that(Micros::from_millis(30_000), |cluster| {
        cluster.replicas().iter().any(|replica| replica.node().is_some_and(|node| leads(node.role())))
    });
    let leader = run.cluster().replicas().iter().filter_map(|replica| replica.node());
    leader.filter(|node| leads(node.role())).map(|node| node.term().0).next()
}

#[test]
fn at_most_30_percent_of_first_elections_split_the_vote() {
    let rules = Rules::default();
    let split = (0..300).filter(|&seed| first_led_term(5, seed, rules) != Some(1)).count();
    assert!(split <= 90, "{split} of 300 first elections ended without a leader");
}

#[test]
fn without_random_timeouts_votes_are_split_for_ever() {
    let rules = Rules::default();
    for replicas in [2, 3, 5] {
        let led = first_led_term(replicas, 1, rules);
        assert!(led.is_some(), "{replicas} replicas elect a leader");
        let led = first_led_term(replicas, 1, rules.without(Rule::RandomizedTimeouts));
        assert_eq!(led, None, "{replicas} replicas that always stand together");
    }
}
