//! The rules of what it means to accept a leader's message (§5.1, §5.3).
//!
//! They only judge a replica that says yes. So a replica may ignore a pre-vote, a disruptive candidate or a stale reply,
//! whatever its term.

use std::collections::{BTreeMap, VecDeque};
use std::rc::Rc;

use crate::engine::process::SourceLocation;
use crate::observe::observation::{Acceptance, Claim, Observation, Receipt, ReplyField};
use crate::observe::visibility::Need;
use crate::raft::NodeId;

use super::finding::{Finding, Kind};
use super::logs::Logs;
use super::transition::Transition;

/// A reply is compared with this many of the latest true ones.
const MAX_TRUE_REPLIES: usize = 32;

/// A reply to a message whose last entry was `entry`, counted from 1.
struct Reply {
    entry: i64,
    fields: Vec<(String, ReplyField)>,
}

impl Reply {
    /// Whether a leader must take this reply to mean the same as one that was true. Some programs say yes to a part of
    /// the entries, and name that part in a number or another flag.
    fn says_as_much_as(&self, true_reply: &Self) -> bool {
        let is_alike = |own: &ReplyField, other: &ReplyField| match (own, other) {
            (&ReplyField::Number(own), &ReplyField::Number(other)) => {
                // In a log that counts from 0, the entry's index is one less.
                let is_no_index = other < true_reply.entry - 1;
                (is_no_index && own == other)
                    || own.saturating_sub(self.entry) == other.saturating_sub(true_reply.entry)
            }
            _ => own == other,
        };
        self.fields.len() == true_reply.fields.len()
            && (self.fields.iter().zip(&true_reply.fields))
                .all(|(own, other)| own.0 == other.0 && is_alike(&own.1, &other.1))
    }
}

/// A yes to entries up to `entry`, which the follower did not hold. It may have named fewer in its reply.
pub struct Unheld {
    pub term: i64,
    pub entry: usize,
    pub place: Option<Rc<SourceLocation>>,
}

#[derive(Default)]
pub struct Followers {
    /// The last of each leader and follower.
    pub unheld: BTreeMap<(NodeId, NodeId), Unheld>,
    true_replies: VecDeque<Reply>,
    /// What a replica is guilty of if it goes on to lead this term. Its role may change a moment after its reply.
    must_step_down: BTreeMap<(NodeId, i64), Finding>,
}

impl Followers {
    pub(super) fn check(&mut self, step: &Transition<'_>, logs: &Logs, findings: &mut Vec<Finding>) {
        for observation in step.observations {
            match *observation {
                Observation::Accepts(ref accepted) => findings.extend(self.accept(step, accepted, logs)),
                Observation::Leads { term, claim: Claim::Role, .. } => {
                    let found = self.must_step_down.remove(&(step.replica, term));
                    findings.extend(found.map(|found| Finding { at: step.at, ..found }));
                }
                _ => {}
            }
        }
    }

    fn accept(&mut self, step: &Transition<'_>, accepted: &Acceptance, logs: &Logs) -> Option<Finding> {
        let (&Acceptance { leader, term, .. }, own) = (accepted, step.after.term?);
        let found = |kind| step.finding(kind, accepted.place.clone());
        if own != term {
            // In a later term the replica may already have replaced the entries.
            return (own < term).then(|| found(Kind::TermNotAdopted { leader, term, own }));
        }
        let has_won = step.before.leads && step.before.term == Some(term);
        if accepted.has_role_of_leader && !has_won {
            self.must_step_down.insert((step.replica, term), found(Kind::NoStepDown { leader, term }));
        }
        let Receipt { value, ref reply, was_cut } = *accepted.receipt.as_ref()?;
        let sent = logs.of_leader(term, leader).filter(|_| step.visibility.has(Need::LOG))?;
        let index = sent.iter().position(|entry| entry.value == Some(value))?;
        let reply = Reply { entry: index as i64 + 1, fields: reply.clone() };
        // An entry at another index breaks another rule.
        let holds = [step.after, step.before].iter().any(|state| {
            state.log.get(index).is_some_and(|own| own.matches(sent[index]))
                || state.log.iter().any(|own| own.value == Some(value))
        });
        if holds {
            self.true_replies.truncate(MAX_TRUE_REPLIES - 1);
            self.true_replies.push_front(reply);
            return None;
        }
        if was_cut && logs.held_by(index, sent[index]).contains(step.replica) {
            return None;
        }
        let unheld = Unheld { term, entry: index + 1, place: accepted.place.clone() };
        self.unheld.insert((leader, step.replica), unheld);
        let is_plain = self.true_replies.iter().any(|true_reply| reply.says_as_much_as(true_reply));
        is_plain.then(|| found(Kind::FalseAcknowledgement { leader, entry: index + 1 }))
    }
}
