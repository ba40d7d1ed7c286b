//! Questions about a run's transcript that several causes and milestones ask.

use crate::observe::history::{History, Operation};
use crate::protocols::cs3700::adapter::Cs3700Adapter;
use crate::protocols::cs3700::transcript::{Attempt, Input, MessageRecord, Purpose, Transcript};
use crate::raft::{Micros, NodeId};
use crate::run::Run;
use crate::show::facts::RunFilter;

use super::lookup::{Lookup, Sending};

/// Recording lines is slow, so a lookup gets no more steps than this.
pub const MAX_PROBED_STEPS: usize = 24;

pub struct View<'a> {
    pub run: &'a Run,
    pub adapter: &'a Cs3700Adapter,
    pub transcript: &'a Transcript,
    pub history: &'a History,
}

impl<'a> View<'a> {
    /// None unless the run has a complete transcript.
    pub fn of(run: &'a Run) -> Option<Self> {
        let adapter = run.adapter_as::<Cs3700Adapter>()?;
        let transcript = adapter.transcript.as_ref().filter(|transcript| !transcript.is_full())?;
        Some(Self { run, adapter, transcript, history: &run.observer.monitor.history })
    }

    pub fn name(&self, replica: NodeId) -> &str {
        self.adapter.names.of(replica)
    }

    pub fn scope(&self, replica: NodeId, from: Micros, to: Micros) -> RunFilter {
        RunFilter {
            replica: Some(self.name(replica).into()),
            from: Some(from.0),
            to: Some(to.min(self.run.now).0),
        }
    }

    pub fn majority(&self) -> usize {
        self.adapter.names.replicas.len() / 2 + 1
    }

    pub fn is_up(&self, replica: NodeId) -> bool {
        !self.run.observer.down.contains(replica)
    }

    pub fn operation(&self, number: usize) -> &'a Operation {
        &self.history.operations()[number]
    }

    /// The numbers of the operations that match.
    pub fn operations(&self, matches: &dyn Fn(&Operation) -> bool) -> Vec<usize> {
        (0..self.history.operations().len()).filter(|&number| matches(self.operation(number))).collect()
    }

    pub fn has_served(&self, since: Micros) -> bool {
        self.history.operations().iter().any(|one| one.invoked >= since && one.returned.is_some())
    }

    /// How many puts of its key were acknowledged before an operation began.
    pub fn earlier_puts(&self, operation: &Operation) -> usize {
        self.history.puts(&operation.request.key).filter(|put| put.returned_at() <= operation.invoked).count()
    }

    pub fn attempts(&self, operation: usize) -> impl DoubleEndedIterator<Item = &'a Attempt> {
        let numbers = self.transcript.attempts_of.get(&operation).into_iter().flatten();
        numbers.map(|&number| &self.transcript.attempts[number])
    }

    pub fn last_attempt(&self, operation: usize) -> Option<&'a Attempt> {
        self.attempts(operation).next_back()
    }

    pub fn answer(&self, attempt: &Attempt) -> Option<&'a MessageRecord> {
        attempt.answer.map(|number| &self.transcript.messages[number])
    }

    pub fn sent_in(&self, step: usize) -> &'a [MessageRecord] {
        &self.transcript.messages[self.transcript.steps[step].sent.clone()]
    }

    pub fn peer_messages(&self, since: Micros) -> impl DoubleEndedIterator<Item = &'a MessageRecord> {
        self.transcript
            .messages
            .iter()
            .filter(move |one| one.at >= since && one.purpose == Purpose::ToReplicas)
    }

    /// Each change of the replica that acts as the leader, as its first such message. Crashed replicas are left out.
    pub fn leaders(&self, since: Micros) -> Vec<&'a MessageRecord> {
        let messages = self.transcript.messages.iter();
        let mut claims =
            Vec::from_iter(messages.filter(|one| one.at >= since && one.is_claim && self.is_up(one.from)));
        claims.dedup_by_key(|claim| claim.from);
        claims
    }

    /// The replica that last acted as the leader, up to this step.
    pub fn leader_at(&self, step: usize) -> Option<NodeId> {
        let claim = self.transcript.messages.iter().rfind(|one| one.is_claim && one.step <= step)?;
        Some(claim.from)
    }

    /// The message from another replica that began a step.
    pub fn received(&self, step: usize) -> Option<&'a MessageRecord> {
        let Input::Message(number) = self.transcript.steps[step].input else { return None };
        Some(&self.transcript.messages[number])
    }

    /// Whether the grader has ended the run, after too many messages.
    pub fn has_hit_message_limit(&self) -> bool {
        let messages = self.adapter.exam.report().verdict.figures[0].value.unwrap_or_default();
        self.adapter.workload.is_over(messages as u64)
    }

    /// A replica's steps, from the step `first` on.
    pub fn steps_of(&self, replica: NodeId, first: usize) -> impl DoubleEndedIterator<Item = usize> {
        let steps = &self.transcript.steps;
        (first..steps.len()).filter(move |&step| steps[step].replica == replica)
    }

    /// The type of the message that began a step.
    pub fn input_name(&self, step: usize) -> Option<&'a str> {
        match self.transcript.steps[step].input {
            Input::Timer => None,
            Input::Message(number) => Some(&self.transcript.messages[number].name),
            Input::Request(number) => {
                Some(self.operation(self.transcript.attempts[number].operation).request.op())
            }
        }
    }

    pub fn sending(&self, message: &MessageRecord) -> Sending {
        let nth = self.sent_in(message.step).iter().position(|one| std::ptr::eq(one, message));
        Sending { step: message.step, nth: nth.unwrap_or_default(), refuses: message.refuses }
    }

    pub fn sender(&self, message: &MessageRecord) -> [Lookup; 1] {
        [Lookup::Sender(self.sending(message))]
    }

    /// Finds where the handling of a step's message ended, or where its replica is blocked.
    pub fn handling(&self, step: usize) -> Vec<Lookup> {
        let steps = &self.transcript.steps;
        let replica = steps[step].replica;
        let name = self.input_name(step);

        // The main loop also runs for a timer and for other messages, so those steps tell its lines from the handler's.
        let mut nearby = Vec::from_iter(self.steps_of(replica, 0).skip(1));
        nearby.sort_by_cached_key(|other| other.abs_diff(step));
        let timer = nearby.iter().find(|&&other| steps[other].input == Input::Timer);
        let message = nearby.iter().find(|&&other| {
            matches!(steps[other].input, Input::Message(_)) && self.input_name(other) != name
        });
        let start = self.steps_of(replica, 0).next();
        let unrelated = timer.into_iter().chain(message).copied().chain(start).collect();

        let mut lookups = Vec::from_iter(self.blocked(step));
        lookups.push(Lookup::HandlingEnd { step, name: name.unwrap_or_default().into(), unrelated });
        lookups
    }

    /// None if the replica sends or wakes up after this step.
    pub fn blocked(&self, step: usize) -> Option<Lookup> {
        let steps = &self.transcript.steps;
        let replica = steps[step].replica;
        let is_active = |&other: &usize| steps[other].input == Input::Timer || !steps[other].sent.is_empty();
        let last_active = self.steps_of(replica, 0).rfind(is_active)?;
        if last_active > step {
            return None;
        }
        Some(Lookup::Blocked(self.steps_of(replica, last_active).take(MAX_PROBED_STEPS).collect()))
    }
}
