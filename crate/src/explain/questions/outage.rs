//! Why did no request succeed?

use std::collections::BTreeSet;

use crate::explain::answer::{Answer, Reason};
use crate::explain::evidence::case::Case;
use crate::explain::evidence::timing::ms;
use crate::explain::trouble::diagnosis::{Diagnosis, is_fault_or_repair};
use crate::explain::trouble::lasting;
use crate::explain::words::{Tense, sentence};
use crate::measure::{Failover, LeaderLoss, Measurement, Outage};
use crate::raft::{Event, Micros, NodeId};
use crate::sim::{ClientId, ClientOperation, HostEvent, Incident, RecordKind};

use super::{leader, request};

/// The most failovers, and the most faults, that an answer lists.
const MAX_LISTED: usize = 6;

/// Explains the wait that the clients are in, or else the latest outage.
pub(super) fn explain(case: Case<'_>, measured: &Measurement) -> Answer {
    let diagnosis = Diagnosis::of(case.cluster, case.trace);
    if let Some(outage) = measured.current_outage() {
        let so_far =
            format!("No request has succeeded for {}, since {}.", ms(outage.length()), ms(outage.from));
        let answer = cause(&diagnosis, outage.request).because([Reason::of(so_far)]);
        return answer.because(history(case, measured, outage.from, outage.until));
    }

    // The page asks in the middle of an outage. By then, a short one has lasted only half of the normal wait.
    let has_waited = |operation: &ClientOperation| {
        operation.asks_again() && operation.asked.after(Micros(measured.normal_wait.0 / 2)) <= measured.until
    };
    if let Some((request, operation)) =
        diagnosis.oldest_requests().filter(|(_, one)| has_waited(one)).min_by_key(|&(request, _)| request)
    {
        return cause(&diagnosis, request).because(history(case, measured, operation.asked, measured.until));
    }

    let Some(outage) = measured.outages.last() else {
        return Answer::of("There has been no outage so far.").because(lasting::all(&diagnosis));
    };
    let (length, from, until) = (ms(outage.length()), ms(outage.from), ms(outage.until));

    // Only the state of that time could show the cause. So this lists the faults, and blames none of them.
    Answer::of(format!("No request succeeded for {length}, from {from} to {until}."))
        .because(history(case, measured, outage.from, outage.until))
        .because(after_election(case, measured, outage))
}

/// The cluster's cause, or that of the first request that waited if the cluster works.
fn cause(diagnosis: &Diagnosis<'_>, request: usize) -> Answer {
    let case = diagnosis.case;
    let answer = if diagnosis.cause.is_lasting() {
        Answer::of(sentence(&diagnosis.clause(Tense::Present))).because(diagnosis.remedy().map(Reason::of))
    } else if case.leader().is_none() {
        Answer::of(leader::verdict_for_none(diagnosis))
    } else {
        let client = case.cluster.clients().history().get(request).map(|operation| operation.client);
        Answer::of(request::explain(case, client.unwrap_or(ClientId(0)), Some(request)).verdict)
    };
    answer.because(lasting::others(diagnosis))
}

/// The failovers and faults between two times.
fn history(case: Case<'_>, measured: &Measurement, from: Micros, until: Micros) -> Vec<Reason> {
    let overlaps =
        |failover: &&Failover| failover.from < until && failover.until.is_none_or(|end| end > from);
    let failovers: Vec<&Failover> = measured.failovers.iter().filter(overlaps).take(MAX_LISTED).collect();

    // Answers that were on their way still arrive after a fault.
    let start = Micros(from.0.saturating_sub(measured.normal_wait.0));
    let start = failovers.first().map_or(start, |first| start.min(first.from));

    let failovers = failovers.iter().map(|failover| describe(case, failover));
    failovers.chain(faults(case, start, until)).chain(earlier_faults(case, start)).collect()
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
    let elected = case.last(|record| {
        record.at == until && matches!(record.kind, RecordKind::Node(Event::BecameLeader { .. }))
    });

    Reason::of(format!("{loss}, and the next one was elected {} later.", ms(failover.length())))
        .since(elected.and_then(|elected| case.moment(elected)))
}

/// The part of an outage in which there already was a new leader.
fn after_election(case: Case<'_>, measured: &Measurement, outage: &Outage) -> Option<Reason> {
    let failover = measured.failovers.iter().rfind(|failover| failover.from < outage.until)?;
    let elected = failover.until.filter(|&elected| outage.from < elected && elected < outage.until)?;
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
    let found = case
        .trace
        .rare(case.since(0))
        .filter(|(_, record)| (from..=until).contains(&record.at) && is_fault_or_repair(record));
    let moments: Vec<_> = found.take(MAX_LISTED).filter_map(|(number, _)| case.moment(number)).collect();

    (!moments.is_empty()).then(|| Reason::of("Faults and changes around that time:").since(moments))
}

/// The crashes, freezes and cuts that still lasted at a time. Without them, one crash would seem to stop five replicas.
fn earlier_faults(case: Case<'_>, at: Micros) -> Option<Reason> {
    let end = case.last(|record| record.at < at)? + 1;
    let everyone = case.cluster.replica_config().roster.replicas;

    let crash = |id: NodeId| {
        let restart = case.last_before(end, |record| {
            record.subject == Some(id.into()) && matches!(record.kind, RecordKind::Restarted { .. })
        });
        case.crash_before(end, id).filter(|&crash| Some(crash) > restart)
    };
    let is_freeze = |incident: &Incident| incident.event == HostEvent::Paused && incident.until >= at;
    let freeze = |id| case.last_before(end, |record| case.is_incident(record, id, is_freeze));

    let stops = everyone.iter().filter_map(|id| crash(id).or_else(|| freeze(id)));
    let cuts = everyone.links().filter_map(|link| case.unhealed(link, end));
    let records: BTreeSet<usize> = stops.chain(cuts).collect();

    let moments: Vec<_> = records.into_iter().filter_map(|number| case.moment(number)).collect();
    (!moments.is_empty()).then(|| Reason::of("Earlier faults that had not been repaired:").since(moments))
}
