//! Writes a game as a playback for the stage (`web/docs/playback.md`).

use serde_json::{Value, json};

use crate::json::BadInput;

use super::model::moves::{WhatIfFate as Fate, WhatIfGame, WhatIfMove as Move};
use super::model::state::{Cluster, Replica, Rpc, SLOTS, WhatIfRpcName as RpcName};
use super::replay::quorums::WhatIfQuorums;
use super::replay::words::{KEY, name};
use super::replay::{STEP_TIME, WhatIfStep, replay, views};
use super::search::recovery::is_stuck;
use super::waits;

/// The microseconds that a message travels. A step has two hops, and then a pause.
const HOP: u32 = STEP_TIME / 4;

pub fn playback(game: &WhatIfGame) -> Result<String, BadInput> {
    let rules = game.checked_rules()?;
    let run = replay(&rules, game.replicas, &game.moves);
    let finale = run.steps.last().map_or(HOP, |step| step.at + STEP_TIME);
    let end = finale + STEP_TIME;
    let mut writer = Writer { events: Vec::new(), now: 0, end, held: [None; SLOTS as usize] };
    let mut cluster = Cluster::new(game.replicas);
    for replica in 0..cluster.size {
        writer.replica(replica, &Replica::default(), &cluster);
    }
    writer.quorums(&run.start.mechanisms);
    for step in &run.steps {
        let before = cluster;
        let rpc = cluster.trace(&rules, step.played).rpc;
        writer.step(step, rpc.as_ref(), &before, &cluster);
    }

    writer.now = finale;
    if let Some(loss) = &run.loss {
        let members = [name(loss.first.replica), name(loss.second.replica)];
        writer.add("violation", json!({"name": "StateMachineSafety", "text": loss.text, "members": members}));
    } else if is_stuck(&cluster, &rules) {
        let waits: Vec<String> =
            waits::explain(&rules, &cluster).waits.into_iter().map(|wait| wait.text).collect();
        writer.add(
            "note",
            json!({"kind": "fault", "text": format!("The cluster is stuck. {}", waits.join(" "))}),
        );
    }

    let about = match rules.change().replace('\n', "; ") {
        change if change.is_empty() => "Raft without any change".into(),
        change => format!("Raft with this change: {change}"),
    };
    let members: Vec<String> = (0..cluster.size).map(name).collect();
    let header = json!({
        "raft_playground_playback": 1,
        "title": "What if?",
        "about": about,
        "members": members,
        "end": end,
    });
    Ok(std::iter::once(header).chain(writer.events).map(|line| line.to_string() + "\n").collect())
}

struct Writer {
    events: Vec<Value>,
    now: u32,
    end: u32,
    /// The IDs of held messages that have not arrived yet. A message's ID is its place in `events`.
    held: [Option<usize>; SLOTS as usize],
}

impl Writer {
    fn add(&mut self, kind: &str, mut event: Value) {
        event["at"] = self.now.into();
        event["type"] = kind.into();
        self.events.push(event);
    }

    fn quorums(&mut self, quorums: &WhatIfQuorums) {
        self.add("quorums", json!(quorums));
    }

    fn step(&mut self, step: &WhatIfStep, rpc: Option<&Rpc>, before: &Cluster, after: &Cluster) {
        self.now = step.at;
        let kind = match (step.played, rpc.map(|rpc| rpc.name)) {
            _ if !step.differences.is_empty() => "fault",
            (Move::Timeout { .. }, _) => "election",
            (Move::Write { .. }, _) => "client",
            (_, Some(RpcName::RequestVote)) => "vote",
            (_, Some(RpcName::AppendEntries)) => "replication",
            (_, None) => "fault",
        };
        let text = step.differences.iter().fold(step.caption.clone(), |text, one| text + " " + &one.text);
        self.add("note", json!({"kind": kind, "text": text}));

        match (step.played, rpc) {
            _ if step.skipped => {}
            (Move::Timeout { replica } | Move::Write { replica }, _) => {
                self.replica(replica, &before.replicas[replica], after);
            }
            (Move::Crash { replica }, _) => self.add("crash", json!({"member": name(replica), "text": ""})),
            (Move::Restart { replica }, _) => {
                if !before.replicas[replica].is_down {
                    self.add("crash", json!({"member": name(replica), "text": ""}));
                }
                self.now += HOP;
                self.add("restart", json!({"member": name(replica), "text": ""}));
                self.replica(replica, &Replica { last_applied: 0, ..before.replicas[replica] }, after);
            }
            (Move::Drop { slot }, _) => self.hold(slot, None),
            (Move::Send { fate, slot, .. }, Some(rpc)) => {
                let id = self.send(&Rpc { reply: None, ..*rpc });
                self.carry_request(id, rpc, (fate, slot.unwrap_or(0)), before, after);
            }
            (Move::Deliver { slot, fate }, Some(rpc)) => {
                let held = before.held[usize::from(slot)].unwrap_or(*rpc);
                // A duplicate is drawn as a new message.
                let id = self.held[usize::from(slot)].take().unwrap_or_else(|| self.send(&held));
                match held.reply {
                    Some(_) => self.arrive(id, rpc.from, before, after),
                    None => self.carry_request(id, rpc, (fate, slot), before, after),
                }
            }
            (Move::Send { .. } | Move::Deliver { .. }, None)
            | (Move::Retry { .. } | Move::Read { .. }, _) => {}
        }
        self.quorums(&step.state.mechanisms);
    }

    fn carry_request(
        &mut self,
        mut id: usize,
        rpc: &Rpc,
        (fate, slot): (Fate, u8),
        before: &Cluster,
        after: &Cluster,
    ) {
        if fate.delivers_request() {
            self.arrive(id, rpc.to, before, after);
            id = self.send(rpc);
        }
        match fate {
            Fate::Deliver => self.arrive(id, rpc.from, before, after),
            Fate::HoldRequest | Fate::HoldReply => {
                self.events[id]["arrives"] = (self.end + STEP_TIME).into();
                self.hold(slot, Some(id));
            }
            Fate::DropRequest | Fate::DropReply => {
                self.now += HOP / 2;
                self.add("lose", json!({"id": id, "why": "dropped"}));
            }
        }
    }

    fn hold(&mut self, slot: u8, id: Option<usize>) {
        if let Some(replaced) = std::mem::replace(&mut self.held[usize::from(slot)], id) {
            self.add("lose", json!({"id": replaced, "why": "dropped"}));
        }
    }

    /// Sends the reply if there is one, or else the request.
    fn send(&mut self, rpc: &Rpc) -> usize {
        let (kind, body) = match (rpc.name, rpc.reply) {
            (RpcName::RequestVote, None) => (
                "RequestVote",
                json!({"term": rpc.term, "lastLogIndex": rpc.log_index, "lastLogTerm": rpc.log_term}),
            ),
            (RpcName::AppendEntries, None) => {
                let body = json!({
                    "term": rpc.term,
                    "prevLogIndex": rpc.log_index,
                    "prevLogTerm": rpc.log_term,
                    "entries": views::entries(rpc.entries.entries()),
                    "leaderCommit": rpc.leader_commit,
                });
                ("AppendEntries", body)
            }
            (RpcName::RequestVote, Some(reply)) => {
                ("RequestVoteReply", json!({"term": reply.term, "voteGranted": reply.accepted}))
            }
            (RpcName::AppendEntries, Some(reply)) => {
                ("AppendEntriesReply", json!({"term": reply.term, "success": reply.accepted}))
            }
        };
        let (from, to) = if rpc.reply.is_some() { (rpc.to, rpc.from) } else { (rpc.from, rpc.to) };
        let id = self.events.len();
        let event = json!({
            "id": id,
            "from": name(from),
            "to": name(to),
            "name": kind,
            "arrives": self.now + HOP,
            "body": body.to_string(),
        });
        self.add("send", event);
        id
    }

    fn arrive(&mut self, id: usize, receiver: usize, before: &Cluster, after: &Cluster) {
        self.now += HOP;
        self.events[id]["arrives"] = self.now.into();
        self.add("receive", json!({"id": id}));
        self.replica(receiver, &before.replicas[receiver], after);
    }

    fn replica(&mut self, replica: usize, old: &Replica, cluster: &Cluster) {
        let (member, new) = (name(replica), &cluster.replicas[replica]);
        if new.log != old.log {
            let unchanged = new.log.shared_with(&old.log) as usize;
            let entries = views::entries(&new.log.entries()[unchanged..]);
            self.add("log", json!({"member": member, "from": unchanged + 1, "entries": entries}));
        }
        // The empty text keeps the stage's own sentence from replacing the caption.
        let state = json!({
            "member": member,
            "role": new.role,
            "term": new.term,
            "votedFor": cluster.vote_of(replica).map(name),
            "commitIndex": new.commit_index,
            "text": "",
        });
        self.add("state", state);
        if let Some(entry) = new.log.get(new.last_applied).filter(|_| new.last_applied > old.last_applied) {
            let value = entry.command.to_string();
            self.add(
                "store",
                json!({"member": member, "key": KEY, "value": value, "applied": new.last_applied}),
            );
        }
    }
}
