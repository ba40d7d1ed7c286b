//! Tells a stall from a log that is too short.
//!
//! The client fills the log of every leader that commits nothing, so a full log proves nothing. What
//! matters is whether the line that holds the cluster back would give way if the client could go on.

use crate::model::handler::Decision;
use crate::model::moves::WhatIfMove as Move;
use crate::model::state::{Cluster, HIGHEST_VALUE, LONGEST_LOG, Log};
use crate::rules::Rules;
use crate::rules::expression::{Expression, Variable};

/// Whether more entries could get a cluster going that has failed to recover.
pub fn could_help(cluster: &Cluster, rules: &Rules) -> bool {
    for leader in cluster.leaders() {
        if cluster.replicas[leader].log.last_index() < LONGEST_LOG {
            continue;
        }

        for follower in cluster.running().filter(|&one| one != leader) {
            let mut trial = *cluster;
            let heartbeat = trial.trace(rules, Move::send(leader, follower));
            let mut holding_back = heartbeat.decisions.iter().filter(|one| one.value < one.raft);
            if holding_back.any(|one| gives_way(rules, one, &trial.replicas[one.replica].log)) {
                return true;
            }
        }
    }
    false
}

fn gives_way(rules: &Rules, decision: &Decision, log: &Log) -> bool {
    let expression = rules.get(decision.line).expression();

    // Thresholds and batch sizes lie near the numbers in the line, which may be computed, as in `20 * n`.
    let term_at = |index| log.term(index);
    let numbers = expression.parts().into_iter().map(|part| part.value(&decision.values, &term_at));
    let mut lengths: Vec<i32> = numbers.map(|number| number.clamp(LONGEST_LOG, HIGHEST_VALUE)).collect();
    lengths.extend([LONGEST_LOG, HIGHEST_VALUE]);
    lengths.sort_unstable();
    lengths.dedup();

    let mut growths = lengths.iter().flat_map(|length| length - LONGEST_LOG..length + LONGEST_LOG);
    growths.any(|growth| value_after(growth, expression, decision, log) > decision.value)
}

/// The line's value if everything that has reached the end of the leader's log moved on by `growth`.
fn value_after(growth: i32, expression: &Expression, decision: &Decision, log: &Log) -> i32 {
    let mut values = decision.values;
    let entries = values.get(Variable::Entries);
    if entries > 0 && values.get(Variable::PrevLogIndex) + entries == LONGEST_LOG {
        values.set(Variable::Entries, entries + growth);
    }
    for index in Variable::INDEXES {
        if values.get(index) >= LONGEST_LOG {
            values.set(index, values.get(index) + growth);
        }
    }

    let added = LONGEST_LOG..=LONGEST_LOG + growth;
    expression.value(&values, &|index| log.term(if added.contains(&index) { LONGEST_LOG } else { index }))
}
