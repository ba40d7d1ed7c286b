use crate::engine::message::Message;
use crate::engine::rpc::{Command, Rpc, RpcKind};
use crate::rules::bugs;
use crate::rules::stalls::heartbeats::HeartbeatWatch;
use crate::rules::stalls::uncommitted;

use super::*;

/// B removes an entry that it has acknowledged. Returns how many bugs that makes together with the later finding.
fn bugs_after_removal(is_repaired: bool, later: Finding) -> usize {
    let mut cluster = Cluster::of(3).given([(A, leader(1, "1a 1b")), (B, follower(1, "1a 1b"))]);
    cluster.see(B, Observation::Acknowledged { entries: 2 });
    let removal = cluster.step(B, Some(follower(1, "1a")), Vec::new()).remove(0);
    if is_repaired {
        cluster.set(B, follower(1, "1a 1b"));
    }
    let mut all = Vec::new();
    bugs::add(&mut all, removal);
    bugs::add(&mut all, cluster.monitor.explain(later));
    all.len()
}

#[test]
fn a_broken_rule_explains_a_stall_or_a_failure_only_while_its_damage_lasts() {
    let at = Micros::from_millis(20_000);
    let stall = || {
        Finding::of_cluster(
            at,
            Kind::NeverServed { title: Title::Agreement, faults_end: Micros::ZERO, why: None },
        )
    };
    let failure = |id: NodeId| Finding::new(at, id, Kind::Failed { text: String::new(), cause: None }, None);
    for later in [stall(), failure(B), failure(A)] {
        assert_eq!(bugs_after_removal(false, later.clone()), 1, "{later:?}");
        assert_eq!(bugs_after_removal(true, later.clone()), 2, "{later:?}");
    }
    assert_eq!(bugs_after_removal(false, failure(C)), 2);
}

/// B acknowledges commands for ten seconds, and gets the leader's uncommitted entry after `repair_ms`.
fn is_accused_of_not_committing(repair_ms: u32) -> bool {
    let committed = |state: State| State { commit: 1, ..state };
    let mut cluster = Cluster::of(3).given([
        (B, follower(1, "1a")),
        (A, committed(leader(1, "1a"))),
        (A, committed(leader(2, "1a 1b 2c"))),
    ]);
    let acknowledgement = Rpc {
        kind: RpcKind::AppendEntries,
        is_response: true,
        term: Some(2),
        accepted: Some(true),
        last_command: Some(Command::numbered(1)),
        ..Rpc::default()
    };
    for ms in (100..=10_000).step_by(100) {
        if ms == repair_ms {
            cluster.now = 1_000 * ms;
            cluster.set(B, follower(2, "1a 1b 2c"));
        }
        cluster.monitor.trail.take_arrival(Micros::from_millis(ms.into()), B, A, &acknowledgement);
    }
    uncommitted::check(&cluster.monitor, Micros::from_millis(10_000)).is_some()
}

#[test]
fn a_leader_has_time_to_commit_from_when_a_follower_holds_the_entry() {
    assert!(is_accused_of_not_committing(100));
    assert!(!is_accused_of_not_committing(9_900));
}

/// In each of twenty terms, B accepts a heartbeat and starts an election `wait_ms` later.
fn finds_needless_elections(wait_ms: u64, loses_heartbeat: bool) -> bool {
    let mut watch = HeartbeatWatch::new(3);
    (1..=20).any(|term: i64| {
        let mut send = |ms: u64, from: NodeId, kind: RpcKind, is_response: bool| {
            let rpc = Rpc { kind, is_response, term: Some(term), ..Rpc::default() };
            let receivers = vec![if from == A { B } else { A }.into()];
            let at = Micros::from_millis(1_000 * term.unsigned_abs() + ms);
            watch.take(at, from, &Message { rpc, receivers, ..Message::new("rpc", "{}") })
        };
        send(0, B, RpcKind::AppendEntries, true);
        if loses_heartbeat {
            send(20, A, RpcKind::AppendEntries, false);
        }
        send(wait_ms, B, RpcKind::RequestVote, false)
    })
}

#[test]
fn an_election_is_needless_only_right_after_a_heartbeat_and_without_a_lost_one() {
    assert!(finds_needless_elections(90, false));
    assert!(!finds_needless_elections(90, true));
    assert!(!finds_needless_elections(150, false));
}
