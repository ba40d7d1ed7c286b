//! The members that the cluster was asked for, and why a change did not happen.

use serde::Serialize;
use tsify::{Ts, Tsify};
use wasm_bindgen::prelude::*;

use crate::raft::{Change, Event, Micros};
use crate::sim::{Record, RecordKind, describe};
use crate::wasm::bridge::convert::shown;
use crate::wasm::run::look::LOOK_BACK;
use crate::wasm::run::simulation::Simulation;

/// The members once the change that is under way has finished. Sets of replicas have a bit for each.
#[derive(Serialize, Tsify)]
#[serde(rename_all = "camelCase")]
pub struct MemberGoalView {
    voters: u32,
    learners: u32,
    /// Whether a leader is still working on a change, or the next one will be asked for it.
    is_pending: bool,
    /// Whether these voters are committed, and nothing is under way.
    is_settled: bool,
    /// Whether there is a leader that has committed an entry of its term.
    has_ready_leader: bool,
    /// Whether the leader's last configuration is not committed yet, so that it would refuse another.
    is_leader_busy: bool,
}

#[wasm_bindgen]
impl Simulation {
    /// The members that the cluster is heading for.
    ///
    /// # Errors
    /// Only if JavaScript is out of memory.
    pub fn member_goal(&self) -> Result<Ts<MemberGoalView>, JsValue> {
        let cluster = self.cluster();
        let pending =
            cluster.waiting_change().or(cluster.unfinished_change()).or_else(|| self.leaders_change());
        let newest = cluster.newest_configuration();
        let goal = pending.map_or(newest, |change| change.of(newest));

        shown(&MemberGoalView {
            voters: goal.voters.0,
            learners: goal.learners.without(goal.voters).0,
            is_pending: pending.is_some(),
            is_settled: pending.is_none() && cluster.has_committed_voters(goal.voters),
            has_ready_leader: cluster.newest_leader().is_some_and(|leader| {
                let log = cluster.replicas()[leader.id().index()].log();
                log.term_at(leader.commit_index()) == Some(leader.term())
            }),
            is_leader_busy: cluster
                .newest_leader()
                .is_some_and(|leader| leader.configured_at() > leader.commit_index()),
        })
    }

    /// Why the last change of members was refused or given up, if it was. Looks at the events from number `from` on.
    #[must_use]
    pub fn change_failure(&self, from: usize) -> Option<String> {
        let asked_at = self.trace.get(from).map_or(Micros::ZERO, |record| record.at);

        let verdict = self.recent_records(from).find(|record| match record.kind {
            RecordKind::Node(
                Event::ChangeBegun { .. } | Event::ChangeRefused { .. } | Event::ChangeGivenUp { .. },
            )
            | RecordKind::NobodyLeads
            | RecordKind::AskedWhileDown => true,
            // A leader that hands over also refuses the commands of clients with this event.
            RecordKind::Node(Event::ProposalRefused { .. }) => record.at == asked_at,
            _ => false,
        })?;

        let has_begun = matches!(verdict.kind, RecordKind::Node(Event::ChangeBegun { .. }));
        (!has_begun).then(|| describe(&verdict, self.cluster()))
    }
}

impl Simulation {
    /// The change for which the leader is catching up new voters. No later leader repeats one that named its leader.
    fn leaders_change(&self) -> Option<Change> {
        let leader = self.cluster().newest_leader().filter(|leader| leader.is_waiting_for_catch_up())?;

        self.recent_records(0).find_map(|record| match record.kind {
            RecordKind::Node(Event::ChangeBegun { voters, learners })
                if record.subject == Some(leader.id().into()) =>
            {
                Some(Change::Configure { voters, learners })
            }
            _ => None,
        })
    }

    /// The newest first.
    fn recent_records(&self, from: usize) -> impl Iterator<Item = Record> {
        (from..self.trace.len()).rev().take(LOOK_BACK).filter_map(|number| self.trace.get(number))
    }
}
