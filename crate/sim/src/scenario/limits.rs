//! Readers that check the limits of each value in a scenario.

use crate::kv::Text;
use crate::raft::{Micros, NodeId, NodeSet, ReadWay, Rule};

use super::settings::{ROWS, SettingType};
use super::{Address, ClientId};
use crate::json::{BadInput, GREATEST_INTEGER, JsonCursor, Object, Unit, shown};

/// The latest moment of any run: more than eleven days.
pub(super) const LATEST: Micros = Micros(1_000_000_000_000);

/// The upper limit of `max_packets` in a CS 3700 workload.
pub const MAX_PACKETS: u64 = 900_000;

/// Max replicas in a cluster.
pub const MAX_REPLICAS: u8 = 21;

/// Max clients: one per letter of the alphabet.
pub const MAX_CLIENTS: u8 = 26;

/// The most bytes of a key or a value.
pub const MAX_TEXT_BYTES: usize = 10_000;

/// How many replicas a cluster has.
///
/// # Errors
/// If it is out of range.
pub fn replicas(cursor: JsonCursor<'_>) -> Result<u8, BadInput> {
    Ok(cursor.whole(1, MAX_REPLICAS.into())? as u8)
}

/// Reads a list of replica names, or a count that means the first replicas.
pub(super) fn voters(cursor: JsonCursor<'_>, replicas: u8) -> Result<NodeSet, BadInput> {
    let voters = match cursor.whole(1, replicas.into()) {
        Ok(count) => NodeSet::first(count as u8),
        Err(_) if cursor.items().is_ok() => ClusterSize { replicas, clients: 0 }.set(cursor)?,
        Err(_) => NodeSet::default(),
    };
    if voters.is_empty() {
        return Err(cursor.refused(&format!("a list of replicas, or how many, 1 to {replicas}")));
    }
    Ok(voters)
}

/// The number of clients.
///
/// # Errors
/// If it is out of range.
pub fn clients(cursor: JsonCursor<'_>) -> Result<u8, BadInput> {
    Ok(cursor.whole(0, MAX_CLIENTS.into())? as u8)
}

/// The seed of a run.
///
/// # Errors
/// If it is not an integer that JavaScript can hold.
pub fn seed(cursor: JsonCursor<'_>) -> Result<u64, BadInput> {
    cursor.whole(0, GREATEST_INTEGER)
}

pub(super) fn moment(cursor: JsonCursor<'_>) -> Result<Micros, BadInput> {
    cursor.time(Unit::MS, Micros::ZERO, LATEST)
}

/// Reads a single setting with the limits of its declaration.
fn setting<T: SettingType>(cursor: JsonCursor<'_>, key: &str) -> Result<T, BadInput> {
    let row = ROWS.iter().find(|row| row.key == key);
    let value = row.map(|row| row.kind.read(cursor)).transpose()?;
    value.and_then(T::of).ok_or_else(|| cursor.refused(key))
}

/// The range of election timeouts.
///
/// # Errors
/// If it is not a range of times.
pub fn election_timeout(cursor: JsonCursor<'_>) -> Result<(Micros, Micros), BadInput> {
    setting(cursor, "election_timeout_ms")
}

/// The range of a link's one-way latencies.
pub(super) fn latency(cursor: JsonCursor<'_>) -> Result<(Micros, Micros), BadInput> {
    setting(cursor, "latency_ms")
}

/// The time between two heartbeats.
///
/// # Errors
/// If it is not an allowed time.
pub fn heartbeat(cursor: JsonCursor<'_>) -> Result<Micros, BadInput> {
    setting(cursor, "heartbeat_ms")
}

/// How long a write takes on the disk of one replica.
pub(super) fn sync(cursor: JsonCursor<'_>) -> Result<Micros, BadInput> {
    setting(cursor, "sync_ms")
}

/// Like `sync`, but `null` resets the disk to the default write time.
pub(super) fn sync_or_as_all(cursor: JsonCursor<'_>) -> Result<Option<Micros>, BadInput> {
    if cursor.is_null() { Ok(None) } else { sync(cursor).map(Some) }
}

/// Reads per-replica write times such as `{ "S3": 40 }`, sorted by replica.
pub(super) fn sync_of<Time>(
    disk: &mut Object<'_>,
    size: ClusterSize,
    sync: impl Fn(JsonCursor<'_>) -> Result<Time, BadInput>,
) -> Result<Vec<(NodeId, Time)>, BadInput> {
    let Some(own) = disk.object("sync_ms_of")? else { return Ok(Vec::new()) };
    let mut disks = Vec::new();
    for (name, cursor) in own.pairs() {
        let Some(id) = size.replica_named(name) else {
            return Err(nobody(cursor, &shown(&name), "replica", 'S', size.replicas));
        };
        if disks.iter().any(|&(other, _)| other == id) {
            return Err(cursor.error(format!("{id} is listed twice")));
        }
        disks.push((id, sync(cursor)?));
    }
    disks.sort_by_key(|&(id, _)| id);
    Ok(disks)
}

/// A fraction.
///
/// # Errors
/// If it is not within 0 to 1.
pub fn share(cursor: JsonCursor<'_>) -> Result<f64, BadInput> {
    cursor.number(0.0, 1.0)
}

/// How gets are answered.
///
/// # Errors
/// If it is not a known read mode.
pub fn reads(cursor: JsonCursor<'_>) -> Result<ReadWay, BadInput> {
    let named = |way: &ReadWay| Some(way.name()) == cursor.word();
    ReadWay::ALL.into_iter().find(named).ok_or_else(|| cursor.refused("log, read_index or lease"))
}

/// How many sessions the store keeps open.
///
/// # Errors
/// If it is not a whole number from 1 to 1,000.
pub fn sessions_kept(cursor: JsonCursor<'_>) -> Result<usize, BadInput> {
    setting(cursor, "sessions_kept")
}

/// A key, or a value of the store.
pub(super) fn stored(cursor: JsonCursor<'_>) -> Result<Text, BadInput> {
    cursor.text(MAX_TEXT_BYTES).map(Text::from)
}

/// A rule by its name.
///
/// # Errors
/// If no rule has that name.
pub fn rule(cursor: JsonCursor<'_>) -> Result<Rule, BadInput> {
    let named = |rule: &Rule| Some(rule.name()) == cursor.word();
    Rule::ALL.iter().copied().find(named).ok_or_else(|| {
        let names: Vec<_> = Rule::ALL.iter().map(|rule| rule.name()).collect();
        cursor.error(format!("{} is not a rule: {}", cursor.shown(), names.join(", ")))
    })
}

/// How many replicas and clients a run has. Its actions may name only those.
#[derive(Clone, Copy)]
pub struct ClusterSize {
    /// How many replicas.
    pub replicas: u8,
    /// How many clients.
    pub clients: u8,
}

impl ClusterSize {
    /// All replicas, and then all clients.
    pub(crate) fn members(self) -> impl Iterator<Item = Address> {
        let replicas = (0..self.replicas).map(|id| NodeId(id).into());
        replicas.chain((0..self.clients).map(|id| ClientId(id).into()))
    }

    /// A replica by its name.
    ///
    /// # Errors
    /// If no replica has that name.
    pub fn replica(self, cursor: JsonCursor<'_>) -> Result<NodeId, BadInput> {
        let named = cursor.word().and_then(|name| self.replica_named(name));
        named.ok_or_else(|| nobody(cursor, &cursor.shown(), "replica", 'S', self.replicas))
    }

    fn replica_named(self, name: &str) -> Option<NodeId> {
        match Address::named(name) {
            Some(Address::Replica(id)) if id.0 < self.replicas => Some(id),
            _ => None,
        }
    }

    /// A list of replicas, each named once.
    pub(super) fn set(self, list: JsonCursor<'_>) -> Result<NodeSet, BadInput> {
        let mut set = NodeSet::default();
        for cursor in list.items()? {
            let id = self.replica(cursor)?;
            if !set.insert(id) {
                return Err(cursor.error(format!("{id} is listed twice")));
            }
        }
        Ok(set)
    }

    /// A client by its name.
    ///
    /// # Errors
    /// If no client has that name.
    pub fn client(self, cursor: JsonCursor<'_>) -> Result<ClientId, BadInput> {
        match cursor.word().and_then(Address::named) {
            Some(Address::Client(id)) if id.0 < self.clients => Ok(id),
            _ => Err(nobody(cursor, &cursor.shown(), "client", 'C', self.clients)),
        }
    }
}

fn nobody(cursor: JsonCursor<'_>, who: &str, what: &str, letter: char, count: u8) -> BadInput {
    let names = match count {
        0 => "it has none".into(),
        1 => format!("only {letter}1"),
        _ => format!("{letter}1 to {letter}{count}"),
    };
    cursor.error(format!("{who} is not a {what} of this cluster: {names}"))
}
