//! Writes the values of an action's keys, and says which replicas they name.

use crate::json::{Record, list, millis, plain, to_json};
use crate::kv::{Op, Text};
use crate::raft::{LogIndex, Micros, NodeId, NodeSet, ReadWay};
use crate::scenario::settings::changed_sections;
use crate::scenario::{
    Action, Address, ClientId, FaultKind, FaultTarget, GiveUpReason, Layout, Link, LinkSettings, MessageId,
    ProgramEvent, Rate, RoleFault, SettingsChange, Site, Target, layout_keys,
};

/// The value of a key.
pub(super) trait Value {
    fn write(&self, key: &str, record: &mut Record);

    /// Adds the replicas that it names. Exercises use this to limit an action to some replicas.
    fn replicas(&self, _named: &mut Vec<NodeId>) {}
}

/// The values of an action: a tuple in the order of its keys.
pub(super) trait Values {
    fn each(&self) -> Vec<&dyn Value>;
}

impl Action {
    /// The replicas that the action targets. An action on the cluster as a whole chooses them during the run.
    pub fn replicas(&self) -> Vec<NodeId> {
        let (_, values) = self.arguments();

        let mut named = Vec::new();
        for value in values.each() {
            value.replicas(&mut named);
        }
        named
    }
}

/// An action in the form that [`read_action`](crate::scenario::read_action()) accepts.
#[must_use]
pub fn write_action(action: &Action) -> String {
    let mut record = Record::default();
    write_keys(&mut record, action);
    record.close()
}

/// The hashes of stored runs cover this text for some actions, so it must not change.
pub(in crate::scenario) fn write_keys(record: &mut Record, action: &Action) {
    record.text("do", action.name());

    let (keys, values) = action.arguments();
    for (key, value) in keys.iter().zip(values.each()) {
        value.write(key, record);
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

impl Value for NodeId {
    fn write(&self, key: &str, record: &mut Record) {
        record.text(key, &self.to_string());
    }

    fn replicas(&self, named: &mut Vec<NodeId>) {
        named.push(*self);
    }
}

impl Value for Text {
    fn write(&self, key: &str, record: &mut Record) {
        record.text(key, self);
    }
}

impl Value for NodeSet {
    fn write(&self, key: &str, record: &mut Record) {
        record.field(key, &set(*self));
    }

    fn replicas(&self, named: &mut Vec<NodeId>) {
        named.extend(self.iter());
        // Submissions are compared by this list, in which voters and learners are one set.
        named.sort_unstable();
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

impl Value for Vec<Link> {
    fn write(&self, key: &str, record: &mut Record) {
        let pairs: Vec<_> = self.iter().map(|&(from, to)| list(&names(&[from, to]))).collect();
        record.field(key, &list(&pairs));
    }

    fn replicas(&self, named: &mut Vec<NodeId>) {
        named.extend(self.iter().flat_map(|&(from, to)| [from, to]));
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

impl Value for i64 {
    fn write(&self, key: &str, record: &mut Record) {
        let sign = if *self < 0 { "-" } else { "" };
        record.field(key, &format!("{sign}{}", millis(Micros(self.unsigned_abs()))));
    }
}

/// Each row has a type that names no replica, and gives a value's JSON.
macro_rules! values {
    ($($type:ty: $value:pat => $json:expr;)+) => {$(
        impl Value for $type {
            fn write(&self, key: &str, record: &mut Record) {
                let $value = self;
                record.field(key, &$json);
            }
        }
    )+};
}

values! {
    bool: is_on => is_on;
    u64: number => number;
    u32: number => u64::from(*number);
    usize: number => *number as u64;
    MessageId: id => id.0;
    LogIndex: index => index.0;
    Rate: rate => plain(rate.factor());
    Micros: time => millis(*time);
    (Micros, Micros): range => layout_keys::range(*range);
    String: text => to_json(text);
    ClientId: client => to_json(&client.to_string());
    Address: member => to_json(&member.to_string());
    Site: site => to_json(&site.to_string());
    GiveUpReason: reason => to_json(reason.name());
    ProgramEvent: event => to_json(event.name());
    [FaultTarget; 2]: ends => list(&ends.map(|end| to_json(&role_name(end))));
}

/// A flag that is written only if it is set.
pub(super) struct IfSet(pub bool);

impl Value for IfSet {
    fn write(&self, key: &str, record: &mut Record) {
        if self.0 {
            record.field(key, &true);
        }
    }
}

/// What a replica joins as.
pub(super) enum Joining {
    Voter,
    Learner,
}

impl Value for Joining {
    fn write(&self, key: &str, record: &mut Record) {
        if let Self::Learner = self {
            record.text(key, "learner");
        }
    }
}

/// What a client asks for. It covers `op` and the keys that depend on it.
pub(super) struct Asked(pub Op, pub Option<ReadWay>);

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
impl Value for SettingsChange {
    fn write(&self, _: &str, record: &mut Record) {
        changed_sections(record, self);
    }
}

/// Covers all keys of `layout`.
impl Value for Layout {
    fn write(&self, _: &str, record: &mut Record) {
        for (key, json) in layout_keys::write(self) {
            record.field(key, &json);
        }
    }
}

/// Covers all keys of `link`.
impl Value for LinkSettings {
    fn write(&self, _: &str, record: &mut Record) {
        layout_keys::write_link(self, record);
    }
}

/// Covers all keys of `fault`.
impl Value for RoleFault {
    fn write(&self, _: &str, record: &mut Record) {
        let (kind, sync) = match self.kind {
            FaultKind::Crash => ("crash", None),
            FaultKind::Isolate => ("isolate", None),
            FaultKind::Pause => ("pause", None),
            FaultKind::Cut => ("cut", None),
            FaultKind::SlowDisk(sync) => ("slow_disk", Some(sync)),
        };
        record.text("kind", kind);
        record.text("target", &role_name(self.target));

        sync.write("sync_ms", record);
        self.lasts.write("for_ms", record);
        self.every.write("every_ms", record);
        self.within.write("within_ms", record);
    }
}

fn role_name(target: FaultTarget) -> String {
    match target {
        FaultTarget::Leader => "leader".into(),
        FaultTarget::Follower => "follower".into(),
        FaultTarget::Any => "any".into(),
        FaultTarget::Replica(id) => id.to_string(),
    }
}

fn names(ids: &[NodeId]) -> Vec<String> {
    ids.iter().map(|id| to_json(&id.to_string())).collect()
}

pub(in crate::scenario) fn set(set: NodeSet) -> String {
    list(&names(&set.iter().collect::<Vec<_>>()))
}
