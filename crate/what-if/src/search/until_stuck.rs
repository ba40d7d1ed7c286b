//! Continues a run that is bound to get stuck, until a viewer can see that it is.
//!
//! Shrinking leaves only the faults. The election or the write that fails comes later, in the recovery.

use crate::model::handler::Impossible;
use crate::model::moves::{MAX_MOVES, WhatIfFate as Fate, WhatIfMove as Move};
use crate::model::state::Cluster;
use crate::rules::Rules;

use super::recovery::{is_stuck, recover};

const MAX_STEPS: usize = 80;
/// Once the leadership has settled, this many steps are shown, and then the rest of their round.
const MIN_FAILING_STEPS: usize = 4;

struct Step {
    played: Move,
    after: Cluster,
    differs: bool,
    changes_leaders: bool,
}

/// `faults` and the start of the failed recovery, if that leads to a position that is itself stuck.
pub fn until_stuck(rules: &Rules, size: usize, faults: &[Move]) -> Option<Vec<Move>> {
    let start = Cluster::new(size).after(rules, faults);
    let mut recovery = Vec::new();
    recover(&start, rules, 0, &mut recovery);

    // These stand for replies that come too late to matter, and would read as faults.
    let mut plain = recovery.clone();
    plain.retain(|next| !matches!(next, Move::Send { fate: Fate::DropReply, .. }));

    [plain, recovery].iter().find_map(|moves| {
        let mut steps = steps(rules, &start, moves);
        steps.truncate(MAX_MOVES.saturating_sub(faults.len()));
        let shown = &steps[..shown_length(rules, &steps)?];
        let end = shown.last().map_or(&start, |step| &step.after);

        let mut run = faults.to_vec();
        run.extend(shown.iter().map(|step| step.played));
        run.extend(forbidden_elections(rules, end));
        run.truncate(MAX_MOVES);
        Some(run)
    })
}

/// Timeouts that start no election. They change nothing, but show why a cluster stays without a leader.
fn forbidden_elections(rules: &Rules, cluster: &Cluster) -> Vec<Move> {
    if cluster.leaders().next().is_some() {
        return Vec::new();
    }

    let is_forbidden = |&timeout: &Move| {
        let mut trial = *cluster;
        matches!(trial.play(rules, timeout), Err(Impossible::StartsNoElection(_)))
    };
    cluster.running().map(|replica| Move::Timeout { replica }).filter(is_forbidden).collect()
}

/// The first moves, without those that only repeat themselves.
fn steps(rules: &Rules, start: &Cluster, moves: &[Move]) -> Vec<Step> {
    let mut cluster = *start;
    let mut steps: Vec<Step> = Vec::new();
    for &played in moves {
        let before = cluster;
        let trace = cluster.trace(rules, played);
        let differs = trace.differences().next().is_some();
        let repeats = cluster.replicas == before.replicas
            && steps.iter().any(|step| step.played == played && step.differs == differs);
        if trace.impossible.is_none() && !repeats {
            let changes_leaders = !cluster.leaders().eq(before.leaders());
            steps.push(Step { played, after: cluster, differs, changes_leaders });
        }
        if steps.len() == MAX_STEPS {
            break;
        }
    }
    steps
}

fn shown_length(rules: &Rules, steps: &[Step]) -> Option<usize> {
    if steps.is_empty() {
        return Some(0);
    }

    // If leaders keep coming and going, the first one stands for all.
    let settled = match steps.iter().rposition(|step| step.changes_leaders) {
        None => 0,
        Some(last) if last < MAX_STEPS / 2 => last + 1,
        Some(_) => steps.iter().position(|step| step.changes_leaders)? + 1,
    };
    let until_difference = steps[settled..].iter().position(|step| step.differs).map_or(0, |nth| nth + 1);
    let shortest = steps.len().min(settled + until_difference.max(MIN_FAILING_STEPS));

    let is_rpc = |step: &Step| matches!(step.played, Move::Send { .. });
    let ends_round = |&length: &usize| !steps.get(length).is_some_and(is_rpc);
    let mut length = (shortest..=steps.len()).find(ends_round)?;

    // A leader whose followers never catch up has one endless round.
    length = length.min(shortest + steps[0].after.size);
    // A last write that nobody hears of shows nothing.
    while length > settled + 1
        && matches!(steps[length - 1], Step { played: Move::Write { .. }, differs: false, .. })
    {
        length -= 1;
    }

    let later = (length + 1..=steps.len()).filter(ends_round);
    std::iter::once(length).chain(later).find(|&length| is_stuck(&steps[length - 1].after, rules))
}
