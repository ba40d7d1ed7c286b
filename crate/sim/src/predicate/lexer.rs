//! Splits an expression into tokens.

use crate::json::BadInput;

/// The longest expression, in characters.
const LONGEST: usize = 500;

/// A word or symbol, and its 1-based column.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Token {
    pub column: usize,
    pub kind: TokenKind,
}

#[derive(Clone, Debug, PartialEq)]
pub(super) enum TokenKind {
    Word(String),
    Number(f64),
    Text(String),
    Sign(&'static str),
    End,
}

/// Longer symbols come first.
const SIGNS: [&str; 15] = ["!=", "<=", ">=", "=", "<", ">", "+", "-", "(", ")", "[", "]", ".", ",", ":"];

/// The one word with a hyphen in it.
const PRE_CANDIDATE: &str = "pre-candidate";

/// An error at a column.
pub(super) fn wrong(column: usize, message: impl Into<String>) -> BadInput {
    BadInput::new(format!("column {column}"), message.into())
}

/// Splits an expression into tokens. The last token marks the end.
pub(super) fn tokens(text: &str) -> Result<Vec<Token>, BadInput> {
    if text.chars().nth(LONGEST).is_some() {
        return Err(wrong(LONGEST + 1, format!("an expression has at most {LONGEST} characters")));
    }
    let mut lexer = Lexer { rest: text, column: 1 };
    let mut tokens = Vec::new();
    loop {
        lexer.skip(lexer.rest.len() - lexer.rest.trim_start().len());
        let column = lexer.column;
        let kind = lexer.next()?;
        let ends = kind == TokenKind::End;
        tokens.push(Token { column, kind });
        if ends {
            return Ok(tokens);
        }
    }
}

pub(super) fn is_word(letter: char) -> bool {
    letter.is_ascii_alphanumeric() || letter == '_'
}

struct Lexer<'a> {
    rest: &'a str,
    column: usize,
}

impl<'a> Lexer<'a> {
    fn next(&mut self) -> Result<TokenKind, BadInput> {
        let Some(letter) = self.rest.chars().next() else { return Ok(TokenKind::End) };
        if letter == '"' {
            return self.text();
        }
        if letter.is_ascii_digit() {
            return self.number();
        }
        if is_word(letter) {
            let end = self.rest.find(|letter| !is_word(letter)).unwrap_or(self.rest.len());
            let end = if self.rest.starts_with(PRE_CANDIDATE) { PRE_CANDIDATE.len() } else { end };
            return Ok(TokenKind::Word(self.skip(end).into()));
        }
        if let Some(sign) = SIGNS.into_iter().find(|sign| self.rest.starts_with(sign)) {
            self.skip(sign.len());
            return Ok(TokenKind::Sign(sign));
        }
        Err(wrong(
            self.column,
            format!(
                "'{letter}' is not allowed: expected words, numbers, strings in \"…\", = != < <= > >= + - ( \
                 ) [ ] . , :"
            ),
        ))
    }

    fn number(&mut self) -> Result<TokenKind, BadInput> {
        let column = self.column;
        let end = self
            .rest
            .find(|letter: char| !letter.is_ascii_digit() && !matches!(letter, '.' | ','))
            .unwrap_or(self.rest.len());
        let digits = self.skip(end);
        let (whole, behind) = digits.split_once('.').unwrap_or((digits, "0"));
        let whole = without_commas(whole);
        let plain = |digits: &str| !digits.is_empty() && !digits.contains(['.', ',']);
        let few = digits.bytes().filter(u8::is_ascii_digit).count() <= 15;
        if plain(&whole)
            && plain(behind)
            && few
            && let Ok(number) = format!("{whole}.{behind}").parse()
        {
            return Ok(TokenKind::Number(number));
        }
        let allowed = "at most 15 digits are allowed, with one decimal point, and commas between thousands";
        Err(wrong(column, format!("{digits} is not a number: {allowed}")))
    }

    fn text(&mut self) -> Result<TokenKind, BadInput> {
        let column = self.column;
        let mut text = String::new();
        let mut letters = self.rest.char_indices().skip(1);
        while let Some((at, letter)) = letters.next() {
            match letter {
                '"' => {
                    self.skip(at + 1);
                    return Ok(TokenKind::Text(text));
                }
                '\\' => text.extend(letters.next().map(|(_, letter)| letter)),
                _ => text.push(letter),
            }
        }
        Err(wrong(column, "the string that begins here has no closing \""))
    }

    /// Consumes and returns this many bytes.
    fn skip(&mut self, bytes: usize) -> &'a str {
        let (skipped, rest) = self.rest.split_at(bytes);
        self.column += skipped.chars().count();
        self.rest = rest;
        skipped
    }
}

/// The page writes "7,413.838", so people may type that too. Other commas stay.
fn without_commas(whole: &str) -> String {
    let mut groups = whole.split(',');
    let begins = groups.next().is_some_and(|first| (1..=3).contains(&first.len()));
    if begins && groups.all(|group| group.len() == 3) { whole.replace(',', "") } else { whole.into() }
}
