//! What version 2's branches cover, and how their mistakes are explained.

use std::collections::BTreeSet;

use super::super::v2::ReplicaBranch::*;
use super::*;

fn branches_of_course() -> impl Iterator<Item = ReplicaBranch> {
    ReplicaBranch::ALL.into_iter().chain([StaleLeaderAtFollower, VotedForOtherWithLogs])
}

/// Each branch with its cases for 100 seeds, as its own chapter shows them.
pub static BRANCHES: LazyLock<Vec<(ReplicaBranch, Vec<Case>)>> = LazyLock::new(|| {
    let raft = Rules::raft();
    let cases_of = |branch| (0..100).map(|seed| practice::find(&raft, branch, 0, seed).0).collect();
    branches_of_course().map(|branch| (branch, cases_of(branch))).collect()
});

fn cases_of(wanted: ReplicaBranch) -> &'static [Case] {
    &BRANCHES.iter().find(|(branch, _)| *branch == wanted).unwrap().1
}

#[test]
fn seeds_vary_a_branchs_details_but_not_its_rule() {
    for (branch, cases) in BRANCHES.iter() {
        let views: BTreeSet<_> = cases.iter().map(|case| format!("{:?}", case.view())).collect();
        let lines: BTreeSet<_> = cases.iter().map(|case| case.solution().line).collect();
        assert!(views.len() >= 20 && lines.len() == 1, "{branch:?}: {} cases, {lines:?}", views.len());
    }
}

#[test]
fn chapter_7_has_all_nine_comparisons_and_each_length_gets_both_answers() {
    let compares_logs =
        |branch: ReplicaBranch| branch.idea().chapter() == 7 && branch != VotedForOtherWithLogs;
    let mut comparisons = BTreeSet::new();
    let mut answers = BTreeSet::new();
    for (_, cases) in BRANCHES.iter().filter(|(branch, _)| compares_logs(*branch)) {
        let (case, log) = (&cases[0], cases[0].own().log);
        let length = case.rpc.log_index.cmp(&log.last_index());
        comparisons.insert((case.rpc.log_term.cmp(&log.last_term()), length));
        answers.insert((length, case.solution().raft.reply));
    }
    assert_eq!((comparisons.len(), answers.len()), (9, 6));
}

#[test]
fn a_miss_is_charged_to_the_rule_that_she_broke() {
    for case in cases_of(LowerAndLonger) {
        let raft = case.solution().raft;
        let keeps_term = ReplicaAnswer { term: case.own().term, ..raft.clone() };
        let grants = ReplicaAnswer { reply: Some(true), ..raft };
        assert_eq!(case.judge(&keeps_term).unwrap().branch, Some(HigherTermRequest));
        assert_eq!(case.judge(&grants).unwrap().branch, Some(LowerAndLonger));
    }
}

#[test]
fn a_miss_never_brings_a_branch_of_a_later_chapter() {
    let mut random = Random::new(2, 0);
    for case in BRANCHES.iter().flat_map(|(_, cases)| cases) {
        let answer = random_answer(case, &mut random);
        let returning = case.judge(&answer).unwrap().branch.unwrap();
        assert!(returning.idea().chapter() <= case.chapter, "{answer:?} in {:?}", case.view());
    }
}

#[test]
fn the_runs_of_chapter_4_never_mention_logs() {
    let raft = Rules::raft();
    let mut captions = Vec::new();
    for case in [StaleVote, TooFewVotes, HigherTermRejection].iter().flat_map(|&one| &cases_of(one)[..3]) {
        let answer = ReplicaAnswer { role: Leader, ..case.solution().raft };
        if let ReplicaConsequence::Harm { setup, run, .. } = consequence(&raft, case, &answer).unwrap() {
            captions.extend(run.steps.into_iter().skip(setup).map(|step| step.caption));
        }
    }

    let text = captions.join("\n");
    assert!(text.contains("grants the vote") && !text.contains("log") && !text.contains("Append"), "{text}");
}

#[test]
fn a_practice_cases_spec_finds_it_again() {
    for branch in branches_of_course() {
        let spec = ReplicaSpec { branch, seed: 1, chapter: None, is_example: false };
        let practice = replica_practice(spec).unwrap();
        assert_eq!(practice.spec.find(&Rules::raft()).unwrap().0.view(), practice.case, "{branch:?}");
    }
}

#[test]
fn in_practice_a_wrong_vote_or_an_early_commit_does_harm() {
    let raft = Rules::raft();
    for branch in [LowerAndShorter, LowerAndAsLong, LowerAndLonger, EqualAndShorter, OldEntryOnMajority] {
        for seed in 0..100 {
            let spec = ReplicaSpec { branch, seed, chapter: None, is_example: false };
            let (case, _) = replica_practice(spec).unwrap().spec.find(&raft).unwrap();
            let (mistake, _) = case.outcome_under(&branch.likely_mistake());
            assert!(consequence::does_harm(&raft, &case, &mistake), "{branch:?}, seed {seed}");
        }
    }
}

#[test]
fn all_students_get_the_same_branches_and_homework_can_ask_every_one() {
    use ReplicaTopic::{All, Commit, Elections, Log};

    let branches_in = |topic, count, seed| {
        let cases = assigned_cases(2, topic, count, seed).unwrap();
        cases.iter().map(|case| case.solution().branch.unwrap() as usize).collect::<BTreeSet<_>>()
    };
    let usual = branches_in(All, 12, 1);
    assert_eq!(usual, branches_in(All, 12, 2));
    for branch in [PreviousMissing, HigherTermRejection, TooFewVotes, HigherAndLonger, LateHeartbeat] {
        assert!(usual.contains(&(branch as usize)), "{branch:?}");
    }

    let sets = [(Elections, 22), (Log, 8), (Commit, 12)];
    let asked: BTreeSet<_> =
        sets.into_iter().flat_map(|(topic, count)| branches_in(topic, count, 1)).collect();
    assert_eq!(asked.len(), ReplicaBranch::ALL.len());
}
