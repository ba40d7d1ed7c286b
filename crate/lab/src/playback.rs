//! A run as a file that the page plays. `web/docs/playback.md` describes the format.

use playground_programs::engine::playback::ProgramEvent;
use serde_json::{Value, json};

use crate::Step;
use crate::evidence::Evidence;
use crate::example::Example;
use crate::recording::Recording;
use crate::search::Failure;

/// The file plays from its start.
pub(crate) fn of_example(step: Step, example: &Example) -> String {
    let recording = Recording::of(&example.run, None);
    let title = format!("Step {} passed: {}", step.number(), example.summary);
    text_of(&header(step, &title, &recording), &events(&recording))
}

/// The file opens at the call that the report shows.
pub(crate) fn of_failure(
    step: Step,
    failure: &Failure,
    recording: &Recording,
    evidence: &Evidence,
) -> String {
    let Failure { mistake, run } = failure;
    let Evidence { text, call: nth, before, after, heading, had, got, did } = evidence;
    let at = run.calls[*nth].at;

    let mut call = json!({ "at": at, "heading": heading, "had": had, "got": got, "did": did });
    if let Some(id) = recording.received_in(*nth) {
        call["message"] = id.into();
    }

    let mut header = header(step, &format!("Your Raft in step {}", step.number()), recording);
    header["opensAt"] = at.into();
    // Keys are written in alphabetical order, and this long value has to follow the key that names the format.
    header["rustLab"] = json!({
        "title": mistake.heading(),
        "text": text,
        "failsAt": mistake.at,
        "before": before,
        "after": after,
        "call": call,
    });

    let violation = ProgramEvent::Violation {
        at: mistake.at,
        name: mistake.heading(),
        members: Vec::from_iter(mistake.replica.clone()),
        text: text.clone(),
        place: None,
    };
    let mut events = events(recording);
    let earlier = events.partition_point(|event| event["at"].as_u64() <= Some(mistake.at));
    events.insert(earlier, json!(violation));

    text_of(&header, &events)
}

fn header(step: Step, title: &str, Recording { names, events, .. }: &Recording) -> Value {
    let has_asked = |client: &&String| {
        events.iter().any(|event| matches!(event, ProgramEvent::Send { from, .. } if from == *client))
    };
    let yours = if step.is_among_ours() { &names.replicas[..1] } else { &names.replicas[..] };

    json!({
        "raft_playground_playback": 1,
        "title": title,
        "members": names.replicas,
        "clients": Vec::from_iter(names.clients.iter().filter(has_asked)),
        "yours": yours,
    })
}

fn events(recording: &Recording) -> Vec<Value> {
    recording.events.iter().map(|event| json!(event)).collect()
}

fn text_of(header: &Value, events: &[Value]) -> String {
    [header].into_iter().chain(events).map(|line| line.to_string() + "\n").collect()
}
