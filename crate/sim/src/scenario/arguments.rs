//! The types that keys of actions hold: how each is read and written, and which replicas it names.

use crate::kv::Op;
use crate::raft::{LogIndex, Micros, NodeId, NodeSet, ReadWay};

use super::bad_input::BadInput;
use super::read_limits::{Cast, GREATEST_INTEGER, LATEST};
use super::read_object::{Item, Object, Unit, plain};
use super::write::{Record, list, millis, names, set, tuning_sections};
use super::{ClientId, Link, MessageId, Rate, Target, Tuning};

/// The keys of an action that is being read.
pub(crate) struct Keys<'o, 'a> {
    pub object: &'o mut Object<'a>,
    pub cast: Cast,
}

impl Keys<'_, '_> {
    #[inline(never)]
    pub fn need<T: Read>(&mut self, key: &'static str) -> Result<T, BadInput> {
        T::read(self.object.need(key)?, self.cast)
    }

    pub fn optional<T: Read + Default>(&mut self, key: &'static str) -> Result<T, BadInput> {
        self.object.get(key).map_or_else(|| Ok(T::default()), |item| T::read(item, self.cast))
    }
}

/// A value that can be read from a single key.
pub(crate) trait Read: Sized {
    fn read(item: Item<'_>, cast: Cast) -> Result<Self, BadInput>;
}

/// The value of a key.
pub(crate) trait Value {
    fn write(&self, key: &str, record: &mut Record);

    /// Adds the replicas that it names. Exercises use this to limit an action to some replicas.
    fn replicas(&self, _named: &mut Vec<NodeId>) {}
}

/// The values of an action: a tuple in the order of its keys.
pub(crate) trait Values {
    fn each(&self) -> Vec<&dyn Value>;
}

impl super::Action {
    /// The replicas that the action targets.
    pub fn replicas(&self) -> Vec<NodeId> {
        match self {
            Self::Host(id, _) => return vec![*id],
            // Such an action chooses its replicas during the run.
            Self::Cluster(_) => return Vec::new(),
            _ => {}
        }

        let (_, values) = self.arguments();
        let mut named = Vec::new();
        for value in values.each() {
            value.replicas(&mut named);
        }
        named
    }
}

macro_rules! tuples {
    ($(($($nth:tt $type:ident),*))+) => {$(
        impl<$($type: Value),*> Values for ($($type,)*) {
            fn each(&self) -> Vec<&dyn Value> {
                vec![$(&self.$nth),*]
            }
        }
    )+};
}

tuples! { () (0 A) (0 A, 1 B) (0 A, 1 B, 2 C) (0 A, 1 B, 2 C, 3 D) }

impl<T: Read> Read for Option<T> {
    fn read(item: Item<'_>, cast: Cast) -> Result<Self, BadInput> {
        T::read(item, cast).map(Some)
    }
}

impl<T: Value> Value for Option<T> {
    fn write(&self, key: &str, record: &mut Record) {
        if let Some(value) = self {
            value.write(key, record);
        }
    }

    fn replicas(&self, named: &mut Vec<NodeId>) {
        if let Some(value) = self {
            value.replicas(named);
        }
    }
}

impl Read for NodeId {
    fn read(item: Item<'_>, cast: Cast) -> Result<Self, BadInput> {
        cast.replica(item)
    }
}

impl Value for NodeId {
    fn write(&self, key: &str, record: &mut Record) {
        record.text(key, &self.to_string());
    }

    fn replicas(&self, named: &mut Vec<NodeId>) {
        named.push(*self);
    }
}

impl Read for NodeSet {
    fn read(item: Item<'_>, cast: Cast) -> Result<Self, BadInput> {
        cast.set(item)
    }
}

impl Value for NodeSet {
    fn write(&self, key: &str, record: &mut Record) {
        record.field(key, &set(*self));
    }

    fn replicas(&self, named: &mut Vec<NodeId>) {
        named.extend(self.iter());
        // Hand-ins are compared by this list, in which voters and learners are one set.
        named.sort_unstable();
    }
}

/// The groups of a partition.
impl Read for Vec<Vec<NodeId>> {
    fn read(item: Item<'_>, cast: Cast) -> Result<Self, BadInput> {
        let mut placed = 0_u32;
        let mut groups = Vec::new();
        for list in item.items()? {
            let mut group = Vec::new();
            for member in list.items()? {
                let id = cast.replica(member)?;
                if placed >> id.0 & 1 == 1 {
                    return Err(member.complaint(format!("{id} is listed twice")));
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
            return Err(item.refused("at least two groups"));
        }
        Ok(groups)
    }
}

impl Value for Vec<Vec<NodeId>> {
    fn write(&self, key: &str, record: &mut Record) {
        let groups: Vec<_> = self.iter().map(|group| list(&names(group))).collect();
        record.field(key, &list(&groups));
    }

    fn replicas(&self, named: &mut Vec<NodeId>) {
        named.extend(self.iter().flatten());
    }
}

impl Read for Vec<Link> {
    fn read(item: Item<'_>, cast: Cast) -> Result<Self, BadInput> {
        let mut links = Vec::new();
        for link in item.items()? {
            let [from, to] = link.exactly("two replicas, from and to")?;
            let ends = (cast.replica(from)?, cast.replica(to)?);
            if ends.0 == ends.1 {
                return Err(link.refused("two different replicas"));
            }
            links.push(ends);
        }
        Ok(links)
    }
}

impl Value for Vec<Link> {
    fn write(&self, key: &str, record: &mut Record) {
        let pairs: Vec<_> = self.iter().map(|&(from, to)| list(&names(&[from, to]))).collect();
        record.field(key, &list(&pairs));
    }

    fn replicas(&self, named: &mut Vec<NodeId>) {
        named.extend(self.iter().flat_map(|&(from, to)| [from, to]));
    }
}

impl Read for ClientId {
    fn read(item: Item<'_>, cast: Cast) -> Result<Self, BadInput> {
        cast.client(item)
    }
}

impl Value for ClientId {
    fn write(&self, key: &str, record: &mut Record) {
        record.text(key, &self.to_string());
    }
}

impl Read for Target {
    fn read(item: Item<'_>, cast: Cast) -> Result<Self, BadInput> {
        if item.word() == Some("leader") {
            return Ok(Self::Leader);
        }
        cast.replica(item)
            .map(Self::Replica)
            .map_err(|bad| item.complaint(format!("{}, or \"leader\"", bad.message)))
    }
}

impl Value for Target {
    fn write(&self, key: &str, record: &mut Record) {
        match self {
            Self::Leader => record.text(key, "leader"),
            Self::Replica(id) => id.write(key, record),
        }
    }

    fn replicas(&self, named: &mut Vec<NodeId>) {
        if let Self::Replica(id) = self {
            named.push(*id);
        }
    }
}

impl Read for MessageId {
    fn read(item: Item<'_>, _: Cast) -> Result<Self, BadInput> {
        item.whole(0, GREATEST_INTEGER).map(Self)
    }
}

impl Value for MessageId {
    fn write(&self, key: &str, record: &mut Record) {
        record.field(key, &self.0);
    }
}

/// A delay: microseconds here, milliseconds in files.
impl Read for i64 {
    fn read(item: Item<'_>, _: Cast) -> Result<Self, BadInput> {
        let furthest = LATEST.0.cast_signed();
        item.micros(Unit::MS, -furthest, furthest)
    }
}

impl Value for i64 {
    fn write(&self, key: &str, record: &mut Record) {
        let sign = if *self < 0 { "-" } else { "" };
        record.field(key, &format!("{sign}{}", millis(Micros(self.unsigned_abs()))));
    }
}

impl Read for LogIndex {
    fn read(item: Item<'_>, _: Cast) -> Result<Self, BadInput> {
        item.whole(1, GREATEST_INTEGER).map(Self)
    }
}

impl Value for LogIndex {
    fn write(&self, key: &str, record: &mut Record) {
        record.field(key, &self.0);
    }
}

impl Read for Rate {
    fn read(item: Item<'_>, _: Cast) -> Result<Self, BadInput> {
        let factor = item.number(0.1, 10.0)?;
        let rate = Self::of_thousandths((factor * 1_000.0).round() as u32);
        if rate.factor() == factor { Ok(rate) } else { Err(item.refused("at most 3 decimals")) }
    }
}

impl Value for Rate {
    fn write(&self, key: &str, record: &mut Record) {
        record.field(key, &plain(self.factor()));
    }
}

/// An optional flag, written only if it is set.
impl Read for bool {
    fn read(item: Item<'_>, _: Cast) -> Result<Self, BadInput> {
        item.flag()
    }
}

impl Value for bool {
    fn write(&self, key: &str, record: &mut Record) {
        if *self {
            record.field(key, self);
        }
    }
}

/// What a replica joins as.
#[derive(Default)]
pub(crate) enum Member {
    #[default]
    Voter,
    Learner,
}

impl Read for Member {
    fn read(item: Item<'_>, _: Cast) -> Result<Self, BadInput> {
        match item.word() {
            Some("voter") => Ok(Self::Voter),
            Some("learner") => Ok(Self::Learner),
            _ => Err(item.refused("voter or learner")),
        }
    }
}

impl Value for Member {
    fn write(&self, key: &str, record: &mut Record) {
        if let Self::Learner = self {
            record.text(key, "learner");
        }
    }
}

/// What a client asks for. It covers `op` and the keys that depend on it.
pub(crate) struct Asked(pub Op, pub Option<ReadWay>);

impl Value for Asked {
    fn write(&self, key: &str, record: &mut Record) {
        let Self(op, way) = self;
        record.text(key, op.name());
        for (field, text) in op.texts() {
            record.text(field, text);
        }
        if let Some(way) = way {
            record.text("read", way.name());
        }
    }
}

/// Covers all keys of `tune`.
impl Value for Tuning {
    fn write(&self, _: &str, record: &mut Record) {
        tuning_sections(record, self);
    }
}
