//! LogMatching: if two logs have an entry with the same index and term, they are identical up to that entry (§5.3,
//! Figure 3).
//!
//! By induction it suffices that each index and term has only one entry, and only one term preceding it.

use super::ledgers::{Ledgers, Written};
use super::{Check, CheckResult, Invariant, Look, Write};

pub(super) struct LogMatching;

impl Check for LogMatching {
    #[inline]
    fn wrote(ledgers: &mut Ledgers, look: &Look<'_>, write: &Write<'_>) -> CheckResult {
        let &Write { index, entry, previous_term } = write;
        match ledgers.written_at(index, entry.term) {
            None => {
                ledgers.write(index, Written { entry: entry.clone(), previous_term });
                Ok(())
            }
            Some(known)
                if known.previous_term == previous_term && known.entry.payload == entry.payload =>
            {
                Ok(())
            }
            Some(_) => look.broken(Invariant::LogMatching, Some(index), move || {
                format!(
                    "{} writes an entry at index {index}, term {}, that differs from an earlier one with that index and term",
                    look.node, entry.term
                )
            }),
        }
    }
}
