//! Every setting of a run, declared once.
//!
//! Scenario files, changes during a run and their descriptions, the settings panel, the TypeScript types, the JSON Schema
//! and the table in `web/docs/scenarios.md` are derived from the rows below. **To add a setting**, give it a field in
//! the struct of its section, and a row here. A row reads:
//!
//! ```text
//! /// description in scenarios.md
//! key_in_files IfChanged Kind(limits) at (where.it.is.stored) => field_of_change: Type, "Label in the panel", GROUP;
//! ```
//!
//! Without `=> …` it cannot change during a run, and the panel does not show it. With `IfChanged` the key is only written
//! if its value is not the default, so files without the setting stay the same. Finally, run
//! `RECORD=1 cargo test --lib reference`, which writes the table and the schema.

#[macro_use]
mod declare;
mod storage;
mod value;
mod write;

use crate::raft::{Micros, NodeId, ReadWay};

pub use storage::{Places, Values};
pub(crate) use storage::{SettingStructs, rate_and_gets};
pub use value::{Kind, Place, Row, SettingType, Value, Words, Written};
pub(crate) use write::{changed_sections, section};

/// Milliseconds in µs.
const fn ms(time: u32) -> u32 {
    time * 1_000
}

/// The groups of the settings panel in order, and the workload, which is in the client panel.
pub const GROUPS: [Words; 7] = [NETWORK, TIMERS, DISK, ELECTIONS, READS, SNAPSHOTS, WORKLOAD];

const NETWORK: Words = Words::of("Network");
const TIMERS: Words = Words::of("Timers and replication");
const DISK: Words = Words::of("Disk");
const ELECTIONS: Words = Words::of("Elections");
const READS: Words = Words::of("Reads and clients");
const SNAPSHOTS: Words = Words::of("Snapshots");
const WORKLOAD: Words = Words::of("Workload");

declare! {
    /// Timing and batching of every replica.
    raft RaftSettings {
        /// the shortest and the longest election timeout; each one is drawn from this range (§5.2)
        election_timeout_ms Always Range(ms(1), ms(600_000))
            at (raft.election_timeout_least, raft.election_timeout_most)
            => election_timeout: (Micros, Micros), "Election timeout", TIMERS;

        /// the interval between heartbeats
        heartbeat_ms Always Time(ms(1), ms(600_000)) at (raft.heartbeat)
            => heartbeat: Micros, "Heartbeat interval", TIMERS;

        /// the maximum number of entries in one AppendEntries; fewer if commands are long
        max_batch Always Whole(1, 10_000) at (raft.max_batch)
            => max_batch: usize, "Max entries per AppendEntries", TIMERS;

        /// the maximum number of AppendEntries with entries in flight to each follower
        window Always Whole(1, 1_000) at (raft.window)
            => window: usize, "Max in-flight AppendEntries per follower", TIMERS;

        /// how long a leader waits for an answer before it resends entries, and a candidate before it resends its
        /// requests. With 0, they wait for the next heartbeat or election
        resend_ms Always Time(ms(0), ms(600_000)) at (raft.resend)
            => resend: Micros, "Resend unanswered messages after", TIMERS.zero("a heartbeat");

        /// whether a leader waits at least twice as long as a follower recently took to answer, if that is more than
        /// `resend_ms`. An answer is not measured if the leader had to ask about large entries, so with large
        /// commands, `resend_ms` should exceed the usual round trip
        resend_adapts IfChanged Flag at (raft.resend_adapts);

        /// whether a leader first sends new entries to only enough followers for a quorum. The others get them with
        /// the next heartbeat or, if `commit_at_once` is on, once they commit
        thrifty Always Flag at (raft.thrifty)
            => thrifty: bool, "Send new entries to a quorum first", TIMERS;

        /// whether a leader sends a new commit index at once instead of with the next entries or heartbeat
        commit_at_once Always Flag at (raft.commit_at_once)
            => commit_at_once: bool, "Announce commits at once", TIMERS;

        /// whether a new leader appends a no-op, which commits the entries of earlier terms (§5.4.2, §8)
        no_op Always Flag at (raft.no_op) => no_op: bool, "A new leader writes a no-op", TIMERS;

        /// whether a replica asks if it would win before it starts a term (dissertation §9.6)
        pre_vote Always Flag at (raft.pre_vote)
            => pre_vote: bool, "PreVote", ELECTIONS.note(
                "A replica asks whether it could win before it starts a term (dissertation §9.6). \
                 Replicas also ignore candidates while they hear a leader."
            );

        /// whether a leader steps down if no quorum answers it (dissertation §6.2)
        check_quorum Always Flag at (raft.check_quorum)
            => check_quorum: bool, "CheckQuorum", ELECTIONS.note(
                "A leader that hears from no quorum for an election timeout steps down (dissertation §6.2). \
                 Replicas also ignore candidates while they hear a leader."
            );

        /// the number of applied entries after which a replica compacts its log (§7). With 0, it never does
        snapshot_threshold Always Whole(0, 1_000_000) at (raft.snapshot_threshold)
            => snapshot_threshold: u64, "Entries between snapshots", SNAPSHOTS.zero("none");

        /// the maximum number of bytes of a snapshot in one message
        snapshot_chunk Always Whole(1, 1_000_000) at (raft.snapshot_chunk)
            => snapshot_chunk: usize, "Snapshot chunk size", SNAPSHOTS.unit("bytes");

        /// how gets are answered: through the log, by "read_index" or by "lease" (dissertation §6.4)
        reads Always Way at (raft.reads) => reads: ReadWay, "A get is answered", READS;
    }

    /// The network between replicas.
    network NetworkSettings {
        // A message takes at least a microsecond, so that time always advances.
        /// the shortest and the longest time that a message takes, one way
        latency_ms Always Range(1, ms(60_000)) at (network.latency_min, network.latency_max)
            => latency: (Micros, Micros), "One-way latency", NETWORK;

        /// the share of messages between replicas that are lost, 0 to 1
        loss Always Share at (network.loss) => loss: f64, "Loss", NETWORK;

        /// the share of messages between replicas that arrive twice, 0 to 1
        duplication Always Share at (network.duplication) => duplication: f64, "Duplication", NETWORK;

        /// whether the messages on each link arrive in the order in which they were sent, as with TCP. Unlike with
        /// TCP, a lost message stays lost
        ordered IfChanged Flag at (network.ordered)
            => ordered: bool, "Links keep order", NETWORK.note(
                "As with TCP, a message never overtakes an earlier one on the same link."
            );
    }

    /// The disks of the replicas.
    disk DiskSettings {
        /// how long a write takes to become durable
        sync_ms Always Time(ms(0), ms(10_000)) at (sync) => sync: Micros, "A write is durable after", DISK;

        /// a different `sync_ms` for individual replicas: `{ "S3": 40 }`
        sync_ms_of Always Disks at ();

        /// whether a replica does nothing else while it writes
        blocks IfChanged Flag at (sync_blocks)
            => sync_blocks: bool, "A replica waits for its disk", DISK.note(
                "While it writes, it reads no messages and sends no heartbeats, like a single-threaded server (§5.6)."
            );
    }

    /// How clients send requests.
    asking ClientSettings {
        /// how long a client waits for an answer before it retries. The time doubles with each try. With 0, it never
        /// retries
        retry_ms Always Time(ms(0), ms(600_000)) at (client_settings.retry)
            => retry: Micros, "Clients retry after", READS.zero("never");

        /// whether clients open sessions, in which a repeated command takes effect only once (§8)
        sessions Always Flag at (client_settings.sessions)
            => sessions: bool, "Sessions", READS.note(
                "Within a session, a retried command takes effect only once (§8)."
            );

        /// the maximum number of open sessions in the store
        sessions_kept Always Whole(1, 1_000) at (client_settings.sessions_kept);
    }

    /// The requests that clients send on their own.
    workload WorkloadSettings {
        /// the number of requests per second from all clients together
        rate Always Rate(10_000) at (rate) => rate: f64, "Requests", WORKLOAD.unit("per second");

        /// the share of the requests that are gets, 0 to 1. The others are puts
        gets Always Share at (gets) => gets: f64, "Share of gets", WORKLOAD;
    }
}

/// The row indexes of the settings in one section of a scenario.
pub(crate) fn of_section(section: &str) -> impl Iterator<Item = usize> {
    (0..COUNT).filter(move |&nth| ROWS[nth].section == section)
}

/// Whether a setting can change during a run, by its index in [`ROWS`].
#[must_use]
pub fn can_change(nth: usize) -> bool {
    !WORDS[nth].label.is_empty()
}

/// The indexes in [`ROWS`] of the settings that can change, as the page orders them.
pub fn in_page_order() -> impl Iterator<Item = usize> {
    let of = |group: &'static Words| (0..COUNT).filter(move |&nth| WORDS[nth].group == group.group);
    GROUPS.iter().flat_map(of)
}
