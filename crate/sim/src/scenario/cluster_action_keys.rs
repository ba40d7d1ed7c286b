//! Reads and writes a [`ClusterAction`]. `cluster_reference.rs` describes each one for the manual and the schema.

use crate::raft::Micros;

use super::arguments::Keys;
use super::read_limits::{self as limits, Cast, GREATEST_INTEGER};
use super::write::{Record, list, millis};
use super::{
    BadInput, ClusterAction, FaultKind, FaultTarget, Flap, GiveUpReason, Item, Object, ProgramEvent,
    RandomFaults, RoleFault, RollingRestart, Unit, layout_keys, written,
};

const SECOND: Micros = Micros(1_000_000);
const LONGEST: Micros = Micros(600 * SECOND.0);

/// A repeating fault waits at least this long, which bounds the work that one action can cause.
const SHORTEST_PERIOD: Micros = Micros(10_000);

impl ClusterAction {
    /// The names in files.
    pub const NAMES: &[&str] = &[
        "layout",
        "move",
        "link",
        "election_timeout",
        "isolate_region",
        "crash_region",
        "restore_region",
        "move_leader",
        "fault",
        "flap",
        "rolling_restart",
        "random_faults",
        "stop_faults",
        "give_up",
        "postpone",
        "program",
    ];

    /// Its name in files.
    #[must_use]
    pub const fn name(&self) -> &'static str {
        match self {
            Self::Layout(_) => "layout",
            Self::Move(..) => "move",
            Self::Link(_) => "link",
            Self::ElectionTimeout(..) => "election_timeout",
            Self::IsolateRegion(_) => "isolate_region",
            Self::CrashRegion(_) => "crash_region",
            Self::RestoreRegion(_) => "restore_region",
            Self::MoveLeader(_) => "move_leader",
            Self::Fault(_) => "fault",
            Self::Flap(_) => "flap",
            Self::RollingRestart(_) => "rolling_restart",
            Self::RandomFaults(_) => "random_faults",
            Self::StopFaults(_) => "stop_faults",
            Self::GiveUp { .. } => "give_up",
            Self::Postpone(..) => "postpone",
            Self::Program(..) => "program",
        }
    }

    /// Reads the action of this name, if there is one.
    #[inline(never)]
    pub(super) fn read(name: &str, keys: &mut Keys<'_, '_>) -> Result<Option<Self>, BadInput> {
        let (object, cast) = (&mut *keys.object, keys.cast);

        Ok(Some(match name {
            "layout" => Self::Layout(layout_keys::read(object, cast, &mut Vec::new())?),
            "move" => Self::Move(
                layout_keys::member(object.need("member")?, cast)?,
                layout_keys::region(object.need("to")?)?,
            ),
            "link" => Self::Link(layout_keys::link(object, cast)?),
            "election_timeout" => Self::ElectionTimeout(
                layout_keys::region_or_replica(object.need("of")?, cast)?,
                object.read("range_ms", limits::election_timeout)?,
            ),
            "isolate_region" => Self::IsolateRegion(layout_keys::region(object.need("region")?)?),
            "crash_region" => Self::CrashRegion(layout_keys::region(object.need("region")?)?),
            "restore_region" => Self::RestoreRegion(layout_keys::region(object.need("region")?)?),
            "move_leader" => Self::MoveLeader(layout_keys::region_or_replica(object.need("to")?, cast)?),
            "fault" => Self::Fault(role_fault(object, cast)?),
            "flap" => Self::Flap(flap(object, cast)?),
            "rolling_restart" => Self::RollingRestart(RollingRestart {
                transfer: object.read("transfer", Item::flag)?.unwrap_or(false),
                down: object.read("down_ms", duration)?.unwrap_or(Micros::from_millis(500)),
                up: object.read("up_ms", period)?.unwrap_or(SECOND),
                repeat: object.read("repeat", Item::flag)?.unwrap_or(false),
            }),
            "random_faults" => Self::RandomFaults(RandomFaults {
                every: object.read("every_ms", period)?.unwrap_or(Micros::from_millis(2_000)),
                lasts: object.read("for_ms", duration)?.unwrap_or(SECOND),
            }),
            "stop_faults" => Self::StopFaults(object.read("id", |item| item.whole(1, GREATEST_INTEGER))?),
            "give_up" => Self::GiveUp {
                request: request(object)?,
                reason: give_up_reason(object.need("reason")?)?,
                after: object.read("after_ms", duration)?,
            },
            "postpone" => Self::Postpone(request(object)?, duration(object.need("by_ms")?)?),
            "program" => Self::Program(
                cast.client(object.need("client")?)?,
                program_event(object.need("event")?)?,
                object.read("for_ms", duration)?,
            ),
            _ => return Ok(None),
        }))
    }

    /// The action in the form that [`Timed::read`](super::Timed::read) accepts.
    #[must_use]
    pub fn write(&self) -> String {
        let mut record = Record::default();
        self.write_keys(&mut record);
        record.close()
    }

    #[inline(never)]
    pub(super) fn write_keys(&self, record: &mut Record) {
        record.text("do", self.name());

        match self {
            Self::Layout(layout) => {
                for (key, json) in layout_keys::write(layout) {
                    record.field(key, &json);
                }
            }
            Self::Move(member, to) => {
                record.text("member", &member.to_string());
                record.text("to", to);
            }
            Self::Link(link) => layout_keys::write_link(link, record),
            Self::ElectionTimeout(site, range) => {
                record.text("of", &site.to_string());
                if let Some(range) = range {
                    record.field("range_ms", &layout_keys::range(*range));
                }
            }
            Self::IsolateRegion(name) | Self::CrashRegion(name) | Self::RestoreRegion(name) => {
                record.text("region", name);
            }
            Self::MoveLeader(site) => record.text("to", &site.to_string()),
            Self::Fault(fault) => write_role_fault(fault, record),
            Self::Flap(flap) => {
                record.field("between", &list(&flap.between.map(|end| written(&target_name(end)))));
                record.field("down_ms", &millis(flap.down));
                record.field("up_ms", &millis(flap.up));
            }
            Self::RollingRestart(restart) => {
                record.field("transfer", &restart.transfer);
                record.field("down_ms", &millis(restart.down));
                record.field("up_ms", &millis(restart.up));
                record.field("repeat", &restart.repeat);
            }
            Self::RandomFaults(faults) => {
                record.field("every_ms", &millis(faults.every));
                record.field("for_ms", &millis(faults.lasts));
            }
            Self::StopFaults(Some(id)) => record.field("id", id),
            Self::StopFaults(None) => {}
            Self::GiveUp { request, reason, after } => {
                record.field("request", &(*request as u64));
                record.text("reason", reason.name());
                if let Some(after) = after {
                    record.field("after_ms", &millis(*after));
                }
            }
            Self::Postpone(request, by) => {
                record.field("request", &(*request as u64));
                record.field("by_ms", &millis(*by));
            }
            Self::Program(client, event, lasts) => {
                record.text("client", &client.to_string());
                record.text("event", event.name());
                if let Some(lasts) = lasts {
                    record.field("for_ms", &millis(*lasts));
                }
            }
        }
    }
}

fn duration(item: Item<'_>) -> Result<Micros, BadInput> {
    item.time(Unit::MS, Micros::from_millis(1), LONGEST)
}

fn period(item: Item<'_>) -> Result<Micros, BadInput> {
    item.time(Unit::MS, SHORTEST_PERIOD, LONGEST)
}

fn request(object: &mut Object<'_>) -> Result<usize, BadInput> {
    Ok(object.need("request")?.whole(0, u32::MAX.into())? as usize)
}

fn give_up_reason(item: Item<'_>) -> Result<GiveUpReason, BadInput> {
    let named = GiveUpReason::ALL.into_iter().find(|reason| item.word() == Some(reason.name()));
    named.ok_or_else(|| item.refused("lost, answer_lost, late, not_sent or crash"))
}

fn program_event(item: Item<'_>) -> Result<ProgramEvent, BadInput> {
    let named = ProgramEvent::ALL.into_iter().find(|event| item.word() == Some(event.name()));
    named.ok_or_else(|| item.refused("dies, pauses or is_cut_off"))
}

fn role_fault(object: &mut Object<'_>, cast: Cast) -> Result<RoleFault, BadInput> {
    let name = object.need("kind")?;
    let kind = match name.word() {
        Some("crash") => FaultKind::Crash,
        Some("isolate") => FaultKind::Isolate,
        Some("pause") => FaultKind::Pause,
        Some("cut") => FaultKind::Cut,
        Some("slow_disk") => FaultKind::SlowDisk(limits::sync(object.need("sync_ms")?)?),
        _ => return Err(name.refused("crash, isolate, pause, cut or slow_disk")),
    };

    Ok(RoleFault {
        kind,
        target: target(object.need("target")?, cast)?,
        lasts: object.read("for_ms", duration)?,
        every: object.read("every_ms", period)?,
        within: object.read("within_ms", duration)?,
    })
}

fn write_role_fault(fault: &RoleFault, record: &mut Record) {
    let (kind, sync) = match fault.kind {
        FaultKind::Crash => ("crash", None),
        FaultKind::Isolate => ("isolate", None),
        FaultKind::Pause => ("pause", None),
        FaultKind::Cut => ("cut", None),
        FaultKind::SlowDisk(sync) => ("slow_disk", Some(sync)),
    };
    record.text("kind", kind);
    record.text("target", &target_name(fault.target));

    let times =
        [("sync_ms", sync), ("for_ms", fault.lasts), ("every_ms", fault.every), ("within_ms", fault.within)];
    for (key, time) in times {
        if let Some(time) = time {
            record.field(key, &millis(time));
        }
    }
}

fn flap(object: &mut Object<'_>, cast: Cast) -> Result<Flap, BadInput> {
    let mut between = [FaultTarget::Leader, FaultTarget::Follower];
    if let Some(ends) = object.get("between") {
        let [one, other] = ends.exactly("a list of two replicas or roles")?;
        between = [target(one, cast)?, target(other, cast)?];

        let is_one_replica = matches!(between[0], FaultTarget::Leader | FaultTarget::Replica(_));
        if is_one_replica && between[0] == between[1] {
            return Err(ends.refused("two different ends"));
        }
    }

    let down = object.read("down_ms", duration)?.unwrap_or(SECOND);
    let up = object.read("up_ms", period)?.unwrap_or(SECOND);
    Ok(Flap { between, down, up })
}

fn target(item: Item<'_>, cast: Cast) -> Result<FaultTarget, BadInput> {
    match item.word() {
        Some("leader") => Ok(FaultTarget::Leader),
        Some("follower") => Ok(FaultTarget::Follower),
        Some("any") => Ok(FaultTarget::Any),
        _ => cast.replica(item).map(FaultTarget::Replica).map_err(|bad| {
            item.complaint(format!("{}, or \"leader\", \"follower\" or \"any\"", bad.message))
        }),
    }
}

fn target_name(target: FaultTarget) -> String {
    match target {
        FaultTarget::Leader => "leader".into(),
        FaultTarget::Follower => "follower".into(),
        FaultTarget::Any => "any".into(),
        FaultTarget::Replica(id) => id.to_string(),
    }
}
