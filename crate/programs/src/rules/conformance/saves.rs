//! Persistent state is on disk before the message that promises it (Figure 2).
//!
//! No crash can come in the middle of a step, so a replica that sends first and saves afterwards would never lose
//! anything here. This check looks at the order instead. Whether the right state was saved shows only after a crash.

use std::rc::Rc;

use crate::engine::message::Message;

use super::{Breach, Check, Conformance, Earlier, flag, number};

impl Conformance {
    /// A replica may learn a term from a response, and save it only before its next message. So a crash may lose that
    /// term. The first message after the restart shows whether it did.
    pub(super) fn allow_lost_term(&mut self, sent: &Message) {
        let mut term = number(sent, "term");
        if sent.name == "RequestVote" {
            term -= 1;
        }

        let (promised_term, promised_vote) = self.promised;
        if self.may_have_lost_term && (promised_term..self.term).contains(&term) {
            self.term = term;
            self.vote = promised_vote.filter(|_| term == promised_term);
        }
    }

    pub(super) fn check_saves(
        &mut self,
        before: &Earlier,
        sent: &[Rc<Message>],
        sent_before_sync: Option<usize>,
    ) {
        let has_voted = self.vote.is_some() && (self.term, self.vote) != (before.term, before.vote);
        let has_new_entries = !Rc::ptr_eq(&before.last, self.last_entry());
        for message in sent.iter().take(sent_before_sync.unwrap_or(sent.len())) {
            // A leader may send entries before it has synced them (section 10.2.1 of Ongaro's thesis).
            let what = match message.name.as_str() {
                // A candidate may save, wait, and ask in a later step.
                "RequestVote" if has_voted && !self.has_synced => "its new term and vote",
                "RequestVoteResponse" if has_voted && flag(message, "voteGranted") => "its vote",
                "AppendEntriesResponse" if has_new_entries && flag(message, "success") => "the new entries",
                _ => continue,
            };
            self.fail(Check::Saves, Breach::NotSaved { message: message.name.clone(), what });
        }
        self.has_synced = sent.is_empty() && (self.has_synced || sent_before_sync.is_some());
    }
}
