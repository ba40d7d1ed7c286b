//! Reads values from JSON, and says where an error is.
//!
//! Files are written by people. So each value knows its place, each getter says what it allows, and an object remembers
//! which of its keys were read. Any other key must be a typing error.

use crate::raft::Micros;

use super::{BadInput, Json, plain, shown};

/// The greatest integer that JavaScript and JSON hold exactly.
pub const GREATEST_INTEGER: u64 = (1 << 53) - 1;

/// The maximum length of a list.
const LONGEST_LIST: usize = 100_000;

/// Shares and rates are rounded to nine decimals. Then they stay the same when written and read again, and further
/// decimals would make no difference to a run.
const DECIMALS: f64 = 1e9;

/// The maximum number of warnings. Further ones would say nothing new.
const MAX_WARNINGS: usize = 20;

/// A unit of time in files.
#[derive(Clone, Copy)]
pub struct Unit {
    name: &'static str,
    micros: u32,
    decimals: u8,
}

impl Unit {
    /// Milliseconds, as in our files.
    pub const MS: Self = Self { name: "ms", micros: 1_000, decimals: 3 };
    /// Seconds, as in the CS 3700 files.
    pub const S: Self = Self { name: "s", micros: 1_000_000, decimals: 6 };
}

/// A value in a file. Its place is only looked up when there is an error to report.
#[derive(Clone, Copy)]
pub struct JsonCursor<'a> {
    value: &'a Json,
    root: &'a Json,
    /// The name of the root, which places begin with.
    name: &'static str,
}

impl<'a> JsonCursor<'a> {
    /// The root of a file. Places begin with `name`.
    #[must_use]
    pub const fn root(root: &'a Json, name: &'static str) -> Self {
        Self { value: root, root, name }
    }

    pub(super) const fn json(self) -> &'a Json {
        self.value
    }

    /// The place of the value in the file.
    #[must_use]
    pub fn place(self) -> String {
        format!("{}{}", self.name, self.root.path_to(self.value).unwrap_or_default())
    }

    /// The value as written, shortened.
    #[must_use]
    pub fn shown(self) -> String {
        shown(self.value)
    }

    /// An error about this value.
    #[must_use]
    pub fn error(self, message: String) -> BadInput {
        BadInput::new(self.place(), message)
    }

    /// The error that this value is not among the allowed ones.
    #[must_use]
    pub fn refused(self, allowed: &str) -> BadInput {
        self.error(format!("{} is not allowed: expected {allowed}", self.shown()))
    }

    /// Whether the value is `null`.
    #[must_use]
    pub fn is_null(self) -> bool {
        matches!(self.value, Json::Null)
    }

    /// The value as an object.
    ///
    /// # Errors
    /// If it is not one.
    pub fn object(self) -> Result<Object<'a>, BadInput> {
        match self.value {
            Json::Object(pairs) => Ok(Object { item: self, pairs, known: Vec::new() }),
            _ => Err(self.refused("an object")),
        }
    }

    /// The items of a list.
    ///
    /// # Errors
    /// If it is not a list, or is too long.
    pub fn items(self) -> Result<impl ExactSizeIterator<Item = Self>, BadInput> {
        let items = self.items_of_any_number()?;
        if items.len() > LONGEST_LIST {
            let message = format!("{} items are not allowed: at most {LONGEST_LIST}", items.len());
            return Err(self.error(message));
        }
        Ok(items)
    }

    /// The items of a list that a program has written, which may be long.
    ///
    /// # Errors
    /// If it is not a list.
    pub fn items_of_any_number(self) -> Result<impl ExactSizeIterator<Item = Self>, BadInput> {
        let Json::List(list) = self.value else { return Err(self.refused("a list")) };
        Ok(list.iter().map(move |value| Self { value, ..self }))
    }

    /// A list of exactly `N` items.
    ///
    /// # Errors
    /// If it is not one. The message says what is `allowed`.
    pub fn exactly<const N: usize>(self, allowed: &str) -> Result<[Self; N], BadInput> {
        if !matches!(self.value, Json::List(_)) {
            return Err(self.refused(allowed));
        }
        let items: Vec<_> = self.items()?.take(N + 1).collect();
        items.try_into().map_err(|_| self.refused(allowed))
    }

    /// The value as a string, if it is one.
    #[must_use]
    pub fn word(self) -> Option<&'a str> {
        match self.value {
            Json::Text(text) => Some(text),
            _ => None,
        }
    }

    /// A string.
    ///
    /// # Errors
    /// If it is not one, or is longer than `max` bytes.
    pub fn text(self, max: usize) -> Result<&'a str, BadInput> {
        let text = self.word().ok_or_else(|| self.refused("a string"))?;
        if text.len() > max {
            return Err(self.error(format!("{} bytes are not allowed: at most {max}", text.len())));
        }
        Ok(text)
    }

    /// `true` or `false`.
    ///
    /// # Errors
    /// If it is neither.
    pub fn flag(self) -> Result<bool, BadInput> {
        match *self.value {
            Json::Flag(flag) => Ok(flag),
            _ => Err(self.refused("true or false")),
        }
    }

    /// An integer within a range. `5.0` is one, too.
    ///
    /// # Errors
    /// If it is not one.
    pub fn whole(self, min: u64, max: u64) -> Result<u64, BadInput> {
        // All allowed integers are small enough for a float to hold them exactly.
        match self.float() {
            Some(number) if number.fract() == 0.0 && (min as f64..=max as f64).contains(&number) => {
                Ok(number as u64)
            }
            _ => Err(self.refused(&format!("a whole number from {min} to {max}"))),
        }
    }

    fn float(self) -> Option<f64> {
        match self.value {
            Json::Number(number) => number.as_f64(),
            _ => None,
        }
    }

    /// A number within a range.
    ///
    /// # Errors
    /// If it is not one.
    pub fn number(self, min: f64, max: f64) -> Result<f64, BadInput> {
        match self.float() {
            None => Err(self.refused(&format!("a number from {} to {}", plain(min), plain(max)))),
            Some(number) if (min..=max).contains(&number) => Ok((number * DECIMALS).round() / DECIMALS),
            Some(_) => Err(self.refused(&format!("{} to {}", plain(min), plain(max)))),
        }
    }

    /// A duration in microseconds, which may be negative.
    ///
    /// # Errors
    /// If it is not a duration, out of range, or finer than a microsecond.
    pub fn micros(self, unit: Unit, min: i64, max: i64) -> Result<i64, BadInput> {
        let scale = f64::from(unit.micros);
        let range = || {
            let ends = (plain(min as f64 / scale), plain(max as f64 / scale));
            self.refused(&format!("{} to {} {}", ends.0, ends.1, unit.name))
        };
        let number = self.float().ok_or_else(range)?;
        let micros = (number * scale).round();
        if !(min as f64..=max as f64).contains(&micros) {
            return Err(range());
        }
        // Decimals are rarely exact floats: 0.1 + 0.2 and 0.3 must be the same time.
        if (micros / scale - number).abs() > number.abs() * 4.0 * f64::EPSILON {
            let decimals = unit.decimals;
            let allowed = format!("whole microseconds, so {} with at most {decimals} decimals", unit.name);
            return Err(self.refused(&allowed));
        }
        Ok(micros as i64)
    }

    /// A time or a duration.
    ///
    /// # Errors
    /// If it is not one, out of range, or finer than a microsecond.
    pub fn time(self, unit: Unit, min: Micros, max: Micros) -> Result<Micros, BadInput> {
        let micros = self.micros(unit, min.0.cast_signed(), max.0.cast_signed())?;
        Ok(Micros(micros.cast_unsigned()))
    }

    /// The ends of a range of times.
    ///
    /// # Errors
    /// If it is not a list of two times, or the greater one comes first.
    pub fn times(self, unit: Unit, min: Micros, max: Micros) -> Result<(Micros, Micros), BadInput> {
        let [from, to] = self.exactly("a list of two times, minimum and maximum")?;
        let range = (from.time(unit, min, max)?, to.time(unit, min, max)?);
        if range.0 > range.1 {
            return Err(self.refused("the minimum first"));
        }
        Ok(range)
    }
}

/// An object, and the keys that were read so far.
pub struct Object<'a> {
    item: JsonCursor<'a>,
    pairs: &'a [(String, Json)],
    known: Vec<&'static str>,
}

// A file has dozens of keys, and each needs one of these calls. Inlined, they would add 6 kB to what the page
// downloads.
impl<'a> Object<'a> {
    /// The value of a key, if it is there.
    #[inline(never)]
    pub fn get(&mut self, key: &'static str) -> Option<JsonCursor<'a>> {
        self.known.push(key);
        self.item.value.get(key).map(|value| JsonCursor { value, ..self.item })
    }

    /// The value of a required key.
    ///
    /// # Errors
    /// If it is missing.
    #[inline(never)]
    pub fn need(&mut self, key: &'static str) -> Result<JsonCursor<'a>, BadInput> {
        self.get(key).ok_or_else(|| BadInput::missing(self.item.place(), key))
    }

    /// Reads the value of a key, if it is there.
    ///
    /// # Errors
    /// Those of `read`.
    #[inline(never)]
    pub fn read<T>(
        &mut self,
        key: &'static str,
        read: fn(JsonCursor<'a>) -> Result<T, BadInput>,
    ) -> Result<Option<T>, BadInput> {
        self.get(key).map(read).transpose()
    }

    /// Reads the value of a key into `target`, if it is there.
    ///
    /// # Errors
    /// Those of `read`.
    #[inline(never)]
    pub fn set<T>(
        &mut self,
        target: &mut T,
        key: &'static str,
        read: fn(JsonCursor<'a>) -> Result<T, BadInput>,
    ) -> Result<(), BadInput> {
        if let Some(value) = self.read(key, read)? {
            *target = value;
        }
        Ok(())
    }

    /// The object under a key, if it is there.
    ///
    /// # Errors
    /// If the value is not an object.
    pub fn object(&mut self, key: &'static str) -> Result<Option<Self>, BadInput> {
        self.read(key, JsonCursor::object)
    }

    /// All keys and values, for an object whose keys are names.
    pub fn pairs(self) -> impl Iterator<Item = (&'a str, JsonCursor<'a>)> {
        self.pairs.iter().map(move |(key, value)| (key.as_str(), JsonCursor { value, ..self.item }))
    }

    fn unknown(&self) -> impl Iterator<Item = &'a String> {
        self.pairs.iter().map(|(key, _)| key).filter(|key| !self.known.contains(&key.as_str()))
    }

    /// Finishes the object.
    ///
    /// # Errors
    /// If it has an unknown key, or the same key twice, because the first of them would silently have no effect.
    pub fn finish(mut self) -> Result<(), BadInput> {
        self.known.dedup();
        if let Some(key) = self.unknown().next() {
            let known = self.known.join(", ");
            return Err(self.item.error(format!("unknown key {}; valid keys: {known}", shown(key))));
        }
        let times = |key: &str| self.pairs.iter().filter(|(other, _)| other == key).count();
        match self.known.iter().find(|key| times(key) > 1) {
            Some(key) => Err(self.item.error(format!("the key \"{key}\" appears twice"))),
            None => Ok(()),
        }
    }

    /// Finishes an object in which unknown keys only cause a warning.
    pub fn finish_with_warning(self, warnings: &mut Vec<String>) {
        if let Some(key) = self.unknown().next().filter(|_| warnings.len() < MAX_WARNINGS) {
            let more = if self.unknown().count() > 1 { ", along with others" } else { "" };
            let place = self.item.place();
            warnings.push(format!("{place}: the unknown key {} is ignored{more}", shown(key)));
        }
    }
}

/// Human-readable text. Its length is counted in characters.
///
/// # Errors
/// If it is not a string, or is too long.
pub fn prose(cursor: JsonCursor<'_>, max: usize) -> Result<String, BadInput> {
    let text = cursor.text(usize::MAX)?;
    // A string has at least as many bytes as characters, and its byte length is free.
    if text.len() > max {
        let length = text.chars().count();
        if length > max {
            return Err(cursor.error(format!("{length} characters are not allowed: at most {max}")));
        }
    }
    Ok(text.into())
}
