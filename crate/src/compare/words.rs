//! Says in words what a comparison repeats.

pub use playground_sim::words::list as listed;
use std::collections::{BTreeMap, BTreeSet};

use crate::json::Json;
use crate::raft::{Micros, NodeId, NodeSet};
use crate::scenario::settings::{ROWS, WORDS};

use super::json_path::{items, pairs, replica_named, replicas_in, text, texts};
use super::roles::{Aspect, aspect_of};
use super::source::SourceStep;
use super::variation::shown;

/// "12,000"
pub fn count(number: u64) -> String {
    if number < 1_000 {
        number.to_string()
    } else {
        format!("{},{:03}", count(number / 1_000), number % 1_000)
    }
}

pub fn plural(number: usize, noun: &str) -> String {
    format!("{} {noun}{}", count(number as u64), if number == 1 { "" } else { "s" })
}

pub fn time(at: Micros) -> String {
    format!("{} ms", count((at.0 + 500) / 1_000))
}

/// The name of a setting, as a heading.
pub fn setting_label(section: &str, key: &str) -> &'static str {
    match key {
        // The panel's labels for these are half sentences, or it has none.
        "reads" => "Read mode",
        "sync_ms" => "Disk write time",
        "rate" => "Load",
        "retry_ms" => "Client retry timeout",
        "resend_ms" => "Resend interval",
        "resend_adapts" => "Adaptive resend interval",
        "sessions_kept" => "Max open sessions",
        _ => {
            let row = ROWS.iter().position(|row| row.section == section && row.key == key);
            row.map_or("Setting", |nth| WORDS[nth].label)
        }
    }
}

/// A sentence for each step, without its time and its period.
pub fn describe(steps: &[SourceStep]) -> Vec<String> {
    let mut earlier = BTreeMap::new();
    steps.iter().map(|step| sentence(step, &names_in(step, &mut earlier))).collect()
}

/// What each replica of an action stands for. `earlier` has the words for those that a repair may refer to.
fn names_in(step: &SourceStep, earlier: &mut BTreeMap<(Aspect, NodeId), String>) -> BTreeMap<NodeId, String> {
    let aspect = aspect_of(step);
    let has_followers = step.is_by_role && !step.has_regions && step.name() != "add";
    let mut names = BTreeMap::new();

    for id in replicas_in(&step.action) {
        let role = match step.leader {
            Some(leader) if step.is_by_role && leader == id => Some(("the", "leader")),
            Some(_) if has_followers && step.voters.contains(id) => Some(("a", "follower")),
            _ => None,
        };
        let mut name = role.map_or_else(|| id.to_string(), |(article, role)| format!("{article} {role}"));

        if let Some((aspect, continues)) = aspect {
            if let Some(known) = earlier.get(&(aspect, id)).filter(|_| continues) {
                name.clone_from(known);
            } else {
                let later = role.map(|(_, role)| format!("the {role} from {}", time(step.at)));
                earlier.insert((aspect, id), later.unwrap_or_else(|| id.to_string()));
            }
        }
        names.insert(id, name);
    }
    names
}

fn sentence(step: &SourceStep, names: &BTreeMap<NodeId, String>) -> String {
    let action = &step.action;
    let name = |word: &str| {
        replica_named(word).and_then(|id| names.get(&id).cloned()).unwrap_or_else(|| word.into())
    };
    let group = |json: &Json| group_of(replicas_in(json).iter().map(|id| names[id].clone()).collect());
    let who = name(text(action.get("replica")));

    match step.name() {
        "time_out" => format!("Fire the election timer of {who}"),
        "align_timers" => "Make all election timers fire together".into(),
        "spread_timers" => "Make the election timers fire in turn".into(),
        "partition" => {
            let groups: Vec<String> = items(action.get("groups")).iter().map(group).collect();
            format!("Separate {}", groups.join(" from "))
        }
        "heal" if names.is_empty() => "Heal all links".into(),
        "heal" => format!("Heal {}", links_in_words(action, names)),
        "cut" => format!("Cut {}", links_in_words(action, names)),
        "request" => format!("{} sends a {}", text(action.get("client")), text(action.get("op"))),
        "deliver" | "delay" | "drop" | "duplicate" => format!("{} one message", capitalized(step.name())),
        "transfer" => format!("Transfer leadership to {who}"),
        "compact" => format!("Compact the log of {who}"),
        "clock" => format!("Change the clock of {who}"),
        "backup" => format!("Back up the disk of {who}"),
        "wipe" | "corrupt" | "restore" => format!("{} the disk of {who}", capitalized(step.name())),
        "add" if text(action.get("as")) == "learner" => format!("Make {who} a learner"),
        "configure" => "Change the members".into(),
        "tune" => changed_settings(action, &name),
        "layout" if !pairs(action.get("regions")).is_empty() => new_regions(action),
        other => match step.on_cluster() {
            Some(action) => action.text().split(' ').map(name).collect::<Vec<_>>().join(" "),
            None => format!("{} {who}", capitalized(other)).trim_end().into(),
        },
    }
}

/// Names the two sides, if the action's links are exactly those between two groups.
fn links_in_words(action: &Json, names: &BTreeMap<NodeId, String>) -> String {
    let ends = |link: &Json| if let [from, to] = replicas_in(link)[..] { Some((from, to)) } else { None };
    let links: BTreeSet<(NodeId, NodeId)> = items(action.get("links")).iter().filter_map(ends).collect();
    let Some(&(sender, receiver)) = links.first() else { return "no links".into() };

    let near: NodeSet = links.iter().filter(|link| link.1 == receiver).map(|link| link.0).collect();
    let far: NodeSet = links.iter().filter(|link| link.0 == sender).map(|link| link.1).collect();
    let one_way: BTreeSet<_> = near.iter().flat_map(|from| far.iter().map(move |to| (from, to))).collect();
    let both_ways: BTreeSet<_> = one_way.iter().flat_map(|&(from, to)| [(from, to), (to, from)]).collect();
    let group = |side: NodeSet| group_of(side.iter().map(|id| names[&id].clone()).collect());

    if links == one_way {
        format!("only the direction from {} to {}", group(near), group(far))
    } else if links != both_ways {
        format!("{} among {}", plural(links.len(), "one-way link"), group(names.keys().copied().collect()))
    } else if links.len() == 2 {
        format!("the link between {} and {}", group(near), group(far))
    } else {
        format!("the links between {} on one side, and {} on the other", group(near), group(far))
    }
}

fn new_regions(action: &Json) -> String {
    let region = |(name, members): &(String, Json)| match texts(Some(members)).as_slice() {
        [] => format!("{name} (empty)"),
        members => format!("{name} ({})", members.join(", ")),
    };

    let regions: Vec<String> = pairs(action.get("regions")).iter().map(region).collect();
    format!("Set up {}", listed(&regions))
}

/// "the leader and 2 followers"
fn group_of(mut names: Vec<String>) -> String {
    let followers = names.iter().filter(|name| *name == "a follower").count();
    if followers > 1 {
        names.retain(|name| name != "a follower");
        names.push(plural(followers, "follower"));
    }
    listed(&names)
}

fn changed_settings(action: &Json, name: &dyn Fn(&str) -> String) -> String {
    let mut changes = Vec::new();

    for (section, settings) in pairs(Some(action)) {
        for (key, value) in pairs(Some(settings)) {
            if let Json::Object(disks) = value {
                let own =
                    |(id, time): &(String, Json)| format!("the disk of {} to {}", name(id), shown(key, time));
                changes.extend(disks.iter().map(own));
            } else {
                let value = shown(&format!("{section}.{key}"), value);
                changes.push(format!("{} to {value}", setting_label(section, key)));
            }
        }
    }
    format!("Set {}", listed(&changes))
}

fn capitalized(name: &str) -> String {
    let (first, rest) = name.split_at_checked(1).unwrap_or(("", name));
    first.to_ascii_uppercase() + &rest.replace('_', " ")
}
