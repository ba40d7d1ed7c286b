//! Schedules of "Write Raft" for cases that a task names and that random faults hardly ever reach.
//!
//! The program is the first of five replicas. If its election timeout is far from the starter's, a script may miss
//! its case, and is then one more schedule that a correct replica passes.

use crate::engine::action::{Action, TimedAction, get, put};
use crate::raft::{Micros, NodeId, NodeSet};
use crate::rules::conformance::Check;
use crate::schedules::cases::{Case, FaultKind};
use crate::schedules::schedule::{SCHEDULE_HOP, START_MS, Schedule};
use crate::sim::Action::{Crash, Cut, Heal, HealAll, Isolate, Restart};
use crate::sim::{self, SettingsChange, Target};

use super::adapter::FIRST;
use super::schedules::{FAULTS_END_MS, REPLICAS, drawn, probes};

/// The scripts follow the 36 random schedules of the shortest steps.
const FIRST_NUMBER: u64 = 37;

const SCRIPTS: [fn() -> Scripted; 6] = [
    many_old_entries,
    restarts_between_rivals,
    votes_after_refusals,
    leader_that_hears_nothing,
    long_old_log_of_rival,
    deposed_with_requests,
];

/// These follow the others, with [`Check::EdgeCases`].
const EDGE_CASES: [fn() -> Scripted; 6] = [
    rival_after_winner,
    stale_votes,
    stale_acknowledgements,
    stale_candidates,
    voters_in_later_term,
    stale_request_for_free_vote,
];

/// The seed decides the timeouts of our replicas: 1,100 to 1,400 ms, so that the program leads, or 400 to 480 ms.
const SEED_OF_SLOW_PEERS: u64 = 3;
const SEED_OF_QUICK_PEERS: u64 = 1;

struct Scripted {
    seed: u64,
    script: Vec<TimedAction>,
}

/// A step's schedule of this number. With a case, our replicas get their long timeouts, so that the program leads.
pub fn of_step(
    number: u64,
    among_ours: bool,
    checks: &[Check],
    faults: &[FaultKind],
    case: Option<Case>,
) -> Schedule {
    match (case, scripted(number, checks, faults)) {
        (Some(case), _) => Schedule::targeted(3 * number, REPLICAS, case),
        (None, Some(Scripted { seed, script })) => Schedule::new(seed, REPLICAS, script),
        (None, None) => drawn(number, among_ours, faults),
    }
}

/// The script that is a step's schedule of this number, if any is. A step with only the six checks of the first
/// release has none, because a teacher's stored step must keep its schedules.
fn scripted(number: u64, checks: &[Check], faults: &[FaultKind]) -> Option<Scripted> {
    let nth = usize::try_from(number.checked_sub(FIRST_NUMBER)?).ok()?;
    let mut scripted = SCRIPTS.iter().chain(&EDGE_CASES).nth(nth)?();

    let has_restarts = faults.contains(&FaultKind::Restarts);
    let is_wanted = if nth < SCRIPTS.len() {
        has_restarts
            && checks.iter().any(|check| matches!(check, Check::Saves | Check::Hints | Check::Conventions))
    } else {
        let is_allowed = faults.contains(&FaultKind::Delay) && (has_restarts || !scripted.restarts());
        is_allowed && checks.contains(&Check::EdgeCases)
    };
    if !is_wanted || !faults.contains(&FaultKind::Cuts) {
        return None;
    }

    scripted.add(FAULTS_END_MS, HealAll);
    scripted.script.extend(probes(Micros::from_millis(FAULTS_END_MS), NodeSet::first(REPLICAS)));
    scripted.script.sort_by_cached_key(|timed| timed.at);
    Some(scripted)
}

impl Scripted {
    const fn new(seed: u64) -> Self {
        Self { seed, script: Vec::new() }
    }

    fn add(&mut self, ms: u64, action: impl Into<Action>) {
        self.script.push(TimedAction { at: Micros::from_millis(ms), action: action.into() });
    }

    fn keep_down(&mut self, replica: NodeId, from_ms: u64, to_ms: u64) {
        self.add(from_ms, Crash(replica));
        self.add(to_ms, Restart(replica));
    }

    fn restarts(&self) -> bool {
        self.script.iter().any(|timed| matches!(timed.action.of_scenario(), Some(Restart(_))))
    }

    /// Holds back all that is sent to the program in this period. A hold takes only the messages in flight, so the
    /// network is slow meanwhile.
    fn hold_incoming(&mut self, from_ms: u64, to_ms: u64) {
        let latency = |hop| {
            sim::Action::Tune(SettingsChange { latency: Some((hop, hop)), ..SettingsChange::default() })
        };
        self.add(from_ms, latency(Micros::from_millis(101)));
        for ms in (from_ms..=to_ms).step_by(100) {
            self.add(ms, Action::Hold(peers().map(|peer| (peer, FIRST)).collect()));
        }
        self.add(to_ms, latency(SCHEDULE_HOP));
    }
}

fn peers() -> impl Iterator<Item = NodeId> {
    (1..REPLICAS).map(NodeId)
}

fn cut_from_program() -> sim::Action {
    Cut(peers().map(|peer| (FIRST, peer)).collect())
}

/// The program leads again with more entries of its earlier term than fit into one AppendEntries. So a majority holds
/// some of them before it holds the no-op (§5.4.2), and all of them are then applied at once.
fn many_old_entries() -> Scripted {
    let mut case = Scripted::new(SEED_OF_SLOW_PEERS);
    // One follower stays, so that the program sends every entry and the check knows its log.
    peers().skip(1).for_each(|peer| case.keep_down(peer, 1_200, 3_200));
    case.add(1_210, Action::Puts { to: FIRST, key: "w".into(), first: 1, count: 60 });
    case.keep_down(FIRST, 3_190, 3_200);
    case.add(5_500, get(Target::Replica(FIRST), "w"));
    case
}

/// Four candidates of one term reach only the program, which restarts between their requests.
fn restarts_between_rivals() -> Scripted {
    let mut case = Scripted::new(SEED_OF_QUICK_PEERS);
    case.add(START_MS, Action::ConnectOnly { center: FIRST, with: peers().collect() });
    (420..500).step_by(20).for_each(|ms| case.keep_down(FIRST, ms, ms + 1));
    case.add(700, HealAll);
    case
}

/// The program learns of two terms from a candidate that it refuses. In the first it then grants a vote, the only kind
/// that does not follow the sync of a new term. In the second its vote is free when a request of the first arrives.
fn votes_after_refusals() -> Scripted {
    let (behind, up_to_date, late) = (NodeId(1), NodeId(2), NodeId(3));
    let mut case = Scripted::new(SEED_OF_SLOW_PEERS);
    case.keep_down(behind, 1_200, 2_010);
    case.add(1_300, put(0, Target::Replica(FIRST), "x", "v1"));
    case.add(2_000, Action::ConnectOnly { center: FIRST, with: vec![behind, up_to_date, late] });
    case.keep_down(up_to_date, 2_000, 2_310);
    case.keep_down(up_to_date, 4_000, 5_300);
    case.keep_down(late, 2_000, 3_750);
    // Each restart keeps the program from standing itself.
    for (from_ms, to_ms) in [(2_000, 3_120), (4_000, 4_100), (4_600, 4_600)] {
        case.keep_down(FIRST, from_ms, to_ms);
    }
    case.add(5_300, HealAll);
    case
}

/// A leader never hears the program's refusals, and so keeps sending. First the program lacks the previous entry and
/// has to reset its timer all the same. Then the leader's term is old, and the program must not.
fn leader_that_hears_nothing() -> Scripted {
    let mut case = Scripted::new(SEED_OF_QUICK_PEERS);
    case.keep_down(FIRST, START_MS, 1_700);
    // The second leader begins after the first one's no-op.
    peers().for_each(|peer| case.keep_down(peer, 700, 700));
    case.add(1_700, cut_from_program());
    case.add(2_800, Isolate(FIRST));
    case.add(3_850, HealAll);
    case.add(3_850, cut_from_program());
    case
}

/// A rival asks twice for a vote that the program must refuse. First the program has voted for itself and restarted.
/// Later the rival has the longer log, but the older one (§5.4.1).
fn long_old_log_of_rival() -> Scripted {
    let rival = NodeId(1);
    let mut case = Scripted::new(SEED_OF_SLOW_PEERS);
    case.add(START_MS, cut_from_program());
    // The restarts let the rival stand before the other peers.
    peers().skip(1).for_each(|peer| case.keep_down(peer, 500, 500));
    case.keep_down(FIRST, 1_050, 1_050);
    case.add(1_500, HealAll);
    case.add(1_500, Isolate(rival));
    case.add(1_510, Action::Puts { to: rival, key: "w".into(), first: 1, count: 12 });
    case.keep_down(rival, 1_600, 1_600);
    case.add(3_500, Heal(vec![(rival, FIRST)]));
    case
}

/// The program is deposed while puts wait. The next leader commits the first of them and overwrites the second, so
/// the rest must go too. The program's next RequestVote shows where its log ends.
fn deposed_with_requests() -> Scripted {
    let mut case = Scripted::new(SEED_OF_SLOW_PEERS);
    case.add(1_200, Cut(peers().map(|peer| (peer, FIRST)).collect()));
    case.add(1_210, put(0, Target::Replica(FIRST), "x", "v1"));
    case.add(1_300, Isolate(FIRST));
    case.add(1_310, Action::Puts { to: FIRST, key: "w".into(), first: 2, count: 12 });
    case.add(3_200, HealAll);
    case.add(3_700, Isolate(FIRST));
    case
}

/// The program votes, hears from the winner, and is then asked by a rival of the same term. Usually the winner's no-op
/// would be a second reason to reject the rival. Here the program's log stays empty, so its vote is the only one.
fn rival_after_winner() -> Scripted {
    let (winner, rival) = (NodeId(1), NodeId(2));
    let mut case = Scripted::new(SEED_OF_SLOW_PEERS);
    case.add(START_MS, cut_from_program());
    // The program starts one election before this crash, and one just before the winner does.
    case.keep_down(FIRST, 1_050, 3_150);
    for peer in peers() {
        case.keep_down(peer, 3_000, if peer == winner { 3_000 } else { 3_500 });
    }
    case.add(3_000, Cut(vec![(winner, rival)]));
    case
}

/// The votes of the program's first election arrive during a later one.
fn stale_votes() -> Scripted {
    let mut case = Scripted::new(SEED_OF_SLOW_PEERS);
    case.hold_incoming(350, 1_150);
    case.add(1_150, Isolate(FIRST));
    case.add(2_200, Action::Release);
    case.add(2_300, HealAll);
    case
}

/// One follower acknowledges entries that the next leader overwrites. When the program leads again, neither that
/// follower's old matchIndex nor its late responses may count for the new entries at those indexes.
fn stale_acknowledgements() -> Scripted {
    let follower = NodeId(1);
    let mut case = Scripted::new(SEED_OF_SLOW_PEERS);
    case.add(1_200, Action::ConnectOnly { center: FIRST, with: vec![follower] });
    case.add(1_210, Action::Puts { to: FIRST, key: "w".into(), first: 1, count: 6 });
    case.hold_incoming(1_450, 1_850);
    case.keep_down(follower, 1_860, FAULTS_END_MS);

    // The other three elect a leader. Its no-op arrives while they are down, so that nobody appends the puts again.
    case.add(1_860, HealAll);
    case.add(1_860, Isolate(FIRST));
    case.add(3_000, HealAll);
    case.add(3_000, cut_from_program());
    case.hold_incoming(3_000, 3_300);
    peers().skip(1).for_each(|peer| case.keep_down(peer, 3_300, 3_400));
    case.add(3_310, Action::Release);
    case.add(3_311, Action::Hold(vec![(follower, FIRST)]));
    case.add(3_400, HealAll);

    // The program has won again, and a put reaches only one other replica.
    case.add(4_800, Action::Release);
    case.add(4_850, Action::ConnectOnly { center: FIRST, with: vec![NodeId(2)] });
    case.add(4_900, put(0, Target::Replica(FIRST), "x", "v7"));
    case
}

/// For over 2 s, the program rejects one candidate of an old term after another. That must not reset its timer.
fn stale_candidates() -> Scripted {
    let mut case = Scripted::new(SEED_OF_QUICK_PEERS);
    case.add(START_MS, Action::ConnectOnly { center: FIRST, with: peers().collect() });
    case.add(START_MS, cut_from_program());
    // Each peer is up for two elections.
    for (peer, ms) in peers().zip([2_200, 3_000, 3_800, 4_600]) {
        case.keep_down(peer, START_MS, ms);
        case.keep_down(peer, ms + 1_000, FAULTS_END_MS);
    }
    case
}

/// Only the denied votes tell the program of a later term, because restarts keep its peers from starting elections.
fn voters_in_later_term() -> Scripted {
    let mut case = Scripted::new(SEED_OF_SLOW_PEERS);
    case.add(START_MS, Action::ConnectOnly { center: FIRST, with: peers().collect() });
    case.keep_down(FIRST, START_MS, 3_200);
    for ms in [3_150, 4_200] {
        peers().for_each(|peer| case.keep_down(peer, ms, ms));
    }
    case
}

/// A RequestVote of the first term arrives in a later one. The program has not voted and its log is empty, so the term
/// is its only reason to refuse. It has been up for less than any allowed election timeout.
fn stale_request_for_free_vote() -> Scripted {
    let mut case = Scripted::new(SEED_OF_QUICK_PEERS);
    case.add(START_MS, cut_from_program());
    case.hold_incoming(350, 550);
    case.keep_down(FIRST, 551, 3_500);

    // The second leader begins after the first one's no-op, and never hears that it must back up.
    peers().for_each(|peer| case.keep_down(peer, 2_000, 2_000));
    case.add(3_750, Action::Release);
    case.add(3_800, HealAll);
    case
}
