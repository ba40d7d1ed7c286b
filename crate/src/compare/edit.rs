//! Gives the varied key one of its values.

use crate::json::{BadInput, Json, JsonCursor, Unit};
use crate::raft::Micros;

use super::json_path::{get, items, list_of, pairs, remove, replica_named, replicas_in, set, text, texts};
use super::rafts::RaftChoice;
use super::resize::{set_clients, set_voters};
use super::source::{MAX_TIME, ONE_MOMENT, Source};
use super::variation::refuse;
use super::words::time;

/// The objects of a file that hold settings.
pub const SECTIONS: [&str; 5] = ["raft", "network", "disk", "asking", "workload"];

/// Edits the source, and adds a note for whatever else had to change.
pub fn apply(source: &mut Source, key: &str, value: &Json, notes: &mut Vec<String>) -> Result<(), BadInput> {
    let (head, rest) = key.split_once('.').unwrap_or((key, ""));

    let needs_layout = ["replicas", "clients", "first_leader", "links", "election_timeout_ms_of", "regions"];
    if needs_layout.contains(&head)
        && let Some(at) = source.start_with_last_layout()
        && at >= ONE_MOMENT
    {
        notes.push(format!("The regions from {} apply from the start.", time(at)));
    }

    match (head, rest) {
        ("replicas", "") => set_voters(source, value, notes)?,
        ("clients", "") => set_clients(source, value)?,
        ("first_leader", "") => set_first_leader(source, value.clone(), notes),
        ("raft", "") => set_raft(source, value, notes)?,
        ("voters", "") => set(&mut source.file, &[head], value.clone()),
        ("actions", _) => set_in_action(source, rest, value)?,
        ("links", _) => set_in_link(source, rest, value, notes)?,
        ("regions", _) => set_region(source, rest, value)?,
        ("rules_off" | "defences_off", _) => set_listed(source, head, rest, value)?,
        ("election_timeout_ms_of", _) => {
            let of = name_for(source, rest, notes);
            source.steps.retain(|step| text(step.action.get("of")) != of);
            set(&mut source.file, &[head, &of], value.clone());
        }
        _ if SECTIONS.contains(&head) && !rest.is_empty() => set_setting(source, key, value, notes),
        _ => return Err(unknown_key(source, key)),
    }
    Ok(())
}

fn unknown_key(source: &Source, key: &str) -> BadInput {
    match SECTIONS.iter().find(|section| get(&source.file, &[section, key]).is_some()) {
        Some(section) => refuse(format!("{key} is not a key of the scenario. Did you mean {section}.{key}?")),
        None => refuse(format!(
            "{key} cannot vary. Expected replicas, clients, first_leader, a setting such as raft.heartbeat_ms, a link \
             such as links.S1-S2.loss, or an action such as actions.0"
        )),
    }
}

fn set_raft(source: &mut Source, name: &Json, notes: &mut Vec<String>) -> Result<(), BadInput> {
    let choice = RaftChoice::named(text(Some(name)))
        .ok_or_else(|| JsonCursor::root(name, "vary").refused("paper or etcd"))?;

    for (section, settings) in pairs(Some(&choice.settings())) {
        for (key, value) in pairs(Some(settings)) {
            set_setting(source, &format!("{section}.{key}"), value, notes);
        }
    }
    Ok(())
}

/// The value holds for the whole run, so later changes of the setting go.
fn set_setting(source: &mut Source, key: &str, value: &Json, notes: &mut Vec<String>) {
    let parts: Vec<String> = key.splitn(3, '.').map(|part| name_for(source, part, notes)).collect();
    let path: Vec<&str> = parts.iter().map(String::as_str).collect();
    set(&mut source.file, &path, value.clone());
    notes.extend(exceptions(source, key).map(Into::into));

    for step in source.steps.iter_mut().filter(|step| step.name() == "tune") {
        if remove(&mut step.action, &path) {
            notes.push(
                "The varied setting holds for the whole run, so its changes in mid-run are left out.".into(),
            );
        }

        // A new time for all disks resets those that had their own.
        if path[1] == "sync_ms_of" && get(&step.action, &["disk", "sync_ms"]).is_some() {
            set(&mut step.action, &path, value.clone());
            step.is_by_role = false;
        }
    }
    source.steps.retain(|step| step.name() != "tune" || pairs(Some(&step.action)).len() > 1);
}

/// Says where a common setting does not apply. Without that, a setting that is overridden would seem not to matter.
fn exceptions(source: &Source, key: &str) -> Option<&'static str> {
    let objects = || source.steps.iter().map(|step| &step.action).chain([&source.file]);
    let has = |key: &str| objects().any(|object| object.get(key).is_some());
    let link_has = |key: &str| {
        has(key)
            || objects().flat_map(|object| items(object.get("links"))).any(|link| link.get(key).is_some())
    };

    match key {
        "network.latency_ms" if link_has("latency_ms") => {
            Some("Links with their own latency keep it. To change one of those, vary that link.")
        }
        "network.loss" if link_has("loss") => {
            Some("Links with their own loss keep it. To change one of those, vary that link.")
        }
        "raft.election_timeout_ms" if has("election_timeout_ms_of") || has("range_ms") => {
            Some("Regions and replicas with their own election timeout keep it.")
        }
        _ => None,
    }
}

/// Settings belong to names. So for the words "leader" and "follower", all runs get the same first leader.
fn name_for(source: &mut Source, word: &str, notes: &mut Vec<String>) -> String {
    if word != "leader" && word != "follower" {
        return word.into();
    }

    let wanted = text(source.file.get("first_leader"));
    let in_region =
        get(&source.file, &["regions", wanted]).and_then(|members| replicas_in(members).first().copied());
    let leader = replica_named(wanted).or(in_region).or(source.voters.iter().next());
    let follower = source.voters.iter().find(|&id| Some(id) != leader);
    let (Some(leader), Some(follower)) = (leader, follower) else { return word.into() };

    source.assumed_leader = Some(leader);
    set_first_leader(source, Json::Text(leader.to_string()), notes);
    notes.push(format!(
        "{leader} starts the first election, so “leader” means {leader} and “follower” means {follower}."
    ));
    if word == "leader" { leader } else { follower }.to_string()
}

fn set_first_leader(source: &mut Source, site: Json, notes: &mut Vec<String>) {
    set(&mut source.file, &["first_leader"], site);

    let chooses_leader = |name: &str| name == "time_out" || name == "move_leader";
    let first = source.steps.iter().position(|step| !step.changes_layout() && step.name() != "tune");
    if let Some(nth) = first
        && chooses_leader(source.steps[nth].name())
        && source.steps[nth].leader.is_none()
    {
        let step = source.steps.remove(nth);
        notes.push(format!("The action at {} that chose the first leader is left out.", time(step.at)));
    }
}

/// `rest` is "2" for the third action itself, or "2.for_ms" for one of its keys.
fn set_in_action(source: &mut Source, rest: &str, value: &Json) -> Result<(), BadInput> {
    let path: Vec<&str> = rest.splitn(4, '.').collect();
    let Some(nth) = source.steps.iter().position(|step| path[0].parse() == Ok(step.index)) else {
        let count = source.steps.len();
        return Err(refuse(format!(
            "there is no action {}: the scenario has {count}, numbered from 0",
            path[0]
        )));
    };

    let index = source.steps[nth].index;
    let cursor = JsonCursor::root(value, "vary");
    match path[1..] {
        [] if cursor.flag()? => {}
        [] => drop(source.steps.remove(nth)),
        ["at_ms"] => {
            source.steps[nth].at = cursor.time(Unit::MS, Micros::ZERO, MAX_TIME)?;
            source.steps.sort_by_key(|step| step.at);
        }
        _ => {
            let step = &mut source.steps[nth];
            let named = replicas_in(&step.action);
            set(&mut step.action, &path[1..], value.clone());
            step.is_by_role &= replicas_in(value).is_empty() && replicas_in(&step.action) == named;
        }
    }

    if path.len() > 1
        && let Some(name) = source.missing_regions().get(&index)
    {
        return Err(refuse(format!("there is no region {name} at the time of action {index}")));
    }
    Ok(())
}

/// `rest` is "West-East.latency_ms".
fn set_in_link(
    source: &mut Source,
    rest: &str,
    value: &Json,
    notes: &mut Vec<String>,
) -> Result<(), BadInput> {
    let malformed = || refuse("expected a link's two ends and its key, such as links.S1-S2.latency_ms");
    let (ends, key) = rest.rsplit_once('.').ok_or_else(malformed)?;

    // A region's own name may have a hyphen.
    let regions = source.regions();
    let splits = || ends.match_indices('-').map(|(at, _)| (&ends[..at], &ends[at + 1..]));
    let is_end = |end: &str| regions.contains(&end) || !end.contains('-');
    let (one, other) = splits().find(|(one, other)| is_end(one) && is_end(other)).ok_or_else(malformed)?;
    let ends = [name_for(source, one, notes), name_for(source, other, notes)];

    let mut links = items(source.file.get("links")).to_vec();
    if !links.iter().any(|link| connects(link, &ends[0], &ends[1])) {
        links.push(Json::Object(vec![("between".into(), list_of(&ends))]));
    }

    let changes = source.steps.iter_mut().filter(|step| step.name() == "link");
    let changes = changes.filter(|step| connects(&step.action, &ends[0], &ends[1]));
    for step in changes {
        set(&mut step.action, &[key], value.clone());
        step.is_by_role = false;
    }
    for link in links.iter_mut().filter(|link| connects(link, &ends[0], &ends[1])) {
        set(link, &[key], value.clone());
    }

    set(&mut source.file, &["links"], Json::List(links));
    Ok(())
}

fn connects(link: &Json, one: &str, other: &str) -> bool {
    let ends = texts(link.get("between"));
    ends == [one, other] || ends == [other, one]
}

/// Puts a replica or a client into a region.
fn set_region(source: &mut Source, member: &str, region: &Json) -> Result<(), BadInput> {
    let wanted = text(Some(region));
    if !source.regions().contains(&wanted) {
        return Err(JsonCursor::root(region, "vary").refused("one of the scenario's regions"));
    }

    for (name, members) in pairs(source.file.clone().get("regions")) {
        let mut members = texts(Some(members));
        members.retain(|known| *known != member);
        if name == wanted {
            members.push(member);
        }
        set(&mut source.file, &["regions", name], list_of(members));
    }

    source.steps.retain(|step| text(step.action.get("member")) != member);
    Ok(())
}

/// Says whether a rule or a defense is in the list of those that are off.
fn set_listed(source: &mut Source, list: &str, name: &str, value: &Json) -> Result<(), BadInput> {
    let (Json::Flag(is_listed), false) = (value, name.is_empty()) else {
        return Err(refuse(format!("expected {list}.NAME=no,yes")));
    };

    let mut names = texts(source.file.get(list));
    names.retain(|known| *known != name);
    if *is_listed {
        names.push(name);
    }

    let names = list_of(names);
    set(&mut source.file, &[list], names);
    Ok(())
}
