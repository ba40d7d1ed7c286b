//! One replica without a cluster, with a host in JavaScript.
//! Methods fail only if JavaScript is out of memory; what is wrong with an input is part of the output.

use serde::Serialize;
use serde_wasm_bindgen::Serializer;
use tsify::Ts;
use wasm_bindgen::prelude::*;

use crate::raft::{Round, Term};
use crate::standalone::{Output, StandaloneReplica, Status};
use crate::wasm::bridge::convert::{json_text, refusal, shown};
use crate::wasm::bridge::room::Room;

/// Messages and writes have no types in Rust: `cs3700::wire` writes them field by field.
#[wasm_bindgen(typescript_custom_section)]
const TYPES: &str = "
import type * as Wire from '../protocol/wire';

/** What a replica is made from. All replicas of a cluster must have the same `voters` and `sessions_kept`. */
export interface ReplicaOptions {
    id: Wire.Address;
    /** All other replicas, at most 31. */
    peers: Wire.Address[];
    /** The replicas that vote from the start, if not all. */
    voters?: Wire.Address[];
    /**
     * `reads: 'lease'` trusts clocks (dissertation §6.4.1). Every replica must then have `lease` and the same minimum
     * election timeout at all times, also during a rolling restart. The hosts' clocks must run within a tenth of each
     * other, and go on while a machine sleeps. Otherwise a get may miss what another leader has committed.
     */
    raft?: Partial<RaftSettings>;
    /** How many client sessions are kept open; by default as many as `durable` or `join` says, or else 64. */
    sessions_kept?: number;
    /** The source of its timeouts; a fresh one by default. */
    seed?: number;
    /**
     * Creates a new cluster. This is for an operator's first start, and is refused with writes or `join`. Never set it
     * just because the disk is empty: a replica that has lost its disk must join again.
     */
    create?: boolean;
    /** All writes from before a restart, in order. */
    durable?: Wire.Write[];
    /**
     * Makes the replica join a running cluster instead of creating one. Get this from the leader's `requestInvitation`, store it
     * with the writes, and pass it again after every restart.
     */
    join?: Invitation;
}

/** Lets a replica join with an empty disk. It names a committed entry at which the replica was not a member. */
export interface Invitation {
    term: number;
    index: number;
    /** The cluster's `sessions_kept`. Only an invitation from an earlier release can lack it. */
    sessions_kept?: number;
}

/** The replicas that take part in a cluster. */
export interface Membership {
    voters: Wire.Address[];
    learners?: Wire.Address[];
}
";

/// A cluster member for another program to run: see [`StandaloneReplica`]. Times are in ms on the host's clock.
#[wasm_bindgen]
pub struct Replica {
    member: StandaloneReplica,
    room: Room,
}

#[wasm_bindgen]
impl Replica {
    /// Starts a replica. `writes` replace the option `durable`, and `seed` is for options without one.
    ///
    /// # Errors
    /// A `BadInput`: what is wrong with the options, and where. Also whatever `writes` throws.
    #[wasm_bindgen(constructor)]
    pub fn new(
        #[wasm_bindgen(unchecked_param_type = "ReplicaOptions")] options: &JsValue,
        #[wasm_bindgen(unchecked_param_type = "Iterable<Wire.Write>")] writes: &JsValue,
        seed: u32,
        now: f64,
    ) -> Result<Self, JsValue> {
        let mut room = Room::default();
        let mut thrown = None;
        let texts = js_sys::try_iter(writes)?.into_iter().flatten().map_while(|write| match write {
            Ok(write) => {
                room.keep_ahead();
                Some(json_text(&write))
            }
            Err(error) => {
                thrown = Some(error);
                None
            }
        });
        let member = StandaloneReplica::with_writes(&json_text(options), texts, seed.into(), now);

        // A replica must never start from only some of its writes.
        match thrown {
            Some(error) => Err(error),
            None => member.map(|member| Self { member, room }).map_err(refusal),
        }
    }

    /// The first message of a replica.
    pub fn hello(&self) -> Result<Ts<Output>, JsValue> {
        shown(&self.member.hello())
    }

    /// Takes a message: an object, or the text of a datagram.
    pub fn receive(
        &mut self,
        #[wasm_bindgen(unchecked_param_type = "unknown")] message: &JsValue,
        now: f64,
    ) -> Result<Ts<Output>, JsValue> {
        self.room.keep_ahead();
        shown(&self.member.receive(&json_text(message), now))
    }

    /// Does what is due by now.
    pub fn tick(&mut self, now: f64) -> Result<Ts<Output>, JsValue> {
        shown(&self.member.tick(now))
    }

    /// Transfers the leadership, if this replica leads.
    pub fn transfer(&mut self, to: &str, now: f64) -> Result<Ts<Output>, JsValue> {
        shown(&self.member.transfer(to, now))
    }

    /// Changes the membership, if this replica leads.
    pub fn configure(
        &mut self,
        #[wasm_bindgen(unchecked_param_type = "Membership")] membership: &JsValue,
        now: f64,
    ) -> Result<Ts<Output>, JsValue> {
        shown(&self.member.configure(&json_text(membership), now))
    }

    /// Replaces the applied entries by a snapshot.
    pub fn compact(&mut self, now: f64) -> Result<Ts<Output>, JsValue> {
        shown(&self.member.compact(now))
    }

    /// Asks for an invitation. JavaScript keeps the request's `term` and `round`, and gets their new values back.
    #[wasm_bindgen(unchecked_return_type = "[Output, Invitation | null, [number, number]]")]
    pub fn request_invitation(
        &mut self,
        id: &str,
        term: f64,
        round: f64,
        now: f64,
    ) -> Result<JsValue, JsValue> {
        let mut request = self.member.new_invitation_request(id).map_err(refusal)?;
        request.round = (Term(term as u64), Round(round as u64));

        let (output, invitation) = self.member.request_invitation(&mut request, now);
        let join = invitation.map(|invitation| self.member.join_option(invitation));
        Ok((output, join, request.round).serialize(&Serializer::json_compatible())?)
    }

    /// The committed voters, if this replica leads and is ready for a membership change.
    #[wasm_bindgen(unchecked_return_type = "Wire.Address[] | null")]
    pub fn voters(&self) -> Result<JsValue, JsValue> {
        Ok(self.member.voters().serialize(&Serializer::json_compatible())?)
    }

    /// All durable state as one write.
    #[wasm_bindgen(unchecked_return_type = "Wire.Write")]
    pub fn durable(&self) -> Result<JsValue, JsValue> {
        Ok(self.member.durable().serialize(&Serializer::json_compatible())?)
    }

    /// Role, term, vote and indexes.
    pub fn status(&self) -> Result<Ts<Status>, JsValue> {
        shown(&self.member.status())
    }
}
