//! The temporal operators: `ever`, `never`, `always` and `then`.
//!
//! This file parses them and keeps their state. Each needs only a bit or two about the past, updated at every
//! moment, innermost first. An operator within `some A: …` has these bits for each replica.

use crate::json::BadInput;
use crate::raft::NodeId;

use super::evaluate::{EvalContext, Named};
use super::expression::{Expr, Lasting, MemoryOffset};
use super::lexer::wrong;
use super::parse::{MAX_NAMES, Parser, Read};
use super::value::Kind;

/// Max names bound around a temporal operator. It keeps state for each combination of them.
const MAX_REMEMBERED: usize = 2;

impl Parser {
    /// Parses an expression, optionally followed by `then` and another.
    pub(super) fn sequence(&mut self, expected: Option<Kind>) -> Read {
        let column = self.column();
        let mut left = self.either(expected)?;
        while left.1 == Kind::Truth {
            let at = self.column();
            if !self.takes_word("then", "the first held, and the second at the same time or later") {
                break;
            }
            let offset = self.remember(at, 2)?;
            let right = self.truth(Self::either)?;
            left = (Expr::Then(left.0.into(), right.into(), offset), Kind::Truth);
        }
        self.no_more_of(column, left.1, "then")?;
        Ok(left)
    }

    /// Reserves `bits` of state for each combination of the replicas bound here.
    fn remember(&mut self, column: usize, bits: usize) -> Result<MemoryOffset, BadInput> {
        if self.names.len() > MAX_REMEMBERED {
            let message =
                format!("ever, never, always and then allow at most {MAX_REMEMBERED} names around them");
            return Err(wrong(column, message));
        }
        let offset = MemoryOffset(self.memory);
        self.memory += bits * self.replicas.pow(self.names.len() as u32);
        self.looks_back.get_or_insert(column);
        Ok(offset)
    }

    /// Parses the operand of a temporal operator.
    pub(super) fn lasting(&mut self, lasting: Lasting, column: usize) -> Read {
        let offset = self.remember(column, 1)?;
        self.expect_sign("(")?;
        let of = self.of_kind(Kind::Truth)?;
        self.expect_sign(")")?;
        Ok((Expr::Lasting(lasting, of.into(), offset), Kind::Truth))
    }
}

/// The error for a temporal operator where a value at a single moment is needed.
pub(super) fn looks_back(column: usize) -> BadInput {
    let message =
        "ever, never, always and then work in searches and goals, but have no value at a single moment";
    wrong(column, message)
}

impl Expr {
    /// Updates the state with the current moment.
    pub(super) fn remember(&self, context: &EvalContext<'_>, memory: &mut [bool]) {
        self.take_in(context, memory, &mut [NodeId(0); MAX_NAMES], 0);
    }

    fn take_in(&self, context: &EvalContext<'_>, memory: &mut [bool], named: &mut Named, names: usize) {
        match self {
            Self::Literal(_)
            | Self::Whole(_)
            | Self::Variable(..)
            | Self::Client(..)
            | Self::Says(_)
            | Self::Broken(_) => {}
            Self::Field(one, _) | Self::Not(one) => {
                one.take_in(context, memory, named, names);
            }
            Self::Many(one, _, other)
            | Self::Pair(_, one, other)
            | Self::And(one, other)
            | Self::Or(one, other)
            | Self::Compare(_, one, other)
            | Self::Plus(one, other)
            | Self::Minus(one, other) => {
                one.take_in(context, memory, named, names);
                other.take_in(context, memory, named, names);
            }
            Self::Each(_, _, one) => {
                if one.any(&|part| matches!(part, Self::Lasting(..) | Self::Then(..))) {
                    for id in 0..context.cluster.replicas().len() {
                        named[names] = NodeId(id as u8);
                        one.take_in(context, memory, named, names + 1);
                    }
                }
            }
            Self::Lasting(lasting, one, offset) => {
                one.take_in(context, memory, named, names);
                let now = one.value(context, memory, named, names).is_true();
                if let Some(bit) = offset.of(&named[..names], context).and_then(|at| memory.get_mut(at)) {
                    *bit |= now != (*lasting == Lasting::Always);
                }
            }
            Self::Then(one, other, offset) => {
                one.take_in(context, memory, named, names);
                other.take_in(context, memory, named, names);
                let first = one.value(context, memory, named, names).is_true();
                let second = other.value(context, memory, named, names).is_true();
                let Some(at) = offset.of(&named[..names], context) else { return };
                let done = at + offset.half(names, context);
                if let Some(held) = memory.get_mut(at) {
                    *held |= first;
                    let both = *held && second;
                    memory[done] |= both;
                }
            }
        }
    }

    /// An upper bound on the nodes evaluated per moment.
    pub(super) fn cost(&self, replicas: u64) -> u64 {
        match self {
            Self::Literal(_) | Self::Variable(..) | Self::Client(..) | Self::Broken(_) => 1,
            Self::Whole(_) | Self::Says(_) => replicas,
            Self::Field(one, _) | Self::Not(one) => 1 + one.cost(replicas),
            Self::Lasting(_, one, _) => 1 + 2 * one.cost(replicas),
            Self::Each(_, _, one) => 1 + replicas * one.cost(replicas),
            Self::Then(one, other, _) => 1 + 2 * (one.cost(replicas) + other.cost(replicas)),
            Self::Many(one, _, other)
            | Self::Pair(_, one, other)
            | Self::And(one, other)
            | Self::Or(one, other)
            | Self::Compare(_, one, other)
            | Self::Plus(one, other)
            | Self::Minus(one, other) => 1 + one.cost(replicas) + other.cost(replicas),
        }
    }
}

impl Lasting {
    /// Its value, given its state bit: whether the operand has held or, for `always`, has failed.
    pub(super) const fn by(self, come_about: bool) -> bool {
        matches!(self, Self::Ever) == come_about
    }
}

impl MemoryOffset {
    /// The position of its state for these replicas.
    pub(super) fn of(self, named: &[NodeId], context: &EvalContext<'_>) -> Option<usize> {
        let replicas = context.cluster.replicas().len();
        let mut at = 0;
        for id in named {
            at = at * replicas + id.index();
        }
        self.0.checked_add(at)
    }

    /// The size of the first half of its state, with this many bound names.
    pub(super) fn half(self, names: usize, context: &EvalContext<'_>) -> usize {
        context.cluster.replicas().len().pow(names as u32)
    }
}
