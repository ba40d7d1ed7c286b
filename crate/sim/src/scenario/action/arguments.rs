//! What the keys of actions can hold. `values.rs` writes these values.

use crate::json::{BadInput, GREATEST_INTEGER, JsonCursor, Object, Unit};
use crate::raft::{LogIndex, Micros, NodeId, NodeSet};
use crate::scenario::limits::{self, ClusterSize, LATEST};
use crate::scenario::{
    self, Address, ClientId, FaultTarget, GiveUpReason, Link, MessageId, ProgramEvent, Rate, layout_keys,
};

use super::values::{self, IfSet};

const LONGEST: Micros = Micros::from_millis(600_000);

/// A repeating fault waits at least this long, which bounds the work that one action can cause.
const SHORTEST_PERIOD: Micros = Micros::from_millis(10);

/// What a key holds.
pub(super) trait Argument {
    const NAMES_REPLICAS: bool;
    /// The keys of its JSON Schema.
    #[cfg(test)]
    const SCHEMA: &str;
    /// A valid value, in JSON.
    #[cfg(test)]
    const EXAMPLE: &str;
}

/// An argument that can be read without looking at other keys.
pub(super) trait Read {
    type Value;

    fn read(cursor: JsonCursor<'_>, size: ClusterSize) -> Result<Self::Value, BadInput>;
}

/// The keys of an action that is being read.
pub(super) struct Keys<'o, 'a> {
    pub object: &'o mut Object<'a>,
    pub size: ClusterSize,
}

impl Keys<'_, '_> {
    #[inline(never)]
    pub fn need<A: Read>(&mut self, key: &'static str) -> Result<A::Value, BadInput> {
        A::read(self.object.need(key)?, self.size)
    }

    #[inline(never)]
    pub fn optional<A: Read>(&mut self, key: &'static str) -> Result<Option<A::Value>, BadInput> {
        self.object.get(key).map(|cursor| A::read(cursor, self.size)).transpose()
    }
}

/// A row has an argument's name, its TypeScript type, its schema and an example. Then come its Rust type and its reader,
/// unless only a function in `read.rs` reads it.
macro_rules! arguments {
    (@is_given) => { false };
    (@is_given $word:ident) => { true };

    ($(
        $(#[doc = $about:literal])*
        $name:ident $(($names_replicas:ident))?: $typescript:expr, $schema:literal, $example:literal
        $(=> $type:ty = $read:expr)?;
    )+) => {
        $(
            $(#[doc = $about])*
            pub(super) enum $name {}

            impl Argument for $name {
                const NAMES_REPLICAS: bool = arguments!(@is_given $($names_replicas)?);
                #[cfg(test)]
                const SCHEMA: &str = $schema;
                #[cfg(test)]
                const EXAMPLE: &str = $example;
            }

            $(impl Read for $name {
                type Value = $type;

                fn read(cursor: JsonCursor<'_>, size: ClusterSize) -> Result<$type, BadInput> {
                    let read: fn(JsonCursor<'_>, ClusterSize) -> Result<$type, BadInput> = $read;
                    read(cursor, size)
                }
            })?
        )+

        /// An argument's TypeScript type. This is a macro because `concat!` takes no constants.
        macro_rules! typescript {
            $(($name) => { $typescript };)+
        }

        pub(super) use typescript;
    };
}

arguments! {
    Replica(names_replicas): "string", r##""$ref": "#/$defs/replica""##, r#""S1""#
        => NodeId = |cursor, size| size.replica(cursor);

    Replicas(names_replicas): "string[]", r##""$ref": "#/$defs/replicas""##, r#"["S1"]"#
        => NodeSet = |cursor, size| size.set(cursor);

    /// The groups of a partition.
    Groups(names_replicas): "string[][]",
        r##""type": "array", "minItems": 2, "items": { "$ref": "#/$defs/replicas" }"##, r#"[["S1"], ["S2"]]"#
        => Vec<Vec<NodeId>> = groups;

    /// Links, each from one replica to another.
    Links(names_replicas): "[string, string][]",
        r##""type": "array", "items": { "$ref": "#/$defs/replicas", "minItems": 2, "maxItems": 2 }"##,
        r#"[["S1", "S2"]]"#
        => Vec<Link> = links;

    Client: "string", r#""type": "string", "pattern": "^C[0-9]{1,2}$""#, r#""C1""#
        => ClientId = |cursor, size| size.client(cursor);

    /// A replica, or "leader".
    Target(names_replicas): "string",
        r##""anyOf": [{ "$ref": "#/$defs/replica" }, { "const": "leader" }]"##, r#""leader""#
        => scenario::Target = target;

    /// What a client asks for.
    Op: playground_raft::op_names_type!(), r##""$ref": "#/$defs/op""##, r#""compare_and_set""#;

    /// A key, a value or a command.
    Text: "string", r#""type": "string", "maxLength": 10000"#, r#""x""#
        => crate::kv::Text = |cursor, _| limits::stored(cursor);

    CallNumber: "number", r#""type": "integer", "minimum": 0"#, "2"
        => u32 = |cursor, _| Ok(cursor.whole(0, u32::MAX.into())? as u32);

    /// How a get is answered.
    Way: "ReadWay", r#""enum": ["log", "read_index", "lease"]"#, r#""lease""#;

    Message: "number", r#""type": "integer", "minimum": 0"#, "1"
        => MessageId = |cursor, _| cursor.whole(0, GREATEST_INTEGER).map(MessageId);

    /// A request's place in the clients' history.
    Request: "number", r#""type": "integer", "minimum": 0"#, "2"
        => usize = |cursor, _| Ok(cursor.whole(0, u32::MAX.into())? as usize);

    FaultNumber: "number", r#""type": "integer", "minimum": 1"#, "2"
        => u64 = |cursor, _| cursor.whole(1, GREATEST_INTEGER);

    Index: "number", r#""type": "number", "minimum": 1, "maximum": 9007199254740991"#, "2"
        => LogIndex = |cursor, _| cursor.whole(1, GREATEST_INTEGER).map(LogIndex);

    /// Microseconds here, and milliseconds in files. Negative means earlier.
    Delay: "number", r#""type": "number", "minimum": -1000000000, "maximum": 1000000000"#, "-1.5"
        => i64 = |cursor, _| cursor.micros(Unit::MS, -LATEST.0.cast_signed(), LATEST.0.cast_signed());

    Duration: "number", r#""type": "number", "minimum": 1, "maximum": 600000"#, "1"
        => Micros = |cursor, _| cursor.time(Unit::MS, Micros::from_millis(1), LONGEST);

    /// The time between two hits of a fault.
    Period: "number", r#""type": "number", "minimum": 10, "maximum": 600000"#, "10"
        => Micros = |cursor, _| cursor.time(Unit::MS, SHORTEST_PERIOD, LONGEST);

    /// How fast a clock runs.
    Speed: "number", r#""type": "number", "minimum": 0.1, "maximum": 10"#, "1.5" => Rate = speed;

    /// True or false, and always written.
    Switch: "boolean", r#""type": "boolean""#, "true" => bool = |cursor, _| cursor.flag();

    /// True or false, and written only if it is true.
    Flag: "boolean", r#""type": "boolean""#, "true" => IfSet = |cursor, _| cursor.flag().map(IfSet);

    Joining: "'voter' | 'learner'", r#""enum": ["voter", "learner"]"#, r#""learner""#
        => values::Joining = joining;

    /// A replica or a client.
    Member: "string", r##""$ref": "#/$defs/member""##, r#""C1""# => Address = layout_keys::member;

    Region: "string", r##""$ref": "#/$defs/site""##, r#""West""#
        => String = |cursor, _| layout_keys::region(cursor);

    /// A region or a replica.
    Site: "string", r##""$ref": "#/$defs/site""##, r#""West""#
        => scenario::Site = layout_keys::region_or_replica;

    /// The range of election timeouts.
    Timeouts: "[number, number]", r##""$ref": "#/$defs/tuning/raft/properties/election_timeout_ms""##, "[5, 6]"
        => (Micros, Micros) = |cursor, _| limits::election_timeout(cursor);

    /// Which replica a fault hits.
    Role: "string", r##""$ref": "#/$defs/target""##, r#""follower""# => FaultTarget = role;

    /// The ends of a link that flaps.
    Roles: "[string, string]",
        r##""type": "array", "items": { "$ref": "#/$defs/target" }, "minItems": 2, "maxItems": 2"##,
        r#"["any", "S2"]"#
        => [FaultTarget; 2] = roles;

    Reason: "'lost' | 'answer_lost' | 'late' | 'not_sent' | 'crash'",
        r#""enum": ["lost", "answer_lost", "late", "not_sent", "crash"]"#, r#""answer_lost""#
        => GiveUpReason = give_up_reason;

    Event: "'dies' | 'pauses' | 'is_cut_off'", r#""enum": ["dies", "pauses", "is_cut_off"]"#, r#""pauses""#
        => ProgramEvent = program_event;

    Kind: "InjectedFaultKind", r#""enum": ["crash", "isolate", "pause", "cut", "slow_disk"]"#, r#""slow_disk""#;
    Sync: "number", r##""$ref": "#/$defs/tuning/disk/properties/sync_ms""##, "40";

    Ends: "[string, string]", r##""$ref": "#/$defs/ends""##, r#"["West", "S2"]"#;
    Latency: "[number, number]", r##""$ref": "#/$defs/tuning/network/properties/latency_ms""##, "[0.5, 6]";
    Share: "number", r#""type": "number", "minimum": 0, "maximum": 1"#, "0.5";

    Regions: "Record<string, string[]>", r##""$ref": "#/properties/regions""##, r#"{ "West": ["S1", "S2", "C1"] }"#;
    LinkList: "LinkView[]", r##""$ref": "#/properties/links""##, r#"[{ "between": ["S1", "S2"], "loss": 1 }]"#;
    TimeoutsOf: "Record<string, [number, number]>",
        r##""$ref": "#/properties/election_timeout_ms_of""##, r#"{ "S1": [5, 6] }"#;

    RaftChanges: "Partial<RaftSettings>", r##""$ref": "#/$defs/tuning/raft""##, r#"{ "no_op": false }"#;
    NetworkChanges: "Partial<NetworkSettings>", r##""$ref": "#/$defs/tuning/network""##, r#"{ "loss": 0.5 }"#;
    DiskChanges: "Partial<DiskSettings>", r##""$ref": "#/$defs/tuning/disk""##, r#"{ "sync_ms": 4 }"#;
    ClientChanges: "Partial<ClientSettings>", r##""$ref": "#/$defs/tuning/asking""##, r#"{ "retry_ms": 4 }"#;
    WorkloadChanges: "Partial<WorkloadSettings>", r##""$ref": "#/$defs/tuning/workload""##, r#"{ "rate": 4 }"#;
}

fn groups(cursor: JsonCursor<'_>, size: ClusterSize) -> Result<Vec<Vec<NodeId>>, BadInput> {
    let mut placed = 0_u32;
    let mut groups = Vec::new();
    for list in cursor.items()? {
        let mut group = Vec::new();
        for member in list.items()? {
            let id = size.replica(member)?;
            if placed >> id.0 & 1 == 1 {
                return Err(member.error(format!("{id} is listed twice")));
            }
            placed |= 1 << id.0;
            group.push(id);
        }
        if group.is_empty() {
            return Err(list.refused("at least one replica"));
        }
        groups.push(group);
    }

    if groups.len() < 2 {
        return Err(cursor.refused("at least two groups"));
    }
    Ok(groups)
}

fn links(cursor: JsonCursor<'_>, size: ClusterSize) -> Result<Vec<Link>, BadInput> {
    let mut links = Vec::new();
    for link in cursor.items()? {
        let [from, to] = link.exactly("two replicas, from and to")?;
        let ends = (size.replica(from)?, size.replica(to)?);
        if ends.0 == ends.1 {
            return Err(link.refused("two different replicas"));
        }
        links.push(ends);
    }
    Ok(links)
}

fn target(cursor: JsonCursor<'_>, size: ClusterSize) -> Result<scenario::Target, BadInput> {
    if cursor.word() == Some("leader") {
        return Ok(scenario::Target::Leader);
    }

    let replica = size.replica(cursor).map_err(|bad| cursor.error(format!("{}, or \"leader\"", bad.message)));
    replica.map(scenario::Target::Replica)
}

fn speed(cursor: JsonCursor<'_>, _: ClusterSize) -> Result<Rate, BadInput> {
    let factor = cursor.number(0.1, 10.0)?;
    let rate = Rate::of_thousandths((factor * 1_000.0).round() as u32);
    if rate.factor() == factor { Ok(rate) } else { Err(cursor.refused("at most 3 decimals")) }
}

fn joining(cursor: JsonCursor<'_>, _: ClusterSize) -> Result<values::Joining, BadInput> {
    match cursor.word() {
        Some("voter") => Ok(values::Joining::Voter),
        Some("learner") => Ok(values::Joining::Learner),
        _ => Err(cursor.refused("voter or learner")),
    }
}

fn role(cursor: JsonCursor<'_>, size: ClusterSize) -> Result<FaultTarget, BadInput> {
    match cursor.word() {
        Some("leader") => Ok(FaultTarget::Leader),
        Some("follower") => Ok(FaultTarget::Follower),
        Some("any") => Ok(FaultTarget::Any),
        _ => size
            .replica(cursor)
            .map(FaultTarget::Replica)
            .map_err(|bad| cursor.error(format!("{}, or \"leader\", \"follower\" or \"any\"", bad.message))),
    }
}

fn roles(cursor: JsonCursor<'_>, size: ClusterSize) -> Result<[FaultTarget; 2], BadInput> {
    let [one, other] = cursor.exactly("a list of two replicas or roles")?;
    let ends = [role(one, size)?, role(other, size)?];

    let is_one_replica = matches!(ends[0], FaultTarget::Leader | FaultTarget::Replica(_));
    if is_one_replica && ends[0] == ends[1] {
        return Err(cursor.refused("two different ends"));
    }
    Ok(ends)
}

fn give_up_reason(cursor: JsonCursor<'_>, _: ClusterSize) -> Result<GiveUpReason, BadInput> {
    let named = GiveUpReason::ALL.into_iter().find(|reason| cursor.word() == Some(reason.name()));
    named.ok_or_else(|| cursor.refused("lost, answer_lost, late, not_sent or crash"))
}

fn program_event(cursor: JsonCursor<'_>, _: ClusterSize) -> Result<ProgramEvent, BadInput> {
    let named = ProgramEvent::ALL.into_iter().find(|event| cursor.word() == Some(event.name()));
    named.ok_or_else(|| cursor.refused("dies, pauses or is_cut_off"))
}
