//! Why did no request succeed?

use crate::measure::{Failover, LeaderLoss, Measurement, Outage};
use crate::raft::{Event, Micros};
use crate::sim::{Record, What};

use super::case::Case;
use super::timing::ms;
use super::{Answer, Reason, lasting, leader, request};

/// The most failovers, and the most faults, that an answer lists.
const MAX_LISTED: usize = 6;

/// Explains the latest outage.
pub(super) fn explain(case: Case<'_>, measured: &Measurement) -> Answer {
    let Some(outage) = measured.outages.last() else {
        return Answer::of("There has been no outage so far.").because(lasting::all(case));
    };

    let length = ms(outage.length());
    let answer = if outage.is_over {
        Answer::of(format!(
            "No request succeeded for {length}, from {} to {}.",
            ms(outage.from),
            ms(outage.until)
        ))
    } else {
        Answer::of(format!("No request has succeeded for {length}, since {}.", ms(outage.from)))
            .because(lasting::all(case))
            .because([Reason::of(leader::explain(case).verdict)])
    };

    let overlaps = |failover: &&Failover| {
        failover.from < outage.until && failover.until.is_none_or(|until| until > outage.from)
    };
    let failovers: Vec<&Failover> = measured.failovers.iter().filter(overlaps).collect();

    // Answers that were on their way still arrive after a fault.
    let start = Micros(outage.from.0.saturating_sub(measured.normal_wait.0));
    let start = failovers.first().map_or(start, |first| start.min(first.from));

    answer
        .because(failovers.iter().take(MAX_LISTED).map(|failover| describe(case, failover)))
        .because(failovers.last().and_then(|last| after_election(case, outage, last)))
        .because(faults(case, start, outage.until))
        .because(first_request(case, outage))
}

fn describe(case: Case<'_>, failover: &Failover) -> Reason {
    let loss = match failover.cause {
        LeaderLoss::Crash => "crashed",
        LeaderLoss::CutOff => "was cut off",
        LeaderLoss::Pause => "was paused",
        LeaderLoss::SlowDisk => "began to wait for its disk",
        LeaderLoss::Unheard => "was out of touch with its successor",
        _ => "stepped down",
    };
    let loss = format!("The leader {loss} at {}", ms(failover.from));

    let Some(until) = failover.until else {
        return Reason::of(format!("{loss}, and nobody has been elected since."));
    };
    let elected = case
        .last(|record| record.at == until && matches!(record.what, What::Node(Event::BecameLeader { .. })));

    Reason::of(format!("{loss}, and the next one was elected {} later.", ms(failover.length())))
        .since(elected.and_then(|elected| case.moment(elected)))
}

/// The part of an outage in which there already was a new leader.
fn after_election(case: Case<'_>, outage: &Outage, failover: &Failover) -> Option<Reason> {
    let elected = failover.until.filter(|&elected| outage.is_over && elected < outage.until)?;
    let retries = match case.cluster.clients().retry() {
        Micros::ZERO => "Clients' retries are switched off.".to_owned(),
        retry => format!(
            "Without an answer, a client tries another replica after {}, and then waits twice as long.",
            ms(retry)
        ),
    };

    let rest = ms(Micros(outage.until.0 - elected.0));
    Some(Reason::of(format!("The first request succeeded {rest} after that election. {retries}")))
}

/// The faults, repairs and changes of settings between two times.
fn faults(case: Case<'_>, from: Micros, until: Micros) -> Option<Reason> {
    let is_fault = |record: &Record| {
        matches!(
            record.what,
            What::Crashed { .. }
                | What::Restarted { .. }
                | What::CutOff { .. }
                | What::Link { .. }
                | What::HealedAll
                | What::Tuned { .. }
        )
    };
    let found = case
        .trace
        .rare(case.since(0))
        .filter(|(_, record)| (from..=until).contains(&record.at) && is_fault(record));
    let moments: Vec<_> = found.take(MAX_LISTED).filter_map(|(number, _)| case.moment(number)).collect();

    (!moments.is_empty()).then(|| Reason::of("Faults and changes around that time:").since(moments))
}

fn first_request(case: Case<'_>, outage: &Outage) -> Option<Reason> {
    let exchange = case.cluster.clients().history().get(outage.request)?;
    let Answer { verdict, .. } = request::explain(case, exchange.client, Some(outage.request));

    Some(Reason::of(format!("The first request that waited: {verdict}")))
}
