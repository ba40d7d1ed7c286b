//! A cluster works with the smallest and the largest limits that a host can set.

use playground_raft::raft::Settings;

use super::node_rig::cluster_of;
use super::small_network::SmallNetwork;

#[test]
fn a_follower_catches_up_with_limits_of_zero_and_without_limits() {
    for (limit, is_set_at_start) in [(0, true), (0, false), (usize::MAX, true), (usize::MAX, false)] {
        let set_limits = |settings: &mut Settings| {
            settings.max_batch = limit;
            settings.window = limit;
            settings.snapshot_chunk = limit;
        };

        let leader = if is_set_at_start { cluster_of(3).settings(set_limits) } else { cluster_of(3) };
        let mut network = SmallNetwork::of([leader, cluster_of(3), cluster_of(3)]);
        if !is_set_at_start {
            network.s(1).changes(set_limits);
        }

        network.only(&[1, 2]).elect(1).ask(1, 7).settle();
        network.s(1).compacts(2);
        network.only(&[1, 2, 3]).ask(1, 8).beat(1).beat(1).beat(1);

        assert_eq!(network.s(3).restored().len(), 1, "limit {limit}");
        assert_eq!(network.s(3).commit(), 3, "limit {limit}");
    }
}
