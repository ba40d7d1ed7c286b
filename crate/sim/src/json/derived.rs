//! Reads machine-written formats with serde's derives.
//!
//! serde's own errors have a line and a column at best. Reading from a [`JsonCursor`] gives them the places and the
//! wording of all other refusals: `submission.claim[2]: 5 is not allowed: expected true or false`.

use std::fmt;

use serde::de::value::StrDeserializer;
use serde::de::{self, DeserializeOwned, DeserializeSeed, Deserializer, Expected, Unexpected, Visitor};
use serde::{Deserialize, forward_to_deserialize_any};

use super::{BadInput, GREATEST_INTEGER, Json, JsonCursor, shown};

impl JsonCursor<'_> {
    /// Reads the value as a `T`.
    pub fn derived<T: DeserializeOwned>(self) -> Result<T, BadInput> {
        T::deserialize(Reader { cursor: self, tag: None }).map_err(|error| error.at(self))
    }

    /// Reads an object as an enum with struct variants. The key `tag` names the variant, and unknown keys are refused.
    ///
    /// `#[serde(tag = "…")]` would copy the keys into a buffer first, and so lose their places.
    pub fn tagged<T: DeserializeOwned>(self, tag: &'static str) -> Result<T, BadInput> {
        T::deserialize(Reader { cursor: self, tag: Some(tag) }).map_err(|error| error.at(self))
    }
}

/// For `deserialize_with`: reads a single value with a reader of scenario files, which checks its limits.
pub fn checked<'de, D: Deserializer<'de>, T, U: From<T>>(
    deserializer: D,
    read: impl FnOnce(JsonCursor<'_>) -> Result<T, BadInput>,
) -> Result<U, D::Error> {
    let json = Json::deserialize(deserializer)?;
    read(JsonCursor::root(&json, "")).map(U::from).map_err(|bad| de::Error::custom(&bad.message))
}

/// For `deserialize_with`: a string of at most `MAX_CHARACTERS` characters.
pub fn prose<'de, D: Deserializer<'de>, T: From<String>, const MAX_CHARACTERS: usize>(
    text: D,
) -> Result<T, D::Error> {
    checked(text, |cursor| super::prose(cursor, MAX_CHARACTERS))
}

/// An error on its way out of a derived reader. The innermost value that it passes becomes its place.
#[derive(Debug)]
enum Error {
    /// The value is not one of these.
    Allowed(String),
    Message(String),
    Missing(&'static str),
    Placed(BadInput),
}

impl Error {
    fn at(self, cursor: JsonCursor<'_>) -> BadInput {
        match self {
            Self::Allowed(allowed) => cursor.refused(&allowed),
            Self::Message(message) => cursor.error(message),
            Self::Missing(key) => BadInput::missing(cursor.place(), key),
            Self::Placed(bad) => bad,
        }
    }
}

impl From<BadInput> for Error {
    fn from(bad: BadInput) -> Self {
        Self::Placed(bad)
    }
}

impl fmt::Display for Error {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Allowed(text) | Self::Message(text) => out.write_str(text),
            Self::Missing(key) => out.write_str(&BadInput::missing(String::new(), key).message),
            Self::Placed(bad) => bad.fmt(out),
        }
    }
}

impl std::error::Error for Error {}

impl de::Error for Error {
    fn custom<T: fmt::Display>(message: T) -> Self {
        Self::Message(message.to_string())
    }

    fn invalid_type(_: Unexpected<'_>, expected: &dyn Expected) -> Self {
        Self::Allowed(expected.to_string())
    }

    fn invalid_value(_: Unexpected<'_>, expected: &dyn Expected) -> Self {
        Self::Allowed(expected.to_string())
    }

    fn unknown_variant(_: &str, variants: &'static [&'static str]) -> Self {
        Self::Allowed(match variants {
            [others @ .., last] if !others.is_empty() => format!("{} or {last}", others.join(", ")),
            _ => variants.concat(),
        })
    }

    fn unknown_field(key: &str, known: &'static [&'static str]) -> Self {
        Self::Message(format!("unknown key {}; valid keys: {}", shown(&key), known.join(", ")))
    }

    fn missing_field(key: &'static str) -> Self {
        Self::Missing(key)
    }

    fn duplicate_field(key: &'static str) -> Self {
        Self::Message(format!("the key \"{key}\" appears twice"))
    }
}

#[derive(Clone, Copy)]
struct Reader<'a> {
    cursor: JsonCursor<'a>,
    /// The key that names the variant, if the value is a tagged enum.
    tag: Option<&'static str>,
}

fn read<'de, S: DeserializeSeed<'de>>(seed: S, cursor: JsonCursor<'_>) -> Result<S::Value, Error> {
    Ok(seed.deserialize(Reader { cursor, tag: None }).map_err(|error| error.at(cursor))?)
}

impl<'de> Deserializer<'de> for Reader<'_> {
    type Error = Error;

    fn deserialize_any<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, Error> {
        match self.cursor.json() {
            Json::Null => visitor.visit_unit(),
            Json::Flag(flag) => visitor.visit_bool(*flag),
            Json::Number(number) => number.deserialize_any(visitor).map_err(de::Error::custom),
            Json::Text(text) => visitor.visit_str(text),
            Json::List(_) => self.deserialize_seq(visitor),
            Json::Object(_) => self.deserialize_map(visitor),
        }
    }

    fn deserialize_bool<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, Error> {
        visitor.visit_bool(self.cursor.flag()?)
    }

    fn deserialize_u64<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, Error> {
        visitor.visit_u64(self.cursor.whole(0, GREATEST_INTEGER)?)
    }

    fn deserialize_string<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, Error> {
        visitor.visit_str(self.cursor.text(usize::MAX)?)
    }

    fn deserialize_option<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, Error> {
        if self.cursor.is_null() { visitor.visit_none() } else { visitor.visit_some(self) }
    }

    fn deserialize_seq<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, Error> {
        visitor.visit_seq(Items(self.cursor.items_of_any_number()?))
    }

    fn deserialize_map<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, Error> {
        visitor.visit_map(Pairs { pairs: self.cursor.object()?.pairs(), value: self.cursor })
    }

    fn deserialize_struct<V: Visitor<'de>>(
        self,
        _: &'static str,
        _: &'static [&'static str],
        visitor: V,
    ) -> Result<V::Value, Error> {
        self.deserialize_map(visitor)
    }

    fn deserialize_enum<V: Visitor<'de>>(
        self,
        _: &'static str,
        _: &'static [&'static str],
        visitor: V,
    ) -> Result<V::Value, Error> {
        visitor.visit_enum(self)
    }

    fn deserialize_identifier<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, Error> {
        // A derived enum would take a number as the index of a variant.
        visitor.visit_str(self.cursor.word().unwrap_or_default())
    }

    fn deserialize_ignored_any<V: Visitor<'de>>(self, visitor: V) -> Result<V::Value, Error> {
        visitor.visit_unit()
    }

    forward_to_deserialize_any! {
        i8 i16 i32 i64 u8 u16 u32 f32 f64 char str bytes byte_buf unit unit_struct newtype_struct tuple tuple_struct
    }
}

impl<'de> de::EnumAccess<'de> for Reader<'_> {
    type Error = Error;
    type Variant = Self;

    fn variant_seed<S: DeserializeSeed<'de>>(self, seed: S) -> Result<(S::Value, Self), Error> {
        let name = match self.tag {
            Some(tag) => self.cursor.object()?.need(tag)?,
            None => self.cursor,
        };
        Ok((read(seed, name)?, self))
    }
}

impl<'de> de::VariantAccess<'de> for Reader<'_> {
    type Error = Error;

    fn unit_variant(self) -> Result<(), Error> {
        Ok(())
    }

    fn newtype_variant_seed<S: DeserializeSeed<'de>>(self, seed: S) -> Result<S::Value, Error> {
        read(seed, self.cursor)
    }

    fn tuple_variant<V: Visitor<'de>>(self, _: usize, visitor: V) -> Result<V::Value, Error> {
        self.deserialize_seq(visitor)
    }

    fn struct_variant<V: Visitor<'de>>(
        self,
        keys: &'static [&'static str],
        visitor: V,
    ) -> Result<V::Value, Error> {
        let mut object = self.cursor.object()?;
        for key in self.tag.iter().chain(keys) {
            object.get(key);
        }
        object.finish()?;
        self.deserialize_map(visitor)
    }
}

struct Items<I>(I);

impl<'de, 'a, I: Iterator<Item = JsonCursor<'a>>> de::SeqAccess<'de> for Items<I> {
    type Error = Error;

    fn next_element_seed<S: DeserializeSeed<'de>>(&mut self, seed: S) -> Result<Option<S::Value>, Error> {
        self.0.next().map(|cursor| read(seed, cursor)).transpose()
    }
}

struct Pairs<'a, I> {
    pairs: I,
    /// The value of the key that was read last.
    value: JsonCursor<'a>,
}

impl<'de, 'a, I: Iterator<Item = (&'a str, JsonCursor<'a>)>> de::MapAccess<'de> for Pairs<'a, I> {
    type Error = Error;

    fn next_key_seed<S: DeserializeSeed<'de>>(&mut self, seed: S) -> Result<Option<S::Value>, Error> {
        let Some((key, value)) = self.pairs.next() else { return Ok(None) };
        self.value = value;
        seed.deserialize(StrDeserializer::new(key)).map(Some)
    }

    fn next_value_seed<S: DeserializeSeed<'de>>(&mut self, seed: S) -> Result<S::Value, Error> {
        read(seed, self.value)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[derive(Debug, PartialEq, Deserialize)]
    struct Order {
        #[serde(deserialize_with = "prose::<_, _, 3>")]
        name: String,
        count: Option<u64>,
        #[serde(default)]
        lines: Vec<Line>,
    }

    #[derive(Debug, PartialEq, Deserialize)]
    #[serde(deny_unknown_fields)]
    struct Line {
        paid: bool,
        size: Option<Size>,
    }

    #[derive(Debug, PartialEq, Deserialize)]
    #[serde(rename_all = "lowercase")]
    enum Size {
        Small,
        Medium,
        Large,
    }

    fn order(text: &str) -> Result<Order, String> {
        JsonCursor::root(&Json::parse(text).expect("it is JSON"), "order")
            .derived()
            .map_err(|bad| bad.to_string())
    }

    #[test]
    fn reads_nested_values_and_ignores_unknown_keys() {
        let text =
            r#"{"name": "äöü", "later": [1], "count": 5.0, "lines": [{"paid": true, "size": "large"}]}"#;
        let lines = vec![Line { paid: true, size: Some(Size::Large) }];
        assert_eq!(order(text), Ok(Order { name: "äöü".into(), count: Some(5), lines }));
    }

    #[test]
    fn an_error_names_the_innermost_value() {
        for (text, error) in [
            ("[]", "order: [] is not allowed: expected an object"),
            ("{}", r#"order: the key "name" is missing"#),
            (r#"{"name": "a", "name": "b"}"#, r#"order: the key "name" appears twice"#),
            (r#"{"name": "long"}"#, "order.name: 4 characters are not allowed: at most 3"),
            (
                r#"{"count": -1}"#,
                "order.count: -1 is not allowed: expected a whole number from 0 to 9007199254740991",
            ),
            (r#"{"lines": 1}"#, "order.lines: 1 is not allowed: expected a list"),
            (
                r#"{"lines": [{"paid": true}, {"paid": 1}]}"#,
                "order.lines[1].paid: 1 is not allowed: expected true or false",
            ),
            (
                r#"{"lines": [{"size": 0}]}"#,
                "order.lines[0].size: 0 is not allowed: expected small, medium or large",
            ),
            (r#"{"lines": [{"x": 0}]}"#, r#"order.lines[0]: unknown key "x"; valid keys: paid, size"#),
        ] {
            assert_eq!(order(text), Err(error.into()), "{text}");
        }
    }

    #[test]
    fn copies_json_with_its_keys_in_order() {
        let json = Json::parse(r#"{"b": [null, true, -1, 1.5, 18446744073709551615], "a": {"c": "d"}}"#);
        let json = json.expect("it is JSON");
        assert_eq!(JsonCursor::root(&json, "").derived(), Ok(json.clone()));
    }
}
