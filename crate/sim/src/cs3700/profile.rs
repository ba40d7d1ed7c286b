//! The replicas' settings for CS 3700 tests.

use crate::json::{BadInput, Json};
use crate::raft::{Micros, NodeId, Rules, Settings};
use crate::scenario::{ClientSettings, Scenario};
use crate::sim::Action;

/// The settings that are tuned for the CS 3700 tests.
const CS3700: &str = include_str!("course.json");

/// Settings for a test file, which has none of its own: a scenario's settings, except those that the test
/// file fixes.
#[derive(Clone, Debug, PartialEq)]
pub struct Profile {
    raft: Settings,
    rules: Rules,
    sync: Micros,
    sync_of: Vec<(NodeId, Micros)>,
    sync_blocks: bool,
    client_settings: ClientSettings,
    /// Min and max latency of a hop, if it overrides the grader's.
    latency: Option<(Micros, Micros)>,
}

impl Profile {
    /// Reads a profile from its name ("course" or "default") or from the text of a scenario.
    ///
    /// # Errors
    /// If it is neither: what is wrong with it, and where.
    pub fn read(text: &str) -> Result<Self, BadInput> {
        match text {
            "course" => Self::from_json(&Json::parse(CS3700)?),
            "default" => Ok(Self::of(Scenario::default())),
            scenario if scenario.trim_start().starts_with('{') => Self::from_json(&Json::parse(scenario)?),
            _ => Err(BadInput::new(
                "profile".into(),
                format!(
                    "\"{text}\" is not allowed: expected course, default, or a scenario for its settings"
                ),
            )),
        }
    }

    fn from_json(json: &Json) -> Result<Self, BadInput> {
        let scenario = Scenario::from_json(json)?;

        // The grader's links keep order anyway, and its clients have no sessions. So saved free play can be a profile.
        let keys = [
            ("defences_off", scenario.defenses.off().next().is_some()),
            ("regions", !scenario.layout.regions.is_empty()),
            ("links", !scenario.layout.links.is_empty()),
            ("election_timeout_ms_of", !scenario.layout.timeouts.is_empty()),
            ("first_leader", scenario.first_leader.is_some()),
        ];
        let is_harmless = |action: &&Action| action.is_for_students() || action.name() == "tune";
        let action = scenario.script.iter().map(|timed| &timed.action).find(|action| !is_harmless(action));
        if let Some(name) = keys.iter().find(|key| key.1).map(|key| key.0).or(action.map(Action::name)) {
            return Err(BadInput::new("profile".into(), format!("the course's tests do not support {name}")));
        }

        let own_latency = json.get("network").is_some_and(|network| network.get("latency_ms").is_some());
        let latency = (scenario.network.latency_min, scenario.network.latency_max);
        Ok(Self { latency: own_latency.then_some(latency), ..Self::of(scenario) })
    }

    fn of(scenario: Scenario) -> Self {
        let Scenario { raft, rules, sync, sync_of, sync_blocks, client_settings, .. } = scenario;
        Self { raft, rules, sync, sync_of, sync_blocks, client_settings, latency: None }
    }

    /// Applies these settings to a test.
    pub fn apply(&self, test: &mut Scenario) {
        let Self { raft, rules, sync, sync_of, sync_blocks, client_settings, latency } = self.clone();
        let sync_of = sync_of.into_iter().filter(|&(id, _)| id.0 < test.replicas).collect();
        if let Some((min, max)) = latency {
            test.network.latency_min = min;
            test.network.latency_max = max;
        }
        *test = Scenario { raft, rules, sync, sync_of, sync_blocks, client_settings, ..std::mem::take(test) };
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::cs3700::TestFile;

    fn test() -> Scenario {
        let text = r#"{"lifetime": 5, "replicas": 3, "requests": 10, "drops": 0.25, "seed": 4}"#;
        TestFile::read(text).expect("it reads").scenario
    }

    fn with(profile: &str) -> Scenario {
        let mut test = test();
        Profile::read(profile).expect(profile).apply(&mut test);
        test
    }

    #[test]
    fn the_default_profile_leaves_a_test_as_it_is() {
        assert_eq!(with("default"), test());
    }

    #[test]
    fn the_cs3700_profile_changes_settings_of_the_replicas_and_nothing_else() {
        let tuned = with("course");
        assert_ne!(tuned.raft, test().raft);
        assert_eq!(Scenario { raft: test().raft, ..tuned }, test());
    }

    #[test]
    fn a_scenario_as_profile_excludes_what_the_test_file_fixes() {
        let tuned = with(
            r#"{"replicas": 5, "clients": 2, "seed": 9, "raft": {"heartbeat_ms": 20},
                 "network": {"loss": 0.5, "duplication": 0.5}, "disk": {"sync_ms": 1, "sync_ms_of": {"S3": 2, "S5": 3}},
                 "rules_off": ["VoteOncePerTerm"], "workload": {"rate": 2}, "asking": {"retry_ms": 100}, "end_ms": 1}"#,
        );
        assert_eq!(tuned.raft.heartbeat, Micros::from_millis(20));
        assert_eq!((tuned.sync, tuned.client_settings.retry), (Micros(1_000), Micros(100_000)));
        assert_eq!(tuned.sync_of, [(NodeId(2), Micros(2_000))], "of replicas that the test has");
        assert_ne!(tuned.rules, test().rules);
        let test = test();
        assert_eq!(
            (tuned.replicas, tuned.clients, tuned.seed, tuned.network, tuned.workload, tuned.end),
            (test.replicas, test.clients, test.seed, test.network, test.workload, test.end)
        );
    }

    #[test]
    fn hop_latency_is_the_graders_unless_the_profile_sets_it() {
        let tuned = with(r#"{"network": {"latency_ms": [1, 2], "loss": 0.5}}"#).network;
        assert_eq!((tuned.latency_min, tuned.latency_max), (Micros(1_000), Micros(2_000)));
        assert_eq!(tuned.loss, 0.25);
    }

    #[test]
    fn an_invalid_profile_is_refused() {
        let said = Profile::read("fast").expect_err("there is none").to_string();
        assert_eq!(
            said,
            "profile: \"fast\" is not allowed: expected course, default, or a scenario for its settings"
        );
        assert_eq!(Profile::read(r#"{"replicas": 0}"#).expect_err("it is wrong").place, "scenario.replicas");
    }
}
