use oorandom::Rand32;

use crate::check::{Checker, Invariant};
use crate::raft::{Message, Micros, NodeId};
use crate::sim::{Run, Scenario};

use super::model::{NOW, Successor};
use super::replica::{Input, NodeConfig, Replica};
use super::tables::Visited;
use super::*;

fn without(rule: Rule) -> Rules {
    Rules::default().without(rule)
}

fn preset(rule: Rule) -> Bounds {
    Bounds::preset(rule).expect("the model can break it")
}

/// All rules, then each one off that the model can break.
fn modelled_rules() -> impl Iterator<Item = Rules> {
    let modelled = Rule::ALL.iter().filter(|&&rule| Bounds::preset(rule).is_ok());
    [Rules::default()].into_iter().chain(modelled.map(|&rule| without(rule)))
}

/// Three replicas that only elect leaders.
fn terms(terms: u8) -> Bounds {
    Bounds { terms, ..preset(Rule::VoteOncePerTerm) }
}

fn explore(bounds: Bounds, rules: Rules, megabytes: u32) -> ExploreReport {
    let mut explorer = Explorer::new(bounds, rules, megabytes).expect("the bounds are allowed");
    while explorer.advance(100_000) == ExploreStatus::Running {}
    explorer.report()
}

fn search(bounds: Bounds, rules: Rules, reductions: Reductions) -> (Search, End) {
    let mut search = Search::new(Model::new(bounds, rules, reductions));
    let end = search.advance(usize::MAX).expect("the model is finite");
    (search, end)
}

/// Random steps up to the first that breaks something. Deliveries are favoured, or few walks would commit anything.
fn walk(model: &mut Model, seed: u64) -> Vec<Successor> {
    let (mut random, mut state) = (Rand32::new(seed), model.start());
    let (mut walk, mut successors) = (Vec::<Successor>::new(), Vec::new());
    while walk.len() < 45 && walk.last().is_none_or(|last| last.broken.is_empty()) {
        model.successors(&state, &mut successors);
        let weight = |one: &Successor| match model.steps[one.step].input {
            Input::Deliver(_) => 12,
            Input::Put | Input::Get(_) => 4,
            _ => 1,
        };
        let lots: Vec<_> = successors.iter().flat_map(|one| std::iter::repeat_n(*one, weight(one))).collect();
        if lots.is_empty() {
            break;
        }
        let next = lots[random.rand_range(0..lots.len() as u32) as usize];
        state = next.state;
        walk.push(next);
    }
    walk
}

fn wide(seed: u64) -> Bounds {
    Bounds {
        replicas: 3 + u8::from(seed % 4 == 3),
        puts: 3,
        gets: 2,
        crashes: 2,
        removals: 2,
        no_op: !seed.is_multiple_of(3),
        stale_requests: true,
        repeats: seed % 5 == 4,
        ..terms(4)
    }
}

#[test]
fn a_small_cluster_with_all_rules_breaks_in_no_schedule() {
    let report = explore(Bounds { puts: 1, stale_requests: true, ..terms(2) }, Rules::default(), 500);
    assert_eq!(report.status, ExploreStatus::Exhausted);
    assert!(report.states > 100_000, "{report:?}");
    assert!(report.verdict.contains(&count(report.states, "state")));
    let [bounds, left_out] = &report.caveats[..] else { panic!("{report:?}") };
    assert_eq!(
        bounds,
        "Bounds: 3 replicas, with up to 2 terms, 1 put, 0 gets, 0 crashes and 0 removed members."
    );
    assert!(
        left_out.contains("slow disks") && left_out.contains("twice") && !left_out.contains("later term")
    );
}

fn assert_preset_breaks(rule: Rule) -> ExploreFault {
    let report = explore(preset(rule), without(rule), 500);
    let fault = report.fault.clone().unwrap_or_else(|| panic!("{rule}: {report:?}"));
    let run = |scenario: &Scenario| {
        let mut run = Run::new(scenario, Checker::default());
        while run.step() {}
        run.watcher.violations().iter().map(|one| (one.invariant.name(), one.at.0)).collect::<Vec<_>>()
    };
    let scenario = Scenario::read(&fault.scenario).unwrap_or_else(|bad| panic!("{rule}: {bad:?}"));
    assert_eq!(run(&scenario).first(), Some(&(fault.name, fault.at)), "{rule}");
    assert_eq!(fault.steps.last().map(|step| step.at), Some(fault.at), "{rule}");
    assert_eq!((scenario.captions.len(), scenario.warnings.len()), (report.depth as usize + 1, 0), "{rule}");
    assert_eq!(run(&Scenario { rules: Rules::default(), ..scenario }), [], "{rule}");
    fault
}

/// Their presets take seconds, so only `cargo xtask bench explore` runs them.
const SLOW: [Rule; 2] = [Rule::ChangeAfterOwnCommit, Rule::ConfigInForceFromAppend];

#[test]
fn each_preset_gives_a_scenario_that_breaks_the_same_invariant() {
    for &rule in Rule::ALL.iter().filter(|&rule| Bounds::preset(*rule).is_ok() && !SLOW.contains(rule)) {
        assert_preset_breaks(rule);
    }
}

#[test]
fn a_double_vote_takes_three_steps_and_two_leaders_take_six() {
    let fault = assert_preset_breaks(Rule::VoteOncePerTerm);
    // A candidate has voted for itself, so the request of a second candidate is enough.
    assert_eq!((fault.name, fault.steps.len()), ("VoteOnce", 3));
    assert_eq!(fault.steps[0].text, "S1 times out. It starts an election in term 1.");
    let harm = explore(Bounds { harm_only: true, ..terms(1) }, without(Rule::VoteOncePerTerm), 500);
    assert!(harm.caveats[0].starts_with("VoteOnce breaks before that, in step"), "{harm:?}");
    // Two timeouts, two requests, two votes.
    assert_eq!(harm.fault.map(|fault| (fault.name, fault.steps.len())), Some(("ElectionSafety", 6)));
}

#[test]
fn plain_nodes_agree_with_the_remembered_steps() {
    for (rules, variant) in modelled_rules().flat_map(|rules| (0..5).map(move |variant| (rules, variant))) {
        let mut model = Model::new(wide(variant), rules, Reductions::ALL);
        for seed in 0..if rules == Rules::default() { 100 } else { 8 } {
            let context = format!("{rules:?}, bounds {variant}, seed {seed}");
            // Unlike the model's nodes, these have other seeds and a clock that runs.
            let (node_config, mut now) = (NodeConfig { seed, ..model.node_config.clone() }, Micros::ZERO);
            let mut plain: Vec<_> =
                (0..node_config.replicas).map(|id| Replica::new(NodeId(id), &node_config, now)).collect();
            let mut in_flight: Vec<(NodeId, NodeId, Message)> = Vec::new();
            for Successor { step, state, .. } in walk(&mut model, seed) {
                // Later walks then meet nodes that were first made by renaming.
                model.canonical(&state);
                let whole = |number| {
                    let envelope = &model.envelopes[number];
                    (envelope.from, envelope.to, envelope.message.clone())
                };
                let step = &model.steps[step];
                if let Input::Deliver(number) = step.input {
                    let nth = in_flight.iter().position(|one| *one == whole(number)).expect(&context);
                    if !model.bounds.repeats {
                        in_flight.remove(nth);
                    }
                }
                now = now.after(Micros(1_000));
                let me = model.replicas[step.before].node.id();
                let input = step
                    .input
                    .with(|number| (model.envelopes[number].from, &model.envelopes[number].message));
                let (after, sent, _) = plain[me.index()].step(input, &node_config, now);
                let sent: Vec<_> = sent.into_iter().map(|(to, message)| (me, to, message)).collect();
                assert_eq!(
                    sent,
                    step.sent.iter().map(|&number| whole(number)).collect::<Vec<_>>(),
                    "{context}"
                );
                assert_eq!(after.fingerprint(now), model.replicas[step.after].fingerprint(NOW), "{context}");
                plain[me.index()] = after;
                in_flight.extend(sent);
            }
        }
    }
}

#[test]
fn the_checker_of_runs_agrees_on_random_walks() {
    let mut seen = Broken::default();
    for (rules, variant) in modelled_rules().flat_map(|rules| (0..5).map(move |variant| (rules, variant))) {
        // A replica that leads a second time may serve a waiting client again, which the model does not do. That
        // takes three terms.
        let bounds = wide(variant);
        let bounds =
            if variant == 2 { Bounds { puts: 0, gets: 0, ..bounds } } else { Bounds { terms: 2, ..bounds } };
        let mut model = Model::new(bounds, rules, Reductions::ALL);
        for seed in 0..12 {
            let walk = walk(&mut model, seed);
            let broken = walk.last().expect("a replica can time out").broken;
            let written = scenario::write(&model, &walk.iter().map(|one| one.step).collect::<Vec<_>>());
            let mut found = Broken::default();
            for violation in written.checker.violations() {
                assert_eq!(Some(&violation.at), written.times.last(), "{}", written.scenario.write());
                found.unless(false, violation.invariant);
            }
            assert_eq!(
                found,
                broken,
                "seed {seed}: {:?} in {}",
                written.checker.violations(),
                written.scenario.write()
            );
            seen = seen.with(found);
        }
    }
    let unseen: Vec<_> = Invariant::ALL.iter().filter(|&&one| !seen.contains(one)).collect();
    assert!(unseen.len() <= 4, "the walks never break {unseen:?}");
}

#[test]
fn no_reduction_changes_a_verdict_or_its_length() {
    let all = Reductions::ALL;
    let fewer = [
        Reductions { symmetry: false, ..all },
        Reductions { dead_answers: false, ..all },
        Reductions { idle_steps: false, ..all },
    ];
    let pair = Bounds { replicas: 2, puts: 1, gets: 1, crashes: 1, stale_requests: true, ..terms(2) };
    let faults = [
        Rule::VoteOncePerTerm,
        Rule::CountVotersOfThisTerm,
        Rule::KeepVoteInTerm,
        Rule::MatchNeverFalls,
        Rule::CandidateLogUpToDate,
        Rule::OneChangeAtATime,
        Rule::RemovedLeaderDoesNotCount,
    ];
    let sound = [(pair, Rules::default()), (terms(1), Rules::default())];
    for (bounds, rules) in faults.map(|rule| (preset(rule), without(rule))).into_iter().chain(sound) {
        let length = |reductions| match search(bounds, rules, reductions).1 {
            End::Exhausted => None,
            End::Broken(steps, _) => Some(steps.len()),
        };
        let expected = length(all);
        assert_eq!(expected.is_none(), rules == Rules::default());
        for reductions in fewer {
            assert_eq!(length(reductions), expected, "{bounds:?} {rules:?} {reductions:?}");
        }
    }
}

#[test]
fn symmetry_keeps_exactly_one_state_of_each_class() {
    let bounds = Bounds { removals: 1, gets: 1, ..terms(1) };
    let (reduced, _) = search(bounds, Rules::default(), Reductions::ALL);
    let (mut whole, _) = search(bounds, Rules::default(), Reductions { symmetry: false, ..Reductions::ALL });
    whole.model.renamings = symmetry::Renamings::new(3, true);
    let mut classes = Visited::new(4);
    for number in 0..whole.visited.len() {
        classes.insert(&whole.model.canonical(&whole.state(number))[..4], 0);
    }
    assert_eq!(classes.len(), reduced.visited.len());
    // A class has at most 3! states, and most have that many.
    assert!((5 * classes.len()..=6 * classes.len()).contains(&whole.visited.len()));
}

#[test]
fn a_rule_that_the_model_cannot_break_does_not_pass() {
    let report = explore(terms(1), without(Rule::PersistBeforeReply).without(Rule::VoteOncePerTerm), 500);
    assert_eq!((report.status, report.states), (ExploreStatus::BeyondModel, 0));
    assert!(report.verdict.contains("PersistBeforeReply needs slow disks"), "{report:?}");
}

#[test]
fn bounds_too_small_for_a_missing_rule_say_so() {
    let report = explore(terms(1), without(Rule::CandidateLogUpToDate), 500);
    assert_eq!(report.status, ExploreStatus::Exhausted);
    assert!(report.caveats[2].contains("why CandidateLogUpToDate is needed"), "{report:?}");
}

#[test]
fn a_preset_is_not_promised_to_show_harm() {
    let report = explore(Bounds { harm_only: true, ..terms(1) }, without(Rule::RefuseStaleTerm), 500);

    assert_eq!(report.status, ExploreStatus::Exhausted);
    assert!(report.caveats[2].contains("does not show that Raft is safe"), "{report:?}");
    assert!(!report.caveats[2].contains("preset"), "{report:?}");
}

#[test]
fn at_its_limit_of_memory_it_says_how_deep_it_has_looked() {
    let report = explore(Bounds::MAX, Rules::default(), 10);
    assert_eq!(report.status, ExploreStatus::OutOfMemory);
    assert!(
        report.depth > 2 && report.verdict.contains(&format!("up to {} steps", report.depth)),
        "{report:?}"
    );
}

#[test]
fn a_bound_out_of_range_is_refused_by_name() {
    let place = |bounds, megabytes| {
        Explorer::new(bounds, Rules::default(), megabytes).err().map(|bad| bad.place.clone())
    };
    assert_eq!(place(Bounds { replicas: 6, ..terms(1) }, 500).as_deref(), Some("replicas"));
    assert_eq!(place(terms(0), 500).as_deref(), Some("terms"));
    assert_eq!(place(terms(1), 3_001).as_deref(), Some("memory"));
}

#[test]
fn numbers_have_commas() {
    let counted = [1, 999, 1_000, 12_345_678].map(|number| count(number, "crash"));
    assert_eq!(counted, ["1 crash", "999 crashes", "1,000 crashes", "12,345,678 crashes"]);
}
