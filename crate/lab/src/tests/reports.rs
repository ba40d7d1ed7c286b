//! What a failed test prints and writes.

use std::any::TypeId;

use serde_json::Value;

use super::{Changed, failure};
use crate::check::try_step;
use crate::order::NotPassed;
use crate::words::seconds;
use crate::{Host, Replica, State, Step, order};

const SCREEN_LINES: usize = 24;

pub fn assert_well_formed(step: Step, report: &str, playback: &str) {
    assert!(report.lines().filter(|line| !line.starts_with('[')).count() <= SCREEN_LINES);

    let is_camel_case =
        |word: &&str| word.starts_with(char::is_lowercase) && word.contains(char::is_uppercase);
    assert_eq!(report.split(|letter: char| !letter.is_alphabetic()).find(is_camel_case), None);

    let lines: Vec<Value> = playback.lines().map(|line| serde_json::from_str(line).unwrap()).collect();
    let (header, events) = lines.split_first().unwrap();
    assert!(events.is_sorted_by_key(|event| event["at"].as_u64()));
    let members = header["members"].as_array().unwrap();
    assert_eq!(
        header["yours"].as_array().unwrap()[..],
        members[..if step.is_among_ours() { 1 } else { members.len() }]
    );

    let violations = Vec::from_iter(events.iter().filter(|event| event["type"] == "violation"));
    assert_eq!(violations.len(), 1);
    assert_eq!(violations[0]["at"], header["rustLab"]["failsAt"]);
    assert!(report.contains(violations[0]["text"].as_str().unwrap()));
    assert!(!report.contains("marked line"));

    assert_opens_at_call(report, header, events);
}

fn assert_opens_at_call(report: &str, header: &Value, events: &[Value]) {
    let call = &header["rustLab"]["call"];
    let text = |value: &Value| value.as_str().unwrap().to_owned();
    let (heading, got) = (text(&call["heading"]), text(&call["got"]));
    assert!(heading.starts_with(&format!("At {}, ", seconds(header["opensAt"].as_u64().unwrap()))));

    let items = |key: &str| call[key].as_array().unwrap().iter().map(text);
    let lines = Vec::from_iter(items("had").chain([got.clone()]).chain(items("did")));
    assert!(report.contains(&format!("{heading}\n  {}\n", lines.join("\n  "))));

    // A storm can fill the recorder.
    let is_full = events.iter().any(|event| event["kind"] == "fault" && event["type"] == "note");
    if !got.starts_with("gets from") || is_full {
        return assert!(is_full || call["message"].is_null());
    }
    let of_type = |kind| events.iter().find(|event| event["type"] == kind && event["id"] == call["message"]);
    let sent = of_type("send").unwrap();
    assert_eq!(of_type("receive").unwrap()["at"], header["opensAt"]);
    assert!(heading.ends_with(&text(&sent["to"])));

    let message = format!("{}: {} {{", text(&sent["from"]), text(&sent["name"]));
    assert!(got.to_lowercase().contains(&message.to_lowercase()), "{sent}");
}

fn silent(host: Host, state: State) -> Box<dyn Replica> {
    Box::new(Changed { change: |_, _| None, ..Changed::start(host, state) })
}

#[test]
fn the_report_prints_if_the_file_cannot_be_written() {
    let report = try_step(Step::Vote, &silent, "no-such-folder/failed.jsonl").unwrap_err();
    assert!(report.contains("No response") && report.contains("could not be saved"), "{report}");
}

#[test]
fn the_manual_quotes_the_first_failure() {
    let (report, _) = failure(Step::Vote, |_, _| None).unwrap();
    for line in report.lines().filter(|line| *line != "FILE") {
        assert!(include_str!("../../../../web/docs/rust-lab.md").contains(line), "{report}");
    }
}

#[test]
fn the_guide_lists_the_titles_of_the_lab() {
    let titles =
        include_str!("../rule.rs").lines().filter_map(|line| line.split_once("=> \"")?.1.strip_suffix("\","));
    let titles = Vec::from_iter(titles);

    assert!(titles.contains(&"Vote changed"));
    for title in titles {
        assert!(
            include_str!("../../../../web/docs/rust-lab-checks.md").contains(&format!("| {title} ")),
            "{title}"
        );
    }
}

#[test]
fn after_a_failure_the_later_steps_of_that_replica_fail_without_running() {
    let (mine, other) = (TypeId::of::<u8>(), TypeId::of::<u16>());
    assert_eq!(order::in_turn(mine, Step::Vote, &|| Ok(())), Ok(()));
    assert_eq!(
        order::in_turn(mine, Step::Append, &|| Err("report".into())),
        Err(NotPassed::Report("report".into()))
    );

    let has_run = std::cell::Cell::new(false);
    for step in [Step::Election, Step::Cluster] {
        let result = order::in_turn(mine, step, &|| {
            has_run.set(true);
            Ok(())
        });
        assert_eq!(result, Err(NotPassed::After(Step::Append)));
    }
    assert!(!has_run.get());
    assert_eq!(order::in_turn(other, Step::Cluster, &|| Ok(())), Ok(()));
}
