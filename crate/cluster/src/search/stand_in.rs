//! To its clients, one replica is the same store as five. It sends no heartbeats, so time that passes costs nothing.

use playground_raft::raft::{self, Micros, NodeId, ReadWay};
use playground_sim::scenario::{Address, NetworkSettings, Scenario, Site};

/// The one replica that can stand in for this cluster. `None` if the test has a setting that is about its replicas.
pub(super) fn stand_in_for(own: &Scenario) -> Option<Scenario> {
    let usual = Scenario::default();
    let NetworkSettings { latency_min, latency_max, ordered, .. } = own.network;
    let raft::Settings { snapshot_threshold, .. } = own.raft;

    let with_usual_replicas = Scenario {
        title: own.title.clone(),
        replicas: own.replicas,
        clients: own.clients,
        seed: own.seed,
        raft: raft::Settings { snapshot_threshold, ..usual.raft },
        network: NetworkSettings { latency_min, latency_max, ordered, ..usual.network },
        client_settings: own.client_settings,
        start_with_sessions: own.start_with_sessions,
        revision: own.revision,
        end: own.end,
        ..usual
    };
    if own.replicas == 1 || *own != with_usual_replicas {
        return None;
    }

    // A request takes as long as before, although the leader asks no follower.
    let doubled = |latency: Micros| Micros(latency.0 * 2);
    Some(Scenario {
        replicas: 1,
        first_leader: Some(Site::Member(Address::Replica(NodeId(0)))),
        network: NetworkSettings {
            latency_min: doubled(latency_min),
            latency_max: doubled(latency_max),
            ..own.network
        },
        // This replica never restarts, and has nobody to ask before a get.
        raft: raft::Settings { snapshot_threshold: 0, reads: ReadWay::ReadIndex, ..own.raft },
        ..with_usual_replicas
    })
}
