//! Describes configuration changes in words.

use crate::raft::{ChangeRefusal, Configuration, Event, LogIndex};

use super::narrate::names;

/// Describes an event about membership. Empty for all others.
#[inline(never)]
pub(super) fn describe_membership(who: &str, event: &Event) -> String {
    match *event {
        Event::ChangeBegun { voters, learners } => {
            let next = Configuration { voters, learners, ..Configuration::default() };
            format!("{who} begins to change the configuration to {}", next.text())
        }
        Event::ChangeGivenUp { late } => {
            let have = if late.len() == 1 { "has" } else { "have" };
            format!("{who} gives up changing the configuration: {} {have} not caught up", names(late))
        }
        Event::ChangeRefused { why } => {
            format!("{who} refuses to change the configuration: {}", change_refusal(why))
        }
        Event::Configured { index: LogIndex::ZERO, configuration: first } => {
            format!("{who} returns to the initial configuration: {}", first.text())
        }
        Event::Configured { index, configuration: next } => {
            format!("{who} uses the configuration in entry {index} from now on: {}", next.text())
        }
        Event::ConfigurationCommitted { index, configuration: done } => {
            format!("The configuration of entry {index} is committed: {}", done.text())
        }
        Event::Resigned { index, term } => {
            format!(
                "{who} no longer leads term {term}: it does not vote in the configuration of entry {index}"
            )
        }
        Event::DoesNotStand => format!("{who} does not start an election: it is not a voter"),
        _ => String::new(),
    }
}

fn change_refusal(why: ChangeRefusal) -> String {
    match why {
        ChangeRefusal::Unfinished { index } => format!("the change in entry {index} is not finished"),
        ChangeRefusal::NothingCommitted { term } => format!("no entry from its term {term} is committed yet"),
        ChangeRefusal::Nothing => "nothing would change".into(),
        ChangeRefusal::NoVoter => "nobody would be left to vote".into(),
        ChangeRefusal::NotLeader => "it does not lead".into(),
    }
}
