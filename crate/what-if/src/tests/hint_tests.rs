use crate::gallery::WhatIfChallenge;
use crate::goal::WhatIfObstacleKind::{
    CommittedFirst, InEveryLog, OtherLoss, Overwritten, ProtectedByVoters,
};
use crate::model::moves::{WhatIfGame, WhatIfMove as Move};
use crate::model::state::Cluster;
use crate::rules::Rules;
use crate::{check_stall, gallery, hint};

use super::game;

fn reaches_goal(challenge: &WhatIfChallenge, moves: &[Move]) -> bool {
    let rules = Rules::read(&challenge.change).unwrap();
    challenge.target.is_reached(&Cluster::new(challenge.replicas).after(&rules, moves))
}

#[test]
fn every_solution_reaches_its_goal() {
    for one in gallery().challenges {
        assert!(reaches_goal(&one, &[&one.setup[..], &one.solution].concat()), "{}", one.id);
    }
}

#[test]
fn a_hint_leads_to_the_goal_and_says_why_it_must_go_back() {
    for (id, script, obstacle) in [
        ("figure-8", "C2", None),
        ("figure-8", "W1 S12", Some(ProtectedByVoters)),
        ("figure-8", "S13 S13", Some(Overwritten)),
        ("figure-8", "S32 T3 S32 S32 S32", Some(CommittedFirst)),
        ("commit-alone", "S12", Some(ProtectedByVoters)),
        ("commit-alone", "S12 W1 T2 S23 W2", Some(OtherLoss)),
        ("stale-leader", "S13", Some(InEveryLog)),
    ] {
        let challenge = gallery().challenges.into_iter().find(|one| one.id == id).unwrap();
        let moves = [&challenge.setup[..], &game("", 3, script).moves].concat();
        let played = WhatIfGame { moves, ..game(&challenge.change, 3, "") };

        let hint = hint(&played, Some(id)).unwrap();
        assert_eq!(hint.obstacle.map(|one| one.kind), obstacle, "{id}: {script}");
        assert_eq!(hint.undo > 0, obstacle.is_some(), "{id}: {script}");

        let remaining = &played.moves[..played.moves.len() - hint.undo];
        assert!(reaches_goal(&challenge, &[remaining, &hint.moves].concat()), "{id}: {script}");
    }
}

#[test]
fn a_player_gets_the_cluster_stuck_only_with_a_majority_up() {
    let change = "leader.commits = copies == n and log(N) == currentTerm";
    let stall = |script| check_stall(&game(change, 3, script)).unwrap().stall;
    assert_eq!(stall(""), None);
    assert_eq!(stall("C1 C2"), None);
    assert!(stall("T1 S12 C3").unwrap().waits[0].text.contains("2 of 3 copies, and needs 3"));

    let hint = hint(&game(change, 3, ""), None).unwrap();
    assert_eq!((hint.stalls, hint.moves), (true, vec![Move::Crash { replica: 0 }]));
}
