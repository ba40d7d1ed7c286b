//! How a targeted schedule builds each case of a service. See `schedules/cases.rs` for how stages work.
//!
//! The first clerk has the operation that a case is about, and the others change the store meanwhile.

use crate::engine::action::Action;
use crate::engine::client_action::{ClientAction, Verb};
use crate::raft::NodeId;
use crate::schedules::cases::Case;
use crate::schedules::targeted::{Stage, StageMoment};
use crate::sim::{self, ClientId};

use super::adapter::KvAdapter;
use super::clerks::Call;
use super::history::Operation;
use super::recovery::call;

const FIRST: ClientId = ClientId(0);
const SECOND: ClientId = ClientId(1);
const THIRD: ClientId = ClientId(2);

/// Empty for a case of Raft alone.
pub const fn stages_of(case: Case) -> &'static [Stage] {
    match case {
        Case::LostReply => LOST_REPLY,
        Case::IndexTaken => INDEX_TAKEN,
        Case::GetAtOldLeader => GET_AT_OLD_LEADER,
        Case::RetryAfterSnapshot => RETRY_AFTER_SNAPSHOT,
        Case::LateRequest => LATE_REQUEST,
        Case::StepDown => STEP_DOWN,
        Case::LongLog => LONG_LOG,
        _ => &[],
    }
}

impl StageMoment<'_> {
    fn service_has(&self, is_so: impl FnOnce(&KvAdapter) -> bool) -> bool {
        self.run.adapter_as::<KvAdapter>().is_some_and(is_so)
    }

    /// An Append shows most, so that is the write wherever there is one.
    fn writes(&mut self, clerk: ClientId, key: &str, count: u32) -> bool {
        let verb =
            if self.service_has(|kv| kv.clerks.history.has_versions) { Verb::Put } else { Verb::Append };
        let first = self.take_values(count);
        count == 0 || self.add(call(clerk, verb, key, first, count))
    }

    fn reads(&mut self, clerk: ClientId, key: &str) -> bool {
        self.add(call(clerk, Verb::Get, key, 0, 1))
    }

    /// The calls of the last stage only begin after its moment.
    fn is_done_with(&self, clerks: &[ClientId]) -> bool {
        self.waited(1) && self.service_has(|kv| clerks.iter().all(|id| kv.clerks.all[id.index()].is_idle()))
    }

    fn reaches(&mut self, client: ClientId, reaches: impl Fn(NodeId) -> bool) -> bool {
        let replicas = self.run.observer.names.all().iter().filter(|&id| reaches(id)).collect();
        self.add(Action::Client(ClientAction::Reach { client, replicas }))
    }

    /// Whether the first clerk has an open call for which this holds.
    fn has_call(&self, is_so: impl Fn(&Operation, &Call) -> bool) -> bool {
        self.service_has(|KvAdapter { clerks, .. }| {
            let mut open = clerks.open.iter().map(|id| &clerks.calls[id]).filter(|call| call.clerk == FIRST);
            open.any(|call| call.operation.is_some_and(|nth| is_so(&clerks.history.operations[nth], call)))
        })
    }

    /// Cuts the first leader off together with the first clerk.
    fn isolate_with_clerk(&mut self) -> bool {
        let old = self.targets.old;
        self.act(sim::Action::Isolate(old))
            && self.reaches(FIRST, |id| id == old)
            && self.reaches(SECOND, |id| id != old)
    }

    /// Whether these servers have snapshots that cover the first clerk's write.
    fn has_snapshots(&self, servers: &[NodeId]) -> bool {
        self.service_has(|kv| {
            let write = kv.clerks.all[FIRST.index()].current.map(|nth| &kv.clerks.history.operations[nth]);
            let index = write.and_then(|write| write.indexes.first().copied());
            servers.iter().all(|id| kv.servers.processes[id.index()].snapshot_called >= index)
        })
    }
}

const HAS_LEADER: Stage = |run| run.newest_leader().is_some();
const WARM_UP: Stage =
    |run| run.waited(20) && run.writes(FIRST, "x", 1) && run.writes(SECOND, "y", 1) && run.reads(THIRD, "y");
const CHOOSE_TARGETS: Stage = |run| {
    run.is_done_with(&[FIRST, SECOND, THIRD]) && run.newest_leader().is_some_and(|(_, id)| run.target(id))
};
const NEW_LEADER: Stage = |run| run.pick_new_leader();
const FIRST_WRITES: Stage = |run| run.writes(FIRST, "x", 1);
const FIRST_IS_DONE: Stage = |run| run.is_done_with(&[FIRST]);
const SECOND_IS_DONE: Stage = |run| run.is_done_with(&[SECOND]);
const LOSE_REPLY: Stage = |run| {
    run.has_call(|write, call| !write.indexes.is_empty() && call.has_reply) && run.reaches(FIRST, |_| false)
};
const READ_BACK: Stage = |run| run.reads(FIRST, "x");

const LOST_REPLY: &[Stage] = &[
    HAS_LEADER,
    WARM_UP,
    CHOOSE_TARGETS,
    FIRST_WRITES,
    LOSE_REPLY,
    |run| {
        let old = run.targets.old;
        // With time to hear of the commit, the next leader has applied the write before the retry comes.
        run.waited([0, 250][run.variant(2)]) && run.act(sim::Action::Crash(old))
    },
    NEW_LEADER,
    |run| run.writes(SECOND, "x", (run.variant(4) / 2) as u32),
    SECOND_IS_DONE,
    |run| run.reaches(FIRST, |_| true) && run.reach(),
    FIRST_IS_DONE,
    READ_BACK,
    FIRST_IS_DONE,
];

const INDEX_TAKEN: &[Stage] = &[
    HAS_LEADER,
    WARM_UP,
    CHOOSE_TARGETS,
    |run| run.isolate_with_clerk(),
    NEW_LEADER,
    // With many, the old leader gets a snapshot in place of the command at that index.
    |run| run.writes(SECOND, "x", 1) && run.writes(SECOND, "y", [1, 1, 30][run.variant(3)]),
    SECOND_IS_DONE,
    // The handler must not time out before the network heals.
    |run| if run.variant(2) == 0 { run.writes(FIRST, "x", 1) } else { run.reads(FIRST, "x") },
    |run| run.has_call(|_, call| call.index.is_some()) && run.reach() || run.waited(500),
    |run| run.act(sim::Action::HealAll) && run.reaches(SECOND, |_| true),
    |run| run.waited(400) && run.reaches(FIRST, |_| true) && run.writes(SECOND, "y", 1),
    |run| run.is_done_with(&[FIRST]) || run.waited(1_000),
];

const GET_AT_OLD_LEADER: &[Stage] = &[
    HAS_LEADER,
    WARM_UP,
    CHOOSE_TARGETS,
    |run| run.isolate_with_clerk(),
    NEW_LEADER,
    |run| run.writes(SECOND, "x", 1),
    SECOND_IS_DONE,
    |run| run.reads(FIRST, "x") && run.reach(),
    // Some handlers answer from the store when their time is up.
    |run| run.is_done_with(&[FIRST]) || run.waited([600, 2_500][run.variant(2)]),
];

/// Either all servers restart, or one gets the snapshot from the leader, and then is the only one that can win.
const RETRY_AFTER_SNAPSHOT: &[Stage] = &[
    HAS_LEADER,
    WARM_UP,
    CHOOSE_TARGETS,
    |run| run.variant(2) == 0 || run.act(sim::Action::Isolate(run.targets.followers[0])),
    FIRST_WRITES,
    LOSE_REPLY,
    |run| {
        let all = Vec::from_iter(
            run.targets.followers.iter().copied().skip(run.variant(2)).chain([run.targets.old]),
        );
        let has_all = run.has_snapshots(&all);
        if !has_all && run.is_done_with(&[SECOND]) {
            run.writes(SECOND, "y", 6);
        }
        has_all
    },
    SECOND_IS_DONE,
    |run| {
        let (all, old) = (run.run.observer.names.all(), run.targets.old);
        if run.variant(2) == 0 {
            all.iter().all(|id| run.restart(id))
        } else {
            run.add(Action::ConnectOnly { center: old, with: vec![run.targets.followers[0]] })
                && run.writes(SECOND, "y", 1)
        }
    },
    SECOND_IS_DONE,
    |run| {
        run.variant(2) == 0 || run.act(sim::Action::HealAll) && run.act(sim::Action::Isolate(run.targets.old))
    },
    |run| {
        let gone = (run.variant(2) == 1).then_some(run.targets.old);
        run.reaches(FIRST, |id| Some(id) != gone) && run.reach()
    },
    FIRST_IS_DONE,
    READ_BACK,
    FIRST_IS_DONE,
];

const LATE_REQUEST: &[Stage] = &[
    HAS_LEADER,
    WARM_UP,
    CHOOSE_TARGETS,
    // A stage only sees a request that a later moment sends, so another operation comes first.
    |run| {
        run.reads(FIRST, "y")
            && if run.variant(3) == 2 { run.reads(FIRST, "x") } else { run.writes(FIRST, "x", 1) }
    },
    |run| {
        let old = run.targets.old;
        run.has_call(|one, call| one.op.key == "x" && call.to == old && call.arrived.is_none())
            && run.add(Action::Client(ClientAction::HoldRequest(FIRST)))
    },
    |run| run.writes(FIRST, "x", 1) && (run.variant(2) == 0 || run.reads(FIRST, "x")),
    FIRST_IS_DONE,
    |run| run.release() && run.reach(),
    // The clerk's next request may meet the late one in the server.
    |run| run.waited([0, 0, 150, 150][run.variant(4)]) && run.reads(FIRST, "x"),
    FIRST_IS_DONE,
];

/// The followers have the entry, but the leader never hears that. It says "wrong leader" of a write that takes effect.
const STEP_DOWN: &[Stage] = &[
    HAS_LEADER,
    WARM_UP,
    CHOOSE_TARGETS,
    |run| {
        let (all, old) = (run.run.observer.names.all(), run.targets.old);
        run.act(sim::Action::Cut(all.links().filter(|link| link.1 == old).collect()))
            && run.writes(FIRST, "x", 1)
    },
    |run| run.has_call(|_, call| call.index.is_some()),
    |run| run.waited(130) && run.act(sim::Action::Isolate(run.targets.old)),
    NEW_LEADER,
    |run| run.act(sim::Action::HealAll) && run.reach(),
    |run| run.waited([400, 1_200][run.variant(2)]) && run.reads(SECOND, "y"),
    |run| run.is_done_with(&[FIRST]) || run.waited(1_000),
];

const LONG_LOG: &[Stage] = &[
    HAS_LEADER,
    |run| {
        let puts = |(clerk, key)| {
            let first = run.take_values(80);
            run.add(call(clerk, Verb::Put, key, first, 80))
        };
        [(FIRST, "x"), (SECOND, "y"), (THIRD, "z")].into_iter().all(puts)
    },
    |run| run.is_done_with(&[FIRST, SECOND, THIRD]) && run.reach(),
];
