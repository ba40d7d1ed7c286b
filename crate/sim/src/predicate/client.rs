//! The fields of clients, such as `C1.waitsFor`.
//!
//! A client is not a value: it cannot be compared or bound to a name, and appears only before a field.

use crate::json::BadInput;
use crate::kv::Text;
use crate::sim::{ClientId, ClientOperation, Reply};

use super::evaluate::EvalContext;
use super::expression::Expr;
use super::field::OfClient;
use super::lexer::wrong;
use super::parse::{Parser, Read};
use super::suggestion::Suggestion;
use super::value::Value;

impl Parser {
    /// Parses the field after a client's name.
    pub(super) fn client(&mut self, id: ClientId, column: usize) -> Read {
        if id.index() >= self.clients {
            return Err(self.no_client(id, column));
        }
        self.expect_sign(".")?;
        let column = self.column();
        if self.at_end() {
            let fields = OfClient::ALL.iter().map(|field| Suggestion::new(field.word(), field.about()));
            self.wanted.extend(fields);
        }
        let word = self.word("the name of a field")?;
        let Some(&field) = OfClient::ALL.iter().find(|field| field.word() == word) else {
            let fields = OfClient::ALL.iter().map(|field| field.word()).collect::<Vec<_>>().join(", ");
            return Err(wrong(column, format!("a client has no \"{word}\"; its fields are {fields}")));
        };
        Ok((Expr::Client(id, field), field.kind()))
    }

    fn no_client(&self, id: ClientId, column: usize) -> BadInput {
        let those = match self.clients {
            0 => "there is none".into(),
            clients => format!("C1 to C{clients}"),
        };
        wrong(column, format!("{id} is not a client of this cluster: {those}"))
    }
}

impl OfClient {
    pub(super) fn value(self, id: ClientId, context: &EvalContext<'_>) -> Value {
        let clients = context.cluster.clients();
        let Some(inbox) = clients.inbox(id) else { return Value::None };
        let operation = |index: Option<usize>| clients.history().get(index?);
        let asked = |operation: &ClientOperation| Text::from(operation.op.to_string().as_str());
        let reply = || Some(&operation(inbox.last())?.answer.as_ref()?.2);
        match self {
            Self::Open => Value::count(inbox.open().len() as u64),
            Self::WaitsFor => operation(inbox.open().first().copied()).map(asked).into(),
            Self::Asked => operation(inbox.last()).map(asked).into(),
            Self::Answer => reply().map(|reply| Text::from(reply.name())).into(),
            Self::Value => match reply() {
                Some(Reply::Ok(value)) => value.clone().into(),
                _ => Value::None,
            },
            Self::Leader => clients.beliefs().leader(id).into(),
        }
    }
}
