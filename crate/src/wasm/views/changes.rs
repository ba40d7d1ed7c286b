//! Names the change that a configuration entry makes, briefly enough for a cell of the logs.

use crate::raft::{Configuration, Log, LogIndex, NodeSet, Payload};
use crate::sim::Cluster;

/// "add S4", "promote S4", "joint +S4 −S1". Lists the voters if the previous configuration is compacted.
pub(super) fn label(new: Configuration, log: &Log, index: LogIndex, cluster: &Cluster) -> String {
    let mut parts = Vec::new();
    let mut name = |prefix: &str, replicas: NodeSet| {
        if !replicas.is_empty() {
            parts.push(format!("{prefix}{}", replicas.names().join(",")));
        }
    };
    if !new.outgoing.is_empty() {
        name(" +", new.voters.without(new.outgoing));
        name(" −", new.outgoing.without(new.voters));
        return format!("joint{}", parts.concat());
    }
    match before(log, index, cluster) {
        Some(old) if !old.outgoing.is_empty() => name("only ", new.voters),
        Some(old) if old != new => {
            name("add ", new.voters.without(old.members()));
            name("add learner ", new.learners.without(old.members()));
            name("promote ", new.voters.within(old.learners));
            name("demote ", new.learners.within(old.voters));
            name("remove ", old.members().without(new.members()));
        }
        _ => name("voters ", new.voters),
    }
    parts.join(", ")
}

/// The configuration before the entry at `index`, if the log still tells.
fn before(log: &Log, index: LogIndex, cluster: &Cluster) -> Option<Configuration> {
    let mut earlier = index.previous();
    while let Some(entry) = log.entry(earlier) {
        if let Payload::Internal(Some(configuration)) = &entry.payload {
            return Some(**configuration);
        }
        earlier = earlier.previous();
    }
    if log.base() == LogIndex::ZERO {
        let voters = cluster.replica_config().roster.founders;
        return Some(Configuration { voters, ..Configuration::default() });
    }
    log.snapshot().filter(|snapshot| snapshot.last_index < index).map(|snapshot| snapshot.configuration)
}
