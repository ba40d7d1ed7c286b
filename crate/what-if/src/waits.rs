//! What each replica of a stuck cluster waits for, from a replay of its failed recovery.

use serde::Serialize;

use super::model::handler::{Decision, Trace};
use super::model::state::{Cluster, WhatIfRole as Role, WhatIfRpcName as RpcName};
use super::replay::words::{count, list, name, reason};
use super::rules::Rules;
use super::rules::lines::Line;
use super::search::recovery::{has_progressed, recover};

/// A leader from before the recovery may step down within this many moves, and explains nothing.
const SETTLING_MOVES: usize = 40;

#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
pub struct WhatIfWait {
    pub replica: usize,
    pub text: String,
}

/// What one replica went through during the recovery.
#[derive(Clone, Default)]
struct History {
    elections: i32,
    most_votes: i32,
    /// The cluster when this replica last was a candidate, and when it last had an entry to commit.
    as_candidate: Option<Cluster>,
    as_leader: Option<Cluster>,
    /// Why it was last denied a vote, and why it ignores replies.
    denial: Option<Decision>,
    ignored_reply: Option<Decision>,
    /// It still takes part in AppendEntries once the cluster has settled.
    has_a_leader: bool,
    /// Why it rejected the last AppendEntries, if it did.
    rejection: Option<Decision>,
}

pub struct Stall {
    pub waits: Vec<WhatIfWait>,
    /// Who is up, and who applies no new command.
    pub text: String,
}

pub fn explain(rules: &Rules, start: &Cluster) -> Stall {
    let mut moves = Vec::new();
    recover(start, rules, 0, &mut moves);
    let mut cluster = *start;
    let mut histories = vec![History::default(); start.size];
    for (replica, history) in histories.iter_mut().enumerate() {
        history.see(replica, start, &Trace::default(), false);
    }
    for (nth, &next) in moves.iter().enumerate() {
        let is_late = nth >= SETTLING_MOVES;
        let trace = cluster.trace(rules, next);
        for (replica, history) in histories.iter_mut().enumerate() {
            history.see(replica, &cluster, &trace, is_late);
        }
    }

    let mut waits = Vec::new();
    let mut behind = Vec::new();
    for (replica, history) in histories.iter().enumerate() {
        let text = if cluster.replicas[replica].is_down {
            "is down.".into()
        } else if has_progressed(start, &cluster, replica) {
            "applies new commands.".into()
        } else {
            behind.push(replica);
            history.wait(rules, replica, start, &cluster)
        };
        waits.push(WhatIfWait { replica, text: format!("{} {text}", name(replica)) });
    }
    Stall { waits, text: summary(start, &behind) }
}

fn summary(cluster: &Cluster, behind: &[usize]) -> String {
    let up = cluster.running().count();
    let running = if up == cluster.size { format!("all {up}") } else { format!("{up} of {}", cluster.size) };
    let failure = match *behind {
        _ if behind.len() == up => "no replica applies a new command".into(),
        [one] => format!("{} applies no new command", name(one)),
        _ => format!("{} apply no new command", list(behind.iter().copied().map(name))),
    };
    format!(
        "After this run, {running} replicas are up and the network is perfect, but {failure} in 20 seconds."
    )
}

/// Keeps the first of several refusals for one reason, whose terms and indexes are closest to the picture.
fn lasting(known: Option<Decision>, latest: Option<&Decision>) -> Option<Decision> {
    let latest = latest?;
    let same_reason = known.filter(|known| known.line == latest.line && known.raft == latest.raft);
    Some(same_reason.unwrap_or(*latest))
}

impl History {
    fn see(&mut self, me: usize, cluster: &Cluster, trace: &Trace, is_late: bool) {
        let own = &cluster.replicas[me];
        self.elections += i32::from(trace.of(&[Line::TimeoutTerm]).any(|one| one.replica == me));

        // An inherited entry waits in Raft too, so only one from its own term explains anything.
        let awaits_own_entry = own.commit_index < own.log.last_index() && own.log.last_term() == own.term;
        match own.role {
            Role::Leader if is_late && awaits_own_entry => {
                self.as_leader = Some(*cluster);
            }
            Role::Candidate => {
                self.as_candidate = Some(*cluster);
                self.most_votes = self.most_votes.max(own.votes());
            }
            _ => {}
        }
        let Some(rpc) = trace.rpc else { return };
        if rpc.from == me {
            let ignored = trace.of(&[Line::TallyFresh, Line::ReplyFresh]).find(|one| one.value == 0);
            self.ignored_reply = lasting(self.ignored_reply, ignored);
            if rpc.name == RpcName::RequestVote {
                self.denial = lasting(self.denial, trace.refusal()).or(self.denial);
            }
        }
        if rpc.name == RpcName::AppendEntries && (rpc.to == me || rpc.from == me) {
            self.has_a_leader |= is_late;
            if rpc.to == me {
                self.rejection = lasting(self.rejection, trace.refusal());
            }
        }
    }

    fn wait(&self, rules: &Rules, me: usize, start: &Cluster, end: &Cluster) -> String {
        let campaigns = self.elections > 0 || end.replicas[me].role == Role::Candidate;
        let mut text = match (&self.as_leader, &self.as_candidate) {
            (Some(cluster), _) => self.as_a_leader(rules, me, start, cluster),
            (_, Some(cluster)) if campaigns && !self.has_a_leader => self.as_a_candidate(rules, me, cluster),
            _ if !self.has_a_leader => "waits for a leader, and never starts an election.".into(),
            _ => self.as_a_follower(me, start, end),
        };
        if let Some(why) = &self.ignored_reply {
            text += &format!(" {} ignores replies, because {}.", name(me), reason(why));
        }
        text
    }

    fn as_a_leader(&self, rules: &Rules, me: usize, start: &Cluster, cluster: &Cluster) -> String {
        let own = &cluster.replicas[me];
        let index = own.log.last_index();
        let copies = cluster.holders(me, index).count() as i32;
        let lack = match cluster.copies_needed(rules, me, index, copies) {
            Some(needed) => format!("and needs {needed}"),
            None => "but leader.commits stays false".into(),
        };
        let later = if start.replicas[me].role == Role::Leader { "" } else { "is elected later, and then " };
        let mut text = format!(
            "{later}waits as leader to commit a new entry. It counts {copies} of {} copies, {lack}.",
            cluster.size
        );
        if let Some(why) = &self.rejection {
            text += &format!(" It rejects other leaders' requests, because {}.", reason(why));
        }
        text
    }

    fn as_a_candidate(&self, rules: &Rules, me: usize, cluster: &Cluster) -> String {
        let votes = count(self.most_votes, "vote", "votes");
        let tries = match self.elections {
            0 => format!("It has {votes} and never starts another election"),
            elections => {
                format!("In {} it gets at most {votes}", count(elections, "more election", "more elections"))
            }
        };
        let mut text = match cluster.votes_needed(rules, me) {
            Some(needed) => format!("waits for {}. {tries}.", count(needed, "vote", "votes")),
            None => format!("waits to be elected, but tally.wins stays false. {tries}."),
        };
        if let Some(why) = &self.denial {
            text += &format!(" {} denies its vote, because {}.", name(why.replica), reason(why));
        }
        text
    }

    fn as_a_follower(&self, me: usize, start: &Cluster, end: &Cluster) -> String {
        let own = &end.replicas[me];
        let has_new_entry = own.log.entries().iter().any(|entry| entry.command > start.writes);
        match &self.rejection {
            Some(why) => {
                format!("waits for entries, but rejects the leader's requests, because {}.", reason(why))
            }
            None if has_new_entry => {
                format!("has new entries, and waits for its commitIndex to rise above {}.", own.commit_index)
            }
            None => "hears from the leader, and waits for new entries that never reach its log.".into(),
        }
    }
}
