//! Reads the options with which a replica starts.

use crate::cs3700::wire::{AddressBook, Durable};
use crate::json::{BadInput, JsonCursor, Object};
use crate::raft::{self, Invitation, Micros, Roster, Rules};
use crate::scenario::{self, ClientSettings, Scenario};
use crate::sim::ReplicaConfig;

use super::joining::read_join;

/// The options of a new member.
pub(super) struct Options {
    pub book: AddressBook,
    pub replica_config: ReplicaConfig,
    pub durable: Durable,
    /// The option `sessions_kept`, and its values in the invitation and in the writes.
    pub given_sessions_kept: Option<usize>,
    pub invited_sessions_kept: Option<usize>,
    pub stored_sessions_kept: Option<usize>,
    pub invitation: Option<Invitation>,
}

impl Options {
    pub fn read(cursor: JsonCursor<'_>, seed: u64) -> Result<Self, BadInput> {
        let mut object = cursor.object()?;
        let book = AddressBook::read(object.need("id")?, object.need("peers")?)?;
        let voters = object.get("voters").map(|list| founders(list, &book)).transpose()?;
        let roster = Roster { replicas: book.replicas(), founders: voters.unwrap_or(book.replicas()) };
        let (replica_config, given_sessions_kept) = read_replica_config(&mut object, roster, seed)?;

        let mut durable = Durable::default();
        let mut stored_sessions_kept = None;
        if let Some(writes) = object.get("durable") {
            for write in writes.items_of_any_number()? {
                stored_sessions_kept = durable.take(write, &book)?.or(stored_sessions_kept);
            }
        }

        let join = object.get("join").map(read_join).transpose()?;
        let invitation = join.as_ref().map(|join| Invitation::new(join.term, join.index));
        let invited_sessions_kept = join.and_then(|join| join.sessions_kept);

        object.finish()?;
        Ok(Self {
            book,
            replica_config,
            durable,
            given_sessions_kept,
            invited_sessions_kept,
            stored_sessions_kept,
            invitation,
        })
    }
}

fn default_sessions_kept() -> usize {
    Scenario::default().client_settings.sessions_kept
}

/// The limit decides which writes of clients fail. Applying the log under another one would change their results.
pub(super) fn choose_sessions_kept(
    given: Option<usize>,
    invited: Option<usize>,
    stored: Option<usize>,
) -> Result<usize, BadInput> {
    let chosen = stored.or(invited).or(given).unwrap_or_else(default_sessions_kept);
    let source =
        if stored.is_some() { "with which this replica's log was written" } else { "as the invitation says" };

    for (place, value) in [("options.join.sessions_kept", invited), ("options.sessions_kept", given)] {
        if let Some(value) = value.filter(|&value| value != chosen) {
            let message = format!(
                "{value} is not allowed: expected {chosen}, {source}. Another value could change acknowledged writes"
            );
            return Err(BadInput::new(place.into(), message));
        }
    }
    Ok(chosen)
}

pub(super) fn founders(list: JsonCursor<'_>, book: &AddressBook) -> Result<raft::NodeSet, BadInput> {
    let voters = book.read_set(list)?;
    if voters.is_empty() { Err(list.refused("at least one replica")) } else { Ok(voters) }
}

/// Also returns the option `sessions_kept`, which the config does not have yet.
fn read_replica_config(
    object: &mut Object<'_>,
    roster: Roster,
    seed: u64,
) -> Result<(ReplicaConfig, Option<usize>), BadInput> {
    let Scenario { raft: mut settings, client_settings: ClientSettings { sessions_kept, .. }, .. } =
        Scenario::default();
    if let Some(raft) = object.object("raft")? {
        scenario::read_raft(raft, &mut settings)?;
    }
    let given_sessions_kept = object.read("sessions_kept", scenario::sessions_kept)?;
    let seed = object.read("seed", scenario::seed)?.unwrap_or(seed);
    let (rules, sync, sync_of) = (Rules::default(), Micros::ZERO, Vec::new());
    let replica_config =
        ReplicaConfig { settings, rules, roster, seed, sync, sync_of, sync_blocks: false, sessions_kept };
    Ok((replica_config, given_sessions_kept))
}
