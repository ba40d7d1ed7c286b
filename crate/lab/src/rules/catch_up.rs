//! A follower catches up, whether its own snapshot or the leader's is in the way (§7).
//!
//! The other replicas can serve all clients without that follower, so no stall would show these mistakes.

use playground_programs::report::title::Title;
use playground_programs::rules::conformance::LATEST_HEARTBEAT;

use crate::figure_2::name;
use crate::past::{CallMoment, Past};
use crate::process::{Call, Input};
use crate::rule::{NewTitle, Verdict, broken};
use crate::{Message, ReplicaId, Role};

/// Late and repeated messages can make a correct leader repeat itself, but not this often in a row.
const OFTEN: usize = 6;

/// In µs. A leader may wait for a snapshot that is on its way, but the starter asks it to send one again by then.
const LATEST_SNAPSHOT: u64 = 2_000_000;

/// How many rounds of heartbeats may leave out a peer.
const SKIPPED_ROUNDS: usize = 3;

/// What has passed between a leader and one peer in the leader's term.
#[derive(Clone, Default)]
pub(crate) struct Peer {
    /// The peer's last response and the index in it, if that has acknowledged a snapshot.
    installed: Option<(CallMoment, usize)>,
    /// When the peer began to reject the entries right after the leader's snapshot, in µs, and how often it has.
    rejections: Option<(u64, usize)>,
    /// Whether the last AppendEntries began right after the leader's snapshot.
    is_at_snapshot: bool,
    /// When the leader last sent it a request, in µs, and in how many timeouts since then it has sent only to others.
    last_request: u64,
    skipped_rounds: usize,
}

impl Peer {
    pub(crate) fn note_response(&mut self, now: CallMoment, response: &Message) {
        match response {
            Message::InstallSnapshotResponse(response) if response.success => {
                (self.installed, self.rejections) = (Some((now, response.match_index)), None);
            }
            Message::AppendEntriesResponse(response) => {
                let (since, count) = self.rejections.unwrap_or((now.at, 0));
                self.rejections = (!response.success && self.is_at_snapshot).then_some((since, count + 1));
                self.installed = None;
            }
            _ => {}
        }
    }

    pub(crate) fn note_requests(&mut self, id: ReplicaId, call: &Call) {
        if matches!(call.input, Input::Timeout) && call.sent().next().is_some() {
            self.skipped_rounds += 1;
        }

        for (_, message) in call.sent().filter(|&(to, _)| to == id) {
            match message {
                Message::AppendEntries(request) => {
                    let index = call.after.snapshot.last_included_index;
                    self.is_at_snapshot = index > 0 && request.prev_log_index == index;
                }
                Message::InstallSnapshot(_) => (self.is_at_snapshot, self.rejections) = (false, None),
                _ => continue,
            }
            (self.last_request, self.skipped_rounds) = (call.at, 0);
        }
    }
}

pub(super) fn leader_moves_past_snapshot(call: &Call, past: &Past) -> Verdict {
    for (to, message) in call.sent() {
        if let Message::InstallSnapshot(request) = message
            && let Some((response, index)) = past.peers.get(&to).and_then(|peer| peer.installed)
            && request.snapshot.last_included_index <= index
        {
            let verdict = broken!(
                NewTitle::SnapshotSentAgain,
                "learns that {} has the snapshot up to index {index}, but then sends it a snapshot again, with nothing new in it. Raise that peer's next index to {}, and send a snapshot only if the entry at the next index is compacted (§7).",
                name(to),
                index + 1
            );
            return verdict.map_err(|broken| broken.in_call(response));
        }
    }
    Ok(())
}

pub(super) fn lagging_peer_gets_snapshot(call: &Call, past: &Past) -> Verdict {
    let index = call.after.snapshot.last_included_index;
    if call.after.role != Role::Leader || index == 0 || call.sent().next().is_none() {
        return Ok(());
    }

    for (&id, peer) in &past.peers {
        let is_left_out =
            peer.skipped_rounds >= SKIPPED_ROUNDS && call.at > peer.last_request + LATEST_HEARTBEAT;

        let mistake = match peer.rejections {
            _ if is_left_out => format!("keeps sending {} nothing", name(id)),
            Some((since, count)) if count >= OFTEN && call.at > since + LATEST_SNAPSHOT => {
                format!(
                    "keeps sending {} the entries after it, which that peer has rejected {count} times",
                    name(id)
                )
            }
            _ => continue,
        };
        return broken!(
            NewTitle::SnapshotNotSent,
            "has a snapshot up to index {index}, and {mistake}. Let a next index fall to {index} or below, and then send an InstallSnapshot in place of the AppendEntries, also with each heartbeat (§7)."
        );
    }
    Ok(())
}

/// A follower may reject such a request, if its leader then goes on from the response's commit index. So this rule
/// needs the calls of both, and judges the last one.
pub(crate) fn request_inside_snapshot_is_accepted(calls: &[Call]) -> Verdict {
    let Some(last) = calls.last().filter(|call| call.gets_entries_inside_snapshot()) else { return Ok(()) };
    let Some(leader) = last.current_leader().filter(|_| !last.accepts_entries()) else { return Ok(()) };
    let (follower, term) = (last.replica, last.after.current_term);

    let ends_rejections =
        |call: &Call| call.replica == follower && (call.accepts_entries() || call.before.current_term < term);
    let first = calls.iter().rposition(ends_rejections).unwrap_or_default();

    let (mut committed, mut repeats) = (0, 0);
    for call in calls[first..].iter().filter(|call| call.replica == leader) {
        if let Input::Message(from, Message::AppendEntriesResponse(response)) = &call.input
            && (*from, response.term) == (follower, term)
        {
            committed = if response.success { 0 } else { response.commit_index };
        }
        let is_repeat =
            call.sent_entries().any(|(to, sent)| to == follower && sent.prev_log_index < committed);
        repeats += usize::from(is_repeat);
    }

    if repeats < OFTEN {
        return Ok(());
    }
    broken!(
        Title::EntriesRefused,
        "keeps rejecting AppendEntries that start inside its snapshot, which ends at index {}, and the leader keeps sending them. Those entries are committed, so they match the leader's. Skip them, and take the entries after them (§7).",
        last.before.snapshot.last_included_index
    )
}
