//! How much a broken invariant matters to the clients. A shorter run must show as much as the whole one.

use std::rc::Rc;

use playground_raft::kv::{Command, DecodeCache, Op, SessionRules};
use playground_raft::raft::{LogIndex, Payload};
use playground_sim::check::{Checker, Invariant, Violation};
use playground_sim::predicate::EvalContext;
use playground_sim::sim::{Cluster, Replica};

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Harm {
    /// The entries that were missed or lost change no data, such as a no-op or a get.
    NoWrite,
    /// One of them is a client's write.
    Write,
    /// Without those writes, a get that is being answered has the wrong value.
    StaleValue,
}

/// A committed command, and its place in the log.
type Committed<'a> = (LogIndex, &'a Rc<[u8]>);

impl Harm {
    /// The harm of a run that has stopped at its first violation.
    pub(crate) fn of(&EvalContext { cluster, checker, .. }: &EvalContext<'_>) -> Self {
        let Some(violation) = checker.violation() else { return Self::NoWrite };
        let Some(replica) = violation.replicas.first().and_then(|&id| cluster.replica(id)) else {
            return Self::NoWrite;
        };

        let missed = missed_commands(checker, violation, replica);
        let is_write =
            |&(_, bytes): &Committed<'_>| Command::decode(bytes).is_ok_and(|command| command.op.is_write());
        if !missed.iter().any(is_write) {
            return Self::NoWrite;
        }

        if violation.invariant == Invariant::ReadFresh && changes_an_open_get(cluster, replica, &missed) {
            return Self::StaleValue;
        }
        Self::Write
    }
}

/// A violation names only the last committed entry that the replica has missed, and others can come before it.
fn missed_commands<'a>(checker: &'a Checker, violation: &Violation, replica: &Replica) -> Vec<Committed<'a>> {
    let Some(last) = violation.index else { return Vec::new() };

    let is_missed = |index: LogIndex| match violation.invariant {
        Invariant::ReadFresh => index > replica.applied(),
        Invariant::LeaderCompleteness => {
            index > replica.log().base() && replica.log().term_at(index) != checker.committed_term(index)
        }
        _ => false,
    };

    let mut commands = Vec::new();
    for index in (1..=last.0).map(LogIndex) {
        if (index == last || is_missed(index))
            && let Some(entry) = checker.committed_entry(index)
            && let Payload::Command(bytes) = &entry.payload
        {
            commands.push((index, bytes));
        }
    }
    commands
}

fn changes_an_open_get(cluster: &Cluster, replica: &Replica, missed: &[Committed<'_>]) -> bool {
    let rules = SessionRules { kept: usize::MAX, once: true };
    let mut fresh = replica.store().clone();
    for &(index, bytes) in missed {
        // Bytes that are no command change no key.
        let _ = fresh.apply(index, bytes, rules, &mut DecodeCache::default());
    }

    let mut open = cluster.clients().history().iter_from(0).filter(|request| request.is_open());
    open.any(|request| match &*request.op {
        Op::Get { key } => fresh.get(key) != replica.store().get(key),
        _ => false,
    })
}
