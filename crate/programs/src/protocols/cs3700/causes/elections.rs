//! Explains why no replica becomes the leader, or why no leader lasts.

use crate::protocols::cs3700::transcript::{Input, MessageRecord, Purpose, StepRecord};
use crate::raft::{Micros, NodeId, NodeSet};
use crate::report::evidence::Awaited;
use crate::report::words::{counted, seconds};

use super::lookup::Lookup;
use super::missing::Missing;
use super::problem::Problem;
use super::view::View;

/// The responses to a request have arrived after this long.
const ROUND: Micros = Micros(50_000);

/// Candidates that start this close together compete for the same votes.
const SAME_TIME: Micros = Micros(20_000);

/// Call it only if no replica has acted as the leader `since` then.
pub fn no_leader(view: &View<'_>, since: Micros) -> Problem {
    let is_delivered = |one: &&MessageRecord| view.is_up(one.from) && !one.arrivals.is_empty();
    let messages = Vec::from_iter(view.peer_messages(since).filter(is_delivered));
    let by_name = messages.iter().find(|one| one.is_of_election && !one.is_response);
    let Some(request) = by_name.or(messages.first()) else { return no_election(view, since) };

    let name = &request.name;
    if messages.iter().all(|one| one.name == *name) {
        let arrivals: usize = messages.iter().map(|one| one.arrivals.len()).sum();
        let text =
            format!("{name} arrives {}, and no answer of another type arrives.", counted(arrivals, "time"));
        return Problem::new(request.at, text).marking(view.handling(request.arrivals[0]));
    }

    // The first election may be an unlucky one, so this explains the one that came closest.
    let requests = messages.iter().filter(|one| one.name == *name).take(200);
    let elections = Vec::from_iter(requests.map(|request| Election::of(view, request)));
    if let Some(problem) = split_votes(view, &elections) {
        return problem;
    }
    let best = elections.iter().rev().max_by_key(|one| (one.supporters.len(), one.refusal.is_some()));
    best.map_or_else(|| no_election(view, since), |election| election.problem(view))
}

/// None unless nearly every election has so many candidates that nobody gets a majority.
fn split_votes(view: &View<'_>, elections: &[Election<'_>]) -> Option<Problem> {
    let candidates = |request: &MessageRecord| {
        let others = elections.iter().map(|one| one.request);
        let rivals = others.filter(|other| other.at.0.abs_diff(request.at.0) <= SAME_TIME.0);
        NodeSet::from_iter(rivals.map(|other| other.from)).len()
    };
    let split = Vec::from_iter(elections.iter().filter(|one| candidates(one.request) >= view.majority()));
    let first = split.first()?.request;
    if 10 * split.len() < 9 * elections.len() {
        return None;
    }

    let text = format!(
        "{} replicas send {} within 20 ms of {}, and nearly every election that we looked at has that many candidates at once. \
         Check that election timeouts are random, and long enough for the votes to arrive.",
        view.majority(),
        first.name,
        seconds(first.at),
    );
    Some(Problem::new(first.at, format!("At least {text}")).marking(view.sender(first)))
}

/// None unless the replicas talk to each other only once a client's request arrives.
pub fn waits_for_clients(view: &View<'_>) -> Option<Problem> {
    let steps = &view.transcript.steps;
    let first = view.peer_messages(Micros::ZERO).next()?;
    if !matches!(steps[first.step].input, Input::Request(_)) {
        return None;
    }

    let replica = view.name(first.from);
    let start = view.steps_of(first.from, 0).next()?;
    if never_sets_timeout(view, first.from) {
        let text = format!(
            "{replica} never waits with a timeout, so only a message can wake it. The replicas send each other \
             nothing until a client's request arrives."
        );
        return Some(Problem::new(first.at, text).marking([Lookup::Wait(start)]));
    }

    let text = format!(
        "The replicas send each other nothing until a client's request reaches {replica} at {}. Check the \
         election timer also when no message arrives.",
        seconds(first.at)
    );
    let mut problem = Problem::new(first.at, text).marking(view.sender(first));
    if let Some(idle) = view.steps_of(first.from, start + 1).rfind(|&step| step < first.step) {
        problem.misses(
            Missing::Message(view.sending(first)),
            view.scope(first.from, Micros::ZERO, steps[idle].at),
        );
    }
    Some(problem)
}

/// False if we cannot know.
fn never_sets_timeout(view: &View<'_>, replica: NodeId) -> bool {
    !view.transcript.is_real_time
        && view.steps_of(replica, 0).all(|step| view.transcript.steps[step].wake == Micros::NEVER)
}

/// Explains why the sender of `second` acts as the leader, after the sender of `first` did.
pub fn takeover(view: &View<'_>, first: &MessageRecord, second: &MessageRecord) -> Problem {
    let steps = &view.transcript.steps;
    let (old, new) = (view.name(first.from), view.name(second.from));
    let asks_for_votes = |one: &MessageRecord| one.is_of_election && !one.is_response;
    let leads_in =
        |step: usize, leader| view.received(step).is_some_and(|one| one.is_claim && one.from == leader);

    if let Some(heard) = view.steps_of(first.from, second.step).find(|&step| leads_in(step, second.from)) {
        let mut own = view.peer_messages(first.at).filter(|one| one.from == first.from);
        let next = own.find(|one| asks_for_votes(one) || (one.is_claim && one.step > heard));
        if next.is_some_and(|one| one.is_claim) {
            let text = format!(
                "{old} goes on acting as the leader after {new} has sent it {} as the leader. Check that a \
                 replica votes once per term, and that a leader steps down when it sees a higher term.",
                view.input_name(heard).unwrap_or_default(),
            );
            return Problem::new(steps[heard].at, text).marking(view.handling(heard));
        }
    }

    let mut earlier =
        view.peer_messages(first.at).filter(|one| one.from == second.from && one.step <= second.step);
    let challenge = earlier.find(|one| asks_for_votes(one)).unwrap_or(second);
    let before = view.steps_of(second.from, first.step).take_while(|&step| step <= challenge.step);
    let heard = Vec::from_iter(before.filter(|&step| leads_in(step, first.from)));
    let Some((last, heartbeat)) = heard.last().and_then(|&step| Some((step, view.received(step)?))) else {
        let text = format!("{new} sends {} before it has heard that {old} leads.", challenge.name);
        return Problem::new(challenge.at, text).marking(view.sender(challenge));
    };

    let silence = challenge.at.0 - steps[last].at.0;
    let text = format!(
        "{new} sends {} {} ms after the last {} from the leader {old} reached it.",
        challenge.name,
        silence / 1_000,
        heartbeat.name,
    );
    let longest_pause = heard.windows(2).map(|pair| steps[pair[1]].at.0 - steps[pair[0]].at.0).max();
    if longest_pause.is_some_and(|pause| silence <= pause) {
        let text = format!("{text} Check that this message resets the election timer.");
        return Problem::new(challenge.at, text).marking(view.handling(last));
    }

    let text = format!(
        "{text} Check that the leader sends heartbeats more often than the shortest election timeout, and that each one resets that timer."
    );
    Problem::new(challenge.at, text).marking(view.sender(heartbeat))
}

struct Election<'a> {
    request: &'a MessageRecord,
    /// The replicas that responded without a refusal that we recognize.
    supporters: NodeSet,
    /// The steps in which their responses arrived, up to the one that completes a majority.
    vote_steps: Vec<usize>,
    deniers: NodeSet,
    refusal: Option<&'a MessageRecord>,
}

impl<'a> Election<'a> {
    fn of(view: &View<'a>, request: &'a MessageRecord) -> Self {
        let steps = &view.transcript.steps;
        let mut election = Self {
            request,
            supporters: NodeSet::default(),
            vote_steps: Vec::new(),
            deniers: NodeSet::default(),
            refusal: None,
        };

        let later = view.steps_of(request.from, request.step + 1);
        for step in later.take_while(|&step| steps[step].at <= request.at.after(ROUND)) {
            let Input::Message(number) = steps[step].input else { continue };
            let response = &view.transcript.messages[number];
            if response.refuses {
                election.deniers.insert(response.from);
                election.refusal = Some(response);
            } else if response.name != request.name {
                if !election.supporters.contains(response.from) && !election.has_majority(view) {
                    election.vote_steps.push(step);
                }
                election.supporters.insert(response.from);
            }
        }
        election
    }

    fn has_majority(&self, view: &View<'_>) -> bool {
        self.supporters.len() + 1 >= view.majority()
    }

    fn problem(&self, view: &View<'_>) -> Problem {
        let Self { request, supporters, .. } = self;
        let asks = format!("{} sends {}", view.name(request.from), request.name);

        if let Some(&step) = self.vote_steps.last().filter(|_| self.has_majority(view)) {
            let text = format!(
                "{asks} and gets a response ({}) from {}, but does not announce itself as the leader.",
                view.input_name(step).unwrap_or_default(),
                counted(supporters.len(), "replica"),
            );

            // A candidate that miscounts may take an earlier vote for the deciding one, and ignore the rest.
            let votes = self.vote_steps.iter().map(|&step| (step, view.handling(step)));
            let mut problem = Problem::new(request.at, text).marking([Lookup::Furthest(votes.collect())]);
            problem.misses(
                Missing::Step(Awaited::Leadership),
                view.scope(request.from, request.at, request.at.after(ROUND)),
            );
            return problem;
        }

        if let Some(refusal) = self.refusal {
            let text = format!(
                "{asks}. Within 50 ms, it gets a denial from {}, and another kind of response from {}.",
                counted(self.deniers.len(), "replica"),
                counted(supporters.len(), "replica")
            );
            return Problem::new(refusal.at, text).marking(view.sender(refusal));
        }

        let text =
            format!("{asks}, and hears back from {} within 50 ms.", counted(supporters.len(), "replica"));
        let mut arrivals = view.sent_in(request.step).iter().flat_map(|one| &one.arrivals);
        let ignored = arrivals.find(|&&step| !supporters.contains(view.transcript.steps[step].replica));
        Problem::new(request.at, text).marking(ignored.map_or_default(|&step| view.handling(step)))
    }
}

fn no_election(view: &View<'_>, since: Micros) -> Problem {
    let text = "We see no election: no running replica gets a message from another.";
    let mut problem = Problem::new(since, text);
    let Some(replica) = view.adapter.names.all().iter().find(|&id| view.is_up(id)) else { return problem };

    let first_election =
        view.transcript.messages.iter().find(|one| one.purpose == Purpose::ToReplicas && one.at < since);
    let example =
        first_election.filter(|one| !one.is_claim).map(|request| Missing::Message(view.sending(request)));
    problem.misses(
        example.unwrap_or(Missing::Step(Awaited::Election)),
        view.scope(replica, since, view.run.now),
    );

    if let Some(text) = restarted_waits(view, replica, since) {
        problem.text.push_str(&text);
    } else if never_sets_timeout(view, replica) {
        let own = view.steps_of(replica, 0).map(|step| &view.transcript.steps[step]);
        let requests = own.filter(|step| step.at >= since && matches!(step.input, Input::Request(_))).count();
        problem.text.push_str(&format!(
            " {} waits without a timeout, and gets {} in that time.",
            view.name(replica),
            counted(requests, "client request")
        ));

        if let Some(start) = view.steps_of(replica, 0).next() {
            problem.lookups.extend(view.blocked(start));
            problem.lookups.push(Lookup::Wait(start));
        }
    }
    problem
}

/// None unless a replica always waits with a timeout, and requests keep that timeout from expiring.
fn restarted_waits(view: &View<'_>, replica: NodeId, since: Micros) -> Option<String> {
    let own = view.steps_of(replica, 0).map(|step| &view.transcript.steps[step]);
    let own = Vec::from_iter(own.filter(|step| step.at > since.after(ROUND)));

    let is_restart =
        |step: &&StepRecord| matches!(step.input, Input::Request(_)) && step.wake != Micros::NEVER;
    if !own.iter().all(is_restart) || own.first()?.wake > own.last()?.at {
        return None;
    }

    let timeout = own.iter().map(|step| step.wake.0.saturating_sub(step.at.0)).min()?;
    let silence = own.windows(2).map(|pair| pair[1].at.0 - pair[0].at.0).max()?;

    let answers = own.iter().flat_map(|step| &view.transcript.messages[step.sent.clone()]);
    let is_redirecting = 2 * answers.filter(|one| one.purpose == Purpose::Redirect).count() > own.len();
    Some(format!(
        " {} after {}, {} gets {}, and its wait never times out between them. That wait's shortest timeout is {} ms, and the longest silence \
         between those requests is {} ms. This only matters if your code needs that timeout to start an election.",
        if is_redirecting { "Redirected clients keep coming back:" } else { "Clients keep asking:" },
        seconds(since.after(ROUND)),
        view.name(replica),
        counted(own.len(), "request"),
        timeout / 1_000,
        silence.div_ceil(1_000),
    ))
}
