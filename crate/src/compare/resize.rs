//! Changes the number of replicas or clients.

use crate::json::{BadInput, Json, JsonCursor};
use crate::raft::{NodeId, NodeSet};
use crate::scenario::{MAX_REPLICAS, clients};

use super::json_path::{get, items, list_of, pairs, remove, renamed, replica_named, replicas_in, set, texts};
use super::source::Source;
use super::variation::json_number;

/// Sets the number of initial voters. Spares stay spares, and come last.
pub fn set_voters(source: &mut Source, value: &Json, notes: &mut Vec<String>) -> Result<(), BadInput> {
    let spares = NodeSet::first(source.names.len() as u8).without(source.voters);
    let max = u64::from(MAX_REPLICAS) - spares.len() as u64;
    let count = JsonCursor::root(value, "vary").whole(1, max)? as u8;

    let mut regions: Vec<(String, Json)> = pairs(source.file.get("regions")).to_vec();
    let voters_in =
        |members: &Json| replicas_in(members).into_iter().collect::<NodeSet>().within(source.voters);
    let mut groups: Vec<NodeSet> = regions.iter().map(|(_, members)| voters_in(members)).collect();

    // The largest region shrinks first, so that 2+2+1 becomes 1+1+1.
    let mut kept = source.voters;
    while kept.len() > count.into() {
        let largest = groups.iter().map(|group| group.within(kept)).max_by_key(|group| group.len());
        let last = largest.and_then(|group| group.iter().last()).or(kept.iter().last());
        kept = kept.without(last.into_iter().collect());
    }

    source.names.fill(None);
    for (old, new) in kept.iter().zip(0..).chain(spares.iter().zip(count..)) {
        source.names[old.index()] = Some(NodeId(new));
    }
    let names = source.names.clone();
    let rename = |json: &Json| renamed(json, &mut |id| *names.get(id.index())?);

    for (group, (_, members)) in groups.iter_mut().zip(&mut regions) {
        *group = group.iter().filter_map(|id| names[id.index()]).collect();
        *members = Json::List(items(Some(members)).iter().filter_map(rename).collect());
    }
    for added in kept.len() as u8..count {
        add_to_smallest(NodeId(added), &mut groups, &mut regions);
    }

    if !regions.is_empty() {
        let sizes: Vec<String> = groups.iter().map(|group| group.len().to_string()).collect();
        notes.push(format!("{count} replicas are placed as {}.", sizes.join("+")));
        set(&mut source.file, &["regions"], Json::Object(regions));
    }

    rename_in_settings(&mut source.file, &rename, notes);
    for step in source.steps.iter_mut().filter(|step| !step.is_by_role) {
        match rename(&step.action) {
            Some(action) => step.action = action,
            None => step.is_by_role = true,
        }
    }

    set(&mut source.file, &["replicas"], json_number(f64::from(count) + spares.len() as f64));
    set(&mut source.file, &["voters"], if spares.is_empty() { Json::Null } else { value.clone() });
    Ok(())
}

/// A region that holds only clients gets no replica.
fn add_to_smallest(id: NodeId, voters: &mut [NodeSet], regions: &mut [(String, Json)]) {
    let with_voters = voters.iter_mut().zip(regions).filter(|(group, _)| !group.is_empty());

    if let Some((group, (_, Json::List(members)))) = with_voters.min_by_key(|(group, _)| group.len()) {
        group.insert(id);
        members.push(Json::Text(id.to_string()));
    }
}

/// Renames the replicas that have settings of their own, and drops the settings of those that are gone.
fn rename_in_settings(file: &mut Json, rename: &dyn Fn(&Json) -> Option<Json>, notes: &mut Vec<String>) {
    let mut rename = |json: &Json| {
        let changed = rename(json);
        if changed.is_none() {
            notes.push(
                "A smaller cluster goes without the links and settings of the replicas that it lacks.".into(),
            );
        }
        changed
    };

    for path in [&["links"][..], &["first_leader"], &["election_timeout_ms_of"], &["disk", "sync_ms_of"]] {
        let changed = match get(file, path) {
            None => continue,
            Some(Json::List(links)) => Some(Json::List(links.iter().filter_map(&mut rename).collect())),
            Some(Json::Object(all)) => {
                let each = all.iter().filter_map(|pair| rename(&Json::Object(vec![pair.clone()])));
                Some(Json::Object(each.flat_map(|one| pairs(Some(&one)).to_vec()).collect()))
            }
            Some(name) => rename(name),
        };

        remove(file, path);
        if let Some(changed) = changed {
            set(file, path, changed);
        }
    }
}

pub fn set_clients(source: &mut Source, value: &Json) -> Result<(), BadInput> {
    let count = clients(JsonCursor::root(value, "vary"))?;
    set(&mut source.file, &["clients"], value.clone());

    let exists =
        |name: &&str| replica_named(name).is_some() || (1..=count).any(|nth| *name == format!("C{nth}"));
    for (region, members) in pairs(source.file.clone().get("regions")) {
        set(&mut source.file, &["regions", region], list_of(texts(Some(members)).into_iter().filter(exists)));
    }
    Ok(())
}
