//! Reads and writes regions and links. A scenario and the action `layout` have the same keys for them.

use crate::raft::Micros;

use super::limits::{self, ClusterSize};
use super::{Address, Layout, LinkSettings, Region, Site};
use crate::json::{BadInput, JsonCursor, Object, Record, list, millis, plain, shown, to_json};

const MAX_REGIONS: usize = 8;
const MAX_NAME_LENGTH: usize = 24;

/// The layout's keys in a file.
const KEYS: [&str; 3] = ["regions", "links", "election_timeout_ms_of"];

/// Reads the layout's keys of an object. Adds a warning if it had to choose someone's region.
pub(super) fn read(
    object: &mut Object<'_>,
    size: ClusterSize,
    warnings: &mut Vec<String>,
) -> Result<Layout, BadInput> {
    let [regions, links, timeouts] = KEYS.map(|key| object.get(key));
    let mut layout = Layout::default();

    if let Some(cursor) = regions {
        read_regions(cursor, size, &mut layout)?;
        warnings.extend(place_unlisted(&mut layout, size));
    }
    if let Some(cursor) = links {
        read_links(cursor, size, &mut layout)?;
    }
    if let Some(cursor) = timeouts {
        read_timeouts(cursor, size, &mut layout)?;
    }
    Ok(layout)
}

#[inline(never)]
fn read_regions(cursor: JsonCursor<'_>, size: ClusterSize, layout: &mut Layout) -> Result<(), BadInput> {
    for (name, members) in cursor.object()?.pairs() {
        let name = region_name(name, cursor)?;
        if layout.region_names().any(|other| other == name) {
            return Err(cursor.error(format!("the region {} appears twice", shown(&name))));
        }
        if layout.regions.len() == MAX_REGIONS {
            return Err(cursor.error(format!("too many regions: at most {MAX_REGIONS}")));
        }

        let mut region = Region { name, members: Vec::new(), is_isolated: false };
        for listed in members.items()? {
            let member = member(listed, size)?;
            if layout.region_of(member).is_some() || region.members.contains(&member) {
                return Err(listed.error(format!("{member} is listed twice")));
            }
            region.add(member);
        }
        layout.regions.push(region);
    }
    Ok(())
}

/// Puts each unlisted replica into the region with the fewest replicas, and each unlisted client into the first one.
/// Outside all regions, they would be close to everyone at once. Returns a warning that says who went where.
#[inline(never)]
fn place_unlisted(layout: &mut Layout, size: ClusterSize) -> Option<String> {
    let mut placed = Vec::new();
    for member in size.members() {
        if layout.region_of(member).is_some() {
            continue;
        }

        let region = match member {
            Address::Client(_) => layout.regions.first_mut()?,
            Address::Replica(_) => layout.regions.iter_mut().min_by_key(|region| {
                let replicas = region.members.iter().filter(|one| matches!(one, Address::Replica(_))).count();
                let has_only_clients = replicas == 0 && !region.members.is_empty();
                (has_only_clients, replicas)
            })?,
        };
        region.add(member);
        placed.push(format!("{member} in {}", region.name));
    }

    (!placed.is_empty())
        .then(|| format!("scenario.regions does not list everyone, so we put {}", placed.join(", ")))
}

#[inline(never)]
fn read_links(links: JsonCursor<'_>, size: ClusterSize, layout: &mut Layout) -> Result<(), BadInput> {
    for cursor in links.items()? {
        let mut object = cursor.object()?;
        let link = link(&mut object, size)?;
        object.finish()?;

        for end in &link.between {
            check_site(end, layout, cursor)?;
        }
        if layout.links.iter().any(|other| other.has_same_ends(&link)) {
            let [one, other] = &link.between;
            return Err(cursor.error(format!("{one} and {other} already have a link, for both directions")));
        }
        layout.links.push(link);
    }
    Ok(())
}

pub(super) fn link(object: &mut Object<'_>, size: ClusterSize) -> Result<LinkSettings, BadInput> {
    let ends = object.need("between")?;
    let [one, other] = ends.exactly("a list of two regions, replicas or clients")?;
    let between = [site(one, size)?, site(other, size)?];
    if between[0] == between[1] && between[0].region().is_none() {
        return Err(ends.refused("two different ends"));
    }

    let latency = object.read("latency_ms", limits::latency)?;
    Ok(LinkSettings { between, latency, loss: object.read("loss", limits::share)? })
}

#[inline(never)]
fn read_timeouts(timeouts: JsonCursor<'_>, size: ClusterSize, layout: &mut Layout) -> Result<(), BadInput> {
    for (name, range) in timeouts.object()?.pairs() {
        let site = refuse_client(site_named(name, timeouts, size)?, timeouts)?;
        check_site(&site, layout, timeouts)?;
        if layout.timeouts.iter().any(|(other, _)| *other == site) {
            return Err(timeouts.error(format!("{site} is listed twice")));
        }

        layout.timeouts.push((site, limits::election_timeout(range)?));
    }
    Ok(())
}

/// Checks a region's name. JavaScript would reorder keys that are numbers, so a name must not be one.
fn region_name(name: &str, place: JsonCursor<'_>) -> Result<String, BadInput> {
    let rule = if name.trim().is_empty() || name.chars().count() > MAX_NAME_LENGTH {
        format!("a name has 1 to {MAX_NAME_LENGTH} characters")
    } else if name.chars().any(char::is_control) {
        "a name has no control characters".into()
    } else if name.bytes().all(|byte| byte.is_ascii_digit()) {
        "a name is not only a number".into()
    } else if Address::named(name).is_some() || ["leader", "follower", "any"].contains(&name) {
        "that name means a replica or a client".into()
    } else {
        return Ok(name.into());
    };

    Err(place.error(format!("{} cannot be a region: {rule}", shown(&name))))
}

pub(super) fn region(cursor: JsonCursor<'_>) -> Result<String, BadInput> {
    region_name(cursor.text(usize::MAX)?, cursor)
}

/// A replica or a client.
pub(super) fn member(cursor: JsonCursor<'_>, size: ClusterSize) -> Result<Address, BadInput> {
    if cursor.word().is_some_and(|name| name.starts_with('C')) {
        size.client(cursor).map(Address::from)
    } else {
        size.replica(cursor).map(Address::from)
    }
}

fn site(cursor: JsonCursor<'_>, size: ClusterSize) -> Result<Site, BadInput> {
    site_named(cursor.text(usize::MAX)?, cursor, size)
}

fn site_named(name: &str, place: JsonCursor<'_>, size: ClusterSize) -> Result<Site, BadInput> {
    match Address::named(name) {
        None => region_name(name, place).map(Site::Region),
        Some(member) if size.members().any(|known| known == member) => Ok(Site::Member(member)),
        Some(member) => Err(place.error(format!("this cluster has no {member}"))),
    }
}

pub(super) fn region_or_replica(cursor: JsonCursor<'_>, size: ClusterSize) -> Result<Site, BadInput> {
    refuse_client(site(cursor, size)?, cursor)
}

fn refuse_client(site: Site, place: JsonCursor<'_>) -> Result<Site, BadInput> {
    if let Site::Member(Address::Client(client)) = site {
        return Err(place.error(format!("{client} is a client: expected a region or a replica")));
    }
    Ok(site)
}

/// Refuses a site that is an unknown region.
pub(super) fn check_site(site: &Site, layout: &Layout, place: JsonCursor<'_>) -> Result<(), BadInput> {
    let Some(name) = site.region() else { return Ok(()) };
    check_region(name, &layout.region_names().collect::<Vec<_>>()).map_err(|message| place.error(message))
}

pub(super) fn check_region(name: &str, known: &[&str]) -> Result<(), String> {
    if known.contains(&name) {
        return Ok(());
    }

    let known = if known.is_empty() { "it has none".into() } else { known.join(", ") };
    Err(format!("{} is not a region of this cluster: {known}", shown(&name)))
}

/// The layout's keys that are not empty, each with its JSON.
#[inline(never)]
pub(super) fn write(layout: &Layout) -> Vec<(&'static str, String)> {
    let regions = layout.regions.iter().map(|region| {
        let members: Vec<_> = region.members.iter().map(to_json).collect();
        format!("{}: {}", to_json(&region.name), list(&members))
    });
    let links = layout.links.iter().map(|link| {
        let mut record = Record::default();
        write_link(link, &mut record);
        record.close()
    });
    let timeouts = layout
        .timeouts
        .iter()
        .map(|(site, times)| format!("{}: {}", to_json(&site.to_string()), range(*times)));

    let object = |pairs: Vec<String>| format!("{{ {} }}", pairs.join(", "));
    let values = [
        (!layout.regions.is_empty()).then(|| object(regions.collect())),
        (!layout.links.is_empty()).then(|| list(&links.collect::<Vec<_>>())),
        (!layout.timeouts.is_empty()).then(|| object(timeouts.collect())),
    ];
    KEYS.into_iter().zip(values).filter_map(|(key, json)| Some((key, json?))).collect()
}

pub(super) fn write_link(link: &LinkSettings, record: &mut Record) {
    record.field("between", &list(&link.between.each_ref().map(|end| to_json(&end.to_string()))));
    if let Some(latency) = link.latency {
        record.field("latency_ms", &range(latency));
    }
    if let Some(loss) = link.loss {
        record.field("loss", &plain(loss));
    }
}

pub(super) fn range((min, max): (Micros, Micros)) -> String {
    list(&[millis(min), millis(max)])
}
