use std::sync::LazyLock;
use std::time::SystemTime;
use std::{env, process};

use super::{Snapshot, Stamps, Suite, Verdict};
use crate::project;
use crate::test::inputs::{END_TO_END, MODULES};
use crate::test::{Scope, Tier, all_tiers, selected, suite_of_files};

static PROJECT: LazyLock<Snapshot> = LazyLock::new(|| Snapshot::take().expect("the project can be read"));

static TIERS: LazyLock<Vec<Tier>> = LazyLock::new(|| {
    let scope = Scope { is_ci: true, ..Scope::EVERYTHING };
    selected(all_tiers(scope), scope, &[]).expect("there are suites")
});

/// Whether an edit to this file runs the suite, or that suite's test file of this name.
fn runs(snapshot: &Snapshot, edited: &str, title: &str, test: Option<&str>) -> bool {
    let suite = TIERS.iter().flat_map(Tier::suites).find(|suite| suite.title == title).expect(title);
    let mut inputs = snapshot.inputs_of_suite(suite.inputs);

    if let Some(name) = test {
        let file = suite.files.iter().flatten().find(|file| file.ends_with(&format!("/{name}.test.ts")));
        inputs.extend(snapshot.inputs_of_test(file.expect(name)));
    }
    inputs.contains(edited)
}

#[test]
fn each_kind_of_input_runs_a_test_that_reads_it() {
    let readers = [
        ("web/docs/predicates.md", "native (libraries)", None),
        ("README.md", "native (libraries)", None),
        ("README.md", "web", Some("build/manual")),
        ("web/src/lessons/rules/card.md", "native (libraries)", None),
        ("web/docs/store.md", "page (other flows)", Some("store-guide")),
        ("web/src/share/link.ts", "cli (main commands)", Some("library")),
        ("web/cli/lin/lin.ts", "cli (main commands)", Some("lin")),
        ("web/examples/udp-replica.mjs", "cli (full build)", Some("udp-replicas")),
        ("crate/scenarios/figure-8.json", "native (libraries)", None),
        ("crate/scenarios/figure-8.json", "web", Some("trace-hashes")),
        ("web/tests/stored/manual-addresses.txt", "web", Some("build/manual")),
        ("web/tests/stored/writes-1.9.jsonl", "cli (main commands)", Some("library")),
        ("web/tests/person.ts", "page (main flows)", Some("requests")),
        ("web/tests/person.ts", "e2e (other flows)", Some("keyboard")),
        ("crate/tests/sample/mod.rs", "native (libraries)", None),
        ("web/package-lock.json", "e2e (other flows)", Some("offline")),
        ("Cargo.lock", "programs", Some("pinned")),
        ("crate/raft/src/lib.rs", "programs", Some("pinned")),
        ("web/src/panels/page/help.tsx", "lint of the page", None),
        ("web/src/panels/page/help.tsx", "page (main flows)", Some("requests")),
        ("web/src/panels/page/help.tsx", "e2e (first visit)", Some("loads")),
        ("web/src/engine/run/queue.ts", "build", Some("core-rest")),
        ("crate/cluster/src/new-run.json", "lint of the page", None),
        ("web/src/site/sections.ts", "web", Some("build/about")),
        ("web/debugger/build/runtime-files.ts", "e2e (other flows)", Some("offline")),
        ("web/debugger/runtimes/go/go.mod", "go", None),
        ("crate/xtask/src/test/suites.rs", "e2e (other flows)", Some("keyboard")),
    ];
    for (edited, title, test) in readers {
        assert!(runs(&PROJECT, edited, title, test), "{edited} does not run {title} {test:?}");
    }
}

#[test]
fn a_panel_or_a_page_of_the_manual_does_not_run_the_long_suites() {
    let long = [
        ("lint of the core", None),
        ("programs", Some("pinned")),
        ("cli (full build)", Some("verify")),
        ("web (slow tests)", Some("guided-trouble")),
        ("e2e (other flows)", Some("keyboard")),
    ];
    for edited in ["web/src/panels/page/help.tsx", "web/docs/store.md"] {
        for (title, test) in long {
            assert!(!runs(&PROJECT, edited, title, test), "{edited} runs {title} {test:?}");
        }
    }
    assert!(!runs(&PROJECT, "web/src/panels/page/help.tsx", "native (libraries)", None));
    assert!(!runs(&PROJECT, "web/docs/store.md", "page (other flows)", Some("timeline")));
}

#[test]
fn a_file_in_a_new_place_runs_every_suite() {
    let mut snapshot = Snapshot::default();
    snapshot.insert("tools/new.txt", SystemTime::UNIX_EPOCH, b"");

    for suite in TIERS.iter().flat_map(Tier::suites) {
        assert!(runs(&snapshot, "tools/new.txt", suite.title, None), "{}", suite.title);
    }
}

/// No test imports these files, so a list in `inputs.rs` must have them.
#[test]
fn the_files_that_set_up_a_suite_are_its_inputs() {
    for (config, inputs) in
        [("vitest.config.ts", &MODULES), ("build/config/vitest.e2e.config.ts", &END_TO_END)]
    {
        let text = project::read(&project::web().join(config)).unwrap();
        let lines = text.lines().filter(|line| line.contains("setupFiles") || line.contains("globalSetup"));
        let files: Vec<&str> = lines.flat_map(|line| line.split('\'').skip(1).step_by(2)).collect();
        assert!(!files.is_empty(), "{config}");

        let found = PROJECT.inputs_of_suite(inputs);
        for file in files {
            assert!(found.contains(format!("web/{file}").as_str()), "{file}");
        }
    }
}

/// A project in which the test `a` imports a module, and the test `b` imports nothing.
struct Sample {
    stamps: Stamps,
}

impl Sample {
    fn new(name: &str) -> Self {
        let folder = env::temp_dir().join(format!("xtask-{name}-{}", process::id()));
        let stamps = Stamps { folder, snapshot: Snapshot::default(), environment: String::new() };

        let mut sample = Self { stamps };
        sample.edit("web/tests/a.test.ts", "import { one } from '../src/one';");
        sample.edit("web/tests/b.test.ts", "");
        sample.edit("web/src/one.ts", "export const one = 1;");
        sample
    }

    fn edit(&mut self, file: &str, text: &str) {
        self.stamps.snapshot.insert(file, SystemTime::UNIX_EPOCH, text.as_bytes());
    }

    fn suite() -> Suite {
        let files = vec!["tests/a.test.ts".to_owned(), "tests/b.test.ts".to_owned()];
        suite_of_files("web", &MODULES, files, |_, _| Ok(()))
    }

    fn pass(&self, log: &str, edited: &[&str]) {
        let _ = self.stamps.write(&Self::suite(), log, &edited.iter().copied().collect());
    }

    fn to_run(&self) -> Vec<String> {
        let mut lane = vec![Self::suite()];
        self.stamps.keep_changed(&mut lane);
        lane.into_iter().flat_map(|suite| suite.files).flatten().collect()
    }
}

impl Drop for Sample {
    fn drop(&mut self) {
        project::remove_folder(&self.stamps.folder).unwrap();
    }
}

const BOTH_TESTS: [&str; 2] = ["tests/a.test.ts", "tests/b.test.ts"];

#[test]
fn a_test_runs_again_only_after_a_change_to_its_inputs_or_its_tools() {
    let mut sample = Sample::new("changed");
    assert_eq!(sample.to_run(), BOTH_TESTS);
    sample.pass("", &[]);
    assert!(sample.to_run().is_empty());

    sample.edit("web/src/one.ts", "export const one = 2;");
    assert_eq!(sample.to_run(), ["tests/a.test.ts"]);

    sample.pass("", &[]);
    sample.stamps.environment = "another Node".to_owned();
    assert_eq!(sample.to_run(), BOTH_TESTS);
}

#[test]
fn a_failure_a_retry_or_an_edit_during_the_run_leaves_no_stamp() {
    let sample = Sample::new("no-stamp");
    sample.pass("retry\ttests/b.test.ts > drags (timeout)\n", &[]);
    assert_eq!(sample.to_run(), BOTH_TESTS);

    sample.pass("", &["web/src/one.ts"]);
    assert_eq!(sample.to_run(), ["tests/a.test.ts"]);

    sample.pass("", &[]);
    sample.stamps.record(&Sample::suite(), || Verdict::Failed("a test".to_owned()));
    assert_eq!(sample.to_run(), BOTH_TESTS);
}
