//! Which of the model's choices a run depends on. Another implementation of Figure 2 may choose otherwise.

use super::model::handler::Trace;
use super::model::moves::WhatIfMove as Move;
use super::model::state::{Cluster, Rpc, WhatIfRole as Role};
use super::rules::Rules;
use super::rules::expression::Variable;
use super::rules::lines::Line;
use super::search::WhatIfVerdict;
use super::search::one_size::Counterexample;
use super::search::recovery::is_stuck;

#[derive(Clone, Copy)]
enum Choice {
    PartialBatches,
    Duplicates,
    RivalLeaderStays,
    GapsClose,
    NoNoOp,
}

const CHOICES: [(Choice, &str); 5] = [
    (Choice::PartialBatches, "a leader may send fewer entries than a follower lacks"),
    (Choice::Duplicates, "the network may deliver a message twice"),
    (
        Choice::RivalLeaderStays,
        "a leader that hears another leader of its term handles the request and stays leader",
    ),
    (Choice::GapsClose, "entries that would leave a gap go to the end of the log"),
    (Choice::NoNoOp, "a new leader appends no no-op entry"),
];

/// A sentence for each choice without which the same moves have another verdict.
pub fn depends_on(rules: &Rules, run: &Counterexample) -> Vec<String> {
    let mut sentences = Vec::new();
    for (choice, clause) in CHOICES {
        if let Some((step, end)) = replay_without(choice, rules, run)
            && WhatIfVerdict::of_cluster(&end, rules, is_stuck) != run.verdict
        {
            sentences.push(format!("Step {step} assumes that {clause}."));
        }
    }
    sentences
}

/// The first step that uses the choice, and the end of the run if the model chose otherwise.
fn replay_without(choice: Choice, rules: &Rules, run: &Counterexample) -> Option<(usize, Cluster)> {
    let mut cluster = Cluster::new(run.size);
    let mut delivered = Vec::new();
    let mut first_use = None;
    for (step, &played) in (1..).zip(&run.moves) {
        let before = cluster;
        let trace = cluster.trace(rules, played);
        let otherwise = match choice {
            Choice::PartialBatches => with_whole_batch(rules, &before, played),
            Choice::Duplicates => is_duplicate(&before, played, &mut delivered).then_some(before),
            Choice::RivalLeaderStays => with_rival_deposed(&cluster, &trace),
            Choice::GapsClose => leaves_gap(&before, &trace).then_some(before),
            Choice::NoNoOp => with_no_op(rules, &before, played, &trace),
        };

        if let Some(otherwise) = otherwise {
            first_use = first_use.or(Some(step));
            cluster = otherwise;
        }
    }
    Some((first_use?, cluster))
}

fn with_whole_batch(rules: &Rules, before: &Cluster, played: Move) -> Option<Cluster> {
    let Move::Send { from, to, fate, entries: Some(_), slot } = played else { return None };
    Some(before.after(rules, &[Move::Send { from, to, fate, entries: None, slot }]))
}

fn is_duplicate(before: &Cluster, played: Move, delivered: &mut Vec<(u8, Option<Rpc>)>) -> bool {
    let Move::Deliver { slot, .. } = played else { return false };
    let message = (slot, before.held[usize::from(slot)]);
    let is_known = delivered.contains(&message);
    delivered.push(message);
    is_known
}

fn with_rival_deposed(after: &Cluster, trace: &Trace) -> Option<Cluster> {
    let accepted = trace.of(&[Line::AppendVote]).next()?;
    let is_same_term = accepted.values.get(Variable::Term) == accepted.values.get(Variable::TermBefore);
    if !is_same_term || after.replicas[accepted.replica].role != Role::Leader {
        return None;
    }

    let mut cluster = *after;
    cluster.replicas[accepted.replica].role = Role::Follower;
    Some(cluster)
}

fn leaves_gap(before: &Cluster, trace: &Trace) -> bool {
    let Some(rpc) = trace.rpc else { return false };
    let appends = rpc.entries.last_index() > 0 && trace.of(&[Line::AppendCommit]).next().is_some();
    appends && rpc.log_index > before.replicas[rpc.to].log.last_index()
}

/// If a leader commits without an entry from its own term, the same move after a write in place of a no-op.
fn with_no_op(rules: &Rules, before: &Cluster, played: Move, trace: &Trace) -> Option<Cluster> {
    let commit = trace.of(&[Line::LeaderCommits]).find(|one| one.value != 0)?;
    let lacks_own_entry = commit.values.get(Variable::LastTerm) < commit.values.get(Variable::CurrentTerm);
    lacks_own_entry.then(|| before.after(rules, &[Move::Write { replica: commit.replica }, played]))
}
