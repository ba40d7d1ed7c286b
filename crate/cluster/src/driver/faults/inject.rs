//! Starts and ends the faults of one run. All that touches the cluster is an action, so a link replays it.

use playground_raft::raft::{Micros, NodeId};
use playground_sim::scenario::{
    Action, ClientId, ClusterAction, FaultKind, FaultTarget, GiveUpReason, Handling, ProgramEvent, RoleFault,
};
use playground_sim::sim::{Body, ClientOperation, MessageId, Reply};

use crate::driver::Driver;
use crate::executor::TaskId;
use crate::faults::{Hit, Kind, Placed, RECOVERY_MS};

use super::{Cut, ERROR_MS, Ending, Planned};

impl Driver {
    /// Starts and ends the faults whose moment has come. This runs between events, while no task does.
    pub(crate) fn advance_faults(&self) {
        let faults = &self.faults;

        if !faults.planned.borrow().is_empty() {
            for planned in faults.planned.take() {
                if self.operation(planned.request, ClientOperation::is_awaited)
                    && self.try_fault(planned).is_none()
                {
                    faults.planned.borrow_mut().push(planned);
                }
            }
        }

        while faults.next_ending() <= self.now() {
            let (_, ending) = faults.endings.borrow_mut().remove(0);
            self.end_fault(ending);
        }
    }

    fn end_fault(&self, ending: Ending) {
        match ending {
            Ending::FailRequest(request) => self.waits.fail_request(request, self.now()),
            Ending::Resume { client } => self.executor.resume(client),
            Ending::Restart(task) => self.executor.restart(task),
        }
    }

    /// `None` if the fault's moment has not come.
    fn try_fault(&self, planned: Planned) -> Option<()> {
        let Planned { fault, client, request, is_part_of_cut } = planned;
        let Placed { kind, ms, .. } = fault;

        let message = match kind {
            Kind::LoseAnswer | Kind::DieAfter => self.success_in_flight(request)?,
            _ => self.request_in_flight(request)?,
        };

        let counts_from = match kind {
            Kind::Late => self.arrival_of(message)?.after(Micros::from_millis(ERROR_MS)),
            Kind::Slow => self.arrival_of(message)?,
            _ => self.now(),
        };

        let mut replica = None;
        let mut error_ms = 0;
        match kind {
            Kind::LoseRequest => error_ms = self.lose(message, request, GiveUpReason::Lost, ms)?,
            Kind::LoseAnswer => error_ms = self.lose(message, request, GiveUpReason::AnswerLost, ms)?,
            Kind::Late => {
                self.delay(message, request, ERROR_MS + ms)?;
                self.fail_request(request, GiveUpReason::Late, ERROR_MS);
            }
            Kind::Slow => self.delay(message, request, ms)?,
            Kind::Pause => {
                self.note_program(client, ProgramEvent::Pauses, Some(ms));
                self.executor.pause(client);
                self.end_after(ms, Ending::Resume { client });
            }
            Kind::CutOff => {
                let cut = Cut { since: self.now(), until: self.after(ms) };
                self.lose(message, request, GiveUpReason::Lost, cut.error_ms(self.now()))?;
                self.note_program(client, ProgramEvent::IsCutOff, Some(ms));
                self.faults.cuts.borrow_mut().insert(client, cut);
            }
            Kind::DieBefore => self.kill(message, planned, GiveUpReason::NotSent)?,
            Kind::DieAfter => self.kill(message, planned, GiveUpReason::AnswerLost)?,
            // The test has taken over the replicas.
            _ if self.faults.test_actions.get() > 0 => return Some(()),
            // Two of these at once could leave no majority for too long.
            _ if self.now() < self.faults.replica_hit_until.get() => return Some(()),
            Kind::CrashLeader | Kind::IsolateLeader | Kind::IsolateFollower => {
                replica = Some(self.hit_replica(kind, ms)?);
            }
        }

        let needs_recovery = kind.hits_replica() || matches!(kind, Kind::Late | Kind::Slow);
        let over_at = self.after(if needs_recovery { ms + RECOVERY_MS } else { ms });
        self.faults.over_at.set(self.faults.over_at.get().max(over_at));

        if !is_part_of_cut {
            let (op, asked) = self.operation(request, |operation| (operation.op.clone(), operation.asked));
            let hit = Hit { fault, client, request, op, asked, counts_from, replica, error_ms };
            self.faults.hits.borrow_mut().push(hit);
        }
        Some(())
    }

    /// Drops a request or its answer for good. Returns after how many milliseconds the program gets its error.
    fn lose(&self, message: MessageId, request: usize, reason: GiveUpReason, ms: u64) -> Option<u64> {
        self.drop_message(message)?;
        Some(self.fail_request(request, reason, ms))
    }

    /// Lets a request give an error after `ms`, or at the program's own timeout. Returns the shorter time.
    fn fail_request(&self, request: usize, reason: GiveUpReason, ms: u64) -> u64 {
        let timeout = self.waits.deadline_of(request).unwrap_or(Micros::NEVER);
        let ms = ms.min(timeout.0.saturating_sub(self.now().0).div_ceil(1000)).max(1);

        self.give_up_request(request, reason, Some(ms));
        self.end_after(ms, Ending::FailRequest(request));
        ms
    }

    fn delay(&self, message: MessageId, request: usize, ms: u64) -> Option<()> {
        let by = Micros::from_millis(ms);
        self.inject(Action::Message(message, Handling::Delay(by.0.cast_signed())))?;
        self.inject(Action::Cluster(ClusterAction::Postpone(request, by)));
        Some(())
    }

    fn kill(&self, message: MessageId, planned: Planned, reason: GiveUpReason) -> Option<()> {
        let (task, ms) = (planned.fault.place.source.task, planned.fault.ms);

        // A task that has returned does not die, although one of its requests may still be open.
        if !self.executor.is_running(task) {
            return None;
        }

        // Nor does it die before a request if it has already sent a later one.
        if reason == GiveUpReason::NotSent && self.executor.newest_request(task) != Some(planned.request) {
            return None;
        }

        self.drop_message(message)?;
        self.give_up_request(planned.request, reason, None);

        self.executor.kill(task);
        self.note_death(task, Some(ms));
        self.end_after(ms, Ending::Restart(task));
        Some(())
    }

    /// `None` while nobody leads.
    fn hit_replica(&self, kind: Kind, ms: u64) -> Option<NodeId> {
        let leader = self.cluster().newest_leader()?.id();
        let replica = match kind {
            Kind::IsolateFollower => {
                let cluster = self.cluster();
                let mut nodes = cluster.replicas().iter().filter_map(|replica| replica.node());
                nodes.find(|node| node.id() != leader && !node.is_outside())?.id()
            }
            _ => leader,
        };

        self.inject(Action::Cluster(ClusterAction::Fault(RoleFault {
            kind: if kind == Kind::CrashLeader { FaultKind::Crash } else { FaultKind::Isolate },
            target: FaultTarget::Replica(replica),
            lasts: Some(Micros::from_millis(ms)),
            every: None,
            within: None,
        })));
        self.faults.replica_hit_until.set(self.after(ms + RECOVERY_MS));
        Some(replica)
    }

    pub(crate) fn has_open_request(&self, task: TaskId) -> bool {
        self.executor
            .requests_of(task)
            .into_iter()
            .any(|request| self.operation(request, ClientOperation::is_open))
    }

    /// A task has died or was crashed, so it sends nothing again. With a duration, it restarts after that.
    pub(crate) fn note_death(&self, task: TaskId, for_ms: Option<u64>) {
        for request in self.executor.requests_of(task) {
            if self.operation(request, ClientOperation::is_open) {
                self.give_up_request(request, GiveUpReason::Crash, None);
            }
        }
        self.note_program(self.executor.name(task).client, ProgramEvent::Dies, for_ms);
    }

    fn drop_message(&self, message: MessageId) -> Option<()> {
        self.inject(Action::Message(message, Handling::Drop))
    }

    fn give_up_request(&self, request: usize, reason: GiveUpReason, after_ms: Option<u64>) {
        let after = after_ms.map(Micros::from_millis);
        self.inject(Action::Cluster(ClusterAction::GiveUp { request, reason, after }));
    }

    fn note_program(&self, client: ClientId, event: ProgramEvent, for_ms: Option<u64>) {
        self.inject(Action::Cluster(ClusterAction::Program(client, event, for_ms.map(Micros::from_millis))));
    }

    /// `None` if it is too late, for example because the message arrives in this very microsecond.
    fn inject(&self, action: Action) -> Option<()> {
        if self.is_over() {
            return None;
        }
        self.act(action).ok().map(|_| ())
    }

    fn end_after(&self, ms: u64, ending: Ending) {
        let (at, mut endings) = (self.after(ms), self.faults.endings.borrow_mut());
        let position = endings.partition_point(|&(other, _)| other <= at);
        endings.insert(position, (at, ending));
    }

    fn arrival_of(&self, message: MessageId) -> Option<Micros> {
        let cluster = self.cluster();
        let transport = cluster.transport();
        Some(transport.envelope(transport.slot_of(message)?)?.arrives)
    }

    /// After a retry, an earlier copy may still take effect, so losing this one would not lose the request.
    fn request_in_flight(&self, request: usize) -> Option<MessageId> {
        let cluster = self.cluster();
        let operation = cluster.clients().history().get(request).filter(|one| !one.has_timed_out())?;

        let message = operation.last_message();
        cluster.transport().slot_of(message).map(|_| message)
    }

    /// A compare-and-set that found another value has no such answer. To its program, that is like a lost request.
    fn success_in_flight(&self, request: usize) -> Option<MessageId> {
        let cluster = self.cluster();
        let is_success = |body: &Body| match body {
            Body::Answer { id, reply: Reply::Ok(_), .. } => {
                cluster.clients().history_index(*id) == Some(request)
            }
            _ => false,
        };
        cluster
            .transport()
            .in_flight()
            .find(|envelope| is_success(&envelope.body))
            .map(|envelope| envelope.id)
    }
}
