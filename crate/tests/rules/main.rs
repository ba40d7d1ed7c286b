//! Each rule has a scenario in `scenarios/rules` that shows what it is for: with the rule switched off the run breaks
//! just what `breaks.rs` says, and with it on, the same run breaks nothing.

mod breaks;
#[path = "../bundled/mod.rs"]
mod bundled;
#[path = "../listing/mod.rs"]
mod listing;

use std::collections::BTreeSet;
use std::path::Path;

use raft_playground::check::{Checker, Invariant};
use raft_playground::raft::{Micros, Role, Rule, Rules};
use raft_playground::sim::{Cluster, Record, Run, Scenario, Watcher};

use breaks::{Breaks, without};

/// A scenario must end by then, so that people can watch it.
const SHORT: Micros = Micros(10_000_000);

struct Lesson {
    file: String,
    /// The rule that the scenario switches off.
    rule: Rule,
    scenario: Scenario,
}

/// The scenarios of the folder, by their files.
fn lessons() -> Vec<Lesson> {
    let folder = Path::new("scenarios/rules");
    listing::names_in(folder).iter().map(|name| lesson(&folder.join(name))).collect()
}

fn lesson(path: &Path) -> Lesson {
    let file = path.file_name().and_then(|name| name.to_str()).expect("the name is UTF-8").to_owned();
    let scenario = bundled::open(&format!("rules/{file}"));
    let off: Vec<Rule> = scenario.rules.off().collect();
    let [rule] = off[..] else { panic!("{file} switches off one rule, and not {off:?}") };
    Lesson { file, rule, scenario }
}

/// What a run breaks, and whether anyone leads in its second half.
#[derive(Default)]
struct Observations {
    checker: Checker,
    half: Micros,
    leads: bool,
}

impl Watcher for Observations {
    fn see(&mut self, cluster: &Cluster, records: &[Record]) {
        self.checker.see(cluster, records);
        let mut nodes = cluster.replicas().iter().filter_map(|replica| replica.node());
        self.leads |= cluster.now() > self.half && nodes.any(|node| node.role() == Role::Leader);
    }
}

impl Observations {
    fn broken(&self) -> Vec<Invariant> {
        self.checker.violations().iter().map(|violation| violation.invariant).collect()
    }
}

impl Lesson {
    fn end(&self) -> Micros {
        self.scenario.end.unwrap_or(SHORT)
    }

    fn run(&self, rules: Rules) -> Observations {
        let seen = Observations { half: Micros(self.end().0 / 2), ..Observations::default() };
        let mut run = Run::new(&Scenario { rules, ..self.scenario.clone() }, seen);
        run.run_until(self.end());
        run.watcher
    }
}

#[test]
fn each_rule_has_a_scenario_that_switches_it_off_alone() {
    let shown: BTreeSet<Rule> = lessons().iter().map(|lesson| lesson.rule).collect();
    let missing: Vec<&Rule> = Rule::ALL.iter().filter(|rule| !shown.contains(rule)).collect();
    assert!(missing.is_empty(), "no scenario in scenarios/rules shows what happens without {missing:?}");
}

#[test]
fn a_file_has_the_name_of_its_rule() {
    for Lesson { file, rule, .. } in lessons() {
        let name: String = file.trim_end_matches(".json").split('-').map(capitalised).collect();
        assert_eq!(name, rule.name(), "{file}");
    }
}

fn capitalised(word: &str) -> String {
    let (first, rest) = word.split_at(1);
    first.to_uppercase() + rest
}

#[test]
fn without_its_rule_a_scenario_breaks_what_the_rule_protects() {
    for lesson in lessons() {
        let Lesson { file, rule, scenario } = &lesson;
        let seen = lesson.run(scenario.rules);
        match without(*rule) {
            Breaks::Only(invariant) => assert_eq!(seen.broken(), [invariant], "{file}"),
            Breaks::Among(named, invariants) => {
                assert_eq!(seen.broken(), invariants, "{file}");
                assert!(invariants.contains(&named), "{file}: {named:?} is what {rule} is there for");
            }
            Breaks::Liveness => assert_eq!((seen.broken(), seen.leads), (vec![], false), "{file}"),
        }
    }
}

#[test]
fn with_its_rule_the_same_scenario_breaks_nothing() {
    for lesson in lessons() {
        let seen = lesson.run(Rules::default());
        assert_eq!(seen.checker.violation(), None, "{}", lesson.file);
        let lives = seen.leads || !matches!(without(lesson.rule), Breaks::Liveness);
        assert!(lives, "{}: someone leads in the end", lesson.file);
    }
}

#[test]
fn a_violation_names_replicas_and_says_what_they_did() {
    for lesson in lessons() {
        for violation in lesson.run(lesson.scenario.rules).checker.violations() {
            let (file, said) = (&lesson.file, violation.to_string());
            assert!(!violation.replicas.is_empty(), "{file}: {said}");
            for id in &violation.replicas {
                assert!(said.contains(&id.to_string()), "{file}: {id} is named in \"{said}\"");
            }
            if let Some(index) = violation.index {
                assert!(said.contains(&index.to_string()), "{file}: entry {index} is named in \"{said}\"");
            }
        }
    }
}

#[test]
fn every_scenario_is_short_and_has_few_replicas() {
    for lesson in lessons() {
        assert!(lesson.end() <= SHORT && lesson.scenario.replicas <= 5, "{}", lesson.file);
        assert!(lesson.scenario.script.len() <= 20, "{} can be read", lesson.file);
    }
}
