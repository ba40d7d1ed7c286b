//! Why a working leader falls behind its clients, and the remedy.

use crate::explain::evidence::case::Case;
use crate::explain::evidence::timing::{Span, Timing, ms};
use crate::raft::{AppendRefusal, Event, Micros, Node, ReadWay};
use crate::sim::RecordKind;

use super::part::RepairPart;

const SECOND: Micros = Micros::from_millis(1_000);

/// Fewer uncommitted entries than this are no backlog, however low the load is.
const MIN_BACKLOG: f64 = 10.0;

/// A reader who sends puts by hand does not reach this many.
const MIN_BACKLOG_WITHOUT_LOAD: f64 = 100.0;

/// A leader that keeps up holds the entries of one round trip, or of two if they wait for the window.
pub(crate) fn exists(case: Case<'_>, leader: &Node, trip: Span) -> bool {
    let per_trip = arriving(case) * trip.mean().0 as f64 / SECOND.0 as f64;
    let least = if per_trip > 0.0 { MIN_BACKLOG } else { MIN_BACKLOG_WITHOUT_LOAD };
    uncommitted(leader) as f64 >= least.max(3.0 * per_trip)
}

/// The entries that the load brings each second.
fn arriving(case: Case<'_>) -> f64 {
    case.cluster.generator().workload().rate() * share_through_log(case)
}

const fn uncommitted(leader: &Node) -> u64 {
    leader.log().last_index().0.saturating_sub(leader.commit_index().0)
}

/// The cause of a backlog, if the leader has one and the cause is known.
pub(crate) fn cause(case: Case<'_>, leader: &Node) -> Option<String> {
    let timing = Timing { cluster: case.cluster, replicas: case.reached_from(leader.id()) };
    let trip = timing.majority_trip(leader.id())?;
    let trips_per_second = SECOND.0 as f64 / trip.mean().0 as f64;
    let arriving = arriving(case);
    let has_backlog = exists(case, leader, trip);

    // A follower that has lost acknowledged entries rejects messages on any network.
    let has_lost_entries = |id| case.cluster.lost_match(leader, id).is_some();
    let is_follower_stuck = leader.configuration().members().iter().any(has_lost_entries);
    let rejections = if is_follower_stuck { 0 } else { count_recent(case, is_ahead_of_log) };

    // The model has no limit on bandwidth, so a leader can also keep up by sending each entry many times.
    let resends_everything = rejections as f64 > arriving.max(MIN_BACKLOG) * timing.replicas.len() as f64;
    if !(has_backlog || resends_everything && arriving > 0.0) {
        return None;
    }

    let backlog = if has_backlog {
        format!("{} has a backlog of {} entries.", leader.id(), uncommitted(leader))
    } else {
        format!("{} sends its entries several times.", leader.id())
    };

    let settings = &case.cluster.replica_config().settings;
    let per_trip = settings.max_batch * settings.window;
    let capacity = per_trip as f64 * trips_per_second;

    // Each retry becomes another entry, so retries can keep up a backlog that the load alone would not cause.
    let retries = count_recent(case, |kind| matches!(kind, RecordKind::OutOfPatience { .. }));
    let retried = (retries as f64 * share_through_log(case)).round();

    let entries =
        if per_trip == 1 { "One entry".to_owned() } else { format!("A limit of {per_trip} entries") };

    // Without a load, the entries came in a burst. They wait only if one round trip cannot carry them all.
    if arriving == 0.0 {
        let batch = uncommitted(leader).div_ceil(settings.window as u64).min(10_000);
        return (batch > settings.max_batch as u64).then(|| format!(
            "{backlog} {entries} per {} round trip allows {} a second. To end this, allow {batch} entries per AppendEntries (max_batch), or send fewer requests at once.",
            ms(trip.mean()),
            capacity as u64
        ));
    }

    if capacity < arriving + retried {
        let plus_retries = match retried as u64 {
            0 | 1 => String::new(),
            count => format!(", plus up to {count} retries"),
        };
        let batch = (2.0 * (arriving + retried) / capacity * settings.max_batch as f64).ceil() as u64;
        return Some(format!(
            "{backlog} {entries} per {} round trip allows {} a second, and {} arrive{plus_retries}. To end this, allow {} entries per AppendEntries (max_batch), or lower the load.",
            ms(trip.mean()),
            capacity as u64,
            arriving.round() as u64,
            batch.min(10_000)
        ));
    }

    let loses = |id| case.cluster.loss_between(leader.id().into(), id, Micros::NEVER) > 0.0;
    let is_lossy = timing.replicas.iter().any(|id| loses(id.into()));
    let reorders = trip.min < trip.max && !case.cluster.transport().network.keeps_order();

    // Repairing a log after a fault takes a few rejections for each follower.
    let (keep_order, end_loss) = ("make links keep order (network.ordered)", RepairPart::EndLoss.words());
    let (cause, remedy) = match (reorders, is_lossy) {
        _ if rejections < 5 * timing.replicas.len() => return None,
        (true, false) => ("overtake each other", keep_order.to_owned()),
        (true, true) => ("get lost or overtake each other", format!("{keep_order}, and {end_loss}")),
        (false, true) => ("get lost", end_loss.to_owned()),
        (false, false) => return None,
    };
    Some(format!(
        "{backlog} Its messages {cause}, so followers rejected {rejections} in the last second, and it has to send those entries again. To end this, {remedy}."
    ))
}

/// The share of the load's requests that go through the log.
fn share_through_log(case: Case<'_>) -> f64 {
    if case.cluster.replica_config().settings.reads == ReadWay::Log {
        1.0
    } else {
        1.0 - case.cluster.generator().workload().gets()
    }
}

/// Whether an AppendEntries arrived ahead of an earlier entry.
const fn is_ahead_of_log(kind: &RecordKind) -> bool {
    matches!(kind, RecordKind::Node(Event::AppendRefused { why: AppendRefusal::Missing { .. }, .. }))
}

/// How often something happened in the last second.
fn count_recent(case: Case<'_>, is_counted: fn(&RecordKind) -> bool) -> usize {
    let newest_first = case.trace.rare(case.since(0)).rev().map(|(_, record)| record);
    newest_first
        .take_while(|record| record.at.after(SECOND) >= case.cluster.now())
        .filter(|record| is_counted(&record.kind))
        .count()
}
