//! The loss that a challenge asks for, and why a position can no longer lead to it.

use serde::{Deserialize, Serialize};

use super::model::state::{Cluster, Entry, Replica, WhatIfRole as Role};
use super::replay::words::{command, list, name};
use super::rules::Rules;
use super::rules::lines::Line;

/// `first` is applied at `index`, and then `second`. A command that is left out can be any.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
pub struct WhatIfGoal {
    index: i32,
    #[serde(skip_serializing_if = "Option::is_none")]
    first: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    second: Option<String>,
}

/// A translation builds its own sentence from `kind` and `command`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
pub struct WhatIfObstacle {
    pub kind: WhatIfObstacleKind,
    pub command: String,
    pub text: String,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(target_arch = "wasm32", derive(tsify::Tsify))]
#[serde(rename_all = "kebab-case")]
pub enum WhatIfObstacleKind {
    OtherLoss,
    CommittedFirst,
    Overwritten,
    InEveryLog,
    ProtectedByVoters,
}

fn fits(wanted: Option<&String>, entry: Entry) -> bool {
    wanted.is_none_or(|wanted| *wanted == command(entry))
}

impl WhatIfGoal {
    pub(crate) fn is_reached(&self, cluster: &Cluster) -> bool {
        let (Some(loss), Some(first)) = (cluster.loss, cluster.applied.get(self.index)) else { return false };
        loss.index == self.index && fits(self.first.as_ref(), first) && fits(self.second.as_ref(), loss.entry)
    }

    /// Why the goal is out of reach. The arguments rely on Raft's rules for logs, which no challenge changes.
    pub(crate) fn obstacle(&self, rules: &Rules, cluster: &Cluster) -> Option<WhatIfObstacle> {
        use WhatIfObstacleKind::{CommittedFirst, OtherLoss, Overwritten};

        if let Some(loss) = cluster.loss {
            let command = command(cluster.applied.get(loss.index)?);
            let text = format!(
                "This run loses {command} at index {}, but not in the way that the goal asks.",
                loss.index
            );
            return Some(WhatIfObstacle { kind: OtherLoss, command, text });
        }

        let applied = cluster.applied.get(self.index);
        if let Some(entry) = applied
            && !fits(self.first.as_ref(), entry)
        {
            let command = command(entry);
            let text = format!("{command} was committed first, so the goal can no longer be reached.");
            return Some(WhatIfObstacle { kind: CommittedFirst, command, text });
        }

        let in_logs = cluster.all().iter().filter_map(|one| one.log.get(self.index));
        let copies: Vec<Entry> = in_logs.chain(self.in_messages(cluster)).collect();
        let still_needed =
            if applied.is_some() { vec![&self.second] } else { vec![&self.first, &self.second] };
        for command in still_needed.into_iter().flatten() {
            if !copies.iter().any(|&entry| fits(Some(command), entry)) {
                let text =
                    format!("{command} can no longer be committed, because its last copy was overwritten.");
                return Some(WhatIfObstacle { kind: Overwritten, command: command.clone(), text });
            }
        }

        let mut contenders = copies.iter().filter(|&&entry| applied.is_none_or(|applied| applied == entry));
        contenders.find_map(|&entry| self.protection(rules, cluster, entry))
    }

    fn in_messages(&self, cluster: &Cluster) -> impl Iterator<Item = Entry> {
        let requests = cluster.held.iter().flatten().filter(|rpc| rpc.reply.is_none());
        requests.filter_map(|rpc| rpc.entries.get(self.index - rpc.log_index))
    }

    /// Why no other entry can take the place of this one (§5.4.3).
    fn protection(&self, rules: &Rules, cluster: &Cluster, entry: Entry) -> Option<WhatIfObstacle> {
        let command = command(entry);
        let lacks_entry = |one: &usize| cluster.replicas[*one].log.get(self.index) != Some(entry);
        let rivals: Vec<usize> = (0..cluster.size).filter(lacks_entry).collect();
        if rivals.is_empty() {
            let text = format!(
                "{command} can no longer be lost. It is in every log, so every future leader has it."
            );
            return Some(WhatIfObstacle { kind: WhatIfObstacleKind::InEveryLog, command, text });
        }

        // A leader can still add any number of entries from its term.
        let log_end = |one: &Replica| (one.log.last_term(), one.log.last_index());
        let best_log_end =
            |one: &Replica| if one.role == Role::Leader { (one.term, i32::MAX) } else { log_end(one) };
        let best_rival = rivals.iter().map(|&one| best_log_end(&cluster.replicas[one])).max()?;
        let voters: Vec<usize> =
            (0..cluster.size).filter(|&one| log_end(&cluster.replicas[one]) > best_rival).collect();
        if rules.get(Line::VoteUpToDate).changed.is_some() || 2 * voters.len() <= cluster.size {
            return None;
        }

        let ends_later = voters.iter().all(|&one| cluster.replicas[one].log.last_term() > best_rival.0);
        let lead = if ends_later && best_rival.0 > 0 { "end in a later term" } else { "are more up to date" };
        let rivals = list(rivals.into_iter().map(name));
        let text = format!(
            "{command} can no longer be lost. {} have it, and their logs {lead} than {rivals}'s. They are a \
             majority, so {rivals} can't win another election without {command}.",
            list(voters.into_iter().map(name))
        );
        Some(WhatIfObstacle { kind: WhatIfObstacleKind::ProtectedByVoters, command, text })
    }
}
