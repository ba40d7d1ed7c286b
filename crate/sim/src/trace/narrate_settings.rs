//! Describes a settings change: each setting's label on the page, with its old and new value.

use std::rc::Rc;

use crate::json::{millis, plain};
use crate::raft::{Micros, ReadWay};
use crate::scenario::settings::{Kind, ROWS, Value, WORDS, Words, in_page_order};
use crate::sim::cluster::setup::Setup;

/// "Heartbeat interval: 50 → 100 ms; PreVote: off → on".
#[inline(never)]
pub(super) fn describe_change([before, after]: &[Rc<Setup>; 2]) -> String {
    let [was, is] = [before, after].map(|setup| Setup::clone(setup).values());
    let mut changes: Vec<String> = in_page_order()
        // A change of the order has a notice of its own.
        .filter(|&nth| ROWS[nth].key != "ordered")
        .filter_map(|nth| {
            let (kind, words) = (ROWS[nth].kind, &WORDS[nth]);
            let [from, to] = [was[nth], is[nth]].map(|value| describe_value(kind, words, value));
            let (name, unit) = (words.label, unit(kind, words));
            // The unit appears once, after the last number.
            let change = if to.starts_with(char::is_alphabetic) {
                format!("{name}: {from}{unit} → {to}")
            } else {
                format!("{name}: {from} → {to}{unit}")
            };
            (from != to).then_some(change)
        })
        .collect();
    changes.extend(disks_of_their_own(before, after));
    if changes.is_empty() { "No settings changed".into() } else { changes.join("; ") }
}

/// A value without its unit.
fn describe_value(kind: Kind, words: &Words, value: Value) -> String {
    match (value, kind) {
        (Value::Whole(0) | Value::Time(Micros::ZERO), _) if !words.zero.is_empty() => words.zero.into(),
        (Value::Flag(on), _) => if on { "on" } else { "off" }.into(),
        (Value::Range(min, max), _) => range(min, max),
        (Value::Number(share), Kind::Share) => rounded(share * 100.0) + "%",
        (Value::Number(rate), _) => rounded(rate),
        (Value::Way(way), _) => describe_read_way(way).into(),
        (other, _) => other.to_string(),
    }
}

fn unit(kind: Kind, words: &Words) -> String {
    match (kind, words.unit) {
        (Kind::Time(..) | Kind::Range(..), _) => " ms".into(),
        (_, "") => String::new(),
        (_, unit) => format!(" {unit}"),
    }
}

/// Describes disks that have or had their own write time.
fn disks_of_their_own(before: &Setup, after: &Setup) -> Vec<String> {
    let (before, after) = (&before.replica_config, &after.replica_config);
    let is_own = |id| before.sync_of.iter().chain(&after.sync_of).any(|&(own, _)| own == id);
    let [was_own, stays_own] = [before, after]
        .map(|replica_config| move |id| replica_config.sync_of.iter().any(|&(own, _)| own == id));
    let disks = before.roster.replicas.iter().filter(|&id| is_own(id));
    disks
        .filter_map(|id| {
            let (from, to) = (before.sync_at(id), after.sync_at(id));
            if from != to {
                Some(format!("A write is durable on {id} after: {} → {} ms", millis(from), millis(to)))
            } else if !was_own(id) {
                Some(format!("The disk of {id} has its own write time: {} ms", millis(to)))
            } else {
                (!stays_own(id) && before.sync == after.sync)
                    .then(|| format!("The disk of {id} has the default write time again: {} ms", millis(to)))
            }
        })
        .collect()
}

const fn describe_read_way(way: ReadWay) -> &'static str {
    match way {
        ReadWay::Log => "through the log",
        ReadWay::ReadIndex => "by ReadIndex",
        ReadWay::Lease => "by lease",
    }
}

/// "10–20", or "10" where both ends are the same.
pub(super) fn range(min: Micros, max: Micros) -> String {
    if min == max { millis(min) } else { format!("{}–{}", millis(min), millis(max)) }
}

/// With three decimals at most.
pub(super) fn rounded(number: f64) -> String {
    plain((number * 1_000.0).round() / 1_000.0)
}
