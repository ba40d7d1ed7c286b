//! The requests and replies in a Raft's reports, as the monitor compares them with Figure 2.

use std::rc::Rc;

use crate::engine::fields::Numbers;
use crate::engine::process::SourceLocation;
use crate::engine::rpc::RpcKind;
use crate::observe::observation::{Observation, SentReply, SentRequest};
use crate::raft::NodeId;

use super::report::{PlaceId, Report, Summary, call_in, kind_of};

pub fn observe(
    report: &Report,
    replicas: usize,
    line: impl Fn(PlaceId) -> Option<Rc<SourceLocation>>,
) -> Option<Observation> {
    match *report {
        Report::Call { to, ref method, ref args, place, ref wire } if usize::from(to) < replicas => {
            let kind = kind_of(method, args);
            Some(Observation::Requests(SentRequest {
                kind,
                to: NodeId(to),
                call: call_in(wire),
                term: args.term(),
                position: position_in(kind, args),
                place: line(place),
            }))
        }
        Report::Reply { to, ref method, ref args, ref reply, place, ref wire, handled } => {
            Some(Observation::Replies(SentReply {
                kind: kind_of(method, args),
                to: NodeId(to),
                call: call_in(wire),
                request_term: args.term(),
                term: reply.term(),
                agrees: reply.agrees(),
                is_reported: handled.is_some_and(|handled| handled.is_reported),
                place: place.and_then(line),
            }))
        }
        _ => None,
    }
}

fn position_in(kind: RpcKind, args: &Summary) -> Option<(i64, i64)> {
    let numbers = Numbers::from_iter(args.numbers.clone());
    let fields = numbers.of_append();
    let previous = fields.previous_index.zip(fields.previous_term);
    match kind {
        // A struct that serves both RPCs may leave its previous index at 0 in a RequestVote.
        RpcKind::RequestVote => numbers.last_entry().or(previous.filter(|&(index, _)| index > 0)),
        RpcKind::AppendEntries => previous,
        _ => None,
    }
}
