//! The recovery after a run's faults: the running replicas get timers, a client and a perfect network.

use crate::model::handler::Impossible;
use crate::model::moves::{WhatIfFate as Fate, WhatIfMove as Move};
use crate::model::state::{Cluster, LONGEST_LOG, MAX_REPLICAS, WhatIfRole as Role};
use crate::rules::Rules;

use super::longer_logs::could_help;
use super::walk::Random;

// All in milliseconds.
const TICK: usize = 10;
const HEARTBEAT: usize = 50;
const SHORTEST_ELECTION_TIMEOUT: usize = 150;
const CLIENT_TIMEOUT: usize = 2_000;
const TIME_LIMIT: usize = 20_000;

/// A cluster counts as stuck only if it fails to recover with this many different timings.
const TIMINGS: u64 = 5;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RecoveryOutcome {
    /// Every running replica applied a new command within this many milliseconds.
    Recovered(usize),
    Stuck,
    LostData,
    /// A log or a term reached the model's limit, which says nothing about the rules.
    ReachedLimit,
    /// The client filled a log, and a changed line still waits for more entries. This is a limit too.
    NeedsLongerLog,
}

pub fn is_stuck(cluster: &Cluster, rules: &Rules) -> bool {
    outcome(cluster, rules) == RecoveryOutcome::Stuck
}

/// Like [`is_stuck`], but also if only the length of the model's logs stands in the way.
pub fn never_recovers(cluster: &Cluster, rules: &Rules) -> bool {
    (0..TIMINGS).all(|seed| {
        matches!(
            recover(cluster, rules, seed, &mut Vec::new()),
            RecoveryOutcome::Stuck | RecoveryOutcome::NeedsLongerLog
        )
    })
}

/// The first outcome that is not `Stuck`, if any timing has one.
pub fn outcome(cluster: &Cluster, rules: &Rules) -> RecoveryOutcome {
    let mut outcomes = (0..TIMINGS).map(|seed| recover(cluster, rules, seed, &mut Vec::new()));
    outcomes.find(|&one| one != RecoveryOutcome::Stuck).unwrap_or(RecoveryOutcome::Stuck)
}

/// Whether a replica has applied a command that was written after `start`.
pub fn has_progressed(start: &Cluster, now: &Cluster, replica: usize) -> bool {
    let last = now.applied.get(now.replicas[replica].last_applied);
    last.is_some_and(|entry| entry.command > start.writes)
}

/// Appends the moves of the recovery to `moves`.
pub fn recover(start: &Cluster, rules: &Rules, seed: u64, moves: &mut Vec<Move>) -> RecoveryOutcome {
    let mut cluster = *start;
    let mut random = Random::new(seed, 0);
    let mut timeout = || SHORTEST_ELECTION_TIMEOUT + random.below(SHORTEST_ELECTION_TIMEOUT);
    let mut due = [(); MAX_REPLICAS].map(|()| timeout());
    let running: Vec<usize> = start.running().collect();
    let mut reached_limit = false;
    let mut play = |cluster: &mut Cluster, next| {
        let result = cluster.play(rules, next);
        reached_limit |= matches!(result, Err(Impossible::LogFull | Impossible::TermTooHigh));
        moves.extend(result.is_ok().then_some(next));
        result.is_ok()
    };

    for now in (0..TIME_LIMIT).step_by(TICK) {
        for &replica in &running {
            let own = &mut cluster.replicas[replica];
            let leads = own.role == Role::Leader;
            if std::mem::take(&mut own.resets_timer) || leads {
                due[replica] = now + timeout();
            }
            // §5.1: a candidate retries the requests that were lost before the recovery.
            let retries = own.role == Role::Candidate && now == 0;
            let heartbeat_is_due = leads && now.is_multiple_of(HEARTBEAT);
            let mut broadcasts = retries || heartbeat_is_due;
            if heartbeat_is_due && client_writes(start, &cluster, replica, now) {
                play(&mut cluster, Move::Write { replica });
            } else if now >= due[replica] {
                due[replica] = now + timeout();
                broadcasts = play(&mut cluster, Move::Timeout { replica });
            }
            if broadcasts {
                for next in broadcast(&cluster, rules, replica) {
                    play(&mut cluster, next);
                }
            }
        }
        if cluster.loss.is_some() {
            return RecoveryOutcome::LostData;
        }
        if running.iter().all(|&replica| has_progressed(start, &cluster, replica)) {
            return RecoveryOutcome::Recovered(now);
        }
    }

    if reached_limit {
        RecoveryOutcome::ReachedLimit
    } else if could_help(&cluster, rules) {
        RecoveryOutcome::NeedsLongerLog
    } else {
        RecoveryOutcome::Stuck
    }
}

/// One RPC to each running peer.
///
/// A candidate asks everyone in parallel (§5.2), but a move is a whole RPC. So the requests whose replies
/// would come after the election is decided go first, without those replies.
fn broadcast(cluster: &Cluster, rules: &Rules, from: usize) -> Vec<Move> {
    let peers = (0..cluster.size).filter(|&to| to != from && !cluster.replicas[to].is_down);
    if cluster.replicas[from].role != Role::Candidate {
        return peers.map(|to| Move::send(from, to)).collect();
    }
    let mut trial = *cluster;
    let mut moves = Vec::new();
    for to in peers {
        if trial.replicas[from].role == Role::Candidate {
            _ = trial.play(rules, Move::send(from, to));
            moves.push(Move::send(from, to));
        } else {
            moves.insert(0, Move::Send { from, to, fate: Fate::DropReply, entries: None, slot: None });
        }
    }
    moves
}

/// The client writes to each new leader, and again when it times out.
fn client_writes(start: &Cluster, cluster: &Cluster, leader: usize, now: usize) -> bool {
    let own = &cluster.replicas[leader];
    // In the end it uses all the room that is left, in case the leader commits in batches.
    if now >= TIME_LIMIT - CLIENT_TIMEOUT {
        return own.log.last_index() < LONGEST_LOG;
    }
    let last = own.log.entries().last();
    let is_waiting =
        last.is_some_and(|entry| entry.command > start.writes && i32::from(entry.term) == own.term);
    // The client slows down after three writes, or else frequent elections would fill the logs.
    let allowed = 3 + (now / (2 * CLIENT_TIMEOUT)) as i32;
    (!is_waiting || now.is_multiple_of(CLIENT_TIMEOUT))
        && own.log.last_index() < start.longest_log() + allowed
}
