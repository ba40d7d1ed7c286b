//! Reads the arguments or the reply of an RPC as they travel, to show them. The format is that of Go's `encoding/gob`.

use std::collections::BTreeMap;
use std::rc::Rc;

use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use serde_json::Number;

use crate::json::Json;

const MAX_DEPTH: u8 = 12;
/// A few bytes can stand for many zero values.
const MAX_VALUES: u32 = 20_000;

const BOOL: i64 = 1;
const INT: i64 = 2;
const UINT: i64 = 3;
const FLOAT: i64 = 4;
const BYTES: i64 = 5;
const STRING: i64 = 6;
const INTERFACE: i64 = 8;
/// The types in which a stream defines the others.
const WIRE_TYPE: i64 = 16;
const ARRAY_TYPE: i64 = 17;
const COMMON_TYPE: i64 = 18;
const SLICE_TYPE: i64 = 19;
const STRUCT_TYPE: i64 = 20;
const FIELD_TYPE: i64 = 21;
const FIELD_TYPES: i64 = 22;
const MAP_TYPE: i64 = 23;
/// A type that encodes itself, such as `time.Time`. Go gives it no fixed id.
const OPAQUE_TYPE: i64 = 24;

#[derive(Clone)]
enum Type {
    Struct(Rc<[(String, i64)]>),
    List(i64),
    Map(i64, i64),
    Opaque,
}

struct Reader<'a> {
    rest: &'a [u8],
    types: BTreeMap<i64, Type>,
    values: u32,
}

/// The fields in the `wire` of a call or a reply, whose last word is the message in gob.
pub fn read_wire(wire: &str) -> Option<Json> {
    read(wire.rsplit(' ').next()?)
}

/// `text` is as `wire.go` writes it. None if it is too large, or has a type that is not read here.
fn read(text: &str) -> Option<Json> {
    let parts = text.split('.').map(|part| STANDARD.decode(part.replace('-', "v")).ok());
    decode(&parts.collect::<Option<Vec<_>>>()?.concat())
}

fn decode(stream: &[u8]) -> Option<Json> {
    let of =
        |fields: &[(&str, i64)]| Type::Struct(fields.iter().map(|&(name, id)| (name.into(), id)).collect());
    let (common, opaque) = (("Common", COMMON_TYPE), ("Opaque", OPAQUE_TYPE));
    let kinds = [("List", ARRAY_TYPE), ("List", SLICE_TYPE), ("Struct", STRUCT_TYPE), ("Map", MAP_TYPE)];
    let types = BTreeMap::from([
        (WIRE_TYPE, of(&[&kinds[..], &[opaque; 3]].concat())),
        (ARRAY_TYPE, of(&[common, ("Elem", INT), ("Len", INT)])),
        (COMMON_TYPE, of(&[("Name", STRING), ("Id", INT)])),
        (SLICE_TYPE, of(&[common, ("Elem", INT)])),
        (STRUCT_TYPE, of(&[common, ("Field", FIELD_TYPES)])),
        (FIELD_TYPE, of(&[("Name", STRING), ("Id", INT)])),
        (FIELD_TYPES, Type::List(FIELD_TYPE)),
        (MAP_TYPE, of(&[common, ("Key", INT), ("Elem", INT)])),
        (OPAQUE_TYPE, of(&[common])),
    ]);
    let mut reader = Reader { rest: stream, types, values: 0 };
    reader.uint()?;
    let id = reader.definitions(0)?;
    reader.whole_value(id, 0)
}

impl<'a> Reader<'a> {
    fn take(&mut self, count: u64) -> Option<&'a [u8]> {
        let (taken, rest) = self.rest.split_at_checked(count.try_into().ok()?)?;
        self.rest = rest;
        Some(taken)
    }

    /// One byte below 128, or else the negated number of bytes and then those, the highest first.
    fn uint(&mut self) -> Option<u64> {
        match self.take(1)?[0] {
            small @ 0..128 => Some(small.into()),
            count @ 248.. => Some(
                self.take(256 - u64::from(count))?.iter().fold(0, |sum, &byte| sum << 8 | u64::from(byte)),
            ),
            _ => None,
        }
    }

    fn int(&mut self) -> Option<i64> {
        let bits = self.uint()?;
        Some(if bits & 1 == 0 { (bits >> 1) as i64 } else { !(bits >> 1) as i64 })
    }

    fn bytes(&mut self) -> Option<&'a [u8]> {
        let count = self.uint()?;
        self.take(count)
    }

    /// Reads definitions of types up to the type of a value. Each is followed by the length of what comes next.
    fn definitions(&mut self, depth: u8) -> Option<i64> {
        loop {
            let id = self.int()?;
            if id >= 0 {
                return Some(id);
            }
            let defined = type_of(&self.value(WIRE_TYPE, depth)?)?;
            self.types.entry(id.checked_neg()?).or_insert(defined);
            self.uint()?;
        }
    }

    /// Anything but a struct comes as the only field of one.
    fn whole_value(&mut self, id: i64, depth: u8) -> Option<Json> {
        if !matches!(self.types.get(&id), Some(Type::Struct(_))) {
            self.uint()?;
        }
        self.value(id, depth)
    }

    fn count_value(&mut self) -> Option<()> {
        self.values += 1;
        (self.values <= MAX_VALUES).then_some(())
    }

    fn value(&mut self, id: i64, depth: u8) -> Option<Json> {
        self.count_value().filter(|()| depth < MAX_DEPTH)?;
        let depth = depth + 1;
        Some(match (id, self.types.get(&id).cloned()) {
            (BOOL, _) => Json::Flag(self.uint()? != 0),
            (INT, _) => Json::Number(self.int()?.into()),
            (UINT, _) => Json::Number(self.uint()?.into()),
            (FLOAT, _) => {
                Number::from_f64(f64::from_bits(self.uint()?.swap_bytes())).map_or(Json::Null, Json::Number)
            }
            (STRING, _) => Json::Text(String::from_utf8_lossy(self.bytes()?).into()),
            (BYTES, _) | (_, Some(Type::Opaque)) => Json::Text(format!("{} bytes", self.bytes()?.len())),
            (INTERFACE, _) if self.bytes()?.is_empty() => Json::Null,
            (INTERFACE, _) => {
                let id = self.definitions(depth)?;
                self.uint()?;
                self.whole_value(id, depth)?
            }
            (_, Some(Type::List(item))) => {
                Json::List((0..self.uint()?).map(|_| self.value(item, depth)).collect::<Option<_>>()?)
            }
            (_, Some(Type::Map(key, item))) => {
                let count = self.uint()?;
                let pair = |_| Some(Json::List(vec![self.value(key, depth)?, self.value(item, depth)?]));
                Json::List((0..count).map(pair).collect::<Option<_>>()?)
            }
            (_, Some(Type::Struct(fields))) => self.fields(&fields, depth)?,
            (_, None) => return None,
        })
    }

    /// Each field comes after its distance from the last. Those with a zero value are left out.
    fn fields(&mut self, fields: &[(String, i64)], depth: u8) -> Option<Json> {
        let zero = |(name, id): &(String, i64)| {
            self.count_value().filter(|()| name.len() < 100)?;
            Some((name.clone(), self.zero(*id)))
        };
        let mut all: Vec<(String, Json)> = fields.iter().map(zero).collect::<Option<_>>()?;
        let mut next = 0_usize;
        loop {
            let Some(skipped) = self.uint()?.checked_sub(1) else { return Some(Json::Object(all)) };
            let nth = next.checked_add(skipped.try_into().ok()?)?;
            all[nth].1 = self.value(fields.get(nth)?.1, depth)?;
            next = nth + 1;
        }
    }

    fn zero(&self, id: i64) -> Json {
        match (id, self.types.get(&id)) {
            (BOOL, _) => Json::Flag(false),
            (INT | UINT | FLOAT, _) => Json::Number(0.into()),
            (STRING, _) => Json::Text(String::new()),
            (_, Some(Type::List(_) | Type::Map(..))) => Json::List(Vec::new()),
            _ => Json::Null,
        }
    }
}

fn type_of(definition: &Json) -> Option<Type> {
    let Json::Object(kinds) = definition else { return None };
    let (kind, parts) = kinds.iter().find(|(_, parts)| *parts != Json::Null)?;
    let id = |of: &Json, key: &str| if let Json::Number(id) = of.get(key)? { id.as_i64() } else { None };
    let field = |field: &Json| match field.get("Name")? {
        Json::Text(name) => Some((name.clone(), id(field, "Id")?)),
        _ => None,
    };
    Some(match (kind.as_str(), parts.get("Field")) {
        (_, Some(Json::List(fields))) => Type::Struct(fields.iter().map(field).collect::<Option<_>>()?),
        ("List", _) => Type::List(id(parts, "Elem")?),
        ("Map", _) => Type::Map(id(parts, "Key")?, id(parts, "Elem")?),
        _ => Type::Opaque,
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::engine::random::Random;
    use crate::json::to_json;

    /// Written by Go 1.26.
    const SAMPLE: &str = "fX8DAQEEQXJncwH/gAABCwEEVGVybQEEAAEEUHJldgEEAAEGQ29tbWl0AQYAAQJPawECAAEHRW50cmllcwH/hAABBERhdGEBCgABBFNlbnQB/4YAAQRBY2tzAf+IAAEFU2hhcmUBCAABBFBhaXIB/4oAAQROb25lAf+EAAAAG/+DAgEBDFtdbWFpbi5FbnRyeQH/hAAB/4IAACj/gQMBAQVFbnRyeQH/ggABAgEEVGVybQEEAAEHQ29tbWFuZAEQAAAAEP+FBQEBBFRpbWUB/4YAAAAc/4cEAQEMbWFwW2ludF1ib29sAf+IAAEEAQIAABb/iQEBAQZbMl1pbnQB/4oAAQQBBAAAQv+AAf4CWAEBAwMBBAEGc3RyaW5nDAQAAnY3AAABBgEJbWFpbi5Ob29w/4sDAQEETm9vcAH/jAABAQECQnkBBAAAACr/jAMBAgAAAQMBAgMBDwEAAAAOd5H3BQAAAAD//wEBAgEB/uA/AQIIAAA=";

    #[test]
    fn every_field_is_read_with_its_name_and_zero_values_too() {
        let fields = concat!(
            r#"{"Term":300,"Prev":-1,"Commit":0,"Ok":false,"Entries":[{"Term":2,"Command":"v7"},"#,
            r#"{"Term":0,"Command":null},{"Term":3,"Command":{"By":1}}],"Data":"3 bytes","Sent":"15 bytes","#,
            r#""Acks":[[1,true]],"Share":0.5,"Pair":[4,0],"None":[]}"#
        );
        assert_eq!(
            read(SAMPLE).map(|json| to_json(&json).replace(": ", ":").replace(", ", ",")).unwrap(),
            fields
        );
    }

    #[test]
    fn no_damaged_stream_panics() {
        for seed in 0..3_000 {
            let (mut random, mut stream) = (Random::new(seed), STANDARD.decode(SAMPLE).unwrap());
            for _ in 0..=random.below(4) {
                let at = random.below(stream.len() as u64) as usize;
                let any = random.below(256) as u8;
                stream[at] = random.pick(&[0, 1, 127, 248, 255, any]);
            }
            assert!(std::panic::catch_unwind(|| decode(&stream)).is_ok(), "seed {seed}");
        }
    }
}
