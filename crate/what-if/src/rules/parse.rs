//! Parses one expression by precedence climbing, and checks its types and variables.

use std::ops::Range;

use super::expression::{CONSTANTS, Expression, FUNCTIONS, KEYWORDS, Operator, Type, Variable};
use super::lines::Definition;

/// In characters. This also bounds the time that an evaluation takes.
pub const LONGEST_EXPRESSION: usize = 300;
pub const MAX_NESTING: usize = 32;
pub const LARGEST_NUMBER: i32 = 10_000;

/// Names that people know from the paper or from their own code, and how to write them here.
const OTHER_NAMES: [(&str, &str); 8] = [
    ("oldTerm", "termBefore"),
    ("previousTerm", "termBefore"),
    ("null", "none"),
    ("nil", "none"),
    ("candidateId", "from"),
    ("leaderId", "from"),
    ("majority", "n / 2 + 1"),
    ("quorum", "n / 2 + 1"),
];

/// An error, with the bytes of the text that it is about.
#[derive(Debug)]
pub struct Mistake {
    pub span: Range<usize>,
    pub message: String,
}

pub fn mistake<T>(span: Range<usize>, message: impl Into<String>) -> Result<T, Mistake> {
    Err(Mistake { span, message: message.into() })
}

/// Parses the bytes `span` of `text` as the expression of `line`.
pub fn parse(text: &str, span: Range<usize>, line: &Definition) -> Result<Expression, Mistake> {
    if text[span.clone()].chars().count() > LONGEST_EXPRESSION {
        return mistake(span, format!("An expression can have at most {LONGEST_EXPRESSION} characters."));
    }
    let mut parser = Parser::new(&text[..span.end], span.start, line);
    let whole = parser.expression(Precedence::Lowest)?;
    if !parser.peek().0.is_empty() {
        return parser.unexpected("an operator or the end of the line");
    }
    parser.require(whole, line.kind)
}

/// The comparisons in a valid expression, each with its bytes of the text.
pub fn comparisons(text: &str, line: &Definition) -> Vec<(Range<usize>, Expression)> {
    let mut parser = Parser::new(text, 0, line);
    _ = parser.expression(Precedence::Lowest);
    parser.comparisons
}

/// " Did you mean …?" if one of `known` differs from `word` only in a short stretch.
pub fn suggestion<'a>(word: &str, known: impl Iterator<Item = &'a str>) -> Option<String> {
    let difference = |name: &str| {
        let same = |(a, b): &(u8, u8)| a.eq_ignore_ascii_case(b);
        let start = name.bytes().zip(word.bytes()).take_while(same).count();
        let end = name.bytes().rev().zip(word.bytes().rev()).take_while(same).count();
        name.len().max(word.len()).saturating_sub(start + end)
    };
    let closest = known.min_by_key(|name| difference(name))?;
    (difference(closest) <= (word.len() / 2).min(3)).then(|| format!("Did you mean {closest}?"))
}

#[derive(Clone, Copy, PartialEq, PartialOrd)]
enum Precedence {
    Lowest,
    Or,
    And,
    Comparison,
    Sum,
    Product,
}

fn operator(token: &str) -> Option<(Operator, Precedence)> {
    Some(match token.to_ascii_lowercase().as_str() {
        "or" | "||" => (Operator::Or, Precedence::Or),
        "and" | "&&" => (Operator::And, Precedence::And),
        "==" => (Operator::Equal, Precedence::Comparison),
        "!=" | "≠" => (Operator::NotEqual, Precedence::Comparison),
        "<" => (Operator::Less, Precedence::Comparison),
        "<=" | "≤" => (Operator::AtMost, Precedence::Comparison),
        ">" => (Operator::Greater, Precedence::Comparison),
        ">=" | "≥" => (Operator::AtLeast, Precedence::Comparison),
        "+" => (Operator::Add, Precedence::Sum),
        "-" | "−" | "–" => (Operator::Subtract, Precedence::Sum),
        "*" | "×" => (Operator::Multiply, Precedence::Product),
        "/" => (Operator::Divide, Precedence::Product),
        "%" => (Operator::Remainder, Precedence::Product),
        _ => return None,
    })
}

fn binary(operator: Operator, left: Expression, right: Expression) -> Expression {
    Expression::Binary(operator, Box::new([left, right]))
}

const fn is_in_word(letter: char) -> bool {
    letter.is_ascii_alphanumeric() || letter == '_' || letter == '.'
}

const fn type_name(kind: Type) -> &'static str {
    match kind {
        Type::Number => "a number",
        Type::Condition => "a condition (true or false)",
        Type::Role => "a role",
        Type::Message => "a kind of message",
    }
}

struct Typed {
    expression: Expression,
    kind: Type,
    span: Range<usize>,
}

struct Parser<'a> {
    text: &'a str,
    /// The end of the last token that was taken.
    at: usize,
    depth: usize,
    line: &'a Definition,
    comparisons: Vec<(Range<usize>, Expression)>,
}

impl<'a> Parser<'a> {
    const fn new(text: &'a str, at: usize, line: &'a Definition) -> Self {
        Self { text, at, depth: 0, line, comparisons: Vec::new() }
    }

    /// The next token, which is empty at the end.
    fn peek(&self) -> (&'a str, Range<usize>) {
        let rest = self.text[self.at..].trim_start();
        let length = if rest.starts_with(is_in_word) {
            rest.find(|letter| !is_in_word(letter)).unwrap_or(rest.len())
        } else if ["==", "!=", "<=", ">=", "&&", "||", "//"].iter().any(|pair| rest.starts_with(pair)) {
            2
        } else {
            rest.chars().next().map_or(0, char::len_utf8)
        };
        let start = self.text.len() - rest.len();
        (&rest[..length], start..start + length)
    }

    fn takes(&mut self, wanted: &str) -> bool {
        let (token, span) = self.peek();
        let is_next = token.eq_ignore_ascii_case(wanted);
        if is_next {
            self.at = span.end;
        }
        is_next
    }

    fn expect(&mut self, wanted: &str) -> Result<(), Mistake> {
        if self.takes(wanted) { Ok(()) } else { self.unexpected(&format!("\"{wanted}\"")) }
    }

    fn unexpected<T>(&self, wanted: &str) -> Result<T, Mistake> {
        let (token, span) = self.peek();
        match token {
            "" => mistake(span, format!("Expected {wanted}, but the line ends here.")),
            "=" => mistake(span, "To compare two values, write ==, <= or >=."),
            "//" => mistake(span, "Start a comment with #. To divide, write a single /."),
            "[" => mistake(span, "For the term of entry i, write log(i)."),
            "?" => mistake(span, "To choose between two values, write: if condition then a else b."),
            _ => mistake(span, format!("Expected {wanted}, but found {token:?}.")),
        }
    }

    fn require(&self, typed: Typed, kind: Type) -> Result<Expression, Mistake> {
        if typed.kind == kind {
            return Ok(typed.expression);
        }
        let source = &self.text[typed.span.clone()];
        let (wanted, found) = (type_name(kind), type_name(typed.kind));
        mistake(typed.span, format!("Expected {wanted}, but \"{source}\" is {found}."))
    }

    fn typed(&mut self, kind: Type, above: Precedence) -> Result<Expression, Mistake> {
        let typed = self.expression(above)?;
        self.require(typed, kind)
    }

    fn number_before(&mut self, end: &str) -> Result<Expression, Mistake> {
        let number = self.typed(Type::Number, Precedence::Lowest)?;
        self.expect(end)?;
        Ok(number)
    }

    /// Takes an operand, and all operators after it that bind more tightly than `above`.
    fn expression(&mut self, above: Precedence) -> Result<Typed, Mistake> {
        let first = self.peek().1;
        if self.depth > MAX_NESTING {
            return mistake(first, format!("An expression can nest at most {MAX_NESTING} levels deep."));
        }
        self.depth += 1;
        let (expression, kind) = self.operand()?;
        let mut left = Typed { expression, kind, span: first.start..self.at };
        while let Some((operator, precedence)) = operator(self.peek().0)
            && precedence > above
        {
            self.at = self.peek().1.end;
            let (operands, kind) = match operator {
                Operator::Or | Operator::And => (Type::Condition, Type::Condition),
                Operator::Equal | Operator::NotEqual => (left.kind, Type::Condition),
                _ if precedence == Precedence::Comparison => (Type::Number, Type::Condition),
                _ => (Type::Number, Type::Number),
            };
            let expression =
                binary(operator, self.require(left, operands)?, self.typed(operands, precedence)?);
            left = Typed { expression, kind, span: first.start..self.at };
            if precedence == Precedence::Comparison {
                self.comparisons.push((left.span.clone(), left.expression.clone()));
            }
        }
        self.depth -= 1;
        Ok(left)
    }

    fn operand(&mut self) -> Result<(Expression, Type), Mistake> {
        if self.takes("(") {
            let inner = self.expression(Precedence::Lowest)?;
            self.expect(")")?;
            return Ok((inner.expression, inner.kind));
        }
        if self.takes("not") || self.takes("!") {
            let inner = self.typed(Type::Condition, Precedence::And)?;
            return Ok((binary(Operator::Equal, inner, Expression::Constant(0)), Type::Condition));
        }
        if self.takes("-") {
            let inner = self.typed(Type::Number, Precedence::Product)?;
            return Ok((binary(Operator::Subtract, Expression::Constant(0), inner), Type::Number));
        }
        if self.takes("if") {
            let condition = self.typed(Type::Condition, Precedence::Lowest)?;
            self.expect("then")?;
            let yes = self.expression(Precedence::Lowest)?;
            self.expect("else")?;
            let no = self.typed(yes.kind, Precedence::Lowest)?;
            return Ok((Expression::If(Box::new([condition, yes.expression, no])), yes.kind));
        }
        if self.takes("log") {
            self.expect("(")?;
            return Ok((Expression::Log(Box::new(self.number_before(")")?)), Type::Number));
        }
        for (name, operator) in [("min", Operator::Min), ("max", Operator::Max)] {
            if self.takes(name) {
                self.expect("(")?;
                let (left, right) = (self.number_before(",")?, self.number_before(")")?);
                return Ok((binary(operator, left, right), Type::Number));
            }
        }
        self.word()
    }

    fn word(&mut self) -> Result<(Expression, Type), Mistake> {
        let (word, span) = self.peek();
        // Case matters only between n and N.
        let is_word = |name: &str| name == word || (word.len() > 1 && name.eq_ignore_ascii_case(word));
        if !word.starts_with(is_in_word) || KEYWORDS.iter().any(|(name, _)| is_word(name)) {
            return self.unexpected("a value");
        }
        self.at = span.end;
        if word.starts_with(|letter: char| letter.is_ascii_digit()) {
            return match word.parse() {
                Ok(number @ 0..=LARGEST_NUMBER) => Ok((Expression::Constant(number), Type::Number)),
                _ => mistake(span, format!("Expected a whole number up to {LARGEST_NUMBER}.")),
            };
        }
        if let Some(&(_, value, kind, _)) = CONSTANTS.iter().find(|(name, ..)| is_word(name)) {
            return Ok((Expression::Constant(value), kind));
        }
        if let Some(variable) = self.line.variables().find(|variable| is_word(variable.name())) {
            return Ok((Expression::Variable(variable), variable.kind()));
        }

        if let Some((_, ours)) = OTHER_NAMES.iter().find(|(name, _)| is_word(name)) {
            return mistake(span, format!("Unknown name \"{word}\". Write {ours} instead."));
        }
        let names: Vec<&str> = self.line.variables().map(Variable::name).collect();
        let allowed = format!("This line can use {}.", names.join(", "));
        if Variable::ALL.iter().any(|variable| is_word(variable.name())) {
            return mistake(span, format!("{word} has no value in {}. {allowed}", self.line.name));
        }
        let known = names.into_iter().chain(CONSTANTS.map(|one| one.0)).chain(FUNCTIONS.map(|one| one.0));
        mistake(span, format!("Unknown name \"{word}\". {}", suggestion(word, known).unwrap_or(allowed)))
    }
}
