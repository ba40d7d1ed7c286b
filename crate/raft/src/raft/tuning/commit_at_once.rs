//! The setting `commit_at_once`: a leader announces a new commitIndex without waiting for the next heartbeat.
//!
//! The announcement is an empty AppendEntries without a round, and followers do not reply to it. If it is lost, the
//! next heartbeat carries the same news.

use crate::raft::effect::Effects;
use crate::raft::log::Entries;
use crate::raft::message::Message;
use crate::raft::node::Node;
use crate::raft::types::{LogIndex, Micros, NodeId};

impl Node {
    /// Tells all followers what was just committed.
    pub(in crate::raft) fn broadcast_commit(&mut self, now: Micros, effects: &mut impl Effects) {
        // New entries carry commitIndex too, so a thrifty leader sends those first.
        if self.settings.thrifty {
            self.replicate_to_quorum(now, effects);
        }

        for to in self.peers() {
            self.send_commit(now, to, effects);
        }
    }

    /// Tells one follower what is committed. If a thrifty leader has not sent it those entries yet, it does so now.
    #[inline]
    pub(in crate::raft) fn send_commit(&mut self, now: Micros, to: NodeId, effects: &mut impl Effects) {
        if self.settings.thrifty && self.progress[to.index()].next <= self.commit_index {
            self.replicate(now, to, effects);
        } else {
            self.maybe_announce_commit(to, effects);
        }
    }

    /// Announces commitIndex to a follower that holds committed entries, but does not know that they are committed.
    #[inline]
    pub(in crate::raft) fn maybe_announce_commit(&mut self, to: NodeId, effects: &mut impl Effects) {
        let progress = &self.progress[to.index()];
        let can_commit = self.commit_index.min(progress.matched);

        if self.settings.commit_at_once && can_commit > progress.told_commit {
            self.announce_commit(to, can_commit, effects);
        }
    }

    // Not inlined, so that the check above stays cheap.
    #[inline(never)]
    fn announce_commit(&mut self, to: NodeId, can_commit: LogIndex, effects: &mut impl Effects) {
        let progress = &mut self.progress[to.index()];

        // Save the message if entries are about to carry the news. A thrifty leader has already sent all that it will.
        let entries_follow = !self.settings.thrifty
            && progress.next <= self.log.last_index()
            && progress.in_flight() < self.settings.window;
        if entries_follow {
            return;
        }
        let Some(prev_log_term) = self.log.term_at(progress.matched) else { return };

        progress.told_commit = can_commit;
        let announcement = Message::AppendEntries {
            term: self.current_term,
            previous_index: progress.matched,
            previous_term: prev_log_term,
            entries: Entries::default(),
            commit: self.commit_index,
            round: None,
        };
        effects.send(to, announcement, None);
    }
}
