//! Explains why no replica becomes the leader.

use crate::guest::protocols::course::transcript::{Input, MessageRecord, Purpose};
use crate::guest::report::words::counted;
use crate::raft::{Micros, NodeSet};

use super::lookup::Lookup;
use super::problem::Problem;
use super::view::{MAX_PROBED_STEPS, View};

/// Usual election timeouts have expired after this long.
const ELECTION_TIMEOUT: Micros = Micros(2_000_000);

/// The responses to a request have arrived after this long.
const ROUND: Micros = Micros(50_000);

/// Call it only if no replica has acted as the leader `since` then.
pub fn no_leader(view: &View<'_>, since: Micros) -> Problem {
    let is_delivered = |one: &&MessageRecord| view.is_up(one.from) && !one.arrivals.is_empty();
    let messages = Vec::from_iter(view.peer_messages(since).filter(is_delivered));
    let by_name = messages.iter().find(|one| one.is_of_election && !one.is_response);
    let Some(request) = by_name.or(messages.first()) else { return no_election(view, since) };

    let name = &request.name;
    if messages.iter().all(|one| one.name == *name) {
        let arrivals: usize = messages.iter().map(|one| one.arrivals.len()).sum();
        let text = format!(
            "{name} arrives {}, and no replica answers it with another type of message.",
            counted(arrivals, "time")
        );
        return Problem::new(request.at, text).marking(view.handling(request.arrivals[0]));
    }

    // The first election may be an unlucky one, so this explains the one that came closest.
    let requests = messages.iter().filter(|one| one.name == *name).take(200);
    let elections = Vec::from_iter(requests.map(|request| Election::of(view, request)));
    let best = elections.iter().rev().max_by_key(|one| (one.supporters.len(), one.refusal.is_some()));
    best.map_or_else(|| no_election(view, since), |election| election.problem(view))
}

struct Election<'a> {
    request: &'a MessageRecord,
    /// The replicas that responded without a refusal that we recognize.
    supporters: NodeSet,
    last_support: Option<usize>,
    refusal: Option<&'a MessageRecord>,
}

impl<'a> Election<'a> {
    fn of(view: &View<'a>, request: &'a MessageRecord) -> Self {
        let steps = &view.transcript.steps;
        let mut election =
            Self { request, supporters: NodeSet::default(), last_support: None, refusal: None };

        let later = view.steps_of(request.from, request.step + 1);
        for step in later.take_while(|&step| steps[step].at <= request.at.after(ROUND)) {
            let Input::Message(number) = steps[step].input else { continue };
            let response = &view.transcript.messages[number];
            if response.refuses {
                election.refusal = Some(response);
            } else if response.name != request.name {
                election.supporters.insert(response.from);
                election.last_support = Some(step);
            }
        }
        election
    }

    fn problem(&self, view: &View<'_>) -> Problem {
        let Self { request, supporters, .. } = self;
        let asks = format!("{} sends {}", view.name(request.from), request.name);

        if let Some(step) = self.last_support
            && supporters.len() + 1 >= view.majority()
        {
            let text = format!(
                "{asks} and gets a response ({}) from {}, but does not announce itself as the leader.",
                view.input_name(step).unwrap_or_default(),
                counted(supporters.len(), "replica"),
            );
            return Problem::new(request.at, text).marking(view.handling(step));
        }

        if let Some(refusal) = self.refusal {
            let text = format!("{asks} and gets too few votes: {} denies its vote.", view.name(refusal.from));
            return Problem::new(refusal.at, text).marking(view.sender(refusal));
        }

        let text =
            format!("{asks}, and hears back from {} within 50 ms.", counted(supporters.len(), "replica"));
        let mut arrivals = view.sent_in(request.step).iter().flat_map(|one| &one.arrivals);
        let ignored = arrivals.find(|&&step| !supporters.contains(view.transcript.steps[step].replica));
        Problem::new(request.at, text).marking(ignored.map(|&step| view.handling(step)).unwrap_or_default())
    }
}

fn no_election(view: &View<'_>, since: Micros) -> Problem {
    let steps = &view.transcript.steps;
    let text = "Nobody starts an election: no running replica gets a message from another.";
    let mut problem = Problem::new(since, text);
    let Some(replica) = view.adapter.names.all().iter().find(|&id| view.is_up(id)) else { return problem };

    let overdue = since.after(ELECTION_TIMEOUT);
    let late = Vec::from_iter(view.steps_of(replica, 0).filter(|&step| steps[step].at >= overdue));
    let timers = late.iter().filter(|&&step| steps[step].input == Input::Timer);

    // A timer that is not set again fires only once.
    let is_early_timer =
        |&step: &usize| steps[step].input == Input::Timer && (since..overdue).contains(&steps[step].at);
    let early_timer = view.steps_of(replica, 0).rfind(is_early_timer);
    let failed = Vec::from_iter(
        early_timer.iter().chain(timers.take(3)).chain(&late).take(MAX_PROBED_STEPS / 2).copied(),
    );

    let first_election =
        view.transcript.messages.iter().find(|one| one.purpose == Purpose::ToReplicas && one.at < since);
    if let Some(request) = first_election.filter(|one| !one.is_claim) {
        let label = "the first election got past this condition, and this replica does not";
        problem.lookups.push(Lookup::Divergence { success: view.sending(request), failed, label });
    }

    let never_wakes = view.steps_of(replica, 0).skip(1).all(|step| steps[step].input != Input::Timer);
    if never_wakes {
        problem.text.push_str(&format!(" No timeout ever wakes {} up.", view.name(replica)));
        if let Some(start) = view.steps_of(replica, 0).next() {
            problem.lookups.extend(view.blocked(start));
            problem.lookups.push(Lookup::Wait(start));
        }
    }
    problem
}
