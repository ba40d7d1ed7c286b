//! What the rules remember of one replica's calls. The lab cannot see variables such as `match_index`, so it works
//! them out from the messages.

use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

use playground_programs::rules::conformance::SOONEST_ELECTION;

use crate::host::{Effect, Saved};
use crate::process::{Call, Input, Timer};
use crate::rules::Peer;
use crate::{Command, Entry, Message, ReplicaId, Request, Role};

/// The starter asks for an election timeout of at least this.
pub(crate) const SHORTEST_ELECTION_MS: u64 = SOONEST_ELECTION / 1000;

/// A replica that sets its timer for each of this many AppendEntries keeps no deadline of its own.
const TELLING_RESETS: usize = 8;

/// One of a run's calls.
#[derive(Clone, Copy)]
pub(crate) struct CallMoment {
    pub nth: usize,
    /// In µs.
    pub at: u64,
}

/// Why a call has to reset the election timer.
#[derive(Clone, Copy, PartialEq)]
pub(crate) enum Reset {
    Vote,
    Leader,
    Snapshot,
    StepDown,
}

impl Reset {
    pub(crate) fn due_in(call: &Call) -> Option<Self> {
        let (old, new) = (&call.before, &call.after);
        let is_new_vote = (old.current_term, old.voted_for) != (new.current_term, new.voted_for);

        if call.current_leader().is_some() {
            Some(if call.install_snapshot().is_some() { Self::Snapshot } else { Self::Leader })
        } else if call.grants_vote() && is_new_vote {
            Some(Self::Vote)
        } else {
            (old.role == Role::Leader && new.role == Role::Follower).then_some(Self::StepDown)
        }
    }
}

#[derive(Clone, Default)]
pub(crate) struct Past {
    pub replicas: usize,
    /// The peers that have voted for it in its current term.
    pub voters: BTreeSet<ReplicaId>,
    /// The highest index that each peer has acknowledged to it as the leader of its current term.
    pub acknowledged: BTreeMap<ReplicaId, usize>,
    /// What has passed between it and each peer while it leads its current term.
    pub peers: BTreeMap<ReplicaId, Peer>,
    /// These only explain a wrong count: how many grants it has got in this term, and the votes and
    /// acknowledgements of earlier terms.
    pub grants: usize,
    pub earlier_voters: BTreeSet<ReplicaId>,
    pub earlier_acknowledged: BTreeMap<ReplicaId, usize>,

    /// The requests that it has appended since its start and since they last arrived, with their entries' indexes.
    pub appended: Vec<(Request, usize)>,
    /// The requests that it has got since its start, with what it had committed when each first arrived.
    pub arrived: Vec<(Request, usize)>,
    /// The requests that it has answered or redirected since its start, even in this call.
    pub answered: Vec<Request>,
    /// Its highest commit index since its start.
    pub committed: usize,
    /// The last entry whose effect is in its store. None if no committed part of its log gives that store.
    pub applied: Option<usize>,
    /// `applied` before this call.
    pub applied_before: usize,
    /// Since when a committed put has been waiting, and how many calls it has had since.
    pub unapplied: Option<(CallMoment, usize)>,

    /// What was on its disk before this call.
    pub saved: Saved,
    /// The timer that was running before this call.
    pub timer: Option<Timer>,
    /// The last call that had to reset the election timer, if no call has set the timer since.
    pub missed_reset: Option<(CallMoment, Reset)>,
    /// Whether it has ever timed out, as a follower or candidate, without starting an election.
    pub has_ticked: bool,
    /// How many of the leader's AppendEntries it has accepted, and for how many it has set an election timeout.
    accepted: usize,
    resets: usize,
}

impl Past {
    pub(crate) fn new(replicas: usize) -> Self {
        Self { replicas, ..Self::default() }
    }

    pub(crate) fn majority(&self) -> usize {
        self.replicas / 2 + 1
    }

    /// The highest index that the leader and enough of its peers hold.
    pub(crate) fn index_of_majority(&self) -> usize {
        let mut indexes = Vec::from_iter(self.acknowledged.values().copied());
        indexes.sort_unstable_by(|one, other| other.cmp(one));
        indexes.get(self.majority() - 2).copied().unwrap_or_default()
    }

    /// Whether the host's timer is the election timer itself, and not a tick or a reminder to look at a deadline.
    pub(crate) fn has_plain_timer(&self) -> bool {
        !self.has_ticked && self.resets == self.accepted && self.resets >= TELLING_RESETS
    }

    /// Notes what the replica learns in this call. The rules come next, and then [`Self::end`].
    pub(crate) fn begin(&mut self, nth: usize, call: &Call) {
        let (old, new) = (&call.before, &call.after);
        if call.is_start() || new.current_term != old.current_term {
            self.earlier_voters.append(&mut self.voters);
            self.earlier_acknowledged.append(&mut self.acknowledged);
            self.grants = 0;
            self.peers.clear();
        }

        match &call.input {
            Input::Start { .. } => {
                self.earlier_voters.clear();
                self.earlier_acknowledged.clear();
                self.appended.clear();
                self.arrived.clear();
                self.answered.clear();
                (self.committed, self.applied, self.unapplied) = (0, Some(0), None);
                (self.timer, self.missed_reset) = (None, None);
            }
            Input::Message(_, message) if message.term() != new.current_term => {}
            Input::Message(from, Message::RequestVoteResponse(response)) if response.vote_granted => {
                self.voters.insert(*from);
                self.grants += 1;
            }
            Input::Message(from, response) if let Some(index) = response.acknowledged() => {
                let known = self.acknowledged.entry(*from).or_default();
                *known = index.max(*known);
            }
            Input::Request(request) if new.log.len() > old.log.len() => {
                self.appended.push((request.clone(), new.log.len() - 1));
            }
            Input::Request(request) if new.role != Role::Leader => {
                self.appended.retain(|(appended, _)| appended != request);
            }
            _ => {}
        }
        self.follow_peers(CallMoment { nth, at: call.at }, call);
        self.follow_requests(call);
        self.follow_store(CallMoment { nth, at: call.at }, call);
    }

    fn follow_peers(&mut self, now: CallMoment, call: &Call) {
        if call.after.role != Role::Leader {
            return;
        }
        if let Input::Message(from, response) = &call.input
            && response.term() == call.after.current_term
        {
            self.peers.entry(*from).or_default().note_response(now, response);
        }
        for id in (0..self.replicas).filter(|&id| id != call.replica) {
            self.peers.entry(id).or_default().note_requests(id, call);
        }
    }

    fn follow_requests(&mut self, call: &Call) {
        if let Input::Request(request) = &call.input
            && self.arrived.iter().all(|(known, _)| known != request)
        {
            self.arrived.push((request.clone(), self.committed));
        }
        for (effect, _) in &call.effects {
            if let Effect::Answer(request, _) | Effect::Redirect(request, _) = effect {
                self.answered.push(request.clone());
            }
        }
    }

    fn follow_store(&mut self, now: CallMoment, call: &Call) {
        let Some(applied) = self.applied else { return };
        self.applied_before = applied;
        self.committed = self.committed.max(call.after.commit_index);
        if !Rc::ptr_eq(&call.before, &call.after) {
            self.applied = index_of_store(call, applied, self.committed);
        }

        self.unapplied = match self.unapplied {
            _ if self.applied == Some(self.committed) => None,
            Some((since, calls)) if self.applied == Some(applied) => Some((since, calls + 1)),
            _ => Some((now, 0)),
        };
    }

    /// Notes what the replica has done in this call.
    pub(crate) fn end(&mut self, nth: usize, call: &Call) {
        let (old, new) = (&call.before, &call.after);
        self.saved = self.saved_after(call).clone();
        self.timer = call.timer;

        if call.timer_set().is_some() {
            self.missed_reset = None;
        } else if let Some(reset) = Reset::due_in(call) {
            self.missed_reset = Some((CallMoment { nth, at: call.at }, reset));
        }

        let is_timeout = matches!(call.input, Input::Timeout);
        self.has_ticked |= is_timeout && old.role != Role::Leader && new.current_term == old.current_term;
        if call.accepts_entries() {
            self.accepted += 1;
            self.resets += usize::from(call.timer_set().is_some_and(|ms| ms >= SHORTEST_ELECTION_MS));
        }
    }

    /// What is on its disk after this call.
    pub(crate) fn saved_after<'a>(&'a self, call: &'a Call) -> &'a Saved {
        let last = call.effects.iter().rev().find_map(|(effect, _)| match effect {
            Effect::Save(saved) => Some(saved),
            _ => None,
        });
        last.unwrap_or(&self.saved)
    }
}

/// The index up to which the call must have applied its log to get its new store, if it began after `applied` and
/// went no further than `limit`.
pub(crate) fn index_of_store(call: &Call, applied: usize, limit: usize) -> Option<usize> {
    let (old, new) = (&call.before, &call.after);
    let mut found = (old.store == new.store).then_some(applied);
    if applied >= limit {
        return found;
    }

    let mut store = old.store.clone();
    for (index, Entry { command, .. }) in new.log.iter().enumerate().skip(applied + 1).take(limit - applied) {
        if let Command::Put { key, value } = command {
            store.insert(key.clone(), value.clone());
        }
        if store == new.store {
            found = Some(index);
        } else if found.is_some() {
            break;
        }
    }
    found
}
