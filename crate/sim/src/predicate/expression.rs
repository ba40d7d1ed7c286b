//! The syntax tree of an expression, and how it is printed.

use std::fmt;

use crate::check::Invariant;
use crate::sim::ClientId;

use super::field::{Field, Many, OfClient, Pair, Whole};
use super::value::{Value, quote};
use super::wording::Quote;

/// An expression node. The parser builds only well-typed ones.
#[derive(Clone, Debug, PartialEq)]
pub(super) enum Expr {
    Literal(Value),
    Whole(Whole),
    /// A replica bound by a quantifier, and the depth of that quantifier, counted from the outside.
    Variable(String, usize),
    Field(Box<Self>, Field),
    Many(Box<Self>, Many, Box<Self>),
    Pair(Pair, Box<Self>, Box<Self>),
    Client(ClientId, OfClient),
    /// Whether a current event contains these words.
    Says(Quote),
    /// Whether an invariant is broken by now.
    Broken(Invariant),
    Not(Box<Self>),
    And(Box<Self>, Box<Self>),
    Or(Box<Self>, Box<Self>),
    Compare(Comparator, Box<Self>, Box<Self>),
    Plus(Box<Self>, Box<Self>),
    Minus(Box<Self>, Box<Self>),
    /// A quantifier: binds a name to each replica in turn.
    Each(Quantifier, String, Box<Self>),
    /// A temporal operator over the run so far.
    Lasting(Lasting, Box<Self>, MemoryOffset),
    /// Whether the second held at or after a moment at which the first held.
    Then(Box<Self>, Box<Self>, MemoryOffset),
}

/// A temporal operator over all moments so far.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Lasting {
    Ever,
    Never,
    Always,
}

impl Lasting {
    pub const ALL: [Self; 3] = [Self::Ever, Self::Never, Self::Always];

    pub const fn word(self) -> &'static str {
        match self {
            Self::Ever => "ever",
            Self::Never => "never",
            Self::Always => "always",
        }
    }
}

/// Where a temporal operator's state begins. It has state for each combination of the replicas bound around
/// it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct MemoryOffset(pub usize);

/// How two values are compared.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Comparator {
    Equal,
    Other,
    Less,
    UpTo,
    More,
    From,
}

impl Comparator {
    pub const ALL: [Self; 6] = [Self::Equal, Self::Other, Self::Less, Self::UpTo, Self::More, Self::From];

    pub const fn sign(self) -> &'static str {
        match self {
            Self::Equal => "=",
            Self::Other => "!=",
            Self::Less => "<",
            Self::UpTo => "<=",
            Self::More => ">",
            Self::From => ">=",
        }
    }

    /// Whether this comparison applies only to numbers.
    pub const fn is_of_numbers(self) -> bool {
        !matches!(self, Self::Equal | Self::Other)
    }
}

/// A quantifier over all replicas.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Quantifier {
    Some,
    All,
    Count,
    Max,
    Min,
}

impl Quantifier {
    pub const ALL: [Self; 5] = [Self::Some, Self::All, Self::Count, Self::Max, Self::Min];

    pub const fn word(self) -> &'static str {
        match self {
            Self::Some => "some",
            Self::All => "all",
            Self::Count => "count",
            Self::Max => "max",
            Self::Min => "min",
        }
    }

    /// Whether it extends as far right as possible. The other quantifiers have parentheses.
    pub const fn is_sentence(self) -> bool {
        matches!(self, Self::Some | Self::All)
    }
}

/// Precedence levels. An expression that extends as far right as possible would swallow whatever follows it.
const SENTENCE: u8 = 0;
const THEN: u8 = 1;
const OR: u8 = 2;
const AND: u8 = 3;
const NOT: u8 = 4;
const COMPARE: u8 = 5;
const SUM: u8 = 6;
const TERM: u8 = 7;

impl Expr {
    const fn tightness(&self) -> u8 {
        match self {
            Self::Each(quantifier, ..) if quantifier.is_sentence() => SENTENCE,
            Self::Then(..) => THEN,
            Self::Or(..) => OR,
            Self::And(..) => AND,
            Self::Not(_) => NOT,
            Self::Compare(..) => COMPARE,
            Self::Plus(..) | Self::Minus(..) => SUM,
            _ => TERM,
        }
    }

    /// Writes the expression, in parentheses if its precedence is below `least`.
    fn within(&self, least: u8, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        if self.tightness() >= least { fmt::Display::fmt(self, out) } else { write!(out, "({self})") }
    }

    /// Whether this holds for the expression or any subexpression.
    pub fn any(&self, wanted: &impl Fn(&Self) -> bool) -> bool {
        wanted(self)
            || match self {
                Self::Literal(_)
                | Self::Whole(_)
                | Self::Variable(..)
                | Self::Client(..)
                | Self::Says(_)
                | Self::Broken(_) => false,
                Self::Field(one, _) | Self::Not(one) | Self::Each(_, _, one) | Self::Lasting(_, one, _) => {
                    one.any(wanted)
                }
                Self::Many(one, _, other)
                | Self::Pair(_, one, other)
                | Self::Then(one, other, _)
                | Self::And(one, other)
                | Self::Or(one, other)
                | Self::Compare(_, one, other)
                | Self::Plus(one, other)
                | Self::Minus(one, other) => one.any(wanted) || other.any(wanted),
            }
    }
}

impl fmt::Display for Expr {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        let two = |out: &mut fmt::Formatter<'_>,
                   (one, left): (&Self, u8),
                   sign: &str,
                   (other, right): (&Self, u8)| {
            one.within(left, out)?;
            write!(out, " {sign} ")?;
            other.within(right, out)
        };
        match self {
            Self::Literal(value) => fmt::Display::fmt(value, out),
            Self::Whole(whole) => out.write_str(whole.word()),
            Self::Variable(name, _) => out.write_str(name),
            Self::Field(replica, field) => {
                replica.within(TERM, out)?;
                write!(out, ".{}", field.word())
            }
            Self::Many(replica, many, key) => {
                let (before, behind) = many.parts();
                replica.within(TERM, out)?;
                write!(out, ".{before}[{key}]")?;
                behind.map_or(Ok(()), |behind| write!(out, ".{behind}"))
            }
            Self::Pair(pair, one, other) => write!(out, "{}({one}, {other})", pair.word()),
            Self::Client(id, field) => write!(out, "{id}.{}", field.word()),
            Self::Says(Quote { words: text, .. }) => {
                out.write_str("says ")?;
                quote(text, out)
            }
            Self::Broken(invariant) => write!(out, "broken({})", invariant.name()),
            Self::Lasting(lasting, one, _) => write!(out, "{}({one})", lasting.word()),
            Self::Then(one, other, _) => two(out, (one, THEN), "then", (other, OR)),
            Self::Not(one) => {
                out.write_str("not ")?;
                one.within(NOT, out)
            }
            Self::And(one, other) => two(out, (one, AND), "and", (other, NOT)),
            Self::Or(one, other) => two(out, (one, OR), "or", (other, AND)),
            Self::Compare(comparator, one, other) => two(out, (one, SUM), comparator.sign(), (other, SUM)),
            Self::Plus(one, other) => two(out, (one, SUM), "+", (other, TERM)),
            Self::Minus(one, other) => two(out, (one, SUM), "-", (other, TERM)),
            Self::Each(quantifier, name, one) if quantifier.is_sentence() => {
                write!(out, "{} {name}: {one}", quantifier.word())
            }
            Self::Each(quantifier, name, one) => write!(out, "{}({name}: {one})", quantifier.word()),
        }
    }
}
