//! Every action, declared once. Its reader, writer, TypeScript type, reference and schema follow from that.
//!
//! **To add an action**, give [`Action`] or one of its payloads a variant, declare it below, and carry it out in
//! `sim/cluster`. A declaration reads:
//!
//! ```text
//! /// its description in scenarios.md
//! name_in_files { key: Argument; optional_key: Argument, other_key: Argument = default }
//!     for Anyone(22, "Its label in the editor of exercises");
//!     (one, None, last) = Variant(one, last);
//!     (one, Some(other), last) = OtherVariant(one, other, last);
//! ```
//!
//! - `arguments.rs` lists what a key can hold. If keys depend on each other, `read_by` after the braces names a
//!   function in `read.rs` that reads them together.
//! - With `for Anyone`, an exercise can allow the action. With `for PerReplica`, the editor also offers to limit it to
//!   some replicas. The number is its position in the editor.
//! - Each further line pairs the values of the keys with a variant. The reader goes from left to right, the writer
//!   from right to left, and the compiler checks that both sides cover every case.
//!
//! Then `RECORD=1 cargo test --lib reference` writes the reference, the schemas and the page's list.

use crate::json::BadInput;
use crate::kv::Op;
use crate::raft::Change::{AddLearner, AddVoter, Configure, Remove, Replace};
use crate::raft::Micros;
use crate::scenario::FaultTarget::{Follower, Leader};
use crate::scenario::{ClusterAction, Flap, HostFault, RandomFaults, RollingRestart};

use super::arguments::{self, Argument, Keys, typescript};
#[cfg(test)]
use super::declare::{Choice, Description, Key};
use super::declare::{Declared, declare};
use super::values::Joining::{Learner, Voter};
use super::values::{Asked, IfSet, Values};
use super::{Action, Cs3700Event, Handling, OperatorRequest, read as readers};

const fn ms(time: u64) -> Micros {
    Micros::from_millis(time)
}

declare! {
    /// the replica stops and loses everything that is not durable. With `"torn": true`, it stops in the middle of a
    /// disk write, and part of that write may remain
    crash { replica: Replica; torn: Flag = IfSet(false) }
        for PerReplica(1, "Crash a replica");
        (id, IfSet(false)) = Crash(id);
        (id, IfSet(true)) = CrashTorn(id);

    /// a crashed replica restarts with what is durable
    restart { replica: Replica }
        for PerReplica(2, "Restart a replica");
        (id,) = Restart(id);

    /// the replica's election timer fires
    time_out { replica: Replica }
        for PerReplica(3, "Expire an election timer");
        (id,) = TimeOut(id);

    /// all election timers fire together, after the shortest election timeout, which splits the vote (§5.2)
    align_timers {}
        for Anyone(4, "Expire all timers together");
        () = AlignTimers;

    /// election timers fire one after the other, S1 first, spread evenly between the shortest and the longest timeout
    spread_timers {}
        for Anyone(5, "Expire all timers in turn");
        () = SpreadTimers;

    /// every link to and from the replica is cut
    isolate { replica: Replica }
        for PerReplica(8, "Isolate a replica");
        (id,) = Isolate(id);

    /// links between the groups are cut, and links within them healed: `[["S1", "S2"], ["S3", "S4", "S5"]]`
    partition { groups: Groups }
        for Anyone(9, "Partition the network");
        (groups,) = Partition(groups);

    /// links are cut, each in one direction: `[["S1", "S2"]]`
    cut { links: Links }
        for PerReplica(10, "Cut individual links");
        (links,) = Cut(links);

    /// the links are healed; without `links`, all of them
    heal { ; links: Links }
        for PerReplica(11, "Heal the network");
        (Some(links),) = Heal(links);
        (None,) = HealAll;

    /// a client of a Rust test sends a command to [its own state machine](own-machine.md). The test writes this action
    /// into its links. `id` is the command's number in that test, and `command` is its text
    call { client: Client, to: Target, id: CallNumber, command: Text }
        (client, to, id, command) = Request { client, to, op: Op::Call { id, command }, way: None };

    /// a client sends a request to a replica, or to the one that it believes to be the `"leader"`. `op` is "get",
    /// "put" with `value`, "delete", or "compare_and_set" with `expect` and `value`. `read` overrides `raft.reads`
    /// for a get
    request { client: Client, to: Target, op: Op, key: Text; value: Text, expect: Text, read: Way } read_by request
        for PerReplica(12, "Send a client request");
        (client, to, Asked(op, way)) = Request { client, to, op, way };

    /// a message in flight arrives now. `message` is its number: `id` in `trace --json`
    deliver { message: Message }
        for Anyone(13, "Deliver a message now");
        (id,) = Message(id, Handling::Deliver);

    /// a message arrives later, or earlier if `by_ms` is negative
    delay { message: Message, by_ms: Delay }
        for Anyone(14, "Delay a message");
        (id, by) = Message(id, Handling::Delay(by));

    /// a message is lost
    drop { message: Message }
        for Anyone(15, "Drop a message");
        (id,) = Message(id, Handling::Drop);

    /// a copy of a message is sent
    duplicate { message: Message }
        for Anyone(16, "Duplicate a message");
        (id,) = Message(id, Handling::Duplicate);

    /// the replica replaces its applied entries with a snapshot (§7)
    compact { replica: Replica }
        for PerReplica(7, "Compact a log");
        (id,) = Compact(id);

    /// the leader transfers leadership to the replica (dissertation §3.10)
    transfer { replica: Replica; ask: Replica }
        for PerReplica(6, "Transfer leadership");
        (id, None) = Transfer(id);
        (id, Some(whom)) = Ask { whom, request: OperatorRequest::Transfer(id) };

    /// the replica joins as a learner, and becomes a voter as soon as it has caught up. With `"as": "learner"`, it
    /// stays a learner, or becomes one if it was a voter
    add { replica: Replica; as: Joining = Voter, ask: Replica }
        for Anyone(17, "Add a replica");
        (id, Voter, None) = Change(AddVoter(id));
        (id, Voter, Some(whom)) = Ask { whom, request: OperatorRequest::Change(AddVoter(id)) };
        (id, Learner, None) = Change(AddLearner(id));
        (id, Learner, Some(whom)) = Ask { whom, request: OperatorRequest::Change(AddLearner(id)) };

    /// the replica leaves the configuration
    remove { replica: Replica; ask: Replica }
        for Anyone(18, "Remove a replica");
        (id, None) = Change(Remove(id));
        (id, Some(whom)) = Ask { whom, request: OperatorRequest::Change(Remove(id)) };

    /// the replica `by` joins as a learner, and takes the place of the voter `replica` as soon as it has caught up
    replace { replica: Replica, by: Replica; ask: Replica } read_by replace
        for Anyone(19, "Replace a replica");
        (old, new, None) = Change(Replace { old, new });
        (old, new, Some(whom)) = Ask { whom, request: OperatorRequest::Change(Replace { old, new }) };

    /// exactly these replicas take part: `"voters": ["S3", "S4", "S5"], "learners": ["S2"]`
    configure { voters: Replicas; learners: Replicas, ask: Replica } read_by configure
        for Anyone(20, "Choose a whole configuration");
        (voters, learners, None) = Change(Configure { voters, learners });
        (voters, learners, Some(whom)) = Ask { whom, request: OperatorRequest::Change(Configure { voters, learners }) };

    /// these settings change, and the others stay: `"network": { "loss": 0.2 }`. `raft.resend_adapts`,
    /// `asking.sessions_kept` and `workload.course` cannot change
    tune { ; raft: RaftChanges, network: NetworkChanges, disk: DiskChanges, asking: ClientChanges,
        workload: WorkloadChanges } read_by tune
        for Anyone(21, "Change settings");
        (change,) = Tune(change);

    /// the replica that the course's grader believes to be the leader crashes
    kill_leader {}
        () = Cs3700(Cs3700Event::KillLeader);

    /// a replica crashes that the course's grader does not believe to be the leader
    kill_non_leader {}
        () = Cs3700(Cs3700Event::KillNonLeader);

    /// a majority that includes the leader, as the course's grader knows it, is cut off from the rest
    part_easy {}
        () = Cs3700(Cs3700Event::PartEasy);

    /// a random majority is cut off from the rest
    part_hard {}
        () = Cs3700(Cs3700Event::PartHard);

    /// the partition ends
    part_end {}
        () = Cs3700(Cs3700Event::PartEnd);

    /// all three keys of the [layout](#regions-and-links) are replaced, and no region is cut off anymore
    layout { ; regions: Regions, links: LinkList, election_timeout_ms_of: TimeoutsOf } read_by layout
        (layout,) = Cluster(ClusterAction::Layout(layout));

    /// a replica or a client moves to another region
    move { member: Member, to: Region }
        (member, region) = Cluster(ClusterAction::Move(member, region));

    /// the entry of `links` with these ends is replaced; without values, it is removed
    link { between: Ends; latency_ms: Latency, loss: Share } read_by link
        (link,) = Cluster(ClusterAction::Link(link));

    /// a region or a replica gets its own election timeouts; without `range_ms`, they are removed
    election_timeout { of: Site; range_ms: Timeouts }
        (site, range) = Cluster(ClusterAction::ElectionTimeout(site, range));

    /// the region is cut off from all others, together with its clients
    isolate_region { region: Region }
        (region,) = Cluster(ClusterAction::IsolateRegion(region));

    /// the region's replicas crash. Its clients keep running
    crash_region { region: Region }
        (region,) = Cluster(ClusterAction::CrashRegion(region));

    /// the region is no longer cut off, and its crashed replicas restart
    restore_region { region: Region }
        (region,) = Cluster(ClusterAction::RestoreRegion(region));

    /// the leader transfers leadership to a region or a replica. If nobody leads, an election starts there
    move_leader { to: Site }
        (site,) = Cluster(ClusterAction::MoveLeader(site));

    /// a [fault](#faults-by-role) hits the `"leader"`, a `"follower"`, `"any"` member, or a named replica
    fault { kind: Kind, target: Role; sync_ms: Sync, for_ms: Duration, every_ms: Period, within_ms: Duration }
        read_by fault
        (fault,) = Cluster(ClusterAction::Fault(fault));

    /// one link is cut and healed again and again. By default, it is between `["leader", "follower"]`, and is down and
    /// up for 1,000 ms each
    flap { ; between: Roles = [Leader, Follower], down_ms: Duration = ms(1000), up_ms: Period = ms(1000) }
        (between, down, up) = Cluster(ClusterAction::Flap(Flap { between, down, up }));

    /// each member in turn is down for `down_ms` (500), with `up_ms` (1,000) in between. With `"transfer": true`, a
    /// leader first transfers leadership, and stops one election timeout later
    rolling_restart { ; transfer: Switch = false, down_ms: Duration = ms(500), up_ms: Period = ms(1000),
        repeat: Switch = false }
        (transfer, down, up, repeat) =
            Cluster(ClusterAction::RollingRestart(RollingRestart { transfer, down, up, repeat }));

    /// crashes, isolations and cut links happen at random: on average one in `every_ms` (2,000), which lasts `for_ms`
    /// (1,000). They can overlap
    random_faults { ; every_ms: Period = RandomFaults::USUAL.every, for_ms: Duration = RandomFaults::USUAL.lasts }
        (every, lasts) = Cluster(ClusterAction::RandomFaults(RandomFaults { every, lasts }));

    /// the four kinds of fault above stop, and their pending repairs happen now. `"id": 2` stops only the second one
    /// that started
    stop_faults { ; id: FaultNumber }
        (id,) = Cluster(ClusterAction::StopFaults(id));

    /// a client stops sending the run's request with this number, counted from 0, and ignores its answers. A `"late"`
    /// one stays on its way. The program gets its error after `after_ms`.
    /// [Tests with faults](own-program.md#the-faults) write this action and the next two
    give_up { request: Request, reason: Reason; after_ms: Duration }
        (request, reason, after) = Cluster(ClusterAction::GiveUp { request, reason, after });

    /// a request's next retry comes this much later, because its message was delayed
    postpone { request: Request, by_ms: Duration }
        (request, by) = Cluster(ClusterAction::Postpone(request, by));

    /// the page shows that a client's program `"dies"`, `"pauses"` or `"is_cut_off"`. The program runs outside the
    /// simulation, so nothing else changes
    program { client: Client, event: Event; for_ms: Duration }
        (client, event, lasts) = Cluster(ClusterAction::Program(client, event, lasts));

    /// the process stops and keeps its memory; messages to it wait
    pause { replica: Replica }
        (id,) = Host(id, HostFault::Pause);

    /// a paused process resumes. It reads the waiting requests of clients first, then the messages of replicas
    resume { replica: Replica }
        (id,) = Host(id, HostFault::Resume);

    /// the replica's clock runs at `rate` from now on, where 1 is normal speed. Its wall clock jumps ahead by
    /// `jump_ms`, or back if that is negative
    clock { replica: Replica; rate: Speed, jump_ms: Delay } read_by clock
        (id, rate, jump) = Host(id, HostFault::Clock { rate, jump });

    /// the replica restarts with an empty disk
    wipe { replica: Replica }
        (id,) = Host(id, HostFault::Wipe);

    /// the stored entry at `index` is damaged, by default the last one, and the replica restarts
    corrupt { replica: Replica; index: Index }
        (id, index) = Host(id, HostFault::Corrupt { index });

    /// the replica's disk is copied, for `restore`
    backup { replica: Replica }
        (id,) = Host(id, HostFault::Backup);

    /// the replica restarts from the last copy of its disk; without a `backup`, from the disk that it had at 0 ms
    restore { replica: Replica }
        (id,) = Host(id, HostFault::Restore);

    /// a removed replica restarts with an empty disk, and waits for `add`. It needs a leader that has committed the removal
    rejoin { replica: Replica }
        (id,) = Host(id, HostFault::Rejoin);
}
