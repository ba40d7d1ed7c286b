//! How the CS 3700 grader understands a datagram from a replica.
//!
//! A datagram is one JSON object with `src`, `dst`, `leader` and `type`. A replica says `hello` once, answers clients,
//! and may send anything to other replicas. All else counts as incorrect. The grader accepts any four hex digits as an
//! address, but compares them character by character with the addresses that it has given out.

use crate::json::{BadInput, Json, JsonCursor};
use crate::raft::{NodeId, NodeSet};
use crate::scenario::{Address, ClientId};
use crate::sim::network::envelope::{Reply, RequestId};

use super::loads::{Loaded, loads};
use super::wire_address::{Participants, WireAddress};

/// A datagram that names the replica which sent it.
#[derive(Clone, Debug, PartialEq)]
pub struct Datagram {
    /// The sender.
    pub from: NodeId,
    /// The leader that it names.
    pub leader: Option<NodeId>,
    /// What it says.
    pub what: Said,
}

/// Any datagram that the grader accepts.
#[derive(Clone, Debug, PartialEq)]
pub struct Taken {
    /// The replica named as the sender, if there is one. A replica may pass on what another or a client wrote.
    pub src: Option<NodeId>,
    /// The leader that it names.
    pub leader: Option<NodeId>,
    /// What it says.
    pub what: Said,
    /// Something that the grader accepts, but that is probably a mistake.
    pub odd: Option<BadInput>,
}

/// What a datagram means to the grader.
#[derive(Clone, Debug, PartialEq)]
pub enum Said {
    /// The replica is running.
    Hello,
    /// A message to these replicas.
    ToReplicas(NodeSet),
    /// An answer to a client.
    Answer {
        /// The client.
        client: ClientId,
        /// The request. Zero if this client never made it.
        id: RequestId,
        /// The answer.
        reply: Reply,
    },
}

impl Datagram {
    /// Reads a datagram of a test with these participants, for hosts that know the sender only from `src`.
    ///
    /// # Errors
    /// Why it counts as incorrect, or that it does not name a replica as its sender, and where.
    pub fn read(json: &Json, participants: Participants) -> Result<Self, BadInput> {
        let Taken { src, leader, what, .. } = Taken::from_json(json, participants)?;
        let from = src.ok_or_else(|| {
            let replicas = participants.replicas_in_words();
            BadInput::new("datagram.src".into(), format!("it must be the address of {replicas}"))
        })?;
        Ok(Self { from, leader, what })
    }
}

impl Taken {
    /// Reads a datagram of a test with these participants.
    ///
    /// # Errors
    /// Why it counts as incorrect, and where.
    pub fn read(text: &str, participants: Participants) -> Result<Self, BadInput> {
        let Loaded { json, odd } = loads(text)?;
        let taken = Self::from_json(&json, participants)?;
        Ok(Self { odd: odd.or(taken.odd), ..taken })
    }

    fn from_json(json: &Json, participants: Participants) -> Result<Self, BadInput> {
        let mut object = JsonCursor::root(json, "datagram").object()?;
        let (src, dst) = (object.need("src")?, object.need("dst")?);
        let (leader, kind) = (object.need("leader")?, object.need("type")?);
        for address in [leader, dst, src] {
            if !address.word().is_some_and(passes_for_address) {
                return Err(address.refused("four hex digits"));
            }
        }
        let replica = |cursor: JsonCursor<'_>| match whose(cursor, participants) {
            Some(Address::Replica(id)) => Some(id),
            _ => None,
        };
        let is_hello = kind.word() == Some("hello");
        let odd_address = |cursor: JsonCursor<'_>, is_right: bool, usual: &str| {
            (!is_right).then(|| cursor.error(format!("{} passes, but {usual} is usual", cursor.shown())))
        };
        let odd = odd_address(src, replica(src).is_some(), "the address of the replica itself")
            .or_else(|| {
                odd_address(leader, is_nobody(leader) || replica(leader).is_some(), "a replica or FFFF")
            })
            .or_else(|| odd_address(dst, !is_hello || is_nobody(dst), "FFFF"));
        let what = match whose(dst, participants) {
            _ if is_hello => Said::Hello,
            Some(Address::Client(client)) => {
                let mid = object.need("MID")?;
                let reply = match kind.word() {
                    // Answers to gets have a value. If it is missing, it counts as empty.
                    Some("ok") => {
                        let value = object.get("value").and_then(JsonCursor::word).unwrap_or_default();
                        Reply::Ok(Some(value.into()))
                    }
                    Some("fail") => Reply::Fail,
                    Some("redirect") => Reply::Redirect,
                    _ => return Err(kind.refused("ok, fail or redirect to a client")),
                };
                let id = mid.word().and_then(|mid| read_mid(mid, client, participants));
                Said::Answer { client, id: id.unwrap_or_default(), reply }
            }
            Some(Address::Replica(to)) => Said::ToReplicas(NodeSet::only(to)),
            None if is_nobody(dst) => {
                let sender = replica(src).map_or(NodeSet::default(), NodeSet::only);
                Said::ToReplicas(NodeSet::first(participants.replicas).without(sender))
            }
            None => {
                let (replicas, clients) = (participants.replicas_in_words(), participants.clients_in_words());
                return Err(dst.refused(&format!("{replicas}, {clients}, or FFFF for all other replicas")));
            }
        };
        Ok(Self { src: replica(src), leader: replica(leader), what, odd })
    }
}

/// Whether the grader accepts a text as an address: four characters that Python's `int` parses in base 16.
fn passes_for_address(text: &str) -> bool {
    let digits = text.trim();
    let digits = digits.strip_prefix(['+', '-']).unwrap_or(digits);
    let after_prefix = digits.strip_prefix("0x").or_else(|| digits.strip_prefix("0X"));
    let digits = after_prefix.map_or(digits, |rest| rest.strip_prefix('_').unwrap_or(rest));
    text.chars().count() == 4
        && digits.split('_').all(|part| !part.is_empty() && part.bytes().all(|byte| byte.is_ascii_hexdigit()))
}

fn whose(cursor: JsonCursor<'_>, participants: Participants) -> Option<Address> {
    cursor.word().and_then(WireAddress::parse).and_then(|address| participants.whose(address))
}

fn is_nobody(cursor: JsonCursor<'_>) -> bool {
    cursor.word().and_then(WireAddress::parse) == Some(WireAddress::NOBODY)
}

/// The id of a request on the wire (MID). It starts with the address of the client.
#[must_use]
pub fn mid(id: RequestId, client: ClientId, participants: Participants) -> String {
    format!("{}-{}", participants.address(client.into()), id.0)
}

fn read_mid(text: &str, client: ClientId, participants: Participants) -> Option<RequestId> {
    let id = RequestId(text.rsplit('-').next()?.parse().ok()?);
    (mid(id, client, participants) == text).then_some(id)
}

#[cfg(test)]
mod tests {
    use super::*;

    const FIVE: Participants = Participants { replicas: 5, clients: 8 };

    fn read(text: &str) -> Result<Taken, BadInput> {
        Taken::read(text, FIVE)
    }

    fn error_of(text: &str) -> String {
        read(text).expect_err(text).to_string()
    }

    /// A datagram from 0001 with these additional fields.
    fn with(fields: &str) -> String {
        format!(r#"{{"src": "0001", {fields}}}"#)
    }

    fn said_by_s2(leader: Option<NodeId>, what: Said) -> Taken {
        Taken { src: Some(NodeId(1)), leader, what, odd: None }
    }

    fn set(numbers: &[u8]) -> NodeSet {
        numbers.iter().map(|&number| NodeId(number)).collect()
    }

    #[test]
    fn messages_between_replicas_may_contain_anything() {
        for (dst, to) in [("0003", set(&[3])), ("FFFF", set(&[0, 2, 3, 4]))] {
            let text = with(&format!(r#""dst": "{dst}", "leader": "0002", "type": "gossip", "x": [1]"#));
            assert_eq!(read(&text), Ok(said_by_s2(Some(NodeId(2)), Said::ToReplicas(to))), "{text}");
        }
    }

    #[test]
    fn without_a_sender_in_src_a_datagram_is_refused() {
        let read = |src: &str| {
            let text = format!(r#"{{"src": "{src}", "dst": "0003", "leader": "0002", "type": "x"}}"#);
            Datagram::read(&Json::parse(&text).expect("it is JSON"), FIVE)
        };
        let (from, leader, what) = (NodeId(1), Some(NodeId(2)), Said::ToReplicas(set(&[3])));
        assert_eq!(read("0001"), Ok(Datagram { from, leader, what }));
        assert_eq!(
            read("0015").expect_err("a client").to_string(),
            "datagram.src: it must be the address of a replica (0000 to 0004)"
        );
    }

    #[test]
    fn hello_says_that_a_replica_is_running() {
        let hello = read(&with(r#""dst": "FFFF", "leader": "FFFF", "type": "hello""#));
        assert_eq!(hello, Ok(said_by_s2(None, Said::Hello)));
    }

    #[test]
    fn odd_addresses_are_accepted_and_reported() {
        let all = || Said::ToReplicas(set(&[0, 1, 2, 3, 4]));
        for (src, dst, leader, what, odd) in [
            (
                "0001",
                "0003",
                "0009",
                Said::ToReplicas(set(&[3])),
                "leader: \"0009\" passes, but a replica or FFFF",
            ),
            (
                "0001",
                "0003",
                "ffff",
                Said::ToReplicas(set(&[3])),
                "leader: \"ffff\" passes, but a replica or FFFF",
            ),
            ("0015", "FFFF", "0001", all(), "src: \"0015\" passes, but the address of the replica itself"),
            ("FFFF", "FFFF", "0001", all(), "src: \"FFFF\" passes, but the address of the replica itself"),
            ("0x1f", "FFFF", "0001", all(), "src: \"0x1f\" passes, but the address of the replica itself"),
        ] {
            let text = format!(r#"{{"src": "{src}", "dst": "{dst}", "leader": "{leader}", "type": "x"}}"#);
            let datagram = read(&text).expect(&text);
            assert_eq!(datagram.what, what, "{text}");
            let said = datagram.odd.map(|odd| odd.to_string());
            assert_eq!(said, Some(format!("datagram.{odd} is usual")));
        }
    }

    #[test]
    fn an_address_is_four_characters_that_python_parses_in_base_16() {
        for text in ["0000", "fFfF", "0x1F", "0X1f", "+001", "-001", " 001", "1_23", "0x_1", "001\n"] {
            assert!(passes_for_address(text), "{text:?}");
        }
        for text in ["", "1", "00001", "000G", "_123", "12 3", "0o17", "12__", "0x__", "None", "\u{e9}123"] {
            assert!(!passes_for_address(text), "{text:?}");
        }
    }

    #[test]
    fn a_hello_may_go_to_any_address() {
        let hello = |dst| read(&with(&format!(r#""dst": "{dst}", "leader": "FFFF", "type": "hello""#)));
        let said = hello("0003").expect("it is an address").odd.map(|odd| odd.to_string());
        assert_eq!(said.as_deref(), Some("datagram.dst: \"0003\" passes, but FFFF is usual"));
        assert_eq!(hello("all").expect_err("it is none").place, "datagram.dst");
    }

    #[test]
    fn an_answer_to_a_client_is_ok_or_fail_or_redirect() {
        let (client, id) = (ClientId(7), RequestId(12));
        let ok = |value: &str| Reply::Ok(Some(value.into()));
        for (said, reply) in [
            (r#""ok", "value": "3""#, ok("3")),
            (r#""ok""#, ok("")),
            (r#""fail""#, Reply::Fail),
            (r#""redirect""#, Reply::Redirect),
        ] {
            let text = with(&format!(r#""dst": "001C", "leader": "FFFF", "MID": "001C-12", "type": {said}"#));
            assert_eq!(read(&text).expect(&text).what, Said::Answer { client, id, reply });
        }
        assert_eq!(mid(id, client, FIVE), "001C-12");
    }

    #[test]
    fn an_invalid_mid_stands_for_an_unknown_request() {
        for mid in [r#""0015-12""#, r#""001C-012""#, r#""12""#, r#""""#, "12", "null"] {
            let text = with(&format!(r#""dst": "001C", "leader": "FFFF", "MID": {mid}, "type": "fail""#));
            let what = read(&text).expect(&text).what;
            assert!(matches!(what, Said::Answer { id: RequestId(0), .. }), "{text}");
        }
    }

    #[test]
    fn anything_but_a_json_object_is_incorrect() {
        assert_eq!(
            error_of(r#"{"src": "0001""#),
            "line 1, column 14: the text ends in the middle of the JSON"
        );
        assert_eq!(error_of("[1]"), "datagram: [1] is not allowed: expected an object");
    }

    #[test]
    fn a_missing_field_is_incorrect() {
        let fields =
            [("src", r#""0001""#), ("dst", r#""0002""#), ("leader", r#""FFFF""#), ("type", r#""x""#)];
        for (missing, _) in fields {
            let others = fields.iter().filter(|(key, _)| *key != missing);
            let others: Vec<String> = others.map(|(key, value)| format!(r#""{key}": {value}"#)).collect();
            let said = error_of(&format!("{{{}}}", others.join(", ")));
            assert_eq!(said, format!("datagram: the key \"{missing}\" is missing"));
        }
    }

    #[test]
    fn invalid_addresses_and_unknown_receivers_are_incorrect() {
        let everyone = "a replica (0000 to 0004), a client (0015 to 001C), or FFFF for all other replicas";
        for (src, dst, leader, said) in [
            ("1", "0002", "FFFF", "datagram.src: \"1\" is not allowed: expected four hex digits".into()),
            (
                "0001",
                "everyone",
                "FFFF",
                "datagram.dst: \"everyone\" is not allowed: expected four hex digits".into(),
            ),
            (
                "0001",
                "0002",
                "none",
                "datagram.leader: \"none\" is not allowed: expected four hex digits".into(),
            ),
            ("0001", "0005", "FFFF", format!("datagram.dst: \"0005\" is not allowed: expected {everyone}")),
            ("0001", "001c", "FFFF", format!("datagram.dst: \"001c\" is not allowed: expected {everyone}")),
        ] {
            let text = format!(r#"{{"src": "{src}", "dst": "{dst}", "leader": "{leader}", "type": "x"}}"#);
            assert_eq!(error_of(&text), said);
        }
    }

    #[test]
    fn an_answer_without_a_mid_or_of_another_type_is_incorrect() {
        let to_client = |rest: &str| error_of(&with(&format!(r#""dst": "0015", "leader": "FFFF", {rest}"#)));
        assert_eq!(to_client(r#""type": "ok""#), "datagram: the key \"MID\" is missing");
        let said = "datagram.type: \"put\" is not allowed: expected ok, fail or redirect to a client";
        assert_eq!(to_client(r#""type": "put", "MID": "0015-1""#), said);
    }

    #[test]
    fn a_value_that_only_python_accepts_matches_no_put() {
        for value in [r#""\ud800""#, "NaN", "null", "3"] {
            let text = with(&format!(
                r#""dst": "0015", "leader": "FFFF", "MID": "0015-1", "type": "ok", "value": {value}"#
            ));
            let what = read(&text).expect(&text).what;
            assert!(
                matches!(what, Said::Answer { reply: Reply::Ok(Some(value)), .. } if value.len() < 4),
                "{text}"
            );
        }
    }
}
