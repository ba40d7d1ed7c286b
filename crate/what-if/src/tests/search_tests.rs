use crate::answer::WhatIfAnswer;
use crate::model::state::{Cluster, SIZES};
use crate::rules::Rules;
use crate::search::WhatIfVerdict as Verdict;
use crate::search::recovery::{RecoveryOutcome, recover};
use crate::{Search, WhatIfGame, WhatIfTask, check, describe, gallery, play};

use super::{game, short_search};

fn search(change: &str, seed: u64) -> WhatIfAnswer {
    let mut search = Search::new(change, seed, 1, None).unwrap();
    std::iter::repeat_with(|| search.advance())
        .find_map(|progress| progress.answer.or(progress.early))
        .unwrap()
}

fn search_for_stalls(change: &str) -> WhatIfAnswer {
    short_search(change, 1)
}

#[test]
fn the_search_agrees_with_the_gallerys_arguments() {
    for one in gallery().questions {
        assert_eq!(check(&one.change).change, one.change);
        let found = match one.verdict {
            Verdict::Unsafe => search(&one.change, 1),
            _ => search_for_stalls(&one.change),
        };
        assert_eq!(found.verdict, one.verdict, "{}", one.id);
        let (Some(game), Some(run)) = (found.game, found.run) else { continue };
        assert!(run.steps.iter().any(|step| !step.differences.is_empty()), "{}", one.id);
        assert!(run.steps.iter().all(|step| !step.skipped), "{}", one.id);
        assert_eq!(play(&WhatIfGame { change: String::new(), ..game.clone() }).unwrap().loss, None);
        assert_eq!(
            describe(&WhatIfTask { question: None, evidence: Some(game) }).unwrap().verdict,
            one.verdict
        );
    }
}

#[test]
#[ignore = "takes minutes, even with --release"]
fn every_question_gets_its_verdict_on_ten_seeds() {
    for one in gallery().questions {
        for seed in 1..=10 {
            assert_eq!(search(&one.change, seed).verdict, one.verdict, "{}, seed {seed}", one.id);
        }
    }
}

#[test]
fn a_stall_says_what_everyone_waits_for() {
    for (change, verdict, wait) in [
        ("tally.wins = votes == n", Verdict::Fragile, "waits for 3 votes"),
        ("leader.commits = copies == n", Verdict::Fragile, "2 of 3 copies, and needs 3"),
        ("timeout.stands = me == 1", Verdict::Fragile, "never starts an election"),
        ("reply.backUp = nextIndex", Verdict::Stalls, "rejects the leader's requests"),
        ("append.commit = 0", Verdict::Stalls, "waits for its commitIndex"),
        // Leaders come and go, and their writes must not fill the logs before the time is up.
        ("append.fresh = false", Verdict::Stalls, "append.fresh is false"),
    ] {
        let found = search_for_stalls(change);
        assert_eq!((found.verdict, found.waits.len()), (verdict, 3), "{change}");
        assert!(found.waits.iter().any(|one| one.text.contains(wait)), "{change}: {:?}", found.waits);
    }
}

#[test]
fn the_recovery_causes_no_stall_of_its_own() {
    for (change, script) in [
        // Every replica is asked for its vote, even if the first ones decide the election.
        ("append.fresh = term >= currentTerm and votedFor == from", ""),
        // The client writes enough for a batch.
        ("leader.commits = 2 * copies > n and log(N) == currentTerm and N % 8 == 0", ""),
        // A candidate retries its requests without a new election.
        ("timeout.stands = me == 1 and role == follower", "T1"),
    ] {
        for size in SIZES {
            let moves = game(change, size, script).moves;
            let verdict = Verdict::of_run(&Rules::read(change).unwrap(), size, &moves);
            assert_eq!(verdict, Verdict::NothingFound, "{change}, {size} replicas");
        }
    }
}

#[test]
fn a_stuck_run_goes_on_until_the_change_matters() {
    let change =
        "append.commit = if n == 5 then 0 else max(commitIndex, min(leaderCommit, prevLogIndex + entries))";
    let run = search_for_stalls(change).run.unwrap();
    assert!(run.steps.iter().any(|step| !step.differences.is_empty()));
}

#[test]
fn the_models_limits_are_no_stall() {
    let full = game("", 3, &format!("T1 S12 {}", "W1 ".repeat(16)));
    let cluster = Cluster::new(3).after(&Rules::raft(), &full.moves);
    assert_eq!(recover(&cluster, &Rules::raft(), 0, &mut Vec::new()), RecoveryOutcome::ReachedLimit);

    let found = search_for_stalls("timeout.term = currentTerm * 100 + 1");
    assert_eq!(found.verdict, Verdict::NothingFound);
    assert!(found.text.contains("exceeded the model's limits"), "{}", found.text);
}

#[test]
fn ids_are_unique() {
    let gallery = gallery();
    let mut ids: Vec<&String> = gallery.questions.iter().map(|one| &one.id).collect();
    ids.extend(gallery.challenges.iter().map(|one| &one.id));
    ids.extend(gallery.switches.iter().map(|one| &one.id));
    assert_eq!(ids.iter().collect::<std::collections::BTreeSet<_>>().len(), ids.len());
}

#[test]
fn a_question_and_the_scenario_of_its_switch_share_a_title() {
    let gallery = gallery();
    let questions =
        gallery.questions.into_iter().filter_map(|one| Some((one.title, one.rule?, one.scenario.unwrap())));
    let switches = gallery.switches.into_iter().map(|one| (one.title, one.rule, one.scenario));
    for (title, rule, id) in questions.chain(switches) {
        let path = format!("../scenarios/rules/{id}.json");
        let scenario: serde_json::Value =
            serde_json::from_str(&std::fs::read_to_string(path).unwrap()).unwrap();
        assert_eq!(scenario["title"], title);
        assert_eq!(scenario["rules_off"], serde_json::json!([rule]));
    }
}
