//! The shard controller of the labs up to 2024 gives out a wrong configuration.

use std::collections::BTreeMap;

use crate::json::Json;
use crate::protocols::recorded::failure::TestFailure;
use crate::report::evidence::EventKind;
use crate::report::key_value::cut;
use crate::rules::key_value::Layer;
use crate::service::bodies::{Configuration, configuration_in, go_text};
use crate::service::diagnosis::{Diagnosis, Story, StoryLine};
use crate::service::log::{Rpc, ServiceLog, When};
use crate::service::names;

pub const DIFFERENT_CONFIGURATIONS: &str = "Configurations differ";

/// What the test says when two answers for one configuration differ.
const DIFFERENCES: [&str; 4] = ["Shards wrong", "Groups wrong", "Groups is wrong", "len(Groups) wrong"];

/// What the test says when the shards do not fit the groups.
const BAD_ASSIGNMENTS: [&str; 2] = ["-> invalid group", "too much larger than min"];

/// A configuration that a clerk has received.
#[derive(Clone, Copy)]
struct Answer<'a> {
    rpc: &'a Rpc,
    when: When,
    configuration: Configuration<'a>,
}

impl Answer<'_> {
    fn line(self, log: &ServiceLog, kind: EventKind, what: &str) -> StoryLine {
        let text = format!("{} replies with {what}.", log.receiver_name(self.rpc));
        log.line(self.when, self.rpc.request.group, kind, &text)
    }

    fn shards(self) -> String {
        format!("the shards {}", go_text(self.configuration.shards))
    }

    fn groups(self) -> String {
        format!("the groups {}", cut(&go_text(self.configuration.groups)))
    }
}

pub fn find(log: &ServiceLog, failure: &TestFailure) -> Option<Diagnosis> {
    let is_of_controller =
        |rpc: &&Rpc| rpc.is_heard && !rpc.is_rejected() && names::is_of_controller(&rpc.request.method);
    let answers = Vec::from_iter(log.rpcs.values().filter(is_of_controller).filter_map(|rpc| {
        let reply = rpc.reply.as_ref()?;
        Some(Answer { rpc, when: reply.when, configuration: configuration_in(&reply.body)? })
    }));

    let is_badly_assigned = !log.is_cut && BAD_ASSIGNMENTS.iter().any(|one| failure.message.contains(one));
    differing(log, &answers, failure).or_else(|| badly_assigned(log, &answers).filter(|_| is_badly_assigned))
}

/// Two configurations have the same number.
fn differing(log: &ServiceLog, answers: &[Answer<'_>], failure: &TestFailure) -> Option<Diagnosis> {
    let mut firsts = BTreeMap::new();
    let (first, later, texts) = answers.iter().find_map(|&later| {
        let first = *firsts.entry((later.rpc.request.group, later.configuration.number)).or_insert(later);
        if first.configuration.shards != later.configuration.shards {
            Some((first, later, [first.shards(), later.shards()]))
        } else if first.groups() != later.groups() {
            Some((first, later, [first.groups(), later.groups()]))
        } else {
            None
        }
    })?;

    let mut lines =
        vec![first.line(log, EventKind::Message, &texts[0]), later.line(log, EventKind::Bug, &texts[1])];
    lines.sort_by_cached_key(|line| line.at);
    let has_same_shards = first.configuration.shards == later.configuration.shards;
    let advice = if later.rpc.handler == first.rpc.handler || has_same_shards {
        "A configuration must never change once it has its number. Copy it, and also its map of groups, before you \
            build the next one."
    } else {
        "Every server must compute the same configuration from the same log. Go iterates over a map in random \
            order, so sort its keys before you rebalance."
    };

    let number = later.configuration.number;
    let headline =
        format!("The shard controller gives out two different configurations with the number {number}.");
    Some(Diagnosis {
        story: Story { heading: format!("What happened to configuration {number}"), lines },
        at: later.when.at,
        group: later.rpc.request.group,
        is_linked: DIFFERENCES.iter().any(|one| failure.message.contains(one)),
        link: "The test compares two answers for the same configuration.".into(),
        ..Diagnosis::new(DIFFERENT_CONFIGURATIONS, headline).blaming(Layer::Service, advice)
    })
}

/// What is wrong with how a configuration spreads its shards, as a predicate.
fn flaw_in(configuration: Configuration<'_>) -> Option<String> {
    let (Json::List(shards), Json::Object(groups)) = (configuration.shards, configuration.groups) else {
        return None;
    };
    let mut counts = BTreeMap::from_iter(groups.iter().map(|(group, _)| (group.clone(), 0)));

    // The recorder shortens a large map.
    if counts.is_empty() || counts.contains_key("…") {
        return None;
    }
    for (shard, group) in shards.iter().map(go_text).enumerate() {
        let Some(count) = counts.get_mut(&group) else {
            return Some(format!("gives shard {shard} to group {group}, which is not among its groups"));
        };
        *count += 1;
    }

    let (fullest, most) = counts.iter().max_by_key(|(_, count)| **count)?;
    let (emptiest, least) = counts.iter().min_by_key(|(_, count)| **count)?;
    (most - least > 1)
        .then(|| format!("gives {most} shards to group {fullest}, but {least} to group {emptiest}"))
}

/// The test has just rejected the last answer.
fn badly_assigned(log: &ServiceLog, answers: &[Answer<'_>]) -> Option<Diagnosis> {
    const LAST_CHANGES: usize = 3;
    let answer = *answers.last()?;
    let number = answer.configuration.number;
    let headline = format!("Configuration {number} {}.", flaw_in(answer.configuration)?);

    let changes = log.operations.values().filter(|one| one.invoked.method != "Query");
    let mut lines = Vec::from_iter(changes.rev().take(LAST_CHANGES).map(|change| {
        log.line(change.began, None, EventKind::Action, &format!("The test calls {}.", change.call_text()))
    }));
    if let Some(previous) = answers.iter().rfind(|one| one.configuration.number < number) {
        let what = format!("{} for configuration {}", previous.shards(), previous.configuration.number);
        lines.push(previous.line(log, EventKind::Message, &what));
    }
    lines.push(answer.line(log, EventKind::Bug, &format!("{} and {}", answer.shards(), answer.groups())));
    lines.sort_by_cached_key(|line| line.at);

    let advice = "After each Join and Leave, every shard must belong to one of the groups, and no group may have two \
        shards more than another. Count the groups without shards too.";
    Some(Diagnosis {
        story: Story { heading: format!("What led to configuration {number}"), lines },
        at: answer.when.at,
        group: answer.rpc.request.group,
        is_linked: true,
        link: "The test failed on this configuration.".into(),
        ..Diagnosis::new("Shards not balanced", headline).blaming(Layer::Service, advice)
    })
}
