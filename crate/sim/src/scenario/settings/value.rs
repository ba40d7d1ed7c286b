//! The kinds and values of settings.

use std::fmt;

use serde::{Serialize, Serializer};

use crate::json::{BadInput, JsonCursor, Unit, millis, plain};
use crate::raft::{Micros, ReadWay};
use crate::scenario::reads;

/// What files and the page need to know about a setting.
#[derive(Clone, Copy, Debug)]
pub struct Row {
    /// The object of a scenario file that holds it.
    pub section: &'static str,
    /// Its key there.
    pub key: &'static str,
    /// Its allowed values.
    pub kind: Kind,
}

/// Whether the key of a setting is written to files.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Written {
    /// Always.
    Always,
    /// Only if the value is not the default.
    IfChanged,
}

/// What values a setting can have. Limits of times are in µs.
#[derive(Clone, Copy, Debug)]
pub enum Kind {
    /// On or off.
    Flag,
    /// A whole number between two limits.
    Whole(u32, u32),
    /// A duration between two limits.
    Time(u32, u32),
    /// A min and a max duration, both between two limits.
    Range(u32, u32),
    /// A fraction from 0 to 1.
    Share,
    /// A rate per second, with its upper limit.
    Rate(u32),
    /// How gets are answered.
    Way,
    /// Times for the disks of single replicas. They are stored apart from the other settings.
    Disks,
}

/// The value of a setting.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub enum Value {
    /// The setting has no value here.
    #[default]
    Nothing,
    /// Whether it is on.
    Flag(bool),
    /// A whole number.
    Whole(u64),
    /// A length of time.
    Time(Micros),
    /// A min and a max duration.
    Range(Micros, Micros),
    /// A share or a rate.
    Number(f64),
    /// How gets are answered.
    Way(ReadWay),
}

/// Converts the fields of [`SettingsChange`](super::SettingsChange) to and from [`Value`].
pub trait SettingType: Sized {
    /// Converts to a generic setting value.
    fn value(self) -> Value;
    /// The value, if it is of this type.
    fn of(value: Value) -> Option<Self>;
}

macro_rules! setting_types {
    ($($type:ty: $name:pat => $value:expr, $variant:pat => $back:expr;)+) => {$(
        impl SettingType for $type {
            fn value(self) -> Value {
                let $name = self;
                $value
            }

            fn of(value: Value) -> Option<Self> {
                if let $variant = value { Some($back) } else { None }
            }
        }
    )+};
}

setting_types! {
    bool: on => Value::Flag(on), Value::Flag(on) => on;
    u64: number => Value::Whole(number), Value::Whole(number) => number;
    usize: number => Value::Whole(number as u64), Value::Whole(number) => number as Self;
    f64: number => Value::Number(number), Value::Number(number) => number;
    Micros: time => Value::Time(time), Value::Time(time) => time;
    (Micros, Micros): (min, max) => Value::Range(min, max), Value::Range(min, max) => (min, max);
    ReadWay: way => Value::Way(way), Value::Way(way) => way;
}

/// Where the value of a setting is stored.
#[derive(Debug)]
pub enum Place<'a> {
    /// Stored separately from the other settings.
    Nowhere,
    /// Whether it is on.
    Flag(&'a mut bool),
    /// A whole number.
    Whole(&'a mut u64),
    /// A whole number stored as a `usize`.
    Count(&'a mut usize),
    /// A length of time.
    Time(&'a mut Micros),
    /// A min and a max duration.
    Range(&'a mut Micros, &'a mut Micros),
    /// A share or a rate.
    Number(&'a mut f64),
    /// How gets are answered.
    Way(&'a mut ReadWay),
}

impl Place<'_> {
    /// The stored value.
    #[must_use]
    pub fn value(&self) -> Value {
        match self {
            Self::Nowhere => Value::Nothing,
            Self::Flag(on) => Value::Flag(**on),
            Self::Whole(number) => Value::Whole(**number),
            Self::Count(number) => Value::Whole(**number as u64),
            Self::Time(time) => Value::Time(**time),
            Self::Range(min, max) => Value::Range(**min, **max),
            Self::Number(number) => Value::Number(**number),
            Self::Way(way) => Value::Way(**way),
        }
    }

    /// Stores another value, if it has the right type.
    pub fn put(&mut self, value: Value) {
        match (self, value) {
            (Self::Flag(place), Value::Flag(on)) => **place = on,
            (Self::Whole(place), Value::Whole(number)) => **place = number,
            (Self::Count(place), Value::Whole(number)) => **place = number as usize,
            (Self::Time(place), Value::Time(time)) => **place = time,
            (Self::Range(from, to), Value::Range(min, max)) => (**from, **to) = (min, max),
            (Self::Number(place), Value::Number(number)) => **place = number,
            (Self::Way(place), Value::Way(way)) => **place = way,
            _ => {}
        }
    }
}

macro_rules! places {
    ($($type:ty: $place:pat => $made:expr;)+) => {$(
        impl<'a> From<$type> for Place<'a> {
            fn from($place: $type) -> Self {
                $made
            }
        }
    )+};
}

places! {
    &'a mut bool: on => Self::Flag(on);
    &'a mut u64: number => Self::Whole(number);
    &'a mut usize: number => Self::Count(number);
    &'a mut Micros: time => Self::Time(time);
    &'a mut f64: number => Self::Number(number);
    &'a mut ReadWay: way => Self::Way(way);
}

impl Kind {
    /// Reads a value of this kind.
    ///
    /// # Errors
    /// If it is of another kind, or out of range.
    pub fn read(self, cursor: JsonCursor<'_>) -> Result<Value, BadInput> {
        Ok(match self {
            Self::Flag => Value::Flag(cursor.flag()?),
            Self::Whole(min, max) => Value::Whole(cursor.whole(min.into(), max.into())?),
            Self::Time(min, max) => {
                Value::Time(cursor.time(Unit::MS, Micros(min.into()), Micros(max.into()))?)
            }
            Self::Share => Value::Number(cursor.number(0.0, 1.0)?),
            Self::Rate(max) => Value::Number(cursor.number(0.0, max.into())?),
            Self::Way => Value::Way(reads(cursor)?),
            Self::Range(min, max) => {
                let (from, to) = cursor.times(Unit::MS, Micros(min.into()), Micros(max.into()))?;
                Value::Range(from, to)
            }
            Self::Disks => Value::Nothing,
        })
    }

    /// The limits of a numeric kind, with times in ms.
    #[must_use]
    pub fn limits(self) -> Option<(f64, f64)> {
        match self {
            Self::Whole(min, max) => Some((min.into(), max.into())),
            Self::Time(min, max) | Self::Range(min, max) => {
                Some((in_ms(Micros(min.into())), in_ms(Micros(max.into()))))
            }
            Self::Share => Some((0.0, 1.0)),
            Self::Rate(max) => Some((0.0, max.into())),
            Self::Flag | Self::Way | Self::Disks => None,
        }
    }
}

fn in_ms(time: Micros) -> f64 {
    time.0 as f64 / 1_000.0
}

/// The form in scenario files.
impl fmt::Display for Value {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match *self {
            Self::Nothing => Ok(()),
            Self::Flag(on) => on.fmt(f),
            Self::Whole(number) => number.fmt(f),
            Self::Time(time) => f.write_str(&millis(time)),
            Self::Range(min, max) => write!(f, "[{}, {}]", millis(min), millis(max)),
            Self::Number(number) => f.write_str(&plain(number)),
            Self::Way(way) => write!(f, "\"{}\"", way.name()),
        }
    }
}

/// The JavaScript form, with times in ms.
impl Serialize for Value {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        match *self {
            Self::Nothing => serializer.serialize_unit(),
            Self::Flag(on) => on.serialize(serializer),
            Self::Whole(number) => (number as f64).serialize(serializer),
            Self::Time(time) => in_ms(time).serialize(serializer),
            Self::Range(min, max) => (in_ms(min), in_ms(max)).serialize(serializer),
            Self::Number(number) => number.serialize(serializer),
            Self::Way(way) => way.name().serialize(serializer),
        }
    }
}

/// The texts shown for a setting. Empty ones are omitted.
#[derive(Clone, Copy, Debug)]
pub struct Words {
    /// Its group in the settings panel.
    pub group: &'static str,
    /// Its name.
    pub label: &'static str,
    /// The unit of its number. Times are always in ms.
    pub unit: &'static str,
    /// What zero means, if it is a special value.
    pub zero: &'static str,
    /// The note below it in the panel.
    pub note: &'static str,
}

impl Words {
    /// For settings that cannot change during a run.
    pub const NONE: Self = Self::of("");

    pub(super) const fn of(group: &'static str) -> Self {
        Self { group, label: "", unit: "", zero: "", note: "" }
    }

    pub(super) const fn label(self, label: &'static str) -> Self {
        Self { label, ..self }
    }

    pub(super) const fn unit(self, unit: &'static str) -> Self {
        Self { unit, ..self }
    }

    pub(super) const fn zero(self, zero: &'static str) -> Self {
        Self { zero, ..self }
    }

    pub(super) const fn note(self, note: &'static str) -> Self {
        Self { note, ..self }
    }
}
