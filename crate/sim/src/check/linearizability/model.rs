//! What each operation requires of its key's value, and how it changes it.

use super::history::{Call, Operation, OperationOutcome};
use super::values::{Piece, Value, Values};

/// How a key behaves.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Model {
    /// Like a key of our store: an absent one reads as the empty value.
    #[default]
    Store,
    /// Like a register: an absent value differs from the empty one.
    Register,
}

/// An operation as the search sees it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Transition {
    /// A get that read this value.
    Is(Value),
    /// A compare-and-set that failed: the value is not this one.
    IsNot(Value),
    /// A put or a delete: the value becomes this one.
    Set(Value),
    /// A compare-and-set from the first value to the second.
    Swap(Value, Value),
    /// An append of this piece.
    Append(Piece),
}

impl Transition {
    /// The effect of an operation. `None` if nobody can see it, or if the operation certainly had none.
    pub(super) fn of(operation: &Operation, values: &mut Values) -> Option<Self> {
        match (&operation.call, &operation.outcome) {
            (Call::Get, OperationOutcome::Ok(result)) => Some(Self::Is(values.value(result.as_ref()))),
            (Call::CompareAndSet { expected, .. }, OperationOutcome::Fail) => {
                Some(Self::IsNot(values.value(expected.as_ref())))
            }
            (Call::Get, _) | (_, OperationOutcome::Fail) => None,
            (Call::Put(value), _) => Some(Self::Set(values.value(Some(value)))),
            (Call::Delete, _) => Some(Self::Set(values.value(None))),
            (Call::CompareAndSet { expected, value }, _) => {
                Some(Self::Swap(values.value(expected.as_ref()), values.value(Some(value))))
            }
            (Call::Append(piece), _) => Some(Self::Append(values.piece(piece))),
        }
    }

    /// The value after this step, or `None` if the step cannot follow on `value`.
    pub(super) fn after(self, value: Value, values: &mut Values) -> Option<Value> {
        match self {
            Self::Is(read) => (value == read).then_some(value),
            Self::IsNot(expected) => (value != expected).then_some(value),
            Self::Set(new) => Some(new),
            Self::Swap(expected, new) => (value == expected).then_some(new),
            Self::Append(piece) => Some(values.append(value, piece)),
        }
    }

    /// Whether it only reads.
    pub(super) const fn looks_only(self) -> bool {
        matches!(self, Self::Is(_) | Self::IsNot(_))
    }

    /// Whether the new value is independent of the old one, so that it hides the change right before it.
    pub(super) const fn covers(self) -> bool {
        matches!(self, Self::Set(_))
    }

    /// Whether it can follow on any value, and is invisible if another step covers it.
    pub(super) const fn is_coverable(self) -> bool {
        matches!(self, Self::Set(_) | Self::Append(_))
    }

    /// The value that it must find, if only one will do.
    pub(super) const fn needs(self) -> Option<Value> {
        match self {
            Self::Is(value) | Self::Swap(value, _) => Some(value),
            Self::IsNot(_) | Self::Set(_) | Self::Append(_) => None,
        }
    }

    /// The value that it leaves, if that is always the same.
    pub(super) const fn makes(self) -> Option<Value> {
        match self {
            Self::Set(value) | Self::Swap(_, value) => Some(value),
            Self::Is(_) | Self::IsNot(_) | Self::Append(_) => None,
        }
    }
}
