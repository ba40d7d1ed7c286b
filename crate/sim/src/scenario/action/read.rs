//! Reads an action from JSON. Most readers follow from `declarations.rs`, and here are those that it names with
//! `read_by`.

use crate::json::{BadInput, Json, JsonCursor, Object};
use crate::kv::Op;
use crate::raft::{NodeId, NodeSet};
use crate::scenario::limits::{self, ClusterSize};
use crate::scenario::settings::{COUNT, Kind, ROWS, Row, can_change, of_section};
use crate::scenario::{
    ClientId, FaultKind, Layout, LinkSettings, Rate, RoleFault, SettingsChange, layout_keys,
};

use super::arguments::{self, Client, Delay, Duration, Keys, Period, Replica, Replicas, Role, Speed};
use super::values::Asked;
use super::{ACTIONS, Action, Cs3700Event, Target};

/// Reads an action that happens now, for a cluster with this many replicas and clients.
///
/// # Errors
/// What is wrong with it, and where.
pub fn read_action(text: &str, replicas: u8, clients: u8) -> Result<Action, BadInput> {
    Action::from_json(&Json::parse(text)?, ClusterSize { replicas, clients })
}

impl Action {
    /// Like [`read_action`], from parsed JSON.
    pub fn from_json(json: &Json, size: ClusterSize) -> Result<Self, BadInput> {
        let mut object = JsonCursor::root(json, "action").object()?;
        let action = action(&mut object, size)?;
        object.finish()?;
        Ok(action)
    }
}

/// Reads the keys of an action, except for its time.
pub(in crate::scenario) fn action(object: &mut Object<'_>, size: ClusterSize) -> Result<Action, BadInput> {
    let name = object.need("do")?;
    let action = Action::read(name.word().unwrap_or_default(), &mut Keys { object, size })?;
    action.ok_or_else(|| unknown_action(name))
}

/// Not inlined, so that a first visit does not load the list of actions.
#[inline(never)]
fn unknown_action(name: JsonCursor<'_>) -> BadInput {
    let names: Vec<_> = ACTIONS.iter().map(|action| action.name).collect();
    name.refused(&one_of(&names))
}

/// "get, put or delete".
fn one_of(names: &[&str]) -> String {
    let (last, others) = names.split_last().expect("there are names");
    format!("{} or {last}", others.join(", "))
}

pub(super) fn replace(keys: &mut Keys<'_, '_>) -> Result<(NodeId, NodeId, Option<NodeId>), BadInput> {
    let (old, new) = (keys.need::<Replica>("replica")?, keys.need::<Replica>("by")?);
    if old == new {
        return Err(keys.object.need("by")?.refused("another replica"));
    }
    Ok((old, new, keys.optional::<Replica>("ask")?))
}

pub(super) fn configure(keys: &mut Keys<'_, '_>) -> Result<(NodeSet, NodeSet, Option<NodeId>), BadInput> {
    let voters = keys.need::<Replicas>("voters")?;
    if voters.is_empty() {
        return Err(keys.object.need("voters")?.refused("at least one replica"));
    }
    let learners = keys.optional::<Replicas>("learners")?.unwrap_or_default();
    if !learners.within(voters).is_empty() {
        return Err(keys.object.need("learners")?.refused("replicas that are not among the voters"));
    }
    Ok((voters, learners, keys.optional::<Replica>("ask")?))
}

pub(super) fn clock(keys: &mut Keys<'_, '_>) -> Result<(NodeId, Option<Rate>, Option<i64>), BadInput> {
    let (rate, jump) = (keys.optional::<Speed>("rate")?, keys.optional::<Delay>("jump_ms")?);
    if rate.is_none() && jump.is_none() {
        return Err(keys.object.need("do")?.error("\"clock\" needs \"rate\" or \"jump_ms\"".into()));
    }
    Ok((keys.need::<Replica>("replica")?, rate, jump))
}

pub(super) fn layout(keys: &mut Keys<'_, '_>) -> Result<(Layout,), BadInput> {
    Ok((layout_keys::read(keys.object, keys.size, &mut Vec::new())?,))
}

pub(super) fn link(keys: &mut Keys<'_, '_>) -> Result<(LinkSettings,), BadInput> {
    Ok((layout_keys::link(keys.object, keys.size)?,))
}

pub(super) fn fault(keys: &mut Keys<'_, '_>) -> Result<(RoleFault,), BadInput> {
    let name = keys.object.need("kind")?;
    let kind = match name.word() {
        Some("crash") => FaultKind::Crash,
        Some("isolate") => FaultKind::Isolate,
        Some("pause") => FaultKind::Pause,
        Some("cut") => FaultKind::Cut,
        Some("slow_disk") => FaultKind::SlowDisk(limits::sync(keys.object.need("sync_ms")?)?),
        _ => return Err(name.refused("crash, isolate, pause, cut or slow_disk")),
    };

    Ok((RoleFault {
        kind,
        target: keys.need::<Role>("target")?,
        lasts: keys.optional::<Duration>("for_ms")?,
        every: keys.optional::<Period>("every_ms")?,
        within: keys.optional::<Duration>("within_ms")?,
    },))
}

/// An event of the CS 3700 test files by its name there.
#[must_use]
pub fn cs3700_event(name: &str) -> Option<Cs3700Event> {
    use Cs3700Event::{KillLeader, KillNonLeader, PartEasy, PartEnd, PartHard};
    [KillLeader, KillNonLeader, PartEasy, PartHard, PartEnd]
        .into_iter()
        .find(|&event| cs3700_event_name(event) == name)
}

/// The name that the CS 3700 test files give an event.
#[must_use]
pub fn cs3700_event_name(event: Cs3700Event) -> &'static str {
    Action::Cs3700(event).name()
}

pub(super) fn request(keys: &mut Keys<'_, '_>) -> Result<(ClientId, Target, Asked), BadInput> {
    let (client, to) = (keys.need::<Client>("client")?, keys.need::<arguments::Target>("to")?);
    let object = &mut *keys.object;
    let what = object.need("op")?;
    let op = op(what, object)?.ok_or_else(|| what.refused(&one_of(Op::NAMES)))?;
    let way = if let Op::Get { .. } = op { object.read("read", limits::reads)? } else { None };
    Ok((client, to, Asked(op, way)))
}

/// The operation of this name, if there is one, with its texts.
///
/// # Errors
/// If a key or value is missing, or the store would not accept it.
pub fn op(what: JsonCursor<'_>, object: &mut Object<'_>) -> Result<Option<Op>, BadInput> {
    Op::from_name(what.word().unwrap_or_default(), |field| limits::stored(object.need(field)?))
}

pub(super) fn tune(Keys { object, size }: &mut Keys<'_, '_>) -> Result<(SettingsChange,), BadInput> {
    let (mut values, mut sync_of) = ([None; COUNT], Vec::new());
    for section in ["raft", "network", "asking", "disk", "workload"] {
        let Some(mut inner) = object.object(section)? else { continue };
        let mut settings: Vec<usize> = of_section(section).collect();
        // Error messages list a settings change's keys in this order.
        settings.sort_by_key(|&nth| if ROWS[nth].key == "pre_vote" { 2 } else { nth });
        for nth in settings {
            let Row { key, kind, .. } = ROWS[nth];
            if let Kind::Disks = kind {
                sync_of = limits::sync_of(&mut inner, *size, limits::sync_or_as_all)?;
            } else if let Some(cursor) = can_change(nth).then(|| inner.get(key)).flatten() {
                values[nth] = Some(kind.read(cursor)?);
            }
        }
        inner.finish()?;
    }
    Ok((SettingsChange { sync_of, ..values.into() },))
}
