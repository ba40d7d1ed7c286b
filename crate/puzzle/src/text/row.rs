//! Reads one replica from one line.

use crate::drawing::{MAX_REPLICAS, Puzzle, PuzzleLeader, PuzzleReplica, check_term, default_name};

use super::tokens::{Token, quote};
use super::vocabulary::{CURRENT_TERM, DOWN, FILLERS, LEADER, REPLICA};

const EXAMPLE: &str = "Write a log like \"S1: 1 1 2\", and add \"down\" or \"leader of term 3\" if needed";

/// One replica, as a line describes it.
#[derive(Default)]
pub struct Row {
    pub name: Option<String>,
    pub log: Vec<u8>,
    /// A puzzle has no place for it, so it is only checked.
    pub current_term: Option<u8>,
    is_unknown: bool,
    down: bool,
    leads: Option<u8>,
}

impl Row {
    pub fn read(tokens: &[Token<'_>]) -> Result<Self, String> {
        let mut row = Self::default();
        let mut rest = row.read_name(tokens);
        // Whether an index has been left without an entry.
        let mut has_gap = false;
        let has_brackets = rest.contains(&Token::Bracket);
        // How many entries are written like "t2".
        let mut prefixed = 0;
        while let [token, after @ ..] = rest {
            rest = after;
            match token.as_term().map_or(*token, Token::Number) {
                Token::Number(_) if has_gap => {
                    return Err(format!("index {} is empty, but a log has no gaps", row.log.len() + 1));
                }
                Token::Number(digits) => {
                    row.log.push(term(digits)?);
                    prefixed += usize::from(token.as_term().is_some());
                }
                Token::Nothing | Token::Gap => has_gap = true,
                Token::Unknown => row.is_unknown = true,
                Token::Colon | Token::Bracket if row.log.is_empty() => {}
                Token::Colon | Token::Bracket => {
                    return Err(format!("a line holds one log, and an entry is only its term. {EXAMPLE}"));
                }
                _ if token.is_one_of(&["unknown"]) => row.is_unknown = true,
                _ if token.is_one_of(&["empty", "none"]) => has_gap = true,
                _ if token.is_one_of(DOWN) => row.down = true,
                _ if token.is_one_of(FILLERS) => {}
                _ if token.is_one_of(LEADER) => {
                    let (digits, after) =
                        led_term(rest).ok_or("say which term it leads, as in \"leader of term 3\"")?;
                    row.leads = Some(term(digits)?);
                    rest = after;
                }
                _ if token.is_one_of(CURRENT_TERM) && row.current_term.is_none() => {
                    let value = rest.strip_prefix(&[Token::Colon]).unwrap_or(rest);
                    // In "term 1 1 2", the first number could be an entry too.
                    let ([Token::Number(digits)]
                    | [Token::Number(digits), Token::Colon | Token::Bracket | Token::Word(_), ..]) = value
                    else {
                        return Err(format!(
                            "\"term\" could mean the current term or the entries. {EXAMPLE}"
                        ));
                    };
                    row.current_term = Some(term(digits)?);
                    rest = &value[1..];
                }
                Token::Word(word) => return Err(format!("{:?} is not a term. {EXAMPLE}", quote(word))),
                Token::Other(letter) => return Err(format!("{letter:?} is not a term. {EXAMPLE}")),
            }
        }
        if row.is_unknown && !row.log.is_empty() {
            return Err("\"?\" stands for a whole log, not for single entries".into());
        }
        if let Some(current) = row.current_term
            && row.log.iter().any(|&entry| entry > current)
        {
            return Err(format!("the current term is {current}, but the log has an entry from a later term"));
        }
        if prefixed > 0 && prefixed < row.log.len() {
            return Err(
                "this line mixes \"t2\" and \"2\". If it starts with a name, put a colon after that".into()
            );
        }
        if row.log.is_empty() && !row.is_unknown && !has_gap && !has_brackets {
            // "S3" and "c:" have empty logs, but "a)" and "Before:" are more likely titles.
            let is_replica = row.name.as_deref().is_some_and(|name| {
                name.ends_with(|last: char| last.is_ascii_digit())
                    || name.len() == 1 && tokens.contains(&Token::Colon)
            });
            if row.down {
                row.is_unknown = true;
            } else if !is_replica || row.leads.is_some() || row.current_term.is_some() {
                return Err("this line has no log. Add \"-\" for an empty log or \"?\" for an unknown one, or remove it".into());
            }
        }
        Ok(row)
    }

    /// Reads the name, if there is one, and returns the tokens that are left.
    fn read_name<'a, 'b>(&mut self, tokens: &'a [Token<'b>]) -> &'a [Token<'b>] {
        // In "2 (down): 1 1", the 2 is a name.
        let has_head = tokens.windows(2).any(|pair| pair[1] == Token::Colon && !pair[0].is_one_of(&["term"]));
        let (name, length) = match *tokens {
            [Token::Word(name) | Token::Number(name), Token::Colon, ..] => (name.to_owned(), 1),
            [first, ..] if first.is_one_of(&["empty", "none", "unknown"]) || first.as_term().is_some() => {
                return tokens;
            }
            [Token::Number(name), Token::Word(_), ..] if has_head => (name.to_owned(), 1),
            // "Leader for term 8" is both a name and a statement.
            [first @ Token::Word(name), ..]
                if first.is_one_of(LEADER) && led_term(&tokens[1..]).is_some() =>
            {
                (name.to_owned(), 0)
            }
            [Token::Word(kind), Token::Number(id), Token::Colon | Token::Bracket, ..]
                if !kind.ends_with(|last: char| last.is_ascii_digit()) =>
            {
                (format!("{kind}{id}"), 2)
            }
            [first @ Token::Word(kind), Token::Number(id) | Token::Word(id), ..]
                if first.is_one_of(REPLICA) || first.is_one_of(&["follower"]) && has_head =>
            {
                (format!("{kind}{id}"), 2)
            }
            // "1x" and "1.5" are mistyped terms.
            [Token::Word(name), ..] if !name.starts_with(|first: char| first.is_ascii_digit()) => {
                (name.to_owned(), 1)
            }
            _ => return tokens,
        };
        self.name = Some(name);
        &tokens[length..]
    }

    pub fn add_to(&self, puzzle: &mut Puzzle) -> Result<(), String> {
        let nth = puzzle.size();
        if nth == MAX_REPLICAS {
            return Err(format!("this is log number {}, and the limit is {MAX_REPLICAS} replicas", nth + 1));
        }
        let name = self.name.clone().unwrap_or_else(|| default_name(nth));
        let replica =
            PuzzleReplica { name, log: (!self.is_unknown).then(|| self.log.clone()), down: self.down };
        replica.check(&puzzle.replicas)?;
        if let Some(term) = self.leads {
            if let Some(other) = puzzle.leader {
                return Err(format!(
                    "only one leader can be named, and {} already is",
                    puzzle.name(other.replica)
                ));
            }
            puzzle.leader = Some(PuzzleLeader { replica: nth, term });
        }
        puzzle.replicas.push(replica);
        Ok(())
    }
}

/// After the word "leader": the number in "of term 4", and the tokens after it.
fn led_term<'a, 'b>(tokens: &'a [Token<'b>]) -> Option<(&'b str, &'a [Token<'b>])> {
    let start = tokens.iter().position(|token| !token.is_one_of(FILLERS))?;
    match &tokens[start..] {
        [word, Token::Number(digits), after @ ..]
        | [word, Token::Colon, Token::Number(digits), after @ ..] => {
            word.is_one_of(&["term"]).then_some((*digits, after))
        }
        _ => None,
    }
}

fn term(digits: &str) -> Result<u8, String> {
    let advice =
        if digits.len() > 1 { ". If these are several entries, put spaces between them" } else { "" };
    let number =
        digits.parse().map_err(|_| format!("{:?} is too large for a term{advice}", quote(digits)))?;
    check_term(number).map_err(|why| why + advice)
}
