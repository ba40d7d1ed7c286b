use crate::model::state::{Replica, Rpc, WhatIfRpcName, id};
use crate::replay::grounds::WhatIfGround as Ground;
use crate::replay::level_views::WhatIfObstacleKind::{
    Answered, CommittedFirst, InEveryLog, OnMajority, OtherLoss, OtherTerm, Overwritten, ProtectedByVoters,
};
use crate::sample::sample_size;
use crate::search::walk::Random;
use crate::tests::game;

use super::*;

fn begin(challenge: &WhatIfChallenge, is_rule_on: bool) -> WhatIfAttempt {
    WhatIfAttempt { level: challenge.id.clone(), moves: challenge.setup.clone(), is_rule_on }
}

fn scripted(id: &str, script: &str) -> WhatIfAttempt {
    let challenge = gallery().challenges.into_iter().find(|one| one.id == id).unwrap();
    let mut attempt = begin(&challenge, false);
    attempt.moves.extend(game("", 3, script).moves);
    attempt
}

/// The setup, up to `count` random moves, and the position after them. A win ends the moves.
fn random_play(level: &Level, seed: u64, count: usize) -> (Vec<Move>, Position) {
    let mut random = Random::new(seed, 0);
    let mut moves = level.challenge.setup.clone();
    let mut position = level.positions(&moves).pop().unwrap();

    let end = moves.len() + count;
    while moves.len() < end && level.win(&position).is_none() && position.cluster.loss.is_none() {
        let offered: Vec<Move> = level.moves(&position).collect();
        let next = offered[random.below(offered.len())];

        // Frequent timeouts would leave no leader time to commit anything.
        let is_skipped = matches!(next, Move::Timeout { .. }) && random.percent(60);
        if !is_skipped && level.play(&mut position, next) {
            moves.push(next);
        }
    }
    (moves, position)
}

#[test]
fn each_solution_is_a_shortest_win_and_the_rule_stops_it() {
    for challenge in gallery().challenges {
        let id = &challenge.id;
        let mut attempt = begin(&challenge, false);
        let level = Level::of(&attempt).unwrap();
        let shortest = level.shortest_way(&random_play(&level, 0, 0).1, 8);
        assert_eq!(shortest.map(|way| way.len()), Some(challenge.solution.len()), "{id}");

        attempt.moves.extend(&challenge.solution);
        let run = play_level(&attempt).unwrap();
        assert!(run.win.is_some() && run.steps.iter().all(|step| !step.skipped), "{id}");

        attempt.is_rule_on = true;
        assert_eq!(play_level(&attempt).unwrap().win, None, "{id}");
    }
}

#[test]
fn after_random_moves_the_hints_always_win() {
    for challenge in gallery().challenges {
        let mut attempt = begin(&challenge, false);
        let level = Level::of(&attempt).unwrap();

        for seed in (0..12).rev().step_by(sample_size(1, 3) as usize) {
            // The last seed uses up all moves, unless it wins first.
            let count = if seed == 11 { MAX_MOVES - challenge.setup.len() } else { 1 + 2 * seed };
            attempt.moves = random_play(&level, seed as u64, count).0;
            follow_hints(&mut attempt, &format!("{}, seed {seed}", challenge.id));
        }
    }
}

fn follow_hints(attempt: &mut WhatIfAttempt, case: &str) {
    let first = level_hint(attempt).unwrap();
    attempt.moves.truncate(attempt.moves.len() - first.undo);

    for remaining in (1..=first.moves.len()).rev() {
        let hint = level_hint(attempt).unwrap();
        assert_eq!((hint.undo, hint.moves.len()), (0, remaining), "{case}");

        let options = play_level(attempt).unwrap().options;
        assert!(options.iter().any(|option| option.next == hint.moves[0]), "{case}");
        attempt.moves.push(hint.moves[0]);
    }
    assert!(play_level(attempt).unwrap().win.is_some(), "{case}");
}

#[test]
fn random_play_wins_only_with_the_rule_off_and_never_through_a_dead_end() {
    for challenge in gallery().challenges {
        let with_rule = Level::of(&begin(&challenge, true)).unwrap();
        let without_rule = Level::of(&begin(&challenge, false)).unwrap();
        let mut wins = 0;

        for seed in 0..2_000 {
            let case = format!("{}, seed {seed}", challenge.id);
            assert_eq!(with_rule.win(&random_play(&with_rule, seed, 40).1), None, "{case}");

            let (moves, end) = random_play(&without_rule, seed, 40);
            if without_rule.win(&end).is_some() {
                wins += 1;
                for position in &without_rule.positions(&moves)[challenge.setup.len()..moves.len()] {
                    assert_eq!(without_rule.obstacle(position), None, "{case}: {moves:?}");
                }
            }
        }
        assert!(wins > 0, "{}", challenge.id);
    }
}

#[test]
fn a_dead_end_is_named_and_its_hint_goes_back() {
    for (id, script, obstacle) in [
        ("figure-8", "W3", None),
        ("figure-8", "W1 S12", Some(ProtectedByVoters)),
        ("figure-8", "S13 S13", Some(Overwritten)),
        ("figure-8", "S32 T3 S32 S32 S32", Some(CommittedFirst)),
        ("vote-twice", "W1 S12 T3 S32 W3 S32", Some(OtherTerm)),
        ("commit-alone", "S12", Some(OnMajority)),
        ("commit-alone", "S12 T3 S32 W3", Some(OtherLoss)),
        ("commit-alone", "S12 S13", Some(InEveryLog)),
        ("commit-alone", "S12 W1 T2 S23 W2", Some(OtherLoss)),
        ("stale-leader", "S13", Some(InEveryLog)),
        ("forgetful-disk", "S13", None),
        ("write-twice", "A1 S12", Some(Answered)),
    ] {
        let attempt = scripted(id, script);
        assert_eq!(play_level(&attempt).unwrap().dead_end.map(|one| one.kind), obstacle, "{id}: {script}");
        assert_eq!(level_hint(&attempt).unwrap().undo > 0, obstacle.is_some(), "{id}: {script}");
    }
}

#[test]
fn a_hint_prefers_a_vote_that_raft_allows() {
    // S1 has x=1, so Raft would not let it vote for an empty log.
    for (played, way) in [("T2", "S23 W2"), ("T3", "S32 W3")] {
        let hint = level_hint(&scripted("commit-alone", played)).unwrap();
        assert_eq!(hint.moves, game("", 3, way).moves, "{played}");
    }
}

#[test]
fn a_read_is_stale_only_after_a_newer_write_was_confirmed() {
    let win = |script| play_level(&scripted("read-the-past", script)).unwrap().win;

    assert_eq!(win("T3 S32 W3 G1 S32"), None);
    assert_eq!(win("T3 S32 W3 S32 G3"), None);
    assert!(win("T3 S32 W3 S32 G1").is_some());
}

/// Reads the receiver's state before the request, and never the rules' decisions.
fn is_true(ground: Ground, rpc: &Rpc, receiver: &Replica) -> bool {
    let vote = if rpc.term > receiver.term { 0 } else { receiver.voted_for };
    let log = &receiver.log;
    let last_terms = (rpc.log_term, log.last_term());

    match ground {
        Ground::InLaterTerm { term } => term == receiver.term && term > rpc.term,
        Ground::VotedForItself => vote == id(rpc.to),
        Ground::VotedForOther { id: other } => vote == other && ![0, id(rpc.from)].contains(&vote),
        Ground::EmptyLog => rpc.log_index == 0 && log.last_index() > 0,
        Ground::ShorterLog => rpc.log_term == log.last_term() && rpc.log_index < log.last_index(),
        Ground::EarlierLastTerm { theirs, own } => (theirs, own) == last_terms && theirs < own,
        Ground::NoEntry { index } => index == rpc.log_index && log.get(index).is_none(),
        Ground::OtherEntry { index, term } => {
            (index, term) == (rpc.log_index, rpc.log_term) && log.term(index) != term
        }
        Ground::FreeVote { term } => term == rpc.term && vote == 0,
        Ground::SameVote => vote == id(rpc.from),
        Ground::OwnLogEmpty => log.last_index() == 0,
        Ground::LongEnough => rpc.log_term == log.last_term() && rpc.log_index >= log.last_index(),
        Ground::LaterLastTerm { theirs, own } => (theirs, own) == last_terms && theirs > own,
        Ground::ChangeAllowsVote => ![0, id(rpc.from)].contains(&vote),
        Ground::ChangeAllowsLog => (rpc.log_term, rpc.log_index) < (log.last_term(), log.last_index()),
        // No level's change leads to these.
        Ground::OldRequest { .. } | Ground::ChangeForbids | Ground::ChangeAllowsTerm => false,
    }
}

#[test]
fn every_vote_and_rejection_has_a_true_reason() {
    for challenge in gallery().challenges {
        for seed in 0..100 {
            let mut attempt = begin(&challenge, seed % 2 == 0);
            let level = Level::of(&attempt).unwrap();
            attempt.moves = random_play(&level, seed, 40).0;

            for (step, before) in
                play_level(&attempt).unwrap().steps.iter().zip(level.positions(&attempt.moves))
            {
                let Some(rpc) = level.trace(&before, step.played).rpc else { continue };
                let case = format!("{}, seed {seed}: {}", challenge.id, step.caption);

                let needs_reason = rpc.name == WhatIfRpcName::RequestVote || !rpc.reply.unwrap().accepted;
                assert_eq!(!step.grounds.is_empty(), needs_reason, "{case}");
                assert_eq!(step.caption.contains("because"), needs_reason, "{case}");
                for &ground in &step.grounds {
                    assert!(is_true(ground, &rpc, &before.cluster.replicas[rpc.to]), "{case}");
                }
            }
        }
    }
}

/// Captions take their reasons from the model, so the real replicas must do what it expects.
#[test]
fn the_real_replicas_agree_with_their_captions() {
    let shown = |cluster: &Cluster| WhatIfState::new(cluster, WhatIfQuorums::default());

    for id in ["write-twice", "read-the-past"] {
        let level = Level::of(&WhatIfAttempt { is_rule_on: true, ..scripted(id, "") }).unwrap();

        for seed in 0..200 {
            let moves = random_play(&level, seed, 40).0;
            for (pair, &played) in level.positions(&moves).windows(2).zip(&moves) {
                let expected = pair[0].cluster.after(&level.rules, &[played]);
                assert_eq!(shown(&pair[1].cluster), shown(&expected), "{id}, seed {seed}: {played:?}");
            }
        }
    }
}

#[test]
fn moves_from_elsewhere_are_refused() {
    assert!(play_level(&scripted("write-twice", "R1")).is_err());
    assert!(play_level(&scripted("two-leaders", "T9")).is_err());
    assert!(crate::play(&game("", 3, "T1 S12 G1")).is_err());
}
