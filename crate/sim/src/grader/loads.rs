//! Reads JSON as the CS 3700 grader does: with Python's `json.loads`, which accepts more than the standard allows.
//!
//! The grader looks at a few fields of a datagram. All others are up to the replicas and only have to be JSON, so they
//! are checked and skipped.

use crate::json::{BadInput, Json};

/// The fields that the grader looks at.
const FIELDS: [&str; 6] = ["src", "dst", "leader", "type", "MID", "value"];

/// How deep lists and objects may be nested. Python gives up at its recursion limit of 1,000, and the grader's own
/// calls use some of that.
const MAX_DEPTH: usize = 980;

/// What the grader reads from a datagram.
#[derive(Debug, PartialEq)]
pub struct Loaded {
    /// The fields that it looks at. Anything but an object is returned as it is.
    pub json: Json,
    /// Something that only Python accepts, if there is any.
    pub odd: Option<BadInput>,
}

/// Reads a datagram.
///
/// # Errors
/// If Python refuses it: where and why.
pub fn loads(text: &str) -> Result<Loaded, BadInput> {
    let mut scanner = Scanner { text, at: 0, odd: None };
    let json = scanner.message().map_err(|why| scanner.error(scanner.at, why))?;
    let odd = scanner.odd.map(|(at, what)| scanner.error(at, what));
    Ok(Loaded { json, odd })
}

/// Why a text is not JSON.
type Wrong = &'static str;

const NO_JSON: Wrong =
    "invalid JSON from here on: look for a missing or extra comma, colon, quote or bracket";

struct Scanner<'a> {
    text: &'a str,
    at: usize,
    /// The first thing that only Python accepts, and where it begins.
    odd: Option<(usize, Wrong)>,
}

impl Scanner<'_> {
    fn error(&self, at: usize, why: Wrong) -> BadInput {
        let ends = at >= self.text.len();
        let before = &self.text.as_bytes()[..(at + 1).min(self.text.len())];
        let line = before.iter().filter(|&&byte| byte == b'\n').count() + 1;
        let column = before.iter().rev().take_while(|&&byte| byte != b'\n').count();
        let why = match why {
            NO_JSON if self.text.trim_ascii().is_empty() => "the text is empty",
            NO_JSON if ends => "the text ends in the middle of the JSON",
            why => why,
        };
        BadInput::new(format!("line {line}, column {column}"), why.into())
    }

    fn message(&mut self) -> Result<Json, Wrong> {
        self.skip_space();
        let json = if self.eats(b'{') {
            self.fields()?
        } else {
            let start = self.at;
            self.value()?;
            self.taken(start)
        };
        self.skip_space();
        if self.at < self.text.len() { Err(NO_JSON) } else { Ok(json) }
    }

    /// Reads the object whose opening bracket was just read.
    fn fields(&mut self) -> Result<Json, Wrong> {
        let mut fields: Vec<(String, Json)> = Vec::new();
        self.skip_space();
        if self.eats(b'}') {
            return Ok(Json::Object(fields));
        }
        loop {
            let key_at = self.at;
            let key = self.key()?;
            self.skip_space();
            let value_at = self.at;
            self.value()?;
            if let Json::Text(key) = key
                && FIELDS.contains(&&*key)
            {
                if fields.iter().any(|(known, _)| *known == key) {
                    self.note(key_at, "this key appears twice: the last one counts");
                }
                fields.push((key, self.taken(value_at)));
            }
            self.skip_space();
            if self.eats(b'}') {
                return Ok(Json::Object(fields));
            }
            self.expect(b',')?;
            self.skip_space();
        }
    }

    /// The value that was read from `start` on. If only Python can represent it, it cannot be one that the grader
    /// expects. So a text becomes a replacement character, and anything else `null`.
    fn taken(&self, start: usize) -> Json {
        let written = &self.text[start..self.at];
        let replaced = if written.starts_with('"') {
            Json::Text(char::REPLACEMENT_CHARACTER.into())
        } else {
            Json::Null
        };
        serde_json::from_str(written).unwrap_or(replaced)
    }

    /// Skips a value. It may be nested deeper than the call stack allows, so the open brackets are kept in a list.
    fn value(&mut self) -> Result<(), Wrong> {
        // The closing brackets still to come, outermost first.
        let mut open = Vec::new();
        loop {
            self.skip_space();
            let closing = match self.next() {
                Some(b'{') => Some(b'}'),
                Some(b'[') => Some(b']'),
                Some(b'"') => {
                    self.string()?;
                    None
                }
                _ => {
                    self.word()?;
                    None
                }
            };
            if let Some(closing) = closing {
                self.at += 1;
                self.skip_space();
                if !self.eats(closing) {
                    if open.len() >= MAX_DEPTH {
                        return Err("this is nested too deeply for Python");
                    }
                    open.push(closing);
                    if closing == b'}' {
                        self.key()?;
                    }
                    continue;
                }
            }
            // A value ends here, and perhaps those around it.
            loop {
                let Some(&closing) = open.last() else { return Ok(()) };
                self.skip_space();
                if self.eats(closing) {
                    open.pop();
                    continue;
                }
                self.expect(b',')?;
                if closing == b'}' {
                    self.skip_space();
                    self.key()?;
                }
                break;
            }
        }
    }

    /// Reads a key and its colon.
    fn key(&mut self) -> Result<Json, Wrong> {
        let start = self.at;
        self.string()?;
        let key = self.taken(start);
        self.skip_space();
        self.expect(b':')?;
        Ok(key)
    }

    fn string(&mut self) -> Result<(), Wrong> {
        let start = self.at;
        self.expect(b'"')?;
        let mut half = false;
        loop {
            let escaped = match self.next().ok_or(NO_JSON)? {
                b'"' => None,
                b'\\' => {
                    self.at += 1;
                    Some(self.escape()?)
                }
                0..0x20 => {
                    return Err(
                        "a string cannot contain line breaks, tabs or other control characters: write \\n, \\t",
                    );
                }
                _ => Some(0),
            };
            // The first half of a surrogate pair must be followed by the second.
            let second = matches!(escaped, Some(0xDC00..0xE000));
            if half != second {
                self.note(start, "it has half of a surrogate pair: only Python reads this");
            }
            half = matches!(escaped, Some(0xD800..0xDC00));
            self.at += 1;
            if escaped.is_none() {
                return Ok(());
            }
        }
    }

    /// Reads an escape up to its last character. Returns the code unit of a `\u` escape, and zero for all others.
    fn escape(&mut self) -> Result<u32, Wrong> {
        match self.next().ok_or(NO_JSON)? {
            b'"' | b'\\' | b'/' | b'b' | b'f' | b'n' | b'r' | b't' => Ok(0),
            b'u' => {
                let digits = self.text.as_bytes().get(self.at + 1..self.at + 5).ok_or(NO_JSON)?;
                let mut number = 0;
                for &digit in digits {
                    number = number * 16 + char::from(digit).to_digit(16).ok_or(NO_JSON)?;
                }
                self.at += 4;
                Ok(number)
            }
            _ => Err(NO_JSON),
        }
    }

    /// Reads a number or a named value.
    fn word(&mut self) -> Result<(), Wrong> {
        let rest = &self.text[self.at..];
        if let Some(word) = ["null", "true", "false"].iter().find(|&&word| rest.starts_with(word)) {
            self.at += word.len();
            return Ok(());
        }
        if let Some(word) = ["NaN", "Infinity", "-Infinity"].iter().find(|&&word| rest.starts_with(word)) {
            self.note(self.at, "NaN and Infinity are not JSON: only Python reads this");
            self.at += word.len();
            return Ok(());
        }
        self.eats(b'-');
        if !self.eats(b'0') {
            self.digits()?;
        }
        if self.eats(b'.') {
            self.digits()?;
        }
        if self.eats(b'e') || self.eats(b'E') {
            let _ = self.eats(b'+') || self.eats(b'-');
            self.digits()?;
        }
        Ok(())
    }

    /// Reads at least one digit.
    fn digits(&mut self) -> Result<(), Wrong> {
        let rest = &self.text.as_bytes()[self.at..];
        let digits = rest.iter().take_while(|byte| byte.is_ascii_digit()).count();
        self.at += digits;
        if digits > 0 { Ok(()) } else { Err(NO_JSON) }
    }

    fn note(&mut self, at: usize, what: Wrong) {
        self.odd.get_or_insert((at, what));
    }

    fn skip_space(&mut self) {
        while matches!(self.next(), Some(b' ' | b'\t' | b'\n' | b'\r')) {
            self.at += 1;
        }
    }

    fn next(&self) -> Option<u8> {
        self.text.as_bytes().get(self.at).copied()
    }

    fn eats(&mut self, wanted: u8) -> bool {
        let is_there = self.next() == Some(wanted);
        self.at += usize::from(is_there);
        is_there
    }

    fn expect(&mut self, wanted: u8) -> Result<(), Wrong> {
        if self.eats(wanted) { Ok(()) } else { Err(NO_JSON) }
    }
}

#[cfg(test)]
mod tests {
    use oorandom::Rand32;

    use super::*;

    fn odd(text: &str) -> Option<String> {
        loads(text).unwrap_or_else(|why| panic!("{text}: {why}")).odd.map(|odd| odd.to_string())
    }

    fn nested(levels: usize) -> String {
        format!(r#"{{"x": {}{}}}"#, "[".repeat(levels), "]".repeat(levels))
    }

    #[test]
    fn returns_the_fields_that_the_grader_looks_at() {
        let text =
            r#" {"src":"0\u0030\u0030\u0031", "entries": [{"src": "0002"}, {}, []] , "MID" : 12.5e1} "#;
        let mid = serde_json::from_str("125.0").expect("it is a number");
        let fields = vec![("src".into(), Json::Text("0001".into())), ("MID".into(), mid)];
        assert_eq!(loads(text), Ok(Loaded { json: Json::Object(fields), odd: None }));
    }

    #[test]
    fn input_that_only_python_accepts_is_accepted_and_reported() {
        let only = "only Python reads this";
        for (value, said) in [
            ("NaN", format!("line 1, column 7: NaN and Infinity are not JSON: {only}")),
            ("[1, -Infinity]", format!("line 1, column 11: NaN and Infinity are not JSON: {only}")),
            (r#""\ud800""#, format!("line 1, column 7: it has half of a surrogate pair: {only}")),
            (r#""\ud800x""#, format!("line 1, column 7: it has half of a surrogate pair: {only}")),
            (r#""\udc00\ud800""#, format!("line 1, column 7: it has half of a surrogate pair: {only}")),
        ] {
            assert_eq!(odd(&format!(r#"{{"x": {value}}}"#)), Some(said), "{value}");
        }
        assert_eq!(odd(r#"{"x": "\ud83d\ude00 \u0041"}"#), None, "a whole pair");
    }

    #[test]
    fn the_last_of_two_equal_keys_counts() {
        let loaded = loads(r#"{"type": "x", "type": "y"}"#).expect("it is JSON");
        assert_eq!(loaded.json.get("type"), Some(&Json::Text("y".into())));
        let said = "line 1, column 15: this key appears twice: the last one counts";
        assert_eq!(loaded.odd.map(|odd| odd.to_string()).as_deref(), Some(said));
        assert_eq!(
            odd(r#"{"mine": 1, "mine": 2}"#),
            None,
            "what the grader does not look at is the replicas' own"
        );
    }

    #[test]
    fn large_numbers_and_deep_nesting_are_accepted() {
        for text in [nested(900), format!(r#"{{"x": {}}}"#, "9".repeat(300)), r#"{"x": 1e999}"#.into()] {
            assert_eq!(odd(&text), None);
        }
        assert!(loads(&nested(2_000)).is_err(), "Python gives up, too");
        assert!(loads(&"[".repeat(1_000_000)).is_err(), "and nothing overflows");
    }

    #[test]
    fn input_that_python_refuses_is_refused_with_its_place() {
        for (text, said) in [
            ("", "line 1, column 0: the text is empty"),
            ("hello", "line 1, column 1: invalid JSON from here on"),
            (r#"{"src": "0001""#, "line 1, column 14: the text ends in the middle of the JSON"),
            ("{\n\"src\": 01}", "line 2, column 9: invalid JSON from here on"),
            ("{\"a\": \"\t\"}", "line 1, column 8: a string cannot contain line breaks"),
        ] {
            let found = loads(text).expect_err(text).to_string();
            assert!(found.starts_with(said), "{text}: {found}");
        }
        for text in [
            "\u{feff}{}",
            "{} x",
            "{a: 1}",
            r#"{"a": 1,}"#,
            "[1,]",
            r#"{"a": 1 "b": 2}"#,
            r#"{"a": .5}"#,
            r#"{"a": 1.}"#,
            r#"{"a": -NaN}"#,
            r#"{"a": nan}"#,
            r#"{"a": "\x"}"#,
            r#"{"a": "\u12"}"#,
            r#"{"a": "\u+123"}"#,
            "\u{a0}{}",
            r#"{"a": 1e}"#,
            r#"{"a": --1}"#,
            "{]",
            "[}",
            "{\"a\": \"é",
        ] {
            assert!(loads(text).is_err(), "{text}");
        }
    }

    /// Texts that are almost JSON: whatever the strict parser accepts is accepted, and nothing panics.
    #[test]
    fn accepts_all_that_the_strict_parser_accepts() {
        const PARTS: [&str; 22] = [
            "{", "}", "[", "]", ",", ":", "\"", "\"src\"", "\"a\"", " ", "\n", "1", "-", "0", ".5", "e3",
            "null", "true", "\\u00e9", "\\ud83d", "é", "NaN",
        ];
        for seed in 0..20_000 {
            let mut random = Rand32::new(seed);
            let length = random.rand_range(1..9);
            let text: String = (0..length).map(|_| PARTS[random.rand_range(0..22) as usize]).collect();
            let ours = loads(&text);
            if serde_json::from_str::<serde_json::Value>(&text).is_ok() {
                assert!(ours.is_ok(), "seed {seed}: {text}: {ours:?}");
            }
        }
    }
}
