//! Splits a line into words, numbers and punctuation.

use crate::drawing::is_of_name;

use super::vocabulary::{DOWN, LEADER, is_one_of};

/// The longest part of the input that a message repeats.
const LONGEST_QUOTE: usize = 24;

/// White space, a byte order mark, a zero-width space, or the end-of-file mark of DOS.
pub fn is_blank(letter: char) -> bool {
    letter.is_whitespace() || matches!(letter, '\u{feff}' | '\u{200b}' | '\u{1a}')
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Token<'a> {
    Word(&'a str),
    Number(&'a str),
    /// A colon or an equals sign, which ends a name.
    Colon,
    /// An opening bracket, which starts a log.
    Bracket,
    Unknown,
    /// A dash, which stands for no entry.
    Nothing,
    /// An empty cell.
    Gap,
    Other(char),
}

impl<'a> Token<'a> {
    /// The digits of "t2", which is how the stage writes term 2.
    pub fn as_term(self) -> Option<&'a str> {
        let Self::Word(word) = self else { return None };
        word.strip_prefix(['t', 'T']).filter(|digits| digits.parse::<u8>().is_ok())
    }

    pub fn is_one_of(self, words: &[&str]) -> bool {
        matches!(self, Self::Word(word) if is_one_of(word, words))
    }
}

pub fn tokens(line: &str) -> Vec<Token<'_>> {
    let mut tokens = Vec::new();
    let mut rest = line;
    let mut is_cell_empty = false;
    let starts_log = |letter: char| letter.is_ascii_digit() || matches!(letter, '[' | '?' | '-');
    while let Some(letter) = rest.chars().next() {
        let mut length = letter.len_utf8();
        let is_separator = matches!(letter, ',' | ';' | '|' | '\t' | '，' | '、' | '│');
        let follows_number = matches!(tokens.last(), Some(Token::Number(_)));
        let token = match letter {
            _ if letter.is_alphanumeric() => {
                length = rest.find(|next| !is_of_name(next)).unwrap_or(rest.len());
                Some(word(&rest[..length]))
            }
            _ if is_separator => is_cell_empty.then_some(Token::Gap),
            ':' | '=' | '：' => Some(Token::Colon),
            '[' | '{' => Some(Token::Bracket),
            '(' if !tokens.is_empty() && rest[1..].starts_with(|next: char| next.is_ascii_digit()) => {
                Some(Token::Bracket)
            }
            // In "1) 1 1 2", the first number is a name.
            ')' if matches!(tokens[..], [Token::Number(_)]) && rest.contains(starts_log) => {
                Some(Token::Colon)
            }
            // In "[1 1] 3" and "1*3", the 3 is no entry.
            ']' if follows_number
                && rest[1..].trim_start_matches([' ', '\t', ',', '"', '|']).starts_with(char::is_numeric) =>
            {
                Some(Token::Bracket)
            }
            '*' if line[..line.len() - rest.len()].ends_with(char::is_numeric)
                && rest[1..].starts_with(char::is_numeric) =>
            {
                Some(Token::Other(letter))
            }
            '?' | '？' => Some(Token::Unknown),
            '-' | '–' | '—' | '_' | '∅' => Some(Token::Nothing),
            ']' | '}' | '(' | ')' | '"' | '\'' | '“' | '”' | '*' | '`' => None,
            _ if is_blank(letter) => None,
            _ => Some(Token::Other(letter)),
        };
        if is_separator || token.is_some() {
            is_cell_empty = is_separator;
        }
        tokens.extend(token);
        rest = &rest[length..];
    }
    // Empty columns and the bullet of a list may come before a row.
    let start = match tokens[..] {
        [Token::Nothing, Token::Word(_), Token::Colon | Token::Bracket, ..] => 1,
        _ => tokens.iter().take_while(|token| **token == Token::Gap).count(),
    };
    tokens.split_off(start)
}

fn word(text: &str) -> Token<'_> {
    // A spreadsheet may write 2 as 2.0.
    let whole = match text.split_once('.') {
        Some((whole, zeros)) if !zeros.is_empty() && zeros.bytes().all(|digit| digit == b'0') => whole,
        _ => text,
    };
    if whole.bytes().all(|digit| digit.is_ascii_digit()) { Token::Number(whole) } else { Token::Word(text) }
}

pub fn quote(text: &str) -> String {
    text.chars().take(LONGEST_QUOTE).collect()
}

/// Whether the text calls a replica down or a leader.
pub fn has_status(text: &str) -> bool {
    tokens(text).iter().any(|token| token.is_one_of(DOWN) || token.is_one_of(LEADER))
}
