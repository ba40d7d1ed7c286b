//! Invitations, with which a replica joins a running cluster.

use serde::Serialize;

use crate::json::{BadInput, GREATEST_INTEGER, Json, JsonCursor};
use crate::raft::{Invitation, InvitationRequest, LogIndex, Term};
use crate::scenario::{self};

use super::{Output, StandaloneReplica, moment};

/// The option `join` for another replica.
#[derive(Debug, Serialize)]
pub struct Join {
    pub(super) term: Term,
    pub(super) index: LogIndex,
    /// A stored invitation may lack it.
    pub(super) sessions_kept: Option<usize>,
}

impl StandaloneReplica {
    /// A request for [`StandaloneReplica::request_invitation`], for a replica that will never use its old disk again.
    ///
    /// # Errors
    /// If there is no such replica.
    pub fn new_invitation_request(&self, id: &str) -> Result<InvitationRequest, BadInput> {
        self.book.read_replica(JsonCursor::root(&Json::Text(id.into()), "id")).map(InvitationRequest::new)
    }

    /// Asks for an invitation: see [`Node::request_invitation`](crate::raft::Node::request_invitation). Handle the output even if there is no invitation yet.
    pub fn request_invitation(
        &mut self,
        request: &mut InvitationRequest,
        now: f64,
    ) -> (Output, Option<Invitation>) {
        let mut invitation = None;
        let taken = moment(now, self.now).map(|now| {
            self.now = now;
            self.work(|replica, around| invitation = replica.request_invitation(request, around));
        });
        (self.output(taken), invitation)
    }

    /// Adds to an invitation what else the new replica must know about this cluster.
    #[must_use]
    pub fn join_option(&self, invitation: Invitation) -> Join {
        Join {
            term: invitation.term,
            index: invitation.index,
            sessions_kept: Some(self.replica_config.sessions_kept),
        }
    }
}

pub(super) fn read_join(cursor: JsonCursor<'_>) -> Result<Join, BadInput> {
    let mut object =
        cursor.object().map_err(|_| cursor.refused("an invitation from the leader's requestInvitation()"))?;
    let term = Term(object.need("term")?.whole(1, GREATEST_INTEGER)?);
    let index = LogIndex(object.need("index")?.whole(1, GREATEST_INTEGER)?);
    let sessions_kept = object.read("sessions_kept", scenario::sessions_kept)?;

    object.finish()?;
    Ok(Join { term, index, sessions_kept })
}
