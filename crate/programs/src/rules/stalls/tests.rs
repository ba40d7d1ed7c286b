//! Each cause of a stall, with the nearest cases that it does not fit.

use std::rc::Rc;

use crate::engine::fields::Numbers;
use crate::engine::message::{Answer, Content, Message, Request};
use crate::engine::process::SourceLocation;
use crate::engine::rpc::{Rpc, RpcKind};
use crate::observe::activity::{Exchange, TimerReset};
use crate::observe::history::History;
use crate::observe::observation::{Observation, Tracked};
use crate::observe::state::{Entry, Lines, State};
use crate::observe::variables::PeerIndex;
use crate::observe::visibility::{Need, Visibility};
use crate::raft::{Micros, NodeId, NodeSet};
use crate::rules::monitor::Monitor;
use crate::sim::{Address, ClientId};

use super::cause::{LineOf, Pattern, Rejection, SmallSteps, StallCause};
use super::messages::Window;
use super::requests::{ReplicaStep, RequestWatch};
use super::stuck::Stall;

fn line(line: u32) -> Rc<SourceLocation> {
    Rc::new(SourceLocation { file: "raft".into(), line, function: None, callers: Vec::new() })
}

fn request(ms: u64, from: u8, to: u8, kind: RpcKind, term: i64, index: i64) -> Exchange {
    Exchange {
        at: Micros::from_millis(ms),
        from: NodeId(from),
        to: NodeSet::only(NodeId(to)),
        name: format!("{kind:?}"),
        rpc: Rpc {
            kind,
            term: Some(term),
            numbers: Numbers::from_iter([("index".into(), index)]),
            ..Rpc::default()
        },
        commit: None,
        place: Some(line(1)),
    }
}

/// A request, and the response to it.
fn call(request: Exchange, refuses: bool) -> [Exchange; 2] {
    let response = Exchange {
        from: request.to.iter().next().unwrap(),
        to: NodeSet::only(request.from),
        rpc: Rpc { is_response: true, accepted: Some(!refuses), ..request.rpc.clone() },
        place: Some(line(2)),
        ..request.clone()
    };
    [request, response]
}

fn window(exchanges: &[Exchange]) -> Window<'_> {
    let (from, to, up) = (Micros::ZERO, Micros::from_millis(4_000), NodeSet::first(3));
    Window { from, to, up, replicas: 3, needed: Some(3), has_leader: false, exchanges, resets: &[] }
}

fn pattern(window: &Window<'_>) -> Option<Pattern> {
    window.diagnose().map(|found| found.cause.pattern)
}

/// Replica 0 calls replica 1 every 100 ms.
fn calls(kind: RpcKind, refuses: bool, index: fn(u64) -> i64) -> Vec<Exchange> {
    (0..40).flat_map(|nth| call(request(100 * nth, 0, 1, kind, 1, index(nth)), refuses)).collect()
}

#[test]
fn a_refused_request_or_a_snapshot_that_repeats_is_the_cause() {
    for (kind, refuses) in [(RpcKind::AppendEntries, true), (RpcKind::InstallSnapshot, false)] {
        let found = window(&calls(kind, refuses, |_| 7)).diagnose().unwrap();
        assert!(matches!(found.cause.pattern, Pattern::Repeats { follower: NodeId(1), times: 40, .. }));
        assert_eq!((found.place, found.answered_at), (Some(line(1)), Some(line(2))));
    }
}

#[test]
fn heartbeats_backing_up_and_a_follower_that_nobody_needs_are_no_cause() {
    assert_eq!(pattern(&window(&calls(RpcKind::AppendEntries, false, |_| 7))), None);
    assert_eq!(pattern(&window(&calls(RpcKind::AppendEntries, true, |nth| 50 - nth as i64 / 2))), None);
    let mut refused = calls(RpcKind::AppendEntries, true, |_| 7);
    for needed in [Some(2), None] {
        assert_eq!(pattern(&Window { needed, ..window(&refused) }), None);
    }
    refused.push(request(3_950, 2, 1, RpcKind::AppendEntries, 2, 7));
    assert_eq!(pattern(&window(&refused)), None);
}

#[test]
fn silence_means_that_nobody_stands_and_steady_resets_give_the_line() {
    let resets = |step: usize| {
        let reset = |ms| TimerReset {
            at: Micros::from_millis(ms),
            replica: NodeId(1),
            variable: "timer".into(),
            message: "put".into(),
            place: line(9),
        };
        Vec::from_iter((0..4_000).step_by(step).map(reset))
    };
    let place = |step| Window { resets: &resets(step), ..window(&[]) }.diagnose().unwrap().place;
    assert_eq!((place(200), place(2_000)), (Some(line(9)), None));
    assert_eq!(pattern(&Window { has_leader: true, ..window(&[]) }), None);
    assert_eq!(pattern(&window(&[request(0, 0, 1, RpcKind::Other, 1, 0)])), None);
}

/// In each of six terms, these candidates ask the two others. `grants` decides by candidate and voter.
fn elections(candidates: u8, grants: fn(u8, u8) -> bool) -> Option<Pattern> {
    let mut all = Vec::new();
    for term in 1..=6 {
        for (from, to) in (0..candidates).flat_map(|from| [1, 2].map(|step| (from, (from + step) % 3))) {
            all.extend(call(
                request(500 * term as u64, from, to, RpcKind::RequestVote, term, 0),
                !grants(from, to),
            ));
        }
    }
    pattern(&window(&all))
}

#[test]
fn elections_split_only_if_the_candidates_take_each_others_votes() {
    assert_eq!(elections(3, |_, _| false), Some(Pattern::SplitVotes { elections: 4 }));
    assert_eq!(elections(2, |from, to| (from, to) == (0, 2)), Some(Pattern::UnusedVotes { elections: 4 }));
    for count in [1, 2] {
        let losers = NodeSet::first(count);
        assert_eq!(elections(count, |_, _| false), Some(Pattern::NobodyStands { losers, reset: None }));
    }
}

#[test]
fn a_candidate_with_a_majority_in_the_first_or_last_election_is_no_loser() {
    for won in [1, 6] {
        let ask = |term| request(500 * term as u64, 0, 1, RpcKind::RequestVote, term, 0);
        let all = Vec::from_iter((1..=6).flat_map(|term| call(ask(term), term != won)));
        assert_eq!(pattern(&window(&all)), None);
    }
}

/// Replica 0 leads term 1 with nine entries, and replica 1 holds the first `held` of them.
fn cluster(follower_term: i64, held: usize, snapshot: i64) -> Monitor {
    let mut visibility = Visibility::default();
    visibility.add(Need::LOG, None);
    visibility.add(Need::TermsOfEntries, None);
    let mut monitor = Monitor::new(3, visibility);
    for (id, term, length) in [(0, 1, 9), (1, follower_term, held)] {
        let log = (0..length).map(|value| Entry { term: Some(1), value: Some(value) }).collect();
        let state = State { term: Some(term), log, ..State::default() };
        monitor.observe(
            Micros::ZERO,
            NodeId(id),
            vec![Observation::StateChanged { state, lines: Lines::default() }],
        );
    }
    monitor.observe(Micros::ZERO, NodeId(1), vec![Observation::ServiceStarted { snapshot }]);
    monitor
}

#[test]
fn the_advice_after_rejections_fits_the_state_of_the_follower() {
    let rejected = calls(RpcKind::AppendEntries, true, |_| 5);
    let with_snapshots = [rejected.clone(), calls(RpcKind::InstallSnapshot, false, |_| 5)].concat();
    for (mut monitor, exchanges, reason, lowers) in [
        (cluster(1, 2, 0), &rejected, Rejection::NeverBacksUp, false),
        (cluster(1, 2, 0), &rejected, Rejection::BacksUpInVain, true),
        (cluster(4, 2, 0), &rejected, Rejection::HigherTerm { term: 4 }, false),
        (cluster(1, 8, 0), &rejected, Rejection::LogsMatch { previous: 5 }, false),
        (cluster(1, 8, 7), &with_snapshots, Rejection::BelowSnapshot { previous: 5, snapshot: 7 }, true),
        (cluster(1, 2, 0), &with_snapshots, Rejection::AfterSnapshot { snapshots: 40 }, true),
    ] {
        for (value, at_line) in [(6, 7), (if lowers { 5 } else { 7 }, 8)] {
            let (index, follower, place) = (PeerIndex::Next, NodeId(1), Some(line(at_line)));
            let tracked = Tracked { index, follower, value, entry: value, unseen_entries: 0, place };
            monitor.observe(Micros::ZERO, NodeId(0), vec![Observation::Tracks(tracked)]);
        }
        let found = Stall { window: &window(exchanges), monitor: &monitor, leader: None, late: None }
            .diagnose()
            .unwrap();
        let (line_of, marked) = if lowers { (LineOf::LowersNextIndex, 8) } else { (LineOf::RejectedCall, 1) };
        assert_eq!((found.cause.rejection, found.cause.line_of), (Some(reason), Some(line_of)));
        assert_eq!((found.place, found.answered_at), (Some(line(marked)), Some(line(2))));
    }
}

#[test]
fn a_leader_at_index_0_is_not_told_to_back_up_even_if_the_logs_are_unknown() {
    for (has_calls, previous_term, reason) in [
        (true, 0, Rejection::LogsMatch { previous: 0 }),
        (true, 1, Rejection::AtFirstIndex),
        (false, 0, Rejection::AtFirstIndex),
    ] {
        let mut rejected = calls(RpcKind::AppendEntries, true, |_| 0);
        for (nth, one) in (0..).zip(&mut rejected) {
            one.rpc.call = has_calls.then_some(nth / 2);
            one.rpc.numbers =
                Numbers::from_iter([("prevlogindex".into(), 0), ("prevlogterm".into(), previous_term)]);
        }

        let monitor = Monitor::new(3, Visibility::default());
        let stall = Stall { window: &window(&rejected), monitor: &monitor, leader: None, late: None };
        assert_eq!(stall.diagnose().unwrap().cause.rejection, Some(reason));
    }
}

/// Replica 0 of a CS 3700 cluster, which gets a request "first" at the start.
struct Follower {
    watch: RequestWatch,
    history: History,
}

impl Follower {
    fn new() -> Self {
        let mut follower = Self { watch: RequestWatch::new(3), history: History::default() };
        follower.is_asked("first");
        follower
    }

    fn steps(&mut self, ms: u64, received: Option<&Message>, sent: Vec<Message>) {
        let (at, sent) = (Micros::from_millis(ms), Vec::from_iter(sent.into_iter().map(Rc::new)));
        let step = ReplicaStep {
            at,
            replica: NodeId(0),
            received,
            sent: &sent,
            output: &[],
            term: None,
            leads: None,
        };
        self.watch.take(&step, &self.history);
    }

    fn is_asked(&mut self, id: &str) {
        let request = Request { key: "x".into(), value: None };
        self.history.ask(Micros::ZERO, ClientId(0), NodeId(0), id, &request);
        let message = Message {
            request: Some(id.into()),
            content: Content::Request(request),
            ..Message::new("get", id)
        };
        self.steps(0, Some(&message), Vec::new());
    }

    /// The replica hears a heartbeat every 100 ms.
    fn follows(&mut self, from_ms: u64, to_ms: u64) {
        for ms in (from_ms..to_ms).step_by(100) {
            self.steps(ms, Some(&to_peer(RpcKind::AppendEntries, false, "")), Vec::new());
        }
    }
}

fn to_peer(kind: RpcKind, is_response: bool, text: &str) -> Message {
    let rpc = Rpc { kind, is_response, ..Rpc::default() };
    Message { rpc, receivers: vec![NodeId(1).into()], ..Message::new("", text) }
}

fn redirect(id: &str) -> Message {
    Message {
        receivers: vec![Address::Client(ClientId(0))],
        request: Some(id.into()),
        content: Content::Answer(Answer::Redirect(String::new())),
        ..Message::new("redirect", id)
    }
}

#[test]
fn a_request_is_dropped_only_if_no_correct_program_could_have_lost_it() {
    for (what, sent, is_dropped) in [
        ("starts an election", to_peer(RpcKind::RequestVote, false, ""), true),
        ("mentions a longer id", to_peer(RpcKind::AppendEntries, true, "firstborn"), true),
        ("answers", redirect("first"), false),
        ("leads", to_peer(RpcKind::AppendEntries, false, ""), false),
        ("may pass it on", to_peer(RpcKind::Other, false, ""), false),
        ("passes it on in a response", to_peer(RpcKind::AppendEntries, true, "[first]"), false),
    ] {
        let mut follower = Follower::new();
        follower.steps(10, None, vec![sent]);
        follower.follows(100, 4_000);
        assert_eq!(follower.watch.dropped().len(), usize::from(is_dropped), "{what}");
    }

    let mut crashes = Follower::new();
    crashes.watch.crashed(NodeId(0));
    crashes.follows(100, 4_000);
    let mut follows_briefly = Follower::new();
    follows_briefly.follows(2_000, 4_000);
    let mut answers_late = Follower::new();
    answers_late.follows(100, 4_000);
    answers_late.steps(9_000, None, vec![redirect("first")]);
    for follower in [crashes, follows_briefly, answers_late] {
        assert_eq!(follower.watch.dropped(), []);
    }
}

/// Replicas 0 and 1 take turns as leader. Replica 2 answers `calls` requests of each, 100 ms apart.
fn under_changing_leaders(calls: u64, rejected: u64, step: i64) -> StallCause {
    let mut exchanges = Vec::new();
    for term in 1..=4_u8 {
        let (start, leader) = (1_000 * u64::from(term - 1), term % 2);
        exchanges.push(request(start, leader, 2, RpcKind::RequestVote, term.into(), 0));
        for nth in 0..calls {
            let (ms, previous) = (start + 100 * nth, 90 - step * nth as i64);
            let mut sent = request(ms, leader, 2, RpcKind::AppendEntries, term.into(), previous);
            sent.rpc.call = Some(ms);
            exchanges.extend(call(sent, nth < rejected));
        }
    }
    let monitor = cluster(1, 2, 0);
    Stall { window: &window(&exchanges), monitor: &monitor, leader: None, late: None }
        .diagnose()
        .unwrap()
        .cause
}

#[test]
fn a_repair_is_followed_across_leaders() {
    let steps = SmallSteps { count: 8, highest: 90, lowest: 83 };
    assert_eq!(under_changing_leaders(8, 8, 1).rejection, Some(Rejection::BacksUpByOne(steps)));
    assert_eq!(under_changing_leaders(8, 8, 5).rejection, Some(Rejection::BacksUpSlowly));
    assert_eq!(under_changing_leaders(8, 8, 0).rejection, Some(Rejection::NeverBacksUp));
}

#[test]
fn short_repairs_and_short_terms_leave_the_elections_as_the_cause() {
    for (calls, rejected) in [(8, 3), (2, 2)] {
        assert_eq!(
            under_changing_leaders(calls, rejected, 1).pattern,
            Pattern::Elections { terms: 4, led: 4 }
        );
    }
}

#[test]
fn a_follower_that_rejects_the_start_of_the_log_is_not_being_repaired() {
    assert_eq!(under_changing_leaders(7, 7, 15).pattern, Pattern::Elections { terms: 4, led: 4 });
}
