//! Looks back through a run that has ended in a storm, a stall, a missed commit or deadline, or a panic, for the call
//! that led there.
//!
//! A correct Raft may do these things now and then. So they only explain a failure, and never cause one.

use std::collections::BTreeMap;

use playground_programs::rules::conformance::LATEST_HEARTBEAT;

use crate::figure_2::name;
use crate::past::{Past, SHORTEST_ELECTION_MS};
use crate::platform::Panic;
use crate::process::{Call, Input};
use crate::words::seconds;
use crate::{AppendEntries, AppendEntriesResponse, Message, ReplicaId, Role};

/// Late and repeated messages can make a correct leader repeat itself, but not this often in a row.
const OFTEN: usize = 6;

/// This many needless requests are a real part of a storm.
const VERY_OFTEN: usize = 1_000;

pub(crate) struct Cause {
    /// Which of the run's calls shows it.
    pub call: usize,
    /// Continues from the replica's name.
    pub text: String,
}

/// How often something has happened in a row, and the call that showed it when that became suspicious.
#[derive(Clone, Copy, Default)]
struct Streak {
    count: usize,
    call: usize,
}

impl Streak {
    fn add(&mut self, call: usize) {
        self.count += 1;
        if self.count <= OFTEN {
            self.call = call;
        }
    }
}

/// What has passed between a leader and one peer in the leader's term.
#[derive(Default)]
struct Replication {
    acknowledged: usize,
    /// The call with the peer's last success.
    success: usize,
    /// The call with a rejection, until the leader's next request.
    rejection: Option<usize>,
    /// The last `prev_log_index`, or the lowest one since the peer began to reject.
    previous: usize,
    is_rejecting: bool,

    repeats: Streak,
    slow_retries: Streak,
    resends: Streak,
    empty_requests: Streak,
    echoes: Streak,
}

impl Replication {
    fn note_response(&mut self, nth: usize, call: &Call, response: &AppendEntriesResponse) {
        let is_news = response.success && response.match_index > self.acknowledged;
        if !is_news && call.sent_entries().next().is_some() {
            self.echoes.add(nth);
        }
        if !response.success {
            (self.rejection, self.is_rejecting) = (Some(nth), true);
            return;
        }

        if is_news || response.match_index >= self.previous {
            (self.rejection, self.is_rejecting) = (None, false);
            (self.repeats, self.slow_retries) = Default::default();
        }
        (self.acknowledged, self.success) = (self.acknowledged.max(response.match_index), nth);
    }

    fn note_request(&mut self, nth: usize, call: &Call, request: &AppendEntries) {
        let previous = request.prev_log_index;
        match self.rejection.take() {
            Some(rejection) if previous >= self.previous => self.repeats.add(rejection),
            Some(rejection) => {
                (self.previous, self.repeats) = (previous, Streak::default());
                if rejection < nth {
                    self.slow_retries.add(rejection);
                }
            }
            None if !self.is_rejecting => self.previous = previous,
            None => {}
        }

        if previous >= self.acknowledged {
            self.resends = Streak::default();
        } else if !request.entries.is_empty() {
            self.resends.add(self.success);
        }

        // A leader may send only heartbeats to a peer that does not respond.
        let is_behind = self.acknowledged + 1 < call.after.log.len();
        if !request.entries.is_empty() || !is_behind {
            self.empty_requests = Streak::default();
        } else if self.success > self.empty_requests.call || self.empty_requests.count >= OFTEN {
            self.empty_requests.add(nth);
        }
    }

    fn cause(&self, peer: ReplicaId) -> Option<(usize, Cause)> {
        let (peer, Self { acknowledged, previous, .. }) = (name(peer), self);
        let (streak, text) = if self.repeats.count >= OFTEN {
            (
                self.repeats,
                format!(
                    "repeats a rejected request without backing up. {peer} rejects it {} times, but prev_log_index never falls below {previous}. After a rejection, lower that peer's next index (§5.3). If match_index limits it, check that match_index starts at 0.",
                    self.repeats.count
                ),
            )
        } else if self.resends.count >= OFTEN {
            (
                self.resends,
                format!(
                    "keeps sending entries that {peer} has already acknowledged, {} times in a row. After a success, raise that peer's next index to match_index + 1, which is {}, and send from there (§5.3).",
                    self.resends.count,
                    acknowledged + 1
                ),
            )
        } else if self.empty_requests.count >= OFTEN {
            (
                self.empty_requests,
                format!(
                    "keeps sending {peer} no entries, although {peer} has acknowledged only index {acknowledged} of its longer log. Send the entries from that peer's next index on, and send them again if they get lost (§5.3)."
                ),
            )
        } else if self.slow_retries.count >= OFTEN {
            (
                self.slow_retries,
                format!(
                    "backs up too slowly for {peer}: after each of {} rejections, it waits before it retries. The task asks it to let a peer catch up quickly.",
                    self.slow_retries.count
                ),
            )
        } else if self.echoes.count >= VERY_OFTEN {
            (
                self.echoes,
                format!(
                    "answers {} responses from {peer} with another AppendEntries, although they acknowledge nothing new. The task asks it not to answer every response with a request.",
                    self.echoes.count
                ),
            )
        } else {
            return None;
        };
        Some((streak.count, Cause { call: streak.call, text }))
    }
}

/// For a storm, or a client that is never served. Only a replica that still leads at the end can be to blame.
pub(crate) fn of_storm_or_stall(calls: &[Call]) -> Option<Cause> {
    let mut pairs = BTreeMap::<(ReplicaId, ReplicaId), Replication>::new();
    for (nth, call) in calls.iter().enumerate() {
        if call.after.role != Role::Leader {
            pairs.retain(|&(leader, _), _| leader != call.replica);
            continue;
        }

        if let Input::Message(peer, Message::AppendEntriesResponse(response)) = &call.input
            && response.term == call.after.current_term
        {
            pairs.entry((call.replica, *peer)).or_default().note_response(nth, call, response);
        }
        for (peer, request) in call.sent_entries() {
            pairs.entry((call.replica, peer)).or_default().note_request(nth, call, request);
        }
    }

    let causes = pairs.iter().filter_map(|(&(_, peer), replication)| replication.cause(peer));
    causes.max_by_key(|(count, _)| *count).map(|(_, cause)| cause)
}

/// For a leader that does not commit in the last call, although a majority has acknowledged the entry. Finds the calls
/// that may have made it forget one of those acknowledgements.
pub(crate) fn of_missed_commit(calls: &[Call], past: &Past) -> Vec<Cause> {
    let Some(last) = calls.last() else { return Vec::new() };
    let (index, term) = (past.index_of_majority(), last.after.current_term);

    // Going backward, these are the peers whose last acknowledgement of the entry is still to come.
    let mut holders = past.acknowledged.clone();
    holders.retain(|_, acknowledged| *acknowledged >= index);
    let (mut rejection, mut late_success) = (None, None);

    for (nth, call) in calls.iter().enumerate().rev().filter(|(_, call)| call.replica == last.replica) {
        let Some(&holder) = holders.keys().next() else { break };
        let Input::Message(from, message) = &call.input else { continue };
        let (peer, at) = (name(*from), seconds(call.at));

        match message {
            // Few leaders send anything for a vote, so this says more than the responses do.
            Message::RequestVoteResponse(_) if call.sent_entries().next().is_some() => {
                let text = format!(
                    "becomes the leader a second time at {at}, and forgets that {} has the entry. It already leads, but sends AppendEntries when a late vote from {peer} arrives. Only a candidate counts votes (§5.2).",
                    name(holder)
                );
                return vec![Cause { call: nth, text }];
            }
            Message::AppendEntriesResponse(response)
                if response.term == term && holders.contains_key(from) =>
            {
                if !response.success {
                    let text = format!(
                        "lowers the match_index of {peer} for a rejection at {at}. A rejection can be late, so it may lower only the next index (Figure 2)."
                    );
                    rejection.get_or_insert(Cause { call: nth, text });
                } else if response.match_index < index {
                    let text = format!(
                        "lowers the match_index of {peer} to {} for a late response at {at}. A match_index only ever rises within a term (Figure 2).",
                        response.match_index
                    );
                    late_success.get_or_insert(Cause { call: nth, text });
                } else {
                    holders.remove(from);
                }
            }
            _ => {}
        }
    }
    rejection.into_iter().chain(late_success).collect()
}

/// For a replica that has the votes of a majority, but is no longer a candidate.
pub(crate) fn of_silent_winner(calls: &[Call]) -> Option<Cause> {
    let nth = calls.iter().rposition(|call| call.before.role == Role::Candidate)?;
    (calls[nth].after.role == Role::Follower).then(|| Cause {
        call: nth,
        text: "gives up its election in the call below. Only a higher term, or an AppendEntries from its own term, makes a candidate a follower (§5.2).".into(),
    })
}

/// For a leader whose heartbeat is late.
pub(crate) fn of_late_heartbeat(calls: &[Call]) -> Option<Cause> {
    let nth = calls.iter().rposition(|call| call.timer_set().is_some())?;
    let ms = calls[nth].timer_set().filter(|&ms| ms > LATEST_HEARTBEAT / 1000)?;

    if calls[nth].after.role == Role::Leader {
        let text = format!(
            "is the leader, but sets its only timer to {ms} ms. A leader needs that timer for its next heartbeat."
        );
        return Some(Cause { call: nth, text });
    }
    let win = nth + calls[nth..].iter().position(|call| call.after.role == Role::Leader)?;
    let text = "becomes the leader, but leaves its election timer running. It must set the timer for its next heartbeat.";
    Some(Cause { call: win, text: text.into() })
}

/// For a candidate that starts no further election.
pub(crate) fn of_late_election(calls: &[Call]) -> Option<Cause> {
    let nth = calls.iter().rposition(|call| matches!(call.input, Input::Timeout))?;
    let call = &calls[nth];

    let is_same_election = call.before.role == Role::Candidate && !call.starts_election();
    let has_waited = call.timer_set().is_some_and(|ms| ms >= SHORTEST_ELECTION_MS);
    let is_still_candidate = calls.last()?.after.role == Role::Candidate;
    (is_same_election && has_waited && is_still_candidate).then(|| Cause {
        call: nth,
        text: "times out as a candidate, but stays in its term. If an election times out, start a new one in the next term (§5.2).".into(),
    })
}

/// For a leader that panics in the last call. We cannot see its variables, so this only says what to check.
pub(crate) fn hint_for_panic(calls: &[Call], panic: &Panic) -> Option<&'static str> {
    let last = calls.last().filter(|last| last.before.role != Role::Follower)?;
    let (term, end) = (last.before.current_term, last.before.log.len());
    let own = || calls.iter().filter(|call| call.replica == last.replica);

    let is_rejection = matches!(&last.input, Input::Message(_, Message::AppendEntriesResponse(response)) if !response.success);
    if is_rejection && panic.is_about("subtract") {
        return Some("Rejections can be repeated or late, so check that a next index never falls below 1.");
    }
    if !panic.is_about("index") {
        return None;
    }

    let is_old_success = |call: &Call| match &call.input {
        Input::Message(_, Message::AppendEntriesResponse(response)) => {
            response.success && response.term < term && response.match_index >= end
        }
        _ => false,
    };
    let leads_now = |call: &Call| (call.before.role, call.before.current_term) == (Role::Leader, term);
    if own().any(|call| leads_now(call) && is_old_success(call)) {
        return Some(
            "It has received a response from an earlier term, whose match_index is beyond its log. Check that you ignore a response unless it has your current term (§5.1).",
        );
    }

    let mut since_start = own().rev().take_while(|call| !call.is_start());
    let has_led_with_longer_log =
        since_start.any(|call| call.after.role == Role::Leader && call.after.log.len() > end);
    has_led_with_longer_log.then_some(
        "Its log was longer when it led in an earlier term. Check that you keep no index from then, such as next_index or match_index, when you win an election (Figure 2).",
    )
}
