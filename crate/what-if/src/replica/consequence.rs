//! What can follow from a wrong answer, if every replica follows Raft from then on.

use serde::Serialize;

use crate::json::BadInput;
use crate::level::two_leaders;
use crate::model::handler::Trace;
use crate::model::moves::{WhatIfFate as Fate, WhatIfMove as Move};
use crate::model::state::{Cluster, SLOTS, WhatIfRole as Role};
use crate::replay::differences::WhatIfDifference;
use crate::replay::quorums::WhatIfQuorums;
use crate::replay::views::{WhatIfLoss, WhatIfState};
use crate::replay::words::name;
use crate::replay::{WhatIfRun, WhatIfStep, replay};
use crate::rules::Rules;
use crate::rules::lines::Line;
use crate::search::losses::LossSearch;

use super::answer::{AnswerOutcome, ReplicaAnswer};
use super::case::{Case, Origin};
use super::judge::Comparison;
use super::v2::ReplicaBranch;

/// The shortest harmful run of all searches is shown.
const SEARCHES: u64 = 6;
const RUNS_PER_SEARCH: usize = 1_000;
/// A practice trap must show its harm this early in the first search.
const RUNS_PER_TRAP: usize = 300;

#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
#[serde(tag = "kind", rename_all = "kebab-case")]
pub enum ReplicaConsequence {
    /// Both runs have the same moves. The first `setup` steps lead to the case, and the next is the answer.
    /// `run` ends with its `loss`, or else with two leaders as its `win`.
    #[serde(rename_all = "camelCase")]
    Harm {
        setup: usize,
        run: Box<WhatIfRun>,
        with_raft: Box<WhatIfRun>,
    },
    Slower,
    /// This proves nothing: another run may do harm.
    NoHarmFound {
        runs: usize,
    },
}

pub fn consequence(
    raft: &Rules,
    case: &Case,
    answer: &ReplicaAnswer,
) -> Result<ReplicaConsequence, BadInput> {
    let comparison = Comparison::new(raft, case, case.outcome_of(answer)?);
    let verdict = comparison.verdict();
    if verdict.is_right {
        return Err(BadInput::new("answer".into(), "this answer is right, so it does no harm".into()));
    }
    if comparison.is_only_slower() {
        return Ok(ReplicaConsequence::Slower);
    }
    let Some(moves) = shortest_harm(raft, case, &comparison.hers) else {
        return Ok(ReplicaConsequence::NoHarmFound { runs: SEARCHES as usize * RUNS_PER_SEARCH });
    };

    let setup = case.history.len();
    let mut run = run_after(raft, case, &comparison.hers, &moves);
    let mistake = WhatIfDifference { line: verdict.line, replica: case.rpc.receiver(), text: verdict.text };
    run.steps[setup].differences.push(mistake);
    let with_raft = run_after(raft, case, &comparison.raft, &moves);
    Ok(ReplicaConsequence::Harm { setup, run: Box::new(run), with_raft: Box::new(with_raft) })
}

pub fn shortest_harm(raft: &Rules, case: &Case, outcome: &AnswerOutcome) -> Option<Vec<Move>> {
    let answered = case.after(raft, outcome);
    (0..SEARCHES).filter_map(|nth| search(raft, case, &answered, nth, RUNS_PER_SEARCH)).min_by_key(Vec::len)
}

/// A quick test for the generator. If it holds, `consequence` finds a harmful run too.
pub fn does_harm(raft: &Rules, case: &Case, outcome: &AnswerOutcome) -> bool {
    let answered = case.after(raft, outcome);

    // A second vote elects two leaders, also where the case shows its empty logs.
    let has_no_entries = !case.idea.has_logs() || case.origin == Origin::Branch(ReplicaBranch::VotedForOther);
    let is_promising = has_no_entries || may_lose_entry(&answered.after(raft, &reply_arrives(case)));
    is_promising && search(raft, case, &answered, 0, RUNS_PER_TRAP).is_some()
}

fn is_harmed(cluster: &Cluster) -> bool {
    cluster.loss.is_some() || two_leaders(cluster).is_some()
}

/// Whether a replica that lacks an applied entry is the newest leader, or could win an election.
fn may_lose_entry(cluster: &Cluster) -> bool {
    let all = cluster.all();
    let mut lacking =
        all.iter().filter(|own| own.log.shared_with(&cluster.applied) < cluster.applied.last_index());

    cluster.loss.is_some()
        || lacking.any(|own| {
            let end = (own.log.last_term(), own.log.last_index());
            let voters = all.iter().filter(|peer| (peer.log.last_term(), peer.log.last_index()) <= end);
            let is_newest_leader = own.role == Role::Leader && all.iter().all(|peer| peer.term <= own.term);
            is_newest_leader || 2 * voters.count() > cluster.size
        })
}

/// The move that delivers her reply, if she sends one.
fn reply_arrives(case: &Case) -> Vec<Move> {
    let delivery = Move::Deliver { slot: case.slot, fate: Fate::Deliver };
    if case.rpc.reply.is_none() { vec![delivery] } else { Vec::new() }
}

fn search(raft: &Rules, case: &Case, answered: &Cluster, nth: u64, runs: usize) -> Option<Vec<Move>> {
    if is_harmed(answered) {
        return Some(Vec::new());
    }

    // Most harm needs her reply, which random moves seldom deliver. But a reply can also prevent harm.
    let opening = if nth.is_multiple_of(2) { reply_arrives(case) } else { Vec::new() };
    let start = answered.after(raft, &opening);
    if is_harmed(&start) {
        return Some(opening);
    }
    let rest = LossSearch::new(&start, nth).advance_to(raft, runs, is_harmed)?;
    let needs_logs = rest.iter().any(|one| matches!(one, Move::Write { .. }));
    (case.idea.has_logs() || !needs_logs).then(|| [opening, rest].concat())
}

/// The case's history, then the answer, then `moves`.
fn run_after(raft: &Rules, case: &Case, outcome: &AnswerOutcome, moves: &[Move]) -> WhatIfRun {
    let setup = case.history.len();
    let mut run = replay(raft, case.cluster.size, &case.history);
    run.options.clear();
    let mut quorums = WhatIfQuorums::default();
    if let Some(last) = run.steps.last_mut() {
        quorums.clone_from(&last.state.mechanisms);
        let coming = [&[Move::Deliver { slot: case.slot, fate: Fate::Deliver }], moves].concat();
        last.state = WhatIfState::new(&without_unused(case.cluster, &coming), quorums.clone());
    }

    // If the run ends with her answer, her reply is still on its way.
    let coming = if moves.is_empty() { reply_arrives(case) } else { moves.to_vec() };
    let fate = match outcome.reply {
        None => Fate::Deliver,
        Some(_) if is_delivered(case.slot, &coming) => Fate::HoldReply,
        Some(_) => Fate::DropReply,
    };
    let mut cluster = case.after(raft, outcome);
    let trace = Trace { rpc: cluster.held[usize::from(case.slot)], ..Trace::default() };
    quorums.update(raft, &cluster, &trace);
    let states = (&case.cluster, &without_unused(cluster, &coming));
    let step =
        WhatIfStep::new(setup as u32, Move::Deliver { slot: case.slot, fate }, states, &trace, &quorums);
    run.steps.push(WhatIfStep { caption: answer_caption(case, outcome, fate), ..step });

    for (nth, &played) in moves.iter().enumerate() {
        let before = cluster;
        let mut trace = cluster.trace(raft, played);
        if !case.idea.has_logs() {
            // She has not met logs yet, so a voter must not give them as its reason.
            trace.decisions.retain(|decision| decision.line != Line::VoteUpToDate);
        }
        quorums.update(raft, &cluster, &trace);
        let states = (&before, &without_unused(cluster, &moves[nth + 1..]));
        let mut step = WhatIfStep::new(run.steps.len() as u32, played, states, &trace, &quorums);
        if nth == 0 && reply_arrives(case) == [played] {
            // Her reply was held only so that her answer has a step of its own.
            step.caption = step.caption.replacen("arrives late", "arrives", 1);
        }
        run.steps.push(step);
    }

    run.loss = WhatIfLoss::of(&cluster);
    run.win = two_leaders(&cluster).filter(|_| run.loss.is_none());
    run
}

/// Whether the message that is now in this slot arrives during `moves`.
fn is_delivered(slot: u8, moves: &[Move]) -> bool {
    matches!(moves.iter().find(|one| one.slot() == Some(slot)), Some(Move::Deliver { .. }))
}

/// A held message that never arrives would only clutter the picture.
fn without_unused(mut cluster: Cluster, coming: &[Move]) -> Cluster {
    for slot in (0..SLOTS).filter(|&slot| !is_delivered(slot, coming)) {
        cluster.held[usize::from(slot)] = None;
    }
    cluster
}

fn answer_caption(case: &Case, outcome: &AnswerOutcome, fate: Fate) -> String {
    let ending = if fate == Fate::DropReply { " The reply is lost." } else { "" };
    format!("You are {}. You {}.{ending}", name(case.rpc.receiver()), case.actions(outcome))
}
