//! Tells the shared diagnosis of a stall what only the CS 3700 protocol knows, and reports dropped requests.

use crate::observe::naming::deciding_line;
use crate::observe::visibility::Need;
use crate::raft::{Micros, NodeId};
use crate::report::words::list;
use crate::rules::finding::{Finding, Kind};
use crate::rules::stalls::Diagnosis;
use crate::rules::stalls::stuck::LateCommands;
use crate::run::Run;
use crate::run::observer::Observer;
use crate::run::stall::{Needs, StallFacts};

use super::adapter::Cs3700Adapter;

/// The diagnosis looks at this much of a stall. A client's two requests are as far apart.
pub const WINDOW: Micros = Micros(4_000_000);

/// A put that has waited this long is stuck.
const LONGEST_WAIT: Micros = Micros(1_000_000);

/// None without the monitor's rules. Among ours, the others' messages would say nothing about the program.
pub fn diagnose(run: &Run) -> Option<Diagnosis> {
    let (adapter, observer) = (run.adapter_as::<Cs3700Adapter>()?, &run.observer);
    let from = observer.activity.start(run.now);
    if adapter.inspector.is_none() || run.processes.has_natives() || from >= run.now || from < run.disturbed {
        return None;
    }

    let mut stuck_values = Vec::new();
    for put in observer.monitor.history.operations() {
        if put.is_open && put.invoked >= run.disturbed && put.invoked.after(LONGEST_WAIT) <= run.now {
            stuck_values.extend(put.request.value.as_deref());
        }
    }
    let late = LateCommands {
        has_command: &|command| stuck_values.contains(&command),
        has_value: &|value| adapter.values.text(value).is_some_and(|text| stuck_values.contains(&text)),
        // A program's store is not seen, and these puts have no answer.
        first_applied: None,
        // A program may encode its entries so that we cannot find a value in a message.
        sees_acceptances: observer.monitor.visibility.has(Need::LOG),
    };
    observer.diagnose_stall(&StallFacts {
        now: run.now,
        members: observer.names.all(),
        needs: Needs::Majority,
        leader: leader(observer, from),
        late: (!stuck_values.is_empty()).then_some(late),
        resets: &adapter.timer.as_ref().map_or_default(|timer| timer.resets_since(from)),
        line_of: deciding_line,
    })
}

/// The leader of the highest term: by the role's variable, or else by who sends AppendEntries from this time on.
fn leader(observer: &Observer, from: Micros) -> Option<(i64, NodeId)> {
    let monitor = &observer.monitor;
    if monitor.visibility.has(Need::ROLE) && monitor.visibility.has(Need::TERM) {
        let up = observer.names.all().without(observer.down);
        let leaders = up.iter().filter(|&id| monitor.state(id).leads);
        return leaders.map(|id| (monitor.state(id).term.unwrap_or_default(), id)).max();
    }
    let exchanges = observer.activity.exchanges(from, |_| None);
    let from_leaders = exchanges.iter().filter(|one| one.rpc.is_from_leader());
    let by_messages = from_leaders.filter_map(|one| Some((one.rpc.term?, one.from))).max();
    let by_role = || observer.names.all().iter().find(|&id| monitor.state(id).leads).map(|id| (0, id));
    by_messages.or_else(by_role)
}

impl Cs3700Adapter {
    /// The first request that a replica has left without an answer, although it was up and did not lead.
    pub fn first_dropped_request(&self) -> Option<Finding> {
        let first = self.request_watch.as_ref()?.dropped().into_iter().next()?;
        let place = first.last_handling.as_ref().and_then(|handling| handling.place.clone());
        let (at, replica) = (first.overdue_at, first.replica);
        Some(Finding::new(at, replica, Kind::RequestDropped(first.into()), place))
    }

    /// How many such requests each replica has, if there are several.
    pub(super) fn remark_on_dropped_requests(&self) -> Option<String> {
        let dropped = self.request_watch.as_ref()?.dropped();
        if dropped.len() < 2 {
            return None;
        }
        let mut counts = Vec::new();
        for id in self.names.all().iter() {
            let count = dropped.iter().filter(|one| one.replica == id).count();
            if count > 0 {
                counts.push(format!("{count} by {}", self.names.of(id)));
            }
        }
        Some(format!(
            "{} requests were left unanswered by a replica that was up and was not the leader: {}.",
            dropped.len(),
            list(counts)
        ))
    }
}
