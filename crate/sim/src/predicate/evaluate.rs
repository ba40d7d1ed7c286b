//! Evaluates an expression at one moment.

use crate::check::{Checker, Invariant};
use crate::kv::{Command, Op, Text};
use crate::raft::{Entry, Event, Log, LogIndex, Node, NodeId, Payload, Role};
use crate::sim::{Cluster, Record, RecordKind, Replica};

use super::expression::{Comparator, Expr, Quantifier};
use super::field::{Field, Many, Pair, Whole};
use super::parse::MAX_NAMES;
use super::value::Value;
use super::wording::Quote;

/// The moment to evaluate: the cluster after an event, and that event's records.
#[derive(Clone, Copy, Debug)]
pub struct EvalContext<'a> {
    /// The cluster.
    pub cluster: &'a Cluster,
    /// Knows the invariants broken so far.
    pub checker: &'a Checker,
    /// The records of the current event.
    pub records: &'a [Record],
}

/// The replicas bound by quantifiers, outermost first.
pub(super) type Named = [NodeId; MAX_NAMES];

impl Expr {
    /// Its value, given the state of its temporal operators.
    pub(super) fn evaluate(&self, context: &EvalContext<'_>, memory: &[bool]) -> Value {
        self.value(context, memory, &mut [NodeId(0); MAX_NAMES], 0)
    }

    /// Its value, with these replicas bound to names.
    pub(super) fn value(
        &self,
        context: &EvalContext<'_>,
        memory: &[bool],
        named: &mut Named,
        names: usize,
    ) -> Value {
        let mut evaluate = |part: &Self| part.value(context, memory, named, names);
        match self {
            Self::Literal(value) => value.clone(),
            Self::Whole(whole) => whole.value(context),
            Self::Variable(_, index) => named.get(*index).copied().into(),
            Self::Field(of, field) => {
                evaluate(of).replica().map_or(Value::None, |id| field.value(id, context))
            }
            Self::Many(of, many, key) => {
                let (of, key) = (evaluate(of).replica(), evaluate(key));
                of.map_or(Value::None, |id| many.value(id, &key, context))
            }
            Self::Pair(pair, one, other) => {
                let both = evaluate(one).replica().zip(evaluate(other).replica());
                both.map_or(Value::None, |both| pair.value(both, context))
            }
            Self::Client(id, field) => field.value(*id, context),
            Self::Says(text) => context.says(text).into(),
            Self::Broken(invariant) => context.is_broken(*invariant).into(),
            Self::Lasting(lasting, _, offset) => {
                let held =
                    offset.of(&named[..names], context).is_some_and(|at| memory.get(at) == Some(&true));
                lasting.by(held).into()
            }
            // The second bit says whether the sequence is complete.
            Self::Then(_, _, offset) => {
                let at = offset.of(&named[..names], context).map(|at| at + offset.half(names, context));
                at.is_some_and(|at| memory.get(at) == Some(&true)).into()
            }
            Self::Not(one) => (!evaluate(one).is_true()).into(),
            Self::And(one, other) => (evaluate(one).is_true() && evaluate(other).is_true()).into(),
            Self::Or(one, other) => (evaluate(one).is_true() || evaluate(other).is_true()).into(),
            Self::Compare(comparator, one, other) => {
                comparator.holds(&evaluate(one), &evaluate(other)).into()
            }
            Self::Plus(one, other) => sum(&evaluate(one), &evaluate(other), |one, other| one + other),
            Self::Minus(one, other) => sum(&evaluate(one), &evaluate(other), |one, other| one - other),
            Self::Each(quantifier, _, one) => {
                let values = (0..context.cluster.replicas().len()).map(|id| {
                    if let Some(bound) = named.get_mut(names) {
                        *bound = NodeId(id as u8);
                    }
                    one.value(context, memory, named, names + 1)
                });
                quantifier.over(values)
            }
        }
    }
}

fn sum(one: &Value, other: &Value, add: impl FnOnce(f64, f64) -> f64) -> Value {
    one.number().zip(other.number()).map(|(one, other)| add(one, other)).into()
}

impl Comparator {
    /// `none` is neither greater nor less than anything.
    fn holds(self, one: &Value, other: &Value) -> bool {
        let numbers = |compare: fn(&f64, &f64) -> bool| {
            one.number().zip(other.number()).is_some_and(|(one, other)| compare(&one, &other))
        };
        match self {
            Self::Equal => one == other,
            Self::Other => one != other,
            Self::Less => numbers(f64::lt),
            Self::UpTo => numbers(f64::le),
            Self::More => numbers(f64::gt),
            Self::From => numbers(f64::ge),
        }
    }
}

impl Quantifier {
    fn over(self, mut values: impl Iterator<Item = Value>) -> Value {
        match self {
            Self::Some => values.any(|value| value.is_true()).into(),
            Self::All => values.all(|value| value.is_true()).into(),
            Self::Count => Value::count(values.filter(Value::is_true).count() as u64),
            Self::Max => values.filter_map(|value| value.number()).reduce(f64::max).into(),
            Self::Min => values.filter_map(|value| value.number()).reduce(f64::min).into(),
        }
    }
}

impl EvalContext<'_> {
    pub(super) fn says(&self, quote: &Quote) -> bool {
        self.records
            .iter()
            .any(|record| is_asked_for(record, &quote.words) && quote.is_in(record, self.cluster))
    }

    /// A replica's own events among the current records.
    fn records_of(&self, id: NodeId) -> impl Iterator<Item = &Record> {
        self.records.iter().filter(move |record| record.subject == Some(id.into()))
    }

    fn is_broken(&self, invariant: Invariant) -> bool {
        self.checker.violations().iter().any(|violation| violation.invariant == invariant)
    }

    fn committed(&self, id: NodeId) -> Value {
        let moves = self.records_of(id).filter_map(|record| match record.kind {
            RecordKind::Node(Event::Committed { index }) => Some(index),
            _ => None,
        });
        moves.last().map_or(Value::None, |index| Value::count(index.0))
    }

    fn truncated(&self, id: NodeId) -> Value {
        let first = self.records_of(id).find_map(|record| match record.kind {
            RecordKind::Node(Event::Truncated { from, .. }) => Some(from),
            _ => None,
        });
        first.map_or(Value::None, |from| Value::count(from.0))
    }
}

impl Field {
    fn value(self, id: NodeId, context: &EvalContext<'_>) -> Value {
        let Some(replica) = context.cluster.replica(id) else { return Value::None };
        let (node, log, disk) = (replica.node(), replica.log(), replica.disk());
        let count = |count: LogIndex| Value::count(count.0);
        let of_node = |ask: &dyn Fn(&Node) -> Value| node.map_or(Value::None, ask);
        match self {
            Self::Up => node.is_some().into(),
            Self::RoleOf => of_node(&|node| Value::Role(node.role())),
            Self::Term => of_node(&|node| Value::count(node.term().0)),
            Self::VotedFor => of_node(&|node| node.voted_for().into()),
            Self::Leader => of_node(&|node| node.leader().into()),
            Self::CommitIndex => of_node(&|node| count(node.commit_index())),
            Self::LastApplied => of_node(&|_| count(replica.applied())),
            Self::LastIndex => count(log.last_index()),
            Self::LastTerm => Value::count(log.last_term().0),
            Self::SnapshotIndex => count(log.snapshot_index()),
            Self::DurableIndex => count(disk.durable().1.last_index()),
            Self::DurableTerm => Value::count(disk.durable().0.term.0),
            Self::DurableVote => disk.durable().0.voted_for.into(),
            Self::Unsynced => Value::count(disk.unsynced() as u64),
            Self::LostPuts => {
                replica.lost_in_crash().map(|lost| lost.filter(|entry| is_put(entry)).count() as f64).into()
            }
            Self::Votes => of_node(&|node| Value::count(node.votes().len() as u64)),
            Self::Keys => of_node(&|_| Value::count(replica.store().len() as u64)),
            Self::Voter => context.cluster.newest_configuration().all_voters().contains(id).into(),
            Self::Learner => context.cluster.newest_configuration().learners.contains(id).into(),
            Self::Truncated => context.truncated(id),
            Self::Committed => context.committed(id),
            Self::Paused => replica.is_paused().into(),
            Self::ClockRate => Value::Number(replica.clock_rate().factor()),
            Self::ClockAhead => Value::Number(replica.clock_ahead(context.cluster.now()) as f64 / 1_000.0),
            Self::Refuses => replica.damage().is_some().into(),
            Self::DisksLost => Value::count(replica.lost_logs().len() as u64),
        }
    }
}

fn is_put(entry: &Entry) -> bool {
    let Payload::Command(command) = &entry.payload else { return false };
    matches!(Command::decode(command), Ok(Command { op: Op::Put { .. }, .. }))
}

impl Many {
    fn value(self, id: NodeId, key: &Value, context: &EvalContext<'_>) -> Value {
        let Some(replica) = context.cluster.replica(id) else { return Value::None };
        let entry = || replica.log().entry(LogIndex(index_of(key)?));
        let progress = || replica.node()?.progress(key.replica()?);
        match self {
            Self::LogTerm => entry().map(|entry| entry.term.0 as f64).into(),
            Self::LogText => entry().map(|entry| Text::from(entry.text().as_str())).into(),
            Self::Store => match key {
                Value::Text(key) if replica.node().is_some() => Value::Text(replica.store().get(key)),
                _ => Value::None,
            },
            Self::NextIndex => progress().map(|progress| progress.next.0 as f64).into(),
            Self::MatchIndex => progress().map(|progress| progress.matched.0 as f64).into(),
            Self::Decided => {
                let decided = |record: &Record| record.rule().map(Value::Rule).as_ref() == Some(key);
                context.records_of(id).any(|record| !record.is_aside() && decided(record)).into()
            }
        }
    }
}

/// Whether a text may match a record. Timeouts and late messages are in most runs, but were not recorded when
/// most exercises were written, so only their own words match them. Otherwise a goal that needed the
/// student's action could be met by itself.
fn is_asked_for(record: &Record, text: &str) -> bool {
    !record.is_aside()
        || ["ignores", "heard no leader", "not heard from a leader"].iter().any(|own| text.contains(own))
}

/// A number as an index, if it can be one.
fn index_of(key: &Value) -> Option<u64> {
    key.number().filter(|number| number.fract() == 0.0 && *number >= 1.0).map(|number| number as u64)
}

impl Whole {
    fn value(self, context: &EvalContext<'_>) -> Value {
        let cluster = context.cluster;
        let nodes = || cluster.replicas().iter().filter_map(Replica::node);
        let figures = &cluster.transport().counters;
        match self {
            Self::Leader => cluster.newest_leader().map(Node::id).into(),
            Self::Leaders => Value::count(nodes().filter(|node| node.role() == Role::Leader).count() as u64),
            Self::Replicas => Value::count(cluster.replicas().len() as u64),
            Self::Up => Value::count(nodes().count() as u64),
            Self::MaxTerm => nodes().map(|node| node.term().0 as f64).reduce(f64::max).into(),
            Self::CommitIndex => nodes().map(|node| node.commit_index().0 as f64).reduce(f64::max).into(),
            Self::Time => Value::Number(cluster.now().0 as f64 / 1_000.0),
            Self::Messages => Value::count(cluster.under_way().count() as u64),
            Self::Sent => Value::count(figures.messages),
            Self::Cuts => Value::count(cuts(cluster)),
            Self::Requests => Value::count(figures.requests),
            Self::Answered => Value::count(figures.ok),
            Self::Violation => {
                context.checker.violation().map_or(Value::None, |broken| Value::Invariant(broken.invariant))
            }
        }
    }
}

fn cuts(cluster: &Cluster) -> u64 {
    let from = |replica: &Replica| cluster.transport().network.cuts_from(replica.id()).len() as u64;
    cluster.replicas().iter().map(from).sum()
}

impl Pair {
    fn value(self, (one, other): (NodeId, NodeId), context: &EvalContext<'_>) -> Value {
        match self {
            Self::Conflict => {
                let logs = context.cluster.replica(one).zip(context.cluster.replica(other));
                logs.and_then(|(one, other)| conflict(one.log(), other.log()))
                    .map(|index| index.0 as f64)
                    .into()
            }
            Self::Cut => context.cluster.transport().network.is_cut((one, other)).into(),
        }
    }
}

/// The first index from which two logs have different terms. Searches from the end, because equal terms imply
/// equal prefixes (Log Matching, §5.3).
fn conflict(one: &Log, other: &Log) -> Option<LogIndex> {
    let mut index = one.last_index().min(other.last_index());
    let mut found = None;
    while let (Some(here), Some(there)) = (one.entry(index), other.entry(index))
        && here.term != there.term
    {
        found = Some(index);
        index = index.previous();
    }
    found
}
