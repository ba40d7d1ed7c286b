//! The laws of "You are the replica". A failure names its case and its seed.

mod branches;
mod wrong_rafts;

use std::collections::BTreeMap;
use std::sync::LazyLock;

use crate::model::state::WhatIfRole::{Candidate, Follower, Leader};
use crate::model::state::{Cluster, Replica};
use crate::search::walk::Random;

use super::case::{Kind, Origin};
use super::consequence::{consequence, shortest_harm};
use super::fact::ReplicaFact;
use super::*;

/// Every form of a case has two seeds here.
const SEEDS: u32 = 16;

/// For each seed, every trap, twin and branch, as assignments get them. Half have the last chapter's controls.
static CASES: LazyLock<Vec<(String, Case)>> = LazyLock::new(|| {
    let raft = Rules::raft();
    let mut cases = Vec::new();
    for idea in Idea::ALL {
        for (seed, is_trap) in (0..SEEDS).flat_map(|seed| [(seed, true), (seed, false)]) {
            let chapter = if seed < SEEDS / 2 { 0 } else { LAST_CHAPTER };
            let (case, _) = v1::find(&raft, v1::Wanted { idea, is_trap, chapter }, seed, &|_| true);
            cases.push((format!("{idea:?}, trap: {is_trap}, seed {seed}: {:?}", case.view()), case));
        }
    }
    for (branch, seed) in ReplicaBranch::ALL.into_iter().flat_map(|one| (0..8).map(move |seed| (one, seed))) {
        let (case, _) = v2::find(&raft, branch, if seed < 4 { 0 } else { LAST_CHAPTER }, seed);
        cases.push((format!("{branch:?}, seed {seed}: {:?}", case.view()), case));
    }
    cases
});

fn traps_and_twins() -> impl Iterator<Item = &'static (String, Case)> {
    CASES.iter().filter(|(_, case)| matches!(case.origin, Origin::Trap | Origin::Twin))
}

/// Each part is Raft's, or else anything that the controls allow.
fn random_answer(case: &Case, random: &mut Random) -> ReplicaAnswer {
    let mut answer = case.solution().raft;
    let (last, carried) = (case.own().log.last_index() as usize, case.rpc.entries.entries().len());
    let mut appends: Vec<usize> = (0..carried).filter(|_| random.percent(60)).collect();
    if random.percent(30) {
        appends.reverse();
    }

    for _ in 0..1 + random.below(3) {
        match random.below(8) {
            0 => answer.term = [case.own().term, case.rpc.arriving_term()][random.below(2)],
            1 => answer.role = [Follower, Candidate, Leader][random.below(3)],
            2 => answer.keeps = Some(random.below(last + 1) as i32),
            3 => answer.appends = Some(appends.clone()),
            4 => answer.commit_index = Some(random.below(last + carried + 2) as i32),
            5 => answer.match_index = Some(random.below(last + 1) as i32),
            6 => answer.next_index = Some(1 + random.below(last + 1) as i32),
            _ => answer.reply = Some(random.percent(50)),
        }
    }
    answer
}

#[test]
fn every_case_replays_from_an_empty_cluster_under_raft() {
    let raft = Rules::raft();
    for (name, case) in CASES.iter() {
        let mut cluster = Cluster::new(case.cluster.size);
        assert!(case.history.iter().all(|&next| cluster.play(&raft, next).is_ok()), "{name}");
        assert_eq!(cluster, case.cluster, "{name}");
        assert_eq!(cluster.held[usize::from(case.slot)], Some(case.rpc), "{name}");
        assert!(case.idea.has_logs() || cluster.longest_log() == 0, "{name}");
    }
}

#[test]
fn hidden_replicas_never_change_the_right_answer() {
    for (nth, (name, case)) in CASES.iter().enumerate() {
        let stranger = &CASES[nth * 7 % CASES.len()].1.cluster;
        for replicas in [stranger.replicas, [Replica::default(); 5]] {
            let mut other = case.clone();
            other.cluster.replicas = replicas;
            other.cluster.replicas[case.rpc.receiver()] = *case.own();
            assert_eq!((other.view(), other.solution()), (case.view(), case.solution()), "{name}");
        }
    }
}

#[test]
fn a_trap_fails_its_misconception_and_a_twin_does_not() {
    for (name, case) in traps_and_twins() {
        let answer = case.answer_for(&case.outcome_under(&case.idea.changed_rules()).0);
        let verdict = case.judge(&answer).unwrap();
        assert!(case.solution().is_right && case.judge(&verdict.raft).unwrap().is_right, "{name}");

        assert!(
            case.origin == Origin::Twin || verdict.line == case.solution().line,
            "{} in {name}",
            verdict.line
        );

        // "Longer wins" is wrong both ways: it also refuses the shorter, newer log.
        assert_eq!(verdict.is_right, case.origin == Origin::Twin && case.idea != Idea::LongerWins, "{name}");
    }
}

#[test]
fn no_case_depends_on_a_rule_of_a_later_chapter() {
    // Chapter 4 already teaches a replica to reject a request from a lower term.
    for later in Idea::ALL.into_iter().filter(|&idea| idea != Idea::ObeyAnyLeader) {
        let changed = later.changed_rules();
        for (name, case) in CASES.iter().filter(|(_, case)| case.chapter < later.chapter()) {
            let answer = case.answer_for(&case.outcome_under(&changed).0);
            assert!(case.judge(&answer).unwrap().is_right, "{later:?} in {name}");
        }
    }
}

#[test]
fn exactly_the_next_indexes_that_the_paper_allows_are_right() {
    for (name, case) in CASES.iter().filter(|(_, case)| case.asks_indexes()) {
        let (raft, last) = (case.solution().raft, case.own().log.last_index());
        let before = case.unchanged();
        let allowed = if case.rpc.term < before.term {
            before.next_index..=before.next_index
        } else if case.rpc.is_accepted() {
            case.rpc.covered().max(before.match_index) + 1..=last + 1
        } else {
            1..=case.rpc.log_index
        };
        for index in 1..=last + 1 {
            let answer = ReplicaAnswer { next_index: Some(index), ..raft.clone() };
            assert_eq!(case.judge(&answer).unwrap().is_right, allowed.contains(&index), "{index} in {name}");
        }
    }
}

/// Figure 2 read word for word, from what the page shows. It shares no code with the model.
fn by_the_figure(case: &Case) -> (i32, Option<bool>, Vec<i32>, Option<i32>) {
    let view = case.view();
    let mut log: Vec<i32> = case.own().log.entries().iter().map(|entry| entry.term.into()).collect();
    let mut commit = view.commit_index;

    let (term, reply) = match view.message {
        case::ReplicaMessage::RequestVote { from, term, last_log_index, last_log_term } => {
            let is_free = term > view.term || view.voted_for.is_none_or(|one| one == from);
            let own_end = (log.last().copied().unwrap_or(0), log.len() as i32);
            (term, Some(term >= view.term && is_free && (last_log_term, last_log_index) >= own_end))
        }
        case::ReplicaMessage::AppendEntries {
            term, prev_log_index, prev_log_term, leader_commit, ..
        } => {
            let previous = prev_log_index as usize;
            let accepts =
                term >= view.term && (previous == 0 || log.get(previous - 1) == Some(&prev_log_term));
            let new = case.rpc.entries.entries().iter().map(|entry| i32::from(entry.term));
            for (offset, term) in (previous..).zip(new.clone()).filter(|_| accepts) {
                if log.get(offset) != Some(&term) {
                    log.truncate(offset);
                    log.push(term);
                }
            }
            if accepts && commit.is_some_and(|index| leader_commit > index) {
                let stays = commit == Some(prev_log_index);
                let is_clear =
                    new.len() > 0 || stays || (previous == log.len() && leader_commit <= prev_log_index);
                assert!(is_clear, "the last new entry must not matter in a heartbeat");
                commit = Some(leader_commit.min(prev_log_index + new.len() as i32));
            }
            (term, Some(accepts))
        }
        case::ReplicaMessage::VoteReply { term, .. } => (term, None),
        case::ReplicaMessage::AppendReply { term, .. } if term != view.term => (term, None),
        case::ReplicaMessage::AppendReply { from, term, success, prev_log_index, entries, .. } => {
            let covered = prev_log_index + entries.len() as i32;
            let matched = |one: &case::ReplicaFollower| {
                if success && one.replica == from { covered.max(one.match_index) } else { one.match_index }
            };
            for index in commit.unwrap() + 1..=log.len() as i32 {
                let copies = 1 + view.followers.iter().flatten().filter(|one| matched(one) >= index).count();
                if 2 * copies > view.size && log[index as usize - 1] == view.term {
                    commit = Some(index);
                }
            }
            (term, None)
        }
    };
    (term.max(view.term), reply, log, commit)
}

#[test]
fn a_literal_reading_of_figure_2_gives_rafts_answer() {
    for (name, case) in CASES.iter() {
        let answer = case.solution().raft;
        let outcome = case.outcome_of(&answer).unwrap();
        let log: Vec<i32> = outcome.log.entries().iter().map(|entry| entry.term.into()).collect();
        let commit = case.shows_commit().then_some(outcome.commit_index);
        assert_eq!(by_the_figure(case), (outcome.term, outcome.reply, log, commit), "{name}");
    }
}

/// Each bit chooses one habit, which is applied whatever the case says.
fn fixed_strategy(habits: u32, case: &Case) -> ReplicaAnswer {
    let has = |bit: u32| habits & (1 << bit) != 0;
    let (own, rpc) = (case.own(), &case.rpc);
    let term = if has(0) { own.term.max(rpc.arriving_term()) } else { own.term };
    let role = match rpc.kind() {
        Kind::VoteReply if has(1) => Leader,
        Kind::RequestVote | Kind::AppendEntries if has(2) => Follower,
        _ => own.role,
    };
    let commit = if rpc.reply.is_some() { rpc.covered() } else { rpc.leader_commit };

    ReplicaAnswer {
        term,
        role,
        keeps: has(3).then(|| rpc.log_index.min(own.log.last_index())),
        appends: has(4).then(|| (0..rpc.entries.entries().len()).collect()),
        commit_index: has(5).then_some(commit),
        match_index: has(6).then(|| rpc.covered()),
        next_index: has(6).then(|| rpc.covered() + 1),
        reply: Some(has(7)),
    }
}

#[test]
fn no_fixed_strategy_scores_above_half_on_any_idea() {
    let raft = Rules::raft();
    for habits in 0..1 << 8 {
        let mut right: BTreeMap<String, u32> = BTreeMap::new();
        for (_, case) in traps_and_twins() {
            let outcome = case.outcome_of(&fixed_strategy(habits, case)).unwrap();
            let is_right = Comparison::new(&raft, case, outcome).verdict().is_right;
            *right.entry(format!("{:?}", case.idea)).or_default() += u32::from(is_right);
        }
        assert!(right.values().all(|&count| count <= SEEDS), "habits {habits:#010b}: {right:?}");
    }
}

/// The moves after the answer do their harm, and do none after Raft's answer.
fn assert_harm_is_real(case: &Case, answer: &ReplicaAnswer, consequence: &ReplicaConsequence, name: &str) {
    let ReplicaConsequence::Harm { setup, run, with_raft } = consequence else { panic!("no harm in {name}") };
    let raft = Rules::raft();
    let moves: Vec<_> = run.steps[setup + 1..].iter().map(|step| step.played).collect();
    let end = case.after(&raft, &case.outcome_of(answer).unwrap()).after(&raft, &moves);

    assert_eq!(end.loss.is_some(), run.loss.is_some(), "{name}");
    assert!(run.loss.is_some() || (run.win.is_some() && end.leaders().count() > 1), "{name}");
    assert!(with_raft.loss.is_none() && with_raft.win.is_none(), "{name}");
    assert_eq!(run.steps.len(), with_raft.steps.len(), "{name}");

    let mut marked = run.steps.iter().enumerate().filter(|(_, step)| !step.differences.is_empty());
    assert!(marked.next().is_some_and(|(nth, _)| nth == *setup) && marked.next().is_none(), "{name}");
    assert!(run.steps.iter().all(|step| !step.skipped), "{name}");
}

#[test]
fn the_misconception_does_harm_in_all_20_examples_of_each_idea() {
    let raft = Rules::raft();
    for (idea, seed) in Idea::ALL.into_iter().flat_map(|idea| (0..20).map(move |seed| (idea, seed))) {
        let branch = ReplicaBranch::ALL.into_iter().find(|branch| branch.idea() == idea).unwrap();
        let practice =
            replica_practice(ReplicaSpec { branch, is_example: true, seed, chapter: None }).unwrap();
        let (answer, name) = (practice.misconception.unwrap(), format!("{idea:?}, seed {seed}"));

        let (case, found) = practice.spec.find(&raft).unwrap();
        assert_eq!((case.view(), found), (practice.case, practice.spec.seed), "{name}");

        let consequence = consequence(&raft, &case, &answer).unwrap();
        assert_harm_is_real(&case, &answer, &consequence, &name);
        if let ReplicaConsequence::Harm { run, .. } = consequence {
            assert!(case.idea.has_logs() || run.win.is_some(), "{name} has no logs to lose");
        }
    }
}

#[test]
fn any_answer_has_a_reason_on_the_rules_page_and_a_true_consequence() {
    let (raft, mut random) = (Rules::raft(), Random::new(1, 0));
    let rules_page = include_str!("../../../../../web/src/lessons/rules/card.md");
    for (nth, (name, case)) in CASES.iter().enumerate() {
        for round in 0..20 {
            let answer = random_answer(case, &mut random);
            let name = format!("{answer:?} in {name}");
            let verdict = case.judge(&answer).unwrap();
            assert!(rules_page.contains(&format!("{{{} ", verdict.line)), "{name}");
            assert!(
                !verdict.text.contains("-1") && !verdict.text.contains("term 0"),
                "{}: {name}",
                verdict.text
            );
            assert_eq!(case.review(Some(&answer)).unwrap().is_right, verdict.is_right, "{name}");

            if matches!(verdict.fact, ReplicaFact::TooFewCopies { .. } | ReplicaFact::EarlierTerm { .. }) {
                let rises = verdict.raft.commit_index > Some(case.own().commit_index);
                assert!(!rises, "a higher commitIndex needs its reason: {name}");
            }

            // Searches are slow, so only some answers get one.
            if verdict.is_right || round > 0 || nth % 7 > 0 {
                continue;
            }
            match consequence(&raft, case, &answer).unwrap() {
                ReplicaConsequence::Slower => {
                    assert_eq!(
                        shortest_harm(&raft, case, &case.outcome_of(&answer).unwrap()),
                        None,
                        "{name}"
                    );
                }
                ReplicaConsequence::NoHarmFound { .. } => {}
                harm => assert_harm_is_real(case, &answer, &harm, &name),
            }
        }
    }
}

#[test]
fn rafts_answer_leaves_the_cluster_as_the_model_does() {
    use crate::model::moves::{WhatIfFate as Fate, WhatIfMove as Move};

    let raft = Rules::raft();
    let essentials = |own: &Replica| {
        let progress = (own.role == Leader).then_some((own.next_index, own.match_index));
        (own.term, own.role, own.voted_for, own.log, own.commit_index, own.last_applied, progress)
    };
    for (name, case) in CASES.iter() {
        let fate = if case.rpc.reply.is_some() { Fate::Deliver } else { Fate::HoldReply };
        let modeled = case.cluster.after(&raft, &[Move::Deliver { slot: case.slot, fate }]);
        let answered = case.after(&raft, &case.outcome_of(&case.solution().raft).unwrap());
        assert_eq!(
            answered.replicas.each_ref().map(essentials),
            modeled.replicas.each_ref().map(essentials),
            "{name}"
        );
        assert_eq!((answered.held, answered.applied), (modeled.held, modeled.applied), "{name}");
    }
}

#[test]
fn students_get_the_same_ideas_and_half_of_them_as_traps() {
    use ReplicaTopic::{All, Commit, Elections, Log, Votes};

    for (topic, count, ideas) in
        [(All, 12, 12), (All, 18, 12), (Elections, 8, 5), (Log, 8, 3), (Commit, 2, 2), (Votes, 24, 3)]
    {
        let [ann, bob] = [1, 2].map(|seed| assigned_cases(1, topic, count, seed).unwrap());
        let sorted_ideas = |cases: &[Case]| {
            let mut ideas: Vec<usize> = cases.iter().map(|case| case.idea as usize).collect();
            ideas.sort_unstable();
            ideas
        };
        let mut distinct = sorted_ideas(&ann);
        distinct.dedup();

        assert_eq!((ann.len(), distinct.len()), (count, ideas), "{topic:?}");
        assert_eq!(sorted_ideas(&ann), sorted_ideas(&bob), "{topic:?}");
        assert_eq!(ann.iter().filter(|case| case.origin == Origin::Trap).count(), count / 2, "{topic:?}");
        assert!(ann.iter().map(Case::view).ne(bob.iter().map(Case::view)), "{topic:?}");
    }
}

#[test]
fn answers_that_the_controls_cannot_give_are_refused() {
    let of_kind =
        |kind| &CASES.iter().find(|(_, case)| case.rpc.kind() == kind && case.shows_commit()).unwrap().1;
    let (request, reply) = (of_kind(Kind::AppendEntries), of_kind(Kind::AppendReply));
    let (to_request, to_reply) = (request.solution().raft, reply.solution().raft);

    for (case, answer, place) in [
        (request, ReplicaAnswer { term: -1, ..to_request.clone() }, "term"),
        (request, ReplicaAnswer { reply: None, ..to_request.clone() }, "reply"),
        (request, ReplicaAnswer { keeps: Some(9), ..to_request.clone() }, "keeps"),
        (request, ReplicaAnswer { appends: Some(vec![0; 20]), ..to_request.clone() }, "appends"),
        (request, ReplicaAnswer { commit_index: Some(i32::MAX), ..to_request.clone() }, "commitIndex"),
        (reply, ReplicaAnswer { match_index: Some(-1), ..to_reply.clone() }, "matchIndex"),
        (reply, ReplicaAnswer { next_index: Some(0), ..to_reply.clone() }, "nextIndex"),
    ] {
        assert!(case.judge(&answer).unwrap_err().to_string().starts_with(place), "{answer:?}");
    }
    let spec = ReplicaSpec { branch: ReplicaBranch::Success, is_example: false, seed: 0, chapter: Some(9) };
    assert!(replica_practice(spec).is_err());
}

/// Stored assignments hold only an id, so no line may ever change. `RECORD=1` writes the file, and
/// `web/tests/unit/lessons/replica-set.test.ts` checks it in WebAssembly.
#[test]
fn version_1_gives_the_same_cases_and_grades_in_every_release() {
    // The seeds are those of an assignment without a salt, from another implementation of HMAC-SHA-256.
    let sets = [
        ("replica-v1-all-12", "Ann", ReplicaTopic::All, 12, 3_528_651_907),
        ("replica-v1-all-24", "Ann", ReplicaTopic::All, 24, 3_711_566_765),
        ("replica-v1-all-24", "Bob", ReplicaTopic::All, 24, 891_610_062),
        ("replica-v1-elections-10", "Ann", ReplicaTopic::Elections, 10, 4_058_422_715),
        ("replica-v1-log-6", "Ann", ReplicaTopic::Log, 6, 2_544_050_786),
        ("replica-v1-commit-8", "Ann", ReplicaTopic::Commit, 8, 4_236_233_053),
        ("replica-v1-votes-6", "Ann", ReplicaTopic::Votes, 6, 1_360_874_495),
    ];
    assert_pinned(1, &sets, "pinned.txt");
}

#[test]
fn version_2_gives_the_same_cases_and_grades_in_every_release() {
    let sets = [
        ("replica-v2-all-12", "Ann", ReplicaTopic::All, 12, 531_875_259),
        ("replica-v2-votes-6", "Ann", ReplicaTopic::Votes, 6, 2_475_603_533),
        ("replica-v2-elections-22", "Ann", ReplicaTopic::Elections, 22, 3_607_500_074),
        ("replica-v2-log-8", "Ann", ReplicaTopic::Log, 8, 1_271_301_121),
        ("replica-v2-commit-12", "Ann", ReplicaTopic::Commit, 12, 827_844_790),
    ];
    assert_pinned(2, &sets, "pinned-v2.txt");
}

fn assert_pinned(version: u32, sets: &[(&str, &str, ReplicaTopic, usize, u64)], file: &str) {
    let mut random = oorandom::Rand32::new(1);
    let mut lines = String::new();
    for &(id, tag, topic, count, seed) in sets {
        for case in assigned_cases(version, topic, count, seed).unwrap() {
            let guess = fixed_strategy(random.rand_u32() | random.rand_u32(), &case);
            let ReplicaVerdict { is_right, raft, .. } = case.judge(&guess).unwrap();
            let line = serde_json::json!([id, tag, case.view(), raft, guess, is_right]);
            lines += &format!("{line}\n");
        }
    }

    let file = std::path::Path::new("src/replica").join(file);
    if std::env::var_os("RECORD").is_some() {
        std::fs::write(&file, &lines).unwrap();
    }
    let pinned = std::fs::read_to_string(file).unwrap();
    assert_eq!(pinned.lines().count(), lines.lines().count());
    for (made, pinned) in lines.lines().zip(pinned.lines()) {
        assert_eq!(made, pinned);
    }
}

#[test]
fn damaged_answers_never_panic() {
    let example = include_str!("../../../../fuzz/examples/what-if/answer.txt");
    for seed in 0..100 {
        let mut random = Random::new(seed, 0);
        let mut bytes = example.as_bytes().to_vec();
        let digits: Vec<usize> = (0..bytes.len()).filter(|&at| bytes[at].is_ascii_digit()).collect();
        for _ in 0..3 {
            bytes[digits[random.below(digits.len())]] = b"0011223349-"[random.below(11)];
        }
        let text = String::from_utf8(bytes).unwrap();
        assert!(std::panic::catch_unwind(|| crate::fuzz::fuzz(&text)).is_ok(), "seed {seed}: {text}");
    }
}
